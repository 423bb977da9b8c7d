"""The sizes of a run, and the selection of its cases."""
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TypeVar

T = TypeVar("T")
ROUNDS_MAX = 11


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
    detailed: bool = False  # adds metrics that are not published, and variants of Vedette as baselines
    # Settings of single sections; catalog.py describes them.
    keys: int = 0
    requests: int = 0
    warm_up_rounds: int | None = None
    least_ratios: Mapping[int, float] = field(default_factory=dict)  # of Vedette's rate to each peer's, by pipeline depth
    value_sizes: Sequence[int] = (3,)
    io_threads: int = 0
    idle_connections: int = 0
    dimensions: int = 384
    search_module: str = "/usr/lib/redis/modules/redisearch.so"
    command_size: int = 10_000
    command_filter: Sequence[str] = ("",)
    all_rows: bool = False
    top: int = 40
    writes: int = 18_000_000
    churn_minutes: float = 0
    machine_mib: Sequence[int] = (256, 512, 2048)
    down_after_ms: int = 1000
    hazelcast: bool = False
    min_replicas: bool = False
    verbose: bool = False
    keep: bool = False
    shards: int = 3
    node_timeout_ms: int = 2000
    migration_rate: int = 5000
    reshard_vedette: bool = False
    slots: int = 500
    keys_per_slot: int = 50
    host_counts: Sequence[int] = (3, 30)
    groups: int = 10
    views: Sequence[str] = ("blank", "history", "overview", "charts", "charts/day", "info")
    class_filter: str = ""
    jdks: Sequence[str] = ()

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
        length = f"up to {self.requests:,} requests" if self.requests else f"{self.seconds:g} s"
        return f"{self.rounds} alternating rounds of {length}"

    def scaled(self, count: float, least: int = 1000) -> int:
        return max(least, int(count * self.scale))

    def key_count(self, default: float) -> int:
        return self.keys or self.scaled(default)


QUICK = Plan("quick", restart_rounds=1, snapshot_keys=1_000_000)
SUMMARY = Plan("summary")


def matches(term: str, case: str) -> bool:
    """True if the parts of the term occur in the case in the same order: `replicas/p1` matches `workloads/replicas/p1`."""
    parts = iter(case.split("/"))
    return all(part in parts for part in term.lower().split("/"))


def select(cases: Sequence[str], terms: Sequence[str]) -> list[str]:
    """Returns the cases that match any term, in their original order. Raises ValueError if a term matches no case."""
    for term in terms:
        if not any(matches(term, case) for case in cases):
            raise ValueError(f"no case matches '{term}'; --list prints the cases, and `bench/run quick --all --list` prints more")
    return [case for case in cases if any(matches(term, case) for term in terms)]


def turns(contenders: Iterable[T], rounds: int, needs_more: Callable[[], bool] = lambda: False) -> Iterator[T]:
    """Yields every contender once per round. Each round starts with the next contender, so that none is always first."""
    order = list(contenders)
    for done in range(max(rounds, ROUNDS_MAX)):
        if done >= rounds and not needs_more():
            return
        yield from order
        order = order[1:] + order[:1]
