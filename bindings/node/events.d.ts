// SPDX-License-Identifier: LGPL-2.1-or-later
// Checks the fields given to add(). Keep the rules the same as in Python's mypy_plugin.py.
import type {Moment} from './index.js';

/** Makes TypeScript infer 'yes' rather than string. */
export type LiteralFields = Readonly<Record<string, '' | 0>>;

/**
 * `Usual`, unless a field is known to be wrong. The first part is only there to infer `Given`. The second uses an index
 * signature, because a conditional type would reject generic code.
 */
export type CheckedFields<Type, Given, Usual, Rules> =
  | (Type extends never ? Given : never)
  | Verdicts<Usual, Mistakes<Type, Given, Rules>>[[Mistakes<Type, Given, Rules>] extends [never] ? string : 'wrong'];
interface Verdicts<Usual, Message> {
  [other: string]: Usual;
  wrong: Usual & {mistake: Message};
}

type Mistakes<Type, Given, Rules> =
  0 extends 1 & (Type | Given) ? never
  : Given extends ReadonlyMap<string, unknown> | {getAll: unknown} | null | undefined ? never
  : [Type] extends [keyof Events] ? IsUnion<Type> extends false
    ? {[Name in keyof Given & string]: Mistake<Common & Events[Type], Id<Name>, Given[Name], Rules>}[keyof Given & string]
    : never
  : never;

type Mistake<Known, Name extends string, Value, Rules> =
  IsPattern<Name> extends true ? never
  : Name extends `x-${string}` ? never
  : Name extends keyof Known ? true extends Fits<Known[Name], Value> ? never : `wrong value for ${Name}`
  : unknown extends Rules ? never
  : '*' extends keyof Known ? IsMisspelt<Name, keyof Known & string> extends true ? `misspelt field ${Name}` : never
  : `unknown field ${Name}`;

type Fits<Wanted, Value> =
  Wanted extends 'any' ? true
  : {} extends Value ? true
  : Value extends null | undefined | '' ? true
  : Value extends string
    ? Wanted extends 'text' | 'list' | 'date' ? true : IsPattern<Value> extends true ? true : TextFits<Wanted, Id<Value>>
  : Value extends boolean ? Wanted extends [infer Choice] ? 'true' extends Choice ? true : false : false
  : Value extends number | bigint ? NumberFits<Wanted, `${Value}`>
  : Value extends Exclude<Moment, string> ? Wanted extends 'date' | 'text' ? true : false
  : Value extends Temporal.Duration | Temporal.PlainTime ? Wanted extends 'date' ? false : true
  : Value extends readonly unknown[] ? Wanted extends 'list' ? true : false
  : true;

type TextFits<Wanted, Text> =
  Wanted extends [infer Choice] ? Text extends Choice ? true : false
  : Wanted extends 'integer' ? Text extends `${string}${Digit}${string}` | 'unknown' ? true : false
  : true;

type NumberFits<Wanted, Text extends string> =
  Wanted extends 'date' ? false
  : Wanted extends 'integer' ? Text extends `${string}.${string}` ? false : true
  : IsPattern<Text> extends true ? true : TextFits<Wanted, Text>;

type Digit = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9;
type IsUnion<One, All = One> = One extends unknown ? [All] extends [One] ? false : true : never;
type IsPattern<Text extends string> = {} extends Record<Text, 1> ? true : false;
type Id<Text extends string> = IsPattern<Text> extends true ? string : Lowercase<Hyphenate<Hyphenate<Text, '_'>, ' '>>;
type Hyphenate<Text extends string, Gap extends string> =
  Text extends `${infer Start}${Gap}${infer End}` ? Hyphenate<`${Start}-${End}`, Gap> : Text;

/** One letter is missing, extra, wrong or moved. Numbered names are often that close on purpose. */
type IsMisspelt<Name extends string, Known extends string> =
  Name extends `${string}${Digit}${string}` ? false
  : [Extract<Shorten<Name>, Shorten<LongNames<Known>>>] extends [never] ? false : true;
type LongNames<Name> = Name extends `${infer _1}${infer _2}${infer _3}${infer _4}${infer _5}${string}` ? Name : never;
type Shorten<Rest, Start extends string = '', Found = never> =
  Rest extends `${infer Letter}${infer End}` ? Shorten<End, `${Start}${Letter}`, Found | `${Start}${End}`> : Found | Start;

export {};

// Written by ./run event-types. Do not edit.
type Common = Record<'at', 'date'> & Record<'id' | 'recorded-by' | 'time' | 'strand' | 'under' | 'latest' |
  'suggested-by' | 'note', 'any'>;
interface Events extends
  Record<'absence-reported' | 'abuse' | 'abuse-linked-to-faith-or-belief' | 'abuse-or-neglect-known-or-suspected' |
    'abuse-suspected' | 'acknowledged' | 'action-plan-agreed' | 'action-plan-required' | 'action-plan-submitted' |
    'actions-completed' | 'adviser-commissioned' | 'agreement-proposed' | 'agreement-signed' |
    'allegation-against-staff' | 'allegation-known' | 'analysis-form-sent' | 'analysis-started' | 'assessment-started' |
    'at-risk' | 'at-risk-ended' | 'authority-aware' | 'brief-produced' | 'briefing-requested' | 'child-death-form-sent'
    | 'child-death-known' | 'child-found-or-returned' | 'child-not-located' | 'child-seriously-harmed' |
    'child-sexual-exploitation' | 'child-told' | 'closed' | 'conference-held-elsewhere' | 'conference-not-required' |
    'contact-received' | 'core-group-held' | 'criminal-exploitation' | 'criteria-met' | 'criteria-not-met' |
    'database-informed' | 'dbs-referral-made' | 'decision-challenged' | 'designated-officer-informed' | 'domestic-abuse'
    | 'draft-circulated' | 'early-help-declined' | 'early-help-offered' | 'emergency-protection-order-ended' |
    'enforcement-considered' | 'exemptions-considered' | 'exploitation' | 'exploitation-suspected' | 'facts-gathered' |
    'failing-found' | 'family-engaged' | 'family-supported' | 'fgm-found' | 'fgm-reported' | 'first-day-absent' |
    'forced-marriage' | 'goes-missing' | 'gp-informed' | 'group-commissioned' | 'handover-started' | 'harm-of-long-ago'
    | 'harmful-practice' | 'harms-others' | 'high-risk-domestic-abuse' | 'high-risk-identified' | 'home-education-known'
    | 'honour-based-abuse' | 'hurt-in-domestic-abuse' | 'immediate-danger' | 'immediate-danger-ended' | 'immediate-risk'
    | 'immediate-risk-ended' | 'improvement-confirmed' | 'incident-attended' | 'information-needed' |
    'information-provided' | 'initial-health-assessment-completed' | 'joint-response-begun' |
    'joint-response-not-needed' | 'lasting-placement-a-year-old' | 'learning-review-commissioned' |
    'learning-review-completed' | 'learning-review-decided' | 'left-without-worker' | 'local-review-commissioned' |
    'local-review-decided' | 'local-review-published' | 'local-review-signed-off' | 'marac-referral-made' |
    'missing-from-education' | 'modern-slavery' | 'national-review-decided' | 'national-review-suggested' | 'neglect' |
    'no-child-protection-plan' | 'no-review-decided' | 'non-accidental-injury' | 'non-mobile-baby-with-bruise' |
    'notification-sent' | 'online-grooming-or-images' | 'other-area-told' | 'overdose' | 'partners-against-notifying' |
    'partners-aware' | 'partners-for-notifying' | 'partners-informed' | 'partners-split' | 'pathway-plan-reviewed' |
    'paused' | 'peer-review-commissioned' | 'person-posing-a-risk' | 'person-removed' | 'police-protection-ended' |
    'policy-approved' | 'policy-published' | 'pre-birth-assessment-completed' | 'prevent-referral-made' |
    'private-fostering-a-year-old' | 'private-fostering-begins' | 'private-fostering-ended' | 'private-fostering-known'
    | 'private-fostering-notified' | 'progress-monitored' | 'publication-withheld' | 'radicalisation' |
    'radicalisation-suspected' | 'rapid-review-convened' | 'rapid-review-sent' | 'rapid-review-signed-off' |
    're-audited' | 'records-archived' | 'referral-chased' | 'referral-decided' | 'referral-sent' |
    'referred-to-inspectorate' | 'referred-to-lead-partners' | 'regulator-considered' | 'report-sent-before-publication'
    | 'report-shared-with-family' | 'request-received' | 'request-refused' | 'request-sent' | 'response-agreed' |
    'response-shared' | 'resumed' | 'return-home-interview-declined' | 'return-home-interview-held' |
    'returned-to-school' | 'returns-complete' | 'review-closed' | 'review-health-assessment-completed' |
    'review-meeting-held' | 'review-undertaken' | 'review-written' | 'reviews-ended' | 'risk-to-unborn-child-known' |
    'safety-considered' | 'safety-plan-checked' | 'school-age-ended' | 'scrutiny-commissioned' |
    'secretary-of-state-and-ofsted-notified' | 'secretary-of-state-and-ofsted-notified-of-care-leaver' |
    'seen-at-hospital' | 'seen-by-childrens-doctor' | 'self-harm' | 'senior-manager-informed' | 'sexual-abuse' |
    'sexual-activity' | 'short-breaks-began' | 'short-breaks-ended' | 'sibling-harmed' | 'significant-harm-suspected' |
    'signs-of-harm' | 'social-care-informed' | 'substance-misuse-in-the-family' | 'suicidal' | 'suspect-released' |
    'taken-into-police-protection' | 'taken-over-elsewhere' | 'temporary-approval-extended' | 'topic-agreed' |
    'training-cancelled' | 'training-plan-agreed' | 'training-planned' | 'transferred-in' | 'transferred-out' |
    'transition-needed' | 'unexplained-injury' | 'views-sought' | 'visit-attempted' | 'visit-planned' |
    'welfare-considered' | 'went-missing' | 'work-reported' | 'work-signed-off' | 'young-carer-assessed' |
    'young-carer-known', Record<'by' | 'reason', 'text'>>,
  Record<'action-agreed', Record<'action' | 'by' | 'for-recommendation' | 'item' | 'owner' | 'priority' | 'reason' |
    'what', 'text'> & Record<'due', 'date'>>,
  Record<'action-changed', Record<'action' | 'by' | 'owner' | 'priority' | 'reason', 'text'> & Record<'due', 'date'>>,
  Record<'action-completed', Record<'action' | 'by' | 'evidence' | 'reason', 'text'>>,
  Record<'action-dropped' | 'action-signed-off', Record<'action' | 'by' | 'reason', 'text'>>,
  Record<'action-moderated', Record<'action' | 'by' | 'reason', 'text'> & Record<'due', 'date'> & Record<'outcome',
    ['accepted' | 'returned' | 'returned-for-more-work-or-evidence']>>,
  Record<'action-reviewed', Record<'action' | 'meeting' | 'progress' | 'status' | 'what', 'text'> &
    Record<'completed-on' | 'due', 'date'>>,
  Record<'adviser-reported' | 'channel-closed' | 'child-located' | 'early-help-ended' | 'family-group-meeting' |
    'home-education-ended' | 'mediated' | 'outcome-recorded' | 'transition-completed', Record<'by' | 'outcome' |
    'reason', 'text'>>,
  Record<'agency-attended', Record<'agency' | 'by' | 'reason', 'text'> & Record<'attended', 'integer'>>,
  Record<'agency-training-reported', Record<'agency' | 'course' | 'impact', 'text'> & Record<'attended', 'integer'>>,
  Record<'agreement-drafted', Record<'boards' | 'by' | 'reason' | 'reporting' | 'roles', 'text'>>,
  Record<'apologies', Record<'agency' | 'person' | 'seat', 'text'> & Record<'role', 'any'>>,
  Record<'appointed', Record<'agreed-by-the-leads' | 'delegated-safeguarding-partner' | 'independent-scrutineer', ['yes'
    | 'no' | 'unknown' | '0' | '1' | 'false' | 'n' | 'not-known' | 'off' | 'on' | 'true' | 'y']> & Record<'person' |
    'post', 'text'> & Record<'seat', 'any'> & Record<'until', 'date'>>,
  Record<'arrived' | 'left', Record<'by', 'text'>>,
  Record<'assessment-completed' | 'child-in-need-plan-began' | 'looked-after-first-review-held' |
    'looked-after-later-review-held' | 'looked-after-review-held' | 'looked-after-second-review-held',
    Record<'approved-by' | 'by' | 'reason', 'text'> & Record<'covers', 'list'> & Record<'warning-lifted', ['yes' | 'no'
    | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'attended', Record<'agency' | 'for' | 'person' | 'role', 'text'> & Record<'as', ['member' | 'substitute' |
    'observer' | 'adviser' | 'a-member' | 'a-substitute' | 'an-adviser' | 'an-observer']> & Record<'authority' |
    'nominated', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'audit-conducted', Record<'by' | 'reason', 'text'> & Record<'cases' | 'good' | 'requested', 'integer'>>,
  Record<'became-care-leaver', Record<'by' | 'reason', 'text'> & Record<'full-duties' | 'refuses-contact', ['yes' | 'no'
    | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'became-looked-after' | 'first-day-in-care' | 'placement-described' | 'placement-made', Record<'by' |
    'placement-type' | 'reason', 'text'>>,
  Record<'board-agreed', Record<'board' | 'by' | 'reason', 'text'>>,
  Record<'briefing-shared', Record<'audience' | 'by' | 'reason', 'text'>>,
  Record<'briefing-written', Record<'background' | 'by' | 'findings' | 'good-practice' | 'learning' | 'questions' |
    'reason' | 'resources' | 'why-it-matters', 'text'>>,
  Record<'budget-proposed', Record<'basis-points' | 'pence', 'integer'> & Record<'currency' | 'digest' | 'generated' |
    'outcome' | 'pounds' | 'source', 'any'> & Record<'year', 'text'>>,
  Record<'budgeted', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> &
    Record<'forecast-pence' | 'pence', 'integer'> & Record<'heading' | 'year', 'text'>>,
  Record<'cancelled', Record<'reason', 'text'>>,
  Record<'care-leaver-contacted', Record<'by' | 'reason', 'text'> & Record<'refuses-contact', ['yes' | 'no' | '0' | '1'
    | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'care-order-made', Record<'by' | 'reason', 'text'> & Record<'final', ['yes' | 'no' | '0' | '1' | 'false' | 'n'
    | 'off' | 'on' | 'true' | 'y']>>,
  Record<'carried-forward', Record<'clause' | 'year', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome' |
    'pounds' | 'source', 'any'> & Record<'pence', 'integer'>>,
  Record<'case-closed' | 'ceased-to-be-looked-after' | 'child-in-need-plan-ended' | 'child-protection-plan-ended' |
    'early-help-began' | 'no-further-action', Record<'approved-by' | 'by' | 'reason', 'text'> & Record<'covers',
    'list'>>,
  Record<'case-refused', Record<'case' | 'reason', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome' |
    'source', 'any'>>,
  Record<'case-submitted', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> &
    Record<'heading', 'text'> & Record<'pence', 'integer'>>,
  Record<'channel-panel-held', Record<'by' | 'decision' | 'reason', 'text'>>,
  Record<'channel-reviewed' | 'transition-reviewed', Record<'by' | 'progress' | 'reason', 'text'> & Record<'review-on',
    'date'>>,
  Record<'channel-support-agreed', Record<'by' | 'reason' | 'support', 'text'> & Record<'review-on', 'date'>>,
  Record<'child-in-need-review-held', Record<'approved-by' | 'by' | 'change' | 'reason', 'text'> & Record<'covers',
    'list'> & Record<'warning-lifted', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'child-protection-plan-began' | 'first-review-conference-held' | 'review-conference-held', Record<'approved-by'
    | 'by' | 'category' | 'reason', 'text'> & Record<'covers', 'list'> & Record<'warning-lifted', ['yes' | 'no' | '0' |
    '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'child-seen' | 'private-fostering-visited', Record<'alone', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' |
    'on' | 'true' | 'y']> & Record<'by' | 'reason', 'text'>>,
  Record<'committed', Record<'case' | 'heading', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome' |
    'pounds' | 'source', 'any'> & Record<'pence', 'integer'>>,
  Record<'contribution-requested', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source', 'any'> &
    Record<'from' | 'year', 'text'>>,
  Record<'contributions-agreed', Record<'by' | 'currency' | 'digest' | 'generated' | 'outcome' | 'reason' | 'source',
    'any'> & Record<'year', 'text'>>,
  Record<'contributions-discussed' | 'shares-pledged', Record<'currency' | 'digest' | 'generated' | 'outcome' |
    'source', 'any'> & Record<'year', 'text'>>,
  Record<'corrected', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> &
    Record<'entry' | 'reason', 'text'> & Record<'pence', 'integer'>>,
  Record<'council-involved', Record<'child' | 'council', 'text'> & Record<'role', ['where-it-happened' | 'home' |
    'looks-after' | 'it-looks-after-the-child' | 'the-child-normally-lives-in-its-area' |
    'the-incident-happened-in-its-area']>>,
  Record<'cut-notified' | 'lapsed' | 'waived', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' |
    'source', 'any'> & Record<'from' | 'reason' | 'year', 'text'> & Record<'pence', 'integer'>>,
  Record<'decided', Record<'by' | 'case' | 'decision' | 'reason', 'text'> & Record<'currency' | 'digest' | 'generated' |
    'outcome' | 'source', 'any'>>,
  Record<'decision' | 'discussion', Record<'item' | 'what', 'text'>>,
  Record<'decision-confirmed', Record<'held-on', 'date'> & Record<'meeting' | 'what', 'text'>>,
  Record<'delegated' | 'substitute-named', Record<'person' | 'post', 'text'> & Record<'seat', 'any'> & Record<'until',
    'date'>>,
  Record<'delegation-ended' | 'stood-down', Record<'person' | 'post', 'text'> & Record<'seat', 'any'>>,
  Record<'due', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> & Record<'from' |
    'year', 'text'> & Record<'pence', 'integer'>>,
  Record<'duty-done', Record<'due', 'date'> & Record<'duty', 'text'>>,
  Record<'early-help-assessed', Record<'by' | 'child-views' | 'lead-practitioner' | 'needs' | 'reason' | 'strengths',
    'text'> & Record<'family-agrees', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'early-help-planned', Record<'by' | 'goals' | 'reason', 'text'> & Record<'review-on', 'date'>>,
  Record<'early-help-reviewed', Record<'by' | 'change' | 'progress' | 'reason', 'text'> & Record<'review-on', 'date'>>,
  Record<'emergency-protection-order-extended' | 'emergency-protection-order-made', Record<'by' | 'reason', 'text'> &
    Record<'until', 'date'>>,
  Record<'entry', Record<'clause', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source', 'any'>>,
  Record<'escalated', Record<'agency-name' | 'by' | 'challenge' | 'outcome' | 'reason' | 'to' | 'wanted', 'text'>>,
  Record<'evidence-received', Record<'by' | 'reason' | 'standard', 'text'>>,
  Record<'evidence-requested', Record<'agency' | 'reason' | 'standard', 'text'> & Record<'due', 'date'>>,
  Record<'excused', Record<'agencies', 'list'> & Record<'reason', 'text'>>,
  Record<'facts', Record<'*' | 'additional-needs' | 'age-dispute' | 'agreed-by-the-leads' | 'covers-agencies' |
    'covers-boundaries' | 'covers-commissioning-reviews' | 'covers-education' | 'covers-funding' |
    'covers-joint-working' | 'covers-leaders' | 'covers-residential-settings' | 'covers-review-process' |
    'covers-scrutiny' | 'covers-sharing' | 'covers-thresholds' | 'covers-training-and-audits' | 'covers-use-of-data' |
    'covers-voice-and-disputes' | 'delegated-safeguarding-partner' | 'independent-scrutineer' | 'overdosed' |
    'protective-factors' | 'sign-of-harm' | 'young-carers', 'any'> & Record<'abuse' | 'abuse-linked-to-faith-or-belief'
    | 'abuse-or-neglect-known-or-suspected' | 'abuse-possible-cause-of-death' | 'access-refused' | 'additional-need' |
    'age-disputed' | 'allegation-against-staff' | 'anti-social-behaviour' | 'bereaved' | 'bullying' |
    'care-leaver-under-25' | 'child-back' | 'child-died' | 'child-mental-ill-health' | 'child-misuses-substances' |
    'child-protection-plan' | 'child-seriously-harmed' | 'child-sexual-exploitation' | 'child-told' | 'complex-needs' |
    'criminal-exploitation' | 'death-expected' | 'death-external-cause' | 'death-in-custody' |
    'death-possibly-unnatural' | 'death-sudden-unexplained' | 'disabled' | 'domestic-abuse' | 'eating-disorder' |
    'emergency-protection-order' | 'excluded-from-school' | 'exploitation' | 'family-without-a-home' | 'fgm-found' |
    'forced-marriage' | 'goes-missing' | 'good-progress' | 'happened-again' | 'harm-of-long-ago' | 'harmful-practice' |
    'harms-others' | 'health-or-development-impaired' | 'help-refused' | 'high-risk-domestic-abuse' | 'home-educated' |
    'homeless-at-16-or-17' | 'honour-based-abuse' | 'hurt-in-domestic-abuse' | 'illness-in-the-family' |
    'immediate-danger' | 'in-area' | 'in-custody' | 'in-mental-health-unit' | 'in-police-protection' |
    'increasing-unmet-need' | 'kinship-care' | 'learning-disability-in-the-family' | 'likely-significant-harm' |
    'lives-in-another-area' | 'looked-after' | 'mental-health-problems-in-the-family' | 'missing-from-education' |
    'modern-slavery' | 'needs-unclear' | 'neglect' | 'nobody-to-care' | 'non-accidental-injury' |
    'non-mobile-baby-with-bruise' | 'normally-resident-here' | 'online-grooming-or-images' | 'outside-england' |
    'overdose' | 'parent-in-prison' | 'person-posing-a-risk' | 'privately-fostered' | 'protective-factor' |
    'radicalisation' | 'request-for-information' | 'returned-from-care' | 'risk-outside-the-home' | 'seen-at-hospital' |
    'seen-by-childrens-doctor' | 'self-harm' | 'sexual-abuse' | 'sexual-activity' | 'sibling-harmed' |
    'significant-harm' | 'significant-welfare-concern' | 'signs-of-harm' | 'single-need-met-by-universal' |
    'special-educational-needs' | 'substance-misuse-in-the-family' | 'suicidal' | 'suspect-released' |
    'unaccompanied-asylum-seeker' | 'unattended-stillbirth' | 'unborn-child' | 'unexplained-injury' |
    'viewing-harmful-content' | 'young-carer', ['yes' | 'no' | 'unknown' | '0' | '1' | 'false' | 'n' | 'not-known' |
    'off' | 'on' | 'true' | 'y']> & Record<'age', 'integer'> & Record<'child' | 'record-keeper' | 'reporter', 'text'> &
    Record<'date-of-birth' | 'expected-birth', 'date'>>,
  Record<'figure-reported', Record<'agency' | 'comment' | 'measure', 'text'> & Record<'percentage' | 'rate', 'any'> &
    Record<'quarter', 'date'> & Record<'snapshot' | 'total' | 'yearly-total', 'integer'>>,
  Record<'findings-reported', Record<'by' | 'improvements' | 'reason' | 'strengths', 'text'>>,
  Record<'good-practice-recognised' | 'improvements-considered' | 'learning-shared', Record<'by' | 'reason' | 'what',
    'text'>>,
  Record<'hold-ended', Record<'by' | 'reason', 'text'> & Record<'waiting-for', ['criminal-proceedings' | 'inquest' |
    'other' | 'an-inquest' | 'something-else']>>,
  Record<'hold-reviewed' | 'put-on-hold', Record<'by' | 'reason', 'text'> & Record<'review-on', 'date'> &
    Record<'waiting-for', ['criminal-proceedings' | 'inquest' | 'other' | 'an-inquest' | 'something-else']>>,
  Record<'home-changed', Record<'by' | 'lives' | 'reason', 'text'>>,
  Record<'home-education-recorded', Record<'by' | 'reason', 'text'> & Record<'known-to-social-care', ['yes' | 'no' | '0'
    | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'home-education-reviewed', Record<'by' | 'findings' | 'reason', 'text'> & Record<'child-seen', ['yes' | 'no' |
    '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']> & Record<'review-on', 'date'>>,
  Record<'immediate-action-determined', Record<'action' | 'by' | 'owner' | 'reason', 'text'> & Record<'due', 'date'>>,
  Record<'immediate-action-done', Record<'action' | 'by' | 'outcome', 'text'>>,
  Record<'imported', Record<'not-held', 'any'> & Record<'stage', 'text'>>,
  Record<'in-kind', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> & Record<'from'
    | 'reason', 'text'> & Record<'pence', 'integer'>>,
  Record<'incident-details', Record<'account' | 'child' | 'disability' | 'ethnicity' | 'place' | 'sex', 'text'> &
    Record<'incident-date', 'date'>>,
  Record<'income-reversed', Record<'clause' | 'from' | 'heading' | 'year', 'text'> & Record<'currency' | 'digest' |
    'generated' | 'outcome' | 'pounds' | 'source', 'any'> & Record<'pence', 'integer'>>,
  Record<'information-received', Record<'by' | 'reason' | 'summary', 'text'> & Record<'nil', ['yes' | 'no' | '0' | '1' |
    'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'information-requested', Record<'agencies', 'list'> & Record<'by' | 'reason', 'text'> & Record<'due', 'date'>>,
  Record<'initial-conference-held', Record<'approved-by' | 'by' | 'category' | 'reason', 'text'> & Record<'covers',
    'list'> & Record<'plan' | 'warning-lifted', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' |
    'y']>>,
  Record<'interest-declared', Record<'agency' | 'item' | 'person' | 'what', 'text'> & Record<'stood-aside', ['yes' |
    'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'item', Record<'item', 'text'>>,
  Record<'judgement', Record<'approved-by' | 'by' | 'duty' | 'level' | 'reason', 'text'> & Record<'covers' | 'signs',
    'list'> & Record<'level-duty' | 'level-id' | 'level-name' | 'level-response', 'any'> & Record<'warning-lifted',
    ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'legal-status-changed', Record<'by' | 'legal-status' | 'reason', 'text'>>,
  Record<'looked-after-child-visited' | 'looked-after-first-visit-held', Record<'alone', ['yes' | 'no' | '0' | '1' |
    'false' | 'n' | 'off' | 'on' | 'true' | 'y']> & Record<'by' | 'placement-type' | 'reason', 'text'>>,
  Record<'marac-held', Record<'advocate' | 'repeat-case', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' |
    'true' | 'y']> & Record<'by' | 'reason', 'text'> & Record<'children', 'integer'>>,
  Record<'moderated', Record<'*', 'any'> & Record<'agency' | 'by' | 'reason' | 's11-allegations' | 's11-joint-work' |
    's11-leadership' | 's11-learning' | 's11-listening' | 's11-policies' | 's11-recruitment' | 's11-training' |
    's175-allegations' | 's175-attendance' | 's175-governance' | 's175-lead' | 's175-online' | 's175-policies' |
    's175-pupils' | 's175-records' | 's175-recruitment' | 's175-training', 'text'> & Record<'agree-rest', ['yes' | 'no'
    | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'need-identified', Record<'agency' | 'by' | 'reason' | 'topic', 'text'> & Record<'staff', 'integer'>>,
  Record<'note', Record<'by' | 'child' | 'reporter' | 'text', 'text'> & Record<'currency' | 'digest' | 'generated' |
    'outcome' | 'reading' | 'source' | 'suggested', 'any'> & Record<'from-child' | 'new-concern', ['yes' | 'no' | '0' |
    '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'note-reviewed', Record<'*', 'any'>>,
  Record<'observed', Record<'*' | 'note' | 'topics', 'any'> & Record<'indicators', 'list'> & Record<'reporter', 'text'>>,
  Record<'onward-referral-decided', Record<'by' | 'reason' | 'service', 'text'> & Record<'taken-on', ['yes' | 'no' | '0'
    | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'onward-referral-sent', Record<'by' | 'reason' | 'service', 'text'>>,
  Record<'opened', Record<'about' | 'body' | 'lowest-met' | 'name' | 'process', 'text'> & Record<'chair' |
    'nobody-attended' | 'place', 'any'> & Record<'grades' | 'parties' | 'standards', 'list'>>,
  Record<'organisation-joined', Record<'agency' | 'organisation' | 'succeeds', 'text'>>,
  Record<'paid', Record<'clause' | 'commitment' | 'grant' | 'heading' | 'review', 'text'> & Record<'currency' | 'digest'
    | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> & Record<'pence', 'integer'>>,
  Record<'panel-answered', Record<'by' | 'reason', 'text'> & Record<'outcome', ['agrees' | 'disagrees' |
    'more-information' | 'national-review' | 'it-agrees-with-the-decision' | 'it-disagrees-with-the-decision' |
    'it-is-considering-a-national-review' | 'it-needs-more-information']>>,
  Record<'panel-reviewed', Record<'by' | 'learning' | 'reason', 'text'> & Record<'expected' | 'modifiable', ['yes' |
    'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']> & Record<'factors', 'list'>>,
  Record<'partner-signed-off', Record<'by' | 'comment', 'text'>>,
  Record<'peer-review-reported' | 'scrutiny-reported', Record<'by' | 'improvements' | 'reason' | 'reviewer' |
    'strengths', 'text'> & Record<'recommendations', 'integer'>>,
  Record<'period-locked', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source', 'any'> & Record<'period',
    'text'>>,
  Record<'planned', Record<'body' | 'chair' | 'place', 'text'> & Record<'date', 'date'> & Record<'items', 'list'>>,
  Record<'pledged', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> & Record<'from'
    | 'year', 'text'> & Record<'pence' | 'years', 'integer'> & Record<'replaces', ['yes' | 'no' | '0' | '1' | 'false' |
    'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'price-index', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source', 'any'> & Record<'index',
    'integer'> & Record<'year', 'text'>>,
  Record<'priority-ended', Record<'priority', 'text'>>,
  Record<'priority-set', Record<'aim' | 'lead' | 'priority', 'text'> & Record<'until', 'date'>>,
  Record<'publication-planned', Record<'by' | 'reason', 'text'> & Record<'date', 'date'>>,
  Record<'raised', Record<'about' | 'agency-name' | 'by' | 'challenge' | 'kind' | 'owner' | 'reason' | 'wanted' |
    'what', 'text'> & Record<'impact' | 'likelihood', 'integer'> & Record<'parties', 'list'> & Record<'review-on',
    'date'> & Record<'risk-not-known', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']> &
    Record<'score', 'any'>>,
  Record<'received', Record<'clause' | 'from' | 'heading' | 'purpose' | 'year', 'text'> & Record<'currency' | 'digest' |
    'generated' | 'outcome' | 'pounds' | 'source', 'any'> & Record<'pence', 'integer'> & Record<'spend-by', 'date'>>,
  Record<'recommendation-answered', Record<'completed-on' | 'dropped-on' | 'evidence' | 'linked-action' | 'what', 'any'>
    & Record<'recommendation' | 'response', 'text'>>,
  Record<'recommendation-made', Record<'reason', 'text'> & Record<'recommendation', ['local-review' | 'national-review'
    | 'learning-review' | 'no-review' | 'a-local-child-safeguarding-practice-review' | 'a-national-review' |
    'another-type-of-learning-review' | 'no-further-review']>>,
  Record<'recommendation-received', Record<'recommendation' | 'source' | 'what', 'text'>>,
  Record<'records-transferred', Record<'by' | 'reason' | 'recipient' | 'records', 'text'> & Record<'open-actions' |
    'open-reviews', 'integer'>>,
  Record<'redated', Record<'by' | 'reason' | 'step', 'text'> & Record<'due', 'date'>>,
  Record<'referral-details', Record<'consent', ['given' | 'refused' | 'not-asked' | 'not-safe' | 'it-is-not-safe-to-ask'
    | 'no' | 'not-asked-yet' | 'yes']> & Record<'strengths', 'text'>>,
  Record<'referral-received', Record<'account' | 'by' | 'child' | 'disability' | 'ethnicity' | 'place' | 'reason' |
    'sex', 'text'> & Record<'in-need', 'any'> & Record<'incident-date', 'date'>>,
  Record<'released', Record<'commitment' | 'reason', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome' |
    'pounds' | 'source', 'any'> & Record<'none-paid', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true'
    | 'y']> & Record<'pence', 'integer'>>,
  Record<'reminder-sent', Record<'agencies', 'list'> & Record<'by' | 'reason', 'text'> & Record<'to', 'any'>>,
  Record<'reopened', Record<'agency-name' | 'by' | 'challenge' | 'reason' | 'wanted', 'text'>>,
  Record<'report-decided', Record<'approved-by' | 'by' | 'outcome' | 'reason', 'text'> & Record<'covers', 'list'> &
    Record<'warning-lifted', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'request-answered', Record<'by' | 'exemptions' | 'outcome' | 'reason', 'text'>>,
  Record<'reservation-posted', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> &
    Record<'pence', 'integer'> & Record<'reservation', 'text'>>,
  Record<'reservation-voided', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source', 'any'> &
    Record<'reason' | 'reservation', 'text'>>,
  Record<'reserve-added', Record<'clause' | 'reserve', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome'
    | 'pounds' | 'source', 'any'> & Record<'from-balance', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' |
    'true' | 'y']> & Record<'pence', 'integer'>>,
  Record<'reserve-drawn', Record<'clause' | 'reserve', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome'
    | 'pounds' | 'source', 'any'> & Record<'pence', 'integer'>>,
  Record<'reserved', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> &
    Record<'heading', 'text'> & Record<'pence', 'integer'> & Record<'until', 'date'>>,
  Record<'resolved' | 'withdrawn', Record<'by' | 'decision' | 'outcome' | 'reason', 'text'>>,
  Record<'responded', Record<'agency-name' | 'by' | 'reason' | 'response', 'text'>>,
  Record<'return-received', Record<'*', 'any'> & Record<'by' | 'reason' | 's11-allegations' | 's11-joint-work' |
    's11-leadership' | 's11-learning' | 's11-listening' | 's11-policies' | 's11-recruitment' | 's11-training' |
    's175-allegations' | 's175-attendance' | 's175-governance' | 's175-lead' | 's175-online' | 's175-policies' |
    's175-pupils' | 's175-records' | 's175-recruitment' | 's175-training', 'text'>>,
  Record<'return-requested', Record<'agencies', 'list'> & Record<'due', 'date'> & Record<'reason', 'text'>>,
  Record<'review-ended', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source', 'any'> & Record<'review',
    'text'>>,
  Record<'review-started', Record<'by' | 'reason' | 'review', 'text'> & Record<'currency' | 'digest' | 'generated' |
    'outcome' | 'pounds' | 'source', 'any'> & Record<'pence', 'integer'>>,
  Record<'reviewed' | 'scored', Record<'by' | 'owner' | 'reason', 'text'> & Record<'impact' | 'likelihood', 'integer'> &
    Record<'review-on', 'date'> & Record<'score', 'any'>>,
  Record<'reviewer-appointed' | 'reviewer-checked', Record<'by' | 'reason', 'text'> & Record<'conflict-of-interest' |
    'involved-in-case' | 'works-for-agency', ['yes' | 'no' | 'unknown' | '0' | '1' | 'false' | 'n' | 'not-known' | 'off'
    | 'on' | 'true' | 'y']>>,
  Record<'risk-assessed', Record<'by' | 'reason' | 'risk', 'text'> & Record<'concerns', 'list'> & Record<'review-on',
    'date'>>,
  Record<'risk-reviewed', Record<'by' | 'progress' | 'reason' | 'risk', 'text'> & Record<'review-on', 'date'>>,
  Record<'rows-missing', Record<'checked', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']> &
    Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source', 'any'>>,
  Record<'school-notified', Record<'by' | 'reason', 'text'> & Record<'children', 'integer'>>,
  Record<'section-47-enquiry-completed', Record<'approved-by' | 'by' | 'reason', 'text'> & Record<'conference' |
    'warning-lifted', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']> & Record<'covers',
    'list'>>,
  Record<'section-47-enquiry-started', Record<'approved-by' | 'by' | 'reason', 'text'>>,
  Record<'signed', Record<'by' | 'case', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source',
    'any'>>,
  Record<'signed-off', Record<'by' | 'reason', 'text'> & Record<'vote', 'any'>>,
  Record<'signs-of-harm-decided', Record<'about', 'any'> & Record<'by' | 'reason', 'text'>>,
  Record<'spent', Record<'clause' | 'grant' | 'heading' | 'review', 'text'> & Record<'currency' | 'digest' | 'generated'
    | 'outcome' | 'pounds' | 'source', 'any'> & Record<'pence', 'integer'>>,
  Record<'step-booked', Record<'cancelled', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']> &
    Record<'for', 'date'> & Record<'step', 'text'>>,
  Record<'step-done', Record<'by' | 'step', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source',
    'any'>>,
  Record<'step-reopened', Record<'by' | 'reason' | 'step', 'text'>>,
  Record<'strategy-discussion', Record<'approved-by' | 'by' | 'reason', 'text'> & Record<'covers', 'list'> &
    Record<'enquiry' | 'warning-lifted', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'subgroup-reported', Record<'decisions-needed' | 'group' | 'progress' | 'risks', 'text'> & Record<'meetings',
    'integer'> & Record<'on-track', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']>>,
  Record<'support-offered', Record<'by' | 'reason' | 'support', 'text'>>,
  Record<'team-established', unknown>,
  Record<'tested', Record<'answer', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' | 'y']> &
    Record<'case' | 'reason' | 'test', 'text'> & Record<'currency' | 'digest' | 'generated' | 'outcome' | 'source',
    'any'>>,
  Record<'tracking-checks-run', Record<'by' | 'checks' | 'findings' | 'reason', 'text'> & Record<'review-on', 'date'>>,
  Record<'trainer-joined', Record<'agency' | 'topics' | 'trainer', 'text'>>,
  Record<'trainer-left', Record<'trainer', 'text'>>,
  Record<'trainer-time-given', Record<'course' | 'trainer', 'text'> & Record<'hours', 'any'>>,
  Record<'trainers-supported', Record<'support', 'text'> & Record<'trainers', 'integer'>>,
  Record<'training-evaluated', Record<'by' | 'learning' | 'reason', 'text'> & Record<'responses' | 'satisfied',
    'integer'>>,
  Record<'training-followed-up', Record<'by' | 'impact' | 'reason', 'text'> & Record<'changed-practice' | 'responded' |
    'surveyed', 'integer'>>,
  Record<'training-held', Record<'absent' | 'attended' | 'booked' | 'places', 'integer'> & Record<'by' | 'reason',
    'text'> & Record<'charges', 'any'>>,
  Record<'transition-plan-begun', Record<'by' | 'goals' | 'needs' | 'reason', 'text'> & Record<'review-on', 'date'>>,
  Record<'undertaken', Record<'currency' | 'digest' | 'generated' | 'outcome' | 'pounds' | 'source', 'any'> &
    Record<'from' | 'reason' | 'year', 'text'> & Record<'pence' | 'years', 'integer'>>,
  Record<'uplift-agreed', Record<'basis-points', 'integer'> & Record<'currency' | 'digest' | 'generated' | 'outcome' |
    'source', 'any'> & Record<'year', 'text'>>,
  Record<'views-acted-on', Record<'by' | 'changed' | 'reason', 'text'>>,
  Record<'views-heard', Record<'by' | 'how' | 'reason' | 'said' | 'who', 'text'> & Record<'people', 'integer'>>,
  Record<'visit-made', Record<'agency' | 'by' | 'improvements' | 'reason' | 'strengths', 'text'> &
    Record<'knows-learning' | 'knows-policies', ['yes' | 'no' | '0' | '1' | 'false' | 'n' | 'off' | 'on' | 'true' |
    'y']> & Record<'practitioners', 'integer'>>,
  Record<'vote', Record<'*', 'any'> & Record<'conflicts', 'list'> & Record<'decision' | 'item', 'text'> &
    Record<'health' | 'local-authority' | 'police', ['yes' | 'no' | 'abstain' | 'absent' | '0' | '1' | 'abstained' |
    'against' | 'false' | 'for' | 'n' | 'off' | 'on' | 'true' | 'y']>> {}
