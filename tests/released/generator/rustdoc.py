"""Runs rustdoc on the working tree, for its JSON."""

import json
import os
import shlex
import subprocess
import tempfile
from pathlib import Path

from crates import PublicApi

ROOT = Path(__file__).resolve().parents[3]
# The format changes with the compiler. This is that of Rust 1.100.
FORMAT_VERSION = 61
# As in CI, so that the dependencies are checked once.
PROFILE = ["--profile", "heavy"]


class OtherFormatError(Exception):
    """The compiler writes JSON that these scripts cannot read."""


def document(cargo_arguments: list[str]) -> PublicApi:
    """Documents all libraries. A warning of rustdoc is an error."""
    metadata = subprocess.check_output(
        ["cargo", "metadata", "--no-deps", "--format-version=1"], cwd=ROOT
    )
    folder = Path(json.loads(metadata)["target_directory"]) / "doc"
    for stale in folder.glob("*.json"):
        stale.unlink()
    with tempfile.TemporaryDirectory() as temporary:
        # Build scripts watch RUSTC_BOOTSTRAP. If only rustdoc sees it, dependencies stay fresh.
        wrapper = Path(temporary) / "rustdoc-json"
        real = shlex.quote(os.environ.get("RUSTDOC", "rustdoc"))
        # Some documented paths lead to items in hidden modules.
        flags = "-Z unstable-options --output-format json --document-hidden-items -D warnings"
        wrapper.write_text(f'#!/bin/sh\nRUSTC_BOOTSTRAP=1 exec {real} "$@" {flags}\n')
        wrapper.chmod(0o755)
        subprocess.run(
            ["cargo", "doc", "--workspace", "--no-deps", *PROFILE, *cargo_arguments],
            cwd=ROOT,
            env={**os.environ, "RUSTDOC": str(wrapper)},
            check=True,
        )
    return read(folder)


def read(folder: Path) -> PublicApi:
    version = json.loads((folder / "arsenal.json").read_text())["format_version"]
    if version != FORMAT_VERSION:
        raise OtherFormatError(f"rustdoc writes format {version}, not {FORMAT_VERSION}")
    return PublicApi(folder)
