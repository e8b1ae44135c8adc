"""Nodes of an older release that are replaced one by one, under writes."""

import shutil
import subprocess
from pathlib import Path
from signal import SIGTERM

from checker.history import Request, Write
from checker.state import check_kept
from scenarios.clients import mixed, running, wait_for_mixed
from scenarios.trial import Trial, read_view


def upgrade(trial: Trial, old: Path, data: Path | None) -> None:
    new, first = trial.nodes[0].program, trial.nodes[0]
    for node in trial.nodes:
        node.program = old
    if data:
        _unpack(trial, data)
    trial.start_cluster()
    # After a decision, the node has applied everything that was stored before.
    marker = "child", trial.decide(first)
    trial.wait(f"{first.name} lists its decision", lambda: marker in read_view(first).values())
    before = read_view(first)
    stored = Request("stored before the run", first.name, 0, 0, 200)
    inherited = {key: value for key, value in before.values().items() if key != marker}
    if data and not inherited:
        trial.report([f"the old release finds no records in {data}"])
    trial.recorder.writes += [Write(key, value, stored) for key, value in inherited.items()]
    if data:
        trial.figures["records from the archive"] = str(len(inherited))

    eventual, strict = trial.start_counters("eventual", 4), trial.start_counters("strict", 2)
    with running(trial, mixed(trial, eventual, strict)):
        wait_for_mixed(trial)
        for node in trial.nodes:
            trial.say(f"replacing {node.name}")
            trial.stop([node], SIGTERM)
            node.program = new
            node.start()
            trial.wait_whole()
            wait_for_mixed(trial)
            trial.faults += 1
    # Strict children end by design if the archive has two voters and one of them is away.
    trial.verify_counts(eventual)
    trial.verify_state()
    for node in trial.nodes:
        trial.report(check_kept(before.records, node.api.read("supervisor/backup")["records"]))


def _unpack(trial: Trial, archive: Path) -> None:
    """Takes the data directories a, b and c from an archive."""
    unpacked = trial.folder / "archive"
    unpacked.mkdir()
    subprocess.run(["tar", "-xf", archive, "-C", unpacked], check=True)
    for node in trial.nodes:
        shutil.move(unpacked / node.name, node.disk.folder)
        # The addresses in it are not those of this run, and must not be dialled.
        (node.disk.folder / "peers").unlink(missing_ok=True)
