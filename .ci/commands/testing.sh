# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# Runs tests, and counts their results.

# Only programs compiled from C mean anything to sanitizers and valgrind. They start slowly there, and
# what the many questions go through the C tests do too.
c_only=(--no-suite lint --no-suite docs --no-suite abi --no-suite python --no-suite javascript --no-suite languages
  --no-suite installed --no-suite examples --no-suite many-questions --no-suite extended --no-suite run)

# Leaks that GLib, libc or libxlsxwriter make; nothing of ours is listed there. Without the inner quotes, a space
# in the path would end the option.
sanitizer_options() {
  # Before GLib 2.76, its own allocator hides leaked objects.
  export G_SLICE=always-malloc
  export ASAN_OPTIONS=detect_leaks=1:abort_on_error=1${ASAN_OPTIONS:+:$ASAN_OPTIONS}
  export LSAN_OPTIONS="suppressions=\"$PWD/tests/lsan.supp\":print_suppressions=0"
  export UBSAN_OPTIONS=print_stacktrace=1:halt_on_error=1
  export TSAN_OPTIONS="suppressions=\"$PWD/tests/tsan.supp\":halt_on_error=1:report_mutex_bugs=0"
}

# Meson would fill every block of memory, which doubles the time of a short command. The sanitizers find the same faults,
# and the release check's plain Meson build still fills it.
leave_memory_unfilled() { export MALLOC_PERTURB_=${MALLOC_PERTURB_:-0}; }

# build_and_test FOLDER [NAME...] [MESON-OPTION...]: a name is a group in tests/groups.toml, or a test. With names, only
# what their tests need is built.
build_and_test() {
  local folder=$1 names=() lines tests=() targets=()
  shift
  while [ $# -gt 0 ] && [[ $1 != -* ]]; do
    names+=("$1")
    shift
  done
  if [ ${#names[@]} = 0 ]; then
    ninja -C "$folder"
  else
    # The lists of tests and targets are out of date if a meson.build has changed.
    ninja -C "$folder" build.ninja >&2
    lines=$(python3 .ci/choose_tests.py tests "$folder" "${names[@]}" "$@")
    mapfile -t tests <<<"$lines"
    lines=$(python3 .ci/choose_tests.py targets "$folder" "${names[@]}" "$@")
    mapfile -t targets <<<"$lines"
    [ -z "$lines" ] || ninja -C "$folder" "${targets[@]}"
  fi
  suite "$folder" "$@" "${tests[@]}"
}

# suite FOLDER ARGUMENTS...: a failing test is told by the tally, so the run goes on.
suite() {
  local folder=$1 log
  shift
  rm -f "$folder"/meson-logs/testlog*.json
  # Meson's default setup would leave out the slow suites, even for a test that is named.
  meson test -C "$folder" --no-rebuild --print-errorlogs --setup everything "$@" </dev/null || true
  # Meson names the log after the test setup or the wrapper.
  log=$(compgen -G "$folder/meson-logs/testlog*.json") || die "Meson did not write a test log in $folder"
  [ "$log" = "$folder/meson-logs/testlog.json" ] || mv "$log" "$folder/meson-logs/testlog.json"
}

tally() { python3 .ci/tally.py "$@"; }

# record LOG NAME COMMAND...: runs a test, and tells the tally how it ended.
record() {
  local log=$1 name=$2 result=OK
  shift 2
  tests/clock/run-at fixed "$@" || result=FAIL
  printf '{"name": "%s", "result": "%s"}\n' "$name" "$result" >>"$log"
}
