# SPDX-License-Identifier: LGPL-2.1-or-later
"""Code must not compare our own wording, or part of an id, unless wording-allowed.txt gives the reason.

Usage: check_wording.py SOURCE-ROOT

It reads the library, the command and the bindings, except for the files in older-files.txt. In C, it reports every
search within a string, because only a person can tell whose text that is. It also reports a test for equality with a
message, a label or a phrase. In the other languages, it reports a search of a message.
"""
import pathlib
import re
import sys

import house

HERE = pathlib.Path(__file__).parent
ARGUMENTS = r' \(((?:[^()]|\((?:[^()]|\([^()]*\))*\))*)\)'
SEARCH = re.compile(r'\b(?:g_str_has_(?:pre|suf)fix|(?:g_)?strr?str(?:_len)?|strncmp|g_string_replace'
                    r'|g_regex_match\w*|g_pattern(?:_spec)?_match\w*)' + ARGUMENTS)
EQUALITY = re.compile(r'\b(?:g_str_equal|g_strcmp0|strcmp|g_strv_contains|g_ptr_array_find_with_equal_func)'
                      + ARGUMENTS)
WORDING = re.compile(r'(->|\.|_get_|_hinted_)(headline|brief|why|message|remedy|notices|ended_because'
                     r'|(to_do|done|group)_label)\b|(\b|_get_)label \(|safeguard_phrase \(')
# An id has no spaces, and does not start with a capital.
WORDS = re.compile(r'"([A-Z][a-z]|.*[a-z] [a-z])')
STRING = re.compile(r'"(?:[^"\\]|\\.)*"')
MACRO = re.compile(r'^#define (\w+) +(".*")', re.M)
# Punctuation, an article, a placeholder, a file's extension, or the prefix of a vendor's own field.
HARMLESS = re.compile(r', "(\W+|[Aa]n? |[Tt]he |\{[a-z-]+\}|@[A-Z]+@|\.[A-Za-z]+|x-)"')
IN_SCRIPT = re.compile(r'''\b(headline|short|why|message|remedy|says|notice|caveat|ended_?[bB]ecause)\b['"\])]*\??'''
                       r'''(\.(?i:includes|contains|startswith|endswith|indexof|find|match|replace\w*|partition)'''
                       r'''\((?!/\W+/)| [!=]==? ['"`]\w)'''
                       r'''|\w['"] (not )?in [\w.\['"]*(headline|why|message|remedy|says)\b''')


def find_word_macros(text):
    return {name for name, value in MACRO.findall(text) if WORDS.match(value)}


def has_wording(arguments, macros):
    return (WORDING.search(arguments) or any(map(WORDS.match, STRING.findall(arguments)))
            or not macros.isdisjoint(re.findall(r'\w+', arguments)))


def find_comparisons(text, shared_macros=frozenset()):
    """Yields the function and line number of each comparison in C."""
    macros = find_word_macros(text) | shared_macros
    found = [call for call in SEARCH.finditer(text) if not HARMLESS.search(' '.join(call[1].split()))]
    found += [call for call in EQUALITY.finditer(text) if has_wording(call[1], macros)]
    for call in found:
        before = text[:call.start()]
        functions = re.findall(r'^(\w+) \(', before, re.M)
        yield functions[-1] if functions else '', before.count('\n') + 1


def find_script_comparisons(text):
    """The same for another language, with the name of the message in place of the function."""
    for found in IN_SCRIPT.finditer(text):
        yield found[1] or found[4], text.count('\n', 0, found.start()) + 1


def read_allowed(text):
    """The set of (file, function). Each paragraph must start with its reason."""
    allowed = set()
    for paragraph in text.strip().split('\n\n'):
        if not paragraph.startswith('# '):
            sys.exit(f'wording-allowed.txt: give the reason for {paragraph.split()[0]}')
        for name, functions in re.findall(r'^([\w.-]+): (.*)', paragraph, re.M):
            allowed |= {(name, function) for function in functions.split()}
    return allowed


def list_comparisons(root):
    """Maps each newer file to its comparisons."""
    older = set(house.text_of(HERE / 'older-files.txt').split())
    paths = [path for path in house.files(root, '.c', '.h', '.py', '.js', '.mjs', '.cjs', '.java', '.cs')
             if path.relative_to(root).parts[0] in ('src', 'bindings')]
    macros = {name for path in paths if path.suffix == '.h' for name in find_word_macros(house.text_of(path))}
    return {path: list(find_comparisons(house.text_of(path), macros) if path.suffix in ('.c', '.h')
                       else find_script_comparisons(house.text_of(path)))
            for path in paths if path.relative_to(root).as_posix() not in older}


def main(argument):
    root = house.root_of(argument)
    allowed = read_allowed(house.text_of(HERE / 'wording-allowed.txt'))
    comparisons = list_comparisons(root)
    problems, unused = [], set(allowed)
    for path, places in comparisons.items():
        for function, line in places:
            key = path.stem.removeprefix('safeguard-'), function
            unused.discard(key)
            if key not in allowed:
                problems.append(f'{path.relative_to(root)}:{line}: {function} compares text. Use an id or a flag, '
                                'or list it under its reason in tests/lint/wording-allowed.txt.')
    problems += [f'Remove {function} of {name} from wording-allowed.txt.' for name, function in sorted(unused)]
    house.finish(problems, len(comparisons), 'files')


if __name__ == '__main__':
    main(*sys.argv[1:])
