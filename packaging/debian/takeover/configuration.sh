# shellcheck shell=sh disable=SC2154,SC2034 # the parts of vedette-takeover share variables
# Reads Redis's configuration files and translates them for Vedette. Paths are without $root.

# Directives that name a file or directory that the service reads.
input_directives='aclfile tls-cert-file tls-key-file tls-client-cert-file tls-client-key-file tls-ca-cert-file tls-ca-cert-dir
  tls-dh-params-file'

# Removes the quotes around a single argument.
unquote() {
  sed -E -e 's/[[:space:]]+$//' -e '/^".*"$/{s/^"(.*)"$/\1/;s/\\(["\\])/\1/g;b' -e '}' -e "s/^'(.*)'\$/\\1/"
}

# directives FILE: prints the directives of a file and of its includes, in the order in which Redis applies them.
directives() (
  depth=$((${depth:-0} + 1))
  [ "$depth" -le 16 ] && [ -f "$root$1" ] || exit 0
  sed -E -e 's/^[[:space:]]+//' -e 's/\r$//' -e '/^(#|$)/d' -e 's/^([^[:space:]]+)[[:space:]]+/\L\1 /' -e '$a'\\ "$root$1" \
    | while IFS= read -r line; do
      printf '%s\n' "$line"
      case $line in
        'include '*)
          IFS=''
          for included in "$root"$(printf '%s\n' "${line#include }" | unquote); do directives "${included#"$root"}"; done
          ;;
      esac
    done
)

# values DIRECTIVE: prints each value that the current instance has for the directive.
values() {
  sed -n "s/^$1 //p" "$state.directives" | unquote
}

# setting DIRECTIVE [DEFAULT]: prints the value that takes effect.
setting() {
  { printf '%s\n' "${2:-}" && values "$1"; } | tail -n 1
}

# Prints the directory of Redis's data, or nothing if the configuration names no absolute one.
redis_directory() {
  setting dir | sed -e '/^\//!d' -e 's,\(.\)/*$,\1,'
}

# absolute PATH: resolves a path as Redis does.
absolute() {
  case $1 in
    /*) printf '%s\n' "$1" ;;
    *) printf '%s\n' "$(redis_directory)/${1#./}" ;;
  esac
}

# Filter: replaces Redis's directories with Vedette's. Passwords and the socket path stay as they are.
translate() {
  sed -E -e '/^[[:space:]]*(requirepass|masterauth|user|unixsocket|sentinel +(auth|sentinel)-pass)[[:space:]]/Ib' \
    -e "s,(^|[[:space:]\"'])(/etc|/var/lib|/var/log)/redis(/|[[:space:]\"']|\$),\\1\\2/vedette\\3,g" "$@"
}

# Prints the directory for Vedette's data. Data that is not in /var/lib/redis stays on its disk.
vedette_directory() {
  case $kind:$(redis_directory) in
    *:/var/lib/redis | *:/var/lib/redis/*) redis_directory | translate ;;
    sentinel:* | *: | *:/) echo /var/lib/vedette ;;
    *) echo "$(redis_directory)/vedette" ;;
  esac
}

# Prints the path of the Unix socket, if there is one.
socket_path() {
  [ -z "$(setting unixsocket)" ] || absolute "$(setting unixsocket)"
}

# override DIRECTIVE VALUE: appends the value to the staged file, unless translation has already produced it.
override() {
  if [ "$(setting "$1")" = "$2" ] && [ "$(printf '%s\n' "$2" | translate)" = "$2" ]; then
    return 0
  fi
  if [ -z "$(values include)" ] && [ "$(setting "$1" | translate)" = "$2" ]; then
    return 0
  fi
  printf '\n# Added by vedette-takeover.\n%s "%s"\n' "$1" "$(printf %s "$2" | sed 's/["\\]/\\&/g')" >> "$work/etc/$file"
}

add_overrides() {
  directives "/etc/redis/$file" > "$state.directives"
  override dir "$(vedette_directory)"
  if [ -n "$(setting logfile)" ]; then
    log=$(setting logfile | translate)
    case $log in /dev/*) ;; *) log=/var/log/vedette/${log##*/} ;; esac
    override logfile "$log"
  fi
  [ -z "$(socket_path)" ] || [ "$(socket_path)" = "$(setting unixsocket)" ] || override unixsocket "$(socket_path)"
  for directive in $input_directives; do
    [ -z "$(setting "$directive")" ] || override "$directive" "$(absolute "$(setting "$directive")" | translate)"
  done
}

# Prepares the new contents of /etc/vedette in $work/etc.
stage_configuration() {
  rm -rf "${work:?}/etc"
  cp -a "$root/etc/redis/." "$work/etc"
  # A configuration file that is a link would otherwise be shared with Redis.
  find "$work/etc" -name '*.conf' -type l | while IFS= read -r shared; do
    [ ! -f "$root/etc/redis/${shared#"$work/etc/"}" ] \
      || cp -pL --remove-destination "$root/etc/redis/${shared#"$work/etc/"}" "$shared"
  done
  find "$work/etc" -type l -lname '/etc/redis/*' | while IFS= read -r inner; do
    ln -sfT "$(readlink "$inner" | translate)" "$inner"
  done
  each_instance list_includes > "$work/included"
  find "$work/etc" -type f | while IFS= read -r staged; do
    case $staged in *.conf) ;; *) grep -qxF "/etc/redis/${staged#"$work/etc/"}" "$work/included" || continue ;; esac
    translate -i "$staged"
  done
  each_instance add_overrides
  [ -n "$root" ] || chown -hR vedette:vedette "$work/etc"
}

# Prints the files that the current instance includes.
list_includes() {
  values include | while IFS= read -r pattern; do
    (IFS='' && for included in "$root"$pattern; do printf '%s\n' "${included#"$root"}"; done)
  done
}
