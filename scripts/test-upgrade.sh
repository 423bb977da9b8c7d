#!/bin/sh
# Builds an earlier commit and tests a rolling upgrade from it to this checkout: scripts/test-upgrade.sh COMMIT [MODE]...
set -eu
cd "$(dirname "$0")/.."
old=$(scripts/build-commit.sh "$1")
shift
exec scripts/rolling_upgrade.py "$old" "$@"
