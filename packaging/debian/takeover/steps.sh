# shellcheck shell=sh disable=SC2154,SC2034 # vedette-takeover sets the shared variables
# Steps that change the machine. Each records its inverse, and any exit before `commit` runs those in reverse order.

begin() {
  if [ -z "$root" ]; then
    exec 8> /run/vedette-takeover.lock
    flock -n 8 || fail "Another vedette-takeover is running."
  fi
  # Not in /tmp, which the trial services cannot see.
  work=$(mktemp -d "${root:-/run}/vedette-takeover.XXXXXX")
  stamp=$(date +%Y%m%d-%H%M%S)
  trap finish EXIT
  trap 'exit 1' HUP INT TERM PIPE
}

commit() {
  rm -f "$work/undo" "$work/restart"
}

finish() {
  trap '' HUP INT TERM PIPE
  set +e
  remove_trial
  if [ -s "$work/undo" ] || [ -s "$work/restart" ]; then
    echo "A step failed. Rolling back." >&2
    complete=yes
    touch "$work/undo" "$work/restart"
    { tac "$work/undo" && echo "${systemd:+systemctl daemon-reload}" && tac "$work/restart"; } > "$work/rollback"
    while IFS= read -r step; do
      eval "$step" 7>&2 < /dev/null > "$work/step" 2>&1 && continue
      complete=''
      echo "Could not undo: $step: $(cat "$work/step")" >&2
    done < "$work/rollback"
    [ -z "$complete" ] || echo "Rolled back: the services run as before." >&2
  fi
  rm -f "$snapshot"
  rm -rf "$work"
}

fail() {
  echo "$*" >&2
  exit 1
}

note() {
  echo "$*" >> "$work/notes"
}

run() {
  echo "  $*"
  [ -n "$dry" ] || "$@"
}

# on_failure COMMAND...: adds a command to the rollback.
on_failure() {
  [ -z "$dry" ] || return 0
  for word; do
    printf "'%s' " "$(printf %s "$word" | sed "s/'/'\\\\''/g")"
  done >> "$work/undo"
  echo >> "$work/undo"
}

# control ARGUMENT...: runs systemctl, if systemd runs.
control() {
  [ -z "$systemd" ] || run systemctl --quiet "$@"
}

# stop UNIT: stops a running unit. The rollback starts it last, after its files are back.
stop() {
  [ -n "$dry" ] || echo "systemctl reset-failed '$1'; systemctl start '$1'" >> "$work/restart"
  control stop "$1"
}

move() {
  on_failure sh -c "[ ! -e \"\$1\" ] && [ ! -h \"\$1\" ] || mv -T \"\$1\" \"\$2\"" move "$2" "$1"
  run mv -T "$1" "$2"
}

# keep_for_rollback FILE: records the present state of a small file or a link, which may be absent.
keep_for_rollback() {
  [ -z "$dry" ] || return 0
  if [ -e "$1" ] || [ -h "$1" ]; then
    kept=$(mktemp -d "$work/kept.XXXXXX")/file
    cp -a "$1" "$kept"
    on_failure cp -a --remove-destination "$kept" "$1"
  else
    on_failure rm -f "$1"
  fi
  mkdir -p "${1%/*}"
}

remove() {
  [ -e "$1" ] || [ -h "$1" ] || return 0
  keep_for_rollback "$1"
  run rm -f "$1"
}

# link TARGET NAME
link() {
  keep_for_rollback "$2"
  run ln -sfT "$1" "$2"
}

# write FILE TEXT
write() {
  keep_for_rollback "$1"
  echo "  write $1"
  [ -n "$dry" ] || printf '%s\n' "$2" > "$1"
}
