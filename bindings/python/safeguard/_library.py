# SPDX-License-Identifier: LGPL-2.1-or-later
"""The functions of safeguard-plain.h. All that knows of C is here."""
import concurrent.futures
import ctypes
import functools
import importlib
import importlib.util
import json
import os
import sys
import threading
from typing import Any, Callable, Dict, Optional, Sequence

from ._error import Error
from ._long_answer import PART_BYTES, parse

_NAME = 'safeguard-1.dll' if sys.platform == 'win32' else 'libsafeguard-1.so.0'
_WATCH = ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_int64, ctypes.c_int64, ctypes.c_void_p)
_NO_WATCH = _WATCH(0)
_TEXT, _NUMBER, _POINTER = ctypes.c_char_p, ctypes.c_int64, ctypes.c_void_p
_WRITE_PRIVATE, _WRITE_FORCE = 1, 2
_decode = json.JSONDecoder().raw_decode
# Decodes the text of an answer.
Read = Callable[[str], Dict[str, Any]]
# What each returns, then what it takes. An answer is a pointer, since it has to be freed.
_FUNCTIONS: Dict[str, Sequence[Any]] = {
    'open_pinned': (_NUMBER, _TEXT, _TEXT),
    'answer': (_POINTER, _NUMBER, _TEXT),
    'answer_files': (_POINTER, _NUMBER, _TEXT, _TEXT, ctypes.POINTER(_NUMBER), ctypes.c_int32, _WATCH, _POINTER),
    'find_files': (_POINTER, _TEXT, ctypes.POINTER(_TEXT), ctypes.POINTER(_TEXT), ctypes.c_int32),
    'decode_text': (_POINTER, _TEXT, _NUMBER, _TEXT),
    'write_file': (ctypes.c_int32, _TEXT, _TEXT, _NUMBER, ctypes.POINTER(_TEXT), ctypes.c_int32),
    'load_record': (_POINTER, _NUMBER, _TEXT, _TEXT),
    'sync': (_POINTER, _NUMBER, _TEXT, _TEXT),
    'save_record': (_POINTER, _NUMBER, _TEXT, _TEXT, _TEXT, _NUMBER, _TEXT),
    'free': (None, _POINTER),
    'last_error': (_TEXT,),
    'close': (None, _NUMBER),
    'version': (_TEXT,),
}


def _find() -> str:
    """The library that a wheel has brought, else the system's."""
    wheel = importlib.util.find_spec('libsafeguard')
    folders = (wheel.submodule_search_locations if wheel else None) or []
    paths = (os.path.abspath(os.path.join(folder, _NAME)) for folder in folders)
    return next(filter(os.path.isfile, paths), _NAME)


@functools.lru_cache(maxsize=None)
def _load() -> ctypes.CDLL:
    if sys.platform == 'win32':
        # A process has one DLL of a name. Where Python's OpenSSL is called like ours, its ssl needs that one.
        importlib.import_module('hashlib')
    try:
        library = ctypes.CDLL(_find())
        for name, (result, *arguments) in _FUNCTIONS.items():
            function = getattr(library, f'safeguard_plain_{name}')
            function.restype, function.argtypes = result, arguments
    except (OSError, AttributeError) as error:
        raise ImportError(f'safeguard could not load {_NAME} version 1.15 or later ({error}). '
                          'Install the libsafeguard wheel or the Debian package libsafeguard-1-0.') from error
    return library


def _last_error() -> Error:
    return Error(json.loads(_load().safeguard_plain_last_error())['error'])


@functools.lru_cache(maxsize=None)
def _strlen() -> Any:
    function = (ctypes.CDLL('msvcrt') if sys.platform == 'win32' else _load()).strlen
    function.restype, function.argtypes = ctypes.c_size_t, [_POINTER]
    return function


def _view(pointer: int) -> memoryview:
    """The bytes of a string in the library's memory. Only a short one is copied."""
    length = _strlen()(pointer)
    if length <= PART_BYTES:
        return memoryview(ctypes.string_at(pointer, length))
    return memoryview((ctypes.c_char * length).from_address(pointer)).cast('B')


def _take(pointer: Optional[int]) -> Dict[str, Any]:
    if not pointer:
        raise _last_error()
    try:
        answer: Dict[str, Any] = parse(_view(pointer))
    finally:
        _load().safeguard_plain_free(pointer)
    if 'error' in answer:
        raise Error(answer['error'], answer.get('danger'))
    return answer


def version() -> str:
    """Returns the version of the library, such as '1.2.0'."""
    return str(_load().safeguard_plain_version().decode())


def open_door(packs: bytes, packs_version: Optional[bytes] = None) -> int:
    number: int = _load().safeguard_plain_open_pinned(packs, packs_version)
    if number == 0:
        raise _last_error()
    return number


def close_door(number: int) -> None:
    _load().safeguard_plain_close(number)


def answer(door: int, request: bytes) -> Dict[str, Any]:
    return _take(_load().safeguard_plain_answer(door, request))


def answer_of_record(door: int, request: bytes, record: Optional[bytes], read: Optional[Read] = None) -> Dict[str, Any]:
    """Most of these answers are short, so this does as little as it can. `record` goes beside the request."""
    library = _load()
    pointer = (library.safeguard_plain_answer(door, request) if record is None else
               library.safeguard_plain_answer_files(door, request, record, _NUMBER(len(record)), 1, _NO_WATCH, None))
    if not pointer:
        raise _last_error()
    try:
        text = (_TEXT(pointer).value or b'').decode()
    finally:
        library.safeguard_plain_free(pointer)
    answer: Dict[str, Any] = _decode(text)[0] if read is None else read(text)
    if 'error' in answer:
        raise Error(answer['error'], answer.get('danger'))
    return answer


def find_files(verb: str, paths: Sequence[Optional[bytes]], names: Sequence[bytes]) -> Dict[str, Any]:
    strings = _TEXT * len(paths)
    return _take(_load().safeguard_plain_find_files(verb.encode(), strings(*paths), strings(*names), len(paths)))


def decode_text(content: bytes, name: bytes) -> str:
    pointer = _load().safeguard_plain_decode_text(content, len(content), name)
    if not pointer:
        raise _last_error()
    try:
        return str(_view(pointer), 'utf-8')
    finally:
        _load().safeguard_plain_free(pointer)


def write_private_file(path: bytes, data: bytes, inputs: Sequence[bytes], force: bool) -> None:
    flags = _WRITE_PRIVATE | (_WRITE_FORCE if force else 0)
    if not _load().safeguard_plain_write_file(path, data, len(data), (_TEXT * (len(inputs) + 1))(*inputs), flags):
        raise _last_error()


def sync(door: int, folder: bytes, request: bytes) -> Dict[str, Any]:
    return _take(_load().safeguard_plain_sync(door, folder, request))


def load_record(door: int, path: bytes, request: bytes) -> Dict[str, Any]:
    return _take(_load().safeguard_plain_load_record(door, path, request))


def save_record(door: int, path: bytes, record: bytes, earlier: Optional[bytes], earlier_revision: int,
                now: Optional[bytes]) -> None:
    _take(_load().safeguard_plain_save_record(door, path, record, earlier, earlier_revision, now))


def answer_of_files(door: int, request: bytes, data: bytes, sizes: Sequence[int]) -> Dict[str, Any]:
    """Ctrl-C ends the wait at once, and the reading soon after."""
    stopped = threading.Event()

    def read() -> Dict[str, Any]:
        watch = _WATCH(lambda _read, _all, _user: stopped.is_set())
        return _take(_load().safeguard_plain_answer_files(door, request, data, (_NUMBER * len(sizes))(*sizes),
                                                          len(sizes), watch, None))

    if threading.current_thread() is not threading.main_thread():
        return read()
    # On the main thread the interrupt would be raised inside the watch, where ctypes drops it.
    reader = concurrent.futures.ThreadPoolExecutor(1, 'safeguard')
    try:
        reading = reader.submit(read)
        # Windows interrupts no wait that has no end.
        while not concurrent.futures.wait([reading], timeout=0.1).done:
            pass
        return reading.result()
    finally:
        stopped.set()
        reader.shutdown(wait=False)
