#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# check-format.sh SOURCE-ROOT [--write]: checks that C is laid out as .clang-format says. ./run format gives --write.
# The files in older-files.txt are left as they are.
set -eu
cd "$1"
if [ "${2:-}" = --write ]; then set -- -i; else set -- --dry-run --Werror; fi
find src include tests bindings examples -name node_modules -prune -o \( -name '*.c' -o -name '*.h' \) -print |
  grep -vxFf tests/lint/older-files.txt | xargs -d '\n' clang-format-22 "$@"
