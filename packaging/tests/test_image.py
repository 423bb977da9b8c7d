"""The image as a replacement for Redis's."""
import os
import signal
import unittest

from containers import Container, engine
from support import attempt, run, wait_until


class ImageTest(unittest.TestCase):

    def start(self, *arguments, volume=None, entrypoint=True, env=None, port=6379):
        container = Container(engine().new_address(), {"/data": volume or engine().new_volume()}, env or {})
        container.start(*arguments, entrypoint=entrypoint)
        self.addCleanup(container.stop, signal.SIGKILL)
        wait_until("the usual health check passes", lambda: container.attempt("redis-cli", "-p", port, "ping").stdout == "PONG\n"
                   or self.assertTrue(container.is_running(), container.log.read_text()))
        return container

    def test_size(self):
        size = int(run("du", "-sb", engine().root).split()[0])
        print(f"  the image holds {size / 1e6:.0f} MB")
        self.assertLess(size, 245e6, "the limit is 250 MB, including the layer's tar headers")

    def test_version_and_help(self):
        container = Container(engine().new_address(), {"/data": engine().new_volume()}, {})
        self.assertIn("Redis server v=", container.run("entrypoint", "--version"))
        self.assertIn("Redis server v=", container.run("docker-entrypoint.sh", "redis-server", "-v"))
        self.assertRegex(container.attempt("entrypoint", "--help").stdout, "^Usage")
        self.assertIn("--sentinel", container.run("entrypoint", "vedette", "cli", "--help"))

    def test_every_way_to_start_persists_to_a_volume_of_root(self):
        volume = engine().new_volume()
        ways = [(True, ["--appendonly", "yes"]), (True, ["sh", "-c", "exec redis-server --appendonly yes"]),
                (False, ["redis-server", "--appendonly", "yes"])]
        for count, (entrypoint, arguments) in enumerate(ways, 1):
            run("chown", "-R", "0:0", volume)
            container = self.start(*arguments, volume=volume, entrypoint=entrypoint)
            self.assertEqual(str(count), run("redis-cli", "-h", container.address, "incr", "starts"), "from another host")
            self.assertEqual(999, os.stat(f"/proc/{container.pid()}").st_uid)
            self.assertEqual(0, container.stop())
            self.assertEqual(0o600, (volume / "dump.rdb").stat().st_mode & 0o777)

    def test_an_included_file_can_enable_protected_mode(self):
        volume = engine().new_volume()
        (volume / "redis.conf").write_text("include /data/more.conf\n")
        (volume / "more.conf").write_text("protected-mode yes\n")
        container = self.start("/data/redis.conf", volume=volume)
        self.assertIn("DENIED", attempt("redis-cli", "-h", container.address, "ping").stdout)

    def test_the_documented_sentinel_starts_on_a_new_volume_and_keeps_its_state(self):
        volume, identities = engine().new_volume(), set()
        for _ in range(2):
            container = self.start("vedette-sentinel", "/data/sentinel.conf", volume=volume, port=26379,
                                   env={"SENTINEL_MONITOR": "mymaster 127.0.0.1 6379 2"})
            sentinel = ["redis-cli", "-h", container.address, "-p", 26379, "sentinel"]
            self.assertEqual("127.0.0.1\n6379", run(*sentinel, "get-master-addr-by-name", "mymaster"))
            identities.add(run(*sentinel, "myid"))
            self.assertEqual(0, container.stop())
        self.assertEqual(1, len(identities))

    def test_a_node_and_a_forwarder_drop_root_but_the_tools_do_not(self):
        volume = engine().new_volume()
        (volume / "node.conf").write_text("bind 127.0.0.1\n")
        for line, arguments in [("Waiting for", ["node", "/data/node.conf", "--peers", "127.0.0.1,127.0.0.2,127.0.0.3"]),
                                ("Ready to accept", ["forward", "--sentinel", "127.0.0.1"])]:
            container = Container(engine().new_address(), {"/data": volume}, {})
            run("chown", "0:0", volume)
            container.run("vedette", "--version")
            self.assertEqual(0, volume.stat().st_uid)
            container.start("vedette", *arguments)
            self.addCleanup(container.stop, signal.SIGKILL)
            wait_until(f"the log has '{line}'", lambda: line in container.log.read_text()
                       or self.assertTrue(container.is_running(), container.log.read_text()))
            self.assertEqual(999, os.stat(f"/proc/{container.pid()}").st_uid)
            self.assertEqual(0, container.stop())
