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


def spread(row: Row) -> str:
    """Returns the largest range of any server's rounds, as a share of that server's median."""
    shares = []
    for server, samples in row.samples.items():
        values = [sample for sample in samples if sample is not None]
        if len(values) > 1 and 0 < row.median(server) < math.inf:
            shares.append((max(values) - min(values)) / row.median(server))
    return f"{max(shares) * 100:.0f} %" if shares else ""


def section_table(results: Results, section: str) -> str:
    rows = results.section(section)
    lines = []
    for row in (pipeline_means(rows) if section in AVERAGED else []) + rows:
        ratios = [row.ratio(peer) for peer in results.peers]
        lines.append([row.title, row.metric, *(number(row.median(server)) for server in results.versions),
                      *("" if ratio is None else f"{ratio:.2f}" for ratio in ratios), spread(row)])
    return table(["Case", "Metric", *results.versions, *(f"/ {peer}" for peer in results.peers), "Spread"], lines, text_columns=2)
