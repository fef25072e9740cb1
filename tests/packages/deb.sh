#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# The Debian packages: Debian has what they depend on, each does its main job where nothing else is installed, and the
# pages of the languages hold with the files that they bring.
# Usage: deb.sh SOURCE PACKAGES
set -eu
source=$1 packages=$2
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
export SAFEGUARD_SOURCE_ROOT="$source" PYTHONDONTWRITEBYTECODE=1

apt-get --simulate install "$packages"/*safeguard*.deb >"$root/simulated" || {
  cat "$root/simulated"
  exit 1
}
SAFEGUARD_DEBS=$packages /usr/bin/python3 "$source/tests/packages/test_debs.py"

for package in "$packages"/*safeguard*.deb; do
  dpkg-deb --extract "$package" "$root"
done
for file in man/man1/safeguard.1.gz bash-completion/completions/safeguard \
  doc/safeguard/examples/files/concern.json doc/safeguard-1/safeguard-1/index.html; do
  test -s "$root/usr/share/$file" || {
    echo "nothing is at /usr/share/$file"
    exit 1
  }
done

# The pages whose runtimes want more of a machine than a folder can be: /proc, npm or a server.
lib=$root/usr/lib/$(dpkg-architecture -qDEB_HOST_MULTIARCH)
# The prefix of this package alone: --define-variable would move GLib too.
sed -i "s|^prefix=.*|prefix=$root/usr|" "$lib/pkgconfig/safeguard-1.pc"
export LD_LIBRARY_PATH="$lib" PKG_CONFIG_PATH="$lib/pkgconfig"

sh "$source/tests/installed/cmake.sh" "$source" "$root/usr"
python3 "$source/tests/installed/hardening.py" "$root/usr"

cd "$source/tests/languages"
PYTHONPATH=$root/usr/lib/python3/dist-packages SAFEGUARD_PAGES='dotnet.md java.md javascript.md#in-node' \
  SAFEGUARD_PLAIN='' SAFEGUARD_DOORS='{}' \
  SAFEGUARD_LIBRARY=$lib/libsafeguard-1.so.0 SAFEGUARD_SQLITE=$lib/safeguard-1/safeguard.so \
  /usr/bin/python3 -m unittest test_pages test_sql.PostgresqlTest.test_the_page
