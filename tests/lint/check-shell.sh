#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# check-shell.sh SOURCE-ROOT: shellcheck over every file that a shell runs.
set -eu
cd "$1"
shellcheck --external-sources --check-sourced run
{
  echo .ci/steps.sh
  echo .ci/systems/debian-mirror
  find .ci src bindings tests doc examples -name node_modules -prune -o -type f -exec grep -lE '^#!.*[/ ](ba)?sh( |$)' {} + 2>/dev/null || true
} | sort -u | xargs shellcheck
