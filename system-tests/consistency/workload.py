"""Rate-limited clients that record every operation."""
import contextlib
import itertools
import random
import threading
import time
from collections.abc import Iterator, Sequence
from typing import Any

from fixture.network import CLIENT_HOST
from fixture.replicated import Replicated
from fixture.resp import Command, Connection, ErrorReply
from fixture.waiting import Unmet, eventually, require, until

from .history import Append, Operation, Outcome, Read, Step, token, tokens

KEYS_IN_USE = 3  # Few keys, so that operations conflict.
APPENDS_PER_KEY_SET = 200  # Keeps the values short.
ROAMING_CLIENTS = 4
ROAMING_TIMEOUT_S = 1.0
RETRY_S = 0.1
SCRIPT = """local replies = {}
for i, key in ipairs(KEYS) do
  if ARGV[i] == '' then replies[i] = redis.call('GET', key) else replies[i] = redis.call('APPEND', key, ARGV[i]) end
end
return replies"""


class Workload:
    """The clients of one round.

    Roaming clients find the master through the sentinels or CLUSTER SLOTS. Local clients run on each server's host and use
    only that server, whenever it is a master, so they stay with the old master in a partition. Like Sentinel's client libraries,
    all of them check ROLE once per connection.
    """

    def __init__(self, deployment: Replicated, prefix: str, rate: float, local_writes: bool) -> None:
        self.deployment = deployment
        self.prefix = prefix
        self.history: list[Operation] = []
        self.origin = time.monotonic()
        self.stopping = threading.Event()
        self.local_writes = local_writes
        self.reading_only = False
        self.numbers = itertools.count(1)
        self.newest_number = 0
        self.threads: list[threading.Thread] = []
        self.crashes: list[BaseException] = []
        self.period_s = (ROAMING_CLIENTS + 2 * self.active_hosts()) / rate
        for number in range(ROAMING_CLIENTS):
            self.start_client(f"roaming{number}", CLIENT_HOST, deployment.tags[number % len(deployment.tags)], True)
        self.start_local_clients()

    def start_local_clients(self) -> None:
        for tag in self.deployment.tags:
            for node in self.deployment.members(tag):
                self.start_client(f"local-{node.host}", node.host, tag, self.local_writes)
                self.start_client(f"reader-{node.host}", node.host, tag, False)

    def active_hosts(self) -> int:
        """Returns the number of hosts whose local clients have a master."""
        return len(self.deployment.tags)

    def now(self) -> float:
        return time.monotonic() - self.origin

    def start_client(self, name: str, source: str, tag: str, writes: bool) -> None:
        def run() -> None:
            try:
                self.run_client(name, source, tag, writes)
            except BaseException as crash:
                self.crashes.append(crash)

        self.threads.append(threading.Thread(target=run, name=name, daemon=True))
        self.threads[-1].start()

    def stop(self) -> None:
        self.stopping.set()
        for thread in self.threads:
            thread.join()
        if self.crashes:
            raise self.crashes[0]

    def run_client(self, name: str, source: str, tag: str, writes: bool) -> None:
        rng = random.Random()
        while not self.stopping.is_set():
            try:
                node = self.deployment.master(tag).host if source == CLIENT_HOST else source
                with self.connect_to_master(source, node, tag, ROAMING_TIMEOUT_S) as connection:
                    while not self.stopping.wait(rng.uniform(0, 2 * self.period_s)):
                        if self.perform(name, node, connection, *self.choose(rng, tag, writes)) is not Outcome.OK:
                            break
                        # Redis does not disconnect the clients of a master that it cannot reach, so clients poll, too.
                        if source == CLIENT_HOST and rng.random() < 0.02 and self.deployment.master(tag).host != node:
                            break
            except (OSError, ErrorReply, Unmet):
                pass
            self.stopping.wait(RETRY_S if source == CLIENT_HOST else 5 * RETRY_S)

    def connect_to_master(self, source: str, node: str, tag: str, timeout_s: float) -> Connection:
        connection = self.deployment.nodes[node].connect(timeout_s, source)
        with connection.closed_on_failure():
            require(connection.call("ROLE")[0] == "master", f"{node} is not a master")
        return connection

    def choose(self, rng: random.Random, tag: str, writes: bool) -> tuple[list[Step], str]:
        form = rng.choice(["", "", "", "MULTI", "EVAL"])
        key_set = self.newest_number // APPENDS_PER_KEY_SET
        keys = [f"{{{tag}}}{self.prefix}:{key_set}:{rng.randrange(KEYS_IN_USE)}" for _ in range(rng.randint(2, 4) if form else 1)]
        writes = writes and not self.reading_only
        return [self.new_append(key) if writes and rng.random() < 0.6 else Read(key) for key in keys], form

    def new_append(self, key: str) -> Append:
        number = self.newest_number = next(self.numbers)
        return Append(key, token(number))

    def perform(self, client: str, node: str, connection: Connection, steps: Sequence[Step], form: str) -> Outcome:
        return self.complete(client, node, connection, steps, form, self.invoke(connection, steps, form))

    def invoke(self, connection: Connection, steps: Sequence[Step], form: str) -> float:
        """Sends an operation and returns its start time. A failure to send shows when the reply is read."""
        start = self.now()
        try:
            connection.send(commands(steps, form))
        except OSError:
            pass
        return start

    def complete(self, client: str, node: str, connection: Connection, steps: Sequence[Step], form: str, start: float) -> Outcome:
        try:
            outcome, steps, error = interpret(steps, form, [connection.read() for _ in commands(steps, form)])
        except OSError as failure:
            outcome, error = Outcome.UNKNOWN, str(failure)
        self.history.append(Operation(client, node, start, self.now(), outcome, tuple(steps), form, error))
        return outcome

    @contextlib.contextmanager
    def without_roaming_writes(self) -> Iterator[None]:
        """During the block, the roaming clients only read, and none of their writes is in progress."""
        self.reading_only = True
        first = len(self.history)

        def has_read(client: str) -> bool:
            """The first new operation may have been chosen earlier."""
            return sum(each.client == client and each.outcome is Outcome.OK for each in self.history[first:]) >= 2

        try:
            until("the writes to end", lambda: all(has_read(each.name) for each in self.threads if each.name.startswith("roaming")))
            yield
        finally:
            self.reading_only = False

    def writes_since(self, since: float, tag: str) -> list[Operation]:
        """Returns the acknowledged writes of roaming clients that began after `since`."""
        return [each for each in list(self.history) if each.start > since and each.outcome is Outcome.OK and each.appends
                and each.client.startswith("roaming") and each.steps[0].key.startswith(f"{{{tag}}}")]

    def await_writes(self, tag: str, since: float, not_on: str = "", count: int = 20) -> Operation:
        """Waits for `count` acknowledged writes on nodes other than `not_on`, and returns the first."""
        def probe() -> Operation:
            writes = [each for each in self.writes_since(since, tag) if each.node != not_on]
            if len(writes) < count:
                raise Unmet(f"{len(writes)} of {count}; last operation: {self.history[-1] if self.history else None}")
            return writes[0]

        return eventually("writes" + (f" on a master other than {not_on}" if not_on else ""), probe)

    def await_progress(self) -> None:
        """Waits for new writes in every shard."""
        since = self.now()
        for tag in self.deployment.tags:
            self.await_writes(tag, since, count=40 // len(self.deployment.tags))


class IdleConnections:
    """Connections to a master that stay unused until another master has accepted writes, as in an application's pool."""

    def __init__(self, workload: Workload, tag: str, master: str) -> None:
        self.workload = workload
        self.tag = tag
        self.master = master
        self.connections = [workload.connect_to_master(master, master, tag, 2 * ROAMING_TIMEOUT_S) for _ in range(3)]
        self.pending: list[tuple[Connection, list[Step], str, float]] = []

    def send(self) -> None:
        """Sends two reads for the key that was written last, and a write if the round has local writes."""
        key = [each for each in self.workload.writes_since(0, self.tag) if each.node != self.master][-1].appends[0].key
        requests: list[tuple[list[Step], str]] = [([Read(key)], ""), ([Read(key)], "EVAL")]
        if self.workload.local_writes:
            requests.append(([self.workload.new_append(key)], ""))
        self.pending = [(connection, steps, form, self.workload.invoke(connection, steps, form))
                        for connection, (steps, form) in zip(self.connections, requests)]

    def __enter__(self) -> "IdleConnections":
        return self

    def __exit__(self, *failure: object) -> None:
        for request in self.pending:
            self.workload.complete("idle", self.master, *request)
        for connection in self.connections:
            connection.close()


def commands(steps: Sequence[Step], form: str) -> list[Command]:
    if form == "EVAL":
        arguments = [step.token if isinstance(step, Append) else "" for step in steps]
        return [["EVAL", SCRIPT, len(steps), *(step.key for step in steps), *arguments]]
    plain: list[Command] = [["APPEND", step.key, step.token] if isinstance(step, Append) else ["GET", step.key] for step in steps]
    return [["MULTI"], *plain, ["EXEC"]] if form == "MULTI" else plain


def interpret(steps: Sequence[Step], form: str, replies: list[Any]) -> tuple[Outcome, Sequence[Step], str]:
    """Returns the outcome, the steps with their results, and the error. An error reply promises that nothing was written."""
    if form == "MULTI" and isinstance(replies[0], ErrorReply):
        return Outcome.UNKNOWN, steps, str(replies[0])  # The commands were then not queued, but run one by one.
    if isinstance(replies[-1], ErrorReply):
        return Outcome.FAILED, steps, str(replies[-1])
    results = replies[-1] if form else replies
    errors = [str(result) for result in results if isinstance(result, ErrorReply)]
    if errors:
        return Outcome.UNKNOWN, steps, errors[0]
    return Outcome.OK, [Append(step.key, step.token, result) if isinstance(step, Append) else Read(step.key, tokens(result))
                        for step, result in zip(steps, results, strict=True)], ""
