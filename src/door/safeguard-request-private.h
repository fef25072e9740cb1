/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "loader/safeguard-loader-private.h"
#include "safeguard-answer-context-private.h"
#include "safeguard-catalogue-private.h"
#include "safeguard-discretion-private.h"
#include "safeguard-door-danger-private.h"
#include "safeguard-lines-private.h"
#include "safeguard-ruling-private.h"

typedef struct _SafeguardNewest SafeguardNewest;

/* The parts of a parsed request that every type shares. */
typedef struct
{
  SafeguardDoor *door;           /* borrowed */
  SafeguardCatalogue *catalogue; /* as known, if the request says so */
  SafeguardDocument *document;
  SafeguardDocument *input_document; /* from "input-text" or an attachment */
  gboolean is_note;                  /* that was made from a note, not a record */
  const SafeguardNode *root;
  const SafeguardNode *input;    /* NULL until read */
  const SafeguardBeside *beside; /* NULL if the input is in the request */
  guint n_beside;
  GPtrArray *more;        /* of SafeguardDocument: further texts that were read */
  SafeguardIssueLog *log; /* strict */
  const char *verb;
  SafeguardDayNumber on; /* 0 for the record's date, or today */
  SafeguardDayNumber today;
  SafeguardMoment at;
  gboolean at_is_default; /* see SafeguardAside */
  gint64 known;           /* G_MAXINT64 if nothing is hidden */
  gboolean explain;
  gboolean headline;          /* the caller reads only the headline */
  gboolean first_screen;      /* the caller reads only the summary */
  gboolean model;             /* the model fills what the area's rules lack; implies @lapsed */
  gboolean lapsed;            /* fall back to expired rules, or national ones for any area */
  gboolean is_of_child;       /* and national ones for any name, because it is about a child */
  gboolean rules_are_default; /* the request chose neither, so an unknown name is an error */
  GPtrArray *expired;         /* the notices about expired overlays, each once */
  GPtrArray *stand_ins;       /* of SafeguardPolicy: the fallbacks used, one per area */
  SafeguardPolicy *in_part;   /* the policy, if its document is only partly included; or NULL */
  gboolean leaves_out;        /* an unknown fact is left out and reported, not rejected */
  gboolean spares;            /* and so is whatever else of the record cannot be read */
  GPtrArray *left_out;        /* of SafeguardIssue: such facts */
  guint n_harmless;           /* how many at the start are keys that are not about the child */
  GPtrArray *taken;           /* of arrays of SafeguardTaken: what was said in people's own words */
  SafeguardDanger danger;     /* found in input that the result does not cover */
  gboolean draws;             /* the request asks for a picture */
  char *picture;              /* as SVG; NULL: none was drawn */
  GPtrArray *cut;             /* of SafeguardIssue: truncated lines */
  /* Unused keys that could not change the answer. */
  SafeguardIssueLog *unread;
  /* The cached times of the current record's events, or NULL. The first @n_taken have been used.
   * See safeguard_request_keep_moment(). */
  GArray *moments;
  guint n_taken;
  /* The date whose editions were used. It is 0 if there is none yet, and G_MAXUINT32 for
   * several. */
  SafeguardDayNumber judged_on;
  /* When comparing two policies, @everything has the facts of both. Each policy uses its own, and
   * the borrowed ids of the rest go in @not_covered. It is NULL for a single policy, which rejects
   * unknown facts. */
  SafeguardVocabulary *everything;
  GPtrArray *not_covered;
  SafeguardProgressFunc progress; /* or NULL */
  gpointer progress_data;
  const SafeguardNode *note_record; /* the last record whose events came from a note; or NULL */
  GPtrArray *note_events;           /* of SafeguardNoteEvent, for `taken`; or NULL */
  GPtrArray *copies;                /* nodes and strings that replace the request's own; or NULL */
  SafeguardNewest *newest;          /* for comparing with its result; borrowed; or NULL */
  const SafeguardWalkReport *found; /* see SafeguardAside */
  SafeguardDueList **due_list;      /* see SafeguardAside */
  gboolean *lacks_overlay;          /* see SafeguardAside */
  gboolean *is_fed;                 /* see SafeguardAside */
  GHashTable *record_files;         /* see SafeguardAside */
} SafeguardRequest;

/* Answers one request type by writing a JSON value to @builder. On failure it returns FALSE, and
 * sets the error or adds an issue to the request's log. */
typedef gboolean (*SafeguardRequestFunc) (SafeguardRequest *request,
                                          SafeguardJson *builder,
                                          GError **error);

/* The roles of a request type's keys. */
typedef struct
{
  const char *day;           /* the key for the date; NULL if the answer needs none */
  const char *const *record; /* the keys of "input", ending in NULL; NULL if it is not a record */
  const char *alone;         /* a key that makes "input" optional; or NULL */
} SafeguardVerbKeys;

/* Fails if the request has an unused key that could have changed the answer. Other unused keys are
 * listed in the answer. */
gboolean safeguard_request_check_unread (SafeguardRequest *request,
                                         const SafeguardVerbKeys *own,
                                         GError **error);
/* Fails if the request cannot be read. If @document is NULL because parsing failed, it sets no
 * error. Clear the request either way. */
gboolean safeguard_request_read (SafeguardRequest *request,
                                 SafeguardCatalogue *catalogue,
                                 SafeguardDocument *document,
                                 GError **error);
/* Reads "input" or "input-text" into the request; a map with @keys, which end in NULL. */
gboolean
safeguard_request_read_input (SafeguardRequest *request, const char *const *keys, GError **error);
/* The input as JSON Lines. Returns NULL for any other format, which must then still be read.
 * (transfer full) */
SafeguardLines *safeguard_request_read_lines (SafeguardRequest *request);
/* Reads "inputs", or every text beside the request: each a record, or a list of records. (transfer
 * container): of const SafeguardNode; NULL with an error. It stops early once the texts have more
 * than @max_values values; @n_values gets how many were read. */
GPtrArray *safeguard_request_read_inputs (SafeguardRequest *request,
                                          gsize max_values,
                                          gsize *n_values,
                                          GError **error);
/* Takes the first attachment, which is then not an input, or otherwise the value of @key. Returns
 * NULL on error. */
const SafeguardNode *
safeguard_request_take_first (SafeguardRequest *request, const char *key, GError **error);
/* Reports a record's "id" that is not a scalar. The id only identifies the case, and affects no
 * result. */
void safeguard_request_check_id (SafeguardRequest *request, const SafeguardNode *record);
void safeguard_request_clear (SafeguardRequest *request);
/* Complains if the request lacks "safeguard-request", or is of a later library. */
void safeguard_request_check_format (const SafeguardNode *root, SafeguardIssueLog *log);
/* Makes the answer report that a line was left out. */
void safeguard_request_tell_cut (SafeguardRequest *request, SafeguardIssue *issue);
/* Returns TRUE if there are no errors so far. Otherwise it sets the first. */
gboolean safeguard_request_check (SafeguardRequest *request, GError **error);
/* The default date for choosing editions: that of the request's time, or today. 0 if it has
 * neither. */
SafeguardDayNumber safeguard_request_get_asked_day (const SafeguardRequest *request);
/* Records that the editions of @day were used. See `judged_on`. */
void safeguard_request_note_day (SafeguardRequest *request, SafeguardDayNumber day);
/* The policy for the request's area, or for @fallback, which may be NULL. The date is the request's
 * own, or otherwise @day, or otherwise the default. (transfer full) */
SafeguardPolicy *safeguard_request_get_policy (SafeguardRequest *request,
                                               const char *fallback,
                                               SafeguardDayNumber day,
                                               GError **error);
/* The policy for an area's name on a date, with expired rules if the request allows them. Every
 * request type gets its policies from this function or the one above. (transfer full) */
SafeguardPolicy *safeguard_request_get_policy_of (SafeguardRequest *request,
                                                  const char *name,
                                                  SafeguardDayNumber on,
                                                  GError **error);
/* The national rules to use if @policy has none for the record. NULL if the request does not allow
 * that. (transfer full) */
SafeguardPolicy *safeguard_request_get_national (SafeguardRequest *request,
                                                 SafeguardPolicy *policy);
/* Reads "present", "absent" and "facts" of @node into @record. */
gboolean safeguard_request_fill_case (SafeguardRequest *request,
                                      const SafeguardNode *node,
                                      SafeguardCase *record,
                                      GError **error);
/* Reads a map from event to time into @record, refusing events that no timescale knows. */
gboolean safeguard_request_fill_events (SafeguardRequest *request,
                                        const SafeguardNode *events,
                                        SafeguardPolicy *policy,
                                        SafeguardRecord *record,
                                        GError **error);
/* A record's dates are parsed to choose the editions, before its events are made. This caches the
 * time in @node for its event. */
void safeguard_request_keep_moment (SafeguardRequest *request,
                                    const SafeguardNode *node,
                                    const SafeguardMoment *moment);
/* Takes that time, or returns FALSE if it must be parsed. Each can be taken once, in the same
 * order. */
gboolean safeguard_request_take_moment (SafeguardRequest *request,
                                        const SafeguardNode *node,
                                        SafeguardMoment *out);
/* Call this before the record is freed, because the cache uses its nodes' addresses. */
void safeguard_request_forget_moments (SafeguardRequest *request);
/* Appends an event at the moment that @node, which may be NULL, holds. */
gboolean safeguard_request_add_event (SafeguardRequest *request,
                                      const SafeguardNode *node,
                                      const char *type,
                                      SafeguardRecord *record,
                                      GError **error);
/* When comparing policies, adds @what to `not_covered` if @failure says that it is unknown. It then
 * clears @failure and returns TRUE. */
gboolean
safeguard_request_overhears (SafeguardRequest *request, const char *what, GError **failure);
/* Gives @error the position of @node. */
void safeguard_request_locate (const SafeguardNode *node, GError **error);
/* The same, quoting as much of the node as @tells allows. */
void safeguard_request_locate_as (const SafeguardNode *node, SafeguardTells tells, GError **error);
/* The same as locate, unless it has a place already. */
void safeguard_request_place_at (const SafeguardNode *node, GError **error);
/* The same, at the request's @key. */
void safeguard_request_place (SafeguardRequest *request, const char *key, GError **error);
/* Propagates @failure, at @node unless it has a position. Returns FALSE. */
gboolean safeguard_request_refuse (const SafeguardNode *node, GError *failure, GError **error);

/* --- what is left out */

/* In a lenient request, moves the issues so far to the answer's list of what was left out. */
void safeguard_request_spare (SafeguardRequest *request);
/* The same, and returns TRUE if no error remains. */
gboolean safeguard_request_check_or_spare (SafeguardRequest *request, GError **error);
/* Returns TRUE if @node, which caused @error, can be left out and reported. Otherwise it gives
 * @error its position. */
gboolean
safeguard_request_leave_out (SafeguardRequest *request, const SafeguardNode *node, GError **error);
/* The same for a fact in a case. */
gboolean safeguard_request_leave_out_fact (SafeguardRequest *request,
                                           const SafeguardNode *node,
                                           const char *fact,
                                           SafeguardCase *record,
                                           GError **error);
/* The same for the input's keys that are not in @keys. */
void safeguard_request_leave_out_keys (SafeguardRequest *request, const char *const *keys);
/* Whether something that was left out may be an unrecognised sign of harm. A ward, a date or a
 * level is not. Nor is a contradictory fact, which already counts as present. */
gboolean safeguard_request_may_be_a_sign (const SafeguardRequest *request, guint left_out);
/* Whether an unknown key and its value describe danger or a sign of harm, as in "Concern: not
 * breathing". */
gboolean safeguard_request_is_told (const SafeguardNode *node);
/* Makes a record with plain text as a note under "present". Returns NULL if the text may be a
 * broken record. (transfer full) */
SafeguardDocument *safeguard_request_read_note (const SafeguardBeside *beside);
/* Makes the answer say how a note was read, from a list of SafeguardTaken. */
void safeguard_request_tell_taken (SafeguardRequest *request, GPtrArray *taken);
/* As "taken", if there is anything. */
void safeguard_request_write_taken (const SafeguardRequest *request, SafeguardJson *builder);
/* Looks for danger in @node, which the result will not cover, and reports it in the answer. */
void safeguard_request_hear (SafeguardRequest *request, const SafeguardNode *node);
/* If anything was left out of the case, records danger at or below @node. It counts even with a
 * typo or under an unknown key. */
void safeguard_request_hear_of_case (SafeguardRequest *request,
                                     const SafeguardNode *node,
                                     SafeguardCase *record);

#define ANSWER(verb, id, day)                                                                      \
  gboolean safeguard_door_##id (SafeguardRequest *request, SafeguardJson *builder, GError **error);
#include "safeguard-request-types.def"

/* `{"safeguard-answer": 1,` */
void safeguard_door_begin_answer (SafeguardJson *builder);
/* ... and whose policy answers: "area", "edition", "on", "digest". */
void safeguard_door_begin_answer_of (SafeguardPolicy *policy, SafeguardJson *builder);
/* Borrowed. */
SafeguardCatalogue *safeguard_door_peek_catalogue (SafeguardDoor *self);
/* Optional context that a C caller gives with a request. */
typedef struct
{
  const SafeguardBeside *beside; /* the attachments */
  guint n_beside;
  SafeguardProgressFunc progress;
  gpointer progress_data;
  /* For a batch, which shows one line per case. Only its error, or what SafeguardRecordKind writes
   * for a headline, is needed. */
  gboolean headline;
  /* Only the result's summary is needed. */
  gboolean first_screen;
  /* Nobody chose the request's "at", which is the current time. A past "on" may replace it. */
  gboolean at_is_default;
  /* The request gets no default rules or time. A scenario tests only what its pack says, and the
   * command chooses both for its own text. */
  gboolean is_exact;
  /* The request, if it is already parsed, as for a batch. Its text may then be empty. */
  SafeguardDocument *request;
  /* For one case in a batch, this gets the attachment's id, or NULL. An error has the id too.
   * (transfer full) */
  char **id;
  /* Where to put the error if the answer is a refusal; or NULL. */
  GError **refusal;
  /* If the input is a stored record, this gets a SafeguardTable for its checklist and then for each
   * of its tables. May be NULL. */
  GPtrArray *tables;
  /* If the attachments came from folders, this takes the place of the request's "found". */
  const SafeguardWalkReport *found;
  /* For a diary, this gets the list. May be NULL. (transfer full) */
  SafeguardDueList **due_list;
  /* Is set to TRUE if a stored record is evaluated without one of its overlays. May be NULL. */
  gboolean *lacks_overlay;
  /* Is set to TRUE if a fed record is evaluated. May be NULL. */
  gboolean *is_fed;
  /* For a list, this gets each random id and the path of its record, if that has a file to itself.
   * It must free both strings. May be NULL. */
  GHashTable *record_files;
} SafeguardAside;

/* The form of an answer: text, or a tree for a caller who would otherwise parse that text. */
typedef struct
{
  /* Makes it from what @write writes for @item. Returns NULL on error. */
  gpointer (*make) (SafeguardWriteItem write, gpointer item, GError **error);
  GDestroyNotify free;
} SafeguardAnswerFormat;

/* As safeguard_door_answer; NULL with an error only where @format has one. (transfer full) */
gpointer safeguard_door_answer_as (SafeguardDoor *self,
                                   const char *request,
                                   const SafeguardAside *aside,
                                   const SafeguardAnswerFormat *format,
                                   GError **error);
/* As safeguard_door_answer, without line breaks. (transfer full) */
char *safeguard_door_answer_in_a_line (SafeguardDoor *self,
                                       const char *request,
                                       const SafeguardAside *aside);
/* `{"error":{...}}`; @catalogue is NULL where no packs were read, here and below. (transfer full)
 */
char *safeguard_door_error_to_line (SafeguardCatalogue *catalogue, const GError *error);
/* The same for a request that could not be read, with any danger that it reports.
 * (transfer full) */
char *safeguard_door_refuse_in_a_line (SafeguardDoor *self,
                                       SafeguardCatalogue *catalogue,
                                       const GError *error,
                                       const char *request,
                                       gsize length,
                                       const SafeguardAside *aside);
/* The same into @answer. */
void safeguard_door_write_refusal (SafeguardDoor *self,
                                   SafeguardCatalogue *catalogue,
                                   const GError *error,
                                   const char *request,
                                   gsize length,
                                   const SafeguardAside *aside,
                                   SafeguardJson *answer);
gboolean safeguard_door_line_is_error (const char *line);
/* The words that name danger, collected when something is refused for the first time. Borrowed. */
const SafeguardVocabulary *safeguard_door_get_danger (SafeguardDoor *self);
/* Whether the area that @request names allows text to be read. @request may be NULL. */
gboolean safeguard_door_allows_reading (SafeguardDoor *self, const SafeguardDocument *request);
/* As safeguard_door_get_danger(), for searching the input of @request. If reading is off, only the
 * names of facts and events count. */
const SafeguardVocabulary *safeguard_door_get_danger_for (SafeguardDoor *self,
                                                          const SafeguardDocument *request);
SafeguardDangerWords *safeguard_door_peek_danger_words (SafeguardDoor *self);
/* "library_version" and "packs_version", which every answer has, and "pinned" where that is so. */
void safeguard_door_add_version (SafeguardCatalogue *catalogue, SafeguardJson *builder);
/* `{"error":{...}` */
void
safeguard_refusal_begin (SafeguardJson *answer, SafeguardCatalogue *catalogue, const GError *error);
/* The same, with `,"id":"..."` for a case in a batch, and `,"danger":{...}` if any input reports
 * it.
 * @aside has the parsed request, which is NULL if parsing failed. */
void safeguard_refusal_begin_with_danger (SafeguardDoor *door,
                                          SafeguardCatalogue *catalogue,
                                          const GError *error,
                                          const char *request,
                                          gsize length,
                                          const SafeguardAside *aside,
                                          SafeguardJson *answer);
/* The "id" of the case in a text, also in one that is broken; NULL if there is none. (transfer
 * full)
 */
char *safeguard_refusal_find_id (GBytes *bytes);
void safeguard_door_write_issue (gpointer issue, SafeguardJson *builder);
/* Writes an error's issue with the versions of the library and the packs, so that it is complete by
 * itself. */
void safeguard_door_write_error (SafeguardCatalogue *catalogue,
                                 const GError *error,
                                 SafeguardJson *builder);
