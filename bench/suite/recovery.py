"""Three nodes with and without a continuous backup and a standby group. Neither peer has such a thing."""
import contextlib
import time
from collections.abc import Sequence

from fixture.network import CLIENT_HOST, LoopbackHosts
from fixture.replicated import Layout
from fixture.site_pair import Site, SitePair
from fixture.waiting import until
from fixture.writer import Writer

from . import closed_loop, jit, production
from .closed_loop import RespClient
from .failovers import GAP
from .plan import Plan
from .pool import Pool
from .results import RATE, Results

CLIENTS, PROBES = 16, 20
ALONE, BACKUP, BOTH, ARCHIVE_LAG, STANDBY_LAG, SWITCH = CASES = [
    f"recovery/{name}" for name in ("set/alone", "set/backup", "set/both", "archive-lag", "standby-lag", "switch")]
WRITE_PAUSE_S = 0.002
LAG = "worst lag, ms"


def method(plan: Plan) -> str:
    return (f"Both groups are three default nodes on loopback, and the backup goes to a directory on the same disk. Rates: {CLIENTS}"
            f" clients SET values of {len(production.VALUE)} bytes. The standby's three nodes share the machine, which a real one does not."
            f" The lags are the worst of {PROBES} probes, while a client writes every {1000 * WRITE_PAUSE_S:.0f} ms: the age of the"
            " latest restorable second's end, and the time from a write's reply until the standby returns it. Switch: that client's longest"
            f" gap through `vedette forward`. Rounds: {plan.rounds}.")


def write_rate(site: Site, seconds: float) -> float:
    clients = [RespClient(site.master(), waits=False) for _ in range(CLIENTS)]
    with contextlib.ExitStack() as stack:
        for client in clients:
            stack.enter_context(client.socket)
        rate, _ = closed_loop.run(clients, lambda client, number: client.set(b"%d" % (number % 1000), production.VALUE), seconds)
    return rate


def archive_lag_ms(site: Site) -> float:
    time.sleep(0.3)
    return 1000 * (time.time() - int(site.master().info()["backup_restorable_time"]) - 1)


def standby_lag_ms(pair: SitePair) -> float:
    value = str(time.time())
    with pair.master().connect() as active, pair.standby().master().connect() as standby:
        active.call("SET", "probe", value)
        began = time.perf_counter()
        until("the standby to have a write", lambda: standby.call("GET", "probe") == value, poll_s=0.001)
    return 1000 * (time.perf_counter() - began)


def switch_gap_ms(pair: SitePair, writer: Writer) -> float:
    began = writer.acknowledged[-1].at
    pair.standby().run_group_command("switch")
    writer.await_progress()
    return 1000 * writer.longest_gap_s(began, writer.acknowledged[-1].at)


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    program = next(each for each in pool.programs if each.is_vedette)

    def measure_rate(case: str, title: str, *sites: Site) -> None:
        if case in cases:
            pids = [node.process.pid for site in sites for node in site.servers]
            jit.repeat_until_compiled(pids, lambda: write_rate(sites[0], plan.warm_up_seconds))
            for _ in range(plan.rounds):
                results.add(case, f"SET, {title}", program.name, {RATE: write_rate(sites[0], plan.seconds)})

    layout = Layout(program, nodes=True, quorum=True, down_after_ms=None, directives=[], warm_up=plan.warm_up, password="bench")
    with Site(layout, LoopbackHosts()) as main:
        measure_rate(ALONE, "alone", main)
        (main.root / "archive").mkdir()
        main.run_group_command("set", "backup-to", str(main.root / "archive"))
        until("a restorable time", lambda: main.master().info().get("backup_restorable_time", "0") != "0")
        measure_rate(BACKUP, "with a backup", main)
        with main.new_standby() as standby, SitePair(main, standby) as pair:
            pair.await_healthy()
            measure_rate(BOTH, "with a backup and a standby", main, standby)
            with Writer(lambda: pair.forwarders[CLIENT_HOST], WRITE_PAUSE_S) as writer:
                writer.await_progress()
                for case, title, probe in [(ARCHIVE_LAG, "The archive's lag", lambda: archive_lag_ms(main)),
                                           (STANDBY_LAG, "The standby's lag", lambda: standby_lag_ms(pair))]:
                    for _ in range(plan.rounds if case in cases else 0):
                        results.add(case, title, program.name, {LAG: max(probe() for _ in range(PROBES))})
                for _ in range(plan.rounds if SWITCH in cases else 0):
                    results.add(SWITCH, "A planned switch", program.name, {GAP: switch_gap_ms(pair, writer)})
                    pair.await_healthy()
