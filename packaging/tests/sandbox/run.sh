#!/bin/bash
# Runs a command beside a throwaway Kubernetes or Docker Engine: run.sh kubernetes|docker COMMAND...
#
# All processes get new namespaces and a cgroup subtree below the caller's, have no route to other hosts, and end with the command.
# Needs root. With KUBECONFIG, `kubernetes` only runs the command.
#
#   IMAGE           the image under test, in buildah's store (localhost/vedette:latest)
#   OLD_IMAGE       a second image, for upgrades
#   DNS_SECONDS     how long the DNS of Kubernetes caches a reply (30); less shortens each restart of a pod
#   VEDETTE_CGROUP  only with cgroup v2: the directory of a cgroup that delegates its controllers
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
export IMAGE=${IMAGE:-localhost/vedette:latest}
[ "$1" != kubernetes ] || [ -z "${KUBECONFIG:-}" ] || exec "${@:2}"

mkdir -p "$here/../../../target"
state=$(realpath "$(mktemp -d "$here/../../../target/sandbox-XXXXXX")")
cgroups=()

clean_up() {
  local cgroup
  jobs -pr | xargs -r kill -KILL
  wait
  for cgroup in "${cgroups[@]}"; do
    # shellcheck disable=SC2016 # the inner shell expands it
    timeout 20 sh -c 'until find "$0" -depth -type d -exec rmdir {} + 2> /dev/null; do sleep 0.2; done' "$cgroup" \
      || echo "Cannot remove $cgroup" >&2
  done
  rm -rf "$state"
}
trap clean_up EXIT
trap 'exit 143' TERM INT HUP

add_cgroup() {
  local cgroup=$1/${state##*/} file
  mkdir "$cgroup"
  cgroups+=("$cgroup")
  # A new cpuset of version 1 has no CPUs.
  if [[ $1 == /sys/fs/cgroup/cpuset/* ]]; then
    for file in cpuset.cpus cpuset.mems; do cat "$1/$file" > "$cgroup/$file"; done
  fi
}

if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
  add_cgroup "${VEDETTE_CGROUP:?must name a cgroup that delegates its controllers}"
else
  while IFS=: read -r _ controller path; do
    controller=${controller#name=}
    [ ! -d "/sys/fs/cgroup/${controller:-unified}" ] || add_cgroup "/sys/fs/cgroup/${controller:-unified}$path"
  done < /proc/self/cgroup
fi

mkdir "$state/images"
for image in "$IMAGE" ${OLD_IMAGE:+"$OLD_IMAGE"}; do
  buildah push --quiet "$image" "docker-archive:$state/images/${image//[\/:]/-}.tar:$image"
done
if [ "$1" = kubernetes ]; then
  pause=$(buildah from scratch)
  buildah copy --quiet "$pause" "$(realpath "$(command -v catatonit)")" /pause
  buildah config --cmd '/pause -P' "$pause"
  buildah commit --quiet --rm "$pause" "docker-archive:$state/images/pause.tar:localhost/pause:1" > /dev/null
fi

(
  for cgroup in "${cgroups[@]}"; do echo $BASHPID > "$cgroup/cgroup.procs"; done
  exec setpriv --pdeathsig=KILL unshare --net --mount --pid --ipc --uts --cgroup --kill-child --mount-proc \
    env -i PATH="$PATH" HOME="$state" SANDBOX="$state" IMAGE="$IMAGE" OLD_IMAGE="${OLD_IMAGE:-}" DNS_SECONDS="${DNS_SECONDS:-30}" \
    catatonit -- "$here/isolate.sh" "$@"
) &
wait $!
