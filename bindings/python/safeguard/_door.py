# SPDX-License-Identifier: LGPL-2.1-or-later
"""Requests and their answers."""
import datetime
import os
import threading
import weakref
from typing import Any, Dict, Iterable, List, Mapping, Optional, Sequence, Tuple, Union

from . import _library
from ._error import Error, refusal
from ._request import Path, Written, encode, members, today

Answer = Dict[str, Any]
Day = Union[str, datetime.date]
Record = Union[Mapping[str, Any], 'os.PathLike[str]']


class Door:
    """Answers by the packs that come with the library, those that are installed, and these files or folders.

    Any number of threads may ask at once. The functions of the module are those of a `Door` without packs of yours.
    """
    __module__ = 'safeguard'

    def __init__(self, packs: Union[Path, Iterable[Path], None] = None) -> None:
        self._packs = pack_names(packs)
        self._lock = threading.Lock()
        self._number: Optional[int] = None
        if self._packs:
            self._open()

    def _open(self) -> int:
        with self._lock:
            if self._number is None:
                self._number = _library.open_door(encode('\n'.join(self._packs)))
                weakref.finalize(self, _library.close_door, self._number)
            return self._number

    def close(self) -> None:
        """Frees the packs. Answers that are being made are still given."""
        with self._lock:
            number, self._number = self._number, 0
        if number:
            _library.close_door(number)

    def __enter__(self) -> 'Door':
        return self

    def __exit__(self, *_exception: object) -> None:
        self.close()

    def __reduce__(self) -> Tuple[Any, ...]:
        """In another process it reads its packs anew."""
        return Door, (self._packs,)

    def _text_of(self, request: Union[str, Mapping[str, Any]]) -> bytes:
        if isinstance(request, str):
            return encode(request)
        if not isinstance(request, Mapping):
            raise refusal('wrong-type', f'found {type(request).__name__}, expected a request: a dict, or JSON as text')
        written = Written(request)
        if written.faults:
            raise Error(written.faults[0].details, self._danger_in(written.text))
        return encode(written.text)

    def _danger_in(self, text: str) -> Optional[Answer]:
        """The library tells of it beside any error, such as a key that no request has."""
        try:
            _library.answer(self._open(), encode('{"-":0,' + text[1:]))
        except Error as error:
            return error.danger
        return None

    def _answer_of_files(self, request: Mapping[str, Any], data: bytes, sizes: Sequence[int]) -> Answer:
        return _library.answer_of_files(self._open(), self._text_of(request), data, sizes)

    def answer(self, request: Union[str, Mapping[str, Any]]) -> Answer:
        """Any request of the JSON interface as it stands, as a dict or as text."""
        return _library.answer(self._open(), self._text_of(request))

    def ask(self, verb: str, **keys: Any) -> Answer:
        """The same by its verb and keys: write known_on for "known-on", and from_ for "from". `today` is today."""
        return self.answer({'safeguard-request': 1, 'verb': verb, 'today': today(), **members(keys)})

    def _judge(self, verb: str, policy: str, record: Record, keys: Mapping[str, Any]) -> Answer:
        """What says no day is of this moment."""
        said = {'lapsed': True, 'policy': policy, 'input': record, **members(keys)}
        is_dated = isinstance(record, os.PathLike) or (hasattr(record, 'keys') and 'date' in record.keys())
        if not is_dated and all(said.get(key) is None for key in ('on', 'at', 'known-on', 'today')):
            said['at'] = datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0)
        return self.ask(verb, **said)

    def assess(self, policy: str, contact: Record, **keys: Any) -> Answer:
        """The ruling on a contact about a child. Its `summary` says what to do, in the order in which it matters."""
        return self._judge('assess', policy, contact, keys)

    def incident(self, policy: str, incident: Record, **keys: Any) -> Answer:
        """The ruling on a serious incident."""
        return self._judge('incident', policy, incident, keys)

    def form(self, policy: str, about: str, record: Optional[Record] = None, **keys: Any) -> Answer:
        """What to ask next about a 'contact' or an 'incident', with what was answered so far."""
        return self.ask('form', **{'lapsed': True, 'policy': policy, 'about': about,
                                   'input': {} if record is None else record, **keys})

    def due(self, clock: str, from_: Day, **keys: Any) -> Answer:
        """The clock of a time limit that starts then, with `due`; it has `lapsed` where the ruling has."""
        ruling = self.ask('due', **{'lapsed': True, 'clock': clock, 'from': from_, **keys})
        return {**ruling['clocks'][0], **({'lapsed': ruling['lapsed']} if 'lapsed' in ruling else {})}

    def working_days(self, date: Day, days: int, **keys: Any) -> datetime.date:
        """The day so many working days later."""
        return datetime.date.fromisoformat(self.ask('working-days', date=date, days=days, **keys)['date'])


def pack_names(packs: Union[Path, Iterable[Path], None]) -> List[str]:
    given = [] if packs is None else packs
    paths = list(given) if isinstance(given, Iterable) and not isinstance(given, (str, bytes)) else [given]
    return [_pack_name(path) for path in paths]


def _pack_name(path: object) -> str:
    if not isinstance(path, (str, os.PathLike)):
        raise refusal('wrong-type', f'found {type(path).__name__}, expected the path of a pack or of a folder')
    name = os.fsdecode(path)
    if '\n' in name:
        raise refusal('wrong-value', 'the path of a pack has a line break')
    return name


SHARED = Door()
