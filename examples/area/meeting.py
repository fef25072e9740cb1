# SPDX-License-Identifier: LGPL-2.1-or-later
"""A meeting and a vote, under the local rules in ours.yaml."""
from safeguard import Area

meeting = Area.open("leeds", packs=["ours.yaml"]).create("meeting")
meeting.add("opened", body="executive")
for person, agency in [("p1", "local-authority"), ("p2", "health"), ("p3", "police")]:
    meeting.add("attended", person=person, agency=agency)
meeting.add("vote", decision="budget", local_authority="no", health="yes", police="yes")
result = meeting.evaluate()
assert result.meeting  # only a meeting has this part
print(result.meeting.quorate, result.votes[0].outcome, *result.votes[0].pivotal)
