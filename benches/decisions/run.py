#!/usr/bin/env python3
"""Compares the decisions of three voters with the writes of three members of etcd 3.4.

wrk writes one small value by HTTP and JSON, at the member that answers fastest. Both systems sync
a write on a majority before they answer. They take turns, and every other round goes backwards,
so that other load of the machine affects both alike. Everything listens on 127.0.0.1.

    cargo build --release && benches/decisions/run.py        about 2 minutes after the build

Needs `wrk` and `etcd` (Debian: `apt-get install wrk etcd-server`).
"""

import argparse
import http.client
import json
import os
import secrets
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "rest"))
from nodes import cpu_seconds, mebibytes, wake_ups

ROOT = Path(__file__).resolve().parents[2]
MEMBERS = range(3)
CLIENTS = (1, 64)
START_LIMIT_S = 60
# Each write has another number of four digits in place of NUMBER. That is also valid Base64.
NUMBER = "NUMBER"
SCRIPT = """
number = 0
request = function()
  number = number + 1
  return wrk.format(nil, nil, nil, (wrk.body:gsub("NUMBER", 1000 + number % 9000)))
end
done = function(summary, latency)
  local errors = summary.errors
  print(summary.requests - errors.status,
        errors.status + errors.connect + errors.read + errors.write + errors.timeout,
        summary.duration, latency:percentile(50))
end
"""


@dataclass(frozen=True)
class System:
    """Three processes, and the request that writes."""

    name: str
    pids: Sequence[int]
    ports: Sequence[int]
    method: str
    path: str
    headers: dict[str, str]
    body: str

    def cpu_seconds(self) -> float:
        return sum(cpu_seconds(pid) for pid in self.pids)

    def wake_ups(self) -> int:
        return sum(wake_ups(pid) for pid in self.pids)

    def mean_mebibytes(self, field: str) -> float:
        return statistics.mean(mebibytes(pid, field) for pid in self.pids)


@dataclass(frozen=True)
class Load:
    writes_per_s: float
    median_ms: float
    cpu_ms_per_write: float
    failed: int


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--program", default=str(ROOT / "target" / "release" / "arsenal"))
    parser.add_argument("--etcd", default="etcd")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--seconds", type=int, default=4, help="length of one measurement")
    parser.add_argument("--port-base", type=int, default=19200, help="the first of 40 ports")
    options = parser.parse_args()
    for program in (options.program, options.etcd, "wrk"):
        if not shutil.which(program):
            sys.exit(f"{program} is missing")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    print(subprocess.check_output([options.etcd, "--version"], text=True).splitlines()[0])
    with ExitStack() as cleanup:
        folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        systems = [
            start_arsenal(cleanup, folder, options.program, options.port_base),
            start_etcd(cleanup, folder, options.etcd, options.port_base + 20),
        ]
        for system in systems:
            wait_for_writes(system)
        print(f"medians of {options.rounds} rounds; the range of the ratios in brackets\n")
        print("| | Arsenal | etcd | ratio within the rounds |\n|---|---|---|---|")
        compare_idle(systems, options.rounds, options.seconds)
        failed = compare_loads(systems, folder, options.rounds, options.seconds)
    if failed:
        sys.exit(f"requests failed, so the comparison is not fair: {failed}")


def start_arsenal(cleanup: ExitStack, folder: Path, program: str, base: int) -> System:
    token = secrets.token_hex(32)
    for file, text in ("token", token), ("secret", secrets.token_hex(32)):
        (folder / file).touch(0o600)
        (folder / file).write_text(text)
    addresses = [f"127.0.0.1:{base + 10 + n}" for n in MEMBERS]
    settings = [
        {
            "name": "abc"[n],
            "http": f"127.0.0.1:{base + n}",
            "listen": addresses[n],
            "join": ",".join(addresses),
            "voters": "a,b,c",
            "data-dir": folder / f"arsenal-{n}",
            "secret-file": folder / "secret",
            "token-file": folder / "token",
        }
        for n in MEMBERS
    ]
    return System(
        name="Arsenal",
        pids=[start(cleanup, [program, "serve"], each) for each in settings],
        ports=[base + n for n in MEMBERS],
        method="PUT",
        path="/api/v1/health/thresholds/mailbox_depth",
        headers={"Content-Type": "application/json", "Authorization": f"Bearer {token}"},
        body=f'{{"warning":{NUMBER},"critical":99999}}',
    )


def start_etcd(cleanup: ExitStack, folder: Path, program: str, base: int) -> System:
    clients = [f"http://127.0.0.1:{base + n}" for n in MEMBERS]
    peers = [f"http://127.0.0.1:{base + 10 + n}" for n in MEMBERS]
    settings = [
        {
            "name": f"etcd-{n}",
            "data-dir": folder / f"etcd-{n}",
            "initial-cluster": ",".join(f"etcd-{other}={peers[other]}" for other in MEMBERS),
            "listen-client-urls": clients[n],
            "advertise-client-urls": clients[n],
            "listen-peer-urls": peers[n],
            "initial-advertise-peer-urls": peers[n],
        }
        for n in MEMBERS
    ]
    return System(
        name="etcd",
        pids=[start(cleanup, [program], each) for each in settings],
        ports=[base + n for n in MEMBERS],
        method="POST",
        path="/v3/kv/put",
        headers={"Content-Type": "application/json"},
        body=f'{{"key":"bWFpbGJveA==","value":"{"QUFB" * 8}{NUMBER}"}}',
    )


def start(cleanup: ExitStack, command: list[str], settings: dict[str, object]) -> int:
    flags = [f"--{flag}={value}" for flag, value in settings.items()]
    environment = {k: v for k, v in os.environ.items() if not k.startswith(("ARSENAL_", "ETCD_"))}
    process = subprocess.Popen(
        command + flags, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env=environment
    )
    cleanup.enter_context(process)
    cleanup.callback(process.kill)
    return process.pid


def wait_for_writes(system: System) -> None:
    end = time.monotonic() + START_LIMIT_S
    for port in system.ports:
        while not can_write(system, port):
            if time.monotonic() > end:
                sys.exit(f"{system.name} takes no write at port {port} after {START_LIMIT_S} s")
            time.sleep(0.2)


def can_write(system: System, port: int) -> bool:
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=5)
    body = system.body.replace(NUMBER, "1000")
    try:
        connection.request(system.method, system.path, body, system.headers)
        return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()


def compare_idle(systems: Sequence[System], rounds: int, seconds: int) -> None:
    # The work of the start is not idle time.
    time.sleep(2 * seconds)
    percents: list[list[float]] = [[] for _ in systems]
    wakes: list[list[float]] = [[] for _ in systems]
    resident: list[list[float]] = [[] for _ in systems]
    private: list[list[float]] = [[] for _ in systems]
    node_seconds = seconds * len(MEMBERS)
    for _ in range(rounds):
        cpu_before = [system.cpu_seconds() for system in systems]
        wakes_before = [system.wake_ups() for system in systems]
        time.sleep(seconds)
        for at, system in enumerate(systems):
            percents[at].append((system.cpu_seconds() - cpu_before[at]) * 100 / node_seconds)
            wakes[at].append((system.wake_ups() - wakes_before[at]) / node_seconds)
            resident[at].append(system.mean_mebibytes("VmRSS"))
            private[at].append(system.mean_mebibytes("RssAnon"))
    print_row("idle, % of a core for each node", percents, ".2f")
    print_row("idle, wake-ups a second for each node", wakes, ".0f")
    print_row("idle, resident MiB for each node", resident, ".0f")
    print_row("idle, private MiB for each node", private, ".1f")


def compare_loads(
    systems: Sequence[System], folder: Path, rounds: int, seconds: int
) -> dict[str, int]:
    """Returns the numbers of failed requests, for the systems that have any."""
    columns: list[tuple[str, Callable[[Load], float], str]] = [
        ("writes/s", lambda load: load.writes_per_s, ",.0f"),
        ("median latency, ms", lambda load: load.median_ms, ".2f"),
        ("CPU of all three for a write, ms", lambda load: load.cpu_ms_per_write, ".2f"),
    ]
    ports = [fastest_port(system, folder) for system in systems]
    failed = {system.name: 0 for system in systems}
    for clients in CLIENTS:
        loads: list[list[Load]] = [[] for _ in systems]
        for number in range(rounds):
            for at, system in list(enumerate(systems))[:: -1 if number % 2 else 1]:
                loads[at].append(run_wrk(system, folder, ports[at], clients, seconds))
                failed[system.name] += loads[at][-1].failed
        who = "one client" if clients == 1 else f"{clients} clients"
        for title, value, style in columns:
            print_row(f"{who}: {title}", [list(map(value, each)) for each in loads], style)
    return {name: number for name, number in failed.items() if number}


def fastest_port(system: System, folder: Path) -> int:
    """Returns the port of the member that answers fastest, which as a rule is the leader."""
    return max(system.ports, key=lambda port: run_wrk(system, folder, port, 1, 1).writes_per_s)


def run_wrk(system: System, folder: Path, port: int, clients: int, seconds: int) -> Load:
    script = folder / "load.lua"
    script.write_text(
        f'wrk.method = "{system.method}"\nwrk.body = {json.dumps(system.body)}{SCRIPT}'
    )
    headers = [f"--header={name}: {value}" for name, value in system.headers.items()]
    command = ["wrk", "-t1", f"-c{clients}", f"-d{seconds}s", "-s", str(script), *headers]
    before = system.cpu_seconds()
    output = subprocess.check_output([*command, f"http://127.0.0.1:{port}{system.path}"], text=True)
    cpu_ms = (system.cpu_seconds() - before) * 1000
    written, failed, duration_us, median_us = map(float, output.splitlines()[-1].split())
    if not written:
        sys.exit(f"{system.name} took no write at port {port}")
    return Load(written * 1e6 / duration_us, median_us / 1000, cpu_ms / written, int(failed))


def print_row(title: str, values: Sequence[Sequence[float]], style: str) -> None:
    ours, theirs = values
    ratios = [a / b for a, b in zip(ours, theirs, strict=True) if b]
    ratio = "below the resolution"
    if ratios:
        ratio = f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
    medians = " | ".join(format(statistics.median(each), style) for each in values)
    print(f"| {title} | {medians} | {ratio} |", flush=True)


if __name__ == "__main__":
    main()
