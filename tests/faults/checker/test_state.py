"""Shows that each check of the state can fail: a sound cluster is damaged in one place."""

import unittest
from dataclasses import replace

from checker.history import Request, Write
from checker.state import Rows, View, check_alarm, check_kept, check_views

CHILD = {"name": "k", "report": {"state": "running", "pid": "a.1"}}
BOX = {
    "id": "a-1",
    "name": "box",
    "state": "running",
    "children": [{"blueprint": "counter", "count": 2}],
}
OF_CHILD = {"name": "k", "pid": "a.1", "type": "Counter"}
FIRST, SECOND = (
    {"name": f"a-1.counter.{n}", "pid": f"b.{n}", "type": "Counter", "sandbox": {"id": "a-1"}}
    for n in range(2)
)
RECORD = {"kind": "child", "name": "k", "value": {"class": "strict"}}
SOUND = View(
    children=[CHILD],
    sandboxes=[BOX],
    thresholds=[{"name": "t", "warning": 7, "is_changed": True}],
    processes=[OF_CHILD, FIRST, SECOND],
    records=[RECORD],
    findings=[{"code": "operation_slow", "summary": "slow"}],
)
WRITES = [
    Write(key, value, Request("test", "a", 0, 1, 200))
    for key, value in {("child", "k"): 1, ("sandbox", "box"): 2, ("threshold", "t"): 7}.items()
]


class Views(unittest.TestCase):
    def assert_found(self, problem: str, **damage: Rows) -> None:
        found = check_views(WRITES, {"a": SOUND, "b": replace(SOUND, **damage)})
        self.assertIn(problem, "\n".join(found))

    def test_a_sound_cluster_passes(self) -> None:
        self.assertEqual(list(check_views(WRITES, {"a": SOUND, "b": SOUND})), [])

    def test_lost_records(self) -> None:
        self.assert_found("on b: child k is absent", children=[])
        self.assert_found("on b: sandbox box is absent", sandboxes=[])
        self.assert_found("on b: threshold t is absent", thresholds=[])

    def test_children_that_do_not_run_exactly_once(self) -> None:
        self.assert_found("child k has 0 processes", processes=[FIRST, SECOND])
        self.assert_found("child k has 2 processes", processes=[OF_CHILD, OF_CHILD])
        self.assert_found("is listed as a.1", processes=[{**OF_CHILD, "pid": "b.9"}])
        self.assert_found("k is no child, but runs", children=[])

    def test_sandboxes_that_do_not_run_exactly_once(self) -> None:
        self.assert_found("has 1 counters instead of 2", processes=[OF_CHILD, FIRST])
        self.assert_found("a-1.counter.0 runs 2 times", processes=[OF_CHILD, FIRST, FIRST])
        self.assert_found("box is degraded", sandboxes=[{**BOX, "state": "degraded"}])
        self.assert_found("a-1 is no sandbox", sandboxes=[])

    def test_copies_that_differ(self) -> None:
        self.assert_found("lists differ: child k is missing on b", children=[])
        self.assert_found("backups differ: child k is missing on b", records=[])
        self.assert_found("child k has several values", records=[{**RECORD, "value": {}}])

    def test_findings_that_stay(self) -> None:
        self.assert_found("no_leader stays", findings=[{"code": "no_leader", "summary": "none"}])


class Alarms(unittest.TestCase):
    def test_only_a_critical_finding_about_the_node_counts(self) -> None:
        alarm = {"code": "store_failing", "level": "critical", "nodes": ["a"]}
        self.assertEqual(list(check_alarm("a", [alarm])), [])
        self.assertTrue(list(check_alarm("a", [])))
        for other in ({"level": "warning"}, {"nodes": ["b"]}, {"code": "memory_short"}):
            self.assertTrue(list(check_alarm("a", [{**alarm, **other}])), other)


class Kept(unittest.TestCase):
    def test_records_may_only_gain_members(self) -> None:
        grown = {**RECORD, "value": {"class": "strict", "new": 1}}
        changed = {**RECORD, "value": {"class": "eventual"}}
        self.assertEqual(list(check_kept([RECORD], [grown])), [])
        self.assertEqual(list(check_kept([RECORD], [])), ["child k is lost"])
        self.assertEqual(list(check_kept([RECORD], [changed])), ["child k has changed: class"])
