"""The operations that clients performed, and their results.

Every value is a sequence of unique tokens of equal width. APPEND's reply therefore gives a token's position, and GET's reply
gives the order of all tokens in a key.
"""
import enum
import math
from dataclasses import dataclass

TOKEN_BYTES = 8


def token(number: int) -> str:
    return f"{number:0{TOKEN_BYTES - 1}d},"


def tokens(value: str | None) -> tuple[str, ...]:
    """Splits a stored value. A missing key has no tokens."""
    text = value or ""
    return tuple(text[start:start + TOKEN_BYTES] for start in range(0, len(text), TOKEN_BYTES))


class Outcome(enum.Enum):
    OK = "acknowledged"
    FAILED = "refused"
    UNKNOWN = "no reply"


@dataclass(frozen=True)
class Append:
    key: str
    token: str
    length: int | None = None  # The reply, in bytes, if the operation was acknowledged.

    def __str__(self) -> str:
        return f"APPEND {self.key} {self.token}" + ("" if self.length is None else f" -> {self.length}")


@dataclass(frozen=True)
class Read:
    key: str
    seen: tuple[str, ...] | None = None  # The reply, if the operation was acknowledged.

    def __str__(self) -> str:
        return f"GET {self.key}" + ("" if self.seen is None else f" -> {abbreviated(self.seen)}")


Step = Append | Read


@dataclass(frozen=True, eq=False)
class Operation:
    """One command, transaction or script. Times are seconds on a monotonic clock that all clients share."""

    client: str
    node: str
    start: float
    end: float
    outcome: Outcome
    steps: tuple[Step, ...]
    form: str = ""  # "MULTI" or "EVAL" if there are several steps.
    error: str = ""

    @property
    def deadline(self) -> float:
        """The latest time at which the operation can have taken effect."""
        return math.inf if self.outcome is Outcome.UNKNOWN else self.end

    @property
    def appends(self) -> list[Append]:
        return [step for step in self.steps if isinstance(step, Append)]

    def __str__(self) -> str:
        steps = "; ".join(map(str, self.steps))
        result = self.outcome.value + (f": {self.error}" if self.error else "")
        return f"{self.start:9.4f} to {self.end:9.4f} s  {self.client} on {self.node}: {f'{self.form} {steps}'.strip()}  ({result})"


def abbreviated(value: tuple[str, ...]) -> str:
    return f"{len(value)} tokens [{'...' if len(value) > 3 else ''}{''.join(value[-3:])}]"
