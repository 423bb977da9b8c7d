#!/usr/bin/env python3
"""SET and GET over TLS, beside redis-server's with TLS, from the same run.

50 clients, random keys over 1,000,000; the rounds alternate between the servers, and figures are medians.

Usage: bench/tls.py [rounds, default 5]
"""
import contextlib
import os
import subprocess
import sys
import tempfile

import report
import servers
import throughput

BYTES = 3
LEAST = {1: None, 16: 1.5, 64: None}


def encrypted(start, certificate, key):
    """A server whose load goes to its TLS port; it is inspected by the plain one."""
    port = str(servers.free_port())
    server = start(["--tls-port", port, "--tls-cert-file", certificate, "--tls-key-file", key, "--tls-auth-clients", "no"])
    server.load_options = ["-p", port, "--tls", "--cacert", certificate]
    return server


def main():
    rounds = int(sys.argv[1]) if len(sys.argv) > 1 else 5
    rows = []
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="bench-"))
        certificate, key = os.path.join(folder, "server.crt"), os.path.join(folder, "server.key")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
                        "/CN=localhost", "-out", certificate, "-keyout", key], check=True, capture_output=True)
        both = [stack.enter_context(encrypted(start, certificate, key)) for start in (servers.vedette, servers.redis)]
        for server in both:
            throughput.run(server, "set", 16, BYTES, 2 * throughput.KEYS)
        for pipeline, aim in LEAST.items():
            for test in ("set", "get"):
                found = throughput.cell(both, test, pipeline, BYTES, rounds)
                rates, cpus = zip(*(found[server] for server in both))
                what = "%s, P=%d" % (test.upper(), pipeline)
                rows += [report.row(what, *rates, "requests/s", aim, "at least"), report.row(what, *cpus, "CPU s per million")]
    report.show(rows)
    report.keep("tls", rows, "50 clients, values of %d bytes, medians of %d rounds." % (BYTES, rounds))


if __name__ == "__main__":
    main()
