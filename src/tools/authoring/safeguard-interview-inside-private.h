/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-interview-private.h"

/* The maximum characters in a typed text, and in choices, which may be typed as labels. */
#define SAFEGUARD_REPLY_MAX_TEXT 300
#define SAFEGUARD_REPLY_MAX_CHOICES 4000

typedef enum
{
  SAFEGUARD_REPLY_NONE, /* not answered yet, or with a problem */
  SAFEGUARD_REPLY_SKIPPED,
  SAFEGUARD_REPLY_NOT_STATED,
  SAFEGUARD_REPLY_GIVEN,
} SafeguardReplyState;

/* A question that applies, and its answer. */
typedef struct
{
  const SafeguardNode *question;
  guint nth; /* of a repeated screen, from 1; otherwise 0 */
  char *key;
  GPtrArray *values; /* of the choices; borrowed */
  GPtrArray *labels; /* of the choices; borrowed */
  const char *typed; /* NULL: nothing yet */
  SafeguardReplyState state;
  char *value;      /* as written in a pack. Several choices are joined by ", " */
  gint64 number;    /* a count, pence, a day */
  const char *sort; /* the kind of value, if later questions depend on it */
  char *suggests;   /* the default answer; may be NULL */
  guint64 chosen;   /* a bit for each of @values that the answer chose */
  char *understood;
  char *problem;
} SafeguardReply;

typedef struct
{
  SafeguardCatalogue *catalogue;
  SafeguardDayNumber today;
  const SafeguardNode *national; /* the pack with the national facts; may be NULL */
  GHashTable *replies;           /* from key to SafeguardReply, for questions that apply */
  gboolean from_model;           /* it asks only what differs from the model */
  SafeguardPolicy *adopted; /* the rules that apply if nothing is changed, once they are needed */
} SafeguardInterview;

/* --- replies */

/* @nth replaces the N in @key. A question that is not asked counts as unanswered. */
const SafeguardReply *
safeguard_interview_get (const SafeguardInterview *self, const char *key, guint nth);
/* Its value; NULL unless one was given. */
const char *safeguard_interview_say (const SafeguardInterview *self, const char *key, guint nth);
/* The number that was given, or 0. */
guint safeguard_interview_count (const SafeguardInterview *self, const char *key);
gboolean safeguard_interview_is_silent (const SafeguardInterview *self, const char *key, guint nth);

/* Accepts or rejects @text, which is trimmed and not empty. */
typedef void
SafeguardReplyReader (const SafeguardInterview *interview, SafeguardReply *reply, const char *text);
SafeguardReplyReader safeguard_reply_read_area, safeguard_reply_read_first_day,
    safeguard_reply_read_choice, safeguard_reply_read_choices, safeguard_reply_read_duty,
    safeguard_reply_read_facts, safeguard_reply_read_text, safeguard_reply_read_number,
    safeguard_reply_read_money, safeguard_reply_read_limit, safeguard_reply_read_hours,
    safeguard_reply_read_telephone, safeguard_reply_read_full_telephone, safeguard_reply_read_page;
/* For the questions that start from the model. */
SafeguardReplyReader safeguard_reply_read_council, safeguard_reply_read_start_date,
    safeguard_reply_read_names, safeguard_reply_read_day_counts, safeguard_reply_read_quorum,
    safeguard_reply_read_share;

/* Rejects an accepted @reply if it stops the overlay loading. The question's `checks` names the
 * part to load. */
void safeguard_reply_check (const SafeguardInterview *interview, SafeguardReply *reply);
/* The default answer to @question, or NULL. (transfer full) */
char *safeguard_interview_suggest (SafeguardInterview *self, const SafeguardNode *question);
/* The area's latest edition, if it has expired by the first day; otherwise NULL. */
const SafeguardPack *safeguard_interview_find_expired (const SafeguardInterview *self);
/* The same for @area on @day. */
const SafeguardPack *safeguard_interview_find_expired_on (SafeguardCatalogue *catalogue,
                                                          const char *area,
                                                          SafeguardDayNumber day);

/* Refuses @reply and returns FALSE if @text has more than @most characters or cannot be printed. */
gboolean safeguard_reply_check_text (SafeguardReply *reply, const char *text, int most);
void safeguard_reply_take (SafeguardReply *self, const char *value, const char *understood);
void safeguard_reply_refuse (SafeguardReply *self, const char *format, ...) G_GNUC_PRINTF (2, 3);

/* --- the pack, while it is written */

/* In the order in which a pack has them. */
typedef enum
{
  SAFEGUARD_PART_STATUS,
  SAFEGUARD_PART_ACTORS,
  SAFEGUARD_PART_THRESHOLDS,
  SAFEGUARD_PART_CONTACTS,
  SAFEGUARD_PART_TIMESCALES,
  SAFEGUARD_PART_ESCALATION,
  SAFEGUARD_PART_GOVERNANCE,
  SAFEGUARD_PART_FUNDING,
  SAFEGUARD_PART_GAPS,
  SAFEGUARD_N_PARTS,
} SafeguardPackPart;

typedef struct
{
  const SafeguardInterview *interview;
  SafeguardDayNumber from;           /* the first day in force */
  SafeguardLayers *national;         /* on the start date; may be NULL */
  SafeguardActors *actors;           /* of the national rules; may be NULL */
  GString *parts[SAFEGUARD_N_PARTS]; /* the lines under each part's key */
  GPtrArray *texts;                  /* owns the strings that the functions below return */
  GHashTable *ids;                   /* "section/id" that are taken */
  GHashTable *declared;              /* from the name of each declared actor to its id */
} SafeguardNewPack;

/* Adds one or more lines, and the final line break. */
void
safeguard_new_pack_add (SafeguardNewPack *self, SafeguardPackPart part, const char *format, ...)
    G_GNUC_PRINTF (3, 4);
/* The strings that these functions return belong to @self. */
const char *safeguard_new_pack_print (SafeguardNewPack *self, const char *format, ...)
    G_GNUC_PRINTF (2, 3);
/* Quotes the text if needed, so that every YAML parser reads it as a string. */
const char *safeguard_new_pack_quote (SafeguardNewPack *self, const char *text);
/* The citation of the page that was given on @screen, whose N is @nth. */
const char *safeguard_new_pack_cite (SafeguardNewPack *self, const char *screen, guint nth);
/* Makes an id that is new in @section from @name, or failing that from @otherwise. It needs no
 * quoting. */
const char *safeguard_new_pack_make_id (SafeguardNewPack *self,
                                        const char *section,
                                        const char *name,
                                        const char *otherwise);
/* The id of the national actor with that name, or NULL. */
const char *safeguard_new_pack_find_actor (SafeguardNewPack *self, const char *name);
/* The id of the actor with that name. Declares it unless the pack has it or, without @id, the
 * national layer does. */
const char *safeguard_new_pack_make_actor (SafeguardNewPack *self,
                                           const char *name,
                                           const char *id,
                                           const char *cite);
void safeguard_new_pack_add_gap (
    SafeguardNewPack *self, const char *id, const char *where, const char *says, const char *cite);

/* The lines before the first section; sets @from, @national and @actors, and returns the pack's id.
 */
const char *safeguard_new_pack_write_frame (SafeguardNewPack *self, GString *text);
void safeguard_new_pack_write_levels (SafeguardNewPack *self);
void safeguard_new_pack_write_contacts (SafeguardNewPack *self);
void safeguard_new_pack_write_meeting (SafeguardNewPack *self);
void safeguard_new_pack_write_ladder (SafeguardNewPack *self);
void safeguard_new_pack_write_fund (SafeguardNewPack *self);
/* Writes the members "file" and "pack" from the answers so far. */
void safeguard_interview_write_pack (const SafeguardInterview *self, SafeguardJson *builder);
/* The same for an interview that starts from the model. */
void safeguard_interview_write_overlay (const SafeguardInterview *self, SafeguardJson *builder);
