# shellcheck shell=sh disable=SC2154,SC2034 # the parts of vedette-takeover share variables
# The pairs of Redis and Vedette services, and switching between the two.

is() {
  [ -n "$systemd" ] && systemctl --quiet "is-$1" "$2" 2> /dev/null
}

is_alias() {
  case $(readlink "$1") in */vedette*) ;; *) return 1 ;; esac
}

# select_instance FILE: sets the variables that describe the instance with this configuration file.
select_instance() {
  file=$1
  case $file in redis*) kind=server runtime=redis ;; *) kind=sentinel runtime=sentinel ;; esac
  instance=$(echo "${file%.conf}" | sed -E 's/^(redis|sentinel)-?//')
  short_name=$runtime
  runtime=$runtime${instance:+-$instance}
  theirs=redis-$kind${instance:+@$instance}
  ours=vedette-$kind${instance:+@$instance}
  template=vedette-$kind${instance:+@}
  state=$work/$file
  # These record the situation at the start of this run. "named": Redis's name already refers to Vedette.
  active='' enabled='' named=''
  [ ! -e "$state.active" ] || active=yes
  [ ! -e "$state.enabled" ] || enabled=yes
  [ ! -e "$state.named" ] || named=yes
  group=redis
  [ ! -s "$state.group" ] || group=$(cat "$state.group")
}

record_instance() {
  current=$theirs
  if is_alias "$units/$theirs.service"; then
    touch "$state.named"
    current=$ours
  fi
  ! is active "$current" || touch "$state.active"
  ! is enabled "$current" || touch "$state.enabled"
  [ -z "$systemd" ] || systemctl show --value -p Group "$current" | sed '/^\(vedette\)\?$/d' > "$state.group"
  directives "/etc/redis/$file" > "$state.directives"
}

# Finds the instances, servers first, and records their state.
load_instances() {
  directory=$root/etc/redis
  [ -z "$back" ] || directory=$root/etc/vedette
  instances='' reversed=''
  for path in "$directory"/redis.conf "$directory"/redis-*.conf "$directory"/sentinel.conf "$directory"/sentinel-*.conf; do
    case ${path##*/} in *[!A-Za-z0-9_.:-]*) continue ;; esac
    [ -e "$path" ] || continue
    select_instance "${path##*/}"
    [ -z "$back" ] || is_alias "$units/$theirs.service" || continue
    instances="$instances $file" reversed="$file $reversed"
    record_instance
  done
  groups=redis
  [ -n "$root" ] || groups=$(id -Gn redis 2> /dev/null || echo redis)
}

each_instance() {
  for each in $instances; do
    select_instance "$each"
    "$1"
  done
}

# Sentinels first, so that they do not see their master stop.
each_instance_reversed() {
  for each in $reversed; do
    select_instance "$each"
    "$1"
  done
}

stop_service() {
  [ -n "$active" ] || return 0
  if [ -n "$named" ]; then
    stop "$ours"
    return
  fi
  if [ -e "$state.unsaved" ]; then
    echo "  $theirs has no persistence, so it saves once"
    [ -n "$dry" ] || [ "$(query CONFIG SET save '86400 1')" = OK ] || fail "$theirs refused CONFIG SET save."
    note "$theirs had no persistence. Its data was passed on in a dump, which every later start loads unless you delete it."
  fi
  stop "$theirs"
}

# A Vedette that ran beside Redis is about to get other files.
stop_unrelated_vedette() {
  [ -n "$named" ] || ! is active "$ours" || stop "$ours"
}

# Membership also keeps the group redis from being deleted with its user, when Redis is purged.
join_groups() {
  [ -z "$root" ] || return 0
  for joined in $groups; do
    ! id -Gn vedette | tr ' ' '\n' | grep -qxF "$joined" || continue
    on_failure gpasswd --delete vedette "$joined"
    run usermod --append --groups "$joined" vedette
  done
}

# Prints the drop-in that keeps the socket, the PID file and the file permissions as clients know them.
service_settings() {
  printf '%s\n' '[Service]' "Group=$group" "SupplementaryGroups=vedette $groups" "RuntimeDirectory=$runtime" RuntimeDirectoryMode=2755
  ! has_own_directory || echo "ReadWritePaths=\"-$(vedette_directory)\""
  required_access | sed -n 's/^w \(.*\)/ReadWritePaths="-\1"/p'
}

# switch enable|disable UNIT
switch() {
  [ "$1" = enable ] && inverse=disable || inverse=enable
  [ -z "$systemd" ] || on_failure sh -c "systemctl daemon-reload && systemctl $inverse '$2'"
  control "$1" "$2"
}

name_vedette() {
  if [ -z "$named" ]; then
    [ -z "$enabled" ] || switch disable "$theirs"
    if [ -e "$units/$theirs.service" ] || [ -h "$units/$theirs.service" ]; then
      move "$units/$theirs.service" "$units/$theirs.service.before-takeover"
    fi
    [ -z "$enabled" ] || is enabled "$ours" || switch enable "$ours"
    link "/usr/lib/systemd/system/$template.service" "$units/$theirs.service"
  fi
  if [ -z "$instance" ]; then
    [ ! -h "$units/$short_name.service" ] || remove "$units/$short_name.service"
    link "/usr/lib/systemd/system/$template.service" "$short_names/$short_name.service"
  fi
  write "$units/$ours.service.d/takeover.conf" "$(service_settings)"
}

name_redis() {
  remove "$units/$theirs.service"
  [ -n "$instance" ] || remove "$short_names/$short_name.service"
  [ -z "$enabled" ] || switch disable "$ours"
  remove "$units/$ours.service.d/takeover.conf"
  remove "$units/$template.service.d/takeover.conf"
  if [ -e "$units/$theirs.service.before-takeover" ]; then
    move "$units/$theirs.service.before-takeover" "$units/$theirs.service"
  fi
}

# Redis's package scripts stop and restart its services by name, which would now affect Vedette.
install_policy() {
  ! is_alias "$policy" || return 0
  if [ -e "$policy" ] || [ -h "$policy" ]; then move "$policy" "$policy.before-takeover"; fi
  link /usr/lib/vedette/takeover/policy-rc.d "$policy"
}

remove_policy() {
  is_alias "$policy" || return 0
  remove "$policy"
  if [ -e "$policy.before-takeover" ] || [ -h "$policy.before-takeover" ]; then move "$policy.before-takeover" "$policy"; fi
}

# start UNIT: starts a unit, and shows its log if that fails.
start() {
  [ -n "$systemd" ] || return 0
  on_failure systemctl stop "$1"
  [ -n "$dry" ] || systemctl reset-failed "$1" 2> /dev/null || true
  control start "$1" && return 0
  log=$(setting logfile)
  [ -n "$back" ] || log=/var/log/vedette/${log##*/}
  { [ ! -f "$log" ] || tail -n 8 "$log"; journalctl --quiet --no-pager -n 5 -u "$1"; } | sed 's/^/    /' >&2
  fail "$1 did not start."
}

# keep_written_data UNIT DIRECTORY NAME...: part of the rollback. Clients may already have written to Vedette.
keep_written_data() (
  systemctl stop "$1"
  cd "$2" || exit 1
  shift 2
  mkdir -p "rolled-back-$stamp"
  for name; do [ ! -e "$name" ] || cp -al "$name" "rolled-back-$stamp/"; done
  echo "Writes that Vedette accepted before the rollback are in $PWD/rolled-back-$stamp." >&7
)

start_vedette() {
  [ -n "$active" ] || return 0
  # A running service keeps its old settings until its next restart.
  [ -n "$copying" ] || [ -z "$named" ] || return 0
  start "$ours"
  [ "$kind" = sentinel ] || [ -z "$systemd" ] || on_failure keep_written_data "$ours" "$(vedette_directory)" \
    "$(setting dbfilename dump.rdb)" "$(setting appenddirname appendonlydir)"
  verify
}

start_redis() {
  [ -z "$enabled" ] || switch enable "$theirs"
  [ -z "$active" ] || start "$theirs"
}
