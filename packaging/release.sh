#!/bin/bash
# Builds a release of the current commit in target/release/VERSION: packaging/release.sh [VERSION]
# The default version is the POM's, without -SNAPSHOT. The checkout does not change, and nothing is published.
# BASE and CACHES apply to the image (see image.sh), and COMPRESSION to the Debian package (see deb.sh).
set -euo pipefail
cd "$(dirname "$0")/.."
umask 022

fail() {
  echo "$*" >&2
  exit 1
}

snapshot=$(sed -n '/<artifactId>vedette</{n;s/.*<version>\(.*\)<.*/\1/p;q}' pom.xml)
version=${1:-${snapshot%-SNAPSHOT}}
[[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+(-(alpha|beta|rc)\.?[0-9]+)?$ ]] || fail "'$version' is not a version such as 1.2.3 or 1.2.3-rc1."
[ -z "$(git status --porcelain --untracked-files=no)" ] || fail "A release is built from a commit. Commit or stash your changes."
command -v helm > /dev/null || fail "helm is missing; 'make packaging-tools' installs it."
command -v podman buildah docker > /dev/null || fail "The image needs podman, buildah or docker."

work=$PWD/target/release/work
out=$work/out
rm -rf "$work"
mkdir -p "$work/source" "$out" target/packages
release=$PWD/target/release/$version
git archive HEAD | tar -x -C "$work/source"
mkdir "$work/source/target"
ln -s "$PWD/target/packages" "$work/source/target/packages"
cd "$work/source"

echo "Setting the version to $version"
grep -rlF --include=pom.xml --include='*.md' --include=Chart.yaml "$snapshot" . | xargs sed -i "s/${snapshot//./\\.}/$version/g"
sed -i "s/^appVersion: .*/appVersion: \"$version\"/" packaging/helm/vedette/Chart.yaml
sed -i "s/^## $version (unreleased)/## $version/" CHANGELOG.md

echo "Building the jars, the archive and the Maven repository"
# The commit has passed `make test`, so this skips the checks, and the AOT caches, which no archive contains.
mvn -B -ntp -q -T 2 -P '!strict,!format,!distribution' -Dmaven.test.skip -DskipTests \
  -pl launcher,extensions/all,embedding/vertx,embedding/junit5 -am \
  package org.apache.maven.plugins:maven-deploy-plugin:3.1.4:deploy "-DaltDeploymentRepository=release::file://$work/maven" \
  org.cyclonedx:cyclonedx-maven-plugin:2.9.1:makeBom -Dcyclonedx.skipAttach -DoutputFormat=json
mv "launcher/target/vedette-$version.tar.gz" "$out/"

# pack FILE DIRECTORY NAME: the same input gives the same file.
pack() {
  tar -C "$2" --sort=name --owner=0 --group=0 --numeric-owner --mode=go=rX \
    --mtime="$(sed -n 's/.*<project.build.outputTimestamp>\(.*\)<.*/\1/p' pom.xml)" -c "$3" | gzip -n > "$out/$1"
}
pack "vedette-$version-maven.tar.gz" "$work" maven

echo "Building the archive with a Java runtime"
bundle=$work/bundle/vedette-$version
architecture=$(packaging/stage.sh "$bundle")
tar -xzf "$out/vedette-$version.tar.gz" -C "$work/bundle" --exclude='*/lib' --exclude='*/bin'
pack "vedette-$version-linux-$architecture.tar.gz" "$work/bundle" "vedette-$version"

echo "Building the Debian package"
VERSION=${version/-/'~'} packaging/deb.sh
mv "target/packages/vedette_${version/-/'~'}_$architecture.deb" "$out/"

echo "Building the image and the Helm chart"
image=$out/vedette-$version-image-$architecture.tar
TAG=vedette:$version SAVE=$image packaging/image.sh
helm package packaging/helm/vedette --destination "$work"
mv "$work/vedette-$version.tgz" "$out/vedette-$version-chart.tgz"

packaging/sbom.py launcher/target/bom.json "$bundle/runtime/release" > "$out/vedette-$version.cdx.json"
packaging/sbom.py launcher/target/bom.json "$bundle/runtime/release" "$image" > "$out/vedette-$version-image-$architecture.cdx.json"
(cd "$out" && sha256sum -- * > "$work/SHA256SUMS" && mv "$work/SHA256SUMS" .)

rm -rf "$release"
mv "$out" "$release"
cd "$release"
rm -rf "$work"
echo "The release is in $release:"
du -h -- *
