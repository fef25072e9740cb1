# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# Sets up and builds the folders that the commands of ./run use.

# is_set_up FOLDER: Meson finished setting the folder up, for this copy of the sources and with this compiler.
is_set_up() {
  local file
  for file in build.ninja meson-private/coredata.dat meson-info/meson-info.json; do
    [ -f "$1/$file" ] || return 1
  done
  # Meson keeps the compiler that it first found, whatever CC now says.
  [ ! -f "$1/run-options" ] || grep -qxF "$(describe_compiler)" "$1/run-options" || return 1
  [ . -ef "$(python3 -c 'import json, sys; print(json.load(sys.stdin)["directories"]["source"])' \
    <"$1/meson-info/meson-info.json")" ]
}

# has_options FOLDER -DNAME=VALUE...: Meson was last given these values, by this script or by hand.
has_options() {
  local folder=$1 option
  shift
  for option in "${@#-D}"; do
    grep -qsixF "${option/=/ = }" "$folder/meson-private/cmd_line.txt" || return 1
  done
}

# The installed packages among those that Meson looks for. It leaves out the tests whose tools it does not find.
packages_for_meson() {
  ls -d build-cppcheck tests/lint/javascript/node_modules 2>/dev/null || true # either may be missing
  command -v dpkg-query >/dev/null || return 0
  dpkg-query -W -f='${db:Status-Status} ${Package}\n' |
    grep -xFf <(listed_packages running languages other-languages comparisons manual testing linters page |
      awk '{ print "installed", $1 }') ||
    [ $? = 1 ] # none is installed
}

# configure FOLDER -DNAME=VALUE...: sets a build folder up, unless it is set up with these options and packages already.
configure() {
  local folder=$1 wanted
  shift
  wanted=$(printf '%s\n' "$*" && describe_compiler && packages_for_meson) || return
  if is_set_up "$folder" && has_options "$folder" "$@" &&
    [ -f "$folder/run-options" ] && [ "$(<"$folder/run-options")" = "$wanted" ]; then
    return 0
  fi
  # Meson would remember old options and failed checks, so its state is removed. Nothing else is: other verbs keep
  # their results in the folder, and Ninja knows what it has to compile again.
  rm -rf "$folder/run-options" "$folder/build.ninja" "$folder/meson-private"
  meson setup "$folder" "$@" && printf '%s\n' "$wanted" >"$folder/run-options"
}

# Each compiler has its own warnings, so they are errors only with GCC 16.
strict() {
  if [ "$(describe_compiler)" = 'GCC 16' ]; then echo -Dwerror=true; else echo -Dwerror=false; fi
}

# configure_build -DNAME=VALUE...: sets up the folder "build". It is for trying and testing, so it is compiled quickly
# unless SAFEGUARD_OPTIMISE is set. The warnings depend on the optimisation, so they are errors only as CI builds it.
configure_build() {
  local flags=(-Doptimization=g -Dwerror=false -Ddebug=false) debugging=-g1
  if [ -n "${SAFEGUARD_OPTIMISE:-}" ]; then
    # The ABI check reads the types from the debugging information.
    flags=(-Doptimization=2 "$(strict)" -Ddebug=true)
    debugging=-g
  fi
  # Even with -g1, GCC would track each variable, which takes a fifth of the time.
  if [[ $(describe_compiler) == GCC* ]]; then
    debugging+=' -pipe -fno-var-tracking'
    [ -n "${SAFEGUARD_OPTIMISE:-}" ] || debugging+=' -ftrack-macro-expansion=0'
  fi
  # Meson would switch to ccache as soon as that is installed, and so compile everything again.
  CC=${CC:-cc} configure build "${flags[@]}" "-Dc_args=$debugging${CFLAGS:+ $CFLAGS}" "$@"
}

# Passes Ninja's output on, and reports each tenth of a long build on standard error.
show_progress() {
  local line shown=0 tenths
  while IFS= read -r line; do
    printf '%s\n' "$line"
    [[ $line =~ ^\[([0-9]+)/([0-9]{3,})\] ]] || continue
    tenths=$((10 * BASH_REMATCH[1] / BASH_REMATCH[2]))
    if [ "$tenths" -gt "$shown" ]; then
      shown=$tenths
      say "built ${shown}0% after $SECONDS seconds" >&2
    fi
  done
}

# build_command LOG: what runs the command, and no more. What is built stays for the suite.
build_command() {
  local log=$1
  mkdir -p "$(dirname "$log")"
  if [ ! -x build/src/cli/safeguard ]; then
    say "building the command, which can take a few minutes (log: $log)"
    ! has_apt || [ -z "$(missing_packages running)" ] || say "installing Debian packages first"
  fi
  {
    install_packages running &&
      if ! is_set_up build || has_options build -Dcli=false; then
        configure_build -Dtests=false -Dintrospection=false -Ddocs=false
      fi &&
      NINJA_STATUS='[%f/%t] ' ninja -C build src/cli/safeguard | show_progress
  } >"$log" || die "the command could not be built: $(tail -n 40 "$log")"
}

prepare() {
  install_packages running languages testing
  configure_build -Dcli=true -Dtests=true -Dintrospection=true -Ddocs=false
}

prepare_with_manual() {
  install_packages running languages testing manual
  configure_build -Dcli=true -Dtests=true -Dintrospection=true -Ddocs=true "$@"
}

# prepare_clang FOLDER LEVEL C-ARGUMENTS: LEVEL is the optimisation. Warnings are errors with gcc alone, because clang has
# others. A report needs only line numbers, and full debugging information makes the build much slower. So do the default
# linker, and code to carry on after an error. GLib casts callbacks to general types, so that check is off.
# Meson tries options without the sanitizers, and would take an unused argument to mean that none is supported.
prepare_clang() {
  local checks='-gline-tables-only -fno-sanitize=function -fno-sanitize-recover=all -Qunused-arguments'
  install_packages running testing sanitizers
  CC=clang-22 CXX=clang++-22 CC_LD=lld-22 CXX_LD=lld-22 configure "$1" -Dfuzzing=true -Dintrospection=false \
    -Db_sanitize=address,undefined -Db_lundef=false "-Doptimization=$2" -Ddebug=false "-Dc_args=$checks${3:+ $3}"
}

# with_library TREE SCRIPT ARGUMENTS...: runs a script under tests/ with the library that was built in TREE.
with_library() {
  SAFEGUARD_SOURCE_ROOT=$PWD SAFEGUARD=$PWD/build/src/cli/safeguard LD_LIBRARY_PATH=$1/build/src \
    PYTHONPATH=$1/bindings/python /usr/bin/python3 -B "tests/$2" "${@:3}"
}
