"""SET and GET over TLS."""
import subprocess
from collections.abc import Sequence
from pathlib import Path

from fixture.deployment import Deployment
from fixture.network import free_port

from . import commands, rounds, traffic
from .commands import GET, SET, VALUE
from .plan import Plan
from .pool import Pool
from .results import Results, pipelining

CASES = {f"tls/{name}/p{depth}": (command, depth) for name, command in (("writes", SET), ("reads", GET)) for depth in (64, 16, 1)}


def method(plan: Plan) -> str:
    return f"The server has a P-256 certificate, and the clients have none. {commands.method(plan)}"


def write_certificate(directory: Path) -> tuple[Path, Path]:
    """Returns a self-signed certificate and its key."""
    certificate, key = directory / "server.crt", directory / "server.key"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                    "-subj", "/CN=localhost", "-out", certificate, "-keyout", key], check=True, capture_output=True)
    return certificate, key


def measure(cases: Sequence[str], plan: Plan, pool: Pool, results: Results) -> None:
    keys, options = plan.key_count(rounds.KEYS), {}
    with Deployment() as deployment:
        certificate, key = write_certificate(deployment.root)
        for program in pool.programs:
            port = free_port()
            server = deployment.server(program, f"tls-port {port}", f'tls-cert-file "{certificate}"', f'tls-key-file "{key}"',
                                       "tls-auth-clients no", warm_up=plan.warm_up)
            traffic.fill(server.warmed_up(), keys, len(VALUE))
            options[server] = ["-p", str(port), "--tls", "--cacert", str(certificate)]
        for case in cases:
            command, depth = CASES[case]
            rounds.compare(case, f"{command[0]} over TLS, {pipelining(depth)}", list(options),
                           lambda node, seconds: rounds.throughput(node, seconds, command, depth, keys, options=options[node]),
                           plan, results)
