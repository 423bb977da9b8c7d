#!/bin/bash
# Makes the Debian package of the distribution that was built: packaging/deb.sh [JDK]
# JDK is one of Java 25 for the machine that the package is for; without it, the one found for this machine.
# COMPRESSION=none makes a quick package for tests. The same input gives the same file, byte for byte.
set -euo pipefail
cd "$(dirname "$0")/.."
umask 022

version=${VERSION:-$(sed -n '/<artifactId>vedette</{n;s/.*<version>\(.*\)<.*/\1/p;q}' pom.xml)}
version=${version/-SNAPSHOT/~snapshot}
SOURCE_DATE_EPOCH=$(date -d "$(sed -n 's/.*<project.build.outputTimestamp>\(.*\)<.*/\1/p' pom.xml)" +%s)
export SOURCE_DATE_EPOCH

target=target/packages
rm -rf "$target/stage"
architecture=$(packaging/stage.sh "$target/stage" "$@")
root=$target/root-$architecture
rm -rf "$root"
home=$root/usr/lib/vedette
mkdir -p "$root"/{DEBIAN,usr/bin,usr/share/{vedette,man/man1,lintian/overrides,doc/vedette},usr/lib/systemd/system} \
  "$root"/etc/{vedette,default,logrotate.d} "$root"/var/cache/vedette

# The programs, and what they run.
mv "$target/stage" "$home"
rm "$home/LICENSE"
cp -r packaging/debian/{takeover,build-caches} "$home/"
ln -s /var/cache/vedette "$home/lib/aot"
for program in vedette vedette-server vedette-sentinel vedette-console; do
  ln -s "../lib/vedette/bin/$program" "$root/usr/bin/$program"
done
cp packaging/debian/vedette-takeover "$root/usr/bin/"

# Configuration. Programs write to the first three, so postinst puts them in their place and dpkg does not watch them.
configuration() {
  sed -e 's,^dir \./$,dir /var/lib/vedette,' -e "s,^logfile \"\"$,logfile /var/log/vedette/vedette-$2.log," \
    "conf/$1" > "$root/usr/share/vedette/$1"
}
configuration redis.conf server
configuration sentinel.conf sentinel
cp packaging/debian/node.conf "$root/usr/share/vedette/"
cp cluster.xml "$root/etc/vedette/"
for service in server sentinel console node; do
  cp "packaging/debian/vedette-$service.default" "$root/etc/default/vedette-$service"
done
cp packaging/debian/vedette.logrotate "$root/etc/logrotate.d/vedette"
cp packaging/debian/*.{service,path} "$root/usr/lib/systemd/system/"

# Documentation.
cp -r docs ./*.md NOTICE "$root/usr/share/doc/vedette/"
mkdir "$root/usr/share/doc/vedette/examples"
cp -r examples/monitoring "$root/usr/share/doc/vedette/examples/"
cp packaging/debian/copyright "$root/usr/share/doc/vedette/"
printf 'vedette (%s) unstable; urgency=medium\n\n  * See CHANGELOG.md.\n\n -- %s  %s\n' "$version" \
  "$(sed -n 's/^Maintainer: //p' packaging/debian/control.in)" "$(date -Rud "@$SOURCE_DATE_EPOCH")" \
  | gzip -9n > "$root/usr/share/doc/vedette/changelog.gz"
gzip -9n < packaging/debian/vedette.1 > "$root/usr/share/man/man1/vedette.1.gz"
for program in server sentinel console takeover; do
  ln -s vedette.1.gz "$root/usr/share/man/man1/vedette-$program.1.gz"
done
cp packaging/debian/lintian-overrides "$root/usr/share/lintian/overrides/vedette"

# What dpkg reads.
cp packaging/debian/{postinst,prerm,postrm} "$root/DEBIAN/"
(cd "$root" && find etc -type f | sort | sed 's,^,/,') > "$root/DEBIAN/conffiles"
(cd "$root" && find usr -type f -print0 | sort -z | xargs -0 md5sum) > "$root/DEBIAN/md5sums"
# The size that apt announces includes the server's AOT cache.
size_kib=$(($(du -sk --apparent-size --exclude=DEBIAN "$root" | cut -f 1) + 52 * 1024))
sed -e "s/@VERSION@/$version/" -e "s/@ARCHITECTURE@/$architecture/" \
  -e "s/@SIZE@/$size_kib/" packaging/debian/control.in > "$root/DEBIAN/control"

find "$root" -type d -exec chmod 755 {} +
find "$root" -type f -exec chmod u=rwX,go=rX {} +
chmod 755 "$root"/DEBIAN/{postinst,prerm,postrm} "$root/usr/bin/vedette-takeover" "$home"/bin/vedette{,-server,-sentinel,-console}
find "$root" -exec touch -hd "@$SOURCE_DATE_EPOCH" {} +

package=$target/vedette_${version}_$architecture.deb
dpkg-deb --root-owner-group -Z"${COMPRESSION:-xz}" --build "$root" "$package" > /dev/null
echo "$package: $(($(stat -c %s "$package") >> 20)) MiB"
