"""One run of a scenario: its cluster, its history, and the problems that the checks found."""

import json
import signal
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path

from checker.history import check_count, check_succession
from checker.state import View, check_views
from rig.api import Unanswered
from rig.clock import Stuck, now, wait_until
from rig.cluster import Node
from rig.network import Network
from scenarios.recorder import Recorder

SHOWN_PROBLEMS = 12
CHECK_EVERY_S = 0.5


@dataclass
class Trial:
    folder: Path
    network: Network
    nodes: Sequence[Node]
    recorder: Recorder
    seed: int
    # Seconds after which a state that has not come counts as never coming.
    patience: float
    problems: list[str] = field(default_factory=list)
    faults: int = 0
    is_over: bool = False
    figures: dict[str, str] = field(default_factory=dict)

    def say(self, text: str) -> None:
        print(f"{now():6.1f} s  {text}", flush=True)
        self.recorder.note(seconds=now(), harness=text)

    def report(self, problems: Iterable[str]) -> None:
        problems = list(problems)
        self.problems += problems
        for problem in problems[:SHOWN_PROBLEMS]:
            self.say(f"PROBLEM: {problem}")
        if len(problems) > SHOWN_PROBLEMS:
            self.say(f"and {len(problems) - SHOWN_PROBLEMS} more problems")

    def wait(self, state: str, holds: Callable[[], object], step: float = 0.2) -> None:
        """Waits for a state. A read without an answer only means that it has not come yet."""

        def holds_now() -> object:
            # Other threads must not keep the process alive after a failure or Ctrl-C.
            if self.is_over:
                raise Stuck("the run is over")
            try:
                return holds()
            except Unanswered:
                return False

        wait_until(state, holds_now, self.patience, step)

    def settle(self, check: Callable[[], Iterable[str]], limit: float | None = None) -> bool:
        """Repeats a check until it passes. Reports the problems of one that began too late."""
        end = now() + (self.patience if limit is None else limit)
        while True:
            is_last = now() >= end
            try:
                problems = list(check())
            except Unanswered as error:
                problems = [str(error)]
            if is_last or not problems:
                self.report(problems)
                return not problems
            time.sleep(min(CHECK_EVERY_S, max(0, end - now())))

    def start_cluster(self) -> None:
        for node in self.nodes:
            node.start()
        self.wait_whole()

    def wait_whole(self) -> None:
        def is_whole() -> bool:
            self.require_running()
            return all(node.api.verdict() == "whole" for node in self.nodes)

        self.wait("all nodes have the verdict whole", is_whole)

    def wait_acknowledged(self, operations: Sequence[str]) -> None:
        """Waits until the clients have had one more success with each operation."""
        count = self.recorder.acknowledged
        before = {operation: count(operation) for operation in operations}
        for operation in operations:
            self._wait_above(operation, before[operation])

    def _wait_above(self, operation: str, number: int) -> None:
        state = f"{operation} is acknowledged again"
        self.wait(state, lambda: self.recorder.acknowledged(operation) > number)

    def require_running(self) -> None:
        for node in self.nodes:
            if node.exit_status is not None:
                raise Stuck(f"node {node.name} ended by itself with status {node.exit_status}")

    def stop(self, nodes: Sequence[Node], number: signal.Signals) -> None:
        for node in nodes:
            node.send(number)
        state = f"{', '.join(node.name for node in nodes)} ended after {number.name}"
        self.wait(state, lambda: all(node.exit_status is not None for node in nodes), 0.005)

    def command(self, node: Node, path: str) -> None:
        """Repeats an operator's request until it is acknowledged."""
        self.wait(
            f"{node.name} acknowledges {path}",
            lambda: self.recorder.send("command", node, "POST", path)[1].is_ok,
        )

    def decide(self, node: Node, child_class: str = "strict") -> str:
        """Starts new children until one is acknowledged, and returns its name."""
        names: list[str] = []

        def start() -> bool:
            names.append(self.recorder.new_name(child_class))
            return self.recorder.start_child(node, names[-1], child_class) == "acknowledged"

        self.wait(f"{node.name} acknowledges a new {child_class} child", start)
        return names[-1]

    def start_counters(self, child_class: str, number: int) -> list[str]:
        """Starts children and adds to each, so that a lost state shows."""
        names = [self.decide(self.nodes[0], child_class) for _ in range(number)]
        for name in names:
            self.add(self.nodes[0], name)
        return names

    def add(self, node: Node, child: str) -> None:
        state = f"{child} takes an addition"
        self.wait(state, lambda: self.recorder.add(node, child) == "acknowledged")

    def verify_counts(self, counters: Sequence[str]) -> bool:
        def check() -> Iterator[str]:
            for name in counters:
                count = read_count(self.nodes[0], name)
                yield from check_count(name, self.recorder.additions[name], count)

        return self.settle(check)

    def verify_state(self) -> None:
        """Checks the cluster against the history. The clients must have stopped."""
        self.say("checking the state")
        self.report(check_succession(self.recorder.calls))
        self.wait_whole()
        views: dict[str, View] = {}

        def check() -> Iterator[str]:
            views.update({node.name: read_view(node) for node in self.nodes})
            return check_views(self.recorder.writes, views)

        if not self.settle(check):
            state = {node: asdict(view) for node, view in views.items()}
            (self.folder / "state.json").write_text(json.dumps(state, indent=1))


def read_view(node: Node) -> View:
    return View(
        children=node.api.rows("supervisor/children"),
        sandboxes=node.api.rows("cluster/sandboxes"),
        thresholds=node.api.read("health/thresholds"),
        processes=node.api.rows("cluster/processes"),
        records=node.api.read("supervisor/backup")["records"],
        findings=node.api.read("cluster/findings")["findings"],
    )


def read_count(node: Node, child: str) -> int | None:
    answer = node.api.ask("POST", f"processes/{child}/message", {"message": "get"})
    return answer.body["reply"] if answer.is_ok else None
