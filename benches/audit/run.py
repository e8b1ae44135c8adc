#!/usr/bin/env python3
"""Measures searches in a large audit, and what the audit adds to a change. See README.md."""

import contextlib
import datetime
import hashlib
import http.client
import json
import os
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

PROGRAM = Path(__file__).resolve().parents[2] / "target/release/shop"
SEGMENTS, PER_SEGMENT = 16, 62_500
SEARCHES = {
    "the newest": "",
    "one of 50 callers": "by=person-07",
    "only the oldest entry matches": "text=child-0000001",
    "nothing matches": "operation=token.revoke",
    "the first hour": "until=2026-01-01T01:00:00Z",
    "two frequent values that never meet": "by=person-07&outcome=conflict",
}


class Server:
    def __init__(self, pid: int, address: str, token: str) -> None:
        self.pid, self.connection = pid, http.client.HTTPConnection(address)
        self.headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}

    def ask(self, path: str, body: object = None) -> tuple[float, Any]:
        """Returns the time in milliseconds, and the answer."""
        data = None if body is None else json.dumps(body).encode()
        begun = time.perf_counter()
        self.connection.request("POST" if data else "GET", f"/api/v1{path}", data, self.headers)
        response = self.connection.getresponse()
        text = response.read()
        assert response.status < 300, text
        return (time.perf_counter() - begun) * 1000, json.loads(text)

    def cpu_us(self) -> float:
        threads = Path(f"/proc/{self.pid}/task").glob("*/schedstat")
        return sum(int(thread.read_text().split()[0]) for thread in threads) / 1000


@contextlib.contextmanager
def serve(folder: str, audit: str) -> Iterator[Server]:
    log = Path(folder, "log")
    log.write_text("")
    flags = ["--http", "127.0.0.1:0", "--data-dir", folder, "--log-file", str(log)]
    with subprocess.Popen([PROGRAM, *flags, "--audit", audit, "--audit-mib", "512"]) as process:
        try:
            while "HTTP on" not in log.read_text():
                assert process.poll() is None, log.read_text()
                time.sleep(0.01)
            address = log.read_text().split("HTTP on http://")[1].split(",")[0]
            yield Server(process.pid, address, Path(folder, "token").read_text().strip())
        finally:
            process.kill()


def entry(number: int) -> dict[str, object]:
    at = datetime.datetime(2026, 1, 1, tzinfo=datetime.UTC) + datetime.timedelta(seconds=number)
    return {
        "sequence": number,
        "time": at.strftime("%Y-%m-%dT%H:%M:%S.%fZ"),
        "node": "shop",
        "kind": "change",
        "by": f"token:person-{number % 50:02}",
        "credential": f"{number % 50:016x}",
        "address": "10.0.0.7",
        "surface": "cli",
        "operation": "supervisor.start_child",
        "target": "/api/v1/supervisor/children",
        "arguments": {"blueprint": "counter", "name": f"child-{number:07}"},
        "mode": "cluster",
        "outcome": "ok" if number % 10 else "conflict",
        "request_id": f"9c09f41cbd7e0aa1-{number}",
    }


def write_chain(folder: Path) -> None:
    """Follows the format in docs/audit.md."""
    folder.mkdir()
    last = "0" * 64
    for first in range(1, SEGMENTS * PER_SEGMENT, PER_SEGMENT):
        with Path(folder, f"changes-{first:012}.jsonl").open("w") as file:
            for number in range(first, first + PER_SEGMENT):
                text = json.dumps(entry(number), separators=(",", ":"))[:-1]
                last = hashlib.sha256((last + text).encode()).hexdigest()
                file.write(f'{text},"hash":"{last}"}}\n')
    os.sync()


def spread(values: list[float]) -> str:
    return f"{statistics.median(values):.2f} ({min(values):.2f} to {max(values):.2f})"


def searches() -> None:
    with tempfile.TemporaryDirectory() as folder:
        write_chain(Path(folder, "audit"))
        with serve(folder, "on") as server:
            for name, query in SEARCHES.items():
                asked = [server.ask(f"/access/audit?{query}") for _ in range(7)]
                found = len(asked[0][1]["data"]["items"])
                print(f"{name}: {found} entries, {spread([ms for ms, _ in asked])} ms")
            ms, answer = server.ask("/access/audit/verification")
            changes = answer["data"]["items"][0]
            assert changes["intact"], changes
            print(f"verify: {changes['entries']:,} entries, {ms:.0f} ms")


def changes(audit: str, count: int = 2000) -> tuple[float, float]:
    """Returns the CPU time of all threads and the latency of a change, in microseconds."""
    with tempfile.TemporaryDirectory() as folder, serve(folder, audit) as server:
        before = server.cpu_us()
        times = [server.ask("/items", {"name": f"n{it}", "cents": 3})[0] for it in range(count)]
        return (server.cpu_us() - before) / count, statistics.median(times) * 1000


def main() -> None:
    searches()
    rounds = [{audit: changes(audit) for audit in ("off", "on", "strict")} for _ in range(5)]
    for column, name in enumerate(["CPU time", "latency"]):
        print(f"{name} without the audit: {spread([it['off'][column] for it in rounds])} µs")
        for audit in "on", "strict":
            ratios = [it[audit][column] / it["off"][column] for it in rounds]
            print(f"{name}, {audit} ÷ off: {spread(ratios)}")


if __name__ == "__main__":
    main()
