"""A throwaway Debian machine with real systemd, in systemd-nspawn. Needs root, mmdebstrap and systemd-container."""
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from support import ROOT, Result, attempt, checked, children, run, wait_until

PACKAGES = "systemd,systemd-sysv,dbus,redis-server,redis-sentinel,redis-tools,ca-certificates,adduser,ucf,procps,openssl"


def debian() -> Path:
    """Returns a root file system with Debian's Redis. It is built once and must not be changed."""
    archive, root = ROOT / "target/packages/systemd.tar", ROOT / "target/packages/systemd"
    if not root.exists():
        if not archive.exists():
            archive.parent.mkdir(parents=True, exist_ok=True)
            run("mmdebstrap", "--variant=minbase", f"--include={PACKAGES}", "bookworm", archive)
        unpacked = Path(tempfile.mkdtemp(dir=root.parent))
        run("tar", "-xf", archive, "-C", unpacked)
        unpacked.rename(root)
    return root


def package() -> Path:
    """Returns the package to test: $DEB, or the newest one that was built."""
    built = ROOT.glob(f"target/packages/vedette_*_{run('dpkg', '--print-architecture')}.deb")
    return Path(os.environ.get("DEB") or max(built, key=os.path.getmtime)).resolve()


class Machine:
    """Boots without a network, on an overlay in memory. `files` maps paths in the machine to files; the default is the package."""

    def __init__(self, files: dict[str, Path] | None = None) -> None:
        binds = [f"--bind-ro={source}:{path}" for path, source in (files or {"/vedette.deb": package()}).items()]
        root = debian()
        self.log = open(ROOT / "target/packages/nspawn.log", "w")
        self.process = subprocess.Popen(
            ["setpriv", "--pdeathsig=TERM",  # SIGTERM shuts the machine down.
             "systemd-nspawn", "--quiet", "--boot", "--private-network", "--register=no", "--keep-unit", "--console=passive",
             f"--machine=vedette-test-{os.getpid()}", f"--directory={root}", "--volatile=overlay", *binds],
            stdin=subprocess.DEVNULL, stdout=self.log, stderr=self.log)
        self.init = 0
        wait_until("systemd has booted", self._has_booted)

    def _has_booted(self) -> bool:
        assert self.process.poll() is None, f"systemd-nspawn has exited; see {self.log.name}"
        for child in children(self.process.pid):
            if os.path.exists(f"/proc/{child}/root/run/systemd/private") and attempt("cat", f"/proc/{child}/comm").stdout == "systemd\n":
                self.init = child
                return self.attempt("systemctl is-system-running").stdout.strip() in ("running", "degraded")
        return False

    def attempt(self, script: str) -> Result:
        assert self.init, "a script must never run outside the container"
        return attempt(shutil.which("nsenter"), "--all", "--target", self.init, "/usr/bin/env", "-i", "DEBIAN_FRONTEND=noninteractive",
                       "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "bash", "-ec", script)

    def run(self, script: str) -> str:
        return checked(self.attempt(script))

    def close(self) -> None:
        self.attempt("systemctl poweroff --force")
        self.process.wait()
        self.log.close()
