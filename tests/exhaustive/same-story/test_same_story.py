# SPDX-License-Identifier: LGPL-2.1-or-later
"""The same story, entered another way, must not lose work, unless differences.tsv says why. The ways are:

    again   the story follows an episode that closed over a year before, or follows early help
    order   two entries of one day are made in the other order
    status  a status is given as a fact, or by its events
    import  the case is imported at its stage, or is transferred from another area

Both records are read on the last day, and several times later.
"""
import functools
import unittest
from pathlib import Path

import routes
from case import START
from stories import APPROVED, COUNCIL, FACTS, SCHOOL, close, get_rule, list_stories, parse, play, presses
from verdicts import list_problems

WAITS = (0, 18, 45, 100, 200)
LATER, DELAY = 'wait 420', 'manager-review/delay'
TELLING = ('refer', 'weigh-harm', 'update-social-worker', 'call-social-care', 'tell-of-absence')
HELP = 'facts additional-need; early-help-began'
ACCEPTED = 'referral-received; referral-decided'
# The entries that reach each stage that can be imported.
STAGES = {
    COUNCIL: {'early-help': HELP, 'assessment': f'facts significant-welfare-concern; {ACCEPTED}',
              'child-in-need-plan': f'{routes.NEED}; assessment-completed; child-in-need-plan-began',
              'section-47-enquiry': f'facts abuse; {ACCEPTED}; strategy-discussion',
              'child-protection-plan': routes.PLAN, 'looked-after': 'became-looked-after'},
    SCHOOL: {'early-help': HELP, 'child-in-need-plan': routes.SCHOOL_NEED, 'child-protection-plan': routes.SCHOOL_PLAN,
             'looked-after': 'became-looked-after'}}
EVENTS_AND_FACTS = {
    'private-fostering-notified': 'privately-fostered', 'went-missing': 'goes-missing child-back=no',
    'taken-into-police-protection': 'in-police-protection', 'child-death-known': 'child-died',
    'emergency-protection-order-made': 'emergency-protection-order', 'allegation-known': 'allegation-against-staff',
    'immediate-danger': 'immediate-danger', 'young-carer-known': 'young-carer',
    'first-day-absent': 'missing-from-education'}
NEWS = ('went-missing', 'first-day-absent', 'child-death-known', 'home-changed lives=abroad',
        'note text=He_has_a_bruise_on_his_neck new-concern')
WORK = ('child-seen alone', 'visit-attempted', 'strategy-discussion', 'referral-received', 'case-closed',
        'transferred-out', 'core-group-held', 'review-conference-held', 'child-in-need-review-held',
        'looked-after-review-held', 'looked-after-child-visited', 'placement-made', 'section-47-enquiry-completed',
        'assessment-completed', 'child-protection-plan-ended', 'ceased-to-be-looked-after')
SIGNS = tuple(f'facts {fact}' for fact in FACTS)


@functools.lru_cache(2000)
def read(keeper, story):
    """For each wait, each open task's earliest date and whether it presses."""
    case, readings = play(keeper, story), []
    for wait in WAITS if case else ():
        view = case.then(f'wait {wait}').view if wait else case.view
        tasks = {'(warning)': ('never', False)} if view.family == 'not-first' else {}
        for task in view.tasks:
            due, pressing = tasks.get(get_rule(task), ('never', False))
            tasks[get_rule(task)] = min(due, task.due[:10] or 'never'), pressing or presses(task)
        readings.append(tasks)
    return readings


def find_losses(keeper, first, second, ignored=()):
    """How the second story first weakens each of the first one's tasks."""
    losses = {}
    for ours, theirs in zip(read(keeper, first), read(keeper, second), strict=False):
        for rule in sorted(ours.keys() - ignored, key=lambda rule: rule == DELAY):
            due, pressing = ours[rule]
            loss = ('lost' if rule not in theirs else 'calmer' if pressing > theirs[rule][1]
                    else 'later' if due < theirs[rule][0] else None)
            # A review of a delay adds nothing if the work that it is about has its own row.
            if loss and not (rule == DELAY and losses):
                losses.setdefault(rule, loss)
    return losses


def must_tell(keeper, story):
    return any(tasks[rule][1] for tasks in read(keeper, story)[:1] for rule in TELLING if rule in tasks)


def is_closed(keeper, story):
    case = play(keeper, story)
    return case is not None and case.view.status == 'closed'


def finish(keeper, story):
    return (*close(keeper, (*story, 'child-seen', 'tick', 'assessment-completed')), 'tick', LATER)


def pair_again(keeper):
    episodes = {name: finish(keeper, parse(text)) for name, text in STAGES[keeper].items()}
    assert all(is_closed(keeper, episode) for episode in episodes.values())
    episodes['open-early-help'] = ('wait 385', *parse(HELP), 'tick', 'child-seen', 'wait 35', 'early-help-reviewed')
    stories = [*list_stories(keeper), ('facts significant-welfare-concern',), ('facts disabled',)]
    for name, episode in episodes.items():
        for story in stories:
            if not (name == 'open-early-help' and 'early-help-began' in story):
                yield name, (LATER, *story), episode + story, ()
    answer = f'strategy-discussion enquiry=no {APPROVED}' if keeper == COUNCIL else 'referral-sent; referral-decided'
    for sign in SIGNS:
        story = parse(f'{sign}; {ACCEPTED}') if keeper == COUNCIL else (sign,)
        if sign != 'facts child-died' and play(keeper, story):
            episode = finish(keeper, story + parse(answer))
            if is_closed(keeper, episode):
                yield 'same-sign', (LATER, *story), episode + story, ()


def pair_order(keeper):
    for story in list_stories(keeper):
        for place in range(len(story) - 1):
            one, other = story[place:place + 2]
            swapped, names = (*story[:place], other, one, *story[place + 2:]), [one.split()[0], other.split()[0]]
            if names[0] != names[1]:
                yield ','.join(names[::-1]), story, swapped, ()
                yield ','.join(names), swapped, story, ()


def pair_status(keeper):
    for name, fact in ('plan', 'child-protection-plan'), ('care', 'looked-after'):
        both = [(*parse(text), 'tick', 'wait 7') for text in (STAGES[keeper][fact], f'facts {fact}')]
        for how, (one, other) in (f'{name}-as-fact', both), (f'{name}-as-events', both[::-1]):
            usual = {rule for tasks in read(keeper, one) for rule in tasks} | {DELAY}
            for news in NEWS + SIGNS:
                yield how, (*one, news), (*other, news), usual
    for start in (), *((*parse(text), 'tick', 'wait 7') for text in STAGES[keeper].values()):
        for event, fact in EVENTS_AND_FACTS.items():
            yield f'{event}-as-fact', (*start, event), (*start, f'facts {fact}'), ()
            yield f'{event}-as-events', (*start, f'facts {fact}'), (*start, event), ()


def pair_import(keeper):
    for stage, text in STAGES[keeper].items():
        whole, imported = (*parse(text), 'tick'), f'imported stage={stage} at={START.date()}'
        # The reports before the stage are not imported, so nor are their tasks.
        earlier = {get_rule(task) for task in play(keeper, whole).view.tasks if task.started_by == 'e1'} | {'(warning)'}
        for move in 'tick', *NEWS, *WORK, *SIGNS[::8]:
            yield stage, (*whole, 'wait 7', move), (imported, 'wait 7', move), earlier
    for story in list_stories(keeper) if keeper == COUNCIL else ():
        if not any(move.startswith('transferred') for move in story):
            yield 'transfer', (*story, 'wait 1', 'facts in-area'), (*story, 'wait 1', 'move durham'), ()


def compare(way, keeper, first, second, ignored):
    losses = find_losses(keeper, first, second, ignored)
    # Any of these tasks gets the news to social care.
    if way == 'status' and keeper == SCHOOL:
        losses = {rule: loss for rule, loss in losses.items() if rule not in TELLING}
        if must_tell(keeper, first) and not must_tell(keeper, second):
            losses['(tell-social-care)'] = 'lost'
    return losses


class SameStory(unittest.TestCase):
    def test_each_difference_is_judged(self):
        found, n_pairs = {}, 0
        for way, list_pairs in {'again': pair_again, 'order': pair_order, 'status': pair_status,
                                'import': pair_import}.items():
            for keeper in COUNCIL, SCHOOL:
                for how, first, second, ignored in list_pairs(keeper):
                    n_pairs += bool(read(keeper, first) and read(keeper, second))
                    example = f'{"; ".join(first)}\n    {"; ".join(second)}'
                    for rule, loss in compare(way, keeper, first, second, ignored).items():
                        key = way, how, keeper, rule, loss
                        found[key] = min(found.get(key, example), example, key=len)
        self.assertGreater(n_pairs, 2000)
        problems = list_problems(found, Path(__file__).with_name('differences.tsv'))
        self.assertEqual(len(problems), 0, '\n' + '\n'.join(problems))


if __name__ == '__main__':
    unittest.main()
