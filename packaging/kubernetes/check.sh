#!/bin/sh
# Checks manifests against the schemas that Kubernetes publishes: packaging/kubernetes/check.sh [FILE...]
# npm fetches them, once; status 2 when that is not possible.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
[ $# -gt 0 ] || set -- "$here"/*.yaml "$here"/nodes/*.yaml
schemas=$here/../../target/kubernetes
if [ ! -d "$schemas/node_modules/kubernetes-models" ]; then
  mkdir -p "$schemas"
  if ! npm install --prefix "$schemas" --no-audit --no-fund --silent kubernetes-models@4.5.1 yaml@2; then
    echo "The manifests were not checked: npm cannot fetch kubernetes-models." >&2
    exit 2
  fi
fi
exec node "$here/check.mjs" "$schemas" "$@"
