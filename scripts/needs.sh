#!/bin/sh
# Defines what the checks need besides a JDK, Maven and make, and keeps the list of the checks that could not run.
#   needs.sh has NEED            succeeds if this machine meets the need
#   needs.sh require NEED CHECK  the same, but otherwise prints the remedy and adds CHECK to the list
#   needs.sh report              prints the list; with VEDETTE_RUN_ALL set, fails unless it is empty
set -u
list=$(dirname "$0")/../target/not-run

on_path() {
  for program; do
    command -v "$program" || return
  done
}

# Runs a script on an empty directory, $1, in a mount namespace that takes the script's mounts with it.
can_mount() (
  directory=$(mktemp -d) || exit
  trap 'rm -rf "$directory"' EXIT
  unshare --mount sh -ec "$1" sh "$directory"
)

# Chromium's sandbox needs user namespaces, which some systems forbid. Root runs without the sandbox.
browser_starts() (
  [ "$(id -u)" != 0 ] || exit 0
  profile=$(mktemp -d) || exit
  trap 'rm -rf "$profile"' EXIT
  timeout 60 chromium --headless=new --disable-gpu --disable-quic --no-first-run --disable-background-networking \
    --disable-component-update --disable-sync --user-data-dir="$profile" --dump-dom about:blank
)

# Sets $remedy, and succeeds if the need is met.
# shellcheck disable=SC2016 # can_mount expands $1
probe() {
  tools="Run 'make tools' with micromamba on PATH, or as root on Debian 12."
  case $1 in
    redis)
      remedy="Redis 7.0 (7.0.12 or later), with its sentinel and tools. $tools"
      on_path redis-benchmark redis-check-rdb redis-check-aof \
        && [ "$(for name in server sentinel cli; do "redis-$name" --version; done | grep -c '[ =]7\.0\.1[2-9]')" = 3 ] ;;
    patched_redis)
      remedy="Redis 7.0 with Debian 12's security fixes for Lua and HyperLogLog. Install or upgrade that package."
      grep -q lua-enable-deprecated-api "$(command -v redis-server)" && probe redis ;;
    python)
      remedy="Python 3.11 or later. $tools"
      python3 -c 'import sys; sys.exit(sys.version_info < (3, 11))' ;;
    node)
      remedy="Node.js 26 or later, with npm. Install it, or run 'make tools' with micromamba on PATH."
      on_path npm && node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' ;;
    openssl)
      remedy="The openssl command of OpenSSL 3.0 or 3.1; later ones differ in the certificates they issue. $tools"
      openssl version | grep '^OpenSSL 3\.[01]\.' ;;
    jdk17)
      remedy="JDK 17. Set JAVA17_HOME, or run 'make tools' with micromamba on PATH."
      [ -x "${JAVA17_HOME:-/none}/bin/javac" ] ;;
    promtool)
      remedy="Prometheus, with its promtool. Install it, or run 'make tools' on Debian."
      prometheus --version && promtool --version ;;
    flake8 | mypy | shellcheck)
      remedy="$1. $tools"
      "$1" --version ;;
    celery)
      remedy="Celery 5.6 or later. Install micromamba, and run scripts/install-test-tools.sh celery."
      celery-python -c 'import celery, redis; assert celery.VERSION[:2] >= (5, 6)' ;;
    redis_py)
      remedy="redis-py 7 or later. Install micromamba, and run 'make tools'."
      redis-py-python -c 'import redis; assert redis.VERSION[0] >= 7' ;;
    seaweedfs)
      remedy="SeaweedFS, as an S3 server. Install it, or run 'make tools' with micromamba on PATH."
      on_path weed ;;
    gradle)
      remedy="Gradle 9.1 or later. Install it, or put micromamba on PATH."
      on_path gradle ;;
    tclsh)
      remedy="Tcl 8.6. Install the package tcl."
      on_path tclsh ;;
    redis_source)
      remedy="Redis's test suite. Set REDIS_SOURCE to a directory with the source of Redis 8.8."
      [ -f "${REDIS_SOURCE:-/none}/runtest" ] ;;
    large_machine)
      remedy="20 GB of memory and 60 GB of free space in /tmp. Use a larger machine."
      awk '/^MemTotal/ { exit $2 < 20e6 }' /proc/meminfo && df -Pk /tmp | awk 'NR == 2 { exit $4 < 60e6 }' ;;
    actionlint | helm)
      remedy="$1. Install it, or run 'make tools' with micromamba on PATH."
      on_path "$1" ;;
    eslint | tsc)
      remedy="The JavaScript linters. Run 'make tools' with Node.js 26 or micromamba on PATH."
      "${VEDETTE_TOOLS:-/none}/npm/node_modules/.bin/$1" --version ;;
    browser)
      remedy="chromium and chromedriver. On Debian, install chromium, chromium-sandbox and chromium-driver."
      on_path chromium chromedriver && browser_starts ;;
    bash)
      remedy="bash. Install the package of that name."
      on_path bash ;;
    util_linux)
      remedy="prlimit and script. Install util-linux."
      on_path prlimit script ;;
    mounts)
      remedy="Permission to mount file systems. Run as root; a container needs --privileged."
      can_mount 'mount -t tmpfs none "$1"' ;;
    loop_devices)
      remedy="Loop devices. Install e2fsprogs and run as root; a container needs --privileged."
      on_path fsfreeze && can_mount 'truncate -s 8M "$1/image"; mkfs.ext4 -q "$1/image"; mount -o loop "$1/image" "$1"' ;;
    namespaces)
      remedy="Network namespaces. Install iproute2 and nftables and run as root; a container needs --privileged."
      on_path ip nsenter && unshare --net --mount nft add table inet probe ;;
    cgroups)
      remedy="A writable cgroup. Run as root; with cgroup v2, set VEDETTE_CGROUP to one that delegates its controllers."
      [ -w /sys/fs/cgroup/memory/tasks ] || grep -w memory "${VEDETTE_CGROUP:-/none}/cgroup.subtree_control" ;;
    environments)
      remedy="A C compiler, Python, TUN devices and the C library's German messages. On Debian, install gcc, libc6-dev, python3 and locales."
      on_path cc localedef python3 && [ -c /dev/net/tun ] && [ -f /usr/share/i18n/locales/de_DE ] \
        && [ -f /usr/share/locale/de/LC_MESSAGES/libc.mo ] && echo '#include <unistd.h>' | cc -E - ;;
    linux)
      remedy="Linux with GNU coreutils. Use a virtual machine or a container."
      [ "$(uname)" = Linux ] && env --default-signal=INT true ;;
    time_slices)
      remedy="Time slices per thread. Use Linux 6.12 or later."
      uname -sr | awk -F '[ .]' '{ exit !($1 == "Linux" && $2 * 1000 + $3 >= 6012) }' ;;
    *)
      remedy="'$1', which $0 does not define."
      false ;;
  esac > /dev/null 2>&1
}

report() {
  if [ ! -s "$list" ]; then
    echo "No check was skipped."
    return
  fi
  printf '\nNOT RUN, wholly or in part:\n'
  LC_ALL=C sort -u "$list" | awk -F '\t' '
    $1 != need { need = $1; printf "%s\nMissing: %s\n    %s", (NR > 1 ? "\n" : ""), need, $2; width = length($2); next }
    { width += length($2) + 2; if (width > 110) { printf ",\n    %s", $2; width = length($2) } else printf ", %s", $2 }
    END { print "" }'
  if [ -n "${VEDETTE_RUN_ALL:-}" ]; then
    echo "Failed, because VEDETTE_RUN_ALL requires every check to run." >&2
    return 1
  fi
}

case ${1:-} in
  has) probe "$2" ;;
  require)
    probe "$2" && exit
    mkdir -p "${list%/*}"
    printf '%s\t%s\n' "$remedy" "$3" >> "$list"
    echo "NOT RUN: $3. Missing: $remedy" >&2
    exit 1 ;;
  report) report ;;
  *)
    echo "Usage: $0 has NEED | require NEED CHECK | report" >&2
    exit 2 ;;
esac
