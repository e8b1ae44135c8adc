#!/usr/bin/env python3
"""Measures the time from a clone to the first page, as a new user meets it.

Clones the repository, runs the first command of the README with an empty target folder and an empty registry
cache, and waits until the dashboard answers. Prints the minutes, and the crates that took longest.

    benches/compile/first-page.py            # cargo run
    benches/compile/first-page.py --test     # then cargo test --workspace, too
    benches/compile/first-page.py --install  # cargo install instead, until the program is there

Run it on an otherwise idle machine.
"""

import argparse
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import time
import urllib.error
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = "http://127.0.0.1:4000/"


def is_served() -> bool:
    """Whether the page answers; asking for a token is an answer, too."""
    try:
        with urllib.request.urlopen(PAGE, timeout=1):
            return True
    except urllib.error.HTTPError:
        return True
    except OSError:
        return False


def slowest(clone: pathlib.Path) -> list[tuple[str, float]]:
    """The crates of the build with their seconds, from the report of cargo."""
    reports = sorted((clone / "target" / "cargo-timings").glob("cargo-timing-2*.html"))
    if not reports:
        return []
    found = re.search(r"const UNIT_DATA = (\[.*?\]);\n", reports[-1].read_text(), re.S)
    units = json.loads(found[1]) if found else []
    seconds = ((unit["name"] + unit.get("target", ""), unit["duration"]) for unit in units)
    return sorted(seconds, key=lambda row: -row[1])[:12]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--install", action="store_true", help="measure `cargo install --path server`")
    parser.add_argument("--test", action="store_true", help="also measure `cargo test --workspace`")
    arguments = parser.parse_args()
    if is_served():
        raise SystemExit(f"something answers at {PAGE} already")
    with tempfile.TemporaryDirectory() as folder:
        clone, home = pathlib.Path(folder, "arsenal"), pathlib.Path(folder, "cargo")
        subprocess.run(["git", "clone", "--quiet", ROOT, clone], check=True)
        ours = ("ARSENAL_", "CARGO_TARGET_DIR")
        environment = {key: value for key, value in os.environ.items() if not key.startswith(ours)}
        environment |= {"CARGO_HOME": str(home), "XDG_STATE_HOME": folder, "XDG_CONFIG_HOME": folder}
        begun = time.monotonic()
        if arguments.install:
            command = ["cargo", "install", "--quiet", "--locked", "--path", "server", "--root", folder]
            subprocess.run(command, cwd=clone, env=environment, check=True)
            print(f"installed after {(time.monotonic() - begun) / 60:.1f} min")
            return
        subprocess.run(["cargo", "build", "--quiet", "--timings", "--bin", "arsenal"], cwd=clone, env=environment, check=True)
        program = subprocess.Popen(
            ["cargo", "run", "--quiet"],
            cwd=clone,
            env=environment,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )
        try:
            while not is_served():
                if program.poll() is not None:
                    raise SystemExit("the program ended before it served its page")
                time.sleep(0.1)
            print(f"first page after {(time.monotonic() - begun) / 60:.1f} min")
        finally:
            if program.poll() is None:
                os.killpg(program.pid, signal.SIGINT)
                program.wait(timeout=60)
        for name, seconds in slowest(clone):
            print(f"{seconds:6.1f} s  {name}")
        if arguments.test:
            begun = time.monotonic()
            subprocess.run(["cargo", "test", "--workspace"], cwd=clone, env=environment, check=True)
            print(f"tests passed after {(time.monotonic() - begun) / 60:.1f} min more")


if __name__ == "__main__":
    main()
