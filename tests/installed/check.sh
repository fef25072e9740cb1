#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# Installs into a folder of its own and uses nothing but what is there.
# Needs: gi gjs cmake
set -eu
source=$1 build=$2 prefix=$3 libdir=$4 datadir=$5 python=$6 hardening=$7
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

# meson test builds only what the tests name, so this may have more to build.
DESTDIR=$root meson install -C "$build" --quiet
sh "$source/tests/installed/cmake.sh" "$source" "$root$prefix"
case $hardening in
  full) "$python" "$source/tests/installed/hardening.py" "$root" ;;
  unoptimised) "$python" "$source/tests/installed/hardening.py" --unoptimised "$root" ;;
esac
sh "$source/tests/installed/use.sh" "$source" "$root$prefix" "$libdir" "$python"
test -s "$root$prefix/$datadir/gir-1.0/Safeguard-1.gir"
test -s "$root$prefix/include/safeguard-1/safeguard/safeguard.h"
export PKG_CONFIG_PATH="$root$prefix/$libdir/pkgconfig"
# What the pages of the other languages copy is where they look. An addon is there if it was built.
for file in dotnetdir:Safeguard.cs javadir:Door.java nodedir:index.cjs postgresqldir:functions.sql sqlitedir:safeguard.so; do
  folder=$(pkg-config --variable="${file%%:*}" safeguard-1)
  if [ -d "$folder" ]; then
    test -s "$folder/${file#*:}"
  else
    case $file in node* | sqlite*) ;; *) exit 1 ;; esac
  fi
done
