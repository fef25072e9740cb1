// SPDX-License-Identifier: LGPL-2.1-or-later
// The demo: starts a record from each subject's handle, and prints the answer after each event.
// Usage: gjs -m demo.js [AREA]
import GLib from 'gi://GLib';
import Safeguard from 'gi://Safeguard?version=1';

const area = Safeguard.Area.open(ARGV[0] ?? 'leeds');
const calendar = area.find_policy(null).get_calendar();
const today = GLib.DateTime.new_now_utc().format('%F');

/**
 * @param {{start: () => Safeguard.AreaRecord}} handle
 * @param {string} title
 * @returns {Safeguard.AreaRecord}
 */
function start(handle, title) {
    print(`\n${title}`);
    return handle.start();
}

/**
 * Adds an event, and prints the answer as at noon on its date. A vote has its own answer.
 *
 * @param {Safeguard.AreaRecord} record
 * @param {number} workingDaysAgo
 * @param {string} label
 * @param {string} event
 * @param {Record<string, unknown>} fields
 */
function enter(record, workingDaysAgo, label, event, fields = {}) {
    const date = calendar.add(today, -workingDaysAgo);
    record.add(event, {at: date, ...fields});
    const result = record.evaluate(`${date}T12:00`);
    const answer = event === Safeguard.MEETING_EVENT_VOTE ? result.votes[0] : result;
    const [, month, day] = `${date}`.split('-');
    print(`  ${day}/${month}  ${label.padEnd(23)}${answer.summary.short}`);
}

/**
 * If the area's own rules do not decide the level, the library suggests one.
 *
 * @param {Safeguard.AreaRecord} record
 */
function showLevel(record) {
    const {level, suggestedLevel} = record.evaluate().concern;
    const suggested = suggestedLevel ? `${suggestedLevel.name} (suggested)` : 'not decided yet';
    print(`${' '.repeat(32)}Level of need: ${level?.name ?? suggested}`);
}

const concern = start(new Safeguard.Thresholds(area), "1. Thresholds: a child's case, from a teacher's concern to closure");
enter(concern, 85, 'Neglect is reported', Safeguard.CONCERN_EVENT_FACTS,
    {'record-keeper': 'social-worker', reporter: 'teacher', age: 7, neglect: true, 'significant-welfare-concern': true});
showLevel(concern);
enter(concern, 85, 'Referral logged', Safeguard.CONCERN_EVENT_REFERRAL_RECEIVED);
enter(concern, 85, 'Referral accepted', Safeguard.CONCERN_EVENT_REFERRAL_DECIDED);
enter(concern, 82, 'Child seen', Safeguard.CONCERN_EVENT_CHILD_SEEN, {alone: true});
enter(concern, 64, 'Assessment completed', Safeguard.CONCERN_EVENT_ASSESSMENT_COMPLETED);
enter(concern, 64, 'Child in need plan', Safeguard.CONCERN_EVENT_CHILD_IN_NEED_PLAN_BEGAN);
enter(concern, 50, 'New report of neglect', Safeguard.CONCERN_EVENT_FACTS, {id: 'repeat', neglect: true});
enter(concern, 50, 'The plan covers it', Safeguard.CONCERN_EVENT_REPORT_DECIDED,
    {covers: 'repeat', outcome: 'within-plan', reason: 'Known'});
enter(concern, 5, 'Work finished', Safeguard.CONCERN_EVENT_CASE_CLOSED);

const meeting = start(new Safeguard.Governance(area), '2. Governance: the executive meets to agree its budget');
enter(meeting, 1, 'Meeting opens', Safeguard.MEETING_EVENT_OPENED, {body: 'executive'});
enter(meeting, 1, 'Council attends', Safeguard.MEETING_EVENT_ATTENDED, {person: 'p1', agency: 'local-authority'});
enter(meeting, 1, 'Health attends', Safeguard.MEETING_EVENT_ATTENDED, {person: 'p2', agency: 'health'});
enter(meeting, 1, 'Police attend', Safeguard.MEETING_EVENT_ATTENDED, {person: 'p3', agency: 'police'});
enter(meeting, 1, 'Police vote against', Safeguard.MEETING_EVENT_VOTE,
    {decision: 'budget', 'local-authority': 'yes', health: 'yes', police: 'no'});

const incident = start(new Safeguard.Reviews(area), '3. Rapid reviews: a child is seriously harmed, and abuse is suspected');
enter(incident, 14, 'Harm is reported', Safeguard.INCIDENT_EVENT_FACTS,
    {'child-seriously-harmed': true, 'abuse-or-neglect-known-or-suspected': true, 'in-area': true});
enter(incident, 14, 'Council informed', Safeguard.INCIDENT_EVENT_AUTHORITY_AWARE);
enter(incident, 14, 'Other children safe', Safeguard.INCIDENT_EVENT_IMMEDIATE_ACTION_DONE,
    {action: 'other-children'});
enter(incident, 14, 'Strategy discussion', Safeguard.INCIDENT_EVENT_IMMEDIATE_ACTION_DONE,
    {action: 'strategy-discussion'});
enter(incident, 12, 'Panel notified', Safeguard.INCIDENT_EVENT_NOTIFICATION_SENT);
enter(incident, 1, 'No further review', Safeguard.INCIDENT_EVENT_NO_REVIEW_DECIDED);
enter(incident, 1, 'Rapid review sent', Safeguard.INCIDENT_EVENT_RAPID_REVIEW_SENT);

const dispute = start(new Safeguard.Escalation(area), "4. Escalation: a school disagrees with children's social care");
enter(dispute, 6, 'School challenges', Safeguard.DISPUTE_EVENT_RAISED,
    {by: 'school', parties: ['school', 'local-authority']});
enter(dispute, 5, 'Social care responds', Safeguard.DISPUTE_EVENT_RESPONDED, {by: 'local-authority'});
enter(dispute, 4, 'School escalates', Safeguard.DISPUTE_EVENT_ESCALATED, {by: 'school'});
enter(dispute, 3, 'Child is in danger', Safeguard.DISPUTE_EVENT_IMMEDIATE_RISK);
enter(dispute, 3, 'Child is made safe', Safeguard.DISPUTE_EVENT_IMMEDIATE_RISK_ENDED);
enter(dispute, 2, 'Managers agree', Safeguard.DISPUTE_EVENT_RESOLVED);

const fund = start(new Safeguard.Funding(area), '5. The pooled fund: three partners pay in');
enter(fund, 1, 'Council pays in', Safeguard.FUND_EVENT_RECEIVED,
    {from: 'local-authority', pounds: 120000});
enter(fund, 1, 'Health pays in', Safeguard.FUND_EVENT_RECEIVED, {from: 'health', pounds: 60000});
enter(fund, 1, 'Police pay in', Safeguard.FUND_EVENT_RECEIVED, {from: 'police', pounds: 20000});
enter(fund, 1, 'Training is paid for', Safeguard.FUND_EVENT_SPENT, {heading: 'training', pounds: 45000});
