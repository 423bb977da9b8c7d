"""A cluster client that sends requests at a fixed rate and verifies every reply."""
import gc
import multiprocessing.connection
import random
import time
from dataclasses import dataclass, field
from typing import Any

from fixture.cluster import SLOTS, slot_of
from fixture.resp import Command, Connection, ErrorReply
from fixture.waiting import LIMIT_S

VALUE_BYTES = 100
TICK_SECONDS = 0.001


@dataclass
class Result:
    pause_millis: float = 0
    requests: int = 0
    errors: list[str] = field(default_factory=list)
    wrong_keys: int = 0


def key_of(number: int) -> str:
    return f"key:{number:012d}"


def value_of(number: int, version: int) -> str:
    return f"{number}:{version}:".ljust(VALUE_BYTES, "x")


class Client:
    """A cluster client that follows MOVED and ASK, and retries nothing else."""

    def __init__(self, port: int) -> None:
        self.owners = [port] * SLOTS
        self.connections: dict[int, Connection] = {}

    def to(self, port: int) -> Connection:
        if port not in self.connections:
            self.connections[port] = Connection("127.0.0.1", port, LIMIT_S, 10)
        return self.connections[port]

    def run(self, commands: list[Command]) -> list[Any]:
        """Pipelines commands on distinct keys, and returns their replies."""
        ports = [self.owners[slot_of(str(command[1]))] for command in commands]
        for port in set(ports):
            self.to(port).send([command for command, owner in zip(commands, ports) if owner == port])
        replies = [self.to(port).read() for port in ports]
        return [self.follow(command, reply) for command, reply in zip(commands, replies)]

    def follow(self, command: Command, reply: Any) -> Any:
        for _ in range(16):
            if not isinstance(reply, ErrorReply) or not str(reply).startswith(("MOVED ", "ASK ")):
                break
            kind, slot, address = str(reply).split()
            port = int(address.rsplit(":", 1)[1])
            if kind == "MOVED":
                self.owners[int(slot)] = port
            reply = self.to(port).pipeline([command] if kind == "MOVED" else [["ASKING"], command])[-1]
        return reply


def load(port: int, keys: int, rate: int, warm_up_seconds: float, pipe: multiprocessing.connection.Connection) -> None:
    """Sends GET and SET in equal parts until notified, and then verifies all keys. A pause is the time of one pipeline."""
    gc.disable()
    client, result, draw = Client(port), Result(), random.Random(1)
    versions: dict[int, int] = {}
    began = time.monotonic()
    while not pipe.poll():
        now = time.monotonic()
        numbers = draw.sample(range(keys), min(int((now - began) * rate) - result.requests, 100, keys))
        commands: list[Command] = []
        for index, number in enumerate(numbers):
            if (result.requests + index) % 2:
                versions[number] = versions.get(number, 0) + 1
                commands.append(["SET", key_of(number), value_of(number, versions[number])])
            else:
                commands.append(["GET", key_of(number)])
        for number, command, reply in zip(numbers, commands, client.run(commands)):
            if reply != ("OK" if command[0] == "SET" else value_of(number, versions.get(number, 0))):
                result.errors.append(f"{command[:2]}: {reply}")
        result.requests += len(numbers)
        if now - began > warm_up_seconds:
            result.pause_millis = max(result.pause_millis, (time.monotonic() - now) * 1000)
        time.sleep(TICK_SECONDS)
    for first in range(0, keys, 1000):
        numbers = list(range(first, min(keys, first + 1000)))
        replies = client.run([["GET", key_of(number)] for number in numbers])
        result.wrong_keys += sum(reply != value_of(number, versions.get(number, 0)) for number, reply in zip(numbers, replies))
    pipe.send(result)
