"""Runs the services of compose.yaml and nodes.yaml as Docker Compose resolves them."""
import json
import signal
import unittest
from pathlib import Path

from containers import Container, engine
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
        self.volumes = {name: engine().new_volume(999, 999) for name in self.names}
        self.addCleanup(lambda: self.stop(*self.running, how=signal.SIGKILL))

    def start(self, password, *names):
        self.password = password
        services = json.loads(run("env", f"VEDETTE_PASSWORD={password}", f"VEDETTE_CLUSTER_SECRET={'s' * 32}", "docker-compose",
                                  "-f", ROOT / "packaging/compose" / self.file, "config", "--format=json"))["services"]
        self.assertEqual(set(self.volumes), set(services))
        for name in names:
            mounts = {volume["target"]: self.volumes[volume["source"]] for volume in services[name].get("volumes", [])}
            self.running[name] = Container(engine().new_address(), mounts, services[name]["environment"], user=999)
        engine().set_hosts({container.address: name for name, container in self.running.items()})
        for name in names:
            self.running[name].start(*services[name]["command"], *(["--warm-up", "no"] if name in SERVERS + NODES else []))
        for name in sorted(set(names) - {"console"}):
            wait_until(f"{name} is healthy", lambda: self.running[name].attempt(*services[name]["healthcheck"]["test"][1:]).returncode == 0
                       or self.assertTrue(self.running[name].is_running(), self.running[name].log.read_text()))

    def stop(self, *names, how=signal.SIGTERM):
        for name in names:
            self.running.pop(name).stop(how)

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
        self.start('a"b c\\', *self.volumes)
        wait_until("the sentinels know all nodes", lambda: all(
            "num-slaves\n2\nnum-other-sentinels\n2" in self.cli(name, "sentinel", "master", "mymaster") for name in SENTINELS))
        self.assertEqual("OK", self.cli("server-1", "set", "kept", "yes"))
        wait_until("the replicas have the write", lambda: all(self.cli(name, "get", "kept") == "yes" for name in SERVERS))
        metrics = f"http://{self.running['console'].address}:8080/metrics"
        wait_until("the console shows six nodes", lambda: 6 == sum(
            line.startswith("redis_up{") and line.endswith(" 1.0") for line in attempt("curl", "-s", metrics).stdout.splitlines()))

        self.stop("server-1", "console", how=signal.SIGKILL)
        wait_until("a replica is promoted", lambda: self.master() in SERVERS[1:])
        master = self.master()

        self.stop(*reversed(SERVERS[1:] + SENTINELS))
        self.start("it's #new", *SERVERS, *SENTINELS)
        logs = "".join(f"\n{name}:\n{container.log.read_text()}" for name, container in self.running.items())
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
        self.assertIn("NOAUTH", attempt("redis-cli", "-h", self.running["master"].address, "-p", 6390, "ping").stdout)
        for container in self.running.values():
            self.assertNotIn(self.password, Path(f"/proc/{container.pid()}/cmdline").read_text())
        node = self.running["node-1"]
        wait_until("the cluster uses the secret", lambda: "records sealed" in node.log.read_text())
        wait_until("the console replies", lambda: "redis_up{" in attempt("curl", "-s", f"http://{node.address}:8080/metrics").stdout)

        first = self.master()
        self.stop(first, how=signal.SIGKILL)
        wait_until("writes resume", lambda: self.cli("master", "set", "later", "yes") == "OK")

        # The nodes get new addresses, which the running forwarder must resolve.
        self.stop(*set(NODES) - {first})
        self.start(self.password, *NODES)
        wait_until("the forwarder finds the group", lambda: self.cli("master", "mget", "kept", "later") == "yes\nyes")

        self.stop(*self.names)
        self.start("it's #new", *self.names)
        self.assertEqual("2", self.cli("master", "del", "kept", "later"))
