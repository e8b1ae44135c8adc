#!/usr/bin/env python3
"""Writes `src/paths/`: the public paths of each release, as Rust that names them."""

import argparse
import os
import shlex
import shutil
import subprocess
import tempfile
from collections import defaultdict
from pathlib import Path

from crates import Item, Release
from members import members

# Oldest first: a file has only what the files before it lack.
RELEASES = ["816309b", "af27b3e"]
PACKAGE = Path(__file__).resolve().parent.parent
ROOT = PACKAGE.parent.parent
OUTPUT = PACKAGE / "src" / "paths"
NOTICE = "Written by `generator/generate.py`."
# A path, and one thing that it promises: its namespace, or the line of a member.
Promise = tuple[str, str]
# What af27b3e had already removed when this list was first written.
LOST: set[Promise] = {
    ("arsenal_cluster::sandbox::Records", "{ fn f() { _ = <It>::get; } }"),
    ("arsenal_cluster::sandbox::Records", "{ fn f() { _ = <It>::list; } }"),
}
# Functions that have become generic. Every call compiles as before, but a bare name has no type.
CALLED: dict[Promise, str] = {
    ("arsenal_cluster::simulation::live::Simulation", "{ fn f() { _ = <It>::start; } }"): (
        "{ fn f(a0: arsenal_cluster::simulation::live::SimulationPlan) { _ = <It>::start(a0); } }"
    ),
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    # Not the usual target folder: cargo would take the crates of a release for those of today.
    parser.add_argument("--target-dir", type=Path, default=ROOT / "target" / "paths")
    target = parser.parse_args().target_dir.resolve()
    written = set(LOST)
    for commit in RELEASES:
        folder = target / "released" / commit
        if not folder.exists():
            document(commit, target, folder)
        release = Release(folder)
        lines = [
            f"//! The public paths that came with {commit}. {NOTICE}",
            "",
            "use crate::any;",
            "",
            *paths(release, written),
            *blocks(release, written),
        ]
        (OUTPUT / f"of_{commit}.rs").write_text("\n".join(lines) + "\n")
    modules = "".join(f"mod of_{commit};\n" for commit in RELEASES)
    (OUTPUT / "mod.rs").write_text(f"//! The releases. {NOTICE}\n\n{modules}")


def document(commit: str, target: Path, folder: Path) -> None:
    """Puts rustdoc's JSON for the libraries of a commit into `folder`."""
    with tempfile.TemporaryDirectory() as temporary:
        archive = subprocess.check_output(["git", "archive", commit], cwd=ROOT)
        # With the times of the archive, cargo would take the crates of another commit for these.
        subprocess.run(["tar", "-xm"], input=archive, cwd=temporary, check=True)
        # Build scripts watch RUSTC_BOOTSTRAP. If only rustdoc sees it, dependencies stay fresh.
        rustdoc = Path(temporary) / "rustdoc-json"
        flags = "-Z unstable-options --output-format json --document-hidden-items --cap-lints allow"
        real = shlex.quote(os.environ.get("RUSTDOC", "rustdoc"))
        rustdoc.write_text(f'#!/bin/sh\nRUSTC_BOOTSTRAP=1 exec {real} "$@" {flags}\n')
        rustdoc.chmod(0o755)
        for stale in (target / "doc").glob("arsenal*.json"):
            stale.unlink()
        subprocess.run(
            ["cargo", "doc", "--locked", "--workspace", "--lib", "--no-deps"],
            cwd=temporary,
            env={**os.environ, "RUSTDOC": str(rustdoc), "CARGO_TARGET_DIR": str(target)},
            check=True,
        )
    folder.mkdir(parents=True)
    for file in (target / "doc").glob("arsenal*.json"):
        if file.stem not in ("arsenal_test_support", "arsenal_released"):
            shutil.move(file, folder)


def paths(release: Release, written: set[Promise]) -> list[str]:
    namespaces: dict[str, set[str]] = defaultdict(set)
    for export in release.exports:
        namespaces[export.path].add(export.namespace)
    lines = []
    for path, spaces in namespaces.items():
        for space in sorted(spaces):
            line = f"use {path} as _;" if len(spaces) == 1 else f"only!({space} {path});"
            if (path, line) not in written:
                written.add((path, line))
                lines.append(line)
    return lines


def blocks(release: Release, written: set[Promise]) -> list[str]:
    grouped: dict[tuple[Item, tuple[str, ...]], list[str]] = defaultdict(list)
    for export in release.exports:
        if export.item is None:
            continue
        all_lines = [CALLED.get((export.path, it), it) for it in members(release, export.item)]
        new = tuple(line for line in all_lines if (export.path, line) not in written)
        written.update((export.path, line) for line in new)
        if new:
            grouped[export.item, new].append(export.path)
    lines = []
    for (_, new), group in grouped.items():
        lines += ["", f"members!({', '.join(group)} => {{"]
        lines += [f"    {line}" for line in new]
        lines.append("});")
    return lines


if __name__ == "__main__":
    main()
