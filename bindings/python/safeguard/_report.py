# SPDX-License-Identifier: LGPL-2.1-or-later
"""A partnership's yearly report."""
import base64
from typing import Any, Dict, Iterable, List, Mapping, Optional, Union

from . import _html, _library
from ._door import SHARED, Answer, Door
from ._error import refusal
from ._files import File, _read, check_output
from ._office import OfficeSubject, find_files, name_each, name_files
from ._request import Path
from ._year import Listing

Files = Union[File, Iterable[File], Mapping[str, File]]


class Report(OfficeSubject):
    """A draft of a partnership's yearly (annual) report.

    `files` can include anything that `Year` reads, written contributions and last year's report.json. Some files are
    recognised by name, so give contents that have no path in a dict, such as {'foreword.txt': b'...'}. `returns` are
    the council's returns, in any form that `Caseload` reads. The keyword arguments are year, policy and on (today by
    default).

    `answer` and the tables are for the business unit only. Publish only the output of `to_docx()`, `to_html()` and
    `to_csv()`.

    With a `period`, such as '2025-26 Q3' or 'October 2025', it is a board paper instead. Do not publish any of that.
    """
    __module__ = 'safeguard'
    _VERB = 'report'

    def __init__(self, files: Files, *, returns: Optional[Files] = None, door: Optional[Door] = None,
                 **keys: Any) -> None:
        found, rest = find_files(self._VERB, name_files(files))
        # Of two files with one name, the request means the later.
        found.sort(key=lambda one: one.is_beside)
        given = found + name_files(() if returns is None else returns)
        self._read_office(given, rest, door,
                          {**keys, 'beside': [one.name for one in found if one.is_beside],
                           'returns': name_each(given)[len(found):], 'folders': [one.folder for one in given]})

    def __repr__(self) -> str:
        if 'period' in self.answer:
            return f'<safeguard.Report: Board paper for {self.answer["period"]["name"]}>'
        return f'<safeguard.Report: Yearly (annual) report {self.answer["year"]}, {len(self.missing)} missing>'

    def _repr_html_(self) -> str:
        return _html.page(_html.summary(self.answer['summary']))

    @property
    def missing(self) -> List[Dict[str, Any]]:
        """The parts of the report that are missing, and who needs to provide each."""
        return list(self.answer['missing'])

    @property
    def published(self) -> List[Dict[str, Any]]:
        """All the text that the published report takes from the files. Check it before you publish."""
        return list(self.answer['published'])

    @property
    def withheld(self) -> List[Dict[str, Any]]:
        """The labels that are not published, each with the line to add to safeguard-year.txt to approve it."""
        return list(self.answer['withheld'])

    @property
    def tables(self) -> List[str]:
        """The table names that `table()` accepts."""
        return list(self.answer['tables'])

    def table(self, name: str) -> Listing:
        """Returns a table, including small numbers and individual incidents. Money is in pence."""
        if name not in self.tables:
            raise refusal('wrong-value', f'there is no table {name!r}. Use one of: {", ".join(self.tables)}', 'name')
        return Listing(self.answer['tables'][name])

    def to_pandas(self, name: str) -> Any:
        """Returns `table()` as a DataFrame."""
        return self.table(name).to_pandas()

    def to_docx(self, path: Path, *, force: bool = False) -> None:
        """Saves the draft as a Word file, with highlighted prompts where people must write.

        At first only its owner can read it. A draft that has been edited is replaced only with force=True.
        """
        target = check_output(path, force, 'Word file')
        _library.write_private_file(target, base64.b64decode(self._ask(docx=True)['docx']), self._inputs, force)

    def to_html(self) -> str:
        """Returns the report as an HTML page for publication."""
        return str(self._ask(html=True)['html'])

    def to_csv(self) -> Dict[str, str]:
        """Returns each table in the published report as CSV, keyed by name."""
        return {table['id']: table['text'] for table in self._ask(csv=True)['csv']}


def check_report(draft: File, last_year: Optional[File] = None, *, door: Optional[Door] = None) -> Answer:
    """Finds figures that do not match in the tables of a draft report, and returns them in `faults`."""
    files = [_read(draft, 1)] + ([] if last_year is None else [_read(last_year, 2)])
    request = {'safeguard-request': 1, 'verb': 'report-check', 'files': [name for name, _content in files]}
    return (door or SHARED)._answer_of_files(request, b''.join(content for _name, content in files),
                                             [len(content) for _name, content in files])
