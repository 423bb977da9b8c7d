#!/bin/sh
# Records the dumps in this directory from Redis 8.8 and Valkey 9.1.
#   usage: scripts/with-peers.sh store-verticle/src/test/resources/dumps/record.sh
set -eu
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# Runs the common commands and those on standard input, and stores the dump under the given name.
record() {
  "$1" --port 0 --unixsocket "$work/socket" --dir "$work" --save '' --rdbcompression no > "$work/log" &
  until redis-cli -s "$work/socket" ping > /dev/null 2>&1; do sleep 0.1; done
  {
    cat << 'COMMANDS'
SET string hello PXAT 33000000000000
RPUSH list a 1 b
SADD set a b
ZADD zset 1.5 a
HSET hash a 1
HSETEX field-ttl PXAT 33000000000000 FIELDS 1 a 1
XADD stream 1-1 a b
XGROUP CREATE stream g 0
XGROUP CREATECONSUMER stream g never-active
XREADGROUP GROUP g reader STREAMS stream >
COMMANDS
    cat
    echo "SHUTDOWN SAVE"
  } | redis-cli -s "$work/socket"
  wait
  mv "$work/dump.rdb" "$here/$2.rdb.bin"
}

record "$REDIS8" redis-8.8 << 'COMMANDS'
XADD nacked 1-1 a b
XADD nacked 2-1 a b
XADD nacked 3-1 a b
XGROUP CREATE nacked g 0
XREADGROUP GROUP g reader STREAMS nacked >
XNACK nacked g FATAL IDS 1 3-1
XNACK nacked g SILENT IDS 1 1-1
XADD idempotent 33000000000000-1 a b
XADD idempotent 33000000000000-2 a b
XCFGSET idempotent IDMP-DURATION 500 IDMP-MAXSIZE 7
XIDMPRECORD idempotent producer first 33000000000000-1
XIDMPRECORD idempotent producer second 33000000000000-2
ARSET array 0 short 12 1.5 "a string that is not short"
ARSET array 100000000000 sparse
ARINSERT array inserted
VADD vectors VALUES 2 1 2 element
COMMANDS

record "$VALKEY9" valkey-9.1 << 'COMMANDS'
HSETEX year-9999 PXAT 253402300799000 FIELDS 1 a 1
HSETEX far PXAT 9223372036854775001 FIELDS 1 a 1
FUNCTION LOAD "#!lua name=peeking\nserver.register_function('peek', function(k) return server.call('get', k[1]) end)"
COMMANDS
