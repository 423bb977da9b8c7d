#!/bin/sh
# Builds an earlier commit without tests and AOT caches, unless that has been done, and prints its directory: scripts/build-commit.sh COMMIT
set -eu
cd "$(dirname "$0")/.."
if ! commit=$(git rev-parse --quiet --verify --short "$1^{commit}"); then
  echo "This clone lacks the commit $1. In a shallow clone, run 'git fetch --unshallow'." >&2
  exit 1
fi
old=target/upgrade/$commit
if [ ! -f "$old/launcher/target/dist/lib/launcher.jar" ]; then
  rm -rf "$old"
  mkdir -p "$old"
  git archive "$1" | tar -x -C "$old"
  (cd "$old" && mvn -B -ntp -q -Dquick -Dmaven.test.skip -pl launcher -am package >&2)
fi
echo "$old"
