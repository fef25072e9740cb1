# SPDX-License-Identifier: LGPL-2.1-or-later
"""The records that a partnership's office keeps."""
import datetime
from typing import Any, Iterable, List, Mapping, Optional, Union

from ._door import Answer, Door
from ._error import refusal
from ._files import File
from ._office import OfficeSubject, find_files, name_files
from ._table import DAY, NUMBER, TEXT, WHOLE, Table

_KINDS = {'text': TEXT, 'day': DAY, 'count': WHOLE, 'number': NUMBER, 'percent': NUMBER, 'pence': 'Int64'}


def _value(value: Any, kind: str) -> Any:
    try:
        return datetime.date.fromisoformat(value) if kind == DAY and isinstance(value, str) else value
    except ValueError:
        return value  # it stands in place of a day


def _plain(value: Any, kind: str) -> Any:
    """As a column of one type can hold it."""
    if isinstance(value, datetime.date):
        return value.isoformat()
    return None if kind != TEXT and isinstance(value, str) else value


class Listing(Table):
    """A table as the library writes it. A text in place of a number, "<5", stays in its row, and pandas has none.

    `types` gives the library's type for each column, such as 'pence' or 'percent'. So does `attrs['types']` of the
    DataFrame.
    """

    def __init__(self, table: Mapping[str, Any]) -> None:
        kinds = {column['id']: _KINDS[column['type']] for column in table['columns']}
        super().__init__(kinds, ())
        self.types = {column['id']: column['type'] for column in table['columns']}
        self.extend({name: _value(row.get(name), kind) for name, kind in kinds.items()} for row in table['rows'])

    def to_pandas(self) -> Any:
        frame = Table(self._kinds, ({name: _plain(row[name], kind) for name, kind in self._kinds.items()}
                                    for row in self)).to_pandas()
        frame.attrs['types'] = dict(self.types)
        return frame


class Year(OfficeSubject):
    """What is late and what is due in a partnership: of a workbook, a folder, several files, bytes or DataFrames.

    Keys are those of the request: on (today, if left out), policy, owner and group. Each method takes them too, in
    place of those with which the files were read. `answer` is all that the library said.
    """
    __module__ = 'safeguard'
    _VERB = 'year'

    def __init__(self, files: Union[File, Iterable[File]], *, door: Optional[Door] = None, **keys: Any) -> None:
        self._read_office(*find_files(self._VERB, name_files(files)), door, keys)

    def __repr__(self) -> str:
        says = self.answer['summary']['headline'] if 'summary' in self.answer else 'the empty workbook'
        return f'<safeguard.Year on {self._request.get("on", self._request["today"])}: {says}>'

    def _answer(self, keys: Mapping[str, Any]) -> Answer:
        return self._ask(**keys) if keys else self.answer

    @property
    def tables(self) -> List[str]:
        """The names that `table` takes."""
        return list(self.answer['tables'])

    def table(self, name: str, **keys: Any) -> Listing:
        """Such as 'actions' or 'risks'. Money is in pence."""
        if name not in self.tables:
            raise refusal('wrong-value', f'there is no table {name!r}, only {", ".join(self.tables)}', 'name')
        return Listing(self._answer(keys)['tables'][name])

    def to_pandas(self, name: str, **keys: Any) -> Any:
        """The same as a DataFrame."""
        return self.table(name, **keys).to_pandas()

    def to_html(self, **keys: Any) -> str:
        """The page of a group, or of all, to print or mail."""
        return str(self._ask(**{**keys, 'html': True})['html'])
