#!/usr/bin/env python3
"""Compares the machine code of each crate with the table in README.md.

The size is what the compiler has to generate, so it decides the time of a build. It is counted in
the profile `heavy`, which CI builds anyway. A crate may grow by 5 %, or by 20 kB if that is more.
"""

import argparse
import json
import re
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
TABLE = HERE / "README.md"
# As `.ci/run` builds the heavy tests, so that nothing is compiled again.
BUILD = "cargo test --workspace --features arsenal-tests/heavy --profile heavy --no-run --test *"
MARGIN = 0.05
MARGIN_OF_OTHER_COMPILERS = 0.15
MARGIN_KB_MIN = 20
HEADER = "| Crate | kB of code |\n|---|---|\n"
MEASURED = re.compile(re.escape(HEADER) + r"((?:\|.*\n)*)\nMeasured with (.*)\.\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--write", action="store_true", help="write the table; say in the commit why"
    )
    options = parser.parse_args()
    sizes = {name: code_kb(library) for name, library in sorted(libraries().items())}
    # The facades have next to no code.
    sizes = {name: size for name, size in sizes.items() if size >= MARGIN_KB_MIN}
    text = TABLE.read_text()
    table = MEASURED.search(text)
    if table is None:
        sys.exit(f"{TABLE} has no table of sizes")
    if options.write:
        rows = "".join(f"| {name} | {size:,} |\n" for name, size in sizes.items())
        TABLE.write_text(text.replace(table[0], f"{HEADER}{rows}\nMeasured with {compiler()}.\n"))
        return
    rows_found = re.findall(r"\| (\S+) \| ([\d,]+) \|", table[1])
    known = {name: int(size.replace(",", "")) for name, size in rows_found}
    margin = MARGIN if table[2] == compiler() else MARGIN_OF_OTHER_COMPILERS
    grown = [
        f"grown: {name}: {size:,} kB, and {known.get(name, 0):,} in the table"
        for name, size in sizes.items()
        if has_grown(known.get(name, 0), size, margin)
    ]
    print(
        f"code of all crates: {sum(sizes.values()):,} kB, and {sum(known.values()):,} in the table"
    )
    if grown:
        sys.exit("\n".join([*grown, "If it has to be so: benches/budget/code_size.py --write"]))


def has_grown(before: int, now: int, margin: float) -> bool:
    return now - before > max(before * margin, MARGIN_KB_MIN)


def libraries() -> dict[str, str]:
    """Builds the crates of Arsenal, and returns the file of each."""
    command = [*BUILD.split(), "--quiet", "--message-format=json-render-diagnostics"]
    files = {}
    for line in subprocess.check_output(command, cwd=ROOT, text=True).splitlines():
        message = json.loads(line)
        for file in message.get("filenames", []):
            if file.endswith(".rlib") and message["target"]["name"].startswith("arsenal"):
                files[message["target"]["name"].replace("_", "-")] = file
    return files


def code_kb(library: str) -> int:
    # `size` complains about the metadata in the archive, which is no object file.
    listed = subprocess.run(["size", "-A", library], capture_output=True, text=True, check=False)
    sections = re.findall(r"^\.text\S*\s+(\d+)", listed.stdout, re.MULTILINE)
    if not sections:
        sys.exit(f"cannot read {library}: {listed.stderr}")
    return sum(map(int, sections)) // 1000


def compiler() -> str:
    version = subprocess.check_output(["rustc", "--version", "--verbose"], cwd=ROOT, text=True)
    facts = dict(line.split(": ", 1) for line in version.splitlines()[1:])
    return f"rustc {facts['release']}, {facts['host']}"


if __name__ == "__main__":
    main()
