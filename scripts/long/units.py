"""The units of `make test-long`. Apart from the group `stability`, each should take at most 15 minutes on two cores.

A unit's name is GROUP or GROUP/PART, and its group is also a target of make. Its command runs in a shell, with a new seed in $FIRST_SEED.
The variables SEED, ARGS, CASES and FROM reach it only through the group's target.
"""
import os
import re
from pathlib import Path
from typing import Iterator, NamedTuple

ROOT = Path(__file__).resolve().parents[2]
SEED = "${SEED:-$FIRST_SEED}"
SIMULATED = "-Dvedette.sim.first=$FIRST_SEED ${SEED:+-Dvedette.sim.seed=$SEED}"
PEERS = "scripts/with-peers.sh "
PACKAGING = "cd packaging/tests && python3 -m unittest -v $ARGS "
SANDBOXED = "cd packaging/tests && sandbox/run.sh {} python3 -m unittest -v $ARGS "
LAST_RELEASE = (ROOT / "scripts/last-release.txt").read_text().strip()


class Unit(NamedTuple):
    name: str
    command: str
    builds: str = ""  # targets of make; consecutive units share them
    needs: str = ""  # needs of scripts/needs.sh


def java(selector: str, *properties: str) -> str:
    return " ".join([f"scripts/test-one.sh '{selector}'", *(f"-Dvedette.{each}" for each in properties), SIMULATED, "$ARGS"])


def full_size() -> Iterator[Unit]:
    """Yields a unit for each Java package in which the short rounds omit or sample a test."""
    sources = [*ROOT.glob("*/src/test/java/**/*.java"), *ROOT.glob("*/*/src/test/java/**/*.java")]
    for directory in sorted({file.parent for file in sources if re.search(r"@LongRound|@Sampled|\bRound\.", file.read_text())}):
        module, package = str(directory.relative_to(ROOT)).split("/src/test/java/")
        yield Unit("full/" + package.removeprefix("dev/vedette/").replace("/", "."),
                   f"{PEERS}mvn -B -ntp -T 2 -Dquick -pl {module} -am verify -Dtest='{package}/*Test'"
                   f" -Dit.test='{package}/*IT,{package}/*Live' -Dvedette.peers.seed={SEED}"
                   " -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false"
                   " ${IO_THREADS:+-Dvedette.io.threads=$IO_THREADS} $ARGS")


def simulations() -> Iterator[Unit]:
    yield Unit("sim", java("SimulationTest", "sim.seeds=10000"))
    yield Unit("sim-controller", java("ControllerSimulationTest", "controller.seeds=10000"))
    yield Unit("sim-sharding", java("ShardingSimulationTest", "sharding.seeds=2000"))
    yield Unit("sim-migration", java("MigrationSimulationTest", "sim.seeds=10000"))
    yield Unit("power-cuts", java("PowerCutTest") + " ${SEED:+-Dvedette.cut=$SEED}")
    yield Unit("model", java("OperatorActionsIT", f"model.seed={SEED}", f"model.sequences={1 if os.environ.get('SEED') else 1000}"))


def deployments() -> Iterator[Unit]:
    yield Unit("control-plane/log", java("ConsensusMemberIT", "raft.changes=100000"))
    yield Unit("control-plane/traffic", java("ControlTrafficIT", "cluster.nodes=1000"))
    yield Unit("resharding", java("ReshardingFaults"))
    for mode, method in ("quorum", "quorumGroup"), ("cluster", "cluster"):
        yield Unit(f"drill/{mode}", java(f"RunbookDrillIT#{method}", "drill.rounds=3", "drill.shards=2", f"drill.seed={SEED}"))
        yield Unit(f"load/{mode}", java(f"HeavyLoad#{method}"))
    yield Unit("drill/zones", java("ZonesAndShrinkingIT", "zones.shards=3"))
    yield Unit("interruptions", java("InterruptedTransfersIT", f"transfer.seed={SEED}", 'transfer.cases="${CASES:-.}"'))
    yield Unit("transfers/cut-over", PEERS + java("CutOverLive", "transfer.seconds=120"))
    yield Unit("transfers/memory", java("FlatMemory"))
    yield Unit("search", java("SearchOracleIT", "search.rounds=200", f"sim.seed={SEED}"))
    yield Unit("large-quorum", java("LargeQuorumIT", "quorum.megabytes=3072"), needs="large_machine")
    yield Unit("jobs", java("JobQueuesIT,NodeJobsIT", "jobs.long=true"), needs="celery")
    yield Unit("embedded-soak/leaks", java("LeakSoakIT", "soak.starts=500"))
    yield Unit("embedded-soak/failovers", java("FailoverSoakIT", "soak.rounds=100"))
    yield Unit("gradle", java("GradleExample"), needs="gradle")
    yield Unit("hosts", java("ThreeHosts"), needs="namespaces")


def programs() -> Iterator[Unit]:
    if os.environ.get("ARGS"):
        yield Unit("history", "system-tests/check_history.py $ARGS", "build", "namespaces")
    else:
        for kind in "redis", "quorum", "hazelcast", "five", "shards", "nodes", "sharded":
            for part, (first, rounds) in enumerate([(1, 2), (3, 2), (5, 1)], 1):
                yield Unit(f"history/{kind}-{part}",
                           f"system-tests/check_history.py --kinds {kind} --first-round {first} --rounds {rounds}",
                           "build", "namespaces")
        yield Unit("history/standby", "system-tests/check_standby.py --rounds 5", "build", "namespaces")
        yield Unit("history/unconfirmed", "system-tests/check_history.py --kinds unconfirmed", "build", "namespaces")
        yield Unit("history/slow-disks", "system-tests/check_history.py --kinds quorum,nodes --rounds 1 --fsync-delay 20",
                   "build", "namespaces")
    conditions = {"idle": "", "load": "redis", "slow-disk": "", "lossy-network": "", "scripts": "", "full-sync": "large_machine"}
    for condition, needs in ({"selected": ""} if os.environ.get("ARGS") else conditions).items():
        arguments = "$ARGS" if condition == "selected" else f"--conditions {condition}"
        yield Unit(f"stability/{condition}", f"system-tests/check_stability.py {arguments}", "build", f"namespaces environments {needs}")
    for files in "types", "replication", "sentinel":
        yield Unit(f"redis-suite/{files}", f'{PEERS}scripts/long/redis_suite.py "$REDIS_SOURCE" {files}', "build", "tclsh redis_source")
    for mode in "nodes", "sentinel", "quorum", "cluster":
        yield Unit(f"upgrade/{mode}", f"scripts/test-upgrade.sh {os.environ.get('FROM') or LAST_RELEASE} {mode}", "build")


def packages() -> Iterator[Unit]:
    yield Unit("packages", PACKAGING + "test_package test_takeover", "packaging-tools packages", "namespaces")
    for part in "image", "compose":
        yield Unit(f"image/{part}", SANDBOXED.format("docker") + f"test_{part}", "packaging-tools image", "namespaces cgroups")


def chart() -> Iterator[Unit]:
    """With KUBECONFIG, the units use that cluster, which must have the images $IMAGE and $OLD_IMAGE."""
    own_cluster = not os.environ.get("KUBECONFIG")
    files = sorted(ROOT.glob("packaging/tests/test_chart*.py"))
    selections = {test: f"-k '*.test_{test}' {file.stem}" for file in files for test in re.findall(r"def test_(\w+)", file.read_text())}
    if os.environ.get("ARGS"):
        selections = {"selected": " ".join(["test_rendering", *(file.stem for file in files)])}
    for part, selection in selections.items():
        # check.sh fetches the schemas first, because the sandbox has no network.
        steps = ["packaging/kubernetes/check.sh"]
        if own_cluster and "test_chart_upgrades" in selection:
            steps += [f"export OLD_IMAGE=localhost/vedette:{LAST_RELEASE}", f"old=$(scripts/build-commit.sh {LAST_RELEASE})",
                      "TAG=$OLD_IMAGE $old/packaging/image.sh"]
        command = " && ".join([*steps, SANDBOXED.format("kubernetes") + selection])
        yield Unit(f"kubernetes/{part}", command, *(("packaging-tools image", "namespaces cgroups") if own_cluster else ("", "helm")))


def all_units() -> list[Unit]:
    return [*simulations(), *full_size(), *deployments(), *programs(), *packages(), *chart()]
