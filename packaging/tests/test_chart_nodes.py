"""The chart's nodes mode: its Service, scaling, TLS, backups and password."""
from chart_case import ChartCase
from support import checked, wait_until
from writes import writing


class ChartNodesTest(ChartCase):

    def sentinel(self, *command: object) -> str:
        return self.cli("vedette-0", "-p", 26379, "sentinel", *command)

    def test_nodes_behind_a_node_port(self) -> None:
        with self.namespace() as space:
            self.deploy(self.helm("mode=nodes,masterService.type=NodePort"), pods=3)
            address = ["-h", space.pods()["vedette-0"]["status"]["hostIP"],
                       "-p", space.get("service/vedette-master")["spec"]["ports"][0]["nodePort"]]
            wait_until("the node port accepts a write", lambda: self.cli("client", *address, "set", "kept", "yes") == "OK")
            self.assertIn("NOAUTH", space.execute("client", "redis-cli", *address, "ping").stdout)
            with writing(self, "deleted master"):
                space.delete_pod(self.master())
                space.await_pods(3)
            self.assertEqual("yes", self.cli("client", *address, "get", "kept"))
            self.assertEqual({}, space.restarts())

    def test_nodes_scaling(self) -> None:
        with self.namespace() as space:
            self.deploy(self.helm("mode=nodes,console.enabled=false,server.replicas=5"), pods=5)
            founders = {space.pods()[f"vedette-{number}"]["metadata"]["uid"] for number in range(3)}
            last = checked(space.execute("vedette-4", "printenv", "NAME"))
            wait_until("a failover starts", lambda: self.sentinel("failover", "mymaster", "to", last, 6379) == "OK")
            wait_until("the last node is the master", lambda: self.masters(["vedette-4"]))
            # In the second step, the removed pods return with their old volumes.
            for command, count in [(self.upgrade("--set=server.replicas=3"), 3), (self.rollback(1), 5), (self.rollback(2), 3)]:
                with writing(self, f"scaling to {count}", pause_seconds_max=30):
                    self.deploy(command, pods=count)
                self.assertEqual(count, self.sentinel("node", "show").count("host "))
                self.assertIn(f"\nvoters\n{count}\n", self.sentinel("quorum", "status", "mymaster"))
            self.assertEqual(founders, {pod["metadata"]["uid"] for pod in space.pods().values()})
            self.assert_fails("cannot change to quorum mode", *self.upgrade("--set=mode=quorum"))

    def test_sharded_nodes_scaling(self) -> None:
        with self.namespace(tls=True) as space:
            self.deploy(self.helm("mode=nodes,console.enabled=false,backup.enabled=true,server.shards=2"), pods=3)
            founders = {pod["metadata"]["uid"] for pod in space.pods().values()}
            self.assertEqual("OK", self.cli("client", "-c", "-h", "vedette-client", "set", "kept", "yes"))
            for command, pods, shards in [(self.upgrade("--set=server.replicas=4,server.shards=4"), 4, 4), (self.rollback(1), 3, 2)]:
                with writing(self, f"scaling to {shards} shards on {pods} pods", cluster=True, pause_seconds_max=30):
                    self.deploy(command, pods)
                self.assertEqual((pods, shards), tuple(self.sentinel("node", "show").count(word) for word in ("host ", " slots, ")))
            self.assertEqual(founders, {pod["metadata"]["uid"] for pod in space.pods().values()})
            self.assert_backs_up(b"kept")

    def test_nodes_with_tls_and_a_changed_password(self) -> None:
        with self.namespace(tls=True) as space:
            self.deploy([*self.helm("mode=nodes"), *self.all_options()], pods=3)
            self.await_console(6, "vedette-0")
            self.assertEqual(["vedette-0"], space.endpoints("vedette-console"))
            self.assertIn(space.pods()["vedette-0"]["spec"]["nodeName"], self.cli("vedette-0", "config", "get", "availability-zone"))
            self.assertEqual("OK", self.cli("client", "-h", "vedette-master", "set", "kept", "yes"))

            old, login = self.password, ["--password-file=/secrets/password", *self.tls]
            checked(space.execute("vedette-0", "vedette", "group", "add-password", "/dev/stdin", *login, stdin="the new one"))
            self.set_password("the new one")
            with writing(self, "changed password", pause_seconds_max=30):
                checked(space.execute("vedette-0", "vedette", "group", "retire-password", *login))
            with writing(self, "crash of all pods"):
                space.delete_pod(*space.pods(), graceful=False)
                space.await_pods(3)
            for pod in space.pods():
                self.assertIn("WRONGPASS", self.cli(pod, "auth", old))
            self.assert_backs_up(b"kept")
