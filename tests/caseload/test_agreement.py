# SPDX-License-Identifier: LGPL-2.1-or-later
"""One history gives the same overdue children and measures in every format, or the answer says what is not known.

SAFEGUARD_HISTORY_SEEDS=0-9 runs other seeds, and SAFEGUARD_HISTORY_CHILDREN=6000 invents more children.
SAFEGUARD_HISTORY_KEEP names a folder to keep the files in.
"""
import csv
import functools
import io
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest
from collections import namedtuple
from datetime import date

from council import history, truth, writers
from council.dates import Period, add_months

COMMAND = os.environ['SAFEGUARD']
SEEDS = [int(seed) for seed in os.environ.get('SAFEGUARD_HISTORY_SEEDS', '1').split('-')]
CHILDREN = int(os.environ.get('SAFEGUARD_HISTORY_CHILDREN', 1200))
KEEP = os.environ.get('SAFEGUARD_HISTORY_KEEP')

MARCH, NOVEMBER = date(2025, 3, 31), date(2025, 11, 30)
YEAR, LAST_YEAR = Period.year(2025), Period.year(2024)
QUARTER = Period.months_to(date(2024, 12, 31), 3)

DUTY_NAMES = {'Assessment': 'assessment', 'Reassessment': 'assessment', 'Initial conference': 'conference',
              'Review conference': 'plan-review', 'Looked-after review': 'looked-after-review',
              'Looked-after visit': 'looked-after-visit'}
TIMESCALES = {'assessment': 'assessment', 'initial-conference': 'conference',
              'first-review-conference': 'plan-review', 'review-conference': 'plan-review',
              **{f'looked-after-{which}-review': 'looked-after-review' for which in ('first', 'second', 'later')},
              'looked-after-first-visit': 'looked-after-visit', 'looked-after-visit': 'looked-after-visit'}
# How the list `unknown` says that a duty was not checked at all.
DUTY_SUBJECTS = {'assessment': 'assessments', 'conference': 'initial child protection conferences',
                 'plan-review': 'reviews of child protection plans',
                 'looked-after-review': 'reviews of looked-after children'}

CASE_DUTIES = {'assessment', 'conference', 'plan-review'}
CARE_DUTIES = {'looked-after-review', 'looked-after-visit'}
ALL_DUTIES = CASE_DUTIES | CARE_DUTIES

PLANS = {'plans-second-or-later', 'plans-ended-after-two-years', 'plans-at-31-march-of-two-years', 'plans-open'}
REFERRALS = {'referrals-no-further-action', 'referrals'}
ASSESSMENTS = {'assessments-in-45-days', 'assessments'}
CENSUS = PLANS | REFERRALS | ASSESSMENTS | {
    'conferences-in-15-days', 'plans-reviewed-in-time', 'section-47-enquiries', 'initial-conferences', 'plans-begun',
    'plans-ended', 'children-in-need'}
EPISODES = {'looked-after', 'care-started', 'care-ended', 'three-or-more-placements'}
CHECKS = {'annual-health-checks', 'dental-checks'}
SSDA903 = EPISODES | CHECKS | {'missing-from-care', 'away-without-authorisation', 'missing-incidents', 'away-incidents'}
VISITS = {'looked-after-visits-not-overdue', 'protection-visits', 'child-in-need-visits'}
LIST_8 = {'looked-after', 'looked-after-visits-not-overdue', 'three-or-more-placements', 'dental-checks',
          'long-term-placement-stability', 'missing-in-last-12-months', 'away-in-last-12-months'}
ANNEX_A = PLANS | REFERRALS | ASSESSMENTS | VISITS | LIST_8 | {'section-47-enquiries'}
EVERYTHING = CENSUS | SSDA903 | VISITS | LIST_8 | {'re-referrals', 'looked-after-reviewed-in-time'}
# The dataset keeps only some years, and has no count of a child's previous plans.
SSD = EVERYTHING - {'plans-second-or-later'}

# files: patterns. period: None for the default. duties: those that the files are about, so that an overdue child must
# be listed unless the answer says that it cannot show them. known: the measures and counts that must be given in full.
Scenario = namedtuple('Scenario', 'files day period duties known')

# The date of the lists for each omission that an answer declares, otherwise None.
Limits = namedtuple('Limits', 'enquiries records referrals')
NO_LIMITS = Limits(None, None, None)


def scenarios():
    yield Scenario('census-2025*', MARCH, None, CASE_DUTIES, CENSUS)
    yield Scenario('census-202[45]*', MARCH, None, CASE_DUTIES, CENSUS | {'re-referrals'})
    yield Scenario('census-*', MARCH, None, CASE_DUTIES, CENSUS | {'re-referrals'})
    yield Scenario('census-*', LAST_YEAR.last, LAST_YEAR, CASE_DUTIES, CENSUS | {'re-referrals'})
    yield Scenario('census-*', QUARTER.last, QUARTER, CASE_DUTIES, CENSUS | {'re-referrals'})
    yield Scenario('903-2025-*', MARCH, None, {'looked-after-review'}, SSDA903)
    yield Scenario('903-2025-episodes*', MARCH, None, {'looked-after-review'}, EPISODES)
    # OC2 has no dates, so only the stacked file shows which year each health check belongs to.
    for files, known in (('903-20*', SSDA903 - CHECKS), ('903-stacked-*', SSDA903)):
        yield Scenario(files, MARCH, None, {'looked-after-review'}, known | {'looked-after-reviewed-in-time'})
        yield Scenario(files, LAST_YEAR.last, LAST_YEAR, {'looked-after-review'}, known)
    for name, day in (('march', MARCH), ('november', NOVEMBER)):
        months = Period.months_to(day, 6)
        yield Scenario(f'{name}-list-*', day, Period.months_to(day, 12), ALL_DUTIES, VISITS | LIST_8)
        yield Scenario(f'{name}-list-*', day, months, ALL_DUTIES, ANNEX_A)
        yield Scenario(f'{name}-ssd_*', day, months, ALL_DUTIES, SSD)
    months, month = Period.months_to(NOVEMBER, 6), Period.months_to(NOVEMBER, 1)
    yield Scenario('november-list-*', NOVEMBER, None, ALL_DUTIES, VISITS | LIST_8)
    yield Scenario('november-list-*', NOVEMBER, month, ALL_DUTIES, ANNEX_A)
    yield Scenario('november-list-*', date(2025, 9, 30), Period.months_to(date(2025, 9, 30), 3), set(), REFERRALS)
    for lists, duties, known in (('3', set(), REFERRALS), ('4', {'assessment'}, ASSESSMENTS),
                                 ('5', {'conference'}, {'section-47-enquiries'}), ('6', set(), set()),
                                 ('7', {'plan-review'}, PLANS), ('8', CARE_DUTIES, LIST_8),
                                 ('34', {'assessment'}, REFERRALS | ASSESSMENTS), ('36', set(), REFERRALS),
                                 ('46', {'assessment'}, ASSESSMENTS), ('57', {'conference', 'plan-review'}, PLANS)):
        yield Scenario(f'november-list-[{lists}]*', NOVEMBER, months, duties, known)
    yield Scenario('november-ssd_*', NOVEMBER, None, ALL_DUTIES, SSD)
    yield Scenario('november-ssd_*', MARCH, YEAR, ALL_DUTIES, SSD)
    yield Scenario('march-ssd_cin_episodes* march-ssd_cin_assessments*', MARCH, YEAR, {'assessment'},
                   REFERRALS | ASSESSMENTS | {'re-referrals'})
    yield Scenario('march-ssd_cin_episodes* march-ssd_s47* march-ssd_cp_plans* march-ssd_cla_episodes*', MARCH, YEAR,
                   CASE_DUTIES, REFERRALS | PLANS & SSD)
    yield Scenario('census-2025* 903-2025-*', MARCH, None, CASE_DUTIES | {'looked-after-review'}, CENSUS | SSDA903)
    yield Scenario('census-2025* march-list-*', MARCH, None, ALL_DUTIES, CENSUS | VISITS | LIST_8)
    yield Scenario('903-2025-* march-list-8*', MARCH, None, CARE_DUTIES, SSDA903 | LIST_8)
    yield Scenario('census-* 903-20* november-list-*', NOVEMBER, months, ALL_DUTIES, ANNEX_A)
    yield Scenario('census-* 903-20* november-list-*', MARCH, YEAR, CASE_DUTIES, CENSUS | SSDA903 - CHECKS)
    yield Scenario('census-* 903-20* march-*', MARCH, None, ALL_DUTIES, EVERYTHING)


class Council:
    """One history, written to a folder in every format."""

    def __init__(self, seed, folder):
        children = history.invent(seed, CHILDREN)
        self.folder = folder
        self.as_at = functools.cache(lambda day: history.as_at(children, day))
        self.figures = functools.cache(self.calculate)
        self.visible = functools.cache(self.trim)
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in self.files():
            (folder / name).write_text(text, encoding='utf-8')

    def files(self):
        stacked = {}
        for number in (2023, 2024, 2025):
            year = Period.year(number)
            yield f'census-{number}.xml', writers.census(self.as_at(year.last), year)
            for table, rows in writers.ssda903(self.as_at(year.last), year).items():
                yield f'903-{number}-{table}.csv', writers.to_csv(rows)
                stacked.setdefault(table, []).extend({**row, 'YEAR': number} for row in rows)
        for table, rows in stacked.items():
            yield f'903-stacked-{table}.csv', writers.to_csv(rows)
        for name, day in (('march', MARCH), ('november', NOVEMBER)):
            for number, text in writers.annex_a(self.as_at(day), day).items():
                yield f'{name}-list-{number}.csv', text
            for table, text in writers.ssd(self.as_at(day)).items():
                yield f'{name}-ssd_{table}.csv', text

    def trim(self, day, limits):
        children = self.as_at(day)
        if limits.enquiries:
            children = truth.without_earlier_enquiries(children, limits.enquiries)
        if limits.records:
            children = truth.without_earlier_records(children, self.as_at(limits.records))
        return truth.without_referrals(children) if limits.referrals else children

    def calculate(self, first, last, limits):
        children, period = self.visible(last, limits), Period(first, last)
        return truth.measures(children, period), truth.activity(children, period)

    def ask(self, scenario, *options):
        files = sorted(path.name for pattern in scenario.files.split() for path in self.folder.glob(pattern))
        period = ['--period', str(scenario.period)] if scenario.period else []
        done = subprocess.run([COMMAND, 'caseload', *files, *period, *options], cwd=self.folder, capture_output=True,
                              encoding='utf-8')
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout


def dates_of(member):
    return date.fromisoformat(member['from']), date.fromisoformat(member['to'])


def says(answer, words):
    return any(words in phrase for phrase in answer['unknown'])


def declared_limits(scenario, answer):
    """An omission excuses only the records concerned, and only if the answer declares it."""
    export = NOVEMBER if 'november-list' in scenario.files else MARCH if 'march-list' in scenario.files else None
    return Limits(*[export if says(answer, words) else None for words in (
        'conferences for enquiries before', "each child's earlier records", 'timed from its own start')])


def check_overdue(council, scenario, answer):
    day = dates_of(answer)[1]
    expected = truth.overdue(council.as_at(day), day)
    listed = {(row['child'], DUTY_NAMES[row['what']])
              for row in csv.DictReader(io.StringIO(council.ask(scenario, '--csv'))) if row['state'] == 'overdue'}
    wrong = listed - expected
    # Without any plans, these conferences are listed with a warning, because list 5 says that they are needed.
    if says(answer, 'may be for a child who already has a plan'):
        wrong -= {(child.id, 'conference') for child in council.as_at(day)
                  if any(each.outcome == 'already on a plan' for each in history.records(child, 'enquiries'))}
    if wrong:
        yield f'{len(wrong)} of {len(listed)} are not overdue: {sorted(wrong)[:6]}'
    visible = truth.overdue(council.visible(day, declared_limits(scenario, answer)), day)
    missed = sorted((child, duty) for child, duty in (expected & visible) - listed
                    if duty in scenario.duties and DUTY_SUBJECTS.get(duty) not in answer['unknown'])
    if missed:
        yield f'{len(missed)} of {len(expected)} overdue duties are missing: {missed[:6]}'


def is_right(measure, yes, no, unsure):
    """yes and no are the lowest and highest right numbers in and out of the numerator.

    unsure is the number that the answer says it may have left out of the numerator.
    """
    given_yes, given_no = measure['numerator'], measure['denominator'] - measure['numerator']
    left_out = measure.get('left_out', {})
    # Work that is still overdue does not belong in the denominator, so it excuses nothing.
    left_out = 0 if left_out.get('reason') == 'overdue' else left_out.get('number', 0)
    # The note says that list 8 cannot show both of a young child's health assessments.
    may_be_high = measure['status'] == 'too-high' or 'under 5' in measure.get('note', '')
    return (yes[0] + no[0] - left_out <= measure['denominator'] <= yes[1] + no[1]
            and (given_yes <= yes[1] or may_be_high)
            and (given_no <= no[1] + unsure or measure['status'] == 'too-low'))


def check_measure(council, answer, measure, limits):
    dates = dates_of(measure if 'from' in measure else answer)
    counts = [council.figures(*dates, each)[0][measure['id']] for each in (NO_LIMITS, limits)]
    yes, no = (sorted(count[side] for count in counts) for side in (True, False))
    unsure = sum(int(number) for phrase in answer['unknown'] if measure['id'] == 're-referrals'
                 for number in re.findall(r'the full 12 months before (\d+) referral', phrase))
    if not is_right(measure, yes, no, unsure):
        yield (f'{measure["id"]} is {measure["numerator"]} of {measure["denominator"]} ({measure["status"]}, '
               f'{measure.get("left_out")}), not {counts[0][True]} of {sum(counts[0].values())}')


def check_count(council, answer, row, limits):
    first, last = dates_of(answer)
    lowest, highest = (council.figures(first, last, each)[1][row['id']] for each in (limits, NO_LIMITS))
    if not (0 if row.get('in_part') else lowest) <= row['number'] <= highest:
        yield f'{row["id"]} is {row["number"]}, not {highest}'
    if 'last_year' in row:
        before = council.figures(add_months(first, -12), add_months(last, -12), NO_LIMITS)[1][row['id']]
        if row['last_year'] != before:
            yield f'{row["id"]} last year is {row["last_year"]}, not {before}'


def check_figures(council, scenario, answer):
    limits = declared_limits(scenario, answer)
    totals = [row for row in answer['activity']['rows'] if 'by' not in row]
    for measure in answer['measures']:
        yield from check_measure(council, answer, measure, limits)
    for row in totals:
        yield from check_count(council, answer, row, limits)
    for measure in answer['measures'] + answer['measures_not_known']:
        if measure.get('status') != 'known' and not measure['reason']:
            yield f'{measure["id"]} has no reason'
    known = {row['id'] for row in totals if not row.get('in_part')}
    known |= {measure['id'] for measure in answer['measures'] if measure['status'] == 'known'
              and measure.get('left_out', {}).get('reason') in (None, 'overdue')}
    measures, counts = council.figures(*dates_of(answer), NO_LIMITS)
    if absent := sorted(name for name in scenario.known - known if measures.get(name) or counts[name]):
        yield f'these should be known in full: {absent}'


def check(council, scenario):
    answer = json.loads(council.ask(scenario, '--json'))
    if answer['faults']:
        yield f'{answer["faults"]} data errors, such as {answer["fault_list"][0]}'
    # Without a period, a list's date is the last one in it, which may be just before the export.
    if not 0 <= (scenario.day - dates_of(answer)[1]).days <= (0 if scenario.period else 3):
        yield f'the answer is as at {answer["to"]}'
    yield from check_overdue(council, scenario, answer)
    yield from check_figures(council, scenario, answer)


def list_events(child):
    """(type, date) for each step, as a case management system would record it in a concern."""
    for case in child.cases:
        yield 'referral-received', case.start
        for number, assessment in enumerate(case.assessments):
            yield 'assessment-started', assessment.start if number else None
            yield 'assessment-completed', assessment.end
        for enquiry in case.enquiries:
            yield 'strategy-discussion', enquiry.start
            yield 'section-47-enquiry-completed', enquiry.end
            has_conference = enquiry.outcome in ('plan', 'no plan')
            yield 'initial-conference-held' if has_conference else 'conference-not-required', enquiry.end
            yield 'no-child-protection-plan', enquiry.end if enquiry.outcome == 'no plan' else None
        for plan in case.plans:
            yield from (('review-conference-held', day) for day in plan.reviews)
            yield 'child-protection-plan-ended', plan.end
        for care in case.care:
            yield 'became-looked-after', care.start
            yield from (('placement-made', placement.start) for placement in care.placements[1:])
            yield from (('looked-after-review-held', day) for day in care.reviews)
            yield from (('looked-after-child-visited', day) for day in care.visits)
            yield 'ceased-to-be-looked-after', care.end
        yield 'no-further-action' if case.no_action else 'case-closed', case.end


def due_in_records(children, day):
    """(child, duty, due date, whether overdue) from each child's stored concern."""
    requests = ''.join(json.dumps({
        'safeguard-request': 1, 'verb': 'record-evaluate', 'policy': 'england', 'now': f'{day}T12:00',
        'input': {'safeguard-record': 1, 'kind': 'concern', 'id': child.id, 'area': 'england',
                  'events': [{'type': name, 'at': str(at)} for name, at in list_events(child) if at]}}) + '\n'
        for child in children)
    answers = subprocess.check_output([COMMAND, 'serve'], input=requests, encoding='utf-8').splitlines()
    return {(child.id, TIMESCALES[due['id']], due['due'], due['state'] == 'overdue')
            for child, answer in zip(children, answers) for due in json.loads(answer)['result']['due']
            if due['id'] in TIMESCALES}


class Agreement(unittest.TestCase):
    def test_a_caseload_agrees_with_stored_records(self):
        children = [child for child in history.as_at(history.invent(1, 400), MARCH)
                    if (child.cases[-1].end or MARCH) >= QUARTER.first]
        with tempfile.TemporaryDirectory() as folder:
            for table, text in writers.ssd(children).items():
                pathlib.Path(folder, f'ssd_{table}.csv').write_text(text, encoding='utf-8')
            listed = subprocess.check_output([COMMAND, 'caseload', *os.listdir(folder), '--period', str(YEAR), '--csv'],
                                             cwd=folder, encoding='utf-8')
        caseload = {(row['child'], DUTY_NAMES[row['what']], row['due'], row['state'] == 'overdue')
                    for row in csv.DictReader(io.StringIO(listed))}
        self.assertEqual({duty for _, duty, _, _ in caseload}, ALL_DUTIES)
        # The table lists only what is overdue or due soon.
        last = max(due for _, _, due, _ in caseload)
        self.assertEqual(caseload, {one for one in due_in_records(children, MARCH) if one[2] <= last})

    def test_every_format_agrees_with_the_history(self):
        for seed in range(SEEDS[0], SEEDS[-1] + 1):
            with tempfile.TemporaryDirectory() as temporary:
                council = Council(seed, pathlib.Path(KEEP or temporary, str(seed)))
                self.assertEqual({duty for day in (LAST_YEAR.last, MARCH, NOVEMBER)
                                  for _, duty in truth.overdue(council.as_at(day), day)}, ALL_DUTIES)
                for scenario in scenarios():
                    with self.subTest(seed=seed, files=scenario.files, period=str(scenario.period)):
                        if problems := list(check(council, scenario)):
                            self.fail('\n  '.join([''] + problems))


if __name__ == '__main__':
    unittest.main()
