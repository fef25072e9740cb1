# SPDX-License-Identifier: LGPL-2.1-or-later
"""The code for checklists and summaries must not compare wording or parts of an id.

Usage: check_wording.py SOURCE-ROOT
"""
import re
import sys

import house

FOLDERS = ('area', 'kinds', 'ruling')
ARGUMENTS = r' \(((?:[^()]|\((?:[^()]|\([^()]*\))*\))*)\)'
SEARCH = re.compile(r'\b(?:g_str_has_(?:pre|suf)fix|(?:g_)?strr?str(?:_len)?|strncmp|g_string_replace'
                    r'|g_regex_match\w*|g_pattern_match\w*)' + ARGUMENTS)
EQUALITY = re.compile(r'\b(?:g_str_equal|g_strcmp0|strcmp|g_ptr_array_find_with_equal_func)' + ARGUMENTS)
WORDING = re.compile(r'(->|\.|_get_|_hinted_)(headline|brief|why|message|notices|ended_because'
                     r'|(to_do|done|group)_label)\b')
# Punctuation, an article, a placeholder, or the prefix of a vendor's own field.
HARMLESS = re.compile(r', "(\W+|an? |the |\{[a-z-]+\}|x-)"')

# By file and function.
ALLOWED = {
    'area-partnership:find_name': 'older overlays name the partnership only in their title',
    'erasure:is_derived': "a stored step-done has only the item's id, whose format is documented",
    'concern-decisions:safeguard_concern_is_approver': 'reads what a user typed',
    'concern-observed:is_in_topic': 'a stored TOPIC/ROW may come from an edition that is not loaded',
    'concern-patterns:add_indicators': "a pack's own wildcard, such as TOPIC/*",
    'process-lists:read_names': 'reads what a user typed',
    'process-lists:split_pair': 'reads what a user typed',
    'text-reading:is_listed': "a pack's own wildcard, such as KIND/*/FIELD",
    'event-error:reword_as': 'keeps the short form of an error that has not changed',
    'record-text:find_member': 'parses JSON',
    'check-ruling:safeguard_check_ruling_take_stance': 'a path in a pack',
    'old-text:is_old': 'compares ISO dates',
    'told-differences:join_subjects': 'shortens a list for display',
    'summary:safeguard_summary_is_row_hidden': 'a private marker on a row',
    'summary-notices:add_with_kind': 'shows an identical sentence once',
    'summary-past:safeguard_advice_word_as_past': 'released packs have no placeholder for "tonight"',
}


def find_comparisons(text):
    """Yields the function and line number of each comparison."""
    found = [call for call in SEARCH.finditer(text) if not HARMLESS.search(' '.join(call[1].split()))]
    found += [call for call in EQUALITY.finditer(text) if WORDING.search(call[1])]
    for call in found:
        before = text[:call.start()]
        functions = re.findall(r'^(\w+) \(', before, re.M)
        yield functions[-1] if functions else '', before.count('\n') + 1


def main(argument):
    root = house.root_of(argument)
    paths = sorted(path for folder in FOLDERS for path in (root / 'src' / folder).rglob('*.[ch]'))
    problems, unused = [], set(ALLOWED)
    for path in paths:
        for function, line in find_comparisons(house.text_of(path)):
            key = f"{path.stem.removeprefix('safeguard-')}:{function}"
            unused.discard(key)
            if key not in ALLOWED:
                problems.append(f'{path.relative_to(root)}:{line}: {function} compares text. Use a field or pack key.')
    house.finish(problems + [f'Remove {key} from ALLOWED.' for key in sorted(unused)], len(paths), 'files')


if __name__ == '__main__':
    main(*sys.argv[1:])
