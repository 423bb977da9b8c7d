"""Three or five servers and three sentinels, each on its own host."""
import itertools
import random
from typing import Any

from .deployment import CLIENT_HOST, SERVER_PORT, Deployment, Kind
from .hosts import Hosts, Link
from .resp import ErrorReply, pairs
from .waiting import Unmet, eventually, require

MASTER_NAME = "mymaster"
SENTINEL_PORT = 26379
SENTINELS = ["s1", "s2", "s3"]
SENTINEL_LINKS: list[Link] = [(a, b) for a, b in itertools.permutations(SENTINELS, 2)]
# After a failover, Valkey can keep another sentinel's opinion of the old master.
HEALTHY_FLAGS = ("slave", "sentinel", "sentinel,master_down")
HOSTS = ["n1", "n2", "n3", "n4", "n5", "n6", *SENTINELS, CLIENT_HOST]


class SentinelDeployment(Deployment):
    def __init__(self, hosts: Hosts, kind: Kind, down_after_ms: int) -> None:
        super().__init__(hosts, kind, down_after_ms)
        self.tags = ["a"]
        self.servers = HOSTS[:kind.servers]
        self.spare = HOSTS[kind.servers]

    def port(self, host: str) -> int:
        return SENTINEL_PORT if host in SENTINELS else SERVER_PORT

    def start(self) -> None:
        for host in self.servers:
            self.start_empty(host, "n1")
        self.await_started(self.servers)
        replicas = str(len(self.servers) - 1)
        eventually("the replicas", lambda: require(self.replication("n1")["connected_slaves"] == replicas, "not connected"))
        for host in SENTINELS:
            self.start_sentinel(host, "n1")
        self.await_started(SENTINELS)
        if self.kind.hazelcast:
            eventually("the Hazelcast cluster",
                       lambda: require(all("Joined the cluster" in self.hosts.log(host) for host in SENTINELS), "not joined"))

    def start_sentinel(self, host: str, master: str) -> None:
        self.launch(host, "sentinel", [f"sentinel monitor {MASTER_NAME} {self.hosts.addresses[master]} {SERVER_PORT} 2",
                                       f"sentinel down-after-milliseconds {MASTER_NAME} {self.down_after_ms}",
                                       f"sentinel failover-timeout {MASTER_NAME} 10000"], SENTINELS)

    def start_empty(self, host: str, master: str) -> None:
        role = [] if host == master else [f"replicaof {self.hosts.addresses[master]} {SERVER_PORT}"]
        self.launch(host, "server", self.server_directives() + role, [])

    def replace_replica(self, old: str, master: str) -> str:
        """Kills a replica and starts an empty one at another address. Returns the new host."""
        new, self.spare = self.spare, old
        self.hosts.kill(old)
        self.hosts.erase_disk(old)
        self.servers[self.servers.index(old)] = new
        self.start_empty(new, master)
        return new

    def members(self, tag: str) -> list[str]:
        return self.servers

    def locate(self, source: str, tag: str) -> str:
        for sentinel in random.sample(SENTINELS, len(SENTINELS)):
            try:
                with self.connect(source, sentinel) as connection:
                    return self.hosts.name_of(connection.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER_NAME)[0])
            except (OSError, ErrorReply):
                continue
        raise Unmet("no sentinel replies")

    def master_as_seen_by(self, sentinel: str) -> dict[str, Any]:
        return pairs(self.call(sentinel, "SENTINEL", "MASTER", MASTER_NAME))

    def require_agreement(self, tag: str, master: str) -> None:
        for sentinel in SENTINELS:
            seen = self.master_as_seen_by(sentinel)
            require((seen["ip"], seen["flags"]) == (self.hosts.addresses[master], "master"), f"{sentinel}: {seen['ip']} {seen['flags']}")
            for role, wanted in (("REPLICAS", set(self.servers) - {master}), ("SENTINELS", set(SENTINELS) - {sentinel})):
                healthy = {self.hosts.name_of(each["ip"]) for each in map(pairs, self.call(sentinel, "SENTINEL", role, MASTER_NAME))
                           if each["flags"] in HEALTHY_FLAGS and each.get("master-link-status", "ok") == "ok"}
                require(wanted <= healthy, f"{sentinel} has no healthy link to {wanted - healthy}")
            require("sentinel_tilt:0" in self.call(sentinel, "INFO", "sentinel"), f"{sentinel} is in TILT mode")
            if not self.kind.redis:
                status = self.voter_status(sentinel)
                require((status["state"], int(status["voters"])) == ("ok", len(SENTINELS)), f"{sentinel}: {status}")

    def voter_status(self, sentinel: str) -> dict[str, Any]:
        return pairs(self.call(sentinel, "SENTINEL", "QUORUM", "STATUS", MASTER_NAME))

    def raft_leader(self) -> str:
        leaders = [host for host in SENTINELS if self.voter_status(host)["role"] == "leader"]
        require(len(leaders) == 1, f"the Raft leaders are {leaders}")
        return leaders[0]

    def minority_with(self, master: str, number: int) -> list[str]:
        """Adds the Raft leader in odd rounds, and another sentinel in even ones."""
        leader = SENTINELS[0] if self.kind.redis else eventually("a Raft leader", self.raft_leader)
        return [master, leader if number % 2 else SENTINELS[SENTINELS.index(leader) - 1]]

    def request_failover(self, tag: str) -> None:
        self.call(random.choice(SENTINELS), "SENTINEL", "FAILOVER", MASTER_NAME)
