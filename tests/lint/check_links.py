# SPDX-License-Identifier: LGPL-2.1-or-later
"""Pages read well as plain Markdown: what they link to is there, and so is what they name of the library.

Usage: check_links.py SOURCE-ROOT

Links lead to files and headings of the tree, not to what is built of them. A function or a type goes by
its C name, `safeguard_door_answer()` or `SafeguardDoor`; doc/scripts/pages.py makes links of those in the manual.
CONTRIBUTING.md and ARCHITECTURE.md may name private ones.
Every page under doc/ is listed in doc/README.md, and in doc/meson.build unless it is in doc/hacking.
"""
import re
import sys

import house

_FENCED = re.compile(r'^```.*?^```$', re.M | re.S)
_LINK = re.compile(r'\]\((?P<target>[^)\s#]*)(?:#(?P<anchor>[^)\s]*))?\)')
_REFERENCE = re.compile(r'\[\w+@[\w.:]+\]')
_NAME = re.compile(r'`(safeguard_\w+)\(\)`|`(Safeguard[A-Z]\w*)`')
_FOR_MAINTAINERS = ('ARCHITECTURE.md', 'CONTRIBUTING.md')


def anchors_of(text):
    """What a code host calls the headings, and what is named in the text itself."""
    headings = re.findall(r'^#+ (.+)$', _FENCED.sub('', text), re.M)
    return {re.sub(r'[^\w\- ]', '', heading.lower()).replace(' ', '-') for heading in headings}


def about_links(path, text):
    for match in _LINK.finditer(text):
        target, anchor = match['target'], match['anchor']
        if re.match(r'\w+:', target):
            continue
        found = path.parent / target if target else path
        if not found.exists():
            yield f'nothing is at {target}'
        elif anchor and anchor not in anchors_of(house.text_of(found)):
            yield f'{target or "the page"} has no heading #{anchor}'


def about_page(path, known):
    """Complaints about one page; `known` is the text of the headers whose names it may use."""
    text = _FENCED.sub('', house.text_of(path))
    yield from about_links(path, text)
    for reference in _REFERENCE.findall(text):
        yield f'{reference} reads badly as plain text: give the C name'
    for function, name in _NAME.findall(text):
        if not re.search(rf'\b{function or name}\b', known):
            yield f'the headers have no {function or name}'


def about_lists(root):
    """Where a page under doc/ is forgotten."""
    linked = {match['target'] for match in _LINK.finditer(house.text_of(root / 'doc' / 'README.md'))}
    in_manual = house.text_of(root / 'doc' / 'meson.build')
    for path in sorted((root / 'doc').rglob('*.md')):
        name = path.relative_to(root / 'doc').as_posix()
        if name not in {*linked, 'README.md'}:
            yield f'doc/README.md: {name} is not listed'
        if f"'{name}'" not in in_manual and path.parent.name != 'hacking':
            yield f'doc/meson.build: {name} is not in the manual'


def main(argument):
    root = house.root_of(argument)
    public, private = ('\n'.join(house.text_of(path) for path in sorted((root / folder).rglob('*.h')))
                       for folder in ('include', 'src'))
    pages = [*sorted(root.glob('*.md')), *house.files(root, '.md')]
    complaints = [f'{path.relative_to(root)}: {complaint}' for path in pages
                  for complaint in about_page(path, public + private if path.name in _FOR_MAINTAINERS else public)]
    house.finish([*complaints, *about_lists(root)], len(pages), 'pages')


if __name__ == '__main__':
    main(*sys.argv[1:])
