# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# The planned failover before a master stops.

# Prints this server's role, or "stopped". Prints nothing for a server that is busy, which may well be the master.
own_role() {
  local reply
  if reply=$(own ROLE 2> /dev/null); then
    echo "${reply%%$'\n'*}"
  elif is_closed "${PROBE_HOST:-127.0.0.1}" "$port"; then
    echo stopped
  fi
}

# Succeeds if a majority of the sentinels name another master.
is_replaced() {
  local current
  current=$(master $((${#sentinels[@]} / 2 + 1))) && [ "$current" != "$NAME $port" ]
}

# hand_over DEADLINE: succeeds once this server is not the master, or has no possible successor.
hand_over() {
  local deadline=$1 indexes_deadline=$(($1 - 20)) refusals=0
  while [ $SECONDS -lt "$deadline" ]; do
    case $(own_role) in
      '') ! is_replaced || return 0 ;;
      master)
        if [ $SECONDS -lt $indexes_deadline ] && replica_loads_indexes; then
          note "waiting for a replica's search indexes"
        elif ! request_failover; then
          [ $((++refusals)) -lt "$(refusals_max)" ] || return 0
        fi
        ;;
      *) return 0 ;;
    esac
    sleep 1
  done
  note "stopping without a confirmed failover" >&2
  return 1
}

request_failover() {
  if [ ${#sentinels[@]} = 0 ]; then
    fail_over_shard
  else
    # After the failover, another request would depose the successor.
    ! is_replaced && fail_over_group
  fi
}

# A restarted replica connects at once, but cannot be promoted while DNS caches have its old address.
refusals_max() {
  if [[ $(own INFO replication) != *connected_slaves:0* ]]; then
    echo 40
  elif [ ${#sentinels[@]} != 0 ]; then
    echo 20
  else
    echo 1
  fi
}

# Requests a failover. Fails if every sentinel refuses or is down.
fail_over_group() {
  local sentinel reply status=1
  for sentinel in "${sentinels[@]}"; do
    reply=$(query_sentinel "$sentinel" FAILOVER "$family")
    note "$sentinel: ${reply:-no reply}"
    case $reply in
      OK | INPROG*) return 0 ;;
      '')
        ! has_stopped "$sentinel" 26379 || continue
        # It may have started the failover.
        ! is_replaced || return 0
        status=0
        ;;
    esac
  done
  return $status
}

# The failover comes first, because a terminating pod has already left its Service.
leave() {
  local deadline=$((${WAIT_SECONDS:-120} + 20))
  # The chart sets that wait to half of the grace period, so a quarter remains for the final snapshot.
  [ -z "${PEER_WAIT_SECONDS:-}" ] || deadline=$((PEER_WAIT_SECONDS * 3 / 2))
  if may_be_needed; then await_peers & fi
  # While it waits, a replica can be promoted.
  while hand_over $deadline && [ -n "$(jobs -r)" ]; do sleep 1; done
  wait
}
