/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-interview-inside-private.h"

/* The form has subjects, each subject has rows, and each row has the questions that change it.
 * Filling in the form also writes the overlay. It is filled in again for each attempt to load. */

typedef struct
{
  const char *key;
  const char *ask;
  const char *help;           /* may be NULL */
  const char *current;        /* the answer that changes nothing; may be NULL */
  SafeguardReplyReader *read; /* NULL for a choice */
  const char *const *choices; /* a value, then its label, and so on; ends in NULL */
  const char *remedy;         /* replaces the pack reader's, which is about editing a file */
  gboolean hides_reason;      /* the pack reader's reason has ids, and @remedy is enough */
  /* Set by safeguard_own_form_ask(). */
  const char *typed;
  const char *problem;
  gint64 number;
  gboolean is_changed;
} SafeguardOwnQuestion;

typedef struct
{
  const char *subject;
  const char *id;
  const char *label;
  const char *origin; /* whose rule it is before any change; may be NULL */
  GPtrArray *lines;   /* the rule in words */
  GArray *questions;
  gboolean is_adoption; /* it is about the whole overlay, so it cannot be left out */
} SafeguardOwnRow;

/* The parts of the overlay, in order. */
typedef enum
{
  SAFEGUARD_OWN_CONTACTS,
  SAFEGUARD_OWN_LEVELS,
  SAFEGUARD_OWN_BODIES,
  SAFEGUARD_OWN_VOTES,
  SAFEGUARD_OWN_LADDERS,
  SAFEGUARD_OWN_TIMESCALES,
  SAFEGUARD_OWN_FUNDING,
  SAFEGUARD_OWN_N_PARTS,
} SafeguardOwnPart;

typedef struct
{
  SafeguardInterview interview; /* for the readers of answers */
  SafeguardNewPack strings;     /* owns every string in the form */
  GHashTable *typed;            /* from key to answer */
  GHashTable *left_out;         /* ids of rows whose answers are not used */
  SafeguardLayers *before;      /* the rules without any change */
  SafeguardLayers *after;       /* the rules with the changes, once those have loaded */
  gboolean is_shared;           /* the overlay is for several councils */
  const char *subject;
  GPtrArray *rows;
  GPtrArray *warnings; /* about the rules in the rows */
  GString *parts[SAFEGUARD_OWN_N_PARTS];
} SafeguardOwnForm;

#define SAFEGUARD_OWN_PRINT(form, ...) safeguard_new_pack_print (&(form)->strings, __VA_ARGS__)
#define SAFEGUARD_OWN_QUOTE(form, text) safeguard_new_pack_quote (&(form)->strings, text)

void safeguard_own_form_init (SafeguardOwnForm *self,
                              SafeguardCatalogue *catalogue,
                              const SafeguardNode *answers,
                              SafeguardDayNumber today);
void safeguard_own_form_clear (SafeguardOwnForm *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardOwnForm, safeguard_own_form_clear)

/* Starts a row. @pack has the current rule, and may be NULL. */
void safeguard_own_form_add_row (SafeguardOwnForm *self,
                                 const char *id,
                                 const char *label,
                                 const SafeguardPack *pack);
/* Adds a line to the last row. */
void safeguard_own_form_show (SafeguardOwnForm *self, const char *line);
/* Adds a warning, and shows it in @row too. */
void safeguard_own_form_warn (SafeguardOwnForm *self, SafeguardOwnRow *row, const char *warning);
/* Adds @question to the last row. Returns the new value, or NULL if the answer is missing, invalid
 * or the same as the current value. */
const char *safeguard_own_form_ask (SafeguardOwnForm *self, SafeguardOwnQuestion question);
/* The question with @key, and its row in @row, which may be NULL. Returns NULL if it is not asked.
 * The question is valid until another is added. */
SafeguardOwnQuestion *
safeguard_own_form_find (SafeguardOwnForm *self, const char *key, SafeguardOwnRow **row);
void safeguard_own_form_reject (SafeguardOwnForm *self, const char *key, const char *problem);
/* Adds a line to the overlay. */
void safeguard_own_form_write (SafeguardOwnForm *self, SafeguardOwnPart part, const char *line);
/* Writes the members "subjects" and "answers". */
void safeguard_own_form_write_json (SafeguardOwnForm *self, SafeguardJson *builder);

/* Makes @text, which may be NULL, last as long as the form. */
const char *safeguard_own_form_take (SafeguardOwnForm *self, char *text);
const char *safeguard_own_form_capitalise (SafeguardOwnForm *self, const char *text);
/* A pack need not name a timescale or a stage, so the default is the id of @rule in words. */
const char *safeguard_own_form_name_rule (SafeguardOwnForm *self, const SafeguardRule *rule);
/* "1 April 2026" */
const char *safeguard_own_form_format_date (SafeguardOwnForm *self, SafeguardDayNumber date);
/* @rule on one line, without its citation and the keys in @without, and with @more keys. */
const char *safeguard_own_form_copy_rule (SafeguardOwnForm *self,
                                          const SafeguardNode *rule,
                                          const char *const *without,
                                          const char *more);
gboolean safeguard_own_is_model (const SafeguardPack *pack);
gboolean safeguard_own_is_national (const SafeguardPack *pack);
/* Read a number from 2 to 9, and one from 1 to 60. */
SafeguardReplyReader safeguard_own_read_length, safeguard_own_read_count;

/* Each adds the rows of a subject, and writes its changes. */
void safeguard_own_form_add_contacts (SafeguardOwnForm *self);
void safeguard_own_form_add_levels (SafeguardOwnForm *self);
void safeguard_own_form_add_groups (SafeguardOwnForm *self);
void safeguard_own_form_add_reviews (SafeguardOwnForm *self);
void safeguard_own_form_add_escalation (SafeguardOwnForm *self);
void safeguard_own_form_add_fund (SafeguardOwnForm *self);
