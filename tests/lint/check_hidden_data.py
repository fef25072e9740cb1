# SPDX-License-Identifier: LGPL-2.1-or-later
"""The record layer keeps its data in typed fields, and `area` never asks which kind a record is.

Usage: check_hidden_data.py SOURCE-ROOT
"""
import re
import sys

import house

MODULES = ('area', 'casework', 'documents', 'feed', 'kinds', 'links', 'loader', 'night')

# Each of these functions may write one piece of data on an object that threads share. The object's type belongs to a
# lower module, which cannot free that data. List only a cache, whose loss would change no answer.
CACHES = {
    ('area/safeguard-added-fields.c', 'peek_additions'):
        "A policy keeps the fields that its packs add to events. The first thread's list is kept.",
    ('area/safeguard-fields.c', 'safeguard_fields_keep'):
        'A policy keeps its tables of fields, which are slow to make. A lock guards them.',
    ('area/safeguard-unread-text.c', 'use_copy'):
        "An entry keeps the copy in which its text has been read. Records share entries, and GLib's lock guards it.",
    ('casework/safeguard-casework-clocks.c', 'fit_rule'):
        "A timescale's rule keeps the copies that are fitted to its tasks. The first thread's is kept.",
    ('kinds/incident/safeguard-protective-steps.c', 'get_rules'):
        "The rules for reviews keep their compiled protective steps. The first thread's are kept.",
    ('kinds/partnership/safeguard-partnership-pack-events.c', 'peek_types'):
        "A policy keeps the types of event that its packs give a partnership. The first thread's list is kept.",
}

WRITE = re.compile(r'\b(?:g_object_(?:set|replace|steal)_q?data|g_data(?:list|set)_(?:id_)?(?:set|replace)_data)')
COMPARISON = re.compile(r'\b(?:g_str_equal|g_strcmp0|strn?cmp|g_ascii_strn?casecmp|g_str_has_\w+|g_strv_contains)'
                        r' \(((?:[^()]|\((?:[^()]|\([^()]*\))*\))*)\)')
NAME_OF_KIND = re.compile(r'\bkind->name\b|_record_get_kind \(')
CONSTANT = re.compile(r'"|(?:^|, )[A-Z][A-Z_]+(?:,|$)')
# A string comes first, so that "/*" inside one does not start a comment.
STRING_OR_COMMENT = re.compile(r'''("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])')|/\*.*?\*/''', re.S)


def remove_comments(text):
    return STRING_OR_COMMENT.sub(lambda found: found[1] or '\n' * found[0].count('\n'), text)


def locate(code, found):
    """The function and the line number of a match."""
    before = code[:found.start()]
    functions = re.findall(r'^(\w+) \(', before, re.M)
    return functions[-1] if functions else '', before.count('\n') + 1


def find_tests_of_kind(code, kinds):
    """Yields each use of one kind's table, and each comparison of a kind's name with a constant."""
    yield from re.finditer(rf'&safeguard_kind_(?:{"|".join(kinds)})\b', code)
    for call in COMPARISON.finditer(code):
        arguments = ' '.join(call[1].split())
        if any(f'"{kind}"' in arguments for kind in kinds) or (NAME_OF_KIND.search(arguments)
                                                               and CONSTANT.search(arguments)):
            yield call


def find_problems(sources, caches):
    """`sources` maps each file's path within src to its text."""
    kinds = re.findall(r'^const SafeguardKind safeguard_kind_(\w+) =', '\n'.join(sources.values()), re.M)
    unused = set(caches)
    for name, text in sources.items():
        code = remove_comments(text)
        for found in WRITE.finditer(code):
            function, line = locate(code, found)
            if (name, function) not in unused:
                yield (f'src/{name}:{line}: {function}() hides data on an object. Use a typed field: see '
                       '"Where an evaluation keeps its data" in ARCHITECTURE.md.')
            unused.discard((name, function))
        for found in find_tests_of_kind(code, kinds) if name.startswith('area/') else ():
            function, line = locate(code, found)
            yield f'src/{name}:{line}: {function}() asks which kind a record is. Add a trait to SafeguardKind instead.'
    for name, function in sorted(unused):
        yield f'Remove {function}() of src/{name} from CACHES in check_hidden_data.py, because it writes no data.'


def main(argument):
    source = house.root_of(argument) / 'src'
    sources = {path.relative_to(source).as_posix(): house.text_of(path)
               for module in MODULES for path in sorted((source / module).rglob('*.[ch]'))}
    house.finish(list(find_problems(sources, CACHES)), len(sources), 'files')


if __name__ == '__main__':
    main(*sys.argv[1:])
