#!/bin/bash
# The first program in the namespaces of run.sh. Hides the machine's state, starts the daemons, and runs the command.
set -euo pipefail
here=$(dirname "$0")
[ "$PPID" = 1 ] && [ -d "$SANDBOX" ] || exit 2

# Mounted again, each cgroup hierarchy shows only the sandbox's subtree.
version_2=$(find /sys/fs/cgroup -maxdepth 1 -name cgroup.controllers)
umount --recursive /sys
mount -t sysfs -o ro none /sys
if [ -n "$version_2" ]; then
  mount -t cgroup2 none /sys/fs/cgroup
  # A cgroup with processes cannot delegate controllers.
  mkdir /sys/fs/cgroup/daemons
  for pid in 1 $$; do echo "$pid" > /sys/fs/cgroup/daemons/cgroup.procs; done
  sed -E 's/\w+/+&/g' /sys/fs/cgroup/cgroup.controllers > /sys/fs/cgroup/cgroup.subtree_control
else
  mount -t tmpfs -o mode=755 none /sys/fs/cgroup
  while IFS=: read -r _ controller _; do
    if [ -z "$controller" ]; then
      mount --mkdir -t cgroup2 none /sys/fs/cgroup/unified
    else
      mount --mkdir -t cgroup -o "${controller/#name=/none,name=}" none "/sys/fs/cgroup/${controller#name=}"
    fi
  done < /proc/self/cgroup
fi

# cover FILE TEXT: replaces a file for this namespace only.
cover() {
  echo "$2" > "$SANDBOX/${1##*/}"
  mount --bind "$SANDBOX/${1##*/}" "$1"
}

# Only the network's sysctls belong to a namespace. The kubelet insists on four others, so it reads them from plain files.
mount --bind /proc/sys/net /proc/sys/net
mount --rbind /proc/sys /proc/sys
mount -o remount,bind,ro /proc/sys
cover /proc/sys/vm/overcommit_memory 1
cover /proc/sys/vm/panic_on_oom 0
cover /proc/sys/kernel/panic 10
cover /proc/sys/kernel/panic_on_oops 1
cover /etc/resolv.conf 'nameserver 127.0.0.1'
cover /etc/hosts '127.0.0.1 localhost sandbox'
for directory in /var/lib /var/log; do
  mkdir -p "$SANDBOX$directory"
  mount --bind "$SANDBOX$directory" "$directory"
done
mount -t tmpfs -o mode=755 none /run
# The kubelet needs shared mounts. unshare has made them private, so nothing propagates to the machine.
mount --make-rshared /
hostname sandbox
ip link set lo up

env -C "$SANDBOX" "$here/$1.sh"
exec "${@:2}"
