"""The text and charts of the results page, of its full tables, and of the README's headline figures."""
import math
import re
import textwrap

from . import charts, clusters, failovers, footprint, lua, quorums, tails
from .programs import OURS
from .results import CPU, OPERATIONS, RATE, Results, Row, pipeline_means
from .tables import number, section_table, table

TITLES = {"commands": "Ten commands", "workloads": "Application workloads", "lua": "Lua scripts",
          "latency": "Latency during snapshots", "memory": "Resident memory", "failover": "Failover", "quorum": "Quorum mode",
          "cluster": "Cluster mode"}
# The metrics that can appear in the list of losses.
COMPARED = {RATE, OPERATIONS, footprint.RESIDENT, tails.P99, clusters.PAUSE,
            *(metric for metrics in failovers.METRICS.values() for metric in metrics)}
LOSS_FACTOR = 1.05
LOSSES_SHOWN = 10
SCALE = "(lower is better; each group has its own scale)"
README_BEGIN, README_END = "<!-- Headline figures: begin -->", "<!-- Headline figures: end -->"


def paragraph(text: str) -> str:
    """Wraps text without breaking a code span or a link."""
    protected = re.sub(r"`[^`]*`|\[[^]]*\]\([^)]*\)", lambda found: found[0].replace(" ", "\0"), text)
    return textwrap.fill(protected, 140, break_long_words=False, break_on_hyphens=False).replace("\0", " ")


def required(results: Results, case: str, metric: str) -> Row:
    row = results.find(case, metric)
    if row is None:
        raise SystemExit(f"The results lack '{metric}' of {case}.")
    return row


def command_means(results: Results, metric: str) -> list[Row]:
    return [row for row in pipeline_means(results.section("commands")) if row.metric == metric]


def deficit(row: Row, peer: str) -> float:
    """Returns the factor by which Vedette is worse than the peer. It is below 1 if Vedette is better."""
    ours, theirs = row.median(OURS), row.median(peer)
    worse, better = (theirs, ours) if row.metric in (RATE, OPERATIONS) else (ours, theirs)
    return 1 if worse == better else worse / better if better else math.inf


def losses(results: Results) -> list[tuple[Row, str]]:
    """Returns the rows in which Vedette is behind, each with the best peer, worst first."""
    pairs = [(row, max(results.peers, key=lambda peer: deficit(row, peer))) for row in results.rows if row.metric in COMPARED]
    return sorted((pair for pair in pairs if deficit(*pair) > LOSS_FACTOR), key=lambda pair: -deficit(*pair))


def full_title(row: Row) -> str:
    """Returns a title that is unambiguous outside the row's section."""
    section = row.case.partition("/")[0]
    return f"{TITLES[section]}: {row.title}" if section in ("quorum", "cluster") else row.title


def losses_text(results: Results) -> str:
    behind = losses(results)
    compared = sum(row.metric in COMPARED for row in results.rows)
    count = (f"Vedette is more than {LOSS_FACTOR * 100 - 100:.0f} % behind the best peer in {len(behind) or 'none'} of {compared}"
             " measurements of throughput, p99 latency, memory and failover.")
    if not behind:
        return paragraph(count)
    lines = [[full_title(row), row.metric, number(row.median(OURS)), f"{number(row.median(peer))} ({peer})"]
             for row, peer in behind[:LOSSES_SHOWN]]
    return (paragraph(count + (f" These are the {LOSSES_SHOWN} largest gaps:" if len(behind) > LOSSES_SHOWN else ""))
            + "\n\n" + table(["Case", "Metric", OURS, "Best peer"], lines, text_columns=2))


def chart_specs(results: Results) -> dict[str, charts.Spec]:
    """Returns the charts by file name."""
    def titled(section: str, metric: str) -> list[tuple[str, Row]]:
        return [(row.title, row) for row in results.section(section) if row.metric == metric]

    names = list(results.versions)
    means = [(row.title.replace("Mean of 10", "Ten commands"), row) for row in command_means(results, RATE)]
    rates = sorted(means + titled("workloads", RATE), key=lambda pair: pair[1].depth)
    times = [(label, required(results, case, metric)) for label, case, metric in [
        ("kill -9 to the first write on the new master", failovers.KILL, failovers.FIRST_WRITE),
        ("Detection to the switch", failovers.KILL, failovers.SWITCH),
        ("Restart without a dump to synchronized replica", failovers.RESTART, failovers.REJOIN),
        ("Planned failover: longest gap between writes", failovers.PLANNED, failovers.GAP)]]
    rates.append((lua.CASES[lua.BULLMQ], required(results, lua.BULLMQ, OPERATIONS)))
    shard_times = [("kill -9 to the first write on the new master", required(results, clusters.CRASH, clusters.RESUMED)),
                   ("Slot migration: longest pause", required(results, clusters.MIGRATION, clusters.PAUSE))]
    return {
        "throughput.svg": charts.ratio_chart("Vedette's throughput relative to each peer (above 1 is faster)", rates, results.peers),
        "quorum.svg": charts.value_chart("Requests per second (higher is better; each group has its own scale)",
                                         titled("quorum", RATE), names),
        "cluster.svg": charts.value_chart(f"Interruptions in ms {SCALE}", shard_times, names),
        "latency.svg": charts.value_chart(f"p99 latency in ms {SCALE}", titled("latency", tails.P99), names),
        "memory.svg": charts.value_chart(f"Resident memory in MB {SCALE}", titled("memory", footprint.RESIDENT), names),
        "failover.svg": charts.value_chart(f"Failover times in ms {SCALE}", times, names),
    }


def listed(items: list[str]) -> str:
    return " and ".join([", ".join(items[:-1]), items[-1]] if len(items) > 1 else items)


def ratios(rows: list[Row], peers: list[str]) -> list[str]:
    return [f"{' / '.join(f'{row.ratio(peer):.2f}' for row in rows)} of {peer}'s" for peer in peers]


def summary(results: Results) -> str:
    cpu_ratios = ratios(command_means(results, CPU), results.peers)
    lost = required(results, failovers.PLANNED, failovers.LOST)
    shares = [required(results, case, quorums.SHARE).median(OURS) for case in (quorums.WRITES, quorums.READS, quorums.DURABLE)]
    node_ratios = ratios([row for row in pipeline_means(results.section("cluster")) if row.metric == RATE], results.peers)
    return "\n\n".join([
        "# Benchmark results",
        paragraph(f"Vedette at commit {results.commit} beside {listed(results.peers)}, measured on {results.date} ({results.machine})."
                  " The servers alternate, and the load generator shares their cores. Differences under 15 % can be noise. The"
                  f" [full tables](tables.md) have every figure and its method. `bench/run {results.plan} --publish` generates this page."),
        "## Throughput",
        "![Vedette's throughput divided by each peer's](charts/throughput.svg)",
        paragraph(f"Over the ten commands, Vedette's CPU time per request at pipeline depths 1 / 16 / 64 is {listed(cpu_ratios)}."),
        "## Latency during snapshots",
        "![p99 latency of each server](charts/latency.svg)",
        "## Resident memory",
        "![Resident memory of each server](charts/memory.svg)",
        "## Failover",
        "![Failover times of each server](charts/failover.svg)",
        paragraph(f"With three sentinels and `down-after-milliseconds {failovers.DOWN_AFTER_MS}`. Acknowledged writes lost in a planned"
                  f" failover: {listed([f'{number(lost.median(name))} with {name}' for name in results.versions])}. That is a plain"
                  " `SENTINEL FAILOVER`; Valkey's `COORDINATED` option was not measured."),
        "## Quorum mode",
        "![Throughput with confirmed replication](charts/quorum.svg)",
        paragraph("The peers confirm writes with WAIT or WAITAOF, and do not confirm reads. Without a pipeline, quorum mode reaches"
                  f" {shares[0]:.2f} of Vedette's asynchronous rate for writes, {shares[1]:.2f} for reads, and {shares[2]:.2f} for writes"
                  " with `appendfsync always`."),
        "## Cluster mode",
        "![Interruptions in cluster mode](charts/cluster.svg)",
        paragraph(f"One node's throughput, as the mean of SET and GET at pipeline depths 1 / 16, is {listed(node_ratios)}."),
        "## Where Vedette is behind",
        losses_text(results)]) + "\n"


def full_tables(results: Results) -> str:
    setup = [["Commit", results.commit], ["Date", results.date], ["Machine", results.machine], ["Java", results.java],
             *([peer, f"`{results.versions[peer]}`"] for peer in results.peers)]
    parts = ["# Full benchmark tables",
             paragraph("The figures behind the [results](latest.md). Each is the median of its rounds; [results.json](results.json) has"
                       " every round. A column such as `/ Peer` is Vedette's figure divided by that peer's. Spread is the largest range"
                       " of any server's rounds, as a share of its median."),
             table(["Setup", ""], setup, text_columns=2)]
    for section, title in TITLES.items():
        parts += [f"## {title}", paragraph(results.methods[section]), section_table(results, section)]
    return "\n\n".join(parts) + "\n"


def headline(results: Results) -> str:
    means = command_means(results, RATE)
    figures = [
        ("Mean of ten commands, requests/s: no pipeline / pipeline of 64", [means[0], means[-1]]),
        ("SET with two replicas, requests/s", [required(results, "workloads/replicas/p1", RATE)]),
        ("SET with `appendfsync always`, requests/s", [required(results, "workloads/always/p1", RATE)]),
        ("SET in quorum mode (the peers with `WAIT 2`), requests/s", [required(results, quorums.WRITES, RATE)]),
        ("A job-queue script, requests/s", [required(results, "workloads/scripts/job-queue/p1", RATE)]),
        ("p99 latency during BGSAVE, ms", [required(results, "latency/bgsave", tails.P99)]),
        ("Resident MB: empty / 5 million keys", [required(results, case, footprint.RESIDENT) for case in (footprint.EMPTY, "memory/5m")]),
        (f"Master killed, ms until the next write (`down-after-milliseconds {failovers.DOWN_AFTER_MS}`)",
         [required(results, failovers.KILL, failovers.FIRST_WRITE)])]
    lines = [[title, *(" / ".join(number(row.median(name)) for row in rows) for name in results.versions)] for title, rows in figures]
    return (paragraph(f"Measured at commit {results.commit} with 50 clients, on one machine ({results.machine}) that also ran the load"
                      " generator. The [results page](docs/benchmarks/latest.md) has charts and methods, and lists where Vedette is"
                      " behind.")
            + "\n\n" + table(["", *results.versions], lines))


def with_headline(readme: str, text: str) -> str:
    before, begin, rest = readme.partition(README_BEGIN)
    _, end, after = rest.partition(README_END)
    if not end:
        raise SystemExit(f"README.md must have the lines {README_BEGIN} and {README_END} around its headline figures.")
    return f"{before}{begin}\n{text}\n\n{end}{after}"
