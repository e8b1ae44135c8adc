#!/usr/bin/env python3
"""Compares the example RealWorld with hand-written axum on the same storage code.

32 signed-in clients list articles (40 %), read one (40 %), mark one as a favorite (10 %) and
change one (10 %). Before each measurement, a server starts on a fresh copy of the same database
of 5,000 articles. The servers take turns, and every other round goes backwards. `control` is axum a
second time: its distance from 1.00 is the noise. Everything listens on 127.0.0.1.

    ./run.py        builds, then about 3 minutes

Needs `wrk` (Debian: `apt-get install wrk`).
"""

import argparse
import hashlib
import http.client
import json
import os
import re
import shutil
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
PROGRAMS = HERE / os.environ.get("CARGO_TARGET_DIR", "../target") / "release"
SCHEMA = HERE.parents[1] / "examples/realworld/src/database/1-first-tables.sql"
PORT = 18290
ARTICLES = 5_000
USERS = 100
TAGS = 50
WRITTEN_AT = "2026-01-01T00:00:00.000Z"
TEXT = "A line of the text.\n" * 50
START_LIMIT_S = 10
BASE = "axum"
# The flags of the example; `None` for the hand-written server.
SERVERS = {
    BASE: None,
    "control": None,
    "Arsenal, as it starts": [],
    "Arsenal without log and audit": ["--log", "off", "--audit", "off"],
}
CHANGE = '{"article":{"description":"Changed NUMBER"}}'
# Article n has the author n % USERS + 1, who is the only one that may change it.
SCRIPT = f"""
number = 0
request = function()
  number = number + 1
  local article = number * 7919 % {ARTICLES}
  local kind = number % 10
  local user = (kind == 9 and article or math.floor(number / 10)) % {USERS} + 1
  local headers = {{ Authorization = "Token token-" .. user }}
  local path = "/api/articles/article-" .. article
  if kind < 4 then
    return wrk.format("GET", "/api/articles?limit=10&tag=tag-" .. article % {TAGS}, headers)
  elseif kind < 8 then
    return wrk.format("GET", path, headers)
  elseif kind == 8 then
    return wrk.format("POST", path .. "/favorite", headers)
  end
  headers["Content-Type"] = "application/json"
  return wrk.format("PUT", path, headers, (string.gsub('{CHANGE}', "NUMBER", number)))
end
"""


@dataclass(frozen=True)
class Load:
    requests_per_s: float
    cpu_us_per_request: float


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--rounds", type=int, default=10, help="default: %(default)s")
    parser.add_argument("--seconds", type=int, default=3, help="length of one measurement")
    parser.add_argument("--no-build", action="store_true", help="use the programs as they are")
    options = parser.parse_args()
    if not options.no_build:
        subprocess.run(["cargo", "build", "--release"], cwd=HERE, check=True)
    loads: dict[str, list[Load]] = {name: [] for name in SERVERS}
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        fill(folder / "first.db")
        (folder / "load.lua").write_text(SCRIPT)
        check_answers(folder)
        for number in range(options.rounds):
            for name in list(SERVERS)[:: -1 if number % 2 else 1]:
                with serving(name, folder) as pid:
                    run_wrk(pid, folder, seconds=1)
                    loads[name].append(run_wrk(pid, folder, options.seconds))
    print(
        f"medians of {options.rounds} rounds; ratios to {BASE} within a round, with their range\n"
    )
    print("| | requests/s | ratio | CPU of a request, µs | ratio |\n|---|---|---|---|---|")
    for name, own in loads.items():
        rates = cells(
            [each.requests_per_s for each in own], [each.requests_per_s for each in loads[BASE]]
        )
        cpu = cells(
            [each.cpu_us_per_request for each in own],
            [each.cpu_us_per_request for each in loads[BASE]],
        )
        print(f"| {name} | {rates} | {cpu} |")


def fill(path: Path) -> None:
    with closing(sqlite3.connect(path)) as database, database:
        database.executescript(f"{SCHEMA.read_text()}; PRAGMA user_version = 1")
        for user in range(1, USERS + 1):
            database.execute(
                "INSERT INTO users VALUES (?, ?, ?, '', 'Writes about engines.', NULL)",
                (user, f"user-{user}", f"user-{user}@example.com"),
            )
            token_hash = hashlib.sha256(f"token-{user}".encode()).digest()
            database.execute("INSERT INTO sessions VALUES (?, ?, ?)", (token_hash, user, 1 << 40))
        for article in range(ARTICLES):
            inserted = database.execute(
                "INSERT INTO articles VALUES (NULL, ?1, ?2, 'Notes', 'On the engine.', ?3, ?3, ?4)",
                (article % USERS + 1, f"article-{article}", WRITTEN_AT, TEXT),
            )
            tag = f"tag-{article % TAGS}"
            database.execute("INSERT INTO tags VALUES (?, ?, 0)", (inserted.lastrowid, tag))


@contextmanager
def serving(name: str, folder: Path) -> Iterator[int]:
    """Runs a server on a fresh copy of the database, and yields its process id."""
    with tempfile.TemporaryDirectory() as data:
        database = shutil.copy(folder / "first.db", Path(data, "conduit.db"))
        flags = SERVERS[name]
        if flags is None:
            command = [str(PROGRAMS / "conduit-by-hand"), str(PORT), str(database)]
        else:
            command = [str(PROGRAMS / "conduit"), "serve", "--http", f"127.0.0.1:{PORT}"]
            command += ["--data-dir", data, *flags]
        with subprocess.Popen(
            command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        ) as server:
            try:
                wait_for_server(name)
                yield server.pid
            finally:
                server.kill()


def wait_for_server(name: str) -> None:
    end = time.monotonic() + START_LIMIT_S
    while time.monotonic() < end:
        try:
            ask("GET", "/api/articles")
        except OSError:
            time.sleep(0.05)
        else:
            return
    sys.exit(f"{name} does not answer")


def ask(
    method: str, path: str, body: str | None = None, token: str = "token-1"
) -> tuple[int, object]:
    """Returns the status, and the body of a success without the time of its last change."""
    headers = {"Authorization": f"Token {token}"}
    if body:
        headers["Content-Type"] = "application/json"
    with closing(http.client.HTTPConnection("127.0.0.1", PORT, timeout=5)) as connection:
        connection.request(method, path, body, headers)
        response = connection.getresponse()
        text = re.sub(r'"updatedAt":"[^"]*",', "", response.read().decode())
    return response.status, json.loads(text) if response.status == 200 else None


def check_answers(folder: Path) -> None:
    """Ends the program unless all servers accept and refuse the same requests alike."""
    answers = {}
    for name in SERVERS:
        with serving(name, folder):
            answers[name] = [
                ask("GET", "/api/articles?limit=10&tag=tag-3"),
                ask("GET", "/api/articles/article-0"),
                ask("POST", "/api/articles/article-0/favorite"),
                ask("PUT", "/api/articles/article-0", CHANGE),
                ask("GET", "/api/articles?limit=101"),
                ask("GET", "/api/articles/missing"),
                ask("POST", "/api/articles/article-0/favorite", token="unknown"),
                ask("PUT", "/api/articles/article-1", CHANGE),
                ask("PUT", "/api/articles/article-0", '{"article":{"title":""}}'),
            ]
        statuses = [status for status, _ in answers[name]]
        if (
            statuses != [200, 200, 200, 200, 422, 404, 401, 403, 422]
            or answers[name] != answers[BASE]
        ):
            sys.exit(f"{name} has other answers: {answers[name]}")


def run_wrk(pid: int, folder: Path, seconds: int) -> Load:
    # Linux derives the number of the CPU clock of a process from its id.
    clock = ~pid << 3 | 2
    before = time.clock_gettime(clock)
    command = ["wrk", "-t1", "-c32", f"-d{seconds}s", "-s", str(folder / "load.lua")]
    output = subprocess.check_output([*command, f"http://127.0.0.1:{PORT}"], text=True)
    cpu_us = (time.clock_gettime(clock) - before) * 1e6
    counts = re.search(r"(\d+) requests in.*Requests/sec:\s+([\d.]+)", output, re.DOTALL)
    if not counts or "Non-2xx" in output or "Socket errors" in output:
        sys.exit(f"requests failed:\n{output}")
    return Load(float(counts[2]), cpu_us / int(counts[1]))


def cells(values: list[float], base: list[float]) -> str:
    ratios = [value / other for value, other in zip(values, base, strict=True)]
    spread = f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
    return f"{statistics.median(values):,.0f} | {spread}"


if __name__ == "__main__":
    main()
