#!/usr/bin/env python3
"""What grows faster here than in redis-server: every command, asked at n and at ten times n.

Each row of every-command.txt is prepared and asked some times over; the least time counts: of the thread that runs the commands, so
that other processes matter little, and how long a PING waits that another client sends at the same moment. A row stands out
when its time grows more than twice as much as Redis's and is then more than twice as long and no trifle, or when the PING
waits long for no such reason in Redis. What Redis lacks, or takes seconds for, is held against proportional growth.

Usage: bench/proportion.py [--n 10000] [--only WORDS] [--rounds 5] [--all]
"""
import argparse
import signal
import sys
import time

import calls
import servers

FACTOR = 10
# Below this, time is that of reading a command and answering it.
TRIFLE_SECONDS = 0.0002
NOTED_SECONDS = 0.001
GROWTH_MAX = 2
SLOWER_MAX = 2
# What is proportional grows so much in either server, since more data is farther from the processor.
ALONE_GROWTH = 25
# A row that stands out is asked again, since it may have been the machine.
TRIES = 3
PING_RATIO_MAX = 10
PING_SECONDS_MAX = 0.01
ROUND_SECONDS_MAX = 3
SLOW_SECONDS = 0.4
# What does not even stand out beside this need not be compared.
CONSTANT = [(0, 0), (0, 0)]
SETTLE_SECONDS = 0.005
OPTIONS = ("--repl-diskless-sync-delay", "0", "--client-output-buffer-limit", "pubsub 0 0 0")


class Subject:
    """One of the two servers, and who asks it."""

    def __init__(self, server):
        self.server = server
        self.control = calls.Client(server)
        self.known = self.control.names("COMMAND LIST")
        self.reads = self.control.names("COMMAND LIST FILTERBY ACLCAT read")

    def clean(self, row):
        """Nothing is left of the row before, and no snapshot is being taken."""
        self.control.ask("FLUSHALL")
        text = " ".join(line.text for line in row)
        if "FUNCTION" in text:
            self.control.ask("FUNCTION FLUSH")
        if "ACL" in text:
            users = self.control.names("ACL USERS")
            others = " ".join(users - {"default"})
            if others:
                self.control.ask("ACL DELUSER " + others)
        while b"rdb_bgsave_in_progress:1" in self.control.ask("INFO persistence"):
            time.sleep(0.01)

    def measure(self, row, encoded, rounds):
        """The least seconds that the last line took, and the least that a PING waited beside it."""
        times, waits = [], []
        keeps = row[-1].command(self.known) in self.reads and not row[-1].signs
        clients = []
        pinger = calls.Client(self.server)
        ping = calls.encoded(["PING"])
        began = time.monotonic()
        while len(times) < rounds and (not times or time.monotonic() - began < ROUND_SECONDS_MAX):
            if not clients or not keeps:
                self.close(clients)
                self.clean(row)
                clients = [calls.Client(self.server)]
                payload = self.prepare(row[:-1], encoded, clients)
            data, _ = encoded(row[-1], payload)
            before = self.server.loop_seconds()
            clients[0].send(row[-1], data)
            sent = time.monotonic()
            pinger.socket.sendall(ping)
            pinger.socket.recv(100)
            waits.append(time.monotonic() - sent)
            clients[0].answer(row[-1])
            times.append((self.settled() if "waits" in row[-1].signs else self.server.loop_seconds()) - before)
        self.close(clients)
        pinger.close()
        return min(times), min(waits)

    def compared(self, row, names, sizes, rounds):
        """What it took at both sizes; nothing when it lacks one of the commands, or is so slow that the larger would take minutes."""
        if any(line.command(names) not in self.known for line in row):
            return None
        began = time.monotonic()
        self.measure(row, sizes[0], 1)
        if time.monotonic() - began > SLOW_SECONDS:
            return None
        return [self.measure(row, size, rounds) for size in sizes]

    def settled(self):
        """The loop's time when it has done what nobody is told the end of."""
        seconds = self.server.loop_seconds()
        while True:
            time.sleep(SETTLE_SECONDS)
            later = self.server.loop_seconds()
            if later - seconds < TRIFLE_SECONDS:
                return later
            seconds = later

    def prepare(self, lines, encoded, clients):
        payload = b""
        for line in lines:
            client = clients[0]
            if "beside" in line.signs:
                client = calls.Client(self.server)
                clients.append(client)
            data, count = encoded(line, payload)
            client.send(line, data)
            answer = client.answer(line, count)
            if "payload" in line.signs:
                payload = calls.text(answer)
            if "waits" in line.signs:
                while b"blocked_clients:0" in self.control.ask("INFO clients"):
                    time.sleep(0.001)
        return payload

    @staticmethod
    def close(clients):
        for client in clients:
            client.close()
        clients.clear()


class Encoding:
    """What a row's lines are at some size; made once for both servers."""

    def __init__(self, n, port):
        self.n = n
        self.port = port
        self.made = {}

    def __call__(self, line, payload):
        if "{payload}" in line.words:
            return line.commands(self.n, payload, self.port)
        if line not in self.made:
            self.made[line] = line.commands(self.n, b"", self.port)
        return self.made[line]


def growth(small, large):
    return max(large, TRIFLE_SECONDS) / max(small, TRIFLE_SECONDS)


def stands_out(ours, redis):
    """Whether a row's two pairs of (time, wait) say that something is out of proportion here."""
    grown = growth(redis[0][0], redis[1][0]) if redis else ALONE_GROWTH
    allowed = grown if grown < GROWTH_MAX else max(grown, FACTOR)
    noted = max(NOTED_SECONDS, SLOWER_MAX * redis[1][0] if redis else 0)
    if ours[1][0] > noted and growth(ours[0][0], ours[1][0]) > GROWTH_MAX * allowed:
        return True
    waits = redis[1][1] if redis else ours[1][0]
    return ours[1][1] > PING_SECONDS_MAX and ours[1][1] > PING_RATIO_MAX * max(waits, NOTED_SECONDS)


def figures(found):
    if not found:
        return "%9s %9s %7s %9s" % ("", "", "", "")
    (small, _), (large, wait) = found
    return "%9.2f %9.2f %7.1f %9.2f" % (small * 1e3, large * 1e3, growth(small, large), wait * 1e3)


def main():
    arguments = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    arguments.add_argument("--n", type=int, default=10_000)
    arguments.add_argument("--only", default="", help="rows or groups with one of these words, separated by commas")
    arguments.add_argument("--rounds", type=int, default=5)
    arguments.add_argument("--all", action="store_true", help="prints the other rows, too")
    chosen = arguments.parse_args()
    print("ms at n = %d and %d, growth, ms that a PING waits at the latter" % (chosen.n, chosen.n * FACTOR))
    print("%-12s %37s %37s" % ("", "Vedette", servers.PEER_NAME))
    count = 0
    with servers.vedette(OPTIONS) as vedette_server, servers.redis(OPTIONS) as redis_server:
        vedette, redis = Subject(vedette_server), Subject(redis_server)
        for group, row in calls.rows(vedette.known):
            text = "; ".join(line.text for line in row)
            if not any(word in group + " " + text for word in chosen.only.split(",")):
                continue
            sizes = [Encoding(n, redis_server.port) for n in (chosen.n, chosen.n * FACTOR)]
            for _ in range(TRIES):
                ours = [vedette.measure(row, size, chosen.rounds) for size in sizes]
                if not chosen.all and not stands_out(ours, CONSTANT):
                    out = False
                    break
                theirs = redis.compared(row, vedette.known, sizes, chosen.rounds)
                out = stands_out(ours, theirs)
                if not out:
                    break
            count += out
            if out or chosen.all:
                print("%-12s %s %s  %s%s" % (
                    group, figures(ours), figures(theirs), "! " if out and chosen.all else "", text.replace("\n", " ")[:150]),
                    flush=True)
    print("%d rows stand out" % count)
    return 1 if count else 0


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("ended"))  # The servers end, too.
    sys.exit(main())
