#!/bin/sh
# Generates the plain manifests from the Helm chart: packaging/kubernetes/generate.sh [DIRECTORY]
set -eu
here=$(cd "$(dirname "$0")" && pwd)
for name in config servers master sentinels console metrics network-policy; do
  rendered=$(helm template vedette "$here/../helm/vedette" --kube-version 1.35.0 --show-only "templates/$name.yaml" \
    --set auth.existingSecret=vedette --set clusterSecret.existingSecret=vedette-cluster)
  {
    echo "# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md."
    printf '%s\n' "$rendered" | sed -e '/^# Source:/d' -e '/^$/d'
  } > "${1:-$here}/$name.yaml"
done
