#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# Builds the manual's CMake project against an installation that is not in the prefix that it was built for.
# Usage: cmake.sh SOURCE PREFIX
set -eu
source=$1 prefix=$2
cd "$(mktemp -d)"
trap 'rm -rf "$PWD"' EXIT
unset PKG_CONFIG_PATH LD_LIBRARY_PATH
cp "$source/examples/c/concern.c" case-system.c
# Debian's own CMake is older than the manual's, and reads our files in the same way.
awk '/^```/ { inside = $0 == "```cmake"; next } inside' "$source/doc/installing.md" |
  sed 's/VERSION 4\.4/VERSION 3.25...4.4/' >manual.txt

# configure VERSION
configure() {
  sed -E "s/(find_package\(Safeguard) [0-9.]+/\1 $1/" manual.txt >CMakeLists.txt
  cmake -G Ninja -B build "-DCMAKE_PREFIX_PATH=$prefix" >log.txt 2>&1
}

for version in 1.999 2.0 0.9 '1.3 EXACT' 1.3...1.15; do
  if configure "$version"; then
    echo "CMake accepted the library as version $version" >&2
    exit 1
  fi
done
for version in '' '1.3...<2' 1.16; do
  configure "$version" || { cat log.txt && exit 1; }
done
cmake --build build
build/case-system >said.txt
grep -q "^Tell children's social care today" said.txt
