# SPDX-License-Identifier: LGPL-2.1-or-later
"""A concern: add a note, check what it suggests, and print what to do."""
from safeguard import Area

concern = Area.open("stockport").create("concern")
note = concern.add("note", text="bruise on baby, mum says he fell")
concern.add("note-reviewed", note=note, unexplained_injury="confirmed", domestic_abuse="rejected")
concern.add("facts", significant_harm=True, immediate_danger=False)
result = concern.evaluate()
assert result.concern and result.concern.level  # only a concern has these
print(result.provisional, result.concern.level.name, result.summary, sep="\n")
