# SPDX-License-Identifier: LGPL-2.1-or-later
# Written by bindings/result_types.py. Do not edit.
"""A result and its parts. The manual describes each attribute under its getter in C."""
from __future__ import annotations

import datetime
from typing import Any, Dict, List, Optional, Tuple, Union

from . import _values as v

# The value can be None, but type checkers do not insist on a test: a program knows the kind of its record.
MaybeNone = Any


class Ruling(v.Value):
    __slots__ = ()
    answer: v.Attribute[v.Verdict] = v.Attribute(v.verdict, is_later=True)
    area: v.Attribute[str] = v.Attribute(is_later=True)
    at: v.Attribute[Optional[datetime.datetime]] = v.Attribute(v.when, is_later=True)
    clocks: v.Attribute[Tuple[Clock, ...]] = v.Attribute(v.objects('Clock'), is_later=True)
    decided: v.Attribute[Tuple[LocalDecision, ...]] = v.Attribute(v.objects('LocalDecision'), is_later=True)
    digest: v.Attribute[str] = v.Attribute(is_later=True)
    edition: v.Attribute[str] = v.Attribute(is_later=True)
    findings: v.Attribute[Tuple[Finding, ...]] = v.Attribute(v.objects('Finding'), is_later=True)
    known: v.Attribute[Optional[datetime.datetime]] = v.Attribute(v.when, is_later=True)
    layers: v.Attribute[List[str]] = v.Attribute(v.texts, is_later=True)
    on: v.Attribute[datetime.date] = v.Attribute(v.when, is_later=True)
    questions: v.Attribute[Tuple[Question, ...]] = v.Attribute(v.objects('Question'), is_later=True)
    subject: v.Attribute[Optional[str]] = v.Attribute(is_later=True)
    suggestions: v.Attribute[Tuple[Suggestion, ...]] = v.Attribute(v.objects('Suggestion'), is_later=True)
    summary: v.Attribute[Summary] = v.Attribute(v.objects('Summary'), is_later=True)
    undecided: v.Attribute[Tuple[Gap, ...]] = v.Attribute(v.objects('Gap'), is_later=True)
    to_json: v.Method[str] = v.Method()
    why: v.Method[str] = v.Method()


class Result(Ruling, v.FindsTables):
    __slots__ = ()
    provisional: v.Attribute[bool] = v.Attribute(is_later=True)
    status: v.Attribute[v.Id] = v.Attribute(v.enum, is_later=True)
    due: v.Attribute[Tuple[Clock, ...]] = v.Attribute(v.objects('Clock'), is_later=True)
    next_steps: v.Attribute[Tuple[NextStep, ...]] = v.Attribute(v.objects('NextStep'), is_later=True)
    checklist: v.Attribute[Tuple[ChecklistItem, ...]] = v.Attribute(v.objects('ChecklistItem'), is_later=True)
    ended_undone: v.Attribute[Tuple[ChecklistItem, ...]] = v.Attribute(v.objects('ChecklistItem'), is_later=True)
    tables: v.Attribute[Tuple[Table, ...]] = v.Attribute(v.objects('Table'), is_later=True)
    documents: v.Attribute[Tuple[DocumentInfo, ...]] = v.Attribute(v.objects('DocumentInfo'), is_later=True)
    votes: v.Attribute[Tuple[VoteRuling, ...]] = v.Attribute(v.objects('VoteRuling'), is_later=True)
    concern: v.Attribute[Union[LevelRuling, MaybeNone]] = v.Attribute(v.objects('LevelRuling'), is_later=True)
    incident: v.Attribute[Union[IncidentRuling, MaybeNone]] = v.Attribute(v.objects('IncidentRuling'), is_later=True)
    review: v.Attribute[Union[ReviewRuling, MaybeNone]] = v.Attribute(v.objects('ReviewRuling'), is_later=True)
    dispute: v.Attribute[Union[DisputeRuling, MaybeNone]] = v.Attribute(v.objects('DisputeRuling'), is_later=True)
    meeting: v.Attribute[Union[MeetingRuling, MaybeNone]] = v.Attribute(v.objects('MeetingRuling'), is_later=True)
    fund: v.Attribute[Union[FundRuling, MaybeNone]] = v.Attribute(v.objects('FundRuling'), is_later=True)
    next_change: v.Attribute[Optional[datetime.datetime]] = v.Attribute(v.when, is_later=True)
    to_brief_json: v.Method[str] = v.Method()


class ResultChange(v.Value):
    __slots__ = ()
    kind: v.Attribute[str] = v.Attribute()
    checklist_id: v.Attribute[Optional[str]] = v.Attribute()
    before: v.Attribute[Optional[str]] = v.Attribute()
    after: v.Attribute[Optional[str]] = v.Attribute()
    text: v.Attribute[str] = v.Attribute()


class LevelRuling(Ruling):
    __slots__ = ()
    also_owed: v.Attribute[Tuple[Duty, ...]] = v.Attribute(v.objects('Duty'), is_later=True)
    assessment: v.Attribute[Optional[str]] = v.Attribute()
    consent: v.Attribute[Optional[str]] = v.Attribute()
    coordinator: v.Attribute[Optional[str]] = v.Attribute()
    danger: v.Attribute[v.Verdict] = v.Attribute(v.verdict)
    duty: v.Attribute[Union[Duty, MaybeNone]] = v.Attribute(v.objects('Duty'))
    harm: v.Attribute[v.Verdict] = v.Attribute(v.verdict)
    highest_possible: v.Attribute[int] = v.Attribute()
    judgements: v.Attribute[Tuple[Judgement, ...]] = v.Attribute(v.objects('Judgement'), is_later=True)
    level: v.Attribute[Union[Level, MaybeNone]] = v.Attribute(v.objects('Level'))
    outcome: v.Attribute[v.Id] = v.Attribute(v.enum)
    points_to: v.Attribute[Union[Level, MaybeNone]] = v.Attribute(v.objects('Level'))
    route: v.Attribute[Optional[str]] = v.Attribute()
    sharing: v.Attribute[Optional[str]] = v.Attribute()
    statute: v.Attribute[Optional[str]] = v.Attribute()
    suggested_level: v.Attribute[Union[Level, MaybeNone]] = v.Attribute(v.objects('Level'))
    trace: v.Attribute[Tuple[Trace, ...]] = v.Attribute(v.objects('Trace'), is_later=True)
    emergency: v.Attribute[bool] = v.Attribute()


class IncidentRuling(Ruling):
    __slots__ = ()
    by: v.Attribute[Optional[str]] = v.Attribute()
    notifiable: v.Attribute[v.Verdict] = v.Attribute(v.verdict)
    rapid_review: v.Attribute[v.Verdict] = v.Attribute(v.verdict)
    to: v.Attribute[List[str]] = v.Attribute(v.texts)
    trace: v.Attribute[Tuple[Trace, ...]] = v.Attribute(v.objects('Trace'), is_later=True)


class ProceedingRuling(Ruling):
    __slots__ = ()
    breaches: v.Attribute[Tuple[Finding, ...]] = v.Attribute(v.objects('Finding'), is_later=True)
    holder_name: v.Attribute[str] = v.Attribute()
    holders: v.Attribute[List[str]] = v.Attribute(v.texts)
    id: v.Attribute[str] = v.Attribute()
    kind: v.Attribute[str] = v.Attribute()
    next: v.Attribute[Tuple[NextStep, ...]] = v.Attribute(v.objects('NextStep'), is_later=True)
    reference: v.Attribute[Optional[str]] = v.Attribute()
    stage: v.Attribute[Optional[str]] = v.Attribute()
    stage_name: v.Attribute[Optional[str]] = v.Attribute()
    state: v.Attribute[str] = v.Attribute()
    visits: v.Attribute[Tuple[StageVisit, ...]] = v.Attribute(v.objects('StageVisit'), is_later=True)
    whistleblowing: v.Attribute[str] = v.Attribute()
    closed: v.Attribute[bool] = v.Attribute()
    urgent: v.Attribute[bool] = v.Attribute()


class ReviewRuling(ProceedingRuling):
    __slots__ = ()
    returns_missing: v.Attribute[List[str]] = v.Attribute(v.texts)


class DisputeRuling(ProceedingRuling):
    __slots__ = ()
    goes_to: v.Attribute[Optional[str]] = v.Attribute()


class MeetingRuling(Ruling):
    __slots__ = ()
    missing: v.Attribute[Tuple[Change, ...]] = v.Attribute(v.objects('Change'), is_later=True)
    quorate: v.Attribute[v.Verdict] = v.Attribute(v.verdict)
    trace: v.Attribute[Tuple[Trace, ...]] = v.Attribute(v.objects('Trace'), is_later=True)


class VoteRuling(Ruling):
    __slots__ = ()
    dissent: v.Attribute[List[str]] = v.Attribute(v.texts)
    outcome: v.Attribute[v.Verdict] = v.Attribute(v.verdict)
    pivotal: v.Attribute[List[str]] = v.Attribute(v.texts)
    trace: v.Attribute[Tuple[Trace, ...]] = v.Attribute(v.objects('Trace'), is_later=True)


class FundRuling(Ruling):
    __slots__ = ()
    balance: v.Attribute[int] = v.Attribute()
    brought_forward: v.Attribute[int] = v.Attribute()
    carried_forward: v.Attribute[int] = v.Attribute()
    exceptions: v.Attribute[Tuple[Finding, ...]] = v.Attribute(v.objects('Finding'), is_later=True)
    expenditure: v.Attribute[Tuple[FundLine, ...]] = v.Attribute(v.objects('FundLine'), is_later=True)
    expenditure_total: v.Attribute[int] = v.Attribute()
    income: v.Attribute[Tuple[FundLine, ...]] = v.Attribute(v.objects('FundLine'), is_later=True)
    income_total: v.Attribute[int] = v.Attribute()
    subtotals: v.Attribute[Tuple[FundLine, ...]] = v.Attribute(v.objects('FundLine'), is_later=True)
    year: v.Attribute[str] = v.Attribute()
    has_balance: v.Method[bool] = v.Method()


class Summary(v.Value):
    __slots__ = ()
    action: v.Attribute[v.Id] = v.Attribute(v.enum)
    basis: v.Attribute[v.Id] = v.Attribute(v.enum)
    emergency_service: v.Attribute[v.Id] = v.Attribute(v.enum)
    family: v.Attribute[Optional[str]] = v.Attribute()
    headline: v.Attribute[str] = v.Attribute()
    notices: v.Attribute[List[str]] = v.Attribute(v.texts)
    safety_notices: v.Attribute[List[str]] = v.Attribute(v.texts)
    other_notices: v.Attribute[List[str]] = v.Attribute(v.texts)
    caveat: v.Attribute[Optional[str]] = v.Attribute()
    shown_steps: v.Attribute[Tuple[SummaryStep, ...]] = v.Attribute(v.objects('SummaryStep'))
    questions: v.Attribute[Tuple[Question, ...]] = v.Attribute(v.objects('Question'), is_later=True)
    row_names: v.Attribute[List[str]] = v.Attribute(v.texts)
    rule: v.Attribute[Optional[str]] = v.Attribute()
    short: v.Attribute[str] = v.Attribute()
    steps: v.Attribute[Tuple[SummaryStep, ...]] = v.Attribute(v.objects('SummaryStep'), is_later=True)
    tell_family: v.Attribute[v.Id] = v.Attribute(v.enum)
    urgency: v.Attribute[v.Id] = v.Attribute(v.enum)
    why: v.Attribute[Optional[str]] = v.Attribute()
    conditional: v.Attribute[bool] = v.Attribute()
    danger: v.Attribute[bool] = v.Attribute()
    provisional: v.Attribute[bool] = v.Attribute()
    to_text: v.Method[str] = v.Method()


class Clock(v.Value):
    __slots__ = ()
    explain: v.Method[Tuple[Day, ...]] = v.Method(v.objects('Day'))
    assumed: v.Attribute[List[str]] = v.Attribute(v.texts)
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    due_day: v.Attribute[Optional[datetime.date]] = v.Attribute(v.when)
    due_text: v.Attribute[Optional[str]] = v.Attribute()
    due_time: v.Attribute[Optional[datetime.datetime]] = v.Attribute(v.when)
    edition: v.Attribute[str] = v.Attribute()
    holder: v.Attribute[Optional[str]] = v.Attribute()
    id: v.Attribute[str] = v.Attribute()
    kind: v.Attribute[v.Id] = v.Attribute(v.enum)
    left: v.Attribute[Optional[str]] = v.Attribute()
    limit: v.Attribute[str] = v.Attribute()
    met_text: v.Attribute[Optional[str]] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    opens_day: v.Attribute[Optional[datetime.date]] = v.Attribute(v.when)
    opens_text: v.Attribute[Optional[str]] = v.Attribute()
    overridden: v.Attribute[Union[Clock, MaybeNone]] = v.Attribute(v.objects('Clock'), is_later=True)
    reading: v.Attribute[str] = v.Attribute()
    readings: v.Attribute[Tuple[Clock, ...]] = v.Attribute(v.objects('Clock'), is_later=True)
    slack: v.Attribute[int] = v.Attribute()
    slack_unit: v.Attribute[Optional[str]] = v.Attribute()
    started_text: v.Attribute[Optional[str]] = v.Attribute()
    starts: v.Attribute[str] = v.Attribute()
    state: v.Attribute[v.Id] = v.Attribute(v.enum)
    binding: v.Attribute[bool] = v.Attribute()
    start_doubled: v.Attribute[bool] = v.Attribute()
    verified: v.Attribute[bool] = v.Attribute()
    rests_on_rules_alone: v.Method[bool] = v.Method()
    due: v.Attribute[datetime.date] = v.Attribute(v.when)
    overdue: v.Attribute[bool] = v.Attribute()
    holder_name: v.Attribute[Optional[str]] = v.Attribute()
    checklist_id: v.Attribute[Optional[str]] = v.Attribute()


class NextStep(v.Value):
    __slots__ = ()
    act: v.Attribute[str] = v.Attribute()
    answer: v.Attribute[v.Id] = v.Attribute(v.enum)
    by: v.Attribute[List[str]] = v.Attribute(v.texts)
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    holder_name: v.Attribute[str] = v.Attribute()
    holders: v.Attribute[List[str]] = v.Attribute(v.texts)
    name: v.Attribute[str] = v.Attribute()
    to: v.Attribute[Optional[str]] = v.Attribute()
    schema: v.Attribute[Dict[str, Any]] = v.Attribute(v.parsed)
    clock: v.Attribute[Union[Clock, MaybeNone]] = v.Attribute(v.objects('Clock'))
    checklist_id: v.Attribute[Optional[str]] = v.Attribute()
    checklist_ids: v.Attribute[List[str]] = v.Attribute(v.texts)


class ChecklistItem(v.Value):
    __slots__ = ()
    id: v.Attribute[str] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    section: v.Attribute[Optional[str]] = v.Attribute()
    state: v.Attribute[v.Id] = v.Attribute(v.enum)
    who: v.Attribute[Optional[str]] = v.Attribute()
    due: v.Attribute[Optional[datetime.date]] = v.Attribute(v.when)
    suggested: v.Attribute[bool] = v.Attribute()
    done: v.Attribute[Optional[datetime.date]] = v.Attribute(v.when)
    act: v.Attribute[Optional[str]] = v.Attribute()
    subject: v.Attribute[Optional[str]] = v.Attribute()
    to_do_label: v.Attribute[str] = v.Attribute()
    done_label: v.Attribute[str] = v.Attribute()
    urgency: v.Attribute[v.Id] = v.Attribute(v.enum)
    basis: v.Attribute[v.Id] = v.Attribute(v.enum)
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    started_by: v.Attribute[Optional[str]] = v.Attribute()
    ended_by: v.Attribute[Optional[str]] = v.Attribute()
    ended_because: v.Attribute[Optional[str]] = v.Attribute()


class DocumentInfo(v.Value):
    __slots__ = ()
    name: v.Attribute[str] = v.Attribute()
    title: v.Attribute[str] = v.Attribute()
    to: v.Attribute[Optional[str]] = v.Attribute()
    to_name: v.Attribute[Optional[str]] = v.Attribute()
    confidential: v.Attribute[bool] = v.Attribute()


class Table(v.Rows):
    __slots__ = ()
    id: v.Attribute[str] = v.Attribute()
    title: v.Attribute[str] = v.Attribute()
    n_rows: v.Attribute[int] = v.Attribute()
    n_columns: v.Attribute[int] = v.Attribute()
    to_csv: v.Method[str] = v.Method()
    to_html: v.Method[str] = v.Method()
    to_json: v.Method[str] = v.Method()


class LocalDecision(v.Value):
    __slots__ = ()
    closes: v.Method[bool] = v.Method()
    answer: v.Attribute[str] = v.Attribute()
    because: v.Attribute[str] = v.Attribute()
    by: v.Attribute[str] = v.Attribute()
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    decided: v.Attribute[datetime.date] = v.Attribute(v.when)
    edition: v.Attribute[str] = v.Attribute()
    gap: v.Attribute[str] = v.Attribute()
    overruled: v.Attribute[List[str]] = v.Attribute(v.texts)
    says: v.Attribute[Optional[str]] = v.Attribute()


class Finding(v.Value):
    __slots__ = ()
    arguments: v.Attribute[Dict[str, Any]] = v.Attribute(v.copied)
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    code: v.Attribute[str] = v.Attribute()
    facts: v.Attribute[List[str]] = v.Attribute(v.texts)
    message: v.Attribute[str] = v.Attribute()
    severity: v.Attribute[v.Id] = v.Attribute(v.enum)
    verified: v.Attribute[bool] = v.Attribute()


class Question(v.Value):
    __slots__ = ()
    ask: v.Attribute[Optional[str]] = v.Attribute()
    fact: v.Attribute[str] = v.Attribute()
    from_: v.Attribute[Optional[str]] = v.Attribute()
    to: v.Attribute[List[str]] = v.Attribute(v.texts)


class Suggestion(v.Value):
    __slots__ = ()
    ask: v.Attribute[Optional[str]] = v.Attribute()
    fact: v.Attribute[str] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    said: v.Attribute[v.Id] = v.Attribute(v.enum)
    state: v.Attribute[v.Id] = v.Attribute(v.enum)
    words: v.Attribute[str] = v.Attribute()


class Gap(v.Value):
    __slots__ = ()
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    id: v.Attribute[str] = v.Attribute()
    readings: v.Attribute[Tuple[Reading, ...]] = v.Attribute(v.objects('Reading'))
    says: v.Attribute[Optional[str]] = v.Attribute()


class Duty(v.Value):
    __slots__ = ()
    act: v.Attribute[Optional[str]] = v.Attribute()
    agreement: v.Attribute[Optional[str]] = v.Attribute()
    by: v.Attribute[Optional[str]] = v.Attribute()
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    id: v.Attribute[str] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    who: v.Attribute[Optional[str]] = v.Attribute()


class Judgement(v.Value):
    __slots__ = ()
    by: v.Attribute[str] = v.Attribute()
    duty: v.Attribute[Optional[str]] = v.Attribute()
    level: v.Attribute[int] = v.Attribute()
    level_name: v.Attribute[Optional[str]] = v.Attribute()
    reason: v.Attribute[str] = v.Attribute()
    signs: v.Attribute[List[str]] = v.Attribute(v.texts)
    when_text: v.Attribute[str] = v.Attribute()


class Level(v.Value):
    __slots__ = ()
    basis: v.Attribute[v.Id] = v.Attribute(v.enum)
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    duty: v.Attribute[Optional[str]] = v.Attribute()
    id: v.Attribute[str] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    number: v.Attribute[int] = v.Attribute()
    reasons: v.Attribute[List[str]] = v.Attribute(v.texts)
    response: v.Attribute[Optional[str]] = v.Attribute()


class Trace(v.Value):
    __slots__ = ()
    answer: v.Attribute[str] = v.Attribute()
    needs: v.Attribute[Tuple[Need, ...]] = v.Attribute(v.objects('Need'))
    row: v.Attribute[str] = v.Attribute()
    state: v.Attribute[v.Verdict] = v.Attribute(v.verdict)


class StageVisit(v.Value):
    __slots__ = ()
    entered_text: v.Attribute[str] = v.Attribute()
    holder_name: v.Attribute[str] = v.Attribute()
    holders: v.Attribute[List[str]] = v.Attribute(v.texts)
    left_text: v.Attribute[Optional[str]] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    stage: v.Attribute[str] = v.Attribute()


class Change(v.Value):
    __slots__ = ()
    needs: v.Attribute[Tuple[Need, ...]] = v.Attribute(v.objects('Need'))
    to: v.Attribute[str] = v.Attribute()


class FundLine(v.Value):
    __slots__ = ()
    budget: v.Attribute[int] = v.Attribute()
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    heading: v.Attribute[str] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    pence: v.Attribute[int] = v.Attribute()
    share: v.Attribute[int] = v.Attribute()
    under: v.Attribute[Optional[str]] = v.Attribute()
    has_budget: v.Method[bool] = v.Method()


class SummaryStep(v.Value):
    __slots__ = ()
    act: v.Attribute[str] = v.Attribute()
    by: v.Attribute[Optional[str]] = v.Attribute()
    contact: v.Attribute[Optional[str]] = v.Attribute()
    due_day: v.Attribute[Optional[datetime.date]] = v.Attribute(v.when)
    who: v.Attribute[Optional[str]] = v.Attribute()
    checklist_id: v.Attribute[Optional[str]] = v.Attribute()


class Day(v.Value):
    __slots__ = ()
    date: v.Attribute[datetime.date] = v.Attribute(v.when)
    date_text: v.Attribute[str] = v.Attribute()
    kind: v.Attribute[v.Id] = v.Attribute(v.enum)
    name: v.Attribute[Optional[str]] = v.Attribute()
    number: v.Attribute[int] = v.Attribute()
    published: v.Attribute[Optional[datetime.datetime]] = v.Attribute(v.when)
    text: v.Attribute[str] = v.Attribute()
    beyond_horizon: v.Attribute[bool] = v.Attribute()
    counted: v.Attribute[bool] = v.Attribute()


class Citation(v.Value):
    __slots__ = ()
    basis: v.Attribute[v.Id] = v.Attribute(v.enum)
    document: v.Attribute[str] = v.Attribute()
    edition: v.Attribute[str] = v.Attribute()
    page: v.Attribute[Optional[str]] = v.Attribute()
    paragraph: v.Attribute[Optional[str]] = v.Attribute()
    section: v.Attribute[Optional[str]] = v.Attribute()
    source: v.Attribute[str] = v.Attribute()
    url: v.Attribute[Optional[str]] = v.Attribute()
    verified: v.Attribute[bool] = v.Attribute()
    to_text: v.Method[str] = v.Method()


class Reading(v.Value):
    __slots__ = ()
    answer: v.Attribute[str] = v.Attribute()
    id: v.Attribute[str] = v.Attribute()


class Need(v.Value):
    __slots__ = ()
    fact: v.Attribute[str] = v.Attribute()
    found: v.Attribute[str] = v.Attribute()
    needed: v.Attribute[str] = v.Attribute()


class Arrangements(v.Value):
    __slots__ = ()
    name: v.Attribute[str] = v.Attribute()
    basis: v.Attribute[v.Id] = v.Attribute(v.enum)
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    councils: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    partners: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    agencies: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    levels: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    indicators: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    bodies: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    review_steps: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    escalation_processes: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    processes: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    duties: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    shares: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))


class PolicyItem(v.Value):
    __slots__ = ()
    id: v.Attribute[str] = v.Attribute()
    kind: v.Attribute[str] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    basis: v.Attribute[v.Id] = v.Attribute(v.enum)
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    description: v.Attribute[Optional[str]] = v.Attribute()
    response: v.Attribute[Optional[str]] = v.Attribute()
    contact: v.Attribute[Optional[str]] = v.Attribute()
    level: v.Attribute[Optional[str]] = v.Attribute()
    agency: v.Attribute[Optional[str]] = v.Attribute()
    quorum: v.Attribute[Optional[str]] = v.Attribute()
    frequency: v.Attribute[Optional[str]] = v.Attribute()
    reports_to: v.Attribute[Optional[str]] = v.Attribute()
    who: v.Attribute[Optional[str]] = v.Attribute()
    limit: v.Attribute[Optional[str]] = v.Attribute()
    criteria: v.Attribute[List[str]] = v.Attribute(v.texts)
    members: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    stages: v.Attribute[Tuple[PolicyItem, ...]] = v.Attribute(v.objects('PolicyItem'))
    timescales: v.Attribute[Tuple[Timescale, ...]] = v.Attribute(v.objects('Timescale'))
    basis_points: v.Attribute[int] = v.Attribute()
    pence: v.Attribute[int] = v.Attribute()


class Timescale(v.Value):
    __slots__ = ()
    id: v.Attribute[str] = v.Attribute()
    name: v.Attribute[str] = v.Attribute()
    limit: v.Attribute[str] = v.Attribute()
    starts: v.Attribute[str] = v.Attribute()
    edition: v.Attribute[str] = v.Attribute()
    holder: v.Attribute[Optional[str]] = v.Attribute()
    note: v.Attribute[Optional[str]] = v.Attribute()
    applies_to: v.Attribute[Optional[str]] = v.Attribute()
    met_by: v.Attribute[List[str]] = v.Attribute(v.texts)
    kind: v.Attribute[v.Id] = v.Attribute(v.enum)
    citations: v.Attribute[Tuple[Citation, ...]] = v.Attribute(v.objects('Citation'))
    verified: v.Attribute[bool] = v.Attribute()


class RightRuling(Ruling):
    __slots__ = ()
    may: v.Attribute[v.Verdict] = v.Attribute(v.verdict)
    before: v.Attribute[List[str]] = v.Attribute(v.texts)
    who: v.Attribute[List[str]] = v.Attribute(v.texts)
