"""Sentinel failovers after a crash and on command."""
import contextlib
import math
import re
import threading
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from fixture.group import MASTER_NAME, Group
from fixture.node import Node
from fixture.replicated import Layout
from fixture.resp import Connection
from fixture.waiting import Unmet, until
from fixture.writer import Writer

from . import probes
from .plan import Plan
from .pool import Pool
from .programs import Program
from .results import Metrics, Results

DOWN_AFTER_MS = Plan.down_after_ms
DEFAULT_FAILOVER_TIMEOUT_MS = 180_000
SETTLE_SECONDS, ASLEEP_SECONDS, LIMIT_SECONDS = 2, 3, 60
KILL, RESTART, STOP, SHUTDOWN = "failover/kill", "failover/restart", "failover/stop", "failover/shutdown"
PLANNED, ASLEEP = "failover/planned", "failover/asleep"
CASES = {KILL: "kill -9 of the master", RESTART: "Restart of the killed master without a dump", STOP: "kill -STOP of the master",
         SHUTDOWN: "SHUTDOWN of the master", PLANNED: "Planned failover", ASLEEP: "kill -9 after a pause of all sentinels"}
FIRST_WRITE = "kill to the first write on the new master, ms"
DETECTION = "until detection, ms"
SWITCH = "detection to +switch-master, ms"
LAST_SENTINEL = "first to last sentinel's +switch-master, ms"
REJOIN = "return to synchronized replica, ms"
GAP = "longest gap between writes, ms"
LOST = "acknowledged writes lost"


def method(plan: Plan) -> str:
    return ("A new master, two replicas and three sentinels for each round, with quorum 2 and"
            f" `down-after-milliseconds {plan.down_after_ms}`."
            " One client writes continuously. It subscribes to all sentinels, and changes servers on the first `+switch-master`."
            " Detection is the first `+sdown`. A planned failover is `SENTINEL FAILOVER`, with `COORDINATED` for Valkey; Redis has no such"
            " option. Vedette's servers run cold, with `warm-up no`, because their warm-ups would compete for the cores during the"
            f" failover. Rounds: {plan.restart_rounds}.")


class Event(NamedTuple):
    at: float
    sentinel: Node
    channel: str
    text: str


def time_of(condition: Callable[[], object]) -> float:
    """Returns the time at which the condition held, or infinity if it never did."""
    try:
        return until("a step of the failover", condition, LIMIT_SECONDS, 0.01)
    except Unmet:
        return math.inf


class Failover:
    """One failover of a group, as a writer and a subscriber of each sentinel observe it."""

    def __init__(self, group: Group) -> None:
        self.group = group
        self.old = group.master()
        self.events: list[Event] = []
        self.writer = Writer(self.locate, pause_s=0.0002, timeout_s=LIMIT_SECONDS,
                             is_replaced=lambda node: node is self.old and bool(self.times("+switch-master")))
        for sentinel in group.sentinels:
            connection = sentinel.connect(10 * LIMIT_SECONDS)
            connection.call("PSUBSCRIBE", "*")
            threading.Thread(target=self.listen, args=(sentinel, connection), daemon=True).start()

    def listen(self, sentinel: Node, connection: Connection) -> None:
        with connection, contextlib.suppress(OSError):
            while True:
                _, _, channel, text = connection.read()
                self.events.append(Event(time.monotonic(), sentinel, channel, text))

    def times(self, channel: str, prefix: str = "") -> list[float]:
        """Returns the time of each sentinel's first event of this kind, in ascending order."""
        first = {event.sentinel: event.at for event in self.events[::-1] if event.channel == channel and event.text.startswith(prefix)}
        return sorted(first.values())

    def locate(self) -> Node:
        """Returns a new master as soon as any sentinel names one."""
        return next(iter(self.group.named_masters() - {self.old}), self.old)

    def observe(self, fault: Callable[[], object]) -> Metrics:
        """Injects the fault under writes, and waits until the new master has served them for a second."""
        with self.writer as writer:
            writer.await_progress(500)
            self.events.clear()
            began = self.began = time.monotonic()
            fault()
            time_of(lambda: len(self.times("+switch-master")) == 3 and writer.acknowledged[-1].node is not self.old)
            time.sleep(1)
        first, _, last, *_ = self.times("+switch-master") + [math.inf] * 3
        detected = min(self.times("+sdown", "master"), default=began)
        resumed = min((write.at for write in writer.acknowledged if write.node is not self.old), default=math.inf)
        seconds = {FIRST_WRITE: resumed - began, DETECTION: detected - began, SWITCH: first - detected,
                   LAST_SENTINEL: last - first, GAP: writer.longest_gap_s(began, writer.stopped_at)}
        lost = len(writer.lost(self.locate())) if first < math.inf else math.inf
        return {**{metric: 1000 * value for metric, value in seconds.items()}, LOST: lost}

    def planned(self, detailed: bool) -> Metrics:
        def full_syncs() -> int:
            return sum(probes.statistic(server, "sync_full") for server in self.group.servers)

        valkey = re.match(r"Valkey server v=(\d+)", self.group.layout.program.version)
        options, before = ["COORDINATED"] if valkey and int(valkey[1]) >= 9 else [], full_syncs()
        found = self.observe(lambda: self.group.sentinels[0].call("SENTINEL", "FAILOVER", MASTER_NAME, *options))
        metrics = {GAP: found[GAP], LOST: found[LOST]}
        if detailed:
            linked = time_of(lambda: sum(server.follows(self.locate()) for server in self.group.servers) == 2)
            metrics |= {"command to +switch-master, ms": found[DETECTION] + found[SWITCH], LAST_SENTINEL: found[LAST_SENTINEL],
                        "command to all replicas linked, ms": 1000 * (linked - self.began), "full resyncs": full_syncs() - before}
        return metrics

    def shut_down(self) -> None:
        with contextlib.suppress(ConnectionError):
            self.old.call("SHUTDOWN")
        self.old.process.wait(LIMIT_SECONDS)

    def crash(self, case: str, detailed: bool) -> Metrics:
        old = self.old
        if case != RESTART:
            old.call("SAVE")
        if case == ASLEEP:
            with contextlib.ExitStack() as pauses:
                for sentinel in self.group.sentinels:
                    pauses.enter_context(sentinel.paused())
                time.sleep(ASLEEP_SECONDS)
        with contextlib.ExitStack() as pause:
            faults = {STOP: lambda: pause.enter_context(old.paused()), SHUTDOWN: self.shut_down}
            metrics = self.observe(faults.get(case, old.kill))
            del metrics[GAP]
            if self.locate() is not old and case != ASLEEP and (detailed or case != KILL):
                metrics |= self.rejoin(pause.close) if case == STOP else self.rejoin(old.start)
        return metrics

    def rejoin(self, bring_back: Callable[[], object]) -> Metrics:
        """The times include the start of the old master's process."""
        master = self.locate()
        time_of(lambda: any(server.follows(master) for server in self.group.servers if server is not self.old))
        before, began = probes.statistic(master, "sync_full"), time.monotonic()
        bring_back()
        return {"return to demotion, ms": 1000 * (time_of(lambda: self.old.info()["role"] == "slave") - began),
                REJOIN: 1000 * (time_of(lambda: self.old.follows(master)) - began),
                "full resyncs on return": probes.statistic(master, "sync_full") - before}


def start_all(stack: contextlib.ExitStack, programs: Sequence[Program], plan: Plan) -> list[Group]:
    """Starts the groups at the same time, because each mostly waits for its sentinels to find each other."""
    layouts = [Layout(program, hazelcast=plan.hazelcast and program.is_vedette, down_after_ms=plan.down_after_ms,
                      failover_timeout_ms=DEFAULT_FAILOVER_TIMEOUT_MS, directives=()) for program in programs]
    with ThreadPoolExecutor(len(layouts)) as threads:
        groups = list(threads.map(lambda layout: stack.enter_context(Group(layout)), layouts))
    time.sleep(SETTLE_SECONDS * plan.scale)
    return groups


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for case in list(cases) * plan.restart_rounds:
        with contextlib.ExitStack() as stack:
            # Vedette is first, so that its JVMs have exited before the peers are measured.
            for group in start_all(stack, pool.programs, plan):
                failover = Failover(group)
                metrics = failover.planned(plan.detailed) if case == PLANNED else failover.crash(case, plan.detailed)
                group.kill_all()
                results.add(case, CASES[case], group.layout.program.name, metrics)
                if plan.verbose:
                    print(*failover.events, sep="\n")
