#!/bin/sh
# Makes the complete build in launcher/target/staged the current one. Maven runs this in the launcher's package phase.
# A JVM opens jars and native libraries at their first use, and would load old classes from the AOT cache of other jars.
# So each build has its own directory in dist/builds, and dist/lib is a link to the current one.
set -eu
vedette_bin=$(dirname "$0")/../bin
vedette_only_java=yes
# shellcheck source=bin/vedette-env.sh
. "$vedette_bin/vedette-env.sh"
cd "$vedette_home/launcher/target"
mkdir -p dist/builds

# This runs before the switch, so the previous build remains for a program that is just starting.
for build in dist/builds/*; do
  # shellcheck disable=SC3013 # POSIX.1-2024 has -ef
  [ "$build/lib" -ef dist/lib ] || vedette_in_use "$build" || rm -rf "$build" || echo "Warning: cannot delete $PWD/$build." >&2
done

# For --version and INFO. The file is empty for sources without a repository of their own.
{ [ ! -e ../../.git ] || git describe --always --dirty --abbrev=8 --exclude='*' 2> /dev/null || true; } > staged/lib/commit

# An unchanged build keeps its AOT caches.
if [ ! -h dist/lib ] || ! diff -r -x aot -x commit staged/lib dist/lib/ > /dev/null 2>&1; then
  build=builds/$(date -u +%Y%m%d-%H%M%S)-$$
  mkdir -p staged/copy staged/switch
  cp -R staged/lib staged/copy
  mv staged/copy "dist/$build"
  ln -s "$build/lib" staged/switch/lib
  # Earlier releases built into dist/lib itself.
  if [ -d dist/lib ] && [ ! -h dist/lib ]; then
    ! vedette_in_use "$(pwd -P)/dist/lib" || echo "Warning: replacing the jars in $PWD/dist/lib. Restart the programs that use them." >&2
    mv dist/lib staged/switch/replaced
  fi
  # One rename replaces the link.
  mv -f staged/switch/lib dist/
  rm -rf staged/switch
fi
cp staged/lib/commit dist/lib/
# bin/ compares the sources with this file, because a jar whose content is unchanged keeps its time.
touch up-to-date
