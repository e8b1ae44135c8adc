"""Shows that each check of the history can fail, and that it allows what the API allows."""

import unittest

from checker.history import (
    Call,
    Request,
    Value,
    Write,
    allowed_values,
    check_count,
    check_succession,
    check_values,
    longest_pause,
)

KEY = ("sandbox", "box")
OK, REFUSED, UNCERTAIN = (200, None), (503, "minority_partition"), (504, "distributed_timeout")
Answer = tuple[int, str | None]


def request(sent: float, answer: Answer = OK, took: float = 0.5) -> Request:
    return Request("test", "a", sent, sent + took, *answer)


def write(sent: float, value: Value, answer: Answer = OK, took: float = 0.5) -> Write:
    return Write(KEY, value, request(sent, answer, took))


class Values(unittest.TestCase):
    def assert_only(self, writes: list[Write], allowed: set[Value]) -> None:
        self.assertEqual(allowed_values(writes), allowed)
        for value in (None, 1, 2, 3):
            problems = list(check_values(writes, {} if value is None else {KEY: value}))
            self.assertEqual(len(problems), 0 if value in allowed else 1, value)

    def test_nothing_appears_by_itself(self) -> None:
        self.assert_only([], {None})

    def test_the_last_acknowledged_write_stays(self) -> None:
        self.assert_only([write(0, 1), write(1, 2)], {2})

    def test_overlapping_writes_have_either_order(self) -> None:
        self.assert_only([write(0, 1), write(1, 2, took=5), write(2, 3)], {2, 3})

    def test_a_refused_write_has_no_effect(self) -> None:
        self.assert_only([write(0, 1, REFUSED)], {None})
        self.assert_only([write(0, 1), write(1, None, REFUSED)], {1})

    def test_an_uncertain_write_may_take_effect_late(self) -> None:
        self.assert_only([write(0, 1, UNCERTAIN)], {None, 1})
        self.assert_only([write(0, 1, UNCERTAIN), write(1, 2)], {1, 2})
        self.assert_only([write(0, 1), write(1, None, UNCERTAIN)], {None, 1})

    def test_what_was_deleted_never_returns(self) -> None:
        self.assert_only([write(0, 1), write(1, 2, UNCERTAIN), write(2, None)], {None})


class Counts(unittest.TestCase):
    def test_lost_doubled_and_refused_additions_are_found(self) -> None:
        additions = [request(0), request(1), request(2, UNCERTAIN), request(3, REFUSED)]
        passing = [n for n in (None, 0, 1, 2, 3, 4) if not list(check_count("c", additions, n))]
        self.assertEqual(passing, [2, 3])


class Succession(unittest.TestCase):
    def test_an_answer_after_that_of_the_successor_is_found(self) -> None:
        calls = [Call("s", pid, request(at)) for at, pid in enumerate(["a.1", "b.1", "a.1"])]
        self.assertEqual(list(check_succession(calls[:2])), [])
        self.assertEqual(len(list(check_succession(calls))), 1)

    def test_an_answer_may_arrive_late(self) -> None:
        old = [Call("s", "a.1", request(0)), Call("s", "a.1", request(1, took=9))]
        new = [Call("s", "b.1", request(2)), Call("s", "b.1", request(3))]
        self.assertEqual(list(check_succession(old + new)), [])

    def test_different_children_run_side_by_side(self) -> None:
        calls = [Call(child, f"a.{child}", request(at)) for at, child in enumerate("stst")]
        self.assertEqual(list(check_succession(calls)), [])


class Pauses(unittest.TestCase):
    def test_only_an_acknowledgement_ends_a_pause(self) -> None:
        requests = [request(0.5), request(2, REFUSED), request(4.5)]
        self.assertEqual(longest_pause(requests, 0, 6), 4)
        self.assertEqual(longest_pause(requests, 0, 12), 7)
