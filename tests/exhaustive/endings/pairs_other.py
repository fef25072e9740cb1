# SPDX-License-Identifier: LGPL-2.1-or-later
"""The pairs in the other kinds of record, and those that several kinds share. The judgements are model-labelled."""
from pair import (BASE, END, FOR_FIRST, FOR_SECOND, IN_TURN, NOT_LATE, NOT_SECOND, ONE_AFTER_ANOTHER, START, Answer,
                  Entry, History, Pair, Step, entry)
from pairs_concern import IN_NEED
from pairs_incident import ACTION, COMPLETED, NO_DANGER, NOTIFIED, SIGNED_OFF

PARTNERS = 'local-authority', 'health', 'police'
STARTS = {
    'concern': IN_NEED,
    'incident': NOTIFIED,
    'dispute': [entry('raised', kind='between-practitioners', by='school', parties=['school', 'police', 'health'])],
    'meeting': [entry('opened', body='executive'),
                *(entry('attended', person=f'P{place}', agency=agency) for place, agency in enumerate(PARTNERS))],
    'fund': [entry('received', from_='police', pence=9_000_000)],
    'audit': [entry('opened', under='section-175')],
    'risk': [entry('raised', what='Too few social workers', likelihood=4, impact=4)],
    'partnership': ['opened'],
    'process': [entry('opened', process='scrutiny'), 'scrutiny-commissioned']}


def list_shared():
    for kind, base in STARTS.items():
        yield Pair(kind, 'agreed actions', base, [ACTION], [
            Answer('completion', COMPLETED),
            Answer('sign-off', *SIGNED_OFF),
            Answer('dropping it', entry('action-dropped', action='$1', reason='Not needed')),
            Answer('a new date', entry('action-changed', action='$1', due='2027-03-01'))],
            (['A1'], ['A10']), orders=NOT_LATE)
    for kind in 'incident', 'audit', 'partnership', 'process':
        yield Pair(kind, 'recommendations', STARTS[kind],
                   [entry('recommendation-received', recommendation='$1', what='Update the guide')],
                   [Answer('a response', entry('recommendation-answered', recommendation='$1', response='Accepted')),
                    Answer('an action for it', entry('action-agreed', action='A1', what='Do it', owner='police',
                                                     due='2026-12-18', for_recommendation='$1'))],
                   (['R1'], ['R10']), orders=NOT_LATE)
    for kind in 'dispute', 'risk', 'process':
        yield Pair(kind, 'dangers', STARTS[kind], [entry('note', text='$1')], [NO_DANGER],
                   (['A child is being attacked right now.'], ['Another child is unconscious and not breathing.']))
    yield Pair('risk', 'treatments', STARTS['risk'], [ACTION],
               [Answer('closing the risk', COMPLETED, 'closed'), Answer('a review', 'reviewed')], (['A1'], ['A2']))


def list_typed_names():
    for first, rest in (('Oak School', ', Elm School'), ('Oak School', '; Elm School'),
                        ('Oak School', ' and Elm School'), ('Oak School', ' / Elm Academy'),
                        ('Oak School', '\nElm School'), ('Oak Surgery', '; Elm Surgery'),
                        ('Oak Nursery', '; Elm College'), ('Oak School', '; police'), ('Oak School', '; Elm House'),
                        ('Oak Primary', '; Elm Primary'), ('Leicestershire Police', '; Kent Police')):
        for kind, request, reply in (('incident', 'information-requested', 'information-received'),
                                     ('audit', 'return-requested', 'return-received')):
            yield History(kind, f'two names typed as one: {first + rest!r}', [
                Step(BASE, 'z', [*STARTS[kind], entry(request, agencies=[first + rest], due='2026-10-16')]),
                Step(END, 'a', [entry(reply, by=first)])], reply)


def list_disputes():
    raised = STARTS['dispute']
    yield Pair('dispute', 'stages', raised, ['escalated'],
               [Answer('the responses', entry('responded', by='police'), entry('responded', by='health'))],
               orders=ONE_AFTER_ANOTHER, tasks='response')
    yield Pair('dispute', 'rounds', [*raised, 'resolved'], ['reopened'], [Answer('it is resolved', 'resolved')],
               orders=ONE_AFTER_ANOTHER)
    yield Pair('dispute', 'a risk and an immediate risk', raised, ['at-risk'],
               [Answer('the risk ends', 'at-risk-ended', both='a child who is not at risk is not at immediate risk')],
               second=['immediate-risk'], orders=NOT_SECOND)
    yield Pair('dispute', 'an immediate risk and a risk', raised, ['immediate-risk'],
               [Answer('it ends', 'immediate-risk-ended')], second=['at-risk'], orders=NOT_SECOND)
    for parties in ('police', 'health'), ('Oak School', 'Elm School'), ('GP', 'health visitor'):
        start = entry('raised', kind='between-practitioners', by='local-authority',
                      parties=['local-authority', *parties])
        for party in parties:
            yield History('dispute', f'{" and ".join(parties)} as parties: {party} responds',
                          [Step(BASE, 'z', [start]), Step(END, 'a', [entry('responded', by=party)])], 'responded')


def list_meetings():
    met, day = STARTS['meeting'], str(START)
    split, carried = dict(zip(PARTNERS, ('yes', 'no', 'abstain'))), dict.fromkeys(PARTNERS, 'yes')
    for decision, first, second in (('decision', 'Website', 'Training'),
                                    ('commission-local-review', 'Child A', 'Child B'),
                                    ('notify-serious-incident', 'Child A', 'Child B'),
                                    ('approve-budget', 'Training budget', 'Review budget')):
        yield Pair('meeting', f'split motions ({decision})', met,
                   [entry('vote', decision=decision, item='$1', at=day, **split)],
                   [Answer('a new vote', entry('vote', decision=decision, item='$1', at=day, **carried)),
                    Answer('a new vote with no item', entry('vote', decision=decision, at=day, **carried))],
                   ([first], [second]), orders=NOT_LATE)
    yield Pair('meeting', 'carried motions', met,
               [entry('vote', decision='approve-budget', item='$1', at=day, **carried)],
               [Answer('a sign-off that names it', entry('signed-off', by='lead-safeguarding-partners', vote='$ID')),
                Answer('a sign-off that names nothing', entry('signed-off', by='lead-safeguarding-partners'),
                       both='it ends only the oldest')],
               (['Training budget'], ['Review budget']), area='stockport', orders=NOT_LATE)
    yield Pair('meeting', 'decisions with no quorum', met[:-1],
               [entry('decision', what='Buy the $1', item='$1', at=day)],
               [Answer('the absent partner agrees', entry('vote', decision='Buy the $1', item='$1', police='yes'))],
               (['website'], ['leaflets']), orders=[FOR_FIRST, FOR_SECOND], tasks='quorum')


def list_funds():
    fund, whose = STARTS['fund'], {'from_': '$1', 'year': '$2'}
    payments = [Answer('a payment for its year', entry('received', **whose, pence=500_000)),
                Answer('a waiver', entry('waived', **whose)),
                Answer('it lapses', entry('lapsed', **whose)),
                Answer('a payment with no year', entry('received', from_='$1', pence=500_000)),
                Answer('an invoice', entry('contribution-requested', **whose))]
    third_board = entry('pledged', from_='NHS Derbyshire ICB', pence=1, year='2027-28')
    for name, base, *words in (
            ('two partners', fund, ['health', '2026-27'], ['local-authority', '2026-27']),
            ('two years', fund, ['health', '2025-26'], ['health', '2026-27']),
            ('two schools', fund, ['Oak School', '2026-27'], ['Elm School', '2026-27']),
            ('two boards', [*fund, third_board], ['NHS Lincolnshire ICB', '2026-27'],
             ['NHS Leicester ICB', '2026-27'])):
        yield Pair('fund', f'pledges of {name}', base,
                   [entry('pledged', **whose, pence=500_000), entry('due', **whose)],
                   payments, words, orders=NOT_LATE, tasks='received')
    yield Pair('fund', 'instalments', [*fund, entry('pledged', from_='health', pence=1_000_000)],
               [entry('due', from_='health', pence=500_000)],
               [Answer('a payment', entry('received', from_='health', pence=500_000))],
               orders=[FOR_FIRST, IN_TURN], tasks='received')
    yield Pair('fund', 'grants', fund,
               [entry('received', heading='other-income', pence=800_000, purpose='$1', spend_by='2027-01-31')],
               [Answer('spending that names it', entry('spent', heading='training', pence=800_000, grant='$ID')),
                Answer('overspending it', entry('spent', heading='training', pence=1_600_000, grant='$ID')),
                Answer('spending that names nothing', entry('spent', heading='training', pence=800_000))],
               (['Website'], ['Leaflets']))
    yield Pair('fund', 'commitments', fund,
               [entry('committed', heading='training', pence='$1'), entry('spent', heading='training', pence=1_000)],
               [Answer('its invoice is paid', entry('paid', commitment='$ID', pence='$1')),
                Answer('a release', entry('released', commitment='$ID')),
                Answer('no payment was for it', entry('released', commitment='$ID', none_paid=True))],
               ([300_000], [400_000]))
    yield Pair('fund', 'business cases', fund, [entry('case-submitted', heading='training', pence=600_000)],
               [Answer('a refusal', entry('case-refused', case='$ID', reason='Too dear')),
                Answer('a decision', entry('decided', case='$ID', by='safeguarding-partners'))], area='stockport')


def list_audits():
    def ask(school):
        return entry('return-requested', agencies=[school], due='2026-10-16')

    def reply(school):
        return entry('return-received', by=school, s175_lead='met', s175_online='met')

    audit, schools = STARTS['audit'], (['Oak School'], ['Elm School'])
    moderation = Answer('moderation', entry('moderated', agency='$1', agree_rest=True))
    for first, second in ('Oak School', 'Elm School'), ('Oak School', 'Oak School Nursery'), ('school', 'Elm Academy'):
        yield Pair('audit', f'requests to {first} and {second}', audit, [ask('$1')], [
            Answer('its return', reply('$1')),
            Answer('it is excused', entry('excused', agencies=['$1'], reason='Closed')),
            Answer('a reminder', entry('reminder-sent', agencies=['$1']))],
            ([first], [second]), tasks='return-received')
    yield Pair('audit', 'returns', audit, [ask('$1'), reply('$1')], [moderation], schools, tasks='moderated')
    yield Pair('audit', "two schools' evidence", audit,
               [ask('$1'), reply('$1'), entry('evidence-requested', agency='$1', due='2026-10-16')],
               [Answer('it arrives', entry('evidence-received', by='$1')), moderation], schools, tasks='evidence')
    yield Pair('audit', 'evidence for two standards', [*audit, ask('Oak School'), reply('Oak School')],
               [entry('evidence-requested', agency='Oak School', standard='$1', due='2026-10-16')],
               [Answer('evidence that names it', entry('evidence-received', by='Oak School', standard='$1')),
                Answer('evidence that names nothing', entry('evidence-received', by='Oak School'),
                       both='the form says so'),
                Answer('its grade is moderated', Entry('moderated', {'agency': 'Oak School', '$1': 'met'}))],
               (['s175-lead'], ['s175-online']), tasks='evidence')


def list_partnerships():
    yield Pair('partnership', 'posts', ['opened'], [entry('appointed', post='$1', person='$2', until='2026-10-30')],
               [Answer('a new term', entry('appointed', post='$1', person='$2', until='2029-10-30')),
                Answer('the holder leaves', entry('stood-down', post='$1', person='$2'))],
               (['health-lead', 'P1'], ['police-lead', 'P2']), day=30, tasks='.*(police|health)-lead')
    for duty in 'executive-meeting', 'yearly-report':
        yield Pair('partnership', 'duties', ['opened'], [], [Answer(f'{duty} is done', entry('duty-done', duty=duty))],
                   orders=[FOR_FIRST], tasks=f'(?!.*{duty})')


def list_processes():
    for process, start, finish in (
            ('allegation', ['allegation-known'], ['senior-manager-informed', 'designated-officer-informed']),
            ('information-request', ['information-needed', 'request-sent'], ['information-provided']),
            ('freedom-of-information', ['request-received'], [entry('request-answered', outcome='provided')]),
            ('encompass', ['incident-attended'], ['school-notified']),
            ('marac', ['high-risk-identified'], ['marac-referral-made']),
            ('channel', ['radicalisation-suspected'], ['prevent-referral-made']),
            ('complex-safeguarding', ['exploitation-suspected'], ['social-care-informed']),
            ('child-death-review', ['child-death-known'], ['child-death-form-sent']),
            ('remedies', ['failing-found'], ['action-plan-required']),
            ('missing-education', ['child-not-located'], ['safety-considered']),
            ('training', ['training-planned', 'training-held'], ['training-evaluated']),
            ('feedback', ['views-sought', entry('views-heard', said='Listen more')], ['views-acted-on'])):
        yield Pair('process', f'two starts in one record of {process}', [entry('opened', process=process)], start,
                   [Answer('the next step', *finish)], orders=[IN_TURN], tasks='.')
    yield Pair('process', 'boards', [entry('opened', process='board-agreement'), 'agreement-proposed',
                                     entry('agreement-drafted', boards='Adults Board; Adults Board of Leeds')],
               [], [Answer('its approval', entry('board-agreed', board='$1'))],
               (['Adults Board'], ['Adults Board of Leeds']), orders=[FOR_FIRST], tasks='.*Leeds')


PAIRS = [*list_shared(), *list_typed_names(), *list_disputes(), *list_meetings(), *list_funds(), *list_audits(),
         *list_partnerships(), *list_processes()]
