"""Tests the publishing of a benchmark that has its own page. They start no server."""
import contextlib
import io
import shutil
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path

from suite import cli, failovers, outages, reports, results
from suite.programs import HOME, OURS
from test_suite import empty_run


class OutageReportTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "docs/benchmarks").mkdir(parents=True)
        shutil.copy(HOME / "README.md", self.root)
        plan, cases, _ = cli.parse("outage", ["--publish", "--down-after", "2500"])
        self.measured = replace(empty_run(), plan=plan.name, methods={"outage": outages.method(plan)})
        for case in cases:
            for system, gap in (OURS, 100), ("Valkey 9.1", 2000), ("etcd", 300):
                for spread in -1, 0, 5:
                    self.measured.add(case, outages.CASES[case].title, system, {failovers.GAP: gap + spread})

    def test_the_table_of_medians_comes_first_in_the_readme(self) -> None:
        with contextlib.redirect_stdout(io.StringIO()):
            reports.publish(self.measured, self.root)
        first, _, rest = (self.root / "README.md").read_text().partition("<!-- Outage figures: end -->")
        self.assertRegex(first, r"\| The master's host is lost +\| +100 \| +2,000 \| +300 \|")
        self.assertIn("from 30 s to 2.5 s", " ".join(first.split()))
        self.assertIn("<!-- Production figures: begin -->", rest)
        self.assertIn("100 (99–105)", (self.root / "docs/benchmarks/outage.md").read_text())
        self.assertEqual(self.measured, results.load(self.root / "docs/benchmarks/outage.json"))

    def test_incomplete_results_are_refused(self) -> None:
        alone = [replace(row, samples={OURS: row.samples[OURS]}) for row in self.measured.rows]
        for defect in {"rounds": 1}, {"clean": False}, {"rows": self.measured.rows[1:]}, {"rows": alone}:
            with self.subTest(list(defect)):
                self.assertRaisesRegex(SystemExit, "Cannot publish", reports.publish, replace(self.measured, **defect), self.root)
        self.assertEqual([], list(self.root.glob("docs/benchmarks/*")))
