"""The requests of a run, and the promises that follow from their answers."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import combinations, pairwise
from typing import Literal

Outcome = Literal["acknowledged", "refused", "uncertain"]
# The kind and the name of a record, such as ("child", "stock").
Key = tuple[str, str]
# 1 for a child, the size of a sandbox, the warning level of a threshold; None if there is none.
Value = int | None

# The code of a request for which no connection could be opened.
NOT_SENT = "not_sent"
# The codes of which docs/http-api.md says that the operation did not run.
NOT_RUN = frozenset(
    {
        NOT_SENT,
        "cluster_forming",
        "cluster_unstable",
        "invalid_input",
        "minority_partition",
        "node_required",
        "node_unavailable",
        "overloaded",
        "rate_limited",
        "split_brain",
    }
)


@dataclass(frozen=True)
class Request:
    """A request and its answer. Times are seconds on the clock of the harness."""

    operation: str
    node: str
    sent: float
    received: float
    status: int
    code: str | None = None

    @property
    def outcome(self) -> Outcome:
        if 200 <= self.status < 300:
            return "acknowledged"
        return "refused" if self.code in NOT_RUN else "uncertain"

    def __str__(self) -> str:
        answer = f"{self.status} {self.code}" if self.code else self.status
        return f"{self.operation} via {self.node} at {self.sent:.2f} s: {answer}"


@dataclass(frozen=True)
class Write:
    """A request to give a record a value. The name of a deleted record is never used again."""

    key: Key
    value: Value
    request: Request


@dataclass(frozen=True)
class Call:
    """A request that the process `pid` of the strict child `child` answered."""

    child: str
    pid: str
    request: Request


def allowed_values(writes: Iterable[Write]) -> set[Value]:
    """Returns the values that one record may have after these writes."""
    writes = list(writes)
    acknowledged = [write for write in writes if write.request.outcome == "acknowledged"]
    # A write without a clear answer may take effect at any later time.
    uncertain = {write.value for write in writes if write.request.outcome == "uncertain"}
    if not acknowledged:
        return uncertain | {None}
    if any(write.value is None for write in acknowledged):
        return {None}
    # Writes that overlap the last one may have been ordered after it.
    last_sent = max(write.request.sent for write in acknowledged)
    return uncertain | {w.value for w in acknowledged if w.request.received >= last_sent}


def check_values(writes: Iterable[Write], values: Mapping[Key, int]) -> Iterator[str]:
    """Checks that what was acknowledged is there, and nothing that was deleted or refused."""
    by_key: defaultdict[Key, list[Write]] = defaultdict(list)
    for write in writes:
        by_key[write.key].append(write)
    for key in sorted(by_key.keys() | values.keys()):
        allowed = allowed_values(by_key[key])
        if values.get(key) not in allowed:
            expected = " or ".join(sorted(_describe(key, value) for value in allowed))
            last = by_key[key][-1].request if by_key[key] else "never written"
            yield f"{' '.join(key)} is {_describe(key, values.get(key))}, not {expected} ({last})"


def check_count(child: str, additions: Iterable[Request], count: int | None) -> Iterator[str]:
    """Checks that a counter has each acknowledged addition of 1, once, and no refused one."""
    outcomes = Counter(addition.outcome for addition in additions)
    least, uncertain = outcomes["acknowledged"], outcomes["uncertain"]
    if count is None or not least <= count <= least + uncertain:
        found = "does not answer" if count is None else f"counts {count}"
        yield f"{child} {found} after {least} acknowledged and {uncertain} uncertain additions"


def check_succession(calls: Iterable[Call]) -> Iterator[str]:
    """Checks that no process of a strict child answered after its successor had answered."""
    # A process certainly ran from its first answer until the last call to it was sent.
    spans: dict[tuple[str, str], tuple[float, float]] = {}
    for call in calls:
        received, sent = call.request.received, call.request.sent
        first, last = spans.get((call.child, call.pid), (received, sent))
        spans[call.child, call.pid] = min(first, received), max(last, sent)
    for one, other in combinations(sorted(spans), 2):
        (one_first, one_last), (other_first, other_last) = spans[one], spans[other]
        if one[0] == other[0] and one_first < other_last and other_first < one_last:
            yield (
                f"strict child {one[0]} ran twice: {one[1]} from {one_first:.2f} to "
                f"{one_last:.2f} s, {other[1]} from {other_first:.2f} to {other_last:.2f} s"
            )


def longest_pause(requests: Iterable[Request], start: float, end: float) -> float:
    """Returns the longest time between `start` and `end` without an acknowledgement."""
    times = sorted(r.received for r in requests if r.outcome == "acknowledged")
    edges = [start, *(time for time in times if start < time < end), end]
    return max(later - earlier for earlier, later in pairwise(edges))


def _describe(key: Key, value: Value) -> str:
    if value is None:
        return "absent"
    return "present" if key[0] == "child" else str(value)
