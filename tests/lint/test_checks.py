# SPDX-License-Identifier: LGPL-2.1-or-later
"""The checks fail where they should: each on a small example of what it forbids."""
import pathlib
import shutil
import tempfile
import textwrap
import unittest
import xml.etree.ElementTree as ElementTree

import check_code_names
import check_codes
import check_constants
import check_enums
import check_digit_separators
import check_file_jobs
import check_floors
import check_gir
import check_hidden_data
import check_limits
import check_linters
import check_links
import check_modules
import check_symbols
import check_task_fields
import check_texts
import check_releases
import check_wording
import count_national_ids
import house


class NationalIds(unittest.TestCase):
    def test_ids_are_counted_in_code_and_macros_but_not_in_comments(self):
        ids = count_national_ids.list_ids({'facts': {'young-carer': {}, 'age': {}},
                                           'timescales': {'visit': {'starts': 'plan-began'}}})
        code = '#define YC "young-carer"\nf (YC, YC, "plan-began", "age", "other-id"); /* "young-carer" */'
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'a.c')
            path.write_text(code)
            uses = count_national_ids.count_uses(count_national_ids.read_code(path), {f'"{id}"' for id in ids})
        self.assertEqual(uses, 3)


class TaskFields(unittest.TestCase):
    def test_each_field_counts_however_it_is_declared(self):
        pair = 'typedef struct\n{\n  int a, b;\n} Pair;\n'
        for body, n_fields in (('int a; /* one; or two, */ const char *b, *c;', 3),
                               ('guint a : 1, b : 1;', 2),
                               ('void (*a) (int b, int c);', 1),
                               ('Pair a; const Pair *b;', 3),
                               ('struct { int a; int b; } c;', 2)):
            structs = check_task_fields.find_structs(f'{pair}typedef struct _Task\n{{\n  {body}\n}} Task;\n')
            self.assertEqual(check_task_fields.count_fields('Task', structs), n_fields, body)


class HiddenData(unittest.TestCase):
    KIND = {'kinds/fund/kind.c': 'const SafeguardKind safeguard_kind_fund = {\n    .name = "fund",\n};\n'}

    def check(self, name, statement, caches=()):
        code = f'/* A file. */\nstatic void\nwork (void)\n{{\n  {statement};\n}}\n'
        return list(check_hidden_data.find_problems({name: code, **self.KIND}, caches))

    def test_each_way_of_writing_is_reported_with_its_line(self):
        for call in ('g_object_set_data', 'g_object_set_qdata_full', 'g_object_replace_qdata', 'g_object_steal_data'):
            [problem] = self.check('kinds/risk/a.c', f'{call} (result, KEY, value)')
            self.assertIn('src/kinds/risk/a.c:5: work()', problem)
        self.assertEqual(self.check('links/a.c', '/* g_object_set_data (result) */ g_object_get_data (a, KEY)'), [])

    def test_a_cache_allows_one_write_in_its_function_and_must_exist(self):
        write, caches = 'g_object_replace_qdata (policy)', [('area/a.c', 'work')]
        self.assertEqual(self.check('area/a.c', write, caches), [])
        self.assertEqual(len(self.check('area/a.c', f'{write}; {write}', caches)), 1)
        self.assertEqual(len(self.check('area/a.c', write, [('area/a.c', 'other')])), 2)
        self.assertIn('Remove work()', self.check('area/a.c', 'return', caches)[0])

    def test_area_must_not_recognise_a_kind(self):
        for code, is_wrong in (('g_str_equal (self->kind->name, "fund")', True),
                               ('strcmp ("fund",\n safeguard_area_record_get_kind (self))', True),
                               ('g_strcmp0 (type->kind, "fund")', True),
                               ('g_str_equal (kind->name, FUND)', True),
                               ('result->kind == &safeguard_kind_fund', True),
                               ('g_str_equal (type->kind, kind->name)', False),
                               ('safeguard_json_add_text (json, "kind", kind->name)', False),
                               ('g_param_spec_object ("fund", NULL)', False),
                               ('result->kind->sees_later_events', False)):
            self.assertEqual(len(self.check('area/a.c', code)), is_wrong, code)
            self.assertEqual(self.check('links/a.c', code), [], code)


class Releases(unittest.TestCase):
    def test_a_missing_date_or_commit_and_a_different_date_are_reported(self):
        news = '## 1.1.0 (2 January 2027)\n## 1.0.0 (26 November 2026)\n'
        changelog = 'libsafeguard (1.1.0-1) unstable\n\n -- A <a@b.example>  Sat, 02 Jan 2027 13:00:00 +0000\n'
        releases = f"| 1.0.0 | `{'a' * 40}` | none |\n"
        for arguments, n_problems in (((news, changelog, releases, '1.1.0'), 0),
                                      ((news, changelog, releases, '1.2.0'), 1),
                                      ((news.replace(' (26 November 2026)', ''), changelog, releases, '1.1.0'), 1),
                                      ((news, changelog.replace('02 Jan', '01 Jan'), releases, '1.1.0'), 1),
                                      ((news, changelog, '', '1.1.0'), 1)):
            self.assertEqual(len(list(check_releases.find_problems(*arguments))), n_problems, arguments)


class Wording(unittest.TestCase):
    def test_only_wording_and_parts_of_ids_are_reported(self):
        for call, is_wrong in (('g_str_has_suffix (stage->id, "managers")', True),
                               ('strstr (get_text (step),\n "late")', True),
                               ('g_str_equal (item->headline, other)', True),
                               ('strcmp (safeguard_finding_get_message (peek (list, 0)), text)', True),
                               ('g_str_equal (heading, "Checklist")', True),
                               ('g_strcmp0 (outcome, "not known")', True),
                               ('g_strcmp0 (row->who, SEE_THE_RECORD)', True),
                               ('g_str_equal (label (self, row), rows[i].label)', True),
                               ('g_str_has_suffix (name, ".json")', False),
                               ('g_str_equal (item->id, "quorum")', False),
                               ('g_str_has_suffix (item->headline,\n ".")', False),
                               ('g_str_has_prefix (key, "x-")', False)):
            found = list(check_wording.find_comparisons(
                f'#define SEE_THE_RECORD "see the record"\nrank (void)\n{{\n  return {call};\n}}\n'))
            self.assertEqual(found, [('rank', 4)] * is_wrong, call)

    def test_a_script_must_not_search_a_message(self):
        for code, names in (("summary.headline.startsWith('Call')", ['headline']), ("says === 'overdue'", ['says']),
                            ("'late' in error.message", ['message']), ("error['remedy'].find(word)", ['remedy']),
                            ("short.replace(/\\.$/, '')", []), ("item.state === 'overdue'", [])):
            self.assertEqual([name for name, _line in check_wording.find_script_comparisons(code)], names, code)

    def test_an_allowed_place_needs_a_reason(self):
        self.assertEqual(check_wording.read_allowed('# Why.\nfile: one two\n'), {('file', 'one'), ('file', 'two')})
        self.assertRaises(SystemExit, check_wording.read_allowed, '# Why.\nfile: one\n\nother: two\n')


class Floors(unittest.TestCase):
    def edges(self, tree):
        with tempfile.TemporaryDirectory() as folder:
            source = pathlib.Path(folder, 'src')
            for name, text in tree.items():
                path = source / name
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text)
            return list(check_floors.include_edges(source))

    def test_down_is_allowed_up_and_sideways_are_not(self):
        self.assertEqual(len(self.edges({
            'base/safeguard-a-private.h': '',
            'ruling/safeguard-b.c': '#include "safeguard-a-private.h"\n'})), 1)
        for user, used, wrong in (('ruling', 'base', False), ('base', 'ruling', True),
                                  ('thresholds', 'reviews', True), ('policy', 'reviews', False),
                                  ('record', 'record', False), ('cli', 'door', False),
                                  ('kitchen', 'base', True), ('door', 'policy', False)):
            edges = self.edges({f'{used}/safeguard-a-private.h': '',
                                f'{user}/safeguard-b.c': '#include "safeguard-a-private.h"\n'})
            self.assertEqual(bool(list(check_floors.judge(edges))), wrong, (user, used))

    def test_the_command_has_only_the_public_headers_of_some_modules(self):
        for header, wrong in (('safeguard-a-private.h', True), ('safeguard/safeguard-a.h', False)):
            edges = self.edges({'office/safeguard-a-private.h': '', 'office/safeguard-a.c': '',
                                'cli/safeguard-b.c': f'#include "{header}"\n'})
            self.assertEqual((len(edges), bool(list(check_floors.judge(edges)))), (1, wrong), header)

    def test_a_public_header_belongs_to_the_room_of_its_source(self):
        edges = self.edges({'ruling/safeguard-r.c': '',
                            'base/safeguard-b.c': '#include <safeguard/safeguard-r.h>\n'})
        self.assertIn('higher floor', list(check_floors.judge(edges))[0])

    def test_the_core_cannot_use_a_tool(self):
        for user, wrong in (('kinds/fund', True), ('picture', True), ('tools/report', False), ('door', False)):
            includes = self.edges({'tools/year/safeguard-a-private.h': '',
                                   f'{user}/safeguard-b.c': '#include "safeguard-a-private.h"\n'})
            calls = check_floors.call_edges('tools_year_safeguard-a.c.o:\n0 T safeguard_a\n'
                                            f'{user.replace("/", "_")}_safeguard-b.c.o:\n U safeguard_a\n')
            self.assertEqual(len(list(check_floors.judge([*includes, *calls]))), 2 * wrong, user)

    def test_a_circle_on_one_floor(self):
        edges = [('pack', 'record', 'a'), ('record', 'pack', 'b')]
        self.assertEqual(list(check_floors.judge(edges)),
                         ['a circle of rooms: pack -> record -> pack'])

    def test_calls(self):
        listing = textwrap.dedent('''\
            base_safeguard-a.c.o:
            0000 T safeguard_a_new
                 U safeguard_b_new
                 U g_free

            ruling_safeguard-b.c.o:
            0000 T safeguard_b_new
                 U safeguard_a_new
            ''')
        edges = list(check_floors.call_edges(listing))
        self.assertEqual([edge[:2] for edge in edges], [('base', 'ruling'), ('ruling', 'base')])
        self.assertIn('base calls safeguard_b_new: ruling is on a higher floor than base',
                      list(check_floors.judge(edges)))


class Symbols(unittest.TestCase):
    GOOD = 'SAFEGUARD_1.0 {\nglobal:\n  safeguard_a;\n  safeguard_b;\nlocal:\n  *;\n};\n'

    def test_a_good_map(self):
        self.assertEqual(check_symbols.mapped(self.GOOD), ({'safeguard_a', 'safeguard_b'}, []))

    def test_what_a_map_must_not_be(self):
        for text, word in ((self.GOOD.replace('safeguard_a', 'safeguard_z'), 'sorted'),
                           (self.GOOD.replace('safeguard_b', 'safeguard_b*'), 'pattern'),
                           (self.GOOD.replace('safeguard_b', 'safeguard_a'), 'twice'),
                           (self.GOOD.replace('  *;\n', ''), 'hides nothing')):
            self.assertTrue(any(word in complaint for complaint in check_symbols.mapped(text)[1]),
                            word)

    def test_each_name_has_one_version(self):
        later = self.GOOD + '\nSAFEGUARD_1.1 {\nglobal:\n  safeguard_a_new;\n} SAFEGUARD_1.0;\n'
        header = ('SAFEGUARD_AVAILABLE_IN_1_1\nG_DECLARE_FINAL_TYPE (A, safeguard_a, S, A, B)\n'
                  'SAFEGUARD_AVAILABLE_IN_1_0\nSafeguardA *safeguard_a_new (void);\n'
                  'SAFEGUARD_AVAILABLE_IN_1_0\nconst char *const *\nsafeguard_b (int b);\n')
        in_map = check_symbols.versions_in_map(later)
        in_header = check_symbols.versions_in_headers(header)

        self.assertEqual(check_symbols.mapped(later)[1], [])
        self.assertEqual(in_map, {'safeguard_a': '1.0', 'safeguard_b': '1.0',
                                  'safeguard_a_new': '1.1'})
        self.assertEqual(in_header, {'safeguard_a_get_type': '1.1', 'safeguard_a_new': '1.0',
                                     'safeguard_b': '1.0'})
        self.assertEqual(list(check_symbols.compare_versions(in_map, in_header, 'its header')),
                         ['safeguard_a_new is of 1.1 in the map, and of 1.0 in its header'])

    def test_three_sets_that_differ(self):
        self.assertEqual(list(check_symbols.compare({'a'}, {'a'}, {'a'})), [])
        self.assertEqual(len(list(check_symbols.compare({'a'}, {'b'}, {'c'}))), 4)


class Gir(unittest.TestCase):
    SPACE = '''<namespace xmlns="http://www.gtk.org/introspection/core/1.0"
        xmlns:c="http://www.gtk.org/introspection/c/1.0">
      <function name="f" c:identifier="safeguard_f" {version}>{doc}
        <return-value><doc>text</doc><type name="utf8" c:type="char*"/></return-value>
        <parameters><parameter name="a" {direction}>{parameter}<type name="{type}"/></parameter>
        </parameters></function></namespace>'''
    GOOD = {'version': 'version="1.0"', 'doc': '<doc>f</doc>', 'parameter': '<doc>a</doc>',
            'type': 'gint', 'direction': ''}
    BLOCK = ' * safeguard_f:\n * @a: a\n *\n * Returns: (transfer full): text\n'

    def complaints(self, block=BLOCK, **changes):
        space = ElementTree.fromstring(self.SPACE.format(**{**self.GOOD, **changes}))
        blocks = check_gir.doc_blocks([f'/**\n{block} */\n'])
        return list(check_gir.complaints_about(space, blocks))

    def test_a_good_function(self):
        self.assertEqual(self.complaints(), [])

    def test_what_is_missing_or_unfit(self):
        unowned = self.BLOCK.replace('(transfer full): ', '')
        for word, found in (('Since', self.complaints(version='')),
                            ('not documented', self.complaints(doc='')),
                            ('parameter a', self.complaints(parameter='')),
                            ('cannot use', self.complaints(type='GLib.List')),
                            ('annotated (out)', self.complaints(direction='direction="out"')),
                            ('who owns', self.complaints(block=unowned))):
            self.assertEqual(len(found), 1, (word, found))
            self.assertIn(word, found[0])


class Enums(unittest.TestCase):
    def test_every_change_is_told(self):
        before = check_enums.parse('A = 1\nB = 2\nC = 3\n')
        now = check_enums.parse(check_enums.listing([('A', '1'), ('B', '4'), ('D', '5')]))
        found = list(check_enums.compare(before, now))
        self.assertEqual([line.split()[0] for line in found], ['B', 'C', 'D'])
        self.assertEqual(list(check_enums.compare(before, before)), [])

    def test_constants(self):
        name = 'SAFEGUARD_FUND_EVENT_IN_KIND'
        for released, declared, introspected, n_problems in (
                ({name}, {name}, {name: 'in-kind'}, 0), (set(), {name}, {name: 'in-kind'}, 0), ({name}, set(), {}, 1),
                ({name}, {name}, {}, 1), ({name}, {name}, {name: 'received'}, 1)):
            self.assertEqual(len(list(check_constants.compare(released, declared, introspected))), n_problems)


class CodeNames(unittest.TestCase):
    def setUp(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in (('area/safeguard-plan.c', 'struct _SafeguardPlan\n{\n};\nvoid\nsafeguard_plan_add (void)\n'),
                           ('diary/safeguard-task.c', '/* safeguard_plan_rank() and SafeguardTask have gone. */\n')):
            (root / 'src' / name).parent.mkdir(parents=True)
            (root / 'src' / name).write_text(text)
        self.sources = check_code_names.Sources(root)

    def check(self, line):
        return list(check_code_names.check_line(line, self.sources))

    def test_names_that_exist(self):
        for line in ('`SafeguardPlan` in `safeguard-plan.c`, `src/area` and `src/kinds/NAME`',
                     '| Add it | `safeguard_plan_add()` | `src/area/safeguard-plan.c` |',
                     '| 6 | `area` | records | `SafeguardPlan` | `safeguard-plan.c` |'):
            self.assertEqual(self.check(line), [], line)

    def test_a_stale_name_is_reported_with_what_to_use(self):
        for line, use in (('`src/area/safeguard-plans.c`', 'src/area/safeguard-plan.c'),
                          ('`safeguard-tasks.c`', 'safeguard-task.c'),
                          ('`safeguard_plan_rank()`', 'safeguard_plan_add'),
                          ('`SafeguardTask`', 'SafeguardPlan'),
                          ('| Add it | `safeguard_plan_add()` | `src/diary/safeguard-task.c` |', 'safeguard-plan.c'),
                          ('| 6 | `area` | records | `SafeguardPlan` | `safeguard-task.c` |', 'not in src/area')):
            [problem] = self.check(line)
            self.assertTrue(problem.endswith(use), problem)

    def test_each_module_has_its_tier(self):
        row = '| 7 | `tools/year` | the year | `SafeguardYear` | `safeguard-year.c` |'
        for tiers, n_problems in ({'year': 7}, 0), ({'year': 6}, 1), ({'year': 7, 'door': 8}, 1), ({}, 1):
            self.assertEqual(len(list(check_code_names.check_tiers(row, tiers))), n_problems, tiers)


class FileJobs(unittest.TestCase):
    def test_a_file_or_its_own_header_gives_its_job(self):
        for code, header, is_described in (('/* Counts the working days. */', '', True),
                                           ('', '/* Counts the days\n * that are worked. */', True),
                                           ('/* Days. */', '', False), ('/* --- the days */\n/* Not. */', '', False),
                                           ('#include <a.h>\n/* Counts the working days. */', '', False)):
            with tempfile.TemporaryDirectory() as folder:
                for name, text in ('a.c', code), ('a-private.h', header):
                    pathlib.Path(folder, name).write_text(f'/* SPDX-License-Identifier: MIT */\n{text}\n')
                self.assertEqual(check_file_jobs.is_described(pathlib.Path(folder, 'a.c')), is_described, code + header)


class Links(unittest.TestCase):
    """A page that names what is not there."""

    def test_what_a_reader_would_not_find(self):
        known = 'SafeguardDoor *safeguard_door_new (void);'
        with tempfile.TemporaryDirectory() as folder:
            page = pathlib.Path(folder, 'page.md')
            pathlib.Path(folder, 'other.md').write_text('# Days, and hours\n\n```sh\n# no heading\n```\n')
            for text, right in (('[a](other.md), [b](other.md#days-and-hours), [c](https://example.org/x.html)', True),
                                ('`safeguard_door_new()` makes a `SafeguardDoor`', True),
                                ('```c\n`safeguard_gate_new()` [a](gate.md)\n```', True),
                                ('[a](other.html)', False),
                                ('[a](other.md#no-heading)', False),
                                ('[a](#days)', False),
                                ('[class@Door]', False),
                                ('`safeguard_door()`', False)):
                with self.subTest(text):
                    page.write_text(text)
                    self.assertEqual(list(check_links.about_page(page, known)) == [], right)

    def test_no_page_is_forgotten(self):
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder)
            (root / 'doc').mkdir()
            (root / 'doc' / 'a.md').touch()
            (root / 'doc' / 'meson.build').write_text("pages = ['README.md', 'a.md']")
            (root / 'doc' / 'README.md').write_text('[a](a.md)')
            self.assertEqual(list(check_links.about_lists(root)), [])
            (root / 'doc' / 'b.md').touch()
            self.assertEqual(len(list(check_links.about_lists(root))), 2)
            # A page for maintainers is in the contents, but not in the installed manual.
            (root / 'doc' / 'hacking').mkdir()
            (root / 'doc' / 'b.md').rename(root / 'doc' / 'hacking' / 'b.md')
            self.assertEqual(list(check_links.about_lists(root)), ['doc/README.md: hacking/b.md is not listed'])


class Texts(unittest.TestCase):
    def complaints(self, text, name='a.c'):
        return list(check_texts.about_text(name, text))

    def test_what_a_file_must_not_hold(self):
        good = f'/* {check_texts.SPDX} */\nint a;\n'
        self.assertEqual(self.complaints(good), [])
        for text, word in (('int a;\n', 'SPDX'),
                           (good + '/* TO' + 'DO: more */\n', 'left over'),
                           (good + '"/ho' + 'me/someone/x"\n', 'one machine'),
                           (good + 'int b; \n', 'blanks'),
                           (good + '\tint b;\n', 'tab'),
                           (good + 'int b;', 'line break')):
            self.assertEqual(len(self.complaints(text)), 1, word)
            self.assertIn(word, self.complaints(text)[0])

    def test_a_test_that_nobody_runs(self):
        with tempfile.TemporaryDirectory() as folder:
            tests = pathlib.Path(folder, 'tests', 'python')
            tests.mkdir(parents=True)
            (tests / 'test_a.py').touch()
            (tests / 'test_b.py').touch()
            (tests / 'meson.build').write_text("python_tests = ['a']\n")
            self.assertEqual(len(list(check_texts.unregistered(pathlib.Path(folder)))), 1)


class Files(unittest.TestCase):
    def test_the_folders_above_the_tree_hide_nothing(self):
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder, 'node_modules', 'corpus')
            for name in ('src/a.c', 'bindings/node_modules/b.c', 'src/corpus/c.json'):
                (root / name).parent.mkdir(parents=True, exist_ok=True)
                (root / name).write_text(name)
            self.assertEqual(house.files(root, '.c'), [root / 'src/a.c'])
            self.assertEqual(check_codes.read(root / 'src'), 'src/a.c')


class Limits(unittest.TestCase):
    def test_figures_are_those_of_the_code(self):
        with tempfile.TemporaryDirectory() as folder:
            room = pathlib.Path(folder, 'src', 'pack')
            room.mkdir(parents=True)
            (room / 'a.h').write_text('#define MAX_BYTES (8 * 1024 * 1024)\n#define MOST 70 /* rows */\n')
            for row, right in (('| 8 MiB | a pack | why | `a.h` `MAX_BYTES` |', True),
                               ('| 9 MiB | a pack | why | `a.h` `MAX_BYTES` |', False),
                               ('| 70 | rows | why | `a.h` `MOST` |\n\n71 steps (`a.h`\n`MOST`)', False),
                               ('| 70 | rows | why | `a.h` `LEAST` |', False),
                               ('| 70 | rows | why | nowhere |', False),
                               ('no row at all', False)):
                with self.subTest(row):
                    self.assertEqual(check_limits.check(pathlib.Path(folder), row) == [], right)


class DigitSeparators(unittest.TestCase):
    def test_only_a_number_in_code_counts(self):
        text = """/* 1.15's rule */ char a = '0', *b = "1'0";\nint c = 1'000;\nint d = 0xFF'FF;\n"""
        self.assertEqual(check_digit_separators.find_lines(text), [2, 3])


class Linters(unittest.TestCase):
    def said_of(self, language, **texts):
        """What is said of files of which src/old is an older one."""
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder)
            for name, text in texts.items():
                path = root / name.replace('__', '/').replace('_', '.')
                path.parent.mkdir(exist_ok=True)
                path.write_text(text)
            names = check_linters.new_files(root, {'src/old.py', 'src/old.c', 'src/old.js'}, language)
            (root / 'cache').mkdir()
            return names, ''.join(check_linters.complaints(root, language, names, root / 'cache'))

    @unittest.skipUnless(shutil.which('flake8') and shutil.which('mypy'), 'the linters are not installed')
    def test_python_is_typed_where_no_test_is(self):
        untyped = 'def double(a):\n    return 2 * a\n'
        names, said = self.said_of('python', src__old_py='import os\n', src__new_py=untyped, tests__new_py=untyped,
                                   src__tool='#!/usr/bin/env python3\nimport os\n')
        self.assertEqual(names, ['src/new.py', 'src/tool', 'tests/new.py'])
        self.assertIn("src/tool:2:1: F401 'os' imported but unused", said)
        self.assertIn('src/new.py:1: error: Function is missing a type annotation', said)
        self.assertNotIn('tests/new.py', said)

    @unittest.skipUnless(shutil.which(check_linters.CPPCHECK[0]), 'cppcheck is not installed')
    def test_c(self):
        wrong = 'int f (void);\nint\nf (void)\n{\n  int a[2] = {0, 1};\n  return a[2];\n}\n'
        names, said = self.said_of('c', src__old_c=wrong, src__new_c=wrong)
        self.assertEqual(names, ['src/new.c'])
        self.assertIn("src/new.c:6:11: warning: Array 'a[2]' accessed at index 2", said)

    @unittest.skipUnless(shutil.which(check_linters.CPPCHECK[0]), 'cppcheck is not installed')
    def test_c_with_a_type_from_a_header(self):
        _, said = self.said_of(
            'c', include__size_h='#pragma once\n/* A } in a comment. */\n#define SAFEGUARD_SIZE \\\n  2\n',
            src__pair_h='#include <size.h>\ntypedef struct _SafeguardPair SafeguardPair;\n'
                        'struct _SafeguardPair\n{\n  int a[SAFEGUARD_SIZE];\n};\n',
            src__new_c='#include "pair.h"\nint\nf (SafeguardPair pair)\n{\n  return pair.a[2];\n}\n')
        self.assertIn("src/new.c:5:16: warning: Array 'pair.a[2]' accessed at index 2", said)

    @unittest.skipUnless('build-cppcheck' in check_linters.CPPCHECK[0], "conda-forge's cppcheck is not installed")
    def test_c23(self):
        _, said = self.said_of('c', src__new_c='constexpr int N = 2;\nint\nf (void)\n{\n  int a[N] = {0, 1};\n'
                                               '  return a[N];\n}\n')
        self.assertIn("src/new.c:6:11: warning: Array 'a[2]' accessed at index 2", said)

    @unittest.skipUnless(check_linters.ESLINT[0].exists(), 'eslint is not installed')
    def test_javascript(self):
        wrong = 'const a = await b ?? 1;\n'
        names, said = self.said_of('javascript', src__old_js=wrong, src__new_js=wrong)
        self.assertEqual(names, ['src/new.js'])
        self.assertRegex(said, r'src/new.js\n +1:7 .* no-unused-vars\n +1:17 .* no-undef\n')


class Modules(unittest.TestCase):
    HOMES = {'safeguard-feed-private.h': 'feed', 'safeguard-feed-internal.h': 'feed'}

    def test_an_include_from_outside_names_the_interface(self):
        for folder, included, n_complaints in (
                ('src/door', 'feed/safeguard-feed-private.h', 0), ('src/door', 'safeguard-feed-private.h', 1),
                ('src/door', 'feed/safeguard-feed-internal.h', 1), ('src/feed', 'safeguard-feed-internal.h', 0)):
            complaints = list(check_modules.check_includes(folder, f'#include "{included}"\n', self.HOMES))
            self.assertEqual(len(complaints), n_complaints, (folder, included))

    def test_a_module_has_one_interface(self):
        for module, names, n_complaints in (
                ('feed', self.HOMES, 0), ('feed', ['a-private.h', 'b-private.h'], 1), ('feed', ['a.h'], 1),
                ('area', ['a-private.h', 'b-private.h'], 0), ('feed', [f'{name}-internal.h' for name in 'abc'], 1)):
            self.assertEqual(len(list(check_modules.check_headers(module, names))), n_complaints, names)


if __name__ == '__main__':
    unittest.main()
