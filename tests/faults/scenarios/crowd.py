"""Thousands of children: the time to start them, and SIGTERM of a node among them."""

from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from signal import SIGTERM
from time import process_time
from typing import TypeVar

from checker.state import check_children
from rig.clock import now
from rig.cluster import Node
from scenarios.moves import children_on, rebalance
from scenarios.trial import Trial, read_count

CLIENTS = 64
STRICT_EVERY = 10
TAKEOVER_LIMIT_S = 30

Item = TypeVar("Item")
Result = TypeVar("Result")


def crowd(trial: Trial, children: int, rounds: int) -> None:
    trial.start_cluster()
    trial.decide(trial.nodes[0])
    _start_all(trial, children - 1)
    longest, kept, moved = 0.0, 0, 0
    for number in range(rounds):
        victim = trial.nodes[number % len(trial.nodes)]
        rebalance(trial)
        names = children_on(victim)
        seconds, kept_now = _terminate(trial, victim, names)
        trial.say(
            f"SIGTERM {number + 1} of {rounds}, {victim.name}: checked after {seconds:.1f} s; "
            f"{kept_now} of {len(names)} children kept their state"
        )
        longest, kept, moved = max(longest, seconds), kept + kept_now, moved + len(names)
        trial.faults += 1
        trial.figures["longest time from SIGTERM to the end of the check"] = f"{longest:.1f} s"
        trial.figures["children that kept their state"] = f"{kept:,} of {moved:,}"
        victim.start()
        trial.wait_whole()
    trial.verify_state()


def _start_all(trial: Trial, children: int) -> None:
    def start(number: int) -> None:
        node = trial.nodes[number % len(trial.nodes)]
        trial.decide(node, "eventual" if (number + 1) % STRICT_EVERY else "strict")

    def all_run() -> bool:
        summary = trial.nodes[0].api.read("supervisor")
        return bool(summary["running"] == summary["children"] > children)

    trial.say("starting the children")
    began, cpu_before = now(), process_time()
    _in_parallel(start, range(children))
    trial.wait("all children run", all_run, 0.05)
    seconds = f"{now() - began:.1f} s (CPU of the clients: {process_time() - cpu_before:.1f} s)"
    trial.figures[f"start of {children + 1:,} children"] = seconds
    trial.say(f"all run after {seconds}")


def _terminate(trial: Trial, victim: Node, names: list[str]) -> tuple[float, int]:
    """Returns the time until each child ran once, and the number of `names` with their state."""
    others = [node for node in trial.nodes if node is not victim]

    def check() -> Iterator[str]:
        processes = [p for n in others for p in n.api.rows(f"cluster/processes?node={n.name}")]
        return check_children(others[0].api.rows("supervisor/children"), processes)

    _in_parallel(lambda name: trial.add(victim, name), names)
    began = now()
    trial.stop([victim], SIGTERM)
    if now() - began > TAKEOVER_LIMIT_S:
        trial.report([f"{victim.name} needed {now() - began:.0f} s to end"])
    trial.settle(check, began + TAKEOVER_LIMIT_S - now())
    seconds = now() - began
    counts = _in_parallel(lambda name: read_count(others[0], name), names)
    return seconds, sum(1 for count in counts if count)


def _in_parallel(function: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
    pool = ThreadPoolExecutor(CLIENTS)
    try:
        return list(pool.map(function, items))
    finally:
        pool.shutdown(wait=False, cancel_futures=True)
