"""The base of the tests that install the chart as the release "vedette"."""
import base64
import contextlib
import os
import tempfile
import unittest
from collections.abc import Iterator
from pathlib import Path

from kubernetes import ROLLOUT_SECONDS_MAX, Namespace
from support import CHART, OPTIONS, ROOT, attempt, checked, run, wait_until

POD_TLS = ["--tls", "--cacert", "/tls/ca.crt", "--cert", "/tls/tls.crt", "--key", "/tls/tls.key"]


def image_option(variable: str = "IMAGE") -> str:
    repository, _, tag = os.environ[variable].rpartition(":")
    return f"--set-string=image.repository={repository},image.tag={tag}"


class ChartCase(unittest.TestCase):

    @contextlib.contextmanager
    def namespace(self, tls: bool = False) -> Iterator[Namespace]:
        """Provides a namespace with the Secrets and a pod named "client"."""
        self.space, self.tls = Namespace(), POD_TLS if tls else []
        try:
            self.set_password("a\"b 'c' $(d) \\")
            if tls:
                self.create_certificate()
            self.space.start_pod("client", {"tls": {"secret": {"secretName": "tls"}}} if tls else {})
            yield self.space
        except BaseException:
            print(self.space.describe(), flush=True)
            raise
        finally:
            # The release may have objects outside its namespace.
            attempt("helm", "uninstall", "vedette", f"--namespace={self.space.name}")
            self.space.close()

    def set_password(self, password: str) -> None:
        self.password = password
        self.space.apply("Secret", "login", stringData={"password": password})

    def create_certificate(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test",
                "-keyout", f"{directory}/tls.key", "-out", f"{directory}/tls.crt")
            self.space.kubectl("create", "secret", "generic", "tls", f"--from-file={directory}", f"--from-file=ca.crt={directory}/tls.crt")

    def all_options(self) -> list[str]:
        """Returns Helm's options for all-options.yaml, with a new priority class, and with each Kubernetes node as a zone."""
        name, label = self.space.name, "kubernetes.io/hostname"
        run("kubectl", "create", "priorityclass", name, "--value=1", "--preemption-policy=Never")
        self.addCleanup(run, "kubectl", "delete", "priorityclass", name)
        return [OPTIONS, f"--set=zone.nodeLabel={label},console.priorityClassName={name}",
                *(f"--set={part}.priorityClassName={name},{part}.topologySpreadConstraints[0].topologyKey={label},"
                  f"{part}.topologySpreadConstraints[0].nodeTaintsPolicy=Honor" for part in ("server", "sentinel"))]

    def released_chart(self, commit: str) -> Path:
        archive = Path(self.enterContext(tempfile.TemporaryDirectory()), "chart.tgz")
        run("git", "-c", f"safe.directory={ROOT}", "-C", ROOT, "archive", f"--output={archive}", f"{commit}:packaging/helm")
        return archive

    def helm(self, values: str, chart: Path = CHART) -> list[str]:
        values += ",tls.enabled=true,tls.existingSecret=tls" if self.tls else ""
        return ["helm", "upgrade", "--install", "vedette", str(chart), f"--namespace={self.space.name}",
                f"--values={ROOT}/packaging/tests/small-machine.yaml", image_option(), f"--set={values}"]

    def upgrade(self, *options: str) -> list[str]:
        return ["helm", "upgrade", "vedette", str(CHART), f"--namespace={self.space.name}", "--reuse-values", *options]

    def rollback(self, revision: int) -> list[str]:
        return ["helm", "rollback", "vedette", str(revision), f"--namespace={self.space.name}"]

    def deploy(self, command: list[str], pods: int, status: int = 0) -> None:
        result = attempt(*command, "--wait", "--wait-for-jobs", f"--timeout={ROLLOUT_SECONDS_MAX}s")
        self.assertEqual(status, result.returncode, result.stdout)
        self.space.await_pods(pods)

    def assert_fails(self, message: str, *command: str) -> None:
        result = attempt(*command)
        self.assertNotEqual(0, result.returncode, result.stdout)
        self.assertIn(message, result.stdout)

    def assert_backs_up(self, key: bytes, files: int = 1) -> None:
        self.space.kubectl("create", "job", "now", "--from=cronjob/vedette-backup")
        self.space.kubectl("wait", "--for=condition=Complete", "--timeout=180s", "job/now")
        self.space.start_pod("reader", {"backup": {"persistentVolumeClaim": {"claimName": "vedette-backup"}}})
        dumps = checked(self.space.execute("reader", "find", "/backup/vedette", "-name", "*.rdb")).split()
        self.assertEqual(files, len(dumps))
        self.assertIn(key.decode(), checked(self.space.execute("reader", "cat", *dumps)))

    def cli(self, pod: str, *command: object, stdin: str = "") -> str:
        """Runs redis-cli in a pod, by default against that pod's server or sentinel."""
        return self.space.execute(pod, "env", f"REDISCLI_AUTH={self.password}", "timeout", 60, "redis-cli", *self.tls,
                                  "-p", 26379 if "sentinel" in pod else 6379, *command, stdin=stdin).stdout.strip()

    def masters(self, pods: list[str] | set[str]) -> list[str]:
        return [pod for pod in pods if self.cli(pod, "role").startswith("master")]

    def master(self) -> str:
        """Returns the first pod that is a master."""
        servers = [pod for pod in self.space.pods() if pod.removeprefix("vedette-").isdigit()]
        wait_until("a master runs", lambda: self.masters(servers))
        return self.masters(servers)[0]

    def metrics(self, pod: str, port: int) -> str:
        password = self.space.execute(pod, "bash", "-c", "cat /data{,/console}/console-admin-password; true").stdout.strip()
        login = base64.b64encode(f"admin:{password}".encode()).decode()
        request = rf"GET /metrics HTTP/1.0\r\nHost: localhost\r\nAuthorization: Basic {login}\r\n\r\n"
        return self.space.execute(pod, "bash", "-c", f"exec 3<> /dev/tcp/127.0.0.1/{port}; printf '{request}' >&3; cat <&3").stdout

    def await_console(self, nodes: int, pod: str = "vedette-console-0") -> None:
        def shown() -> list[str]:
            return [line for line in self.metrics(pod, 8080).splitlines() if line.startswith("redis_up{")]
        wait_until(f"the console reaches {nodes} nodes", lambda: sum(line.endswith(" 1.0") for line in shown()) >= nodes)
        self.assertEqual(nodes, len(shown()), shown())
