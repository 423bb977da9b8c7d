"""Writes through a Service from the client pod, and checks that the acknowledged ones are kept."""
import contextlib
import itertools
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from chart_case import ChartCase
from support import checked, wait_until


@contextlib.contextmanager
def writing(case: ChartCase, event: str, cluster: bool = False, may_lose: bool = False, pause_seconds_max: int = 120) -> Iterator[None]:
    """Writes before, during and after the block."""
    target = ["-c", "-h", "vedette-client"] if cluster else ["-h", "vedette-master"]

    def shell(script: str, *arguments: str) -> str:
        return checked(case.space.execute("client", "env", f"REDISCLI_AUTH={case.password}", "bash", "-ec", script, *arguments))

    def await_writes() -> None:
        wanted = int(shell("wc -l < /tmp/acknowledged")) + 60
        wait_until("the Service accepts writes", lambda: int(shell("wc -l < /tmp/acknowledged")) >= wanted)

    shell('rm -f /tmp/stop; exec > /tmp/acknowledged 2> /dev/null; flock /tmp/writer bash -c "$0" writer "$@" &',
          Path(__file__).with_name("writer.sh").read_text(), *case.tls, *target)
    await_writes()
    yield
    await_writes()
    acknowledged = [line.split() for line in shell("touch /tmp/stop; flock /tmp/writer cat /tmp/acknowledged").splitlines()]
    counts = Counter(key for key, _ in acknowledged)
    stored: list[str] = []

    def read() -> bool:
        replies = case.cli("client", *target, stdin="".join(f"INCRBY {key} 0\n" for key in counts))
        stored[:] = filter(str.isdigit, replies.splitlines())
        return len(stored) == len(counts)

    wait_until("every counter is read", read)
    lost = sum(max(0, count - int(value)) for count, value in zip(counts.values(), stored))
    pause = max(later - earlier for earlier, later in itertools.pairwise(float(time) for _, time in acknowledged))
    print(f"  {event}: {len(acknowledged)} writes acknowledged, {lost} lost, longest pause {pause:.1f} s", flush=True)
    if not may_lose:
        case.assertEqual(0, lost, event)
    case.assertLess(pause, pause_seconds_max, event)
