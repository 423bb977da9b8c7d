"""Load that runs in another process, so that it does not delay the client that measures latency."""
import contextlib
import itertools
import math
import multiprocessing
import random
import socket
import subprocess
import tempfile
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from fixture.node import Node
from fixture.resp import ErrorReply, encode
from fixture.waiting import require

RANDOM = "__rand_int__"
KEY = f"key:{RANDOM}"
WRITERS = 8
BATCH_BYTES = 256 * 1024
BATCH_REQUESTS = 256  # sendmsg takes at most 1,024 buffers
ARGUMENT_BYTES_MAX = 100_000  # Linux limits one argument to 128 KiB

# Returns whether the load is still running. Raises Unmet if it has failed.
Running = Callable[[], bool]
Buffers = Sequence[bytes | memoryview]


class Batch(NamedTuple):
    """One pipeline of encoded requests."""

    buffers: Buffers
    reply_lines: int


def feed(server: Node, requests: Iterable[bytes]) -> None:
    """Pipelines encoded requests in order, from this process. Fails after an error reply."""
    remaining = iter(requests)
    with server.connect() as connection:
        while batch := list(itertools.islice(remaining, 1000)):
            connection.socket.sendall(b"".join(batch))
            for _ in batch:
                if isinstance(reply := connection.read(), ErrorReply):
                    raise reply


def fill(server: Node, keys: int, value_bytes: int) -> None:
    """Sets every key that redis-benchmark draws from a range of this size."""
    send(server.port, numbered(("SET", KEY, "x" * value_bytes), keys))


@contextlib.contextmanager
def repeating(port: int, command: Sequence[str], clients: int, depth: int, keys: int,
              program: str = "redis-benchmark") -> Iterator[Running]:
    """Repeats a command until the block ends. Each RANDOM in it becomes a number below `keys`."""
    with tempfile.TemporaryFile() as last_argument, tempfile.TemporaryFile() as errors:
        if len(command[-1]) > ARGUMENT_BYTES_MAX:
            last_argument.write(command[-1].encode())
            last_argument.seek(0)
            command = ["-x", *command[:-1]]
        options = f"-h 127.0.0.1 -p {port} -c {clients} -P {depth} -r {keys} -n 2000000000 --csv".split()
        with subprocess.Popen([program, *options, *command], stdin=last_argument, stdout=subprocess.DEVNULL, stderr=errors) as process:
            def running() -> bool:
                if process.poll() is not None:
                    errors.seek(0)
                    require(False, f"{program} exited: {errors.read().decode(errors='replace').strip()}")
                return True

            try:
                yield running
                running()
            finally:
                process.kill()


def read_replies(connection: socket.socket, lines: int) -> None:
    """Reads status, integer and stream ID replies. An error reply ends the process."""
    replies = b"\n"
    while replies.count(b"\n") <= lines:
        received = connection.recv(65536)
        if not received:
            raise SystemExit("The server closed a writer's connection.")
        replies += received
        if b"\n-" in replies:
            raise SystemExit("A write failed: " + replies.partition(b"\n-")[2].partition(b"\r")[0].decode())


def send(port: int, batches: Iterable[Batch]) -> None:
    """Keeps one batch in flight on each of WRITERS connections."""
    pending = {socket.create_connection(("127.0.0.1", port)): 0 for _ in range(WRITERS)}
    for connection in pending:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    for connection, batch in zip(itertools.cycle(pending), batches):
        read_replies(connection, pending[connection])
        sent = connection.sendmsg(batch.buffers)
        if sent < sum(map(len, batch.buffers)):
            connection.sendall(b"".join(batch.buffers)[sent:])
        pending[connection] = batch.reply_lines
    for connection, lines in pending.items():
        read_replies(connection, lines)


@contextlib.contextmanager
def sending(port: int, batches: Iterable[Batch]) -> Iterator[Running]:
    """Sends the batches from a child process, until they or the block end. The caller must have no other threads."""
    process = multiprocessing.get_context("fork").Process(target=send, args=(port, batches))

    def running() -> bool:
        status = process.exitcode
        require(not status, "the writer failed")
        return status is None

    process.start()
    try:
        yield running
        running()
    finally:
        process.kill()
        process.join()


def numbered(command: Sequence[str], count: int) -> Iterator[Batch]:
    """Yields the command once for each number below `count`, in scattered order. The number replaces each RANDOM."""
    pieces = encode(*command).split(RANDOM.encode())
    step = next(step for step in itertools.count(int(count * 0.618)) if math.gcd(step, count) == 1)
    size = max(1, min(BATCH_REQUESTS, BATCH_BYTES // sum(map(len, pieces))))
    for first in range(0, count, size):
        requests = [(b"%012d" % (number * step % count)).join(pieces) for number in range(first, min(count, first + size))]
        yield Batch([b"".join(requests)], len(requests) * (2 if command[0] == "XADD" else 1))


class Sizes(NamedTuple):
    """A log-uniform distribution: each power of two in the range is equally likely."""

    least: int
    most: int

    @property
    def mean(self) -> float:
        return (self.most - self.least) / math.log(self.most / self.least)

    def draw(self, source: random.Random) -> int:
        return int(self.least * (self.most / self.least) ** source.random())


def strings(sizes: Sizes, keys: int, seed: int) -> Iterator[Batch]:
    """Yields SETs of incompressible values to random keys, without end."""
    source = random.Random(seed)
    noise = memoryview(source.randbytes(sizes.most))
    depth = max(1, min(BATCH_REQUESTS, round(BATCH_BYTES / sizes.mean)))
    while True:
        buffers: list[bytes | memoryview] = []
        for _ in range(depth):
            size = sizes.draw(source)
            buffers += (b"*3\r\n$3\r\nSET\r\n$16\r\nkey:%012d\r\n$%d\r\n" % (source.random() * keys, size), noise[:size], b"\r\n")
        yield Batch(buffers, depth)


def limited(batches: Iterable[Batch], total_bytes: float) -> Iterator[Batch]:
    """Yields batches until they total the given size."""
    for batch in batches:
        yield batch
        total_bytes -= sum(map(len, batch.buffers))
        if total_bytes <= 0:
            return
