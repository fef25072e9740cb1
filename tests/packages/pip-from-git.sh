#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# pip builds the library from a git URL, and the result passes the same test as the wheel.
# Usage: pip-from-git.sh SOURCE PACKAGES REPOSITORY
exec sh "$(dirname "$0")/wheel.sh" "$@" "git+file://$3"
