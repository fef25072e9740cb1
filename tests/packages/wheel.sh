#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# The wheel, and what pip builds itself from the address of a git repository, each in a virtual environment of its own:
# Python and the command answer without any variable being set.
# Usage: wheel.sh SOURCE PACKAGES REPOSITORY
set -eu
source=$1 packages=$2 repository=$3
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
cd "$root"

for origin in "$packages"/libsafeguard-*.whl "git+file://$repository"; do
  rm -rf venv
  /usr/bin/python3 -m venv --system-site-packages venv
  venv/bin/pip install --quiet --disable-pip-version-check --no-index --no-build-isolation "$origin"
  env -i PATH=/usr/bin:/bin venv/bin/python "$source/examples/python/concern.py" >said.txt
  grep -q "^Tell children's social care today" said.txt
  [ "$(env -i PATH=/usr/bin:/bin venv/bin/safeguard working-days 2026-01-05 5)" = '2026-01-12  Mon 12 Jan 2026' ]
done

# The module safeguard needs nothing of the system's Python.
/usr/bin/python3 -m venv alone
alone/bin/pip install --quiet --disable-pip-version-check --no-index "$packages"/libsafeguard-*.whl
env -i PATH=/usr/bin:/bin SAFEGUARD_SOURCE_ROOT="$source" alone/bin/python "$source/tests/languages/test_python.py"
