"""Each mode through the same five faults, under writes through its Service."""
from chart_case import ChartCase
from support import wait_until
from writes import writing


class ChartFaultsTest(ChartCase):

    def evict(self, pod: str) -> None:
        wait_until("the budget allows an eviction", lambda: self.space.evict(pod).returncode == 0)
        if "vedette-1" in self.space.pods():
            self.assertIn("disruption budget", self.space.evict("vedette-1" if pod == "vedette-0" else "vedette-0").stdout)

    def survive_faults(self, values: str, pods: int, write_quorum: bool) -> None:
        cluster = "mode=cluster" in values or "server.shards" in values
        with self.namespace() as space:
            self.deploy(self.helm(f"{values},console.enabled=false"), pods)
            self.assertEqual({}, space.restarts())
            service = ["-c", "-h", "vedette-client" if cluster else "vedette-master"]
            for key in "abc":  # They are in different shards.
                wait_until("a key is set", lambda: self.cli("client", *service, "set", key, "kept") == "OK")
            restart = self.upgrade("--set=server.podAnnotations.restart=now")
            for event, fault, planned in [("deleted master", space.delete_pod, True), ("kill -9", space.kill, False),
                                          ("rolling upgrade", lambda _: self.deploy(restart, pods), True),
                                          ("eviction", self.evict, True), ("lost volume", space.lose_volume, False)]:
                with writing(self, event, cluster, may_lose=not (planned or write_quorum),
                             pause_seconds_max=30 if planned and pods > 1 else 120):
                    fault(self.master())
                    space.await_pods(pods)
                expected = "" if pods == 1 and event == "lost volume" else "kept"
                wait_until("the first keys are read", lambda: all(self.cli("client", *service, "get", key) == expected for key in "abc"))

    def test_faults_in_nodes_mode(self) -> None:
        self.survive_faults("mode=nodes", pods=3, write_quorum=True)

    def test_faults_in_sharded_nodes(self) -> None:
        self.survive_faults("mode=nodes,server.shards=3", pods=3, write_quorum=True)

    def test_faults_in_standalone_mode(self) -> None:
        self.survive_faults("mode=standalone", pods=1, write_quorum=False)

    def test_faults_in_sentinel_mode(self) -> None:
        self.survive_faults("mode=sentinel", pods=6, write_quorum=False)

    def test_faults_in_quorum_mode(self) -> None:
        self.survive_faults("mode=quorum", pods=6, write_quorum=True)

    def test_faults_in_cluster_mode(self) -> None:
        self.survive_faults("mode=cluster", pods=6, write_quorum=False)

    def test_faults_in_a_cluster_with_a_write_quorum(self) -> None:
        self.survive_faults("mode=cluster,cluster.shards=1,cluster.replicasPerShard=2,cluster.writeQuorum=true", pods=3, write_quorum=True)
