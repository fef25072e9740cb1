# SPDX-License-Identifier: LGPL-2.1-or-later
"""The duties and levels for a child, the tasks that follow, and the model's indicators and patterns."""
import itertools
import re
import textwrap
from datetime import date, timedelta

from conditions import as_event, as_input, both_ways, describe, distinct, ways
from library import (ADOPTED, DETAIL, ENGLAND, as_list, change, changes, fields, group, item, line, name_of, read_pack,
                     words_or_error)

NO_HARM = {'immediate-danger': 'no', 'likely-significant-harm': 'no', 'significant-harm': 'no'}
# A fact that reaches each duty, and has no wording of its own.
REACHES = {'immediate-protection': 'immediate-danger', 'section-47': 'significant-harm',
           'suspected-harm': 'abuse-or-neglect-known-or-suspected', 'possible-harm': 'radicalisation',
           'section-17': 'significant-welfare-concern', 'early-help': 'additional-need'}
BESIDE = ('access-refused', 'significant-harm', 'immediate-danger')
REFERRED = {'type': 'referral-received'}


def name_step(step):
    return (step['checklist_id'] or 'step').partition('@')[0]


def wording(name, text):
    """Some special cases change only the wording."""
    return f'{DETAIL}{name}="{textwrap.shorten(text or "", 60, placeholder="...")}"'


def summary(answer):
    said = answer['summary']
    yield from fields(said, 'urgency', 'tell_family', 'emergency_service')
    yield f'"{said["short"]}"'
    yield wording('family', said['family'])
    for step in said['steps']:
        yield item({**step, 'contact': bool(step['contact'])}, name_step(step), 'urgency', 'due', 'contact')
        yield wording(name_step(step), step['do'])
    yield from (f'{DETAIL}last={name_step(step)}' for step in said['steps'][-1:])


@words_or_error
def assess(library, case, events=(), **keys):
    answer = library.ask(ADOPTED, 'assess', input={**as_input(case), 'events': dict.fromkeys(events, ADOPTED.day)},
                         at=f'{ADOPTED.day}T10:00', **keys)
    yield from fields(answer['result'], 'duty', 'also_owed', 'level', 'statute')
    yield from ['sign-of-harm'] * len(answer['result']['signs_of_harm'])
    yield from summary(answer)
    yield from fields({'asks': [question['fact'] for question in answer['summary']['questions']],
                       'clocks': answer['clocks']}, 'asks', 'clocks')


@words_or_error
def tasks(library, events):
    answer = library.record(ADOPTED, 'concern', events, brief=True)
    yield from fields({**answer['summary'], **answer}, 'duty', 'level', 'status', 'tell_family')
    for task in answer['checklist']:
        yield item(task, task['id'].partition('@')[0], 'state', 'urgency', 'due', *['act'] * (task['state'] == 'due'))


def contacts(library, case, time):
    said = library.ask(ADOPTED, 'assess', input=as_input(case), at=f'{ADOPTED.day}T{time}')['summary']
    return [f'{name_step(step)}=out-of-hours' for step in said['steps'] if 'emergency duty' in (step['contact'] or '')]


def list_rules():
    """Each duty, special case and piece of advice, with the facts that it needs besides its own condition."""
    for duty in read_pack('england-duties')['thresholds']['duties']:
        reach = {REACHES[duty['id']]: 'yes'} if duty['id'] in REACHES else {}
        yield duty, {}, reach or ways(duty['when'])[0]
        for special in duty.get('in-case', ()):
            yield special, reach, {**reach, **ways(special['when'])[0]}
    for advice in ADOPTED.listed('thresholds/beside-any-duty'):
        yield advice, {}, ways(advice['when'])[0]


def each_fact(library):
    yield '# Each fact alone, then what changes if harm is ruled out'
    for fact, rule in read_pack('england-duties')['facts'].items():
        if 'type' not in rule:
            alone = assess(library, {fact: 'yes'})
            yield line(fact, alone)
            yield from change('no harm', alone, assess(library, {**NO_HARM, fact: 'yes'}))


@words_or_error
def national_duty(library, case):
    return fields(library.ask(ENGLAND, 'assess', input=as_input(case))['result'], 'duty')


def without_levels(library):
    yield '# The national duties alone, since the levels can hide a mistake in them'
    duties = read_pack('england-duties')['thresholds']['duties']
    cases = distinct(way for duty in duties if 'when' in duty for way in both_ways(duty['when']))
    for words, labels in group((describe(case), national_duty(library, case)) for case in cases):
        yield line(' | '.join(labels), words)
    yield '# The values that a fact can have'
    for fact, rule in read_pack('england-duties')['facts'].items():
        edges = [rule[key] + step for key in ('least', 'most') if key in rule for step in (-1, 0, 1)]
        for value in rule.get('values', edges):
            yield line(f'{fact}={value}', national_duty(library, {'abuse': 'yes', fact: value}))


def judgements(library):
    harm = ADOPTED.merged('thresholds/harm')
    for sign, people in ('neglect', harm['family']), ('abuse', harm['social-care']):
        yield f'# The duty after each person decides that {sign} needs only early help'
        answers = ((by, library.ask(ADOPTED, 'assess', input={'present': [sign], 'judgements': [
            {'duty': 'early-help', 'by': by, 'signs': [sign], 'when': ADOPTED.day, 'reason': 'Visited.'}]}))
            for by in [*people, 'teacher'])
        for words, names in group((by, fields(answer['result'], 'duty')) for by, answer in answers):
            yield line(' | '.join(names), words)


def each_condition(library):
    yield '# Each condition, just met and just missed: its first fact, then what the others change'
    cases = [{**reach, **way} for rule, reach, _ in list_rules() if 'when' in rule for way in both_ways(rule['when'])]
    cases += [way for row in ADOPTED.listed('thresholds/table/rows') for way in both_ways(row['when'])]
    # The first special case that matches is used, so each is also tried with the one after it.
    specials = [(rule['when'], reach) for rule, reach, _ in list_rules() if reach]
    cases += [{**reach, **ways(later)[0], **way} for (earlier, reach), (later, same) in itertools.pairwise(specials)
              if reach == same for way in ways(earlier)]
    harm = ADOPTED.merged('thresholds/harm')
    cases += [{sign: 'yes', end: 'yes'} for key in ('over-with', 'decided-with') for sign, end in harm[key].items()]
    cases += [{**NO_HARM, sign: 'yes', **{kind: 'no' for kind in kinds if kind != left}}
              for sign, kinds in harm['kinds'].items() for left in (*kinds, None)]
    by_first = {}
    for first, *others in (case.items() for case in distinct(cases)):
        by_first.setdefault(first, []).append(dict(others))
    for first, rests in by_first.items():
        start, is_listed = dict([first]), first[1] == 'yes'
        usual = assess(library, start)
        found = list(changes(usual, ((describe(rest), assess(library, {**start, **rest})) for rest in rests)))
        if found or not is_listed:
            yield from (line(describe(start), [] if is_listed else usual), *found)


def beside_other_duties(library):
    cases = distinct(way for advice in ADOPTED.listed('thresholds/beside-any-duty') for way in ways(advice['when']))
    for fact in BESIDE:
        yield f'# What each piece of advice adds to {fact}'
        usual = assess(library, {fact: 'yes'})
        yield from changes(usual, ((describe(case), assess(library, {fact: 'yes', **case})) for case in cases))


def facts(library):
    yield from each_fact(library)
    yield from without_levels(library)
    yield from judgements(library)
    yield from each_condition(library)
    yield from beside_other_duties(library)
    yield '# The questions on the form, and their groups'
    for case in {}, {'signs-of-harm': 'yes'}, {'fgm-found': 'yes'}, NO_HARM:
        form = library.ask(ADOPTED, 'form', about='contact', input=as_input(case))
        yield line(describe(case), (item(asked, asked['id'], 'group', 'values') for asked in form['questions']))


def try_endings(library, events, endings):
    """What each ending does to the tasks that were already listed."""
    usual = [word for word in tasks(library, events) if '(' in word]
    names = set(map(name_of, usual))
    return changes(usual, ((ending, [word for word in tasks(library, [*events, {'type': ending}])
                                     if name_of(word) in names]) for ending in dict.fromkeys(endings)))


def list_endings(part):
    named = ADOPTED.merged('thresholds/steps')
    listed = [named[step] if isinstance(step, str) else step for step in part.get('steps', ())]
    return [ending for step in listed for key in ('done-by', 'ended-by') for ending in as_list(step.get(key))]


def steps(library):
    yield '# The tasks for each rule, and what changes for other reporters and after each event that can end a task'
    for rule, _, case in list_rules():
        if 'steps' in rule:
            advice = assess(library, case)
            yield line(describe(case), tasks(library, [as_event(case)]))
            for reporter in 'public', 'social-worker':
                yield from change(reporter, advice, assess(library, case, reporter=reporter))
            yield from change('at night', contacts(library, case, '10:00'), contacts(library, case, '23:00'))
            yield from try_endings(library, [as_event(case)], [*list_endings(rule), 'case-closed'])
        if 'steps' in (referred := rule.get('once-referred', {})):
            yield line(f'{describe(case)}, referred', tasks(library, [as_event(case), REFERRED]))
            yield line('  advice', assess(library, case, [REFERRED['type']]))
            yield from try_endings(library, [as_event(case), REFERRED], [*list_endings(referred), 'case-closed'])


@words_or_error
def observe(library, *events):
    answer = library.record(ADOPTED, 'concern', events)
    result = answer['result']['concern']['result']
    yield from fields(result['suggested_level'] or {}, 'response')
    yield from fields(result, 'duty', 'level', 'signs_of_harm')
    yield from fields(answer['summary'], 'urgency', 'tell_family')
    yield from map(name_step, answer['summary']['steps'])
    yield f'"{answer["summary"]["short"]}"'


def seen(*indicators):
    return {'type': 'observed', 'indicators': list(indicators)}


def list_indicators():
    return {f'{topic}/{name}': indicator for topic, rule in ADOPTED.merged('thresholds/topics').items()
            for name, indicator in rule['indicators'].items()}


def list_offered(library, case):
    """The options of each question on the form, once every topic is chosen."""
    events = [as_event({**case, 'immediate-danger': 'no'}),
              {'type': 'observed', 'topics': list(ADOPTED.merged('thresholds/topics'))}]
    form = library.record(ADOPTED, 'concern', events, **{'with-form': True})['form']
    return {option['value']: question['id'] for question in form['questions'] for option in question['options'] or ()}


def indicators(library):
    yield '# Each answer, then the indicators that get it. The form offers each at all ages, unless they are given'
    offered = {age: list_offered(library, {'age': age, 'unborn-child': 'no'}) for age in range(20)}
    unborn = list_offered(library, {'age': 0, 'unborn-child': 'yes'})
    answers = []
    for name, indicator in list_indicators().items():
        ages = [age for age in offered if name in offered[age]]
        span = ['unborn'] * (name in unborn) + ([f'{ages[0]}-{ages[-1]}'] if ages else [])
        label = [name, *(span if span != ['unborn', '0-19'] else ())]
        answers.append((', '.join(label), observe(library, seen(name))))
        youngest = int(re.match(r'\d+', indicator['ages'])[0]) if 'if-younger' in indicator else None
        for age in (youngest - 1, youngest) if youngest else ():
            answers.append((f'{name} at age {age}', observe(library, as_event({'age': age}), seen(name))))
    for words, labels in sorted(group(answers)):
        yield ' '.join(words)
        yield from (f'  {label}' for label in labels)
    yield '# The question that offers each topic'
    for words, topics in group((topic, [unborn[topic]]) for topic in ADOPTED.merged('thresholds/topics')):
        yield line(words[0], topics)


def list_events(entry):
    """The events that an entry in a pattern could count, most serious first."""
    if entry.endswith('/*'):
        responses = {rule['response']: name for name, rule in list_indicators().items() if name.startswith(entry[:-1])}
        return [seen(responses[response]) for response in ('child-in-need', 'targeted-help', 'early-help', 'universal')
                if response in responses]
    if '/' in entry:
        return [seen(entry)]
    if entry in read_pack('england-duties')['facts']:
        return [as_event({entry: 'yes', 'happened-again': 'yes'})]
    return [{'observed': seen('health-care/some-missed'), 'note': {'type': 'note', 'text': 'Often late for school.'}}
            .get(entry, {'type': entry})]


def name_event(event):
    if event['type'] == 'facts':
        return describe({key: value for key, value in event.items() if key not in ('type', 'happened-again')})
    return event['indicators'][0] if 'indicators' in event else event['type']


def list_histories(pattern):
    """Yields a label, the facts about the child, the events to count, and the date of the first event."""
    count = pattern['count']
    needed, entries = count['at-least'], [as_list(entry) for entry in count['of']]
    child = [as_event(ways(pattern['when'])[0])] if 'when' in pattern else []
    start = [{'type': event} for event in count.get('after', [])[:1]]
    histories = []
    for entry in entries:
        others = [list_events(other[0])[0] for other in entries if other != entry][:needed - 1]
        for event in (event for name in entry for event in list_events(name)):
            histories.append([*start, *(others if count.get('different') else [event] * (needed - 1)), event])
    usual = histories[0]
    histories += [[{'type': event}, *usual[1:]] for event in count.get('after', [])[1:]]
    if count.get('different'):
        histories.append(usual[:1] * needed)
    for events in usual[:-1], *histories:
        yield ', '.join(map(name_event, events)) or 'nothing', child, events, None
    others = [as_event(way) for way in both_ways(pattern['when'])] if child else []
    for event in others + [list_events(f'{topic}/*')[-1] for topic in pattern.get('or-topics', ())]:
        yield f'the same, with {name_event(event)}', [event], usual, None
    if 'months' in count:
        today = date.fromisoformat(ADOPTED.day)
        year, month = divmod(today.year * 12 + today.month - 1 - count['months'], 12)
        for days in 1, 0, -1:
            first = today.replace(year, month + 1) + timedelta(days)
            yield f'the first on {first}', child, usual, str(first)


def patterns(library):
    yield '# Whether each pattern is found, and the response that is suggested'
    for name, pattern in ADOPTED.merged('thresholds/patterns').items():
        yield name
        for label, child, events, first in list_histories(pattern):
            dated = [{**event, 'at': ADOPTED.after(7 * (number - len(events)))}
                     for number, event in enumerate(events, 1)]
            if first:
                dated[0]['at'] = first
            answer = library.record(ADOPTED, 'concern', [*child, *dated] or [as_event({})], attribute='concern')
            suggested = answer['value'].get('suggested_level') or {}
            review = ['review'] * (f'review-pattern/{name}' in map(name_of, tasks(library, [*child, *dated])))
            is_found = any(pattern['name'].lower() in reason.lower() for reason in suggested.get('reasons', ()))
            yield '  ' + line(label, [*['found'] * is_found, *fields(suggested, 'response'), *review])
