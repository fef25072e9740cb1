#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# Installs the npm package from a git URL, and packs the one that Debian installs. Each must work with require, import
# and TypeScript, and must load its own copy of the library.
# Usage: npm.sh SOURCE PACKAGES REPOSITORY
set -eu
source=$1 packages=$2 repository=$3
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
export npm_config_cache="$root/cache" npm_config_offline=true npm_config_audit=false npm_config_fund=false \
  npm_config_update_notifier=false

# try_package ORIGIN
try_package() {
  cd "$(mktemp -d "$root/a project.XXXXXX")"
  echo '{}' >package.json
  npm install --allow-git=root "$1"
  python3 "$source/tests/installed/hardening.py" --unoptimised node_modules/libsafeguard
  cp "$source/tests/packages/use-npm.mjs" "$source/tests/languages/types.mts" .
  env -i "$(command -v node)" use-npm.mjs "$source/bindings/node"
  "$source/tests/lint/javascript/node_modules/.bin/tsc" --strict --noEmit --skipLibCheck --target es2022 --lib es2022 --module node16 types.mts
}

# An optimised build would take several minutes longer.
CFLAGS=-O0
export CFLAGS
try_package "git+file://$repository"

cd "$root"
dpkg-deb --extract "$packages"/node-libsafeguard_*.deb debian
npm pack ./debian/usr/lib/*/nodejs/libsafeguard
try_package "$root"/libsafeguard-*.tgz
