# SPDX-License-Identifier: LGPL-2.1-or-later
"""An incident and its review: correct a date, save and load the record, and print what is due."""
from datetime import date, timedelta

from safeguard import Area

area = Area.open("leeds")
incident = area.create("incident", "r-1")
aware = incident.add("authority-aware", at=date.today() - timedelta(days=30), by="local-authority")
incident.add("facts", child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
incident.correct(aware, "Wrong date entered", at=date.today() - timedelta(days=1))
for clock in area.load(incident.to_json()).evaluate().due:
    print(clock.name, clock.due, clock.overdue)
