#!/usr/bin/env bash
# SPDX-License-Identifier: LGPL-2.1-or-later
# Makes the package of the policy packs, signed: an archive to unpack into a data folder, and the same for Debian.
# Usage: make-package.sh PRIVATE-KEY FOLDER
set -euo pipefail
packs=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
key=$1 folder=$2
version=$(cat "$packs/VERSION")
name=safeguard-packs
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

# OpenSSL would sign with any key; --require-signed would take none of it.
openssl pkey -in "$key" -noout -text | grep -q '^ED25519 Private-Key' || {
  printf '%s: this is not an Ed25519 private key. To make one, see doc/updating-packs.md\n' "$key" >&2
  exit 1
}

share=$root/usr/share
published=$share/safeguard/packs/published
mkdir -p "$published" "$root/DEBIAN" "$folder"
# Those that the library has.
sed -n '/"\/org\/safeguard\/packs"/,/<\/gresource>/s/.*>\(.*\)<\/file>.*/\1/p' "$packs/safeguard-packs.gresource.xml" |
  while read -r pack; do
    cp "$packs/$pack" "$published/"
    openssl pkeyutl -sign -rawin -inkey "$key" -in "$packs/$pack" -out "$published/${pack##*/}.sig"
  done
# A library that came with newer packs prefers its own.
cp "$packs/VERSION" "$published/$name.version"
chmod -R u=rwX,go=rX "$root"

tar --sort=name --owner=0 --group=0 --numeric-owner -C "$share" -czf "$folder/$name-$version.tar.gz" safeguard
cat >"$root/DEBIAN/control" <<TEXT
Package: $name
Version: $version
Architecture: all
Maintainer: libsafeguard maintainers <maintainers@libsafeguard.example>
Section: misc
Priority: optional
Enhances: safeguard, libsafeguard-1-0
Description: England's child-safeguarding arrangements - policy packs
 The published arrangements as signed data. What is newer in them than in the
 library takes its place, for the command safeguard and for each program that
 asks for installed packs.
TEXT
dpkg-deb --root-owner-group --build "$root" "$folder/${name}_${version}_all.deb" >/dev/null
openssl pkey -in "$key" -pubout -out "$folder/$name.pem"
printf '%s\n' "$folder/$name-$version.tar.gz" "$folder/${name}_${version}_all.deb" "$folder/$name.pem"
