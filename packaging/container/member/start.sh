# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Writes a member's configuration from its environment at every start, and runs it.

# Prints the directives that servers and sentinels share.
common_directives() {
  [ "$role" = node ] || echo "protected-mode no"
  echo "include $data/zone.conf"
  [ -z "${CONFIG:-}" ] || echo "include $CONFIG"
  echo "dir $data"
  if [ -z "${TLS_DIR:-}" ]; then
    echo "port $port"
  else
    printf '%s\n' "port 0" "tls-port $port" "tls-replication yes" "tls-cluster yes" "tls-cert-file $TLS_DIR/tls.crt" \
      "tls-key-file $TLS_DIR/tls.key" "tls-ca-cert-file $TLS_DIR/ca.crt" "tls-auto-reload-interval 60"
  fi
}

lines=()
program=(vedette-server)

start_server() {
  enforce_passwords
  write_zone_directive
  write "$data/redis.conf" "$(common_directives)" "${lines[@]}"
  exec "${program[@]}" "$data/redis.conf" "$@" - <<< "$(password_directives requirepass masterauth)"
}

start_node() {
  if [ -n "${CLUSTER_SECRET:-}" ]; then
    # A pipe keeps the secret off the volume, where an earlier release has left a copy.
    rm -f "$data/cluster.secret"
    local pipe
    exec {pipe}<<< "$CLUSTER_SECRET"
    export VEDETTE_CLUSTER_SECRET_FILE=/dev/fd/$pipe
    # The node opens it after `launch` has changed the user. Only a process that has the descriptor can reach it.
    [ $EUID != 0 ] || chmod a+r "$VEDETTE_CLUSTER_SECRET_FILE"
  fi
  program=(vedette node)
  start_server "$@"
}

# Succeeds if this server has lost its volume, and one of its replicas has keys, or may have once it has started.
needs_failover() {
  local sentinel replica reply replicas=''
  [ -z "$(find "$data" -maxdepth 1 \( -name redis.conf -o -name '*.rdb' -o -name 'appendonly*' \))" ] || return 1
  for sentinel in "${sentinels[@]}"; do
    reply=$(query_sentinel "$sentinel" REPLICAS "$family") && replicas+=$reply$'\n'
  done
  [ -n "$replicas" ] || return 0
  for replica in $(field ip <<< "$replicas" | sort -u); do
    [ "$(query "$replica" PING)" = PONG ] && reply=$(query "$replica" INFO keyspace) && [[ $reply != *keys=* ]] || return 0
  done
  return 1
}

# may_replicate HOST: a replica waits for its master. If the whole group restarts, the sentinels would otherwise promote the
# first replica that runs, however stale. An empty master needs that failover, so this wait is shorter than the master's.
may_replicate() {
  local states
  [ -z "$(query "$1" PING)" ] || return 0
  # Quorum mode promotes only in-sync copies.
  states=$(group_views | field state)
  [[ -z $states || $states == *off* ]] || return 0
  note "waiting for the master $1"
  [ $SECONDS -ge "${master_deadline:=$((SECONDS + ${WAIT_SECONDS:-120} / 4))}" ]
}

# may_start_with MASTER: an empty master waits for its failover. If none comes, replica-refuse-empty-master protects the data.
may_start_with() {
  if [ "$1" != "$NAME $port" ]; then
    may_replicate "${1% *}"
    return
  fi
  needs_failover || return 0
  note "this master's volume is empty, but a replica may have data; waiting for a failover"
  [ $SECONDS -ge "${failover_deadline:=$((SECONDS + ${WAIT_SECONDS:-120}))}" ]
}

start_replicated() {
  local current
  note "querying ${sentinels[*]} for the master of $family"
  until current=$(master "$quorum") && may_start_with "$current"; do
    sleep 2
    record_password
  done
  note "the master is $current"
  lines+=("replica-announce-ip $NAME" "replica-announce-port $port" "replica-refuse-empty-master yes")
  [ "$current" = "$NAME $port" ] || lines+=("replicaof $current")
  start_server "$@"
}

start_cluster_node() {
  # With IP addresses in the map, the nodes would not find one another after all of them have moved.
  lines+=("cluster-enabled yes" "cluster-announce-ip $NAME" "cluster-announce-hostname $NAME" "cluster-preferred-endpoint-type hostname")
  lines+=("cluster-auto-rejoin yes")
  # The node's name on the event bus. If it differed from the one in the map, the console would list the node twice.
  lines+=("replica-announce-ip $NAME")
  start_server "$@"
}

# Prints FIRST_MASTER, unless another sentinel runs and may know a later master.
first_master() {
  local sentinel reply
  for sentinel in "${sentinels[@]}"; do
    if [ "$sentinel" = "$NAME" ] || has_stopped "$sentinel" 26379; then continue; fi
    if ! reply=$(query_sentinel "$sentinel" GET-MASTER-ADDR-BY-NAME "$family") || [ -n "$reply" ]; then
      fail "waiting for $sentinel to name the master"
    fi
  done
  echo "$FIRST_MASTER 6379"
}

# A sentinel's file holds its votes and its view of the group, which are kept. The settings below are replaced.
start_sentinel() {
  local file=$data/sentinel.conf current state=''
  local replaced='protected-mode|include|dir|port|tls-[a-z-]+|requirepass|user default'
  replaced+='|sentinel (resolve-hostnames|announce-[a-z]+|down-after-milliseconds|auth-pass|sentinel-pass)'
  if [ -s "$file" ]; then
    state=$(sed -E -e "/^($replaced) /d" -e "s/^(sentinel monitor $family [^ ]+ [0-9]+) [0-9]+\$/\\1 $quorum/" "$file")
  fi
  # A sentinel that `shrink` has removed has a file, but no master.
  if [[ $state != *'sentinel monitor '* ]]; then
    until current=$(master 1 || first_master); do
      sleep 2
      record_password
    done
    note "a new sentinel; the master of $family is $current"
    until getent hosts "${current% *}" > /dev/null; do sleep 1; done
    state+=$'\n'"sentinel monitor $family $current $quorum"
  fi
  lines+=("sentinel resolve-hostnames yes" "sentinel announce-hostnames yes" "sentinel announce-ip $NAME"
    "sentinel announce-port $port" "sentinel down-after-milliseconds $family ${DOWN_AFTER_MILLISECONDS:-5000}")
  enforce_passwords
  write_zone_directive
  write "$file" "$(common_directives)" "$state" "${lines[@]}"
  exec vedette-server "$file" "$@" --sentinel - \
    <<< "$(password_directives requirepass "sentinel auth-pass $family" "sentinel sentinel-pass")"
}
