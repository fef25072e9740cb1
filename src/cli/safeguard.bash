# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# Bash completion. It asks the command for its options, the councils, and a record's events and fields.

_safeguard_words() {
  local program=$1 current=$2 previous=$3 commands
  local -a typed=("${COMP_WORDS[@]:1:COMP_CWORD-1}")
  [[ ${typed[0]-} == help ]] && typed=("${typed[@]:1}")
  local command=${typed[0]-} file=${typed[1]-}
  # Bash makes three words of --area=leeds.
  local option=$previous
  [[ $previous == = ]] && option=${COMP_WORDS[COMP_CWORD - 2]}
  file=${file/#\~\//$HOME/}
  commands=$("$program" help --all | sed -nE '/^FILE/q; s/^  ([a-z-]+( [a-z]+)?) .*/\1/p')
  grep -qxF -- "$command $file" <<<"$commands" && command+=" $file"

  if [[ -z $command ]]; then
    cut -d' ' -f1 <<<"$commands"$'\nhelp'
  elif [[ $current == -* ]]; then
    read -ra typed <<<"$command"
    "$program" help "${typed[@]}" | sed -nE 's/^  (-., )?(--[a-z-]+).*/\2/p'
  elif [[ $option == --area || $option == --policy || $option == -p ]]; then
    "$program" serve <<<'{"safeguard-request": 1, "verb": "places"}' | grep -oE '"id": ?"[^"]+"' | cut -d'"' -f4
  elif [[ $previous == -* || $previous == = ]]; then
    return
  elif [[ $command == new && ${#typed[@]} == 1 ]]; then
    printf '%s\n' concern incident dispute meeting fund audit risk partnership process
  elif [[ $command == add && ${#typed[@]} == 2 ]]; then
    "$program" add --list --explain -- "$file" | sed -nE 's/^([a-z0-9-]+) .*/\1/p'
  elif [[ $command == add && ${#typed[@]} -gt 2 ]]; then
    "$program" add --list -- "$file" "${typed[2]}" | sed -nE 's/^([a-z0-9-]+) .*/\1=/p'
  elif [[ ${#typed[@]} == 1 && ($command != report || -n $current) ]]; then
    awk -v first="$command" '$1 == first && NF == 2 { print $2 }' <<<"$commands"
  fi
}

_safeguard() {
  local word
  COMPREPLY=()
  while read -r word; do
    [[ $word == "$2"* ]] && COMPREPLY+=("$word")
  done < <(_safeguard_words "$@" 2>/dev/null | sort -u)
  if [[ ${COMPREPLY[0]-} == *= ]]; then
    compopt -o nospace 2>/dev/null
  fi
  return 0
}

complete -o default -F _safeguard safeguard
