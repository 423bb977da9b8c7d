"""Resident memory of a master and its replica after mixed writes, beside peers that have loaded their dump."""
import math
import random
import statistics
import time
from collections.abc import Callable, Iterator, Sequence

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.waiting import require

from . import footprint, probes, traffic
from .large import USED
from .plan import Plan
from .pool import Pool
from .results import RESIDENT, Results
from .usage import resident_mib

CASES = ["churn/mixed-writes"]
KEYS = 300_000
BATCH = 50_000
PACED_BATCH_SECONDS = 0.5  # short enough that the servers are never idle
PACED_SECONDS, WATCHED_SECONDS = 120, 60


def method(plan: Plan) -> str:
    pace = f"over {plan.churn_minutes:g} minutes" if plan.churn_minutes else "of an hour, at full speed except for its last two minutes,"
    return (f"The {plan.scaled(plan.writes):,} writes {pace} add, overwrite, trim, remove and expire data in {plan.key_count(KEYS):,} keys"
            " of six types. Every tenth key gets five times the writes, and every third has long values. A peer only loads the final"
            " dump. All servers must then have the same DEBUG DIGEST.")


def writes(draw: Callable[[], float], keys: int, count: int) -> Iterator[bytes]:
    """Yields inline commands, which Python builds fastest."""
    letters = bytes(97 + int(26 * draw()) for _ in range(16_384))
    each = max(1, keys // 6)
    for _ in range(count):
        kind = int(6 * draw())
        number = int(each * draw())
        if draw() < 0.3:
            number -= number % 10
        key = b"%c:%d" % (b"vhlszx"[kind], number)
        bound = 60 if number % 10 else 300
        member = int(bound * draw())
        longest = (50 if number % 3 else 200) * (1 if kind else 30)
        at = int(8000 * draw())
        value = letters[at:at + 4 + int(longest * draw())]
        choice = draw()
        if choice < 0.002:
            yield b"DEL %b\r\n" % key
        elif choice < 0.004:
            yield b"EXPIRE %b %d\r\n" % (key, 2 if member % 2 else 100_000)
        elif kind == 0:
            yield b"SET %b %b\r\n" % (key, value) if choice > 0.2 else b"APPEND %b %b\r\n" % (key, value[:20])
        elif kind == 1:
            yield b"HSET %b f%d %b\r\n" % (key, member, value) if choice > 0.2 else b"HDEL %b f%d\r\n" % (key, member)
        elif kind == 2 and choice > 0.2:
            yield b"LPUSH %b %b\r\n" % (key, value)
        elif kind == 2:
            yield b"RPOP %b\r\n" % key if choice > 0.1 else b"LTRIM %b 0 %d\r\n" % (key, bound)
        elif kind == 3:
            yield b"%b %b %b%d\r\n" % (b"SADD" if choice > 0.2 else b"SREM", key, b"member:" if number % 3 else b"", member)
        elif kind == 4:
            yield b"ZADD %b %d member:%d\r\n" % (key, at, member) if choice > 0.2 else b"ZREM %b member:%d\r\n" % (key, member)
        else:
            yield b"XADD %b MAXLEN ~ %d * field %b\r\n" % (key, bound, value)


def write_all(master: Node, replica: Node, seed: int, plan: Plan, results: Results) -> None:
    def write(count: int) -> dict[Node, float]:
        traffic.feed(master, writes(draw, plan.key_count(KEYS), count))
        return {server: resident_mib(server) for server in (master, replica)}

    draw, seconds = random.Random(seed).random, plan.churn_minutes * 60
    batches = math.ceil((seconds or PACED_SECONDS) * plan.scale / PACED_BATCH_SECONDS)
    batch = math.ceil(plan.writes * PACED_BATCH_SECONDS / (seconds or 3600))
    unpaced = plan.scaled(plan.writes) - batches * batch
    samples = [write(min(BATCH, unpaced - done)) for done in range(0, unpaced, BATCH)]
    began = time.monotonic()
    for number in range(batches):
        time.sleep(max(0, began + number * PACED_BATCH_SECONDS - time.monotonic()))
        samples.append(write(batch))
    for server in (master, replica):
        sizes = [sample[server] for sample in samples]
        last = sizes[-min(batches, int(WATCHED_SECONDS / PACED_BATCH_SECONDS)):]
        results.add(CASES[0], "During the writes", server.name,
                    {"peak MiB": max(sizes), "last minute, median MiB": statistics.median(last), "last minute, peak MiB": max(last)})


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    ours, *peers = pool.programs
    for seed in range(plan.restart_rounds):
        with Deployment() as deployment:
            master, replica = [deployment.server(program, warm_up=plan.warm_up) for program in (ours, ours.variant("replica"))]
            replica.warmed_up().replicate(master.warmed_up())
            write_all(master, replica, seed, plan, results)
            replica.catch_up(master)
            time.sleep(max(3, 2 * footprint.SETTLE_SECONDS * plan.scale))  # the short TTLs expire too
            resident = {server: resident_mib(server) for server in (master, replica)}
            master.call("SAVE")
            for peer in peers:
                server = deployment.server(peer, f'dir "{master.data}"').ready("DBSIZE")
                resident[server] = resident_mib(server)
            for server, mib in resident.items():
                results.add(CASES[0], "At rest", server.name, {RESIDENT: mib, USED: probes.used_mib(server)})
            require(len({server.call("DEBUG", "DIGEST") for server in resident}) == 1, f"the servers have different data (seed {seed})")
