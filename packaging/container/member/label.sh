# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Keeps the label vedette.dev/role=master on the pod of the current master, for the Service that selects it.

labelled=unknown
checked_at=0

# set_label POD JSON_VALUE: succeeds also if the pod does not exist, or if a shrink has removed that other pod from the Role.
set_label() {
  api_request PATCH "/api/v1/namespaces/$NAMESPACE/pods/$1" "{\"metadata\":{\"labels\":{\"vedette.dev/role\":$2}}}"
  [[ $api_status == 200* || $api_status == 404* || ($api_status == 403* && $1 != "$POD") ]] && return
  note "cannot label the pod $1: $api_status" >&2
  sleep 2
  return 1
}

label_master() {
  local pod current state
  state=$(own_role)
  if [ -z "$state" ]; then
    is_replaced || return 0
  elif [ "$state" = master ]; then
    [ "$labelled" != yes ] || [ $((EPOCHSECONDS - checked_at)) -ge 10 ] || return 0
    # A deposed master may not know it yet. Without a majority of sentinels, the labels stay as they are.
    current=$(master $((${#sentinels[@]} / 2 + 1))) || return 0
    if [ "$current" = "$NAME $port" ]; then
      # A pod on a lost node cannot remove its own label.
      for pod in $PODS; do
        [ "$pod" = "$POD" ] || [ "$labelled" = yes ] || set_label "$pod" null || return 0
      done
      set_label "$POD" '"master"' || return 0
      [ "$labelled" = yes ] || note "$POD is the master"
      labelled=yes checked_at=$EPOCHSECONDS
      return
    fi
  fi
  [ "$labelled" = no ] || ! set_label "$POD" null || labelled=no
}
