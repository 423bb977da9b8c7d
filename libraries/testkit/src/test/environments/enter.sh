#!/bin/sh
# Prepares new network and mount namespaces as an Environment, and runs a command in them.
# Usage: enter.sh ENVIRONMENT DIRECTORY COMMAND...
set -eu
[ -n "${IN_NAMESPACES:-}" ] || exec unshare --net --mount env IN_NAMESPACES=1 "$0" "$@"
here=$(cd "$(dirname "$0")" && pwd)
environment=$1
directory=$2
shift 2

ip link set lo up
for host in 1 2 3; do
  ip address add "10.9.0.$host/24" dev lo
  ip address add "fd00::$host/128" dev lo nodad
done

case $environment in
  SLOW_FSYNC)
    cc -shared -fPIC -Wall -Werror -DFLAG="\"$directory/slow\"" -o "$directory/slow_fsync.so" "$here/slow_fsync.c" -ldl
    export LD_PRELOAD="$directory/slow_fsync.so" ;;
  NETWORK_DELAY)
    # Packets for the members leave through a TUN device, and are delivered when they come back. This needs no netem.
    ip tuntap add delay mode tun
    ip link set delay txqueuelen 10000 up
    echo 1 > /proc/sys/net/ipv4/conf/all/accept_local
    ip route add default dev delay src 10.9.0.1 table 9
    ip rule add priority 1 iif lo to 10.9.0.0/24 lookup 9
    ip rule add priority 2 lookup local
    ip rule delete priority 0
    set -- python3 "$here/delay.py" "$@" ;;
  TRANSLATED_ADDRESSES)
    # Every connection to a member seems to come from a gateway, at which nothing listens.
    nft 'add table ip nat; add chain ip nat gateway { type nat hook postrouting priority 100; }'
    nft add rule ip nat gateway ip daddr 10.9.0.0/24 snat to 10.9.0.254 ;;
  MOVING_NAMES)
    echo "127.0.0.1 localhost $(uname -n)" > "$directory/hosts"
    mount --bind "$directory/hosts" /etc/hosts ;;
  GERMAN_LOCALE)
    localedef -i de_DE -f UTF-8 "$directory/de_DE.UTF-8"
    unset LC_ALL LC_MESSAGES LANGUAGE
    export LOCPATH="$directory" LANG=de_DE.UTF-8
    { cat "$directory/missing" || true; } 2>&1 | grep -q Datei ;;
esac
exec "$@"
