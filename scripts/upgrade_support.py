"""The client and the bounded wait that the upgrade scenarios share."""
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

NEW = Path(__file__).resolve().parent.parent
WAIT_SECONDS_MAX = 120


def cli(port: int, *command: str) -> str:
    return subprocess.run(["redis-cli", "-p", str(port), *command], capture_output=True, text=True,
                          timeout=WAIT_SECONDS_MAX).stdout.strip()


def wait_until(description: str, condition: Callable[[], bool]) -> None:
    start = time.monotonic()
    while not condition():
        if time.monotonic() - start > WAIT_SECONDS_MAX:
            sys.exit(f"FAILED: timed out until {description}")
        time.sleep(0.2)
    print(f"ok: {description} ({time.monotonic() - start:.1f} s)", flush=True)
