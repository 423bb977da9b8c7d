#!/bin/sh
# Installs as many of the missing linters and test tools as it can: Debian packages as root, and the rest into the user's
# cache directory. With --dry-run, it only lists them. It installs no server package, and starts or stops no service.
# A tool that cannot be installed is not an error, because scripts/needs.sh reports the checks that needed it.
# An argument adds a tool of the long round: celery, gradle or tclsh.
set -u
cd "$(dirname "$0")/.." || exit
. scripts/tools-env.sh

lacks() {
  ! scripts/needs.sh has "$1"
}

if [ "${1:-}" = --dry-run ]; then
  for need in redis browser node openssl python jdk17 promtool flake8 mypy shellcheck actionlint helm redis_py seaweedfs eslint; do
    ! lacks $need || echo "Missing: $need"
  done
  exit 0
fi

if [ "$(id -u)" = 0 ] && command -v apt-get > /dev/null; then
  missing=
  for pair in make:make redis-server:redis-tools chromium:chromium chromedriver:chromium-driver \
      openssl:openssl ip:iproute2 nft:nftables mkfs.ext4:e2fsprogs python3:python3 flake8:flake8 mypy:mypy \
      shellcheck:shellcheck; do
    command -v "${pair%%:*}" > /dev/null || missing="$missing ${pair##*:}"
  done
  ! lacks environments || missing="$missing gcc libc6-dev locales libc-l10n"
  ! lacks jdk17 || missing="$missing openjdk-17-jdk-headless"
  [ "${1:-}" != tclsh ] || ! lacks tclsh || missing="$missing tcl"
  if [ -n "$missing" ]; then
    echo "Installing with apt-get, system-wide:$missing"
    # An upgraded package, or needrestart, would restart the user's services.
    export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
    install="apt-get install -y -q --no-install-recommends --no-upgrade --no-remove"
    apt-get update -q
    $install $missing || for package in $missing; do $install "$package"; done
    . scripts/tools-env.sh
  fi
  # Debian's server packages add only a service, and these names for a program of redis-tools.
  if ! command -v redis-server > /dev/null && [ -x /usr/bin/redis-check-rdb ]; then
    ln -s /usr/bin/redis-check-rdb /usr/local/bin/redis-server
    ln -s /usr/bin/redis-check-rdb /usr/local/bin/redis-sentinel
  fi
fi

mkdir -p "$VEDETTE_TOOLS/bin" || exit 0
if ! command -v redis-sentinel > /dev/null && server=$(command -v redis-server); then
  ln -sf "$server" "$VEDETTE_TOOLS/bin/redis-sentinel"
fi

# Debian has promtool only in the package of the Prometheus service, so it is extracted from there.
if lacks promtool && command -v apt-get > /dev/null; then
  (cd "$VEDETTE_TOOLS" && { apt-get download -q prometheus || { apt-get update -q && apt-get download -q prometheus; }; } \
    && dpkg-deb --fsys-tarfile prometheus_*.deb | tar -x --strip-components=2 ./usr/bin/promtool ./usr/bin/prometheus)
  rm -f "$VEDETTE_TOOLS"/prometheus_*.deb
fi

# Usage: from_conda NEED PACKAGE [PROGRAM...]
from_conda() {
  lacks "$1" && conda_install "$2" || return 0
  shift 2
  for program; do
    ln -sf "$prefix/bin/$program" "$VEDETTE_TOOLS/bin"
  done
}

from_conda redis redis-server=7.0 redis-server redis-sentinel redis-cli redis-benchmark redis-check-rdb redis-check-aof
from_conda python python=3.11 python3
from_conda node nodejs=26 node npm
from_conda openssl openssl=3.0 openssl
from_conda jdk17 openjdk=17
from_conda helm kubernetes-helm helm
from_conda seaweedfs seaweedfs weed
[ "${1:-}" != gradle ] || from_conda gradle gradle=9 gradle
if [ "${1:-}" = celery ] && lacks celery && conda_install celery redis-py; then
  ln -sf "$prefix/bin/python" "$VEDETTE_TOOLS/bin/celery-python"
fi
if lacks redis_py && conda_install redis-py; then
  ln -sf "$prefix/bin/python" "$VEDETTE_TOOLS/bin/redis-py-python"
fi
for linter in flake8 mypy shellcheck actionlint; do
  from_conda $linter $linter $linter
done

if [ ! -d "$VEDETTE_TOOLS/npm" ] && ! lacks node; then
  echo "Installing the packages of scripts/lint/package.json in $VEDETTE_TOOLS/npm"
  # Renamed when complete, so that an interrupted installation is repeated.
  mkdir -p "$VEDETTE_TOOLS/npm.new"
  cp scripts/lint/package.json scripts/lint/package-lock.json "$VEDETTE_TOOLS/npm.new"
  (cd "$VEDETTE_TOOLS/npm.new" && npm ci --ignore-scripts --no-audit --no-fund) \
    && mv "$VEDETTE_TOOLS/npm.new" "$VEDETTE_TOOLS/npm"
fi
exit 0
