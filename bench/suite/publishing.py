"""Decides whether results may be published, and writes their pages."""
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from fixture.network import require_namespaces

from . import charts, checkout, forwarding, histories, nodes, page
from .plan import SUMMARY
from .programs import HOME, OURS
from .results import Results
from .session import PUBLISHED_CASES


def merge(runs: Sequence[Results]) -> Results:
    """Combines the published cases of runs, without other Vedette builds. A later run replaces a section of an earlier one."""
    versions = {name: version for name, version in runs[0].versions.items() if name == OURS or "build=vedette" not in version}
    sources = {section: run for run in runs for section in run.methods}
    return replace(
        runs[-1], versions=versions,
        methods={section: run.methods[section] for section, run in sources.items()},
        seconds={section: run.seconds[section] for section, run in sources.items()},
        steal_percent={case: percent for run in runs for case, percent in run.steal_percent.items()},
        rows=[replace(row, samples={name: samples for name, samples in row.samples.items() if name in (*versions, *nodes.BASELINES)})
              for case in PUBLISHED_CASES for section, run in sources.items() for row in run.section(section) if row.belongs_to(case)])


def refusals(runs: Sequence[Results], skipped: Sequence[str] = ()) -> list[str]:
    """Returns the reasons why these runs cannot make the results page."""
    merged = merge(runs)
    commits = sorted({run.commit for run in runs})
    missing = [case for case in PUBLISHED_CASES if not merged.has(case) and case not in skipped]
    checks = {
        "a run measured a tree with uncommitted changes": not all(run.clean for run in runs),
        f"the runs measured different commits: {', '.join(commits)}": len(commits) > 1,
        "a run measured a build that was outdated or had no AOT cache": not all(run.built for run in runs),
        "a run used --scale or --no-warm-up": any(run.scale != 1 or not run.warm_up for run in runs),
        f"a run had fewer than {SUMMARY.rounds} rounds, or rounds under {SUMMARY.round_seconds:g} s":
            any(run.rounds < SUMMARY.rounds or run.round_seconds < SUMMARY.round_seconds for run in runs),
        "the runs used different machines": len({run.machine for run in runs}) > 1,
        "the runs used different peers": any(merge([run]).versions != merged.versions for run in runs),
        "the runs have no peer other than Vedette": not merged.peers,
        f"{len(missing)} cases are missing, such as {', '.join(missing[:3])}": bool(missing),
    }
    return [reason for reason, applies in checks.items() if applies]


def prepare(cases: Sequence[str]) -> None:
    """Checks the pages and privileges, installs the chart renderer and builds the server, so that a long run does not fail at its end."""
    if not checkout.is_clean():
        raise SystemExit("Cannot publish from a tree with uncommitted changes. Commit or remove what `git status` lists.")
    for path in page.BLOCKS:
        page.with_block(path, (HOME / path).read_text(encoding="utf-8"), "")
    if any(case in histories.CASES for case in cases):
        require_namespaces()
    if any(case in forwarding.CASES for case in cases):
        forwarding.require_haproxy()
    charts.install_renderer()
    if not checkout.is_built():
        checkout.build("make", "build")
    if not checkout.is_built():
        raise SystemExit("The build is still older than the sources, or has no AOT cache. Run `make clean build`.")


def documents(results: Results, root: Path) -> dict[str, str]:
    """Returns the text of every file that has published figures, by its path in the checkout. The charts are separate."""
    return {"docs/benchmarks/latest.md": page.summary(results), "docs/benchmarks/results.json": results.as_json(),
            **{path: page.with_block(path, (root / path).read_text(encoding="utf-8"), text(results))
               for path, (_, text) in page.BLOCKS.items()}}


def write(results: Results, root: Path) -> None:
    images = {f"docs/benchmarks/charts/{name}": charts.render(spec) for name, spec in page.chart_specs(results).items()}
    files = documents(results, root) | images
    for old in root.glob("docs/benchmarks/charts/*.svg"):
        old.unlink()
    for path, text in files.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text(text, encoding="utf-8")
        print(f"Wrote {path}")


def publish(runs: Sequence[Results], root: Path = HOME, skipped: Sequence[str] = ()) -> None:
    """Writes every published figure, or nothing if the results are refused. Only the skipped cases may be missing."""
    reasons = refusals(runs, skipped)
    if reasons:
        raise SystemExit("Cannot publish these results:\n" + "\n".join(f"  {reason}" for reason in reasons))
    write(merge(runs), root)
