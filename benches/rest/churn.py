#!/usr/bin/env python3
"""Shows whether the memory of three nodes levels off while children and sandboxes come and go.

Each round starts and deletes an eventual child, a strict child and a sandbox, all with new names,
changes a threshold, and reads lists. The nodes take turns.

cargo build --release && benches/rest/churn.py        an hour after the build
"""

import argparse
import itertools
import signal
import statistics
import time
from contextlib import ExitStack

from nodes import PROGRAM, VOTERS, Node, RefusedError, mebibytes, start_nodes, wait_until_formed

CHANGES_PER_ROUND = 7
ROWS = 12


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--program", default=str(PROGRAM), help="default: the release build")
    parser.add_argument("--minutes", type=float, default=60, help="default: %(default)s")
    parser.add_argument("--pause", type=float, default=0.15, help="seconds from round to round")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with ExitStack() as cleanup:
        nodes = start_nodes(cleanup, options.program, VOTERS)
        wait_until_formed(nodes)
        print("| Minute | Changes | Failed rounds | Private MiB of each node |\n|---|---|---|---|")
        began = time.monotonic()
        numbers = itertools.count()
        rounds, failed = 0, 0
        for row in range(1, ROWS + 1):
            samples: list[list[float]] = []
            while time.monotonic() - began < options.minutes * 60 * row / ROWS:
                next_round_at = time.monotonic() + options.pause
                number = next(numbers)
                try:
                    churn(nodes[number % len(nodes)], number)
                    rounds += 1
                except RefusedError as error:
                    failed += 1
                    print(error)
                samples.append([mebibytes(node.process.pid) for node in nodes])
                time.sleep(max(0, next_round_at - time.monotonic()))
            medians = [f"{statistics.median(each):.1f}" for each in zip(*samples, strict=True)]
            minute = options.minutes * row / ROWS
            changes = rounds * CHANGES_PER_ROUND
            print(f"| {minute:.0f} | {changes:,} | {failed} | {', '.join(medians)} |", flush=True)


def churn(node: Node, number: int) -> None:
    for kind in "eventual", "strict":
        name = f"{kind}-{number}"
        child = {"name": name, "blueprint": "counter", "class": kind}
        node.ask("POST", "/supervisor/children", child)
        node.ask("DELETE", f"/supervisor/children/{name}")
    counters = [{"blueprint": "counter", "count": 3}]
    sandbox = node.ask(
        "POST", "/cluster/sandboxes", {"name": f"box-{number}", "children": counters}
    )
    node.ask("GET", "/cluster/processes")
    node.ask("DELETE", f"/cluster/sandboxes/{sandbox['id']}")
    levels = {"warning": 1000 + number % 1000, "critical": 99999}
    node.ask("PUT", "/health/thresholds/mailbox_depth", levels)


if __name__ == "__main__":
    main()
