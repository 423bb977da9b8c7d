"""A minimal RESP2 client. Client libraries retry and reconnect, which would hide the outcome of an operation."""
import socket
import struct
from collections.abc import Sequence
from typing import Any

Command = Sequence[str | int]


class ErrorReply(Exception):
    """An error reply. `Connection.call` raises it, and `Connection.pipeline` returns it."""


class Connection:
    def __init__(self, address: str, port: int, timeout_s: float, connect_timeout_s: float = 0.5) -> None:
        self.socket = socket.create_connection((address, port), timeout=connect_timeout_s)
        self.socket.settimeout(timeout_s)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        # Reset on close, so that the kernel does not keep retransmitting an abandoned request.
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        self.input = self.socket.makefile("rb")

    def __enter__(self) -> "Connection":
        return self

    def __exit__(self, *failure: object) -> None:
        self.close()

    def close(self) -> None:
        self.input.close()
        self.socket.close()

    def call(self, *command: str | int) -> Any:
        reply = self.pipeline([command])[0]
        if isinstance(reply, ErrorReply):
            raise reply
        return reply

    def pipeline(self, commands: Sequence[Command]) -> list[Any]:
        self.send(commands)
        return [self.read() for _ in commands]

    def send(self, commands: Sequence[Command]) -> None:
        self.socket.sendall("".join(f"*{len(command)}\r\n" + "".join(f"${len(str(part))}\r\n{part}\r\n" for part in command)
                                    for command in commands).encode("latin-1"))

    def read(self) -> Any:
        line = self.input.readline().decode("latin-1")
        if not line.endswith("\r\n"):
            raise ConnectionError("connection closed")
        kind, rest = line[0], line[1:-2]
        if kind == "-":
            return ErrorReply(rest)
        if kind == "+":
            return rest
        number = int(rest)
        if kind == ":":
            return number
        if number < 0:
            return None
        if kind == "*":
            return [self.read() for _ in range(number)]
        bulk = self.input.read(number + 2)
        if len(bulk) < number + 2:
            raise ConnectionError("connection closed during a reply")
        return bulk[:-2].decode("latin-1")


def info_fields(text: str) -> dict[str, str]:
    return dict(line.split(":", 1) for line in text.splitlines() if ":" in line)


def pairs(reply: list[Any]) -> dict[str, Any]:
    """Converts a flat array of names and values."""
    return dict(zip(reply[::2], reply[1::2]))
