# shellcheck shell=bash disable=SC2154,SC2034 # vedette-member and its parts share variables
# The password of a member, and its rotation.
#
# Pods see a changed PASSWORD_FILE at different times. So each accepts the new password at once, keeps sending the old one
# for one grace period, and stops accepting it after a second. The state is on the volume, so a restart continues the rotation.

grace_seconds=${PASSWORD_GRACE_SECONDS:-180}
applied=''

# Sets `password`, which this member sends, and `accepted`, the passwords that it accepts. Both are empty without one.
load_passwords() {
  password=${REDISCLI_AUTH:-}
  [ -z "${PASSWORD_FILE:-}" ] || password=$(cat "$PASSWORD_FILE")
  accepted=(${password:+"$password"})
  if [ -n "${PASSWORD_FILE:-}" ] && [ -s "$data/password" ]; then
    password=$(< "$data/password")
    accepted=("$password")
    local age=$((EPOCHSECONDS - $(stat -c %Y "$data/password")))
    if [ -s "$data/password.old" ] && [ "$age" -lt $((2 * grace_seconds)) ]; then
      accepted+=("$(< "$data/password.old")")
      [ "$age" -ge "$grace_seconds" ] || password=${accepted[1]}
    fi
  fi
  export REDISCLI_AUTH=$password
}

# Starts a rotation if PASSWORD_FILE has changed.
record_password() {
  [ -n "${PASSWORD_FILE:-}" ] || return 0
  local wanted
  wanted=$(< "$PASSWORD_FILE")
  if [ -z "$wanted" ]; then
    note "$PASSWORD_FILE is empty or missing" >&2
    [ "$role" = watch ] && return 0
    exit 1
  fi
  if [ -s "$data/password" ]; then
    [ "$wanted" != "$(< "$data/password")" ] || return 0
    note "the password has changed; the old one stays valid for $((2 * grace_seconds)) s"
    load_passwords
    write "$data/password.old" "$password"
  fi
  write "$data/password" "$wanted"
}

# quote TEXT: prints one argument of a configuration file, whatever bytes the text has.
quote() {
  printf '"%s"' "$(printf %s "$1" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g')"
}

# Prints the SHA-256 hashes of the accepted passwords.
password_hashes() {
  local each
  for each in "${accepted[@]}"; do printf '%.64s\n' "$(printf %s "$each" | sha256sum)"; done
}

# An aclfile or a `user default` line overrides requirepass, but not this file. The node reads it at startup and on ACL LOAD.
enforce_passwords() {
  if [ -z "$password" ]; then
    note "WARNING: neither PASSWORD_FILE nor REDISCLI_AUTH is set, so only your own configuration can require a password" >&2
    return
  fi
  export VEDETTE_PASSWORD_HASH_FILE=$data/password.sha256
  password_hashes | cmp -s - "$VEDETTE_PASSWORD_HASH_FILE" || write "$VEDETTE_PASSWORD_HASH_FILE" "$(password_hashes)"
}

# Brings the running server or sentinel up to date with the rotation.
follow_password() {
  [ -n "${PASSWORD_FILE:-}" ] && [ -s "$data/password" ] || return 0
  record_password
  load_passwords
  local wanted="$password/${accepted[*]}" hashes
  [ "$applied" != "$wanted" ] || return 0
  enforce_passwords
  mapfile -t hashes < <(password_hashes | sed 's/^/#/')
  # If this sidecar was not running for a while, the node still has only the old password.
  own ACL SETUSER default resetpass "${hashes[@]}" > /dev/null 2>&1 \
    || { [ -s "$data/password.old" ] \
      && REDISCLI_AUTH=$(< "$data/password.old") own ACL SETUSER default resetpass "${hashes[@]}" > /dev/null 2>&1; } \
    || return 0
  if [ ! -e "$data/sentinel.conf" ]; then
    own CONFIG SET masterauth "$password" > /dev/null || return 0
  # These commands reconnect, so they are sent only during a rotation.
  elif [ -s "$data/password.old" ] && [ "${sent:-}" != "$password" ]; then
    own SENTINEL SET "$family" auth-pass "$password" > /dev/null && own SENTINEL CONFIG SET sentinel-pass "$password" > /dev/null \
      || return 0
    sent=$password
  fi
  applied=$wanted
  [ ${#accepted[@]} != 1 ] || rm -f "$data/password.old"
}
