"""The rendered Helm chart. Needs only Helm."""
import json
import re
import shutil
import tempfile
import unittest
from pathlib import Path
from typing import Any

from support import CHART, MANIFESTS, MODES, OPTIONS, attempt, run

Json = dict[str, Any]
# Python has no YAML parser of its own, so a chart with this template converts YAML to JSON.
CONVERTER = '{{ range splitList "\\n---\\n" .Values.text }}\n# JSON {{ fromYaml . | toJson }}\n{{ end }}'


def parse(text: str) -> list[Json]:
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "templates").mkdir()
        Path(directory, "templates/json.yaml").write_text(CONVERTER)
        shutil.copy(CHART / "Chart.yaml", directory)
        output = run("helm", "template", directory, "--values=-", stdin=json.dumps({"text": text}))
    return [json.loads(line) for line in re.findall(r"^# JSON (\{.+\})", output, re.MULTILINE)]


def render(*options: str, chart: Path = CHART) -> dict[str, Json]:
    """Returns the objects by "kind/name", without the revision hashes of Jobs."""
    text = run("helm", "template", "vedette", chart, "--set=auth.password=a,clusterSecret.value=b", *options)
    return {f"{item['kind']}/{item['metadata']['name']}": item for item in parse(re.sub(r"-[0-9a-f]{8}\n", "\n", text))}


def environment(pod: Json) -> Json:
    return {variable["name"]: variable.get("value") or variable["valueFrom"] for variable in pod["containers"][0]["env"]}


class RenderingTest(unittest.TestCase):

    def test_pod_options_reach_their_pods(self) -> None:
        objects = render("--set=mode=sentinel", OPTIONS)
        for name, component in [("vedette", "server"), ("vedette-sentinel", "sentinel"), ("vedette-console", "console")]:
            spec = objects[f"StatefulSet/{name}"]["spec"]
            pod = spec["template"]["spec"]
            self.assertEqual(component, spec["template"]["metadata"]["labels"]["team"])
            self.assertEqual("high", pod["priorityClassName"])
            self.assertIn({"name": "extra", "emptyDir": {}}, pod["volumes"])
            self.assertIn({"name": "extra", "mountPath": "/extra"}, pod["containers"][0]["volumeMounts"])
            # A StatefulSet's selector is immutable.
            self.assertEqual({"app.kubernetes.io/name": "vedette", "app.kubernetes.io/component": component},
                             spec["selector"]["matchLabels"])
            if component != "console":
                self.assertEqual([{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule",
                                   "labelSelector": spec["selector"]}], pod["topologySpreadConstraints"])
                self.assertNotIn("api", [mount["name"] for mount in pod["containers"][0]["volumeMounts"]])
                self.assertIn(pod["serviceAccountName"],
                              [subject["name"] for subject in objects["ClusterRoleBinding/vedette.default.zone"]["subjects"]])

    def test_the_hook_precedes_upgrades_and_rollbacks(self) -> None:
        for mode, servers in [("sentinel", 3), ("quorum", 3), ("cluster", 6), ("nodes", 3)]:
            hook = render(f"--set=mode={mode}")["Job/vedette-shrink"]
            self.assertEqual("pre-upgrade,pre-rollback", hook["metadata"]["annotations"]["helm.sh/hook"])
            self.assertEqual(servers, len(environment(hook["spec"]["template"]["spec"])["NODES"].split()))

    def test_another_number_of_shards_restarts_no_pod(self) -> None:
        self.assertEqual(*(render(f"--set=mode=cluster,cluster.shards={shards}")["StatefulSet/vedette"]["spec"]["template"]
                           for shards in (3, 4)))

    def test_nodes_need_one_container_and_no_permissions(self) -> None:
        objects = render("--set=mode=nodes")
        self.assertEqual(["StatefulSet/vedette"], [name for name in objects if re.search("StatefulSet|Role|ServiceAccount", name)])
        spec, service = objects["StatefulSet/vedette"]["spec"], objects["Service/vedette-master"]["spec"]
        container, = spec["template"]["spec"]["containers"]
        self.assertEqual(["vedette", "node"], container["args"][:2])
        self.assertEqual(spec["selector"]["matchLabels"], service["selector"])
        self.assertIn({"name": service["ports"][0]["targetPort"], "containerPort": 6390}, container["ports"])
        self.assertIn({"port": 6390}, objects["NetworkPolicy/vedette"]["spec"]["ingress"][1]["ports"])
        self.assertEqual(spec["template"], render("--set=mode=nodes,server.replicas=5")["StatefulSet/vedette"]["spec"]["template"])

    def test_reused_values_of_an_older_chart_get_the_same_defaults(self) -> None:
        values, = parse((CHART / "values.yaml").read_text())
        for section in [values, values["server"], values["sentinel"], values["console"], values["cluster"]]:
            for key in ("zone", "scaleDownPolicy", "backup", "jobs", "rebalance", "podLabels", "priorityClassName",
                        "topologySpreadConstraints", "extraVolumes", "extraVolumeMounts", "clusterDomain", "pauseRollout"):
                section.pop(key, None)
        with tempfile.TemporaryDirectory() as directory:
            chart = shutil.copytree(CHART, Path(directory, "vedette"))
            (chart / "values.yaml").write_text(json.dumps(values))
            self.assertEqual(render(), render(chart=chart))
            for mode in MODES:
                option = f"--set=mode={mode},backup.enabled=true"
                objects = render(option, chart=chart)
                self.assertIn("CronJob/vedette-backup", objects)
                self.assertEqual(render(option), objects)

    def test_a_change_of_the_shard_count_runs_a_job_and_restarts_no_pod(self) -> None:
        three, five = (render(f"--set=server.shards={count}") for count in (3, 5))
        self.assertEqual(three["StatefulSet/vedette"], five["StatefulSet/vedette"])
        self.assertEqual("5", five["ConfigMap/vedette"]["data"]["shards"])
        self.assertEqual(["vedette", "group", "set", "shards", "5"],
                         five["Job/vedette-shards"]["spec"]["template"]["spec"]["containers"][0]["args"][:5])
        self.assertEqual([True, False], [f"Service/vedette-{name}" in five for name in ("client", "master")])

    def test_unsafe_values_are_refused(self) -> None:
        for values, message in [("mode=quorum,server.persistence.enabled=false", "needs server.persistence"),
                                ("mode=quorum,server.replicas=2", "at least 3"), ("tls.enabled=true", "needs tls.existingSecret"),
                                ("mode=nodes,server.replicas=2", "at least 3"), ("mode=nodes,server.persistence.enabled=false", "needs"),
                                ("mode=nodes,server.config=ACLFILE a", "password"),
                                ("mode=nodes,server.config=hz 5\nuser default on nopass", "password"),
                                ("mode=quorum,server.shards=3", "needs mode=nodes"), ("server.shards=33", "at most 32"),
                                ("server.shards=1,server.replicas=4", "without a server"), ("server.shards=-1", "shards"),
                                ("mode=shards", "mode"), ("sentinel.replica=3", "replica"), ("backup.keep=0", "keep"),
                                (r"server.podLabels.vedette\.dev/role=master", "cannot set"),
                                ("server.extraVolumes[0].name=data", "extraVolumes")]:
            result = attempt("helm", "template", "a", CHART, f"--set={values}")
            self.assertNotEqual(0, result.returncode, values)
            self.assertIn(message, result.stdout)

    def test_the_notes_warn_of_a_write_quorum_without_a_spare_copy(self) -> None:
        for values, warns in [("mode=cluster", False), ("mode=quorum", False), ("mode=quorum,server.config=write-quorum 3", True),
                              ("mode=cluster,server.config=write-quorum majority", True)]:
            notes = run("helm", "install", "--dry-run=client", "a", CHART, f"--set={values}")
            self.assertEqual(warns, "Writes stop when one pod is down" in notes, values)

    def test_the_plain_manifests_are_current(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            run(MANIFESTS / "generate.sh", directory)
            self.assertEqual(*({file.relative_to(root): file.read_text() for file in root.rglob("*.yaml")}
                               for root in (Path(directory), MANIFESTS)), "run packaging/kubernetes/generate.sh")
