#!/bin/sh
# Makes the complete build in launcher/target/staged the current one. Maven runs this in the launcher's package phase.
# A JVM opens jars and native libraries at their first use, and would load old classes from the AOT cache of other jars.
# So each build has its own directory in dist/builds, and dist/lib is a link to the current one.
set -eu
cd "$(dirname "$0")/../launcher/target"
mkdir -p dist/builds

# True if the directory $1 occurs in the command line or the open files of a process, or if the processes cannot be listed.
in_use() {
  if [ -r /proc/1/cmdline ]; then
    uses=$({ cat /proc/[0-9]*/cmdline || true; ls -ln /proc/[0-9]*/fd; } 2> /dev/null | tr '\0' ' ')
  else
    uses=$(ps -p 1 && ps -A -ww -o args=) || return 0
  fi
  case $uses in
    *"$1"/*) return 0 ;;
    *) return 1 ;;
  esac
}

# This runs before the switch, so the previous build remains for a program that is just starting.
for build in dist/builds/*; do
  # shellcheck disable=SC3013 # POSIX.1-2024 has -ef
  [ "$build/lib" -ef dist/lib ] || in_use "$build" || rm -rf "$build" || echo "Warning: cannot delete $PWD/$build." >&2
done

# For --version and INFO. The file is empty for sources without a repository of their own.
{ [ ! -e ../../.git ] || git describe --always --dirty --abbrev=8 --exclude='*' 2> /dev/null || true; } > staged/lib/commit

# An unchanged build keeps its AOT caches.
if ! diff -r -x aot -x commit staged/lib dist/lib/ > /dev/null 2>&1; then
  build=builds/$(date -u +%Y%m%d-%H%M%S)-$$
  mkdir -p staged/copy staged/switch
  cp -R staged/lib staged/copy
  mv staged/copy "dist/$build"
  ln -s "$build/lib" staged/switch/lib
  # One rename replaces the link.
  mv -f staged/switch/lib dist/
  rm -rf staged/switch
fi
cp staged/lib/commit dist/lib/
# bin/ compares the sources with this file, because a jar whose content is unchanged keeps its time.
touch up-to-date
