#!/bin/sh
# Runs a command in the repository's root, with REDIS8 and VALKEY9 set to the server programs of Redis 8.8 and Valkey 9.1.
# A server whose variable is unset is installed from conda-forge into the user's cache directory. Exits with status 69 if
# that is not possible.
#   usage: scripts/with-peers.sh COMMAND [ARGUMENT...]
set -eu
cd "$(dirname "$0")/.."
. scripts/tools-env.sh

# Prints the path of a server program, after installing its package if necessary.
server() {
  if ! conda_install "$1=$2"; then
    echo "Cannot install $1 $2 from conda-forge. Install micromamba and check the network, or set REDIS8 and VALKEY9." >&2
    exit 69
  fi
  echo "$prefix/bin/$1"
}

REDIS8=${REDIS8:-$(server redis-server 8.8.0)}
VALKEY9=${VALKEY9:-$(server valkey-server 9.1.0)}
export REDIS8 VALKEY9
exec "$@"
