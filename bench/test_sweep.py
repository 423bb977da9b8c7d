"""Tests the sweep's coverage, requests and ranking. They start no server."""
import re
import unittest

from suite import sweep, sweep_cases
from suite.programs import HOME, OURS
from suite.traffic import encode
from test_suite import empty_run


class SweepTest(unittest.TestCase):
    def test_every_command_family_has_a_case_that_runs_its_commands(self) -> None:
        sections = (HOME / "docs/reference/commands.md").read_text(encoding="utf-8").split("\n## ")[1:]
        families = {section.split()[0]: set(re.findall(r"(?m)^\| ([A-Z][\w.]*)", section)) for section in sections}
        self.assertEqual(set(families), {name.partition("/")[0] for name in sweep_cases.CASES})
        for name, case in sweep_cases.CASES.items():
            with self.subTest(name):
                commands = {command[0] for command in sweep.parse(case.operation)}
                self.assertTrue(commands & families[name.partition("/")[0]])
                self.assertLessEqual(commands, set().union(*families.values()))

    def test_each_number_is_sent_once(self) -> None:
        first, second, third = (encode(b"GET", b"k%d" % number) + encode(b"PING") for number in range(1_000_000, 1_000_003))
        end = encode(b"ECHO", sweep.END)
        self.assertEqual([(2, first + second + end), (1, third + end)], list(sweep.pipelines("GET k@; PING", 3, 2)))

    def test_the_worst_ratio_to_the_better_peer_is_first(self) -> None:
        run = empty_run()
        for case, figures in {"alone": {OURS: (9, 9, 900)}, "fast": {OURS: (1, 1, 20), "A": (2, 0, 0)},
                              "slow": {OURS: (4, 0, 0), "A": (8, 0, 0), "B": (2, 0, 0)},
                              "big": {OURS: (1, 90, 300), "A": (1, 90, 100)}}.items():
            for server, values in figures.items():
                run.add(f"sweep/{case}", case, server, dict(zip(sweep.FLOORS, values)))
        self.assertEqual([["big", "1 / 1", "1.00", "90 / 90", "1.00", "300 / 100", "3.00"],
                          ["slow", "4 / 2", "2.00", "0 / 0", "", "0 / 0", ""],
                          ["fast", "1 / 2", "0.50", "1 / 0", "", "20 / 0", ""],
                          ["alone", "9", "", "9", "", "900", ""]],
                         [[cell.strip() for cell in line.split("|")[1:-1]] for line in sweep.ranking(run).splitlines()[2:]])
