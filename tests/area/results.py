# SPDX-License-Identifier: LGPL-2.1-or-later
"""A check for the helpers that tests use to show that a step is absent."""


def not_empty(result):
    """Returns the result. An empty one would pass any test of an absence."""
    if not result.checklist:
        raise AssertionError('the result has no checklist')
    return result
