"""Prints and stores the results of the detailed benchmarks. "redis" stands for the peer.

Each benchmark leaves target/bench/NAME-PEER.json: {"name": ..., "rows": [{"what", "ours", "redis", "unit", "ratio", "aim",
"kind"}]}. A ratio is ours / Redis. The aim is the most that the ratio may be, or the least when "kind" is "at least"; when
"kind" is "absolute" the aim is the most that our own figure may be, when it is "absolute least" the least.
"""
import datetime
import json
import os
import platform
import re
import subprocess
import sys

import servers

FOUND = os.path.join(servers.HOME, "target", "bench")


def row(what, ours, redis, unit, aim=None, kind="at most"):
    """One line of a benchmark's result; the ratio is worked out here."""
    return {"what": what, "ours": ours, "redis": redis, "unit": unit, "ratio": ours / redis if redis else None,
            "aim": aim, "kind": kind}


def results_path(name):
    return os.path.join(FOUND, "-".join([name, *re.findall(r"[\w.]+", servers.PEER_NAME.lower())]) + ".json")


def keep(name, rows, note=""):
    """Stores a benchmark's results, with the commit, the peer and the machine."""
    os.makedirs(FOUND, exist_ok=True)
    with open(results_path(name), "w") as file:
        json.dump({"name": name, "note": note, "when": datetime.date.today().isoformat(), "commit": commit(),
                   "clean": not commit().endswith("-dirty"), "peer": first_line(servers.PEER, "--version"),
                   "machine": machine(), "rows": rows}, file, indent=1)


def merged(name, rows):
    """The rows that were kept under that name, with these in the place of their namesakes."""
    path = results_path(name)
    if not os.path.exists(path):
        return rows
    with open(path) as file:
        return list({entry["what"]: entry for entry in json.load(file)["rows"] + rows}.values())


def reached(entry):
    """True or False; None without an aim or a ratio."""
    if entry.get("aim") is None:
        return None
    if entry.get("kind") == "absolute":
        return entry["ours"] <= entry["aim"]
    if entry.get("kind") == "absolute least":
        return entry["ours"] >= entry["aim"]
    if entry.get("ratio") is None:
        return None
    least = entry.get("kind") == "at least"
    return entry["ratio"] >= entry["aim"] if least else entry["ratio"] <= entry["aim"]


def number(value):
    if value is None:
        return ""
    if isinstance(value, str):
        return value
    if abs(value) >= 1000:
        return "{:,.0f}".format(value)
    return "%.3g" % value


def aim_text(entry):
    if entry.get("aim") is None:
        return ""
    if entry.get("kind") == "absolute":
        return "<= %g %s" % (entry["aim"], entry["unit"])
    if entry.get("kind") == "absolute least":
        return ">= %g %s" % (entry["aim"], entry["unit"])
    sign = ">=" if entry.get("kind") == "at least" else "<="
    return "%s %.2f" % (sign, entry["aim"])


def lines(rows):
    """The rows as cells of text."""
    verdicts = {True: "yes", False: "**no**", None: ""}
    for entry in rows:
        ratio = entry.get("ratio")
        yield (entry["what"], number(entry.get("ours")), number(entry.get("redis")), entry.get("unit", ""),
               "" if ratio is None else "%.2f" % ratio, aim_text(entry), verdicts[reached(entry)])


HEAD = ("metric", "Vedette", servers.PEER_NAME, "unit", "ratio", "target", "met")


def show(rows):
    """Prints the rows as a table for the terminal."""
    table = [HEAD] + [tuple(cell.replace("**", "") for cell in line) for line in lines(rows)]
    widths = [max(len(line[column]) for line in table) for column in range(len(HEAD))]
    for line in table:
        print("  ".join(cell.ljust(width) if column == 0 else cell.rjust(width)
                        for column, (cell, width) in enumerate(zip(line, widths))))
    sys.stdout.flush()


def commit():
    return subprocess.run(["git", "-C", servers.HOME, "describe", "--always", "--dirty"],
                          capture_output=True, text=True).stdout.strip()


def first_line(*command):
    try:
        done = subprocess.run(command, capture_output=True, text=True)
    except OSError:
        return "not installed"
    text = (done.stdout or done.stderr).strip()
    return text.splitlines()[0] if text else "unknown"


def machine():
    with open("/proc/cpuinfo") as info:
        models = re.findall(r"model name\s*: (.*)", info.read())
    with open("/proc/meminfo") as info:
        total = int(re.search(r"MemTotal:\s+(\d+)", info.read()).group(1)) / (1 << 20)
    return "%d x %s, %.0f GiB, Linux %s" % (
        os.cpu_count(), models[0] if models else platform.machine(), total, platform.release().split("-")[0])


def java_home():
    return subprocess.run([os.path.join(servers.HOME, "scripts", "jdk25.sh")],
                          capture_output=True, text=True).stdout.strip()
