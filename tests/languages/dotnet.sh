#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# Builds the manual's example and the tests of misuse in new .NET 10 projects, in which any warning is an error.
# Usage: dotnet.sh SOURCE BUILD, with dotnet on the PATH
set -eu
source=$1 build=$2
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
export DOTNET_CLI_HOME="$root" DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1
export SAFEGUARD_SOURCE_ROOT="$source" XDG_DATA_HOME="$root/none" XDG_DATA_DIRS="$root/none"

# run_project NAME [ARGUMENT...]: the program is on standard input.
run_project() {
  name=$1
  shift
  dotnet new console --framework net10.0 --no-restore --no-update-check --output "$root/$name" >&2
  cat >"$root/$name/Program.cs"
  cp "$source"/bindings/dotnet/*.cs "$root/$name/"
  # The binding needs no package, so an empty folder is the only source.
  dotnet build "$root/$name" --source "$root/none" --disable-build-servers -warnaserror -p:UseAppHost=false >&2
  LD_LIBRARY_PATH="$build/src" dotnet "$root/$name/bin/Debug/net10.0/$name.dll" "$@"
}

mkdir "$root/none"
awk '/^```/ { inside = $0 == "```cs" && !seen++; next } inside' "$source/doc/dotnet.md" | run_project Contact >"$root/said.txt"
grep -q "^Tell children's social care today" "$root/said.txt"
# This test passes null on purpose.
{ echo '#nullable disable' && cat "$source/tests/languages/Misuse.cs"; } | run_project Misuse "$source/tests/walk/moving.yaml"
