# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Prepares a deployment for fewer pods, while the surplus pods still run. NODES and SENTINELS list the pods that stay.
#
# This also runs before upgrades and rollbacks that remove nothing. Those must succeed even if the deployment is down.

refuse() { fail "refusing to remove pods: $*"; }

# Also succeeds while the cluster's DNS is down, because getent reports that like a name that does not exist.
resolves() {
  getent hosts "$1" > /dev/null && return
  [ -n "${KUBERNETES_SERVICE_HOST:-}" ] || return 1
  ! getent hosts kubernetes.default.svc > /dev/null || getent hosts "$1" > /dev/null
}

# pod_host HOST NUMBER: prints the host name of another pod of the same StatefulSet.
pod_host() {
  local pod=${1%%.*}
  echo "${pod%-*}-$2${1#"$pod"}"
}

# surplus HOST...: prints the further pods of the hosts' StatefulSet that standard input mentions, the highest number first.
surplus() {
  tr -s ' ,:=\r' '\n' | grep -xE "$(pod_host "$1" '[0-9]+')" | grep -vxF "$(printf '%s\n' "$@")" | sort -urV
}

# next_pod HOST...: prints the first pod after these, if it has an address.
next_pod() {
  local host
  host=$(pod_host "$1" $#)
  resolves "$host" && echo "$host"
}

# await DESCRIPTION COMMAND...: repeats the command until it succeeds, and sets `awaited` to its output. Exits after WAIT_SECONDS.
await() {
  local description=$1 deadline=$((SECONDS + ${WAIT_SECONDS:-120}))
  shift
  note "waiting until $description"
  until awaited=$("$@" 2>&1); do
    [ $SECONDS -lt $deadline ] || fail "gave up waiting until $description${awaited:+: $awaited}"
    sleep 1
  done
}

shrink_cluster() {
  local node next view views='' leaving
  for node in "${nodes[@]}"; do
    view=$(query "$node" CLUSTER NODES) && views+=$view$'\n'
  done
  if next=$(next_pod "${nodes[@]}"); then
    if view=$(query "$next" CLUSTER NODES); then
      # The pods that stay may be down, or have an outdated map.
      views+=$(grep -E 'connected [0-9]' <<< "$view")
    elif [[ $views != *'connected '[0-9]* ]]; then
      refuse "cannot find out whether $next owns slots: ${view:-no reply}. Repair the cluster first"
    fi
  fi
  leaving=$(surplus "${nodes[@]}" <<< "$views")
  [ -n "$leaving" ] || { note "no member of the cluster is removed" && return; }
  # That Job would add the drained pods again.
  [ -z "${CREATE_JOB:-}" ] || await "the Job that extends the cluster has finished or is deleted" create_job_has_ended
  note "draining ${leaving//$'\n'/ }"
  exec vedette cluster shrink "${nodes[@]/%/:$port}" --replicas "${REPLICAS:-1}" "${tls_options[@]}"
}

create_job_has_ended() { ! resolves "$CREATE_JOB"; }

shrink_group() {
  local views leaving_servers leaving_sentinels host
  views=$(group_views; next_pod "${nodes[@]}"; next_pod "${sentinels[@]}")
  leaving_servers=$(surplus "${nodes[@]}" <<< "$views")
  leaving_sentinels=$(surplus "${sentinels[@]}" <<< "$views")
  # Sentinels also remember pods that were removed long ago.
  if [ -z "$(for host in $leaving_servers $leaving_sentinels; do ! resolves "$host" || echo "$host"; done)" ] \
    && [ -z "$(master 1 | surplus "${nodes[@]}")" ]; then
    note "no running member of $family is removed"
    return
  fi
  require_min_in_sync "$views"
  await "the pods that stay are ready and in sync" staying_pods_are_ready
  # The first views may lack replies.
  await "all sentinels reply" complete_views
  views+=$'\n'$awaited
  require_min_in_sync "$views"
  leaving_sentinels=$(surplus "${sentinels[@]}" <<< "$views")

  await "the master is on a pod that stays" move_master

  [ -n "$leaving_sentinels" ] || return 0
  for host in "${sentinels[@]}"; do
    await "$host has the quorum $quorum" query_sentinel "$host" SET "$family" quorum "$quorum"
  done
  # One at a time, so that the voters keep their majority.
  for host in $leaving_sentinels; do
    query_sentinel "$host" REMOVE "$family" > /dev/null
    await "$host does not vote" forget_member "$host" 26379
  done
  reset_sentinels "${sentinels[@]}"
}

require_min_in_sync() {
  local needed
  needed=$(field min-in-sync <<< "$1" | sort -n | tail -n 1)
  [ "${needed:-0}" -le ${#nodes[@]} ] || refuse "writes need at least $needed servers. Shrink in smaller steps, or lower write-quorum first"
}

staying_pods_are_ready() {
  local host reason
  for host in "${nodes[@]}"; do
    reason=$(PROBE_HOST=$host check_ready) || refuse "$host is ${reason#*: }"
    [[ $(query "$host" INFO replication) =~ role:master|master_link_status:up ]] || refuse "$host is not connected to its master"
  done
  for host in "${sentinels[@]}"; do
    reason=$(PROBE_HOST=$host port=26379 check_ready) || refuse "$host is ${reason#*: }"
  done
}

# move_master: succeeds if the master stays. Otherwise requests a failover to a pod that stays.
move_master() {
  local current host targets=()
  current=$(master ${#sentinels[@]}) || fail "the sentinels disagree on the master"
  if [ -z "$(surplus "${nodes[@]}" <<< "$current")" ]; then
    [[ $(query "${current% *}" ROLE) == master* ]]
    return
  fi
  for host in "${nodes[@]}"; do targets+=(TO "$host" "$port"); done
  query_sentinel "${sentinels[0]}" FAILOVER "$family" "${targets[@]}"
  return 1
}
