# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# The commands of ./run that make packages, and test them.

packages=build/packages

# make_tarball: what is versioned, and what is new and would be; without git, all but what was built.
make_tarball() {
  local version name
  version=$(sed -n "s/^  version: '\(.*\)',\$/\1/p" meson.build)
  name=libsafeguard-$version
  mkdir -p "$packages"
  rm -f "$packages"/libsafeguard-*.tar.gz
  if git rev-parse --git-dir >/dev/null 2>&1; then
    git ls-files --cached --others --exclude-standard --deduplicate -z
  else
    find . \( -path './build*' -o -name .git -o -name node_modules -o -name __pycache__ \) -prune -o \
      \( -type f -o -type l \) -printf '%P\0'
  fi | tar --null --files-from=- --transform="s,^,$name/,S" --owner=0 --group=0 --numeric-owner \
    -czf "$packages/$name.tar.gz"
  printf '%s\n' "$packages/$name.tar.gz"
}

# watch_build PROCESS LOG: says how far Ninja is, twice a minute, until the process has ended.
watch_build() {
  local process=$1 log=$2 waited=0
  while kill -0 "$process" 2>/dev/null; do
    sleep 1
    waited=$((waited + 1))
    if [ $((waited % 30)) = 0 ]; then
      say "$(grep -o '^\[[0-9]*/[0-9]*\]' "$log" | tail -n 1 || true) after $waited seconds"
    fi
  done
  wait "$process"
}

verb_tarball() { make_tarball; }

# From the tarball, as Debian would: nothing is written beside the sources.
verb_deb() {
  local archive
  require_node
  install_packages running languages manual packaging
  archive=$(make_tarball)
  rm -rf "$packages/debian"
  # The package of the packs comes from ./run packs.
  find "$packages" -maxdepth 1 -name '*.deb' ! -name 'safeguard-packs_*' -delete
  mkdir -p "$packages/debian/source"
  tar -C "$packages/debian/source" --strip-components=1 -xzf "$archive"
  say "building the Debian packages from the source tarball (log: $packages/debian/build.txt)"
  (cd "$packages/debian/source" && DEB_BUILD_OPTIONS="noautodbgsym ${DEB_BUILD_OPTIONS:-}" \
    exec dpkg-buildpackage --build=binary --no-sign) >"$packages/debian/build.txt" 2>&1 &
  watch_build $! "$packages/debian/build.txt" ||
    die "the packages could not be built: $(tail -n 40 "$packages/debian/build.txt")"
  mv "$packages"/debian/*.deb "$packages/"
  printf '%s\n' "$packages"/*.deb
}

verb_wheel() {
  local archive
  install_packages running languages packaging
  archive=$(make_tarball)
  rm -f "$packages"/*.whl
  # Debian's Python is the one that has GObject Introspection.
  /usr/bin/python3 -m pip wheel --quiet --no-deps --no-build-isolation --wheel-dir "$packages" "$archive"
  printf '%s\n' "$packages"/*.whl
}

verb_npm() {
  require_node
  install_packages running
  mkdir -p "$packages"
  rm -f "$packages"/libsafeguard-*.tgz
  npm pack --pack-destination "$packages" >/dev/null
  printf '%s\n' "$packages"/libsafeguard-*.tgz
}

verb_packs() {
  [ $# = 1 ] || die "packs needs one private key file. To create a key, see: safeguard help policy sign"
  install_packages signing
  src/packs/make-package.sh "$1" "$packages"
}

verb_keep_packs() {
  install_packages scripts
  src/packs/releases/keep.py src/packs src/packs/releases
}

make_all_packages() {
  # What the pages of the manual take is there before they are followed.
  install_packages running languages manual packaging other-languages testing
  # The Debian packages, the wheel and pip's build from git share one compilation, through ccache. So they need the same
  # flags, and build folders at the same depth. Debian's tools change HOME, which would move the cache.
  CFLAGS=${CFLAGS:-$(DEB_BUILD_MAINT_OPTIONS=hardening=+all dpkg-buildflags --get CFLAGS)}
  CPPFLAGS=${CPPFLAGS:-$(dpkg-buildflags --get CPPFLAGS)}
  CCACHE_DIR=$(ccache --get-config cache_dir)
  export CFLAGS CPPFLAGS CCACHE_DIR CCACHE_NOHASHDIR=1 CCACHE_BASEDIR=${TMPDIR:-/tmp}
  # These let ccache work with a precompiled header, and in the locale that Debian's tools set. Without -fpch-deps, it
  # would not see a change to one of the headers inside that one, and would return an old object.
  [[ $(describe_compiler) != GCC* ]] || CFLAGS+=' -fpch-deps'
  export CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime,locale
  npm_packages tests/lint/javascript
  verb_deb
  verb_wheel
}

verb_packages() {
  case $* in
    '') make_all_packages ;;
    wheel)
      install_packages testing
      verb_wheel
      ;;
    *) die "packages takes only the argument wheel, or no argument" ;;
  esac
  /usr/bin/python3 tests/packages/try_packages.py "$PWD" "$PWD/$packages" "$packages/testlog.json" "$@"
  tally "$packages/testlog.json"
}

# The tests of the command line hold there too; few run, as each question starts Wine.
windows_tests=(test_zip test_console test_wheel test_open_files test_serve test_fund_files.Append.test_once
  test_fund_files.Append.test_what_was_there_stays_as_it_was
  test_fund_files.Append.test_several_at_once_lose_nothing
  test_workbook.WorkbookTest.test_days_as_numbers)

verb_windows() {
  local zip folder
  install_packages running windows
  .ci/windows/dependencies build-windows
  .ci/windows/package build-windows
  zip=$(ls build-windows/safeguard-*.zip)
  folder="build-windows/as a user, dan y tŷ"
  rm -rf "$folder"
  unzip -q "$zip" -d "$folder"
  say "testing in Wine"
  export WINEPREFIX=$PWD/build-windows/wine WINEDEBUG=-all
  SAFEGUARD_EXE=$(ls "$PWD/$folder"/*/safeguard.exe)
  SAFEGUARD_WHEEL=$(ls "$PWD"/build-windows/libsafeguard-*.whl)
  export SAFEGUARD_EXE SAFEGUARD_WHEEL SAFEGUARD_PYTHON=$PWD/build-windows/python/python.exe
  # Python starts on no older Windows.
  wine winecfg -v win10
  # Wine's services keep the output of the command that started them open: it is one that nobody waits for.
  wineserver --kill || true # there may be none
  coproc first { exec wine "$SAFEGUARD_EXE" serve; }
  echo '{}' >&"${first[1]}"
  read -r _ <&"${first[0]}"
  SAFEGUARD=$PWD/.ci/windows/under-wine SAFEGUARD_SOURCE_ROOT=$PWD \
    PATH=$PWD/build-windows/compiler/bin:$PATH \
    PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=tests/cli:tests/windows:tests/caseload /usr/bin/python3 -m unittest \
    "${@:-${windows_tests[@]}}"
  say "the zip is $zip, and the wheel is ${SAFEGUARD_WHEEL#"$PWD"/}"
}

verb_web() {
  local parts=${SAFEGUARD_WEB_PARTS:-build-web}
  require_node
  install_packages running web
  .ci/web/dependencies "$parts"
  .ci/web/package "$parts" build-web build/web
  say "building the web app as a single file"
  npm_packages bindings/javascript/page
  node bindings/javascript/page/build.mjs build/web/safeguard.html build/web/inline.mjs
  say "the package is in build/web, and the web app is build/web/safeguard.html"
}

verb_test_web() {
  local log=build-web/testlog.json
  install_packages running page web web-tests
  verb_web
  npm_packages tests/web
  npm_packages tests/lint/javascript
  say "testing the package in Node.js and Chromium, and the web app in Chromium and Firefox"
  rm -f "$log"
  SAFEGUARD_WEB=$PWD/build/web SAFEGUARD_SOURCE_ROOT=$PWD SAFEGUARD_PLAIN='' SAFEGUARD_DOORS='{}' \
    PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=tests/languages:tests/conformance \
    record "$log" 'the package for web pages' /usr/bin/python3 tests/web/test_web.py
  # The headless shell is Chromium without the browser's own windows, and opens a page sooner.
  CHROMIUM=$(command -v chromium-headless-shell || command -v chromium)
  export CHROMIUM
  SAFEGUARD_WEB=$PWD/build/web record "$log" 'the package in Vite' node --test tests/web/vite.test.mjs
  # The page is held against the command.
  build_command build-log/web.txt
  export SAFEGUARD=$PWD/build/src/cli/safeguard SAFEGUARD_PAGE=$PWD/build/web/safeguard.html
  record "$log" 'the web app' node tests/page/run.mjs
  node tests/web/measure.mjs build/web
  node tests/page/measure.mjs
  tally "$log"
}
