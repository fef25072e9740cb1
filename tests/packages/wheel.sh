#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# Installs the wheel, or ORIGIN, in a virtual environment. Python and the command must work with no variables set.
# Usage: wheel.sh SOURCE PACKAGES REPOSITORY [ORIGIN]
set -eu
source=$1 packages=$2
origin=${4:-$(ls "$packages"/libsafeguard-*.whl)}
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
cd "$root"

/usr/bin/python3 -m venv --system-site-packages venv
venv/bin/pip install --quiet --disable-pip-version-check --no-index --no-build-isolation "$origin"
python3 "$source/tests/installed/hardening.py" venv
env -i PATH=/usr/bin:/bin venv/bin/python "$source/examples/python/concern.py" >said.txt
grep -q "^Tell children's social care today" said.txt
[ "$(env -i PATH=/usr/bin:/bin venv/bin/safeguard working-days 2026-01-05 5)" = '2026-01-12  Mon 12 Jan 2026' ]
[ $# = 3 ] || exit 0

# The module safeguard needs nothing of the system's Python.
/usr/bin/python3 -m venv alone
alone/bin/pip install --quiet --disable-pip-version-check --no-index "$origin"
env -i PATH=/usr/bin:/bin SAFEGUARD_SOURCE_ROOT="$source" alone/bin/python "$source/tests/languages/test_python.py"
