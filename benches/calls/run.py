#!/usr/bin/env python3
"""Compares calls between two nodes: Arsenal, bare ractor_cluster, kameo, tellus and Erlang.

64 bytes there and back between two processes on 127.0.0.1. Each round starts three nodes of one
framework (a caller, a callee, and one that only belongs to the cluster), warms up, and measures
20,000 calls one after the other, then 100,000 with 64 in flight. Every other round goes backwards, so
that other load of the machine affects all alike. `×` is the median of the ratios to ractor_cluster in
the same round. CPU time is that of the caller and the callee.

A second table compares `Handle::call` with `ActorRef::call` on one node.

    ./run.py                                  build, then 6 rounds: about 10 minutes after the build
    ./run.py --only arsenal --rounds 3
    taskset -c 0 ./run.py --only arsenal      all nodes on one core

Needs `erl` for Erlang (Debian: `apt-get install erlang-base`); without it, Erlang is left out.
"""
import argparse
import json
import os
import pathlib
import secrets
import shutil
import socket
import statistics
import subprocess
import tempfile
import time
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
TARGET = HERE / os.environ.get("CARGO_TARGET_DIR", "../target")
TICKS = os.sysconf("SC_CLK_TCK")
SERIAL, LOADED, IN_FLIGHT, WARM_UP = 20_000, 100_000, 64, 5_000
LOCAL = 200_000
EPMD_PORT = 29650


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--rounds", type=int, default=6)
    parser.add_argument("--only", help="comma-separated frameworks, in addition to ractor_cluster")
    parser.add_argument("--no-build", action="store_true")
    options = parser.parse_args()
    lines = {
        "ractor_cluster": ("ractor", lambda: Driven("ractor", 29100)),
        "Handle::call": ("arsenal", lambda: Arsenal(29300, "call")),
        "Handle::call, TLS": ("arsenal", lambda: Arsenal(29400, "call", encrypted=True)),
        "Handle::call in a request": ("arsenal", lambda: Arsenal(29300, "call_in_request")),
        "Handle::send": ("arsenal", lambda: Arsenal(29300, "send")),
        "an operation": ("arsenal", lambda: Arsenal(29300, "operation")),
        "kameo, Noise": ("kameo", lambda: Driven("kameo", 29500)),
        "tellus, QUIC": ("tellus", lambda: Driven("tellus", 29200)),
        "Erlang gen_server": ("erlang", lambda: Erlang("gen_server")),
        "Erlang erpc": ("erlang", lambda: Erlang("erpc")),
    }
    wanted = {"ractor"} | set((options.only or "arsenal,kameo,tellus,erlang").split(","))
    if not shutil.which("erl"):
        print("no erl: Erlang is left out")
        wanted.discard("erlang")
    lines = {name: start for name, (program, start) in lines.items() if program in wanted}
    if not options.no_build:
        for program in sorted(wanted - {"erlang"}):
            subprocess.run(["cargo", "build", "--profile", "calls", "-p", f"calls-{program}"], cwd=HERE, check=True)
    results = {name: [] for name in lines}
    for number in range(options.rounds):
        for name in list(lines)[:: 1 if number % 2 == 0 else -1]:
            results[name].append(one_round(lines[name]))
            print(number + 1, name, {key: round(value, 2) for key, value in results[name][-1].items()}, flush=True)
    table(results)
    if {"Handle::call", "Erlang gen_server"} <= results.keys():
        pairs = zip(results["Handle::call"], results["Erlang gen_server"])
        print(f"\np50 of Handle::call ÷ gen_server: {spread([ours['p50 µs'] / theirs['p50 µs'] for ours, theirs in pairs])}")
    if "arsenal" in wanted:
        compare_local(3 * options.rounds)


def compare_local(rounds):
    """Prints the time of a call by a handle on one node, divided by that of a call by a reference to the same actor."""
    cluster = Arsenal(29300, "call")
    try:
        seconds = {"actor_ref": [], "call": []}
        for number in range(rounds):
            for way in list(seconds)[:: 1 if number % 2 == 0 else -1]:
                times = cluster.get(f"/api/v1/bench/measure/a?way={way}&calls={LOCAL}&in_flight=1")
                seconds[way].append(times["seconds"])
    finally:
        cluster.stop()
    ratios = [handle / reference for handle, reference in zip(seconds["call"], seconds["actor_ref"])]
    print(f"\nOn one node, ActorRef::call takes {statistics.median(seconds['actor_ref']) / LOCAL * 1e9:.0f} ns. "
          f"Handle::call ÷ ActorRef::call: {spread(ratios)}")


def spread(ratios):
    return f"{statistics.median(ratios):.2f} ({min(ratios):.2f}–{max(ratios):.2f})"


class Driven:
    """Nodes whose caller takes its orders on standard input."""

    def __init__(self, program, port):
        self.processes = []
        command = [TARGET / "calls" / f"calls-{program}"]
        callee = self.start([*command, "callee", str(port)])
        self.start([*command, "idle", str(port + 1), str(port)])
        self.caller = self.start([*command, "caller", str(port + 2), str(port)])
        self.measured = [self.caller, callee]

    def start(self, command, environment=None):
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env=environment)
        self.processes.append(process)
        if process.stdout.readline() != "ready\n":
            self.stop()
            raise SystemExit(f"{command[0]} did not start")
        return process

    def measure(self, calls, in_flight):
        print(calls, in_flight, file=self.caller.stdin, flush=True)
        return json.loads(self.caller.stdout.readline())

    def stop(self):
        for process in self.processes:
            process.kill()
            process.wait()


class Erlang(Driven):
    """Nodes of Erlang, with a port mapper of their own."""

    def __init__(self, way):
        self.folder = tempfile.TemporaryDirectory()
        subprocess.run(["erlc", "-o", self.folder.name, HERE / "erlang/calls.erl"], check=True)
        local = dict(os.environ, ERL_EPMD_PORT=str(EPMD_PORT), ERL_EPMD_ADDRESS="127.0.0.1", HOME=self.folder.name)
        mapper = shutil.which("epmd") or next(pathlib.Path("/usr/lib/erlang").glob("erts-*/bin/epmd"))
        self.processes = [subprocess.Popen([mapper], env=local, stderr=subprocess.DEVNULL)]
        wait_for_port(EPMD_PORT)

        def node(name, function, *arguments):
            words = ["erl", "-noshell", "-name", f"{name}@127.0.0.1", "-setcookie", "bench", "-start_epmd", "false"]
            words += ["-kernel", "inet_dist_use_interface", "{127,0,0,1}", "-pa", self.folder.name]
            return self.start([*words, "-s", "calls", function, *arguments], local)

        callee = node("callee", "callee")
        node("idle", "callee")
        self.caller = node("caller", "caller", way, "callee@127.0.0.1", "idle@127.0.0.1")
        self.measured = [self.caller, callee]


class Arsenal:
    """Nodes whose operation `bench.measure` makes the calls."""

    def __init__(self, port, way, encrypted=False):
        self.http, self.way, self.processes = port + 10, way, []
        self.folder = tempfile.TemporaryDirectory()
        folder, program = pathlib.Path(self.folder.name), TARGET / "calls/calls-arsenal"
        for name in ("secret", "token"):
            (folder / name).write_text(secrets.token_hex(32))
            (folder / name).chmod(0o600)
        if encrypted:
            certs = [program, "certs", "dev", "--dir", folder / "certs", "--nodes", "a,b,c"]
            subprocess.run(certs, check=True, stdout=subprocess.DEVNULL)
        join = ",".join(f"127.0.0.1:{port + n}" for n in range(3))
        for n, name in enumerate("abc"):
            command = [program, "serve", "--name", name, "--listen", f"127.0.0.1:{port + n}",
                       "--http", f"127.0.0.1:{self.http + n}", "--data-dir", folder / name, "--voters", "a,b,c",
                       "--join", join, "--secret-file", folder / "secret", "--token-file", folder / "token"]
            if encrypted:
                command += ["--cluster-ca", folder / "certs/ca.pem", "--cluster-cert", folder / f"certs/{name}.pem",
                            "--cluster-key", folder / f"certs/{name}.key"]
            with open(folder / f"{name}.log", "w") as log:
                self.processes.append(subprocess.Popen(command, stderr=log, stdout=log))
        self.measured = self.processes[:2]
        for _ in range(300):
            try:
                if self.get("/api/v1/cluster/status")["quorum"]["verdict"] == "whole":
                    self.start_echoes((folder / "token").read_text())
                    return
            except OSError:
                pass
            time.sleep(0.1)
        self.stop()
        raise SystemExit("the nodes did not meet:\n" + (folder / "a.log").read_text())

    def start_echoes(self, token):
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        for node in "ab":
            child = json.dumps({"name": f"echo-{node}", "blueprint": "echo", "nodes": [node]}).encode()
            address = f"http://127.0.0.1:{self.http}/api/v1/supervisor/children"
            urllib.request.urlopen(urllib.request.Request(address, child, headers), timeout=30).close()

    def get(self, path):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.http}{path}", timeout=100) as answer:
            return json.load(answer)

    def measure(self, calls, in_flight):
        return self.get(f"/api/v1/bench/measure/b?way={self.way}&calls={calls}&in_flight={in_flight}")

    stop = Driven.stop


def wait_for_port(port):
    for _ in range(200):
        try:
            return socket.create_connection(("127.0.0.1", port), 1).close()
        except OSError:
            time.sleep(0.05)
    raise SystemExit(f"nobody listens on port {port}")


def cpu_of(process):
    fields = pathlib.Path(f"/proc/{process.pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / TICKS


def busy():
    """Returns the CPU time of the whole machine."""
    fields = [int(field) for field in pathlib.Path("/proc/stat").read_text().split("\n", 1)[0].split()[1:9]]
    return (sum(fields) - fields[3] - fields[4]) / TICKS


def measure(cluster, calls, in_flight):
    before, busy_before = sum(map(cpu_of, cluster.measured)), busy()
    result = cluster.measure(calls, in_flight)
    cpu = sum(map(cpu_of, cluster.measured)) - before
    return result | {"cpu": cpu / result["calls"] * 1e6, "other": (busy() - busy_before - cpu) / result["seconds"]}


def one_round(start):
    cluster = start()
    try:
        time.sleep(2)
        cluster.measure(WARM_UP, 1)
        cluster.measure(WARM_UP, IN_FLIGHT)
        serial, loaded = measure(cluster, SERIAL, 1), measure(cluster, LOADED, IN_FLIGHT)
    finally:
        cluster.stop()
    return {"p50 µs": serial["p50"] / 1e3, "p99 µs": serial["p99"] / 1e3, "CPU µs/call, serial": serial["cpu"],
            "calls/s, 64 in flight": loaded["calls"] / loaded["seconds"], "CPU µs/call, 64 in flight": loaded["cpu"],
            "other CPU, cores": max(serial["other"], loaded["other"])}


def table(results):
    """Prints medians (smallest–largest), and the median of the ratios to the first line in the same round."""
    base = next(iter(results.values()))
    columns = list(base[0])
    print("\n| | " + " | ".join(columns) + " |\n" + "|---" * (len(columns) + 1) + "|")
    for name, rows in results.items():
        cells = []
        for column in columns:
            digits = 0 if "calls/s" in column else 2 if "cores" in column else 1
            values = [row[column] for row in rows]
            cell = f"{statistics.median(values):,.{digits}f} ({min(values):,.{digits}f}–{max(values):,.{digits}f})"
            if rows is not base and "cores" not in column:
                cell += f" ×{spread([row[column] / first[column] for row, first in zip(rows, base)])}"
            cells.append(cell)
        print(f"| {name} | " + " | ".join(cells) + " |")


if __name__ == "__main__":
    main()
