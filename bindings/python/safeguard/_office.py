# SPDX-License-Identifier: LGPL-2.1-or-later
"""Asks the library which files of a business unit to read."""
import os
import urllib.parse
from typing import Any, Dict, Iterable, List, Mapping, NamedTuple, Optional, Tuple

from . import _library
from ._door import Door
from ._error import Error, refusal
from ._files import Subject, _is_one, _paths, _read, is_record
from ._request import Path, encode, name_of, read_file


class OfficeFile(NamedTuple):
    """`file` is a path or the content. Without a `name`, it is called by its number."""
    name: Optional[str]
    file: Any
    folder: str = ''
    is_beside: bool = False
    is_searched: bool = False  # it is a path around which the library looks for more


def _is_path(file: Any) -> bool:
    return isinstance(file, (str, os.PathLike))


def _encode_path(path: Path) -> bytes:
    try:
        encoded = os.fsencode(path)
    except UnicodeEncodeError:
        encoded = None
    if encoded is None or b'\0' in encoded:
        raise refusal('file-unreadable', 'the path contains an invalid character', source=name_of(path))
    return encoded


def name_files(files: Any) -> List[OfficeFile]:
    """Takes one file, several, or a dict of them by name. A path is called by its last part."""
    if isinstance(files, Mapping):
        return [OfficeFile(name, file, is_searched=isinstance(file, os.PathLike)) for name, file in files.items()]
    return [OfficeFile(f'{one.kind}-{number}.json', one) if is_record(one) else
            OfficeFile(name_of(os.path.basename(one)) if _is_path(one) else None, one, is_searched=_is_path(one))
            for number, one in enumerate([files] if _is_one(files) else files, 1)]


def name_each(files: Iterable[OfficeFile]) -> List[str]:
    return [one.name or f'file {number}' for number, one in enumerate(files, 1)]


def _unescape(path: str) -> str:
    return os.fsdecode(urllib.parse.unquote_to_bytes(path))


def find_files(verb: str, given: Iterable[OfficeFile]) -> Tuple[List[OfficeFile], Dict[str, Any]]:
    """Returns the files that the command would read, and the request's members about the rest."""
    return find_files_and_marks(verb, given)[:2]


def find_files_and_marks(verb: str, given: Iterable[OfficeFile]) -> Tuple[List[OfficeFile], Dict[str, Any], List[str]]:
    """It also returns the paths of the marks with which a list can skip finished records."""
    named = list(given)
    answer = _library.find_files(verb, [_encode_path(one.file) if one.is_searched else None for one in named],
                                 [encode(str(one.name or '')) for one in named])

    def to_file(found: Mapping[str, Any]) -> OfficeFile:
        if found['position'] is not None:
            given_file: OfficeFile = named[found['position']]
            return given_file
        file = _unescape(found['path']) if found['path'] else b''
        return OfficeFile(found['name'], file, found['folder'], found['beside'])

    return ([to_file(found) for found in answer['files']], {key: answer[key] for key in ('unread', 'found')},
            [_unescape(path) for path in answer.get('marks', ())])


def read_found(path: str) -> bytes:
    """A file in a folder that cannot be opened is sent empty, so that the answer names it."""
    try:
        return read_file(path) if os.path.isfile(path) else b''
    except Error:
        return b''


class OfficeSubject(Subject):
    def _read_office(self, files: List[OfficeFile], rest: Mapping[str, Any], door: Optional[Door],
                     keys: Mapping[str, Any]) -> None:
        read = [(name, _read(one.file, number)[1])
                for number, (name, one) in enumerate(zip(name_each(files), files), 1)]
        self._begin(read, _paths(one.file for one in files), door, {**rest, **keys})
