"""A client of the HTTP API of one node."""

import http.client
import json
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

from checker.history import NOT_SENT

# Longer than the time limit of most operations, so that the node's own answer is seen.
TIMEOUT_S = 12
PAGE_ROWS = 1000


class Unanswered(Exception):
    """A read got no answer, or an incomplete one."""


@dataclass(frozen=True)
class Answer:
    """The status, which is 0 if there was no answer, and the JSON body."""

    status: int
    body: Any

    @property
    def is_ok(self) -> bool:
        return 200 <= self.status < 300

    @property
    def code(self) -> str | None:
        return None if self.is_ok else self.body.get("code")


@dataclass(frozen=True)
class Api:
    name: str
    host: str
    port: int
    token: str

    def ask(self, method: str, path: str, body: object = None) -> Answer:
        """Sends a request on a new connection: if that cannot be opened, nothing was sent."""
        connection = http.client.HTTPConnection(self.host, self.port, timeout=TIMEOUT_S)
        try:
            connection.connect()
        except OSError:
            return Answer(0, {"code": NOT_SENT})
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        try:
            text = None if body is None else json.dumps(body).encode()
            connection.request(method, f"/api/v1/{path}", text, headers)
            response = connection.getresponse()
            return Answer(response.status, json.loads(response.read() or "{}"))
        except (OSError, ValueError, http.client.HTTPException):
            return Answer(0, {"code": "no_answer"})
        finally:
            connection.close()

    def read(self, path: str) -> Any:
        """Returns the body of a complete answer. Raises `Unanswered` otherwise."""
        answer = self.ask("GET", path)
        if not answer.is_ok:
            raise Unanswered(f"{self.name} answers {path} with {answer.status} {answer.code}")
        if isinstance(answer.body, dict) and answer.body.get("failures"):
            raise Unanswered(f"{self.name} answers {path} in part: {answer.body['failures']}")
        return answer.body

    def rows(self, path: str) -> list[Any]:
        """Returns the rows of all pages of a list."""
        first = f"{path}{'&' if '?' in path else '?'}limit={PAGE_ROWS}"
        rows: list[Any] = []
        cursor = ""
        while True:
            body = self.read(first + cursor)
            page = body.get("data", body)
            rows += page["items"]
            if not page.get("next_cursor"):
                return rows
            cursor = f"&cursor={quote(page['next_cursor'])}"

    def verdict(self) -> str | None:
        answer = self.ask("GET", "cluster/status")
        return answer.body["quorum"]["verdict"] if answer.is_ok else None
