# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Removes the hosts that NODES does not list from a group of `vedette node`.

remove_nodes() {
  local host view views=''
  for host in "${nodes[@]}"; do
    view=$(query_sentinel "$host" NODE SHOW) && views+=$view$'\n'
  done
  if [ -z "$views" ] && host=$(next_pod "${nodes[@]}"); then
    refuse "cannot find out whether $host is a member, because no node that stays replies. Repair the group first"
  fi
  # The group refuses to remove a running host while another is down, so the hosts that are down go first.
  local down=() running=()
  for host in $(surplus "${nodes[@]}" <<< "$views"); do
    if query_sentinel "$host" MYID > /dev/null; then running+=("$host"); else down+=("$host"); fi
  done
  for host in "${down[@]}" "${running[@]}"; do
    await "$host is removed" vedette group remove "$host" --node "${nodes[0]}" "${tls_options[@]}"
  done
}
