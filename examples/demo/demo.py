# SPDX-License-Identifier: LGPL-2.1-or-later
"""The demo: starts a record from each subject's handle, and prints the answer after each event.

Usage: demo.py [AREA]
"""
import sys
from datetime import datetime, timezone
from typing import Any

from safeguard import Area, AreaRecord, Door, Escalation, Funding, Governance, Reviews, Thresholds

area = Area.open(sys.argv[1] if len(sys.argv) > 1 else 'leeds')
door = Door()
today = datetime.now(timezone.utc).date()


def start(handle: Thresholds | Governance | Reviews | Escalation | Funding, title: str) -> AreaRecord:
    print(f'\n{title}')
    return handle.start()


def enter(record: AreaRecord, working_days_ago: int, label: str, event: str, **fields: Any) -> None:
    """Adds an event, and prints the answer as at noon on its date. A vote has its own answer."""
    date = door.working_days(today, -working_days_ago)
    record.add(event, at=date, **fields)
    result = record.evaluate(at=f'{date}T12:00')
    answer = result.votes[0] if event == 'vote' else result
    print(f'  {date:%d/%m}  {label:23}{answer.summary.short}')


def show_level(record: AreaRecord) -> None:
    """If the area's own rules do not decide the level, the library suggests one."""
    details = record.evaluate().concern
    assert details is not None
    suggested = f'{details.suggested_level.name} (suggested)' if details.suggested_level else 'not decided yet'
    print(f'{"":32}Level of need: {details.level.name if details.level else suggested}')


concern = start(Thresholds(area), "1. Thresholds: a child's case, from a teacher's concern to closure")
enter(concern, 85, 'Neglect is reported', 'facts',
      record_keeper='social-worker', reporter='teacher', age=7, neglect=True, significant_welfare_concern=True)
show_level(concern)
enter(concern, 85, 'Referral logged', 'referral-received')
enter(concern, 85, 'Referral accepted', 'referral-decided')
enter(concern, 82, 'Child seen', 'child-seen', alone=True)
enter(concern, 64, 'Assessment completed', 'assessment-completed')
enter(concern, 64, 'Child in need plan', 'child-in-need-plan-began')
enter(concern, 50, 'New report of neglect', 'facts', id='repeat', neglect=True)
enter(concern, 50, 'The plan covers it', 'report-decided', covers='repeat', outcome='within-plan', reason='Known')
enter(concern, 5, 'Work finished', 'case-closed')

meeting = start(Governance(area), '2. Governance: the executive meets to agree its budget')
enter(meeting, 1, 'Meeting opens', 'opened', body='executive')
enter(meeting, 1, 'Council attends', 'attended', person='p1', agency='local-authority')
enter(meeting, 1, 'Health attends', 'attended', person='p2', agency='health')
enter(meeting, 1, 'Police attend', 'attended', person='p3', agency='police')
enter(meeting, 1, 'Police vote against', 'vote',
      decision='budget', local_authority='yes', health='yes', police='no')

incident = start(Reviews(area), '3. Rapid reviews: a child is seriously harmed, and abuse is suspected')
enter(incident, 14, 'Harm is reported', 'facts',
      child_seriously_harmed=True, abuse_or_neglect_known_or_suspected=True, in_area=True)
enter(incident, 14, 'Council informed', 'authority-aware')
enter(incident, 14, 'Other children safe', 'immediate-action-done', action='other-children')
enter(incident, 14, 'Strategy discussion', 'immediate-action-done', action='strategy-discussion')
enter(incident, 12, 'Panel notified', 'notification-sent')
enter(incident, 1, 'No further review', 'no-review-decided')
enter(incident, 1, 'Rapid review sent', 'rapid-review-sent')

dispute = start(Escalation(area), "4. Escalation: a school disagrees with children's social care")
enter(dispute, 6, 'School challenges', 'raised', by='school', parties=['school', 'local-authority'])
enter(dispute, 5, 'Social care responds', 'responded', by='local-authority')
enter(dispute, 4, 'School escalates', 'escalated', by='school')
enter(dispute, 3, 'Child is in danger', 'immediate-risk')
enter(dispute, 3, 'Child is made safe', 'immediate-risk-ended')
enter(dispute, 2, 'Managers agree', 'resolved')

fund = start(Funding(area), '5. The pooled fund: three partners pay in')
enter(fund, 1, 'Council pays in', 'received', from_='local-authority', pounds=120000)
enter(fund, 1, 'Health pays in', 'received', from_='health', pounds=60000)
enter(fund, 1, 'Police pay in', 'received', from_='police', pounds=20000)
enter(fund, 1, 'Training is paid for', 'spent', heading='training', pounds=45000)
