"""Clients that keep a cluster busy, each in a thread of its own."""

import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from random import Random

from rig.cluster import Node
from scenarios.trial import Trial

CLASSES = ("eventual", "strict")
THRESHOLDS = ("oldest_message_ms", "handling_ms")
# Far above what a healthy node measures, so that these thresholds cause no findings.
WARNING_LEVELS = range(100_000, 200_000)


@dataclass(frozen=True)
class Client:
    """One step, and the mean pause before each, in seconds."""

    step: Callable[[Random], object]
    pause: float


@contextmanager
def running(trial: Trial, clients: Sequence[Client]) -> Iterator[threading.Event]:
    """Runs the clients until the block ends, or until the event is set."""
    stop = threading.Event()

    def repeat(client: Client, random: Random) -> None:
        try:
            while not stop.wait(client.pause * random.uniform(0.5, 1.5)):
                client.step(random)
        except Exception as error:
            trial.report([f"a client of the harness failed: {error!r}"])

    threads = []
    try:
        for client in clients:
            random = Random(trial.recorder.new_name(str(trial.seed)))
            threads.append(threading.Thread(target=repeat, args=(client, random), daemon=True))
            threads[-1].start()
        yield stop
    finally:
        stop.set()
    for thread in threads:
        thread.join()


def mixed(trial: Trial, eventual: Sequence[str], strict: Sequence[str]) -> list[Client]:
    """Returns clients of every kind, for counters of the two classes."""
    counters = [*eventual, *strict]
    return [
        _children(trial, counters),
        _sandboxes(trial),
        _thresholds(trial),
        adder(trial, counters),
        *(_caller(trial, node, strict) for node in trial.nodes),
    ]


def wait_for_mixed(trial: Trial) -> None:
    """Waits until each kind of client has had one more success: idle clients prove nothing."""
    trial.wait_acknowledged(["start_child", "scale_sandbox", "set_threshold", "add", "call"])


def adder(trial: Trial, counters: Sequence[str]) -> Client:
    def step(random: Random) -> None:
        trial.recorder.add(random.choice(trial.nodes), random.choice(counters))

    return Client(step, 0.04)


def starter(trial: Trial, node: Node) -> Client:
    """Returns a client that starts strict children almost as fast as it can."""
    recorder = trial.recorder
    return Client(lambda _: recorder.start_child(node, recorder.new_name("burst"), "strict"), 0.02)


def _children(trial: Trial, counters: Sequence[str]) -> Client:
    """Starts and terminates children, and moves them and the counters by hand."""
    recorder = trial.recorder
    alive: list[str] = []

    def step(random: Random) -> None:
        node = random.choice(trial.nodes)
        if len(alive) < random.randrange(5, 30):
            child_class = random.choice(CLASSES)
            name = recorder.new_name(child_class)
            if recorder.start_child(node, name, child_class) == "acknowledged":
                alive.append(name)
        elif random.random() < 0.5:
            name = random.choice(alive)
            if recorder.terminate_child(node, name) != "refused":
                alive.remove(name)
        else:
            name = random.choice(random.choice([alive, counters]))
            recorder.move_child(node, name, random.choice(trial.nodes))

    return Client(step, 0.15)


def _sandboxes(trial: Trial) -> Client:
    recorder = trial.recorder
    ids: dict[str, str] = {}

    def step(random: Random) -> None:
        node, size = random.choice(trial.nodes), random.randrange(1, 8)
        if len(ids) < random.randrange(1, 7):
            name, on_node_loss = recorder.new_name("box"), random.choice(["hold", "reschedule"])
            if sandbox_id := recorder.create_sandbox(node, name, size, on_node_loss):
                ids[name] = sandbox_id
            return
        name = random.choice(list(ids))
        if random.random() < 0.6:
            recorder.scale_sandbox(node, name, ids[name], size)
        elif recorder.delete_sandbox(node, name, ids[name]) != "refused":
            del ids[name]

    return Client(step, 0.4)


def _thresholds(trial: Trial) -> Client:
    def step(random: Random) -> None:
        node, name = random.choice(trial.nodes), random.choice(THRESHOLDS)
        trial.recorder.set_threshold(node, name, random.choice(WARNING_LEVELS))

    return Client(step, 0.6)


def _caller(trial: Trial, node: Node, strict: Sequence[str]) -> Client:
    """Calls strict children by name, and by id the last process that each had on this node.

    The name leads to the successor. Only the id reaches a process that should have ended.
    """
    local_pids: dict[str, str] = {}

    def step(random: Random) -> None:
        child = random.choice(strict)
        pid = local_pids.get(child)
        if pid and trial.recorder.call(node, child, pid).status == 404:
            del local_pids[child]
        answer = trial.recorder.call(node, child, child)
        if answer.is_ok and answer.body["pid"].startswith(f"{node.name}."):
            local_pids[child] = answer.body["pid"]

    return Client(step, 0.1)
