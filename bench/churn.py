#!/usr/bin/env python3
"""Resident memory of a master and its replica after mixed writes, beside a redis-server that has loaded their dump.

The keys are strings, hashes, lists, sets, sorted sets and streams in equal numbers. Every tenth key gets five times the
writes and may grow larger; every third has long values. Elements are added, overwritten, trimmed and removed; keys are
deleted and expire. The default is an hour at 5,000 writes a second, sent as fast as they are taken; --minutes 60 spreads
them over the hour. At the end all three servers must have the same DEBUG DIGEST.
"""
import argparse
import concurrent.futures
import math
import random
import time

import memory
import report
import servers

BATCH = 50_000
# Writes that are spread come so often that the servers never rest.
SPREAD_BATCH_SECONDS = 0.5


def writes(draw, keys, count):
    """So many commands; inline ones, which take Python the least time to make."""
    letters = bytes(97 + int(26 * draw()) for _ in range(16_384))
    each = max(1, keys // 6)
    for _ in range(count):
        kind = int(6 * draw())
        number = int(each * draw())
        if draw() < 0.3:
            number -= number % 10
        key = b"%c:%d" % (b"vhlszx"[kind], number)
        bound = 60 if number % 10 else 300
        member = int(bound * draw())
        longest = (50 if number % 3 else 200) * (1 if kind else 30)
        at = int(8000 * draw())
        value = letters[at:at + 4 + int(longest * draw())]
        choice = draw()
        if choice < 0.002:
            yield b"DEL %b\r\n" % key
        elif choice < 0.004:
            yield b"EXPIRE %b %d\r\n" % (key, 2 if member % 2 else 100_000)
        elif kind == 0:
            yield b"SET %b %b\r\n" % (key, value) if choice > 0.2 else b"APPEND %b %b\r\n" % (key, value[:20])
        elif kind == 1:
            yield b"HSET %b f%d %b\r\n" % (key, member, value) if choice > 0.2 else b"HDEL %b f%d\r\n" % (key, member)
        elif kind == 2 and choice > 0.2:
            yield b"LPUSH %b %b\r\n" % (key, value)
        elif kind == 2:
            yield b"RPOP %b\r\n" % key if choice > 0.1 else b"LTRIM %b 0 %d\r\n" % (key, bound)
        elif kind == 3:
            yield b"%b %b %b%d\r\n" % (b"SADD" if choice > 0.2 else b"SREM", key, b"member:" if number % 3 else b"", member)
        elif kind == 4:
            yield b"ZADD %b %d member:%d\r\n" % (key, at, member) if choice > 0.2 else b"ZREM %b member:%d\r\n" % (key, member)
        else:
            yield b"XADD %b MAXLEN ~ %d * field %b\r\n" % (key, bound, value)


def one_round(options, seed):
    """Bytes by row: ours and Redis's."""
    draw = random.Random(seed).random
    flags = ("--warm-up", options.warm_up, "--repl-diskless-sync-delay", "0")
    with servers.starting_vedette(flags) as master, servers.vedette(flags) as replica:
        with servers.Line(replica) as line:
            servers.replicate(replica, master.warmed_up().port, line)
        batch = math.ceil(options.writes * SPREAD_BATCH_SECONDS / (options.minutes * 60)) if options.minutes else BATCH
        began = time.monotonic()
        for done in range(0, options.writes, batch):
            time.sleep(max(0, began + options.minutes * 60 * done / options.writes - time.monotonic()))
            servers.feed(master.port, writes(draw, options.keys, min(batch, options.writes - done)))
        servers.caught_up(master, [replica])
        busy = master.resident_bytes(), replica.resident_bytes()
        rest = memory.settled(master, replica)
        if master.command("SAVE") != "OK":
            raise SystemExit("the master could not save")
        with servers.redis(("--dir", master.directory)) as redis:
            theirs = redis.resident_bytes()
            used = [used_bytes(server) for server in (master, redis)]
            with concurrent.futures.ThreadPoolExecutor() as threads:
                digests = set(threads.map(lambda server: server.command("DEBUG", "DIGEST"), (master, replica, redis)))
            if len(digests) != 1:
                raise SystemExit("master, replica and Redis have different data (seed %d)" % seed)
    return {"master, at rest": (rest[0], theirs), "replica, at rest": (rest[1], theirs),
            "master, at the last write": (busy[0], theirs), "replica, at the last write": (busy[1], theirs),
            "used_memory of the master": used}


def used_bytes(server):
    with servers.Line(server) as line:
        return int(line.info("memory", "used_memory"))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("keys", nargs="?", type=int, default=300_000, help="default 300000")
    parser.add_argument("writes", nargs="?", type=int, default=18_000_000, help="default 18000000")
    parser.add_argument("--rounds", type=int, default=5, help="default 5")
    parser.add_argument("--minutes", type=float, default=0, help="spread the writes of a round over so long")
    parser.add_argument("--warm-up", choices=("yes", "no"), default="yes", help="no: quicker, and nothing is kept")
    options = parser.parse_args()
    found = [one_round(options, seed) for seed in range(options.rounds)]
    rows = [report.row(what, *memory.medians([one[what] for one in found]), "MB", None if "used_memory" in what else 1.0)
            for what in found[0]]
    report.show(rows)
    if options.warm_up == "yes":
        pace = "over %g minutes" % options.minutes if options.minutes else "at full speed"
        report.keep("churn", rows, "{:,} writes {} to {:,} keys of six types; resident memory beside a redis-server that has"
                    " loaded the dump. Medians of {} rounds.".format(options.writes, pace, options.keys, options.rounds))


if __name__ == "__main__":
    main()
