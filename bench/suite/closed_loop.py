"""Clients that each wait for a reply before their next request, whatever the server's protocol."""
import selectors
import socket
import time
from collections.abc import Callable, Sequence
from typing import Protocol

from fixture.node import Node
from fixture.resp import encode
from fixture.waiting import LIMIT_S, require


class Client(Protocol):
    socket: socket.socket

    def set(self, key: bytes, value: bytes) -> None:
        """Sends a durable write."""

    def get(self, key: bytes, expected: bytes) -> None:
        """Sends a read."""

    def completes(self, received: bytes) -> bool:
        """Returns whether these bytes end the reply. Fails if the reply is wrong."""


class RespClient:
    """With `waits`, each SET is pipelined with a WAITAOF for the master and two replicas."""

    def __init__(self, server: Node, waits: bool) -> None:
        self.socket = server.connect().socket
        self.confirmation = encode("WAITAOF", 1, 2, 0) if waits else b""
        self.missing = b""

    def set(self, key: bytes, value: bytes) -> None:
        self.missing = b"+OK\r\n*2\r\n:1\r\n:2\r\n" if self.confirmation else b"+OK\r\n"
        self.socket.sendall(b"*3\r\n$3\r\nSET\r\n$%d\r\n%b\r\n$%d\r\n%b\r\n%b" % (len(key), key, len(value), value, self.confirmation))

    def get(self, key: bytes, expected: bytes) -> None:
        self.missing = b"$%d\r\n%b\r\n" % (len(expected), expected)
        self.socket.sendall(b"*2\r\n$3\r\nGET\r\n$%d\r\n%b\r\n" % (len(key), key))

    def completes(self, received: bytes) -> bool:
        if not self.missing.startswith(received):
            require(False, f"unexpected reply: {received!r}")
        self.missing = self.missing[len(received):]
        return not self.missing


def run(clients: Sequence[Client], send: Callable[[Client, int], None], seconds: float,
        pause_seconds: float = 0) -> tuple[float, list[float]]:
    """Returns the requests per second and each latency in ms. `send` gets the request's number. The last requests are awaited."""
    millis: list[float] = []
    sent_at: dict[Client, float] = {}
    with selectors.DefaultSelector() as selector:
        began = time.perf_counter()
        for client in clients:
            selector.register(client.socket, selectors.EVENT_READ, client)
            sent_at[client] = time.perf_counter()
            send(client, 0)
        in_time = 0
        while sent_at:
            events = selector.select(LIMIT_S)
            require(events, "a request got no reply")
            for key, _ in events:
                client = key.data
                received = client.socket.recv(65536)
                require(received, "the server closed a connection")
                if client.completes(received):
                    now = time.perf_counter()
                    millis.append(1000 * (now - sent_at.pop(client)))
                    if now - began < seconds:
                        in_time += 1
                        if pause_seconds:
                            time.sleep(pause_seconds)
                        sent_at[client] = time.perf_counter()
                        send(client, len(millis))
    return in_time / seconds, millis
