#!/bin/bash
# Assembles the programs, the jars and a Java runtime for one architecture: packaging/stage.sh DIRECTORY [JDK]
# JDK is a JDK 25 for the target machine; the default is this machine's. Prints the architecture in Debian's terms.
set -euo pipefail
cd "$(dirname "$0")/.."
home=$1

# Hazelcast requires all of Java SE. The others are found by name only: cryptography, DNS, locales and JVM metrics.
modules=java.se,jdk.unsupported,jdk.crypto.ec,jdk.crypto.cryptoki,jdk.management,jdk.management.agent,jdk.naming.dns
modules+=,jdk.localedata,jdk.charsets,jdk.net,jdk.nio.mapmode,jdk.zipfs,jdk.security.auth,jdk.security.jgss,jdk.jfr,jdk.jcmd
# Lucene uses this one only if VEDETTE_JAVA_OPTS adds it.
modules+=,jdk.incubator.vector
jlink_options=(--add-modules "$modules" --include-locales en --no-header-files --no-man-pages --compress zip-6)

here=${JAVA_HOME:-$(readlink -f "$(command -v java)" | sed 's,/bin/java$,,')}
jdk=${2:-$here}
machine() { sed -n 's/^OS_ARCH="\(.*\)"/\1/p' "$1/release"; }
case $(machine "$jdk") in
  x86_64 | amd64) architecture=amd64 netty=x86_64 other=aarch_64 lua=liblua5164.so ;;
  aarch64 | arm64) architecture=arm64 netty=aarch_64 other=x86_64 lua=liblua51arm64.so ;;
  *) echo "$jdk is neither for x86-64 nor for ARM." >&2 && exit 1 ;;
esac

dist=launcher/target/dist
[ -f "$dist/lib/launcher.jar" ] || { echo "Not built yet: make build" >&2; exit 1; }
mkdir -p "$home/lib"
cp -r bin cluster.xml LICENSE NOTICE "$home/"
cp -r "$dist"/lib/*.jar "$dist/lib/jvm" "$home/lib/"
rm -f "$home"/lib/*-linux-"$other".jar
install -D -m 644 -t "$home/lib/native" "$dist"/lib/native/*_"$netty".so "$dist/lib/native/$lua"

# The runtime is kept for the next package. jlink needs another machine's modules as files; without them, the whole JDK is taken.
runtime=target/packages/runtime-$(cat "$jdk/release" packaging/stage.sh | cksum | cut -d ' ' -f 1)
if [ ! -d "$runtime" ]; then
  rm -rf "$runtime.new"
  mkdir -p target/packages
  if [ "$(machine "$jdk")" = "$(machine "$here")" ]; then
    "$jdk/bin/jlink" "${jlink_options[@]}" --output "$runtime.new" >&2
  elif [ -d "$jdk/jmods" ]; then
    "$here/bin/jlink" --module-path "$jdk/jmods" "${jlink_options[@]}" --output "$runtime.new" >&2
  else
    mkdir -p "$runtime.new/bin"
    cp -r "$jdk"/{conf,legal,lib,release} "$runtime.new/"
    cp "$jdk"/bin/{java,jcmd,keytool} "$runtime.new/bin/"
    rm -rf "$runtime.new"/lib/{src.zip,ct.sym,server/*.jsa}
  fi
  # The system's CAs replace the JDK's copy, which would never be updated. Nothing uses graphics or sound.
  rm -f "$runtime.new"/lib/{security/cacerts,lib{awt*,fontmanager,freetype,jawt,javajpeg,jsound,lcms,mlib_image,splashscreen}.so}
  mv "$runtime.new" "$runtime"
fi
cp -r "$runtime" "$home/runtime"
echo "$architecture"
