"""Finds and identifies the server programs to compare."""
import os
import re
import shutil
import subprocess
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from fixture.program import HOME, OURS, Program

DEFAULT_PEERS = ("valkey9", "redis8")


def display_name(version: str, path: str) -> str:
    """Derives a name such as "Valkey 9.1" from the output of --version."""
    if "build=vedette" in version:
        return f"Vedette ({Path(path).parent.parent.name})"
    found = re.match(r"(\w+) server v=(\d+\.\d+)", version)
    return f"{found[1]} {found[2]}" if found else Path(path).name


def with_unique_names(programs: Sequence[Program]) -> list[Program]:
    names = [program.name for program in programs]
    return [replace(program, name=f"{program.name} #{names[:index].count(program.name) + 1}") if program.name in names[:index] else program
            for index, program in enumerate(programs)]


def default_peer(name: str) -> str:
    """Returns the path of a default peer, after installing it if necessary."""
    found = subprocess.run([HOME / "scripts/with-peers.sh", "printenv", name.upper()], stdout=subprocess.PIPE, text=True)
    if found.returncode != 0:
        raise SystemExit("The default peers are not available. Name another server with --peer.")
    return found.stdout.strip()


def identify(name: str) -> Program:
    located = shutil.which(default_peer(name) if name in DEFAULT_PEERS else name)
    if located is None:
        raise SystemExit(f"'{name}' is not an executable program. Pass the path of a server, or one of: {', '.join(DEFAULT_PEERS)}.")
    path = os.path.abspath(located)
    found = subprocess.run([path, "--version"], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
    if found.returncode != 0 or not found.stdout.strip():
        raise SystemExit(f"'{path} --version' failed. A peer must accept the command line of redis-server.")
    version = found.stdout.strip().splitlines()[0]
    return Program(display_name(version, path), path, version)


def ours() -> Program:
    return replace(identify(str(HOME / "bin/vedette-server")), name=OURS)


def peer_names(given: Sequence[str], variable: str, defaults: Sequence[str] = DEFAULT_PEERS) -> list[str]:
    """The --peer options take precedence over the PEER variable, and that over the defaults."""
    return list(given or ([variable] if variable else defaults))


def peers(given: Sequence[str], defaults: Sequence[str] = DEFAULT_PEERS) -> list[Program]:
    return with_unique_names([identify(name) for name in peer_names(given, os.environ.get("PEER", ""), defaults)])
