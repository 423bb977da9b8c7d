#!/usr/bin/env python3
"""Causes what the rules of alerts.yml are about, and looks whether each finds it.

Starts a demo (one master, two replicas, three sentinels, the console) in a folder of its own and a Prometheus that scrapes it
each second, evaluates every rule's expression while all is well, when none may find anything, and again in each state. "for"
is left out: alerts-test.yml tests that.

Needed: prometheus (Debian: apt-get install prometheus; its service need not run), redis-cli, ports 17000 to 17007 free.
Usage: try-alerts.py [--keep]
"""
import argparse
import json
import os
import shutil
import signal
import subprocess
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, "..", "..", "system-tests"))
from fixture.deployment import Deployment
from fixture.network import interrupt_on_signals

BIN = os.path.join(HERE, "..", "..", "bin")
MASTER, REPLICA, OTHER_REPLICA = 17000, 17001, 17002
SENTINELS = (17003, 17004, 17005)
CONSOLE, PROMETHEUS = 17006, 17007
LIMIT_S = 90


def redis(port, *words):
    """The answer of redis-cli, as text."""
    done = subprocess.run(["redis-cli", "-p", str(port), *map(str, words)], capture_output=True, text=True, timeout=30)
    return done.stdout.strip()


def info(port, field):
    for line in redis(port, "INFO", "everything").splitlines():
        if line.startswith(field + ":"):
            return line.partition(":")[2].strip()
    return ""


def until(what, question):
    """Asks until the answer is true."""
    end = time.monotonic() + LIMIT_S
    while time.monotonic() < end:
        answer = question()
        if answer:
            return answer
        time.sleep(0.2)
    raise SystemExit(f"Waited {LIMIT_S} s in vain: {what}")


class Monitored(Deployment):
    """The family and its Prometheus."""

    def __init__(self, keep):
        super().__init__(keep=keep)
        self.folder = str(self.root)
        self.pids = {}

    def run(self, name, *command):
        self.add(name, name + "-process").start(*command)

    def start(self):
        self.run("demo", os.path.join(BIN, "vedette"), "demo", "--dir", os.path.join(self.folder, "demo"), "--port",
                 str(MASTER), "--sentinel-port", str(SENTINELS[0]), "--console-port", str(CONSOLE), "--down-after", "8000")
        config = os.path.join(self.folder, "prometheus.yml")
        with open(config, "w") as file:
            file.write(f"""
global: {{ scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }}
scrape_configs:
  - job_name: vedette
    honor_labels: true
    static_configs: [{{ targets: ["127.0.0.1:{CONSOLE}"] }}]
rule_files: ["{HERE}/alerts.yml"]
""")
        self.run("prometheus", "prometheus", "--config.file", config, "--storage.tsdb.path",
                 os.path.join(self.folder, "prometheus"), "--web.listen-address", f"127.0.0.1:{PROMETHEUS}")
        until("all nodes are up", lambda: len(self.query("redis_up == 1")) == 6)

    def api(self, path, **parameters):
        url = f"http://127.0.0.1:{PROMETHEUS}/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
        try:
            with urllib.request.urlopen(url, timeout=10) as answer:
                return json.load(answer)["data"]
        except (urllib.error.URLError, ConnectionError):
            return {}

    def query(self, expression):
        return self.api("query", query=expression).get("result", [])

    def rules(self):
        return {rule["name"]: rule["query"] for group in self.api("rules")["groups"] for rule in group["rules"]
                if rule["type"] == "alerting"}

    def signal(self, port, number):
        """To a node of this family, by the process id that it told while it ran."""
        if port not in self.pids or number == signal.SIGKILL:
            self.pids[port] = int(info(port, "process_id"))
        os.kill(self.pids[port], number)

    def restart(self, port):
        kind = "sentinel" if port in SENTINELS else "server"
        file = "sentinel.conf" if port in SENTINELS else "redis.conf"
        home = os.path.join(self.folder, "demo")
        self.run(f"{kind}-{port}", os.path.join(BIN, f"vedette-{kind}"), os.path.join(home, f"{kind}-{port}", file),
                 "--cluster-config", os.path.join(home, "cluster.xml"))
        until(f"{port} is back", lambda: redis(port, "PING") == "PONG")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--keep", action="store_true", help="leave the folder with all logs")
    keep = parser.parse_args().keep
    for program in ("prometheus", "redis-cli"):
        if not shutil.which(program):
            raise SystemExit(f"{program} is not installed")
    interrupt_on_signals()
    with Monitored(keep) as family:
        try_all(family)


def try_all(family):
    rules = family.rules()
    # These two need a changed scrape configuration or minutes of load. alerts-test.yml covers them.
    untried = set(rules) - {"NoMetrics", "LongGcPauses"}
    count = len(untried)

    def quiet():
        return not any(family.query(expression) for expression in rules.values())

    def finds(alert, state):
        found = until(f"{alert} finds: {state}", lambda: family.query(rules[alert]))
        untried.discard(alert)
        print(f"{alert:21} {state}: {json.dumps(found[0]['metric'])}", flush=True)

    until("no rule finds anything while all is well", quiet)

    redis(MASTER, "CONFIG", "SET", "maxmemory", int(int(info(MASTER, "used_memory")) * 1.05))
    finds("MemoryNearLimit", "maxmemory is little more than what is used")
    redis(MASTER, "CONFIG", "SET", "maxmemory", 0)

    dump = os.path.join(redis(MASTER, "CONFIG", "GET", "dir").splitlines()[1],
                        redis(MASTER, "CONFIG", "GET", "dbfilename").splitlines()[1])
    if os.path.exists(dump):
        os.remove(dump)
    os.makedirs(os.path.join(dump, "in the way"))
    # Else it refuses writes and PING, and the sentinels choose another master.
    redis(MASTER, "CONFIG", "SET", "stop-writes-on-bgsave-error", "no")
    redis(MASTER, "BGSAVE")
    finds("SaveFailed", "a folder is where the dump should be")
    shutil.rmtree(dump)
    redis(MASTER, "BGSAVE")
    until("no rule finds anything after that", quiet)

    family.signal(REPLICA, signal.SIGSTOP)
    redis(MASTER, "EVAL", "for i = 1, 20 do redis.call('SET', 'big:' .. i, string.rep('x', 1048576)) end", 0)
    finds("ReplicaLags", "a replica stands still while 20 MiB are written")
    family.signal(REPLICA, signal.SIGCONT)
    until("it catches up", lambda: info(REPLICA, "master_repl_offset") == info(MASTER, "master_repl_offset"))

    redis(REPLICA, "REPLICAOF", "NO", "ONE")
    redis(REPLICA, "SET", "mine", "alone")
    redis(REPLICA, "REPLICAOF", "127.0.0.1", MASTER)
    finds("WritesLost", "a replica that was made a master by hand had a write of its own")

    redis(OTHER_REPLICA, "CONFIG", "SET", "replica-read-only", "no")
    redis(OTHER_REPLICA, "SET", "conflict", "text")
    redis(MASTER, "INCR", "conflict")
    finds("ReplicaApplyFailed", "a writable replica has a key that conflicts with the master's command")

    family.signal(OTHER_REPLICA, signal.SIGKILL)
    finds("NodeDown", "a replica is killed")
    finds("BusMembersMissing", "it is no longer heard")
    family.restart(OTHER_REPLICA)

    for sentinel in SENTINELS[1:]:
        family.signal(sentinel, signal.SIGKILL)
    finds("QuorumLost", "two of three sentinels are killed")
    family.signal(MASTER, signal.SIGKILL)
    finds("NoMaster", "then the master is killed")
    finds("WritesUnavailable", "no failover is possible")
    finds("ReplicaWithoutMaster", "its replicas have nobody to follow")
    for sentinel in SENTINELS[1:]:
        family.restart(sentinel)
    finds("FailedOver", "the sentinels are back and choose another master")

    family.nodes["demo-process"].process.terminate()
    finds("ScrapeFailed", "the demo is stopped, including its console")

    if untried:
        raise SystemExit("Not tried: " + ", ".join(sorted(untried)))
    print(f"All {count} rules find what they are for.")


if __name__ == "__main__":
    sys.exit(main())
