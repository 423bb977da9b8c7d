"""Moves the active role between two groups under load, with a crash in each step."""
import contextlib
import re
import threading
import time
from collections.abc import Callable, Iterator
from datetime import datetime

from fixture.network import CLIENT_HOST
from fixture.node import Node
from fixture.resp import ErrorReply
from fixture.site_pair import Site, SitePair
from fixture.waiting import eventually, require, until
from fixture.writer import Writer

from .checker import Anomaly, check
from .forwarded import ForwardedWorkload
from .rounds import final_values

RATE = 100


class PairWorkload(ForwardedWorkload):
    """Only the clients of `vedette forward`. A group's own master port also serves the lagging reads of a standby."""

    def start_local_clients(self) -> None:
        pass


@contextlib.contextmanager
def half_way(active: Site, standby: Site) -> Iterator[None]:
    """During the block, the active group has stopped its writes, and the standby is paused and does not know that."""
    identity = standby.sentinels[0].info("sentinel")["node_group_id"], standby.master().info()["site_term"]
    with contextlib.ExitStack() as paused:
        for node in standby.servers:
            paused.enter_context(node.paused())
        active.sentinels[0].call("SENTINEL", "NODE", "HANDOVER", *identity)
        until("the active group to stop its writes", lambda: not active.is_active())
        yield


def no_crash(active: Site, standby: Site) -> None:
    pass


def crash_the_standby(active: Site, standby: Site) -> None:
    with half_way(active, standby):
        pass
    standby.lose_power().close()


def crash_the_active_group(active: Site, standby: Site) -> None:
    with half_way(active, standby):
        outage = active.lose_power()
    outage.close()


def crash_both_at_the_end(active: Site, standby: Site) -> None:
    standby.run_group_command("switch")
    with standby.lose_power(), active.lose_power():
        pass


SWITCHES: dict[str, Callable[[Site, Site], None]] = {
    "switch": no_crash, "switch-crash-standby": crash_the_standby, "switch-crash-active": crash_the_active_group,
    "switch-crash-both": crash_both_at_the_end}


def run_switch(pair: SitePair, name: str, number: int) -> tuple[str, list[Anomaly]]:
    """Returns a summary and the anomalies. All six servers must end with the same data, without a full sync of a group."""
    active, standby = pair.active(), pair.standby()
    workload = PairWorkload(pair, f"{name}{number}", RATE, False)
    syncs = full_syncs(pair)
    try:
        workload.await_progress()
        SWITCHES[name](active, standby)
        eventually("the switch", lambda: standby.run_group_command("switch"))
        pair.await_healthy()
        require(pair.active() is standby, "the roles have not changed")
        workload.await_progress()
    finally:
        workload.stop()
    keys = sorted({step.key for operation in workload.history for step in operation.steps})
    anomalies = check(workload.history, eventually("all copies to converge", lambda: final_values(pair, keys)))
    require(full_syncs(pair) == syncs, "the switch has caused a full sync")
    return f"{len(workload.history)} operations", anomalies


def full_syncs(pair: SitePair) -> int:
    return sum(len(re.findall(r"Following \S+ with a full sync", node.log())) for node in pair.members(""))


def run_promotion(pair: SitePair, name: str, number: int) -> tuple[str, list[Anomaly]]:
    """Loses the active site under load, and crashes the standby during its promotion. Raises Unmet for any defect."""
    lost, standby = pair.active(), pair.standby()
    epoch_offset_s = time.time() - time.monotonic()
    with Writer(lambda: pair.forwarders[CLIENT_HOST], 0.002, source=CLIENT_HOST, tag=f"{name}{number}") as writer:
        writer.await_progress(500)
        outage = lost.lose_power()
    interrupt_promotion(standby, number)
    report = eventually("the promotion", lambda: standby.run_group_command("promote"))
    complete_s = datetime.fromisoformat(re.findall(r"from before (\S+),", report)[0]).timestamp()
    master = eventually("a master", standby.await_healthy)
    missing = writer.lost(master)
    require(missing == writer.acknowledged[len(writer.acknowledged) - len(missing):], "the standby's writes are not a prefix")
    require(all(write.at + epoch_offset_s >= complete_s for write in missing), f"a write from before the reported time is lost: {report}")
    require(pair.forwarders[CLIENT_HOST].call("SET", "promoted", number) == "OK", "the forwarder does not lead to the promoted group")

    with contextlib.ExitStack() as stack:
        stale = [stack.enter_context(writer_of(node)) for node in lost.servers]
        outage.close()
        pair.await_healthy()
    require(not any(each.acknowledged for each in stale), "the old group has accepted a write after its return")
    require(writer.lost(lost.master()) == missing, "the old group differs from the promoted one")
    saved = b"".join(file.read_bytes() for node in lost.servers for file in node.data.glob("replaced-term-*.rdb"))
    require(saved and all(write.key.encode() in saved for write in missing), "the old group has not saved the writes that only it had")
    status = eventually("a healthy old group", lambda: lost.run_tool("status", lost.sentinels[0].endpoint))
    require("replaced-term-" in status, f"the status does not name the saved data: {status}")
    return f"{len(writer.acknowledged)} writes, of which the standby lacked {len(missing)}", []


def writer_of(node: Node) -> Writer:
    return Writer(lambda: node, 0.01, tag="stale")


def interrupt_promotion(standby: Site, number: int) -> None:
    """The round's number decides how far the promotion gets."""
    def promote() -> None:
        with contextlib.suppress(OSError, ErrorReply):
            standby.sentinels[0].call("SENTINEL", "NODE", "PROMOTE", "FORCE")

    threading.Thread(target=promote).start()
    time.sleep(0.01 * number)
    standby.lose_power().close()
