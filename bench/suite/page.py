"""The text and charts of the results page, and of the generated blocks in other pages."""
import re
import textwrap
from collections.abc import Callable, Sequence

from . import charts, cold, eviction, failovers, footprint, large, quorums, single_client
from .programs import OURS
from .results import P99, RATE, RESIDENT, SINGLE_RUN_NOISE, Results, Row
from .session import PUBLISHED_CASES, SECTIONS, table_of
from .tables import in_words, number, table

TITLES = {"commands": "Commands", "cold": "A cold server", "workloads": "Scripts", "large": "Large datasets", "memory": "Resident memory",
          "eviction": "Eviction", "failover": "Failover", "quorum": "Quorum mode", "single-client": "One client in quorum mode",
          "node": "Nodes and forwarding", "history": "Lost writes under faults"}
MAIN_METRICS = {RATE, P99, RESIDENT, large.PEAK, large.SNAPSHOT, large.RESTART, failovers.FIRST_WRITE, failovers.GAP, failovers.LOST,
                single_client.MEDIAN}
NOT_MEASURED = "Not measured in this run."
LEGEND = ("A cell is the median of its rounds, with their range; a cell without a range is one run. Overlapping ranges are a tie, and so"
          f" are single runs within {SINGLE_RUN_NOISE * 100:.0f} %. Throughput is that of a warm JVM, except in the cold row;"
          " with large datasets, loading them is the only warm-up.")
RANGE_LEGEND = "A cell is the median of its rounds, with their range. A ratio is Vedette's median divided by the peer's."
HEADLINE = [
    ("SET, requests/s", "commands/set/p1", RATE),
    ("SET in pipelines of 16, requests/s", "commands/set/p16", RATE),
    ("The same, cold: a new process", cold.CASE, RATE),
    ("A job-queue script, requests/s", "workloads/scripts/job-queue/p1", RATE),
    ("SET in quorum mode (peers: `WAIT 2`), requests/s", quorums.WRITES, RATE),
    ("An empty server, resident MiB", footprint.EMPTY, RESIDENT),
    (f"Master killed, ms to the next write (down after {failovers.DOWN_AFTER_MS:,} ms)", failovers.KILL, failovers.FIRST_WRITE)]
WORST_LARGE = {RATE: RATE, P99: "another client's p99, ms", large.PEAK: large.PEAK}  # the headline's label for each metric


def paragraph(text: str) -> str:
    """Wraps text without breaking a code span or a link."""
    protected = re.sub(r"`[^`]*`|\[[^]]*\]\([^)]*\)", lambda found: found[0].replace(" ", "\0"), text)
    return textwrap.fill(protected, 140, break_long_words=False, break_on_hyphens=False).replace("\0", " ")


def provenance(results: Results) -> str:
    return (f"Measured by `bench/run {results.plan} --publish` on {results.date}, on one machine ({results.machine})"
            " that also ran the load generator.")


def main_rows(results: Results, sections: Sequence[str]) -> list[Row]:
    return [row for name in sections if not SECTIONS[name].table for row in results.section(name) if row.metric in MAIN_METRICS]


def chart_specs(results: Results) -> dict[str, charts.Spec]:
    """Returns the charts by file name."""
    def rates(*sections: str) -> list[tuple[str, Row]]:
        return [(row.title, row) for row in main_rows(results, sections) if row.metric == RATE]

    groups = {"throughput.svg": ("Small values", rates("commands", "cold", "workloads", "quorum")),
              "large.svg": (TITLES["large"], rates("large"))}
    return {name: charts.value_chart(f"{title}: requests per second (each group has its own scale)", rows, list(results.versions))
            for name, (title, rows) in groups.items() if rows}


def summary(results: Results) -> str:
    setup = [["Java", results.java], *([peer, f"`{results.versions[peer]}`"] for peer in results.peers)]
    if results.steal_percent:
        setup.append(["CPU steal time", f"At most {max(results.steal_percent.values())} % in any section"])
    standings = [row.standing(row.best_peer()) for row in main_rows(results, list(TITLES))]
    missing = [f"`{case}`" for case in PUBLISHED_CASES if not results.has(case)]
    parts = ["# Benchmark results",
             paragraph(f"{provenance(results)} {LEGEND} A ratio is Vedette's median divided by the peer's."
                       " [results.json](results.json) has every round."),
             table(["Setup", ""], setup, text_columns=2),
             paragraph("Against the best peer, in the rows for throughput, latency, memory, snapshots, restarts and failovers,"
                       f" Vedette is ahead: {standings.count('ahead')}; tied: {standings.count('tie')}; behind:"
                       f" {standings.count('behind')}." + (f" This run left out {', '.join(missing)}." if missing else "")),
             *(f"![{spec['title']}](charts/{name})" for name, spec in chart_specs(results).items())]
    for name, title in TITLES.items():
        parts += [f"## {title}", explained(results, name)]
    return "\n\n".join(parts) + "\n"


def explained(results: Results, section: str) -> str:
    """Returns a section's method and its whole table."""
    return f"{paragraph(results.methods[section])}\n\n{table_of(results, section)}" if results.section(section) else NOT_MEASURED


def worst_large(results: Results, metric: str) -> Row | None:
    """Returns the large dataset in which Vedette's median compares worst with the best peer's."""
    def shortfall(row: Row) -> float:
        ours, theirs = row.median(OURS), row.median(row.best_peer())
        return theirs / ours if row.higher_is_better else ours / theirs

    ranked = sorted((row for row in results.section("large") if row.metric == metric), key=shortfall)
    return ranked[-1] if ranked else None


def headline(results: Results) -> str:
    rows = [(label, row) for label, case, metric in HEADLINE if (row := results.find(case, metric))]
    rows += [(f"Large values, worst case ({row.title}), {label}", row)
             for metric, label in WORST_LARGE.items() if (row := worst_large(results, metric))]
    lines = [[label, *(number(row.median(name)) for name in results.versions), in_words(row, row.best_peer())] for label, row in rows]
    return (paragraph(f"Servers without `vedette node`, with a warm JVM unless stated. {provenance(results)} The figures are medians; the"
                      " [results page](docs/benchmarks/latest.md) has their ranges and more cases.")
            + "\n\n" + table(["", *results.versions, "Against the best peer"], lines))


def faults(results: Results) -> str:
    return f"{explained(results, 'history')}\n\n{paragraph(provenance(results))}" if results.section("history") else NOT_MEASURED


def sizing(results: Results) -> str:
    """Returns Vedette's peak memory beside its data size, for the worst eviction phase and each large dataset."""
    def ours(case: str, metric: str) -> float:
        return next(row.median(OURS) for row in results.rows if (row.case, row.metric) == (case, metric))

    def line(title: str, size: float, *peaks: float) -> list[str]:
        return [title, number(size), *(f"{number(peak)} ({peak / size:.2f})" for peak in peaks)]

    lines = [line(row.title, ours(row.case, large.USED), ours(row.case, large.PEAK), row.median(OURS))
             for row in results.section("large") if row.metric == large.SNAPSHOT_PEAK]
    notes = f"Sizes are in MiB, with the ratio to the data in parentheses; each row is one run. {provenance(results)}"
    if results.section("eviction"):
        worst = max(ours(f"eviction/{phase}", large.PEAK) for phase in eviction.PHASES)
        lines.insert(0, line("[Shifting sizes and types](../benchmarks/latest.md#eviction), LRU",
                             ours("eviction/snapshot", eviction.MAXMEMORY), worst, ours("eviction/snapshot", large.PEAK)))
        notes += (f" The first row's server shrank to {number(ours('eviction/thinned', RESIDENT))} MiB after deleting 9 in 10 keys, and to"
                  f" {number(ours('eviction/emptied', RESIDENT))} MiB after deleting the rest.")
    head = ["Under writes at full speed", "Data", "Peak resident", "Peak during a snapshot"]
    return f"{table(head, lines)}\n\n{paragraph(notes)}" if lines else NOT_MEASURED


# The name and the text of the generated block in each of these pages.
BLOCKS: dict[str, tuple[str, Callable[[Results], str]]] = {
    "README.md": ("Headline figures", headline),
    "docs/operating/quorum.md": ("Fault figures", faults),
    "docs/operating/memory.md": ("Sizing figures", sizing)}


def with_block(path: str, document: str, text: str, name: str = "") -> str:
    """Replaces a generated block of the page at this path, by default the one in BLOCKS."""
    begin, end = (f"<!-- {name or BLOCKS[path][0]}: {edge} -->" for edge in ("begin", "end"))
    before, _, rest = document.partition(begin)
    _, found, after = rest.partition(end)
    if not found:
        raise SystemExit(f"{path} must have the lines {begin} and {end} around its figures.")
    return f"{before}{begin}\n\n{text}\n\n{end}{after}"
