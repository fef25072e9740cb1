# SPDX-License-Identifier: LGPL-2.1-or-later
"""The answer of `Area.find_level()`."""
from typing import NamedTuple, Optional

from ._values import Verdict


class FoundLevel(NamedTuple):
    """The level of need, the duty and any danger. Each value is the same as for a new concern with those facts."""

    danger: Verdict
    """Check this first. If it equals 'yes', call 999."""
    duty: Optional[str]
    """The id of the most serious duty, or None if none is certain."""
    level: Optional[int]
    """The number of the highest level whose rule is met. None does not mean that the child is safe."""
    name: Optional[str]
    suggested: bool
    """Whether the level is only suggested, because the area's own levels are not included."""
    suggested_level: Optional[int]
    """A higher level that the model suggests. It is 0 if it matches none of the area's levels."""
    suggested_name: Optional[str]


FoundLevel.__module__ = 'safeguard'
