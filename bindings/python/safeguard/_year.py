# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership's year, read from its business unit's records."""
import base64
import copy
import datetime
from typing import Any, Dict, Iterable, List, Mapping, NamedTuple, Optional, Union

from . import _html, _library
from ._door import Answer, Door
from ._error import refusal
from ._files import File, check_output
from ._office import OfficeSubject, find_files, name_files
from ._request import Path
from ._table import DAY, NUMBER, TEXT, WHOLE, Table

_KINDS = {'text': TEXT, 'day': DAY, 'count': WHOLE, 'number': NUMBER, 'percent': NUMBER, 'pence': 'Int64',
          'boolean': 'boolean'}
_ISSUES = {'file': TEXT, 'sheet': TEXT, 'row': WHOLE, 'column': WHOLE, 'message': TEXT}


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
    """A table from a `Year`, a `Report` or a record's result.

    A number column can contain a string, such as "<5". `to_pandas()` turns these strings into missing values. `types`
    gives the library's type for each column, such as 'pence' or 'percent'. So does the DataFrame's `attrs['types']`.
    """

    def __init__(self, table: Mapping[str, Any]) -> None:
        kinds = {column['id']: _KINDS[column['type']] for column in table['columns']}
        super().__init__(kinds, ())
        self.types = {column['id']: column['type'] for column in table['columns']}
        self.extend({name: _value(row.get(name), kind) for name, kind in kinds.items()} for row in table['rows'])

    def to_pandas(self) -> Any:
        """Returns a DataFrame with real dates. It has the same columns and types even if it is empty."""
        frame = Table(self._kinds, ({name: _plain(row[name], kind) for name, kind in self._kinds.items()}
                                    for row in self)).to_pandas()
        frame.attrs['types'] = dict(self.types)
        return frame


class YearQuestion(NamedTuple):
    """A question about the files. `choices` maps each choice to its line of safeguard-year.txt."""
    place: Optional[str]
    asks: str
    choices: Dict[str, str]
    kind: Optional[str]
    affects: int

    def __repr__(self) -> str:
        return f'<safeguard.YearQuestion kind={self.kind} affects={self.affects}>'

    def __str__(self) -> str:
        return '\n'.join([f'{self.place}: {self.asks}' if self.place else self.asks,
                          *(f'  {choice}: {line}' for choice, line in self.choices.items())])


class Year(OfficeSubject):
    """A partnership's overdue and upcoming work. It leaves out concerns about children, which `list_due()` includes.

    `files` is a workbook, a folder, bytes, a DataFrame or a record, or a list of them. The keyword arguments are on
    (today by default), policy, owner, group and answers. Each method also accepts them, to override the values given
    here. The `answer` attribute has the library's full answer.
    """
    __module__ = 'safeguard'
    _VERB = 'year'

    def __init__(self, files: Union[File, Iterable[File]], *, door: Optional[Door] = None, **keys: Any) -> None:
        self._read_office(*find_files(self._VERB, name_files(files)), door, keys)

    def __repr__(self) -> str:
        # The summary's own headline can name a group or an owner.
        says = self.answer['overview']['headline'] if 'overview' in self.answer else 'the empty workbook'
        if self.answer.get('summary', {}).get('danger'):
            says = f'A child may be in danger. {says}'
        return f'<safeguard.Year on {self._request.get("on", self._request["today"])}: {says}>'

    def __str__(self) -> str:
        summary = self.answer.get('summary')
        return '\n'.join([summary['headline'], *summary['notices']]) if summary else repr(self)

    def _repr_html_(self) -> Optional[str]:
        return _html.page(_html.summary(self.answer['summary'])) if 'summary' in self.answer else None

    def _answer(self, keys: Mapping[str, Any]) -> Answer:
        return self._ask(**keys) if keys else self.answer

    @property
    def provisional(self) -> bool:
        """Whether the results depend on a question that has not been answered."""
        return bool(self.answer['summary']['provisional'])

    @property
    def issues(self) -> Table:
        """The data errors in the files, and then anything else that was left out, such as concerns. Always check it."""
        faults = [{**one, 'message': one['says']} for one in self.answer['remarks'] if one['kind'] == 'fault']
        listed = {(one['place'], one['message']) for one in faults}
        return Table(_ISSUES, faults + [{**one, 'message': one['reason']} for one in self.answer['not_read']
                                        if (one['place'], one['reason']) not in listed])

    @property
    def questions(self) -> List[YearQuestion]:
        """The unanswered questions, starting with the one that changes most."""
        return [YearQuestion(one['place'], one['asks'], dict(zip(one['choices'], one['lines'])), one['kind'],
                             one['affects']) for one in self.answer['questions']]

    def with_answers(self, *lines: str) -> 'Year':
        """Returns the same files, read again with these lines from `questions`. It does not save them."""
        year = copy.copy(self)
        earlier = self._request.get('answers')
        year._request = {**self._request, 'answers': [*(earlier if isinstance(earlier, (list, tuple)) else []), *lines]}
        year.answer = year._ask()
        return year

    @property
    def tables(self) -> List[str]:
        """The table names that `table()` accepts."""
        return list(self.answer['tables'])

    def table(self, name: str, **keys: Any) -> Listing:
        """Returns a table, such as 'actions' or 'risks'. Money is in pence."""
        if name not in self.tables:
            raise refusal('wrong-value', f'there is no table {name!r}. Use one of: {", ".join(self.tables)}', 'name')
        return Listing(self._answer(keys)['tables'][name])

    def to_pandas(self, name: str, **keys: Any) -> Any:
        """Returns `table()` as a DataFrame."""
        return self.table(name, **keys).to_pandas()

    def to_docx(self, path: Path, *, force: bool = False, **keys: Any) -> None:
        """Saves the agenda for the next meeting of `group` as a Word file.

        Only its owner can read it. An agenda that has been edited is replaced only with force=True.
        """
        target = check_output(path, force, 'Word file')
        answer = self._ask(**{**keys, 'docx': True})
        _library.write_private_file(target, base64.b64decode(answer['docx']), self._inputs, force)

    def to_html(self, **keys: Any) -> str:
        """Returns an HTML page to print or email. It covers every group, unless `group` is given."""
        return str(self._ask(**{**keys, 'html': True})['html'])
