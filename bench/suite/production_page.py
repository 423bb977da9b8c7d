"""The published figures of `bench/run production`."""
from dataclasses import replace

from fixture import etcd

from . import page, production
from .production import IDLE_CPU, MEDIAN
from .programs import OURS
from .results import P99, RATE, Results, Row
from .tables import measured_servers, number, section_table, table, with_etcd_version

PAGE, BLOCK = "docs/benchmarks/production.md", "Production figures"
HEADLINE = [("production/delayed/set-50", RATE), ("production/delayed/set-1", MEDIAN), ("production/delayed/set-1", P99),
            ("production/local/set-paced", P99), ("production/local/get-50", RATE), ("production/local/get-1", MEDIAN),
            ("production/local/get-1", P99), (production.IDLE, IDLE_CPU)]
LONE_WRITES = ("/set-1", "/set-paced", "/new-group")
OMITTED = ("Valkey has no figure for a lone writer, whose WAITAOF measures only the second between two acknowledgements of the"
           " replicas.")


def shown(results: Results) -> Results:
    """Omits the figures that OMITTED describes."""
    def comparable(row: Row) -> Row:
        return replace(row, samples={name: samples for name, samples in row.samples.items()
                                     if name in (OURS, etcd.NAME) or not row.case.endswith(LONE_WRITES)})

    return with_etcd_version(replace(results, rows=[comparable(row) for row in results.rows]))


def headline(results: Results) -> str:
    results = shown(results)
    rows = [row for case, metric in HEADLINE if (row := results.find(case, metric))]
    servers = measured_servers(results, rows)
    lines = [[f"{row.title}, {row.metric}", *(number(row.median(name)) if name in row.samples else "" for name in servers)] for row in rows]
    text = ("Three default nodes, beside other systems that fsync each write on three hosts. Reads are linearizable in Vedette and etcd,"
            f" and unconfirmed in Valkey. {OMITTED} A slow disk adds {production.DELAY_MS} ms to every fsync: through a preloaded library,"
            f" or for etcd through `strace`, which costs etcd a little more. {page.provenance(results)} The figures are medians of the"
            f" rounds; see the [method and all cases]({PAGE}).")
    return page.paragraph(text) + "\n\n" + table(["", *servers], lines)


def full_page(results: Results) -> str:
    legend = f"{page.RANGE_LEGEND} {OMITTED}"
    parts = ["# Three nodes",
             page.paragraph(f"{page.provenance(results)} {legend} [Bottlenecks](bottlenecks.md#three-nodes) explains the figures."),
             section_table(shown(results), "production"), "## Method", page.paragraph(results.methods["production"])]
    return "\n\n".join(parts) + "\n"
