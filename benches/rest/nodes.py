"""Real nodes on 127.0.0.1, and what the system knows about their processes. Needs Linux."""

import http.client
import json
import os
import secrets
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

PROGRAM = Path(__file__).resolve().parents[2] / "target" / "release" / "arsenal"
HTTP_BASE = 19500
LISTEN_BASE = 19600
VOTERS = 3
WAIT_LIMIT_S = 120


class RefusedError(Exception):
    """A node has answered with an error."""


@dataclass(frozen=True)
class Node:
    name: str
    port: int
    token: str
    process: subprocess.Popen[bytes]

    def ask(self, method: str, path: str, body: object = None) -> Any:
        headers = {"Authorization": f"Bearer {self.token}"}
        if body is not None:
            headers["Content-Type"] = "application/json"
        text = None if body is None else json.dumps(body)
        with closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)) as connection:
            connection.request(method, f"/api/v1{path}", text, headers)
            response = connection.getresponse()
            answer = response.read()
        if response.status >= 300:
            raise RefusedError(f"{method} {path}: {answer.decode()}")
        return json.loads(answer) if answer else None

    def statuses(self) -> dict[str, str]:
        """Returns the status of each node, as this one sees it."""
        members = self.ask("GET", "/cluster/topology")["nodes"]
        return {member["name"]: member["status"] for member in members}


def start_nodes(cleanup: ExitStack, program: str, count: int) -> list[Node]:
    """Starts nodes, of which the first three vote. They end with `cleanup`."""
    folder = Path(cleanup.enter_context(TemporaryDirectory()))
    token = secrets.token_hex(32)
    for file, text in ("token", token), ("secret", secrets.token_hex(32)):
        (folder / file).touch(0o600)
        (folder / file).write_text(text)
    names = [f"node-{number:02}" for number in range(count)]
    environment = {key: value for key, value in os.environ.items() if "ARSENAL_" not in key}
    nodes = []
    for number, name in enumerate(names):
        settings = {
            "name": name,
            "http": f"127.0.0.1:{HTTP_BASE + number}",
            "listen": f"127.0.0.1:{LISTEN_BASE + number}",
            "join": ",".join(f"127.0.0.1:{LISTEN_BASE + voter}" for voter in range(VOTERS)),
            "voters": ",".join(names[:VOTERS]),
            "data-dir": folder / name,
            "secret-file": folder / "secret",
            "token-file": folder / "token",
        }
        command = [program, "serve", *(f"--{flag}={value}" for flag, value in settings.items())]
        process = subprocess.Popen(
            command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env=environment
        )
        cleanup.enter_context(process)
        cleanup.callback(process.kill)
        nodes.append(Node(name, HTTP_BASE + number, token, process))
    return nodes


def wait_for_each(nodes: list[Node], state: str, holds: Callable[[Node], bool]) -> float:
    """Waits until a condition has held on each node, and returns the seconds that it took."""
    began = time.monotonic()
    waiting = list(nodes)
    while waiting:
        with suppress(OSError, RefusedError):
            if holds(waiting[-1]):
                waiting.pop()
                continue
        if time.monotonic() - began > WAIT_LIMIT_S:
            sys.exit(f"{waiting[-1].name} does not say that {state}")
        time.sleep(0.02)
    return time.monotonic() - began


def wait_until_formed(nodes: list[Node]) -> float:
    def sees_all(node: Node) -> bool:
        return list(node.statuses().values()) == ["up"] * len(nodes)

    return wait_for_each(nodes, "all are up", sees_all)


def cpu_seconds(pid: int) -> float:
    """Returns the CPU time of a process. Linux derives the number of its clock from its id."""
    return time.clock_gettime(~pid << 3 | 2)


def wake_ups(pid: int) -> int:
    """Returns how often the threads of a process have gone to sleep, and so have been woken."""
    total = 0
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with suppress(FileNotFoundError, ProcessLookupError):
            total += _status_number(thread, "voluntary_ctxt_switches")
    return total


def mebibytes(pid: int, field: str = "RssAnon") -> float:
    """Returns the private memory of a process, or another field of its status."""
    return _status_number(Path(f"/proc/{pid}"), field) / 1024


def _status_number(task: Path, field: str) -> int:
    lines = (task / "status").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith(f"{field}:"))
