# shellcheck shell=sh disable=SC2154 # the parts of vedette-takeover share variables
# Copies Redis's configuration and data. Nothing is overwritten or deleted: existing files move to before-DATE.

# True if the current instance is a server in use whose data is outside /var/lib/redis.
has_own_directory() {
  [ -n "$active$enabled" ] || [ -z "$systemd" ] || return 1
  case $(vedette_directory) in /var/lib/vedette | /var/lib/vedette/*) return 1 ;; esac
}

# set_aside DIRECTORY NAME
set_aside() {
  [ -e "$1/$2" ] || [ -h "$1/$2" ] || return 0
  if [ ! -d "$1/$aside" ]; then
    on_failure rmdir "$1/$aside"
    run mkdir -p "$1/$aside"
  fi
  move "$1/$2" "$1/$aside/$2"
}

# copy SOURCE DIRECTORY: copies a file or directory into the directory, for the user vedette.
copy() {
  [ -e "$1" ] || [ -h "$1" ] || return 0
  set_aside "$2" "${1##*/}"
  on_failure rm -rf "$2/${1##*/}"
  # A link to data would let Vedette write to Redis's files.
  case $1 in "$work"/*) links=-P ;; *) links=-L ;; esac
  run cp -a "$links" "$1" "$2/"
  [ -n "$root" ] || [ -n "$dry" ] || chown -hR vedette:vedette "$2/${1##*/}"
}

make_directory() {
  [ ! -d "$1" ] || return 0
  on_failure rmdir --ignore-fail-on-non-empty "$1"
  run mkdir -p "$1"
  [ -n "$root" ] || [ -n "$dry" ] || { chown vedette:vedette "$1" && chmod 750 "$1"; }
}

copy_own_directory() {
  has_own_directory || return 0
  from=$root$(redis_directory) to=$root$(vedette_directory)
  make_directory "$to"
  log_name=$(setting appendfilename appendonly.aof)
  for name in "$(setting dbfilename dump.rdb)" "$(setting appenddirname appendonlydir)" "$log_name"; do
    set_aside "$to" "$name"
    copy "$from/$name" "$to"
  done
}

copy_everything() {
  aside=before-$stamp
  make_directory "$root/etc/vedette"
  make_directory "$root/var/lib/vedette"
  for source in "$work/etc"/* "$work/etc"/.[!.]*; do copy "$source" "$root/etc/vedette"; done
  # All old data goes aside, because an old AOF would be loaded instead of the copied dump.
  for old in "$root/var/lib/vedette"/*; do
    case ${old##*/} in before-* | rolled-back-* | lost+found) ;; *) set_aside "$root/var/lib/vedette" "${old##*/}" ;; esac
  done
  for source in "$root/var/lib/redis"/*; do
    [ "${source##*/}" = lost+found ] || copy "$source" "$root/var/lib/vedette"
  done
  each_instance copy_own_directory
  [ -n "$dry" ] || sync -f "$root/var/lib/vedette" "$root/etc/vedette"
}
