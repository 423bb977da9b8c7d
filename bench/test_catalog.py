"""Tests that the released names and options of bench/run select their cases. They start no server."""
import contextlib
import io
import re
import shlex
import subprocess
import unittest

from suite import cli, session
from suite.catalog import BENCHMARKS, JAVA_PROGRAMS
from suite.programs import HOME

# Each released name with its options, a case that they select, and settings that they make.
RELEASED = {
    "quick --only replicas/p1,scripts --scale 0.01 --no-warm-up": ("workloads/replicas/p1", {"scale": 0.01, "warm_up": False}),
    "summary --publish --skip eviction --redo failover": ("large/pages", {"publishes": True}),
    "large --gb 1 --only pages --no-peer": ("large/pages", {"dataset_gib": 1}),
    "eviction --gb 2 --minutes 5": ("eviction", {"cache_gib": 2, "eviction_minutes": 5}),
    "sweep --only pfcount/dense --seconds 1": ("sweep/hyperloglog/pfcount/dense", {"round_seconds": 1}),
    "set-get 7": ("commands/get/p64", {"rounds": 7}),
    "throughput --commands get --pipelines 16 --sizes 9 --other x": ("commands/get/p16", {"value_sizes": [9]}),
    "cores --short --threads 4 --only PUBLISH --write": ("cores/publish", {"io_threads": 4, "round_seconds": 1}),
    "tls 7": ("tls/reads/p16", {"rounds": 7}),
    "scripts --rounds 7 --before x": ("lua/bullmq", {"rounds": 7}),
    "documents --seconds 2": ("documents/json/set", {"round_seconds": 2}),
    "vectors --vectors 100 --dimensions 8": ("vectors/hnsw", {"keys": 100, "dimensions": 8}),
    "proportion --n 9 --only GET,SET --all": ("proportion", {"command_size": 9, "command_filter": ["GET", "SET"], "all_rows": True}),
    "latency 7": ("latency/expiry", {"rounds": 7}),
    "memory --only loads --only instances --only elements --only start --warm-up no": ("memory/hashes", {"warm_up": False}),
    "churn 10 20 --minutes 1": ("churn/mixed-writes", {"keys": 10, "writes": 20, "churn_minutes": 1}),
    "limits --machines 256 --cases one-client": ("limits/one-client", {"machine_mib": [256]}),
    "start": ("start/demo", {"rounds": 11}),
    "rdb 7 100": ("persistence/rdb", {"rounds": 7, "keys": 100}),
    "aof --only throughput,always,rewrite,load --keys 100": ("persistence/aof-load", {"keys": 100}),
    "sync 7": ("replication/disconnect", {"rounds": 7}),
    "lag 7": ("replication/lag/chain", {"rounds": 7}),
    "quorum --only throughput,recovery --warm-up-rounds 0": ("quorum/recovery/killed-master", {"detailed": True, "warm_up_rounds": 0}),
    "failover --only kill,stop,shutdown,planned,asleep --kind redis --clustered --down-after 9 --verbose":
        ("failover/asleep", {"hazelcast": True, "down_after_ms": 9, "verbose": True}),
    "partition --cases flapping --kinds clustered --min-replicas --keep": ("partition/flapping", {"min_replicas": True, "keep": True}),
    "cluster --keys 100 --requests 9": ("cluster/footprint", {"keys": 100, "requests": 9}),
    "cluster-failover --shards 15 --timeout 9 --signals STOP": ("cluster/paused-master", {"shards": 15, "node_timeout_ms": 9}),
    "migration --rate 9 --reshard-vedette": ("cluster/key-by-key", {"migration_rate": 9, "reshard_vedette": True}),
    "reshard --slots 9 --keys-per-slot 2": ("cluster/reshard/full-slots", {"slots": 9, "keys_per_slot": 2}),
    "hosts --counts 3,4": ("hosts/half", {"host_counts": [3, 4]}),
    "first-calls --top 9": ("first-calls", {"top": 9}),
    "console --families 2 charts": ("console", {"groups": 2, "views": ["charts"]}),
    "embedded --only Group --jdk x": ("embedded", {"class_filter": "Group", "jdks": ["x"]}),
}
# The other options and values that released versions accepted.
ALSO_ACCEPTED = """
    quick --all --skip eviction --rounds 1 --seconds 1 --minutes 1 --resume --output x --peer x --peer y
    large --rounds 1 --seconds 1 --no-warm-up --output x
    eviction --no-peer --no-warm-up --output x
    throughput --rounds 1 --commands set,get,incr,lpush,rpop,sadd,hset,zadd,lrange_100,mset --pipelines 1,16,64 --sizes 3,256
    documents --rounds 1
    vectors --rounds 1 --seconds 0.5 --no-warm-up
    proportion --rounds 1 --only ''
    memory 3
    memory --rounds 0 --warm-up yes
    churn 10 0 --rounds 1 --minutes 0 --warm-up no
    limits --write --cases data-short,data-long,one-client,hundred-clients,synchronization,snapshot
    start 3
    aof --rounds 1
    quorum --rounds 1 --seconds 1.5
    failover --rounds 1 --kind vedette
    partition --seconds 1.5 --down-after 9 --kinds vedette,clustered,redis
    partition --cases master,master-replica,master-unheard,master-deaf,replica-deaf,sentinels
    cluster --rounds 1 --no-warm-up
    cluster-failover --rounds 1 --signals KILL,STOP --no-peer
    migration --keys 9 --rounds 1 --no-warm-up
    reshard --keys-per-slot 0 --rounds 1 --no-warm-up
    hosts --seconds 1.5 --keep
    first-calls --rounds 1 --top 0 --write
    console --seconds 1 blank charts/day
    embedded --rounds 1 --only ''
"""
RELEASED_JAVA = ["micro", "overwrites"]


class CatalogTest(unittest.TestCase):
    def test_released_command_lines_select_their_cases_and_settings(self) -> None:
        for line, (case, settings) in RELEASED.items():
            with self.subTest(line):
                name, *arguments = line.split()
                plan, cases, _ = cli.parse(name, arguments)
                self.assertIn(case, cases)
                self.assertEqual(settings, {field: getattr(plan, field) for field in settings})
                self.assertIn("--list", cli.parser_of(BENCHMARKS[name]).format_help())

    def test_released_options_and_values_are_accepted(self) -> None:
        for line in ALSO_ACCEPTED.strip().splitlines():
            with self.subTest(line):
                name, *arguments = shlex.split(line)
                self.assertTrue(cli.parse(name, arguments)[1])

    def test_only_takes_a_part_of_a_released_title(self) -> None:
        for line, cases in {"cores --only 'GET, 50 clients'": ["cores/get/clients"],
                            "cores --only 'of 400' --only '1 MB'": ["cores/get/backlog", "cores/set/backlog", "cores/replies"],
                            "cores --only ''": BENCHMARKS["cores"].cases,
                            "memory --only '5,000,000 keys' --only sets,lists":
                                ["memory/5m-small", "memory/5m", "memory/sets", "memory/lists"],
                            "memory --only 'zset of 1,000' --only PONG": ["memory/elements", "start/first-reply"]}.items():
            with self.subTest(line):
                name, *arguments = shlex.split(line)
                self.assertEqual(cases, cli.parse(name, arguments)[1])
        for benchmark in BENCHMARKS.values():
            self.assertLessEqual(set(benchmark.titles.values()), set(benchmark.cases))

    def test_the_java_programs_exist(self) -> None:
        for name in RELEASED_JAVA:
            self.assertTrue((HOME / f"bench/src/main/java/dev/vedette/bench/{JAVA_PROGRAMS[name][0]}.java").is_file(), name)

    def test_released_targets_reach_their_benchmarks(self) -> None:
        names = [line.split()[0] for line in RELEASED] + RELEASED_JAVA
        printed = subprocess.run(["make", "-n", "-C", HOME, "ARGS=--rounds 1", *(f"bench-{name}" for name in names)],
                                 capture_output=True, text=True, check=True).stdout
        self.assertEqual(names, re.findall(r"^bench/run (\S+) --rounds 1", printed, re.MULTILINE))

    def test_every_case_can_be_selected(self) -> None:
        self.assertEqual({case for section in session.SECTIONS.values() for case in section.cases},
                         {case for benchmark in BENCHMARKS.values() for case in benchmark.cases} | set(cli.parse("quick", ["--all"])[1]))

    def test_selectors_narrow_each_other(self) -> None:
        self.assertEqual(["commands/get/p1"], cli.parse("throughput", "--commands get,set --pipelines 1 --skip set".split())[1])

    def test_invalid_command_lines_are_refused(self) -> None:
        for line in ["hosts --peer x", "tls --only kill", "tls 0", "failover --kind x", "summary --publish --rounds 1",
                     "summary --publish --no-warm-up", "memory --only nothing", "churn --minutes -1"]:
            with self.subTest(line), self.assertRaises(SystemExit), contextlib.redirect_stderr(io.StringIO()):
                cli.parse(line.split()[0], line.split()[1:])
