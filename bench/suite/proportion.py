"""Finds the commands whose time grows faster with their input than in a peer, or that delay other clients."""
import time
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.waiting import require, until

from . import calls, probes, usage
from .plan import Plan
from .pool import Pool
from .results import Results

CASES = ["proportion"]
FACTOR = 10
OVERHEAD_SECONDS = 0.0002  # below this, the time is that of reading a request and replying
NOTABLE_SECONDS = 0.001
GROWTH_MAX = SLOWDOWN_MAX = 2
LINEAR_GROWTH = 25  # exceeds FACTOR in any server, because more data causes more cache misses
PING_RATIO_MAX, PING_SECONDS_MAX = 10, 0.01
TRIES = 3  # an outlier is measured again, because the machine may have caused it
ROW_SECONDS_MAX, PEER_SECONDS_MAX = 3, 0.4
OUTLIER = "is an outlier"


def method(plan: Plan) -> str:
    return (f"Each row of every-command.txt runs at n = {plan.command_size:,} and at {FACTOR}n. The least of {plan.rounds} rounds counts:"
            " the command thread's CPU time, and the wait of another client's PING. A row is an outlier, and fails the run, if it grows"
            " more than twice as much as in a peer and then takes more than twice as long, or if only Vedette delays the PING. A command"
            " that a peer lacks, or needs seconds for, is compared with linear growth.")


class Scaling(NamedTuple):
    small_seconds: float
    large_seconds: float
    ping_seconds: float  # at the larger size

    @property
    def growth(self) -> float:
        return max(self.large_seconds, OVERHEAD_SECONDS) / max(self.small_seconds, OVERHEAD_SECONDS)

    def exceeds(self, peer: "Scaling | None") -> bool:
        growth = peer.growth if peer else LINEAR_GROWTH
        allowed = growth if growth < GROWTH_MAX else max(growth, FACTOR)
        notable = max(NOTABLE_SECONDS, SLOWDOWN_MAX * peer.large_seconds if peer else 0)
        if self.large_seconds > notable and self.growth > GROWTH_MAX * allowed:
            return True
        return self.ping_seconds > max(PING_SECONDS_MAX, PING_RATIO_MAX * (peer.ping_seconds if peer else self.large_seconds))


class Subject:
    def __init__(self, server: Node, other: Node, plan: Plan) -> None:
        self.server, self.other, self.plan = server, other, plan
        self.known = set(server.call("COMMAND", "LIST"))
        self.reads = set(server.call("COMMAND", "LIST", "FILTERBY", "ACLCAT", "read"))
        self.thread = usage.command_thread(server)

    def set_up(self, row: calls.Row, client: calls.Client) -> None:
        """Removes what the previous row has left, and runs all calls but the last."""
        self.server.call("FLUSHALL")
        self.server.call("FUNCTION", "FLUSH")
        if users := set(self.server.call("ACL", "USERS")) - {"default"}:
            self.server.call("ACL", "DELUSER", *users)
        until("the end of a snapshot", lambda: self.server.info("persistence")["rdb_bgsave_in_progress"] == "0", poll_s=0.01)
        for call in row.calls[:-1]:
            requests = client.prepare(call)
            client.socket.sendall(requests)
            client.receive(call)
            if "waits" in call.prefixes:
                until("a blocked client", lambda: self.server.info("clients")["blocked_clients"] != "0", poll_s=0.001)

    def time_call(self, call: calls.Call, client: calls.Client) -> tuple[float, float]:
        """Returns the command thread's seconds, and those of a simultaneous PING."""
        with self.server.connect() as pinger:
            pinger.call("PING")
            requests, before = client.prepare(call), usage.thread_seconds(self.thread)
            client.socket.sendall(requests)
            wait = probes.timed(lambda: pinger.pipeline([["PING"]]))
            client.receive(call)
            earlier = 0.0
            while (now := usage.thread_seconds(self.thread)) - earlier > OVERHEAD_SECONDS and "waits" in call.prefixes:
                earlier = now  # no reply marks the end, so the thread must become idle
                time.sleep(0.005)
        return now - before, wait

    def least_times(self, row: calls.Row, size: int, rounds: int) -> tuple[float, float]:
        last, deadline = row.calls[-1], time.monotonic() + ROW_SECONDS_MAX
        is_repeatable = last.name(self.known) in self.reads and not last.prefixes
        samples: list[tuple[float, float]] = []
        while len(samples) < rounds and time.monotonic() < deadline:
            with calls.Client(self.server, self.other, size) as client:
                self.set_up(row, client)
                samples += [self.time_call(last, client) for _ in range(rounds if is_repeatable else 1)]
        return min(seconds for seconds, _ in samples), min(wait for _, wait in samples)

    def scaling(self, row: calls.Row) -> Scaling:
        small_seconds, _ = self.least_times(row, self.plan.command_size, self.plan.rounds)
        return Scaling(small_seconds, *self.least_times(row, FACTOR * self.plan.command_size, self.plan.rounds))

    def can_run(self, row: calls.Row, names: set[str]) -> bool:
        return (all(call.name(names) in self.known for call in row.calls)
                and probes.timed(lambda: self.least_times(row, self.plan.command_size, 1)) < PEER_SECONDS_MAX)


def measure_row(row: calls.Row, ours: Subject, peers: Sequence[Subject], results: Results) -> None:
    for _ in range(TRIES):
        found = {ours: ours.scaling(row)}
        if not ours.plan.all_rows and not found[ours].exceeds(Scaling(0, 0, 0)):
            return
        found |= {peer: peer.scaling(row) for peer in peers if peer.can_run(row, ours.known)}
        is_outlier = any(found[ours].exceeds(found.get(peer)) for peer in peers)
        if not is_outlier:
            break
    if is_outlier or ours.plan.all_rows:
        for subject, scaling in found.items():
            metrics = {"at n, ms": 1000 * scaling.small_seconds, f"at {FACTOR}n, ms": 1000 * scaling.large_seconds,
                       "growth": scaling.growth, "PING, ms": 1000 * scaling.ping_seconds}
            if is_outlier and subject is ours:
                metrics[OUTLIER] = 1
            results.add(f"proportion/{row.text}", calls.title(row.text), subject.server.name, metrics)


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    require(len(pool.programs) > 1, "this needs a peer")
    with Deployment() as deployment:
        servers = [deployment.server(program, "client-output-buffer-limit pubsub 0 0 0", warm_up=plan.warm_up) for program in pool.programs]
        other = deployment.server(pool.programs[-1]).ready()
        ours, *peers = [Subject(server.warmed_up(), other, plan) for server in servers]
        for row in calls.rows(ours.known):
            if any(text in f"{row.group} {row.text}" for text in plan.command_filter):
                measure_row(row, ours, peers, results)


def problems(results: Results) -> Iterator[str]:
    return (f"out of proportion: {row.title}" for row in results.section("proportion") if row.metric == OUTLIER)
