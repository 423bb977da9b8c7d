"""Containers of the image $IMAGE on the Docker Engine of sandbox/run.sh, which also removes them."""
import os
import signal
import tempfile
import uuid
from pathlib import Path

from support import Result, attempt, children, run

assert "SANDBOX" in os.environ, "run these tests with sandbox/run.sh docker"
IMAGE = os.environ["IMAGE"]
DOCKER_RUN = ["docker", "run", "--pull=never", "--read-only", "--tmpfs=/tmp"]


def new_volume() -> Path:
    volume = Path(tempfile.mkdtemp(dir=os.environ["SANDBOX"]))
    volume.chmod(0o755)
    return volume


class Container:

    def __init__(self, name: str) -> None:
        self.name = name

    def inspect(self, template: str) -> str:
        return run("docker", "inspect", f"--format={template}", self.name)

    @property
    def address(self) -> str:
        return self.inspect("{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}")

    def log(self) -> str:
        return run("docker", "logs", self.name)

    def attempt(self, *command: object) -> Result:
        return attempt("docker", "exec", self.name, *command)

    def is_running(self) -> bool:
        return self.inspect("{{.State.Running}}") == "true"

    def pid(self) -> int:
        """Returns the host's PID of the program, which is the first child of the container's PID 1."""
        return children(int(self.inspect("{{.State.Pid}}")))[0]

    def stop(self, how: signal.Signals = signal.SIGTERM) -> int:
        """Returns the exit status. No restart policy applies."""
        if self.is_running():
            run("docker", *(["kill"] if how == signal.SIGKILL else ["stop", "--time=60"]), self.name)
        return int(run("docker", "wait", self.name))


def start(volume: Path, *arguments: str, entrypoint: bool = True, env: dict[str, str] | None = None) -> Container:
    options = [f"--env={name}={value}" for name, value in (env or {}).items()] + ([] if entrypoint else ["--entrypoint="])
    name = f"test-{uuid.uuid4()}"
    run(*DOCKER_RUN, "--detach", f"--name={name}", f"--volume={volume}:/data", *options, IMAGE, *arguments)
    return Container(name)
