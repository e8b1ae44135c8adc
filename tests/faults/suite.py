"""Runs many commands side by side, each with a log of its own, and sums up their reports."""

import json
import os
import subprocess
import time
from collections import Counter, defaultdict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from signal import SIGTERM

from rig.clock import now

SHOWN_LOG_LINES = 40
PROGRESS_EVERY_S = 30


@dataclass(frozen=True)
class Job:
    """A command, and the row of the table in which it counts."""

    row: str
    command: Sequence[str | Path]
    # Only a scenario writes a report.
    is_scenario: bool = True


@dataclass
class Row:
    runs: int = 0
    passed: int = 0
    totals: Counter[str] = field(default_factory=Counter)
    figures: dict[str, str] = field(default_factory=dict)


class Suite:
    def __init__(self, folder: Path) -> None:
        self.passed = self.failed = 0
        self._folder, self._started = folder, 0
        self._rows: defaultdict[str, Row] = defaultdict(Row)

    def run(self, jobs: Sequence[Job], at_once: int) -> None:
        waiting = list(jobs)
        active: dict[subprocess.Popen[bytes], tuple[Job, Path, float]] = {}
        shown = now()
        try:
            while waiting or active:
                if waiting and len(active) < at_once:
                    job = waiting.pop(0)
                    self._started += 1
                    log = self._folder / f"{self._started}.log"
                    active[_start(job, log)] = job, log, now()
                for process in [process for process in active if process.poll() is not None]:
                    self._finish(process.returncode == 0, *active.pop(process))
                    shown = now()
                if now() - shown > PROGRESS_EVERY_S:
                    rows = "; ".join(job.row for job, _, _ in active.values())
                    print(f"{now():6.0f} s  running: {rows}; {len(waiting)} wait", flush=True)
                    shown = now()
                time.sleep(0.1)
        finally:
            # The whole group of each job, because cargo does not pass the signal on.
            for process in active:
                with suppress(ProcessLookupError):
                    os.killpg(process.pid, SIGTERM)
            for process in active:
                process.wait()

    def print_tables(self) -> None:
        columns = list({name: None for row in self._rows.values() for name in row.totals})
        print(f"\n| Run | Passed |{''.join(f' {name.capitalize()} |' for name in columns)}")
        print("|---" * (len(columns) + 2) + "|")
        for name, row in self._rows.items():
            cells = (f" {row.totals[column]:,} |" if row.totals else " |" for column in columns)
            print(f"| {name} | {row.passed} of {row.runs} |{''.join(cells)}")
        print("\n| Run | Figure | Value |\n|---|---|---|")
        for name, row in self._rows.items():
            for figure, value in row.figures.items():
                print(f"| {name} | {figure} | {value} |")
        print()

    def _finish(self, has_passed: bool, job: Job, log: Path, began: float) -> None:
        row = self._rows[job.row]
        row.runs += 1
        row.passed += has_passed
        self.passed += has_passed
        self.failed += not has_passed
        if log.with_suffix(".json").exists():
            report = json.loads(log.with_suffix(".json").read_text())
            row.totals.update(report["totals"])
            row.figures.update(report["figures"])
        verdict = "passed" if has_passed else "FAILED"
        print(f"{now():6.0f} s  {verdict} in {now() - began:.0f} s: {job.row}", flush=True)
        if not has_passed:
            lines = log.read_text(errors="replace").splitlines()[-SHOWN_LOG_LINES:]
            command = " ".join(map(str, job.command))
            print(f"$ {command}", *lines, f"whole output: {log}", sep="\n    ", flush=True)


def _start(job: Job, log: Path) -> subprocess.Popen[bytes]:
    report = ["--report", str(log.with_suffix(".json"))] if job.is_scenario else []
    with log.open("wb") as file:
        return subprocess.Popen(
            [*job.command, *report],
            stdin=subprocess.DEVNULL,
            stdout=file,
            stderr=file,
            process_group=0,
        )
