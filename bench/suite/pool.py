"""Server processes that the sections of a run share, because each Vedette process must first warm up."""
import contextlib
from collections.abc import Sequence

from fixture.deployment import Deployment
from fixture.node import Node
from fixture.program import Program


class Pool:
    """A section must leave these servers empty, without replicas and with the AOF off."""

    def __init__(self, programs: Sequence[Program], warm_up: bool) -> None:
        self.programs, self.warm_up = programs, warm_up
        self.stack = contextlib.ExitStack()
        self.running: list[list[Node]] = []  # each entry has one server of every program

    def groups(self, size: int) -> list[Sequence[Node]]:
        """Returns `size` servers of each program. Starts those that are missing, and waits for their warm-up."""
        if len(self.running) < size:
            deployment = self.stack.enter_context(Deployment())
            while len(self.running) < size:
                self.running.append([deployment.server(program, warm_up=self.warm_up) for program in self.programs])
            for server in deployment.nodes.values():
                print(f"{server.warmed_up().name}: pid {server.process.pid} on port {server.port}", flush=True)
        return list(zip(*self.running[:size]))

    def masters(self) -> list[Node]:
        return [group[0] for group in self.groups(1)]

    def close(self) -> None:
        self.running = []
        self.stack.close()


def reset(servers: Sequence[Node]) -> None:
    """Returns servers to the state that the next section expects."""
    for server in servers:
        server.call("REPLICAOF", "NO", "ONE")
        server.call("CONFIG", "SET", "appendonly", "no")
        server.call("FLUSHALL")
