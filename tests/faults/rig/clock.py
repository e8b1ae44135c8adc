"""The clock of a run, and waiting for states."""

import time
from collections.abc import Callable

_START = time.monotonic()


class Stuck(Exception):
    """The run cannot continue."""


def now() -> float:
    """Returns the seconds since the start of the run."""
    return time.monotonic() - _START


def wait_until(state: str, holds: Callable[[], object], limit: float, step: float = 0.2) -> None:
    """Waits until `holds` returns a true value. Raises `Stuck` after `limit` seconds."""
    end = now() + limit
    while not holds():
        if now() > end:
            raise Stuck(f"not true after {limit:.0f} s: {state}")
        time.sleep(step)
