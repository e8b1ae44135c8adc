"""Sends the requests of the clients, and keeps them as the history of the run."""

import json
import threading
from collections import Counter, defaultdict
from datetime import UTC, datetime
from itertools import count
from typing import TextIO

from checker.history import Call, Key, Outcome, Request, Value, Write
from rig.api import Answer
from rig.clock import now
from rig.cluster import Node

CRITICAL_LEVEL = 500_000
CALL_TIMEOUT_MS = 500


class Recorder:
    """The history, for any number of threads."""

    def __init__(self, file: TextIO) -> None:
        self.writes: list[Write] = []
        self.calls: list[Call] = []
        self.additions: defaultdict[str, list[Request]] = defaultdict(list)
        self._file, self._lock, self._numbers = file, threading.Lock(), count()
        self._tally: Counter[tuple[str, Outcome]] = Counter()

    def acknowledged(self, operation: str) -> int:
        return self._tally[operation, "acknowledged"]

    def new_name(self, prefix: str) -> str:
        return f"{prefix}-{next(self._numbers)}"

    def note(self, **event: object) -> None:
        """Adds a line to the file, with the time of day that the logs of the nodes have."""
        line = json.dumps({"at": datetime.now(UTC).time().isoformat(), **event})
        with self._lock:
            if not self._file.closed:
                print(line, file=self._file)

    def send(
        self, operation: str, node: Node, method: str, path: str, body: object = None
    ) -> tuple[Request, Answer]:
        sent = now()
        answer = node.api.ask(method, path, body)
        request = Request(operation, node.name, sent, now(), answer.status, answer.code)
        with self._lock:
            self._tally[operation, request.outcome] += 1
        members = answer.body if isinstance(answer.body, dict) else {}
        details = {key: members[key] for key in ("detail", "pid", "reply") if key in members}
        self.note(**vars(request), path=path, body=body, **details)
        return request, answer

    def start_child(self, node: Node, name: str, child_class: str) -> Outcome:
        body = {"name": name, "blueprint": "counter", "class": child_class}
        request, _ = self.send("start_child", node, "POST", "supervisor/children", body)
        return self._wrote(("child", name), 1, request)

    def terminate_child(self, node: Node, name: str) -> Outcome:
        request, _ = self.send("terminate_child", node, "DELETE", f"supervisor/children/{name}")
        return self._wrote(("child", name), None, request)

    def move_child(self, node: Node, name: str, to: Node) -> None:
        self.send("move_child", node, "POST", f"supervisor/children/{name}/move", {"node": to.name})

    def create_sandbox(self, node: Node, name: str, size: int, on_node_loss: str) -> str | None:
        """Returns the id of the sandbox, if it was acknowledged."""
        children = [{"blueprint": "counter", "count": size}]
        body = {"name": name, "on_node_loss": on_node_loss, "children": children}
        request, answer = self.send("create_sandbox", node, "POST", "cluster/sandboxes", body)
        self._wrote(("sandbox", name), size, request)
        return answer.body["id"] if answer.is_ok else None

    def scale_sandbox(self, node: Node, name: str, sandbox_id: str, size: int) -> Outcome:
        path, body = f"cluster/sandboxes/{sandbox_id}/scale", {"child": "counter", "count": size}
        request, _ = self.send("scale_sandbox", node, "POST", path, body)
        return self._wrote(("sandbox", name), size, request)

    def delete_sandbox(self, node: Node, name: str, sandbox_id: str) -> Outcome:
        request, _ = self.send("delete_sandbox", node, "DELETE", f"cluster/sandboxes/{sandbox_id}")
        return self._wrote(("sandbox", name), None, request)

    def set_threshold(self, node: Node, name: str, warning: int) -> Outcome:
        body = {"warning": warning, "critical": CRITICAL_LEVEL}
        request, _ = self.send("set_threshold", node, "PUT", f"health/thresholds/{name}", body)
        return self._wrote(("threshold", name), warning, request)

    def add(self, node: Node, child: str) -> Outcome:
        path = f"processes/{child}/message"
        request, _ = self.send("add", node, "POST", path, {"message": {"add": 1}})
        with self._lock:
            self.additions[child].append(request)
        return request.outcome

    def call(self, node: Node, child: str, target: str) -> Answer:
        """Calls a strict child. `target` is its name, or the id of one of its processes."""
        body = {"message": "get", "timeout_ms": CALL_TIMEOUT_MS}
        request, answer = self.send("call", node, "POST", f"processes/{target}/message", body)
        if answer.is_ok:
            self.calls.append(Call(child, answer.body["pid"], request))
        return answer

    def _wrote(self, key: Key, value: Value, request: Request) -> Outcome:
        self.writes.append(Write(key, value, request))
        return request.outcome
