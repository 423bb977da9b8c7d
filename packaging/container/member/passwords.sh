# shellcheck shell=bash disable=SC2154,SC2034 # vedette-member and its parts share variables
# The password of a member, and its rotation. No file and no command line gets a copy of a password.
#
# Pods see a changed PASSWORD_FILE at different times. So each accepts the new password at once, keeps sending the old one
# for one grace period, and stops accepting it after a second. The hashes are on the volume, so a restarted member still accepts
# the old password, although it can only send the new one.

grace_seconds=${PASSWORD_GRACE_SECONDS:-180}
# One hash on each line, the current one first. The file's time is the start of the rotation.
hash_history=$data/password.history
accepted=() applied='' delivered=''

password_hash() { printf '%.64s\n' "$(printf %s "$1" | sha256sum)"; }

# Prints the password in PASSWORD_FILE, without a byte-order mark or a final line ending.
read_password_file() {
  local text='' LC_ALL=C
  if IFS= read -r -d '' text < "$PASSWORD_FILE"; then
    note "$PASSWORD_FILE has a NUL byte, as UTF-16 has; save it as UTF-8" >&2
    return
  fi
  while [[ $text == *[$'\r\n'] ]]; do text=${text%?}; done
  printf %s "${text#$'\xef\xbb\xbf'}"
}

# Sets `password`, which is empty without one.
load_password() {
  password=${REDISCLI_AUTH:-}
  [ -z "${PASSWORD_FILE:-}" ] || password=$(read_password_file)
  export REDISCLI_AUTH=$password
}

rotation_age() { echo $((EPOCHSECONDS - $(stat -c %Y "$hash_history"))); }

# Replaces the copies that an earlier release has stored with their hashes.
delete_stored_passwords() {
  [ -e "$data/password" ] || return 0
  local each hashes=()
  for each in "$data/password" "$data/password.old"; do
    [ ! -s "$each" ] || hashes+=("$(password_hash "$(< "$each")")")
  done
  [ ${#hashes[@]} = 0 ] || { write "$hash_history" "${hashes[@]}" && touch -r "$data/password" "$hash_history"; }
  rm -f "$data/password" "$data"/password.old* "$data"/password.new-*
}

# Loads the password, and starts a rotation if PASSWORD_FILE has changed. Sets `accepted`, the hashes of the valid passwords.
record_password() {
  load_password
  [ -n "${PASSWORD_FILE:-}" ] || return 0
  if [ -z "$password" ]; then
    note "$PASSWORD_FILE is empty or missing" >&2
    [ "$role" = watch ] && return 1
    exit 1
  fi
  [ "$role" = watch ] || delete_stored_passwords
  local current
  current=$(password_hash "$password")
  accepted=()
  if [ -s "$hash_history" ]; then
    mapfile -t accepted < "$hash_history"
    [ "$(rotation_age)" -lt $((2 * grace_seconds)) ] || accepted=("${accepted[0]}")
  fi
  [ "${accepted[0]:-}" != "$current" ] || return 0
  [ ${#accepted[@]} = 0 ] || note "the password has changed; the old one stays valid for $((2 * grace_seconds)) s"
  accepted=("$current" "${accepted[@]}")
  write "$hash_history" "${accepted[@]}"
}

# quote TEXT: prints one argument of a configuration file, whatever bytes the text has.
quote() {
  printf '"%s"' "$(printf %s "$1" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g')"
}

# An aclfile or a `user default` line overrides requirepass, but not this file. The node reads it at startup and on ACL LOAD.
enforce_passwords() {
  if [ -z "$password" ]; then
    note "WARNING: neither PASSWORD_FILE nor REDISCLI_AUTH is set, so only your own configuration can require a password" >&2
    return
  fi
  [ ${#accepted[@]} != 0 ] || accepted=("$(password_hash "$password")")
  export VEDETTE_PASSWORD_HASH_FILE=$data/password.sha256 VEDETTE_STORE_PASSWORDS=no
  printf '%s\n' "${accepted[@]}" | cmp -s - "$VEDETTE_PASSWORD_HASH_FILE" || write "$VEDETTE_PASSWORD_HASH_FILE" "${accepted[@]}"
}

# password_directives START...: prints each directive with the password as its last argument, for the program's standard input.
password_directives() {
  local start
  [ -z "$password" ] || for start; do echo "$start $(quote "$password")"; done
}

# During a rotation, the other pods may accept only the password that this pod's server sends.
use_password_of_server() {
  local reply
  [ -s "$hash_history" ] && reply=$(own CONFIG GET masterauth 2> /dev/null) && [[ $reply == masterauth$'\n'?* ]] || return 0
  REDISCLI_AUTH=${reply#*$'\n'}
}

# Brings the running server or sentinel up to date with the rotation. `sent` is the password that it sends to other members.
follow_password() {
  [ -n "${PASSWORD_FILE:-}" ] && [ -s "$hash_history" ] || return 0
  sent=${sent:-$password}
  ! record_password || apply_password
  REDISCLI_AUTH=$sent
}

apply_password() {
  if [ "$applied" != "${accepted[*]}" ]; then
    enforce_passwords
    # If this sidecar has never seen the node's password, the liveness probe fails, and the node restarts with the new one.
    REDISCLI_AUTH=$sent own ACL SETUSER default resetpass "${accepted[@]/#/#}" > /dev/null 2>&1 \
      || own ACL SETUSER default resetpass "${accepted[@]/#/#}" > /dev/null 2>&1 || return 0
    applied=${accepted[*]}
  fi
  # SENTINEL SET reconnects, so the commands below are sent only during a rotation.
  [ "$(wc -l < "$hash_history")" -gt 1 ] && [ "$(rotation_age)" -ge "$grace_seconds" ] || return 0
  if [ "$delivered" != "${accepted[0]}" ]; then
    if [ -e "$data/sentinel.conf" ]; then
      APPEND_PASSWORD=yes own SENTINEL SET "$family" auth-pass && APPEND_PASSWORD=yes own SENTINEL CONFIG SET sentinel-pass
    else
      APPEND_PASSWORD=yes own CONFIG SET masterauth
    fi > /dev/null || return 0
    sent=$password delivered=${accepted[0]}
  fi
  [ ${#accepted[@]} != 1 ] || write "$hash_history" "${accepted[0]}"
}
