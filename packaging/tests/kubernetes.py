"""A real Kubernetes control plane on a private network, and a minimal stand-in for the kubelet.

The API server validates, admits and authorizes, and the real controllers create the pods. The stand-in runs their containers,
probes and hooks from the image. There is no scheduler, Service proxy or NetworkPolicy enforcement.
"""
import atexit
import base64
import functools
import json
import os
import re
import signal
import subprocess
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Any

from containers import GATEWAY, Container, engine
from support import DIE_WITH_TEST, attempt, run, wait_until

Json = dict[str, Any]
API_PORT = 6443
ZONES = 3


def make_certificate(key: Path, certificate: Path) -> None:
    """Writes a self-signed certificate for servers and clients."""
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test",
        "-addext", f"subjectAltName=IP:{GATEWAY}", "-keyout", key, "-out", certificate)


@functools.cache
def control_plane() -> Path:
    """Starts etcd, the API server and the controllers, and points KUBECONFIG at them. Returns their directory."""
    home = engine().new_volume()
    key, certificate, server = home / "key", home / "certificate", f"https://{GATEWAY}:{API_PORT}"
    make_certificate(key, certificate)
    (home / "tokens").write_text("test,admin,admin,system:masters\n")
    (home / "kubeconfig").write_text(json.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": "test", "users": [{"name": "test", "user": {"token": "test"}}],
        "clusters": [{"name": "test", "cluster": {"server": server, "certificate-authority": str(certificate)}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}))
    (home / "kubeconfig").chmod(0o600)
    os.environ.update(KUBECONFIG=str(home / "kubeconfig"), KUBECACHEDIR=str(home / "cache"))

    def start(*command: str) -> subprocess.Popen[bytes]:
        with open(home / f"{command[0]}.log", "w") as log:
            process = subprocess.Popen([*DIE_WITH_TEST, *command], stdout=log, stderr=log, cwd=home, start_new_session=True)
        atexit.register(process.wait)
        atexit.register(process.kill)
        return process

    def is_ready() -> bool:
        assert api.poll() is None, (home / "kube-apiserver.log").read_text()[-2000:]
        return attempt("kubectl", "get", "--raw=/readyz").returncode == 0

    start("etcd", "--unsafe-no-fsync")
    api = start("kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", f"--advertise-address={GATEWAY}", f"--secure-port={API_PORT}",
                f"--tls-cert-file={certificate}", f"--tls-private-key-file={key}", "--token-auth-file=tokens", "--authorization-mode=RBAC",
                f"--service-account-key-file={certificate}", f"--service-account-signing-key-file={key}",
                f"--service-account-issuer={server}", "--service-cluster-ip-range=10.96.0.0/16")
    wait_until("the API server is ready", is_ready)
    start("kube-controller-manager", "--kubeconfig=kubeconfig", "--leader-elect=false", "--secure-port=0", f"--root-ca-file={certificate}",
          "--controllers=statefulset,job,serviceaccount,disruption,root-ca-cert-publisher,garbagecollector")
    run("kubectl", "create", "priorityclass", "high", "--value=1000")
    for number in range(ZONES):
        run("kubectl", "create", "-f", "-", stdin=json.dumps({"apiVersion": "v1", "kind": "Node", "metadata": {
            "name": f"node-{number}", "labels": {"topology.kubernetes.io/zone": f"zone-{number}"},
            "annotations": {"padding": "for a chunked response " * 1000}}}))
    return home


class Namespace:
    """A namespace under the restricted Pod Security Standard, and its running pods."""

    def __init__(self, name: str) -> None:
        control_plane()
        self.name = name
        self.pods: dict[str, Pod] = {}
        self.claims: dict[str, Path] = {}
        self.job_logs = ""
        run("kubectl", "create", "namespace", name)
        run("kubectl", "label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted",
            "pod-security.kubernetes.io/warn=restricted")

    def kubectl(self, *arguments: object, stdin: str = "") -> str:
        return run("kubectl", f"--namespace={self.name}", *arguments, stdin=stdin)

    def get(self, *arguments: object) -> Json:
        return dict(json.loads(self.kubectl("get", "--output=json", *arguments)))

    def sync(self, env: dict[str, str]) -> bool:
        """Stops deleted pods, starts new ones with `env` added, and reports their status. Returns whether all work is done."""
        objects = self.get("statefulsets,jobs,pods,services")["items"]
        sets, jobs, pods, services = ([item for item in objects if item["kind"] == kind]
                                      for kind in ("StatefulSet", "Job", "Pod", "Service"))
        wanted = {pod["metadata"]["uid"]: pod for pod in pods
                  if pod["status"]["phase"] in ("Pending", "Running") and "deletionTimestamp" not in pod["metadata"]}
        for pod in list(self.pods.values()):
            if pod.metadata["uid"] not in wanted:
                pod.stopping = pod.stopping or ThreadPoolExecutor().submit(pod.stop, graceful=not pod.is_job)
                if pod.is_job or pod.stopping.done():
                    pod.stopping.result()
                    self.job_logs += pod.logs() if pod.is_job else ""
                    del self.pods[pod.name]
        new = [Pod(self, pod, env) for pod in wanted.values() if pod["metadata"]["name"] not in self.pods]
        self.pods.update({pod.name: pod for pod in new})
        engine().set_hosts({pod.address: " ".join(pod.host_names(services)) for pod in self.pods.values()})
        for pod in new:
            pod.start()
        for pod in self.pods.values():
            if not (pod.stopping or pod.was_ready):
                pod.report_status()
        return (all(pod.was_ready and not pod.stopping for pod in self.pods.values())
                and all(job["status"].get("conditions") for job in jobs)
                and all(each["status"].get("observedGeneration") == each["metadata"]["generation"]
                        and each["status"].get("updatedReplicas") == each["status"].get("readyReplicas") == each["spec"]["replicas"]
                        for each in sets))

    def start_pods(self, count: int, env: dict[str, str]) -> None:
        """Runs the pods until that many are ready and up to date, and all Jobs have ended."""
        wait_until(f"{count} pods are ready", lambda: self.sync(env) and len(self.pods) == count, seconds_max=240)

    def lose_volume(self, pod: str) -> None:
        del self.claims[f"data-{pod}"]
        self.delete_pod(pod, graceful=False)

    def delete_pod(self, name: str, graceful: bool) -> None:
        self.pods.pop(name).stop(graceful)
        self.kubectl("delete", "pod", name)

    def endpoints(self, service: str) -> list[str]:
        """Returns the names of the pods that a Service selects. The EndpointSlice controller would need Node objects."""
        selector = ",".join(f"{name}={value}" for name, value in self.get("service", service)["spec"]["selector"].items())
        return [pod["metadata"]["name"] for pod in self.get("pods", f"--selector={selector}")["items"]]

    def logs(self) -> str:
        return "".join(pod.logs() for pod in self.pods.values()) + self.job_logs

    def close(self) -> None:
        for pod in self.pods.values():
            pod.stop(graceful=False)


class Pod:

    def __init__(self, namespace: Namespace, pod: Json, env: dict[str, str]) -> None:
        self.namespace, self.metadata, self.spec, self.name = namespace, pod["metadata"], pod["spec"], pod["metadata"]["name"]
        self.address = engine().new_address()
        self.volumes = {volume["name"]: self._new_volume(volume) for volume in self.spec["volumes"]}
        self.refresh_volumes()
        self.containers: dict[str, Container] = {}
        self.arguments: dict[str, list[str]] = {}
        self.is_job = self.spec["restartPolicy"] != "Always"
        self.was_ready = False
        self.stopping: Future[None] | None = None
        for container in self.spec.get("initContainers", []) + self.spec["containers"]:
            variables = {"KUBERNETES_SERVICE_HOST": GATEWAY, "KUBERNETES_SERVICE_PORT": str(API_PORT), **env}
            for variable in container["env"]:
                variables[variable["name"]] = self._value(variable, variables)
            mounts = {mount["mountPath"]: self.volumes[mount["name"]] for mount in container["volumeMounts"]}
            self.containers[container["name"]] = Container(self.address, mounts, variables, self.spec["securityContext"]["runAsUser"])
            self.arguments[container["name"]] = [self._expand(argument, variables) for argument in container["args"]]
        self.init_containers = {init["name"]: self.containers.pop(init["name"]) for init in self.spec.get("initContainers", [])}
        self.main = self.containers[self.spec["containers"][0]["name"]]

    @staticmethod
    def _expand(text: str, variables: dict[str, str]) -> str:
        return re.sub(r"\$\((\w+)\)", lambda match: variables.get(match[1], match[0]), text)

    def _value(self, variable: Json, variables: dict[str, str]) -> str:
        if "valueFrom" not in variable:
            return self._expand(variable["value"], variables)
        if field := variable["valueFrom"].get("fieldRef"):
            if field["fieldPath"] == "spec.nodeName":
                return f"node-{int(self.name.rpartition('-')[2]) % ZONES}"
            if label := re.fullmatch(r"metadata\.labels\['(.*)'\]", field["fieldPath"]):
                return str(self.metadata["labels"].get(label[1], ""))
            return str(self.metadata[field["fieldPath"].removeprefix("metadata.")])
        secret = variable["valueFrom"]["secretKeyRef"]
        return self._files({"secret": secret})[secret["key"]].decode()

    def _new_volume(self, volume: Json) -> Path:
        directory = engine().new_volume(0, self.spec["securityContext"]["fsGroup"], 0o2775)
        claim = volume.get("persistentVolumeClaim")
        return self.namespace.claims.setdefault(claim["claimName"], directory) if claim else directory

    def _files(self, source: Json) -> dict[str, bytes]:
        if "projected" in source:
            return {path: data for part in source["projected"]["sources"] for path, data in self._files(part).items()}
        if token := source.get("serviceAccountToken"):
            return {token["path"]: self.namespace.kubectl("create", "token", self.spec["serviceAccountName"]).encode()}
        for kind in ("secret", "configMap"):
            if reference := source.get(kind):
                data = self.namespace.get(kind.lower(), reference.get("secretName") or reference["name"])["data"]
                items = reference.get("items", [{"key": key, "path": key} for key in data])
                decoded = {key: base64.b64decode(text) if kind == "secret" else text.encode() for key, text in data.items()}
                return {item["path"]: decoded[item["key"]] for item in items}
        return {}

    def refresh_volumes(self) -> None:
        """Projects the current Secrets and ConfigMaps, as the kubelet does periodically."""
        for volume in self.spec["volumes"]:
            for path, data in self._files(volume).items():
                new = self.volumes[volume["name"]] / "..new"
                new.write_bytes(data)
                new.chmod(0o440)
                new.rename(new.with_name(path))

    def host_names(self, services: list[Json]) -> list[str]:
        own = [f"{self.name}.{self.spec['subdomain']}.{self.namespace.name}.svc"] if "subdomain" in self.spec else [self.name]
        return own + [service["metadata"]["name"] for service in services
                      if service["spec"]["clusterIP"] == "None" and service["spec"]["selector"].items() <= self.metadata["labels"].items()]

    def logs(self) -> str:
        return "".join(f"== {self.name} {name}\n{container.log.read_text(errors='replace')[-3000:]}\n"
                       for name, container in self.containers.items())

    def start(self) -> None:
        for name, container in self.init_containers.items():
            container.run(*self.arguments[name])
        for name, container in self.containers.items():
            container.start(*self.arguments[name])

    def report_status(self) -> None:
        """Reports a passed readiness probe, or the end of a Job's pod, to the API server."""
        status: Json
        if self.is_job:
            if self.main.is_running():
                return
            failed = self.main.stop() != 0
            if failed and self.spec["restartPolicy"] == "OnFailure":
                self.start()
                return
            status = {"phase": "Failed" if failed else "Succeeded"}
        else:
            self.was_ready = self._is_ready()
            if not self.was_ready:
                return
            # The date is old, so that a rolling update does not wait for minReadySeconds.
            status = {"phase": "Running", "podIP": self.address, "podIPs": [{"ip": self.address}],
                      "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2020-01-01T00:00:00Z"}]}
        # This fails if a controller has deleted or replaced the pod meanwhile.
        attempt("kubectl", f"--namespace={self.namespace.name}", "patch", "pod", self.name, "--subresource=status",
                "--patch", json.dumps({"metadata": {"uid": self.metadata["uid"]}, "status": status}))

    def _is_ready(self) -> bool:
        assert all(container.is_running() for container in self.containers.values()), self.logs()
        probe = self.spec["containers"][0]["readinessProbe"]
        if "exec" in probe:
            return self.main.attempt(*probe["exec"]["command"]).returncode == 0
        return attempt("curl", "-sf", f"http://{self.address}:8080{probe['httpGet']['path']}").returncode == 0

    def is_alive(self) -> bool:
        return self.main.attempt(*self.spec["containers"][0]["livenessProbe"]["exec"]["command"]).returncode == 0

    def stop(self, graceful: bool) -> None:
        for container in reversed(self.spec["containers"]):
            running = self.containers[container["name"]]
            if graceful and "lifecycle" in container:
                running.run(*container["lifecycle"]["preStop"]["exec"]["command"])
            running.stop(signal.SIGTERM if graceful else signal.SIGKILL)
