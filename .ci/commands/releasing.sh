# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# The commands of ./run that try other systems before a release, and record a release's ABI.

verb_test_glib() {
  # Any build with the tests will do, and setting one up again would be slow.
  if ! is_set_up build || ! has_options build -Dtests=true; then
    prepare
  fi
  ninja -C build
  .ci/systems/current-glib build-glib
  python3 .ci/systems/compile_with_glib.py build build-glib
}

# on_bare_debian CODENAME FOLDER COMMANDS
on_bare_debian() {
  [ "$(id -u)" = 0 ] || die "this command needs root, to install Debian in a folder. Run it with sudo."
  command -v micromamba >/dev/null || die "this command needs micromamba to fetch GCC 16. Install it, and put it on the PATH."
  require_node
  install_packages bare-debian
  .ci/systems/bare-debian "$1" "build-debian/$2" "$(make_tarball)" "$3"
}

verb_test_debian() {
  local codename
  case $* in
    12) codename=bookworm ;;
    13) codename=trixie ;;
    *) die "test-debian needs a version of Debian: 12 or 13" ;;
  esac
  on_bare_debian "$codename" "$1" './run demo; ./run test; python3 tests/installed/follow_readme.py'
}

verb_test_meson() {
  on_bare_debian bookworm meson .ci/systems/plain-meson
}

verb_test_newest() {
  local newest=(.ci/systems/newest-toolchain build-newest) folder=build-newest/build
  command -v micromamba >/dev/null || die "test-newest needs micromamba. Install it, and put it on the PATH."
  install_packages running languages testing
  # With conda-forge's compiler, CMake does not search Debian's folder for each architecture.
  [ -f "$folder/build.ninja" ] || "${newest[@]}" meson setup "$folder" --libdir=lib -Doptimization=g -Ddebug=false
  "${newest[@]}" ninja -C "$folder"
  meson() { "${newest[@]}" meson "$@"; }
  suite "$folder" --no-suite extended "$@"
  tally "$folder/meson-logs/testlog.json"
}

verb_test_dotnet() {
  local sdk=$PWD/build-dotnet/sdk log=build-dotnet/testlog.json
  command -v micromamba >/dev/null || die "test-dotnet needs micromamba. Install it, and put it on the PATH."
  [ -x "$sdk/lib/dotnet/dotnet" ] || micromamba create --yes --quiet --prefix "$sdk" --channel conda-forge dotnet-sdk=10
  build_command build-log/dotnet.txt
  ninja -C build src/libsafeguard-1.so.0
  rm -f "$log"
  PATH=$sdk/lib/dotnet:$PATH record "$log" 'the binding in .NET 10' tests/languages/dotnet.sh "$PWD" "$PWD/build"
  tally "$log"
}

verb_release_check() {
  command -v micromamba >/dev/null ||
    die "release-check needs micromamba to fetch the WebAssembly compiler. Install it, and put it on the PATH."
  exec .ci/release-check
}

verb_abi_baseline() {
  install_packages linters
  SAFEGUARD_OPTIMISE=1 verb_build
  sh tests/lint/abi-dump.sh build/src/libsafeguard-1.so include/safeguard >tests/abi/safeguard-1.abi
  python3 tests/lint/check_enums.py --write build/src/Safeguard-1.gir tests/abi/enums.txt
  python3 tests/lint/check_constants.py --write build/src/Safeguard-1.gir tests/abi/constants.txt
  say "wrote the baselines in tests/abi"
}
