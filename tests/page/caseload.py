# SPDX-License-Identifier: LGPL-2.1-or-later
"""Answers a caseload as the module in the page does: caseload.py LIBRARY REQUEST FILE..."""
import ctypes
import json
import os
import pathlib
import sys


def answer(library, request, files):
    """What the plain function says to files in memory."""
    plain = ctypes.CDLL(library)
    plain.safeguard_plain_open.restype = ctypes.c_int64
    plain.safeguard_plain_answer_files.restype = ctypes.c_void_p
    plain.safeguard_plain_answer_files.argtypes = [
        ctypes.c_int64, ctypes.c_char_p, ctypes.c_char_p, ctypes.POINTER(ctypes.c_int64), ctypes.c_int32,
        ctypes.c_void_p, ctypes.c_void_p]
    contents = [pathlib.Path(file).read_bytes() for file in files]
    sizes = (ctypes.c_int64 * len(files))(*map(len, contents))
    asked = {'safeguard-request': 1, 'verb': 'caseload', 'files': [pathlib.Path(file).name for file in files],
             **json.loads(request)}
    door = plain.safeguard_plain_open(os.environb.get(b'PACKS'))
    return ctypes.string_at(plain.safeguard_plain_answer_files(
        door, json.dumps(asked).encode(), b''.join(contents), sizes, len(files), None, None))


if __name__ == '__main__':
    sys.stdout.buffer.write(answer(sys.argv[1], sys.argv[2], sys.argv[3:]))
