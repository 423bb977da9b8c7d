"""Tests the benchmark suite's selection, aggregation, refusals and pages. They start no server."""
import contextlib
import io
import json
import math
import re
import subprocess
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from unittest import mock

from suite import (catalog, charts, clusters, commands, failovers, footprint, jit, lua, page, programs, publishing, quorums, results,
                   session, tables, tails, workloads)
from suite.plan import QUICK, select, turns
from suite.programs import HOME, OURS, Program
from suite.results import CPU, OPERATIONS, RATE, Results, Row

VERSIONS = {OURS: "Redis server v=7.4.1 malloc=jvm build=vedette-1.0", "Valkey 9.1": "Valkey server v=9.1.0",
            "Redis 8.8": "Redis server v=8.8.0"}


def metrics_of(case: str) -> list[str]:
    groups = [([*commands.CASES, *workloads.CASES, *clusters.THROUGHPUT], [RATE, CPU]), (list(lua.CASES), [OPERATIONS]),
              (list(quorums.CASES), [RATE, quorums.SHARE]), ([clusters.CRASH], [clusters.RESUMED]),
              ([clusters.MIGRATION], [clusters.PAUSE]), (list(footprint.CASES), [footprint.RESIDENT]), (list(tails.CASES), [tails.P99])]
    return next((metrics for cases, metrics in groups if case in cases), None) or list(failovers.METRICS[case])


def tied_run(*terms: str, versions: dict[str, str] = VERSIONS) -> Results:
    """Returns publishable results in which every figure is 100."""
    run = Results("abc123", True, True, "2030-01-01", "2 x CPU", "Java 25", versions, "quick", 1, True)
    for case in select(session.ALL_CASES, terms) if terms else session.ALL_CASES:
        section = case.partition("/")[0]
        run.methods[section], run.seconds[section] = f"The method of {section}.", 1
        for server in versions:
            run.add(case, case, server, dict.fromkeys(metrics_of(case), 100))
    return run


def change(run: Results, case: str, metric: str, server: str, value: float | None) -> None:
    page.required(run, case, metric).samples[server] = [value]


class SelectionTest(unittest.TestCase):
    def test_terms_match_whole_parts_in_order(self) -> None:
        self.assertEqual(["workloads/replicas/p1"], select(session.ALL_CASES, ["replicas/p1"]))
        self.assertEqual(["commands/set/p1"], select(session.ALL_CASES, ["SET/p1"]))
        self.assertEqual(["workloads/scripts/counter/p1", "workloads/scripts/job-queue/p1"], select(session.ALL_CASES, ["scripts/p1"]))

    def test_cases_keep_their_order_and_occur_once(self) -> None:
        self.assertEqual(["memory/5m", "failover/kill"], select(session.ALL_CASES, ["failover/kill", "kill", "5m"]))

    def test_a_term_without_a_match_is_an_error(self) -> None:
        for term in ["replica", "p1/replicas", ""]:
            with self.subTest(term), self.assertRaisesRegex(ValueError, f"no case matches '{term}'"):
                select(session.ALL_CASES, ["memory", term])

    def test_only_the_needed_servers_start(self) -> None:
        needed = [session.servers_needed(select(session.ALL_CASES, [term])) for term in ["always", "full-sync", "replicas", "memory"]]
        self.assertEqual([1, 2, 3, 3], needed)

    def test_each_round_starts_with_the_next_server(self) -> None:
        self.assertEqual("abcbcacab", "".join(turns("abc", 3)))

    def test_a_tiny_scale_still_fills_the_pipelines(self) -> None:
        self.assertGreaterEqual(replace(QUICK, scale=1e-9).requests(1_000_000, 64), 2 * 50 * 64)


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


class MakefileTest(unittest.TestCase):
    def test_released_targets_reach_their_benchmarks(self) -> None:
        names = ("quick throughput memory cores aof tls scripts rdb failover partition migration cluster cluster-failover quorum hosts"
                 " limits proportion first-calls console embedded start latency sync lag micro churn overwrites").split()
        self.assertLessEqual(set(names), {"quick", *catalog.BENCHMARKS})
        printed = subprocess.run(["make", "-n", "-C", HOME, "ARGS=--rounds 1", *(f"bench-{name}" for name in names)],
                                 capture_output=True, text=True, check=True).stdout
        self.assertEqual(names, re.findall(r"^bench/run (\S+) --rounds 1", printed, re.MULTILINE))

    def test_every_benchmark_has_its_program(self) -> None:
        for name, benchmark in catalog.BENCHMARKS.items():
            java = HOME / f"bench/src/main/java/dev/vedette/bench/{benchmark.program}.java"
            self.assertTrue((HOME / "bench" / benchmark.program).is_file() or java.is_file(), name)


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

    def test_spread_is_that_of_the_least_steady_server(self) -> None:
        self.assertEqual("30 %", tables.spread(Row("c", "t", RATE, {OURS: [99, 100, 101], "peer": [9, 10, 12]})))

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
        change(again, "memory/5m", footprint.RESIDENT, OURS, 7)
        runs = [tied_run("memory", "commands"), tied_run("workloads", "lua", "latency", "failover", "quorum", "cluster"), again]
        self.assertEqual([], publishing.refusals(runs))
        self.assertEqual([100, 100, 7], [row.median(OURS) for row in publishing.merge(runs).section("memory")])

    def test_each_defect_is_refused(self) -> None:
        good = tied_run("memory")
        for reason, bad in [("uncommitted", replace(good, clean=False)), ("different commits", replace(good, commit="def456")),
                            ("outdated", replace(good, built=False)), ("--scale", replace(good, scale=0.1)),
                            ("--no-warm-up", replace(good, warm_up=False)), ("different machines", replace(good, machine="other")),
                            ("different peers", tied_run("memory", versions={**VERSIONS, "Redis 8.8": "Redis server v=8.8.1"})),
                            ("missing, such as memory/empty", tied_run("memory/5m"))]:
            with self.subTest(reason):
                (refusal,) = publishing.refusals([tied_run(), bad])
                self.assertIn(reason, refusal)

    def test_other_vedette_builds_are_not_published(self) -> None:
        old = {"Vedette (old)": VERSIONS[OURS]}
        self.assertEqual(tied_run(), publishing.merge([tied_run(versions=VERSIONS | old)]))
        self.assertIn("no peer", publishing.refusals([tied_run(versions={OURS: VERSIONS[OURS]} | old)])[0])


class PageTest(unittest.TestCase):
    def test_losses_are_against_the_best_peer_and_worst_first(self) -> None:
        run = tied_run()
        change(run, "workloads/always/p1", RATE, "Redis 8.8", 150)
        change(run, "memory/1m", footprint.RESIDENT, "Valkey 9.1", 50)
        change(run, failovers.RESTART, failovers.REJOIN, OURS, None)
        change(run, "commands/get/p1", RATE, OURS, 300)
        change(run, lua.BULLMQ, OPERATIONS, OURS, 300)
        change(run, "latency/bgsave", tails.P99, OURS, 10)
        change(run, failovers.PLANNED, failovers.LOST, OURS, 0)
        self.assertEqual([(failovers.RESTART, "Valkey 9.1"), ("memory/1m", "Valkey 9.1"), ("workloads/always/p1", "Redis 8.8")],
                         [(row.case, peer) for row, peer in page.losses(run)])
        self.assertRegex(page.summary(run), r"workloads/always/p1 +\| requests/s +\| +100 \| +150 \(Redis 8.8\)")
        json.dumps(page.chart_specs(run), allow_nan=False)

    def test_a_tie_is_no_loss(self) -> None:
        self.assertIn("in none of", page.losses_text(tied_run()))

    def test_the_throughput_chart_shows_losses(self) -> None:
        run = tied_run()
        change(run, "workloads/always/p1", RATE, OURS, 40)
        spec = page.chart_specs(run)["throughput.svg"]
        self.assertEqual(["0.40", "0.40"], [bar["text"] for bar in spec["data"]["values"] if bar["label"] == "workloads/always/p1"])
        self.assertLess(spec["layer"][0]["encoding"]["x"]["scale"]["domain"][0], 0.4)

    def test_the_full_tables_have_every_row(self) -> None:
        run = tied_run()
        text = page.full_tables(run)
        for row in run.rows:
            self.assertRegex(text, rf"\| {row.title} +\| {re.escape(row.metric)} ")

    def test_the_readme_needs_its_markers(self) -> None:
        page.with_headline((HOME / "README.md").read_text(encoding="utf-8"), "figures")
        with self.assertRaisesRegex(SystemExit, "must have the lines"):
            page.with_headline(f"{page.README_END} {page.README_BEGIN}", "figures")

    def test_publishing_writes_linked_files_or_nothing(self) -> None:
        with tempfile.TemporaryDirectory() as name, mock.patch.object(charts, "render", return_value="<svg/>"), \
                contextlib.redirect_stdout(io.StringIO()):
            root = Path(name)
            readme = root / "README.md"
            readme.write_text(f"before\n{page.README_BEGIN}\nstale\n{page.README_END}\nafter\n")
            with self.assertRaisesRegex(SystemExit, "uncommitted"):
                publishing.publish([replace(tied_run(), clean=False)], root)
            self.assertEqual([readme], list(root.iterdir()))
            self.assertIn("stale", readme.read_text())

            publishing.publish([tied_run()], root)
            self.assertRegex(readme.read_text(), r"(?s)\Abefore\n.*two replicas.*\nafter\n\Z")
            self.assertNotIn("stale", readme.read_text())
            for path in root.rglob("*.md"):
                for link in re.findall(r"\]\(([^)]+)\)", path.read_text(encoding="utf-8")):
                    self.assertTrue((path.parent / link).is_file(), f"{path.name}: {link}")
