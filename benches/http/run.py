#!/usr/bin/env python3
"""Compares the cost of a request between hand-written axum, Arsenal and other frameworks.

Needs `wrk` (Debian: `apt-get install wrk`). All servers run at the same time, but only one has load,
for about a second. The order rotates from round to round, so that other load of the machine affects
all servers equally. Each round yields one ratio to `axum-hand` per server; the table shows the mean
with a 95 % interval. `control` is axum-hand a second time: its distance from 1.00 is the noise.
`floor` is axum with answers that cost nothing.

    ./run.py                        build, check, 24 rounds of three tables: about 20 minutes after the build
    ./run.py --only arsenal         only arsenal, with axum-hand and control
    ./run.py --observation costs    what each duty costs in axum and in actix-web
"""

import argparse
import http.client
import json
import math
import os
import pathlib
import random
import re
import socket
import statistics
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).parent
BASE = "axum-hand"
SERVERS = [BASE, "control", "floor", "actix-web", "arsenal-service", "arsenal-audited", "arsenal", "utoipa-axum",
           "dropshot", "poem-openapi"]
# Servers that are another one's program, started a second time.
PROGRAMS = {"control": BASE, "arsenal-audited": "arsenal-service"}
# The servers to which duties can be added, and these duties.
PEERS = [BASE, "actix-web"]
DUTIES = ["credential", "id", "time-limit", "panics", "counters"]
# dropshot and poem-openapi use 400 instead of 422, and have no option to change it.
ANSWERS_400 = {"dropshot", "poem-openapi"}
PORT_BASE = 18250
OBSERVATIONS = {
    "observed": "Each request has an id and a span, is counted, and a POST is logged:",
    "plain": "No log and no spans. Only Arsenal counts, which cannot be switched off:",
    "duties": "No log. Each request has its token checked, an id, a time limit, caught panics and counters:",
    "costs": "Each duty alone:",
}
TAKE_PART = {
    "observed": set(SERVERS) - {"actix-web"},
    "plain": set(SERVERS),
    "duties": {*PEERS, "control", "arsenal-service", "arsenal-audited"},
}
# All servers get the same requests, whether they check this or not.
TOKEN = "ars_" + "0123456789abcdef" * 4

GET = "/bench/items/7?verbose=true&limit=50"
POST = "/bench/items"
ITEM = {
    "name": "Blue bicycle", "sku": "BIKE-0042", "quantity": 12, "price_cents": 129900,
    "active": True, "category": "vehicles", "tags": ["new", "two wheels", "blue"],
    "notes": "Arrives in a box; the pedals are mounted by hand.",
}
GET_ANSWER = {
    "id": 7, "name": "item-7", "verbose": True, "limit": 50, "tags": ["a", "b"], "note": None,
}


def main():
    options = parse_options()
    if not options.no_build:
        build(options.servers)
    for observation, described in OBSERVATIONS.items():
        if observation in options.observation.split(","):
            print(f"\n{described}\n")
            compare(options, observation)


def compare(options, observation):
    if observation == "costs":
        lines = [(peer, duty, peer if duty == "plain" else f"{peer}, {duty}")
                 for peer in PEERS if peer in options.servers for duty in ["plain", *DUTIES, "duties"]]
    else:
        lines = [(name, observation, name) for name in options.servers if name in TAKE_PART[observation]]
    servers = []
    try:
        for at, (name, mode, title) in enumerate(lines):
            servers.append(Server(name, PORT_BASE + at, mode, title, options.connections))
        for server in servers:
            server.wait_until_up()
            check(server)
        rounds = {"GET": [], "POST": []}
        with tempfile.TemporaryDirectory() as folder:
            script = pathlib.Path(folder, "post.lua")
            script.write_text(post_script())
            for server in servers:
                for method in rounds:
                    load(server, method, script, 1.0)
            for number in range(options.rounds):
                for method, found in rounds.items():
                    found.append(one_round(servers, method, script, number, options.seconds))
                print(f"\rround {number + 1}/{options.rounds}", end="", file=sys.stderr)
        print(file=sys.stderr)
        memory = [{server.name: server.resident_mib(part) for server in servers} for part in ("VmRSS", "RssAnon")]
        for server in servers:
            check(server)
        report(options, servers, rounds, memory)
    finally:
        for server in servers:
            server.stop()


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--only", help="comma-separated servers, in addition to axum-hand and control")
    parser.add_argument("--rounds", type=int, default=24)
    parser.add_argument("--seconds", type=float, default=1.0, help="duration of the load per server and endpoint")
    parser.add_argument("--observation", default=",".join(TAKE_PART), help=f"comma-separated: {', '.join(OBSERVATIONS)}")
    parser.add_argument("--connections", type=int, default=32)
    parser.add_argument("--no-build", action="store_true")
    options = parser.parse_args()
    wanted = set(options.only.split(",")) if options.only else set(SERVERS)
    unknown = wanted - set(SERVERS)
    if unknown:
        parser.error(f"unknown server: {', '.join(sorted(unknown))}")
    if unknown := set(options.observation.split(",")) - set(OBSERVATIONS):
        parser.error(f"unknown observation: {', '.join(sorted(unknown))}")
    options.servers = [name for name in SERVERS if name in wanted | {BASE, "control"}]
    return options


def build(servers):
    # Separate builds: in a common build, cargo would unify the features of all servers.
    for program in dict.fromkeys(PROGRAMS.get(name, name) for name in servers):
        subprocess.run(["cargo", "build", "--release", "-p", f"{program}-server"], cwd=HERE, check=True)


class Server:
    def __init__(self, name, port, observation, title, connections):
        self.name, self.port, self.connections = title, port, connections
        program = PROGRAMS.get(name, name)
        self.checks_token = program == "arsenal-service" or observation in ("credential", "duties")
        target = pathlib.Path(os.environ.get("CARGO_TARGET_DIR", HERE / "../target"))
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind(("127.0.0.1", port))
        self.folder = tempfile.TemporaryDirectory()
        arguments = [str(port), observation]
        if program == "arsenal-service":
            pathlib.Path(self.folder.name, "token").write_text(TOKEN)
            arguments = ["--http", f"127.0.0.1:{port}", "--data-dir", self.folder.name,
                         "--log", "info" if observation == "observed" else "off",
                         "--audit", "on" if name == "arsenal-audited" else "off"]
        self.process = subprocess.Popen(
            [target / "release" / f"{program}-server", *arguments],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
        )

    def wait_until_up(self):
        for _ in range(200):
            if self.process.poll() is not None:
                sys.exit(f"{self.name} exited unexpectedly")
            try:
                socket.create_connection(("127.0.0.1", self.port), 1).close()
                return
            except OSError:
                time.sleep(0.05)
        sys.exit(f"{self.name} does not listen")

    def cpu_seconds(self):
        """Returns the user and system time of all threads, in nanosecond resolution."""
        total = 0
        for task in pathlib.Path(f"/proc/{self.process.pid}/task").iterdir():
            total += int((task / "schedstat").read_text().split()[0])
        return total / 1e9

    def resident_mib(self, part="VmRSS"):
        status = pathlib.Path(f"/proc/{self.process.pid}/status").read_text()
        return int(re.search(rf"{part}:\s+(\d+) kB", status)[1]) / 1024

    def ask(self, method, path, body=None, token=TOKEN):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=5)
        headers = {"content-type": "application/json"} if body is not None else {}
        connection.request(method, path, body, {**headers, "authorization": f"Bearer {token}"})
        response = connection.getresponse()
        answer = response.status, response.read()
        connection.close()
        return answer

    def stop(self):
        self.process.terminate()
        try:
            self.process.wait(5)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
        self.folder.cleanup()


def check(server):
    """Checks that a server returns the expected answers and rejects the invalid requests."""
    if server.name == "floor":
        return

    def expect(is_right, what, found):
        if not is_right:
            sys.exit(f"{server.name} has an unexpected answer: {what}: {found}")

    status, body = server.ask("GET", GET)
    expect(status == 200 and json.loads(body) == GET_ANSWER, "GET", (status, body))
    status, body = server.ask("GET", GET, token=TOKEN[:-1] + "0")
    expect(status == (401 if server.checks_token else 200), "GET with a wrong token", (status, body))
    for item in (ITEM, {**ITEM, "notes": None}, {**ITEM, "name": "ü" * 64}):
        status, body = server.ask("POST", POST, json.dumps(item))
        expect(status == 200 and json.loads(body) == item, "POST", (status, body))
    refused = {400, 422} if server.name in ANSWERS_400 else {422}
    bad_gets = ["x?verbose=true&limit=5", "7?verbose=maybe&limit=5", "7?verbose=true",
                "7?verbose=true&limit=0", "7?verbose=true&limit=1001", "7?verbose=true&limit=-1"]
    if server.name not in ANSWERS_400:
        bad_gets.append("7?verbose=true&limit=5&unknown=1")
    for bad in bad_gets:
        status, body = server.ask("GET", f"/bench/items/{bad}")
        expect(status in refused, f"GET {bad}", (status, body))
    bad_fields = [{"name": ""}, {"name": "x" * 65}, {"sku": "ab"}, {"quantity": 0},
                  {"quantity": 10_001}, {"price_cents": 10_000_001}, {"quantity": "many"},
                  {"tags": [{}]}, {"unknown": 1}]
    for bad in bad_fields:
        status, body = server.ask("POST", POST, json.dumps({**ITEM, **bad}))
        expect(status in refused, f"POST {bad}", (status, body))
    without = {name: value for name, value in ITEM.items() if name != "sku"}
    status, body = server.ask("POST", POST, json.dumps(without))
    expect(status in refused, "POST without a field", (status, body))
    status, body = server.ask("POST", POST, '{"name": ')
    expect(status == 400, "POST of half an object", (status, body))


def post_script():
    body = json.dumps(ITEM, separators=(",", ":"))
    return (f'wrk.method = "POST"\nwrk.body = [==[{body}]==]\n'
            'wrk.headers["Content-Type"] = "application/json"\n')


def one_round(servers, method, script, number, seconds):
    turn = number % len(servers)
    order = servers[turn:] + servers[:turn]
    if number // len(servers) % 2:
        order.reverse()
    return {server.name: load(server, method, script, seconds) for server in order}


def load(server, method, script, seconds):
    """Runs `wrk` once, and returns requests per second and CPU seconds per request."""
    path = GET if method == "GET" else POST
    command = ["wrk", "-t1", f"-c{server.connections}", f"-d{max(1, round(seconds))}s",
               "-H", f"Authorization: Bearer {TOKEN}"]
    if method == "POST":
        command += ["-s", str(script)]
    before = server.cpu_seconds()
    output = subprocess.run(command + [f"http://127.0.0.1:{server.port}{path}"], check=True,
                            capture_output=True, text=True, timeout=seconds + 30).stdout
    used = server.cpu_seconds() - before
    for trouble in ("Non-2xx", "Socket errors"):
        if trouble in output:
            sys.exit(f"{server.name} under load:\n{output}")
    requests = int(re.search(r"(\d+) requests in", output)[1])
    rate = float(re.search(r"Requests/sec:\s+([\d.]+)", output)[1])
    return {"cpu": used / requests, "rate": rate}


def report(options, servers, rounds, memory):
    print(f"{options.rounds} rounds × {max(1, round(options.seconds))} s, {options.connections} connections, "
          f"{os.cpu_count()} cores; ratios to {BASE}, mean and 95 % interval over the rounds\n")
    print(f"| {'server':21} | GET CPU/request   | POST CPU/request  | GET requests/s    "
          f"| POST requests/s   | memory         | without files  |")
    print("|---" * 7 + "|")
    for server in servers:
        cells = [ratio(rounds[method], server.name, what)
                 for what in ("cpu", "rate") for method in ("GET", "POST")]
        cells += [f"{held[server.name]:4.1f} MiB ({held[server.name] / held[BASE]:.2f})" for held in memory]
        print(f"| {server.name:21} | " + " | ".join(cells) + " |")
    for method in rounds:
        cpu = statistics.median(found[BASE]["cpu"] for found in rounds[method])
        rate = statistics.median(found[BASE]["rate"] for found in rounds[method])
        print(f"\n{BASE}, {method}: {cpu * 1e6:.1f} µs CPU per request, {rate:,.0f} requests/s", end="")
    print("\n")
    for method, found in rounds.items():
        if {"arsenal-service", *PEERS} <= found[0].keys():
            better = min(PEERS, key=lambda peer: statistics.geometric_mean(each[peer]["cpu"] for each in found))
            print(f"{method}, CPU of arsenal-service ÷ the better peer, {better}: "
                  f"{ratio(found, 'arsenal-service', 'cpu', better)}")
    if {"arsenal-service", "arsenal-audited"} <= rounds["POST"][0].keys():
        print(f"POST, CPU with the audit ÷ without: {ratio(rounds['POST'], 'arsenal-audited', 'cpu', 'arsenal-service')}")


def ratio(rounds, name, what, base=BASE):
    """Returns the geometric mean of the ratios of all rounds, with a bootstrapped interval."""
    if name == base:
        return f"{'1.00':17}"
    logs = [math.log(found[name][what] / found[base][what]) for found in rounds]
    chance = random.Random(1)
    means = sorted(statistics.fmean(chance.choices(logs, k=len(logs))) for _ in range(4000))
    low, high = means[100], means[-101]
    return f"{math.exp(statistics.fmean(logs)):.2f} ({math.exp(low):.2f} – {math.exp(high):.2f})"


if __name__ == "__main__":
    main()
