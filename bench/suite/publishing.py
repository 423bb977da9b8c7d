"""Decides whether results may be published, and writes their pages."""
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from . import charts, checkout, page
from .programs import HOME, OURS
from .results import Results
from .session import ALL_CASES


def merge(runs: Sequence[Results]) -> Results:
    """Combines runs, without the peers that are other Vedette builds. A later run replaces a section of an earlier one."""
    versions = {name: version for name, version in runs[0].versions.items() if name == OURS or "build=vedette" not in version}
    sources = {section: run for run in runs for section in run.methods}
    return replace(
        runs[-1], versions=versions,
        methods={section: run.methods[section] for section, run in sources.items()},
        seconds={section: run.seconds[section] for section, run in sources.items()},
        rows=[replace(row, samples={name: samples for name, samples in row.samples.items() if name in versions})
              for section, run in sources.items() for row in run.section(section)])


def refusals(runs: Sequence[Results]) -> list[str]:
    """Returns the reasons why these runs cannot make the results page."""
    merged = merge(runs)
    commits = sorted({run.commit for run in runs})
    missing = [case for case in ALL_CASES if all(row.case != case for row in merged.rows)]
    checks = {
        "a run measured a tree with uncommitted changes": not all(run.clean for run in runs),
        f"the runs measured different commits: {', '.join(commits)}": len(commits) > 1,
        "a run measured a build that was outdated or had no AOT cache": not all(run.built for run in runs),
        "a run used --scale or --no-warm-up": any(run.scale != 1 or not run.warm_up for run in runs),
        "the runs used different machines": len({run.machine for run in runs}) > 1,
        "the runs used different peers": any(merge([run]).versions != merged.versions for run in runs),
        "the runs have no peer other than Vedette": not merged.peers,
        f"{len(missing)} cases are missing, such as {', '.join(missing[:3])}": bool(missing),
    }
    return [reason for reason, applies in checks.items() if applies]


def prepare() -> None:
    """Builds the server and installs the chart renderer, so that a long run does not fail at its end."""
    if not checkout.is_clean():
        raise SystemExit("Cannot publish from a tree with uncommitted changes. Commit or remove what `git status` lists.")
    charts.install_renderer()
    if not checkout.is_built():
        checkout.build("make", "build")
    if not checkout.is_built():
        raise SystemExit("The build is still older than the sources, or has no AOT cache. Run `make clean build`.")


def publish(runs: Sequence[Results], root: Path = HOME) -> None:
    """Writes the pages, the charts and the README's figures. Writes nothing if the results are refused."""
    reasons = refusals(runs)
    if reasons:
        raise SystemExit("Cannot publish these results:\n" + "\n".join(f"  {reason}" for reason in reasons))
    results, directory, readme = merge(runs), root / "docs/benchmarks", root / "README.md"
    files = {directory / "latest.md": page.summary(results), directory / "tables.md": page.full_tables(results),
             directory / "results.json": results.as_json(),
             readme: page.with_headline(readme.read_text(encoding="utf-8"), page.headline(results)),
             **{directory / "charts" / name: charts.render(spec) for name, spec in page.chart_specs(results).items()}}
    for path, text in files.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
        print(f"Wrote {path.relative_to(root)}")
