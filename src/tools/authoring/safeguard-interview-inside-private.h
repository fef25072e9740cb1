/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-interview-private.h"

/* Letters of a text that is typed, and of choices, which may be given in their words. */
#define SAFEGUARD_REPLY_MAX_TEXT 300
#define SAFEGUARD_REPLY_MAX_CHOICES 4000

typedef enum
{
  SAFEGUARD_REPLY_NONE, /* not answered yet, or with a problem */
  SAFEGUARD_REPLY_SKIPPED,
  SAFEGUARD_REPLY_NOT_STATED,
  SAFEGUARD_REPLY_GIVEN,
} SafeguardReplyState;

/* A question that applies, and what was replied. */
typedef struct
{
  const SafeguardNode *question;
  guint nth; /* of a screen that repeats, from 1; else 0 */
  char *key;
  GPtrArray *values; /* of the choices, and ... */
  GPtrArray *labels; /* ... their words; all borrowed */
  const char *typed; /* NULL: nothing yet */
  SafeguardReplyState state;
  char *value;      /* as a pack has it; of several choices joined by ", " */
  gint64 number;    /* a count, pence, a day */
  const char *sort; /* of what kind the value is, where that decides what else is asked */
  char *suggests;   /* what an empty answer keeps; may be NULL */
  guint64 chosen;   /* a bit for each of @values that the answer chose */
  char *understood;
  char *problem;
} SafeguardReply;

typedef struct
{
  SafeguardCatalogue *catalogue;
  SafeguardDayNumber today;
  const SafeguardNode *national; /* the pack of the facts that all areas ask for; may be NULL */
  GHashTable *replies;           /* from key to SafeguardReply, of what applies */
  gboolean from_model;           /* it asks only what differs from the model */
  SafeguardPolicy *adopted; /* the rules that apply if nothing is changed, once they are needed */
} SafeguardInterview;

/* --- replies */

/* The N of @key is @nth. One that is not asked is there too, as not answered. */
const SafeguardReply *
safeguard_interview_get (const SafeguardInterview *self, const char *key, guint nth);
/* Its value; NULL unless one was given. */
const char *safeguard_interview_say (const SafeguardInterview *self, const char *key, guint nth);
/* The number that was given, else 0. */
guint safeguard_interview_count (const SafeguardInterview *self, const char *key);
gboolean safeguard_interview_is_silent (const SafeguardInterview *self, const char *key, guint nth);

/* Reads @text, which is not empty and has no blanks round it: takes it, or refuses it. */
typedef void
SafeguardReplyReader (const SafeguardInterview *interview, SafeguardReply *reply, const char *text);
SafeguardReplyReader safeguard_reply_read_area, safeguard_reply_read_first_day,
    safeguard_reply_read_choice, safeguard_reply_read_choices, safeguard_reply_read_duty,
    safeguard_reply_read_facts, safeguard_reply_read_text, safeguard_reply_read_number,
    safeguard_reply_read_money, safeguard_reply_read_limit, safeguard_reply_read_hours,
    safeguard_reply_read_telephone, safeguard_reply_read_page;
/* For the questions that start from the model. */
SafeguardReplyReader safeguard_reply_read_council, safeguard_reply_read_start_date,
    safeguard_reply_read_names, safeguard_reply_read_day_counts, safeguard_reply_read_quorum,
    safeguard_reply_read_share;

/* Refuses @reply, which was taken, if the part of the overlay that its question `checks` cannot be
 * loaded with it. */
void safeguard_reply_check (const SafeguardInterview *interview, SafeguardReply *reply);
/* What an empty answer to @question keeps; or NULL. (transfer full) */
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
  SafeguardLayers *national;         /* of the first day; may be NULL */
  SafeguardActors *actors;           /* of those; likewise */
  GString *parts[SAFEGUARD_N_PARTS]; /* the lines below the key of each */
  GPtrArray *texts;                  /* that the functions below lend */
  GHashTable *ids;                   /* "section/id" that are taken */
  GHashTable *declared; /* the actors of the pack: from what each is called to its id */
} SafeguardNewPack;

/* A line, or several; the last line break is added. */
void
safeguard_new_pack_add (SafeguardNewPack *self, SafeguardPackPart part, const char *format, ...)
    G_GNUC_PRINTF (3, 4);
/* What these return lasts as long as @self. */
const char *safeguard_new_pack_print (SafeguardNewPack *self, const char *format, ...)
    G_GNUC_PRINTF (2, 3);
/* As a scalar that every reader of YAML takes for that text. */
const char *safeguard_new_pack_quote (SafeguardNewPack *self, const char *text);
/* The citation of the page that was given on @screen, whose N is @nth. */
const char *safeguard_new_pack_cite (SafeguardNewPack *self, const char *screen, guint nth);
/* An id that @section has not yet, made of @name, or else @otherwise; it needs no quotation marks.
 */
const char *safeguard_new_pack_make_id (SafeguardNewPack *self,
                                        const char *section,
                                        const char *name,
                                        const char *otherwise);
/* The id of the national actor that is called so; NULL if none is. */
const char *safeguard_new_pack_find_actor (SafeguardNewPack *self, const char *name);
/* The id of the actor that is called so, who is declared unless the pack or, without an @id, the
 * national layer has one. */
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
/* The members "file" and "pack", of what was answered so far. */
void safeguard_interview_write_pack (const SafeguardInterview *self, SafeguardJson *builder);
/* The same for an interview that starts from the model. */
void safeguard_interview_write_overlay (const SafeguardInterview *self, SafeguardJson *builder);
