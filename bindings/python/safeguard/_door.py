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


def _fallback(keys: Mapping[str, Any]) -> Mapping[str, Any]:
    """A shortcut uses expired rules and the model, unless the caller turns either off."""
    return {'lapsed': True, 'model': keys.get('lapsed') is not False}


class Door:
    """The JSON interface, with the bundled and installed packs and any files or folders in `packs`.

    It is safe to share between threads. The module's functions, such as `assess()`, use a shared `Door` that has no
    extra packs. Every method raises `Error` if the request is rejected.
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
        """Frees the packs. Requests that are already running still finish."""
        with self._lock:
            number, self._number = self._number, 0
        if number:
            _library.close_door(number)

    def __enter__(self) -> 'Door':
        return self

    def __exit__(self, *_exception: object) -> None:
        self.close()

    def __repr__(self) -> str:
        return f'<safeguard.Door n_packs={len(self._packs)}>'

    def __reduce__(self) -> Tuple[Any, ...]:
        """An unpickled copy reads its packs again."""
        return Door, (self._packs,)

    def _text_of(self, request: Union[str, Mapping[str, Any]]) -> bytes:
        if isinstance(request, str):
            return encode(request)
        if not isinstance(request, Mapping):
            raise refusal('wrong-type', f'expected a dict or a JSON string, but found {type(request).__name__}')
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
        """Answers any request to the JSON interface, given as a dict or a JSON string."""
        return _library.answer(self._open(), self._text_of(request))

    def ask(self, verb: str, **keys: Any) -> Answer:
        """Answers a request of the type `verb`, with its keys given as keyword arguments.

        Write known_on for "known-on", and from_ for "from". `today` defaults to today's date in England.
        """
        return self.answer({'safeguard-request': 1, 'verb': verb, 'today': today(), **members(keys)})

    def _judge(self, verb: str, policy: str, record: Record, keys: Mapping[str, Any]) -> Answer:
        """What says no day is of this moment."""
        said: dict[str, Any] = {**_fallback(keys), 'policy': policy, 'input': record, **members(keys)}
        is_dated = isinstance(record, os.PathLike) or (hasattr(record, 'keys') and 'date' in record.keys())
        if not is_dated and all(said.get(key) is None for key in ('on', 'at', 'known-on', 'today')):
            said['at'] = datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0)
            if hasattr(record, 'keys') and 'safeguard-record' in record.keys():
                said['today'] = said['at']  # so the library counts all that has been recorded
        return self.ask(verb, **said)

    def assess(self, policy: str, contact: Record, **keys: Any) -> Answer:
        """Assesses a contact about a child. The result's `summary` says what to do, most important step first."""
        return self._judge('assess', policy, contact, keys)

    def incident(self, policy: str, incident: Record, **keys: Any) -> Answer:
        """Checks whether a serious incident must be notified, who must notify it and by when."""
        return self._judge('incident', policy, incident, keys)

    def form(self, policy: str, about: str, record: Optional[Record] = None, **keys: Any) -> Answer:
        """Returns the questions to ask about a 'contact' or an 'incident', given the answers so far in `record`."""
        return self.ask('form', **{**_fallback(keys), 'policy': policy, 'about': about,
                                   'input': {} if record is None else record, **keys})

    def due(self, clock: str, from_: Day, **keys: Any) -> Answer:
        """Returns the timescale `clock`, counted from `from_`, with its due date in `due`.

        If the area has no arrangements in force, `lapsed` says which rules were used instead.
        """
        ruling = self.ask('due', **{**_fallback(keys), 'clock': clock, 'from': from_, **keys})
        return {**ruling['clocks'][0], **({'lapsed': ruling['lapsed']} if 'lapsed' in ruling else {})}

    def working_days(self, date: Day, days: int, **keys: Any) -> datetime.date:
        """Adds working days to a date, and returns the new date. A negative number counts backwards."""
        return datetime.date.fromisoformat(self.ask('working-days', date=date, days=days, **keys)['date'])


def pack_names(packs: Union[Path, Iterable[Path], None]) -> List[str]:
    given = [] if packs is None else packs
    paths = list(given) if isinstance(given, Iterable) and not isinstance(given, (str, bytes)) else [given]
    return [_pack_name(path) for path in paths]


def _pack_name(path: object) -> str:
    if not isinstance(path, (str, os.PathLike)):
        raise refusal('wrong-type', f'expected the path of a pack or folder, but found {type(path).__name__}')
    name = os.fsdecode(path)
    if '\n' in name:
        raise refusal('wrong-value', 'the path of a pack must not contain a line break')
    return name


SHARED = Door()
