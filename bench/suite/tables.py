"""Formats results as Markdown tables that are also readable in a terminal."""
import math
import re
from collections.abc import Sequence
from dataclasses import replace

from fixture import etcd

from .programs import OURS
from .results import Results, Row, pipeline_means

AVERAGED = ("commands", "workloads")


def number(value: float) -> str:
    if math.isinf(value):
        return "never"
    return f"{value:,.0f}" if value >= 99.95 else f"{value:.3g}"


def table(head: Sequence[str], rows: Sequence[Sequence[str]], text_columns: int = 1) -> str:
    widths = [max(3, *(len(cell) for cell in column)) for column in zip(head, *rows)]
    rule = ["-" * width if column < text_columns else "-" * (width - 1) + ":" for column, width in enumerate(widths)]
    return "\n".join("| " + " | ".join(cell.ljust(widths[column]) if column < text_columns else cell.rjust(widths[column])
                                       for column, cell in enumerate(line)) + " |" for line in [head, rule, *rows])


def cell(row: Row, server: str) -> str:
    """Returns the median, with the range if there are several rounds."""
    if server not in row.samples:
        return ""
    values = row.typical(server)
    return number(row.median(server)) + (f" ({number(min(values))}–{number(max(values))})" if len(values) > 1 else "")


def verdict(row: Row, peer: str) -> str:
    if not {OURS, peer} <= row.samples.keys():
        return ""
    standing, ratio = row.standing(peer), row.ratio(peer)
    if standing == "tie" or ratio is None:
        return standing
    return f"{standing}, {ratio:.2f}" if ratio >= 0.005 else f"{standing}, {ratio:.2g}"


def in_words(row: Row, peer: str) -> str:
    """Returns a verdict that needs no legend."""
    standing, ratio = row.standing(peer), row.ratio(peer)
    if standing == "tie" and not row.is_inconclusive(peer):
        return "about the same"
    if ratio is None:
        return standing
    if row.higher_is_better or re.search(r"\bms\b", row.metric):
        direction = "faster" if (ratio > 1) == row.higher_is_better else "slower"
    else:
        direction = "more" if ratio > 1 else "less"
    factor = max(ratio, 1 / ratio)
    digits = 0 if factor >= 10 else 1 if factor >= 1.05 else 2
    return f"{factor:,.{digits}f} times {direction}" + (", but the rounds overlap" if standing == "tie" else "")


def comparison(rows: Sequence[Row], servers: Sequence[str], peers: Sequence[str] | None = None) -> str:
    """Compares Vedette with each of the given peers, or by default with the best peer of each row."""
    lines = [["" if row.title == previous else row.title, row.metric, *(cell(row, server) for server in servers),
              *(verdict(row, peer) for peer in ([row.best_peer()] if peers is None else peers))]
             for previous, row in zip(["", *(row.title for row in rows)], rows)]
    against = [f"Against {peer}" for peer in (["the best peer"] if peers is None else peers)]
    return table(["Case", "Metric", *servers, *against], lines, text_columns=2)


def measured_servers(results: Results, rows: Sequence[Row]) -> list[str]:
    """Returns the run's programs that have samples, followed by the variants and other subjects that a section has added."""
    measured = [name for row in rows for name in row.samples]
    return [name for name in dict.fromkeys([*results.versions, *measured]) if name in measured]


def with_etcd_version(results: Results) -> Results:
    """Adds etcd's version, which only the method records, to its name."""
    label, *_ = re.findall(r"etcd \d[\d.]*", results.methods[results.plan]) or [etcd.NAME]
    return replace(results, rows=[replace(row, samples={label if name == etcd.NAME else name: each for name, each in row.samples.items()})
                                  for row in results.rows])


def section_table(results: Results, section: str) -> str:
    rows = results.section(section)
    servers = measured_servers(results, rows)
    return comparison((pipeline_means(rows) if section in AVERAGED else []) + rows, servers, servers[1:] if OURS in servers else [])


def without_verdicts(results: Results) -> str:
    """For a section that runs alone, and has metrics in which neither more nor less is better."""
    return comparison(results.rows, measured_servers(results, results.rows), peers=[])
