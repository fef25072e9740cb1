# SPDX-License-Identifier: LGPL-2.1-or-later
"""What an incident can have two of. The histories are invented, and the judgements are model-labelled."""
import functools

from pair import (BASE, BETWEEN, END, FIRST, IN_TURN, NOT_SECOND, ONE_AFTER_ANOTHER, SECOND, Answer, Entry, History,
                  Pair, Step, Tick, entry)

pair = functools.partial(Pair, 'incident')

HARMED = {'child_seriously_harmed': True, 'abuse_or_neglect_known_or_suspected': True, 'in_area': True}
AWARE = ['authority-aware']
NOTIFIED = [*AWARE, entry('facts', **HARMED), 'notification-sent']
MET = [*NOTIFIED, 'partners-aware', 'rapid-review-convened']
ACTION = entry('action-agreed', action='$1', what='Update the guide', owner='police', due='2026-12-18')
COMPLETED = entry('action-completed', action='$1')
SIGNED_OFF = [COMPLETED, entry('action-moderated', action='$1', outcome='accepted'),
              entry('action-signed-off', action='$1')]
NO_DANGER = Answer('the risk ends', 'immediate-risk-ended', both='the event says that no child is in danger')


def list_requests():
    request, reply = [entry('information-requested', agencies=['$1'], due='2026-10-16')], 'information-received'
    for first, second in (('Oak School', 'Elm School'), ('Oak School', 'Oak School Nursery'), ('school', 'Elm Academy'),
                          ('GP', 'health visitor'), ('health', 'GP'), ('Leicestershire Police', 'Kent Police'),
                          ("children's social care", 'Leeds City Council')):
        yield pair(f'requests to {first} and {second}', NOTIFIED, request, [
            Answer('its return', entry(reply, by='$1')), Answer('a nil return', entry(reply, by='$1', nil=True))],
            ([first], [second]))
    yield pair('requests', NOTIFIED, request, [
        Answer('a reminder', entry('reminder-sent', agencies=['$1'])),
        Answer('all are in', 'returns-complete', both='the event says so')], (['Oak School'], ['police']))
    yield pair('requests to one agency', NOTIFIED, request,
               [Answer('its return', entry(reply, by='$1'), both='asking again is a reminder')],
               (['police'], ['police']))


def list_children():
    children, about = (['A'], ['B']), functools.partial(entry, 'facts', child='$1')
    yield pair('children in danger', AWARE, [about(**HARMED, immediate_danger=True)], [
        Answer('a "no" that names the child', about(immediate_danger=False)),
        Answer('a "no" that names nobody', entry('facts', immediate_danger=False)),
        NO_DANGER], children, tasks='call-999|warning')
    yield pair("children's overdoses", AWARE, [about(**HARMED, overdose=True)], [
        Answer('a hospital visit that names the child', about(seen_at_hospital=True)),
        Answer('one that names nobody', entry('facts', seen_at_hospital=True)),
        Answer('an agreed action', entry('immediate-action-determined', action='Take child $1 to hospital'),
               both='the summary still says to call 999'),
        Answer('its death', about(child_died=True))], children, tasks='overdose')
    yield pair('children who are harmed', AWARE, [about(**HARMED)], [
        Answer('a "no" to its abuse', about(abuse_or_neglect_known_or_suspected=False)),
        Answer('it was elsewhere', about(in_area=False)),
        Answer('it is an adult', about(age=19)),
        Answer('its discussion', entry('immediate-action-done', action='strategy-discussion'),
               both='one discussion covers a family'),
        Answer('notifying', 'notification-sent', both='one notification covers them all'),
        Answer('the criteria are not met', 'criteria-not-met', both='the decision is about the incident')],
        children, tasks='notif|strategy')
    death = about(child_died=True, in_area=True, abuse_or_neglect_known_or_suspected=True, looked_after=True)
    yield pair('deaths in care', AWARE, [death], [
        Answer('Ofsted is told', 'secretary-of-state-and-ofsted-notified', both='one notice can name both'),
        Answer('it was not in care', about(looked_after=False)),
        Answer('it was expected', about(death_expected=True)),
        Answer('the joint response', entry('immediate-action-done', action='joint-response'),
               both='one response covers a family')], children, tasks='secretary|notify-looked|joint')
    protect = [entry(f'immediate-action-{step}', action='Protect child $1') for step in ('determined', 'done')]
    yield pair('new concerns about two children', NOTIFIED, [Entry('facts', {'child': '$1', '$2': True})],
               [Answer('an action for it', *protect)], (['B', 'sexual-abuse'], ['C', 'non-accidental-injury']))
    yield pair('notes', NOTIFIED, [entry('note', text='$1')], [
        Answer('a review of the note', Entry('note-reviewed', {'note': '$ID', '$2': 'rejected'})),
        Answer('a "no" to danger', entry('facts', immediate_danger=False), both='the question is about every child')],
        (['Her brother has an unexplained bruise.', 'unexplained-injury'],
         ['Her sister said that her uncle touched her.', 'sexual-abuse']))


def list_steps():
    yield pair('actions', NOTIFIED, [ACTION], [
        Answer('completion that names nothing', 'action-completed'),
        Answer('all are completed', 'actions-completed', both='the event says so')], (['A1'], ['A2']))
    yield pair('immediate actions', NOTIFIED, [entry('immediate-action-determined', action='$1', owner='police')],
               [Answer('it is done', entry('immediate-action-done', action='$1'))],
               (['Visit the home'], ['Visit the home of the cousins']))
    yield pair('immediate actions in the same words', NOTIFIED,
               [entry('immediate-action-determined', action='Check your records', owner='$1')],
               [Answer('its owner does it', entry('immediate-action-done', action='Check your records', by='$1'))],
               (['police'], ['health']))
    yield pair('councils', NOTIFIED, [entry('council-involved', council='$1')],
               [Answer('a tick', Tick('involve-council'))], (['york'], ['devon']))
    yield pair('recommendations of the panel', MET, [entry('recommendation-made', recommendation='$1')],
               [Answer('a sign-off', entry('partner-signed-off', by='police'))], (['no-review'], ['local-review']),
               orders=ONE_AFTER_ANOTHER, tasks='partner-signed')
    local = [*MET, 'local-review-decided', 'rapid-review-sent', 'local-review-commissioned']
    yield pair('holds', local, [entry('put-on-hold', waiting_for='$1', review_on='2026-11-16')], [
        Answer('an ending that names it', entry('hold-ended', waiting_for='$1')),
        Answer('an ending that names nothing', 'hold-ended', both='the review then resumes'),
        Answer('a review that names it', entry('hold-reviewed', waiting_for='$1', review_on='2027-02-01'))],
        (['inquest'], ['criminal-proceedings']))
    check = entry('reviewer-checked', involved_in_case=False, works_for_agency=False, conflict_of_interest=False)
    yield pair('reviewers', local, ['reviewer-appointed'], [Answer('a check', check)], orders=ONE_AFTER_ANOTHER,
               tasks='.*reviewer')


def list_reviews():
    reviews = {'a local review': ['local-review-decided', 'local-review-commissioned', 'review-written',
                                  'report-sent-before-publication', 'local-review-published'],
               'a learning review': ['learning-review-decided', 'learning-review-commissioned',
                                     'learning-review-completed']}
    for area in 'rutland', 'salford', 'stockport':
        for review, (decided, begun, *finished) in reviews.items():
            for name, before, after in (('signed off before', SIGNED_OFF, []),
                                        ('signed off afterwards', SIGNED_OFF[:1], SIGNED_OFF[1:]),
                                        ('all completed before', ['action-plan-agreed', 'actions-completed'], [])):
                yield History('incident', f'the rapid review and {review} in {area}: its actions are {name}', [
                    Step(BASE, 'z', [*MET, decided, 'rapid-review-sent', ACTION], ['A1']),
                    Step(FIRST, 'a', before, ['A1']), Step(BETWEEN, 'b', [begun]), Step(SECOND, 'c', finished),
                    Step(END, 'd', after, ['A1'])], area=area)
            yield pair(f'the rapid review and the start of {review} in {area}', MET, [], [
                Answer('the family takes part', 'family-engaged'), Answer('learning is shared', 'learning-shared'),
                Answer('the panel answers', 'panel-answered')], second=[decided, 'rapid-review-sent', begun],
                area=area, orders=[IN_TURN], tasks='(?!panel-answered)')
    yield pair('a learning review and a local review', [*MET, 'no-review-decided', 'rapid-review-sent'],
               reviews['a learning review'][:2],
               [Answer('it is completed', 'learning-review-completed'),
                Answer('it is closed', 'learning-review-completed', 'review-closed')],
               second=reviews['a local review'][:2], orders=NOT_SECOND)


PAIRS = [*list_requests(), *list_children(), *list_steps(), *list_reviews()]
