# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Creating a cluster, and the planned failover of one shard.

create_cluster() {
  local nodes node addresses=() options=()
  read -ra nodes <<< "${NODES:?}"
  for node in "${nodes[@]}"; do
    until "$ask" "$node" "$port" CLUSTER INFO > /dev/null 2>&1; do
      note "waiting for $node"
      sleep 2
    done
    addresses+=("$node:$port")
  done
  [ -z "${TLS_DIR:-}" ] || options=(--tls --cacert "$TLS_DIR/ca.crt" --cert "$TLS_DIR/tls.crt" --key "$TLS_DIR/tls.key")
  [ "${REBALANCE:-true}" = true ] || options+=(--no-rebalance)
  exec vedette cluster reconcile "${addresses[@]}" --replicas "${REPLICAS:-1}" "${options[@]}"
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
