"""Publishes the figures of `bench/run production`, which has its own peers and its own results file."""
import re
from dataclasses import replace
from pathlib import Path

from . import page, production
from .production import IDLE_CPU, MEDIAN
from .programs import HOME, OURS
from .results import P99, RATE, Results, Row
from .tables import measured_servers, number, section_table, table

RESULTS, PAGE = "docs/benchmarks/production.json", "docs/benchmarks/production.md"
BLOCK = "Production figures"
HEADLINE = [("production/delayed/set-50", RATE), ("production/delayed/set-1", MEDIAN), ("production/delayed/set-1", P99),
            ("production/local/set-paced", P99), ("production/local/get-50", RATE), ("production/local/get-1", MEDIAN),
            ("production/local/get-1", P99), (production.IDLE, IDLE_CPU)]
ETCD = "etcd"
LONE_WRITES = ("/set-1", "/set-paced", "/new-group")
OMITTED = ("Valkey has no figure for a lone writer, whose WAITAOF measures only the second between two acknowledgements of the"
           " replicas.")


def shown(results: Results) -> Results:
    """Names etcd's version, which only the method records, and omits the figures that OMITTED describes."""
    etcd, *_ = re.findall(r"etcd \d[\d.]*", results.methods["production"]) or [ETCD]

    def comparable(row: Row) -> Row:
        return replace(row, samples={etcd if name == ETCD else name: samples for name, samples in row.samples.items()
                                     if name in (OURS, ETCD) or not row.case.endswith(LONE_WRITES)})

    return replace(results, rows=[comparable(row) for row in results.rows])


def headline(results: Results) -> str:
    rows = [row for case, metric in HEADLINE if (row := results.find(case, metric))]
    servers = measured_servers(results, rows)
    lines = [[f"{row.title}, {row.metric}", *(number(row.median(name)) if name in row.samples else "" for name in servers)] for row in rows]
    text = ("Three default nodes, beside other systems that fsync each write on three hosts. Reads are linearizable in Vedette and etcd,"
            f" and unconfirmed in Valkey. {OMITTED} A slow disk adds {production.DELAY_MS} ms to every fsync: through a preloaded library,"
            f" or for etcd through `strace`, which costs etcd a little more. {page.provenance(results)} The figures are medians of the"
            f" rounds; see the [method and all cases]({PAGE}).")
    return page.paragraph(text) + "\n\n" + table(["", *servers], lines)


def documents(results: Results, root: Path) -> dict[str, str]:
    """Returns the text of every file that has these figures, by its path in the checkout."""
    legend = f"A cell is the median of its rounds, with their range. A ratio is Vedette's median divided by the peer's. {OMITTED}"
    parts = ["# Three nodes",
             page.paragraph(f"{page.provenance(results)} {legend} [Bottlenecks](bottlenecks.md#three-nodes) explains the figures."),
             section_table(shown(results), "production"), "## Method", page.paragraph(results.methods["production"])]
    readme = page.with_block("README.md", (root / "README.md").read_text(encoding="utf-8"), headline(shown(results)), BLOCK)
    return {PAGE: "\n\n".join(parts) + "\n", RESULTS: results.as_json(), "README.md": readme}


def publish(results: Results, root: Path = HOME) -> None:
    complete = all(map(results.has, production.CASES)) and all(OURS in row.samples and len(row.samples) > 2 for row in results.rows)
    if not (complete and results.clean and results.built and results.warm_up and results.scale == 1 and results.rounds >= 3):
        raise SystemExit("Cannot publish: that needs all cases and peers, three rounds, the warm-up, and a full build of a committed tree.")
    for path, text in documents(results, root).items():
        (root / path).write_text(text, encoding="utf-8")
        print(f"Wrote {path}")
