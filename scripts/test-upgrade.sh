#!/bin/sh
# Builds an earlier commit and tests a rolling upgrade from it to this checkout: scripts/test-upgrade.sh COMMIT
set -eu
cd "$(dirname "$0")/.."
old=target/upgrade/$(git rev-parse --short "$1^{commit}")
if [ ! -f "$old/launcher/target/dist/lib/launcher.jar" ]; then
  rm -rf "$old"
  mkdir -p "$old"
  git archive "$1" | tar -x -C "$old"
  (cd "$old" && mvn -B -ntp -q -T 2 -Dquick -DskipTests -pl launcher -am package)
fi
exec scripts/rolling_upgrade.py "$old"
