#!/bin/sh
# Installs the tools for `make release` and the packaging tests. Debian packages need root; the rest come from conda-forge.
set -eu
cd "$(dirname "$0")/.."
. scripts/tools-env.sh

missing=
for pair in mmdebstrap:mmdebstrap systemd-nspawn:systemd-container buildah:buildah bwrap:bubblewrap ip:iproute2 curl:curl \
    runc:runc redis-cli:redis-tools npm:npm; do
  PATH=$PATH:/usr/sbin:/sbin command -v "${pair%%:*}" > /dev/null || missing="$missing ${pair##*:}"
done
if [ -n "$missing" ]; then
  echo "Installing with apt-get:$missing"
  apt-get update -q
  # shellcheck disable=SC2086 # a list of words
  DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends $missing
fi

if [ ! -x "$VEDETTE_TOOLS/kubernetes/bin/helm" ]; then
  echo "Installing with micromamba, in $VEDETTE_TOOLS: Helm, Kubernetes, etcd and Docker Compose"
  micromamba create --quiet --yes --prefix "$VEDETTE_TOOLS/kubernetes" --channel conda-forge \
    kubernetes-helm kubernetes-server kubernetes-client etcd docker-compose
fi
