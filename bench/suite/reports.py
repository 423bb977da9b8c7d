"""Publishes the benchmarks that have their own peers, results file, page and table in the README."""
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from . import outage_page, page, production_page
from .programs import HOME, OURS
from .results import Results
from .session import SECTIONS


class Report(NamedTuple):
    block: str  # in the README
    headline: Callable[[Results], str]
    full_page: Callable[[Results], str]


# By the name of the benchmark, which is also that of its section and of its files.
REPORTS = {"outage": Report(outage_page.BLOCK, outage_page.headline, outage_page.full_page),
           "production": Report(production_page.BLOCK, production_page.headline, production_page.full_page)}


def documents(results: Results, root: Path) -> dict[str, str]:
    """Returns the text of every file that has these figures, by its path in the checkout."""
    report, path = REPORTS[results.plan], f"docs/benchmarks/{results.plan}"
    readme = page.with_block("README.md", (root / "README.md").read_text(encoding="utf-8"), report.headline(results), report.block)
    return {f"{path}.md": report.full_page(results), f"{path}.json": results.as_json(), "README.md": readme}


def publish(results: Results, root: Path = HOME) -> None:
    has_peers = all(OURS in row.samples and len(row.samples) > 2 for row in results.rows)
    complete = has_peers and all(map(results.has, SECTIONS[results.plan].cases))
    if not (complete and results.clean and results.built and results.warm_up and results.scale == 1 and results.rounds >= 3):
        raise SystemExit("Cannot publish: that needs all cases and peers, three rounds, the warm-up, and a full build of a committed tree.")
    for path, text in documents(results, root).items():
        (root / path).write_text(text, encoding="utf-8")
        print(f"Wrote {path}")
