# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# Keeps a terminating pod running while another pod of its StatefulSet is down. A rolling update with the Parallel policy ignores
# the pods with lower numbers, and so does `kubectl delete`.

# health HOST CHECK: prints the HTTP status of a node's health check, or nothing without a response.
health() {
  # shellcheck disable=SC2016 # the inner shell expands them
  timeout 5 bash -c 'exec 3<> "/dev/tcp/$0/$1" && printf "GET /health/%s HTTP/1.0\r\nHost: localhost\r\n\r\n" "$2" >&3 \
    && read -r _ status _ <&3 && echo "$status"' "$1" "$HEALTH_PORT" "$2" 2> /dev/null
}

# readiness HOST CHECK: prints yes or no, or nothing if the pod does not reply. CHECK applies to a node.
readiness() {
  local reply
  if [ -n "${HEALTH_PORT:-}" ]; then
    case $(health "$1" "$2") in 200) echo yes ;; ?*) echo no ;; esac
  elif reply=$(PROBE_HOST=$1 check_ready 2> /dev/null); then
    echo yes
  elif [[ $reply != *'no reply' && $reply != *BUSY* ]]; then
    echo no
  fi
}

# Succeeds if this pod is ready, so that the others may depend on it. Waits for a busy one to reply.
may_be_needed() {
  local state own_host=${PROBE_HOST:-127.0.0.1}
  [ -n "${PEER_WAIT_SECONDS:-}" ] || return 1
  until state=$(readiness "$own_host" ready) && [ -n "$state" ]; do
    [ $SECONDS -lt "$PEER_WAIT_SECONDS" ] && ! is_closed "$own_host" "$port" || return 1
    sleep 1
  done
  [ "$state" = yes ]
}

# await_peer HOST NAME: waits for the host as long as that name exists.
await_peer() {
  until [ "$(readiness "$1" node)" = yes ] || ! resolves "$2"; do
    [ $SECONDS -lt "$PEER_WAIT_SECONDS" ] || fail "stopping, although $1 is not ready"
    note "waiting for $1"
    sleep 1
  done
}

await_peers() {
  local pod=${NAME%%.*} service=${NAME#*.} number host
  for ((number = 0; number < ${pod##*-}; number++)); do
    # These pods must exist, even if they have no address, until `helm uninstall` deletes the Service.
    await_peer "$(pod_host "$NAME" "$number")" "$service" &
  done
  while host=$(pod_host "$NAME" $((number + 1))) && resolves "$host"; do
    if getent hosts "$host" > /dev/null; then
      await_peer "$host" "$host" &
      number=$((number + 1))
    else
      [ $SECONDS -lt "$PEER_WAIT_SECONDS" ] || fail "stopping, although DNS is down"
      sleep 1
    fi
  done
  # Pods that are deleted together must see each other as ready, and the Service proxy needs time to drop this one.
  sleep 2
  wait
}
