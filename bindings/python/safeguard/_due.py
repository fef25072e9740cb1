# SPDX-License-Identifier: LGPL-2.1-or-later
"""Everything that is due in a folder of records."""
import base64
import collections
import datetime
import os
from typing import Any, Iterable, List, Mapping, Optional, Tuple, Union, cast

from . import _html, _library
from ._door import SHARED, Answer, Day, Door
from ._error import Error, refusal
from ._files import File, _is_one, _paths, _read, check_output
from ._office import OfficeFile, find_files, name_each, name_files
from ._request import Path, encode, name_of
from ._year import Listing

_SHOWN_COLUMNS = ('state', 'record', 'kind', 'name', 'who', 'due', 'suggested')


def _read_each(files: List[OfficeFile]) -> List[bytes]:
    """A file in a folder that cannot be opened is sent empty, so that it gets a row of its own."""
    contents = []
    for number, one in enumerate(files, 1):
        if one.is_searched or not isinstance(one.file, str):
            contents.append(_read(one.file, number)[1])
            continue
        try:
            contents.append(_read(one.file, number)[1] if os.path.isfile(one.file) else b'')
        except Error:
            contents.append(b'')
    return contents


class DueList(Listing):
    """Everything that is due in a set of records, from `list_due()`. It is a list with a dict for each row.

    The most pressing rows come first. The column `state` has one of these values:

    danger, urgent               a warning about a child. Act on it first
    unreadable, overlay-missing  the record could not be checked in full, so more may be due
    overdue, today, due          a task that is late, must be done today, or has a later due date
    expires                      something that ends by itself on this date
    no-date, suggested           an open task with no date, or with one that is not a deadline
    check                        an entry in the record that needs checking

    The `answer` attribute has the library's full answer.
    """
    __module__ = 'safeguard'

    def __init__(self, records: Union[File, Iterable[File]], door: Door, keys: Answer) -> None:
        given: List[Any] = [records] if _is_one(records) else list(
            records.values() if isinstance(records, Mapping) else cast('Iterable[File]', records))
        # A database gives the text of a record, which is not a path.
        given = [encode(one) if isinstance(one, str) and one.lstrip().startswith('{') else one for one in given]
        files = find_files('diary', name_files(given))[0]
        if given and not files:
            raise refusal('wrong-value', 'the folder has no records', source=name_of(given[0]),
                          remedy='Give a folder of .json files, or a list of records.')
        contents = _read_each(files)
        self._door, self._inputs = door, _paths(one.file for one in files)
        self._data, self._sizes = b''.join(contents), [len(content) for content in contents]
        self._request = {'safeguard-request': 1, 'verb': 'diary', 'lapsed': True, 'model': True,
                         **({'files': name_each(files)} if files else {'inputs': []}), **keys}
        self.answer: Answer = self._ask('with-tables')
        super().__init__(self.answer['tables'][0])

    def _ask(self, output: str) -> Answer:
        return self._door._answer_of_files({**self._request, output: True}, self._data, self._sizes)

    @property
    def headline(self) -> str:
        """What needs attention first, in a sentence or two."""
        return str(self.answer['summary']['headline'])

    @property
    def danger(self) -> bool:
        """Whether any record reports that a child is in immediate danger."""
        return bool(self.answer['summary']['danger'])

    @property
    def incomplete(self) -> bool:
        """Whether more may be due, because a record could not be read or its overlay is not loaded."""
        return bool(self.answer['incomplete'])

    def to_csv(self) -> str:
        """Returns the whole list as CSV, as `safeguard show FOLDER --csv` prints it."""
        return str(self._ask('with-csv')['csv'])

    def to_workbook(self, path: Path, *, force: bool = False) -> None:
        """Saves the whole list as an .xlsx file, in which no text can become a formula.

        Only its owner can read it. A workbook that has been edited is replaced only with force=True.
        """
        target = check_output(path, force, 'workbook')
        _library.write_private_file(target, base64.b64decode(self._ask('with-workbook')['workbook']), self._inputs,
                                    force)

    def __repr__(self) -> str:
        counts: List[Tuple[str, int]] = list(collections.Counter(row['state'] for row in self).items())
        return f'<safeguard.DueList: {", ".join(f"{n} {state}" for state, n in counts) or "nothing is due"}>'

    def _repr_html_(self) -> str:
        summary: Answer = {**self.answer['summary'], 'steps': []}  # the table has them all
        return _html.page(_html.summary(summary), _html.table(_SHOWN_COLUMNS, self))


def ask_due(records: Union[File, Iterable[File]], at: Optional[Day], now: Optional[Day], door: Door) -> DueList:
    """`now` is a fixed current time, or None for the real one."""
    now = datetime.datetime.now(datetime.timezone.utc) if now is None else now
    return DueList(records, door, {'today': now, 'at': now if at is None else at})


def list_due(records: Union[File, Iterable[File]], at: Optional[Day] = None, *,
             packs: Union[Path, Iterable[Path], None] = None) -> DueList:
    """Lists everything that is due in a folder of records and its subfolders, as `safeguard show` does.

    `records` can also be a list of folders, files, records or their text, of any kinds and areas. The list shows the
    position at `at`, which is now by default. Give your own overlays in `packs`.

        due = safeguard.list_due('records')
        frame = due.to_pandas()

    It includes danger, and open tasks with no date. A record that cannot be read, or whose overlay is missing, has a
    row of its own and sets `incomplete`.
    """
    return ask_due(records, at, None, SHARED if packs is None else Door(packs))
