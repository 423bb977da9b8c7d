"""The mode that the chart selects for a new, an installed and an uninstalled release. Helm queries a mock of the API server."""
import json
import os
import tempfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from support import CHART, MODES, Result, attempt, checked
from test_rendering import Json, render

KINDS = {"v1": "ConfigMap PersistentVolumeClaim Pod Secret Service ServiceAccount", "apps/v1": "StatefulSet", "batch/v1": "Job",
         "networking.k8s.io/v1": "NetworkPolicy", "policy/v1": "PodDisruptionBudget",
         "rbac.authorization.k8s.io/v1": "Role RoleBinding"}
DISCOVERY: dict[str, Json] = {
    "/version": {"major": "1", "minor": "35", "gitVersion": "v1.35.0"},
    "/api": {"kind": "APIVersions", "versions": ["v1"]},
    "/apis": {"kind": "APIGroupList", "groups": [{"name": group.removesuffix("/v1"), "versions": [{"groupVersion": group, "version": "v1"}]}
                                                 for group in KINDS if group != "v1"]},
    **{"/api/v1" if group == "v1" else f"/apis/{group}": {
        "kind": "APIResourceList", "groupVersion": group,
        "resources": [{"kind": kind, "name": f"{kind.lower()}s", "namespaced": True, "verbs": ["get"]} for kind in kinds.split()]}
       for group, kinds in KINDS.items()}}


class ModesTest(unittest.TestCase):

    def setUp(self) -> None:
        self.objects: dict[str, Json] = {}
        objects = self.objects

        class Api(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                path = self.path.partition("?")[0]
                found = DISCOVERY.get(path) or objects.get(path.partition("/namespaces/default/")[2])
                self.send_response(200 if found else 404)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                missing = {"kind": "Status", "apiVersion": "v1", "reason": "NotFound", "code": 404}
                self.wfile.write(json.dumps(found or missing).encode())

            def log_message(self, format: str, *args: object) -> None:
                pass

        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Api))
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(server.shutdown)
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.connection = ["env", f"HOME={self.home}", f"KUBECONFIG={os.devnull}", "HELM_NAMESPACE=default", "HELM_QPS=1000",
                           f"HELM_KUBEAPISERVER=http://127.0.0.1:{server.server_port}"]

    def install(self, mode: str) -> None:
        self.objects.clear()
        for item in render(f"--set=mode={mode}").values():
            if item["kind"] == "StatefulSet":
                self.objects[f"statefulsets/{item['metadata']['name']}"] = item
                claim = f"data-{item['metadata']['name']}-0"
                self.objects[f"persistentvolumeclaims/{claim}"] = {
                    "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": claim}}

    def uninstall(self) -> None:
        for name in [name for name in self.objects if name.startswith("statefulsets/")]:
            del self.objects[name]

    def helm(self, *options: str) -> Result:
        return attempt(*self.connection, "helm", "template", "vedette", CHART, "--dry-run=server", "--disable-openapi-validation",
                       "--set=auth.password=a,clusterSecret.value=b", *options)

    def assert_selects(self, mode: str, *options: str) -> None:
        self.assertEqual(checked(self.helm(*options, f"--set=mode={mode}")), checked(self.helm(*options)))

    def assert_refused(self, message: str, *options: str) -> None:
        result = self.helm(*options)
        self.assertNotEqual(0, result.returncode, options)
        self.assertIn(message, result.stdout)

    def test_a_new_installation_gets_nodes(self) -> None:
        self.assert_selects("nodes")
        self.assertEqual(render("--set=mode=nodes"), render())

    def test_an_upgrade_keeps_the_mode(self) -> None:
        for mode in MODES:
            self.install(mode)
            self.assert_selects(mode, "--is-upgrade")
            other = "cluster" if mode in ("nodes", "standalone") else "nodes"
            self.assert_refused(f"cannot change to {other} mode without losing data. Set mode={mode}",
                                "--is-upgrade", f"--set=mode={other}")

    def test_a_release_stays_sharded_or_unsharded(self) -> None:
        self.install("nodes")
        self.assert_refused("cannot change from or to 0", "--is-upgrade", "--set=server.shards=3")
        self.install("nodes,server.shards=3")
        self.assert_refused("cannot change from or to 0", "--is-upgrade")
        checked(self.helm("--is-upgrade", "--set=server.shards=1"))

    def test_sentinel_mode_can_become_quorum_mode_on_request(self) -> None:
        self.install("sentinel")
        self.assertIn("write-quorum majority", checked(self.helm("--is-upgrade", "--set=mode=quorum")))

    def test_an_unknown_mode_is_never_guessed(self) -> None:
        self.assert_refused("its mode is unknown", "--is-upgrade")
        self.install("quorum")
        del self.objects["statefulsets/vedette-sentinel"]
        self.assert_refused("vedette-sentinel is missing", "--is-upgrade")
        checked(self.helm("--is-upgrade", "--set=mode=quorum"))

    def test_kept_volumes_need_their_mode(self) -> None:
        self.install("sentinel")
        self.uninstall()
        self.assert_refused("left from an earlier installation")
        self.assert_refused("cannot be used in nodes mode", "--set=mode=nodes")
        checked(self.helm("--set=mode=sentinel"))

    def test_without_lookups_the_hook_protects_a_release_with_sentinels(self) -> None:
        hook = render()["Job/vedette-shrink"]
        self.assertIn("pre-upgrade", hook["metadata"]["annotations"]["helm.sh/hook"])
        *shell, script = hook["spec"]["template"]["spec"]["containers"][0]["args"]
        for name, body in [("getent", '[ "$2" = "$RESOLVES" ]'), ("vedette-member", 'echo "ran $1"')]:
            (self.home / name).write_text(f"#!/bin/sh\n{body}\n")
            (self.home / name).chmod(0o755)
        for resolves, status, output in [("", 0, "ran remove-nodes"),
                                         ("vedette-sentinel.default.svc.cluster.local.", 1, "cannot change to nodes")]:
            result = attempt("env", f"PATH={self.home}:{os.environ['PATH']}", f"RESOLVES={resolves}",
                             *shell, script.replace("$(NAMESPACE)", "default"))
            self.assertEqual(status, result.returncode)
            self.assertIn(output, result.stdout)

    def test_without_lookups_and_hooks_a_node_refuses_the_volume_of_another_mode(self) -> None:
        for options, names in [([], ["check-mode"]), (["--set=zone.nodeLabel=rack"], ["check-mode", "zone"])]:
            containers = render(*options)["StatefulSet/vedette"]["spec"]["template"]["spec"]["initContainers"]
            self.assertEqual(names, [container["name"] for container in containers])
        self.assertIn({"name": "data", "mountPath": "/data"}, containers[0]["volumeMounts"])
        *shell, script = containers[0]["args"]
        check = [*shell, script.replace("/data", str(self.home))]
        checked(attempt(*check))

        (self.home / "vedette-server").write_text("#!/bin/sh\n")
        (self.home / "vedette-server").chmod(0o755)
        checked(attempt("env", f"PATH={self.home}:{os.environ['PATH']}", f"DATA={self.home}",
                        CHART.parents[1] / "container/vedette-member", "standalone"))
        result = attempt(*check)
        self.assertEqual(1, result.returncode)
        self.assertIn("Apply the chart again with the mode", result.stdout)
