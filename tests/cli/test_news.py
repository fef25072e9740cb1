# SPDX-License-Identifier: LGPL-2.1-or-later
"""policy news: what changed in the packs, and whom it concerns."""
import copy
import json
import os
import pathlib
import re
import unittest
import unittest.mock

import yaml

from command import CommandTest

ROOT = pathlib.Path(os.environ['SAFEGUARD_SOURCE_ROOT'])
PACKS = ROOT / 'src' / 'packs'
TODAY = ('--on', '2026-12-26')
TOWN = '''safeguard-pack: 1
id: ourtown-2025
area: ourtown
title: Arrangements of Ourtown
in-force: {from: 2025-01-01}
published: 2025-01-01
builds-on: [england]
sources: {paper: {title: The paper}}
contacts:
  by-day: {name: the front door, telephone: 01632 960001, concerns: office-hours,
           cite: {document: paper, section: Contacts}}
timescales:
  feedback: {name: Word to the referrer, limit: 5 working days, starts: referral-received, note: in writing,
             cite: {document: paper, section: Referrals}}
thresholds:
  levels:
    - {number: 1, id: one, name: Universal, cite: {document: paper}}
    - {number: 2, id: two, name: Early help, cite: {document: paper}}
    - {number: 3, id: three, name: Targeted, cite: {document: paper}}
  table:
    rows:
      - {id: several, when: {any: [complex-needs, goes-missing]}, then: {level: 2},
         cite: {document: paper, section: Levels}}
      - {id: well, when: good-progress, then: {level: 1}, cite: {document: paper}}
  routes:
    professional: {id: door, name: the Hub, cite: {document: paper}}
'''


def altered(text, *pairs):
    for was, now in pairs:
        assert was in text, was
        text = text.replace(was, now, 1)
    return text


def bundled(name, *pairs):
    return altered((PACKS / name).read_text(), *pairs)


def told(answer):
    return [(one['topic'], one['concerns'], one['message']) for one in answer['changes']]


def values(changes):
    return [(one['topic'], one['was']['says'], one['is']['says']) for one in changes]


class NewsTest(CommandTest):
    """Ourtown is installed on the machine."""

    def setUp(self):
        super().setUp()
        self.installed = self.folder / 'data' / 'safeguard' / 'packs'
        self.installed.mkdir(parents=True)
        (self.installed / 'ourtown.yaml').write_text(TOWN)
        patch = unittest.mock.patch.dict(os.environ, XDG_DATA_HOME=str(self.folder / 'data'))
        patch.start()
        self.addCleanup(patch.stop)

    def draft(self, *texts):
        return ('policy', 'news', *TODAY,
                *(word for i, text in enumerate(texts) for word in ('--packs', self.file(f'{i}.yaml', text))))

    def said(self, *arguments):
        out = self.text(*arguments)
        self.assertLessEqual(len(out.splitlines()), 25, out)
        return ' '.join(out.split())


class Drafts(NewsTest):
    def test_a_contact_a_limit_and_a_level(self):
        asked = self.draft(altered(TOWN, ('960001', '960009'), ('5 working', '3 working'), ('level: 2', 'level: 3')))
        answer = self.answer(*asked)
        self.assertEqual(told(answer), [
            ('contacts', 'Ourtown', 'the front door, telephone number: now 01632 960009, was 01632 960001'),
            ('limits', 'Ourtown', 'Word to the referrer: now 3 working days, was 5 working days'),
            ('levels', 'Ourtown', 'Level of need, with complex needs or goes missing: now level 3, was level 2')])
        self.assertEqual((answer['details'], answer['reworded'], answer['past']), ([], 0, []))
        said = self.said(*asked)
        for part in ('was 01632 960001 (The paper, Contacts)', 'was 5 working days (The paper, Referrals)',
                     'was level 2 (The paper, Levels)'):
            self.assertIn(part, said)

    def test_nothing(self):
        self.assertEqual(self.said(*self.draft('# A remark.\n' + TOWN)), 'The given packs would change nothing.')
        other = self.draft(altered(TOWN, ('960001', '960009')))
        self.assertEqual(self.said(*other, 'kent'), 'The given packs would change nothing for Kent.')

    def test_an_edition_to_come(self):
        asked = self.draft(altered(TOWN, ('ourtown-2025', 'ourtown-2027'), ('from: 2025-01-01', 'from: 2027-04-01'),
                                   ('5 working', '3 working')))
        self.assertEqual([(one['topic'], one['from']) for one in self.answer(*asked)['changes']],
                         [('limits', '2027-04-01'), ('editions', None)])
        self.assertIn('Ourtown, from 1 Apr 2027. Word to the referrer: now 3 working days', self.said(*asked))

    def test_an_edition_that_ends(self):
        answer = self.answer(*self.draft(altered(TOWN, ('from: 2025-01-01', 'from: 2025-01-01, to: 2027-03-31'))))
        self.assertIn(('editions', 'Ourtown', '"Arrangements of Ourtown": now in force from 1 Jan 2025 to 31 Mar 2027, '
                       'was in force from 1 Jan 2025'), told(answer))

    def test_an_overlay_on_an_area_without_a_pack(self):
        answer = self.answer(*self.draft('''safeguard-pack: 1
id: numbers
overlays: isles-of-scilly
title: Numbers
in-force: {from: 2026-06-01}
contacts: {at-night: {name: the duty team, telephone: 01632 960002, concerns: out-of-hours}}
'''))
        self.assertEqual(told(answer), [
            ('contacts', 'Isles of Scilly', 'the duty team: new, 01632 960002'),
            ('editions', 'Isles of Scilly', 'New overlay "Numbers", in force from 1 Jun 2026')])
        self.assertEqual(answer['changes'][0]['from'], '2026-06-01')

    def test_new_areas_are_one_line(self):
        asked = self.draft(*(TOWN.replace('ourtown', f'town-{letter}') for letter in 'abcdefghijkl'))
        self.assertRegex(self.said(*asked), '^Changes in the given packs New areas: Town A, .* and 5 more.$')
        self.assertIn(('contacts', 'Town C', 'the front door: new, 01632 960001'),
                      told(self.answer(*asked, 'town', 'c')))

    def test_all_contacts_of_an_area_are_on_the_first_screen(self):
        more = ''.join(f'  {when}: {{name: the team for {when}, telephone: 01632 96001{i}, concerns: {when},\n'
                       '    cite: {document: paper}}\n' for i, when in enumerate(('out-of-hours', 'allegations')))
        town = altered(TOWN.replace('ourtown', 'newtown'), ('timescales:', more + 'timescales:'),
                       ('The paper', 'The paper of the safeguarding children partnership of Newtown and its villages'))
        said = self.said(*self.draft(town), '--since', '2026-12-26', 'newtown')
        for number in ('960001', '960010', '960011'):
            self.assertIn(number, said)

    def test_a_draft_that_cannot_be_used(self):
        for text in (TOWN, TOWN.replace('ourtown', 'newtown')):
            first = self.answer(*self.draft(altered(text, ('goes-missing', 'goes-mising'))))['changes'][0]
            self.assertEqual(first['topic'], 'problems')
            self.assertIn('goes-mising', first['message'])

    def test_no_such_area(self):
        self.assert_refused(('policy', 'news', 'ourtwon'), 'unknown-area', 'ourtown')


class Wording(NewsTest):
    """Rewording is not a change of rule, and no change to a text goes unreported."""

    DUTY = '''  duties:
    - {id: local-help, name: Local help, when: complex-needs, do: offer help, cite: {document: paper},
       who: the school nurse, by: within five working days, agreement: the family must agree}
'''

    def change(self, was, now):
        (self.installed / 'ourtown.yaml').write_text(TOWN + self.DUTY)
        return self.draft(altered(TOWN + self.DUTY, (was, now)))

    def test_other_wording_is_counted_and_listed(self):
        asked = self.draft(altered(TOWN, ('in writing', 'by letter'), ('section: Levels', 'section: Needs')))
        answer = self.answer(*asked)
        self.assertEqual((answer['changes'], answer['text_changes'], answer['reworded']), ([], [], 2))
        self.assertEqual([(one['path'], one['was'], one['is']) for one in answer['rewordings']],
                         [('timescales/feedback/note', 'in writing', 'by letter'),
                          ('thresholds/table/rows/several/cite/section', 'Levels', 'Needs')])
        self.assertIn('2 places', self.said(*asked))
        self.assertIn('by letter', self.text(*asked, '--explain', columns=200))

    def test_who_and_when_are_shown_for_the_reader_to_check(self):
        """The first three mean the same and the others do not. The library cannot tell which is which."""
        for topic, was, now in (('law', 'the family must agree', 'you need consent from the family'),
                                ('law', 'within five working days', 'in no more than 5 working days'),
                                ('contacts', 'the Hub', 'the team at the Hub'),
                                ('law', 'the school nurse', 'the school governor'),
                                ('law', 'the family must agree', 'the family need not agree'),
                                ('contacts', 'the front door', 'the duty desk'),
                                ('limits', 'Word to the referrer', 'Word by day 2'),
                                ('levels', 'Early help', 'Family help')):
            with self.subTest(now=now):
                asked = self.change(was, now)
                answer = self.answer(*asked)
                self.assertEqual((answer['changed'], answer['changes'], answer['details'], answer['reworded']),
                                 (True, [], [], 0))
                self.assertEqual(values(answer['text_changes']), [(topic, was, now)])
                self.assertRegex(self.said(*asked), f'Wording changed .*"{now}", was "{was}"')

    def test_another_number_period_agency_or_name_is_a_change(self):
        for topic, was, now in (('law', 'within five working days', 'within ten working days'),
                                ('law', 'within five working days', 'within five days'),
                                ('law', 'the school nurse', 'the police'),
                                ('law', 'offer help', 'call 101'),
                                ('law', 'offer help', 'write to help@example.org'),
                                ('limits', 'Word to the referrer', 'Word within 2 days'),
                                ('contacts', 'the Hub', 'the Bridge')):
            with self.subTest(now=now):
                asked = self.change(was, now)
                answer = self.answer(*asked)
                self.assertEqual((values(answer['changes']), answer['text_changes']), ([(topic, was, now)], []))
                self.assertIn(now, self.said(*asked))

    def test_a_new_id_is_a_change(self):
        answer = self.answer(*self.change('id: door, name: the Hub', 'id: desk, name: the desk'))
        self.assertEqual(values(answer['changes']), [('contacts', 'the Hub', 'the desk')])

    def test_rewording_a_rule_does_not_hide_a_change_to_it(self):
        asked = self.change('the front door, telephone: 01632 960001', 'the main door, telephone: 01632 960009')
        answer = self.answer(*asked)
        self.assertEqual((values(answer['changes']), values(answer['text_changes'])),
                         ([('contacts', '01632 960001', '01632 960009')],
                          [('contacts', 'the front door', 'the main door')]))
        self.assertRegex(self.said(*asked), '960009.*Wording changed')

    def test_the_reworded_release(self):
        answer = self.answer('policy', 'news', *TODAY, '--since', '2026.12.26', 'stockport')
        reworded = [one['was']['says'] for one in answer['text_changes']]
        for text in ('members of the public who worry about a child', 'the social worker on duty'):
            self.assertIn(text, reworded)
            self.assertNotIn(text, [one['was']['says'] for one in answer['changes']])
        self.assertFalse([one for one in answer['details']
                          if one['how'] == 'altered' and one['path'].endswith(('/who', '/at-once', '/agreement'))])


class Steps(NewsTest):
    def coventry(self, *pairs):
        return self.answer(*self.draft(bundled('areas/coventry.yaml', *pairs)))

    def test_who_takes_it(self):
        renamed = ('name: The heads of service', 'name: The directors')
        other_id = (('[heads-of-service]', '[directors]'), ('id: heads-of-service', 'id: directors'))
        for pairs, member in (((renamed,), 'text_changes'), ((renamed, *other_id), 'changes')):
            answer = self.coventry(*pairs)
            self.assertEqual(values(answer[member]), [('disagreements', 'The heads of service', 'The directors')])
            self.assertEqual((len(answer['changes'] + answer['text_changes']), answer['reworded']), (1, 0))
        self.assertEqual(told(self.coventry(('The heads of service', 'The Heads of Service'))), [])

    def test_the_name_of_its_holder(self):
        town = TOWN + '''actors: {arbiter: {name: the chair, cite: {document: paper}}}
escalation:
  ladders:
    between-practitioners:
      stages: [{id: last, name: Decision, holder: arbiter, cite: {document: paper}}]
      cite: {document: paper}
'''
        (self.installed / 'ourtown.yaml').write_text(town)
        self.assertIn('"the director", was "the chair"',
                      self.said(*self.draft(altered(town, ('the chair', 'the director')))))

    def test_events_are_named(self):
        change, = self.coventry(('starts: entered-line-managers', 'starts: authority-aware'))['changes']
        self.assertEqual((change['was']['says'], change['is']['says']),
                         ('reaching the stage "Their line managers"', '"the council became aware"'))
        change, = self.coventry(('withdrawn, entered-line-managers', 'withdrawn, left-line-managers'))['changes']
        self.assertIn('added leaving the stage "Their line managers"', change['message'])

    def test_its_limit_is_told_once(self):
        longer = ('limit: 1 working day', 'limit: 2 working days')
        self.assertEqual(told(self.coventry(longer)),
                         [('limits', 'Coventry',
                           'Resolution by front-line staff: now 2 working days, was 1 working day, suggested')])

    def test_it_is_put_under_another_limit(self):
        change, = self.coventry(('leads-to: [heads-of-service]',
                                 'leads-to: [heads-of-service]\n          clocks: [line-managers-agree]'))['changes']
        self.assertEqual((change['topic'], change['is']['says']), ('disagreements', '1 working day'))


class Whom(NewsTest):
    NATIONAL = ('limit: 45 working days', 'limit: 40 working days')
    SAYS = 'Child and family assessment: now 40 working days, was 45 working days'

    def test_national_rules_are_told_once(self):
        asked = self.draft(bundled('england-2023.yaml', self.NATIONAL))
        change, = self.answer(*asked)['changes']
        self.assertEqual((change['message'], change['every_area']), (self.SAYS, True))
        self.assertNotIn('ourtown', change['but'])
        for area in ('ourtown', 'Isles of Scilly'):
            self.assertEqual(told(self.answer(*asked, area)), [('limits', 'every area', self.SAYS)])

    def test_an_area_with_a_rule_of_its_own(self):
        own = re.search(r'^  ([a-z-]+):\n    name: Child and family assessment$', bundled('england-2023.yaml'), re.M)
        (self.installed / 'ourtown.yaml').write_text(altered(TOWN, ('feedback', own[1])))
        asked = self.draft(bundled('england-2023.yaml', self.NATIONAL))
        change, = self.answer(*asked)['changes']
        self.assertIn('ourtown', change['but'])
        self.assertRegex(change['concerns'], '^every area except ')
        self.assertEqual(told(self.answer(*asked, 'ourtown')), [])

    def test_a_region(self):
        asked = self.draft(bundled('areas/london.yaml', ('limit: 5 working days', 'limit: 4 working days')))
        change = self.answer(*asked)['changes'][0]
        self.assertEqual((change['topic'], change['concerns']), ('limits', 'all areas in London'))
        self.assertLessEqual({'islington', 'sutton'}, set(change['areas']))
        self.assertFalse(self.answer(*asked, 'ourtown')['changed'])

    def test_what_came_to_a_list(self):
        asked = self.draft(bundled('england-duties.yaml',
                                   ('any: [immediate-danger, overdose', 'any: [suicidal, immediate-danger, overdose')))
        self.assertIn(('law', 'every area', 'Duty "Immediate protection", when it applies: added suicidal'),
                      told(self.answer(*asked, 'ourtown')))

    def test_a_sign_that_became_graver_is_not_said_to_be_gone(self):
        asked = self.draft(bundled('england-duties.yaml', ('      - radicalisation\n', ''),
                                   ('    stand:\n', '    stand:\n      - radicalisation\n')))
        self.assertIn('Significant harm, signs: now sufficient on its own: radicalisation',
                      [one[2] for one in told(self.answer(*asked, 'ourtown'))])

    def test_an_edition_that_has_run_out_and_still_answers(self):
        ended = altered(TOWN, ('from: 2025-01-01', 'from: 2025-01-01, to: 2025-12-31'))
        (self.installed / 'ourtown.yaml').write_text(ended)
        change, = self.answer(*self.draft(altered(ended, ('960001', '960009'))))['changes']
        self.assertEqual((change['was']['says'], change['is']['says']), ('01632 960001', '01632 960009'))

    def test_a_past_edition(self):
        asked = self.draft(bundled('england-2018.yaml', self.NATIONAL))
        answer = self.answer(*asked)
        self.assertEqual((answer['changes'], told(answer['past'][0])), ([], [('limits', 'every area', self.SAYS)]))
        self.assertIn('Changes to past editions: england-2018 (1).', self.said(*asked))
        self.assertIn(self.SAYS, self.text(*asked, '--explain', columns=200))


class Releases(NewsTest):
    def test_since_the_release_before(self):
        answer = self.answer('policy', 'news', 'ourtown')
        self.assertLess(answer['first_version'], answer['second_version'])
        self.assertEqual(answer['new_areas'], [], 'what people installed of their own is no news')

    def test_since_the_oldest(self):
        for since, notice in (('2026-12-26', False), ('2026.12.26', False), ('26 Dec 2026', False),
                              ('2020-01-01', True)):
            answer = self.answer('policy', 'news', *TODAY, '--since', since, 'ourtown')
            self.assertEqual((answer['first_version'], answer['notice'] is not None), ('2026.12.26', notice))
            self.assertIn('Copies of the published yearly report', [one['about'] for one in answer['changes']])
        self.assertIn('from before 26 Dec 2026', self.said('policy', 'news', '--since', '2020-01-01'))

    def test_a_part_of_the_national_rules_is_a_detail(self):
        answer = self.answer('policy', 'news', *TODAY, '--since', '2026-12-26', 'ourtown')
        parts = {'england-incidents', 'england-time-limits'}
        self.assertFalse(parts & {one['about'] for one in answer['changes']})
        self.assertLessEqual(parts, {one['edition'] for one in answer['details'] if one['how'] == 'added'})

    def test_who_is_rung_is_said_in_words(self):
        package = self.installed / 'published'
        package.mkdir()
        (package / 'safeguard-packs.version').write_text('2098.01.01\n')
        (package / 'england-2023.yaml').write_text(bundled('england-2023.yaml', ('      contact: allegations\n', '')))
        answer = self.answer('policy', 'news', *TODAY, 'ourtown')
        self.assertEqual([one['was']['says'] for one in answer['changes'] if one['about'].endswith(', contact')],
                         ['the designated officer'])

    def test_nothing_since(self):
        self.assertRegex(self.said('policy', 'news', '--since', '2099-01-01'), '^Nothing has changed since ')

    def test_a_draft_too(self):
        answer = self.answer(*self.draft(altered(TOWN, ('960001', '960009'))), '--since', '2026-12-26', 'ourtown')
        self.assertLessEqual({'Copies of the published yearly report', 'the front door, telephone number'},
                             {one['about'] for one in answer['changes']})

    def test_a_package_that_was_installed(self):
        package = self.installed / 'published'
        package.mkdir()
        (package / 'safeguard-packs.version').write_text('2098.01.01\n')
        (package / 'london.yaml').write_text(bundled('areas/london.yaml', ('limit: 5 working', 'limit: 4 working')))
        answer = self.answer('policy', 'news', *TODAY)
        self.assertEqual((answer['first_version'], answer['second_version'], answer['changes'][0]['concerns']),
                         ((PACKS / 'VERSION').read_text().strip(), '2098.01.01', 'all areas in London'))
        self.assertFalse(self.answer('policy', 'news', '--since', '2098-01-01')['changed'])

    def test_what_a_pin_holds_back(self):
        with unittest.mock.patch.dict(os.environ, SAFEGUARD_PACKS_VERSION='2026.12.26'):
            answer = self.answer('policy', 'news', *TODAY, 'ourtown')
        self.assertRegex(answer['headline'], '^The 26 Dec 2026 packs are pinned')
        self.assertIn('Copies of the published yearly report', [one['about'] for one in answer['changes']])

    def test_no_day(self):
        self.assertEqual(self.run_command('policy', 'news', '--since', 'spring')[0], 1)
        self.assert_refused(('policy', 'news', '--on', '2005-01-01'), 'no-edition')


def leaves(value, path=()):
    if isinstance(value, (dict, list)):
        for key, inside in value.items() if isinstance(value, dict) else enumerate(value):
            yield from leaves(inside, (*path, key))
    else:
        yield path


def typed(value):
    if isinstance(value, dict):
        return {key: typed(item) for key, item in value.items()}
    if isinstance(value, list):
        return [typed(item) for item in value]
    if value in ('true', 'false'):
        return value == 'true'
    return int(value) if re.fullmatch('0|[1-9][0-9]{0,14}', value) else value


class NothingIsUntold(NewsTest):
    def test_every_section(self):
        """Of each part of each section the first and the last value is altered."""
        seen = set()
        for path in (PACKS / 'stockport-2019.yaml', PACKS / 'england-2026.yaml', PACKS / 'england-duties.yaml',
                     PACKS / 'england-time-limits.yaml',
                     PACKS / 'bank-holidays-england-and-wales.yaml', PACKS / 'areas' / 'london.yaml',
                     ROOT / 'tests' / 'policy' / 'packs' / 'wrenford-2024.yaml', PACKS / 'england-2023.yaml'):
            pack = typed(yaml.load(path.read_text(), Loader=getattr(yaml, 'CBaseLoader', yaml.BaseLoader)))  # nosec
            (self.installed / 'ourtown.yaml').write_text(path.read_text())
            parts = {}
            for leaf in leaves(pack):
                deep = leaf[0] in ('thresholds', 'reviews', 'escalation', 'governance', 'calendar', 'funding')
                parts.setdefault(leaf[:2 if deep else 1], []).append(leaf)
            for part in sorted(set(parts) - seen - {('id',), ('area',), ('safeguard-pack',)}):
                ruling = [leaf for leaf in parts[part] if 'cite' not in leaf] or parts[part]
                for leaf in {ruling[0], ruling[-1]}:
                    with self.subTest(pack=pack['id'], leaf=leaf):
                        if self.is_told(pack, leaf):
                            seen.add(part)
        sections = set(json.loads((PACKS / 'safeguard-pack.schema.json').read_text())['properties'])
        frame = {'id', 'area', 'safeguard-pack', 'needs-library', 'overlays', 'beside', 'decides', 'replaced', 'note',
                 'adopts', 'earlier-editions', 'reasons'}
        self.assertEqual(sections - frame - {part[0] for part in seen}, set())

    def is_told(self, pack, leaf):
        """False if what it was altered to is no pack; fails if that is one, and nothing is said."""
        draft = holder = copy.deepcopy(pack)
        for key in leaf[:-1]:
            holder = holder[key]
        value = holder[leaf[-1]]
        holder[leaf[-1]] = (not value if isinstance(value, bool) else value + 1 if isinstance(value, int)
                            else re.sub(r'^(\d{4})-', lambda year: f'{int(year[1]) - 1}-', value)
                            if re.match(r'\d{4}-', value) else value + 's')
        status, out, _err = self.run_command('policy', 'news', *TODAY, '--json', pack['area'],
                                             '--packs', self.file('draft.json', json.dumps(draft)))
        if status == 0:
            answer = json.loads(out)
            self.assertTrue(answer['changed'])
            self.assertTrue(answer['changes'] or answer['past'] or answer['details'] or answer['reworded']
                            or answer['text_changes'])
        return status == 0


if __name__ == '__main__':
    unittest.main()
