"""The Helm chart: its rendering, and each mode running against a real API server."""
import contextlib
import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from containers import engine
from kubernetes import Namespace, make_certificate
from support import DIE_WITH_TEST, ROOT, attempt, run, wait_until

CHART = ROOT / "packaging/helm/vedette"
MANIFESTS = ROOT / "packaging/kubernetes"
MODES = ["standalone", "sentinel", "quorum", "cluster"]
QUICK = {"PASSWORD_GRACE_SECONDS": "15"}
CONSOLE = "vedette-console-0"
POD_TLS = ["--tls", "--cacert", "/tls/ca.crt", "--cert", "/tls/tls.crt", "--key", "/tls/tls.key"]
KEYS = "abcdefghijklmnopqrstuvwxyz"


class ChartRenderingTest(unittest.TestCase):

    def test_every_mode_passes_helm_and_the_schemas(self):
        variants = ["tls.enabled=true,tls.existingSecret=t,auth.existingSecret=a,networkPolicy.clients[0].podSelector.matchLabels.a=b",
                    "console.enabled=false,metrics.enabled=false,masterService.enabled=false,antiAffinity=preferred", "image.tag=v1"]
        with tempfile.TemporaryDirectory() as directory:
            for mode in MODES:
                for number, values in enumerate(variants):
                    run("helm", "lint", "--strict", CHART, f"--set=mode={mode},{values}")
                    Path(directory, f"{mode}{number}.yaml").write_text(run("helm", "template", "a", CHART, f"--set=mode={mode},{values}"))
            print(" ", run(MANIFESTS / "check.sh", *Path(directory).iterdir()))

    def test_unsafe_values_are_refused(self):
        for values, message in [("mode=quorum,server.persistence.enabled=false", "needs server.persistence"),
                                ("mode=quorum,server.replicas=2", "at least 3"), ("tls.enabled=true", "needs tls.existingSecret"),
                                ("mode=shards", "mode"), ("sentinel.replica=3", "replica")]:
            result = attempt("helm", "template", "a", CHART, f"--set={values}")
            self.assertNotEqual(0, result.returncode, values)
            self.assertIn(message, result.stdout)

    def test_the_notes_warn_of_a_write_quorum_without_a_spare_copy(self) -> None:
        for values, warns in [("mode=cluster", False), ("mode=quorum", False), ("mode=quorum,server.config=write-quorum 3", True),
                              ("mode=cluster,server.config=write-quorum majority", True)]:
            notes = run("helm", "install", "--dry-run=client", "a", CHART, f"--set={values}")
            self.assertEqual(warns, "Writes stop when one pod is down" in notes, values)

    def test_the_plain_manifests_are_current(self):
        with tempfile.TemporaryDirectory() as directory:
            run(MANIFESTS / "generate.sh", directory)
            self.assertEqual({file.name: file.read_text() for file in Path(directory).iterdir()},
                             {file.name: file.read_text() for file in MANIFESTS.glob("*.yaml")}, "run packaging/kubernetes/generate.sh")


class ChartRunningTest(unittest.TestCase):

    @contextlib.contextmanager
    def namespace(self, name, tls=False):
        self.space, self.tls = Namespace(name), []
        self.password = "a\"b 'c' $(d) \\"
        self.set_password(self.password)
        if tls:
            key, certificate = (engine().new_volume() / name for name in ("key", "certificate"))
            make_certificate(key, certificate)
            self.space.kubectl("create", "secret", "generic", "tls", f"--from-file=tls.key={key}", f"--from-file=tls.crt={certificate}",
                               f"--from-file=ca.crt={certificate}")
            self.tls = ["--tls", "--cacert", certificate, "--cert", certificate, "--key", key]
        try:
            yield self.space
        except BaseException:
            print(self.space.logs())
            raise
        finally:
            self.space.close()

    def set_password(self, password):
        self.space.kubectl("apply", "-f", "-", stdin=json.dumps(
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "login"}, "stringData": {"password": password}}))

    def helm(self, values):
        values += ",auth.existingSecret=login,server.config=warm-up no" + (",tls.enabled=true,tls.existingSecret=tls" if self.tls else "")
        return ["helm", "upgrade", "--install", "vedette", str(CHART), f"--namespace={self.space.name}", f"--set={values}"]

    @contextlib.contextmanager
    def installing(self, values, *options):
        """Runs Helm during the block, which must start the pods that Helm may wait for."""
        helm = subprocess.Popen([*DIE_WITH_TEST, *self.helm(values), *options], stdout=subprocess.DEVNULL)
        self.addCleanup(helm.kill)
        yield
        self.assertEqual(0, helm.wait(60))

    @contextlib.contextmanager
    def changing_password(self):
        """Changes the Secret, runs the block, and waits for the end of the rotation."""
        old, self.password = self.password, "the new one"
        self.set_password(self.password)
        for pod in self.space.pods.values():
            pod.refresh_volumes()
        yield
        nodes = [name for name, pod in self.space.pods.items() if "sidecar" in pod.containers]
        wait_until("only the new password is accepted", lambda: all(
            self.cli(pod, "ping") == "PONG" and "WRONGPASS" in self.cli(pod, "auth", old) for pod in nodes))

    def in_pod(self, pod, *command):
        """Runs a cluster client in a pod, where the announced host names resolve."""
        return self.space.pods[pod].main.run("env", f"REDISCLI_AUTH={self.password}", "redis-cli", "-c", *POD_TLS, *command)

    def masters(self, pods):
        return [pod for pod in pods if self.cli(pod, "role").startswith("master")]

    def cli(self, pod, *command):
        return attempt("env", f"REDISCLI_AUTH={self.password}", "redis-cli", *self.tls, "-h", self.space.pods[pod].address,
                       "-p", 26379 if "sentinel" in pod else 6379, *command).stdout.strip()

    def await_master(self, other_than=None):
        def selected():
            pods = self.space.endpoints("vedette-master")
            return len(pods) == 1 and pods != [other_than] and pods[0] in self.space.pods and self.cli(pods[0], "incr", "n").isdigit()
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

    def await_console(self, nodes):
        def shown():
            return [line for line in self.metrics(CONSOLE, 8080).splitlines() if line.startswith("redis_up{")]
        wait_until(f"the console reaches {nodes} nodes", lambda: sum(line.endswith(" 1.0") for line in shown()) >= nodes)
        self.assertEqual(nodes, len(shown()), shown())

    def metrics(self, pod, port):
        return attempt("curl", "-s", f"http://{self.space.pods[pod].address}:{port}/metrics").stdout

    def test_the_plain_manifests_apply(self):
        with self.namespace("plain") as space:
            space.kubectl("apply", "--validate=strict", "--warnings-as-errors", "-f", MANIFESTS)
            wait_until("seven pods are admitted", lambda: len(space.get("pods")["items"]) == 7)

    def test_standalone(self):
        with self.namespace("standalone") as space:
            run(*self.helm("mode=standalone"))
            space.start_pods(2, QUICK)
            self.assertEqual("OK", self.cli(self.await_master(), "set", "kept", "yes"))
            self.assertIn("vedette_jvm_heap_max_bytes", self.metrics("vedette-0", 9121))
            wait_until("the console shows the server", lambda: "redis_db_keys" in self.metrics(CONSOLE, 8080))
            self.assertTrue(all(pod.is_alive() for pod in space.pods.values()))
            space.delete_pod("vedette-0", graceful=True)
            space.start_pods(2, QUICK)
            self.assertEqual("yes", self.cli("vedette-0", "get", "kept"))

    def test_sentinel_with_tls_and_a_changed_password(self):
        with self.namespace("sentinel", tls=True) as space:
            command = self.helm("mode=sentinel,sentinel.downAfterMilliseconds=10000")
            run(*command)
            generated = space.get("secret", "vedette-cluster")["data"]
            space.start_pods(7, QUICK)
            self.assertEqual("vedette-0", self.await_master())
            self.await_sentinels()
            self.await_console(6)

            with self.changing_password():
                run(*command)
                self.assertEqual(generated, space.get("secret", "vedette-cluster")["data"])
                self.assertFalse(space.pods[CONSOLE].is_alive(), "the kubelet must restart the console")
                space.delete_pod(CONSOLE, graceful=True)
                space.delete_pod("vedette-sentinel-2", graceful=True)
                space.start_pods(7, QUICK)
            self.await_sentinels()
            self.await_console(6)
            self.assertEqual("vedette-0", self.await_master())

            self.assertEqual("OK", self.cli("vedette-0", "set", "kept", "yes"))
            space.delete_pod("vedette-0", graceful=True)
            self.assertEqual(1, len(self.masters(["vedette-1", "vedette-2"])), "the failover must finish before the pod stops")
            space.start_pods(7, QUICK)
            self.assertEqual("yes", self.cli(self.await_master(other_than="vedette-0"), "get", "kept"))

    def test_quorum(self):
        with self.namespace("quorum") as space:
            run(*self.helm("mode=quorum,console.enabled=false"))
            space.start_pods(6, QUICK)
            master = self.await_master()
            with self.changing_password():
                pass
            for graceful in (True, False):
                self.await_sentinels()
                wait_until("all servers are in sync", lambda: "quorum_in_sync_count:3" in self.cli(master, "info", "replication"))
                self.assertEqual("OK", self.cli(master, "set", "kept", master))
                # The pod object stays at first, with its label, as when its node is lost.
                space.pods.pop(master).stop(graceful)
                previous, master = master, self.await_master(other_than=master)
                self.assertEqual(previous, self.cli(master, "get", "kept"))
                space.kubectl("delete", "pod", previous)
                space.start_pods(6, QUICK)

    def test_cluster_with_tls(self):
        with self.namespace("cluster", tls=True) as space:
            with self.installing("mode=cluster,cluster.shards=2"):
                space.start_pods(6, QUICK)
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

            # Every server returns at another address.
            for pod in list(space.pods):
                space.delete_pod(pod, graceful=False)
            space.start_pods(5, QUICK)
            self.await_cluster(servers, replicas=2)

            with self.installing("mode=cluster,cluster.shards=3"):
                space.start_pods(8, QUICK)
            self.await_cluster(servers + ["vedette-4", "vedette-5"], replicas=3)
            self.assertNotEqual("0", self.cli("vedette-4", "dbsize"))
            self.assertEqual(list(KEYS), [self.in_pod(master, "get", key) for key in KEYS])

    def test_cluster_with_a_write_quorum(self):
        with self.namespace("cluster-quorum") as space:
            # The job must run while Helm waits for the servers.
            with self.installing("mode=cluster,console.enabled=false,cluster.shards=1,cluster.replicasPerShard=2,cluster.writeQuorum=true",
                                 "--wait"):
                space.start_pods(4, QUICK)
            servers = [f"vedette-{i}" for i in range(3)]
            master = self.masters(servers)[0]
            wait_until("all servers are in sync", lambda: "quorum_in_sync_count:3" in self.cli(master, "info", "replication"))
            self.assertEqual("OK", self.cli(master, "set", "kept", "yes"))
            space.delete_pod(master, graceful=True)
            successor, = self.masters(set(servers) - {master})
            wait_until("the new master accepts writes", lambda: self.cli(successor, "incr", "n").isdigit())
            self.assertEqual("yes", self.cli(successor, "get", "kept"))
