"""Checks that the manual and the comments have no measured figures other than those that `bench/run` with `--publish` writes.

The patterns find the usual ways to report a measurement. They cannot tell every measurement from a limit or a default.
"""
import os
import re
import unittest
from collections.abc import Iterator
from pathlib import Path

from suite import page, production_page, publishing, reports, results
from suite.programs import HOME

PUBLISHED = results.load(HOME / "docs/benchmarks/results.json")
RUNS = [results.load(file) for file in HOME.glob("docs/benchmarks/*.json") if file.stem in reports.REPORTS]
REPORTED = {run.plan: reports.documents(run, HOME) for run in RUNS}
PRODUCTION = REPORTED["production"]
GENERATED = [document for documents in (publishing.documents(PUBLISHED, HOME), *REPORTED.values()) for document in documents.items()]
# These commits name versions: Vedette's released build, Redis's test suite, and the JSONPath compliance suite.
VERSIONS = {"7b429bc5", "f9b7fa0a9", "7be7c1f"}
COMMIT = re.compile(r"(?<![\w-])(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{7,12}(?![\w-])")
AMOUNT = r"\d[\d.,]*(?: to \d[\d.,]*)? ?(?:[mµn]?s\b|[KMG]i?B\b|%)"
MEASUREMENT = re.compile("|".join([
    rf"\b(?:took|saved|measured|(?:fell|rose|dropped) (?:from|by|to)) (?:about )?{AMOUNT}",
    r"\b(?:takes?|costs?|saves?) (?:about|roughly) \d[\d.,]* [mµn]?s\b",
    r"\d ?% (?:faster|slower|(?:more|less) CPU|of (?:the )?throughput)",
    r"(?:\d|three|four|five|six) times (?:faster|slower|as (?:fast|slow|much CPU))",
    rf"{AMOUNT},? against \d",
    r"\d (?:requests|operations|writes|ops)/s\b",
    r"\b(?:measured|recorded) (?:at|in) commit\b",
    r"\b(?:best|medians?) of \d+ (?:alternating )?(?:rounds|runs|batches)"]), re.IGNORECASE)


def written_pages() -> Iterator[tuple[str, str]]:
    """Yields the path and the prose of each page, without generated text and code blocks."""
    generated = dict(GENERATED).keys() - page.BLOCKS.keys()
    for file in [HOME / "README.md", HOME / "CONTRIBUTING.md", HOME / "bench/README.md", *HOME.glob("docs/**/*.md")]:
        path, text = str(file.relative_to(HOME)), file.read_text(encoding="utf-8")
        if path not in generated:
            text = page.with_block(path, text, "") if path in page.BLOCKS else text
            for name, documents in REPORTED.items():
                text = page.with_block(path, text, "", reports.REPORTS[name].block) if path in documents else text
            yield path, " ".join(re.sub(r"(?s)```.*?```", "", text).split())


def comments() -> Iterator[tuple[str, str]]:
    """Yields the path and the comment lines of each production Java file, shell script and file of JVM options."""
    for directory, subdirectories, names in os.walk(HOME):
        subdirectories[:] = [name for name in subdirectories if name not in ("target", "test", "node_modules") and name[0] != "."]
        for file in (Path(directory, name) for name in names if name.endswith((".java", ".sh", ".options"))):
            yield str(file.relative_to(HOME)), " ".join(re.findall(r"(?m)^ *(?:/?\*+|//|#) (.*)", file.read_text(encoding="utf-8")))


class FiguresTest(unittest.TestCase):
    maxDiff = None

    def test_the_published_figures_are_those_of_the_results_file(self) -> None:
        for path, text in GENERATED:
            with self.subTest(path):
                self.assertEqual(text, (HOME / path).read_text(encoding="utf-8"), "`bench/run page` generates this text")

    def test_the_readme_compares_three_nodes_fairly(self) -> None:
        readme = PRODUCTION["README.md"]
        for text in [r"\| +etcd \d+\.\d+\.\d+ \|", "p99", "`strace`"]:
            self.assertRegex(readme, text)
        for text in (readme, PRODUCTION[production_page.PAGE]):
            self.assertNotRegex(text, r"\| +1,00\d\b", "A lone WAITAOF measures the period of Valkey's acknowledgements.")

    def test_the_published_figures_cite_no_commit_of_vedette(self) -> None:
        commits = {run.commit[:7] for run in (PUBLISHED, *RUNS)}
        self.assertEqual([], [path for path, text in GENERATED if path.endswith(".md") and any(found in text for found in commits)])

    def test_there_are_no_other_result_pages_or_charts(self) -> None:
        self.assertEqual({"README.md", "bottlenecks.md", "latest.md", *(f"{name}.md" for name in REPORTED), *page.chart_specs(PUBLISHED)},
                         {file.name for file in HOME.glob("docs/benchmarks/**/*") if file.suffix in (".md", ".svg")})

    def test_written_pages_cite_commits_only_as_versions(self) -> None:
        self.assertEqual([], [(path, found) for path, text in written_pages() for found in COMMIT.findall(text) if found not in VERSIONS])

    def test_written_pages_and_comments_report_no_measurements(self) -> None:
        found = [(path, figure) for path, text in [*written_pages(), *comments()] for figure in MEASUREMENT.findall(text)]
        self.assertEqual([], found, "Keep the reason, and move the figure to the commit message or to a published benchmark.")

    def test_the_patterns_tell_measurements_from_limits(self) -> None:
        for text in ["took 15 to 30 ms", "Takes about 50 ms", "10 % more CPU", "0.4 s, against 1.0 s", "four times as fast"]:
            self.assertRegex(text, MEASUREMENT)
        for text in ["at most 100 ms", "90 % of maxmemory", "A slot takes 4 bytes"]:
            self.assertNotRegex(text, MEASUREMENT)
        self.assertEqual(["d754adaf"], COMMIT.findall("at d754adaf, 1000000 keys were defaced"))
