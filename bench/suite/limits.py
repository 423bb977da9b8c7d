"""Servers on small machines whose memory fills up: which clients are served, what is refused, and what remains."""
import contextlib
import itertools
import math
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.resp import Argument, ErrorReply, encode
from fixture.waiting import Unmet, until

from . import probes
from .plan import Plan
from .pool import Pool
from .programs import Program
from .results import Metrics, Results
from .usage import MIB, anonymous_mib

SAMPLE_SECONDS = 0.01
PING_TIMEOUT_SECONDS, CASE_SECONDS_MAX, SETTLE_SECONDS = 2, 25, 3
SHORT_BYTES, LONG_BYTES = 1000, 100_000


def method(plan: Plan) -> str:
    return ("A machine is simulated: `-XX:MaxRAM` sets its size for the JVM, and a process whose anonymous memory exceeds it is killed,"
            " as by the OOM killer. A peer's forked child is not counted. Another client sends 100 PINGs per second. 1 is yes, and 0 no.")


def succeeds(action: Callable[[], object]) -> bool:
    try:
        action()
        return True
    except (OSError, ErrorReply, Unmet):
        return False


class Machine(Deployment):
    timeout_s = CASE_SECONDS_MAX

    def __init__(self, program: Program, mib: int, plan: Plan) -> None:
        super().__init__()
        self.program = replace(program, launcher=("env", f"VEDETTE_JAVA_OPTS=-XX:MaxRAM={mib}m", program.path))
        self.mib = mib
        self.plan = plan

    def start(self) -> None:
        self.node = self.server(self.program).ready()

    def enforce_limit(self, node: Node) -> float:
        used = anonymous_mib(node)
        if used > self.mib:
            node.process.kill()
        return used

    def write(self, value_bytes: int, share: float) -> Metrics:
        """Sets keys until their values total this share of the memory, or a write fails."""
        value, batch, written = b"x" * value_bytes, 200_000 // value_bytes, 0
        deadline, refused = time.monotonic() + CASE_SECONDS_MAX, False
        with contextlib.suppress(OSError), self.node.connect() as connection:
            while written * value_bytes < share * self.mib * MIB and time.monotonic() < deadline and not refused:
                replies = connection.pipeline([("SET", f"key:{written + index}", value) for index in range(batch)])
                written += replies.count("OK")
                refused = replies.count("OK") < batch
        return {"accepted MiB": written * value_bytes / MIB, "refused a write": refused}

    def unread_replies(self, count: int) -> Metrics:
        def request(times: int, *command: Argument) -> int:
            """Sends what fits into each client's socket buffer. Returns the number of closed connections."""
            closed = 0
            for client in clients:
                try:
                    client.send(encode(*command) * times)
                except OSError as error:
                    closed += not isinstance(error, BlockingIOError)
            return closed

        self.node.call("SET", "long", "x" * LONG_BYTES)
        with contextlib.ExitStack() as stack:
            clients = [stack.enter_context(self.node.connect()).socket for _ in range(count)]
            for client in clients:
                client.setblocking(False)
            request(20_000, "GET", "long")
            time.sleep(self.plan.seconds)
            closed = request(1, "PING")
        return {"clients closed": closed}

    def under_overwrites(self, action: Callable[[], object]) -> Metrics:
        metrics = self.write(SHORT_BYTES, 0.25)
        with probes.repeating(lambda: self.write(SHORT_BYTES, 0.25), SAMPLE_SECONDS):
            return metrics | {"completed": succeeds(action)}

    def full_sync(self) -> Metrics:
        def synchronize() -> None:
            replica.call("REPLICAOF", self.node.address, self.node.port)
            until("the full sync", lambda: replica.follows(self.node), CASE_SECONDS_MAX)

        replica = self.server(self.program).ready()
        with probes.repeating(lambda: self.enforce_limit(replica), SAMPLE_SECONDS) as sizes:
            metrics = self.under_overwrites(synchronize)
        return metrics | {"the replica's peak MiB": max(sizes), "the replica is running": replica.process.poll() is None}

    def snapshot(self) -> Metrics:
        return self.under_overwrites(lambda: probes.persist(self.node, "BGSAVE"))

    def pings(self) -> Iterator[float]:
        """Yields the seconds of one PING after the other, or infinity for one that failed."""
        while True:
            with contextlib.suppress(OSError, ErrorReply), self.node.connect(PING_TIMEOUT_SECONDS) as connection:
                while True:
                    yield probes.timed(lambda: connection.call("PING"))
            yield math.inf

    def run(self, fill: Callable[["Machine"], Metrics]) -> Metrics:
        with probes.repeating(lambda: self.enforce_limit(self.node), SAMPLE_SECONDS) as sizes:
            pings = self.pings()
            with probes.repeating(lambda: next(pings), SAMPLE_SECONDS) as waits:
                metrics = fill(self)
            time.sleep(SETTLE_SECONDS * self.plan.scale)
        answered = [wait for wait in waits if wait < math.inf]
        return metrics | {"PINGs answered, %": 100 * len(answered) / len(waits),
                          "longest answered PING, ms": 1000 * max(answered, default=math.inf),
                          "peak MiB": max(sizes),
                          "killed": max(sizes) > self.mib,
                          "serves reads afterwards": succeeds(lambda: self.node.call("DBSIZE")),
                          "accepts writes afterwards": succeeds(lambda: self.node.call("SET", "after", 1))}


CASES: dict[str, tuple[str, Callable[[Machine], Metrics]]] = {
    "limits/data-short": ("values of 1 KB", lambda machine: machine.write(SHORT_BYTES, 1.25)),
    "limits/data-long": ("values of 100 KB", lambda machine: machine.write(LONG_BYTES, 1.25)),
    "limits/one-client": ("a client that does not read 2 GB of replies", lambda machine: machine.unread_replies(1)),
    "limits/hundred-clients": ("100 clients that do not read", lambda machine: machine.unread_replies(100)),
    "limits/synchronization": ("a full sync at 25 % full, under overwrites", Machine.full_sync),
    "limits/snapshot": ("a snapshot at 25 % full, under overwrites", Machine.snapshot),
}


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    for mib, case, program in itertools.product(plan.machine_mib, cases, list(pool.programs) * plan.single_rounds):
        title, fill = CASES[case]
        with Machine(program, mib, plan) as machine:
            results.add(f"{case}/{mib}", f"{mib} MiB, {title}", program.name, machine.run(fill))
