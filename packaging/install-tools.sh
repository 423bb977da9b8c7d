#!/bin/sh
# Installs the tools for `make release` and the packaging tests. Debian packages need root; the rest come from conda-forge.
set -eu
cd "$(dirname "$0")/.."
. scripts/tools-env.sh

missing=
for pair in mmdebstrap:mmdebstrap systemd-nspawn:systemd-container buildah:buildah ip:iproute2 curl:curl \
    runc:runc redis-cli:redis-tools npm:npm catatonit:catatonit iptables:iptables /usr/lib/cni/bridge:containernetworking-plugins; do
  PATH=$PATH:/usr/sbin:/sbin command -v "${pair%%:*}" > /dev/null || missing="$missing ${pair##*:}"
done
if [ -n "$missing" ]; then
  echo "Installing with apt-get:$missing"
  apt-get update -q
  # shellcheck disable=SC2086 # a list of words
  DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends $missing
fi

if [ ! -x "$VEDETTE_TOOLS/kubernetes/bin/coredns" ]; then
  echo "Installing with micromamba, in $VEDETTE_TOOLS: Helm, Kubernetes, etcd, CoreDNS and Docker Compose"
  rm -rf "$VEDETTE_TOOLS/kubernetes"
  micromamba create --quiet --yes --prefix "$VEDETTE_TOOLS/kubernetes" --override-channels --channel conda-forge \
    kubernetes-helm kubernetes-server=1.34 kubernetes-node=1.34 kubernetes-client=1.34 etcd coredns docker-compose
fi

# Installing these packages would start their services.
if [ ! -x "$VEDETTE_TOOLS/kubernetes/bin/dockerd" ]; then
  echo "Unpacking Debian's containerd and Docker Engine in $VEDETTE_TOOLS"
  packages=$(mktemp -d)
  trap 'rm -rf "$packages"' EXIT
  cd "$packages"
  apt-get download -q containerd docker.io || { apt-get update -q && apt-get download -q containerd docker.io; }
  for package in *.deb; do dpkg-deb --extract "$package" .; done
  mv usr/bin/* usr/sbin/* "$VEDETTE_TOOLS/kubernetes/bin"
fi
