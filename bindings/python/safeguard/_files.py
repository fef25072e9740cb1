# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the subjects that are read from files share: the reading, further questions, and the workbook."""
import abc
import base64
import os
import warnings
from typing import IO, TYPE_CHECKING, Any, ClassVar, Iterable, List, Mapping, Optional, Tuple, Type, TypeVar, Union

from . import _library
from ._door import SHARED, Answer, Door
from ._error import refusal
from ._request import Path, members, name_of, read_file, today

if TYPE_CHECKING:
    from ._area import AreaRecord

# A DataFrame will do too.
File = Union[Path, bytes, bytearray, memoryview, IO[bytes], 'AreaRecord']
# The keys of a dict name the files, as those of pandas.read_excel(sheet_name=None) do.
Files = Union[File, Iterable[File], Mapping[Any, File]]
Self = TypeVar('Self', bound='Subject')


def check_output(path: Path, force: bool, kind: str) -> bytes:
    """Checks the arguments of a method that saves a file, and returns the path as bytes."""
    if not isinstance(path, (str, os.PathLike)):
        raise refusal('wrong-type', f'expected a path for the {kind}, but found {type(path).__name__}')
    if not isinstance(force, bool):
        raise refusal('wrong-type', f'expected True or False, but found {type(force).__name__}', 'force')
    return encode_path(path, 'file-unwritable')


def encode_path(path: Path, code: str) -> bytes:
    """Returns the path as bytes, or raises an error with `code`."""
    try:
        encoded = os.fsencode(path)
    except UnicodeEncodeError as error:
        raise refusal(code, 'the path contains an invalid character') from error
    if b'\0' in encoded:
        raise refusal(code, 'the path contains a NUL character')
    return encoded


def is_record(file: Any) -> bool:
    """Whether it is an `AreaRecord`, from this package or from GObject Introspection."""
    return hasattr(type(file), 'list_event_types')


def _is_one(files: Any) -> bool:
    return (isinstance(files, (str, os.PathLike, bytes, bytearray, memoryview)) or hasattr(files, 'to_csv')
            or hasattr(files, 'read') or not isinstance(files, Iterable))


def _with_keys(files: Any) -> Iterable[Tuple[str, Any]]:
    """Each file with its key in a dict, or with '' if the files are not in a dict."""
    if isinstance(files, Mapping):
        return ((name_of(str(key)), file) for key, file in files.items())
    return (('', file) for file in ([files] if _is_one(files) else files))


def _read(file: Any, number: int) -> Tuple[str, bytes]:
    """What faults call it, and what it holds. An index that has a name is a column."""
    if isinstance(file, (str, os.PathLike)):
        return name_of(file), read_file(file)
    if is_record(file):
        content = file.to_json().encode()
    elif hasattr(file, 'to_csv'):
        content = file.to_csv(index=any(name is not None for name in file.index.names)).encode()
    else:
        content = file.read() if hasattr(file, 'read') else file
    if not isinstance(content, (bytes, bytearray, memoryview)):
        raise refusal('wrong-type', 'expected a path, bytes, a file opened in binary mode or a DataFrame, '
                      f'but found {type(content).__name__}', f'files[{number - 1}]')
    return f'file {number}', bytes(content)


def _paths(files: Iterable[Any]) -> List[bytes]:
    """The paths of those files that have one. They stay correct if the working directory changes."""
    names = (file if isinstance(file, (str, os.PathLike)) else getattr(file, 'name', None) for file in files)
    # A file that was opened by its descriptor has that as its name.
    names = (f'/dev/fd/{name}' if isinstance(name, int) else name for name in names)
    return [os.fsencode(os.path.realpath(name)) for name in names
            if isinstance(name, (str, bytes, os.PathLike)) and os.path.exists(name)]


class Subject:
    """A subject names its verb, and makes tables of `answer`. The bytes are kept, so that each further question is
    answered of the same files."""
    _VERB: ClassVar[str]

    @abc.abstractmethod
    def __init__(self, files: Files, *, door: Optional[Door] = None, **keys: Any) -> None:
        """Reads the files, and calls `_begin()`."""

    def _begin(self, read: List[Tuple[str, bytes]], inputs: List[bytes], door: Optional[Door],
               keys: Mapping[str, Any]) -> None:
        """Empties `read`, so that no file is held twice."""
        self._door = door or SHARED
        self._inputs = inputs
        self._data = b''.join(content for _name, content in read)
        self._sizes = [len(content) for _name, content in read]
        # on=None asks for an answer without a date.
        dated = {} if 'on' in keys and keys['on'] is None else {'today': today()}
        self._request = {'safeguard-request': 1, 'verb': self._VERB, 'files': [name for name, _content in read],
                         **dated, **members(keys)}
        read.clear()
        self.answer: Answer = self._ask()

    @classmethod
    def read(cls: Type[Self], files: Files, **keys: Any) -> Self:
        """Reads the files. This is the same as calling the class."""
        return cls(files, **keys)

    def _ask(self, **keys: Any) -> Answer:
        return self._door._answer_of_files({**self._request, **members(keys)}, self._data, self._sizes)

    def to_workbook(self, path: Path, *, force: bool = False, **keys: Any) -> None:
        """Saves the workbook as an .xlsx file.

        Keyword arguments, such as publish=True, are added to those given when the files were read. An existing file is
        replaced only if it is an earlier workbook that has not been edited. With force=True, any file is replaced
        except one of the input files.
        """
        target = check_output(path, force, 'workbook')
        answer = self._ask(**{**keys, 'workbook': True})
        _library.write_private_file(target, base64.b64decode(answer['workbook']), self._inputs, force)
        if 'last_year_left_out' in answer:
            warnings.warn(f'the workbook does not include last year: {answer["last_year_left_out"]}', stacklevel=2)
