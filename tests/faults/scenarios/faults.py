"""The faults. Each one is over when its function returns, but the cluster may still recover."""

import shutil
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from itertools import permutations, product
from signal import SIGCONT, SIGKILL, SIGSTOP, SIGTERM, Signals

from checker.state import by_key, check_alarm
from rig.cluster import Node
from rig.disk import Defect
from scenarios.clients import running, starter
from scenarios.trial import Trial

BOUNCES = 4
BURST_CLIENTS = 12
BURST_WRITES = 15
# A cut is noticed within 3 s. With this much more, most cuts are noticed, and some are not.
CUT_EXTRA_S = 2


@dataclass(frozen=True)
class Strike:
    """The dice of one fault: all nodes with the victims first, and a duration."""

    trial: Trial
    nodes: Sequence[Node]
    seconds: float


Choice = Callable[[Sequence[Node]], Sequence[Node]]
Links = Callable[[Sequence[Node]], Iterator[tuple[Node, ...]]]


def one(nodes: Sequence[Node]) -> Sequence[Node]:
    return nodes[:1]


def most(nodes: Sequence[Node]) -> Sequence[Node]:
    return nodes[: len(nodes) // 2 + 1]


def every(nodes: Sequence[Node]) -> Sequence[Node]:
    return nodes


def restart(number: Signals, choose: Choice, strike: Strike) -> None:
    victims = choose(strike.nodes)
    strike.trial.stop(victims, number)
    time.sleep(strike.seconds / 2)
    _start(strike.trial, victims)


def freeze(choose: Choice, strike: Strike) -> None:
    for node in choose(strike.nodes):
        node.send(SIGSTOP)
    time.sleep(strike.seconds)
    for node in choose(strike.nodes):
        node.send(SIGCONT)


def drain(strike: Strike) -> None:
    victim, other = strike.nodes[:2]
    strike.trial.command(other, f"supervisor/nodes/{victim.name}/drain")
    time.sleep(strike.seconds / 2)
    strike.trial.command(other, f"supervisor/nodes/{victim.name}/undrain")


def bounce(choose: Choice, strike: Strike) -> None:
    """Bounces the nodes in turn, so that the leader is among them."""
    nodes = list(strike.nodes)
    for _ in range(BOUNCES):
        kill_in_burst(strike.trial, choose(nodes))
        nodes.append(nodes.pop(0))


def kill_in_burst(trial: Trial, victims: Sequence[Node]) -> None:
    """Kills nodes in the middle of a burst of decisions, and starts them again at once."""
    count = partial(trial.recorder.acknowledged, "start_child")
    goal = count() + BURST_WRITES
    clients = [starter(trial, trial.nodes[n % len(trial.nodes)]) for n in range(BURST_CLIENTS)]
    with running(trial, clients):
        trial.wait("a burst of writes is acknowledged", lambda: count() >= goal, 0.005)
        trial.stop(victims, SIGKILL)
        _start(trial, victims)


def cut(links: Links, strike: Strike) -> None:
    pairs = [(source.api, target.api) for source, target in links(strike.nodes)]
    strike.trial.network.cut(pairs, strike.seconds + CUT_EXTRA_S)


def _between(ours: Sequence[Node], theirs: Sequence[Node]) -> Iterator[tuple[Node, ...]]:
    yield from product(ours, theirs)
    yield from product(theirs, ours)


def slow_disks(strike: Strike) -> None:
    with ExitStack() as defects:
        for node in most(strike.nodes):
            defects.enter_context(node.disk.having(Defect.SLOW))
        time.sleep(strike.seconds)


def break_disk(defect: Defect, strike: Strike) -> None:
    """Breaks a disk until every node reports it: green must mean healthy."""
    trial, victim = strike.trial, strike.nodes[0]

    def check() -> Iterator[str]:
        for node in trial.nodes:
            findings = node.api.read("cluster/findings")["findings"]
            yield from (f"on {node.name}: {text}" for text in check_alarm(victim.name, findings))

    with ExitStack() as defects:
        _fail_once(trial, victim, defect, defects)
        time.sleep(strike.seconds)
        trial.settle(check)


def fail_one_sync(strike: Strike) -> None:
    with ExitStack() as defects:
        _fail_once(strike.trial, strike.nodes[0], Defect.FAILING_SYNCS, defects)


def kill_on_full_disk(strike: Strike) -> None:
    with ExitStack() as defects:
        _fail_once(strike.trial, strike.nodes[0], Defect.FULL, defects)
        time.sleep(strike.seconds)
        strike.trial.stop(one(strike.nodes), SIGKILL)
    _start(strike.trial, one(strike.nodes))


def _fail_once(trial: Trial, node: Node, defect: Defect, defects: ExitStack) -> None:
    """Adds a defect, and waits until the node has met it."""
    trial.wait_whole()
    before = node.disk.failed_calls
    defects.enter_context(node.disk.having(defect))
    trial.wait(f"{node.name} uses its disk", lambda: node.disk.failed_calls > before, 0.005)


def return_from_old_copy(strike: Strike) -> None:
    """Starts a voter from an earlier copy of its data directory, as a restored snapshot does."""
    trial, (victim, other, *_) = strike.trial, strike.nodes
    folder, copy = victim.disk.folder, victim.disk.folder.with_suffix(".copy")
    trial.wait_whole()
    trial.stop([victim], SIGKILL)
    shutil.copytree(folder, copy)
    # Another node now leads, and will remember how far the victim had come.
    trial.decide(other)
    _start(trial, [victim])
    time.sleep(strike.seconds)
    _wait_caught_up(trial, victim, other)
    trial.stop([victim], SIGKILL)
    # Nothing is promised if the old copy and a voter that lags decide alone. So the others decide
    # without the victim first, and no further fault comes before it has caught up.
    trial.decide(other)
    shutil.rmtree(folder)
    copy.rename(folder)
    trial.say(f"{victim.name} returns from its old copy")
    _start(trial, [victim])
    _wait_caught_up(trial, victim, other)


def _wait_caught_up(trial: Trial, node: Node, other: Node) -> None:
    key = "child", trial.decide(other)
    trial.wait(
        f"{node.name} has caught up with the other voters",
        lambda: key in by_key(node.api.read("supervisor/backup")["records"]),
    )


def _start(trial: Trial, nodes: Sequence[Node]) -> None:
    for node in nodes:
        node.start()

    def answer() -> bool:
        trial.require_running()
        return all(node.api.verdict() for node in nodes)

    trial.wait("the restarted nodes answer", answer)


FAULTS: dict[str, Callable[[Strike], None]] = {
    "drain": drain,
    "term": partial(restart, SIGTERM, one),
    "term-all": partial(restart, SIGTERM, every),
    "kill": partial(restart, SIGKILL, one),
    "kill-most": partial(restart, SIGKILL, most),
    "kill-all": partial(restart, SIGKILL, every),
    "bounce": partial(bounce, one),
    "bounce-all": partial(bounce, every),
    "stop": partial(freeze, one),
    "stop-most": partial(freeze, most),
    "stop-all": partial(freeze, every),
    "cut-split": partial(cut, lambda n: _between(n[: len(n) // 2], n[len(n) // 2 :])),
    "cut-link": partial(cut, lambda n: _between(n[:1], n[1:2])),
    "cut-oneway": partial(cut, lambda n: product(n[:1], n[1:2])),
    "cut-deaf": partial(cut, lambda n: product(n[1:], n[:1])),
    "cut-mute": partial(cut, lambda n: product(n[:1], n[1:])),
    "cut-all": partial(cut, lambda n: permutations(n, 2)),
    "disk-slow": slow_disks,
    "disk-full": partial(break_disk, Defect.FULL),
    "disk-syncs": partial(break_disk, Defect.FAILING_SYNCS),
    "disk-once": fail_one_sync,
    "disk-kill": kill_on_full_disk,
    "old-copy": return_from_old_copy,
}
# The faults through which a child keeps its state.
GENTLE = ("drain", "term")
