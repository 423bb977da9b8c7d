"""The decisions of vedette-member about a process that accepts connections, but does not reply."""
import shutil
import socket
import tempfile
import unittest
from pathlib import Path

from support import ROOT, attempt, checked

# Each request consumes one line of its file, until the last. A dash is no reply.
ASK = """#!/bin/bash
shift 2
echo "$*" >> "$DATA/sent"
[ -e "$DATA/$*" ] && read -r reply < "$DATA/$*" || exit 1
sed -i '1{$!d}' "$DATA/$*"
[ "$reply" != - ] && echo -e "$reply"
"""
WHO_IS_MASTER = "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster"
FAILOVER = "SENTINEL FAILOVER mymaster"


class SilenceTest(unittest.TestCase):

    def setUp(self) -> None:
        self.data = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "packaging/container", self.data, dirs_exist_ok=True)
        (self.data / "vedette-ask").write_text(ASK)
        self.server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.port = self.server.getsockname()[1]
        self.replies(WHO_IS_MASTER, rf"own\n{self.port}")

    def replies(self, request: str, *replies: str) -> None:
        (self.data / request).write_text("\n".join(replies) + "\n")

    def call(self, script: str, sentinels: str = "127.0.0.1") -> str:
        """Runs a script with the functions of vedette-member. `await-peers` does nothing without PEER_WAIT_SECONDS."""
        return checked(attempt("env", f"DATA={self.data}", "NAME=own", f"PORT={self.port}", f"SENTINELS={sentinels}", "timeout", 60,
                               "bash", "-c", f'. "$0" await-peers; {script}', self.data / "vedette-member"))

    def sent(self, request: str) -> int:
        return (self.data / "sent").read_text().splitlines().count(request)

    def test_a_busy_master_hands_over_once(self) -> None:
        self.replies("ROLE", "-", "master", "master", "slave")
        self.replies(WHO_IS_MASTER, rf"own\n{self.port}", rf"own\n{self.port}", r"other\n1")
        self.replies(FAILOVER, "OK")
        self.call("leave")
        self.assertEqual((4, 1), (self.sent("ROLE"), self.sent(FAILOVER)))

    def test_a_busy_master_of_a_shard_hands_over(self) -> None:
        self.replies("ROLE", "master", "master", "master", "slave")
        self.replies("CLUSTER MYID", "-", "id")
        self.replies("CLUSTER REPLICAS id", "-", "other 127.0.0.1:1@2 slave id 0 0 1 connected")
        self.replies("CLUSTER FAILOVER", "OK")
        self.call("leave", sentinels="")
        self.assertEqual(1, self.sent("CLUSTER FAILOVER"))

    def test_a_replica_that_is_promoted_while_it_waits_hands_over(self) -> None:
        self.replies("ROLE", "slave", "master", "slave")
        self.replies(FAILOVER, "OK")
        self.call('may_be_needed() { :; }; await_peers() { until grep -qs FAILOVER "$DATA/sent"; do sleep 0.1; done; }; leave')
        self.assertEqual(1, self.sent(FAILOVER))

    def test_the_hook_of_a_hung_server_ends_within_the_grace_period(self) -> None:
        self.assertIn("without a confirmed failover", self.call("PEER_WAIT_SECONDS=2; leave", sentinels=""))

    def test_only_a_closed_port_means_stopped(self) -> None:
        self.call("! has_stopped 127.0.0.1 $PORT")
        self.server.shutdown(socket.SHUT_RDWR)
        self.call("has_stopped 127.0.0.1 $PORT && leave")
        self.assertEqual(0, self.sent(FAILOVER))

    def test_a_busy_master_keeps_its_label_until_it_is_replaced(self) -> None:
        script = 'set_label() { echo "$@"; }; POD=own; label_master'
        self.assertEqual("", self.call(script))
        self.replies(WHO_IS_MASTER, r"other\n1")
        self.assertEqual("own null", self.call(script))

    def test_a_pod_that_the_role_no_longer_covers_does_not_block_the_label(self) -> None:
        self.replies("ROLE", "master")
        script = 'api_request() { api_status=403; [[ $2 != */$allowed ]] || api_status=200; }; NAMESPACE=n POD=own PODS="own removed"'
        self.assertIn("own is the master", self.call(f"{script}; allowed=own; label_master"))
        self.assertIn("cannot label the pod own", self.call(f"{script}; allowed=none; label_master"))

    def test_a_dns_outage_does_not_hide_the_pods_with_higher_numbers(self) -> None:
        self.assertEqual("v-1.v", self.call(
            'getent() { [ $SECONDS -ge 2 ] && [ "$2" != v-2.v ]; }; await_peer() { echo "$1"; }; '
            "KUBERNETES_SERVICE_HOST=api NAME=v-0.v PEER_WAIT_SECONDS=30; await_peers"))

    def test_a_new_sentinel_waits_for_a_running_one(self) -> None:
        self.replies("PING", "PONG")
        self.replies(WHO_IS_MASTER, "-", "")
        self.assertIn("waiting for 127.0.0.1", self.call("FIRST_MASTER=first; ! (first_master)"))
        self.assertEqual("first 6379", self.call("FIRST_MASTER=first; first_master"))
