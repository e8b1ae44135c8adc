#!/usr/bin/env python3
"""Measures the accuracy and the cost of profiles. See README.md."""

import contextlib
import json
import re
import statistics
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

PROGRAM = Path(__file__).resolve().parents[2] / "target/release/arsenal-under-test"
PROFILES = "/cluster/profiles"
FIRST_PORT = 4620


class Node:
    def __init__(self, process: subprocess.Popen[bytes], port: int, token: Path) -> None:
        self.pid, self.port, self.token = process.pid, port, token

    def ask(self, method: str, path: str, body: object = None) -> Any:
        headers = {
            "Authorization": f"Bearer {self.token.read_text().strip()}",
            "Content-Type": "application/json",
        }
        data = None if body is None else json.dumps(body).encode()
        address = f"http://127.0.0.1:{self.port}/api/v1{path}"
        request = urllib.request.Request(address, data, headers, method=method)
        with urllib.request.urlopen(request, timeout=90) as answer:
            return json.load(answer)

    def begin(self, **plan: object) -> str:
        return str(self.ask("POST", PROFILES, plan)["id"])

    def result(self, run: str) -> Any:
        path = f"/operations/runs/{run}?wait_ms=20000"
        while (last := self.ask("GET", path))["state"] == "running":
            pass
        return last["result"]

    def private_mib(self) -> float:
        status = Path(f"/proc/{self.pid}/status").read_text()
        return int(status.split("RssAnon:")[1].split()[0]) / 1024


@contextlib.contextmanager
def cluster(names: str, busy: int) -> Iterator[Node]:
    """Starts a node for each letter, of which `busy` compute all the time. Yields the first."""
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        token, secret, nodes = Path(folder, "token"), Path(folder, "secret"), []
        for file in token, secret:
            file.touch(0o600)
            file.write_text(file.name * 8)
        for number, name in enumerate(names):
            port = FIRST_PORT + 2 * number
            line = f"""serve --name {name} --http 127.0.0.1:{port} --listen 127.0.0.1:{port + 1}
                --join 127.0.0.1:{FIRST_PORT + 1} --voters {",".join(names)} --log error
                --data-dir {folder}/{name} --token-file {token} --secret-file {secret}"""
            process = stack.enter_context(subprocess.Popen([PROGRAM, *line.split()]))
            stack.callback(process.kill)
            nodes.append(Node(process, port, token))
        for name, node in zip(names[:busy], nodes, strict=False):
            start_load(node, name)
        until_all_answer(nodes[0], len(names))
        yield nodes[0]


def until_all_answer(node: Node, count: int) -> None:
    end = time.monotonic() + 60
    while len(node.result(node.begin(kind="busy", duration_ms=100))["nodes"]) < count:
        assert time.monotonic() < end, "the nodes form no cluster"


def start_load(node: Node, name: str) -> None:
    end = time.monotonic() + 60
    while True:
        try:
            node.ask("POST", "/processes", {"blueprint": "hashing", "name": name, "node": name})
            return
        except OSError:
            if time.monotonic() > end:
                raise
            time.sleep(0.2)


def accuracy(node: Node) -> None:
    shares, samples, incomplete = [], 0, 0
    for _ in range(5):
        report = node.result(node.begin(duration_ms=20_000))
        owners = {it["name"]: it["share_percent"] for it in report["owners"]}
        heavy, light = owners["Hasher<3>.hash"], owners["Hasher<1>.hash"]
        shares.append(round(100 * heavy / (heavy + light), 1))
        samples += report["nodes"][0]["samples"]
        incomplete += report["nodes"][0]["incomplete"]
    print(f"share of the type with 75 %: median {statistics.median(shares)} of {shares}")
    print(f"complete stacks: {samples - incomplete} of {samples}")


def by_perf(node: Node, seconds: int) -> list[tuple[int, str]]:
    """Returns the samples of each function, those of the kernel included, the largest first."""
    with tempfile.NamedTemporaryFile() as data:
        record = f"perf record -q -e cpu-clock -F 1999 -p {node.pid} -o {data.name}"
        subprocess.run([*record.split(), "--", "sleep", str(seconds)], check=True)
        report = f"perf report -q --stdio --fields sample,symbol -i {data.name}"
        lines = subprocess.run(report.split(), check=True, capture_output=True, text=True).stdout
    rows = re.findall(r"(\d+)\s+\[.\] (\S+)", lines)
    return sorted(((int(samples), name) for samples, name in rows), reverse=True)


def beside_perf(node: Node) -> None:
    run = node.begin(duration_ms=20_000)
    theirs = by_perf(node, 20)
    total = sum(samples for samples, _ in theirs)
    for own, (samples, name) in zip(node.result(run)["functions"][:5], theirs, strict=False):
        print(f"{own['self_percent']:5.1f} % {own['function']:40}", end="")
        print(f" perf: {100 * samples / total:5.1f} % {name}")


def cost(node: Node, rate_hz: int) -> None:
    """Compares the share of the actors' work with and without a profile, in turns.

    Unlike a count of messages, a share does not change with the speed of the machine.
    """

    def share_of_work() -> float:
        rows = by_perf(node, 4)
        return sum(it for it, name in rows if "::hashing::" in name) / sum(it for it, _ in rows)

    ratios = []
    for _ in range(7):
        without = share_of_work()
        run = node.begin(duration_ms=6000, rate_hz=rate_hz)
        ratios.append(without / share_of_work())
        rate = node.result(run)["nodes"][0]["rate_hz"]
    low, median, high = statistics.quantiles(ratios)
    print(f"CPU time with ÷ without, {rate} Hz: {median:.4f} (quartiles {low:.4f} to {high:.4f})")


def end(node: Node, what: str) -> None:
    before, times = node.private_mib(), []
    for _ in range(5):
        begun = time.monotonic()
        report = node.result(node.begin(duration_ms=5000))
        times.append(round(time.monotonic() - begun - 5, 2))
        assert not report["failures"], report["failures"]
    print(f"{what}: the result comes {times} s after the end")
    print(f"private memory: {before:.1f} MiB before, {node.private_mib():.1f} MiB after")


def main() -> None:
    with cluster("a", busy=1) as node:
        end(node, "one node")
        accuracy(node)
        beside_perf(node)
        cost(node, 99)
        cost(node, 999)
    for busy in 1, 5:
        with cluster("abcde", busy) as node:
            end(node, f"five nodes, {busy} of them busy")


if __name__ == "__main__":
    main()
