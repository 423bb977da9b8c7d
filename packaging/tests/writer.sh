#!/bin/bash
# Increments counters until /tmp/stop exists, each on a new connection. The arguments are those of redis-cli.
# Prints the key and the time of each acknowledged increment.
for ((number = 1; SECONDS < 1800; number++)); do
  [ ! -e /tmp/stop ] || break
  timeout 3 redis-cli "$@" -r 20 -i 0.02 INCR "written:$$:$number" 2> /dev/null | while read -r reply; do
    if [[ $reply =~ ^[0-9]+$ ]]; then echo "written:$$:$number $EPOCHREALTIME"; fi
  done
  sleep 0.05
done
