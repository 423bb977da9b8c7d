"""A namespace in the cluster that kubectl is set up for. All access goes through the API server, so any cluster works."""
import json
import os
import secrets
from typing import Any

from support import Result, attempt, checked, run, wait_until

Json = dict[str, Any]
ROLLOUT_SECONDS_MAX = 480


def is_ready(pod: Json) -> bool:
    return "deletionTimestamp" not in pod["metadata"] and any(
        each["type"] == "Ready" and each["status"] == "True" for each in pod["status"].get("conditions", []))


class Namespace:
    """A new namespace under the restricted Pod Security Standard."""

    def __init__(self) -> None:
        assert os.environ.get("KUBECONFIG") or os.environ.get("SANDBOX"), "set KUBECONFIG, or use sandbox/run.sh"
        self.name = f"test-{secrets.token_hex(3)}"
        run("kubectl", "create", "namespace", self.name)
        run("kubectl", "label", "namespace", self.name, "pod-security.kubernetes.io/enforce=restricted",
            "pod-security.kubernetes.io/warn=restricted")
        wait_until("the namespace admits pods", lambda: self.attempt("get", "serviceaccount/default").returncode == 0)

    def attempt(self, *arguments: object, stdin: str = "") -> Result:
        return attempt("kubectl", f"--namespace={self.name}", *arguments, stdin=stdin)

    def kubectl(self, *arguments: object, stdin: str = "") -> str:
        return checked(self.attempt(*arguments, stdin=stdin))

    def get(self, *arguments: object) -> Json:
        return dict(json.loads(self.kubectl("get", "--output=json", *arguments)))

    def apply(self, kind: str, name: str, **fields: object) -> None:
        self.kubectl("apply", "--filename=-", stdin=json.dumps({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields}))

    def execute(self, pod: str, *command: object, stdin: str = "") -> Result:
        """Runs a command in the pod's first container."""
        return self.attempt("exec", "--quiet", f"--stdin={bool(stdin)}", pod, "--", *command, stdin=stdin)

    def pods(self) -> dict[str, Json]:
        """Returns the pods of all StatefulSets."""
        return {pod["metadata"]["name"]: pod for pod in self.get("pods", "--selector=statefulset.kubernetes.io/pod-name")["items"]}

    def restarts(self) -> dict[str, int]:
        """Returns the restarts of containers, for the pods that had any."""
        counts = {name: sum(each["restartCount"] for each in pod["status"].get("containerStatuses", []))
                  for name, pod in self.pods().items()}
        return {name: count for name, count in counts.items() if count}

    def start_pod(self, name: str, volumes: dict[str, Json]) -> None:
        """Starts an idle pod of the image, with each volume at /NAME."""
        self.apply("Pod", name, spec={
            "securityContext": {"runAsNonRoot": True, "runAsUser": 999, "fsGroup": 999, "seccompProfile": {"type": "RuntimeDefault"}},
            "volumes": [{"name": volume, **source} for volume, source in volumes.items()],
            "containers": [{"name": name, "image": os.environ["IMAGE"], "imagePullPolicy": "IfNotPresent",
                            "args": ["tini", "sleep", "3600"], "resources": {"requests": {"cpu": "100m"}},
                            "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
                            "volumeMounts": [{"name": volume, "mountPath": f"/{volume}"} for volume in volumes]}]})
        self.kubectl("wait", "--for=condition=Ready", "--timeout=120s", f"pod/{name}")

    def await_pods(self, count: int) -> None:
        """Waits until the StatefulSets have exactly that many pods, all ready and up to date, and every Job has ended."""
        def is_settled() -> bool:
            objects = self.get("statefulsets,jobs,pods")["items"]
            sets, jobs, pods = ([item for item in objects if item["kind"] == kind] for kind in ("StatefulSet", "Job", "Pod"))
            pods = [pod for pod in pods if "subdomain" in pod["spec"]]
            return (len(pods) == count and all(map(is_ready, pods)) and all(job["status"].get("conditions") for job in jobs)
                    and all(each["status"].get("observedGeneration") == each["metadata"]["generation"]
                            and each["status"].get("updatedReplicas") == each["spec"]["replicas"] for each in sets))
        wait_until(f"{count} pods are ready", is_settled, ROLLOUT_SECONDS_MAX)

    def signal(self, pod: str, name: str) -> None:
        """Signals all processes in the pod's first container, except PID 1."""
        result = self.execute(pod, "bash", "-c", f"kill -{name} -1")
        assert result.returncode in (0, 137), result.stdout  # The container may end before the shell.

    def kill(self, pod: str) -> None:
        before = self.restarts().get(pod, 0)
        self.signal(pod, "KILL")
        wait_until(f"the kubelet has restarted {pod}", lambda: self.restarts().get(pod, 0) > before)

    def delete_pod(self, *names: str, graceful: bool = True) -> None:
        """Returns when the pods have stopped. Unless `graceful`, they can neither fail over nor save."""
        if not graceful:
            for name in names:
                self.signal(name, "STOP")
        self.kubectl("delete", "pod", *names, f"--grace-period={-1 if graceful else 1}")

    def lose_volume(self, pod: str) -> None:
        def volume() -> str:
            return self.kubectl("get", "pvc", f"data-{pod}", "--ignore-not-found", "--output=jsonpath={.spec.volumeName}")
        lost = volume()
        self.kubectl("delete", "pvc", f"data-{pod}", "--wait=false")
        self.delete_pod(pod, graceful=False)
        wait_until(f"{pod} has a new volume", lambda: volume() not in ("", lost))

    def evict(self, pod: str) -> Result:
        return self.attempt("create", f"--raw=/api/v1/namespaces/{self.name}/pods/{pod}/eviction", "--filename=-",
                            stdin=json.dumps({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}}))

    def endpoints(self, service: str) -> list[str]:
        """Returns the pods to which a Service sends new connections."""
        slices = self.get("endpointslices", f"--selector=kubernetes.io/service-name={service}")["items"]
        return [end["targetRef"]["name"] for each in slices for end in each["endpoints"] or [] if end["conditions"]["ready"]]

    def describe(self) -> str:
        """Returns the state and the logs of all pods, for a failed test."""
        commands = [["get", "pods", "--output=wide"], ["events", "--types=Warning"]]
        commands += [["logs", pod, "--all-containers", "--prefix", "--tail=60"] for pod in self.kubectl("get", "pods", "-oname").split()]
        commands += [["logs", pod, "--previous", "--prefix", "--tail=20"] for pod in self.restarts()]
        return "\n".join(self.attempt(*command).stdout for command in commands)

    def close(self) -> None:
        self.kubectl("delete", "statefulsets,jobs,pods", "--all", "--grace-period=1", "--wait=false")
        run("kubectl", "delete", "namespace", self.name, "--wait=false")
