"""Reads every-command.txt, which has a call of every command and describes its own syntax, and sends its rows."""
import contextlib
import functools
import re
import shlex
from collections.abc import Collection, Iterator
from typing import NamedTuple

from fixture.node import Node
from fixture.resp import encode
from fixture.waiting import require

from .programs import HOME

TABLE = HOME / "runtime/training/src/main/resources/dev/vedette/training/jit/every-command.txt"
PREFIXES = ("each", "beside", "payload", "waits", "refused", "ends", "long")


class Call:
    def __init__(self, text: str) -> None:
        self.prefixes: set[str] = set()
        while text.partition(": ")[0] in PREFIXES:
            prefix, _, text = text.partition(": ")
            self.prefixes.add(prefix)
        self.text = text
        self.arguments = [argument.replace("\\n", "\n") for argument in shlex.split(text)]  # as redis-cli does within quotes

    def name(self, known: Collection[str]) -> str:
        """Returns the command's name in COMMAND LIST."""
        subcommand = "|".join(self.arguments[:2]).lower()
        return subcommand if subcommand in known else self.arguments[0].lower()

    def expanded(self, size: int, port: int) -> Iterator[str]:
        values = {"{n}": size, "{half}": size // 2, "{port}": port, "{password}": "any", "{bytes}": "x" * (100 * size),
                  "{word}": "ab" * max(1, size // 200)}
        texts = self.arguments
        for placeholder, value in values.items():
            texts = [text.replace(placeholder, str(value)) for text in texts]
        arguments = iter(texts)
        for argument in arguments:
            if argument == "(":
                repeated = list(iter(lambda: next(arguments), ")"))
                yield from (part.replace("{i}", str(index)) for index in range(size) for part in repeated)
            else:
                yield argument


@functools.lru_cache(maxsize=16)
def requests(call: Call, size: int, port: int, payload: bytes) -> bytes:
    """Encodes a call. Large ones take long, and are sent repeatedly."""
    arguments = [payload if argument == "{payload}" else argument.encode() for argument in call.expanded(size, port)]
    if "each" in call.prefixes:
        return b"".join(encode(*(argument.replace(b"{i}", b"%d" % index) for argument in arguments)) for index in range(size))
    return encode(*arguments)


class Row(NamedTuple):
    group: str
    calls: list[Call]  # the last is under test, and the others prepare it

    @property
    def text(self) -> str:
        return "; ".join(call.text for call in self.calls)


def rows(known: Collection[str], sentinel: bool = False) -> list[Row]:
    """Returns the rows for a server or a sentinel with these commands. EveryCommandTest checks that none is missing."""
    found, group = [], ""
    for line in TABLE.read_text(encoding="utf-8").splitlines():
        if re.fullmatch(r"\[.*\]", line):
            group = line[1:-1]
        elif line and not line.startswith("#"):
            texts = line.split(" ; ")
            if sentinel == (group == "sentinel"):
                found.append(Row(group, list(map(Call, texts))))
            elif sentinel and all(Call(text).name(known) in known for text in texts):
                found.append(Row(group, [Call("refused: " + text) for text in texts]))  # it rejects some of a server's arguments
    return found


def title(text: str) -> str:
    return text.replace("|", "\\|")[:100]


class Client(contextlib.ExitStack):
    """Sends the calls of one row. `other` is the second server that some of them need."""

    def __init__(self, server: Node, other: Node, size: int) -> None:
        super().__init__()
        self.server, self.other, self.size = server, other, size
        self.socket = self.main_socket = self.enter_context(server.connect()).socket
        self.payload = b""
        self.sent = 0
        self.in_transaction = False

    def prepare(self, call: Call) -> bytes:
        """Selects the call's connection, and returns the bytes to send on it. A numbered PING marks the end of the replies."""
        self.socket = self.enter_context(self.server.connect()).socket if "beside" in call.prefixes else self.main_socket
        self.sent += 1
        mark = b"" if call.prefixes & {"waits", "ends"} else encode("PING", f"mark-{self.sent}")
        return requests(call, self.size, self.other.port, self.payload) + mark

    def receive(self, call: Call) -> None:
        """Reads the call's replies without parsing them."""
        if "waits" in call.prefixes:
            return
        command = call.arguments[0]
        if command in ("MULTI", "EXEC", "DISCARD"):
            self.in_transaction = command == "MULTI"
        ending, missing = b"\nmark-%d\r\n" % self.sent, 1
        if self.in_transaction and self.socket is self.main_socket:  # the PING is queued too
            ending = b"QUEUED\r\n"
            missing += 0 if command == "MULTI" else self.size if "each" in call.prefixes else 1
        replies = bytearray()
        while missing > 0 and (received := self.socket.recv(1 << 20)):
            missing -= (replies[1 - len(ending):] + received).count(ending)
            replies += received
        require(missing <= 0 or "ends" in call.prefixes, f"{self.server} closed the connection after {call.text}")
        require(replies[:1] != b"-" or "refused" in call.prefixes, f"{self.server} replied {bytes(replies[:200])!r} to {call.text}")
        if "payload" in call.prefixes:
            header, _, rest = bytes(replies).partition(b"\r\n")
            self.payload = rest[:int(header[1:])]
