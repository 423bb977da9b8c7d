#!/bin/sh
# Builds the modules that a test class needs and runs it, without linters and AOT caches.
# Usage: scripts/test-one.sh CLASS[#METHOD][,CLASS...] [MAVEN_OPTION...]
set -eu
cd "$(dirname "$0")/.."

selector=${1:-}
# With a list, the first class selects the module and the kind of test.
class=${selector%%[#,]*}
modules=$(find . -name target -prune -o -path '*/src/test/java/*' -name "$class.java" -print | sed 's,^\./,,; s,/src/test/.*,,' \
  | sort -u | paste -s -d , -)
case ${modules:+$class} in
  *Test) goal="test -Dtest=$selector" ;;
  ?*) goal="verify -Dtest=none -Dit.test=$selector" ;;
  *)
    echo "There is no test class '$class'. Usage: make test-one T=NameTest, T=NameIT or T='NameTest#method'" >&2
    exit 2
    ;;
esac
shift

mkdir -p target
rm -f target/not-run
touch target/test-one.started
# shellcheck disable=SC2086 # $goal is a list of words
mvn -B -ntp -q -T 1C -Dquick -pl "$modules" -am $goal -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false "$@"

if [ -s target/not-run ]; then
  scripts/needs.sh report
fi
# Maven must accept modules without a matching test, so it also accepts a misspelled class or method.
echo "$selector" | tr , '\n' | while read -r item; do
  summary=$(find . -path '*/target/*-reports/*' -name "*.${item%%#*}*.txt" -newer target/test-one.started -exec grep -h 'Tests run' {} + || true)
  if [ ! -s target/not-run ] && ! echo "$summary" | grep -q 'Tests run: [1-9]'; then
    echo "No test matches '$item' in $modules." >&2
    exit 2
  fi
  echo "$summary"
done
