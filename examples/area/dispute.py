# SPDX-License-Identifier: LGPL-2.1-or-later
"""An escalation: print its stage and the steps that can be recorded next."""
from datetime import date, timedelta

from safeguard import Area

dispute = Area.open("leeds").create("dispute")
dispute.add("raised", at=date.today() - timedelta(days=7), by="school", parties=["school", "local-authority"])
dispute.add("escalated", by="school")
result = dispute.evaluate()
assert result.dispute  # only a dispute has this part
print(result.dispute.stage, result.summary, *[step.name for step in result.next_steps], sep="\n")
