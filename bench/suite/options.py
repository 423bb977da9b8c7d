"""The options of bench/run. One whose destination is a field of Plan sets that field."""
import argparse
import math
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple


class Option(NamedTuple):
    flag: str
    settings: dict[str, Any]  # for argparse


def positive(text: str) -> float:
    if not 0 < float(text) < math.inf:
        raise argparse.ArgumentTypeError("must be a positive number")
    return float(text)


def count(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def non_negative(text: str) -> float:
    if not 0 <= float(text) < math.inf:
        raise argparse.ArgumentTypeError("must be 0 or a positive number")
    return float(text)


def count_or_zero(text: str) -> int:
    if int(text) < 0:
        raise argparse.ArgumentTypeError("must not be negative")
    return int(text)


def names(text: str) -> list[str]:
    return text.split(",")


def counts(text: str) -> list[int]:
    return list(map(count, names(text)))


def yes_or_no(text: str) -> bool:
    return bool(["no", "yes"].index(text))


def value(flag: str, destination: str, help: str, parse: Callable[[str], object] = count, **more: Any) -> Option:
    return Option(flag, {"dest": destination, "help": help, "type": parse, **more})


def switch(flag: str, destination: str, help: str, constant: object = True) -> Option:
    return Option(flag, {"dest": destination, "help": help, "action": "store_const", "const": constant})


def selector(flag: str, help: str) -> Option:
    """Narrows the cases to those that match one of its comma-separated terms."""
    return value(flag, f"select_{flag[2:]}", help, str, action="append", metavar="NAMES")


SKIP = value("--skip", "skip", "cases to leave out; the published pages list them as not measured", names, action="extend")
COMMON = [
    selector("--only", "parts of case names, separated by commas, such as replicas/p1; repeatable"),
    SKIP,
    switch("--list", "list", "print the selected cases and exit"),
    value("--rounds", "rounds", "rounds of every case; slow cases have fewer by default"),
    value("--seconds", "round_seconds", "the length of a round", positive),
    value("--scale", "scale", "multiplies keys, sizes and durations; 0.01 is a smoke test", positive),
    switch("--no-warm-up", "warm_up", "skip Vedette's JIT warm-up, for a smoke test", False),
    value("--output", "output", "the JSON results; default: a file in target/bench", Path),
    switch("--write", "write", "also write the tables and methods to target/bench/BENCHMARK.md"),
]
PEER = value("--peer", "peers", "a server with redis-server's command line, such as another build's bin/vedette-server, or valkey9 or"
             " redis8; repeatable. It replaces the PEER variable and the default peers", str, action="append", metavar="PROGRAM")
NO_PEER = switch("--no-peer", "no_peer", "measure Vedette alone, for profiling")
MINUTES = value("--minutes", "eviction_minutes", "of the eviction section, for each server", positive)
SUITE = [
    MINUTES,
    switch("--all", "all", "all cases, including those that are not published; takes hours"),
    switch("--resume", "resume", "keep the cases that the output file has; its default name then has the commit instead of the time"),
    value("--redo", "redo", "resume, but measure these cases again", names, action="extend"),
    switch("--publish", "publish", "resume, then write every published figure; needs a committed tree"),
]
KEYS = value("--keys", "keys", "replaces each case's number of keys")
CASES = selector("--cases", "the same as --only")
WARM_UP = value("--warm-up", "warm_up", "no is the same as --no-warm-up", yes_or_no, metavar="yes|no")
DOWN_AFTER = value("--down-after", "down_after_ms", "down-after-milliseconds")
KEEP = switch("--keep", "keep", "keep the logs")
