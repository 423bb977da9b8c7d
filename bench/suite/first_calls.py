"""The event loop's CPU time for the first call of every command and feature."""
import random
import time
from collections.abc import Iterator, Sequence

from fixture.deployment import Deployment
from fixture.node import Node

from . import calls, programs, usage
from .plan import Plan
from .pool import Pool
from .results import Results, Row

CASES = ["first-calls"]
SIZE = 3
COLD, WARM, SENTINEL = "After the start", "After the warm-up", "Sentinel"
LIMITS_MS = {COLD: 50, WARM: 10, SENTINEL: 50}
DEFERRED_SECONDS, BLOCKED_SECONDS = 0.002, 0.05  # the work that follows a call counts too


def method(plan: Plan) -> str:
    return (f"Each of {plan.rounds} new processes runs all rows of every-command.txt, in another order. The {plan.top} slowest calls are"
            f" shown. The run fails if one exceeds {LIMITS_MS[COLD]} ms after the start, or {LIMITS_MS[WARM]} ms after the warm-up.")


def first_times(node: Node, other: Node, sentinel: bool, seed: int) -> dict[str, float]:
    """Returns the milliseconds of each call, by its text."""
    millis: dict[str, float] = {}
    rows = [row for row in calls.rows(node.call("COMMAND", "LIST"), sentinel) if "long" not in row.calls[-1].prefixes]
    random.Random(seed).shuffle(rows)
    thread = usage.command_thread(node)
    for row in rows:
        with calls.Client(node, other, SIZE) as client:
            for call in row.calls:
                requests, before = client.prepare(call), usage.thread_seconds(thread)
                client.socket.sendall(requests)
                client.receive(call)
                time.sleep(BLOCKED_SECONDS if "waits" in call.prefixes else DEFERRED_SECONDS)
                millis.setdefault(call.text, 1000 * (usage.thread_seconds(thread) - before))
        if not sentinel:
            node.call("FLUSHALL")
            if "FUNCTION" in row.text:
                node.call("FUNCTION", "FLUSH")
    return millis


def share_of_limit(row: Row) -> float:
    return max(max(row.values(phase)) / LIMITS_MS[phase] for phase in row.samples)


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    ours, redis = pool.programs[0], programs.peers([], ["redis-server"])[0]
    for seed in range(plan.rounds):
        for phase in (COLD, WARM, SENTINEL) if plan.warm_up else (COLD, SENTINEL):
            with Deployment() as deployment:
                other = deployment.server(redis).ready()
                if phase == SENTINEL:
                    node = deployment.sentinel(ours, f"sentinel monitor first {other.address} {other.port} 1")
                else:
                    node = deployment.server(ours, warm_up=phase == WARM)
                node = node.warmed_up() if phase == WARM else node.ready()
                for text, millis in first_times(node, other, phase == SENTINEL, seed).items():
                    results.add(f"first-calls/{text}", calls.title(text), phase, {"CPU, ms": millis})
    results.rows = sorted(results.rows, key=share_of_limit, reverse=True)[:plan.top]


def problems(results: Results) -> Iterator[str]:
    return (f"a slow first call: {row.title}" for row in results.section("first-calls") if share_of_limit(row) > 1)
