# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Creating a cluster, and the planned failover of one shard.

# From the addition of a shard until it has its slots, the servers have a disabled ACL user of this name. Uneven slots alone
# could be the operator's weights. The marker survives the loss of the Job's pod, and the state file a restart of all servers.
marker=vedette-rebalancing

create_cluster() {
  local node options=(--rebalance-if-grown --state-file "$data/reconcile.state")
  for node in "${nodes[@]}"; do
    until query "$node" CLUSTER INFO > /dev/null; do
      note "waiting for $node"
      sleep 2
    done
  done
  if [ "${REBALANCE:-true}" != true ]; then
    options=(--no-rebalance)
  elif query_all ACL USERS && grep -qx $marker <<< "$replies"; then
    note "resuming the addition of a shard"
    touch "$data/reconcile.state" || exit
  elif lacks_shard; then
    query_all ACL SETUSER $marker off
  fi
  vedette cluster reconcile "${nodes[@]/%/:$port}" --replicas "${REPLICAS:-1}" "${options[@]}" "${tls_options[@]}" &
  trap 'kill $!' TERM INT HUP
  wait $! || exit
  query_all ACL DELUSER $marker
}

# CREATE_JOB resolves only while this container runs. If the kubelet restarted it, a shrink could start between two attempts.
create_cluster_with_retries() {
  local status
  trap 'kill $!; exit 143' TERM INT HUP
  until create_cluster & wait $!; do
    status=$?
    [ -n "${RETRY_SECONDS:-}" ] || exit $status
    note "trying again in $RETRY_SECONDS s"
    sleep "$RETRY_SECONDS" & wait $!
  done
}

# Sets `replies` to those of all servers, and exits if one is missing.
query_all() {
  local node
  replies=''
  for node in "${nodes[@]}"; do
    await "$node replies to $1 $2" query "$node" "$@" > /dev/null
    replies+=$awaited$'\n'
  done
}

# Succeeds if every server lists fewer masters than the cluster should have.
lacks_shard() {
  local node
  for node in "${nodes[@]}"; do
    await "$node replies to CLUSTER NODES" query "$node" CLUSTER NODES > /dev/null
    [ "$(cut -d ' ' -f 3 <<< "$awaited" | grep -c master)" -lt $((${#nodes[@]} / (${REPLICAS:-1} + 1))) ] || return 1
  done
}

# Requests a failover from one of this master's replicas. Fails only if it is known to have none that runs.
fail_over_shard() {
  local id replicas address flags status=1
  id=$(own CLUSTER MYID) || { [[ $id != ERR* ]]; return; } # ERR: cluster mode is off.
  replicas=$(own CLUSTER REPLICAS "$id") || return 0
  while read -r _ address flags _; do
    address=${address%%@*}
    [[ -n $address && ,$flags, != *,fail,* ]] || continue
    ! query "${address%:*}" CLUSTER FAILOVER || return 0
    has_stopped "${address%:*}" "$port" || status=0
  done <<< "$replicas"
  return $status
}
