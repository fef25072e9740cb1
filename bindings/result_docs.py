# SPDX-License-Identifier: LGPL-2.1-or-later
"""Turns the C comments of a result's classes and getters into docstrings for `import safeguard`."""
import re
import textwrap
import xml.etree.ElementTree as ElementTree
from typing import Dict, Optional

C = '{http://www.gtk.org/introspection/c/1.0}'
NICK = '{http://www.gtk.org/introspection/glib/1.0}nick'
WIDTH = 96
CONSTANTS = {'%NULL': 'None', '%TRUE': 'True', '%FALSE': 'False'}
# These have no getter of their own in C.
DUE = ('The due date. It is a datetime if the time of day matters, and None if the clock has no due date, such as '
       'before it starts.')
TABLE_TO_JSON = 'safeguard_table_to_json'
# What a comment says about memory, threads or C's own types means nothing in Python.
ONLY_IN_C = re.compile(r'\bg_\w+\(|\b[Ff]ree (it|them|the)\b|\bGListModel\b|\[(iface|struct)@(Gio|GLib)\.|`GVariant`')
# A description of the return value is repeated only if it has a unit, an example or a special case.
ADDS_TO_COMMENT = re.compile(r'%NULL|such as|pence|empty|\d')


def text_of(element: Optional[ElementTree.Element]) -> str:
    return '' if element is None else element.findtext('{*}doc', '')


class Docs:
    """`names` gives the name in Python of each getter that has one."""

    def __init__(self, gir: str, names: Dict[str, str]) -> None:
        root = ElementTree.parse(gir).getroot()
        self.classes = {one.attrib['name']: one for one in root.iterfind('.//{*}class')}
        self.methods = {one.attrib[C + 'identifier']: one for one in root.iterfind('.//{*}method')}
        self.links = {f'{name}.{one.attrib["name"]}': names[one.attrib[C + 'identifier']]
                      for name, holder in self.classes.items() for one in holder.iterfind('{*}method')
                      if one.attrib[C + 'identifier'] in names}
        members = {one.attrib['name']: [member for member in one.iterfind('{*}member') if NICK in member.attrib]
                   for one in root.iterfind('.//{*}enumeration')}
        self.values = {name: [repr(member.attrib[NICK]) for member in found] for name, found in members.items()}
        self.constants = {**CONSTANTS, **{'%' + member.attrib[C + 'identifier']: repr(member.attrib[NICK])
                                          for found in members.values() for member in found}}

    def name_link(self, match: 're.Match[str]') -> str:
        kind, target = match[1], match[2]
        return f'`{self.links.get(target) or target + ("()" if kind in ("method", "func", "ctor") else "")}`'

    def convert(self, comment: str) -> str:
        comment = re.sub(r'(?:[^.\n][^.]*:\n\n)?```.*?```', '', comment, flags=re.S)
        paragraphs = []
        for paragraph in re.split(r'\n\s*\n|\n(?= *[*-] )', comment.strip()):
            sentences = re.split(r'(?<=\.) (?=[A-Z])', ' '.join(paragraph.split()))
            text = ' '.join(one for one in sentences if not ONLY_IN_C.search(one))
            text = re.sub(r'\[(\w+)@(?:Safeguard\.)?([\w.:-]+)\]', self.name_link, text)
            text = re.sub(r'\[([^]]+)\]\([^)]+\)', r'\1', text)
            text = re.sub(r'%\w+', lambda found: self.constants.get(found[0], found[0]), text)
            text = re.sub(r'(?<!\w)[@#](?:Safeguard)?(\w+)', r'\1', text.replace('@self', 'it'))
            paragraphs.append(textwrap.fill(text, WIDTH, break_on_hyphens=False))
        return '\n\n'.join(filter(None, paragraphs))

    def of_class(self, name: str) -> str:
        return self.convert(text_of(self.classes[name]))

    def is_nullable(self, getter: str) -> bool:
        returned = self.methods[getter].find('{*}return-value') if getter in self.methods else None
        return returned is not None and returned.get('nullable') == '1'

    def of_getter(self, getter: str, kind: str, is_method: bool) -> str:
        if kind == 'WHEN':
            return self.convert(DUE)
        method = self.methods[getter if getter in self.methods else TABLE_TO_JSON]
        comment = text_of(method)
        if not is_method:
            comment = re.sub(r'\A(?:Gets|Checks|Returns|Lists|Says|Tells)\s+(\w)', lambda found: found[1].upper(),
                             comment)
        value = ' '.join(text_of(method.find('{*}return-value')).split()).rstrip('.')
        enumeration = method.find('{*}return-value/{*}type')
        if kind == 'ENUM' and enumeration is not None:
            comment += f'\n\nIt equals one of: {", ".join(self.values[enumeration.attrib["name"]])}.'
        elif ADDS_TO_COMMENT.search(value):
            comment += f'\n\n{"It returns" if is_method else "It is"} {value}.'
        return self.convert(comment)
