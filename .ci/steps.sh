# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# What .ci/run and .ci/release-check share. A failed step does not stop the later ones.

# Test the code as it is installed.
export SAFEGUARD_OPTIMISE=1
at=

# start NAME LOG...: removes the results of the last run, so that the tally cannot count them.
start() {
  times=build-log/$1-times.txt
  logs=("${@:2}")
  mkdir -p build-log
  rm -f "${logs[@]}"
  : >"$times"
}

# step COMMAND [ARGUMENT...]: runs a command of ./run, and records its time and whether it failed.
# If $at is set, the clock starts at that time.
step() {
  local began=$SECONDS outcome=
  ${at:+tests/clock/run-at "$at"} ./run "$@" </dev/null || outcome=', FAILED'
  echo "./run $*: $((SECONDS - began)) seconds$outcome" >>"$times"
}

# Prints the times, and then the tally as the last line. Fails if any test or step failed.
finish() {
  cat "$times"
  echo "in all: $SECONDS seconds"
  python3 .ci/tally.py "${logs[@]}" && ! grep -q FAILED "$times"
}
