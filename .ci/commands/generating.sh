# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# The commands of ./run that write generated files.

verb_snapshot() {
  local name
  install_packages testing
  build_command build-log/snapshot.txt
  ninja -C build src/libsafeguard-1.so.0
  if [ $# = 0 ]; then
    # Some of the questions in tests/rules start from the histories' results.
    with_library "$PWD" histories/snapshot.py
    with_library "$PWD" rules/snapshot.py
  fi
  for name in "$@"; do
    if [ "$name" = histories ]; then
      with_library "$PWD" histories/snapshot.py
    else
      with_library "$PWD" rules/snapshot.py "$name"
    fi
  done
  say "wrote the snapshots. Read the changes with git diff"
}

verb_document_coverage() {
  install_packages manual
  mkdir -p build/doc
  /usr/bin/python3 doc/coverage.py src/packs build/doc/coverage.md
  say "wrote build/doc/coverage.md"
}

verb_scenarios_schema() {
  local schema
  install_packages scripts
  # If the script fails, the file stays as it was.
  schema=$(python3 src/pack/scenario_keys.py)
  printf '%s\n' "$schema" >src/packs/safeguard-scenarios.schema.json
}

verb_event_types() {
  build_command build-log/event-types.txt
  LD_LIBRARY_PATH=$PWD/build/src PYTHONPATH=bindings/python python3 -B bindings/event_types.py
}

verb_reference() {
  verb_build
  LD_LIBRARY_PATH=$PWD/build/src PYTHONPATH=bindings/python python3 -B doc/scripts/reference.py
  verb_shell /usr/bin/python3 -B doc/scripts/handle_events.py
}
