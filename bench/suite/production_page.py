"""Publishes the figures of `bench/run production`, which has its own peers and its own results file."""
from pathlib import Path

from . import page, production
from .production import IDLE_CPU, MEDIAN
from .programs import HOME, OURS
from .results import RATE, Results
from .tables import in_words, measured_servers, number, section_table, table

RESULTS, PAGE = "docs/benchmarks/production.json", "docs/benchmarks/production.md"
BLOCK = "Production figures"
HEADLINE = [("production/delayed/get-1", MEDIAN), ("production/delayed/get-50", RATE), ("production/delayed/set-1", MEDIAN),
            ("production/delayed/set-50", RATE), (production.IDLE, IDLE_CPU)]


def headline(results: Results) -> str:
    rows = [row for case, metric in HEADLINE if (row := results.find(case, metric))]
    servers = measured_servers(results, rows)
    lines = [[f"{row.title.removesuffix(', slow disk')}, {row.metric}", *(number(row.median(name)) for name in servers),
              *(in_words(row, peer) for peer in servers[1:])] for row in rows]
    text = ("Three default nodes, beside other systems that fsync each write on three hosts. Every fsync is delayed by"
            f" {production.DELAY_MS} ms, as on a cloud disk. Reads are linearizable in Vedette and etcd, and unconfirmed in Valkey, whose"
            " writes use WAITAOF. A lone WAITAOF waits for the replicas' acknowledgement, which they send once per second."
            f" {page.provenance(results)} The figures are medians; see the [method and all cases]({PAGE}).")
    return page.paragraph(text) + "\n\n" + table(["", *servers, *(f"Against {peer}" for peer in servers[1:])], lines)


def documents(results: Results, root: Path) -> dict[str, str]:
    """Returns the text of every file that has these figures, by its path in the checkout."""
    legend = "A cell is the median of its rounds, with their range. A ratio is Vedette's median divided by the peer's."
    parts = ["# Three nodes",
             page.paragraph(f"{page.provenance(results)} {legend} [Bottlenecks](bottlenecks.md#three-nodes) explains the figures."),
             section_table(results, "production"), "## Method", page.paragraph(results.methods["production"])]
    readme = page.with_block("README.md", (root / "README.md").read_text(encoding="utf-8"), headline(results), BLOCK)
    return {PAGE: "\n\n".join(parts) + "\n", RESULTS: results.as_json(), "README.md": readme}


def publish(results: Results, root: Path = HOME) -> None:
    complete = all(map(results.has, production.CASES)) and all(OURS in row.samples and len(row.samples) > 2 for row in results.rows)
    if not (complete and results.clean and results.built and results.warm_up and results.scale == 1 and results.rounds >= 3):
        raise SystemExit("Cannot publish: that needs all cases and peers, three rounds, the warm-up, and a full build of a committed tree.")
    for path, text in documents(results, root).items():
        (root / path).write_text(text, encoding="utf-8")
        print(f"Wrote {path}")
