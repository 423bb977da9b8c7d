"""Runs the image without a container engine: each container gets its own namespaces through bubblewrap.

Needs root, bubblewrap, iproute2, and the image $IMAGE (vedette) in buildah's store. The first use moves the test process
into a private network and mount namespace, so nothing can reach or outlive it.
"""
import atexit
import contextlib
import ctypes
import functools
import json
import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

from support import DIE_WITH_TEST, WAIT_SECONDS_MAX, Result, attempt, checked, children, run

GATEWAY = "10.88.0.1"
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
# Containers start on a loaded test machine, where the optimizing compiler only costs time.
QUICK_JIT = {"VEDETTE_JAVA_OPTS": "-XX:TieredStopAtLevel=1"}


class Engine:
    """The image, a bridge, and a hosts file that stands in for DNS."""

    def __init__(self) -> None:
        assert ctypes.CDLL(None).unshare(CLONE_NEWNS | CLONE_NEWNET) == 0, "these tests need root"
        run("sh", "-ec", f"""mount --make-rprivate /; mkdir -p /run/netns; mount -t tmpfs none /run/netns; ip link set lo up
                             ip link add br0 type bridge; ip addr add {GATEWAY}/16 dev br0; ip link set br0 up""")
        image = os.environ.get("IMAGE", "vedette")
        self.config = json.loads(run("buildah", "inspect", "--type=image", image))["OCIv1"]["config"]
        container = run("buildah", "from", "--quiet", "--pull-never", image)
        atexit.register(run, "buildah", "rm", container)
        self.root = Path(run("buildah", "mount", container))
        self.directory = Path(tempfile.mkdtemp(prefix="vedette-containers-"))
        self.directory.chmod(0o755)
        atexit.register(shutil.rmtree, self.directory)
        self.addresses = 1
        self.set_hosts({})
        (self.directory / "resolv.conf").write_text("nameserver 127.0.0.1\n")

    def set_hosts(self, names: dict[str, str]) -> None:
        """Sets the names, separated by spaces, of each address."""
        text = "127.0.0.1 localhost\n" + "".join(f"{ip} {name}\n" for ip, name in names.items())
        # The file is bind-mounted, so it cannot be replaced. Truncating it would make concurrent lookups fail.
        with open(os.open(self.directory / "hosts", os.O_WRONLY | os.O_CREAT, 0o644), "w") as hosts:
            hosts.write(text.ljust(4096, "\n"))

    def new_address(self) -> str:
        """Creates a network namespace, which is named after its address."""
        self.addresses += 1
        address, link = f"10.88.{self.addresses // 250}.{self.addresses % 250 + 2}", f"veth{self.addresses}"
        run("sh", "-ec", f"""ip netns add {address}; ip link add {link} type veth peer name eth0 netns {address}
                             ip link set {link} master br0 up; ip -n {address} addr add {address}/16 dev eth0
                             ip -n {address} link set eth0 up; ip -n {address} link set lo up""")
        return address

    def new_volume(self, owner: int = 0, group: int = 0, mode: int = 0o755) -> Path:
        volume = Path(tempfile.mkdtemp(dir=self.directory))
        os.chown(volume, owner, group)
        volume.chmod(mode)
        return volume


@functools.cache
def engine() -> Engine:
    return Engine()


class Container:
    """One process with a read-only root file system. `mounts` maps paths in the container to directories."""

    def __init__(self, address: str, mounts: dict[str, Path], env: dict[str, str], user: int = 0) -> None:
        self.address = address
        self.log = engine().new_volume() / "log"
        self.process: subprocess.Popen[bytes] | None = None
        root = engine().root
        # A process loses its parent-death signal when it changes user. So bwrap, which stays root, is PID 1 of an outer namespace.
        self.prefix: list[object] = [*DIE_WITH_TEST, "ip", "netns", "exec", address, "unshare", "--pid", "--kill-child", "--mount-proc",
                                     "bwrap", "--unshare-pid", "--as-pid-1", "--clearenv", "--proc", "/proc", "--dev", "/dev",
                                     "--perms", "1777", "--tmpfs", "/tmp"]
        for entry in root.iterdir():
            if entry.is_symlink():
                self.prefix += ["--symlink", entry.readlink(), f"/{entry.name}"]
            elif entry.name not in ("proc", "dev", "tmp", "run"):
                self.prefix += ["--ro-bind", entry, f"/{entry.name}"]
        (root / "etc/hosts").touch()
        self.prefix += ["--ro-bind", engine().directory / "hosts", "/etc/hosts",
                        "--ro-bind", engine().directory / "resolv.conf", "/etc/resolv.conf"]
        for path, source in mounts.items():
            path = path.replace("/var/run/", "/run/")
            for parent in reversed(Path(path).parents[:-1]):
                self.prefix += ["--perms", "755", "--dir", parent]
            self.prefix += ["--bind", source, path]
        for name, value in {**dict(pair.split("=", 1) for pair in engine().config["Env"]), **QUICK_JIT, **env}.items():
            self.prefix += ["--setenv", name, value]
        self.prefix += ["--remount-ro", "/", "--chdir", engine().config["WorkingDir"]]
        if user:
            self.prefix += ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups", "--inh-caps=-all"]

    def start(self, *arguments: str, entrypoint: bool = True) -> None:
        config = engine().config
        command = config["Entrypoint"] + (list(arguments) or config["Cmd"]) if entrypoint else arguments
        with self.log.open("ab") as log:
            self.process = subprocess.Popen([str(word) for word in [*self.prefix, *command]], stdin=subprocess.DEVNULL,
                                            stdout=log, stderr=log, start_new_session=True)

    def attempt(self, *command: object) -> Result:
        """Runs another program with the container's network, mounts and environment."""
        return attempt(*self.prefix, *command)

    def run(self, *command: object) -> str:
        return checked(self.attempt(*command))

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def _first_process(self) -> list[int]:
        """Returns the host's PID of the container's PID 1, or nothing before its start and after its exit."""
        assert self.process
        return [first for bwrap in children(self.process.pid) for first in children(bwrap)]

    def pid(self) -> int:
        assert self.is_running(), self.log.read_text(errors="replace")
        return self._first_process()[0]

    def stop(self, how: signal.Signals = signal.SIGTERM) -> int:
        """Signals the container's first process, and returns its exit status."""
        assert self.process
        if self.is_running():
            for first in self._first_process() or [self.process.pid]:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(first, how)
        return self.process.wait(WAIT_SECONDS_MAX)
