"""The Helm chart: the published schemas, and each mode running on a real cluster."""
import contextlib
import tempfile
import unittest
from pathlib import Path

from chart_case import ChartCase
from support import CHART, MANIFESTS, MODES, OPTIONS, attempt, checked, run, wait_until

RELEASE = "7b429bc5"
CONSOLE = "vedette-console-0"
KEYS = "abcdefghijklmnopqrstuvwxyz"


class ChartSchemaTest(unittest.TestCase):

    def test_every_mode_passes_helm_and_the_schemas(self):
        variants = ["tls.enabled=true,tls.existingSecret=t,auth.existingSecret=a,networkPolicy.clients[0].podSelector.matchLabels.a=b",
                    "console.enabled=false,metrics.enabled=false,masterService.enabled=false,antiAffinity=preferred", "image.tag=v1"]
        with tempfile.TemporaryDirectory() as directory:
            for mode in MODES:
                Path(directory, f"{mode}.yaml").write_text(run("helm", "template", "a", CHART, f"--set=mode={mode}", OPTIONS))
                for number, values in enumerate(variants):
                    run("helm", "lint", "--strict", CHART, f"--set=mode={mode},{values}")
                    Path(directory, f"{mode}{number}.yaml").write_text(run("helm", "template", "a", CHART, f"--set=mode={mode},{values}"))
            print(" ", run(MANIFESTS / "check.sh", *Path(directory).iterdir()))


class ChartRunningTest(ChartCase):

    def slots(self) -> list[list[str]]:
        return sorted(line.split()[8:] for line in self.cli("vedette-0", "cluster", "nodes").splitlines() if "master" in line)

    @contextlib.contextmanager
    def changing_password(self):
        """Changes the Secret, runs the block, and waits for the end of the rotation."""
        old, nodes = self.password, set(self.space.pods()) - {CONSOLE}
        self.set_password("the new one")
        # A changed pod makes the kubelet refresh its volumes.
        self.space.kubectl("annotate", "pods", "--all", "password=changed")
        wait_until("the new password is accepted", lambda: all(self.cli(pod, "ping") == "PONG" for pod in nodes))
        yield

        def set_age(minutes: int) -> None:
            """Shortens the grace periods."""
            for pod in nodes:
                checked(self.space.execute(pod, "touch", f"--date={minutes} minutes ago", "/data/password.history"))

        def sends_new_password(pod: str) -> bool:
            if "sentinel" in pod:
                return self.password in self.cli(pod, "sentinel", "config", "get", "sentinel-pass")
            return self.password in self.cli(pod, "config", "get", "masterauth")
        set_age(3)
        wait_until("the new password is sent", lambda: all(map(sends_new_password, nodes)))
        set_age(6)
        wait_until("only the new password is accepted", lambda: all(
            self.cli(pod, "ping") == "PONG" and "WRONGPASS" in self.cli(pod, "auth", old) for pod in nodes))

    def in_pod(self, pod, *command):
        """Runs a cluster client in a pod, where the announced host names resolve."""
        return self.cli(pod, "-c", *command)

    def is_alive(self, pod: str) -> bool:
        return self.space.execute(pod, *self.space.pods()[pod]["spec"]["containers"][0]["livenessProbe"]["exec"]["command"]).returncode == 0

    def await_master(self, other_than=None):
        def selected():
            pods = self.space.endpoints("vedette-master")
            return len(pods) == 1 and pods != [other_than] and self.cli("client", "-h", "vedette-master", "incr", "n").isdigit()
        wait_until("the master Service selects one pod, which accepts writes", selected)
        return self.space.endpoints("vedette-master")[0]

    def await_sentinels(self):
        def knows_all(pod):
            return (self.cli(pod, "sentinel", "ckquorum", "mymaster").startswith("OK 3")
                    and self.cli(pod, "sentinel", "replicas", "mymaster").count("flags\nslave\n") == 2)
        wait_until("the sentinels see all nodes", lambda: all(knows_all(f"vedette-sentinel-{i}") for i in range(3)))

    def await_cluster(self, servers, replicas):
        wait_until("the cluster is up", lambda: all("cluster_state:ok" in self.cli(pod, "cluster", "info") for pod in servers))
        wait_until("the replicas are in sync", lambda: sum("master_link_status:up" in self.cli(pod, "info") for pod in servers) == replicas)

    def test_the_plain_manifests_apply(self):
        for directory, pods in [(MANIFESTS / "nodes", 3), (MANIFESTS, 7)]:
            with self.namespace() as space:
                space.kubectl("apply", "--validate=strict", "--warnings-as-errors", "-f", directory)
                wait_until(f"{pods} pods are admitted", lambda: len(space.pods()) == pods)

    def test_standalone(self):
        with self.namespace() as space:
            space.kubectl("create", "secret", "generic", "users", "--from-literal=users.acl=user app on >app ~* +@all")
            values = "mode=standalone,server.config=warm-up no\naclfile /extra/users.acl"
            self.deploy([*self.helm(values), *self.all_options(),
                         '--set-json=server.extraVolumes=[{"name":"extra","secret":{"secretName":"users"}}]'], pods=2)
            self.assertIn("NOAUTH", space.execute("client", "redis-cli", "-h", space.pods()["vedette-0"]["status"]["podIP"], "ping").stdout)
            self.assertEqual("OK", self.cli("vedette-0", "auth", "app", "app"))
            zone = space.pods()["vedette-0"]["spec"]["nodeName"]
            self.assertEqual(f"availability-zone\n{zone}", self.cli("vedette-0", "config", "get", "availability-zone"))
            self.assertEqual("OK", self.cli(self.await_master(), "set", "kept", "yes"))
            self.assertIn("vedette_jvm_heap_max_bytes", self.metrics("vedette-0", 9121))
            wait_until("the console shows the server", lambda: "redis_db_keys" in self.metrics(CONSOLE, 8080))
            self.assertTrue(all(map(self.is_alive, space.pods())))
            space.delete_pod("vedette-0", graceful=True)
            space.await_pods(2)
            self.assertEqual("yes", self.cli("vedette-0", "get", "kept"))
            self.assert_backs_up(b"kept")

    def test_sentinel_with_tls_and_a_changed_password(self):
        with self.namespace(tls=True) as space:
            command = self.helm("mode=sentinel,sentinel.downAfterMilliseconds=10000,backup.enabled=true")
            run(*command)
            generated = space.get("secret", "vedette-cluster")["data"]
            space.await_pods(7)
            self.assertEqual("vedette-0", self.await_master())
            self.await_sentinels()
            self.await_console(6)

            with self.changing_password():
                run(*command)
                self.assertEqual(generated, space.get("secret", "vedette-cluster")["data"])
                wait_until("the liveness probe of the console fails", lambda: not self.is_alive(CONSOLE))
                space.delete_pod(CONSOLE, "vedette-sentinel-2", graceful=True)
                space.await_pods(7)
            self.await_sentinels()
            self.await_console(6)
            self.assertEqual("vedette-0", self.await_master())

            self.assertEqual("OK", self.cli("vedette-0", "set", "kept", "yes"))
            space.delete_pod("vedette-0", graceful=True)
            self.assertEqual(1, len(self.masters(["vedette-1", "vedette-2"])), "the failover must finish before the pod stops")
            space.await_pods(7)
            self.assertEqual("yes", self.cli(self.await_master(other_than="vedette-0"), "get", "kept"))
            self.assert_backs_up(b"kept")

    def test_quorum(self):
        with self.namespace() as space:
            run(*self.helm("mode=quorum,console.enabled=false"))
            space.await_pods(6)
            master = self.await_master()
            with self.changing_password():
                pass
            for graceful in (True, False):
                self.await_sentinels()
                wait_until("all servers are in sync", lambda: "quorum_in_sync_count:3" in self.cli(master, "info", "replication"))
                self.assertEqual("OK", self.cli(master, "set", "kept", master))
                if graceful:
                    space.delete_pod(master)
                else:
                    # The pod stays at first, with its label, as when its node is lost.
                    space.kubectl("exec", master, "--container=sidecar", "--", "bash", "-c", "kill -STOP -1")
                    space.signal(master, "STOP")
                previous, master = master, self.await_master(other_than=master)
                self.assertEqual(previous, self.cli(master, "get", "kept"))
                if not graceful:
                    self.assertNotIn("vedette.dev/role", space.pods()[previous]["metadata"]["labels"])
                    space.delete_pod(previous, graceful=False)
                space.await_pods(6)

    def test_cluster_with_tls(self):
        with self.namespace(tls=True) as space:
            options = self.all_options()
            self.deploy([*self.helm("mode=cluster,cluster.shards=2"), *options], pods=5)
            servers = [f"vedette-{i}" for i in range(4)]
            self.await_cluster(servers, replicas=2)
            self.await_console(4)
            for key in KEYS:
                self.assertEqual("OK", self.in_pod("vedette-0", "set", key, key))

            with self.changing_password():
                pass
            master = self.masters(servers)[0]
            space.delete_pod(master, graceful=True)
            self.assertEqual(2, len(self.masters(set(servers) - {master})), "the failover must finish before the pod stops")

            # Every server returns at another address. Only a running container can be signalled.
            wait_until(f"{master} runs again", lambda: space.pods().get(master, {}).get("status", {}).get("phase") == "Running")
            space.delete_pod(*space.pods(), graceful=False)
            space.await_pods(5)
            self.await_cluster(servers, replicas=2)

            self.deploy([*self.helm("mode=cluster,cluster.shards=3"), *options], pods=7)
            self.await_cluster(servers + ["vedette-4", "vedette-5"], replicas=3)
            self.assertNotEqual("0", self.cli("vedette-4", "dbsize"))
            self.assertEqual(list(KEYS), [self.in_pod(master, "get", key) for key in KEYS])

            self.deploy(self.rollback(1), pods=5)
            self.await_cluster(servers, replicas=2)
            self.assertEqual(list(KEYS), [self.in_pod(master, "get", key) for key in KEYS])
            self.assert_backs_up(b"\x01z\x01z", files=2)

    def test_cluster_with_a_write_quorum(self):
        with self.namespace() as space:
            # The job must run while Helm waits for the servers.
            values = "mode=cluster,console.enabled=false,cluster.shards=1,cluster.replicasPerShard=2,cluster.writeQuorum=true"
            self.deploy(self.helm(values), pods=3)
            servers = [f"vedette-{i}" for i in range(3)]
            master = self.masters(servers)[0]
            wait_until("all servers are in sync", lambda: "quorum_in_sync_count:3" in self.cli(master, "info", "replication"))
            self.assertEqual("OK", self.cli(master, "set", "kept", "yes"))
            space.delete_pod(master, graceful=True)
            successor, = self.masters(set(servers) - {master})
            wait_until("the new master accepts writes", lambda: self.cli(successor, "incr", "n").isdigit())
            self.assertEqual("yes", self.cli(successor, "get", "kept"))

    def test_cluster_scaling(self) -> None:
        with self.namespace() as space:
            values = "mode=cluster,console.enabled=false,scaleDownPolicy.enabled=true,cluster.shards="
            servers = [f"vedette-{i}" for i in range(6)]
            self.deploy(self.helm(values + "3"), pods=6)
            for key in KEYS:
                self.assertEqual("OK", self.in_pod("vedette-0", "set", key, key))
            checked(space.execute("vedette-0", "vedette", "cluster", "rebalance", "127.0.0.1:6379", "--password-file=/secrets/password",
                                  f"--weight={self.cli('vedette-0', 'cluster', 'myid')}=2"))
            weighted = self.slots()
            self.deploy(self.helm(values + "3"), pods=6)
            self.assertEqual(weighted, self.slots())

            space.lose_volume(self.masters(servers)[0])
            space.await_pods(6)
            self.await_cluster(servers, replicas=3)

            for pod in servers:
                self.assertEqual("OK", self.cli(pod, "config", "set", "maxmemory", "1"))
            self.deploy(self.helm(values + "2"), pods=6, status=1)
            self.assertEqual(weighted, self.slots())
            for pod in servers:
                self.assertEqual("OK", self.cli(pod, "config", "set", "maxmemory", "0"))

            # In the last step, pods return with their old volumes.
            for shards, replicas in [(2, 1), (2, 0), (3, 0)]:
                count = shards * (replicas + 1)
                self.deploy(self.helm(f"{values}{shards},cluster.replicasPerShard={replicas}"), pods=count)
                self.await_cluster(servers[:count], replicas=count - shards)
                self.assertIn(f"cluster_known_nodes:{count}\ncluster_size:{shards}", self.cli("vedette-0", "cluster", "info"))
                self.assertEqual(list(KEYS), [self.in_pod("vedette-0", "get", key) for key in KEYS])
            self.assertEqual("default", self.cli("vedette-0", "acl", "users"))

    def shrink_group(self, mode: str, count: int) -> None:
        """Shrinks to three servers and sentinels while the last server is the master, then takes the new master's volume."""
        values, last = f"mode={mode},console.enabled=false", f"vedette-{count - 1}"
        self.deploy(self.helm(f"{values},server.replicas={count},sentinel.replicas={count}"), pods=2 * count)
        self.await_master()
        wait_until("a write is acknowledged", lambda: self.cli("client", "-h", "vedette-master", "set", "kept", "yes") == "OK")
        self.assertEqual("OK", self.cli(last, "config", "set", "replica-priority", "1"))
        wait_until("a sentinel has the priority",
                   lambda: "slave-priority\n1\n" in self.cli("vedette-sentinel-0", "sentinel", "replicas", "mymaster"))
        wait_until("a failover starts", lambda: self.cli("vedette-sentinel-0", "sentinel", "failover", "mymaster") == "OK")
        wait_until("the last server is the master", lambda: self.space.endpoints("vedette-master") == [last])

        self.deploy(self.helm(values), pods=6)
        self.await_sentinels()
        for i in range(3):
            self.assertIn("num-slaves\n2\nnum-other-sentinels\n2", self.cli(f"vedette-sentinel-{i}", "sentinel", "master", "mymaster"))
        master = self.await_master()
        self.space.lose_volume(master)
        self.space.await_pods(6)
        self.await_master(other_than=master)
        self.assertEqual(["yes"] * 3, [self.cli(f"vedette-{i}", "get", "kept") for i in range(3)])

    def test_shrinking_in_sentinel_mode(self) -> None:
        with self.namespace():
            self.shrink_group("sentinel", 4)
            # The removed pods return with their old volumes.
            self.deploy(self.rollback(1), pods=8)
            self.assertEqual("yes", self.cli("vedette-3", "get", "kept"))

    def test_shrinking_in_quorum_mode(self) -> None:
        with self.namespace():
            self.shrink_group("quorum", 5)
            status = self.cli("vedette-sentinel-0", "sentinel", "quorum", "status", "mymaster")
            self.assertIn("\nmin-in-sync\n2\n", status)
            self.assertIn("\nvoters\n3\n", status)

    def test_upgrades_of_released_charts(self) -> None:
        # No pod can be scheduled here. The API server checks the immutable fields.
        old = self.released_chart(RELEASE)
        for mode in MODES:
            with self.namespace():
                run(*self.helm(f"mode={mode}", old), "--no-hooks",
                    *(f"--set={part}.nodeSelector.missing=label" for part in ("server", "sentinel", "console")))
                upgrade = self.upgrade("--timeout=20s")
                run(*upgrade, "--set=pauseRollout=true")
                run(*upgrade, "--set=pauseRollout=false")
                run(*upgrade, OPTIONS)
                run(*self.rollback(1), "--no-hooks")
                if mode == "cluster":
                    self.assert_undrained_pods_stay(upgrade)
                self.assertIn(f"starting in {mode} mode", run(*self.helm("pauseRollout=true"), "--dry-run=server"))

    def assert_undrained_pods_stay(self, upgrade: list[str]) -> None:
        run(*upgrade, "--set=cluster.shards=4,scaleDownPolicy.enabled=true")
        self.assert_fails("none can be drained", *upgrade, "--set=cluster.shards=3")
        self.assert_fails("cannot change to sentinel mode", *upgrade, "--set=mode=sentinel")
        kubectl = ["kubectl", f"--namespace={self.space.name}"]
        wait_until("the policy refuses kubectl scale", lambda: "have not been drained" in attempt(
            *kubectl, "scale", "statefulset/vedette", "--replicas=6", "--dry-run=server").stdout)
        self.assertEqual(8, self.space.get("statefulset", "vedette")["spec"]["replicas"])
