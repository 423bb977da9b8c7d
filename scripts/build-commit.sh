#!/bin/sh
# Builds an earlier commit unless that has been done, and prints its directory: scripts/build-commit.sh COMMIT
set -eu
cd "$(dirname "$0")/.."
old=target/upgrade/$(git rev-parse --short "$1^{commit}")
if [ ! -f "$old/launcher/target/dist/lib/launcher.jar" ]; then
  rm -rf "$old"
  mkdir -p "$old"
  git archive "$1" | tar -x -C "$old"
  (cd "$old" && mvn -B -ntp -q -T 2 -Dquick -DskipTests -pl launcher -am package >&2)
fi
echo "$old"
