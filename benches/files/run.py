#!/usr/bin/env python3
"""Compares the upload and the download of a large file between Arsenal and hand-written axum.

The servers take turns, and the one that begins changes with each round. A ratio is the speed of
Arsenal divided by that of axum in the same round. The memory is the peak of the resident memory,
less that of the server before its first request. Needs `curl`.
"""

import argparse
import os
import pathlib
import re
import socket
import statistics
import subprocess
import tempfile
import time

BENCHES = pathlib.Path(__file__).resolve().parent.parent
MEGABYTE = 1_000_000
START_SECONDS_MAX = 30
TRANSFERS = ["upload", "upload in a form", "download"]


class Server:
    """A server in a folder of its own."""

    def __init__(self, name: str, parent: pathlib.Path) -> None:
        self.folder = parent / name
        (self.folder / "files").mkdir(parents=True)
        with socket.create_server(("127.0.0.1", 0)) as placeholder:
            self.port: int = placeholder.getsockname()[1]
        variables = {
            "ARSENAL_HTTP": f"127.0.0.1:{self.port}",
            "ARSENAL_DATA_DIR": "data",
            "HOME": str(self.folder),
        }
        program = BENCHES / "target" / "release" / f"files-{name}"
        self.process = subprocess.Popen(
            [program],
            cwd=self.folder,
            env=variables,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )

    def wait_until_up(self) -> None:
        deadline = time.monotonic() + START_SECONDS_MAX
        while time.monotonic() < deadline:
            with socket.socket() as probe:
                if probe.connect_ex(("127.0.0.1", self.port)) == 0:
                    return
            time.sleep(0.05)
        raise SystemExit(f"the server in {self.folder} has not started")

    def peak_megabytes(self) -> float:
        status = pathlib.Path(f"/proc/{self.process.pid}/status").read_text()
        kibibytes = re.findall(r"VmHWM:\s+(\d+)", status)[0]
        return int(kibibytes) * 1024 / MEGABYTE

    def seconds_of(self, transfer: str, source: pathlib.Path) -> float:
        """Makes one transfer, and checks that all bytes have arrived."""
        address = f"http://127.0.0.1:{self.port}"
        arguments = {
            "upload": ["--upload-file", str(source), f"{address}/file"],
            "upload in a form": ["--form", f"file=@{source}", f"{address}/form"],
            "download": [
                "--output",
                os.devnull,
                "--write-out",
                "%{size_download}",
                f"{address}/file",
            ],
        }[transfer]
        if transfer != "download":
            (self.folder / "files" / "stored").unlink(missing_ok=True)
        # Otherwise a transfer would pay for writing the file of the one before it.
        os.sync()
        start = time.monotonic()
        length = subprocess.check_output(
            ["curl", "--silent", "--show-error", "--fail", "--noproxy", "*", *arguments]
        )
        seconds = time.monotonic() - start
        if int(length) != source.stat().st_size:
            raise SystemExit(f"{transfer}: only {int(length)} bytes have arrived")
        return seconds

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()


def compare(arsenal: Server, axum: Server, source: pathlib.Path, rounds: int) -> None:
    idle = {server: server.peak_megabytes() for server in (arsenal, axum)}
    megabytes = source.stat().st_size / MEGABYTE
    print("| | Arsenal, MB/s | axum, MB/s | ratio (range) | further memory so far, MB |")
    print("|---|---|---|---|---|")
    for transfer in TRANSFERS:
        speeds: dict[Server, list[float]] = {arsenal: [], axum: []}
        for number in range(rounds):
            for server in (arsenal, axum) if number % 2 == 0 else (axum, arsenal):
                speeds[server].append(megabytes / server.seconds_of(transfer, source))
        ratios = [ours / theirs for ours, theirs in zip(speeds[arsenal], speeds[axum], strict=True)]
        medians = " | ".join(f"{statistics.median(speeds[server]):.0f}" for server in speeds)
        ratio = f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
        memory = ", ".join(f"{server.peak_megabytes() - idle[server]:.1f}" for server in speeds)
        print(f"| {transfer} | {medians} | {ratio} | {memory} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--megabytes", type=int, default=1000)
    parser.add_argument("--rounds", type=int, default=8)
    parser.add_argument("--no-build", action="store_true")
    options = parser.parse_args()
    if not options.no_build:
        for package in ("files-arsenal", "files-axum"):
            subprocess.run(["cargo", "build", "--release", "-p", package], cwd=BENCHES, check=True)
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        source = folder / "source"
        with source.open("wb") as file:
            for _ in range(options.megabytes):
                file.write(os.urandom(MEGABYTE))
        servers = [Server("arsenal", folder), Server("axum", folder)]
        try:
            for server in servers:
                server.wait_until_up()
            compare(servers[0], servers[1], source, options.rounds)
        finally:
            for server in servers:
                server.stop()


if __name__ == "__main__":
    main()
