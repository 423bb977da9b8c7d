"""The results of a run: samples, their aggregation, and the JSON file that stores them."""
import json
import math
import statistics
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path

from .programs import OURS

RATE = "requests/s"
OPERATIONS = "operations/s"
CPU = "CPU µs per request"
P99 = "p99, ms"
RESIDENT = "resident MiB"
SINGLE_RUN_NOISE = 0.15

Metrics = dict[str, float]


@dataclass
class Row:
    """One metric of one case. Each server has one sample per round; None means that the awaited event never happened."""

    case: str
    title: str
    metric: str
    samples: dict[str, list[float | None]] = field(default_factory=dict)

    @property
    def depth(self) -> int:
        """The pipeline depth of a throughput case."""
        return int(self.case.rpartition("/p")[2].partition("/")[0])

    @property
    def higher_is_better(self) -> bool:
        return self.metric.startswith((RATE, OPERATIONS))

    def belongs_to(self, case: str) -> bool:
        """True for the rows of that case, and for those of its phases."""
        return f"{self.case}/".startswith(f"{case}/")

    def values(self, server: str) -> list[float]:
        return [math.inf if sample is None else sample for sample in self.samples[server]]

    def median(self, server: str) -> float:
        return statistics.median(self.values(server))

    def typical(self, server: str) -> list[float]:
        """Returns the samples around the median. From seven rounds on, the extremes are left out, so that more rounds narrow the range."""
        values = sorted(self.values(server))
        dropped = max(0, (len(values) - 3) // 4)
        return values[dropped:len(values) - dropped]

    def is_inconclusive(self, peer: str) -> bool:
        """True if the medians differ by more than a tie allows, but the rounds vary too much to confirm that."""
        ratio = self.ratio(peer)
        return self.standing(peer) == "tie" and ratio is not None and max(ratio, 1 / ratio) > 1 + SINGLE_RUN_NOISE

    def standing(self, peer: str) -> str:
        """Returns "ahead", "behind" or "tie". Overlapping ranges are a tie; a single run has no range, and gets a margin instead."""
        ours, theirs = self.typical(OURS), self.typical(peer)
        margin = 1 + (SINGLE_RUN_NOISE if min(len(ours), len(theirs)) == 1 else 0)
        if min(ours) <= max(theirs) * margin and min(theirs) <= max(ours) * margin:
            return "tie"
        return "ahead" if (min(ours) > max(theirs)) == self.higher_is_better else "behind"

    def best_peer(self) -> str:
        """Returns the peer against which Vedette stands worst. Among equals, that is the one with the best median."""
        sign = -1 if self.higher_is_better else 1
        return min((name for name in self.samples if name != OURS),
                   key=lambda peer: (("behind", "tie", "ahead").index(self.standing(peer)), sign * self.median(peer)))

    def ratio(self, peer: str) -> float | None:
        """Returns Vedette / peer, or None if either median is zero or infinite."""
        ours, theirs = self.median(OURS), self.median(peer)
        return ours / theirs if 0 < ours < math.inf and 0 < theirs < math.inf else None


@dataclass
class Results:
    commit: str
    clean: bool  # the tree had no uncommitted changes, from the start of the run to its end
    built: bool  # the build was current and had its AOT cache
    date: str
    machine: str
    java: str
    versions: dict[str, str]  # by server name, Vedette first
    plan: str
    scale: float
    warm_up: bool
    rounds: int = 0
    round_seconds: float = 0
    steal_percent: dict[str, int] = field(default_factory=dict)  # by case
    methods: dict[str, str] = field(default_factory=dict)  # by section
    seconds: dict[str, float] = field(default_factory=dict)  # by section
    rows: list[Row] = field(default_factory=list)

    @property
    def peers(self) -> list[str]:
        return [name for name in self.versions if name != OURS]

    def has(self, case: str) -> bool:
        return any(row.belongs_to(case) for row in self.rows)

    def is_inconclusive(self, case: str) -> bool:
        row = self.find(case, RATE)
        return row is not None and OURS in row.samples and any(map(row.is_inconclusive, row.samples))

    def find(self, case: str, metric: str) -> Row | None:
        return next((row for row in self.rows if (row.case, row.metric) == (case, metric)), None)

    def add(self, case: str, title: str, server: str, metrics: Metrics) -> None:
        """Records one round of one server."""
        for metric, value in metrics.items():
            row = self.find(case, metric)
            if row is None:
                row = Row(case, title, metric)
                self.rows.append(row)
            row.samples.setdefault(server, []).append(float(f"{value:.6g}") if math.isfinite(value) else None)

    def section(self, name: str) -> list[Row]:
        return [row for row in self.rows if row.case.startswith(name + "/")]

    def as_json(self) -> str:
        """Returns JSON with each row on one line."""
        members = [f"{json.dumps(key)}: {json.dumps(value)}" for key, value in asdict(self).items() if key != "rows"]
        rows = ",\n  ".join(json.dumps(asdict(row)) for row in self.rows)
        return "{\n " + ",\n ".join([*members, f'"rows": [\n  {rows}\n ]']) + "\n}\n"

    def save(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        partial = path.with_name(path.name + ".partial")
        partial.write_text(self.as_json(), encoding="utf-8")
        partial.replace(path)


def load(path: Path) -> Results:
    try:
        fields = json.loads(path.read_text(encoding="utf-8"))
        fields["rows"] = [Row(**row) for row in fields["rows"]]
        return Results(**fields)
    except (OSError, ValueError, TypeError, KeyError) as problem:
        raise SystemExit(f"{path} is not a results file of `bench/run quick` or `bench/run summary`: {problem}")


def mean(rows: Sequence[Row], title: str) -> Row:
    """Returns a row with the geometric mean of each server's first rounds, of its second rounds, and so on."""
    return Row(f"mean/p{rows[0].depth}", title, rows[0].metric,
               {server: [statistics.geometric_mean(values) for values in zip(*(row.values(server) for row in rows))]
                for server in rows[0].samples})


def pipeline_means(rows: Iterable[Row]) -> list[Row]:
    """Returns the mean throughput and CPU for each pipeline depth that has several cases."""
    groups: dict[tuple[int, str], list[Row]] = {}
    for row in rows:
        if row.metric in (RATE, CPU):
            groups.setdefault((row.depth, row.metric), []).append(row)
    return [mean(group, f"Mean of {len(group)}, {pipelining(depth)}")
            for (depth, _), group in sorted(groups.items(), key=lambda item: item[0][0]) if len(group) > 1]


def pipelining(depth: int) -> str:
    return "no pipeline" if depth == 1 else f"pipeline of {depth}"
