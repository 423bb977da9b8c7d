"""Bounded waits."""
import time
from collections.abc import Callable
from typing import TypeVar

from .resp import ErrorReply

T = TypeVar("T")
LIMIT_S = 120
POLL_S = 0.1


class Unmet(Exception):
    """The deployment is not in the expected state."""


def require(condition: object, problem: str) -> None:
    if not condition:
        raise Unmet(problem)


def eventually(goal: str, probe: Callable[[], T], limit_s: float = LIMIT_S) -> T:
    """Calls `probe` until it returns without Unmet, an I/O error or an error reply. Raises Unmet after the limit."""
    deadline = time.monotonic() + limit_s
    while True:
        try:
            return probe()
        except (Unmet, OSError, ErrorReply) as problem:
            if time.monotonic() > deadline:
                raise Unmet(f"timed out after {limit_s} s waiting for {goal}: {problem}") from problem
        time.sleep(POLL_S)
