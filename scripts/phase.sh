#!/bin/sh
# Runs one phase of the tests, and adds its duration to target/phases. Without arguments, prints that list.
#   usage: scripts/phase.sh [NAME COMMAND [ARGUMENT...]]
set -u
list=$(dirname "$0")/../target/phases
[ $# -gt 0 ] || exec cat "$list"

name=$1
shift
began=$(date +%s)
"$@"
status=$?
mkdir -p "${list%/*}"
printf '%5d s  %s\n' $(($(date +%s) - began)) "$name" | tee -a "$list"
exit $status
