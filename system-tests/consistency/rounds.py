"""Runs one round: load, fault, recovery, final reads and the check."""
import time
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

from fixture.replicated import Replicated
from fixture.waiting import eventually, require

from .cases import Case, Round, is_sharded_group
from .checker import Anomaly, Kind, Values, check
from .forwarded import ForwardedWorkload
from .history import Operation, Outcome, tokens
from .sharded import ShardedWorkload
from .workload import Workload


@dataclass
class Totals:
    rounds: int = 0
    incomplete: int = 0
    writes: int = 0
    reads: int = 0
    anomalies: Counter[Kind] = field(default_factory=Counter)

    def add(self, history: list[Operation], anomalies: list[Anomaly]) -> None:
        acknowledged = [operation for operation in history if operation.outcome is Outcome.OK]
        self.rounds += 1
        self.writes += sum(len(operation.appends) for operation in acknowledged)
        self.reads += sum(len(operation.steps) - len(operation.appends) for operation in acknowledged)
        self.anomalies.update(anomaly.kind for anomaly in anomalies)

    @property
    def counts(self) -> tuple[int, int, int]:
        """Lost writes, stale reads and other anomalies."""
        lost, stale = self.anomalies[Kind.LOST_WRITE], self.anomalies[Kind.STALE_READ]
        return lost, stale, self.anomalies.total() - lost - stale


def run_round(deployment: Replicated, case: Case, name: str, number: int, rate: float,
              pause_s: float, least_s: float) -> tuple[list[Operation], list[Anomaly]]:
    """Raises Unmet if the fault has no effect, writes do not resume, or the replicas do not converge."""
    clients = ShardedWorkload if is_sharded_group(deployment.layout) else ForwardedWorkload if deployment.layout.nodes else Workload
    workload = clients(deployment, f"{name}{number}", rate, case.local_writes)
    try:
        workload.await_progress()
        case.inject(Round(deployment, workload, number, pause_s))
        deployment.await_healthy()
        workload.await_progress()
        time.sleep(max(0.0, least_s - workload.now()))
    finally:
        workload.stop()
        write_history(deployment.root / f"{name}{number}.history", workload.history)
    keys = sorted({step.key for operation in workload.history for step in operation.steps})
    final = eventually("all copies to converge", lambda: final_values(deployment, keys))
    return workload.history, check(workload.history, final)


def final_values(deployment: Replicated, keys: list[str]) -> Values:
    """Reads the keys from every server of their shard. All must have the same values."""
    final: dict[str, tuple[str, ...]] = {}
    for tag in deployment.tags:
        own = [key for key in keys if key.startswith(f"{{{tag}}}")]
        copies = {}
        for node in deployment.members(tag):
            with node.connect() as connection:
                if deployment.layout.shards:
                    connection.call("READONLY")
                copies[node] = connection.call("MGET", *own)
        master = deployment.master(tag)
        for node, values in copies.items():
            require(values == copies[master], f"{node} differs from {master}")
        final.update(zip(own, map(tokens, copies[master])))
    return final


def write_history(path: Path, history: list[Operation]) -> None:
    path.write_text("".join(f"{operation}\n" for operation in sorted(history, key=lambda operation: operation.start)))
