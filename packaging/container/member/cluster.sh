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
  elif query_all ACL USERS | grep -qx $marker; then
    note "resuming the addition of a shard"
    touch "$data/reconcile.state" || exit
  elif lacks_shard; then
    query_all ACL SETUSER $marker off > /dev/null
  fi
  vedette cluster reconcile "${nodes[@]/%/:$port}" --replicas "${REPLICAS:-1}" "${options[@]}" "${tls_options[@]}" &
  trap 'kill $!' TERM INT HUP
  wait $! || exit
  query_all ACL DELUSER $marker > /dev/null
}

query_all() {
  local node
  for node in "${nodes[@]}"; do query "$node" "$@" || true; done
}

# Succeeds if every server lists fewer masters than the cluster should have.
lacks_shard() {
  local node view
  for node in "${nodes[@]}"; do
    view=$(query "$node" CLUSTER NODES) || return 1
    [ "$(cut -d ' ' -f 3 <<< "$view" | grep -c master)" -lt $((${#nodes[@]} / (${REPLICAS:-1} + 1))) ] || return 1
  done
}

# Requests a failover from one of this master's replicas. Fails if it has none.
fail_over_shard() {
  local id address flags link
  id=$(own CLUSTER MYID) || return 1
  while read -r _ address flags _ _ _ _ link _; do
    [[ $flags != *fail* && $link == connected ]] || continue
    address=${address%%@*}
    "$ask" "${address%:*}" "$port" CLUSTER FAILOVER
    return 0
  done < <(own CLUSTER REPLICAS "$id")
  return 1
}
