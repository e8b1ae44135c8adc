#!/usr/bin/env python3
"""Watches healthy programs for false alarms, and then makes them hang; finds leaks; pages.

These tests mostly wait, for about eight minutes. ARSENAL_HEALTHY_S=1800 gives the long form, and
ARSENAL_SHAPES_PROGRAM names a program that is already built with the feature `shapes`.
"""

import contextlib
import http.server
import json
import os
import queue
import resource
import shutil
import socket
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from test_programs import TARGET, WAIT_MAX, cargo, running, until

HEALTHY_S = int(os.environ.get("ARSENAL_HEALTHY_S", "150"))
BUILT = os.environ.get("ARSENAL_SHAPES_PROGRAM")
# The state of the machine is no false alarm.
OF_MACHINE = ("memory_short", "disk_short")

HANGS = {
    "undeclared": {
        "stuck_handler:Importer.Run": "nothing can wake it",
        "stuck_handler:Watcher.Read": "used to be woken",
        "stuck_handler:Poller": "waits for a lock",
        "stuck_handler:Worker": "was last woken|without being woken",
        "stuck_handler:Connection.Read": "nothing can wake it",
        "stuck_handler:Loader": "nothing can wake it",
    },
}
HANGS["declared"] = HANGS["undeclared"] | {
    "stuck_handler:Importer.Run": "its limit is 2 min 5 s",
    "stuck_handler:Poller": "its limit is 15 s",
}


def setUpModule():
    if not BUILT:
        cargo("build", "shapes")


def shapes(*arguments, **options):
    return running("idle", *arguments, file=BUILT or TARGET / "debug/troubled", **options)


def findings(program):
    listed = program.ask("GET", "/cluster/findings")["findings"]
    return {found["id"]: found for found in listed if found["code"] not in OF_MACHINE}


def alerts(program):
    answer = program.ask("GET", "/health/alerts")
    listed = [alert["finding"] for alert in answer["firing"] + answer["ended"]]
    return [found for found in listed if found["code"] not in OF_MACHINE]


def throughout(seconds):
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        yield
        time.sleep(3)


def get(url):
    try:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(url, timeout=WAIT_MAX) as answer:
            return answer.read().decode()
    except OSError:
        return ""


@contextlib.contextmanager
def reserved_address():
    """Keeps a port from others, while a server that reuses addresses can listen on it."""
    with socket.socket() as holder:
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{holder.getsockname()[1]}"


class OverTime(unittest.TestCase):
    def test_side_by_side(self):
        with ThreadPoolExecutor(max_workers=5) as pool:
            runs = {"growth": pool.submit(self.check_growth)}
            for mode in HANGS:
                for mailboxes in ("unmeasured", "waiting-times"):
                    runs[f"{mode}, {mailboxes}"] = pool.submit(self.check_shapes, mode, mailboxes)
            for name, run in runs.items():
                with self.subTest(name):
                    run.result()

    def check_shapes(self, mode, mailboxes):
        with tempfile.TemporaryDirectory() as data, shapes(mode, mailboxes, data=data) as program:
            eager = {"mode": "act", "after_s": 0, "unguarded": ["common_cause"]}
            program.ask("PATCH", "/health/remedies/stuck-handler", eager)
            self.assertEqual(program.ask("GET", "/health/remedies/stuck-handler")["mode"], "act")
            for _ in throughout(HEALTHY_S):
                for found in findings(program).values():
                    self.assertEqual((mode, found["level"]), ("undeclared", "warning"), found)
            levels = {found["level"] for found in alerts(program)}
            self.assertEqual(levels, set() if mode == "declared" else {"warning"})
            self.assertEqual(program.ask("GET", "/health/remedy-attempts"), [])
            if mode == "undeclared":
                self.check_offer(program)

            program.ask("PATCH", "/health/remedies/stuck-handler", {"mode": "off"})
            program.process.stdin.close()
            for name, evidence in HANGS[mode].items():
                self.until_found(program, name, evidence)

    def until_found(self, program, name, evidence):
        until(
            name,
            lambda: findings(program).get(name, {"evidence": ""})["evidence"],
            lambda seen: any(words in seen for words in evidence.split("|")),
            within=420,
            every=3,
        )

    def check_offer(self, program):
        name = "stuck_handler:Watcher.Read"
        watcher = findings(program)[name]
        self.assertIn("Watcher `watcher`", watcher["summary"])
        self.assertIn("is still being woken and continues", watcher["evidence"])
        self.assertIn('#[arsenal::observed(handling(Read = "endless"))]', watcher["advice"])
        explanation = program.fetch("GET", f"/api/v1/health/alerts/{name}/remedies")
        self.assertIn("may be healthy", explanation)

    def check_growth(self):
        expected = {
            "growth:Session": "None of them has ever ended. The newest, `session-",
            "growth:troubled.runtime_tasks": "more each minute",
            "growth:troubled.open_files": "files in /dev",
        }
        with shapes("leaks") as leaking, shapes("cache") as caching:
            for _ in throughout(300):
                self.assertEqual(findings(caching), {})
            found = until("leaks", lambda: findings(leaking), lambda seen: len(seen) >= 3)
            self.assertEqual(set(found), set(expected))
            for name, evidence in expected.items():
                self.assertIn(evidence, found[name]["evidence"])
            (entries,) = caching.ask("GET", "/cluster/process-types")["data"]
            self.assertEqual((entries["type"], entries["running"]), ("Entry", 300))


class Judging(unittest.TestCase):
    def test_the_callers_of_a_slow_actor_are_its_victims(self):
        with shapes("victims") as program:
            found = until(
                "one finding with all victims",
                lambda: list(findings(program).values()),
                lambda seen: [one["numbers"].get("victims") for one in seen] == [4],
                every=1,
            )
            self.assertEqual(found[0]["summary"], "Queue `jobs` is never idle")
            self.assertIn("holds up 3 Consumer actors, one Dispatcher actor", found[0]["evidence"])

    def test_a_threshold_of_a_type_comes_from_the_settings_or_an_operation(self):
        name = "stuck_handler:Importer.Run"
        with shapes("declared", ARSENAL_THRESHOLDS="handling_ms:Importer=1/1") as program:
            found = until(name, lambda: findings(program).get(name))
            self.assertEqual(found["level"], "critical")
            path = "/health/thresholds/handling_ms?type=Importer.Run"
            program.ask("PUT", path, {"warning": 600_000, "critical": 600_000})
            self.assertEqual(findings(program), {})
            program.ask("DELETE", path)
            self.assertEqual(list(findings(program)), [name])
            program.ask("PUT", path.replace("Importer", "Improter"), {"warning": 1, "critical": 1})
            not_judged = program.ask("GET", "/cluster/findings")["looked_at"]["not_judged"]
            self.assertEqual(
                not_judged[-1]["summary"], "Not applied: the thresholds for `Improter`"
            )

    def test_loops_that_accept_and_read_are_no_finding_and_have_true_durations(self):
        def time_of_reader():
            # Until its stack is known, the listener is a long handler like any other.
            for name, found in findings(program).items():
                self.assertEqual((name, found.get("stack")), ("stuck_handler:Listener", None))
            series = 'arsenal_actor_handler_duration_seconds_sum{type="FrameReader"} '
            return float((program.fetch("GET", "/metrics").partition(series)[2] or "0").split()[0])

        with shapes("loops") as program:
            until("the sum of its long handlers", time_of_reader, lambda seen: seen > 15, every=1)
            until("no finding", lambda: findings(program), lambda seen: not seen, every=1)

    def test_the_end_of_a_handler_that_may_be_healthy_has_not_helped(self):
        quick = {"ARSENAL_THRESHOLDS": "alert_after_s:Connection=0/0"}
        with (
            tempfile.TemporaryDirectory() as data,
            shapes("undeclared", data=data, **quick) as program,
        ):
            rule = {
                "when": {"code": "stuck_handler", "type": "Connection"},
                "steps": [{"call": "process.restart"}],
                "unguarded": ["common_cause"],
            }
            program.ask(
                "PUT", "/health/remedies/own", rule | {"mode": "act", "after_s": 0, "proof_s": 1}
            )
            until("an attempt", lambda: program.ask("GET", "/health/remedy-attempts"), every=1)
            # The other connections must not pass for the same problem.
            calm = {"warning": 600_000, "critical": 600_000}
            program.ask("PUT", "/health/thresholds/handling_ms?type=Connection", calm)
            attempt = until(
                "the outcome",
                lambda: program.ask("GET", "/health/remedy-attempts")[-1],
                lambda seen: seen["outcome"] not in ("running", "proving"),
                every=1,
            )
            self.assertEqual(attempt["outcome"], "unproven", attempt)
            self.assertIn("ended by itself", attempt["detail"])


class Production(unittest.TestCase):
    def start_webhook(self):
        bodies = queue.Queue()

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                bodies.put(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
                self.send_response_only(204)
                self.end_headers()

        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Receiver))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}", bodies

    def start_alertmanager(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "alertmanager.yml").write_text("{route: {receiver: x}, receivers: [{name: x}]}")
        address = self.enterContext(reserved_address())
        line = [
            shutil.which("alertmanager") or "prometheus-alertmanager",
            f"--config.file={folder}/alertmanager.yml",
            f"--storage.path={folder}",
            f"--web.listen-address={address}",
            "--cluster.listen-address=",
        ]
        process = self.enterContext(subprocess.Popen(line, stderr=subprocess.DEVNULL))
        self.addCleanup(process.kill)
        until("Alertmanager", lambda: get(f"http://{address}/-/ready"))
        return f"http://{address}"

    def test_a_crash_loop_reaches_metrics_a_webhook_and_alertmanager_with_its_type(self):
        webhook, bodies = self.start_webhook()
        manager = self.start_alertmanager()
        probes = self.enterContext(reserved_address())
        receivers = {"ARSENAL_ALERT_WEBHOOK": webhook, "ARSENAL_ALERTMANAGER": manager}
        with shapes("by-hand", ARSENAL_PROBES=probes, **receivers):
            while (body := bodies.get(timeout=2 * WAIT_MAX))["data"]["id"] != "crash_loop:Crasher":
                self.assertIn(body["data"]["finding"]["code"], OF_MACHINE)
            self.assertRegex(body["text"], r"^\[troubled\] \w+: Crasher actors fail repeatedly")
            posted = until(
                "the alert", lambda: json.loads(get(f"{manager}/api/v2/alerts?filter=type=Crasher"))
            )
            labels = posted[0]["labels"]
            self.assertEqual(
                (labels["alertname"], labels["program"]), ("ArsenalCrashLoop", "troubled")
            )
            self.assertIn("<title>", get(posted[0]["annotations"]["dashboard_url"]))

            metrics = get(f"http://{probes}/metrics")
            subprocess.run(["promtool", "check", "metrics"], input=metrics, text=True, check=True)
            for series in [
                'arsenal_actor_failures_total{type="Crasher"}',
                'arsenal_actor_messages_total{type="Crasher"}',
                'arsenal_alert_firing{finding="crash_loop:Crasher".*type="Crasher"}',
                "arsenal_http_connections_max",
                "process_open_fds",
            ]:
                self.assertRegex(metrics, f"\n{series} [1-9]")
            self.assertTrue(get(f"http://{probes}/readyz"))
            self.assertEqual(get(f"http://{probes}/api/v1/cluster/findings"), "")

    def test_a_short_resource_is_that_of_a_program_and_not_of_a_node(self):
        def finding_with_low_limit():
            # Each time, because a measurement restores the limit that it began with.
            resource.prlimit(program.process.pid, resource.RLIMIT_NOFILE, (300, 300))
            return findings(program).get("files_short:troubled")

        with shapes(ARSENAL_THRESHOLDS="open_files_percent=1/100") as program:
            found = until("files", finding_with_low_limit, every=1)
            self.assertEqual(found["summary"], "Program troubled runs out of open files")

    def test_settings_without_an_effect_are_named(self):
        with shapes(ARSENAL_LOG_FILE="x", ARSENAL_JOIN="y") as program:
            self.assertRegex(program.process.stderr.readline(), "log belongs.*: ARSENAL_LOG_FILE")
            self.assertRegex(program.process.stderr.readline(), "no such setting: ARSENAL_JOIN")
        with shapes(ARSENAL_ALERT_WEBHOOK="https://127.0.0.1/hook") as program:
            self.assertRegex(program.line, "^Arsenal is off: .*the feature `tls`")

    def test_each_program_gets_a_port_of_its_own(self):
        with shapes(http="") as first, shapes(http="") as second:
            self.assertNotEqual(first.line.split("/")[2], second.line.split("/")[2])
            self.assertEqual([first.ask("GET", "/dish"), second.ask("GET", "/dish")], ["soup"] * 2)

    def test_switched_off_it_has_no_thread_no_port_and_no_file(self):
        with (
            reserved_address() as address,
            shapes("declared", "by-hand", http=address, ARSENAL_DISABLED="true") as program,
        ):
            # The first line comes from a panic, so the actors run.
            self.assertNotIn("Arsenal", program.line)
            threads = Path(f"/proc/{program.process.pid}/task").glob("*/comm")
            self.assertEqual({thread.read_text() for thread in threads}, {"troubled\n"})
            self.assertEqual(get(f"http://{address}/healthz"), "")
            self.assertEqual([path.name for path in program.home.iterdir()], ["log"])


if __name__ == "__main__":
    unittest.main()
