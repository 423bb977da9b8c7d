"""The files of `make release`: those in $RELEASE, or the newest in target/release."""
import json
import os
import re
import tarfile
import unittest
from pathlib import Path

from machine import Machine
from support import ROOT, run, wait_until


class ReleaseTest(unittest.TestCase):

    def setUp(self):
        self.release = Path(os.environ.get("RELEASE") or max(ROOT.glob("target/release/[0-9]*"), key=os.path.getmtime)).resolve()
        self.version = self.release.name
        self.architecture = run("dpkg", "--print-architecture")

    def file(self, suffix):
        return self.release / f"vedette-{self.version}{suffix}"

    def names(self, suffix):
        with tarfile.open(self.file(suffix)) as archive:
            return {name.partition("/")[2] for name in archive.getnames()}

    def test_every_file_has_a_checksum(self):
        checked = run("sh", "-c", 'cd "$0" && sha256sum --check SHA256SUMS', self.release)
        self.assertEqual({f"{file.name}: OK" for file in self.release.iterdir() if file.name != "SHA256SUMS"}, set(checked.splitlines()))

    def test_contents(self):
        for suffix, has_runtime in ((".tar.gz", False), (f"-linux-{self.architecture}.tar.gz", True)):
            names = self.names(suffix)
            self.assertLessEqual({"bin/vedette", "conf/redis.conf", "docs/README.md", "examples/monitoring/alerts.yml", "LICENSE"}, names)
            self.assertEqual(has_runtime, "runtime/bin/java" in names)
        maven = self.names("-maven.tar.gz")
        for artifact in ("vedette-junit5", "vedette-embedded", "vedette-vertx"):
            for ending in (".pom", ".jar", "-sources.jar", "-javadoc.jar"):
                self.assertIn(f"dev/vedette/{artifact}/{self.version}/{artifact}-{self.version}{ending}", maven)
        for artifact in ("vedette-socket", "store-verticle", "vedette-store", "vedette-json", "vedette-probabilistic", "vedette-search",
                         "vedette-timeseries", "vedette-vectorset", "vedette-array"):
            for ending in (".pom", ".jar"):
                self.assertIn(f"dev/vedette/{artifact}/{self.version}/{artifact}-{self.version}{ending}", maven)
        self.assertIn(f'"vedette:{self.version}"', run("helm", "template", self.file("-chart.tgz")))

    def test_the_sbom_lists_every_jar(self):
        listed = {each["name"] for each in json.loads(self.file(".cdx.json").read_text())["components"]}
        jars = {re.sub(r"(-linux-\w+|-natives-desktop)?\.jar", "", name.rpartition("/")[2])
                for name in self.names(".tar.gz") if name.endswith(".jar")}
        self.assertEqual(set(), (jars - {"launcher"} | {"openjdk", "preact", "chart.js"}) - listed)
        self.assertIn("pkg:deb/", self.file(f"-image-{self.architecture}.cdx.json").read_text())

    def test_the_demo_runs_without_java_or_redis_as_a_user(self):
        machine = Machine({"/vedette.tar.gz": self.file(f"-linux-{self.architecture}.tar.gz")})
        self.addCleanup(machine.close)
        machine.run("""apt-get purge -y -q redis-server redis-sentinel redis-tools; test -z "$(command -v java redis-cli)"
                       useradd --create-home ann; cd /home/ann; runuser -u ann -- tar -xf /vedette.tar.gz; mv vedette-* vedette
                       systemd-run --uid=ann --unit=demo --same-dir -p StandardOutput=file:/tmp/demo vedette/bin/vedette demo""")
        self.assertIn(f"Vedette {self.version},", machine.run("runuser -u ann -- /home/ann/vedette/bin/vedette --version"))
        wait_until("the demo is ready", lambda: "Ctrl-C" in machine.run("cat /tmp/demo; systemctl is-active demo"))
        hints = [line.strip() for line in machine.run("cat /tmp/demo").splitlines() if " greeting" in line]
        self.assertEqual("OK", machine.run(f"runuser -u ann -- {hints[0]}"))
        wait_until("the replica has the write", lambda: machine.run(f"runuser -u ann -- {hints[1]}") == "hello")
