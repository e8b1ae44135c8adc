"""Measures the pause of decisions after kill -9 of each voter. No time fails the run."""

import time
from collections import defaultdict
from signal import SIGKILL

from checker.history import longest_pause
from rig.clock import now
from rig.cluster import Node
from scenarios.clients import THRESHOLDS, WARNING_LEVELS, Client, running
from scenarios.trial import Trial

OPERATIONS = ("set_threshold", "create_sandbox", "start_child")
BETWEEN_REQUESTS_S = 0.05
# A refusal may begin only when the death is noticed, so the first success does not end the watch.
WATCH_S = 7


def pause(trial: Trial) -> None:
    trial.start_cluster()
    pauses: defaultdict[str, list[str]] = defaultdict(list)
    for number, victim in enumerate(trial.nodes):
        with running(trial, _clients(trial, trial.nodes[number - 1])):
            trial.wait_acknowledged(OPERATIONS)
            killed = now()
            trial.stop([victim], SIGKILL)
            time.sleep(WATCH_S)
            trial.wait_acknowledged(OPERATIONS)
            end = now()
        for operation in OPERATIONS:
            requests = (write.request for write in trial.recorder.writes)
            seconds = longest_pause((r for r in requests if r.operation == operation), killed, end)
            pauses[operation].append(f"{victim.name}: {seconds:.2f} s")
            trial.say(f"kill -9 of {victim.name}: {operation} paused for {seconds:.2f} s")
        trial.faults += 1
        victim.start()
        trial.wait_whole()
    for operation, times in pauses.items():
        trial.figures[f"longest pause of {operation} after kill -9"] = ", ".join(times)
    trial.verify_state()


def _clients(trial: Trial, node: Node) -> list[Client]:
    recorder, name = trial.recorder, trial.recorder.new_name
    return [
        Client(
            lambda dice: recorder.set_threshold(node, THRESHOLDS[0], dice.choice(WARNING_LEVELS)),
            BETWEEN_REQUESTS_S,
        ),
        Client(lambda _: recorder.create_sandbox(node, name("box"), 1, "hold"), BETWEEN_REQUESTS_S),
        Client(lambda _: recorder.start_child(node, name("strict"), "strict"), BETWEEN_REQUESTS_S),
    ]
