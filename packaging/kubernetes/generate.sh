#!/bin/sh
# Generates the plain manifests from the Helm chart: packaging/kubernetes/generate.sh [DIRECTORY]
# `kubectl apply` cannot check the installed mode, so each directory keeps its mode for good.
set -eu
here=$(cd "$(dirname "$0")" && pwd)

# generate MODE DIRECTORY TEMPLATE...
generate() {
  mode=$1 directory=$2
  shift 2
  mkdir -p "$directory"
  for name; do
    rendered=$(helm template vedette "$here/../helm/vedette" --kube-version 1.35.0 --show-only "templates/$name.yaml" \
      --set "mode=$mode" --set auth.existingSecret=vedette --set clusterSecret.existingSecret=vedette-cluster)
    {
      echo "# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md."
      [ "$mode" = nodes ] || echo "# This is $mode mode, in which a failover may lose writes. For a new installation, use nodes/."
      printf '%s\n' "$rendered" | sed -e '/^# Source:/d' -e '/^$/d'
    } > "$directory/$name.yaml"
  done
}

generate nodes "${1:-$here}/nodes" config servers master console metrics network-policy
generate sentinel "${1:-$here}" config servers master sentinels console metrics network-policy
