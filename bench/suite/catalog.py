"""The names that bench/run accepts. Each selects cases of the suite, and has its own defaults and options."""
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from . import clusters, footprint, former_titles, large, migrations, persistence, quorums, replication, session, startup, tails
from .options import (CASES, DOWN_AFTER, KEEP, KEYS, MINUTES, SUITE, WARM_UP, Option, count_or_zero, counts, names, non_negative, positive,
                      selector, switch, value)
from .plan import QUICK, SUMMARY, Plan
from .programs import DEFAULT_PEERS


@dataclass(frozen=True)
class Benchmark:
    plan: Plan
    help: str
    prefixes: Sequence[str] = ()  # of its cases; the default is its name
    options: Sequence[Option] = ()
    peers: Sequence[str] | None = DEFAULT_PEERS  # the defaults; None if it accepts no peer
    kinds: Sequence[str] = ("vedette", "redis")  # see cli.contenders
    positionals: Sequence[str] = ("rounds",)  # fields of the plan
    aliases: Mapping[str, Sequence[str]] = field(default_factory=dict)  # further terms that select cases
    titles: Mapping[str, str] = field(default_factory=dict)  # see cli.selected

    @property
    def cases(self) -> list[str]:
        prefixes = tuple(f"{prefix}/" for prefix in self.prefixes or [self.plan.name])
        return [case for section in session.SECTIONS.values() for case in section.cases if f"{case}/".startswith(prefixes)]


AOF_PARTS = {"throughput": ["workloads/plain", "workloads/everysec"],
             "always": ["workloads/always", "workloads/always-1", "workloads/always-500", persistence.FSYNC],
             "rewrite": [tails.REWRITE],
             "load": [persistence.AOF]}
BEFORE = value("--before", "more_peers", "a built checkout to measure too", lambda home: [f"{home}/bin/vedette-server"])
PUBLISH_ALONE = switch("--publish", "publishes", "resume, then write its published figures; needs a committed tree")

BENCHMARKS = {benchmark.plan.name: benchmark for benchmark in [
    Benchmark(QUICK, "Small values, a cold server, failovers and quorum mode; under 10 min. --only selects other cases",
              session.QUICK_CASES, SUITE),
    Benchmark(SUMMARY, "The published cases; needs root; 36 min, and 21 for eviction. --publish also writes every published figure",
              session.PUBLISHED_CASES, SUITE),
    Benchmark(Plan("outage"), "The write outage when one of three default nodes fails, beside Valkey and etcd; needs etcd; 10 min",
              options=[PUBLISH_ALONE, value("--down-after", "down_after_ms", "down-after-milliseconds of the peer's sentinels")],
              peers=["valkey9"]),
    Benchmark(Plan("production", round_seconds=3), "Three default nodes beside Valkey and etcd; needs etcd, strace and cc; 15 min",
              options=[PUBLISH_ALONE], peers=["valkey9"]),
    Benchmark(Plan("shards", round_seconds=3), "Three sharded nodes beside a Valkey cluster: writes, faults, memory; needs cc; 8 min",
              peers=["valkey9"]),
    Benchmark(Plan("recovery", round_seconds=3), "The cost and the delays of a continuous backup and a standby group; 4 min", peers=[]),
    Benchmark(Plan("large", dataset_gib=large.DEFAULT_GIB), "3 GiB of large values or in one collection: rate, p99, memory; 25 min",
              options=[value("--gb", "dataset_gib", "GiB of data", positive)]),
    Benchmark(Plan("eviction", eviction_on_peers=True), "Resident memory at maxmemory while value sizes shift, and after deletes; 21 min",
              options=[value("--gb", "cache_gib", "maxmemory in GiB", positive), MINUTES], peers=()),
    Benchmark(Plan("sweep", round_seconds=0.05), "Every command family: CPU and memory against the better peer, worst first; 4 min",
              options=[value("--idle-connections", "idle_connections", "stay open during every case", count_or_zero)]),
    Benchmark(Plan("master-port", round_seconds=0.1), "The sweep through a node's master port, with and without TLS; 30 min"),

    Benchmark(Plan("set-get", least_ratios={1: 0.8, 16: 1.0, 64: 1.2}),
              "SET and GET at three pipeline depths; fails below a minimum ratio to a peer", ["commands/set", "commands/get"]),
    Benchmark(Plan("throughput", value_sizes=(3, 256), round_seconds=2), "Ten commands at two value sizes and three pipeline depths",
              ["commands"], aliases={depth: [f"p{depth}"] for depth in ("1", "16", "64")},
              options=[selector("--commands", "such as get,set"),
                       selector("--pipelines", "of 1,16,64"),
                       value("--sizes", "value_sizes", "bytes per value", counts),
                       value("--other", "more_peers", "a further peer; repeatable", str, action="append")]),
    Benchmark(Plan("cores"), "CPU per thread with I/O threads, and projected rates", titles=former_titles.CORES,
              options=[value("--threads", "io_threads", "io-threads; default: by the number of cores"),
                       switch("--short", "round_seconds", "the same as --seconds 1", 1)]),
    Benchmark(Plan("tls"), "SET and GET over TLS"),
    Benchmark(Plan("scripts"), "BullMQ jobs, a rate limiter and string handling in Lua; needs npm", ["lua"], [BEFORE]),
    Benchmark(Plan("documents", round_seconds=1), "JSON and BF.ADD beside Kvrocks, hashes and sets", peers=None),
    Benchmark(Plan("search", round_seconds=1), "Text queries and GROUPBY under updates; needs Debian's redis-redisearch",
              peers=["redis-server"], options=[BEFORE, value("--module", "search_module", "the path of RediSearch 1.2", str)]),
    Benchmark(Plan("vectors"), "HNSW search: recall, queries/s, updates, restart and memory; the peer needs VSIM", peers=["redis8"],
              options=[value("--vectors", "keys", "default: 100,000"), value("--dimensions", "dimensions", "of a vector")]),
    Benchmark(Plan("proportion", rounds=5), "Commands that scale worse than in a peer",
              options=[value("--n", "command_size", "the smaller size"),
                       value("--only", "command_filter", "rows or groups with one of these words, separated by commas", names),
                       switch("--all", "all_rows", "also print the rows that are not outliers")]),
    Benchmark(Plan("first-calls"), "CPU time of each command's first call", peers=None,
              options=[value("--top", "top", "calls to show", count_or_zero)]),
    Benchmark(Plan("latency", round_seconds=10), "Latency at a fixed rate, also during snapshots and expiry",
              [tails.STEADY, tails.BGSAVE, tails.EXPIRY], [KEYS]),

    Benchmark(Plan("memory"), "Resident memory for each data type", ["memory", startup.FIRST_REPLY],
              [WARM_UP, value("--rounds", "rounds", "rounds of every case", lambda text: count_or_zero(text) or None)],
              aliases={"loads": list(footprint.DATASETS)}, titles=former_titles.MEMORY),
    Benchmark(Plan("churn"), "Master and replica memory after mixed writes", positionals=["keys", "writes"],
              options=[WARM_UP, value("--minutes", "churn_minutes", "spread a round's writes over this time, or 0", non_negative)]),
    Benchmark(Plan("limits"), "Behaviour when 256 MB to 2 GB of memory fills up",
              options=[CASES, value("--machines", "machine_mib", "their sizes in MiB", counts)]),
    Benchmark(Plan("start", rounds=11), "Time from exec to the first reply, idle CPU, and the start of the demo"),
    Benchmark(Plan("rdb"), "Saving and loading a dump", [persistence.RDB], [KEYS], positionals=["rounds", "keys"]),
    Benchmark(Plan("aof"), "AOF write cost, latency during rewrites, and load time",
              [prefix for part in AOF_PARTS.values() for prefix in part], [KEYS], aliases=AOF_PARTS),

    Benchmark(Plan("sync"), "Full sync duration, latency and memory; resync after a disconnect",
              [tails.FULL_SYNC, replication.MEMORY, replication.DISCONNECT], [KEYS]),
    Benchmark(Plan("lag"), "Replication lag, and the cost of replicas to the master",
              ["replication/lag", "workloads/replicas", "workloads/plain/p16", "workloads/plain/p1"]),
    Benchmark(Plan("quorum", detailed=True), "Quorum mode beside asynchronous replication and the peers' WAIT; its recovery times",
              options=[value("--warm-up-rounds", "warm_up_rounds", "unmeasured rounds; default: until the JIT is idle", int)],
              aliases={"throughput": list(quorums.THROUGHPUT)}),
    Benchmark(Plan("failover", detailed=True), "Six Sentinel failover scenarios",
              options=[DOWN_AFTER,
                       value("--kind", "kinds", "only vedette, or only the peers: redis", names),
                       switch("--clustered", "hazelcast", "join Vedette's sentinels with Hazelcast"),
                       switch("--verbose", "verbose", "print the sentinels' events")]),
    Benchmark(Plan("partition", round_seconds=15, down_after_ms=3000), "Lost writes and recovery time in network partitions; needs root",
              kinds=("vedette", "clustered", "redis"),
              options=[CASES, DOWN_AFTER, KEEP,
                       value("--kinds", "kinds", "of vedette, clustered (with Hazelcast) and redis (the peers)", names),
                       switch("--min-replicas", "min_replicas", "set min-replicas-to-write 1 and min-replicas-max-lag 2")]),
    Benchmark(Plan("node"), "The forwarder's rate beside HAProxy's, and a node's memory beside three processes; needs haproxy; 3 min",
              peers=None),
    Benchmark(Plan("hosts", round_seconds=60), "Event-bus recovery after partitions; needs root, and 200 MB per host", peers=None,
              options=[KEEP, value("--counts", "host_counts", "numbers of hosts", counts)]),

    Benchmark(Plan("cluster", detailed=True), "One node in cluster mode beside standalone mode", [clusters.MEMORY, *clusters.THROUGHPUT],
              [KEYS, value("--requests", "requests", "per round, in place of --seconds; a tenth of them without a pipeline")]),
    Benchmark(Plan("cluster-failover", node_timeout_ms=3000), "A shard's failover time, and the control traffic",
              [clusters.TRAFFIC, *clusters.FAULTS], aliases={"kill": ["crash", "idle-traffic"], "stop": ["paused-master", "idle-traffic"]},
              options=[value("--shards", "shards", "each has a master and a replica"),
                       value("--timeout", "node_timeout_ms", "cluster-node-timeout"),
                       selector("--signals", "of KILL,STOP")]),
    Benchmark(Plan("migration", detailed=True), "Slot migration under load, atomically and with redis-cli",
              [migrations.ATOMIC, migrations.KEY_BY_KEY], peers=["valkey9"],
              options=[KEYS,
                       value("--rate", "migration_rate", "requests per second"),
                       switch("--reshard-vedette", "reshard_vedette", "also run redis-cli against Vedette")]),
    Benchmark(Plan("reshard", detailed=True), "redis-cli --cluster reshard and rebalance, with empty and full slots", ["cluster/reshard"],
              [value("--slots", "slots", "that each command moves"),
               value("--keys-per-slot", "keys_per_slot", "in full slots", count_or_zero)],
              peers=["valkey9"]),
    Benchmark(Plan("cut-over"), "Write outage of an import's cut-over, beside the peer's replication and FAILOVER", options=[KEYS, BEFORE],
              peers=["redis8"]),

    Benchmark(Plan("console", round_seconds=30), "Browser CPU for a console tab with 50 servers", peers=None, positionals=(),
              options=[value("--families", "groups", "replication groups"), Option("views", {"nargs": "*", "help": "the views to open"})]),
    Benchmark(Plan("embedded"), "Cost of a JUnit class, beside jedis-mock and embedded-redis", peers=None,
              options=[value("--only", "class_filter", "a regular expression for the classes, such as Vedette or Group", str),
                       value("--jdk", "jdks", "a JDK's home; repeatable; default: JDK 25 and an installed 17", str, action="append")]),
]}

# These start no server. Each is a class in dev.vedette.bench, which gets the arguments and prints its own results.
JAVA_PROGRAMS = {
    "micro": ("Micro", "JMH microbenchmarks of whole commands; takes --only REGEXP and JMH's options; 2 min"),
    "overwrites": ("Churn", "String storage after overwrites and deletes; takes KEYS OPERATIONS; 2 min"),
}
