# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# The availability zone of a member.

# Writes the value of the label ZONE_LABEL of the Kubernetes node NODE to ZONE_FILE, and as a directive to ZONE_FILE.conf.
record_node_zone() {
  local zone=''
  api_request GET "/api/v1/nodes/${NODE:?}"
  [[ $api_status == 200* ]] || fail "cannot read the node $NODE: $api_status"
  [[ $api_response == *'"spec":'* ]] || fail "cannot read the node $NODE: the response is incomplete"
  if [[ $api_response =~ \""${ZONE_LABEL:?}"\":\ *\"([^\"]*)\" ]]; then zone=${BASH_REMATCH[1]}; fi
  [ -n "$zone" ] || note "the node $NODE has no label $ZONE_LABEL, so this pod has no zone" >&2
  write "${ZONE_FILE:?}" "$zone"
  write "$ZONE_FILE.conf" "availability-zone $(quote "$zone")"
}

# The directive has a file of its own. In sentinel.conf, it would keep an older image from starting after a rollback.
write_zone_directive() {
  local zone=${ZONE:-}
  [ -z "${ZONE_FILE:-}" ] || zone=$(< "$ZONE_FILE")
  write "$data/zone.conf" "${zone:+availability-zone $(quote "$zone")}"
}
