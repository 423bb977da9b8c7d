"""Runs the services of compose.yaml as Docker Compose resolves them."""
import json
import signal
import unittest

from containers import Container, engine
from support import ROOT, attempt, run, wait_until

SERVERS = ["server-1", "server-2", "server-3"]
SENTINELS = ["sentinel-1", "sentinel-2", "sentinel-3"]


class ComposeTest(unittest.TestCase):

    def setUp(self):
        self.running = {}
        self.volumes = {name: engine().new_volume(999, 999) for name in SERVERS + SENTINELS + ["console"]}
        self.addCleanup(lambda: self.stop(*self.running, how=signal.SIGKILL))

    def start(self, password, *names):
        self.password = password
        services = json.loads(run("env", f"VEDETTE_PASSWORD={password}", "docker-compose", "-f", ROOT / "packaging/compose/compose.yaml",
                                  "config", "--format=json"))["services"]
        self.assertEqual(set(self.volumes), set(services))
        for name in names:
            mounts = {volume["target"]: self.volumes[volume["source"]] for volume in services[name]["volumes"]}
            self.running[name] = Container(engine().new_address(), mounts, services[name]["environment"], user=999)
        engine().set_hosts({container.address: name for name, container in self.running.items()})
        for name in names:
            self.running[name].start(*services[name]["command"], *(["--warm-up", "no"] if name in SERVERS else []))
        for name in sorted(set(names) - {"console"}):
            wait_until(f"{name} is healthy", lambda: self.running[name].attempt(*services[name]["healthcheck"]["test"][1:]).returncode == 0
                       or self.assertTrue(self.running[name].is_running(), self.running[name].log.read_text()))

    def stop(self, *names, how=signal.SIGTERM):
        for name in names:
            self.running.pop(name).stop(how)

    def cli(self, name, *command):
        return attempt("env", f"REDISCLI_AUTH={self.password}", "redis-cli", "-h", self.running[name].address,
                       "-p", 26379 if name in SENTINELS else 6379, *command).stdout.strip()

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
