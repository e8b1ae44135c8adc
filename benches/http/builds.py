#!/usr/bin/env python3
"""Compares what the same small service costs to write and to build with each framework.

Each is built from nothing as a new user would: `cargo build`, with the default profile and an
empty target folder. The order rotates from round to round. A round takes about six minutes.
"""

import argparse
import pathlib
import resource
import subprocess
import tempfile
import time

HERE = pathlib.Path(__file__).parent
SERVERS = ["arsenal-service", "utoipa-axum", "dropshot"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=1)
    rounds = parser.parse_args().rounds
    subprocess.run(["cargo", "fetch", "--quiet"], cwd=HERE, check=True)
    print("| server | lines | crates | first build | its CPU time | after `touch` |")
    print("|---" * 6 + "|")
    for number in range(rounds):
        turn = number % len(SERVERS)
        for name in SERVERS[turn:] + SERVERS[:turn]:
            source = HERE / "servers" / name / "src" / "main.rs"
            with tempfile.TemporaryDirectory() as target:
                first, cpu = build(name, target)
                source.touch()
                again, _ = build(name, target)
            times = f"{first:.0f} s | {cpu:.0f} s | {again:.1f} s"
            print(f"| {name} | {lines(source)} | {crates(name)} | {times} |")


def build(name: str, target: str) -> tuple[float, float]:
    """Returns the wall time and the CPU time of a build, in seconds."""
    began, used = time.monotonic(), cpu_seconds()
    subprocess.run(
        ["cargo", "build", "--quiet", "-p", f"{name}-server", "--target-dir", target],
        cwd=HERE,
        check=True,
    )
    return time.monotonic() - began, cpu_seconds() - used


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def lines(source: pathlib.Path) -> int:
    """Counts the lines of code, without comments and empty lines."""
    stripped = [line.strip() for line in source.read_text().splitlines()]
    return sum(1 for line in stripped if line and not line.startswith("//"))


def crates(name: str) -> int:
    """Counts the crates that are compiled, without those of this folder."""
    command = [
        "cargo",
        "tree",
        "-p",
        f"{name}-server",
        "--edges",
        "normal,build",
        "--prefix",
        "none",
    ]
    tree = subprocess.run(command, cwd=HERE, check=True, capture_output=True, text=True).stdout
    return len(
        {tuple(line.split()[:2]) for line in tree.splitlines() if str(HERE.resolve()) not in line}
    )


if __name__ == "__main__":
    main()
