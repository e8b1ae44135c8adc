"""Faults one after the other, under clients of every kind."""

import time
from collections.abc import Iterable, Iterator, Sequence
from random import Random

from rig.clock import now
from scenarios.clients import mixed, running, wait_for_mixed
from scenarios.faults import FAULTS, GENTLE, Strike, kill_in_burst
from scenarios.trial import Trial

COUNTERS_PER_CLASS = 2
GENTLE_SHARE = 1 / 4
# The other faults meet a cluster that still recovers from the last one.
RECOVERY_SHARE = 0.7


def random_faults(trial: Trial, seconds: float, faults: Sequence[str]) -> None:
    """Gentle faults, through which counters keep their counts, then all the others."""
    trial.start_cluster()
    eventual, strict = _start_counters(trial)
    clients = mixed(trial, eventual, strict)
    with running(trial, clients):
        random = Random(f"{trial.seed} gentle")
        _inject(trial, random, _deal(random, GENTLE, seconds * GENTLE_SHARE), recovery_share=1)
    trial.say("checking the counts")
    trial.verify_counts(eventual + strict)
    with running(trial, clients):
        random = Random(f"{trial.seed} hard")
        _inject(trial, random, _deal(random, faults, seconds * (1 - GENTLE_SHARE)), RECOVERY_SHARE)
    trial.verify_state()


def sequence(trial: Trial, faults: Sequence[str]) -> None:
    """The given faults, once each."""
    trial.start_cluster()
    with running(trial, mixed(trial, *_start_counters(trial))):
        _inject(trial, Random(trial.seed), faults, recovery_share=1)
    trial.verify_state()


def bounce(trial: Trial, rounds: int) -> None:
    """Kill -9 in bursts of writes with a restart at once: each node in turn, then all."""
    trial.start_cluster()
    turns = [*([node] for node in trial.nodes), trial.nodes]
    for number in range(rounds):
        victims = turns[number % len(turns)]
        trial.say(f"round {number + 1} of {rounds}: {', '.join(node.name for node in victims)}")
        kill_in_burst(trial, victims)
        trial.faults += 1
    trial.decide(trial.nodes[0])
    trial.verify_state()


def _start_counters(trial: Trial) -> tuple[list[str], list[str]]:
    eventual = trial.start_counters("eventual", COUNTERS_PER_CLASS)
    return eventual, trial.start_counters("strict", COUNTERS_PER_CLASS)


def _deal(random: Random, faults: Sequence[str], seconds: float) -> Iterator[str]:
    """Deals faults from a shuffled deck, so that none repeats before all have come."""
    end = now() + seconds
    while True:
        for fault in random.sample(faults, len(faults)):
            yield fault
            if now() >= end:
                return


def _inject(trial: Trial, random: Random, faults: Iterable[str], recovery_share: float) -> None:
    for fault in faults:
        time.sleep(random.uniform(1, 3))
        trial.require_running()
        strike = Strike(trial, random.sample(trial.nodes, len(trial.nodes)), random.uniform(0.5, 8))
        order = ", ".join(node.name for node in strike.nodes)
        trial.say(f"{fault}: nodes in the order {order}; {strike.seconds:.1f} s")
        FAULTS[fault](strike)
        trial.faults += 1
        if random.random() < recovery_share:
            trial.wait_whole()
    wait_for_mixed(trial)
