# Sourced by the programs beside it: finds the installation and a Java 25, builds a checkout whose build is missing or outdated.
# Sets: vedette_lib (the jars), vedette_java (the java command). No subshells on this path: each costs a start
# milliseconds.

vedette_home=$vedette_bin/..
if [ -f "$vedette_home/lib/launcher.jar" ]; then
  vedette_dist=$vedette_home
else
  vedette_dist=$vedette_home/launcher/target/dist
fi
vedette_lib=$vedette_dist/lib
# Touched by every build of a checkout, and whenever the build is found current.
vedette_stamp=$vedette_home/launcher/target/up-to-date
# Touched when an automatic build fails.
vedette_failure=$vedette_home/target/build-failed

# True when the directory $1 holds a JDK or JRE of Java 25 or newer; looks at its release file, starts nothing.
vedette_is_java25() {
  [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
  while IFS= read -r vedette_line; do
    case $vedette_line in
      JAVA_VERSION=*)
        vedette_line=${vedette_line#JAVA_VERSION=\"}
        vedette_line=${vedette_line%%[!0-9]*}
        [ "${vedette_line:-0}" -ge 25 ]
        return
        ;;
    esac
  done < "$1/release"
  return 1
}

vedette_find_java() {
  # A package has its own.
  if [ -x "$vedette_home/runtime/bin/java" ]; then
    vedette_java=$vedette_home/runtime/bin/java
    return 0
  fi
  if [ -n "${JAVA_HOME:-}" ] && vedette_is_java25 "$JAVA_HOME"; then
    vedette_java=$JAVA_HOME/bin/java
    return 0
  fi
  # The one that the start-up caches were made with.
  if [ -r "$vedette_lib/aot/java.home" ]; then
    IFS= read -r vedette_candidate < "$vedette_lib/aot/java.home"
    if vedette_is_java25 "$vedette_candidate"; then
      vedette_java=$vedette_candidate/bin/java
      return 0
    fi
  fi
  for vedette_candidate in /usr/lib/jvm/* /opt/* /opt/java/* "${HOME:-/root}"/.sdkman/candidates/java/* \
      "${HOME:-/root}"/.jdks/* /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    if vedette_is_java25 "$vedette_candidate"; then
      vedette_java=$vedette_candidate/bin/java
      return 0
    fi
  done
  vedette_candidate=$(command -v java) && vedette_candidate=$(readlink -f "$vedette_candidate") \
    && vedette_candidate=${vedette_candidate%/bin/java} && vedette_is_java25 "$vedette_candidate" \
    && vedette_java=$vedette_candidate/bin/java && return 0
  echo "Vedette needs Java 25 or newer and found none (looked at JAVA_HOME, /usr/lib/jvm, /opt, SDKMAN and PATH)." >&2
  echo "Install one, for example https://adoptium.net, or set JAVA_HOME to it." >&2
  return 1
}

# True if git has changed the checkout since its build was last found current. Starts no process.
vedette_git_changed() {
  vedette_git=$vedette_home/.git
  # In a worktree or submodule, .git is a file that names the directory.
  if [ -f "$vedette_git" ]; then
    read -r vedette_line vedette_git < "$vedette_git"
    [ "${vedette_git#/}" != "$vedette_git" ] || vedette_git=$vedette_home/$vedette_git
  fi
  [ -e "$vedette_git/index" ] && [ ! "$vedette_stamp" -nt "$vedette_git/index" ]
}

# True if a source is newer than the file $1. A deleted file shows in the time of its directory.
vedette_changed_since() {
  [ -n "$(cd "$vedette_home" > /dev/null && find pom.xml cluster.xml ./*/pom.xml ./*/src/main ./*/*/pom.xml ./*/*/src/main \
    launcher/src/dist -newer "${1#"$vedette_home"/}" 2> /dev/null)" ]
}

# True if a source is newer than the build.
vedette_outdated() {
  vedette_built=$vedette_lib/launcher.jar
  [ ! "$vedette_stamp" -nt "$vedette_built" ] || vedette_built=$vedette_stamp
  vedette_changed_since "$vedette_built"
}

# Builds a checkout: what newcomers need of it, without checks, tests, AOT caches and archive. Progress goes to standard error, all
# that Maven says to target/first-build.log. The current build stays intact: see scripts/switch-build.sh. $1 is the subcommand.
vedette_build() {
  if [ ! -f "$vedette_home/pom.xml" ] || [ -n "${VEDETTE_NO_BUILD:-}" ]; then
    echo "No jars in $vedette_lib: this installation is not complete." >&2
    return 1
  fi
  if ! command -v mvn > /dev/null; then
    echo "Vedette is not built yet and building it needs Maven (mvn), which is not installed." >&2
    return 1
  fi
  if ! command -v npm > /dev/null; then
    echo "Building Vedette needs Node.js 26 with npm, which is not installed." >&2
    return 1
  fi
  mkdir -p "$vedette_home/target" || return 1
  # Concurrent starts build only once. The Makefile holds this lock while it builds or tests.
  if command -v flock > /dev/null; then
    exec 9< "$vedette_home"
    flock -n 9 || { echo "Waiting for another build or test run in this checkout." >&2; flock 9; }
  fi
  vedette_log=$vedette_home/target/first-build.log
  if [ -f "$vedette_lib/launcher.jar" ]; then
    vedette_outdated || return 0
    # Otherwise every health check would run Maven.
    if [ "$1" != demo ] && [ -e "$vedette_failure" ] && ! vedette_changed_since "$vedette_failure"; then
      echo "The build failed at an earlier start; see $vedette_log" >&2
      return 1
    fi
    echo "The sources have changed; rebuilding Vedette. Set VEDETTE_NO_BUILD=1 to prevent rebuilds." >&2
    # Maven would keep deleted resources.
    rm -rf "$vedette_home"/*/target/classes "$vedette_home"/*/*/target/classes
  else
    echo "Vedette is not built yet; building it (once, in about half a minute, plus Maven's downloads)." >&2
  fi
  [ ! -x "${vedette_java}c" ] || export JAVA_HOME="${vedette_java%/bin/java}"
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms384m ${MAVEN_OPTS:-}"
  vedette_live=0
  [ -t 2 ] && vedette_live=1
  (cd "$vedette_home" && mvn -B -T 1C -P '!strict,!format,!distribution,!archive' -pl launcher -am -Dmaven.test.skip package 2>&1) \
    | awk -v log_file="$vedette_log" -v live="$vedette_live" '
      function show(text) { printf "%s  %s\n", live ? "\r\033[K" : "", text > "/dev/stderr" }
      { print > log_file }
      /^\[INFO\] Building Vedette/ { sub(/^\[INFO\] Building /, ""); sub(/ [^ ]*-SNAPSHOT */, " "); show($0) }
      / Downloaded from / || /^Downloaded from / {
        files++
        if (live) printf "\r\033[K  %d files downloaded", files > "/dev/stderr"
        else if (files % 100 == 0) show(files " files downloaded")
      }
      /^\[ERROR\]/ && errors++ < 20 { show($0) }
      /BUILD SUCCESS/ { built = 1 }
      END { if (!built) show("The build failed; see " log_file); exit !built }' || {
    rm -rf "$vedette_home/launcher/target/staged"
    touch "$vedette_failure"
    return 1
  }
  # This directory enables vedette_make_cache.
  mkdir -p "$vedette_lib/aot"
}

# True if missing AOT caches are built on demand: in an unpacked archive, and in a checkout that has a cache directory.
vedette_caches_on_demand() {
  [ -d "$vedette_lib/aot" ] || { [ "$vedette_lib" = "$vedette_home/lib" ] && mkdir "$vedette_lib/aot" 2> /dev/null; } || return 1
  [ -w "$vedette_lib/aot" ]
}

# Builds the AOT cache of one kind of process in the background, for the next start. A failed build is not repeated.
vedette_make_cache() {
  [ -z "${VEDETTE_NO_CACHE_BUILD:-}" ] && [ ! -e "$vedette_lib/aot/$1.failed" ] || return 0
  # In the Debian package, vedette-caches.service builds it under another user.
  if [ -w "$vedette_lib/aot/wanted" ] && [ -d /run/systemd/system ]; then
    touch "$vedette_lib/aot/wanted/$1" 2> /dev/null
    return 0
  fi
  vedette_caches_on_demand || return 0
  (nice -n 19 "$vedette_bin/vedette" caches --together 1 "$1" < /dev/null > "$vedette_lib/aot/log" 2>&1 &)
}

# Builds if necessary. Comparing the sources delays the start, so only the demo always does; the others do after a git command.
vedette_update() {
  if [ ! -f "$vedette_lib/launcher.jar" ]; then
    (vedette_build "$1")
  elif [ "$vedette_dist" = "$vedette_home" ] || [ -n "${VEDETTE_NO_BUILD:-}" ]; then
    return 0
  elif [ "$1" != demo ] && ! vedette_git_changed; then
    return 0
  elif ! vedette_outdated; then
    touch "$vedette_stamp" 2> /dev/null || true
  elif [ -w "$vedette_lib" ] && [ -x "${vedette_java}c" ] && command -v mvn > /dev/null; then
    (vedette_build "$1") || echo "Warning: running the previous build, which is older than its sources. 'make build' updates it." >&2
  else
    echo "Warning: this build is older than its sources. Rebuilding needs a JDK, Maven and write access; run 'make build'." >&2
  fi
}

# Replaces the link in vedette_lib by the directory of one build: that of the parent process, or else the current one.
vedette_pin_build() {
  if [ -f "$vedette_dist/builds/${VEDETTE_PINNED_BUILD:-}/lib/launcher.jar" ]; then
    vedette_lib=$vedette_dist/builds/$VEDETTE_PINNED_BUILD/lib
  fi
  for vedette_candidate in "$vedette_dist"/builds/*; do
    if [ "$vedette_candidate/lib" -ef "$vedette_lib" ]; then
      vedette_lib=$vedette_candidate/lib
      export VEDETTE_PINNED_BUILD="${vedette_candidate##*/}"
    fi
  done
}

vedette_find_java || exit 1
vedette_update "${1:-}" || exit 1
# Child processes, such as the demo's servers, run the same build.
export VEDETTE_NO_BUILD=1
vedette_pin_build

# The JVM names files by the locale. Where that knows ASCII only (services, cron, containers) it is given characters, and
# keeps its collation and the rest.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
  *.UTF-8 | *.utf8 | *.UTF8 | *.utf-8) ;;
  *)
    if [ -n "${LC_ALL:-}" ]; then
      LANG=$LC_ALL
      export LANG
      unset LC_ALL LC_COLLATE LC_MESSAGES LC_MONETARY LC_NUMERIC LC_TIME
    fi
    LC_CTYPE=C.UTF-8
    export LC_CTYPE
    ;;
esac

# These make a JVM write a line to standard error; VEDETTE_JAVA_OPTS is ours.
unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS JDK_JAVA_OPTIONS
