"""The state of this checkout and its build."""
import functools
import os
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path

from .programs import HOME

BENCH_JAR = "bench/target/bench.jar"
JVM_OPTIONS = HOME / "launcher/src/dist/jvm"


def git(*arguments: str) -> str:
    """Returns git's output, or "" outside a repository."""
    return subprocess.run(["git", "-C", HOME, *arguments], capture_output=True, text=True).stdout.strip()


def commit() -> str:
    return git("rev-parse", "--short=10", "HEAD") or "unknown"


def is_clean() -> bool:
    """Ignores the documentation, so that a section can be measured again after publishing."""
    return commit() != "unknown" and not git("status", "--porcelain", "--", ".", ":!docs", ":!*.md")


def newest(paths: Iterable[Path]) -> float:
    return max((path.stat().st_mtime for path in paths if path.exists()), default=0)


def is_built() -> bool:
    """True if the server has its fully trained AOT cache, and no source file of the server is newer than the build."""
    modules = ["launcher", "runtime", "libraries", "extensions", "store-verticle", "replication-verticle", "sentinel-verticle"]
    sources = [HOME / name for name in git("ls-files", *modules).splitlines() if "/src/main/" in name and "/testkit/" not in name]
    # The jars in dist/ have a fixed modification time, so the build's last outputs date it.
    outputs = [*HOME.glob("launcher/target/*.jar"), *HOME.glob("launcher/target/*.tar.gz")]
    cache = HOME / "launcher/target/dist/lib/aot/server.aot"
    return cache.exists() and not cache.with_suffix(".quick").exists() and newest(sources) <= newest(outputs)


@functools.cache
def java_home() -> Path:
    return Path(os.environ.get("JAVA_HOME") or Path(shutil.which("java") or "/usr/bin/java").resolve().parents[1])


def java_command(name: str, *options: str) -> list[str]:
    """Returns the command line of a class in dev.vedette.bench."""
    return [str(java_home() / "bin/java"), f"@{JVM_OPTIONS}/common.options", *options,
            "-cp", f"{HOME / BENCH_JAR}:{HOME}/bench/target/lib/*", f"dev.vedette.bench.{name}"]


def build(*command: str) -> None:
    if subprocess.run(command, cwd=HOME).returncode != 0:
        raise SystemExit(f"`{' '.join(command)}` failed.")


def build_load_generator() -> None:
    """Builds the jar only if the generator itself has changed. It does not use the server's classes."""
    if newest([HOME / BENCH_JAR]) < newest(HOME.glob("bench/src/main/java/dev/vedette/bench/*.java")):
        build("make", BENCH_JAR)
