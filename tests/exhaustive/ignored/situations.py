# SPDX-License-Identifier: LGPL-2.1-or-later
"""The records that each entry is tried in. Add a route if an entry matters only in a state that these do not reach."""
import contextlib
import json

import routes
from filling import fill, list_choices, parse, shift
from guidance import read_guidance
from routes import COUNCIL, HARM, LOCAL, MET, NEED, PLAN, SCHOOL
from safeguard import Area, Error
from setting import OPEN, Setting, get_rule

# Each result is also read this many days later. For other kinds, it is 200 days.
LATER = {'concern': 30, 'incident': 30, 'dispute': 12, 'meeting': 45}
ACTIONS = ('action-agreed action=A1 what=Call owner=police due=+20; action-completed action=A1; '
           'recommendation-received recommendation=R1 what=Train')
CARE = f'{COUNCIL}; became-looked-after; placement-made'
TWO = 'attended person=P0 agency=local-authority; attended person=P1 agency=health'
THREE = f'{TWO}; attended person=P2 agency=police'
QUORATE = f'opened body=BODY; {THREE}'
VOTE = 'vote decision=decision local-authority health police'
# The end of each route is tried. With a leading "*", so is each point on it. Entries that an area rejects are left out.
ROUTES = {
    'concern': [
        '', 'facts age=9', 'facts age=15 additional-need', 'facts age=16 record-keeper=social-worker',
        'facts age=0 unborn-child neglect', f'{SCHOOL} neglect', f'{SCHOOL} abuse; referral-sent',
        f'{SCHOOL} abuse; referral-sent; no-further-action', f'{SCHOOL} additional-need; early-help-began',
        f'{SCHOOL} additional-need; early-help-began; early-help-reviewed change=worse',
        'facts age=14 overdose self-harm', 'facts age=0 non-mobile-baby-with-bruise', 'facts immediate-danger',
        'note text=Bruised', 'facts age=14 sexual-activity goes-missing',
        'facts age=12 fgm-found allegation-against-staff young-carer record-keeper=teacher', f'{COUNCIL} child-died',
        f'{COUNCIL} child-died looked-after abuse in-area; authority-aware', f'{COUNCIL} abuse; referral-received',
        f'{COUNCIL} sexual-abuse; referral-received; strategy-discussion', f'{COUNCIL} abuse; {routes.ENQUIRY}',
        routes.CONFERENCE, PLAN, f'{PLAN}; core-group-held; facts unexplained-injury', f'{PLAN}; transferred-out',
        f'{COUNCIL}; transferred-in', NEED, f'{NEED}; assessment-completed',
        f'{NEED}; assessment-completed; child-in-need-plan-began',
        f'{NEED}; onward-referral-sent service=mental-health', f'{NEED}; assessment-completed; case-closed',
        f'{COUNCIL} forced-marriage; referral-received', f'{COUNCIL} abuse; taken-into-police-protection',
        f'{COUNCIL} abuse; emergency-protection-order-made', CARE,
        f'{CARE} placement-type=temporary-carer; looked-after-child-visited',
        f'{CARE} placement-type=parent-interim-order; looked-after-review-held; initial-health-assessment-completed',
        f'{NEED}; child-seen alone=no', f'{PLAN}; core-group-held; child-seen alone=no',
        f'{CARE}; looked-after-child-visited alone=no', f'{CARE}; went-missing',
        f'{CARE}; went-missing; child-found-or-returned', f'{COUNCIL}; private-fostering-notified',
        f'{COUNCIL}; private-fostering-notified; private-fostering-visited alone=no', f'{COUNCIL}; short-breaks-began',
        f'{CARE} placement-type=parent-before-assessment', f'{NEED}; visit-attempted; visit-attempted',
        f'{COUNCIL}; referral-received; facts neglect; referral-decided',
        f'{COUNCIL}; became-looked-after placement-type=parent-before-assessment; care-order-made',
        f'{NEED}; legal-status-changed legal-status=pre-proceedings',
        'facts record-keeper=social-worker age=17; became-care-leaver full-duties=yes',
        f'{routes.SCHOOL_PLAN}; facts excluded-from-school', f'{SCHOOL}; first-day-absent',
        f'*{SCHOOL} neglect; {ACTIONS}'],
    'incident': [
        '', 'authority-aware', 'referral-received', 'authority-aware; facts child-died',
        'authority-aware; facts child-died in-area=no', 'authority-aware; facts child-seriously-harmed in-area',
        f'authority-aware; facts child-seriously-harmed {routes.ABUSE} in-area=no',
        f'authority-aware; {routes.NO_HARM} abuse in-area', f'{HARM}; immediate-risk; note text=Bruised',
        f'{HARM}; council-involved council=leeds', f'{MET}; information-requested agencies=police', f'{MET}; {THREE}',
        f'{MET}; {THREE}; recommendation-made recommendation=local-review', f'{MET}; paused',
        f'{LOCAL}; local-review-commissioned; put-on-hold waiting-for=inquest', f'*{LOCAL}; {ACTIONS}',
        f'{routes.NO_REVIEW}; panel-answered outcome=agrees; review-closed'],
    'dispute': [
        '', '*raised by=school parties=school,police kind=between-practitioners; responded; escalated; '
        'adviser-commissioned; paused; immediate-risk'],
    'meeting': [
        '', 'planned body=executive date=+9',
        f'*{QUORATE}; item item=Budget; decision what=Agreed; left by=P1; {ACTIONS}',
        f'{QUORATE}; attended person=D agency=police as=substitute; {VOTE}=no',
        f'{QUORATE}; interest-declared person=P1 what=Supplier item=Budget; {VOTE} item=Budget',
        f'{QUORATE}; vote decision=approve-budget local-authority health police',
        f'opened body=rapid-review-panel; {THREE}', f'{QUORATE}; {VOTE} item=Budget',
        f'opened body=BODY; {TWO}; decision what=Agreed'],
    'partnership': [
        '', '*opened; appointed; delegated; priority-set priority=Neglect; trainer-joined trainer=Agreed; requested; '
        f'duty-done; figure-reported total=5; {ACTIONS}'],
    'audit': [
        '', *(f'*opened under={under}; return-requested agencies=school; return-received by=school; '
              'evidence-requested agency=school; evidence-received by=school; moderated agency=school agree-rest; '
              f'{ACTIONS}' for under in ('section-11', 'section-175'))],
    'risk': [
        '', f'*raised what=Staffing likelihood=2 impact=2; scored likelihood=5 impact=5; escalated; {ACTIONS}; closed',
        'raised what=Staffing score=20', 'raised what=Staffing; note text="A child is in immediate danger now."'],
    'fund': [
        '', '*pledged from=police pence=900000 replaces; received from=police pence=500000; budgeted pence=400000; '
        'spent pence=100000; committed pence=50000; reserved pence=20000; reserve-added pence=30000 from-balance; '
        'review-started review=Agreed pence=80000; budget-proposed basis-points=300',
        '*received from=police pence=900000; case-submitted pence=500000; tested; signed; decided; '
        'committed pence=500000', f'*received from=police pence=900000; {ACTIONS}'],
}


class Situation:
    def __init__(self, area, kind, record, day, entries, process=None):
        self.area, self.kind, self.day, self.entries, self.process = area, kind, day, entries, process
        self.stored, self.answers = record.to_json(), {}
        self.record = area.load(self.stored)
        self.due_events = {item.act for item in self.record.evaluate(day).checklist if item.state in OPEN}

    def answer(self, event=None, fields=None, is_later=False):
        """The guidance after an entry, or None if the entry is rejected."""
        key = event, json.dumps(fields, sort_keys=True), is_later
        if key not in self.answers:
            record = self.area.load(self.stored)
            try:
                if event:
                    record.add(event, fields, at=self.day)
            except Error:
                self.answers[key] = None
            else:
                day = shift(self.day, LATER.get(self.kind, 200)) if is_later else self.day
                self.answers[key] = read_guidance(record.evaluate(day))
        return self.answers[key]


def follow_checklists(setting, ways, process=None):
    """Yields each point on the ways that has a new task."""
    seen = set()
    for entries, instead in ways:
        for history in setting.follow(entries, instead):
            record, day = setting.build(history), setting.get_day(len(history))
            last_event = history[-1][0] if setting.kind != 'incident' else None
            dispute_kind = history[0][1].get('kind') if setting.kind == 'dispute' else None
            tasks = {(get_rule(item.id), last_event, dispute_kind)
                     for item in record.evaluate(day).checklist if item.state in OPEN} or {None}
            if not tasks <= seen:
                seen |= tasks
                yield Situation(setting.area, setting.kind, record, day, [event for event, _ in history], process)


def follow_route(area, kind, route, first_day):
    bodies = list_choices(area.create('meeting').describe('opened')['properties']['body'])
    entries = route.lstrip('*').replace('BODY', 'executive' if 'executive' in bodies else 'partnership').split('; ')
    record = area.create(kind)
    for place, text in enumerate(entries):
        day = shift(first_day, place // 3)
        if text:
            event, fields = parse(text, first_day)
            with contextlib.suppress(Error):
                record.add(event, fill(record.describe(event), event, fields, day), at=day)
        if route.startswith('*') or place == len(entries) - 1:
            yield Situation(area, kind, record, shift(day, 1), entries[:place + 1] if route else [])


def list_situations(kind, council, first_day):
    area = Area.open(council, now=shift(first_day, 20) + 'T12:00')
    if kind == 'process':
        for place, name in enumerate(list_choices(area.create(kind).describe('opened')['properties']['process'])):
            ways = [(f'opened process={name}', {})]
            if place == 0:
                ways.append((f'opened process={name}; immediate-risk; action-agreed; action-completed; '
                             'recommendation-received', None))
            yield from follow_checklists(Setting(kind, council, first_day, name), ways, name)
    elif kind in ('incident', 'dispute'):
        ways = routes.DISPUTES if kind == 'dispute' else routes.INCIDENTS[:4] + routes.INCIDENTS[7:]
        yield from follow_checklists(Setting(kind, council, first_day), ways)
    for route in ROUTES.get(kind, ()):
        yield from follow_route(area, kind, route, first_day)
