#!/usr/bin/env python3
"""Small machines that are filled: who is served meanwhile, what is refused, what is left afterwards. Redis beside it.

Machines of 256 MB, 512 MB and 2 GB, each filled by data, by clients that do not read their replies, by a full
synchronization and by a snapshot. A machine is simulated, so that neither root nor cgroups are needed: -XX:MaxRAM tells
the JVM its size, and a process whose own memory (RssAnon) exceeds it is ended at once, as the kernel would.

Usage: bench/limits.py [--machines 256,512,2048] [--cases data-short,one-client] [--write]; --write makes
target/bench/limits.md.
"""
import argparse
import datetime
import multiprocessing
import os
import socket
import subprocess
import threading
import time

import report
import servers

MB = 1 << 20
LOOK_SECONDS = 0.01
PROBE_SECONDS = 0.01
PROBE_PATIENCE_SECONDS = 2
CASE_SECONDS_MAX = 25
SETTLE_SECONDS = 3
SHORT_BYTES = 1000
LONG_BYTES = 100_000


class Machine:
    """A server on a machine of that size: ended when it takes more."""

    def __init__(self, name, megabytes, options=()):
        self.bytes = megabytes * MB
        os.environ["VEDETTE_JAVA_OPTS"] = "-XX:MaxRAM=%dm" % megabytes
        if name == "vedette":
            program = os.path.join(servers.HOME, "bin", "vedette-server")
        else:
            program, options = servers.PEER, (*servers.peer_options("--warm-up", "no"), *options)
        self.server = servers.Server(name, program, ("--warm-up", "no", *options) if name == "vedette" else options)
        self.name = name
        self.port = self.server.port
        self.peak = 0
        self.killed = False
        self.over = threading.Event()
        self.guard = threading.Thread(target=self.watch, daemon=True)
        self.guard.start()

    def watch(self):
        while not self.over.wait(LOOK_SECONDS):
            own = self.own_bytes()
            self.peak = max(self.peak, own)
            if own > self.bytes:
                self.killed = True
                self.server.process.kill()
                return

    def own_bytes(self):
        try:
            with open("/proc/%d/status" % self.server.process.pid) as status:
                for line in status:
                    if line.startswith("RssAnon"):
                        return int(line.split()[1]) * 1024
        except (OSError, ValueError):
            pass
        return 0

    def ended(self):
        """Why the process is no more, or nothing."""
        if self.killed:
            return "killed: out of memory"
        status = self.server.process.poll()
        return "" if status is None else "ended by itself, status %d" % status

    def __enter__(self):
        return self

    def __exit__(self, *failure):
        self.over.set()
        self.guard.join()
        self.server.__exit__()


def probe(port, stop, result):
    """Asks PING a hundred times a second, until told to stop; tells how many were answered and the longest wait."""
    answered = asked = 0
    longest = 0.0
    while not stop.is_set():
        asked += 1
        began = time.monotonic()
        try:
            with socket.create_connection(("127.0.0.1", port), timeout=PROBE_PATIENCE_SECONDS) as line:
                while not stop.is_set():
                    line.sendall(b"PING\r\n")
                    if not line.recv(100).startswith(b"+PONG"):
                        break
                    answered += 1
                    longest = max(longest, time.monotonic() - began)
                    time.sleep(PROBE_SECONDS)
                    asked += 1
                    began = time.monotonic()
        except OSError:
            longest = max(longest, time.monotonic() - began)
            time.sleep(PROBE_SECONDS)
    result.put((asked, answered, longest))


class Probe:
    """Another client, for as long as the block runs."""

    def __init__(self, machine):
        self.stop = multiprocessing.Event()
        self.result = multiprocessing.Queue()
        self.process = multiprocessing.Process(target=probe, args=(machine.port, self.stop, self.result))

    def __enter__(self):
        self.process.start()
        return self

    def __exit__(self, *failure):
        self.stop.set()
        asked, answered, longest = self.result.get(timeout=30)
        self.process.join()
        share = 100.0 * answered / max(1, asked)
        self.text = "%s, longest wait %d ms" % (
            "all" if answered >= asked - 1 else "%.0f %%" % min(share, 99), longest * 1000)


def encoded(*words):
    parts = [b"*%d\r\n" % len(words)]
    for word in words:
        word = word if isinstance(word, bytes) else str(word).encode()
        parts.append(b"$%d\r\n%s\r\n" % (len(word), word))
    return b"".join(parts)


def write(machine, value_bytes, total_bytes, seconds=CASE_SECONDS_MAX, keys=None):
    """Sets keys until so much was written, a write is refused, or the server is gone; answers (written, refusal)."""
    value = b"x" * value_bytes
    batch = max(1, 200_000 // value_bytes)
    written = 0
    deadline = time.monotonic() + seconds
    try:
        with socket.create_connection(("127.0.0.1", machine.port), timeout=10) as line:
            replies = line.makefile("rb")
            while written * value_bytes < total_bytes and time.monotonic() < deadline:
                line.sendall(b"".join(
                    encoded("SET", "key:%d" % ((written + i) % (keys or 1 << 60)), value) for i in range(batch)))
                for _ in range(batch):
                    reply = replies.readline()
                    if not reply.startswith(b"+"):
                        return written, reply.decode().strip()[1:60] or "connection closed"
                    written += 1
    except OSError as failure:
        return written, "connection lost (%s)" % type(failure).__name__
    return written, ""


def state(machine, key=None):
    """What is left: the process, its keys, and whether it can be written to."""
    time.sleep(SETTLE_SECONDS)
    if machine.ended():
        return machine.ended()
    try:
        keys = machine.server.command("DBSIZE")
        if key is not None:
            machine.server.command("DEL", key)
        written = machine.server.command("SET", "after", "1")
        return "serves %s keys, SET: %s" % (keys, written.split(" ")[0] or "no answer")
    except (OSError, subprocess.TimeoutExpired):
        return machine.ended() or "alive and silent"


def data(value_bytes):
    def case(machine):
        with Probe(machine) as meanwhile:
            written, refusal = write(machine, value_bytes, machine.bytes * 5 // 4)
        refused = "SET after %d MB: %s" % (written * value_bytes // MB, refusal) if refusal else "nothing"
        return meanwhile.text, refused, state(machine)
    return case


def greedy(clients):
    """Each asks for two gigabytes and reads nothing."""
    def case(machine):
        write(machine, LONG_BYTES, LONG_BYTES)
        lines = []
        closed = 0
        with Probe(machine) as meanwhile:
            for _ in range(clients):
                try:
                    line = socket.create_connection(("127.0.0.1", machine.port), timeout=2)
                    line.setblocking(False)
                    line.send(encoded("GET", "key:0") * 20_000)
                    lines.append(line)
                except OSError:
                    closed += 1
            time.sleep(5)
        for line in lines:
            try:
                line.send(b"PING\r\n")
            except BlockingIOError:
                pass
            except OSError:
                closed += 1
        alive = not machine.ended()
        for line in lines:
            line.close()
        refused = "%d of %d were closed" % (closed, clients) if alive and closed else "nothing"
        return meanwhile.text, refused, state(machine)
    return case


def overwritten(machine, over, seconds):
    """Overwrites short values until the event."""
    while not over.is_set() and not machine.ended():
        write(machine, SHORT_BYTES, 20 * MB, seconds, keys=machine.bytes // 4 // SHORT_BYTES)


def snapshot(machine):
    """A quarter of the machine is data, overwritten while it is saved."""
    _, refusal = write(machine, SHORT_BYTES, machine.bytes // 4)
    over = threading.Event()
    writer = threading.Thread(target=overwritten, args=(machine, over, 5))
    outcome = "no answer"
    with Probe(machine) as meanwhile:
        writer.start()
        try:
            machine.server.command("BGSAVE")
            deadline = time.monotonic() + CASE_SECONDS_MAX
            while "rdb_bgsave_in_progress:1" in machine.server.command("INFO", "persistence"):
                if time.monotonic() > deadline:
                    break
                time.sleep(0.1)
            outcome = "saved" if "rdb_last_bgsave_status:ok" in machine.server.command("INFO", "persistence") else "not saved"
        except (OSError, subprocess.TimeoutExpired):
            pass
        over.set()
        writer.join()
    return meanwhile.text, refusal or "nothing", outcome + "; " + state(machine)


def synchronization(machine):
    """A quarter of the machine is data; a replica on a machine of the same size asks for it while it is overwritten."""
    _, refusal = write(machine, SHORT_BYTES, machine.bytes // 4)
    over = threading.Event()
    writer = threading.Thread(target=overwritten, args=(machine, over, 5))
    outcome = "replica not in sync"
    with Machine(machine.name, machine.bytes // MB, ("--repl-diskless-sync-delay", "0")) as replica:
        with Probe(machine) as meanwhile:
            writer.start()
            try:
                replica.server.command("REPLICAOF", "127.0.0.1", str(machine.port))
                deadline = time.monotonic() + CASE_SECONDS_MAX
                while time.monotonic() < deadline and not replica.ended():
                    if "master_link_status:up" in replica.server.command("INFO", "replication"):
                        outcome = "replica in sync"
                        break
                    time.sleep(0.1)
            except (OSError, subprocess.TimeoutExpired):
                pass
            over.set()
            writer.join()
        outcome = "replica " + replica.ended() if replica.ended() else outcome
    return meanwhile.text, refusal or "nothing", outcome + "; " + state(machine)


CASES = {
    "data-short": ("data, values of 1 KB", data(SHORT_BYTES)),
    "data-long": ("data, values of 100 KB", data(LONG_BYTES)),
    "one-client": ("one client that does not read 2 GB of replies", greedy(1)),
    "hundred-clients": ("a hundred such clients", greedy(100)),
    "synchronization": ("a full sync at 25 % full, under overwrites", synchronization),
    "snapshot": ("a snapshot at 25 % full, under overwrites", snapshot),
}

HEAD = """# Memory limits

Generated by `bench/run limits`, commit %s, %s. Peer: %s.

Each machine is simulated: `-XX:MaxRAM` sets its size for the JVM, and a process that
exceeds that size is killed, as the OOM killer would do. A separate client sends 100 PINGs per second. The memory of the peer's forked
child is not counted.

| machine | filled by | server | PINGs answered | rejected | afterwards | peak memory |
|---:|---|---|---|---|---|---:|
"""


def main():
    arguments = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    arguments.add_argument("--machines", default="256,512,2048", help="their sizes in MB")
    arguments.add_argument("--cases", default=",".join(CASES))
    arguments.add_argument("--write", action="store_true", help="writes target/bench/limits.md")
    chosen = arguments.parse_args()
    rows = []
    for megabytes in map(int, chosen.machines.split(",")):
        for case in chosen.cases.split(","):
            title, fill = CASES[case]
            for name in ("vedette", servers.PEER_NAME):
                with Machine(name, megabytes) as machine:
                    served, refused, afterwards = fill(machine)
                    peak = machine.peak
                rows.append("| %d MB | %s | %s | %s | %s | %s | %d MB |" % (
                    megabytes, title, name, served, refused, afterwards, peak // MB))
                print(rows[-1], flush=True)
    if chosen.write:
        os.makedirs(report.FOUND, exist_ok=True)
        head = HEAD % (report.commit(), datetime.date.today(), servers.PEER_NAME)
        with open(os.path.join(report.FOUND, "limits.md"), "w") as page:
            page.write(head + "\n".join(rows) + "\n")


if __name__ == "__main__":
    main()
