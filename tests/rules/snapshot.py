# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the library answers under the national packs, the model and the defaults. `./run snapshot` rewrites snapshots/.

    snapshot.py [--check] [PREFIX...]

With prefixes, such as "reviews", only the files whose names start with one of them are used.
"""
import argparse
import difflib
import itertools
import sys

import ask_cases
import ask_checklists
import ask_dates
import ask_escalation
import ask_funding
import ask_governance
import ask_histories
import ask_lists
import ask_reviews
import ask_thresholds
from library import HERE, Library

HEADER = '# Written by ./run snapshot. doc/hacking/testing.md explains how to read it.'
# Each file's questions, and the parts of the packs that they mainly depend on.
FILES = {
    'thresholds-facts': (ask_thresholds.facts, 'thresholds facts order-of-questions'),
    'thresholds-steps': (ask_thresholds.steps, 'steps once-referred'),
    'thresholds-indicators': (ask_thresholds.indicators, 'topics'),
    'thresholds-patterns': (ask_thresholds.patterns, 'patterns'),
    'governance-groups': (ask_governance.groups, 'governance x-quorums x-votes'),
    'governance-processes': (ask_governance.processes, 'procedures model-processes'),
    'governance-forms': (ask_governance.forms, 'fields events report-section counts-children'),
    'reviews-incidents': (ask_reviews.incidents, 'reviews'),
    'reviews-procedure': (ask_reviews.procedure, 'procedure checklist'),
    'escalation': (ask_escalation.disputes, 'escalation'),
    'funding': (ask_funding.fund, 'funding'),
    'dates-timescales': (ask_dates.timescales, 'timescales'),
    'dates-editions': (ask_dates.editions, 'in-force builds-on'),
}
# The questions about src/packs/defaults are in sections, so that mutate.py can ask only those about one rule.
SECTIONS = {'defaults-cases': ask_cases.sections, 'defaults-histories': ask_histories.sections,
            'defaults-incidents': ask_checklists.sections, 'defaults-lists': ask_lists.sections}


def path_of(name):
    return HERE / 'snapshots' / f'{name}.txt'


def ask(library, name):
    if name in SECTIONS:
        return itertools.chain([HEADER], *(section.lines() for section in SECTIONS[name]()))
    return itertools.chain([HEADER], FILES[name][0](library))


def read(name):
    return path_of(name).read_text(encoding='utf-8').splitlines()


def differs(library, name):
    """Stops asking at the first difference."""
    return any(old != new for old, new in itertools.zip_longest(read(name), ask(library, name)))


def section_differs(name, section):
    lines = read(name)
    stored = itertools.takewhile(lambda text: not text.startswith('#'), lines[lines.index(f'# {section.title}') + 1:])
    return any(old != new for old, new in itertools.zip_longest(stored, section.ask()))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--check', action='store_true', help='show the differences, and write nothing')
    parser.add_argument('prefixes', nargs='*', metavar='PREFIX')
    options = parser.parse_args()
    for prefix in options.prefixes:
        if not any(name.startswith(prefix) for name in FILES | SECTIONS):
            parser.error(f'no snapshot starts with {prefix}. Use one of: {", ".join(FILES | SECTIONS)}')
    library, changed = Library(), []
    for name in FILES | SECTIONS:
        if name.startswith(tuple(options.prefixes or [''])):
            lines = list(ask(library, name))
            if not options.check:
                path_of(name).write_text('\n'.join(lines) + '\n', encoding='utf-8')
            elif lines != read(name):
                changed.append(name)
                diff = difflib.unified_diff(read(name), lines, name, 'the library', n=1, lineterm='')
                print(*itertools.islice(diff, 40), sep='\n')
    return f'Answers have changed in {", ".join(changed)}. If that is intended, run ./run snapshot.' if changed else 0


if __name__ == '__main__':
    sys.exit(main())
