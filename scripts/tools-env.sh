# shellcheck shell=sh
# Sourced from the repository's root. Sets VEDETTE_TOOLS, the per-user directory for the tools that Debian does not
# package, and adds their programs to PATH. Each version of the lock file has its own directory, so checkouts can share it.
VEDETTE_TOOLS=${XDG_CACHE_HOME:-$HOME/.cache}/vedette/tools-$(cksum < scripts/lint/package-lock.json | cut -d ' ' -f 1)
PATH=$VEDETTE_TOOLS/npm/node_modules/.bin:$VEDETTE_TOOLS/kubernetes/bin:$PATH:$VEDETTE_TOOLS/conda/bin
export VEDETTE_TOOLS PATH
