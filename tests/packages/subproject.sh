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
cp "$source/examples/c/concern.c" case-system.c

# try FOLDER: builds and runs the program.
try() {
  # Nothing that is installed is taken instead.
  meson setup --fatal-meson-warnings --force-fallback-for=safeguard-1 "$1" >setup.txt 2>&1 || {
    cat setup.txt
    exit 1
  }
  # Meson says so if the build takes more than the oldest Meson that it names; GLib says the same to the compiler.
  if grep 'added in newer versions' setup.txt; then
    exit 1
  fi
  # Our tests, manual and command must not become a part of the program.
  if ninja -C "$1" -t targets all | grep 'subprojects/libsafeguard/\(tests\|doc\|src/cli\)/'; then
    exit 1
  fi
  ninja -C "$1" --quiet case-system
  "$1/case-system" >said.txt
  grep -q "^Tell children's social care today" said.txt
}

printed meson >meson.build
try shared
ldd shared/case-system | grep -q libsafeguard

printed meson | sed "s/default_options: \[/&'default_library=static', /" >meson.build
try static
! ldd static/case-system | grep libsafeguard
