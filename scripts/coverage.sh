#!/bin/sh
# Runs the tests with JaCoCo's agent, and writes one report for all modules. Servers in other processes are not measured.
# Usage: scripts/coverage.sh CLASSES [MAVEN_OPTION...], where CLASSES is empty or as for scripts/test-one.sh
set -eu
cd "$(dirname "$0")/.."
version=0.8.16
work=$PWD/target/coverage
selector=$1
shift

rm -rf "$work"
for artifact in "agent:$version:jar:runtime" "cli:$version:jar:nodeps"; do
  mvn -B -ntp -q -N dependency:copy "-Dartifact=org.jacoco:org.jacoco.$artifact" -Dmdep.stripVersion "-DoutputDirectory=$work"
done

agent="-Dcoverage.agent='-javaagent:$work/org.jacoco.agent-runtime.jar=destfile=$work/jacoco.exec,includes=dev.vedette.*'"
status=0
if [ -n "$selector" ]; then
  scripts/test-one.sh "$selector" "$agent" "$@" || status=$?
else
  mvn -B -ntp -T 2 -Dquick --fail-at-end verify -DexcludedGroups=long-round "$agent" "$@" || status=$?
fi

# The embedded module's classes directory also holds jars, so only the package directories are read.
set --
for classes in */target/classes/dev */*/target/classes/dev; do
  if [ -d "$classes" ] && [ "${classes%%/*}" != bench ]; then
    set -- "$@" --classfiles "$classes" --sourcefiles "${classes%/target/*}/src/main/java"
  fi
done
"${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar "$work/org.jacoco.cli-nodeps.jar" report "$work/jacoco.exec" --name Vedette \
  --html "$work" --xml "$work/jacoco.xml" "$@"
echo "Coverage report: $work/index.html"
exit $status
