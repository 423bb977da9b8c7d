"""The sizes of a run, and the selection of its cases."""
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import TypeVar

T = TypeVar("T")


@dataclass(frozen=True)
class Plan:
    name: str
    rounds: int = 3
    restart_rounds: int = 3  # of failovers and migrations, which start a new deployment for each round
    single_rounds: int = 1  # of resident memory, histories and the single client
    round_seconds: float = 5
    snapshot_keys: int = 4_000_000
    dataset_gib: float | None = None  # replaces the published size of each large dataset
    cache_gib: float = 1  # maxmemory in the eviction section
    eviction_minutes: float = 20
    eviction_on_peers: bool = False
    scale: float = 1
    warm_up: bool = True
    publishes: bool = False

    @property
    def seconds(self) -> float:
        """The length of one round."""
        return max(0.2, self.round_seconds * self.scale)

    @property
    def warm_up_seconds(self) -> float:
        """The length of one unmeasured round."""
        return min(1, self.seconds)

    @property
    def schedule(self) -> str:
        return f"{self.rounds} alternating rounds of {self.seconds:g} s"

    def scaled(self, count: float, least: int = 1000) -> int:
        return max(least, int(count * self.scale))


QUICK = Plan("quick", restart_rounds=1, snapshot_keys=1_000_000)
SUMMARY = Plan("summary")
SWEEP = Plan("sweep", round_seconds=0.05)


def matches(term: str, case: str) -> bool:
    """True if the parts of the term occur in the case in the same order: `replicas/p1` matches `workloads/replicas/p1`."""
    parts = iter(case.split("/"))
    return all(part in parts for part in term.lower().split("/"))


def select(cases: Sequence[str], terms: Sequence[str]) -> list[str]:
    """Returns the cases that match any term, in their original order. Raises ValueError if a term matches no case."""
    for term in terms:
        if not any(matches(term, case) for case in cases):
            raise ValueError(f"no case matches '{term}'; `bench/run quick --all --list` and `bench/run sweep --list` print the cases")
    return [case for case in cases if any(matches(term, case) for term in terms)]


def turns(contenders: Iterable[T], rounds: int) -> Iterator[T]:
    """Yields every contender once per round. Each round starts with the next contender, so that none is always first."""
    order = list(contenders)
    for _ in range(rounds):
        yield from order
        order = order[1:] + order[:1]
