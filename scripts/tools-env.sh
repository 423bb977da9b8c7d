# shellcheck shell=sh
# Sourced from the repository's root. Sets VEDETTE_TOOLS, the per-user directory for the tools that the system lacks,
# and adds their programs to PATH. Each version of the lock file has its own directory, so checkouts can share it.
VEDETTE_TOOLS=${XDG_CACHE_HOME:-$HOME/.cache}/vedette/tools-$(cksum < scripts/lint/package-lock.json | cut -d ' ' -f 1)
PATH=$VEDETTE_TOOLS/bin:$VEDETTE_TOOLS/npm/node_modules/.bin:$VEDETTE_TOOLS/kubernetes/bin:$PATH
[ "$(id -u)" != 0 ] || PATH=$PATH:/usr/sbin:/sbin
for jdk in /usr/lib/jvm/*-17-* "$VEDETTE_TOOLS/openjdk-17/lib/jvm"; do
  [ ! -x "$jdk/bin/javac" ] || JAVA17_HOME=${JAVA17_HOME:-$jdk}
done
export VEDETTE_TOOLS PATH JAVA17_HOME

# Installs NAME or NAME=VERSION and any further packages from conda-forge, unless that has been done, and sets $prefix to its directory.
conda_install() {
  prefix=$VEDETTE_TOOLS/$(echo "$1" | tr '=' -)
  [ ! -e "$prefix/installed" ] || return 0
  command -v micromamba > /dev/null || return 1
  echo "Installing $1 from conda-forge in $prefix" >&2
  rm -rf "$prefix"
  micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "$@" >&2 && touch "$prefix/installed"
}
