"""The steps that the upgrade scenarios share."""
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from fixture.deployment import NO_SYNC_DELAY
from fixture.node import Node
from fixture.waiting import LIMIT_S, require, until

DIRECTIVES = ("appendonly yes", NO_SYNC_DELAY)


def run(*command: str | Path, text: str = "") -> str:
    done = subprocess.run(command, input=text, capture_output=True, text=True, timeout=LIMIT_S)
    require(done.returncode == 0, done.stdout + done.stderr)
    return done.stdout


def wait_until(description: str, condition: Callable[[], object]) -> None:
    began = time.monotonic()
    print(f"ok: {description} ({until(repr(description), condition) - began:.1f} s)", flush=True)


def reinstall(node: Node, installation: Path) -> None:
    """Stops a process gracefully, and starts the same program of another installation on its files."""
    program, *arguments = node.command
    node.stop()
    node.start(installation / "bin" / Path(program).name, *arguments)
