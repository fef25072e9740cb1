# SPDX-License-Identifier: LGPL-2.1-or-later
"""Invented records of every kind, with two of as many things as possible."""
import random
from datetime import date

import routes
import setting as endings
from history import KINDS, SETTINGS, History, Setting
from user import walk

WALKS = {'concern': 36, 'incident': 10, 'fund': 10}
PARTNERS = ('local-authority', 'health', 'police')


def each(event, name, values, **shared):
    return [(event, {name: value, **shared}) for value in values]


SOCIAL_CARE = [('facts', {'record-keeper': 'social-worker', 'age': 9, 'neglect': 'yes'}),
               'referral-received', 'referral-decided', 'child-seen']
SCHOOL = [('facts', {'record-keeper': 'safeguarding-lead', 'age': 13})]
STAGES = ([], ['assessment-completed', 'child-in-need-plan-began'], ['strategy-discussion'],
          ['strategy-discussion', 'section-47-enquiry-completed', 'initial-conference-held'], ['became-looked-after'])
SIGNS = ('neglect', 'self-harm', 'sexual-abuse', 'unexplained-injury', 'domestic-abuse', 'overdose', 'forced-marriage',
         'allegation-against-staff', 'criminal-exploitation', 'fgm-found', 'suicidal', 'radicalisation')
REPORTS = [*(('facts', {sign: 'yes'}) for sign in SIGNS), 'went-missing', 'allegation-known',
           *each('note', 'text', ('She has an unexplained bruise on her arm.', 'She said that her uncle touched her.',
                                  'He is often hungry and his clothes are dirty.')),
           *each('onward-referral-sent', 'service', ('housing', 'mental-health'))]

HARMED = {'child-seriously-harmed': 'yes', 'abuse-or-neglect-known-or-suspected': 'yes', 'in-area': 'yes'}
NOTIFIED = ['authority-aware', ('facts', HARMED), 'notification-sent']
HOLDS = each('put-on-hold', 'waiting-for', ('inquest', 'criminal-proceedings'))
SISTER = 'Her sister said that her uncle touched her.'
ACTIONS = [('action-agreed', {'action': name, 'what': f'Update guide {name}', 'owner': 'police', 'due': '2026-12-18'})
           for name in ('A1', 'A2')]
DONE = each('action-completed', 'action', ('A1', 'A2'))
ADVICE = [('recommendation-received', {'recommendation': name, 'what': f'Update guide {name}'})
          for name in ('R1', 'R2')]
SCHOOLS = ['Oak School', 'Elm School']
ASKED = [('opened', {'under': 'section-175'}), ('return-requested', {'agencies': SCHOOLS, 'due': '2026-10-20'})]
REPLIED = [*ASKED, *each('return-received', 'by', SCHOOLS)]
MET = [('opened', {'body': 'executive'}),
       *(('attended', {'person': f'P{n}', 'agency': agency}) for n, agency in enumerate(PARTNERS))]
RAISED = ('raised', {'kind': 'between-practitioners', 'by': 'school', 'parties': ['school', 'police', 'health']})
RISK = ('raised', {'what': 'Too few social workers', 'likelihood': 4, 'impact': 4})
PAID = ('received', {'from': 'police', 'pence': 200_000})
GRANTS = each('received', 'purpose', ('Website', 'Leaflets'), heading='other-income', pence=800_000)

PAIRS = {
    'incident': [
        [*NOTIFIED, ('information-requested', {'agencies': [*SCHOOLS, 'police']})],
        [*NOTIFIED, *each('immediate-action-determined', 'action', ('Visit the home', 'Check the cousins'))],
        [*NOTIFIED, *HOLDS],
        [*NOTIFIED, 'rapid-review-convened', 'local-review-decided', 'rapid-review-sent', *HOLDS],
        [*NOTIFIED, *each('council-involved', 'council', ('york', 'devon'))],
        [*NOTIFIED, *each('note', 'text', ('Her brother has a burn on his hand.', SISTER))],
        ['authority-aware', *each('note', 'text', ('The baby has died.', SISTER))],
        ['authority-aware', *each('facts', 'child', 'AB', **HARMED, **{'immediate-danger': 'yes'})],
        ['authority-aware', *each('facts', 'child', 'AB', **HARMED, **{'child-died': 'yes', 'looked-after': 'yes'})],
        [*NOTIFIED, 'rapid-review-convened', ('recommendation-made', {'recommendation': 'no-review'})],
        [*NOTIFIED, *ACTIONS], [*NOTIFIED, *ACTIONS, *DONE], [*NOTIFIED, *ADVICE]],
    'dispute': [[RAISED], [RAISED, 'escalated'], [RAISED, *ACTIONS]],
    'meeting': [
        [*MET, *ACTIONS], [*MET, *ACTIONS, *DONE],
        [*MET, *each('vote', 'item', ('Website', 'Training'), decision='decision',
                     **dict(zip(PARTNERS, ('yes', 'no', 'no'))))],
        [*MET, *each('vote', 'item', ('Child A', 'Child B'), decision='commission-local-review',
                     **dict.fromkeys(PARTNERS, 'yes'))],
        [*MET[:3], *(('decision', {'what': f'Buy the {item}', 'item': item}) for item in ('website', 'leaflets'))]],
    'fund': [
        [('pledged', {'from': payer, 'pence': 500_000, 'year': year})
         for payer in ('police', 'health') for year in ('2025-26', '2026-27')],
        [PAID, *GRANTS],
        [PAID, GRANTS[0], ('spent', {'heading': 'training', 'pence': 800_000})],
        [('received', {'from': 'police', 'pence': 9_000_000}),
         *each('case-submitted', 'pence', (600_000, 90_000), heading='training')]],
    'audit': [
        ASKED, REPLIED, [*ASKED, *ADVICE], [*REPLIED, *each('evidence-requested', 'agency', SCHOOLS)],
        [*REPLIED, *each('evidence-requested', 'standard', ('s175-lead', 's175-online'), agency=SCHOOLS[0])],
        [*REPLIED, *each('evidence-requested', 'standard', (None, 's175-lead'), agency=SCHOOLS[0])]],
    'partnership': [
        ['opened', *ADVICE], ['opened', *ACTIONS],
        ['opened', *(('appointed', {'post': post, 'person': f'P{n}', 'until': '2026-10-30'})
                     for n, post in enumerate(('health-lead', 'police-lead')))]],
    'risk': [[RISK, *ACTIONS], [RISK, *ACTIONS, *DONE]],
    'process': [
        [('opened', {'process': 'board-agreement'}), 'agreement-proposed',
         ('agreement-drafted', {'boards': 'Adults Board; Youth Board'})],
        [('opened', {'process': 'scrutiny'}), 'scrutiny-commissioned', 'scrutiny-reported', *ADVICE]]}


def build(council, kind, entries, gap=0):
    """An entry that the area does not have is left out."""
    history = History(Setting(council), kind, date(2026, 10, 5))
    for entry in entries:
        act, fields = (entry, {}) if isinstance(entry, str) else entry
        history = history.later(gap).try_add(act, fields) or history
    return history


def list_pairs():
    for kind, histories in PAIRS.items():
        for entries in histories:
            for council in 'rutland', 'stockport':
                yield build(council, kind, entries).later(21)
    rng = random.Random('two reports')
    for n in range(130):
        referred = [REPORTS[0], 'referral-sent']
        start = [*SOCIAL_CARE, *STAGES[n % 5]] if n % 13 < 10 else [*SCHOOL, *rng.choice(([], referred))]
        yield build(('rutland', 'kent', 'leeds')[n % 3], 'concern', [*start, *rng.choices(REPORTS, k=2)], gap=1)


def list_walks():
    settings = [setting for setting in SETTINGS if not setting.overlay]
    for kind in KINDS:
        for n in range(WALKS.get(kind, 8)):
            rng = random.Random(f'buttons {kind} {n}')
            seen = [history for history in walk(settings[n % len(settings)], kind, rng) if history.entries]
            for history in rng.sample(seen[:-1], min(2, len(seen[:-1]))) + seen[-1:]:
                yield history.later(rng.choice((0, 0, 1, 8)))


def list_routes():
    """A new step must be on one of the routes for the table of endings, so it is reached here too."""
    for kind, (area, day), all_routes in (
            ('concern', routes.TODAY, routes.CONCERNS), ('concern', routes.AUTUMN, routes.AUTUMN_CONCERNS),
            ('incident', routes.TODAY, routes.INCIDENTS), ('dispute', routes.TODAY, routes.DISPUTES)):
        for entries, instead in all_routes:
            history = History(Setting(area), kind, date.fromisoformat(day))
            for events in endings.Setting(kind, area, day).follow(entries, instead):
                for event, fields in events[len(history.entries):]:
                    history = history.add(event, fields)
                yield history.later(1)


def list_states():
    yield from list_pairs()
    yield from list_walks()
    yield from list_routes()
