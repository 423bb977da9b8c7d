"""Commands and bounded waits for the packaging tests."""
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CHART = ROOT / "packaging/helm/vedette"
MANIFESTS = ROOT / "packaging/kubernetes"
MODES = ["standalone", "sentinel", "quorum", "cluster", "nodes"]
OPTIONS = f"--values={ROOT}/packaging/tests/all-options.yaml"
WAIT_SECONDS_MAX = 120
Result = subprocess.CompletedProcess[str]
# A command prefix: the kernel kills the command when the test process exits, however that happens.
DIE_WITH_TEST = ["setpriv", "--pdeathsig=KILL"]

# The exit handlers must also run after SIGTERM.
signal.signal(signal.SIGTERM, signal.default_int_handler)


def attempt(*command: object, stdin: str = "") -> Result:
    """Runs a command. Its stdout includes its stderr."""
    return subprocess.run([str(word) for word in command], input=stdin, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, errors="replace", timeout=8 * WAIT_SECONDS_MAX)


def checked(result: Result) -> str:
    assert result.returncode == 0, f"{result.args} exited with {result.returncode}:\n{result.stdout}"
    return result.stdout.strip()


def run(*command: object, stdin: str = "") -> str:
    """Runs a command that must succeed, and returns its output."""
    return checked(attempt(*command, stdin=stdin))


def wait_until(description: str, condition: Callable[[], object], seconds_max: int = WAIT_SECONDS_MAX) -> None:
    start = time.monotonic()
    while not condition():
        assert time.monotonic() - start < seconds_max, f"timed out until {description}"
        time.sleep(min(2, 0.2 + (time.monotonic() - start) / 5))
    print(f"  ok: {description} ({time.monotonic() - start:.0f} s)", flush=True)


def children(pid: int) -> list[int]:
    try:
        return [int(child) for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]
    except (FileNotFoundError, ProcessLookupError):
        return []
