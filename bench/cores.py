#!/usr/bin/env python3
"""What I/O threads bring: CPU time for each request of the thread that runs commands and of all others, from the kernel's
accounts, and the throughput that follows for 4, 8 and 16 cores. Beside it the same server with io-threads 1, and the peer
(PEER=path, or redis-server); from four cores on also the peer with its own I/O threads.

Usage: bench/cores.py [--short] [--threads N] [--only TEXT] [--write]
"""
import argparse
import collections
import contextlib
import datetime
import os
import random
import resource
import selectors
import socket
import subprocess
import time

import report
import servers

PAGE = os.path.join(report.FOUND, "cores.md")
CORES = len(os.sched_getaffinity(0))
PLANNED_CORES = (4, 8, 16)
KEYS = 1_000_000
BACKLOG = 400
SUBSCRIBERS = 1000
MESSAGE = b"x" * 100
LARGE_BYTES = 1 << 20
PUBLISH = "PUBLISH 100 B to 1,000"

Figures = collections.namedtuple("Figures", "rate owner others")

METHOD = """\
The *owner* is the thread that runs commands; *others* are all remaining threads, including the GC and the JIT. CPU time per
request comes from `/proc/PID/task/TID/schedstat` and includes the kernel's TCP stack. Figures are medians of alternating rounds
over 1,000,000 keys. The load generator shares the machine and limits the rate on few cores. A peer's I/O threads busy-wait, so
only its rate is meaningful when they are on.

A lightly loaded owner sleeps between small batches and spends most of its CPU time waking up. A saturated owner always finds
requests waiting. The *backlog* rows simulate saturation: each client sends one request while `DEBUG SLEEP` blocks the owner.
These rows have no meaningful rate."""

RECKONING = """\
These rates are calculated, not measured: `min(1 / owner, loops / others)`, with the default of 2, 5 and 9 I/O loops. The
single-thread rate is `1 / (owner + others)` at `io-threads 1`. The calculation assumes one core per thread, remote clients and the
batch sizes measured here. Batches grow with the load, so expect unpipelined rates between the 50-client and backlog rows."""


def default_threads(cores):
    """As the server's IoPolicy chooses from four cores on."""
    return min(cores * 3 // 4, 10)


def thread_seconds(server):
    found = {}
    for task in os.listdir("/proc/%d/task" % server.process.pid):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # it has just ended
            with open("/proc/%d/task/%s/schedstat" % (server.process.pid, task)) as times:
                found[task] = int(times.read().split()[0]) / 1e9
    return found


def measured(server, count, work):
    """Requests a second, and microseconds of CPU for each, of work that makes so many requests."""
    threads, owner, began = thread_seconds(server), server.loop_seconds(), time.monotonic()
    work()
    seconds, owner = time.monotonic() - began, server.loop_seconds() - owner
    everyone = sum(now - threads.get(task, 0) for task, now in thread_seconds(server).items())
    return Figures(count / seconds, owner / count * 1e6, max(0, everyone - owner) / count * 1e6)


def requests(count, clients, pipeline, command):
    """A case for redis-benchmark, which fails at an error reply."""
    def run(server, scale):
        total = int(count * scale)
        line = ["redis-benchmark", "-p", str(server.port), "-n", str(total), "-c", str(clients), "-P", str(pipeline),
                "-r", str(KEYS), "-q", *(["--threads", str(CORES // 3)] if CORES >= 6 else []), *command.split()]
        return measured(server, total, lambda: subprocess.run(line, capture_output=True, check=True, timeout=600))
    return run


def backlog(name, values, reply):
    """A case in which every client's single request waits when the owner looks, as at its limit. DEBUG SLEEP uses no CPU."""
    def request():
        words = [name, b"key:%012d" % random.randrange(KEYS), *values]
        return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)

    def run(server, scale):
        with contextlib.ExitStack() as stack:
            sleeper, *clients = [stack.enter_context(servers.Line(server)).socket for _ in range(1 + BACKLOG)]

            def waves(count):
                for _ in range(count):
                    wave = [request() for _ in clients]
                    sleeper.sendall(b"DEBUG SLEEP 0.01\r\n")
                    for client, encoded in zip(clients, wave):
                        client.sendall(encoded)
                    if sleeper.recv(64) != b"+OK\r\n" or not all(client.recv(64).startswith(reply) for client in clients):
                        raise SystemExit("%s: a wrong reply to %r" % (server.name, name))

            waves(5)
            count = int(40 * scale)
            return measured(server, count * BACKLOG, lambda: waves(count))._replace(rate=0)
    return run


def fan_out(server, scale):
    """Each message is published when every subscriber has the one before."""
    count = int(60 * scale)
    with contextlib.ExitStack() as stack:
        ready = stack.enter_context(selectors.DefaultSelector())
        publisher = stack.enter_context(servers.Line(server))
        for _ in range(SUBSCRIBERS):
            subscriber = stack.enter_context(socket.create_connection(("127.0.0.1", server.port)))
            subscriber.sendall(b"SUBSCRIBE news\r\n")
            ready.register(subscriber, selectors.EVENT_READ)
        hear(ready, b"*3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n")

        def publish(messages):
            for _ in range(messages):
                publisher.ask("PUBLISH news " + MESSAGE.decode())
                hear(ready, b"*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$%d\r\n%s\r\n" % (len(MESSAGE), MESSAGE))

        publish(10)
        return measured(server, count, lambda: publish(count))


def hear(ready, expected):
    heard = 0
    while heard < SUBSCRIBERS:
        events = ready.select(60)
        if not events or any(key.fileobj.recv(len(expected), socket.MSG_WAITALL) != expected for key, _ in events):
            raise SystemExit("A subscriber did not get %r" % expected)
        heard += len(events)


CASES = {
    "GET, 50 clients": requests(50_000, 50, 1, "GET key:__rand_int__"),
    "SET, 50 clients": requests(50_000, 50, 1, "SET key:__rand_int__ abc"),
    "GET, backlog of 400 clients": backlog(b"GET", [], b"$"),
    "SET, backlog of 400 clients": backlog(b"SET", [b"abc"], b"+OK"),
    "SET in pipelines of 16": requests(300_000, 50, 16, "SET key:__rand_int__ abc"),
    "1 MB replies": requests(500, 16, 1, "GET large"),
    PUBLISH: fan_out,
}


def start(stack, threads):
    """The servers by their names in the tables: ours with I/O threads, ours without, the peer."""
    ours = os.path.join(servers.HOME, "bin", "vedette-server")
    peer, cold = servers.PEER_NAME, servers.peer_options("--warm-up", "no")
    threaded = ["--io-threads", str(threads)]
    plans = [("Vedette, io-threads %d" % threads, ours, threaded + ["--events-per-io-thread", "0", "--warm-up", "no"]),
             ("Vedette, io-threads 1", ours, ["--io-threads", "1", "--warm-up", "no"]),
             (peer, servers.PEER, cold)]
    if CORES >= 4:
        plans.append(("%s, io-threads %d" % (peer, threads), servers.PEER, cold + threaded + ["--io-threads-do-reads", "yes"]))
    everyone = [stack.enter_context(servers.Server(*plan)) for plan in plans]
    for server in everyone:
        requests(2 * KEYS, 50, 64, "SET key:__rand_int__ abc")(server, 1)
        server.command("SETRANGE", "large", str(LARGE_BYTES - 1), "x")
    return everyone


def table(head, rows):
    return "\n".join("| %s |" % " | ".join(map(report.number, row)) for row in [head, ["---"] * len(head), *rows])


def allowed(figures, cores):
    return 1e6 / max(figures.owner, figures.others / (default_threads(cores) - 1))


def page(names, results, short):
    return "\n\n".join([
        "# Multiple cores",
        "Generated by `bench/run cores%s`, commit %s, %s, on %s. Peer: %s." % (
            " --short" if short else "", report.commit(), datetime.date.today(), report.machine(),
            report.first_line(servers.PEER, "--version").split(" sha=")[0]),
        "## Measured", METHOD,
        table(["request", "server", "requests/s", "owner, µs", "others, µs"],
              [[case, name, figures.rate or None, *figures[1:]] for case, found in results.items() for name, figures in zip(names, found)]),
        "## Projected requests per second", RECKONING,
        table(["request", "one thread", *("%d cores" % cores for cores in PLANNED_CORES)],
              [[case, *(float("%.2g" % rate) for rate in
                        [1e6 / (single.owner + single.others), *(allowed(threaded, cores) for cores in PLANNED_CORES)])]
               for case, (threaded, single, *_) in results.items()])]) + "\n"


def main():
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("--short", action="store_true", help="about two minutes instead of ten")
    options.add_argument("--threads", type=int, default=max(2, default_threads(CORES)), help="io-threads")
    options.add_argument("--only", default="", help="the cases whose names hold this text; writes no page")
    options.add_argument("--write", action="store_true", help="writes target/bench/cores.md")
    asked = options.parse_args()
    cases = {name: case for name, case in CASES.items() if asked.only in name}
    if not cases or asked.threads < 2:
        options.error("--threads must be 2 or more, and --only a part of one of: " + "; ".join(CASES))
    rounds, scale = (3, 1) if asked.short else (5, 4)
    scale *= max(1, min(CORES, 16) // 4)
    descriptors = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (descriptors, descriptors))
    results = {}
    with contextlib.ExitStack() as stack:
        everyone = start(stack, asked.threads)
        for case in cases.values():  # until the JVM has compiled all of them
            for server in everyone if servers.peer_options("--warm-up") else everyone[:2]:
                case(server, 1.5 * scale)
        for name, case in cases.items():
            print(name, flush=True)
            found = [[case(server, scale) for server in everyone] for _ in range(rounds)]
            results[name] = [Figures(*map(servers.median, zip(*of_server))) for of_server in zip(*found)]
        if "io_threaded_writes_processed:0" in everyone[0].command("INFO", "stats"):
            raise SystemExit("The I/O threads were not used.")
    text = page([server.name for server in everyone], results, asked.short)
    print("\n" + text)
    if asked.write and not asked.only:
        os.makedirs(report.FOUND, exist_ok=True)
        with open(PAGE, "w", encoding="utf-8") as file:
            file.write(text)


if __name__ == "__main__":
    main()
