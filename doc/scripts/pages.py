# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the pages of the manual from those under doc/, which are plain Markdown for any reader.

Usage: pages.py GIR FOLDER PAGE...

Links between pages lead to their HTML, the registries to the indexes that are made of them, and
what C calls a function or a type (`safeguard_door_answer()`, `SafeguardDoor`) to its reference.
"""
import os
import pathlib
import re
import sys
import xml.etree.ElementTree as ElementTree

INDEXES = {
    'safeguard-error-registry.def': 'error-index.html',
    'safeguard-finding-registry.def': 'finding-index.html',
    'safeguard-phrase-registry.def': 'finding-index.html#phrases',
    'safeguard-pack.schema.json': 'reference-pack-keys.html',
    'safeguard-ruling.schema.json': 'answer-members.html',
}
# Otherwise one long cell squeezes a table's ids into a column of a few letters.
STYLE = '''
<style>
td:first-child { min-width: 8em; }
td:first-child code { overflow-wrap: normal; word-break: normal; }
</style>
'''
DOC = pathlib.Path(__file__).resolve().parents[1]
CORE = '{http://www.gtk.org/introspection/core/1.0}'
C = '{http://www.gtk.org/introspection/c/1.0}'
FUNCTIONS = {f'{CORE}constructor': 'ctor', f'{CORE}method': 'method', f'{CORE}function': 'func'}
_LINK = re.compile(r'\[(?P<text>[^\]]+)\]\((?P<target>[^)\s:#]+)(?P<anchor>#[^)\s]*)?\)')
_NAME = re.compile(r'(?<!\[)`(?P<name>safeguard_\w+\(\)|Safeguard[A-Z]\w*)`')


def references(gir: pathlib.Path) -> dict[str, str]:
    """How the maker of the manual wants a function or a type to be referred to, by its C name."""
    found = {}
    for entry in ElementTree.parse(gir).iterfind(f'{CORE}namespace/*'):
        if f'{C}type' in entry.attrib:
            found[entry.attrib[f'{C}type']] = f'[type@{entry.attrib["name"]}]'
        for function in (entry, *entry):
            if function.tag in FUNCTIONS and 'moved-to' not in function.attrib:
                name = '.'.join([entry.attrib['name']] + [function.attrib['name']] * (function is not entry))
                found[function.attrib[f'{C}identifier'] + '()'] = f'[{FUNCTIONS[function.tag]}@{name}]'
    return found


def slug_of(page: pathlib.Path) -> str:
    """The HTML manual has no folders, so reference/events.md becomes reference-events."""
    return '-'.join(page.relative_to(DOC).with_suffix('').parts)


def link_in_manual(match: re.Match[str], page: pathlib.Path) -> str:
    """A link as the manual has it; a file that is no part of the manual is only named."""
    path = pathlib.Path(os.path.normpath(page.parent / match['target']))
    if path.name in INDEXES:
        return f'[{match["text"]}]({INDEXES[path.name]})'
    if DOC not in path.parents or path.suffix != '.md':
        return match['text']
    if path.parent == DOC / 'hacking':
        return f'{match["text"]} (in the source, `doc/hacking/{path.name}`)'
    return f'[{match["text"]}]({slug_of(path)}.html{match["anchor"] or ""})'


def page_of_manual(page: pathlib.Path, text: str, known: dict[str, str]) -> str:
    """The page with its head; a C name that the library does not have is a KeyError."""
    parts = re.split(r'(^```.*?^```$)', text, flags=re.M | re.S)
    parts[::2] = [_NAME.sub(lambda match: known[match['name']],
                            _LINK.sub(lambda link: link_in_manual(link, page), part))
                  for part in parts[::2]]
    # gi-docgen's Markdown nests a list only at four spaces.
    parts[::2] = [part.replace('\n  * ', '\n    * ') for part in parts[::2]]
    title = text.partition('\n# ')[2] if not text.startswith('# ') else text[2:]
    return f'Title: {title.splitlines()[0]}\nSlug: {slug_of(page)}\n\n' + ''.join(parts) + STYLE


def main(gir: str, folder: str, *pages: str) -> None:
    """Writes each page into the folder."""
    known = references(pathlib.Path(gir))
    for page in (pathlib.Path(name).resolve() for name in pages):
        text = page_of_manual(page, page.read_text('utf-8'), known)
        pathlib.Path(folder, slug_of(page) + '.md').write_text(text, 'utf-8')


if __name__ == '__main__':
    main(*sys.argv[1:])
