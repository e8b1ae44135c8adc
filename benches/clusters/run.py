#!/usr/bin/env python3
"""Measures several clusters. The argument is the folder with `arsenal` and `custom-operation`."""

import json
import secrets
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from http.client import HTTPConnection
from pathlib import Path

HTTP, LISTEN = 14000, 17000
TOKEN = secrets.token_hex(24)
STATUS = "/api/v1/cluster/status"
HANGS, REFUSES = 18, 19


def connect(number: int) -> HTTPConnection:
    return HTTPConnection("127.0.0.1", HTTP + number, timeout=10)


def get(connection: HTTPConnection, path: str, cluster: str = "") -> tuple[float, bytes]:
    headers = {"Authorization": f"Bearer {TOKEN}"} | (
        {"Arsenal-Cluster": cluster} if cluster else {}
    )
    begun = time.perf_counter()
    connection.request("GET", path, headers=headers)
    answer = connection.getresponse()
    body = answer.read()
    if answer.status != 200:
        raise OSError(body)
    return (time.perf_counter() - begun) * 1000, body


def answers(number: int, path: str) -> bool:
    with suppress(OSError), closing(connect(number)) as connection:
        return bool(get(connection, path))
    return False


def until(holds: Callable[[], bool]) -> float:
    begun = time.perf_counter()
    while not holds():
        if time.perf_counter() > begun + 60:
            raise TimeoutError
        time.sleep(0.02)
    return (time.perf_counter() - begun) * 1000


def relay() -> None:
    here, there = connect(0), connect(1)
    for _ in range(3):
        pairs = [(get(there, STATUS)[0], get(here, STATUS, "c1")[0]) for _ in range(1000)]
        direct, relayed = (statistics.median(times) for times in zip(*pairs, strict=True))
        print(f"direct {direct:.2f} ms, relayed {relayed:.2f} ms: {relayed / direct:.1f} times")


def overview() -> None:
    total = 0.0
    for wait in (500, 2500):
        took, body = get(connect(0), f"/api/v1/clusters?wait_ms={wait}")
        total += took
        states = [row["state"] for row in json.loads(body)["clusters"]]
        print(f"after {total:.0f} ms:", {state: states.count(state) for state in sorted(states)})


def main(stack: ExitStack, programs: Path) -> None:
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
    token = folder / "token"
    token.touch(0o600)
    token.write_text(TOKEN)

    def start(number: int, *flags: str, program: str = "arsenal") -> subprocess.Popen[bytes]:
        line = (
            f"serve --log off --http 127.0.0.1:{HTTP + number} --listen 127.0.0.1:{LISTEN + number}"
        )
        files = [f"--data-dir={folder / str(number)}", f"--token-file={token}"]
        process = stack.enter_context(
            subprocess.Popen([programs / program, *line.split(), *files, *flags])
        )
        stack.callback(process.kill)
        return process

    def known(name: str, *numbers: int) -> str:
        servers = ",".join(f"127.0.0.1:{HTTP + number}" for number in numbers)
        return f"--clusters={name}.servers={servers};{name}.token-file={token}"

    start(0, *(known(f"c{number}", number) for number in range(1, REFUSES + 1)))
    start(1, known("spare", HANGS, 2))
    *_, hanging = [start(number) for number in range(2, REFUSES)]
    until(lambda: all(answers(number, "/readyz") for number in range(REFUSES)))
    hanging.send_signal(signal.SIGSTOP)
    overview()
    relay()
    print(
        "with a frozen first server:",
        [f"{get(connect(1), STATUS, 'spare')[0]:.0f} ms" for _ in range(3)],
    )

    joins = [f"--join=127.0.0.1:{LISTEN}", f"--secret-file={folder / '0/secret'}"]
    newer = start(20, "--name=d", "--observer", *joins, program="custom-operation")
    greeting = "/api/v1/greetings/Ada"
    print(
        f"a new operation: {until(lambda: answers(0, greeting)):.0f} ms after its process started"
    )
    newer.terminate()
    gone = until(lambda: not answers(0, "/docs/operations/greeting.create"))
    print(f"it is gone {gone:.0f} ms after SIGTERM")


if __name__ == "__main__":
    with ExitStack() as processes:
        main(processes, Path(sys.argv[1]).resolve())
