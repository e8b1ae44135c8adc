"""Runs one scenario on a cluster of its own, and leaves nothing behind unless it fails."""

import json
import os
import shutil
import tempfile
import traceback
from argparse import Namespace
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

from rig.api import Unanswered
from rig.clock import Stuck
from rig.cluster import plan_nodes
from rig.disk import Defect
from rig.network import open_network
from scenarios.recorder import Recorder
from scenarios.trial import Trial


def run_single(options: Namespace, scenario: Callable[[Trial], None]) -> bool:
    """Returns true if the scenario passed."""
    folder = Path(tempfile.mkdtemp(prefix=f"arsenal-{options.command}-")).resolve()
    with ExitStack() as cleanup:
        network = open_network(cleanup, options.loopback)
        recorder = Recorder(cleanup.enter_context((folder / "history.jsonl").open("w")))
        nodes = plan_nodes(cleanup, folder, network, options.program, options.nodes)
        if options.slow:
            for node in nodes:
                cleanup.enter_context(node.disk.having(Defect.SLOW))
        trial = Trial(folder, network, nodes, recorder, options.seed, options.patience)
        trial.say(f"{len(nodes)} nodes, {type(network).__name__.lower()}, logs in {folder}")
        try:
            scenario(trial)
        except (Stuck, Unanswered) as error:
            trial.report([str(error)])
        except Exception as error:
            traceback.print_exc()
            trial.report([f"the harness failed: {error!r}"])
        finally:
            trial.is_over = True
    _summarize(trial, options.report)
    if trial.problems or options.keep:
        (folder / "problems.txt").write_text("".join(f"{text}\n" for text in trial.problems))
        print(f"logs: {folder}")
    else:
        shutil.rmtree(folder)
    print(f"FAILED with {len(trial.problems)} problems" if trial.problems else "passed")
    return not trial.problems


def _summarize(trial: Trial, report: Path | None) -> None:
    outcomes = Counter(write.request.outcome for write in trial.recorder.writes)
    totals = {
        "faults": trial.faults,
        "acknowledged": outcomes["acknowledged"],
        "refused": outcomes["refused"],
        "uncertain": outcomes["uncertain"],
        "strict calls": len(trial.recorder.calls),
        "failed disk calls": sum(node.disk.failed_calls for node in trial.nodes),
    }
    print(", ".join(f"{name}: {number}" for name, number in totals.items()), end=", ")
    print(f"load: {os.getloadavg()[0]:.1f}")
    for name, figure in trial.figures.items():
        print(f"{name}: {figure}")
    if report:
        report.write_text(json.dumps({"totals": totals, "figures": trial.figures}))
