# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# ./run compare, which compares this tree's answers with those of an earlier commit.

# The commit in the first row of the list of releases.
find_last_release() {
  grep -o -m 1 -E '[0-9a-f]{40}' doc/reference/releases.md || die "doc/reference/releases.md lists no commit"
}

# build_commit COMMIT TREE
build_commit() {
  if [ ! -f "$2/build/build.ninja" ] || has_options "$2/build" -Dcli=false; then
    mkdir -p "$2/build"
    git archive "$1" | tar -x -C "$2"
    (cd "$2" && SAFEGUARD_OPTIMISE='' configure_build -Dcli=true -Dtests=false -Dintrospection=false -Ddocs=false)
  fi
  ninja -C "$2/build" src/libsafeguard-1.so.0 src/cli/safeguard
}

# compare_histories TREE SEED...
compare_histories() {
  local old=$1 seed status=0
  shift
  for seed in "${@:-$RANDOM}"; do
    say "comparing with the last release, with the seed $seed"
    with_library "$old" histories/compare.py record "$old/histories.jsonl" "$seed" "${SAFEGUARD_HISTORIES:-3000}"
    with_library "$PWD" histories/compare.py check "$old/histories.jsonl" || status=1
  done
  return "$status"
}

# compare_records TREE OPTION...
compare_records() {
  local old=$1 records=build-release/records status=0
  shift
  install_packages testing
  if [ ! -f "$records/complete" ]; then
    say "capturing the records that the tests evaluate"
    with_library "$PWD" compare/capture.py "$records"
    touch "$records/complete"
  fi
  say "replaying the records in $records. To capture them again, remove that folder"
  with_library "$old" compare/replay.py save "$records" "$old/answers" "$@"
  with_library "$PWD" compare/replay.py check "$records" "$old/answers" "$@" || status=1
  say "running the same commands with both builds"
  with_library "$PWD" compare/commands.py "$old/build/src/cli/safeguard" build/src/cli/safeguard "$records" "$@" || status=1
  return "$status"
}

verb_compare() {
  local name comparison=compare_histories commit
  if [ "${1:-}" = --with ]; then
    [ $# -gt 1 ] || die "--with needs a commit, such as HEAD"
    name=$2 comparison=compare_records
    shift 2
  elif [[ $* =~ [^0-9\ -] ]]; then
    die "a seed must be a number. To compare with a commit, use ./run compare --with COMMIT"
  else
    name=$(find_last_release)
  fi
  commit=$(git rev-parse --quiet --verify --short=8 "$name^{commit}") ||
    die "compare needs a git clone that has the commit $name"
  build_command build-log/compare.txt
  ninja -C build src/libsafeguard-1.so.0
  build_commit "$commit" "$PWD/build-release/$commit"
  "$comparison" "$PWD/build-release/$commit" "$@"
}
