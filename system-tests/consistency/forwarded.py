"""Clients that each know one address, as an application with a plain URL does."""
import contextlib
import random

from fixture.network import CLIENT_HOST
from fixture.node_group import NodeGroup
from fixture.resp import Connection, ErrorReply
from fixture.waiting import LIMIT_S, require, until

from .history import Outcome
from .workload import RETRY_S, ROAMING_TIMEOUT_S, Workload

NO_TIMEOUT_S = LIMIT_S + 30  # A round fails before such a client gives up.


class ForwardedWorkload(Workload):
    """No client queries a sentinel, checks ROLE, or reconnects after an error reply.

    Roaming clients use `vedette forward` without a timeout, so only the forwarder can move them off an unreachable master.
    Local clients use the master port of their host.
    """

    deployment: NodeGroup

    def active_hosts(self) -> int:
        return len(self.deployment.servers)

    def run_client(self, name: str, source: str, tag: str, writes: bool) -> None:
        rng = random.Random()
        timeout_s = NO_TIMEOUT_S if source == CLIENT_HOST else ROAMING_TIMEOUT_S
        while not self.stopping.wait(RETRY_S):
            with contextlib.suppress(OSError, ErrorReply), self.deployment.forwarders[source].connect(timeout_s) as connection:
                node = self.host_behind(connection)
                while not self.stopping.wait(rng.uniform(0, 2 * self.period_s)):
                    if self.perform(name, node, connection, *self.choose(rng, tag, writes)) is Outcome.UNKNOWN:
                        break

    def connect_to_master(self, source: str, node: str, tag: str, timeout_s: float) -> Connection:
        connection = self.deployment.forwarders[source].connect(timeout_s)
        with connection.closed_on_failure():
            require(self.host_behind(connection) == node, f"the master port of {source} does not lead to {node}")
        return connection

    def host_behind(self, connection: Connection) -> str:
        fields = dict(field.split("=", 1) for field in connection.call("CLIENT", "INFO").split())
        return self.deployment.at(*fields["laddr"].split(":")).host

    def await_progress(self) -> None:
        """Also waits until every client has succeeded on the current master."""
        first = len(self.history)
        super().await_progress()

        def served() -> set[str]:
            master = self.deployment.master().host
            return {each.client for each in self.history[first:] if each.outcome is Outcome.OK and each.node == master}

        for client in self.threads:
            until(f"{client.name} to reach the master", lambda: client.name in served())
