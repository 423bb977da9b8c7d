"""The conditions under which a group must keep its master. Each verifies that it took effect, and returns a summary of that effect."""
import os
import time
from collections.abc import Callable

from fixture.group import voter_status
from fixture.lossy_links import LossyLinks
from fixture.node import SLOW_LIMIT_S, Node
from fixture.program import HOME
from fixture.waiting import eventually, require

from .trial import Trial

FSYNC_MS = 600
DELAY_S, JITTER_S, LOSS = 0.05, 0.01, 0.01
SCRIPT_SECONDS = 3
SPIN = "local began = os.clock() while os.clock() - began < tonumber(ARGV[1]) do end"
REBUILD = 'while true; do rm -rf "$1"; mkdir "$1"; git -C "$0" archive HEAD | tar -x -C "$1"; make -C "$1" jars; done'
VALUE_BYTES = 64 * 1024
# A replica of a group that is awake gets about ten PINGs, polls and hellos per second.
IDLE_SAMPLE_S, IDLE_COMMANDS_MAX = 3, 15


def statistic(server: Node, name: str) -> int:
    return int(eventually(f"the statistics of {server}", lambda: server.info("stats"))[name])


def idle(trial: Trial) -> str:
    """Must run without the writing client."""
    replica = trial.group.replicas()[0]

    def commands_at_rest() -> int:
        before = statistic(replica, "total_commands_processed")
        time.sleep(IDLE_SAMPLE_S)
        count = statistic(replica, "total_commands_processed") - before
        require(count <= IDLE_COMMANDS_MAX, f"{replica} got {count} commands in {IDLE_SAMPLE_S} s")
        return count

    def leaders() -> list[str]:
        return [voter_status(sentinel)["leader"] for sentinel in trial.group.sentinels]

    count, before = eventually("the group's rest", commands_at_rest, 120), leaders()
    trial.wait()
    require(leaders() == before, f"an election: the voters' leaders were {before}, and are now {leaders()}")
    return f"a replica gets {count} commands in {IDLE_SAMPLE_S} s"


def load(trial: Trial) -> str:
    master, before = trial.master, statistic(trial.master, "total_commands_processed")
    build, clients = trial.group.add("make", "build"), trial.group.add("redis-benchmark", "load")
    try:
        build.start("sh", "-ec", REBUILD, HOME, build.data / "checkout")
        clients.start("redis-benchmark", "-h", master.address, "-p", str(master.port), "-a", master.password,
                      *"-t set,get -c 50 -P 16 -d 100 -r 100000 -q -l".split())
        for _ in trial.steps():
            time.sleep(1)
            build.require_running()
            if clients.process.poll() is not None:  # redis-benchmark exits at an error reply
                clients.start()
    finally:
        clients.close()
        build.close()
    require(master.call("KEYS", "key:0*"), f"redis-benchmark wrote no key:\n{clients.log()[-2000:]}")
    return f"{statistic(master, 'total_commands_processed') - before:,} commands"


def slow_disk(trial: Trial) -> str:
    def write_is_slow() -> None:
        began = time.monotonic()
        trial.master.call("SET", "slow-disk", 1)
        require(time.monotonic() - began >= FSYNC_MS / 1000, "it did not wait for a slow fsync")

    trial.slow_disk_flag.touch()
    try:
        eventually("a slow write", write_is_slow)
        trial.wait()
    finally:
        trial.slow_disk_flag.unlink()
    return f"{FSYNC_MS} ms per fsync"


def lossy_network(trial: Trial) -> str:
    with LossyLinks(trial.network, [node.host for node in trial.group.servers], DELAY_S, JITTER_S, LOSS) as links:
        trial.wait()
    require(links.delivered, "no packet was delayed")
    return f"{links.delivered:,} packets delayed, {links.dropped:,} dropped"


def scripts(trial: Trial) -> str:
    count = 0
    with trial.master.connect(SLOW_LIMIT_S) as connection:
        for count in trial.steps():
            connection.call("EVAL", SPIN, 0, SCRIPT_SECONDS)
    return f"scripts of {SCRIPT_SECONDS} s: {count}"


def full_sync(trial: Trial) -> str:
    master, value, count = trial.master, os.urandom(VALUE_BYTES), 0
    per_megabyte = (1 << 20) // VALUE_BYTES
    with master.connect(SLOW_LIMIT_S) as connection:
        for megabyte in range(trial.megabytes):
            replies = connection.pipeline([("SET", f"large:{megabyte}:{number}", value) for number in range(per_megabyte)])
            require(replies == ["OK"] * per_megabyte, f"the master refused the data: {replies}")
    replica = next(node for node in trial.group.servers if node is not master and node.host != trial.entry.host)
    for count in trial.steps():
        before = statistic(master, "sync_full")
        with replica.killed():
            replica.erase_disk()
        eventually("the full sync", lambda: trial.group.require_healthy(trial.group.tags[0]), SLOW_LIMIT_S)
        trial.require_same_master()
        require(statistic(master, "sync_full") > before, f"{replica} returned without a full sync")
    return f"full syncs of {trial.megabytes:,} MiB: {count}"


# The full sync is last, because its data stays.
CONDITIONS: dict[str, Callable[[Trial], str]] = {
    "idle": idle, "load": load, "slow-disk": slow_disk, "lossy-network": lossy_network, "scripts": scripts, "full-sync": full_sync}
