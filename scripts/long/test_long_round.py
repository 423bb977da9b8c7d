import contextlib
import re
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import redis_suite
import runner
from journal import FAILED, NOT_RUN, PASSED, Journal
from units import ROOT, Unit, all_units


class ResumeTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        subprocess.run("git init -q && echo target > .gitignore && git -c user.name=Test -c user.email=test@example.com"
                       " -c commit.gpgsign=false commit -q --allow-empty -m Start", shell=True, check=True)
        self.journal = Journal(Path("target"))

    def resume(self, seed, **commands):
        """Returns the name and seed of each unit that ran."""
        Path("target/ran").write_text("")
        runner.resume({name: Unit(name, f"echo {name}$FIRST_SEED >> target/ran; {command}") for name, command in commands.items()},
                      self.journal, seed)
        return Path("target/ran").read_text().split()

    def test_continues_with_new_units_and_repeats_a_failure_with_its_seed(self):
        self.assertEqual(["a1", "b1"], self.resume(1, a="false", b="true"))
        self.assertEqual(["c2", "a1"], self.resume(2, a="false", b="true", c="true"))
        self.assertRegex(self.journal.table(list("abcd"), runner.tree_hash()), r"(?s)a +FAILED.*d +pending\n2 of 4 units")

    def test_a_new_file_outdates_all_results(self):
        self.resume(1, a="false", b="true")
        Path("new").touch()
        self.assertIn("(earlier)", self.journal.table(["b"], runner.tree_hash()))
        self.assertEqual(["a1", "b2"], self.resume(2, a="true", b="true"))

    def test_a_skipped_check_is_not_a_pass(self):
        self.resume(1, a="touch target/not-run", b="true")
        self.assertEqual([NOT_RUN, PASSED], [self.journal.last(name).status for name in "ab"])

    def test_a_hung_unit_fails(self):
        with mock.patch.object(runner, "HUNG_AFTER_SECONDS", 0.1):
            self.resume(1, a="exec tail -f /dev/null")
        self.assertEqual(FAILED, self.journal.last("a").status)

    def test_no_result_is_recorded_for_a_tree_that_changed(self):
        self.assertRaises(SystemExit, self.resume, 1, a="touch new")
        self.assertIsNone(self.journal.last("a"))

    def test_a_truncated_result_runs_again(self):
        self.journal.file("a", "json").write_text('{"status": "pas')
        self.assertEqual(["a1"], self.resume(1, a="true"))


class RoundsTest(unittest.TestCase):
    units = all_units()
    sources = [(file.stem, file.read_text()) for depth in ("*", "*/*") for file in ROOT.glob(f"{depth}/src/test/java/**/*.java")]

    def test_the_shards_have_each_unit_once(self):
        self.assertCountEqual([unit.name for unit in self.units],
                              [name for shard in range(1, 9) for name in runner.select(self.units, [], [], f"{shard}/8")])
        self.assertRaises(SystemExit, runner.select, self.units, [], [], "0/8")
        self.assertRaises(SystemExit, runner.select, self.units, ["dril"], [], "1/1")

    def test_each_group_has_its_target(self):
        groups = sorted({unit.name.partition("/")[0] for unit in self.units} - {"full"})
        targets = [group if group.startswith("sim") else f"test-{group}" for group in groups]
        printed = subprocess.check_output(["make", "-n", "-j1", "-C", ROOT, *targets, "test-cluster"], text=True)
        *reached, cluster = re.findall(r"--direct (\S+)", printed)
        self.assertEqual(groups, reached)
        self.assertIn(cluster, [unit.name for unit in self.units])

    def test_every_test_class_belongs_to_a_round(self):
        named = {name for unit in self.units for name in re.findall(r"test-one.sh '(\w+)", unit.command)}
        classes = {name for name, text in self.sources
                   if re.search(r"\n +@(Test|ParameterizedTest|Property)", text) and f"abstract class {name}" not in text}
        self.assertLessEqual(named, classes)
        # The workflow's library job and `make screenshots` run these two.
        self.assertEqual({"PlatformScenarios", "ManualScreenshots"},
                         {name for name in classes - named if not name.endswith(("Test", "IT", "Live"))})

    def test_ci_runs_the_guards_of_the_promises(self):
        table = (ROOT / "CONTRIBUTING.md").read_text().partition("| Promise |")[2].partition("\n\n")[0]
        guards = set(re.findall(r"`(\w+(?:Test|IT|Live))`", table))
        self.assertTrue(guards)
        self.assertEqual(set(), guards - {name for name, text in self.sources if "\n@LongRound" not in text})

    def test_failures_of_redis_suite_are_compared_by_name(self):
        released = redis_suite.parse("[err]: old in tests/a.tcl\n[err]: twice in tests/a.tcl\n10:00:01> Reboot: FAILED: late\n")
        current = redis_suite.parse("[err]: twice in tests/a.tcl\n[err]: twice in tests/a.tcl\n11:30:00> Reboot: FAILED: later\n")
        self.assertEqual(["twice"], redis_suite.new_failures(current, released))
        self.assertEqual(["old"], redis_suite.new_failures(released, current))

    def test_a_file_of_redis_suite_must_reach_its_end(self):
        started = "[ok]: first (1 ms)\n[err]: second\n"
        self.assertEqual((1, ["second"], True), redis_suite.parse(started + "The End\n*** [err]: second\n"))
        self.assertFalse(redis_suite.parse(started + "[exception]: I/O error\n").finished)
        self.assertFalse(redis_suite.parse(started + "[TIMEOUT]: clients\nThe End\n").finished)
