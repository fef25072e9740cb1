# SPDX-License-Identifier: LGPL-2.1-or-later
"""Parses a long answer a part at a time, straight from the library's memory.

The library puts each item of an object or list on its own line, indented by its depth. A string never contains a line
break, so the indentation shows where an item starts."""
import itertools
import json
import re
from typing import Any, Dict, Iterator, List, Tuple

PART_BYTES = 1 << 20
_NAME = re.compile(rb'\s*("(?:[^"\\]|\\.)*") : ')
_SPACE = b' \n'


def _parts(text: memoryview, depth: int, size: int) -> Iterator[Tuple[memoryview, bool]]:
    """Splits items into runs of about `size` bytes. A longer item comes alone, with True."""
    comma = re.compile(rb',\n {%d}(?! )' % (2 * depth))
    start = 0
    while start < len(text):
        found = comma.search(text, min(start + size, len(text)))
        end = found.start() if found else len(text)
        if end - start <= 2 * size:
            yield text[start:end], False
        else:
            commas = (one.start() for one in comma.finditer(text, start))
            last = max(itertools.takewhile(end.__gt__, commas), default=None)
            if last is not None:
                yield text[start:last], False
            yield text[start if last is None else last + 1:end], True
        start = end + 1


def _load(text: bytes, known: Dict[str, str]) -> Any:
    """Equal strings become one object: tables repeat each other's cells."""
    def share(members: List[Tuple[str, Any]]) -> Dict[str, Any]:
        return {name: known.setdefault(value, value) if isinstance(value, str) else value for name, value in members}

    loaded = json.loads(text, object_pairs_hook=share)
    if isinstance(loaded, list):
        return [known.setdefault(item, item) if isinstance(item, str) else item for item in loaded]
    return loaded


def _parse(text: memoryview, depth: int, size: int, known: Dict[str, str]) -> Any:
    while len(text) > 0 and text[0] in _SPACE:
        text = text[1:]
    while len(text) > 0 and text[-1] in _SPACE:
        text = text[:-1]
    if len(text) <= size or text[:2] not in (b'{\n', b'[\n'):
        return _load(bytes(text), known)
    opening, closing = bytes(text[:1]), bytes(text[-1:])
    whole: Any = {} if opening == b'{' else []
    add = whole.update if opening == b'{' else whole.extend
    for part, is_long in _parts(text[1:-1], depth + 1, size):
        name = _NAME.match(part) if is_long and opening == b'{' else None
        if name:
            whole[json.loads(bytes(name[1]))] = _parse(part[name.end():], depth + 1, size, known)
        else:
            add(_load(b''.join((opening, part, closing)), known))
    return whole


def parse(text: memoryview, size: int = PART_BYTES) -> Any:
    """The same as json.loads(), without a copy of the whole text."""
    return json.loads(bytes(text)) if len(text) <= size else _parse(text, 0, size, {})
