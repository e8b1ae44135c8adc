#!/usr/bin/env python3
"""Compares what can be counted exactly with the table in README.md.

Counted are instructions (with callgrind, of all threads), allocations, bytes between nodes, and the lines
of LLVM IR that operations compile to. None of them depends on the other load of the machine.

    ./budget.py            fails if a number has grown by more than 2 %, or if there is one more allocation
    ./budget.py --write    writes the table: say in the commit why a number has grown
    ./budget.py call       only the work with these names
    ./budget.py --quick    all but the calls and `operation`, which need builds of their own

If the table was written with another compiler or C library, instructions and lines may differ by 10 %.

Needs valgrind. Takes about 2 minutes after the build.
"""

import argparse
import os
import pathlib
import platform
import re
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
TARGET = pathlib.Path(os.environ.get("CARGO_TARGET_DIR", HERE.parent / "target")).absolute()
TABLE = HERE / "README.md"
COLUMNS = ["instructions", "allocations", "bytes"]

# The name of the work, two counts whose difference is measured, and its description.
WORK = {
    "GET": (200, 2200, "validated GET request"),
    "GET by hand": (200, 2200, "the same with hand-written axum"),
    "POST": (200, 2200, "validated POST request"),
    "POST by hand": (200, 2200, "the same with hand-written axum"),
    "token file": (200, 2200, "GET behind the access rules, with the token file"),
    "named token": (200, 2200, "the same with a named token that has a scope"),
    "many tokens": (200, 12_200, "the same with one of 10,000"),
    "change": (200, 2200, "POST behind the access rules, with the token file"),
    "audited change": (200, 2200, "the same with the audit, until its line is written"),
    # The start of two nodes varies by more than a million instructions from run to run, so the calls have to be many.
    "call": (200, 25_200, "call of an operation on another node"),
    "reference": (200, 100_200, "`ActorRef::call` of an actor with counters"),
    "handle": (200, 100_200, "the same by `Handle::call`, on one node"),
    "entity": (200, 100_200, "the same to an entity of that node"),
    "remote handle": (200, 25_200, "the same to a process of another node"),
    "message": (20_000, 220_000, "message to an actor with counters"),
    "observed message": (20_000, 220_000, "message without a derive to an actor with `#[observed]`"),
    "timed message": (20_000, 220_000, "the same with waiting times"),
    "bare message": (20_000, 220_000, "the same without Arsenal"),
    "actor": (1000, 11_000, "start and end of an actor with counters"),
    "row": (1000, 11_000, "row of a list: 100 of 1,000 actors, by their waiting messages"),
}
# The work that needs a whole node, and the part of it that sends bytes.
CALLS = {"call", "reference", "handle", "entity", "remote handle"}
REMOTE = {"call", "remote handle"}
OPERATIONS = 200
LINES = "operation"
MARGINS = {"instructions": 0.02, "allocations": 0.0, "bytes": 0.02, "lines of LLVM IR": 0.02}
MARGINS_OF_OTHER_TOOLS = MARGINS | {"instructions": 0.10, "lines of LLVM IR": 0.10}
# Their instructions depend on the state of the heap, and so on other threads. Their calls are counted instead.
ALLOCATOR = ["malloc", "calloc", "realloc", "posix_memalign", "free"]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("only", nargs="*", help=f"{', '.join(WORK)}, {LINES}")
    parser.add_argument("--write", action="store_true")
    parser.add_argument("--quick", action="store_true")
    options = parser.parse_args()
    if unknown := set(options.only) - {*WORK, LINES}:
        parser.error(f"unknown work: {', '.join(sorted(unknown))}")
    wanted = options.only or [work for work in [*WORK, LINES] if not (options.quick and work in (*CALLS, LINES))]
    text = TABLE.read_text()
    known, known_tools = parse(text)
    found = {}
    if set(wanted) - {LINES}:
        features = ["--features", "call"] if CALLS & set(wanted) else []
        subprocess.run(["cargo", "build", "--profile", "budget", "--locked", *features], cwd=HERE, check=True)
    for work in wanted:
        found[work] = lines_per_operation() if work == LINES else counted(work)
        print(row(work, found[work]), flush=True)
    if options.write:
        TABLE.write_text(replaced(text, {**known, **found}))
        return
    margins = MARGINS
    if tools() != known_tools:
        margins = MARGINS_OF_OTHER_TOOLS
        print(f"The table was counted with {known_tools}, and this is {tools()}: instructions and lines may differ "
              f"by {margins['instructions']:.0%}.")
    sys.exit(judged(known, found, margins))


def judged(known, found, margins):
    """Returns the exit code."""
    grown = []
    for work, counts in found.items():
        for column, count in counts.items():
            margin = margins[column]
            before = known.get(work, {}).get(column)
            if before is None:
                grown.append(f"{work}: {count:,.0f} {column}, and nothing in the table")
                continue
            # Half a unit is the precision of the table.
            if count > max(before * (1 + margin), before + 0.5):
                grown.append(f"{work}: {count:,.0f} {column}, and {before:,.0f} in the table")
            elif count < min(before * (1 - margin), before - 0.5):
                print(f"{work}: fewer {column}; ./budget.py --write keeps it so")
    for line in grown:
        print("grown: " + line, file=sys.stderr)
    if grown:
        print("If it has to be so: benches/budget/budget.py --write, and say in the commit why.", file=sys.stderr)
    return 1 if grown else 0


def counted(work):
    """Returns the counts of one piece of work: the difference of two runs, divided by their difference."""
    few, many, _ = WORK[work]
    small, large = run(work, few), run(work, many)
    counts = {column: (large[column] - small[column]) / (many - few) for column in COLUMNS}
    return counts if work in REMOTE else {column: counts[column] for column in COLUMNS[:2]}


def run(work, count):
    with tempfile.TemporaryDirectory() as folder:
        out = pathlib.Path(folder) / "out"
        command = ["valgrind", "--tool=callgrind", "--separate-threads=yes", f"--callgrind-out-file={out}",
                   *(f"--toggle-collect={function}" for function in ALLOCATOR), "--collect-atstart=yes",
                   TARGET / "budget/budget", work, str(count)]
        ran = subprocess.run(command, capture_output=True, text=True, timeout=600, preexec_fn=use_one_core)
        if ran.returncode != 0:
            sys.exit(f"{work}: {ran.stderr}")
        totals = [re.search(r"^totals: (\d+)", thread.read_text(), re.MULTILINE) for thread in out.parent.glob("out-*")]
    allocations, sent = ran.stdout.split()
    return {"instructions": sum(int(total[1]) for total in totals), "allocations": int(allocations), "bytes": int(sent)}


def use_one_core():
    """Concurrent tables have more parts on a machine with more cores."""
    os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])


def lines_per_operation():
    """Counts the lines of LLVM IR before any optimisation. They are the input of LLVM, and decide how long it takes."""
    sys.path.append(str(HERE.parent / "compile"))
    import generate
    import run as compiling
    compiling.TARGET, compiling.ENVIRONMENT["CARGO_TARGET_DIR"] = TARGET, str(TARGET)
    # As in Cargo.toml, so that dependencies are compiled once.
    compiling.ENVIRONMENT.update(CARGO_PROFILE_RELEASE_LTO="off", CARGO_PROFILE_RELEASE_CODEGEN_UNITS="1")
    generate.generate(OPERATIONS, 1)
    return {"lines of LLVM IR": compiling.lines_by_function("operations").total() / OPERATIONS}


def tools():
    """Returns the versions that the numbers depend on."""
    rustc = subprocess.run(["rustc", "--version"], check=True, capture_output=True, text=True).stdout
    return f"{' '.join(rustc.split()[:2])}, {' '.join(platform.libc_ver())}, {platform.machine()}"


def row(work, counts):
    described = WORK[work][2] if work in WORK else "operation, compiled"
    cell = ", ".join(f"{count:,.0f} {column}" for column, count in counts.items())
    return f"| {work} | {described} | {cell} |"


def parse(text):
    """Returns the counts of the table, and the tools that they were made with."""
    known = {}
    for work, counts in re.findall(r"^\| ([^|]+) \| [^|]+ \| ([\d,]+ [^|]+) \|$", text, re.MULTILINE):
        found = re.findall(r"([\d,]+) ([a-zA-Z ]+)", counts)
        known[work] = {column.strip(): int(count.replace(",", "")) for count, column in found}
    made_with = re.search(r"^Counted with (.+)\.$", text, re.MULTILINE)
    return known, made_with and made_with[1]


def replaced(text, counts):
    """Returns the text with another table."""
    rows = [row(work, counts[work]) for work in [*WORK, LINES] if work in counts]
    table = "\n".join(["| Work | What it is | Counts of one |", "|---|---|---|", *rows])
    text = re.sub(r"^\| Work .*?(?=\n\n)", lambda _: table, text, flags=re.MULTILINE | re.DOTALL)
    return re.sub(r"^Counted with .+$", f"Counted with {tools()}.", text, flags=re.MULTILINE)


if __name__ == "__main__":
    main()
