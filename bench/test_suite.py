"""Tests the benchmark suite's selection, aggregation, refusals and pages. They start no server."""
import contextlib
import io
import json
import math
import re
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from unittest import mock

from suite import (charts, checkout, cli, eviction, failovers, forwarding, histories, jit, large, nodes, page, partitions, pool, programs,
                   publishing, results, session, tables, usage)
from suite.plan import SUMMARY, Plan, select, turns
from suite.programs import HOME, OURS, Program
from suite.results import P99, RATE, RESIDENT, Results, Row

VERSIONS = {OURS: "Redis server v=7.4.1 malloc=jvm build=vedette-1.0", "Valkey 9.1": "Valkey server v=9.1.0",
            "Redis 8.8": "Redis server v=8.8.0"}
METRICS = {"memory": [RESIDENT], "failover": [failovers.FIRST_WRITE, failovers.LOST], "history": histories.METRICS,
           "large": [RATE, P99, large.USED, large.PEAK, large.SNAPSHOT_PEAK]}


def empty_run(versions: dict[str, str] = VERSIONS) -> Results:
    return Results("abc123", True, True, "2030-01-01", "2 x CPU", "Java 25", versions, "summary", 1, True, 3, 5)


def tied_run(*terms: str, versions: dict[str, str] = VERSIONS) -> Results:
    """Returns publishable results in which every figure is 100."""
    run = empty_run(versions)
    for case in select(session.ALL_CASES, terms) if terms else session.PUBLISHED_CASES:
        section = case.partition("/")[0]
        run.methods[section], run.seconds[section] = f"The method of {section}.", 1
        if section == "eviction":
            for phase in [*eviction.PHASES, "snapshot"]:
                run.add(f"{case}/{phase}", phase, OURS, dict.fromkeys([large.PEAK, large.USED, eviction.MAXMEMORY], 100))
            for phase in ["thinned", "emptied"]:
                run.add(f"{case}/{phase}", phase, OURS, dict.fromkeys([RESIDENT, large.USED], 100))
        elif section == "node":
            for server in (OURS, nodes.SEPARATE if case == nodes.MEMORY else forwarding.HAPROXY):
                run.add(case, case, server, {RESIDENT if case == nodes.MEMORY else RATE: 100})
        else:
            for server in versions:
                run.add(case, case, server, dict.fromkeys(METRICS.get(section, [RATE]), 100))
    return run


def change(run: Results, case: str, metric: str, server: str, *values: float | None) -> None:
    run.find(case, metric).samples[server] = list(values)


class SelectionTest(unittest.TestCase):
    def test_terms_match_whole_parts_in_order(self) -> None:
        self.assertEqual(["workloads/replicas/p1"], select(session.ALL_CASES, ["replicas/p1"]))
        self.assertEqual(["commands/set/p1"], select(session.ALL_CASES, ["SET/p1"]))
        self.assertEqual(["workloads/scripts/counter/p1", "workloads/scripts/job-queue/p1"], select(session.ALL_CASES, ["scripts/p1"]))

    def test_cases_keep_their_order_and_occur_once(self) -> None:
        self.assertEqual(["memory/1m", "failover/kill"], select(session.ALL_CASES, ["failover/kill", "kill", "1m"]))

    def test_a_term_without_a_match_is_an_error(self) -> None:
        for term in ["replica", "p1/replicas", ""]:
            with self.subTest(term), self.assertRaisesRegex(ValueError, f"no case matches '{term}'"):
                select(session.ALL_CASES, ["memory", term])

    def test_only_the_needed_servers_start(self) -> None:
        with mock.patch.object(pool, "Deployment") as deployment:
            shared, start = pool.Pool([Program("a", "")], warm_up=False), deployment().__enter__().server
            self.assertEqual([(1, 1), (3, 3), (2, 3)], [(len(shared.groups(size)[0]), start.call_count) for size in (1, 3, 2)])

    def test_each_round_starts_with_the_next_server(self) -> None:
        self.assertEqual("abcbcacab", "".join(turns("abc", 3)))


class WarmUpTest(unittest.TestCase):
    def runs(self, compiled_seconds: list[float], enabled: bool = True, earlier: float = 1) -> int:
        """Returns the number of runs, if each run causes this much compilation."""
        totals, load = [earlier], mock.Mock()
        load.side_effect = lambda: totals.append(totals[-1] + compiled_seconds[len(totals) - 1])
        with mock.patch.object(jit, "compiler_seconds", side_effect=lambda _: totals[-1]), mock.patch.object(jit, "await_idle"):
            self.assertEqual(jit.repeat_until_compiled([], load, enabled), load.call_count)
        return load.call_count

    def test_the_load_repeats_until_two_runs_in_a_row_compile_nothing(self) -> None:
        self.assertEqual([2, 5, jit.ROUNDS_MAX], [self.runs([0, 0]), self.runs([100, 0, 100, 0, 0]), self.runs([100] * 50)])

    def test_a_server_without_compilers_runs_it_once(self) -> None:
        self.assertEqual(1, self.runs([0], earlier=0))

    def test_a_smoke_test_runs_it_once(self) -> None:
        self.assertEqual(1, self.runs([100], enabled=False))


class PeersTest(unittest.TestCase):
    def test_options_override_the_variable_and_that_the_defaults(self) -> None:
        self.assertEqual(["a", "b"], programs.peer_names(["a", "b"], "c"))
        self.assertEqual(["c"], programs.peer_names([], "c"))
        self.assertEqual(["valkey9", "redis8"], programs.peer_names([], ""))

    def test_names_come_from_the_version(self) -> None:
        self.assertEqual("Valkey 9.1", programs.display_name(VERSIONS["Valkey 9.1"], "/usr/bin/redis-server"))
        self.assertEqual("Vedette (old)", programs.display_name(VERSIONS[OURS], "/builds/old/bin/vedette-server"))
        self.assertEqual("other", programs.display_name("1.2.3", "/usr/bin/other"))

    def test_equal_names_are_numbered(self) -> None:
        named = programs.with_unique_names([Program("Redis 8.8", path, "") for path in "abc"])
        self.assertEqual(["Redis 8.8", "Redis 8.8 #2", "Redis 8.8 #3"], [program.name for program in named])

    def test_a_missing_program_is_an_error(self) -> None:
        with self.assertRaisesRegex(SystemExit, "not an executable program"):
            programs.identify(str(HOME / "bench/no-such-server"))


class AggregationTest(unittest.TestCase):
    def test_a_ratio_divides_medians(self) -> None:
        self.assertEqual(0.5, Row("c", "t", RATE, {OURS: [1, 90, 2], "peer": [4, 4, 5]}).ratio("peer"))

    def test_an_event_that_never_happened_counts_as_slowest(self) -> None:
        row = Row("c", "t", "ms", {OURS: [1, None, 3], "peer": [1, None, None]})
        self.assertEqual((3, "never", None), (row.median(OURS), tables.number(row.median("peer")), row.ratio("peer")))

    def test_means_are_geometric_and_per_depth(self) -> None:
        rows = [Row(f"commands/{name}/p{depth}", "t", RATE, {OURS: [ours], "peer": [10]})
                for name, depth, ours in [("a", 16, 10), ("b", 16, 160), ("a", 1, 5), ("b", 1, 20), ("a", 64, 7)]]
        self.assertEqual([("Mean of 2, no pipeline", 1), ("Mean of 2, pipeline of 16", 4)],
                         [(row.title, round(row.ratio("peer") or 0, 6)) for row in results.pipeline_means(rows)])

    def test_a_cell_shows_the_range_of_several_rounds(self) -> None:
        row = Row("c", "t", RATE, {OURS: [1200, 900, 1000], "peer": [7]})
        self.assertEqual(["1,000 (900–1,200)", "7"], [tables.cell(row, OURS), tables.cell(row, "peer")])

    def test_overlapping_ranges_and_close_single_runs_are_ties(self) -> None:
        for metric, ours, theirs, verdict in [
                (RATE, [10, 30, 31], [8, 9, 10], "tie"), (RATE, [11, 18, 31], [8, 9, 10], "ahead, 2.00"),
                (P99, [11, 18, 31], [8, 9, 10], "behind, 2.00"), (RATE, [98, 99], [100, 101], "behind, 0.98"), (P99, [114], [100], "tie"),
                (P99, [100], [125], "ahead, 0.80"), (P99, [0, 0], [0, 0], "tie"), (P99, [None], [1], "behind")]:
            with self.subTest(ours=ours, theirs=theirs):
                self.assertEqual(verdict, tables.verdict(Row("c", "t", metric, {OURS: ours, "peer": theirs}), "peer"))

    def test_a_verdict_in_words_has_a_direction_and_hides_no_difference(self) -> None:
        for metric, ours, theirs, words in [
                (RATE, [74], [100], "1.4 times slower"), (P99, [60], [100], "1.7 times faster"), (RESIDENT, [124], [12], "10 times more"),
                (RATE, [9, 10, 12], [10, 11, 12], "about the same"), (P99, [None], [1], "behind"),
                (RATE, [12, 17, 21], [19, 26, 28], "1.5 times slower, but the rounds overlap")]:
            self.assertEqual(words, tables.in_words(Row("c", "t", metric, {OURS: ours, "peer": theirs}), "peer"))

    def test_rounds_continue_until_a_difference_is_confirmed(self) -> None:
        for ours, expected in [([10] * 20, 3), ([19] * 20, 3), ([30] + [10] * 19, 7), ([10, 10, 30] * 7, 11)]:
            run, rates = empty_run(), iter(ours)
            for server in turns([OURS, "peer"], 3, lambda: run.is_inconclusive("c")):
                run.add("c", "t", server, {RATE: next(rates) if server == OURS else 20})
            self.assertEqual(expected, len(run.rows[0].values(OURS)))

    def test_a_tie_with_an_erratic_peer_does_not_hide_a_loss(self) -> None:
        self.assertEqual("steady", Row("c", "t", RATE, {OURS: [5, 6, 7], "erratic": [1, 20, 21], "steady": [8, 9, 10]}).best_peer())

    def test_a_table_has_a_column_for_each_measured_server(self) -> None:
        run = empty_run()
        for case, server, rate in [("a", "Kvrocks", 1), ("a", OURS, 2), ("b", OURS, 3)]:
            run.add(f"documents/{case}", case, server, {RATE: rate})
        head, _, *lines = [re.split(r" *\| *", line)[3:-1] for line in tables.section_table(run, "documents").splitlines()]
        self.assertEqual([[OURS, "Kvrocks", "Against Kvrocks"], ["2", "1", "ahead, 2.00"], ["3", "", ""]], [head, *lines])

    def test_only_our_broken_promises_fail_a_partition(self) -> None:
        for case, server, metric, value, count in [
                ("master", OURS, partitions.NOT_SAVED, 1, 1), ("master", "Redis", partitions.NOT_SAVED, 1, 0),
                ("master", OURS, partitions.LOST_BY_WINNER, 1, 1), ("master", OURS, partitions.FAILOVERS, 0, 1),
                ("replica-deaf", OURS, partitions.FAILOVERS, 1, 1), ("flapping", OURS, partitions.FAILOVERS, 0, 0)]:
            run = empty_run()
            run.add(f"partition/{case}", case, server, {metric: value})
            self.assertEqual(count, len(list(partitions.problems(run))), run.rows)

    def test_only_set_get_fails_below_its_minimum_ratios(self) -> None:
        with tempfile.TemporaryDirectory() as directory, contextlib.redirect_stdout(io.StringIO()):
            output, plan = Path(directory, "results.json"), cli.parse("set-get", [])[0]
            session.run([], SUMMARY, [], tied_run("commands/set/p64"), output)
            session.run([], plan, [], tied_run("commands/set/p16"), output)
            self.assertRaisesRegex(SystemExit, "minimum is 1.2", session.run, [], plan, [], tied_run("commands/set/p64"), output)

    def test_results_survive_their_file(self) -> None:
        run = tied_run()
        run.add(failovers.RESTART, "restart", OURS, {failovers.REJOIN: math.inf})
        with tempfile.TemporaryDirectory() as directory:
            path = Path(directory, "new", "results.json")
            run.save(path)
            self.assertEqual(run, results.load(path))
            self.assertNotIn("Infinity", path.read_text())
            for text in ["", "[]", '{"rows": [{}]}', '{"rows": []}']:
                path.write_text(text)
                with self.subTest(text), self.assertRaisesRegex(SystemExit, "not a results file"):
                    results.load(path)


class RefusalTest(unittest.TestCase):
    def test_sections_of_one_commit_combine(self) -> None:
        again = tied_run("memory")
        change(again, "memory/1m", RESIDENT, OURS, 7)
        runs = [tied_run("memory", "commands"), tied_run(*set(page.TITLES) - {"memory", "commands"}), again]
        self.assertEqual([], publishing.refusals(runs))
        self.assertEqual([100, 7], [row.median(OURS) for row in publishing.merge(runs).section("memory")])

    def test_each_defect_is_refused(self) -> None:
        good = tied_run("memory")
        for reason, bad in [("uncommitted", replace(good, clean=False)), ("different commits", replace(good, commit="def456")),
                            ("outdated", replace(good, built=False)), ("--scale", replace(good, scale=0.1)),
                            ("--no-warm-up", replace(good, warm_up=False)), ("different machines", replace(good, machine="other")),
                            ("under 5 s", replace(good, round_seconds=4)), ("fewer than 3", replace(good, rounds=2)),
                            ("different peers", tied_run("memory", versions={**VERSIONS, "Redis 8.8": "Redis server v=8.8.1"})),
                            ("missing, such as memory/empty", tied_run("memory/1m"))]:
            with self.subTest(reason):
                (refusal,) = publishing.refusals([tied_run(), bad])
                self.assertIn(reason, refusal)

    def test_only_skipped_cases_may_be_missing(self) -> None:
        run = tied_run(*set(session.PUBLISHED_CASES) - {"eviction"})
        self.assertIn("missing, such as eviction", publishing.refusals([run], skipped=[large.PAGES])[0])
        self.assertEqual([], publishing.refusals([run], skipped=["eviction"]))
        self.assertRegex(page.summary(run), r"left\sout\s`eviction`")

    def test_other_vedette_builds_are_not_published(self) -> None:
        old = {"Vedette (old)": VERSIONS[OURS]}
        self.assertEqual(tied_run(), publishing.merge([tied_run(versions=VERSIONS | old)]))
        self.assertIn("no peer", publishing.refusals([tied_run(versions={OURS: VERSIONS[OURS]} | old)])[0])


class ResumeTest(unittest.TestCase):
    """Runs `summary --publish` with sections that only record their cases."""

    def setUp(self) -> None:
        self.output = Path(self.enterContext(tempfile.TemporaryDirectory()), "results.json")
        self.failing: list[str] = []
        self.enterContext(mock.patch.dict(session.SECTIONS, {name: section._replace(measure=self.measure)
                                                             for name, section in session.SECTIONS.items()}))
        self.enterContext(mock.patch.object(cli, "contenders", return_value=[Program(name, "", text) for name, text in VERSIONS.items()]))
        self.commit = self.enterContext(mock.patch.object(checkout, "commit", return_value="abc123"))
        self.is_clean = self.enterContext(mock.patch.object(checkout, "is_clean", return_value=True))
        self.enterContext(mock.patch.object(session, "new_results", lambda *_: replace(empty_run(), commit=self.commit())))
        self.enterContext(mock.patch.object(usage, "machine_ticks", return_value={"steal": 0}))
        self.enterContext(mock.patch.object(publishing, "prepare"))
        self.enterContext(mock.patch("signal.signal"))
        self.write = self.enterContext(mock.patch.object(publishing, "write"))

    def measure(self, cases: list[str], plan: Plan, pool: object, run: Results) -> None:
        self.measured += cases
        run.rows += tied_run(*cases).rows
        if set(cases) & set(self.failing):
            raise SystemExit("a server has exited")

    def publish(self, *arguments: str) -> list[str]:
        self.measured: list[str] = []
        with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
            cli.run_benchmark(SUMMARY.name, ["--publish", "--output", str(self.output), *arguments])
        return self.measured

    def test_only_failed_steps_are_repeated(self) -> None:
        self.failing = ["memory/1m", large.PAGES]
        with self.assertRaisesRegex(SystemExit, "failed: memory/empty,memory/1m,large/pages"):
            self.publish()
        self.write.assert_not_called()
        self.failing = []
        self.assertEqual(["memory/empty", "memory/1m", large.PAGES], self.publish())
        self.assertEqual(tied_run().rows, self.write.call_args.args[0].rows)

    def test_skipped_cases_can_follow_and_others_be_replaced(self) -> None:
        self.assertNotIn("eviction", self.publish("--skip", "eviction"))
        self.assertEqual(["commands/set/p1", "eviction"], self.publish("--redo", "set/p1"))
        self.assertEqual(tied_run().rows, self.write.call_args.args[0].rows)

    def test_an_edited_checkout_does_not_spoil_saved_results(self) -> None:
        self.publish()
        saved, self.is_clean.return_value = results.load(self.output), False
        with self.assertRaisesRegex(SystemExit, "failed: eviction"):
            self.publish("--redo", "eviction")
        self.assertEqual(saved, results.load(self.output))

    def test_another_commit_is_not_resumed(self) -> None:
        self.publish()
        self.commit.return_value = "def456"
        with self.assertRaisesRegex(SystemExit, "differs in: commit"):
            self.publish()


class PageTest(unittest.TestCase):
    def test_the_pages_count_and_show_losses_against_the_best_peer(self) -> None:
        run = tied_run()
        change(run, large.PAGES, RATE, "Redis 8.8", 200)
        change(run, failovers.KILL, failovers.FIRST_WRITE, OURS, None)
        change(run, "commands/set/p1", RATE, OURS, 300)
        self.assertRegex(page.summary(run), r"ahead:\s1;\stied:\s\d+;\sbehind:\s2\.")
        self.assertRegex(page.headline(run), r"Large values.* 200 \| +2.0 times slower")
        json.dumps(page.chart_specs(run), allow_nan=False)

    def test_the_headline_shows_the_worst_large_dataset_of_each_metric(self) -> None:
        run = tied_run()
        for metric in (RATE, P99):
            change(run, "large/blobs", metric, OURS, 50)
            change(run, "large/mixed", metric, OURS, 300)
        self.assertRegex(page.headline(run), r"large/blobs\), requests/s.*2.0 times slower")
        self.assertRegex(page.headline(run), r"large/mixed\), another client's p99.*3.0 times slower")

    def test_the_headline_has_only_published_cases(self) -> None:
        self.assertLessEqual({case for _, case, _ in page.HEADLINE}, set(session.PUBLISHED_CASES))

    def test_the_results_page_has_every_compared_row(self) -> None:
        run = tied_run()
        compared = [row for row in run.rows if not any(map(row.belongs_to, ["history", "eviction", "node"]))]
        self.assertEqual(len(compared), page.summary(run).partition("## Nodes and forwarding")[0].count("tie |\n"))

    def test_a_node_is_published_beside_its_own_baselines(self) -> None:
        run = tied_run()
        change(run, "node/forward/p16", RATE, forwarding.HAPROXY, 125)
        change(run, nodes.MEMORY, RESIDENT, nodes.SEPARATE, 200)
        self.assertRegex(page.summary(publishing.merge([run])), r"(?s)Against HAProxy.*behind, 0.80.*Against Separate.*ahead, 0.50")

    def test_the_worst_eviction_phase_is_reported(self) -> None:
        run = tied_run()
        change(run, "eviction/hashes", large.PEAK, OURS, 300)
        self.assertRegex(eviction.phase_table(run), r"hashes.* 100 \| +300 \| +3.00 \|\n")
        self.assertRegex(page.sizing(run), r"Shifting.* 100 \| +300 \(3.00\) \| +100 \(1.00\)")

    def test_a_page_needs_its_markers(self) -> None:
        with self.assertRaisesRegex(SystemExit, "must have the lines"):
            page.with_block("README.md", "<!-- Headline figures: end --> <!-- Headline figures: begin -->", "figures")

    def test_publishing_writes_linked_files_or_nothing(self) -> None:
        with tempfile.TemporaryDirectory() as name, mock.patch.object(charts, "render", return_value="<svg/>"), \
                contextlib.redirect_stdout(io.StringIO()):
            root = Path(name)
            (root / "docs/operating").mkdir(parents=True)
            for path, (block, _) in page.BLOCKS.items():
                (root / path).write_text(f"before\n<!-- {block}: begin -->\noutdated\n<!-- {block}: end -->\nafter\n")
            with self.assertRaisesRegex(SystemExit, "uncommitted"):
                publishing.publish([replace(tied_run(), clean=False)], root)
            self.assertEqual([True] * len(page.BLOCKS), ["outdated" in path.read_text() for path in root.rglob("*.*")])

            publishing.publish([tied_run()], root)
            for path in page.BLOCKS:
                self.assertRegex((root / path).read_text(encoding="utf-8"), r"(?s)\Abefore\n(?!.*outdated).*Measured by.*\nafter\n\Z")
            for path in root.rglob("*.md"):
                for link in re.findall(r"\]\(([^)#]+)", path.read_text(encoding="utf-8")):
                    self.assertTrue((path.parent / link).is_file(), f"{path.name}: {link}")
