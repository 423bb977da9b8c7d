# shellcheck shell=sh disable=SC2154 # the parts of vedette-takeover share variables
# The checks before anything is stopped, and the verification after the start.

trial=vedette-takeover-trial.service
query_seconds=10
snapshot=''

problem() {
  echo "$*" >> "$work/problems"
}

refuse_on_problems() {
  [ -s "$work/problems" ] || return 0
  sed 's/^\([^ ]\)/PROBLEM: \1/' "$work/problems" >&2
  fail "Nothing was changed."
}

# query COMMAND...: sends a command to the current instance, and prints nothing if that is not possible.
query() (
  REDISCLI_AUTH=${REDISCLI_AUTH:-$(setting requirepass)}
  if [ -n "$REDISCLI_AUTH" ]; then export REDISCLI_AUTH; else unset REDISCLI_AUTH; fi
  host=$(setting bind 127.0.0.1 | sed -E -e 's/[[:space:]].*//' -e 's/^-//' -e 's/^(\*|0\.0\.0\.0)$/127.0.0.1/' -e 's/^::\*?$/::1/')
  [ "$kind" = server ] && port=$(setting port 6379) || port=$(setting port 26379)
  if [ -n "$(socket_path)" ]; then
    set -- -s "$(socket_path)" "$@"
  elif [ "$port" != 0 ]; then
    set -- -h "$host" -p "$port" "$@"
  else
    set -- -h "$host" -p "$(setting tls-port)" --tls --insecure --cert "$(absolute "$(setting tls-cert-file)")" \
      --key "$(absolute "$(setting tls-key-file)")" "$@"
  fi
  timeout "$query_seconds" redis-cli "$@" 2> /dev/null < /dev/null | tr -d '\r' || true
)

# Prints the number of keys without a TTL.
permanent_keys() {
  query INFO keyspace | awk -F '[=,]' '/^db[0-9]+:keys=/ { keys += $2 - $4 } END { print keys + 0 }'
}

# Prints "r PATH" for each file that the service reads, "w PATH" for each that it writes, and "x PATH" for each
# script, and each directory that it enters.
required_access() {
  for directive in $input_directives; do
    [ -z "$(setting "$directive")" ] || echo "r $(absolute "$(setting "$directive")" | translate)"
  done
  list_includes | grep -v '[*?]' | translate | sed 's/^/r /'
  values 'sentinel \(notification\|client-reconfig\)-script [^ ]*' | translate | sed 's/^/x /'
  case $(vedette_directory) in /var/lib/vedette*) ;; *) echo "x $(redis_directory)" ;; esac
  case $(socket_path) in
    '' | /run/"$runtime"/* | /var/run/"$runtime"/*) ;;
    *) echo "w $(dirname "$(socket_path)")" ;;
  esac
}

check_instance() {
  [ -n "$active$enabled" ] || [ -z "$systemd" ] || return 0
  required_access > "$state.access"
  sed -e "s/^r/  $ours reads/" -e "s/^w/  $ours writes/" -e "s/^x/  $ours uses/" "$state.access"
  [ -z "$(socket_path)" ] || echo "  $ours creates the socket $(socket_path) with the group $group"
  [ "$(setting cluster-enabled)" != yes ] || problem "$theirs is a Redis Cluster node. Migrate a cluster as the manual describes."
  # The JSON, Bloom, search, time series and vector set modules are built in. The trial start checks their arguments.
  module=$(values loadmodule | grep -Ev '^([^ ]*/)?(lib)?((re|redis|valkey[-_]?)?json|(re|redis|valkey[-_]?)bloom|(redi|valkey[-_]?)?search|redistimeseries|vset)([.-][^/ ]*)?\.so"?( .*)?$' | head -n 1)
  [ -z "$module" ] || problem "$theirs loads a module that Vedette lacks: ${module%% *}"
  # The log file is opened after each included file, before a later line could replace it.
  list_includes | grep -v '^/etc/redis/' | while IFS= read -r outside; do
    ! directives "$outside" | grep -q '^logfile "\?/' || problem "$outside sets logfile and is not copied. Move that line to /etc/redis/$file."
  done
  case $(vedette_directory) in
    /var/lib/vedette*) ;;
    *) note "$ours keeps its data in $(vedette_directory). Update backups that read $(redis_directory)." ;;
  esac
  if grep -q '^r /etc/vedette/.*\.\(pem\|crt\|key\)$' "$state.access"; then
    note "The certificates in /etc/redis were copied. Renew those in /etc/vedette from now on."
  fi
  [ -n "$systemd" ] || return 0
  check_drop_ins
  [ -z "$active" ] || [ -n "$named" ] || inspect_running_redis
  run_trial
}

# Finds data that Vedette would refuse, or load without being able to serve it. Damage is left to the verified start.
check_data() {
  [ "$kind" = server ] && { [ -n "$active$enabled" ] || [ -z "$systemd" ]; } || return 0
  data=$root$(redis_directory)/$(setting dbfilename dump.rdb)
  if setting appendonly | grep -qix yes; then
    data=$root$(redis_directory)/$(setting appenddirname appendonlydir)
    [ -e "$data" ] || data=$root$(redis_directory)/$(setting appendfilename appendonly.aof)
  elif [ -n "$active" ] && [ -z "$named" ]; then
    download_snapshot
  fi
  [ -e "$data" ] || return 0
  vedette check --config "$root/etc/redis/$file" "$data" > "$state.data" 2>&1 < /dev/null || true
  rm -f "$snapshot"
  grep -qE '^(OK|UNSUPPORTED): ' "$state.data" || echo "  The data of $theirs was NOT checked: $(head -n 1 "$state.data")"
  sed -nE 's/.*: unsupported( at offset [0-9]+)?: //p' "$state.data" | while IFS= read -r finding; do
    problem "$theirs has data that Vedette cannot load: $finding"
  done
  sed 's/; WARNING: /\n/g' "$state.data" | grep '^Vedette has no commands' | while IFS= read -r finding; do
    if [ -n "$allow_unusable" ]; then
      echo "  WARNING: $theirs: $finding"
    else
      problem "$theirs: $finding. Delete these keys, or pass --allow-unusable."
    fi
  done
}

# The dump of a running server lacks its recent keys. The snapshot is too large for the work directory, which is in memory.
download_snapshot() {
  snapshot=$(mktemp "$root/var/tmp/vedette-takeover.XXXXXX.rdb")
  query_seconds=3600
  query --rdb "$snapshot" > /dev/null
  query_seconds=10
  if [ -s "$snapshot" ]; then
    data=$snapshot
  else
    rm -f "$snapshot"
    echo "  $theirs refuses SYNC, so the keys written since its last save were NOT checked."
  fi
}

# systemd applies the drop-ins of Redis's unit to Vedette too, once the name is an alias.
check_drop_ins() {
  for drop_in in $(drop_ins); do
    if grep -qE '^[[:space:]]*(ExecStart=|Type=|User=|MemoryDenyWriteExecute=(yes|true|on|1))' "$drop_in"; then
      problem "$drop_in would also apply to Vedette, and sets ExecStart, Type, User or MemoryDenyWriteExecute. Remove that line."
    else
      note "$drop_in also applies to Vedette."
    fi
  done
}

drop_ins() {
  systemctl show --value -p DropInPaths "$theirs" | tr ' ' '\n' | grep -v '/takeover\.conf$' || true
}

inspect_running_redis() {
  [ -z "$(socket_path)" ] || stat -c '%G %a' "$(socket_path)" > "$state.socket" 2> /dev/null || rm -f "$state.socket"
  [ "$(query PING)" != PONG ] || touch "$state.replies"
  [ "$kind" = server ] || return 0
  permanent_keys > "$state.keys"
  ! query INFO persistence | grep -qE '^(rdb_last_bgsave|aof_last_write)_status:err' \
    || problem "$theirs cannot save its data, so it could not stop. Its log has the cause."
  # Settings that differ from the file decide which files hold the data.
  for directive in dir dbfilename appendonly; do
    live=$(query CONFIG GET "$directive" | sed -n "1{/^$directive\$/!q};2p")
    case $directive in
      dir) wanted=$(realpath -m "$(redis_directory)/") ;;
      dbfilename) wanted=$(setting dbfilename dump.rdb) ;;
      appendonly) wanted=$(setting appendonly no | tr '[:upper:]' '[:lower:]') ;;
    esac
    [ -z "$live" ] || [ "$live" = "$wanted" ] \
      || problem "$theirs runs with '$directive $live', but /etc/redis/$file has '$wanted'. Run CONFIG REWRITE first."
  done
  [ "$(setting appendonly no)" != yes ] || return 0
  query CONFIG GET save > "$state.save"
  if [ "$(sed -n 1p "$state.save")" = save ]; then
    [ -n "$(sed -n 2p "$state.save")" ] || touch "$state.unsaved"
  elif [ -z "$(setting save default)" ]; then
    problem "$theirs has no persistence and does not accept CONFIG, so stopping it would lose its data. Set REDISCLI_AUTH," \
      "or migrate by replication."
  fi
}

# Starts Vedette on a scratch copy of the configuration, in a copy of its real unit. The trial has its own network
# namespace and no data, so it cannot disturb Redis, its replicas or other sentinels.
run_trial() {
  scratch=$work/trial
  rm -rf "$scratch"
  mkdir -p "$scratch/lib" "$scratch/log"
  cp -a "$work/etc" "$scratch/etc"
  sed -n 's,^. /var/lib/vedette/,,p' "$state.access" | while IFS= read -r input; do
    (cd /var/lib/redis && cp -aL --parents "$input" "$scratch/lib/") || true
  done
  case $(vedette_directory) in
    /var/lib/vedette/*) mkdir -p "$scratch/lib/$(vedette_directory | cut -d / -f 5-)" ;;
  esac
  sed -i -E -e '/^[[:space:]]*sentinel +(known-|notification-script|client-reconfig-script)/Id' \
    -e 's/^([[:space:]]*sentinel +monitor +[^ ]+ +)[^ ]+/\1127.0.0.1/I' \
    -e '/^[[:space:]]*dir[[:space:]]/Id' "$scratch/etc/$file"
  cp "$state.access" "$scratch/lib/.access"
  chown -hR vedette:vedette "$scratch/lib" "$scratch/log"

  options='--dir /var/lib/vedette --bind 127.0.0.1 --logfile "" --pidfile /var/lib/vedette/.pid'
  [ "$kind" = sentinel ] || options="$options --warm-up no"
  [ -z "$(socket_path)" ] || options="$options --unixsocket /var/lib/vedette/.socket"
  {
    echo '[Service]'
    sed -n '/^\[Service\]/,/^\[Install\]/p' "/usr/lib/systemd/system/$template.service" \
      | sed -e '/^\[/d' -e '/^\(ExecStart\|Restart\|RuntimeDirectory\|StateDirectory\|Timeout.*Sec\)=/d' -e "s/%i/$instance/g"
    service_settings | sed -e '/^\[/d' -e '/^RuntimeDirectory/d' -e '/\/vedette"$/d'
    for drop_in in $(drop_ins); do grep -E '^(ProtectHome|Supplementary|Environment|ReadWrite|Bind|LoadCredential)' "$drop_in" || true; done
    cat <<END
PrivateNetwork=true
BindPaths=$scratch/etc:/etc/vedette $scratch/lib:/var/lib/vedette $scratch/log:/var/log/vedette
Environment=VEDETTE_NO_CACHE_BUILD=1
StandardOutput=append:$scratch/output
StandardError=inherit
TimeoutStartSec=180
KillSignal=SIGKILL
SuccessExitStatus=SIGKILL
ExecStartPre=/usr/lib/vedette/takeover/check-access /var/lib/vedette/.access
ExecStart=/usr/bin/vedette-$kind /etc/vedette/$file --supervised systemd --daemonize no $options
END
  } > "/run/systemd/system/$trial"
  systemctl daemon-reload
  if systemctl start "$trial" 2> /dev/null; then
    echo "  $ours starts with its configuration"
  else
    problem "$ours would not start:"
    { grep -v 'oO0OoO0OoO0Oo\|Redis version=\|Configuration loaded' "$scratch/output" || systemctl status --no-pager "$trial" || true; } \
      | tail -n 12 | sed 's/^/    /' >> "$work/problems"
  fi
  remove_trial
}

remove_trial() {
  [ -n "$systemd" ] && [ -e "/run/systemd/system/$trial" ] || return 0
  systemctl stop "$trial" 2> /dev/null || true
  systemctl reset-failed "$trial" 2> /dev/null || true
  rm -f "/run/systemd/system/$trial"
  systemctl daemon-reload
}

# needs_space SOURCE DESTINATION
needs_space() {
  [ -d "$root$1" ] && [ -d "$root$2" ] || return 0
  needed=$(du -skx --exclude=vedette "$root$1/" | cut -f 1)
  free=$(df -k --output=avail "$root$2/" | tail -n 1)
  [ "$needed" -lt "$free" ] || problem "Copying $1 needs $((needed / 1024)) MiB, but $2 has only $((free / 1024)) MiB free."
}

check_own_disk() {
  ! has_own_directory || needs_space "$(redis_directory)" "$(redis_directory)"
}

check_disk_space() {
  needs_space /var/lib/redis /var/lib/vedette
  each_instance check_own_disk
}

check_redis_is_installed() {
  [ -z "$systemd" ] || [ -z "$active$enabled" ] || [ -x "/usr/bin/redis-$kind" ] \
    || problem "redis-$kind is no longer installed, so there is nothing to go back to."
}

# Fails unless the service is Vedette, has stayed up, and offers what Redis offered.
verify() {
  [ -n "$systemd" ] && [ -z "$dry" ] || return 0
  if [ -e "$state.replies" ] && [ -z "$(query PING)" ]; then
    fail "$ours does not reply to PING."
  fi
  if [ -e "$state.socket" ] && [ "$(stat -c '%G %a' "$(socket_path)")" != "$(cat "$state.socket")" ]; then
    fail "$(socket_path) has the group and mode $(stat -c '%G %a' "$(socket_path)") instead of $(cat "$state.socket")."
  fi
  if [ -e "$state.keys" ] && [ "$(cat "$state.keys")" != 0 ] && [ "$(permanent_keys)" = 0 ]; then
    fail "$ours has no keys, but $theirs had $(cat "$state.keys")."
  fi
  if ! is active "$ours" || [ "$(systemctl show --value -p NRestarts "$ours")" != 0 ]; then
    fail "$ours stopped after its start; see journalctl -u $ours."
  fi
  [ ! -e "$state.keys" ] || [ -e "$state.replies" ] || echo "  The keys were NOT compared: $theirs did not reply to the checks."
  echo "  $ours is running"
}
