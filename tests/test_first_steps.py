#!/usr/bin/env python3
"""Runs the first steps of the README as written, outside of the repository, without a C compiler.

Then changes the operation, and runs it again. Prints the times; they decide nothing.
"""

import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request

REPOSITORY = pathlib.Path(__file__).resolve().parent.parent
START_MAX_S = 900
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def main():
    readme = (REPOSITORY / "README.md").read_text().split("\n## ")[0]
    blocks = re.findall(r"^```(\w+).*?\n(.*?)^```", readme, re.S | re.M)
    assert [kind for kind, _ in blocks] == ["sh", "sh", "rust", "sh", "console"], blocks
    # The first block is for the repository itself: the stages `quick` and `heavy` run it.
    _, create, program, run, console = (text for _, text in blocks)
    docs = re.search(r"<(http://.*?)>", readme)[1]
    call, answer = console.removeprefix("$ ").splitlines()
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        (work / "arsenal").symlink_to(REPOSITORY)
        shell = {"shell": True, "text": True, "env": environment(work)}
        made = subprocess.run(
            f"set -e; {create}cargo fetch --quiet; pwd",
            cwd=work,
            check=True,
            stdout=subprocess.PIPE,
            **shell,
        )
        package = pathlib.Path(made.stdout.strip())
        for what, word in [("first build", "Hello"), ("after a change", "Welcome")]:
            (package / "src/main.rs").write_text(program.replace("Hello", word))
            began = time.monotonic()
            server = subprocess.Popen(
                f"exec {run.replace('cargo run', 'cargo run --quiet')}", cwd=package, **shell
            )
            try:
                until_served(server, docs)
                print(f"{what}: {time.monotonic() - began:.1f} s")
                index = json.load(OPENER.open(f"{docs}/index.json"))
                assert [it["name"] for it in index["operations"]] == ["greeting.show"], index
                said = subprocess.run(call, check=True, capture_output=True, **shell).stdout
                assert said == answer.replace("Hello", word), said
                server.send_signal(signal.SIGINT)
                assert server.wait(30) == 0
            finally:
                server.kill()
        refused = subprocess.run(
            "cargo run --quiet -- --http-cert c.pem --http-key k.pem",
            cwd=package,
            capture_output=True,
            **shell,
        )
        assert refused.returncode == 2 and "feature `tls`" in refused.stderr, refused


def environment(work):
    """Returns the environment of a new user, in which build scripts find no C compiler."""
    of_checks = ("ARSENAL_", "CARGO_TARGET_DIR", "CARGO_INCREMENTAL", "MALLOC_", "RUSTC_WRAPPER")
    kept = {name: value for name, value in os.environ.items() if not name.startswith(of_checks)}
    own = {
        "XDG_STATE_HOME": str(work / "state"),
        "XDG_RUNTIME_DIR": str(work),
        "CC": shutil.which("false"),
    }
    return {**kept, **own, "no_proxy": ",".join(filter(None, ["127.0.0.1", kept.get("no_proxy")]))}


def until_served(server, address):
    deadline = time.monotonic() + START_MAX_S
    while server.poll() is None and time.monotonic() < deadline:
        try:
            assert b"<html" in OPENER.open(address, timeout=10).read()
            return
        except OSError:
            time.sleep(0.02)
    sys.exit(f"{address} does not answer")


if __name__ == "__main__":
    main()
