"""Runs the services of compose.yaml and nodes.yaml with Docker Compose."""
import signal
import unittest
from pathlib import Path

from containers import DOCKER_RUN, IMAGE, Container
from support import ROOT, attempt, run, wait_until

SERVERS = ["server-1", "server-2", "server-3"]
SENTINELS = ["sentinel-1", "sentinel-2", "sentinel-3"]
NODES = ["node-1", "node-2", "node-3"]
PORTS = {"master": 6390, **dict.fromkeys(SENTINELS, 26379)}


class Project(unittest.TestCase):
    file: str
    names: list[str]

    def setUp(self):
        self.running = {}
        self.addCleanup(self.compose, "down", "--volumes", "--timeout=0")

    def compose(self, *arguments: str) -> str:
        return run("env", f"VEDETTE_IMAGE={IMAGE}", f"VEDETTE_PASSWORD={self.password}", f"VEDETTE_CLUSTER_SECRET={'s' * 32}",
                   "docker-compose", "-f", ROOT / "packaging/compose" / self.file, *arguments)

    def start(self, password, *names):
        self.password = password
        self.assertEqual(set(self.names), set(self.compose("config", "--services").split()))
        self.compose("up", "--detach", "--wait", "--wait-timeout=300", "--pull=never", *names)
        self.running.update({name: Container(self.compose("ps", "--quiet", name)) for name in names})

    def stop(self, *names, how=signal.SIGTERM):
        for name in names:
            self.running.pop(name).stop(how)

    def metrics(self, name, directory):
        console = self.running[name]
        password = console.attempt("cat", f"{directory}/console-admin-password").stdout.strip()
        return attempt("curl", "-s", "-u", f"admin:{password}", f"http://{console.address}:8080/metrics").stdout

    def cli(self, name, *command):
        return attempt("env", f"REDISCLI_AUTH={self.password}", "redis-cli", "-h", self.running[name].address,
                       "-p", PORTS.get(name, 6379), *command).stdout.strip()


class ComposeTest(Project):
    file = "compose.yaml"
    names = [*SERVERS, *SENTINELS, "console"]

    def master(self):
        """Returns the master if all sentinels agree on it."""
        reported = {self.cli(name, "sentinel", "get-master-addr-by-name", "mymaster").split("\n")[0] for name in SENTINELS}
        return reported.pop() if len(reported) == 1 else None

    def test_failover_and_a_restart_with_another_password(self):
        self.start('a"b c\\', *self.names)
        wait_until("the sentinels know all nodes", lambda: all(
            "num-slaves\n2\nnum-other-sentinels\n2" in self.cli(name, "sentinel", "master", "mymaster") for name in SENTINELS))
        self.assertEqual("OK", self.cli("server-1", "set", "kept", "yes"))
        wait_until("the replicas have the write", lambda: all(self.cli(name, "get", "kept") == "yes" for name in SERVERS))
        wait_until("the console shows six nodes", lambda: 6 == sum(
            line.startswith("redis_up{") and line.endswith(" 1.0") for line in self.metrics("console", "/data").splitlines()))

        self.stop("server-1", "console", how=signal.SIGKILL)
        wait_until("a replica is promoted", lambda: self.master() in SERVERS[1:])
        master = self.master()

        self.stop(*reversed(SERVERS[1:] + SENTINELS))
        self.start("it's #new", *SERVERS, *SENTINELS)
        logs = "".join(f"\n{name}:\n{container.log()}" for name, container in self.running.items())
        self.assertEqual(["yes"] * 3, [self.cli(name, "get", "kept") for name in SERVERS], logs)
        self.assertEqual(master, self.master(), logs)
        self.assertIn("master_link_status:up", self.cli("server-1", "info", "replication"), logs)


class NodesTest(Project):
    file = "nodes.yaml"
    names = [*NODES, "master"]

    def master(self):
        return self.cli("master", "config", "get", "replica-announce-ip").split("\n")[-1]

    def test_one_address_through_a_failover_and_a_restart_with_another_password(self):
        self.start('a"b c\\', *self.names)
        self.assertEqual("OK", self.cli("master", "set", "kept", "yes"))
        self.assertIn("NOAUTH", run("redis-cli", "-p", 6390, "ping"), "the published port")
        self.assertIn("NOAUTH", attempt("redis-cli", "-h", self.running["master"].address, "-p", 6390, "ping").stdout)
        for container in self.running.values():
            self.assertNotIn(self.password, Path(f"/proc/{container.pid()}/cmdline").read_text())
        node = self.running["node-1"]
        wait_until("the cluster uses the secret", lambda: "records sealed" in node.log())
        wait_until("the console replies", lambda: "redis_up{" in self.metrics("node-1", "/data/console"))

        first = self.master()
        self.stop(first, how=signal.SIGKILL)
        wait_until("writes resume", lambda: self.cli("master", "set", "later", "yes") == "OK")

        # The nodes get new addresses, which the running forwarder must resolve.
        self.stop(*set(NODES) - {first})
        # Docker assigns the lowest free address, so this container takes one of theirs.
        run(*DOCKER_RUN, "--detach", "--name=filler", "--network=vedette-nodes_default", IMAGE, "sleep", 600)
        self.addCleanup(run, "docker", "rm", "--force", "filler")
        self.start(self.password, *NODES)
        wait_until("the forwarder finds the group", lambda: self.cli("master", "mget", "kept", "later") == "yes\nyes")

        self.stop(*self.names)
        self.start("it's #new", *self.names)
        self.assertEqual("2", self.cli("master", "del", "kept", "later"))
