#!/usr/bin/env python3
"""Causes each condition that the alert rules describe, and checks that a real Prometheus fires the alert.

Prometheus scrapes only metrics ports: those of three nodes, and for cluster-alerts.yml those of three servers in cluster mode.
It loads the rules without their "for", and with their shorter time ranges in seconds instead of minutes.
The *-test.yml files test the timing.

Needs prometheus on PATH (Debian: apt-get install prometheus; its service need not run), and Linux's loopback addresses.
"""
import argparse
import json
import os
import re
import secrets
import shutil
import subprocess
import sys
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1] / "system-tests"))
from fixture.deployment import Deployment  # noqa: E402
from fixture.network import LoopbackHosts, free_port, interrupt_on_signals  # noqa: E402
from fixture.node import Node  # noqa: E402
from fixture.program import HOME, vedette  # noqa: E402
from fixture.resp import info_fields  # noqa: E402
from fixture.waiting import LIMIT_S, Unmet, require, until  # noqa: E402

VEDETTE = HOME / "bin/vedette"


class Monitored(Deployment):
    """A Prometheus with the rules of some files, and the processes that it scrapes."""

    def __init__(self, files: Iterable[str], limit_s: float, keep: bool) -> None:
        super().__init__(LoopbackHosts(), keep=keep)
        self.rules = [(HERE / name).read_text() for name in files]
        self.untried = {alert for text in self.rules for alert in re.findall(r"- alert: (\w+)", text)}
        self.limit_s = limit_s
        self.metrics_port = free_port()

    def start(self) -> None:
        for number, text in enumerate(self.rules):
            without_delay = re.sub(r"(?m)^ +for: .*\n", "", text)
            (self.root / f"rules-{number}.yml").write_text(re.sub(r"(\[5|offset 1)m", r"\1s", without_delay))
        self.scrape([])
        config = self.root / "prometheus.yml"
        config.write_text(json.dumps({
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
            "scrape_configs": [{"job_name": "vedette", "file_sd_configs": [{"files": ["targets.json"], "refresh_interval": "1s"}]}],
            "rule_files": ["rules-*.yml"]}))
        self.prometheus = self.add("prometheus", "prometheus")
        self.prometheus.start("prometheus", "--config.file", config, "--storage.tsdb.path", self.prometheus.data,
                              "--web.listen-address", self.prometheus.endpoint)

    def scrape(self, nodes: Iterable[Node]) -> None:
        (self.root / "targets.json").write_text(json.dumps([{"targets": [f"{node.address}:{self.metrics_port}" for node in nodes]}]))

    def query(self, expression: str) -> list[Any]:
        url = f"http://{self.prometheus.endpoint}/api/v1/query?{urllib.parse.urlencode({'query': expression})}"
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=LIMIT_S) as response:
            return list(json.load(response)["data"]["result"])

    def await_quiet(self, targets: int, series: str) -> None:
        until(f"{targets} targets with {series}", lambda: len(self.query(series)) == targets)
        until("no alert while all is well", lambda: not self.query("ALERTS"))

    def fires(self, cause: str, *alerts: str, meanwhile: Callable[[], object] = lambda: None) -> None:
        """An alert that does not fire stays in `untried`."""
        def is_firing(alert: str) -> bool:
            meanwhile()
            return bool(self.query(f'ALERTS{{alertname="{alert}", alertstate="firing"}}'))

        for alert in alerts:
            try:
                until(alert, lambda: is_firing(alert), self.limit_s)
                self.untried.discard(alert)
                print(f"{alert:24} fires: {cause}", flush=True)
            except Unmet:
                print(f"{alert:24} DOES NOT FIRE: {cause}", flush=True)


def vedette_command(*arguments: object) -> None:
    done = subprocess.run([str(VEDETTE), *map(str, arguments)], capture_output=True, text=True, timeout=LIMIT_S)
    require(done.returncode == 0, f"vedette {arguments} failed: {done.stdout}{done.stderr}")


def start_nodes(group: Monitored, sentinel_port: int) -> list[Node]:
    """The group starts without a write quorum, which would prevent some of the faults. Only one node has a console."""
    nodes = [group.add("node", f"n{number}") for number in range(3)]
    secret = group.root / "secret"
    secret.touch(0o600)
    secret.write_text(secrets.token_hex(32))
    master_port = free_port()
    for node in nodes:
        node.port = nodes[0].port
        node.start(VEDETTE, "node", "--dir", node.data, "--bind", node.address, "--peers", ",".join(peer.address for peer in nodes),
                   "--cluster-secret-file", secret, "--port", str(node.port), f"--sentinel-port={sentinel_port}",
                   f"--master-port={master_port}", f"--console-port={free_port()}" if node is nodes[1] else "--no-console",
                   "--metrics-bind", node.address, "--metrics-port", str(group.metrics_port), "--write-quorum", "off", "--warm-up", "no")
    return nodes


def roles(nodes: list[Node]) -> list[Node]:
    """Returns the master and then its replicas, once they are linked."""
    until("one master with linked replicas", lambda: sorted(node.info().get("master_link_status", "") for node in nodes)
          == ["", *["up"] * (len(nodes) - 1)])
    return sorted(nodes, key=lambda node: node.info()["role"])


def try_servers(group: Monitored, nodes: list[Node]) -> None:
    master, replica, other = roles(nodes)
    replica.call("CONFIG", "SET", "maxmemory", int(int(replica.info("memory")["used_memory"]) * 1.02))
    dump = other.data / "dump.rdb"
    dump.unlink(missing_ok=True)
    (dump / "obstacle").mkdir(parents=True)
    other.call("CONFIG", "SET", "stop-writes-on-bgsave-error", "no")
    other.call("BGSAVE", "SCHEDULE")
    group.fires("a server collects garbage continuously", "LongGcPauses", meanwhile=lambda: other.call("MEMORY", "PURGE"))
    group.fires("maxmemory is little more than the used memory", "MemoryNearLimit")
    group.fires("a directory is in the place of the dump", "SaveFailed")
    replica.call("CONFIG", "SET", "maxmemory", 0)
    shutil.rmtree(dump)
    other.call("BGSAVE", "SCHEDULE")

    master, replica, other = roles(nodes)
    other.call("CONFIG", "SET", "replica-read-only", "no")
    other.call("SET", "conflict", "text")
    master.call("INCR", "conflict")
    group.fires("a writable replica has a key that conflicts with its master's command", "ReplicaApplyFailed")

    master, replica, other = roles(nodes)
    replica.call("CLIENT", "PAUSE", 600_000, "WRITE")
    master.call("SETRANGE", "large", 0, "x" * 12_000_000)
    master.call("DEL", "large")
    group.fires("a replica is paused while 12 MB are written", "ReplicaLags")
    replica.call("CLIENT", "UNPAUSE")


def try_lost_writes(group: Monitored, nodes: list[Node]) -> None:
    master, *replicas = roles(nodes)
    until("the replicas to catch up", lambda: all(replica.offset() == master.offset() for replica in replicas))
    master.call("ACL", "SETUSER", "default", "-psync", "-sync")
    master.call("CLIENT", "KILL", "TYPE", "replica")
    master.call("SET", "unreplicated", "value")
    with master.paused():
        until("a failover", lambda: any(replica.info()["role"] == "master" for replica in replicas))
    group.fires("a master is replaced before its replicas have received a write", "WritesLost", "FailedOver")
    until("the permissions to be restored", lambda: master.call("ACL", "SETUSER", "default", "+@all"))


def try_quorum(group: Monitored, nodes: list[Node], sentinel_port: int) -> None:
    def configure(servers: list[Node], name: str, value: str) -> None:
        for server in servers:
            server.call("CONFIG", "SET", name, value)

    master, *replicas = roles(nodes)
    configure(replicas, "write-quorum-member", "no")
    vedette_command("group", "set", "write-quorum", "majority", "--node", f"{master.address}:{sentinel_port}")
    group.fires("no replica may join the in-sync set", "QuorumNotActive")
    configure(replicas[:1], "write-quorum-member", "yes")
    group.fires("only one of them may", "QuorumReplicaOutOfSync")
    configure(replicas, "write-quorum-member", "yes")
    until("three in-sync copies", lambda: len(group.query("vedette_quorum_in_sync_count == 3")) == 3
          and group.query('vedette_quorum_status{status="ok"}') and len(group.query("vedette_voter_group_reachable == 3")) == 3)

    master, *replicas = roles(nodes)
    configure(replicas, "replica-priority", "0")
    master.kill()
    group.fires("the master's node is killed", "ScrapeFailed", "NodeDown", "BusMembersMissing", "VoterUnreachable")
    group.fires("no replica may replace it", "NoMaster", "WritesUnavailable", "QuorumGroupBlocked", "ReplicaWithoutMaster")
    configure(replicas, "replica-priority", "100")
    group.fires("a replica replaces it", "QuorumNoSpareCopy")

    master, replica = roles(replicas)
    replica.kill()
    with master.connect() as writer:
        writer.send([("SET", "held", "value")])
        group.fires("a second node is killed", "QuorumWritesBlocked", "VoterMajorityLost", "QuorumLost")


def try_nodes(group: Monitored) -> None:
    sentinel_port = free_port()
    nodes = start_nodes(group, sentinel_port)
    group.fires("Prometheus has no target", "NoMetrics")
    group.scrape(nodes)
    for node in nodes:
        node.ready()
    group.await_quiet(len(nodes), "vedette_shard_survives_host_loss == 1")
    try_servers(group, nodes)
    try_lost_writes(group, nodes)
    try_quorum(group, nodes, sentinel_port)


def try_cluster(cluster: Monitored) -> None:
    servers = [cluster.server(vedette(), "cluster-enabled yes", "cluster-node-timeout 3000", f"metrics-port {cluster.metrics_port}",
                              *(f"{name} {cluster.network.address(host)}" for name in ("metrics-bind", "cluster-announce-ip")),
                              host=host) for host in ("n1", "n2", "n3")]
    cluster.scrape(servers)
    vedette_command("cluster", "create", "--replicas", 0, *(server.ready().endpoint for server in servers))
    cluster.await_quiet(len(servers), "redis_cluster_state == 1")

    source, target, _ = servers
    target.call("CLIENT", "PAUSE", 600_000, "WRITE")
    source.call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", 0, 99, "NODE", target.call("CLUSTER", "MYID"))
    cluster.fires("the target of a migration is paused", "ClusterMigrationSlow")
    target.call("CLIENT", "UNPAUSE")

    leader = info_fields(source.call("CLUSTER", "VOTERS"))["leader"]
    follower = next(server for server in servers if not leader.startswith(server.address + ":"))
    follower.call("ACL", "SETUSER", "default", "-control")
    cluster.fires("a master refuses the voters", "ClusterDown", "ClusterMapOutdated")
    follower.kill()
    cluster.fires("it is killed, and has no replica", "ClusterSlotsUnavailable")


PARTS = {"nodes": (try_nodes, ["alerts.yml", "quorum-alerts.yml"]), "cluster": (try_cluster, ["cluster-alerts.yml"])}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", choices=list(PARTS), help="start only this deployment, and try only its rules")
    parser.add_argument("--limit", type=float, default=LIMIT_S, metavar="SECONDS", help="wait this long for each alert")
    parser.add_argument("--keep", action="store_true", help="keep the directories with all logs")
    arguments = parser.parse_args()
    if not shutil.which("prometheus"):
        raise SystemExit("prometheus is not installed")
    interrupt_on_signals()
    # With these options, MEMORY PURGE causes a full GC pause.
    full_gc = " -XX:-ExplicitGCInvokesConcurrent -Dvedette.concurrent.gc=false"
    os.environ["VEDETTE_JAVA_OPTS"] = os.environ.get("VEDETTE_JAVA_OPTS", "") + full_gc
    for name in [arguments.only] if arguments.only else PARTS:
        attempt, files = PARTS[name]
        with Monitored(files, arguments.limit, arguments.keep) as deployment:
            attempt(deployment)
            require(not deployment.untried, "These alerts have not fired: " + ", ".join(sorted(deployment.untried)))
        print(f"Every alert in {' and '.join(files)} has fired.", flush=True)


if __name__ == "__main__":
    main()
