# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# The readiness probe. It decides which pods get traffic, and when a rolling update may stop the next one.

not_ready() {
  note "not ready: $*"
  exit 1
}

check_ready() {
  local reply info
  reply=$(own PING)
  # An unusable PASSWORD_FILE must not take every running pod out of its Service.
  [[ $reply != NOAUTH* || -z ${PASSWORD_FILE:-} || -n $password ]] || return 0
  [ "$reply" = PONG ] || not_ready "${reply:-no reply}"
  info=$(own INFO) || not_ready "${info:-no reply}"
  case $info in
    *sentinel_masters:*) check_sentinel ;;
    *loading_indexes:1*) not_ready "the server is building its search indexes" ;;
    *cluster_joined:0*) not_ready "the node has not joined a cluster that has slots" ;;
    *master_link_down_since_seconds:-1*) not_ready "the replica has not synchronized since it started" ;;
    *quorum_status:waiting*) not_ready "the voters have not confirmed this server's role" ;;
    *quorum_in_sync_self:0*) not_ready "the server is not in the in-sync set" ;;
  esac
}

# Succeeds if one of this master's replicas is building its search indexes, which delays a failover.
replica_loads_indexes() {
  local host
  for host in $(own INFO replication | sed -n 's/^slave[0-9]*:ip=\([^,]*\),.*/\1/p'); do
    [[ $(query "$host" INFO persistence) != *loading_indexes:1* ]] || return 0
  done
  return 1
}

check_sentinel() {
  local status name value state='' voter=''
  status=$(own SENTINEL QUORUM STATUS "$family") || not_ready "$family: ${status:-no reply}"
  while read -r name && read -r value; do
    case $name in state) state=$value ;; role) voter=$value ;; esac
  done <<< "$status"
  case $state/$voter in
    */leader | */follower | observing/*) ;; # A group with five voters needs no more.
    off/*) [ -z "${MUST_VOTE:-}" ] || not_ready "the sentinel has not found a master in quorum mode" ;;
    *) not_ready "the sentinel does not vote; its state is $state" ;;
  esac
}
