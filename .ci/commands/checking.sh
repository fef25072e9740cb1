# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# The slower checks of ./run: benchmarks, threads, memory, coverage, fuzzing and mutation.

verb_bench() {
  install_packages running languages other-languages comparisons testing looking-closer
  configure build-bench -Dbuildtype=release -Dbenchmarks=true -Dintrospection=true
  ninja -C build-bench
  # Meson's own account of a run is mostly environment; what the programs print is in its log.
  rm -f build-bench/meson-logs/testlog*.json
  meson test -C build-bench --no-rebuild --setup own_wrapper --benchmark --quiet "$@" >build-bench/bench.txt </dev/null ||
    die "a benchmark failed: $(cat build-bench/bench.txt)"
  /usr/bin/python3 -c '
import json, sys
for line in sys.stdin:
    run = json.loads(line)
    print(run["name"].split(" / ")[-1], run["stdout"], sep="\n")' \
    <build-bench/meson-logs/testlog-own_wrapper.json
}

verb_tsan() {
  install_packages running testing
  configure build-tsan -Db_sanitize=thread -Db_lundef=false -Dintrospection=false "$(strict)"
  sanitizer_options
  build_and_test build-tsan "$@" "${c_only[@]}"
  tally build-tsan/meson-logs/testlog.json
}

verb_valgrind() {
  local glib_suppressions
  install_packages running testing looking-closer
  # Hardening sets every variable to zero, which would hide those that the code forgets to set.
  configure build-valgrind -Dhardening=disabled -Doptimization=g -Dintrospection=false
  glib_suppressions=$(pkg-config --variable=prefix glib-2.0)/share/glib-2.0/valgrind/glib.supp
  # Programs that run programs would be looked at themselves.
  G_SLICE=always-malloc build_and_test build-valgrind "$@" "${c_only[@]}" --no-suite cli \
    --timeout-multiplier 20 --setup own_wrapper \
    --wrap "'$PWD/tests/clock/run-at' fixed valgrind --quiet --error-exitcode=1 --leak-check=full --errors-for-leak-kinds=definite --suppressions=$glib_suppressions"
  tally build-valgrind/meson-logs/testlog.json
}

verb_coverage() {
  local status=0
  install_packages running languages testing looking-closer
  configure build-coverage -Db_coverage=true "$(strict)"
  ninja -C build-coverage
  find build-coverage -name '*.gcda' -delete
  suite build-coverage --no-suite lint --no-suite docs --no-suite abi --no-suite run
  tally build-coverage/meson-logs/testlog.json || status=$?
  lcov --quiet --capture --directory build-coverage --output-file build-coverage/all.info
  lcov --quiet --extract build-coverage/all.info "$PWD/src/*" --output-file build-coverage/coverage.info
  genhtml --quiet --prefix "$PWD" --output-directory build-coverage/coverage build-coverage/coverage.info
  lcov --list build-coverage/coverage.info
  say "the report is build-coverage/coverage/index.html"
  return "$status"
}

# fuzz_one TARGET SECONDS: what is found is kept beside the build, seeds stay as they are.
fuzz_one() {
  local target=$1 seconds=$2 name=${1##*/}
  local found=build-fuzz/corpus/$name seeds=(tests/fuzz/corpus/"${1##*/fuzz-}")
  if [ -d "${target%/*}/${name#fuzz-}-seeds" ]; then
    seeds+=("${target%/*}/${name#fuzz-}-seeds")
  fi
  mkdir -p "$found" build-fuzz/crashes
  say "fuzzing $name for $seconds seconds"
  G_DEBUG=fatal-warnings "$target" -max_total_time="$seconds" -timeout=10 -rss_limit_mb=2048 -print_final_stats=1 \
    -artifact_prefix=build-fuzz/crashes/"$name"- "$found" "${seeds[@]}"
}

verb_fuzz() {
  local wanted=${1:-} seconds=${2:-60} target n=0
  prepare_clang build-fuzz 1
  ninja -C build-fuzz
  sanitizer_options
  for target in build-fuzz/tests/fuzz/fuzz-*; do
    if [ -f "$target" ] && [ -x "$target" ] && [[ -z $wanted || ${target##*/} == "fuzz-$wanted" ]]; then
      fuzz_one "$target" "$seconds"
      n=$((n + 1))
    fi
  done
  [ "$n" -gt 0 ] || die "no such fuzz target: $wanted"
}

verb_mutate() {
  prepare
  ninja -C build src/libsafeguard-1.so.0 tests/rules/changed-packs.so
  CHANGED_PACKS_MODULE=$PWD/build/tests/rules/changed-packs.so with_library "$PWD" rules/mutate.py "$@"
}

verb_long() {
  prepare
  ninja -C build
  verb_compare "$RANDOM" "$RANDOM" "$RANDOM"
  say "running the slow tests five times, with different seeds"
  suite build "${c_only[@]}" --repeat 5 --timeout-multiplier 10 --test-args='-m slow'
  tally build/meson-logs/testlog.json
  say "testing every pack with each kind of name misspelt and each kind of key left out"
  SAFEGUARD_SLOW=1 suite build packs-mutations packs-required --timeout-multiplier 20
  tally build/meson-logs/testlog.json
  verb_valgrind "$@"
  verb_sanitizers "$@"
  verb_tsan "$@"
  verb_fuzz "" 600
}
