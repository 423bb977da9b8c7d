"""The published figures of `bench/run outage`."""
import re

from . import page
from .results import Results
from .tables import measured_servers, number, section_table, table, with_etcd_version

PAGE, BLOCK = "docs/benchmarks/outage.md", "Outage figures"


def headline(results: Results) -> str:
    shown = with_etcd_version(results)
    servers = measured_servers(shown, shown.rows)
    down_after, = re.findall(r"`down-after-milliseconds` is (\d+)", results.methods["outage"])
    text = ("The longest gap between two acknowledged writes, in ms, when one of three hosts fails. Vedette's nodes and etcd have their"
            f" default settings. Valkey runs with Sentinel, whose timeout is lowered from 30 s to {int(down_after) / 1000:g} s; unlike the"
            f" others, it can lose writes in a failover. {page.provenance(results)} The figures are medians of the rounds; see the"
            f" [method and ranges]({PAGE}).")
    lines = [[row.title, *(number(row.median(name)) for name in servers)] for row in shown.rows]
    return page.paragraph(text) + "\n\n" + table(["", *servers], lines)


def full_page(results: Results) -> str:
    parts = ["# Outages", page.paragraph(f"{page.provenance(results)} {page.RANGE_LEGEND}"),
             section_table(with_etcd_version(results), "outage"), "## Method", page.paragraph(results.methods["outage"])]
    return "\n\n".join(parts) + "\n"
