# SPDX-License-Identifier: LGPL-2.1-or-later
"""London's time zone, even if there is no time zone data, as on Windows or in a small container."""
import functools
import io
import struct
import zoneinfo
from typing import Any

# The clock changes since 1996. safeguard-london.c falls back on the same rule.
_RULE = b'GMT0BST,M3.5.0/1,M10.5.0'


class _CurrentRule(zoneinfo.ZoneInfo):
    def __reduce__(self) -> Any:
        """A zone that was read from a file cannot otherwise be copied or pickled."""
        return find_london, ()


@functools.lru_cache(maxsize=None)
def find_london() -> zoneinfo.ZoneInfo:
    try:
        return zoneinfo.ZoneInfo('Europe/London')
    except zoneinfo.ZoneInfoNotFoundError:
        # A zone's file (RFC 8536) has two blocks and then its rule. Each of these blocks has only GMT.
        block = struct.pack('>5s15x6ll2B4s', b'TZif2', 0, 0, 0, 0, 1, 4, 0, 0, 0, b'GMT')
        return _CurrentRule.from_file(io.BytesIO(block + block + b'\n' + _RULE + b'\n'))
