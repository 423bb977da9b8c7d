#!/usr/bin/env python3
"""What the append-only file costs, beside redis-server's, from the same run.

throughput  SET of 100 bytes, 50 clients, appendfsync everysec, pipelines of 1, 16 and 64; each server also no AOF.
always      SET with appendfsync always, 1, 50 and 500 clients, with the time that the disk takes to sync beside it.
rewrite     latencies at half of the slower one's maximum rate while BGREWRITEAOF runs over and over.
load        DEBUG LOADAOF of as many keys from a base and from increments, and of INCR after INCR.

The rounds alternate between the servers; figures are medians.

Usage: bench/aof.py [--only throughput,always,rewrite,load] [--rounds N, default 5] [--keys N, default 5000000]
       (PEER=program: a further server with redis-server's command line in the place of Redis; the page is left alone)
"""
import argparse
import contextlib
import os
import tempfile
import time

import latency
import report
import servers
import throughput

PARTS = ("throughput", "always", "rewrite", "load")
PIPELINES = (1, 16, 64)
CLIENTS = (1, 50, 500)
BYTES = 100
SLOW_SYNC_SECONDS = 0.0005
WITH = ["--appendonly", "yes", "--auto-aof-rewrite-percentage", "0"]


def rewritten(server):
    """Waits until no rewrite is under way."""
    with servers.Line(server) as line:
        while line.info("persistence", "aof_rewrite_in_progress") != "0" \
                or line.info("persistence", "aof_rewrite_scheduled") != "0":
            time.sleep(0.02)
        if line.info("persistence", "aof_last_bgrewrite_status") != "ok":
            raise SystemExit("%s could not rewrite its file" % server.name)


def sync_seconds():
    """The median time that the disk takes to make a few bytes permanent."""
    times = []
    with tempfile.NamedTemporaryFile(prefix="bench-") as file:
        for _ in range(200):
            file.write(b"x" * BYTES)
            file.flush()
            began = time.perf_counter()
            os.fdatasync(file.fileno())
            times.append(time.perf_counter() - began)
    return servers.median(times)


def everysec(rounds):
    """Our throughput and CPU with the file through those without it, and our lead over Redis both times."""
    with contextlib.ExitStack() as stack:
        files = [stack.enter_context(server) for server in servers.both(WITH)]
        bare = [stack.enter_context(server) for server in servers.both()]
        for pipeline in PIPELINES:
            found = throughput.cell(files + bare, "set", pipeline, BYTES, rounds)
            for server in files:
                server.command("BGREWRITEAOF")
                rewritten(server)
            (ours, ours_cpu), (theirs, theirs_cpu), (ours_bare, bare_cpu), (theirs_bare, _) = (
                found[server] for server in files + bare)
            yield report.row("SET, everysec, P=%d" % pipeline, ours, theirs, "requests/s", ours_bare / theirs_bare * 0.95,
                             "at least")
            yield report.row("SET, everysec, P=%d" % pipeline, ours_cpu, theirs_cpu, "CPU s per million")
            yield {"what": "SET, everysec / no AOF, P=%d" % pipeline, "ours": ours / ours_bare,
                   "redis": theirs / theirs_bare, "unit": "of no AOF", "aim": 0.95, "kind": "absolute least"}
            yield {"what": "CPU, everysec / no AOF, P=%d" % pipeline, "ours": ours_cpu / bare_cpu, "redis": None,
                   "unit": "of no AOF", "aim": None}


def always(rounds):
    disk = sync_seconds()
    with contextlib.ExitStack() as stack:
        both = [stack.enter_context(server) for server in servers.both(WITH + ["--appendfsync", "always"])]
        for server in both:
            throughput.run(server, "set", 1, BYTES, 100_000, 10)  # as in the other parts, the first requests do not count
        for clients in CLIENTS:
            rates = {server: [] for server in both}
            for _ in range(rounds):
                for server in both:
                    rates[server].append(throughput.run(server, "set", 1, BYTES, min(50_000, 1000 * clients + 2000), clients)[0])
            aim = None if clients != 50 else 1.5 if disk >= SLOW_SYNC_SECONDS else 1.0
            yield report.row("SET, always, %d clients (fsync takes %.2f ms)" % (clients, disk * 1000),
                             *(servers.median(rates[server]) for server in both), "requests/s", aim, "at least")


def rewriting(server, rate, **load):
    """Latencies while one rewrite follows the other."""

    def rewrite(ended):
        with servers.Line(server) as line:
            while not ended.is_set():
                line.ask("BGREWRITEAOF")
                while line.info("persistence", "aof_rewrite_in_progress") != "0":
                    if ended.wait(0.05):
                        break

    result = latency.measure(server, rate, rewrite, **load)
    rewritten(server)
    return result


def rewrites(rounds):
    with contextlib.ExitStack() as stack:
        both = [stack.enter_context(server) for server in servers.both(WITH)]
        for server in both:
            servers.fill(server, "--keys", str(latency.KEYS))
        rate = int(min(latency.measure(server, "max", warmup=5, seconds=5)["rate"] for server in both) / 2)
        results = {server: [] for server in both}
        for _ in range(rounds):
            for server in both:
                results[server].append(rewriting(server, rate))
        for name, field in latency.FIGURES:
            yield report.row("%s during an AOF rewrite, %d requests/s" % (name, rate),
                             *(servers.median([found[field] for found in results[server]]) / 1000 for server in both),
                             "ms", 1.0 if name == "p99.9" else None)


def emptied(server):
    server.command("FLUSHALL")
    server.command("BGREWRITEAOF")
    rewritten(server)


def loaded_in(server, rounds, keys):
    times = []
    for _ in range(rounds):
        began = time.monotonic()
        if server.command("DEBUG", "LOADAOF") != "OK" or int(server.command("DBSIZE")) != keys:
            raise SystemExit("%s does not load all of its file" % server.name)
        times.append(time.monotonic() - began)
    return servers.median(times)


def loads(rounds, keys):
    times = {}
    for start in (servers.vedette, servers.redis):
        with start(WITH) as server:
            servers.fill(server, "--keys", str(keys))
            times[server.name, "%d keys from increments" % keys] = loaded_in(server, rounds, keys)
            server.command("BGREWRITEAOF")
            rewritten(server)
            times[server.name, "%d keys from a base" % keys] = loaded_in(server, rounds, keys)
            emptied(server)
            throughput.run(server, "incr", 64, 3, 2 * keys, keys=1)
            times[server.name, "%d INCR" % (2 * keys)] = loaded_in(server, rounds, 1)
    for what in dict.fromkeys(what for _, what in times):
        yield report.row("load: " + what, times["vedette", what], times["redis", what], "s", 0.7)


def main():
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("--only", default=",".join(PARTS))
    options.add_argument("--rounds", type=int, default=5)
    options.add_argument("--keys", type=int, default=5_000_000)
    asked = options.parse_args()
    parts = {"throughput": lambda: everysec(asked.rounds), "always": lambda: always(asked.rounds),
             "rewrite": lambda: rewrites(asked.rounds), "load": lambda: loads(asked.rounds, asked.keys)}
    rows = []
    for name in asked.only.split(","):
        found = list(parts[name]())
        report.show(found)
        rows += found
    if asked.only == ",".join(PARTS):
        report.keep("aof", rows, "Values of %d bytes, medians of %d rounds." % (BYTES, asked.rounds))


if __name__ == "__main__":
    main()
