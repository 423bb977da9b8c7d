#!/usr/bin/env python3
"""What a tab of the console costs with ten families of five servers: CPU time of all of Chromium's processes, in percent of a core.

The browser has no GPU, so drawing counts too. The servers are redis-servers, since fifty of those fit on a small machine.
"""
import argparse
import contextlib
import json
import os
import random
import subprocess
import tempfile
import time
import urllib.request

import servers

REPLICAS, SENTINELS = 4, 3
SETTLE_SECONDS = 6


def ask(url, body=None, method=None):
    request = urllib.request.Request(url, body and json.dumps(body).encode(), method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as answer:
        return json.load(answer)


def until(what, claim):
    for _ in range(180):
        with contextlib.suppress(OSError):
            if claim():
                return
        time.sleep(0.5)
    raise SystemExit("waited in vain until " + what)


def start(stack, *command):
    process = stack.enter_context(subprocess.Popen(command, stdout=subprocess.DEVNULL))
    stack.callback(process.terminate)
    return process


def cpu_seconds(root):
    """Of a process and all its descendants, living or not."""
    stats = {}
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError), open(f"/proc/{pid}/stat") as stat:
            stats[int(pid)] = stat.read().rsplit(")", 1)[1].split()

    def ticks(pid):
        return sum(map(int, stats[pid][11:15])) + sum(ticks(child) for child in stats if int(stats[child][1]) == pid)

    return ticks(root) / servers.TICKS_PER_SECOND


def fleet(stack, folder, families):
    """Answers the masters, all servers, and the port of a sentinel."""
    masters = [stack.enter_context(servers.redis(["--repl-diskless-sync-delay", "0"])) for _ in range(families)]
    replicas = [stack.enter_context(servers.redis(["--replicaof", "127.0.0.1", str(master.port)])) for master in masters * REPLICAS]
    for _ in range(SENTINELS):
        port = servers.free_port()
        with open(f"{folder}/{port}.conf", "w") as config:
            config.write(f"port {port}\nbind 127.0.0.1\n")
            config.writelines(f"sentinel monitor family{i} 127.0.0.1 {master.port} 2\n" for i, master in enumerate(masters))
        start(stack, "redis-server", config.name, "--sentinel")
    return masters, masters + replicas, port


def write_history(folder, nodes):
    """A full day of noise, which is the dearest thing to draw."""
    os.mkdir(f"{folder}/console-history")
    now = int(time.time())
    for minutes, step in (10, 2), (60, 10), (1440, 120):
        with open(f"{folder}/console-history/figures-{minutes}m-0.jsonl", "w") as file:
            for at in range(now - minutes * 60, now, step):
                figures = {f"127.0.0.1:{node.port}": [random.randrange(800, 1000) for _ in range(6)] for node in nodes}
                print(json.dumps({"at": at * 1000, "nodes": figures}), file=file)


def browser(stack):
    """Answers the driver's process and the URL of its session."""
    port = servers.free_port()
    driver = start(stack, "chromedriver", f"--port={port}")
    url = f"http://127.0.0.1:{port}"
    until("the driver answers", lambda: ask(url + "/status"))
    flags = ["--headless=new", "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--disable-component-update",
             "--window-size=1400,1000"]
    made = ask(url + "/session", {"capabilities": {"alwaysMatch": {"goog:chromeOptions": {"args": flags}}}})
    session = f"{url}/session/{made['value']['sessionId']}"
    stack.callback(ask, session, method="DELETE")
    return driver, session


def write_for(seconds, lines):
    """Keeps every figure on the page changing."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        random.choice(lines).ask(f"SET {random.random()} x")
        time.sleep(0.02)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=30, help="for each view")
    parser.add_argument("--families", type=int, default=10)
    parser.add_argument("views", nargs="*", default=["blank", "history", "overview", "charts", "charts/day", "info"])
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        driver, session = browser(stack)
        masters, nodes, sentinel = fleet(stack, folder, options.families)
        write_history(folder, nodes)
        port = servers.free_port()
        url = f"http://127.0.0.1:{port}/"
        console = start(stack, f"{servers.HOME}/bin/vedette-console", f"--port={port}", f"--dir={folder}", f"--sentinel=127.0.0.1:{sentinel}")
        until("all nodes report", lambda: sum(node["seen"] > 0 for node in ask(url + "api/state")["nodes"]) == len(nodes) + SENTINELS)
        lines = [stack.enter_context(servers.Line(master)) for master in masters]
        print("| view | browser | console |\n|---|---|---|")
        for view in options.views:
            ask(session + "/url", {"url": "about:blank" if view == "blank" else f"{url}#{view}"})
            write_for(SETTLE_SECONDS, lines)
            before = {process.pid: cpu_seconds(process.pid) for process in (driver, console)}
            write_for(options.seconds, lines)
            shares = [f"{100 * (cpu_seconds(pid) - used) / options.seconds:.1f} %" for pid, used in before.items()]
            print("|", " | ".join([view, *shares]), "|", flush=True)


if __name__ == "__main__":
    main()
