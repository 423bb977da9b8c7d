"""The command lines of nodes.yaml and vedette-node.service, with the programs of this checkout. Needs Helm and a build.

Each test adds a fault that the program detects after it has parsed its flags and configuration, and before it opens a socket.
"""
import os
import re
import tempfile
import unittest
from pathlib import Path

from support import DIE_WITH_TEST, ROOT, WAIT_SECONDS_MAX, Result, attempt
from test_rendering import parse

PACKAGING = ROOT / "packaging"
NOT_A_PEER = ["--bind", "127.0.0.1"]
SECRET = "it's a \"secret\" of over 32 characters\\"


class CommandLinesTest(unittest.TestCase):

    def setUp(self) -> None:
        self.data = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.data / "hosts").write_text("".join(f"192.0.2.{number} node-{number}\n" for number in (1, 2, 3)))

    def attempt(self, *command: str) -> Result:
        return attempt(*DIE_WITH_TEST, "timeout", WAIT_SECONDS_MAX, "env", f"PATH={ROOT}/bin:{PACKAGING}/container:{os.environ['PATH']}",
                       f"DATA={self.data}", "VEDETTE_NO_CACHE_BUILD=1",
                       f"VEDETTE_JAVA_OPTS=-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file={self.data}/hosts", *command)

    def service(self, name: str, *fault: str) -> Result:
        service = parse((PACKAGING / "compose/nodes.yaml").read_text())[0]["services"][name]
        self.assertNotIn("$", "".join(service["command"]), "other users can see a command line")
        return self.attempt(*(f"{variable}={SECRET}" for variable in service["environment"]), *service["command"], *fault)

    def test_a_node_of_the_compose_file(self) -> None:
        (self.data / "hosts").write_text("".join(f"127.0.0.{number} node-{number}\n" for number in (1, 2, 3)))
        (self.data / "cluster.secret").write_text(SECRET)  # As an earlier release has left it.
        # The node reads the secret just before the files for TLS.
        self.assertIn("also needs --cluster-key-file", self.service("node-1", "--bind", "127.0.0.1", "--cluster-cert-file", "none").stdout)
        self.assertEqual([], [file.name for file in self.data.rglob("*") if file.is_file() and "32 characters" in file.read_text()])
        self.assertNotIn("requirepass", (self.data / "redis.conf").read_text())
        self.assertEqual(0o600, (self.data / "redis.conf").stat().st_mode & 0o777)

    def test_the_forwarder_of_the_compose_file(self) -> None:
        self.assertRegex(self.service("master", "--maxclients=0").stdout, "^vedette forward: .*--maxclients")

    def test_the_unit_with_the_examples_in_its_files(self) -> None:
        def read(name: str) -> str:
            return re.sub("/etc/vedette|/var/lib/vedette-node", str(self.data), (PACKAGING / "debian" / name).read_text())

        (self.data / "node.conf").write_text(re.sub(r"(?m)^# (?=[a-z])", "", read("node.conf")))
        (self.data / "cluster.secret").write_text(SECRET)
        command, = re.findall(r"ExecStart=/usr/bin/(.*) \$OPTIONS", read("vedette-node.service"))
        options, = re.findall(r"#OPTIONS=(.*)", read("vedette-node.default"))
        self.assertIn("'bind 127.0.0.1' matches none", self.attempt(*command.split(), *options.split(), *NOT_A_PEER).stdout)
        self.assertIn(f"RestartPreventExitStatus={self.attempt(*command.split()).returncode}\n", read("vedette-node.service"))
