# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Makes the sentinels forget removed pods. Until then, those count towards majorities and the minimum in-sync size.

forget_removed() {
  local host views
  await "the sentinels agree on the master" master "$quorum"
  views=$(group_views)
  [ -n "$views" ] || fail "no sentinel replies"
  for host in $(surplus "${nodes[@]}" <<< "$views"); do
    await "$host has stopped" has_stopped "$host" "$port"
    await "$host is forgotten" forget_member "$host" "$port"
  done
  for host in $(surplus "${sentinels[@]}" <<< "$views"); do
    await "$host does not vote" forget_member "$host" 26379
  done
  reset_sentinels "${nodes[@]}"
  reset_sentinels "${sentinels[@]}"
}

# Prints one sentinel's description of all servers and sentinels.
sentinel_view() {
  query_sentinel "$1" MASTER "$family" && query_sentinel "$1" REPLICAS "$family" && query_sentinel "$1" SENTINELS "$family"
}

group_views() {
  local sentinel
  for sentinel in "${sentinels[@]}"; do
    sentinel_view "$sentinel" && query_sentinel "$sentinel" QUORUM STATUS "$family"
  done
}

# Like group_views, but fails if a reply is missing.
complete_views() {
  local sentinel
  for sentinel in "${sentinels[@]}"; do
    { sentinel_view "$sentinel" && query_sentinel "$sentinel" QUORUM STATUS "$family"; } || fail "$sentinel does not reply"
  done
}

# forget_member HOST PORT: removes a server from the map of quorum mode, or a sentinel from the voters.
forget_member() {
  local sentinel reply classic=0
  for sentinel in "${sentinels[@]}"; do
    if [ "$(query_sentinel "$sentinel" QUORUM STATUS "$family" | field state)" = off ]; then
      classic=$((classic + 1))
    elif reply=$(query_sentinel "$sentinel" QUORUM FORGET "$family" "$1" "$2") || [[ $reply == *'No server or voter'* ]]; then
      return
    else
      echo "$sentinel: ${reply:-no reply}"
    fi
  done
  [ $classic -ge "$quorum" ]
}

# reset_sentinels HOST...: resets, one at a time, the sentinels that list further pods of the hosts' StatefulSet.
reset_sentinels() {
  local sentinel
  await "all sentinels reply" complete_views
  [ -n "$(surplus "$@" <<< "$awaited")" ] || return 0
  for sentinel in "${sentinels[@]}"; do
    await "$sentinel lists exactly the pods that stay" reset_sentinel "$sentinel" "$@"
  done
}

# Succeeds if the sentinel lists no surplus pod, but all the others.
reset_sentinel() {
  local sentinel=$1 view host
  shift
  view=$(sentinel_view "$sentinel") || fail "${view:-no reply}"
  if [ -n "$(field ip <<< "$view" | surplus "$@")" ]; then
    [[ $view != *failover_in_progress* ]] || fail "a failover is in progress"
    require_all_replicas "$(field ip <<< "$view" | head -n 1)"
    query_sentinel "$sentinel" RESET "$family"
    return 1
  fi
  for host in "${nodes[@]}" "${sentinels[@]}"; do
    [ "$host" = "$sentinel" ] || grep -qxF "$host" <<< "$view" || fail "$host is missing"
  done
}

# require_all_replicas MASTER: after a reset, a sentinel finds only the replicas that are connected to the master.
require_all_replicas() {
  local info host
  info=$(query "$1" INFO replication)
  [[ $info == *role:master* ]] || fail "the master $1 is down or changing"
  for host in "${nodes[@]}"; do
    [[ $host == "$1" || $info == *"ip=$host,port=$port,state=online"* ]] || fail "$host is not connected to the master"
  done
}
