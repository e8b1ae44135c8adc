#!/usr/bin/env python3
"""Builds this program with each version and feature of ractor, and asks what is wrong with it."""

import contextlib
import json
import os
import re
import resource
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request
from pathlib import Path

HERE = Path(__file__).resolve().parent
TARGET = (
    Path(os.environ.get("CARGO_TARGET_DIR", HERE.parent.parent / "target")).resolve() / "programs"
)
WAIT_MAX = 60

FEATURES = [
    "v14",
    "v14,async-trait,cluster",
    "v15,cluster",
    "v15,async-trait",
    "v16",
    "v16,cluster",
    "companions",
]
# The tests of the dashboard need this build, so it is made once.
FLAGS = {"v15,async-trait": ["-Cdebuginfo=line-tables-only", "-Cstrip=none"]}

TROUBLES = {
    "stuck_handler:Hanger.pre_start",
    "stuck_handler:Hanger.post_start",
    "stuck_handler:Hanger.Wait",
    "stuck_handler:Hanger.handle_supervisor_evt",
    "stuck_handler:Hanger.post_stop",
    "stuck_handler:Blocker.Crunch",
    "stuck_handler:Hand.pre_start",
    "stuck_handler:Hand.Daydream",
    "crash_loop:Crasher",
    "mailbox_growth:Slow<u32>",
    "mailbox_growth:factory.chores",
}
NEVER_IDLE = "mailbox_growth:Spinner"


def cargo(command, features, *arguments):
    line = ["cargo", command, "--locked", "--quiet", "--features", features, *arguments]
    # Clippy runs in the same build: the expansions must not trouble the lints of a program.
    environment = {
        **os.environ,
        "CARGO_TARGET_DIR": str(TARGET),
        "RUSTC_WORKSPACE_WRAPPER": "clippy-driver",
    }
    return subprocess.run(
        line, cwd=HERE, env=environment, check=True, stdout=subprocess.PIPE, text=True
    ).stdout


def until(what, read, holds=bool, within=WAIT_MAX, every=0.1):
    deadline = time.monotonic() + within
    while not holds(value := read()):
        assert time.monotonic() < deadline, f"{what}: {value}"
        time.sleep(every)
    return value


class Program:
    def __init__(self, process, home, folder):
        self.process, self.home, self.folder = process, home, folder
        self.line = process.stderr.readline()

    def ask(self, method, path, body=None):
        return json.loads(self.fetch(method, f"/api/v1{path}", body))

    def log(self):
        return (self.home / "log").read_text()

    def fetch(self, method, path, body=None):
        address = re.fullmatch(r"Arsenal: (http://127\.0\.0\.1:\S+)/(#sign-in=\w+)?\n", self.line)
        assert address, self.line
        (token,) = self.folder.rglob("token")
        headers = {
            "Authorization": f"Bearer {token.read_text().strip()}",
            "Content-Type": "application/json",
            "Accept": "application/json, text/event-stream, */*",
        }
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(address[1] + path, data, headers, method=method)
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                request, timeout=WAIT_MAX
            ) as answer:
                return answer.read().decode()
        except urllib.error.HTTPError as error:
            with error:
                return error.read().decode()

    def findings(self, wanted):
        def read():
            answer = self.ask("GET", "/cluster/findings")
            # Others are about the machine.
            of_actors = [
                it
                for it in answer["findings"]
                if it["code"] in ("stuck_handler", "crash_loop", "mailbox_growth")
            ]
            return {it["id"]: it for it in of_actors}

        return until("findings", read, lambda found: wanted <= set(found))

    def processes(self):
        return self.ask("GET", "/cluster/processes?limit=100")["data"]["items"]


@contextlib.contextmanager
def running(*arguments, http="127.0.0.1:0", data=None, file=TARGET / "debug/troubled", **variables):
    with tempfile.TemporaryDirectory() as home:
        environment = {
            "HOME": home,
            "XDG_STATE_HOME": home,
            "XDG_RUNTIME_DIR": home,
            "ARSENAL_HTTP": http,
            "ARSENAL_ALLOW_FAULTS": "true",
        } | ({"ARSENAL_DATA_DIR": data} if data else {})
        environment |= variables
        with (
            open(Path(home) / "log", "w") as log,
            subprocess.Popen(
                [file, *arguments],
                env=environment,
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=subprocess.PIPE,
                text=True,
            ) as process,
        ):
            try:
                yield Program(process, Path(home), Path(data or home))
            finally:
                process.kill()


class EachRactor(unittest.TestCase):
    def test_each_trouble_is_found_and_each_actor_can_be_handled(self):
        for features in FEATURES:
            with self.subTest(features):
                cargo("rustc", features, "--", *FLAGS.get(features, []))
                with running() as program, running("waiting-times") as timed:
                    self.check_findings(program)
                    self.check_processes(program, features)
                    self.check_actions(program)
                    self.check_waiting_times(timed, features)
                    self.check_logs(program, timed)

    def check_findings(self, program):
        found = program.findings(TROUBLES | {NEVER_IDLE})
        self.assertEqual(set(found), TROUBLES | {NEVER_IDLE})
        self.assertIn("kept a thread busy", found["stuck_handler:Blocker.Crunch"]["evidence"])
        self.assertIn("src/crashes.rs:", found["crash_loop:Crasher"]["evidence"])
        self.assertIn("not measured", found["mailbox_growth:Slow<u32>"]["evidence"])
        offered = {it["operation"] for finding in found.values() for it in finding["next"]}
        self.assertLessEqual(
            offered, {it["name"] for it in program.ask("GET", "/operations?limit=100")["items"]}
        )
        self.assertNotIn("process.restart", offered)
        not_judged = program.ask("GET", "/cluster/findings")["looked_at"]["not_judged"]
        self.assertEqual([it["what"] for it in not_judged], ["actors", "mailboxes"])

    def check_waiting_times(self, program, features):
        found = program.findings(TROUBLES)
        not_judged = program.ask("GET", "/cluster/findings")["looked_at"]["not_judged"]
        # That version is built without the feature.
        if "v15" in features:
            self.assertIn("message_span_propogation", not_judged[-1]["advice"])
            return
        self.assertEqual(set(found), TROUBLES)
        self.assertGreaterEqual(found["mailbox_growth:Slow<u32>"]["numbers"]["waited_ms"], 5000)
        # So is the second version beside 0.16, which has one actor.
        without = [it["count"] for it in not_judged if it["what"] == "mailboxes"]
        self.assertEqual(without, [] if "v14" in features else [1])

    def check_logs(self, plain, wrapped):
        self.assertIn("with_logs", plain.fetch("GET", "/api/v1/cluster/logs"))
        failure = wrapped.ask("GET", "/cluster/failures?type=Crasher")["data"]["items"][0]
        history = wrapped.ask("GET", f"/processes/{failure['pid']}/history")["data"]
        self.assertEqual([message["number"] for message in history["messages"]], [1])
        self.assertIn("about to divide divisor=0", [line["text"] for line in history["lines"]])
        self.assertIn("about to divide", wrapped.log())
        (row,) = wrapped.ask("GET", "/cluster/messages?type=Crasher")["data"]["messages"]
        self.assertEqual([problem["outcome"] for problem in row["problems"]], ["failed"])

    def check_processes(self, program, features):
        rows = program.processes()
        self.assertEqual(len({row["pid"] for row in rows}), len(rows))
        forms = {"Plain", "Wrapper"}
        if "v14" not in features:
            forms |= {"Local"}
        if "v16" in features or features == "companions":
            forms |= {"Above", "Below", "Old"}
        handled = [
            (row["type"], row["counts"]["handled"]) for row in rows if row.get("type") in forms
        ]
        self.assertEqual(sorted(handled), [(form, 1) for form in sorted(forms)])
        factory = program.ask("GET", "/processes/chores")
        self.assertEqual((factory["instrumented"], factory["factory"]["workers"]), (False, 3))
        self.assertEqual(
            [row.get("type") for row in rows if row.get("supervisor") == factory["pid"]],
            ["Hand"] * 3,
        )
        keeper = program.ask("GET", "/cluster/failures?type=Crasher")["data"]["items"][0][
            "supervisor"
        ]
        self.assertFalse(program.ask("GET", f"/processes/{keeper}")["instrumented"])

    def check_actions(self, program):
        session = program.ask("POST", "/processes/slow/trace", {})["session"]["id"]
        until(
            "a traced message",
            lambda: program.ask("GET", f"/traces/{session}")["events"],
            lambda events: any(event["kind"] == "handled" for event in events),
        )
        self.assertTrue(program.ask("POST", "/processes/slow/pause", {})["paused"])
        until(
            "the pause",
            lambda: program.ask("GET", "/processes/slow")["counts"],
            lambda it: "handling" not in it,
        )
        self.assertIn(
            "would be lost", program.ask("DELETE", "/processes/chores?mode=drain")["detail"]
        )
        for name, mode in [
            ("slow", "stop"),
            ("wrapper", "stop"),
            ("handle", "kill"),
            ("idle", "kill"),
        ]:
            self.check_end(program, name, mode)

    def check_end(self, program, name, mode):
        ended = program.ask("DELETE", f"/processes/{name}?mode={mode}")
        self.assertTrue(ended["ended"], ended)
        how = "was stopped" if mode == "stop" else "was killed"
        path = f"/processes/{ended['pid']}"
        until(name, lambda: program.ask("GET", path), lambda it: how in it.get("detail", ""))


class AnyRactor(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cargo("build", "companions")

    def test_it_answers_while_the_only_thread_is_blocked_and_names_the_actor(self):
        with running("blocked") as program:
            found = program.findings({"stuck_handler:runtime", "stuck_handler:Blocker.Crunch"})
            self.assertIn("blocked by Blocker", found["stuck_handler:runtime"]["advice"])

    def test_an_experiment_pauses_and_kills_an_actor(self):
        paused = {"call": "process.inspect", "arguments": {"pid": "slow"}, "holds": "sometimes"}
        experiment = {
            "name": "actors",
            "duration": "4s",
            "limits": {"recovery": "2s"},
            "ignore": [it.split(":")[0] for it in TROUBLES] + ["process_unwell"],
            "faults": [
                {"kind": "pause_actors", "actors": "slow", "at": "0s", "for": "3s"},
                {"kind": "kill_actors", "actors": "slow", "at": "3s"},
            ],
            "checks": [
                paused | {"name": "paused", "pointer": "/counts/paused_for_ms", "at_least": 1}
            ],
        }
        with running() as program:
            # The program answers before it has started its actors.
            until("the target", lambda: program.ask("GET", "/processes/slow").get("instrumented"))
            program.ask("POST", "/cluster/experiments", experiment)
            (run,) = until(
                "the verdict",
                lambda: program.ask("GET", "/cluster/experiments")["data"],
                lambda runs: runs and runs[0]["verdict"] != "running",
            )
            # Nothing starts the actor again.
            self.assertEqual(run["verdict"], "failed", run)
            self.assertIn("0 of 1 actors that match `slow` are running", run["problem"])
            report = program.fetch("GET", f"/api/v1/cluster/experiments/{run['id']}")
            self.assertIn('"name":"paused","holds":"sometimes","state":"held"', report)
            self.assertIn("killed", program.ask("GET", "/processes/slow")["detail"])

    def test_it_is_quiet_keeps_nothing_and_says_why_it_sees_no_actor(self):
        with running("idle") as program:
            (none,) = program.ask("GET", "/cluster/findings")["looked_at"]["not_judged"]
            self.assertIn("#[arsenal::observed]", none["advice"])
            limits = {"warning": 1234, "critical": 5678}
            program.ask("PUT", "/health/thresholds/handling_ms", limits)
            self.assertIn("1234", program.fetch("GET", "/api/v1/health/thresholds"))
            refused = program.ask("PATCH", "/health/remedies/stuck-handler", {"mode": "act"})
            self.assertIn("ARSENAL_DATA_DIR", refused["suggestion"])
            self.assertEqual(
                [it.name for it in (program.home / "arsenal/troubled").iterdir()], ["token"]
            )
            # The program logs all levels. The two changes are its only lines.
            log = program.log().splitlines()
            self.assertEqual([line for line in log if not re.search("threshold|remedy", line)], [])

    @unittest.skipUnless(sys.platform == "linux", "it reads the limit of another process")
    def test_the_limit_of_open_files_stays_that_of_the_program(self):
        before = resource.getrlimit(resource.RLIMIT_NOFILE)
        self.addCleanup(resource.setrlimit, resource.RLIMIT_NOFILE, before)
        lowered = (512, before[1])
        resource.setrlimit(resource.RLIMIT_NOFILE, lowered)
        with running("idle") as program:
            until(
                "the process is measured",
                lambda: program.ask("GET", "/health/history?series=memory_bytes")["series"],
                lambda series: any(any(one["nodes"].get("troubled", [])) for one in series),
            )
            self.assertEqual(resource.prlimit(program.process.pid, resource.RLIMIT_NOFILE), lowered)

    def test_the_history_does_not_claim_that_no_message_waits(self):
        with running("by-hand") as program:

            def known(name):
                series = program.ask("GET", f"/health/history?series={name}")["series"]
                values = [it for one in series for it in one["nodes"].get("troubled", [])]
                return [it for it in values if it is not None]

            until("the actors are measured", lambda: known("messages_per_s"))
            self.assertEqual(known("mailbox_messages"), [])

    def test_it_says_that_it_does_not_see_the_runtime_from_outside(self):
        with running("outside", "idle") as program:
            unjudged = program.ask("GET", "/cluster/findings")["looked_at"]["not_judged"]
            self.assertEqual([it["what"] for it in unjudged], ["actors", "runtime"])

    def test_waiting_times_need_no_subscriber(self):
        with running("no-log") as program:
            found = program.findings(TROUBLES)["mailbox_growth:Slow<u32>"]
            self.assertIn("had waited for", found["evidence"])

    def test_restarts_by_hand_are_a_crash_loop(self):
        with running("by-hand") as program:
            found = program.findings({"crash_loop:Crasher"})["crash_loop:Crasher"]
            self.assertIn("in a row", found["evidence"])

    def test_a_data_directory_keeps_thresholds(self):
        with tempfile.TemporaryDirectory() as data:
            with running("idle", data=data) as program:
                limits = {"warning": 1234, "critical": 5678}
                program.ask("PUT", "/health/thresholds/handling_ms", limits)
            with running("idle", data=data) as program:
                self.assertIn("1234", program.fetch("GET", "/api/v1/health/thresholds"))

    def test_a_data_directory_keeps_named_tokens_and_the_audit(self):
        with tempfile.TemporaryDirectory() as data:
            with running("idle", data=data) as program:
                program.ask("POST", "/access/tokens/wall", {"role": "monitor"})
            with running("idle", data=data) as program:
                (token,) = program.ask("GET", "/access/tokens")["items"]
                (entry,) = program.ask("GET", "/access/audit")["data"]["items"]
        self.assertEqual((token["name"], entry["operation"]), ("wall", "token.create"))

    def test_a_stuck_actor_is_ended_only_if_its_supervisor_can_start_another(self):
        with tempfile.TemporaryDirectory() as data, running("healing", data=data) as program:
            for name, value in [("alert_after_s", 0), ("handling_ms", 1000)]:
                limits = {"warning": value, "critical": value}
                program.ask("PUT", f"/health/thresholds/{name}", limits)
            quick = {"mode": "act", "after_s": 0, "proof_s": 1}
            own = {"when": {"detector": "jam"}, "steps": [{"call": "jam.clear"}]}
            program.ask("PATCH", "/health/remedies/stuck-handler", quick)
            program.ask("PUT", "/health/remedies/jam", quick | own)

            def outcomes():
                rows = program.ask("GET", "/health/remedy-attempts")
                return sorted((it["target"].split("@")[0], it["outcome"]) for it in rows)

            expected = [("Dropped", "not_helped"), ("Kept", "helped"), ("jam", "helped")]
            until("attempts", outcomes, expected.__eq__)
            self.assertEqual(program.ask("GET", "/processes/kept-again")["type"], "Kept")
            self.assertIn("has not replaced it", program.fetch("GET", "/api/v1/cluster/findings"))
            for actor, reason in [("Orphan", "no supervisor"), ("Burden", "would end with it")]:
                (alert,) = [it for it in program.findings(set()) if actor in it]
                self.assertIn(
                    reason, program.fetch("GET", f"/api/v1/health/alerts/{alert}/remedies")
                )
            with running("idle", data=data) as copy:
                self.assertIn("another copy", copy.ask("GET", "/health/remedies")["blocked"])

    def test_a_rule_acts_on_the_backlog_of_a_factory(self):
        with tempfile.TemporaryDirectory() as data, running(data=data) as program:
            program.ask("PUT", "/health/thresholds/alert_after_s", {"warning": 0, "critical": 0})
            rule = {"when": {"code": "mailbox_growth"}, "steps": [{"call": "jam.clear"}]}
            quick = {"mode": "act", "after_s": 0, "proof_s": 1}
            program.ask("PUT", "/health/remedies/backlog", rule | quick)

            def outcomes():
                rows = program.ask("GET", "/health/remedy-attempts")
                return {(row["target"].split("@")[0], row["outcome"]) for row in rows}

            # The step does nothing for the factory, and the proof must notice that.
            until("attempts", outcomes, lambda found: ("factory.chores", "not_helped") in found)

    def test_all_surfaces_are_in_the_router_of_the_program(self):
        with running("router", http="") as program:
            program.findings(TROUBLES)
            self.assertIn("<!doctype html>", program.fetch("GET", "/").lower())
            self.assertEqual(program.ask("GET", "/dish"), "soup")
            tools = program.fetch(
                "POST", "/mcp", {"jsonrpc": "2.0", "id": 1, "method": "tools/list"}
            )
            self.assertIn("findings", tools)

    def test_rustls_with_ring_still_connects(self):
        with running("idle", "tls") as program:
            self.assertEqual(program.process.stderr.readline(), "connected\n")

    def test_a_taken_port_does_not_end_the_program(self):
        with (
            socket.create_server(("127.0.0.1", 0)) as taken,
            running(http=f"127.0.0.1:{taken.getsockname()[1]}") as it,
        ):
            self.assertRegex(it.line, r"^Arsenal is off: .*ARSENAL_HTTP.*in use")
            until(
                "the actors run",
                lambda: "on purpose" in (it.process.stderr.readline() or self.fail("it has ended")),
            )

    def test_it_turns_on_no_feature_of_ractor_and_links_no_tls(self):
        # This old backtrace compiles C. test_resolution.py looks at that of a new program.
        edges = ["--edges", "features,normal,build", "--prune", "backtrace"]
        tree = cargo("tree", "v15", *edges, "--prefix", "none")
        self.assertEqual(set(re.findall(r'^ractor feature "(.*)"', tree, re.M)), {"tokio_runtime"})
        self.assertEqual(
            re.findall(
                r'^(?:rustls|cc|openraft|chitchat) v|^tokio feature "test-util"', tree, re.M
            ),
            [],
        )
        tree = cargo("tree", "companions", "--edges", "features,normal", "--prefix", "none")
        self.assertEqual(set(re.findall(r'^rustls feature "(.*)"', tree, re.M)), {"ring", "std"})


class Replacing(unittest.TestCase):
    def test_an_operation_of_the_program_wins_and_no_finding_leads_to_it(self):
        cargo("build", "companions,replacing")
        with running() as program:
            found = program.findings({"mailbox_growth:Slow<u32>"})["mailbox_growth:Slow<u32>"]
            offered = [offer["operation"] for offer in found["next"]]
            self.assertIn("process.inspect", offered)
            self.assertNotIn("process.trace", offered)
            self.assertEqual(program.ask("POST", "/orders/trace", {}), "on its way")
            warning = r"\(/api/v1/orders/trace\) displaces .*: process\.trace\n"
            self.assertRegex(program.log(), warning)
            self.assertRegex(program.process.stderr.readline(), warning)


class Waits(unittest.TestCase):
    """The attribute on ractor 0.15, with each kind of debug information and of optimisation."""

    WAYS = ("reply", "lock", "channel", "socket", "timer", "select", "blocked", "computing")
    SOURCE = (HERE.parent / "src/places.rs").read_text().splitlines()

    def stacks(self, features, *flags):
        """Returns the stack of each way to wait, and checks that all handlers go on afterwards."""
        cargo("rustc", f"{features},waits", "--", *(f"-C{flag}" for flag in flags))
        ways = self.WAYS if sys.platform == "linux" else self.WAYS[:-2]
        ids = {f"stuck_handler:Waiter<{index}>.Wait": way for index, way in enumerate(ways)}
        with running() as program:
            found = until(
                "each finding has a stack",
                lambda: program.findings(set(ids)),
                lambda found: all(
                    it.get("stack", {}).get("waits", [{}])[0].get("frames") for it in found.values()
                ),
            )
            program.process.stdin.close()
            until(
                "all handlers go on",
                lambda: [row["counts"]["handled"] for row in program.processes()],
                lambda handled: handled == [1] * len(self.WAYS),
            )
        return {way: found[name]["stack"] for name, way in ids.items()}

    def line_of(self, comment):
        return 1 + next(n for n, line in enumerate(self.SOURCE) if line.endswith(f"// {comment}"))

    def test_each_wait_has_its_kind_and_its_line(self):
        for features, level, debug in [
            ("v15,cluster", 0, "line-tables-only"),
            ("v15,cluster", 3, "line-tables-only"),
            ("v15,async-trait", 3, "limited"),
        ]:
            flags = f"opt-level={level}", f"debuginfo={debug}", "strip=none"
            stacks = self.stacks(features, *flags)
            if debug == "limited":
                self.assertIn("`troubled::places::for_lock`", stacks["lock"]["summary"])
            for way, stack in stacks.items():
                with self.subTest(features=features, level=level, way=way):
                    kind, wait = way.replace("select", "lock"), stack["waits"][0]
                    places = [(it.get("file"), it.get("line")) for it in wait["frames"]]
                    self.assertEqual(wait["kind"], kind, stack)
                    self.assertEqual(places[0], ("tests/src/places.rs", self.line_of(kind)), stack)
                    self.assertIn(("tests/src/places.rs", self.line_of("outer")), places)

    @unittest.skipUnless(sys.platform == "linux", "only Linux shows that a program was replaced")
    def test_a_replaced_program_shows_no_lines_of_its_successor(self):
        cargo("rustc", "v15,cluster,waits", "--", "-Cdebuginfo=line-tables-only", "-Cstrip=none")
        name = "stuck_handler:Waiter<1>.Wait"
        with tempfile.TemporaryDirectory() as folder:
            file = shutil.copy(TARGET / "debug/troubled", folder)
            with running(file=file) as program:

                def read():
                    return program.findings({name})[name].get("stack", {})

                until("a line", read, lambda it: "places.rs:" in it.get("summary", ""))
                os.remove(file)
                shutil.copy(sys.executable, file)
                stack = until("the note", read, lambda it: "was replaced" in it.get("note", ""))
        self.assertEqual(stack["summary"], "waits for a lock in `troubled::places::for_lock`")

    def test_without_line_tables_there_are_functions_and_the_line_for_the_manifest(self):
        stack = self.stacks("v15,cluster")["lock"]
        self.assertEqual(stack["summary"], "waits for a lock in `troubled::places::for_lock`")
        self.assertIn('debug = "limited"', stack["note"])

    def test_a_stripped_program_has_offsets_and_its_build_id(self):
        stacks = self.stacks("v15,cluster", "strip=symbols")
        stack = stacks["lock"]
        self.assertNotEqual(stack["waits"][0]["frames"], stacks["reply"]["waits"][0]["frames"])
        self.assertRegex(stack["note"], "stripped.*build id: [0-9a-f]{16}")
        self.assertTrue(any("program+0x" in it["function"] for it in stack["waits"][0]["frames"]))


class InANode(unittest.TestCase):
    """The node links ractor 0.16 with `async-trait`. The program has 0.15, and rustls with ring."""

    @classmethod
    def setUpClass(cls):
        cargo("build", "node")

    def test_actors_of_another_version_are_observed_and_there_is_no_demo(self):
        with running("router") as program:
            program.findings(TROUBLES)
            self.assertEqual(program.ask("GET", "/blueprints")["items"], [])
            self.assertIn("<!doctype html>", program.fetch("GET", "/").lower())

    def test_the_conflict_of_providers_is_named_and_its_cure_works(self):
        with running("router", "idle") as program:
            self.assertIn("::default_provider().install_default()", program.log())
        with running("router", "idle", "provider", "tls") as program:
            self.assertEqual(program.process.stderr.readline(), "connected\n")
            self.assertNotIn("two providers", program.log())
            self.assertIn("token_file", program.log())


if __name__ == "__main__":
    unittest.main()
