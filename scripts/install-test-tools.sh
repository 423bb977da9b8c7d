#!/bin/sh
# Installs the missing tools that the linters and tests need, after listing them. With --dry-run, it only lists them.
# Debian packages need root. The other tools go into the user's cache directory.
set -eu
cd "$(dirname "$0")/.."
. scripts/tools-env.sh

missing=
for pair in make:make redis-server:redis-server redis-sentinel:redis-sentinel redis-cli:redis-tools redis-check-rdb:redis-tools \
    chromium:chromium chromedriver:chromium-driver node:nodejs npm:npm openssl:openssl ip:iproute2 nft:nftables \
    python3:python3 flake8:flake8 mypy:mypy shellcheck:shellcheck promtool:prometheus; do
  PATH=$PATH:/usr/sbin:/sbin command -v "${pair%%:*}" > /dev/null || missing="$missing ${pair##*:}"
done
# The examples of the JUnit extension are also built on JDK 17.
[ -n "${JAVA17_HOME:-}" ] || ls /usr/lib/jvm/*-17-*/bin/javac > /dev/null 2>&1 || missing="$missing openjdk-17-jdk-headless"
need_npm=
[ -d "$VEDETTE_TOOLS/npm" ] || need_npm=yes
need_actionlint=
command -v actionlint > /dev/null || need_actionlint=yes
[ -n "$missing$need_npm$need_actionlint" ] || exit 0

echo "These test tools will be installed:"
[ -z "$missing" ] || echo "  with apt-get, system-wide:$missing"
[ -z "$need_npm" ] || echo "  with npm, in $VEDETTE_TOOLS: eslint, typescript and the rest of scripts/lint/package.json"
[ -z "$need_actionlint" ] || echo "  with micromamba, from conda-forge, in $VEDETTE_TOOLS: actionlint"
[ "${1:-}" != --dry-run ] || exit 0

if [ -n "$missing" ] && { [ "$(id -u)" != 0 ] || ! command -v apt-get > /dev/null; }; then
  echo "Nothing was installed, because that needs root on Debian. Install these packages first:$missing" >&2
  exit 1
fi
if [ -n "$need_actionlint" ] && ! command -v micromamba > /dev/null; then
  echo "Nothing was installed, because micromamba is missing. Put either actionlint or micromamba on PATH." >&2
  exit 1
fi

if [ -n "$missing" ]; then
  # The packages would start services on ports that the tests want.
  policy=/usr/sbin/policy-rc.d
  made_policy=
  if [ ! -e $policy ]; then
    printf '#!/bin/sh\nexit 101\n' > $policy
    chmod +x $policy
    made_policy=yes
  fi
  trap '[ -z "$made_policy" ] || rm -f $policy' EXIT

  export DEBIAN_FRONTEND=noninteractive
  # shellcheck disable=SC2086 # a list of words
  apt-get install -y -q --no-install-recommends $missing \
    || { apt-get update -q && apt-get install -y -q --no-install-recommends $missing; }
fi

if [ -n "$need_npm" ]; then
  # Renamed when complete, so that an interrupted installation is repeated.
  mkdir -p "$VEDETTE_TOOLS/npm.new"
  cp scripts/lint/package.json scripts/lint/package-lock.json "$VEDETTE_TOOLS/npm.new"
  (cd "$VEDETTE_TOOLS/npm.new" && npm ci --ignore-scripts --omit=optional --no-audit --no-fund)
  mv "$VEDETTE_TOOLS/npm.new" "$VEDETTE_TOOLS/npm"
fi

if [ -n "$need_actionlint" ]; then
  micromamba create --quiet --yes --prefix "$VEDETTE_TOOLS/conda" --channel conda-forge actionlint
fi
