#!/usr/bin/env python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The manual's page on what each section of the documents became in the packs, or why nothing.

Usage: coverage.py PACKS [PAGE]

Writes PAGE, or prints it. A local pack lists its document's sections. Several packs share the
national guidance, so its paragraphs are listed in coverage-guidance.yaml.
"""
import pathlib
import sys

import yaml

# That of libyaml, where there is one: it reads some ten times as fast.
LOADER = getattr(yaml, 'CBaseLoader', yaml.BaseLoader)
GUIDANCE = pathlib.Path(__file__).with_name('coverage-guidance.yaml')
HEAD = '''Title: Coverage of the source documents
Slug: coverage

# Coverage of the source documents

libsafeguard includes five published documents in full, as packs. For each section of each
document, this page lists the ids of the rules that cite it, or the reason why no rule does.
A section with no rules and no reason fails the tests, and `safeguard policy check` warns
about it. [The pack format](reference-pack-format.html) explains the kinds of rule.

A citation does not prove that every line of a section is covered. Points that no rule covers
are listed as *left out*, with the reason.

The last part of this page covers chapters 2, 3 and 5 of Working Together 2023, by paragraph.
Boxes and charts are listed by page. Some rules only state a duty, and do not check that it was
met. Other chapters, other guidance and legislation are not listed here.
'''


class Part:
    """A section, or a paragraph of one."""

    def __init__(self, item, key):
        plain = isinstance(item, str)
        self.name = item if plain else item[key]
        self.title = '' if plain else item.get('title', '')
        self.reason = '' if plain else item.get('not-a-rule', '')
        self.left_out = [] if plain else item.get('left-out', [])
        self.parts = [] if plain else [Part(inner, 'paragraph')
                                       for inner in item.get('paragraphs', ())]
        self.rules = {}  # kind -> ids, in the order of the pack

    def add(self, kind, rule):
        ids = self.rules.setdefault(kind, [])
        if rule not in ids:
            ids.append(rule)

    @property
    def count(self):
        return sum(map(len, self.rules.values())) + sum(part.count for part in self.parts)

    @property
    def explained(self):
        return bool(self.rules or self.reason or self.parts)


class Source:
    """A document that lists its sections, and what of its pack cites them."""

    def __init__(self, pack, source, entry):
        self.pack, self.source, self.title = pack, source, entry['title']
        self.sections = [Part(item, 'section') for item in entry['sections']]
        self.unlisted = []

    def cite(self, citation, kind, rule):
        section = next((part for part in self.sections if part.name == citation.get('section')),
                       None)
        if section is None:
            self.unlisted.append(f'{kind} {rule}: {citation.get("section")}')
            return
        paragraph = citation.get('paragraph')
        for part in section.parts:
            if part.name == paragraph:
                part.add(kind, rule)
                return
        if section.parts and paragraph is not None:
            self.unlisted.append(f'{kind} {rule}: {section.name}, {paragraph}')
        else:
            section.add(kind, rule)

    def unexplained(self):
        parts = [part for section in self.sections for part in (section, *section.parts)]
        return [part.name for part in parts if not part.explained]


class Guidance:
    """The national guidance's paragraphs, with the rules that cite each or the reason why none does."""

    def __init__(self, entry: dict) -> None:
        self.title, self.pack, self.source = entry['title'], entry['pack'], entry['source']
        self.chapters = {
            name: [*map(str, range(int(chapter['first']), int(chapter['last']) + 1)),
                   *(f'page {number}' for number in chapter['pages'])]
            for name, chapter in entry['chapters'].items()}
        self.parts = {name: Part(name, 'paragraph') for names in self.chapters.values() for name in names}
        for key, label in (('not-a-rule', 'Not a rule'), ('left-out', 'Left out')):
            for group in entry[key]:
                for name in group['paragraphs']:
                    if self.parts[name].reason:
                        raise ValueError(f'{name} has two reasons')
                    self.parts[name].reason = f'{label}. {group["because"]}'
        self.partly_left_out = entry['partly-left-out']

    def add_pack(self, pack: dict) -> None:
        for place, citation in citations(pack):
            is_same_edition = pack['id'] in (self.pack, 'england-casework')
            cited = citation if is_same_edition else citation.get('editions', {}).get(self.pack, {})
            if cited.get('document', citation['document']) != self.source:
                continue
            for name in (*cited.get('paragraph', '').split(' and '), f'page {cited.get("page")}'):
                if name in self.parts:
                    self.parts[name].add('/'.join(place[:-1]) or 'the pack', place[-1])

    def unexplained(self) -> list[str]:
        return [name for name, part in self.parts.items() if not part.explained]

    def describe(self, name: str) -> str:
        part = self.parts[name]
        if not part.rules:
            return part.reason or '**no reason is given**'
        rules = '; '.join(f'{kind}: ' + ', '.join(f'`{rule}`' for rule in ids) for kind, ids in part.rules.items())
        return f'{rules}. Partly left out. {self.partly_left_out[name]}' if name in self.partly_left_out else rules

    def page(self) -> str:
        lines = [f'\n## {self.title}']
        for chapter, names in self.chapters.items():
            lines.append(f'\n### {chapter}\n\n| Paragraph | Rules that cite it, or why none does |\n| --- | --- |')
            lines += [f'| {name} | {self.describe(name)} |' for name in names]
        return '\n'.join(lines) + '\n'


def many(value):
    return value if isinstance(value, list) else [value]


def citations(node, path=()):
    """(path, citation) of every rule of a pack, in its order."""
    if isinstance(node, dict):
        for citation in many(node.get('cite', [])):
            yield path, citation
        items = node.items()
    elif isinstance(node, list):
        items = ((inner.get('id', str(number)) if isinstance(inner, dict) else str(number), inner)
                 for number, inner in enumerate(node))
    else:
        return
    for key, inner in items:
        if key != 'cite' and not key.startswith('x-'):
            yield from citations(inner, (*path, key))


def read(folder):
    """The sources of all packs in the folder that list their sections."""
    found = []
    for path in sorted(pathlib.Path(folder).glob('*.yaml')):
        if path.name.endswith('.scenarios.yaml'):
            continue
        # Every value as text: the dates of YAML 1.1 are none of this page's business.
        pack = yaml.load(path.read_text(), Loader=LOADER)  # nosec
        sources = {key: Source(pack['id'], key, entry) for key, entry in pack['sources'].items()
                   if 'sections' in entry}
        for place, citation in citations(pack):
            source = sources.get(citation['document'])
            if source is not None:
                source.cite(citation, '/'.join(place[:-1]) or 'the pack', place[-1])
        found += sources.values()
    return found


def read_guidance(folder: pathlib.Path) -> Guidance:
    """The national guidance, with the citations from the national packs in the folder."""
    guidance = Guidance(yaml.load(GUIDANCE.read_text(), Loader=LOADER))  # nosec
    for path in sorted([*folder.glob('england-*.yaml'), *folder.glob('defaults/england-*.yaml')]):
        guidance.add_pack(yaml.load(path.read_text(), Loader=LOADER))  # nosec
    return guidance


def heading(part):
    return f'{part.name}: {part.title}' if part.title else part.name


def rules_of(part):
    lines = [f'* {kind}: ' + ', '.join(f'`{rule}`' for rule in ids)
             for kind, ids in part.rules.items()]
    if part.reason:
        lines.append(f'* no rules: {part.reason}')
    lines += [f'* left out: {item["what"]}, because {item["because"]}' for item in part.left_out]
    return lines


def page_of(source):
    yield f'\n## {source.title}\n'
    yield f'This document is in the pack `{source.pack}`.\n'
    yield '| Section | Rules that cite it |\n| --- | --- |'
    for number, section in enumerate(source.sections, 1):
        became = f'[{section.count}](#{source.pack}-{number})' if section.count else 'no rules: ' + (
            section.reason or '**no reason is given**')
        yield f'| {heading(section)} | {became} |'
    for number, section in enumerate(source.sections, 1):
        if not section.count:
            continue
        yield f'\n<a id="{source.pack}-{number}"></a>\n\n### {heading(section)}\n'
        yield from rules_of(section)
        for part in section.parts:
            yield f'\n**{part.name}**\n'
            yield from rules_of(part) or ['* **no reason is given**']


def page(sources):
    return HEAD + '\n'.join(line for source in sources for line in page_of(source)) + '\n'


if __name__ == '__main__':
    TEXT = page(read(sys.argv[1])) + read_guidance(pathlib.Path(sys.argv[1])).page()
    if len(sys.argv) > 2:
        pathlib.Path(sys.argv[2]).write_text(TEXT)
    else:
        print(TEXT, end='')
