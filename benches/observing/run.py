#!/usr/bin/env python3
"""Measures what the observer adds to an idle program, and the metrics of 100,000 actors."""

import argparse
import contextlib
import ctypes
import os
import re
import shutil
import statistics
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
TARGET = Path(os.environ.get("CARGO_TARGET_DIR", HERE.parent / "target")).resolve()
TYPES = 50
CROWD = 100_000
SCRAPES = 100
# After its start, the observer measures at its full rate for a while.
SETTLING_S = 70


@dataclass
class Program:
    pid: int
    # What it has written until its actors ran.
    output: str

    def cpu_seconds(self) -> float:
        """Reads the clock of the process, which is exact and includes threads that have ended."""
        clock = ctypes.c_int()
        if error := ctypes.CDLL(None).clock_getcpuclockid(self.pid, ctypes.byref(clock)):
            raise OSError(error, os.strerror(error))
        return time.clock_gettime(clock.value)

    def status(self, name: str) -> int:
        text = Path(f"/proc/{self.pid}/status").read_text()
        return int(text.split(f"\n{name}:")[1].split()[0])


def build(name: str, *flags: str) -> Path:
    subprocess.run(["cargo", "build", "--release", "--locked", *flags], cwd=HERE, check=True)
    return Path(shutil.copy(TARGET / "release/observing-bench", TARGET / "release" / name))


@contextlib.contextmanager
def running(file: Path, actors: int, **variables: str) -> Iterator[Program]:
    with (
        tempfile.TemporaryDirectory() as home,
        subprocess.Popen(
            [file, str(actors // TYPES)],
            cwd=home,
            env={"HOME": home, "ARSENAL_HTTP": "127.0.0.1:0", **variables},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        ) as process,
    ):
        try:
            assert process.stdout
            output = ""
            while (line := process.stdout.readline()) != "started\n":
                assert line and "is off" not in line, output + line
                output += line
            yield Program(process.pid, output)
        finally:
            process.kill()


def measure_rest(plain: Path, observed: Path, seconds: int) -> None:
    variants = {
        "without Arsenal": running(plain, TYPES),
        "switched off": running(observed, TYPES, ARSENAL_DISABLED="true"),
        "observed": running(observed, TYPES),
        "with a data directory": running(observed, TYPES, ARSENAL_DATA_DIR="data"),
    }
    with contextlib.ExitStack() as stack:
        programs = {name: stack.enter_context(start) for name, start in variants.items()}
        time.sleep(SETTLING_S)
        before = {name: program.cpu_seconds() for name, program in programs.items()}
        time.sleep(seconds)
        for name, program in programs.items():
            share = (program.cpu_seconds() - before[name]) / seconds
            private_mib = program.status("RssAnon") / 1024
            threads = program.status("Threads")
            print(f"{name:22} {share:.3%} of a core, {private_mib:.1f} MiB, {threads} threads")


def measure_scrapes(observed: Path) -> None:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with running(observed, CROWD) as program:
        (address,) = re.findall(r"http://[\d.:]+", program.output)
        durations: list[float] = []
        deadline = time.monotonic() + 180
        while len(durations) < SCRAPES:
            assert time.monotonic() < deadline, "the metrics do not count all actors"
            time.sleep(0.3)
            started_at = time.perf_counter()
            with opener.open(f"{address}/metrics", timeout=60) as answer:
                lines = answer.read().decode().splitlines()
            if f"arsenal_actors_all {CROWD}" in lines:
                durations.append(1000 * (time.perf_counter() - started_at))
    series = sum(not line.startswith("#") for line in lines)
    types = sum(line.startswith("arsenal_actors{") for line in lines)
    print(f"{CROWD:,} actors of {types} types: {series:,} series")
    print(f"a scrape: median {statistics.median(durations):.1f} ms, most {max(durations):.1f} ms")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=300, help="the time of rest to measure")
    arguments = parser.parse_args()
    plain = build("resting-plain", "--no-default-features")
    observed = build("resting-observed")
    measure_rest(plain, observed, arguments.seconds)
    measure_scrapes(observed)


if __name__ == "__main__":
    main()
