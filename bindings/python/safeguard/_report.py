# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership's yearly report."""
import os
import pathlib
from typing import Any, Dict, Iterable, List, Mapping, Optional, Tuple, Union

from ._door import Door
from ._error import refusal
from ._files import File, Subject, _is_one, _read
from ._request import name_of
from ._table import Table
from ._year import _ENDINGS, _MAPPING, Listing

Files = Union[File, Iterable[File], Mapping[str, File]]
# A file, and what it is called; None: by its number.
Named = Tuple[Optional[str], Any]
# Folders in folders, as the command reads them.
_DEEPEST = 4
# Of those that the library cannot read it says so.
_DOCUMENTS = ('.docx', '.docm', '.doc', '.odt', '.rtf', '.pdf', '.pages', '.md')
_OWN_ENDINGS = (*_ENDINGS, '.xls', '.txt', '.json')
_ALWAYS_WRITTEN = ('foreword.', 'effect.', 'scrutineer.')


def _listed(folder: pathlib.Path) -> List[pathlib.Path]:
    """Without hidden files, and those by which Excel locks a workbook."""
    try:
        return sorted((path for path in folder.iterdir() if not path.name.startswith(('.', '~'))),
                      key=lambda path: os.fsencode(path.name))
    except OSError as error:
        raise refusal('file-unreadable', f'cannot be read: {error.strerror}', source=name_of(folder)) from error


def _is_document(path: pathlib.Path) -> bool:
    return path.suffix.lower() in _DOCUMENTS


def _in_folder(folder: pathlib.Path, depth: int = 1) -> List[pathlib.Path]:
    found: List[pathlib.Path] = []
    for path in _listed(folder):
        if path.is_dir() and depth < _DEEPEST and not path.is_symlink():
            found += _in_folder(path, depth + 1)
        elif path.suffix.lower() in _OWN_ENDINGS and path.name.lower() != _MAPPING and path.is_file():
            found.append(path)
        # Further down, Police.docx may be what the police wrote of a child.
        elif _is_document(path) and (depth == 1 or path.name.lower().startswith(_ALWAYS_WRITTEN)) and path.is_file():
            found.append(path)
    return found


def _is_earlier_report(path: pathlib.Path) -> bool:
    return path.suffix.lower() == '.json' and 'report' in path.name.lower()


def _named(files: Any) -> List[Named]:
    """A path is called by its last part, as the command calls it."""
    if isinstance(files, Mapping):
        return list(files.items())
    return [(name_of(pathlib.Path(one).name), pathlib.Path(one)) if isinstance(one, (str, os.PathLike)) else (None, one)
            for one in ([files] if _is_one(files) else files)]


def _gather(given: List[Named]) -> Tuple[List[Named], List[Named]]:
    """The files with those of folders and the mapping; and what else beside them may be a text or an earlier report."""
    files: List[Named] = []
    documents: List[Named] = []
    folders: List[pathlib.Path] = []
    around: List[pathlib.Path] = []
    for name, one in given:
        if not isinstance(one, pathlib.Path):
            files.append((name, one))
        elif os.path.isdir(one):
            found = _in_folder(one)
            files += _named(path for path in found if not _is_document(path))
            documents += _named(path for path in found if _is_document(path))
            folders.append(one)
        else:
            files.append((name, one))
            if one.suffix.lower() != '.xml' and not _is_earlier_report(one) and os.path.isfile(one):
                folders.append(one.parent)
                around.append(one.parent)
    if all(name != _MAPPING for name, _one in files):
        files += _named([folder / _MAPPING for folder in folders if os.path.isfile(folder / _MAPPING)][:1])
    known = {name for name, _one in files}
    beside = _named(path for folder in dict.fromkeys(around) for path in _listed(folder)
                    if (path.suffix.lower() in ('.txt', *_DOCUMENTS) or _is_earlier_report(path))
                    and path.is_file())
    return files, documents + [(name, path) for name, path in beside if name not in known]


class Report(Subject):
    """The draft of the yearly report: of what `Year` reads, what people wrote, and last year's report.json.

    `returns` are the council's, as `Caseload` reads them. What is known by its name and is no path is given in a
    dict, {'foreword.txt': b'...'}. Keys are those of the request: year, policy, and on (today, if left out). `answer`
    and the tables are for the office; `to_html` and `to_csv` are for the public.
    """
    __module__ = 'safeguard'
    _VERB = 'report'

    def __init__(self, files: Files, *, returns: Optional[Files] = None, door: Optional[Door] = None,
                 **keys: Any) -> None:
        own, beside = _gather(_named(files))
        given = [*own, *beside, *_named(() if returns is None else returns)]
        read = [_read(file, number) for number, (_name, file) in enumerate(given, 1)]
        read = [(name or number, content) for (name, _file), (number, content) in zip(given, read)]
        names = [name for name, _content in read][len(own):]
        self._begin(read, door, {**keys, 'beside': names[:len(beside)], 'returns': names[len(beside):]})

    def __repr__(self) -> str:
        return f'<safeguard.Report: {self.answer["summary"]["headline"]}>'

    @property
    def missing(self) -> List[Dict[str, Any]]:
        """The parts that are still owed, and by whom."""
        return list(self.answer['missing'])

    @property
    def tables(self) -> List[str]:
        """The names that `table` takes."""
        return list(self.answer['tables'])

    def table(self, name: str) -> Table:
        """With small numbers and single incidents. Money is in pence."""
        if name not in self.tables:
            raise refusal('wrong-value', f'there is no table {name!r}, only {", ".join(self.tables)}', 'name')
        return Listing(self.answer['tables'][name])

    def to_pandas(self, name: str) -> Any:
        """The same as a DataFrame."""
        return self.table(name).to_pandas()

    def to_html(self) -> str:
        """The page for the public."""
        return str(self._ask(html=True)['html'])

    def to_csv(self) -> Dict[str, str]:
        """Each table of that page, by its name."""
        return {table['id']: table['text'] for table in self._ask(csv=True)['csv']}
