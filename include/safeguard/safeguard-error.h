/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <glib-object.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

/**
 * SAFEGUARD_ERROR:
 *
 * The library's only error domain.
 *
 * Since: 1.0
 */
#define SAFEGUARD_ERROR (safeguard_error_quark ())

/**
 * SafeguardError:
 * @SAFEGUARD_ERROR_MALFORMED_TEXT: the text is neither YAML nor JSON
 * @SAFEGUARD_ERROR_NOT_UTF8: the text is not valid UTF-8
 * @SAFEGUARD_ERROR_CONTAINS_NUL: the text contains a NUL byte
 * @SAFEGUARD_ERROR_TOO_LARGE: the input is over a size limit
 * @SAFEGUARD_ERROR_TOO_DEEP: the text is nested too deeply
 * @SAFEGUARD_ERROR_TOO_MANY_NODES: the text has too many values, once its aliases are expanded
 * @SAFEGUARD_ERROR_UNKNOWN_ALIAS: an alias refers to an anchor that has not been defined
 * @SAFEGUARD_ERROR_DUPLICATE_KEY: a map has the same key twice
 * @SAFEGUARD_ERROR_SEVERAL_DOCUMENTS: a file has more than one document
 * @SAFEGUARD_ERROR_EMPTY_DOCUMENT: a file is empty
 * @SAFEGUARD_ERROR_UNKNOWN_KEY: a map has a key that is not allowed there
 * @SAFEGUARD_ERROR_MISSING_KEY: a map lacks a key that it needs
 * @SAFEGUARD_ERROR_WRONG_TYPE: a value has the wrong type
 * @SAFEGUARD_ERROR_WRONG_VALUE: a value is not one of those that are allowed
 * @SAFEGUARD_ERROR_OUT_OF_RANGE: a number is outside its range
 * @SAFEGUARD_ERROR_IMPOSSIBLE_DATE: a date does not exist, or is ambiguous
 * @SAFEGUARD_ERROR_IMPOSSIBLE_TIME: a time does not exist in London, or is ambiguous
 * @SAFEGUARD_ERROR_NEWER_FORMAT: the text needs a newer version of the library
 * @SAFEGUARD_ERROR_UNKNOWN_FACT: no fact of that name is declared in the policy
 * @SAFEGUARD_ERROR_UNKNOWN_AREA: no policy pack covers that area
 * @SAFEGUARD_ERROR_UNKNOWN_TIMESCALE: the policy has no timescale of that name
 * @SAFEGUARD_ERROR_UNKNOWN_EVENT: no rule in the policy uses that event
 * @SAFEGUARD_ERROR_UNKNOWN_LEVEL: the policy has no level of that number or name
 * @SAFEGUARD_ERROR_UNKNOWN_SOURCE: a citation names a document that the pack does not list
 * @SAFEGUARD_ERROR_UNKNOWN_VERB: the JSON interface does not have that type of request
 * @SAFEGUARD_ERROR_DUPLICATE_ID: an id is used a second time
 * @SAFEGUARD_ERROR_UNKNOWN_ROW: a decision table has no row of that name
 * @SAFEGUARD_ERROR_UNKNOWN_ACTOR: no pack knows that agency, body or role
 * @SAFEGUARD_ERROR_UNKNOWN_KIND: the policy has no procedure of that kind
 * @SAFEGUARD_ERROR_UNKNOWN_STAGE: the procedure has no stage of that name
 * @SAFEGUARD_ERROR_UNKNOWN_BODY: the policy has no body of that name
 * @SAFEGUARD_ERROR_UNKNOWN_SEAT: the policy has no seat of that name
 * @SAFEGUARD_ERROR_UNKNOWN_PERSON: the record does not have that person
 * @SAFEGUARD_ERROR_UNKNOWN_DECISION: the policy has no vote of that name
 * @SAFEGUARD_ERROR_UNKNOWN_MATTER: no rule on who decides names that act or matter
 * @SAFEGUARD_ERROR_UNKNOWN_CHECKLIST: the policy has no checklist of that name
 * @SAFEGUARD_ERROR_UNKNOWN_HEADING: the policy has no heading of that name in its fund
 * @SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR: the policy has no contributor of that name
 * @SAFEGUARD_ERROR_UNKNOWN_CLAUSE: the policy has no clause of that name for its fund
 * @SAFEGUARD_ERROR_UNKNOWN_REQUEST: the log of information requests does not have that request
 * @SAFEGUARD_ERROR_UNKNOWN_ENTRY: a fund has no entry, reservation, business case or commitment of
 *   that name
 * @SAFEGUARD_ERROR_UNKNOWN_SECTION: a citation names a section that its source does not list
 * @SAFEGUARD_ERROR_UNKNOWN_EDITION: neither an area nor an edition has that name
 * @SAFEGUARD_ERROR_NO_EDITION: no edition for the area is in force on that day
 * @SAFEGUARD_ERROR_LAYER_CYCLE: a pack builds on itself, directly or through others
 * @SAFEGUARD_ERROR_EDITIONS_OVERLAP: two editions for one area are in force on the same day
 * @SAFEGUARD_ERROR_MISSING_LAYER: a pack builds on an area that no pack covers
 * @SAFEGUARD_ERROR_SECTION_ABSENT: the area's documents have no rules on that subject
 * @SAFEGUARD_ERROR_NO_CITATION: a rule does not say where it comes from
 * @SAFEGUARD_ERROR_UNVERIFIED_RULE: a rule's source has not been read
 * @SAFEGUARD_ERROR_SILENT_COMBINATION: a decision table has no row for some facts
 * @SAFEGUARD_ERROR_SHADOWED_ROW: a row never makes a difference, because others always come first
 * @SAFEGUARD_ERROR_IMPOSSIBLE_ROW: a row can never apply
 * @SAFEGUARD_ERROR_CONDITION_TOO_LARGE: a condition has too many alternatives to check
 * @SAFEGUARD_ERROR_OVERRIDES_NOTHING: a pack switches off a rule that no lower layer has
 * @SAFEGUARD_ERROR_FILE_UNREADABLE: a file could not be opened or read
 * @SAFEGUARD_ERROR_LOOSER_TIMESCALE: a time limit is longer than the one that it overrides
 * @SAFEGUARD_ERROR_TIMESCALE_CIRCLE: a timescale counts from its own due date, directly or through
 *   others
 * @SAFEGUARD_ERROR_UNREACHABLE_STAGE: nothing leads into a stage of a procedure
 * @SAFEGUARD_ERROR_STAGE_CIRCLE: a procedure's stages form a loop
 * @SAFEGUARD_ERROR_STAGE_WITHOUT_HOLDER: nobody is responsible for a stage, either at all or after
 *   some date
 * @SAFEGUARD_ERROR_CHECK_INCOMPLETE: some rules were not checked, because they depend on rules with
 *   errors or there are too many to compare
 * @SAFEGUARD_ERROR_NEWER_LIBRARY: a pack needs a newer version of the library
 * @SAFEGUARD_ERROR_NOT_ENDORSED: nobody has endorsed the pack's interpretation of a document
 * @SAFEGUARD_ERROR_CONTACT_NOT_CHECKED: nobody has checked a telephone number or an address
 * @SAFEGUARD_ERROR_SECTION_NOT_COVERED: nothing in a pack cites a section of its source
 * @SAFEGUARD_ERROR_EDITION_NOT_IN_FORCE: the edition is not in force on that date
 * @SAFEGUARD_ERROR_DAY_NOT_GIVEN: an area was given with no date
 * @SAFEGUARD_ERROR_UNKNOWN_GAP: a rule names, or a pack decides, a gap that is not declared
 * @SAFEGUARD_ERROR_UNKNOWN_READING: a gap's interpretations differ from those in the rules that
 *   name it
 * @SAFEGUARD_ERROR_UNKNOWN_PLACE: a gap refers to a place that is not in the pack
 * @SAFEGUARD_ERROR_CONTRADICTING_ROWS: two rows give different answers for the same facts
 * @SAFEGUARD_ERROR_RULE_CIRCLE: rules refer to each other in a loop
 * @SAFEGUARD_ERROR_PAST_THE_HOLIDAYS: a date is after the last published list of bank holidays
 * @SAFEGUARD_ERROR_TO_FILL_IN: the author has not filled in a placeholder
 * @SAFEGUARD_ERROR_SCENARIO_FAILED: the pack does not answer a scenario as expected
 * @SAFEGUARD_ERROR_UNKNOWN_CODE: no error or finding has that code
 * @SAFEGUARD_ERROR_STAYS_AN_ERROR: a severity profile cannot make that error less severe
 * @SAFEGUARD_ERROR_NEARLY_ALIKE: a name is used only once, and is very like another name
 * @SAFEGUARD_ERROR_UNNAMED: an id that appears in results has no name
 * @SAFEGUARD_ERROR_CONDITION_WITHOUT_EFFECT: a gap has a condition that no result uses
 * @SAFEGUARD_ERROR_IMPOSSIBLE_ANSWER: an answer to a gap has an effect that cannot be applied
 * @SAFEGUARD_ERROR_CLOCK_OUT_OF_REACH: a timescale waits for an event that its kind of record
 *   cannot have
 * @SAFEGUARD_ERROR_TIMESCALE_SWITCHED_OFF: a layer has switched off that timescale
 * @SAFEGUARD_ERROR_NAMED_RULE_SWITCHED_OFF: a layer switches off a timescale that rules name
 * @SAFEGUARD_ERROR_LEVEL_WITHOUT_ROW: no row gives that level
 * @SAFEGUARD_ERROR_INCOMPARABLE_TIMESCALE: a time limit uses different days or a different start
 *   from the one that it overrides
 * @SAFEGUARD_ERROR_UNKNOWN_ANSWER: a decision on a gap is not one of its answers
 * @SAFEGUARD_ERROR_ANSWER_WITHOUT_EFFECT: an answer to a gap has no effect
 * @SAFEGUARD_ERROR_NOT_SIGNED: a pack has no signature, and only signed packs are allowed
 * @SAFEGUARD_ERROR_MALFORMED_SIGNATURE: a file is not an Ed25519 signature
 * @SAFEGUARD_ERROR_WRONG_SIGNATURE: no trusted key signed that file
 * @SAFEGUARD_ERROR_UNUSABLE_KEY: a file is not the right kind of Ed25519 key
 * @SAFEGUARD_ERROR_FILE_UNWRITABLE: a file could not be written
 * @SAFEGUARD_ERROR_NOT_COMPARABLE: two results do not answer the same question
 * @SAFEGUARD_ERROR_GAP_NOT_TOLD: a pack declares a gap that no result reports
 * @SAFEGUARD_ERROR_NARROWED_DUTY: a pack's conditions for a duty are stricter than the
 *   law's; Since: 1.2
 * @SAFEGUARD_ERROR_PACKS_NOT_HELD: the library does not have the pinned version of the
 *   packs; Since: 1.2
 * @SAFEGUARD_ERROR_RULE_REMOVED: an overlay removes rules without saying so; Since: 1.7
 * @SAFEGUARD_ERROR_NO_EFFECT: a line of an overlay has no effect; Since: 1.7
 * @SAFEGUARD_ERROR_EVENT_ENDS_TASKS: an overlay's own event can end national tasks; Since: 1.7
 * @SAFEGUARD_ERROR_CONTRADICTION: the same fact is recorded as present and as absent
 * @SAFEGUARD_ERROR_NEEDS_TIME: a timescale needed a time of day. Not returned since 1.4
 * @SAFEGUARD_ERROR_NEEDS_SCHOOL_CALENDAR: school days were asked for and no school calendar is
 *   loaded
 * @SAFEGUARD_ERROR_OUTSIDE_CALENDAR: a date is outside the years that the calendar covers
 * @SAFEGUARD_ERROR_OTHER_POLICY: a record was made for the rules of another policy
 * @SAFEGUARD_ERROR_DUPLICATE_EVENT: an event was recorded before under the same id
 * @SAFEGUARD_ERROR_INCOMPLETE_JUDGEMENT: a professional's judgement does not say who made it, or
 *   why
 * @SAFEGUARD_ERROR_SEAT_TAKEN: a seat has more members than it allows
 * @SAFEGUARD_ERROR_UNBALANCED_ENTRY: debits and credits of an entry differ
 * @SAFEGUARD_ERROR_PERIOD_LOCKED: an entry is dated in a locked period
 * @SAFEGUARD_ERROR_RESERVATION_SETTLED: a reservation has already been posted or cancelled, or has
 *   expired
 * @SAFEGUARD_ERROR_NOT_PENCE: an amount is not a whole number of pence, or is in another currency
 * @SAFEGUARD_ERROR_SPENDING_REFUSED: spending lacks a test, a decision, a signature or cover
 * @SAFEGUARD_ERROR_OTHER_DECISION: a vote's result was given for an act that does not need that
 *   vote
 * @SAFEGUARD_ERROR_UNKNOWN_COLUMN: an extract lacks a column that its mapping names
 * @SAFEGUARD_ERROR_MALFORMED_ROW: a row of an extract cannot be read
 * @SAFEGUARD_ERROR_ROW_WITHOUT_RULE: no rule of a mapping fits a row of an extract
 * @SAFEGUARD_ERROR_UNFIT_RULING: a result was given for an act that it does not support
 * @SAFEGUARD_ERROR_STOPPED: the caller stopped the reading of files
 * @SAFEGUARD_ERROR_SAVE_CONFLICT: saving a record would lose or undo something in the file.
 *   Since: 1.9
 * @SAFEGUARD_ERROR_OTHER_SOURCE: a fed record was changed by hand, or a typed record was given a
 *   feed. Since: 1.15
 * @SAFEGUARD_ERROR_COPIES_REMAIN: a record was saved, but other files may still have text that
 *   was erased from it. Since: 1.16
 *
 * Every error that the library can report. Each value's nick is its stable code, such as
 * "unknown-fact", which appears in messages and in JSON. A number or code is never reused. The
 * manual's index of errors gives each one's meaning, an example and the remedy.
 *
 * Since: 1.0
 */
typedef enum
{
  SAFEGUARD_ERROR_MALFORMED_TEXT = 101,
  SAFEGUARD_ERROR_NOT_UTF8 = 102,
  SAFEGUARD_ERROR_CONTAINS_NUL = 103,
  SAFEGUARD_ERROR_TOO_LARGE = 104,
  SAFEGUARD_ERROR_TOO_DEEP = 105,
  SAFEGUARD_ERROR_TOO_MANY_NODES = 106,
  SAFEGUARD_ERROR_UNKNOWN_ALIAS = 107,
  SAFEGUARD_ERROR_DUPLICATE_KEY = 108,
  SAFEGUARD_ERROR_SEVERAL_DOCUMENTS = 109,
  SAFEGUARD_ERROR_EMPTY_DOCUMENT = 110,
  SAFEGUARD_ERROR_UNKNOWN_KEY = 201,
  SAFEGUARD_ERROR_MISSING_KEY = 202,
  SAFEGUARD_ERROR_WRONG_TYPE = 203,
  SAFEGUARD_ERROR_WRONG_VALUE = 204,
  SAFEGUARD_ERROR_OUT_OF_RANGE = 205,
  SAFEGUARD_ERROR_IMPOSSIBLE_DATE = 206,
  SAFEGUARD_ERROR_IMPOSSIBLE_TIME = 207,
  SAFEGUARD_ERROR_NEWER_FORMAT = 208,
  SAFEGUARD_ERROR_UNKNOWN_FACT = 301,
  SAFEGUARD_ERROR_UNKNOWN_AREA = 302,
  SAFEGUARD_ERROR_UNKNOWN_TIMESCALE = 303,
  SAFEGUARD_ERROR_UNKNOWN_EVENT = 304,
  SAFEGUARD_ERROR_UNKNOWN_LEVEL = 305,
  SAFEGUARD_ERROR_UNKNOWN_SOURCE = 306,
  SAFEGUARD_ERROR_UNKNOWN_VERB = 307,
  SAFEGUARD_ERROR_DUPLICATE_ID = 308,
  SAFEGUARD_ERROR_UNKNOWN_ROW = 309,
  SAFEGUARD_ERROR_UNKNOWN_ACTOR = 310,
  SAFEGUARD_ERROR_UNKNOWN_KIND = 311,
  SAFEGUARD_ERROR_UNKNOWN_STAGE = 312,
  SAFEGUARD_ERROR_UNKNOWN_BODY = 313,
  SAFEGUARD_ERROR_UNKNOWN_SEAT = 314,
  SAFEGUARD_ERROR_UNKNOWN_PERSON = 315,
  SAFEGUARD_ERROR_UNKNOWN_DECISION = 316,
  SAFEGUARD_ERROR_UNKNOWN_MATTER = 317,
  SAFEGUARD_ERROR_UNKNOWN_CHECKLIST = 318,
  SAFEGUARD_ERROR_UNKNOWN_HEADING = 319,
  SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR = 320,
  SAFEGUARD_ERROR_UNKNOWN_CLAUSE = 321,
  SAFEGUARD_ERROR_UNKNOWN_ENTRY = 322,
  SAFEGUARD_ERROR_UNKNOWN_REQUEST = 325,
  SAFEGUARD_ERROR_UNKNOWN_SECTION = 335,
  SAFEGUARD_ERROR_UNKNOWN_EDITION = 340,
  SAFEGUARD_ERROR_NO_EDITION = 401,
  SAFEGUARD_ERROR_LAYER_CYCLE = 402,
  SAFEGUARD_ERROR_EDITIONS_OVERLAP = 403,
  SAFEGUARD_ERROR_MISSING_LAYER = 404,
  SAFEGUARD_ERROR_SECTION_ABSENT = 405,
  SAFEGUARD_ERROR_NO_CITATION = 406,
  SAFEGUARD_ERROR_UNVERIFIED_RULE = 407,
  SAFEGUARD_ERROR_SILENT_COMBINATION = 408,
  SAFEGUARD_ERROR_SHADOWED_ROW = 409,
  SAFEGUARD_ERROR_IMPOSSIBLE_ROW = 410,
  SAFEGUARD_ERROR_CONDITION_TOO_LARGE = 411,
  SAFEGUARD_ERROR_OVERRIDES_NOTHING = 412,
  SAFEGUARD_ERROR_FILE_UNREADABLE = 413,
  SAFEGUARD_ERROR_LOOSER_TIMESCALE = 414,
  SAFEGUARD_ERROR_TIMESCALE_CIRCLE = 415,
  SAFEGUARD_ERROR_UNREACHABLE_STAGE = 416,
  SAFEGUARD_ERROR_STAGE_CIRCLE = 417,
  SAFEGUARD_ERROR_STAGE_WITHOUT_HOLDER = 418,
  SAFEGUARD_ERROR_CHECK_INCOMPLETE = 419,
  SAFEGUARD_ERROR_NEWER_LIBRARY = 435,
  SAFEGUARD_ERROR_NOT_ENDORSED = 436,
  SAFEGUARD_ERROR_CONTACT_NOT_CHECKED = 437,
  SAFEGUARD_ERROR_SECTION_NOT_COVERED = 438,
  SAFEGUARD_ERROR_EDITION_NOT_IN_FORCE = 445,
  SAFEGUARD_ERROR_DAY_NOT_GIVEN = 446,
  SAFEGUARD_ERROR_UNKNOWN_GAP = 450,
  SAFEGUARD_ERROR_UNKNOWN_READING = 451,
  SAFEGUARD_ERROR_UNKNOWN_PLACE = 452,
  SAFEGUARD_ERROR_CONTRADICTING_ROWS = 453,
  SAFEGUARD_ERROR_RULE_CIRCLE = 454,
  SAFEGUARD_ERROR_PAST_THE_HOLIDAYS = 455,
  SAFEGUARD_ERROR_TO_FILL_IN = 456,
  SAFEGUARD_ERROR_SCENARIO_FAILED = 457,
  SAFEGUARD_ERROR_UNKNOWN_CODE = 458,
  SAFEGUARD_ERROR_STAYS_AN_ERROR = 459,
  SAFEGUARD_ERROR_NEARLY_ALIKE = 460,
  SAFEGUARD_ERROR_UNNAMED = 461,
  SAFEGUARD_ERROR_CONDITION_WITHOUT_EFFECT = 462,
  SAFEGUARD_ERROR_IMPOSSIBLE_ANSWER = 463,
  SAFEGUARD_ERROR_CLOCK_OUT_OF_REACH = 464,
  SAFEGUARD_ERROR_TIMESCALE_SWITCHED_OFF = 465,
  SAFEGUARD_ERROR_NAMED_RULE_SWITCHED_OFF = 466,
  SAFEGUARD_ERROR_LEVEL_WITHOUT_ROW = 467,
  SAFEGUARD_ERROR_INCOMPARABLE_TIMESCALE = 468,
  SAFEGUARD_ERROR_UNKNOWN_ANSWER = 471,
  SAFEGUARD_ERROR_ANSWER_WITHOUT_EFFECT = 472,
  SAFEGUARD_ERROR_NOT_SIGNED = 473,
  SAFEGUARD_ERROR_MALFORMED_SIGNATURE = 474,
  SAFEGUARD_ERROR_WRONG_SIGNATURE = 475,
  SAFEGUARD_ERROR_UNUSABLE_KEY = 476,
  SAFEGUARD_ERROR_FILE_UNWRITABLE = 477,
  SAFEGUARD_ERROR_NOT_COMPARABLE = 480,
  SAFEGUARD_ERROR_GAP_NOT_TOLD = 481,
  SAFEGUARD_ERROR_NARROWED_DUTY = 490,
  SAFEGUARD_ERROR_PACKS_NOT_HELD = 491,
  SAFEGUARD_ERROR_RULE_REMOVED = 492,
  SAFEGUARD_ERROR_NO_EFFECT = 493,
  SAFEGUARD_ERROR_EVENT_ENDS_TASKS = 494,
  SAFEGUARD_ERROR_CONTRADICTION = 501,
  SAFEGUARD_ERROR_NEEDS_TIME = 502,
  SAFEGUARD_ERROR_NEEDS_SCHOOL_CALENDAR = 503,
  SAFEGUARD_ERROR_OUTSIDE_CALENDAR = 504,
  SAFEGUARD_ERROR_OTHER_POLICY = 505,
  SAFEGUARD_ERROR_DUPLICATE_EVENT = 506,
  SAFEGUARD_ERROR_INCOMPLETE_JUDGEMENT = 507,
  SAFEGUARD_ERROR_SEAT_TAKEN = 508,
  SAFEGUARD_ERROR_UNBALANCED_ENTRY = 509,
  SAFEGUARD_ERROR_PERIOD_LOCKED = 510,
  SAFEGUARD_ERROR_RESERVATION_SETTLED = 511,
  SAFEGUARD_ERROR_NOT_PENCE = 512,
  SAFEGUARD_ERROR_SPENDING_REFUSED = 513,
  SAFEGUARD_ERROR_OTHER_DECISION = 514,
  SAFEGUARD_ERROR_UNKNOWN_COLUMN = 520,
  SAFEGUARD_ERROR_MALFORMED_ROW = 521,
  SAFEGUARD_ERROR_ROW_WITHOUT_RULE = 522,
  SAFEGUARD_ERROR_UNFIT_RULING = 523,
  SAFEGUARD_ERROR_STOPPED = 524,
  SAFEGUARD_ERROR_SAVE_CONFLICT = 525,
  SAFEGUARD_ERROR_OTHER_SOURCE = 526,
  SAFEGUARD_ERROR_COPIES_REMAIN = 527,
} SafeguardError;

#define SAFEGUARD_TYPE_ERROR (safeguard_error_get_type ())

SAFEGUARD_AVAILABLE_IN_1_0
GType safeguard_error_get_type (void) G_GNUC_CONST;

SAFEGUARD_AVAILABLE_IN_1_0
GQuark safeguard_error_quark (void);

SAFEGUARD_AVAILABLE_IN_1_9
char *safeguard_error_dup_field (const GError *error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_9
char *safeguard_error_dup_danger (const GError *error) G_GNUC_WARN_UNUSED_RESULT;

G_END_DECLS
