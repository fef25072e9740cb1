# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership's yearly report."""
from typing import Any, Dict, Iterable, List, Mapping, Optional, Union

from ._door import SHARED, Answer, Door
from ._error import refusal
from ._files import File, _read
from ._office import OfficeSubject, find_files, name_each, name_files
from ._year import Listing

Files = Union[File, Iterable[File], Mapping[str, File]]


class Report(OfficeSubject):
    """The draft of the yearly report: of what `Year` reads, what people wrote, and last year's report.json.

    `returns` are the council's, as `Caseload` reads them. What is known by its name and is no path is given in a
    dict, {'foreword.txt': b'...'}. Keys are those of the request: year, policy, and on (today, if left out). `answer`
    and the tables are for the office; `to_html` and `to_csv` are for the public.
    """
    __module__ = 'safeguard'
    _VERB = 'report'

    def __init__(self, files: Files, *, returns: Optional[Files] = None, door: Optional[Door] = None,
                 **keys: Any) -> None:
        found, unread = find_files(self._VERB, name_files(files))
        # Of two files with one name, the request means the later.
        found.sort(key=lambda one: one.is_beside)
        given = found + name_files(() if returns is None else returns)
        self._read_office(given, unread, door,
                          {**keys, 'beside': [one.name for one in found if one.is_beside],
                           'returns': name_each(given)[len(found):], 'folders': [one.folder for one in given]})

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


def check_report(draft: File, last_year: Optional[File] = None, *, door: Optional[Door] = None) -> Answer:
    """Finds the figures that disagree in the tables of a draft. They are in the answer's `faults`."""
    files = [_read(draft, 1)] + ([] if last_year is None else [_read(last_year, 2)])
    request = {'safeguard-request': 1, 'verb': 'report-check', 'files': [name for name, _content in files]}
    return (door or SHARED)._answer_of_files(request, b''.join(content for _name, content in files),
                                             [len(content) for _name, content in files])
