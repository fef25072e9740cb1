# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the subjects that are read from files share: the reading, further questions, and the workbook."""
import base64
import contextlib
import io
import os
import re
import tempfile
import warnings
import zipfile
from typing import IO, Any, ClassVar, Iterable, List, Mapping, Optional, Tuple, Type, TypeVar, Union

from ._door import SHARED, Answer, Door
from ._error import refusal
from ._request import Path, members, name_of, read_file, today

# A DataFrame will do too.
File = Union[Path, bytes, bytearray, memoryview, IO[bytes]]
Self = TypeVar('Self', bound='Subject')


def _is_one(files: Any) -> bool:
    return (isinstance(files, (str, os.PathLike, bytes, bytearray, memoryview)) or hasattr(files, 'to_csv')
            or hasattr(files, 'read') or not isinstance(files, Iterable))


def _read(file: Any, number: int) -> Tuple[str, bytes]:
    """What faults call it, and what it holds. An index that has a name is a column."""
    if isinstance(file, (str, os.PathLike)):
        return name_of(file), read_file(file)
    if hasattr(file, 'to_csv'):
        content = file.to_csv(index=any(name is not None for name in file.index.names)).encode()
    else:
        content = file.read() if hasattr(file, 'read') else file
    if not isinstance(content, (bytes, bytearray, memoryview)):
        raise refusal('wrong-type', f'found {type(content).__name__}, expected a path, bytes, a file that is open '
                      'for bytes, or a DataFrame', f'files[{number - 1}]')
    return f'file {number}', bytes(content)


def _saved_by(workbook: Union[str, IO[bytes]]) -> Optional[bytes]:
    try:
        with zipfile.ZipFile(workbook) as archive, archive.open('docProps/core.xml') as part:
            found = re.search(rb'<cp:lastModifiedBy>([^<]+)<', part.read(2048))
    except (zipfile.BadZipFile, KeyError):
        return None
    return found[1] if found else None


def _save_workbook(path: str, content: bytes) -> None:
    """Whole or not at all, and for its owner alone."""
    if os.path.exists(path) and _saved_by(path) != (_saved_by(io.BytesIO(content)) or b''):
        raise OSError('another program has saved it: name another file')
    handle, draft = tempfile.mkstemp(dir=os.path.dirname(os.path.abspath(path)))
    try:
        with os.fdopen(handle, 'wb') as file:
            file.write(content)
        os.replace(draft, path)
    finally:
        with contextlib.suppress(FileNotFoundError):
            os.remove(draft)


class Subject:
    """A subject names its verb, and makes tables of `answer`. The bytes are kept, so that each further question is
    answered of the same files."""
    _VERB: ClassVar[str]

    def __init__(self, files: Union[File, Iterable[File]], *, door: Optional[Door] = None, **keys: Any) -> None:
        given: Any = [files] if _is_one(files) else files
        self._begin([_read(file, number) for number, file in enumerate(given, 1)], door, keys)

    def _begin(self, read: List[Tuple[str, bytes]], door: Optional[Door], keys: Mapping[str, Any]) -> None:
        """Empties `read`, so that no file is held twice."""
        self._door = door or SHARED
        self._data = b''.join(content for _name, content in read)
        self._sizes = [len(content) for _name, content in read]
        self._request = {'safeguard-request': 1, 'verb': self._VERB, 'files': [name for name, _content in read],
                         'on': today(), **members(keys)}
        read.clear()
        self.answer: Answer = self._ask()

    @classmethod
    def read(cls: Type[Self], files: Union[File, Iterable[File]], **keys: Any) -> Self:
        """The same as calling the class."""
        return cls(files, **keys)

    def _ask(self, **keys: Any) -> Answer:
        return self._door._answer_of_files({**self._request, **members(keys)}, self._data, self._sizes)

    def to_workbook(self, path: Path, **keys: Any) -> None:
        """Saves the workbook (.xlsx). Keys, such as publish=True, are added to those with which the files were read.

        It replaces an earlier one, unless another program has saved that since.
        """
        if not isinstance(path, (str, os.PathLike)):
            raise refusal('wrong-type', f'found {type(path).__name__}, expected the path of the workbook')
        answer = self._ask(**{**keys, 'workbook': True})
        content = base64.b64decode(answer['workbook'])
        try:
            _save_workbook(os.fsdecode(path), content)
        except (OSError, ValueError) as error:
            raise refusal('file-unwritable', f'cannot be written: {getattr(error, "strerror", None) or error}',
                          source=name_of(path)) from error
        if 'last_year_left_out' in answer:
            warnings.warn(f'last year is left out of the workbook: {answer["last_year_left_out"]}', stacklevel=2)
