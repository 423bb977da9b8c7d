"""Formats results as Markdown tables that are also readable in a terminal."""
import math
from collections.abc import Sequence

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
    values = row.values(server)
    return number(row.median(server)) + (f" ({number(min(values))}–{number(max(values))})" if len(values) > 1 else "")


def verdict(row: Row, peer: str) -> str:
    standing, ratio = row.standing(peer), row.ratio(peer)
    return standing if standing == "tie" or ratio is None else f"{standing}, {ratio:.2f}"


def comparison(rows: Sequence[Row], servers: Sequence[str], peers: Sequence[str] | None = None) -> str:
    """Compares Vedette with each of the given peers, or by default with the best peer of each row."""
    lines = [["" if row.title == previous else row.title, row.metric, *(cell(row, server) for server in servers),
              *(verdict(row, peer) for peer in ([row.best_peer()] if peers is None else peers))]
             for previous, row in zip(["", *(row.title for row in rows)], rows)]
    against = [f"Against {peer}" for peer in (["the best peer"] if peers is None else peers)]
    return table(["Case", "Metric", *servers, *against], lines, text_columns=2)


def section_table(results: Results, section: str) -> str:
    rows = results.section(section)
    return comparison((pipeline_means(rows) if section in AVERAGED else []) + rows, list(results.versions), results.peers)
