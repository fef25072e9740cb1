# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes a folder of invented records for the notebook, in all five subjects."""
import pathlib
import tempfile

import safeguard


def make_records() -> pathlib.Path:
    """Returns the new folder."""
    area = safeguard.Area.open('luton', now='2026-12-07')

    concern = area.create('concern', 'k-17')
    concern.add('facts', at='2026-11-02', record_keeper='social-worker', age=6, neglect=True)
    concern.add('referral-received', at='2026-11-02')
    concern.add('strategy-discussion', at='2026-11-03')

    incident = area.create('incident', 'r-1')
    incident.add('authority-aware', at='2026-11-23')
    incident.add('facts', at='2026-11-23', child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True,
                 in_area=True)
    incident.add('notification-sent', at='2026-11-25')
    incident.add('information-requested', at='2026-11-26', agencies=['police', 'health'], due='2026-12-04')
    incident.add('information-received', at='2026-12-02', by='police')

    dispute = area.create('dispute', 'd-1')
    dispute.add('raised', at='2026-12-01', by='school', parties=['school', 'local-authority'])

    meeting = area.create('meeting', 'm-1')
    meeting.add('opened', at='2026-10-14', body='executive')
    for person, agency in [('p1', 'local-authority'), ('p2', 'health'), ('p3', 'police')]:
        meeting.add('attended', at='2026-10-14', person=person, agency=agency)
    for action, what, owner, due in [('A1', 'Update the neglect strategy', 'health', '2026-11-30'),
                                     ('A2', 'Plan the spring audit', 'police', '2027-01-15')]:
        meeting.add('action-agreed', at='2026-10-14', action=action, what=what, owner=owner, due=due)

    fund = area.create('fund', 'f-1')
    for partner, pence in [('local-authority', 12000000), ('health', 6000000), ('police', 2000000)]:
        fund.add('pledged', at='2026-04-01', from_=partner, pence=pence)
    fund.add('received', at='2026-05-01', from_='local-authority', pence=12000000)
    fund.add('received', at='2026-06-15', from_='health', pence=3000000)
    fund.add('spent', at='2026-09-30', heading='training', pence=1850000)

    folder = pathlib.Path(tempfile.mkdtemp())
    for record in (concern, incident, dispute, meeting, fund):
        record.save(folder / f'{record.id}.json')
    return folder
