# SPDX-License-Identifier: LGPL-2.1-or-later
"""An overlay can add to the national casework rules, and cannot drop them unnoticed."""
import itertools
import json
import random
import tempfile
import unittest
from pathlib import Path

import jsonschema
import safeguard
import yaml
from test_casework import OVERLAY, ROOT, Case, open_with

DOOR = safeguard.Door()
SCHOOL = {'school': {'do': 'Invite the school.'}}
LOCAL = {'events': {'ours': {'name': 'Our event'}}}


def list_advice(area):
    case = Case(area, age=9, neglect=True, significant_harm=True).reach_plan()
    case.add('facts', sexual_abuse=True)
    return {item.id for item in case.result.checklist if item.state == 'advice'}


def with_advice(advice):
    return {'steps': {'strategy-discussion': {'advice': advice}}}


def check(**sections):
    """Returns the paths of the warnings."""
    answer = DOOR.ask('policy-check', input_text=json.dumps(OVERLAY | sections))
    assert answer['errors'] == 0, answer['issues']
    return [issue['at']['path'] for issue in answer['issues'] if issue['severity'] == 'warning']


class Adding(unittest.TestCase):
    def test_advice(self):
        usual, added = list_advice(None), list_advice(open_with(casework=with_advice({'add': SCHOOL})))
        self.assertEqual((usual - added, len(added - usual)), (set(), 1))

    def test_an_older_overlay_still_replaces(self):
        for advice in SCHOOL, {'add': SCHOOL['school']}:
            usual, own = list_advice(None), list_advice(open_with(casework=with_advice(advice)))
            self.assertEqual((bool(usual - own), len(own - usual)), (True, 1))

    def test_each_layer_adds_a_name_for_a_plan(self):
        with tempfile.TemporaryDirectory() as folder:
            for name in 'one', 'two':
                events = {name: {}, 'child-protection-plan-began': {'when': {'add': [name]}}}
                Path(folder, name + '.yaml').write_text(
                    json.dumps(OVERLAY | {'id': name, 'casework': {'events': events}}))
            area = safeguard.Area.open('rutland', now='2026-12-01', packs=folder)
        for event in 'one', 'two', 'initial-conference-held':
            case = Case(area)
            began = case.add(event)
            self.assertIn(f'plan-visit@{began}', case.tasks)

    def test_a_local_closure_has_the_same_checks(self):
        events = {'ours': {'when': ['theirs']}, 'theirs': {}, 'case-closed': {'when': {'add': ['ours']}}}
        area = open_with(casework={'events': events})
        for before, fields, steps in (('assessment-started', {}, {'manager-review'}),
                                      ('assessment-started', {'approved_by': 'manager', 'reason': 'Agreed'}, set()),
                                      ('strategy-discussion', {}, {'assessment'})):
            for event in 'case-closed', 'ours', 'theirs':
                case = Case(area, age=8)
                case.add('referral-received ' + before)
                case.on('2025-03-04').add(event, **fields)
                self.assertEqual({task.partition('@')[0] for task in case.tasks} & {'manager-review', 'assessment'},
                                 steps, (before, event))

    def test_a_term(self):
        area = open_with(casework=LOCAL | {'terms': {'taken-up': {'add': ['ours']}}})
        for event in 'ours', 'referral-decided':
            case = Case(area)
            case.add('contact-received')
            tasks = set(case.tasks)
            case.add(event)
            self.assertTrue(tasks - set(case.tasks), event)

    def test_a_key_keeps_its_default(self):
        area = open_with(casework=LOCAL | {'steps': {
            'write-up': {'starts': ['child-seen'], 'do': 'Write it up.', 'act': 'paused', 'done-by': {'add': ['ours']}},
            'letter': {'starts': {'add': ['ours']}}}},
            timescales={'letter': {'name': 'Letter', 'limit': '5 days', 'starts': 'child-seen', 'met-by': 'sent-off'}})
        for event in 'ours', 'paused':
            case = Case(area)
            case.add('child-seen')
            self.assertLessEqual({'write-up@e2', 'letter'}, set(case.tasks))
            case.add(event)
            self.assertEqual([item.state for item in case.result.checklist if item.id == 'write-up@e2'], ['done'])

    def test_the_schema_accepts_it(self):
        rules = with_advice({'add': SCHOOL}) | {'kinds': {'neglect': {'signs': {'add': ['young-carer']}}}}
        schema = json.loads((ROOT / 'src/packs/safeguard-pack.schema.json').read_text())
        self.assertTrue(jsonschema.Draft202012Validator(schema).is_valid(OVERLAY | {'casework': rules}))

    def test_a_bad_addition_is_rejected(self):
        for rules in ({'steps': {'refer': {'ended-by': {'add': ['child-seen']}}}},
                      {'terms': {'adult': {'add': ['always']}}},
                      {'terms': {'closure': {'add': ['child-sen']}}},
                      {'terms': {'closure': {'add': 'child-seen'}}},
                      {'stages': {'care': {'name': {'add': ['Care']}}}},
                      {'stages': {'care': {'offers': {'add': [['child-seen']]}}}},
                      {'steps': {'plan-visit': {'do': {'add': [{'then': 'Visit.'}]}}}},
                      with_advice({'add': ['Invite the school.']}),
                      with_advice({'add': {'school': {}}})):
            with self.assertRaises(safeguard.Error, msg=rules):
                open_with(casework=rules)


class Checking(unittest.TestCase):
    def test_a_dropped_rule_needs_a_reason(self):
        for name, rules in (
                ('steps.strategy-discussion.advice', with_advice(SCHOOL)),
                ('steps.strategy-discussion.advice', with_advice({'add': {'legal': {'do': 'Ask.', 'when': []}}})),
                ('events.child-protection-plan-began.when', {'events': {'child-protection-plan-began': {'when': []}}}),
                ('steps.assessment.unless', {'steps': {'assessment': {'unless': 'always'}}}),
                ('terms.closure', {'terms': {'closure': 'case-closed'}}),
                ('steps.decide-on-harm.urgency', {'steps': {'decide-on-harm': {'urgency': 'next'}}}),
                ('steps.describe-concern.done-by', {'steps': {'describe-concern': {'done-by': []}}})):
            for reasons in {}, {name: 'yes'}, {'terms.held': 'Agreed locally'}:
                self.assertEqual(check(casework=rules | {'reasons': reasons}), ['casework.' + name])
            self.assertEqual(check(casework=rules | {'reasons': {name: 'Agreed locally'}}), [])
        self.assertEqual(check(casework={'steps': {'plan-visit': {'off': True}}}), ['casework.steps.plan-visit.off'])

    def test_a_new_ending_needs_a_reason(self):
        for name in ('steps.assessment.ended-by', 'steps.assessment.done-by', 'steps.describe-concern.done-by',
                     'stages.need-plan.closes', 'steps.assessment.replaced-by', 'events.case-closed.blocked-by',
                     'events.became-looked-after.waits-past'):
            part, rule, key = name.split('.')
            rules = {part: {rule: {key: {'add': ['paused']}}}}
            self.assertEqual([path.split('[')[0] for path in check(casework=rules)], ['casework.' + name])
            self.assertEqual(check(casework=rules | {'reasons': {name: 'Agreed locally'}}), [])
        self.assertEqual(check(casework={'steps': {'assessment': {'done-by': {'add': ['assessment-completed']}}}}), [])

    def test_adding_and_rewording_are_quiet(self):
        for rules in (with_advice({'add': SCHOOL}), {'steps': {'plan-visit': {'do': 'Visit.', 'who': 'key worker'}}},
                      {'steps': {'plan-visit': {'off': 'Another system has it'}}},
                      {'steps': {'plan-visit': {'called': 'the home visit'}}},
                      {'terms': {'closure': {'add': ['transferred-out']}}}):
            self.assertEqual(check(casework=rules), [])

    def test_adding_to_a_misspelt_rule(self):
        self.assertEqual(check(casework={'events': {'child-sen': {'when': {'add': ['paused']}}}}),
                         ['casework.events.child-sen'])

    def test_random_deletions(self):
        usual = yaml.load((ROOT / 'src/packs/defaults/england-casework.yaml').read_text(), yaml.CSafeLoader)['casework']
        # In an overlay for 1.9, a name that we added later is the overlay's own.
        later = [name for version, names in usual['new-names'].items() if int(version.split('.')[1]) > 9
                 for name in names]
        lists = [(part, name, key, value) for part in ('events', 'states', 'kinds', 'stages', 'steps')
                 for name, rule in usual[part].items() if name not in usual['fixed'] + later
                 for key, value in rule.items()
                 if key in ('when', 'from', 'until', 'signs', 'opens', 'closes', 'starts', 'for', 'ended-by')
                 and isinstance(value, list) and len(value) > 1]
        chance, rules, paths = random.Random(1), {}, []
        for part, name, key, value in chance.sample(lists, 48):
            rules.setdefault(part, {}).setdefault(name, {})[key] = chance.sample(value, len(value) - 1)
            paths.append(f'casework.{part}.{name}.{key}')
        self.assertCountEqual(check(casework=rules, **{'needs-library': '1.9'}), paths)

    def test_a_timescale_has_a_warning_if_it_reopens_a_case(self):
        letter = {'name': 'Letter', 'limit': '5 days', 'starts': 'referral-received', 'met-by': 'letter-posted'}
        for step in {}, {'ended-by': ['episode-ends']}, {'in': 'assessment'}:
            sections = {'timescales': {'letter': letter}, **({'casework': {'steps': {'letter': step}}} if step else {})}
            case = Case(open_with(**sections))
            case.add('referral-received no-further-action')
            self.assertEqual(case.on('2025-06-02').result.status == 'closed', bool(step))
            self.assertEqual(check(**sections), [] if step else ['timescales.letter'])
        self.assertEqual(check(timescales={'letter': letter}, casework={'reasons': {'timescales.letter': 'Law'}}), [])
        self.assertEqual(check(timescales={'letter': letter | {'starts': 'authority-aware', 'stage': 'rapid-review'}}),
                         [])


class FamilyHelp(unittest.TestCase):
    PATH = ROOT / 'examples/overlay/family-help.yaml'

    def test_it_has_no_warnings(self):
        answer = DOOR.ask('policy-check', input_text=self.PATH.read_text())
        self.assertEqual((answer['errors'], answer['warnings']), (0, 0), answer['issues'])

    def test_it_answers_no_more_harm_than_early_help(self):
        area = safeguard.Area.open('rutland', now='2026-12-01', packs=self.PATH)
        for (keeper, before), sign, start in itertools.product(
                (('teacher', ''), ('', ''), ('social-worker', 'contact-received'),
                 ('social-worker', 'referral-received')),
                ('neglect', 'sexual_abuse'), ('early-help-began', 'family-help-began')):
            usual, own = (Case(one, keeper, age=7, **{sign: True}) for one in (None, area))
            usual.add(before + ' early-help-began')
            responses = {task for task in usual.urgent if task.endswith('@e1')}
            self.assertTrue(responses)
            for events in f'{before} {start}', 'family-help-assessed', 'family-help-plan-began':
                own.add(events)
                self.assertEqual(responses - own.urgent, set(), (keeper, sign, events))


if __name__ == '__main__':
    unittest.main()
