#!/usr/bin/env python3
"""Starts many real nodes, measures them at rest, and then kills one and freezes another.

cargo build --release && benches/rest/many.py        about two minutes after the build
"""

import argparse
import signal
import statistics
import sys
import time
from contextlib import ExitStack

from nodes import (
    PROGRAM,
    VOTERS,
    Node,
    cpu_seconds,
    mebibytes,
    start_nodes,
    wait_for_each,
    wait_until_formed,
    wake_ups,
)

# The work of the start is not rest.
SETTLING_S = 35


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--program", default=str(PROGRAM), help="default: the release build")
    parser.add_argument("--nodes", type=int, default=30, help="default: %(default)s")
    parser.add_argument("--seconds", type=int, default=30, help="length of the rest")
    options = parser.parse_args()
    if options.nodes < VOTERS + 2:
        parser.error(f"it needs {VOTERS + 2} nodes or more")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with ExitStack() as cleanup:
        began = time.monotonic()
        nodes = start_nodes(cleanup, options.program, options.nodes)
        wait_until_formed(nodes)
        print(f"each of {len(nodes)} nodes sees all as up after {time.monotonic() - began:.1f} s\n")
        time.sleep(SETTLING_S)
        measure_rest(nodes, options.seconds)
        for loss in signal.SIGKILL, signal.SIGSTOP:
            lose(nodes.pop(), nodes, loss)


def measure_rest(nodes: list[Node], seconds: int) -> None:
    pids = [node.process.pid for node in nodes]
    cpu_before = [cpu_seconds(pid) for pid in pids]
    wakes_before = [wake_ups(pid) for pid in pids]
    time.sleep(seconds)
    percents = [
        (cpu_seconds(pid) - before) * 100 / seconds
        for pid, before in zip(pids, cpu_before, strict=True)
    ]
    wakes = [
        (wake_ups(pid) - before) / seconds for pid, before in zip(pids, wakes_before, strict=True)
    ]
    print("| At rest | A voter | Another node | All together |\n|---|---|---|---|")
    print_row("% of a core", percents, ".1f")
    print_row("wake-ups a second", wakes, ",.0f")
    print_row("private MiB", [mebibytes(pid) for pid in pids], ".0f")
    print()


def print_row(title: str, values: list[float], style: str) -> None:
    cells = [
        f"{statistics.median(part):{style}} ({min(part):{style}} to {max(part):{style}})"
        for part in (values[:VOTERS], values[VOTERS:])
    ]
    print(f"| {title} | {' | '.join(cells)} | {sum(values):{style}} |")


def lose(lost: Node, others: list[Node], loss: signal.Signals) -> None:
    """Sends a node a signal, and checks that the others notice that and nothing else."""
    lost.process.send_signal(loss)
    seconds = wait_for_each(
        others, f"{lost.name} is down", lambda node: node.statuses()[lost.name] == "down"
    )
    for node in others:
        statuses = node.statuses()
        if any(statuses[other.name] != "up" for other in others):
            sys.exit(f"{node.name} misses further nodes: {statuses}")
    # Only the voters can take this.
    others[-1].ask("PUT", "/health/thresholds/mailbox_depth", {"warning": 10, "critical": 100})
    print(
        f"after {loss.name}, all {len(others)} others say that the node is down in {seconds:.2f} s"
    )


if __name__ == "__main__":
    main()
