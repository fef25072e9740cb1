# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# Installs what a command of ./run needs, and checks the compiler and Node.js.

# lines_of_parts FILE PART...: the lines under these headings, or all of them if none is given.
lines_of_parts() {
  awk -v wanted=" ${*:2} " '
    /^\[/ { part = substr($1, 2, length($1) - 2); next }
    /^[^#]/ && (wanted == "  " || index(wanted, " " part " "))' "$1"
}

# listed_packages PART...: each package's name, and then any command or file that makes it unnecessary.
listed_packages() { lines_of_parts .ci/packages.txt "$@"; }

missing_packages() {
  local package instead
  while read -r package instead; do
    if [ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" != installed ] &&
      ! { [ -n "$instead" ] && { [ -e "$instead" ] || command -v "$instead" >/dev/null; }; }; then
      printf '%s ' "$package"
    fi
  done < <(listed_packages "$@")
}

# Prints the prefix that makes apt-get work here; fails where nothing does.
apt_prefix() {
  if [ "$(id -u)" = 0 ]; then
    return 0
  fi
  command -v sudo >/dev/null || return 1
  if sudo -n true 2>/dev/null || [ -t 0 ]; then
    printf 'sudo'
    return 0
  fi
  return 1
}

# is_found WAY WHAT: looks for something in .ci/requirements.txt.
is_found() {
  # shellcheck disable=SC2086 # CC and the flags may have several words
  case $1 in
    program) command -v "$2" || { [ "$2" = cc ] && [ -n "${CC:-}" ]; } ;;
    library) pkg-config --exists "${2/>=/ >= }" ;;
    header) ${CC:-cc} ${CPPFLAGS:-} ${CFLAGS:-} -E - <<<"#include <$2>" ;;
    module) python3 -c "import $2" ;;
  esac >/dev/null 2>&1
}

# check_requirements PART...: names what is missing, for a system where this script cannot install it.
check_requirements() {
  local way what name missing=
  while read -r way what name; do
    is_found "$way" "$what" </dev/null || missing+=$'\n  '$name
  done < <(lines_of_parts .ci/requirements.txt "$@")
  [ -z "$missing" ] || die "these could not be found. Install them with your system's package manager:$missing"
}

has_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

# install_packages PART...
install_packages() {
  local part missing prefix
  for part in "$@"; do
    grep -qxF "[$part]" .ci/packages.txt || die ".ci/packages.txt has no part called $part. Use one of its [headings]."
  done
  if ! has_apt; then
    check_requirements "$@"
    return
  fi
  missing=$(missing_packages "$@")
  [ -n "$missing" ] || return 0
  if ! prefix=$(apt_prefix); then
    printf 'run: some packages are missing, and this script does not have permission to install them. Install them with:\n' >&2
    printf '  sudo apt-get update && sudo apt-get install --yes --no-install-recommends %s\n' "${missing% }" >&2
    exit 1
  fi
  say "installing: $missing"
  # shellcheck disable=SC2086 # the prefix may be empty, the list is many words
  {
    $prefix apt-get update --quiet </dev/null
    $prefix env DEBIAN_FRONTEND=noninteractive \
      apt-get install --yes --quiet --no-install-recommends $missing </dev/null
  }
}

# Prints the compiler's name and major version, such as "GCC 16". Prints nothing if there is no compiler.
describe_compiler() {
  local clang gcc
  # shellcheck disable=SC2086 # CC may have several words
  read -r clang gcc < <(${CC:-cc} -E -P - <<<'__clang_major__ __GNUC__' 2>/dev/null) || return 0
  if [ "$clang" = __clang_major__ ]; then echo "GCC $gcc"; else echo "Clang $clang"; fi
}

# Meson checks this too, but only after the packages have been installed.
require_compiler() {
  local found
  found=$(describe_compiler)
  case $found in
    GCC\ 1[6-9] | GCC\ [2-9][0-9] | Clang\ 2[2-9] | Clang\ [3-9][0-9]) return 0 ;;
  esac
  die "libsafeguard needs GCC 16 or Clang 22, but found ${found:-no compiler}. Install a newer compiler, and name it in CC:
  sudo apt-get update && sudo apt-get install clang-22 && export CC=clang-22
doc/installing.md also says how to get GCC 16."
}

require_node() {
  node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null ||
    die "this command needs Node.js 26 or later, with npm and its headers. Install it, and put it on the PATH."
}

# npm_packages FOLDER: installs the packages in its lock file, unless they are there.
npm_packages() {
  require_node
  # A preloaded library can move the clock for the tests, but certificates must be checked on the real date.
  [ "$1/node_modules/.package-lock.json" -nt "$1/package-lock.json" ] ||
    env -u LD_PRELOAD npm ci --prefix "$1" --no-audit --no-fund
}

# Debian 12's cppcheck misses faults that involve C23's constexpr, so conda-forge's is used where it can be installed.
install_cppcheck() {
  if command -v micromamba >/dev/null && [ ! -x build-cppcheck/bin/cppcheck ]; then
    micromamba create --yes --quiet --prefix "$PWD/build-cppcheck" --channel conda-forge 'cppcheck>=2.20'
  fi
  [ -x build-cppcheck/bin/cppcheck ] || say "micromamba is not installed, so the system's cppcheck is used. Before 2.20, it can miss faults in C23"
}
