"""Counters that are moved by drains and SIGTERM while clients add to them."""

from collections import Counter
from collections.abc import Sequence
from itertools import count
from signal import SIGTERM

from checker.state import pid_of
from rig.cluster import Node
from scenarios.clients import adder, running
from scenarios.trial import Trial

# Of each class.
COUNTERS_PER_NODE = 10
# Enough that additions meet counters in the middle of a move.
ADDERS = 12


def moves(trial: Trial, goal: int, classes: Sequence[str]) -> None:
    """Empties the nodes in turn until counters of each class have moved `goal` times."""
    trial.start_cluster()
    class_of = {
        name: child_class
        for child_class in classes
        for name in trial.start_counters(child_class, COUNTERS_PER_NODE * len(trial.nodes))
    }
    counters = list(class_of)
    moved: Counter[str] = Counter()
    for number in count():
        victim, other = (trial.nodes[(number + n) % len(trial.nodes)] for n in range(2))
        how, empty = [("drain", _drain), ("SIGTERM", _terminate)][number % 2]
        with running(trial, [adder(trial, counters)] * ADDERS):
            rebalance(trial)
            names = children_on(victim)
            empty(trial, victim, other)
        moved.update(class_of[name] for name in names if name in class_of)
        trial.faults += 1
        trial.figures["moves"] = ", ".join(f"{moved[each]} {each}" for each in classes)
        trial.say(f"{how} of {victim.name}; moves so far: {trial.figures['moves']}")
        if not trial.verify_counts(counters):
            return
        if all(moved[child_class] >= goal for child_class in classes):
            break
    trial.figures["additions kept"] = f"{trial.recorder.acknowledged('add'):,}"
    trial.verify_state()


def rebalance(trial: Trial) -> None:
    """Gives each node its share of the children again."""
    first = trial.nodes[0]
    misplaced_before = 0

    def is_balanced() -> bool:
        nonlocal misplaced_before
        rows = first.api.rows("supervisor/children")
        misplaced = sum(not pid_of(row) or row["node"] != row["desired_node"] for row in rows)
        # A node acts on a rebalance once, possibly before it knows that another node is back.
        if misplaced and misplaced >= misplaced_before:
            trial.command(first, "supervisor/rebalance")
        misplaced_before = misplaced
        return not misplaced and len({row["node"] for row in rows}) == len(trial.nodes)

    trial.wait("each child runs on the node that its placement prefers", is_balanced, 0.5)


def children_on(node: Node) -> list[str]:
    return [row["name"] for row in node.api.rows(f"supervisor/children?node={node.name}")]


def _drain(trial: Trial, victim: Node, other: Node) -> None:
    trial.command(other, f"supervisor/nodes/{victim.name}/drain")
    trial.wait(f"the drained node {victim.name} is empty", lambda: not children_on(victim))
    trial.command(other, f"supervisor/nodes/{victim.name}/undrain")


def _terminate(trial: Trial, victim: Node, _other: Node) -> None:
    trial.stop([victim], SIGTERM)
    victim.start()
    trial.wait_whole()
