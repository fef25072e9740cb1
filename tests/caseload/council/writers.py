# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes a history in each format, by that format's rules. Each writer takes the children as at the file's date."""
import csv
import io
import json
from collections import defaultdict
from datetime import date

from .dates import Period, add_months
from .history import conference_date, last_visit, records
from .truth import health_assessed


def to_csv(rows, date_format='%d/%m/%Y'):
    text = io.StringIO()
    writer = csv.writer(text)
    writer.writerow(rows[0])
    writer.writerows([cell.strftime(date_format) if isinstance(cell, date) else cell for cell in row.values()]
                     for row in rows)
    return text.getvalue()


def last(days):
    return days[-1] if days else None


def element(name, *blocks, **values):
    return (f'<{name}>' + ''.join(f'<{key}>{value}</{key}>' for key, value in values.items() if value is not None)
            + ''.join(blocks) + f'</{name}>')


def census_case(case, year):
    """Only the year's activity, with each plan's last review before the year."""
    blocks = [element('Assessments', AssessmentActualStartDate=each.start, AssessmentAuthorisationDate=each.end)
              for each in case.assessments if year.overlaps(each)]
    blocks += [element('CINPlanDates', CINPlanStartDate=each.start, CINPlanEndDate=each.end)
               for each in case.need_plans if year.overlaps(each)]
    blocks += [element('Section47', S47ActualStartDate=each.start, DateOfInitialCPC=conference_date(each),
                       ICPCnotRequired=int(bool(each.end) and not conference_date(each)))
               for each in case.enquiries if each.start in year or conference_date(each) in year or not each.end]
    blocks.append(f'<ReferralNFA>{int(case.no_action)}</ReferralNFA>')
    for plan in filter(year.overlaps, case.plans):
        reviews = [day for day in plan.reviews if day < year.first][-1:] + [day for day in plan.reviews if day in year]
        blocks.append(element('ChildProtectionPlans', *[element('Reviews', CPPreviewDate=day) for day in reviews],
                              CPPstartDate=plan.start, CPPendDate=plan.end, InitialCategoryOfAbuse='NEG',
                              LatestCategoryOfAbuse='NEG', NumberOfPreviousCPP=plan.previous))
    closed = None if case.no_action else case.end
    return element('CINdetails', *blocks, CINreferralDate=case.start, ReferralSource='6', PrimaryNeedCode='N1',
                   CINclosureDate=closed, ReasonForClosure=closed and 'RC7')


def census(children, year):
    header = element('Header', element('CollectionDetails', Collection='CIN', Year=year.last.year,
                                       ReferenceDate=year.last), element('Source', SourceLevel='L', LEA=999))
    return element('Message', header, element('Children', *[
        element('Child', element('ChildIdentifiers', LAchildID=child.id, PersonBirthDate=child.born),
                *[census_case(case, year) for case in cases]) + '\n'
        for child in children if (cases := list(filter(year.overlaps, child.cases)))]))


def yes_no(value):
    return 'a) Yes' if value else 'b) No'


def count_before_latest(days, latest):
    return sum(add_months(day, 12) >= latest > day for day in days if day)


def case_status(case):
    for kind, status in (('care', 'a) Looked after child'), ('plans', 'b) Child Protection plan'),
                         ('need_plans', 'c) Child in need plan')):
        if any(not record.end for record in getattr(case, kind)):
            return status
    return 'e) Closed episode' if case.end else 'd) Open assessment'


def annex_rows(child, months, year):
    """(list number, row) for one child, as the Guidance sheet of Ofsted's 2019 template defines them."""
    referrals = [case.start for case in child.cases]
    for case in child.cases:
        if case.start in months:
            yield 3, {'Date of referral': case.start, 'Referral Source': 'q) 6: Police',
                      'Referral NFA?': yes_no(case.no_action),
                      'Number of Referrals in Last 12 Months': count_before_latest(referrals, referrals[-1])}
    for assessment in filter(months.overlaps, records(child, 'assessments')):
        yield 4, {'Continuous Assessment Start Date': assessment.start,
                  'Child Seen During Continuous Assessment': 'a) Yes',
                  'Continuous Assessment Date of Authorisation': assessment.end}
    enquiries = records(child, 'enquiries')
    for enquiry in enquiries:
        if enquiry.start in months:
            yield 5, {
                'Strategy discussion initiating Section 47 Enquiry Start Date': enquiry.start,
                'Was an Initial Child Protection Conference deemed unnecessary?':
                    yes_no(enquiry.outcome == 'no conference') if enquiry.end or enquiry.outcome != 'no conference'
                    else None,
                'Date of Initial Child Protection Conference': conference_date(enquiry),
                'Did the Initial Child Protection Conference Result in a Child Protection Plan':
                    conference_date(enquiry) and yes_no(enquiry.outcome == 'plan'),
                'Number of Section 47 Enquiries in the last 12 months':
                    count_before_latest([each.start for each in enquiries], enquiries[-1].start),
                'Number of ICPCs in the last 12 months':
                    count_before_latest(map(conference_date, enquiries), enquiries[-1].start)}
    for case in filter(months.overlaps, [case for case in child.cases if case.assessments][-1:]):
        yield 6, {'CIN Start Date': case.start, 'Primary Need Code': 'N1 - Abuse or neglect',
                  'Date Child Was Last Seen': last_visit(child), 'CIN Closure Date': case.end,
                  'Reason for Closure': case.end and 'RC7 - Services ceased for any other reason',
                  'Case status': case_status(case)}
    for plan in filter(months.overlaps, records(child, 'plans')[-1:]):
        yield 7, {'Child Protection Plan Start Date': plan.start, 'Initial Category of Abuse': 'a) Neglect',
                  'Latest Category of Abuse': 'a) Neglect', 'Date of the Last Statutory Visit': last(plan.visits),
                  'Date of latest review conference': last(plan.reviews), 'Child Protection Plan End Date': plan.end,
                  'Number of Previous Child Protection Plans': plan.previous}
    periods = records(child, 'care')
    for care in filter(months.overlaps, periods[-1:]):
        absences = [absence.missing for absence in care.absences if year.overlaps(absence)]
        yield 8, {
            'Date Started to be Looked After': care.start,
            'Is this a second or subsequent period of being a Looked After Child within the last 12 months (Y/N)':
                yes_no(any(map(year.overlaps, periods[:-1]))),
            'Start date of current legal status': last(care.orders) or care.start,
            "Child's Legal Status": 'C2: FCO' if care.orders else 'C1: ICO',
            'Date of Latest Statutory Review': last(care.reviews), 'Date of Last Social Work Visit': last(care.visits),
            'Date of Last IRO Visit / Contact to the Child': last(care.reviews),
            'Date of Last Health Assessment': last(care.health), 'Date of Last Dental Check': last(care.dental),
            'Number of Placements in the Last 12 months':
                sum(year.overlaps(placement) for each in periods for placement in each.placements),
            'Date Ceased to be Looked After': care.end,
            'Reason Ceased to be Looked After': care.end and 'e) E4A: Returned home',
            'Start Date of Most Recent Placement': care.placements[-1].start,
            'Placement Type': 'f) U6: Foster placement - not FFA',
            'Number of Episodes the Child has been ‘Missing’ from their Placement in the last 12 months':
                absences.count(True),
            'Number of Episodes the Child has been ‘Absent’ from their Placement in the last 12 months':
                absences.count(False)}


def annex_a(children, day):
    lists = defaultdict(list)
    months, year = Period.months_to(day, 6), Period.months_to(day, 12)
    for child in children:
        for number, row in annex_rows(child, months, year):
            lists[number].append({'Child Unique ID': child.id, 'Date of Birth': child.born, **row})
    return {number: to_csv(rows) for number, rows in lists.items()}


def episodes(care):
    """(start, reason, legal status, end, end reason). A new placement or legal status starts a new episode."""
    starts = sorted([(placement.start, 'P') for placement in care.placements[1:]] + [(day, 'L') for day in care.orders])
    starts.insert(0, (care.start, 'S'))
    ends = [(day, 'X1') for day, _ in starts[1:]] + [(care.end, care.end and 'E4A')]
    return [(start, reason, 'C2' if care.orders and care.orders[0] <= start else 'C1', *end)
            for (start, reason), end in zip(starts, ends)]


def ssda903(children, year):
    """The rows of each file of one year's return."""
    tables = defaultdict(list)
    for child in children:
        periods = list(filter(year.overlaps, records(child, 'care')))
        who = {'CHILD': child.id, 'DOB': child.born}
        if periods:
            tables['header'].append({'CHILD': child.id, 'SEX': 1, 'DOB': child.born, 'ETHNIC': 'WBRI', 'UPN': 'UN1'})
        for care in periods:
            tables['episodes'] += [
                {'CHILD': child.id, 'DECOM': start, 'RNE': reason, 'LS': status, 'CIN': 'N1', 'PLACE': 'U6',
                 'PLACE_PROVIDER': 'PR1', 'DEC': end, 'REC': end_reason}
                for start, reason, status, end, end_reason in episodes(care) if not end or end >= year.first]
            tables['reviews'] += [{**who, 'REVIEW': day, 'REVIEW_CODE': 'PN1'} for day in care.reviews if day in year]
            tables['missing'] += [{**who, 'MISSING': 'M' if each.missing else 'A', 'MIS_START': each.start,
                                   'MIS_END': each.end} for each in filter(year.overlaps, care.absences)]
            if not care.end and care.start <= year.first:
                tables['oc2'].append({**who, 'SDQ_SCORE': 10, 'CONVICTED': 0, 'IMMUNISATIONS': 1,
                                      'TEETH_CHECK': int(any(day in year for day in care.dental)),
                                      'HEALTH_ASSESSMENT': int(health_assessed(child, care, year.last))})
    return tables


SSD_PREFIXES = {
    'person': 'pers', 'cin_episodes': 'cine', 'cin_assessments': 'cina', 'cin_plans': 'cinp', 'cin_visits': 'cinv',
    's47_enquiry': 's47e', 'initial_cp_conference': 'icpc', 'cp_plans': 'cppl', 'cp_reviews': 'cppr',
    'cp_visits': 'cppv', 'cla_episodes': 'clae', 'cla_placement': 'clap', 'cla_reviews': 'clar', 'cla_visits': 'clav',
    'cla_health': 'clah', 'missing': 'miss', 'legal_status': 'lega',
}


def flag(value):
    return 'Y' if value else 'N'


def ssd_care(add, care, person, referral):
    care_id = f'{person}-{care.start}'
    placements = {each.start: add('cla_placement', 'cla_placement_id', cla_id=care_id, person_id=person,
                                  cla_placement_start_date=each.start, cla_placement_type='U6',
                                  cla_placement_end_date=each.end) for each in care.placements}
    for start, reason, _, end, end_reason in episodes(care):
        add('cla_episodes', 'cla_episode_id', person_id=person, cla_episode_start_date=start,
            cla_episode_start_reason=reason, cla_episode_ceased_date=end, cla_episode_ceased_reason=end_reason,
            cla_id=care_id, referral_id=referral, entered_care_date=care.start,
            cla_placement_id=placements[max(day for day in placements if day <= start)])
    for status, start, end in zip(('C1', 'C2'), [care.start] + care.orders, care.orders + [care.end]):
        add('legal_status', 'legal_status_id', person_id=person, legal_status=status, legal_status_start_date=start,
            legal_status_end_date=end)
    for day in care.reviews:
        add('cla_reviews', 'cla_review_id', cla_id=care_id, cla_review_date=day, cla_review_cancelled='N')
    for day in care.visits:
        add('cla_visits', 'cla_visit_id', cla_id=care_id, person_id=person, cla_visit_date=day, cla_visit_seen='Y')
    for kind, days in (('Health Assessment', care.health), ('Dental Check', care.dental)):
        for day in days:
            add('cla_health', 'health_check_id', person_id=person, health_check_type=kind, health_check_date=day)
    for each in care.absences:
        add('missing', 'table_id', person_id=person, missing_episode_start_date=each.start,
            missing_episode_type='M' if each.missing else 'A', missing_episode_end_date=each.end)


def ssd_case(add, case, person):
    referral = add('cin_episodes', 'referral_id', person_id=person, referral_date=case.start,
                   referral_nfa=flag(case.no_action), close_date=None if case.no_action else case.end)
    keys = {'person_id': person, 'referral_id': referral}
    for each in case.assessments:
        add('cin_assessments', 'assessment_id', **keys, assessment_start_date=each.start, assessment_auth_date=each.end)
    for each in case.enquiries:
        to_conference = each.outcome in ('plan', 'no plan')
        decided = each.end or to_conference
        enquiry = add('s47_enquiry', 's47_enquiry_id', **keys, s47_start_date=each.start, s47_end_date=each.end,
                      s47_nfa=flag(each.outcome == 'no conference') if decided else None,
                      s47_outcome_json=json.dumps({'CP_CONFERENCE_FLAG': flag(to_conference)}) if decided else None)
        if conference_date(each):
            add('initial_cp_conference', 'icpc_id', **keys, s47_enquiry_id=enquiry, icpc_transfer_in='N',
                icpc_date=each.end, icpc_outcome_cp_flag=flag(each.outcome == 'plan'))
    for each in case.plans:
        plan = add('cp_plans', 'cp_plan_id', **keys, cp_plan_start_date=each.start, cp_plan_end_date=each.end,
                   cp_plan_ola='N', cp_plan_initial_category='Neglect', cp_plan_latest_category='Neglect')
        for day in each.reviews:
            add('cp_reviews', 'cp_review_id', person_id=person, cp_plan_id=plan, cp_review_date=day)
        for day in each.visits:
            add('cp_visits', 'cp_visit_id', person_id=person, cp_plan_id=plan, cp_visit_date=day, cp_visit_seen='Y')
    for each in case.need_plans:
        add('cin_plans', 'cin_plan_id', **keys, cin_plan_start_date=each.start, cin_plan_end_date=each.end)
        for day in each.visits:
            add('cin_visits', 'cin_visit_id', person_id=person, cin_visit_date=day, cin_visit_seen='Y')
    for care in case.care:
        ssd_care(add, care, person, referral)


def ssd(children):
    """The tables of the Standard Safeguarding Dataset, which have the whole history."""
    tables = defaultdict(list)

    def add(table, key, **values):
        row = {key: len(tables[table]) + 1, **values}
        tables[table].append({f'{SSD_PREFIXES[table]}_{name}': value for name, value in row.items()})
        return row[key]

    for child in children:
        add('person', 'person_id', person_id=child.id, dob=child.born)
        for case in child.cases:
            ssd_case(add, case, child.id)
    return {table: to_csv(rows, '%Y-%m-%d 00:00:00.000') for table, rows in tables.items()}
