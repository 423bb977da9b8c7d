# shellcheck shell=bash disable=SC2154 # vedette-member and its parts share variables
# One scheduled backup, and the retention of the earlier ones.

back_up() {
  local directory=${BACKUP_DIR:?} keep=${KEEP:-7} target addresses options=("${tls_options[@]}")
  [[ $keep =~ ^[1-9][0-9]*$ ]] || fail "KEEP must be a positive number, not '$keep'"
  mkdir -p "$directory" || exit
  # A killed backup leaves its staging directory behind. A recent one may belong to a running backup.
  find "$directory" -mindepth 1 -maxdepth 1 -name '.vedette-backup-*' -mtime +0 -exec rm -rf {} +
  target=$directory/vedette-$(date -u +%Y%m%dT%H%M%SZ)
  if [ ${#sentinels[@]} != 0 ]; then
    target+=.rdb
    printf -v addresses '%s:26379,' "${sentinels[@]}"
    if [ -n "${PASSWORD_FILE:-}" ]; then
      options+=(--sentinel-password-file "$PASSWORD_FILE")
    elif [ -n "$password" ]; then
      sentinel_secret=$(mktemp) || exit
      trap 'rm -f "$sentinel_secret"' EXIT
      printf %s "$password" > "$sentinel_secret"
      options+=(--sentinel-password-file "$sentinel_secret")
    fi
    vedette backup "$target" --sentinel "${addresses%,}" --master-name "$family" "${options[@]}"
  elif [ -n "${REPLICAS:-}" ]; then
    addresses=$(first_cluster_member) && vedette cluster backup "$addresses" "$target" "${options[@]}"
  else
    target+=.rdb
    vedette backup "$target" -h "${NODES:?}" -p "$port" "${options[@]}"
  fi || fail "the backup failed; the earlier backups in $directory were kept"
  delete_old_backups "$target" "$keep"
}

first_cluster_member() {
  local node
  for node in "${nodes[@]}"; do
    [[ $(query "$node" CLUSTER INFO) != *cluster_state:ok* ]] || { echo "$node:$port" && return; }
  done
  fail "no server reports cluster_state:ok"
}

# delete_old_backups NEWEST KEEP: keeps NEWEST even if the clock has gone back, and touches no file with another kind of name.
delete_old_backups() {
  local old
  while IFS= read -r old; do
    # The rename keeps a half-deleted directory from looking like a backup.
    mv "$old" "${old%/*}/.vedette-backup-${old##*/}" && rm -r "${old%/*}/.vedette-backup-${old##*/}" || exit
    note "deleted $old"
  done < <(find "${1%/*}" -mindepth 1 -maxdepth 1 -regextype posix-extended -regex '.*/vedette-[0-9]{8}T[0-9]{6}Z(\.rdb)?' \
    ! -name "${1##*/}" | sort -r | tail -n "+$2")
}
