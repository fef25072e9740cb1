# SPDX-License-Identifier: LGPL-2.1-or-later
"""Writes the histories as the Standard Safeguarding Dataset, with the names, links and habits of each supplier."""

import collections
import csv
import io
import uuid
import zlib
from datetime import date, datetime, time

from faults import kind_of, when
from histories import TODAY, birthday, days, routes, tables

HEADINGS = {
    'person': 'pers person_id legacy_id sex dob expected_dob death_date',
    'contacts': 'cont contact_id person_id contact_date contact_source_desc contact_outcome_json',
    'cin_episodes': 'cine referral_id person_id referral_date referral_outcome_json referral_nfa close_reason '
    'close_date referral_team referral_worker_id',
    'cin_assessments': 'cina assessment_id person_id referral_id assessment_start_date assessment_child_seen '
    'assessment_auth_date assessment_outcome_json',
    'cin_plans': 'cinp cin_plan_id referral_id person_id cin_plan_start_date cin_plan_end_date',
    'cin_visits': 'cinv cin_visit_id person_id cin_plan_id cin_visit_date cin_visit_seen cin_visit_seen_alone',
    's47_enquiry': 's47e s47_enquiry_id referral_id person_id s47_start_date s47_end_date s47_nfa s47_outcome_json',
    'initial_cp_conference': 'icpc icpc_id s47_enquiry_id person_id referral_id icpc_transfer_in icpc_date '
    'icpc_outcome_cp_flag',
    'cp_plans': 'cppl cp_plan_id referral_id person_id cp_plan_start_date cp_plan_end_date cp_plan_ola '
    'cp_plan_initial_category',
    'cp_reviews': 'cppr cp_review_id person_id cp_plan_id cp_review_date cp_review_outcome_continue_cp',
    'cp_visits': 'cppv cp_visit_id person_id cp_plan_id cp_visit_date cp_visit_seen cp_visit_seen_alone',
    'cla_episodes': 'clae cla_episode_id person_id cla_episode_start_date cla_episode_start_reason '
    'cla_episode_ceased_date cla_episode_ceased_reason cla_id '
    'referral_id entered_care_date',
    'cla_placement': 'clap cla_placement_id cla_id person_id cla_placement_start_date cla_placement_type '
    'cla_placement_end_date',
    'cla_reviews': 'clar cla_review_id cla_id cla_person_id cla_review_date cla_review_cancelled',
    'cla_visits': 'clav cla_visit_id cla_id person_id cla_visit_date cla_visit_seen cla_visit_seen_alone',
    'cla_health': 'clah health_check_id person_id health_check_type health_check_date health_check_status',
    'cla_care_plan': 'lacp table_id person_id cla_care_plan_start_date cla_care_plan_end_date',
    'legal_status': 'lega legal_status_id person_id legal_status legal_status_start_date legal_status_end_date',
    'missing': 'miss table_id person_id missing_episode_start_date missing_episode_type missing_episode_end_date '
    'missing_rhi_offered missing_rhi_accepted',
    'care_leavers': 'clea table_id person_id care_leaver_eligibility pathway_plan_review_date care_leaver_in_touch '
    'care_leaver_latest_contact',
    'involvements': 'invo involvements_id professional_id professional_role_id professional_team person_id '
    'involvement_start_date involvement_end_date referral_id',
    'professionals': 'prof professional_id staff_id professional_name',
    'department': 'dept team_id team_name',
}
LACKS = {
    'liquidlogic': {'cinv_cin_plan_id'},
    'eclipse': {'cinv_cin_plan_id'},
    'mosaic': {
        'cinv_person_id',
        'cppr_person_id',
        'cppv_person_id',
        'clap_person_id',
        'invo_person_id',
        'cppl_cp_plan_ola',
        'prof_professional_name',
    },
}
MOSAIC_HEADINGS = {'cinp_cin_plan_id': 'cin_plan_id', 'lacp_table_id': 'lacp_cla_care_plan_id'}
MOSAIC_WORDS = {
    'NEW_REFERRAL': 'Referral',
    'ADVICE': 'Information and advice',
    'NFA': 'No further action',
    'SINGLE_ASSESSMENT': 'Child and family assessment',
    'EXISTING_REFERRAL': 'Link to open case',
    'CP_TRANSFER_IN': 'Transfer in conference',
    'PRIVATE_FOSTERING': 'Private fostering assessment',
    'CP_CONFERENCE': 'Initial CP conference',
    'NFA_CONTINUE_SINGLE': 'Continue with assessment',
    'PROV_OF_SERVICES': 'Provide services',
}
LEGAL = {
    'C1': 'Interim care order',
    'C2': 'Full care order',
    'V2': 'Accommodated under section 20',
    'V4': 'Agreed series of short-term breaks',
    'L1': 'Under police protection',
}
TEAMS = [
    f'{name} {side}'
    for name in ('Front Door', 'Assessment', 'Family Support', 'Safeguarding', 'Children in Care', 'Leaving Care')
    for side in ('North', 'South')
]
WORKERS = 'A. Okafor,B. Hughes,C. Patel,D. Novak,E. Reid'.split(',')


# What an analyst puts in safeguard-codes.csv for Eclipse.
ECLIPSE_CODES = [
    ['column', 'value', 'means'],
    ['clah_health_check_type', 'Health check', 'health-assessment'],
    ['invo_professional_role_id', 'KEYWORKER', 'worker'],
]


def id_of(child):
    return f'{child + 4000:06}'


def sometimes(share, *key):
    """The same answer every night."""
    return zlib.crc32(repr(key).encode()) % 1000 < share * 1000


def worker_of(allocation):
    return 100 + TEAMS.index(allocation['team']) * 5 + allocation.get('worker', allocation['person'] % 5)


def export(morning, supplier):
    """Each table's lines, oldest first, for everything that happened before that morning and is within six years."""
    out, is_mosaic, window = collections.defaultdict(list), supplier == 'mosaic', morning - days(6 * 365)
    is_eclipse = supplier == 'eclipse'
    own = collections.defaultdict(lambda: collections.defaultdict(list))
    for table in tables.keys() - {'person', 'visit', 'meeting'}:
        for row in tables[table]:
            if not row.get('gone') and when(row) < morning:
                own[row['person']][table].append(row)

    def past(day):
        return day if day and str(day)[:10] < str(morning) else None

    def emit(table, first, last, *cells):
        if last is None or str(last) >= str(window):
            out[table] += [(str(first), cells)] * (
                2 if sometimes(0.01, table, cells[0]) else 1
            )  # A join can repeat a row.

    def outcome(flag, key):
        if is_mosaic:
            return MOSAIC_WORDS.get(flag)
        prefix = 'OUTCOME_' if is_eclipse else ''
        comment = 'Mum said "no" to a visit,\r\nthen agreed' if sometimes(0.1, key) else ''
        names = dict.fromkeys(['NFA', 'CP_CONFERENCE', flag or 'OTHER_OUTCOMES_EXIST'])
        return (
            '{'
            + ''.join(f'"{prefix}{name}_FLAG": "{"Y" if name == flag else "N"}", ' for name in names)
            + f'"COMMENTS": "{comment}"}}'
        )

    for k in tables['person']:
        mine, child = own[k['id']], id_of(k['id'])
        if k.get('gone') or not (mine['contact'] or mine['referral']):
            continue
        mine = collections.defaultdict(list, {table: sorted(rows, key=when) for table, rows in mine.items()})
        n_before = sum(map(len, out.values()))

        def latest(table, day, kinds=None):
            return next(
                (r for r in reversed(mine[table]) if when(r) <= day and (not kinds or r['kind'] in kinds)), None
            )

        def referral_id(day):  # In Mosaic, a family shares one step of the workflow.
            r = latest('referral', day)
            return -1 if not r else f'{k["family"]}{r["received"]:%y%m%d}' if is_mosaic else r['id']

        for r in mine['contact']:
            flag = past(r['decided']) and {
                'referral': 'NEW_REFERRAL',
                'open case': 'EXISTING_REFERRAL',
                'advice': 'ADVICE',
            }.get(r['outcome'], 'NFA')
            if when(r) < TODAY - days(200) and sometimes(0.02, 'never finished', r['id']):
                flag = None
            result = None if is_eclipse else outcome(flag, r['id'])  # Eclipse exports no outcomes for contacts.
            emit('contacts', when(r), when(r), r['id'], child, r['received'], 'Police', result)
        for r in mine['referral']:
            flag = r['decided'] and (
                'CP_TRANSFER_IN'
                if r['transfer_in']
                else 'NFA'
                if r['outcome'] != 'accepted'
                else 'PRIVATE_FOSTERING'
                if mine['private_fostering']
                else 'SINGLE_ASSESSMENT'
            )
            closed = past(r['closed'])
            # Liquidlogic drops a closed referral by the date when it began, so long cases lose theirs.
            emit(
                'cin_episodes',
                when(r),
                closed and (closed if is_mosaic else when(r)),
                referral_id(when(r)),
                child,
                when(r),
                outcome(flag, r['id']),
                'NY'[flag == 'NFA'],
                closed and r['closure_code'],
                None if flag == 'NFA' else closed,
                10 + (1 - k['family'] % 2),
                None,
            )
            if closed and closed < TODAY - days(200) and flag != 'NFA' and sometimes(0.03, 'abandoned', r['id']):
                emit(
                    'cin_assessments',
                    when(r),
                    None,
                    900000 + r['id'],
                    child,
                    referral_id(when(r)),
                    closed - days(1),
                    None,
                    None,
                    outcome(None, 0),
                )
        for r in mine['assessment']:
            done = past(r['authorised'])
            emit(
                'cin_assessments',
                when(r),
                done,
                r['id'],
                child,
                referral_id(when(r)),
                when(r),
                done and 'Y',
                done,
                outcome(done and 'PROV_OF_SERVICES', r['id']),
            )
        for r in mine['enquiry']:
            ended = past(r['ended'])
            emit(
                's47_enquiry',
                when(r),
                ended,
                r['id'],
                referral_id(when(r)),
                child,
                when(r),
                ended,
                'N',
                outcome(
                    ended and ('CP_CONFERENCE' if r['outcome'] == 'conference' else 'NFA_CONTINUE_SINGLE'), r['id']
                ),
            )
        for r in mine['plan']:
            ended = past(r['ended'])
            if r['kind'] == 'protection':
                emit(
                    'cp_plans',
                    when(r),
                    ended,
                    r['id'],
                    referral_id(when(r)) if sometimes(0.9, r['id']) else None,
                    child,
                    when(r),
                    ended,
                    'N',
                    r['category'],
                )
            elif r['kind'] == 'need':
                emit('cin_plans', when(r), ended, r['id'], referral_id(when(r)), child, when(r), ended)
            elif r['kind'] == 'care':
                emit('cla_care_plan', when(r), ended, r['id'], child, when(r), ended)
        if not is_mosaic and not mine['referral'] and sometimes(0.05, 'placed here', child):  # Another council's plan.
            emit('cp_plans', k['created'], None, 800000 + k['id'], None, child, k['created'], None, 'Y', 'NEG')
        for r in mine['meeting_child']:
            day, kind, plan, care = (
                when(r),
                kind_of(r),
                latest('plan', when(r), ['protection']),
                latest('care', when(r)),
            )
            if kind == 'initial':
                enquiry, is_moved = latest('enquiry', day), (latest('referral', day) or {}).get('transfer_in')
                emit(
                    'initial_cp_conference',
                    day,
                    day,
                    r['id'],
                    enquiry and not is_moved and enquiry['id'] or None,
                    child,
                    referral_id(day),
                    'NY'[bool(is_moved)],
                    day,
                    'Y',
                )
            elif kind == 'review' and plan:
                emit('cp_reviews', day, day, r['id'], child, plan['id'], day, 'NY'[r['outcome'] == 'continue'])
            elif kind == 'care' and care:
                emit('cla_reviews', day, day, r['id'], care['id'], child, day, 'N')
        for r in mine['visit_child']:
            day, kind, plan, care = (
                when(r),
                kind_of(r),
                latest('plan', when(r), ['protection']),
                latest('care', when(r)),
            )
            made, flags = tables['visit'][r['visit'] - 1]['made'], ('NY'[r['seen']], 'NY'[r['alone']])
            if kind == 'protection' and plan:
                emit('cp_visits', day, day, r['visit'] if is_mosaic else r['id'], child, plan['id'], made, *flags)
            elif kind == 'care' and care:
                emit('cla_visits', day, day, r['id'], care['id'], child, made, *flags)
            if (
                kind == 'need' or kind != 'protection' and not is_mosaic
            ):  # Liquidlogic takes these from case notes of many types.
                emit(
                    'cin_visits', day, day, r['visit'] if is_mosaic else r['id'], child, referral_id(day), made, *flags
                )
        for r in mine['plan']:  # The next meeting has no date yet, or was cancelled.
            if r['kind'] == 'protection' and not past(r['ended']):
                emit('cp_reviews', when(r), None, 700000 + r['id'], child, r['id'], None, None)
        for r in mine['care']:
            ended = past(r['ended'])
            placed = {when(p): p for p in mine['placement'] if latest('care', when(p)) is r}
            starts = sorted(
                {when(r), *placed, *(when(s) for s in mine['legal_status'] if latest('care', when(s)) is r)}
            )
            for n, (day, until) in enumerate(zip(starts, starts[1:] + [ended])):
                is_last = n == len(starts) - 1
                if not is_last and sometimes(0.03, 'left open', r['id'], n):
                    until = None
                emit(
                    'cla_episodes',
                    day,
                    until,
                    f'{r["id"]}{n:02}',
                    child,
                    day,
                    'SP'[n > 0],
                    until,
                    until and ('E4A' if is_last else 'X1'),
                    r['id'],
                    referral_id(day),
                    when(r),
                )
            for day, until in zip(placed, [*placed, ended][1:]):
                emit('cla_placement', day, until, placed[day]['id'], r['id'], child, day, placed[day]['code'], until)
            if not ended:
                emit(
                    'cla_reviews', when(r), None, 700000 + r['id'], r['id'], child, max(when(r), TODAY - days(30)), 'Y'
                )
                emit(
                    'cla_health',
                    when(r),
                    None,
                    700000 + r['id'],
                    child,
                    'Dental Check',
                    max(when(r), TODAY - days(30)),
                    None if is_mosaic else 'Completed',
                )
                if not is_mosaic:
                    emit(
                        'cla_health',
                        when(r),
                        None,
                        800000 + r['id'],
                        child,
                        'Health Assessment',
                        max(when(r), TODAY - days(20)),
                        'Planned',
                    )
        for r in mine['legal_status']:
            emit(
                'legal_status',
                when(r),
                past(r['ended']),
                r['id'],
                child,
                r['code'] if is_mosaic or is_eclipse else LEGAL[r['code']],
                when(r),
                past(r['ended']),
            )
        for r in mine['health_check']:
            emit(
                'cla_health',
                when(r),
                when(r),
                r['id'],
                child,
                'Health check' if is_eclipse else 'Health Assessment',
                when(r),
                None if is_mosaic else 'COMPLETE' if is_eclipse else 'Completed',
            )
        for r in mine['missing']:
            offered = past(r['found']) and r['interviewed'] and 'Y'
            emit(
                'missing',
                when(r),
                past(r['found']),
                r['id'],
                child,
                r['went'],
                'M' if is_mosaic else 'Missing',
                past(r['found']),
                offered,
                offered,
            )
        if mine['care'] and birthday(k, 16) < morning:
            pathway, left = latest('plan', morning, ['pathway']), past(mine['care'][-1]['ended'])
            is_leaver = pathway and left and 'care leaver' in routes[k['id']]

            def last(gap):  # A care leaver's work is done at this interval.
                return left + days((morning - left).days // gap * gap - 1)

            emit(
                'care_leavers',
                k['created'],
                None,
                None if is_mosaic else uuid.UUID(int=zlib.crc32(f'{child}{morning}'.encode())),
                child,
                'Former Relevant' if is_leaver else 'Qualifying' if left else 'Eligible',
                last(168) if is_leaver else when(pathway) if pathway else None if is_mosaic else date(1900, 1, 1),
                'YES' if is_leaver else None,
                last(49) if is_leaver else None,
            )
        for r, following in zip(mine['allocation'], mine['allocation'][1:] + [None]):
            referral = latest('referral', when(r))
            if referral and not r['team'].startswith('Front Door') and when(r) <= (referral['closed'] or morning):
                ended = min(filter(None, [following and when(following), past(referral['closed'])]), default=None)
                emit(
                    'involvements',
                    when(r),
                    ended,
                    r['id'],
                    worker_of(r),
                    'ALLWKR' if is_mosaic else 'KEYWORKER' if is_eclipse else 'CW',
                    10 + TEAMS.index(r['team']),
                    child,
                    when(r),
                    ended,
                    referral_id(when(r)),
                )
                if r['team'].startswith(('Safeguarding', 'Children in Care')):
                    emit(
                        'involvements',
                        when(r),
                        ended,
                        700000 + r['id'],
                        99,
                        'IRO',
                        9,
                        child,
                        when(r) + days(1),
                        ended,
                        referral_id(when(r)),
                    )
        if sum(map(len, out.values())) > n_before:
            is_estimated = not past(k['born']) or not is_mosaic and 'asylum' in routes[k['id']]
            emit(
                'person',
                child,
                None,
                child,
                k['id'],
                'F',
                None if is_estimated else k['born'],
                (k['expected'] or k['born']) if is_estimated else k['expected'] if is_mosaic else None,
                past(k['died']),
            )
            if k['id'] == k['family']:
                emit(
                    'person', child, None, id_of(k['id'] + 500000), None, 'F', date(1988, 5, 6), None, None
                )  # A parent.
    for n, name in enumerate(['Reviewing Service', *TEAMS], 9):
        emit('department', n, None, n, name)
    for n in range(100, 100 + 5 * len(TEAMS)):
        emit('professionals', n, None, None if is_mosaic else n, n, WORKERS[n % 5])

    def text(cell):
        if isinstance(cell, date):
            cell = cell if isinstance(cell, datetime) else datetime.combine(cell, time())
            return f'{cell:%d/%m/%Y %H:%M}' if is_mosaic else f'{cell:%Y-%m-%d %H:%M:%S}.000'
        return str(cell) if cell is not None else '' if is_mosaic else 'NULL'

    lines = {}
    for table, names in HEADINGS.items():
        prefix, *names = names.split()
        kept = {n: f'{prefix}_{name}' for n, name in enumerate(names) if f'{prefix}_{name}' not in LACKS[supplier]}
        lines[table] = [
            [MOSAIC_HEADINGS.get(name, name) if is_mosaic else name for name in kept.values()],
            *([text(cells[n]) for n in kept] for _, cells in sorted(out[table], key=lambda pair: pair[0])),
        ]
    return lines


def to_csv(lines):
    file = io.StringIO()
    csv.writer(file).writerows(lines)
    return '\ufeff' + file.getvalue()
