#!/bin/bash
# Starts Docker Engine in the sandbox, and loads the images.
set -euo pipefail
# shellcheck source=packaging/tests/sandbox/daemons.sh
. "$(dirname "$0")/daemons.sh"

# Without an upstream resolver, Docker 20.10 never replies to a query for the name of a stopped container.
resolver=10.88.0.1
ip address add $resolver/32 dev lo
printf '%s\n' '. {' "bind $resolver" 'template ANY ANY {' 'rcode NXDOMAIN' '}' '}' > Corefile
daemon coredns -conf Corefile

start_containerd
# The key's default place is /etc/docker.
echo '{"deprecated-key-path": "/run/docker-key.json"}' > daemon.json
daemon dockerd --config-file=daemon.json --containerd=/run/containerd/containerd.sock --dns=$resolver --storage-driver=overlay2
await docker info
for archive in images/*; do docker load --quiet --input "$archive"; done
