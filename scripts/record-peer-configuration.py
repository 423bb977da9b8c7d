#!/usr/bin/env python3
"""Records the directives, ACL rules and rewritten files of Redis and Valkey for the configuration tests.

Usage: REDIS8=/path/to/redis-server VALKEY9=/path/to/valkey-server scripts/record-peer-configuration.py

Each server's command-line client must be in the same directory as the server. Review the result with git diff.
"""

import json
import os
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
STORE = ROOT / "store-verticle/src/test/resources/peers"
SENTINEL = ROOT / "sentinel-verticle/src/test/resources/peers"
CHOICES = "must be one of the following: "

# Each line is applied to a new user.
RULES = """\
on nopass ~* &* +@all
off skip-sanitize-payload >secret >other <other
on allkeys allchannels allcommands reset
%R~a* %W~b* %RW~c* %W~a* &news.* resetkeys ~d
+@all -@hash -@slow +hget -@hash
+@HASH +HGET -hset +hset -hget
+client|list +config|get +config +acl|list -acl
+select|0 +select|0 +debug|object +debug
+@all -@dangerous +info -config|set
+get (+set ~x) (%R~y +@read &z)
(+get) clearselectors nocommands
+@array +@read -arget
+@all -delifeq -cluster|flushslot
alldbs
resetdbs
db=2,1,2
db=1 db=3
DB=07
db=1 reset
db=1 (db=2 +get) (resetdbs) (+set)
db=
db=1,
db=a
db=-1
db=2147483647
db=2147483648
db+=1
+nope
+@nope
+config|nope
-select|1
+config|get|x
+get|
%~a
~* ~a
&* &a
#abc
<absent
(+get
(+get (+set))
(on)
sideways
""".splitlines()


class Peer:
    """A running server, reached through its command-line client."""

    def __init__(self, server: str, port: int) -> None:
        self.client = [server.removesuffix("server") + "cli", "-p", str(port), "-2"]

    def text(self, *words: str) -> str:
        return subprocess.run([*self.client, *words], capture_output=True, text=True, check=False).stdout.strip()

    def value(self, *words: str) -> Any:
        return json.loads(self.text("--json", *words))


@contextmanager
def running(server: str, config: str, *options: str) -> Iterator[tuple[Peer, Path]]:
    port = int(os.environ.get("PORT", "7399"))
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory, "server.conf")
        file.write_text(f"port {port}\nbind 127.0.0.1\n{config}")
        with subprocess.Popen([server, file, *options], cwd=directory, stdout=subprocess.DEVNULL) as process:
            try:
                peer = Peer(server, port)
                deadline = time.monotonic() + 10
                while f"process_id:{process.pid}" not in peer.text("info", "server"):
                    if time.monotonic() > deadline:
                        raise TimeoutError(f"{server} did not start on port {port}; set PORT to a free one")
                    time.sleep(0.05)
                yield peer, file
            finally:
                process.kill()


def directives(peer: Peer) -> Iterator[str]:
    """Yields the name, default, mutability and choices of each directive in CONFIG GET *."""
    pairs = peer.value("config", "get", "*")
    for name, default in sorted(zip(pairs[::2], pairs[1::2])):
        same = peer.text("config", "set", name, default)
        # Every value is a valid password, and this one would lock the script out.
        error = "" if name in ("requirepass", "bind") else peer.text("config", "set", name, "?")
        peer.text("config", "set", name, default)
        choices = error.partition(CHOICES)[2].replace(",", "")
        default = {"dir": ".", "port": "6379", "bind": "* -::*"}.get(name, default)
        yield "\t".join([name, default, "fixed" if "can't set" in same else "settable", choices]).rstrip("\t")


def rules(peer: Peer) -> Iterator[str]:
    """Yields each line of RULES with its error, or with the user's line in ACL LIST."""
    for line in RULES:
        result = peer.text("acl", "setuser", "u", *line.split())
        yield line + "\t" + (peer.value("acl", "list")[-1] if result == "OK" else result)
        peer.text("acl", "deluser", "u")


def rewritten(file: Path) -> str:
    """Returns the file without the temporary directory, and sorted because the servers append in random order."""
    lines = file.read_text().splitlines()
    return "".join(line + "\n" for line in sorted(lines) if line and not line.startswith(("dir ", "port ")))


def record(name: str, server: str) -> None:
    out = STORE / name
    out.mkdir(parents=True, exist_ok=True)
    with running(server, "") as (peer, file):
        (out / "directives.txt").write_text("\n".join(directives(peer)) + "\n")
        (out / "acl-rules.txt").write_text("\n".join(rules(peer)) + "\n")
        names = ["@" + category for category in peer.value("acl", "cat")] + peer.value("command", "list")
        (out / "acl-names.txt").write_text("\n".join(sorted(names)) + "\n")
    with running(server, "enable-debug-command yes\nuser app on >secret ~app:* +@read\n") as (peer, file):
        peer.text("debug", "config-rewrite-force-all")
        (out / "rewritten.conf").write_text(rewritten(file))
    monitor = f"sentinel myid {'a' * 40}\nsentinel monitor m 127.0.0.1 0 2\nuser app on >secret +sentinel|masters\n"
    with running(server, monitor, "--sentinel") as (peer, file):
        peer.text("sentinel", "set", "m", "master-reboot-down-after-period", "5000")
        peer.text("sentinel", "config", "set", "loglevel", "nothing")
        SENTINEL.mkdir(parents=True, exist_ok=True)
        (SENTINEL / f"{name}.conf").write_text(rewritten(file))
        (SENTINEL / f"{name}-commands.txt").write_text("\n".join(sorted(peer.value("command", "list"))) + "\n")


if __name__ == "__main__":
    record("redis8", os.environ["REDIS8"])
    record("valkey9", os.environ["VALKEY9"])
