#!/bin/sh
# Makes a container image of the distribution that was built, with podman, buildah or docker, whichever is there:
#
#   packaging/image.sh                           on Debian's image from the registry that the tool is set up for
#   BASE=ubuntu:24.04 packaging/image.sh         on another
#   BASE=mmdebstrap packaging/image.sh           without a registry: on one made of Debian's packages here
#   TAG=name:version                             the image's name (vedette)
#   CACHES='server sentinel'                     the AOT caches to include (none)
#   SAVE=image.tar                               also writes the image to a file for `docker load`
set -eu
cd "$(dirname "$0")/.."

context=target/packages/image
rm -rf "$context"
packaging/stage.sh "$context/vedette" > /dev/null
cp -r packaging/container "$context/programs"
chmod -R u=rwX,go=rX "$context"

for tool in podman buildah docker; do
  command -v $tool > /dev/null && break
done
if [ "${BASE:-}" = mmdebstrap ]; then
  BASE=localhost/vedette-slim-base
  if ! $tool inspect $BASE > /dev/null 2>&1; then
    # As small as Debian's slim image.
    mmdebstrap --variant=apt --hook-dir=/usr/share/mmdebstrap/hooks/merged-usr --dpkgopt='path-exclude=/usr/share/man/*' \
      --dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-exclude=/usr/share/info/*' \
      --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-include=/usr/share/doc/*/copyright' \
      "$(. /etc/os-release && echo "$VERSION_CODENAME")" "$context/base.tar"
    (echo FROM scratch && echo "ADD base.tar /") | $tool build -t $BASE -f - "$context"
    rm "$context/base.tar"
  fi
fi
$tool build -t "${TAG:-vedette}" -f packaging/Containerfile ${BASE:+--build-arg "BASE=$BASE"} \
  ${CACHES:+--build-arg "CACHES=$CACHES"} "$context"
case ${SAVE:+$tool} in
  buildah) buildah push "${TAG:-vedette}" "docker-archive:$SAVE:${TAG:-vedette}" ;;
  podman | docker) $tool save -o "$SAVE" "${TAG:-vedette}" ;;
esac
