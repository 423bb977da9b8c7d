"""The decisions of vedette-member about added, removed and emptied pods, against scripted replies."""
import os
import shutil
import tempfile
import unittest
from pathlib import Path

from support import ROOT, Result, attempt, checked

MOCKS = {
    "vedette-ask": 'host=${1%%.*}; shift 2; echo "$host $*" >> "$DATA/sent"; cat "$DATA/$host $*" 2> /dev/null',
    "getent": 'test -e "$DATA/${2%%.*} DNS"',
    "vedette": 'echo "vedette $*"; exit "${STATUS:-0}"',
    "vedette-server": "echo started",
}
SENTINELS = "SENTINELS=s-0.s"


def cluster_nodes(*pods: int) -> str:
    return "".join(f"id{pod} v-{pod}.v:6379@16379,v-{pod}.v master - 0 0 1 connected {pod}\n" for pod in pods)


class ScalingTest(unittest.TestCase):

    def setUp(self) -> None:
        self.data = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "packaging/container", self.data, dirs_exist_ok=True)
        for name, script in MOCKS.items():
            (self.data / name).write_text(f"#!/bin/sh\n{script}\n")
            (self.data / name).chmod(0o755)

    def reply(self, pods: str, request: str, text: str = "OK") -> None:
        for pod in pods.split():
            (self.data / f"{pod} {request}").write_text(text + "\n")

    def member(self, role: str, *env: str) -> Result:
        (self.data / "sent").write_text("")
        return attempt("env", f"PATH={self.data}:{os.environ['PATH']}", f"DATA={self.data}", "NAME=v-0.v", "NODES=v-0.v v-1.v",
                       "REPLICAS=0", "WAIT_SECONDS=0", "CREATE_JOB=create", "KUBERNETES_SERVICE_HOST=", *env,
                       self.data / "vedette-member", role)

    def sent(self) -> str:
        return (self.data / "sent").read_text()

    def assert_refused(self, message: str, *env: str) -> None:
        result = self.member("shrink", *env)
        self.assertNotEqual(0, result.returncode, result.stdout)
        self.assertIn(message, result.stdout)

    def test_a_deployment_that_is_down_can_be_rolled_back_but_not_shrunk(self) -> None:
        self.reply("v-0 v-1 s-0", "DNS")
        checked(self.member("shrink"))
        checked(self.member("shrink", SENTINELS))
        self.reply("v-2", "DNS")
        self.assert_refused("cannot find out whether v-2.v owns slots")
        self.assert_refused("v-0.v is not ready", SENTINELS)
        self.assertNotIn("CONFIG SET", self.sent())

    def test_a_dns_outage_does_not_hide_a_surplus_pod(self) -> None:
        self.assert_refused("cannot find out whether v-2.v", "KUBERNETES_SERVICE_HOST=127.0.0.1")
        self.reply("kubernetes", "DNS")
        checked(self.member("shrink", "KUBERNETES_SERVICE_HOST=127.0.0.1"))

    def test_nodes_are_removed_by_their_group_or_not_at_all(self) -> None:
        checked(self.member("remove-nodes"))
        self.reply("v-2", "DNS")
        self.assertIn("refusing", self.member("remove-nodes").stdout)
        self.reply("v-1", "SENTINEL NODE SHOW", "".join(f"host v-{number}.v\n" for number in range(4)))
        self.reply("v-3", "SENTINEL MYID")
        self.assertRegex(checked(self.member("remove-nodes")), "^.*v-2.v is removed\n.*v-3.v is removed$")
        self.assertEqual(1, self.member("remove-nodes", "STATUS=4").returncode)

    def test_a_pod_that_never_joined_needs_no_draining(self) -> None:
        self.reply("v-0", "CLUSTER NODES", cluster_nodes(0, 1))
        self.reply("v-2 create", "DNS")
        self.assertNotIn("vedette cluster", checked(self.member("shrink")))

    def test_a_surplus_member_is_drained_even_if_only_one_pod_lists_it(self) -> None:
        self.reply("v-0", "CLUSTER NODES", cluster_nodes(0))
        self.reply("v-1", "CLUSTER NODES", cluster_nodes(0, 1, 10))
        self.assertIn("vedette cluster shrink v-0.v:6379 v-1.v:6379 --replicas 0", checked(self.member("shrink")))
        self.assert_refused("draining v-10.v", "STATUS=4")
        self.reply("create", "DNS")
        self.assert_refused("gave up waiting until the Job")

    def test_a_quorum_group_keeps_a_majority_of_its_servers(self) -> None:
        self.reply("v-2 v-3", "DNS")
        for request in ("MASTER", "SENTINELS", "REPLICAS"):
            self.reply("s-0", f"SENTINEL {request} mymaster", "ip\nv-2.v\nip\nv-3.v")
        self.reply("s-0", "SENTINEL QUORUM STATUS mymaster", "state\nok\nmin-in-sync\n3")
        self.assert_refused("at least 3 servers", SENTINELS)

    def test_only_an_added_shard_leaves_a_rebalancing_to_resume(self) -> None:
        self.reply("v-0 v-1", "CLUSTER INFO")
        self.reply("v-0 v-1", "CLUSTER NODES", cluster_nodes(0, 1))
        self.assertIn("v-0.v replies to ACL USERS", self.member("create-cluster").stdout)
        self.assertNotIn("DELUSER", self.sent())
        for request in ("USERS", "SETUSER vedette-rebalancing off", "DELUSER vedette-rebalancing"):
            self.reply("v-0 v-1", f"ACL {request}")
        self.assertIn("--rebalance-if-grown", checked(self.member("create-cluster")))
        self.assertNotIn("SETUSER", self.sent())

        self.reply("v-0 v-1", "CLUSTER NODES", cluster_nodes(0))
        self.assertEqual(3, self.member("create-cluster", "STATUS=3").returncode)
        self.assertIn("v-1 ACL SETUSER vedette-rebalancing", self.sent())
        self.assertNotIn("DELUSER", self.sent())

        self.reply("v-0 v-1", "CLUSTER NODES", cluster_nodes(0, 1))
        self.reply("v-1", "ACL USERS", "default\nvedette-rebalancing")
        state = self.data / "reconcile.state"
        self.assertFalse(state.exists())
        self.assertIn(f"--state-file {state}", checked(self.member("create-cluster")))
        self.assertTrue(state.exists())
        self.assertIn("v-1 ACL DELUSER vedette-rebalancing", self.sent())
        self.assertIn("--no-rebalance", checked(self.member("create-cluster", "REBALANCE=false")))

    def test_the_job_repeats_a_failed_attempt_without_exiting(self) -> None:
        self.reply("v-0 v-1", "CLUSTER INFO")
        self.reply("v-0 v-1", "ACL DELUSER vedette-rebalancing")
        self.reply("v-0 v-1", "ACL USERS")
        (self.data / "vedette").write_text('#!/bin/sh\necho attempt\n[ -e "$DATA/failed" ] || { touch "$DATA/failed"; exit 3; }\n')
        self.assertEqual(2, checked(self.member("create-cluster", "REBALANCE=false", "RETRY_SECONDS=0")).count("attempt"))

    def test_only_a_master_with_an_empty_volume_waits_for_a_failover(self) -> None:
        self.reply("s-0", "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", "v-0.v\n6379")
        self.assertIn("waiting for a failover", checked(self.member("server", SENTINELS)))
        (self.data / "redis.conf").unlink()
        self.reply("s-0", "SENTINEL REPLICAS mymaster", "ip\nv-1.v")
        self.assertIn("waiting for a failover", checked(self.member("server", SENTINELS)))
        (self.data / "redis.conf").unlink()
        self.reply("v-1", "PING", "PONG")
        self.assertIn("waiting for a failover", checked(self.member("server", SENTINELS)))
        (self.data / "redis.conf").unlink()
        self.reply("v-1", "INFO keyspace", "# Keyspace")
        self.assertNotIn("waiting for a failover", checked(self.member("server", SENTINELS)))
        (self.data / "redis.conf").unlink()
        self.reply("v-1", "INFO keyspace", "db0:keys=1")
        self.assertIn("waiting for a failover", checked(self.member("server", SENTINELS)))
        self.assertNotIn("waiting for a failover", checked(self.member("server", SENTINELS)))

    def test_a_replica_waits_for_its_master_except_in_quorum_mode(self) -> None:
        self.reply("s-0", "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", "v-1.v\n6379")
        for request in ("MASTER", "SENTINELS", "REPLICAS"):
            self.reply("s-0", f"SENTINEL {request} mymaster")
        for state, ping, waits in [("off", "", True), ("", "", True), ("ok", "", False), ("off", "LOADING", False), ("off", "PONG", False)]:
            self.reply("s-0", "SENTINEL QUORUM STATUS mymaster", f"state\n{state}")
            self.reply("v-1", "PING", ping)
            output = checked(self.member("server", SENTINELS, "WAIT_SECONDS=8"))
            self.assertEqual(waits, "waiting for the master" in output, output)
            self.assertIn("started", output)

    def test_a_sentinel_is_not_reset_while_a_replica_restarts(self) -> None:
        for request, reply in [("GET-MASTER-ADDR-BY-NAME", "v-0.v\n6379"), ("MASTER", "ip\nv-0.v"), ("SENTINELS", ""),
                               ("REPLICAS", "ip\nv-1.v\nip\nv-2.v"), ("QUORUM STATUS", "state\noff")]:
            self.reply("s-0", f"SENTINEL {request} mymaster", reply)
        for replicas, resets in [("", False), ("slave0:ip=v-1.v,port=6379,state=online", True)]:
            self.reply("v-0", "INFO replication", f"role:master\n{replicas}")
            self.member("forget-removed", SENTINELS)
            self.assertEqual(resets, "SENTINEL RESET" in self.sent())
