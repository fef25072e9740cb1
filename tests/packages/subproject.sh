#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# The library as a subproject of a vendor's program, set up by the two files that the manual prints, from a local
# git repository.
# Usage: subproject.sh SOURCE PACKAGES REPOSITORY
set -eu
source=$1 repository=$3
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

# printed LANGUAGE: the block of that language on the page.
printed() {
  sed -n "/^\`\`\`$1\$/,/^\`\`\`\$/{/^\`\`\`/d;p}" "$source/doc/installing.md"
}

mkdir -p "$root/program/subprojects"
cd "$root/program"
printed ini | sed "s|^url = .*|url = file://$repository|" >subprojects/libsafeguard.wrap
printed meson >meson.build
cp "$source/examples/c/concern.c" case-system.c
# Nothing that is installed is taken instead.
meson setup --fatal-meson-warnings --force-fallback-for=safeguard-1 build >setup.txt 2>&1 || {
  cat setup.txt
  exit 1
}
# Meson says so if the build takes more than the oldest Meson that it names; GLib says the same to the compiler.
if grep 'added in newer versions' setup.txt; then
  exit 1
fi
ninja -C build --quiet case-system
build/case-system >said.txt
grep -q "^Tell children's social care today" said.txt
# Our tests, manual and command did not become a part of the program.
! ninja -C build -t targets all | grep -q 'subprojects/libsafeguard/\(tests\|doc\|src/cli\)/'
