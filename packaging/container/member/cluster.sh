# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Creating a cluster, and the planned failover of one shard.

create_cluster() {
  local nodes node info addresses=() tls=()
  read -ra nodes <<< "${NODES:?}"
  for node in "${nodes[@]}"; do
    until info=$("$ask" "$node" "$port" CLUSTER INFO 2> /dev/null); do
      note "waiting for $node"
      sleep 2
    done
    if [[ $info == *cluster_slots_assigned:16384* ]]; then
      note "$node already belongs to a cluster; nothing to do"
      return
    fi
    addresses+=("$node:$port")
  done
  [ -z "${TLS_DIR:-}" ] || tls=(--tls --cacert "$TLS_DIR/ca.crt" --cert "$TLS_DIR/tls.crt" --key "$TLS_DIR/tls.key")
  exec vedette cluster create "${addresses[@]}" --replicas "${REPLICAS:-1}" "${tls[@]}"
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
