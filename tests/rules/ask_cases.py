# SPDX-License-Identifier: LGPL-2.1-or-later
"""Questions about each stage, step, notice and offer in a child's case. tests/histories/case.py explains the moves."""
import bisect
import collections
import functools
import itertools
import json
import re
import sys
import textwrap

import safeguard
import yaml
from case_conditions import NOTE, SIGNS, VALUES, Attempt, Planner
from library import HERE, Section, as_list, change, group, item, line, read_pack, words_or_error

sys.path.append(str(HERE.parent / 'histories'))
from case import Case, describe  # noqa: E402

COUNCIL = 'facts record-keeper=social-worker'
SCHOOL = 'facts record-keeper=teacher'
USUAL_TURNS = (('wait 35', 'child-seen'), ('wait 100',), ('strategy-discussion',), ('case-closed',), (SCHOOL,))
DECISIONS = ('referral-sent', 'referral-decided', 'assessment-completed', 'became-looked-after', 'no-further-action',
             'report-decided approved-by=team_manager', 'judgement')
# The moves before and after an attempt at a term that only the library uses.
ABUSE = SIGNS['suspected-harm']
SETTINGS = (((COUNCIL, 'referral-received', ABUSE), ()), ((SCHOOL, ABUSE, 'referral-sent'), (SIGNS['possible-harm'],)),
            ((COUNCIL, ABUSE, 'strategy-discussion', 'wait 35'), ()),
            ((COUNCIL, ABUSE, 'referral-received', 'case-closed covers=e2 approved-by=manager reason=Agreed'), ()))
MAX_LISTED = 2
STARTING = ('starts', 'for', 'unless', 'quiet')
ENDING = ('done-by', 'ended-by', 'replaced-by', 'included', 'first-started-by')
# If an entry names only fields, it is the first of these events that has them, or otherwise any that does.
USUAL_EVENTS = ('report-decided', 'facts', 'imported')
REQUIRED = VALUES | {'text': NOTE.partition('=')[2], 'duty': 'early-help', 'by': 'social_worker', 'note': 'REPORT',
                     'stage': 'child-in-need-plan', 'at': '2025-03-03'}


@functools.cache
def read_histories():
    """Each history in tests/histories/snapshot.txt after each of its moves, with the steps that this move starts."""
    found = {}
    for block in (HERE.parent / 'histories/snapshot.txt').read_text(encoding='utf-8').split('\n\n')[1:]:
        moves, seen = (), set()
        for text in block.splitlines():
            if text[0] not in '# ':
                moves += (text,)
                found[moves] = []
            elif (task := re.match(r' +\+ ([\w/-]+)\S*', text)) and task[0] not in seen:
                seen.add(task[0])
                found[moves].append(task[1])
    return found


@functools.cache
def read_examples(part):
    text = (HERE / 'case-examples.yaml').read_text(encoding='utf-8')
    text = text.replace('COUNCIL', COUNCIL).replace('SCHOOL', SCHOOL)
    return {name: [tuple(history.split('; ')) for history in histories]
            for name, histories in yaml.safe_load(text).get(part, {}).items()}


def list_openings(rules):
    """For each step, its examples, and the shortest histories that start it with two types of event."""
    found = collections.defaultdict(dict)
    for moves, steps in sorted(read_histories().items(), key=lambda pair: (len(pair[0]), len(str(pair[0])))):
        for step in steps:
            found[step].setdefault(moves[-1].split()[0], moves)
    openings = {step: read_examples('steps').get(step, []) + list(found[rule.get('item', step)].values())[:2]
                for step, rule in rules['steps'].items()}
    return {step: histories for step, histories in openings.items() if histories}


@functools.cache
def list_events():
    return [*USUAL_EVENTS, *Case().record.list_event_types()]


@functools.cache
def make_move(text):
    """Makes a valid move from the words of a condition, or returns '' if none is an event or a field."""
    words = text.split()
    if words[0] in ('wait', 'tick', 'reopen', 'correct', 'retract', 'move', 'stored-by-1.15'):
        return text
    if words[0] == 'transferred':
        return 'move leeds'
    fields = {word.partition('=')[0]: word for word in words}
    event = next((word for word in words if word in list_events()), None) \
        or max(list_events(), key=lambda name: len(fields.keys() & describe(name)['properties'].keys()))
    schema = describe(event)
    given = [word for name, word in fields.items() if name in schema['properties'] or name in ('id', 'suggested')]
    if not given and event not in words:
        return ''
    for name in dict.fromkeys(schema['required'] + {'judgement': ['duty'], 'imported': ['at']}.get(event, [])):
        if name not in fields and (name != 'at' or event == 'imported') and name != 'new-concern':
            choices = schema['properties'][name].get('oneOf', [{'enum': ['yes']}])
            given.append(f'{name}={REQUIRED.get(name, choices[0]["enum"][0])}')
    return ' '.join([event, *given])


def make_history(moves):
    """A keeper or an age that is given by itself replaces the earlier one, because a change might be ignored."""
    history = []
    for move in filter(None, map(make_move, moves)):
        if history and (given := re.fullmatch(r'facts (record-keeper|age)=\S+', move)):
            replaced = 'age|date-of-birth' if given[1] == 'age' else given[1]
            history = [re.sub(rf' ({replaced})=\S+', '', earlier) for earlier in history]
            if history[0].startswith(('facts', 'observed')):
                history[0] += move.removeprefix('facts')
            else:
                history.insert(0, move)
        else:
            history.append(move)
    return tuple(history)


@functools.lru_cache(maxsize=256)
def play(history):
    if not history:
        return Case()
    before, move = play(history[:-1]), history[-1]
    if 'REPORT' in move:
        reports = [event['id'] for event in json.loads(before.record.to_json())['events']
                   if event['type'] in ('facts', 'note', 'observed')]
        move = move.replace('REPORT', reports[-1] if reports else 'e1')
    return before.then(move)


def brief(history):
    return json.loads(play(history).result.to_brief_json())


def start_of(text):
    return textwrap.shorten(re.sub(r'\w{3} \d+ \w{3} \d{4}', 'DATE', text), 48, placeholder='...')


@words_or_error
def step_view(step, history):
    """The step's tasks and advice, and how the summary shows them."""
    answer, count = brief(history), collections.Counter()
    shown = {one['checklist_id']: one for one in answer['summary']['steps']}
    undone = {one['id'] for one in answer['ended_undone']}
    for one in answer['checklist']:
        if re.match(rf'{step}($|[@/#])', one['id']):
            name = re.sub(r'@[^/]*', '', one['id']).replace(step, 'task', 1).removeprefix('task/')
            count[name] += 1
            name += f'#{count[name]}' * (count[name] > 1)
            said = shown.get(one['id'], {})
            details = said | one | {'undone': one['id'] in undone, 'shown': bool(said),
                                    'contact': bool(said.get('contact'))}
            yield item(details, name, 'state', 'urgency', 'due', 'suggested', 'undone', 'shown', 'contact')
            yield f'~{name}="{start_of(one["name"])} {one.get("who", "")} {one.get("act")}"'
    yield f'~family={answer["summary"]["tell_family"]}'


@words_or_error
def stage_view(history):
    return [stage['id'] for stage in brief(history)['stages']]


@words_or_error
def notice_view(says, history):
    summary = play(history).result.summary
    return [f'!{"safety:" * (text in summary.safety_notices)}"{start_of(text)}"' for text in summary.notices
            if text.startswith(says.partition('{')[0])]


@words_or_error
def offer_view(event, history):
    return ['offered'] * (event in play(history).offers)


@words_or_error
def task_view(history):
    view = play(history).view
    return [f'family={view.family}', *sorted(f'{task.step}({task.urgency})' for task in view.tasks)]


@words_or_error
def delay_view(history):
    """How many days pass before a manager is asked to review a delay."""
    def is_delayed(days):
        return 'manager-review/delay' in play(history).then(f'wait {days}').view.steps

    return [f'days={bisect.bisect(range(511), False, key=is_delayed)}']


def describe_change(base, history):
    """Writes "..." for the moves at each end that are the same."""
    def count_same(ours, theirs):
        return len(list(itertools.takewhile(lambda pair: pair[0] == pair[1], zip(ours, theirs))))

    start = count_same(base, history)
    end = count_same(base[start:][::-1], history[start:][::-1])
    replaced = len(base) - start - end
    moves = ['...'] * bool(start) + list(history[start:len(history) - end]) + ['...'] * bool(end)
    return '; '.join(moves) + f' (for {replaced})' * bool(replaced)


def ask(view, *groups):
    """Each group is a history and its variations."""
    for histories in groups:
        base, *others = dict.fromkeys(map(make_history, histories))
        before = view(base)
        yield line('; '.join(base), before)
        answers = ((describe_change(base, history), view(history)) for history in others)
        for after, questions in group(answers):
            more = [f'{len(questions) - MAX_LISTED} more'] * (len(questions) > MAX_LISTED)
            if not any(word.startswith('error=') for word in after):  # A variation need not be a valid entry.
                yield from change(' | '.join(sorted(questions, key=len)[:MAX_LISTED] + more), before, after)


def list_conditions(node):
    """The conditions for a step's advice, wording and urgency."""
    if isinstance(node, dict):
        return [one for key, value in node.items() for one in (value if key == 'when' else list_conditions(value))]
    return [one for part in node for one in list_conditions(part)] if isinstance(node, list) else []


def vary(base, attempt):
    return (*base[:-1], *attempt.early, *(attempt.report or base[-1:]), *attempt._replace(early=(), report=()).moves)


def list_notes(base):
    """The same report on an open case, as a fact and as a note that only suggests it."""
    if base and base[-1].startswith('facts'):
        for sign in (word for word in base[-1].split()[1:] if '=' not in word):
            for report in f'facts {sign}', f'note text=See_the_letter. suggested={sign}':
                yield *base[:-1], base[-1].replace(f' {sign}', ''), 'child-in-need-plan-began', report


def plan_step(planner, step, rule):
    starting = [attempt for key in STARTING for attempt in planner.any(rule.get(key))]
    wording = planner.any(list_conditions(rule) + planner.rules['advice'].get(step, []))
    ending = [attempt for key in ENDING for attempt in planner.any(rule.get(key))]
    stage = planner.any([{'in': name} for name in as_list(rule.get('in'))])[0].moves
    task, acts = rule.get('item', step), [act for act in [rule.get('act')] if isinstance(act, str)]
    plainest = (COUNCIL, *stage, *starting[0].moves)
    for base in planner.openings.get(step, [plainest]):
        endings = [(), (f'tick {task}',), (f'step-done step={task}',), *((act,) for act in acts)]
        yield [base, *((*base, *moves) for moves in USUAL_TURNS),
               *((*base, *moves, *again) for moves in endings for again in ((), ('wait 1', base[-1]))),
               *((*base, move) for move in DECISIONS if starting), *list_notes(base if 'for' in rule else ()),
               *(vary(base, attempt) for attempt in ending + wording),
               *((*base[:-1], *attempt.moves, base[-1]) for attempt in starting + wording),
               *((*base[:-1], *attempt.moves) for attempt in starting)]
        starting = []
    if 'starts' in rule:
        yield [(COUNCIL, *stage, *attempt.moves) for attempt in planner.any(rule['starts'])]


def from_nothing(attempts):
    return [(COUNCIL, *attempt.moves) for attempt in attempts]


def plan_condition(planner, conditions, examples):
    """Each move of any attempt is also tried at the end of an example, and before and in place of each of its moves."""
    attempts = planner.any(conditions)
    moves = dict.fromkeys(move for attempt in attempts for move in attempt.moves[-2:])
    return [from_nothing(attempts), *([base, *((*base[:index], move, *base[index + replaced:]) for move in moves
                                               for index in range(1, len(base) + 1) for replaced in (0, 1))]
                                      for base in examples)]


def plan_rules(planner):
    """Yields the kind of each rule, its id, its view and its groups of histories."""
    rules = planner.rules
    for step, rule in rules['steps'].items():
        view = functools.partial(step_view, rule.get('item', step))
        yield 'steps', step, view, list(plan_step(planner, step, rule))
        if 'drifts-after' in rule and step in planner.openings:
            base = (*planner.openings[step][0], COUNCIL)
            yield 'delays', step, delay_view, [[base, (*base, 'child-seen'), (*base, 'core-group-held', 'child-seen')]]
    planner.uses.clear()
    for name, rule in rules['stages'].items():
        openings = from_nothing(planner.any(rule.get('opens')))
        endings = planner.any([one for key in ('closes', 'closes-latest', 'lapses') for one in rule.get(key, [])])
        yield 'stages', name, stage_view, [openings + [vary(openings[0], attempt) for attempt in endings]]
    planner.uses.clear()
    for name, rule in rules['notices'].items():
        view = functools.partial(notice_view, rule.get('says', ''))
        yield 'notices', name, view, plan_condition(planner, rule['when'], read_examples('notices').get(name, []))
    for name, conditions in rules['offers'].items():
        view = functools.partial(offer_view, name)
        yield 'offers', name, view, plan_condition(planner, conditions, read_examples('offers').get(name, []))
    for name, rule in rules['events'].items():
        if 'waits-for' in rule:
            earlier = [Attempt(), *planner.any(rule['waits-for'] + rule.get('unless', []))]
            yield 'events', name, task_view, [[(COUNCIL, name, *attempt.moves) for attempt in earlier]
                                              + [(*moves, name) for moves in from_nothing(earlier)]]
    # No rule names these terms, because the library itself uses them.
    text = json.dumps({part: rule for part, rule in rules.items() if part not in ('fixed', 'new-names')})
    for name in planner.terms:
        if text.count(f'"{name}"') == 1:
            attempts = [Attempt(), *planner.any(planner.terms[name], (name,))]
            yield 'terms', name, task_view, [[(*vary(base, attempt), *after) for attempt in attempts]
                                             for base, after in SETTINGS]


def count_advice():
    """How often the fixed histories show each thing that their own snapshot leaves out."""
    counts = collections.Counter()
    for history in read_histories():
        try:
            answer = brief(history)
        except safeguard.Error as error:
            yield line('; '.join(history), [f'error={error.code}'])
            continue
        summary = answer['summary']
        counts.update(f'{re.sub("@.*", "", one["id"])} {one["state"]}-{one.get("urgency", "")}'.rstrip('-')
                      for one in answer['checklist'])
        counts.update(f'{re.sub("@.*", "", one["checklist_id"] or "")} shown-{one.get("urgency")}'
                      for one in summary['steps'])
        counts.update(f'"{start_of(text)}" {name}' for name in ('safety_notices', 'other_notices')
                      for text in summary[name])
        counts.update(f'{event} offered' for event in play(history).offers)
        counts.update(f'{stage["id"]} open-stage' for stage in answer['stages'])
        counts.update(f'{re.sub("@.*", "", one["id"])} undone' for one in answer['ended_undone'])
        counts.update(f'{name} {summary[name]}' for name in ('action', 'tell_family', 'urgency'))
    for name, keys in itertools.groupby(sorted(counts), key=lambda key: key.rpartition(' ')[0]):
        yield line(name, [f'{key.rpartition(" ")[2]}={counts[key]}' for key in keys])


@functools.cache
def sections():
    rules = read_pack('england-casework')['casework']
    planner = Planner(rules, list_openings(rules))
    found = [Section(f'{part} {name}', {name, *planner.finish_rule()}, functools.partial(ask, view, *groups))
             for part, name, view, groups in plan_rules(planner)]
    return [*found, Section('all the fixed histories', {'england-casework', 'record-steps'}, count_advice)]
