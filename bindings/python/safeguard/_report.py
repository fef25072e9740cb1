# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership's yearly report."""
import os
import pathlib
from typing import Any, Dict, Iterable, List, Mapping, Optional, Tuple, Union

from ._door import Door
from ._error import refusal
from ._files import File, Subject, _is_one, _paths, _read
from ._request import name_of
from ._year import _ENDINGS, _MAPPING, Listing

Files = Union[File, Iterable[File], Mapping[str, File]]
# A file, and what it is called; None: by its number.
Named = Tuple[Optional[str], Any]
# The same, and the folder in which it was found, as the request has it under folders.
Found = Tuple[Optional[str], Any, str]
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


def _in_folder(folder: pathlib.Path, found_in: str, depth: int = 1) -> List[Found]:
    found: List[Found] = []
    for path in _listed(folder):
        if path.is_dir() and depth < _DEEPEST and not path.is_symlink():
            found += _in_folder(path, f'{found_in}/{name_of(path.name)}', depth + 1)
        elif path.suffix.lower() in _OWN_ENDINGS and path.name.lower() != _MAPPING and path.is_file():
            found.append((name_of(path.name), path, found_in))
        # No document in a subfolder is published, but the report says so of a foreword.
        elif _is_document(path) and (depth == 1 or path.name.lower().startswith(_ALWAYS_WRITTEN)) and path.is_file():
            found.append((name_of(path.name), path, found_in))
    return found


def _is_earlier_report(path: pathlib.Path) -> bool:
    return path.suffix.lower() == '.json' and 'report' in path.name.lower()


def _named(files: Any) -> List[Named]:
    """A path is called by its last part, as the command calls it."""
    if isinstance(files, Mapping):
        return list(files.items())
    return [(name_of(pathlib.Path(one).name), pathlib.Path(one)) if isinstance(one, (str, os.PathLike)) else (None, one)
            for one in ([files] if _is_one(files) else files)]


def _has_neighbours(path: pathlib.Path) -> bool:
    return path.suffix.lower() != '.xml' and not _is_earlier_report(path) and os.path.isfile(path)


def _count_tables(path: pathlib.Path, depth: int = 1) -> int:
    if os.path.isdir(path):
        return sum(_count_tables(one, depth + 1) for one in _listed(path)) if depth <= _DEEPEST else 0
    return int(path.suffix.lower() in _OWN_ENDINGS and path.suffix.lower() != '.txt')


def _top_folder(paths: List[pathlib.Path]) -> Optional[pathlib.Path]:
    """The one folder whose texts may be published. The rule is the command's."""
    counts: Dict[pathlib.Path, int] = {}
    whole = [pathlib.Path(os.path.abspath(path)) for path in paths]
    for path in whole:
        if os.path.isdir(path) or _has_neighbours(path):
            folder = path if os.path.isdir(path) else path.parent
            counts[folder] = counts.get(folder, 0) + _count_tables(path)
    outermost = [folder for folder in counts
                 if not any(other in folder.parents and (folder != whole[0] or other in whole) for other in counts)]
    return max(outermost, key=counts.__getitem__) if outermost else None


def _describe(folder: pathlib.Path, top: Optional[pathlib.Path]) -> str:
    whole = pathlib.Path(os.path.abspath(folder))
    return ('' if whole == top else './') + (name_of(whole.name) or '.')


def _gather(given: List[Named]) -> Tuple[List[Found], List[Found]]:
    """The files with those of folders and the mapping; and what else beside them may be a text or an earlier report."""
    top = _top_folder([one for _name, one in given if isinstance(one, pathlib.Path)])
    files: List[Found] = []
    documents: List[Found] = []
    folders: List[pathlib.Path] = []
    around: List[pathlib.Path] = []
    for name, one in given:
        if isinstance(one, pathlib.Path) and os.path.isdir(one):
            for found in _in_folder(one, _describe(one, top)):
                (documents if _is_document(found[1]) else files).append(found)
            folders.append(one)
        else:
            files.append((name, one, ''))
            if isinstance(one, pathlib.Path) and _has_neighbours(one):
                folders.append(one.parent)
                around.append(one.parent)
    if all(name != _MAPPING for name, _one, _folder in files):
        files += [(_MAPPING, folder / _MAPPING, '') for folder in folders if os.path.isfile(folder / _MAPPING)][:1]
    known = {name for name, _one, found_in in files if '/' not in found_in}
    beside = [(name_of(path.name), path, _describe(folder, top))
              for folder in dict.fromkeys(around) for path in _listed(folder)
              if (path.suffix.lower() in ('.txt', *_DOCUMENTS) or _is_earlier_report(path)) and path.is_file()]
    return files, documents + [one for one in beside if one[0] not in known]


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
        given = [*own, *beside, *((name, file, '') for name, file in _named(() if returns is None else returns))]
        read = [_read(file, number) for number, (_name, file, _folder) in enumerate(given, 1)]
        read = [(name or number, content) for (name, _file, _folder), (number, content) in zip(given, read)]
        names = [name for name, _content in read][len(own):]
        self._begin(read, _paths(file for _name, file, _folder in given), door,
                    {**keys, 'beside': names[:len(beside)], 'returns': names[len(beside):],
                     'folders': [folder for _name, _file, folder in given]})

    def __repr__(self) -> str:
        return f'<safeguard.Report: {self.answer["summary"]["headline"]}>'

    @property
    def missing(self) -> List[Dict[str, Any]]:
        """The parts that are still owed, and by whom."""
        return list(self.answer['missing'])

    @property
    def published(self) -> List[Dict[str, Any]]:
        """Every text that `to_html` and `to_csv` take from the files. Read it before you publish."""
        return list(self.answer['published'])

    @property
    def withheld(self) -> List[Dict[str, Any]]:
        """The labels that are not published, each with the line of safeguard-year.txt that approves it."""
        return list(self.answer['withheld'])

    @property
    def tables(self) -> List[str]:
        """The names that `table` takes."""
        return list(self.answer['tables'])

    def table(self, name: str) -> Listing:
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
