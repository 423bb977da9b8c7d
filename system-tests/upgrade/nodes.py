"""The rolling upgrade of three nodes with a password file, a cluster secret, a group user and a group setting.

Under writes, it upgrades every host, goes back to the old version, and upgrades again. Each upgrade loses its master once.
"""
import itertools
from collections.abc import Sequence
from pathlib import Path

from fixture.network import CLIENT_HOST, LoopbackHosts
from fixture.node import Node
from fixture.node_group import NodeGroup
from fixture.program import HOME, vedette
from fixture.replicated import Layout
from fixture.waiting import eventually, require
from fixture.writer import Writer

from .steps import reinstall, run, wait_until

PASSWORD = "first-password"
USER, USER_PASSWORD = "app", "app-password"
SETTING = ["maxmemory-samples", "7"]


class Scenario(NodeGroup):
    def __init__(self, old: Path) -> None:
        layout = Layout(vedette(old), quorum=True, nodes=True, down_after_ms=None, password=PASSWORD)
        super().__init__(layout, LoopbackHosts())
        self.old = old
        self.password_file = self.write_password("password", PASSWORD)

    def write_password(self, name: str, password: str) -> Path:
        path = self.root / name
        path.touch(0o600)
        path.write_text(password + "\n")
        return path

    def configuration(self, node: Node) -> list[str | Path]:
        """Each host has its own file, because CONFIG REWRITE changes it."""
        config = node.directory / "redis.conf"
        config.write_text(f"port {node.port}\nwarm-up no\nenable-debug-command yes\n")
        return [config, "--requirepass-file", self.password_file]

    def change_group(self, *arguments: str | Path) -> None:
        """Runs the old version's `vedette group`. The servers then store what that version stores of the change."""
        run(self.old / "bin/vedette", "group", *arguments, "--node", self.sentinels[0].endpoint, "--password-file", self.password_file)
        self.await_healthy()
        for node in self.servers:
            node.call("CONFIG", "REWRITE")

    def change_everywhere(self, installation: Path, first: int) -> None:
        """Changes a setting at an upgraded node and then at the last one, and requires that it reaches all servers."""
        for value, sentinel in enumerate((self.sentinels[0], self.sentinels[-1]), start=10 * first):
            run(installation / "bin/vedette", "group", "set", "acllog-max-len", str(value), "--node", sentinel.endpoint,
                "--password-file", self.password_file)
            wanted = ["acllog-max-len", str(value)]
            wait_until("all servers have the change", lambda: all(node.call("CONFIG", "GET", wanted[0]) == wanted for node in self.servers))

    def require_adoption(self, writer: Writer) -> None:
        """The first change after the upgrade moves the settings into the map. The next start deletes the former files."""
        self.change_everywhere(HOME, 3)
        self.roll(self.servers[:1], HOME, writer)
        former = [path for name in ("group.conf", "group-settings.json") for path in self.servers[0].data.glob(name)]
        require(not former, f"{former} remain")

    def require_settings(self) -> None:
        for node in self.servers:
            with node.connect() as connection:
                require(connection.call("CONFIG", "GET", SETTING[0]) == SETTING, f"{node} lacks the group's setting")
                connection.call("AUTH", USER, USER_PASSWORD)

    def await_return(self, node: Node, writer: Writer) -> None:
        node.ready()
        self.await_healthy()
        writer.await_progress()
        eventually("the group's user and setting", self.require_settings)
        print(f"ok: {node} runs {node.command[0]}, and the group is healthy", flush=True)

    def roll(self, nodes: Sequence[Node], installation: Path, writer: Writer) -> None:
        for node in nodes:
            reinstall(node, installation)
            self.await_return(node, writer)

    def kill_master(self, writer: Writer) -> None:
        master = self.await_healthy()
        with master.killed():
            wait_until(f"{master} is replaced",
                       lambda: any(node.info()["role"] == "master" for node in self.servers if node is not master))
            writer.await_progress()
        self.await_return(master, writer)

    def upgrade(self, before_kill: int, writer: Writer) -> None:
        """Upgrades all hosts, and kills the master when `before_kill` of them have the new version."""
        self.roll(self.servers[:before_kill], HOME, writer)
        self.kill_master(writer)
        self.change_everywhere(self.old, before_kill)
        self.roll(self.servers[before_kill:], HOME, writer)
        leaks = [path for node in self.servers for path in node.directory.rglob("*.conf") if PASSWORD.encode() in path.read_bytes()]
        require(not leaks, f"the password remains in {leaks}")

    def play(self, with_rollback: bool) -> None:
        self.change_group("set-user", USER, "on", f">{USER_PASSWORD}", "~*", "+@read")
        self.change_group("set", *SETTING)
        targets = itertools.cycle(list(self.forwarders.values()))
        with Writer(lambda: next(targets), pause_s=0.01) as writer:
            self.upgrade(1, writer)
            if with_rollback:
                self.roll(self.servers, self.old, writer)
                # From now on, the nodes log in to each other with the cluster secret.
                self.change_group("add-password", self.write_password("new-password", "second-password"))
                self.upgrade(2, writer)
            self.require_adoption(writer)
        wait_until("all servers have the same digest", lambda: len({node.call("DEBUG", "DIGEST") for node in self.servers}) == 1)
        lost = writer.lost(self.forwarders[CLIENT_HOST])  # this forwarder still runs the old version
        print(f"{len(lost)} of {len(writer.acknowledged)} acknowledged writes were lost")
        require(not lost, f"lost {lost[:10]}")


def upgrade(old: Path) -> None:
    with Scenario(old) as scenario:
        scenario.play(with_rollback=True)


def upgrade_once(old: Path) -> None:
    with Scenario(old) as scenario:
        scenario.play(with_rollback=False)
