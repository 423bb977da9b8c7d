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
from pathlib import Path
from typing import Any

from containers import GATEWAY, Container, engine
from support import DIE_WITH_TEST, attempt, run, wait_until

Json = dict[str, Any]
API_PORT = 6443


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
          "--controllers=statefulset,job,serviceaccount,disruption,root-ca-cert-publisher")
    return home


class Namespace:
    """A namespace under the restricted Pod Security Standard, and its running pods."""

    def __init__(self, name: str) -> None:
        control_plane()
        self.name = name
        self.pods: dict[str, Pod] = {}
        self.claims: dict[str, Path] = {}
        run("kubectl", "create", "namespace", name)
        run("kubectl", "label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted",
            "pod-security.kubernetes.io/warn=restricted")

    def kubectl(self, *arguments: object, stdin: str = "") -> str:
        return run("kubectl", f"--namespace={self.name}", *arguments, stdin=stdin)

    def get(self, *arguments: object) -> Json:
        return dict(json.loads(self.kubectl("get", "--output=json", *arguments)))

    def start_pods(self, count: int, env: dict[str, str]) -> None:
        """Waits until there are that many pods, and starts the new ones. `env` is added to each container's environment."""
        wait_until(f"the controllers have created {count} pods", lambda: len(self.get("pods")["items"]) == count)
        new = [Pod(self, pod, env) for pod in self.get("pods")["items"] if pod["metadata"]["name"] not in self.pods]
        self.pods.update({pod.name: pod for pod in new})
        services = self.get("services")["items"]
        engine().set_hosts({pod.address: " ".join(pod.host_names(services)) for pod in self.pods.values()})
        for pod in new:
            pod.start()
        for pod in new:
            wait_until(f"{pod.name} is ready", pod.is_ready)

    def delete_pod(self, name: str, graceful: bool) -> None:
        self.pods.pop(name).stop(graceful)
        self.kubectl("delete", "pod", name)

    def endpoints(self, service: str) -> list[str]:
        """Returns the names of the pods that a Service selects. The EndpointSlice controller would need Node objects."""
        selector = ",".join(f"{name}={value}" for name, value in self.get("service", service)["spec"]["selector"].items())
        return [pod["metadata"]["name"] for pod in self.get("pods", f"--selector={selector}")["items"]]

    def logs(self) -> str:
        return "\n".join(f"== {pod.name} {name}\n{container.log.read_text(errors='replace')[-3000:]}"
                         for pod in self.pods.values() for name, container in pod.containers.items())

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
        for container in self.spec["containers"]:
            variables = {"KUBERNETES_SERVICE_HOST": GATEWAY, "KUBERNETES_SERVICE_PORT": str(API_PORT), **env}
            for variable in container["env"]:
                variables[variable["name"]] = self._value(variable, variables)
            mounts = {mount["mountPath"]: self.volumes[mount["name"]] for mount in container["volumeMounts"]}
            self.containers[container["name"]] = Container(self.address, mounts, variables, self.spec["securityContext"]["runAsUser"])
            self.arguments[container["name"]] = [self._expand(argument, variables) for argument in container["args"]]
        self.main = self.containers[self.spec["containers"][0]["name"]]

    @staticmethod
    def _expand(text: str, variables: dict[str, str]) -> str:
        return re.sub(r"\$\((\w+)\)", lambda match: variables.get(match[1], match[0]), text)

    def _value(self, variable: Json, variables: dict[str, str]) -> str:
        if "valueFrom" not in variable:
            return self._expand(variable["value"], variables)
        if field := variable["valueFrom"].get("fieldRef"):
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

    def start(self) -> None:
        for name, container in self.containers.items():
            container.start(*self.arguments[name])

    def is_ready(self) -> bool:
        """Runs the readiness probe, or checks that a job has succeeded, and reports a success to the API server."""
        probe = self.spec["containers"][0].get("readinessProbe")
        if probe is None:
            assert self.main.is_running() or self.main.stop() == 0, self.namespace.logs()
            ready = not self.main.is_running()
        else:
            assert all(container.is_running() for container in self.containers.values()), self.namespace.logs()
            if "exec" in probe:
                ready = self.main.attempt(*probe["exec"]["command"]).returncode == 0
            else:
                ready = attempt("curl", "-sf", f"http://{self.address}:8080{probe['httpGet']['path']}").returncode == 0
        if ready:
            status = {"phase": "Running" if probe else "Succeeded", "podIP": self.address, "podIPs": [{"ip": self.address}],
                      "conditions": [{"type": "Ready", "status": "True"}]}
            self.namespace.kubectl("patch", "pod", self.name, "--subresource=status", "--patch", json.dumps({"status": status}))
        return ready

    def is_alive(self) -> bool:
        return self.main.attempt(*self.spec["containers"][0]["livenessProbe"]["exec"]["command"]).returncode == 0

    def stop(self, graceful: bool) -> None:
        for container in reversed(self.spec["containers"]):
            running = self.containers[container["name"]]
            if graceful and "lifecycle" in container:
                running.run(*container["lifecycle"]["preStop"]["exec"]["command"])
            running.stop(signal.SIGTERM if graceful else signal.SIGKILL)
