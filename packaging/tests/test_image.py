"""The image as a replacement for Redis's."""
import os
import signal
import unittest

from containers import DOCKER_RUN, IMAGE, new_volume, start
from support import attempt, run, wait_until


class ImageTest(unittest.TestCase):

    def start(self, *arguments, volume=None, entrypoint=True, env=None, port=6379):
        container = start(volume or new_volume(), *arguments, entrypoint=entrypoint, env=env)
        self.addCleanup(container.stop, signal.SIGKILL)
        wait_until("the usual health check passes", lambda: container.attempt("redis-cli", "-p", port, "ping").stdout == "PONG\n"
                   or self.assertTrue(container.is_running(), container.log()))
        return container

    def test_size(self):
        size = int(run(*DOCKER_RUN, IMAGE, "du", "-sbx", "/").split()[0])
        print(f"  the image holds {size / 1e6:.0f} MB")
        self.assertLess(size, 245e6, "the limit is 250 MB, including the layer's tar headers")

    def test_version_and_help(self):
        self.assertIn("Redis server v=", run(*DOCKER_RUN, IMAGE, "--version"))
        self.assertIn("Redis server v=", run(*DOCKER_RUN, IMAGE, "docker-entrypoint.sh", "redis-server", "-v"))
        self.assertRegex(attempt(*DOCKER_RUN, IMAGE, "--help").stdout, "^Usage")
        self.assertIn("--sentinel", run(*DOCKER_RUN, IMAGE, "vedette", "cli", "--help"))

    def test_every_way_to_start_persists_to_a_volume_of_root(self):
        volume = new_volume()
        ways = [(True, ["--appendonly", "yes"]), (True, ["sh", "-c", "exec redis-server --appendonly yes"]),
                (False, ["redis-server", "--appendonly", "yes"])]
        for count, (entrypoint, arguments) in enumerate(ways, 1):
            run("chown", "-R", "0:0", volume)
            container = self.start(*arguments, volume=volume, entrypoint=entrypoint)
            self.assertEqual(str(count), run("redis-cli", "-h", container.address, "incr", "starts"), "from another host")
            self.assertEqual(999, os.stat(f"/proc/{container.pid()}").st_uid)
            self.assertEqual(0, container.stop())
            self.assertEqual(0o600, (volume / "dump.rdb").stat().st_mode & 0o777)

    def test_orphans_are_reaped(self) -> None:
        for entrypoint, arguments in [(True, []), (False, ["redis-server"]), (True, ["vedette-member", "standalone"])]:
            container = self.start(*arguments, entrypoint=entrypoint)
            orphan = int(container.attempt("sh", "-c", "sleep 1 > /dev/null 2>&1 & echo $!").stdout)
            wait_until("the orphan is gone", lambda: container.attempt("test", "!", "-e", f"/proc/{orphan}").returncode == 0, 20)
            self.assertEqual(0, container.stop())

    def test_a_member_that_waits_for_others_stops_on_sigterm(self) -> None:
        container = start(new_volume(), "vedette-member", "server", env={"NAME": "server", "SENTINELS": "127.0.0.1"})
        wait_until("the member waits", lambda: "querying" in container.log())
        self.assertEqual(128 + signal.SIGTERM, container.stop())

    def test_an_included_file_can_enable_protected_mode(self):
        volume = new_volume()
        (volume / "redis.conf").write_text("include /data/more.conf\n")
        (volume / "more.conf").write_text("protected-mode yes\n")
        container = self.start("/data/redis.conf", volume=volume)
        self.assertIn("DENIED", attempt("redis-cli", "-h", container.address, "ping").stdout)

    def test_the_documented_sentinel_starts_on_a_new_volume_and_keeps_its_state(self):
        volume, identities = new_volume(), set()
        for _ in range(2):
            container = self.start("vedette-sentinel", "/data/sentinel.conf", volume=volume, port=26379,
                                   env={"SENTINEL_MONITOR": "mymaster 127.0.0.1 6379 2"})
            sentinel = ["redis-cli", "-h", container.address, "-p", 26379, "sentinel"]
            self.assertEqual("127.0.0.1\n6379", run(*sentinel, "get-master-addr-by-name", "mymaster"))
            identities.add(run(*sentinel, "myid"))
            self.assertEqual(0, container.stop())
        self.assertEqual(1, len(identities))

    def test_a_node_and_a_forwarder_drop_root_but_the_tools_do_not(self):
        volume = new_volume()
        (volume / "node.conf").write_text("bind 127.0.0.1\n")
        for line, arguments in [("Waiting for", ["node", "/data/node.conf", "--peers", "127.0.0.1,127.0.0.2,127.0.0.3"]),
                                ("Ready to accept", ["forward", "--sentinel", "127.0.0.1"])]:
            run("chown", "0:0", volume)
            run(*DOCKER_RUN, f"--volume={volume}:/data", IMAGE, "vedette", "--version")
            self.assertEqual(0, volume.stat().st_uid)
            container = start(volume, "vedette", *arguments)
            self.addCleanup(container.stop, signal.SIGKILL)
            wait_until(f"the log has '{line}'", lambda: line in container.log()
                       or self.assertTrue(container.is_running(), container.log()))
            self.assertEqual(999, os.stat(f"/proc/{container.pid()}").st_uid)
            self.assertEqual(0, container.stop())
