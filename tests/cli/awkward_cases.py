# SPDX-License-Identifier: LGPL-2.1-or-later
"""Cases on which a simple file and a stored record are likely to disagree.

Each function yields pairs: a simple file, and the events that a program would store for the same case."""
START = '2026-11-02'
NOW = '2026-11-20T10:00'
KNIFE = 'Dad is threatening the child with a knife right now'
HIT = 'dad hits him'


def history(text):
    """Reads 'type day, type dayThh:mm'. Days are in November 2026. An event with '!' describes danger."""
    return [{'type': name.rstrip('!'), 'at': '2026-11-' + day, **({'reason': KNIFE} if '!' in name else {})}
            for name, day in (part.rsplit(' ', 1) for part in text.split(', ') if part)]


def case(yes='', no='', events='', notes=(), date=START):
    events = history(events)
    facts = {**dict.fromkeys(yes.split(), 'yes'), **dict.fromkeys(no.split(), 'no')}
    return ({'date': date, 'present': [*yes.split(), *notes], 'absent': no.split(),
             'events': {event['type']: event['at'] for event in events}},
            [*[{'type': 'facts', 'at': date, **facts}] * bool(facts),
             *({'type': 'note', 'at': date, 'text': text} for text in dict.fromkeys(notes)), *events])


def concerns():
    yield case()
    for events in ('', 'immediate-danger-ended 02', 'immediate-danger-ended 03', 'case-closed 05'):
        yield case('immediate-danger', events=events)
        yield case(notes=[KNIFE], events=events)
    for events in ('immediate-danger 20', 'immediate-danger 02', 'overdose 20T23:00', 'overdose 25',
                   'overdose 10, seen-at-hospital 10', 'referral-received 02, case-closed 05, sexual-abuse 05',
                   'referral-received 02T00:00', 'no-further-action 03, referral-received 10',
                   'taken-into-police-protection 18', 'went-missing 10, child-found-or-returned 12',
                   'referral-received 03, strategy-discussion 03, case-closed 04', 'fgm-found 03, case-closed 04'):
        yield case('neglect', 'immediate-danger', events)
    for notes in ([KNIFE], [HIT, HIT], ['call 999 now'], ['we called 999'], ['bruises'], ['seems fine really'],
                  ['self-harming'], ['not in danger now', KNIFE], ['baby not breathing']):
        yield case(no='immediate-danger', notes=notes)
    yield case('allegation-against-staff', date='2026-11-20')
    yield case('fgm-found', events='fgm-reported 02')
    yield case(events='became-looked-after 03')
    yield case(events='referral-received 02, no-further-action 02')
    for facts in ({'age': 0, 'unexplained-injury': 'yes'}, {'neglect': 'yes', 'reporter': 'teacher'},
                  {'overdose': 'unknown', 'neglect': 'no'}):
        yield {'date': START, 'facts': facts}, [{'type': 'facts', 'at': START, **facts}]
    for reason, day in ((KNIFE, '2026-11-20'), ('Assessed', START), ('Assessed', '2026-11-25')):
        file, events = case('neglect')
        decision = {'duty': 'early-help', 'signs': ['neglect'], 'by': 'social worker', 'reason': reason}
        yield ({**file, 'judgements': [{**decision, 'when': day}]},
               [*events, {**decision, 'type': 'judgement', 'at': day}])


def incidents():
    died = 'child-died abuse-or-neglect-known-or-suspected in-area'
    for events in ('', 'authority-aware 02T00:00', 'authority-aware 19T23:30', 'partners-aware 03',
                   'authority-aware 02, notification-sent 25', 'notification-sent 02, authority-aware 05',
                   'authority-aware 02, notification-sent 03, rapid-review-sent 10',
                   'authority-aware 02, immediate-risk 20'):
        yield case(died, events=events)
        # A simple file gives the latest position, so its danger is entered last.
        file, (danger, *rest) = case('immediate-danger', events=events)
        yield file, [*rest, danger]
        yield case(died, 'immediate-danger', events, [KNIFE])
        yield case(notes=['baby died, shaken by father'], events=events)
        yield case(no='child-died child-seriously-harmed', events=events)


def with_endings(beginnings, endings):
    return (history(f'{beginning}, {ending}') for beginning in beginnings for ending in endings)


RISKS = ('', 'immediate-risk 20', 'immediate-risk 25', 'immediate-risk 10T15:00, immediate-risk-ended 10',
         'immediate-risk 10, immediate-risk-ended 11, immediate-risk 11')


def reviews():
    for events in with_endings((
            '', 'authority-aware! 02', 'authority-aware 02T00:00, authority-aware 05', 'notification-sent 03',
            'authority-aware 02, notification-sent 03, rapid-review-sent! 09', 'Authority aware 02, notified 03',
            'rapid-review-sent 09, authority-aware 02', 'authority-aware 25'), RISKS):
        yield {'events': events}, events


def disputes():
    head = {'kind': 'between-practitioners', 'parties': ['school', 'local-authority']}
    for events in with_endings((
            'raised! 02', 'raised 02T00:00, raised 05', 'raised 02, resolved 03', 'raised 02, resolved! 03',
            'Raised 02, escalated 03, escalated 03', 'raised 05, escalated 03', 'raised 25',
            'raised 02, at-risk 03, resolved 04, escalated 05'), RISKS):
        yield {**head, 'events': events}, [{**events[0], **head}, *events[1:]]


def journeys():
    """Only a stored record asks whether the child was seen before an ending, so these say that it was."""
    for events in with_endings(
            ('', 'referral-received 02', 'referral-received 02, no-further-action 03',
             'strategy-discussion 02, initial-conference-held 09'),
            ('', 'immediate-danger 20', 'overdose 10, seen-at-hospital 10', 'neglect 10, neglect 12',
             'case-closed 09, fgm-found 10', 'contact-received! 20', f'{HIT} 19', 'neglect! 10',
             'sexual-abuse 10, strategy-discussion 11', 'significant-harm-suspected 19T23:00',
             'neglect 10, signs-of-harm-decided 11', 'neglect 01, child-seen 05, assessment-completed 12',
             'abuse 10, case-closed 11', 'neglect 10, no-further-action 11', f'{HIT} 10, case-closed 11',
             'abuse 10, child-seen 10, initial-conference-held 11',
             'immediate-danger 10, immediate-danger-ended 11',
             'overdose 10, immediate-danger-ended 11', f'{KNIFE} 10, immediate-danger-ended 11',
             'immediate-danger 10, immediate-danger-ended 10', f'{KNIFE} 10, immediate-danger-ended 10')):
        yield {'events': events}, [{**event, 'type': 'note', 'text': event['type']} if ' ' in event['type'] else event
                                   for event in events]


PARTNERS = ('local-authority', 'health', 'police')


def meetings():
    for at in (START, START + 'T10:00', '2026-11-19', '2026-11-19T09:00'):
        left = {'type': 'left', 'at': at[:10] + 'T11:00', 'by': 'p2'}
        for agencies, events in ((PARTNERS[:1], []), (PARTNERS, []), (PARTNERS[:2], []), (('police',) * 3, []),
                                 (PARTNERS, [left]), (PARTNERS, [left, left]), (PARTNERS, [{**left, 'reason': KNIFE}]),
                                 (PARTNERS, [left, {**left, 'type': 'arrived'}]), (('LA', 'ICB', 'Police'), []),
                                 (PARTNERS, [{**left, 'by': 'P2 '}])):
            present = [{'person': f'p{number}', 'agency': agency} for number, agency in enumerate(agencies)]
            yield ({'body': 'executive', 'at': at, 'present': present, 'events': events},
                   [{'type': 'opened', 'at': at, 'body': 'executive'},
                    *({'type': 'attended', 'at': at, **one} for one in present), *events])


def votes():
    for at in (START, START + 'T00:00', NOW[:10], NOW[:10] + 'T09:00'):
        for decision in ('budget', 'notify-serious-incident'):
            for ballots, more in (('yes yes yes', {}), ('no yes yes', {}), ('yes no abstain', {}), ('yes', {}),
                                  ('no no yes', {'conflicts': ['police']})):
                cast, head = dict(zip(PARTNERS, ballots.split())), {'decision': decision, 'at': at, **more}
                yield {**head, 'votes': cast}, [{'type': 'vote', **head, **cast}]
