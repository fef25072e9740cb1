# SPDX-License-Identifier: LGPL-2.1-or-later
"""The request `policy-adopt` lists an area's rules, and writes the overlay that changes them."""
import json
import unittest

import yaml

from command import CommandTest

ADOPTION = {'area': 'Rutland', 'adopted-by': 'the executive', 'first-day': '1 April 2026'}
RENAMED = {'practitioners-stage-3-name': 'Service leads'}
AWKWARD = '</script><!-- "a" \'b\' {{x}} $& - c: [d, #e] \\n 😀'
HAND_WRITTEN = '''safeguard-pack: 1
id: rutland-arrangements
overlays: rutland
in-force: {from: 2026-04-01}
adopts: {model: 2026, by: the board}
timescales: {agency-returns: 8 working days}
'''


def rows(answer):
    return {row['id']: row for subject in answer['subjects'] for row in subject['rows']}


def problems(answer):
    return [one['key'] for row in rows(answer).values() for one in row['questions'] if one['problem']]


def warned(answer):
    return [key for key, row in rows(answer).items() if set(row['lines']) & set(answer['warnings'])]


class OwnRulesTest(CommandTest):
    def ask(self, request, *packs):
        options = [word for n, text in enumerate(packs) for word in ('--packs', self.file(f'{n}.yaml', text))]
        line = json.dumps({'safeguard-request': 1, 'today': '2026-12-01', **request})
        return json.loads(self.text('serve', *options, given=line.encode()))

    def adopt(self, changes):
        return self.ask({'verb': 'policy-adopt', 'answers': {**ADOPTION, **changes}})

    def show(self, area, *packs):
        return self.ask({'verb': 'policy-show', 'policy': area, 'on': '2026-12-01', 'model': True}, *packs)

    def limits(self, *packs):
        return {one['id']: one['limit'] for one in self.show('rutland', *packs)['timescales']}

    def test_the_adoption_comes_first(self):
        answer = self.ask({'verb': 'policy-adopt'})
        self.assertEqual(problems(answer), ['area', 'adopted-by', 'first-day'])
        self.assertEqual([answer['area'], answer['pack']], [None, None])
        self.assertEqual(problems(self.adopt({'first-day': '14 December 2023'})), ['first-day'])
        self.assertEqual(self.adopt({'first-day': 'today'})['answers']['first-day'], '1 Dec 2026')

    def test_an_overlay_starts_no_earlier_than_the_rules_that_it_changes(self):
        for scope in ('model', 'changes'):
            answer = self.adopt({'area': 'Kent', 'first-day': '1 April 2024', 'adopts': scope, 'level-1-name': 'All'})
            self.assertEqual([problems(answer), answer['problems']], [[], []])
            self.assertEqual(str(yaml.safe_load(answer['pack'])['in-force']['from']), '2025-01-01')
            self.assertIn('1 Apr 2024', answer['says'])

    def test_only_differences_are_written(self):
        answer = self.adopt({'level-2-name': 'Early help', 'practitioners-stage-2-limit': '3', 'by-day': ' '})
        self.assertEqual(list(answer['answers']), list(ADOPTION))
        self.assertEqual(list(yaml.safe_load(answer['pack'])),
                         ['safeguard-pack', 'id', 'overlays', 'title', 'in-force', 'adopts', 'x-answers'])

    def test_each_rule_says_where_it_is_from(self):
        listed = rows(self.adopt({'area': 'Kent', 'notice': '6'}))
        keys = ('level-1', 'group-executive', 'limit-rapid-review', 'notice')
        self.assertEqual([listed[key]['origin'] for key in keys], ['local', 'model', 'national', 'changed'])
        self.assertEqual(listed['level-1']['lines'], ['Universal Support'])
        self.assertEqual(listed['group-quality-assurance']['lines'], [
            'Quorate if all three partners attend.', 'The chair decides if at least 2 of the three partners attend.'])
        self.assertEqual(listed['vote-notify-serious-incident']['questions'], [])

    def test_changes_apply_with_or_without_the_rest_of_the_model(self):
        for scope, unchanged in (('model', '5 working days'), ('changes', '5 working days, suggested')):
            with self.subTest(scope):
                pack = self.adopt({'adopts': scope, 'practitioners-stage-2-limit': '4', 'limit-rapid-review': '14',
                                   'vote-approve-budget': 'majority'})['pack']
                limits = self.limits(pack)
                self.assertEqual([limits[key] for key in ('model-stage-2', 'rapid-review', 'model-stage-3')],
                                 ['4 working days', '14 working days', unchanged])
                vote = self.ask({'verb': 'vote', 'policy': 'rutland', 'model': True, 'input': {
                    'at': '2026-12-01T10:00', 'decision': 'approve-budget',
                    'votes': {'local-authority': 'yes', 'health': 'yes', 'police': 'no'}}}, pack)
                self.assertEqual(vote['result']['outcome'], 'carried')

    def test_levels_are_renamed_or_replaced(self):
        for area, changes, names in (
                ('rutland', {'level-2-name': 'Extra'}, ['Universal', 'Extra', 'Child in need', 'Child protection']),
                ('kent', {'level-1-name': 'Everyone'},
                 ['Everyone'] + [one['name'] for one in self.show('kent')['levels'][1:]]),
                ('kent', {'levels': '3', 'level-3-name': 'Social care'}, ['Level 1', 'Level 2', 'Social care'])):
            with self.subTest(area=area, changes=changes):
                pack = self.adopt({'area': area, **changes})['pack']
                self.assertEqual([level['name'] for level in self.show(area, pack)['levels']], names)

    def test_stages_that_other_rules_mention_can_be_replaced(self):
        for changes, kind in (
                ({'area': 'Islington', 'practitioners-stage-2-name': 'Directors'}, 'between-practitioners'),
                ({'area': 'Stockport', 'expired-edition': 'adopt', 'partners-stage-2-name': 'Directors'},
                 'between-partners')):
            with self.subTest(changes):
                shown = self.show(changes['area'], self.adopt(changes)['pack'])
                self.assertEqual([one['stages'][1]['name'] for one in shown['ladders'] if one['kind'] == kind],
                                 ['Directors'])

    def evaluate(self, kind, events, pack, **more):
        record = {'safeguard-record': 1, 'kind': kind, 'id': 'r-1', 'area': 'rutland',
                  'events': [{'id': f'e{n}', **event} for n, event in enumerate(events, 1)]}
        return self.ask({'verb': 'record-evaluate', 'policy': 'rutland', 'now': '2026-12-01T09:00', 'today': None,
                         'input': record, **more}, pack)['result']

    def test_a_saved_dispute_keeps_its_stage_when_stages_are_renamed_or_added(self):
        for scope in ('model', 'changes'):
            before = self.show('rutland', self.adopt({'adopts': scope})['pack'])['ladders'][0]['stages']
            pack = self.adopt({'adopts': scope, 'practitioners-stages': '5', 'practitioners-stage-2-name': 'Heads',
                               'practitioners-stage-5-name': 'Directors'})['pack']
            after = self.show('rutland', pack)['ladders'][0]['stages']
            self.assertEqual([one['id'] for one in after], [one['id'] for one in before[:4]] + ['stage-5'])
            self.assertEqual([after[1]['name'], after[4]['name']], ['Heads', 'Directors'])
            result = self.evaluate('dispute', [
                {'type': 'raised', 'at': '2026-11-26', 'by': 'school', 'parties': ['school', 'local-authority']},
                {'type': 'escalated', 'at': '2026-11-30', 'by': 'school', 'to': before[1]['id']}], pack)
            self.assertEqual(result['dispute']['result']['stage'], before[1]['id'])
            self.assertEqual([one['due'] for one in result['due']], ['2026-12-03'])
        self.assertEqual(problems(self.adopt({'practitioners-stage-2-name': '???'})), ['practitioners-stage-2-name'])

    def test_the_stage_for_a_split_does_not_become_one_of_your_own(self):
        raised = {'type': 'raised', 'at': '2026-11-26', 'by': 'school', 'parties': ['school', 'local-authority']}
        escalated = {'type': 'escalated', 'at': '2026-11-30', 'by': 'school'}
        for scope in ('model', 'changes'):
            for changes, n_stages, last in (({'practitioners-stage-2-name': 'Heads'}, 4, 'model-delegated-partners'),
                                            ({'practitioners-stages': '5'}, 5, 'stage-5')):
                pack = self.adopt({'adopts': scope, **changes})['pack']
                self.assertEqual(len(self.show('rutland', pack)['ladders'][0]['stages']), n_stages)
                result = self.evaluate('dispute', [raised, *[escalated] * (n_stages - 1)], pack)
                self.assertEqual(result['dispute']['result']['stage'], last)

    def test_a_renamed_stage_keeps_the_shortcut_to_senior_managers(self):
        for n_stages, expected in (('4', 2), ('3', 2), ('2', 1)):
            pack = self.adopt({'practitioners-stages': n_stages, 'practitioners-stage-2-name': 'Heads'})['pack']
            stages = self.show('rutland', pack)['ladders'][0]['stages']
            self.assertEqual(stages[0]['leads_to'], [one['id'] for one in stages[1:1 + expected]])

    def test_a_changed_group_keeps_the_suggested_members(self):
        events = [{'type': 'opened', 'at': '2026-11-30', 'body': 'executive'}]
        before, after = (
            self.evaluate('meeting', events, self.adopt({'adopts': 'changes', **changes})['pack'])['members']
            for changes in ({}, {'group-executive-quorum': 'two partners'}))
        self.assertEqual(after, before)
        self.assertTrue(any(member['suggested'] for member in after))

    def test_a_vote_that_depends_on_an_absent_partner_is_not_confirmed(self):
        pack = self.adopt({'group-executive-quorum': 'two partners'})['pack']
        partners = ('local-authority', 'health', 'police')
        for decision, came, outcome, code in (
                ('budget', partners, 'carried', 'vote-carried'),
                ('budget', partners[:2], 'undetermined', 'vote-attendance-unconfirmed'),
                ('notify', partners[:2], 'carried', 'vote-carried')):
            events = [{'type': 'opened', 'body': 'executive'},
                      *({'type': 'attended', 'person': one, 'agency': one} for one in came),
                      {'type': 'vote', 'decision': decision, **dict.fromkeys(partners, 'yes')}]
            vote, = self.evaluate('meeting', [{'at': '2026-11-30', **one} for one in events], pack)['votes']
            self.assertEqual((vote['result']['outcome'], vote['findings'][0]['code']), (outcome, code))

    def test_a_wrong_answer_is_reported_and_left_out(self):
        shares = {'local-authority-share': '50%', 'health-share': '30%'}
        for changes, key in (
                ({'limit-rapid-review': '16'}, 'limit-rapid-review'),
                ({'limit-notify-panel': '2 weeks'}, 'limit-notify-panel'),
                ({'limit-agency-returns': '16'}, 'limit-agency-returns'),
                ({'limit-agency-returns': '5 days'}, 'limit-agency-returns'),
                ({'group-executive-name': 'the Board', 'group-executive-quorum': 'lots'}, 'group-executive-quorum'),
                ({'group-executive-quorum': 'half of the members'}, 'group-executive-quorum'),
                ({'level-1-name': 'Early help'}, 'level-1-name'),
                ({'by-day-hours': '9 to 5'}, 'by-day'),
                ({'at-night': '01632'}, 'at-night'),
                (shares, 'police-share'),
                ({**shares, 'police-share': '30%'}, 'local-authority-share')):
            with self.subTest(changes):
                answer = self.adopt({**changes, 'notice': '6'})
                written = yaml.safe_load(answer['pack'])
                self.assertEqual(problems(answer), [key])
                self.assertEqual(written['funding'], {'notice': {'months': 6}})
                self.assertFalse({'contacts', 'thresholds', 'governance', 'timescales'} & set(written))

    def test_the_number_out_of_hours_can_be_101_but_not_999(self):
        self.assertEqual([problems(self.adopt({'at-night': number})) for number in ('101', '999')], [[], ['at-night']])

    def test_the_later_of_two_conflicting_answers_is_rejected(self):
        both = [('level-1-name', 'Help'), ('level-3-name', 'Help')]
        for order in (both, both[::-1]):
            self.assertEqual(problems(self.adopt(dict(order))), [order[1][0]])

    def test_the_area_must_be_a_council(self):
        for area in ('London', 'Sussex', 'england', 'Greater Manchester', 'pan-cheshire'):
            answer = self.adopt({'area': area})
            self.assertEqual([problems(answer), answer['problems'], answer['pack']], [['area'], [], None], area)
        self.assertEqual([self.adopt({'area': area})['area'] for area in ('City of London', 'Watford')],
                         ['city-of-london', 'hertfordshire'])

    def test_answers_that_depend_on_each_other_survive_a_wrong_answer(self):
        quorum = {'group-executive-quorum': 'blah'}
        for second, wrong in (('Targeted', quorum), ('Universal', quorum), ('Universal', {'level-3-name': '?'}),
                              ('Targeted', {'level-3-name': '?', 'level-4-name': '!'})):
            with self.subTest(second=second, wrong=wrong):
                answer = self.adopt({'level-1-name': 'Early help', 'level-2-name': second, **wrong})
                self.assertEqual(problems(answer), list(wrong))
                self.assertEqual(list(yaml.safe_load(answer['pack'])['thresholds']['levels']),
                                 ['Early help', second, 'Child in need', 'Child protection'])

    def test_review_steps_that_are_out_of_order_get_a_warning(self):
        # The model's steps are due on days 1, 10, 12 and 14 of 15.
        asked, returns, meeting, sign_off, review = (f'limit-{step}' for step in (
            'agencies-asked', 'agency-returns', 'rapid-review-meeting', 'rapid-review-sign-off', 'rapid-review'))
        for scope in ('model', 'changes'):
            for changes, late in (({}, []), ({asked: '14'}, [asked]), ({meeting: '1 week'}, [returns]),
                                  ({review: '5'}, [returns, meeting, sign_off]),
                                  ({review: '5', returns: '3'}, [meeting, sign_off]),
                                  ({review: '5', returns: '3', meeting: '5', sign_off: '5'}, [])):
                with self.subTest(scope=scope, changes=changes):
                    answer = self.adopt({'adopts': scope, **changes})
                    self.assertEqual([problems(answer), warned(answer)], [[], late])
        answer = self.ask({'verb': 'policy-adopt', 'input-text': HAND_WRITTEN.replace('8 working', '13 working')})
        self.assertEqual(warned(answer), [returns])

    def test_a_file_of_changes_gives_back_the_answers_that_were_used(self):
        request = {'verb': 'policy-adopt', 'input-text': HAND_WRITTEN}
        first = self.ask({**request, 'answers': {'by-day': '01632 960001', 'limit-rapid-review': '16'}})
        alone = self.ask({**request, 'input-text': first['pack']})
        self.assertEqual([alone['area'], len(alone['problems'])], [None, 1])
        self.assertEqual(alone['saved_changes'], {'file': first['file'],
                                                  'answers': {'by-day': '01632 960001', 'checked': '1 Dec 2026',
                                                              'amends': first['pack']}})
        again = self.ask({**request, 'answers': alone['saved_changes']['answers'], 'today': '2027-06-01'})
        self.assertEqual(again['pack'], first['pack'])

    def dispute(self, events, *packs, area='rutland'):
        raised = {'type': 'raised', 'parties': ['school', 'local-authority']}
        record = {'safeguard-record': 1, 'kind': 'dispute', 'id': 'r-1', 'area': area, 'events': [
            {'id': f'e{n}', 'at': '2026-12-01', 'by': 'school', **event} for n, event in enumerate([raised, *events])]}
        return self.ask({'verb': 'record-evaluate', 'policy': area, 'now': '2026-12-01T09:00', 'today': None,
                         'input': record}, *packs)

    def test_the_form_says_when_a_whole_process_becomes_the_areas_own(self):
        for scope, changes, origins, warnings in (
                ('changes', RENAMED, ['changed'] * 4, ['practitioners-stages']),
                ('model', RENAMED, ['changed'] * 4, []),
                ('changes', {'practitioners-stage-3-limit': '4'}, ['model', 'model', 'changed', 'model'], [])):
            answer = self.adopt({'adopts': scope, **changes})
            self.assertEqual([rows(answer)[f'practitioners-stage-{n}']['origin'] for n in range(1, 5)], origins)
            self.assertEqual([warned(answer), rows(answer)['partners-stage-1']['origin']], [warnings, 'model'])

    def test_new_stages_keep_the_date_for_a_child_at_risk(self):
        for scope, basis in (('changes', 'model'), ('model', 'local')):
            for changes in (RENAMED, {'practitioners-stages': '2'}, {'practitioners-stage-1-limit': 'none'}):
                for before in ([], [{'type': 'escalated'}]):
                    with self.subTest(scope=scope, changes=changes, before=before):
                        pack = self.adopt({'adopts': scope, **changes})['pack']
                        first = self.dispute([*before, {'type': 'at-risk'}], pack)['result']['due'][0]
                        self.assertEqual([first['id'], first['due'], first['basis']],
                                         ['model-child-at-risk', '2026-12-01', basis])

    def test_new_stages_keep_the_areas_own_date_for_a_child_at_risk(self):
        text = HAND_WRITTEN.replace('agency-returns: 8 working days',
                                    'urgent: {limit: at once, starts: at-risk, met-by: at-risk-ended}')
        text += ('escalation: {ladders: {between-practitioners: {stages: ['
                 '{id: workers, holder: parties, leads-to: heads, clocks: urgent}, {id: heads, holder: parties}]}}}')
        answer = self.ask({'verb': 'policy-adopt', 'input-text': text,
                           'answers': {'practitioners-stage-2-name': 'Directors'}})
        due = self.dispute([{'type': 'at-risk'}], text, answer['pack'])['result']['due']
        self.assertEqual([one['id'] for one in due if one['due'] == '2026-12-01'], ['urgent'])

    def test_renaming_a_stage_leaves_the_others_as_they_were(self):
        for scope in ('model', 'changes'):
            for area, holder, act, edition in (
                    ('leeds', 'those who disagree', 'Work together to resolve the disagreement.', 'leeds-2025'),
                    ('rutland', 'the line managers', 'Discuss the concern, and confirm the outcome in writing.',
                     'model-2026-adopted' if scope == 'model' else 'rutland-own-rules')):
                with self.subTest(area=area, scope=scope):
                    pack = self.adopt({'area': area, 'adopts': scope, **RENAMED})['pack']
                    answer = self.dispute([{'type': 'escalated'}], pack, area=area)
                    self.assertEqual([one['holder_name'] for one in answer['result']['due']], [holder])
                    self.assertEqual(answer['summary']['steps'][0]['do'], act)
                    self.assertRegex(answer['summary']['headline'], '^Resolve .* by Fri 4 Dec 2026')
                    process, = (one for one in self.show(area, pack)['ladders']
                                if one['kind'] == 'between-practitioners')
                    self.assertEqual([one['edition'] for one in process['stages'][1]['citations']], [edition])

    def test_a_renamed_stage_has_its_new_holder_and_its_old_names(self):
        pack = self.adopt({'area': 'leeds', 'practitioners-stage-3-name': 'A director'})['pack']
        for name in ('later-stages', 'senior-managers'):
            answer = self.dispute([{'type': 'escalated'}, {'type': 'escalated', 'to': name}], pack, area='leeds')
            self.assertEqual([one['holder_name'] for one in answer['result']['due']], ['a director'])

    def test_included_stages_have_a_date_for_a_child_at_risk(self):
        for area in ('east-sussex', 'wakefield', 'leeds'):
            for packs, basis in (([], 'model'), ([self.adopt({'area': area})['pack']], 'local')):
                for before in ([], [{'type': 'escalated'}]):
                    first = self.dispute([*before, {'type': 'at-risk'}], *packs, area=area)['result']['due'][0]
                    self.assertEqual([first['id'], first['due'], first['basis']],
                                     ['model-child-at-risk', '2026-12-01', basis])

    def test_an_adopted_date_for_an_included_stage_says_what_to_do(self):
        answer = self.dispute([{'type': 'escalated'}], self.adopt({'area': 'leeds'})['pack'], area='leeds')
        self.assertRegex(answer['summary']['headline'], '^Resolve .* by Fri 4 Dec 2026')

    def test_a_renamed_stage_keeps_its_other_timescales(self):
        text = HAND_WRITTEN.replace('agency-returns: 8 working days', (
            'agree: {limit: 5 working days, starts: raised, met-by: resolved}, '
            'write: {limit: 1 working day, starts: raised, met-by: [resolved, entered-chiefs]}'))
        text += ('escalation: {ladders: {between-practitioners: {stages: ['
                 '{id: workers, holder: parties, leads-to: heads, clocks: [agree, write]}, '
                 '{id: heads, holder: parties, leads-to: chiefs}, {id: chiefs, holder: parties}]}}}')
        for changes, dates in (({'practitioners-stage-1-name': 'Staff'}, ['2026-12-02', '2026-12-08']),
                               ({'practitioners-stages': '2'}, ['2026-12-08'])):
            pack = self.ask({'verb': 'policy-adopt', 'input-text': text, 'answers': changes})['pack']
            self.assertEqual([one['due'] for one in self.dispute([], text, pack)['result']['due']], dates)

    def test_renaming_a_stage_keeps_the_gaps_of_the_others(self):
        def gaps(pack):
            return {one['id'] for one in self.show('stockport', pack)['gaps']}

        for stage, dropped in (('1', set()), ('2', {'full-partnership-not-constituted'})):
            adoption = {'area': 'Stockport', 'expired-edition': 'adopt'}
            answer = self.adopt({**adoption, f'partners-stage-{stage}-name': 'Directors'})
            self.assertEqual(problems(answer), [])
            self.assertEqual(gaps(self.adopt(adoption)['pack']) - gaps(answer['pack']), dropped)

    def test_changes_apply_last_even_if_they_are_read_first(self):
        pack = self.ask({'verb': 'policy-adopt', 'input-text': HAND_WRITTEN,
                         'answers': {'limit-agency-returns': '6'}})['pack']
        self.assertEqual(self.limits(pack, HAND_WRITTEN)['agency-returns'], '6 working days')

    def first_stage(self, raised, *packs):
        record = {'safeguard-record': 1, 'kind': 'dispute', 'id': 'd-1', 'area': 'rutland', 'events': [
            {'id': 'e1', 'type': 'raised', 'at': raised, 'by': 'school', 'parties': ['school', 'police']}]}
        answer = self.ask({'verb': 'record-evaluate', 'policy': 'rutland', 'input': record, 'today': None,
                           'now': '2026-12-01T12:00'}, *packs)
        return [answer['result']['due'][0][key] for key in ('due', 'state')]

    def test_open_matters_keep_their_edition(self):
        limit = 'practitioners-stage-1-limit'
        first = self.adopt({limit: '1'})
        second = self.ask({'verb': 'policy-adopt', 'input-text': first['pack'], 'today': '2026-11-25',
                           'answers': {**first['answers'], limit: '3'}})
        third = self.adopt({limit: '4', 'amends': second['pack']})
        pack = self.adopt({limit: '5', 'amends': third['pack']})['pack']
        self.assertEqual(len(yaml.safe_load(pack)['earlier-editions']), 2)
        self.assertEqual([self.first_stage(day, pack) for day in ('2026-11-24', '2026-11-25', '2026-12-01')],
                         [['2026-11-25', 'overdue'], ['2026-11-30', 'overdue'], ['2026-12-08', 'running']])
        opened = self.ask({'verb': 'policy-adopt', 'input-text': pack.replace('\n', '\r\n'), 'today': '2027-06-01'})
        self.assertEqual([opened['uses_file'], opened['pack']], [False, pack])

        undone = self.adopt({'amends': first['pack']})['pack']
        self.assertEqual(self.first_stage('2026-12-01', undone)[0], '2026-12-03')
        delayed = self.adopt({limit: '5', 'amends': pack, 'changes-from': '1 January 2027'})
        self.assertEqual(self.first_stage('2026-12-01', delayed['pack'])[0], '2026-12-04')
        self.assertNotIn('changes-from', delayed['answers'])

    def test_changes_to_a_hand_written_file_have_editions_too(self):
        request = {'verb': 'policy-adopt', 'input-text': HAND_WRITTEN}
        first = self.ask({**request, 'today': '2026-11-25', 'answers': {'practitioners-stage-1-limit': '5'}})
        undone = self.ask({**request, 'answers': {'amends': first['pack']}})['pack']
        self.assertEqual([self.first_stage(day, undone, HAND_WRITTEN)[0]
                          for day in ('2026-11-24', '2026-11-25', '2026-12-01')],
                         ['2026-11-26', '2026-12-02', '2026-12-03'])
        saved = self.ask({**request, 'input-text': undone})['saved_changes']
        self.assertEqual(self.ask({**request, 'answers': saved['answers'], 'today': '2027-06-01'})['pack'], undone)

    def test_a_new_edition_is_for_every_council_of_the_partnership(self):
        text = HAND_WRITTEN.replace('overlays: rutland', 'overlays: [leicestershire, rutland]')
        pack = self.ask({'verb': 'policy-adopt', 'input-text': text,
                         'answers': {'practitioners-stage-1-limit': '5', 'vote-approve-budget': 'majority'}})['pack']
        self.assertEqual(self.first_stage('2026-12-01', text, pack)[0], '2026-12-08')
        self.assertEqual(yaml.safe_load(pack)['governance']['votes']['approve-budget']['rows'][0]['when'],
                         {'yes': {'at-least': {'count': 3, 'of': 'partners'}}})

    def test_a_phone_number_is_not_given_to_another_council(self):
        text = HAND_WRITTEN.replace('overlays: rutland', 'overlays: [leicestershire, rutland]')
        for key in 'by-day', 'at-night', 'designated-officer':
            answer = self.ask({'verb': 'policy-adopt', 'input-text': text, 'answers': {key: '01632 960001', **RENAMED}})
            self.assertEqual(problems(answer), [key])
            self.assertNotIn('960001', answer['pack'])

    def test_a_misleading_quorum_loads_with_a_warning(self):
        text = HAND_WRITTEN.replace('overlays: rutland', 'overlays: [leicestershire, rutland]')
        for phrase in 'the partnership chair', 'two of the three partners', 'health or lead safeguarding partners':
            pack = self.file('ours.yaml', text + 'governance: {bodies: {executive: {quorum: %s}}}' % phrase)
            self.assertRegex(self.text('policy', 'check', pack), '(?is)warning.*in a quorum')

    def test_faulty_earlier_editions_are_rejected(self):
        old = HAND_WRITTEN.replace('-arrangements', '-old').replace('2026-04', '2025-04')
        for earlier, area in (([old], 'rutland'), ([old, old], None), (['a: ['], None), ([[]], None),
                              ([old.replace('overlays: rutland', 'overlays: york')], None),
                              ([old + 'earlier-editions: []'], None)):
            text = f'{HAND_WRITTEN}earlier-editions: {json.dumps(earlier)}'
            self.assertEqual(self.ask({'verb': 'policy-adopt', 'input-text': text})['area'], area, earlier)
        self.assertIsNone(self.adopt({'amends': 'a: ['})['pack'])

    def test_text_stays_text(self):
        answer = self.adopt({'adopted-by': AWKWARD, 'level-2-name': AWKWARD, 'group-executive-name': AWKWARD,
                             'practitioners-stage-2-name': 'one\ntwo: 3', 'new-group-1-name': AWKWARD})
        self.assertEqual(problems(answer), [])
        shown = self.show('rutland', answer['pack'])
        self.assertEqual(shown['levels'][1]['name'], AWKWARD)
        self.assertEqual([body['name'] for body in shown['bodies']].count(AWKWARD), 2)
        self.assertEqual(shown['ladders'][0]['stages'][1]['name'], 'one two: 3')
        self.assertIn(AWKWARD, answer['says'])

    def test_a_saved_overlay_gives_its_answers_unless_it_was_edited(self):
        first = self.adopt({'limit-agency-returns': '8', 'by-day': '01632 960001'})
        saved = '\ufeff# Agreed in April\r\n' + first['pack'].replace('\n', '\r\n')
        again = self.ask({'verb': 'policy-adopt', 'input-text': saved, 'today': '2027-06-01'})
        self.assertEqual([again[key] for key in ('uses_file', 'answers', 'pack')],
                         [False, first['answers'], first['pack']])
        edited = self.ask({'verb': 'policy-adopt', 'input-text': saved.replace('8 working days', '7 working days')})
        self.assertEqual([edited['uses_file'], edited['pack']], [True, None])
        self.assertEqual(rows(edited)['limit-agency-returns']['questions'][0]['current'], '7 working days')

    def test_changes_go_on_top_of_a_hand_written_file(self):
        answer = self.ask({'verb': 'policy-adopt', 'input-text': HAND_WRITTEN,
                           'answers': {'practitioners-stage-2-limit': '4'}})
        limits = self.limits(HAND_WRITTEN, answer['pack'])
        self.assertEqual([limits['agency-returns'], limits['model-stage-2']], ['8 working days', '4 working days'])

    def test_a_file_need_not_name_its_timescales_or_stages(self):
        text = HAND_WRITTEN.replace('{agency-returns: 8 working days}', '{first-look: {limit: 2 working days, '
                                    'starts: notification-sent, stage: rapid-review}}')
        text += 'escalation: {ladders: {between-partners: {stages: {chief-officers: {}}}}}\n'
        found = rows(self.ask({'verb': 'policy-adopt', 'input-text': text}))
        self.assertEqual(found['limit-first-look']['label'], 'First look')
        self.assertEqual(found['partners-stage-1']['lines'][0], 'chief officers')

    def test_a_file_with_an_error_is_not_used(self):
        for text in ('', 'a: [', HAND_WRITTEN.replace('8 working', '30 working')):
            answer = self.ask({'verb': 'policy-adopt', 'input-text': text})
            self.assertEqual([answer['area'], len(answer['problems'])], [None, 1])

    def test_saved_interview_answers_can_be_given_as_text(self):
        saved = {'safeguard-pack-answers': 1, 'answers': {'area': 'York'}}
        answer = self.ask({'verb': 'policy-questions', 'input-text': json.dumps(saved)})
        self.assertEqual(answer['answers'], {'area': 'York'})


if __name__ == '__main__':
    unittest.main()
