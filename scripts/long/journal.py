"""The stored results of the long round, from which it continues."""
import json
from pathlib import Path
from typing import NamedTuple

PASSED, FAILED, NOT_RUN = "passed", "FAILED", "NOT RUN"


class Result(NamedTuple):
    status: str
    tree: str
    seed: int
    seconds: int


class Journal:
    """Keeps each unit's last result in a file of its own, so that the directories of several shards can be merged."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        directory.mkdir(parents=True, exist_ok=True)

    def file(self, unit: str, suffix: str) -> Path:
        return self.directory / f"{unit.replace('/', '_')}.{suffix}"

    def last(self, unit: str) -> Result | None:
        """Returns None if there is no result, or if it was not written completely."""
        try:
            return Result(**json.loads(self.file(unit, "json").read_text()))
        except (FileNotFoundError, ValueError, TypeError):
            return None

    def record(self, unit: str, result: Result) -> None:
        self.file(unit, "json").write_text(json.dumps(result._asdict()))

    def status(self, unit: str, tree: str) -> str | None:
        last = self.last(unit)
        return last.status if last and last.tree == tree else None

    def pending(self, units: list[str], tree: str) -> list[str]:
        """Returns the units that have not passed on this tree. Those that have failed on it come last."""
        unfinished = [unit for unit in units if self.status(unit, tree) != PASSED]
        return sorted(unfinished, key=lambda unit: self.status(unit, tree) == FAILED)

    def seed(self, unit: str, new_seed: int) -> int:
        """A unit keeps its seed until it passes with it."""
        last = self.last(unit)
        return last.seed if last and last.status != PASSED else new_seed

    def table(self, units: list[str], tree: str) -> str:
        width = max(map(len, [*units, "Unit"]))
        lines = [f"{'Unit':{width}}  Result   Minutes        Seed  Tree"]
        for unit in units:
            row = "pending"
            if last := self.last(unit):
                row = f"{last.status:7}  {last.seconds / 60:7.1f}  {last.seed:10}  {last.tree}{'' if last.tree == tree else ' (earlier)'}"
            lines.append(f"{unit:{width}}  {row}")
        passed = len(units) - len(self.pending(units, tree))
        return "\n".join([*lines, f"{passed} of {len(units)} units have passed on tree {tree}. Logs: {self.directory}"])
