"""The sizes of a run, and the selection of its cases."""
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import TypeVar

T = TypeVar("T")


@dataclass(frozen=True)
class Plan:
    name: str
    rounds: int
    restart_rounds: int  # of the cases that start new processes for each round
    request_share: float  # of a case's full number of requests
    snapshot_keys: int
    latency_seconds: float
    scale: float = 1
    warm_up: bool = True
    round_seconds: float = 5
    dataset_gib: float = 3
    cache_gib: float = 1  # maxmemory in the eviction section
    eviction_minutes: float = 20
    eviction_on_peers: bool = False

    @property
    def seconds(self) -> float:
        """The length of one round."""
        return max(0.1, self.round_seconds * self.scale)

    def scaled(self, count: float, least: int = 1000) -> int:
        return max(least, int(count * self.scale))

    def requests(self, full: int, pipeline: int) -> int:
        """Returns the requests of one round: at least enough to fill the pipelines of 50 clients twice."""
        return self.scaled(full * self.request_share, 100 * pipeline + 500)


QUICK = Plan("quick", rounds=3, restart_rounds=1, request_share=0.2, snapshot_keys=1_000_000, latency_seconds=2)
SUMMARY = Plan("summary", rounds=5, restart_rounds=3, request_share=0.4, snapshot_keys=4_000_000, latency_seconds=3)


def matches(term: str, case: str) -> bool:
    """True if the parts of the term occur in the case in the same order: `replicas/p1` matches `workloads/replicas/p1`."""
    parts = iter(case.split("/"))
    return all(part in parts for part in term.lower().split("/"))


def select(cases: Sequence[str], terms: Sequence[str]) -> list[str]:
    """Returns the cases that match any term, in their original order. Raises ValueError if a term matches no case."""
    for term in terms:
        if not any(matches(term, case) for case in cases):
            raise ValueError(f"no case matches '{term}'; --all --list prints the cases")
    return [case for case in cases if any(matches(term, case) for term in terms)]


def turns(contenders: Iterable[T], rounds: int) -> Iterator[T]:
    """Yields every contender once per round. Each round starts with the next contender, so that none is always first."""
    order = list(contenders)
    for _ in range(rounds):
        yield from order
        order = order[1:] + order[:1]
