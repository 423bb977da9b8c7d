#!/bin/sh
# Builds target/error-prone/agent.jar, a Java agent that only adds Error Prone and NullAway to Maven's own class path.
# Otherwise javac loads them anew for each of the hundred compilations, so they always run cold, and take three times as long.
set -eu
cd "$(dirname "$0")/../.."
directory=$PWD/target/error-prone
rm -rf "$directory"
mkdir -p "$directory"

version() {
  sed -n "s,.*<$1.version>\\(.*\\)</$1.version>.*,\\1,p" pom.xml
}

mvn -B -ntp -q -f scripts/lint/error-prone.xml -Derrorprone.version="$(version errorprone)" -Dnullaway.version="$(version nullaway)" \
  dependency:copy-dependencies -Dmdep.stripVersion -DoutputDirectory="$directory/lib"
cd "$directory"
echo 'public class ClassPathAgent { public static void premain(String options) {} }' > ClassPathAgent.java
{
  printf 'Premain-Class: ClassPathAgent\nClass-Path: \n'
  printf '  %s\n' lib/*.jar
} > manifest
"${JAVA_HOME:+$JAVA_HOME/bin/}javac" ClassPathAgent.java
"${JAVA_HOME:+$JAVA_HOME/bin/}jar" --create --file agent.jar --manifest manifest ClassPathAgent.class
