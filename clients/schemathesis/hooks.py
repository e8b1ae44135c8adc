"""Rules about Arsenal for Schemathesis that a schema cannot express.

No check is disabled. This file and operations.py contain all changed requests and accepted answers, each with its reason.
"""

import collections
import itertools
import os
import random
import re
import urllib.parse

import requests
import schemathesis
from operations import DEPENDENT_PARAMETERS, DISRUPTIVE, FURTHER_STATUSES, GRAMMARS

# A sandbox with the maximum counts has 50 000 processes. Many of them, never deleted, would test the
# machine instead of the interface. So a sandbox has few processes of each kind, and the oldest
# sandboxes, children and processes are deleted. Counts above the maximum are sent unchanged; Arsenal's
# own tests check the limits themselves.
COUNT_MAX = 3
CREATED_MAX = 10

SANDBOXES = "/api/v1/cluster/sandboxes"
# The field of an answer that names what was created, by the path that creates it.
NAMING_FIELDS = {SANDBOXES: "id", "/api/v1/supervisor/children": "name", "/api/v1/processes": "pid"}

# Values whose format is in the document, but whose validity depends on the cluster: a cursor from an
# answer, an existing blueprint with its arguments, a node that is up, an existing version.
OF_MEANING = {("query", "cursor"), ("query", "version"), ("body", "children"), ("body", "nodes")}

# A deadline below this may pass before the nodes have answered.
SHORT_DEADLINE_MS = 5000
# A stream is read until it has been silent for this long.
SILENCE_SECONDS = 0.05

# Cursors from answers, by operation.
cursors = {}
# The names of what was created, by path, the oldest first.
created = collections.defaultdict(collections.deque)
draw = random.Random(7)
key_numbers = itertools.count()


# Formats of OpenAPI's registry that Schemathesis does not support. Without these limits, it treats
# numbers outside the range of the type as valid.
LARGEST = {"uint": 2**64 - 1, "uint64": 2**64 - 1, "uint32": 2**32 - 1, "uint16": 2**16 - 1}


@schemathesis.hook
def before_load_schema(context, raw_schema):
    for path in raw_schema["paths"].values():
        for operation in path.values():
            name, responses = operation["operationId"], operation["responses"]
            # Without `default`, an undocumented status is a failure.
            default = responses.pop("default")
            responses.update({status: default for status in FURTHER_STATUSES.get(name, [])})
            operation["x-disruptive"] = name in DISRUPTIVE
            if operation.get("x-arsenal-stream"):
                describe_events(responses["200"]["content"]["text/event-stream"])
    # Otherwise nearly all requests would have the smallest deadline, and end before the operation has begun.
    raw_schema["components"]["parameters"]["Arsenal-Deadline-Ms"]["schema"]["examples"] = [30_000]
    # Schemathesis fails on `prefixItems` in an answer. Both items of this pair are alike.
    pair = raw_schema["components"]["schemas"]["Trouble"]["properties"]["cut_between"]
    pair["items"] = pair.pop("prefixItems")[0]
    bound_formats(raw_schema)


def describe_events(stream):
    """The document has the schema of an event's `data`. Schemathesis expects that of a whole event."""
    stream["schema"] = {
        "type": "object",
        "if": {"required": ["event"], "properties": {"event": {"enum": ["end", "failure", "problem"]}}},
        "else": {"properties": {"data": {"contentMediaType": "application/json", "contentSchema": stream["schema"]}}},
    }


def bound_formats(value):
    if isinstance(value, dict):
        # For the sake of generators, the document calls an unsigned number `int64` with a minimum.
        if value.get("format") == "int64" and value.get("minimum", -1) >= 0:
            value["format"] = "uint64"
        largest = LARGEST.get(value.get("format")) if value.get("type") in ("integer", ["integer", "null"]) else None
        if largest is not None:
            value.setdefault("maximum", largest)
        for inner in value.values():
            bound_formats(inner)
    elif isinstance(value, list):
        for inner in value:
            bound_formats(inner)


@schemathesis.hook
def before_call(context, case, kwargs):
    # Schemathesis takes an absent body for an invalid one once it has been assigned.
    if isinstance(case.body, (dict, list, float)):
        case.body = with_plain_numbers(case.body)
    limit_counts(case.body)
    # This cluster has no simulated cluster. Requests for one get a 409, which the document describes
    # only once, at the header.
    mode = (case.headers or {}).get("Arsenal-Mode")
    if isinstance(mode, str) and mode.startswith("simulated"):
        case.headers["Arsenal-Mode"] = "cluster"
    # A repeated key is refused before the operation sees the request.
    key = (case.headers or {}).get("Idempotency-Key")
    if is_positive(case) and key:
        case.headers["Idempotency-Key"] = f"{next(key_numbers)}-{key}"[:255]
    # Node `a` receives the requests, and needs `b` for a majority.
    if name_of(case) == "node.drain" and case.path_parameters["node"] in ("a", "b"):
        case.path_parameters["node"] = "c"
    if case.operation.definition.raw.get("x-arsenal-stream"):
        kwargs["hooks"] = {"response": stop_at_silence}
    known = cursors.get(case.operation.label)
    if is_positive(case) and case.query and "cursor" in case.query and draw.random() < 0.7:
        if known:
            case.query["cursor"] = draw.choice(known)
        else:
            del case.query["cursor"]


def stop_at_silence(response, **kwargs):
    """A stream has no end. The time limit of the request still holds for its head."""
    if response.headers.get("Content-Type", "").startswith("text/event-stream"):
        response.raw.connection.sock.settimeout(SILENCE_SECONDS)


@schemathesis.hook
def after_call(context, case, response):
    if response.status_code == 200 and name_of(case) == "cluster.set_mode":
        # Later requests are meant for the real cluster.
        ask("POST", "/api/v1/cluster/mode", {"mode": "cluster"})
    if response.status_code in (200, 201) and name_of(case) in ("simulation.create", "simulation.set_speed"):
        # A fast simulation would keep a core busy for the rest of the test.
        ask("POST", "/api/v1/simulation/clock/speed", {"speed": 1})
    if response.status_code == 200 and "cursor" in str(case.operation.definition.raw):
        answer = response.json()
        page = answer.get("data", answer) if isinstance(answer, dict) else {}
        cursor = page.get("next_cursor") if isinstance(page, dict) else None
        # A cursor remembers the nodes that missed a deadline, and a later page of only those is a 503.
        if cursor and not has_short_deadline(case):
            cursors.setdefault(case.operation.label, []).append(cursor)
    if response.status_code == 201 and case.path in NAMING_FIELDS:
        names = created[case.path]
        names.append(response.json()[NAMING_FIELDS[case.path]])
        if len(names) > CREATED_MAX:
            # It may already be deleted.
            ask("DELETE", f"{case.path}/{names.popleft()}")


def ask(method, path, body=None):
    headers = {"Authorization": f"Bearer {os.environ['ARSENAL_TOKEN']}"}
    return requests.request(method, os.environ["ARSENAL_URL"] + path, json=body, headers=headers, timeout=40)


@schemathesis.hook
def filter_failure(context, failure, case, response):
    """Ignores failures that are documented behaviour, which a schema cannot express."""
    kind, status = type(failure).__name__, response.status_code
    if status == 431:
        # Any request may be too long to reach its operation. The limit is 16 KiB for the URL and the headers.
        head = response.request.url + "".join(f"{name}: {value}\r\n" for name, value in response.request.headers.items())
        return len(head) < 16_000
    if kind == "ResponseTimeExceeded":
        # Some operations wait for the cluster, for as long as the document says.
        return response.elapsed * 1000 > case.operation.definition.raw["x-arsenal-timeout-ms"]
    if kind in ("ServerError", "RejectedPositiveData") and status in (503, 504):
        # The client itself has set this short deadline, broken the cluster, or started too many runs.
        return not (has_short_deadline(case) or name_of(case) in DISRUPTIVE or has_too_many_runs(case, response))
    if kind == "RejectedPositiveData" and status == 422:
        violations = response.json().get("violations", [])
        if any(one["message"].startswith("is not a field of this ") for one in violations):
            # No body has undocumented fields; Schemathesis adds some after links. The arguments of a
            # blueprint have the shape that the blueprint defines, not the document.
            return False
        if not violations:
            return not response.json()["detail"].startswith(GRAMMARS)
        return not all(is_beyond_schema(case, one) for one in violations)
    if kind == "AcceptedNegativeData" and "in header - object with unexpected properties" in failure.message:
        # Unknown headers are not an error in HTTP.
        return False
    if kind == "AcceptedNegativeData" and is_about_empty_list(failure, response):
        # In a query, `name=` is the empty list. Schemathesis means a list with one empty item.
        return False
    if kind == "AcceptedNegativeData" and name_of(case) == "experiment.run" and status == 202:
        # The run itself checks the experiment, so that it can report all mistakes at once.
        run = ask("GET", f"/api/v1/operations/runs/{response.json()['id']}?wait_ms=30000").json()
        return run.get("error", {}).get("code") != "invalid_input"
    if kind == "AcceptedNegativeData" and name_of(case) == "profile.import" and is_about_kind_of_frame(failure):
        # A later release may have more kinds of frames.
        return False
    return True


def is_positive(case):
    return case.meta is not None and case.meta.generation.mode.is_positive


def name_of(case):
    return case.operation.definition.raw["operationId"]


def has_short_deadline(case):
    deadline = str((case.headers or {}).get("Arsenal-Deadline-Ms"))
    # A list with a window takes that long, as the document says. Only the rest of the deadline is for the answer.
    window = str((case.query or {}).get("window_ms"))
    waiting_ms = int(window) if window.isdecimal() else 0
    return deadline.isdecimal() and int(deadline) - waiting_ms < SHORT_DEADLINE_MS


def has_too_many_runs(case, response):
    """The runs of a long operation outlast their requests, and their number is limited."""
    is_long = case.operation.definition.raw.get("x-arsenal-long")
    return is_long and response.json()["code"] == "overloaded"


def is_about_empty_list(failure, response):
    query = urllib.parse.urlsplit(response.request.url).query
    parameters = urllib.parse.parse_qs(query, keep_blank_values=True)
    return any(values == [""] and f"/properties/{name}/items" in failure.message for name, values in parameters.items())


def is_about_kind_of_frame(failure):
    """Schemathesis has one wording for its systematic requests, and another for its random ones."""
    return re.search(r"kind: Invalid enum|violates `enum` at /properties/frames/\S*/kind/", failure.message) is not None


def is_beyond_schema(case, violation):
    return (
        (violation["in"], violation["name"]) in OF_MEANING
        or violation["name"] in DEPENDENT_PARAMETERS.get(name_of(case), ())
        or violation["message"].startswith(GRAMMARS)
    )


def with_plain_numbers(value):
    """Converts `3.0` to `3`: both are integers in JSON Schema, but serde, like most typed languages, reads only `3`."""
    if isinstance(value, float) and value.is_integer():
        return int(value)
    if isinstance(value, dict):
        return {key: with_plain_numbers(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [with_plain_numbers(inner) for inner in value]
    return value


def limit_counts(body):
    children = body.get("children") if isinstance(body, dict) else None
    for child in children if isinstance(children, list) else []:
        count = child.get("count") if isinstance(child, dict) else None
        if isinstance(count, int) and COUNT_MAX < count <= 10_000:
            child["count"] = COUNT_MAX
