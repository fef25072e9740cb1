/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-audit-trail-private.h"
#include "safeguard-paper-private.h"
#include "safeguard-result-private.h"

/* What a document is written from. safeguard-documents.def explains how to add a document. */
typedef struct
{
  SafeguardResult *result;
  const SafeguardContext *context; /* the result's area, id, policy, time and history */
  const char *to, *to_name;        /* the party that it is addressed to; otherwise NULL */
  SafeguardPaper *paper;           /* it already has a footer, and the wording "name" as title */

  /*< private >*/
  GHashTable *wording;
  GStringChunk *texts;
  const SafeguardNode *layout;
  GHashTable *entries;        /* the result's entries, by id */
  SafeguardAuditTrail *trail; /* NULL until it is needed */
} SafeguardComposer;

/* The agencies or partners that a document can be addressed to. */
typedef struct _SafeguardAddressees SafeguardAddressees;

/* Copies both strings. An @id that is already listed is ignored. */
void safeguard_addressees_add (SafeguardAddressees *self, const char *id, const char *name);

typedef struct
{
  const char *name; /* such as "rapid-review" */
  const char *kind; /* of record; NULL for any */
  gboolean is_about_case;
  /* Lists who it can be addressed to. NULL unless it is addressed to one party. */
  void (*list_addressees) (SafeguardResult *result, SafeguardAddressees *out);
  /* Fills in the paper. It must work for any record of its kind, even one with no events. */
  void (*compose) (SafeguardComposer *composer);
  const SafeguardNode *layout; /* if it is from `record-documents`; otherwise NULL */
} SafeguardDocumentType;

#define DOCUMENT(id) extern const SafeguardDocumentType safeguard_document_type_##id;
#include "safeguard-documents.def"
#undef DOCUMENT

/* The wording of @type, by id. (transfer container) */
GHashTable *safeguard_document_type_collect_wording (const SafeguardDocumentType *type,
                                                     SafeguardResult *result);
/* Returns the paper for @result. @to and @to_name may be NULL. (transfer full) */
SafeguardPaper *safeguard_compose (const SafeguardDocumentType *type,
                                   SafeguardResult *result,
                                   const char *to,
                                   const char *to_name);

const SafeguardAuditTrail *safeguard_composer_peek_trail (SafeguardComposer *self);

/* --- Strings for the paper. The composer owns them. They can contain prompts, which are not UTF-8,
 * so join them only with safeguard_composer_fill() or functions that work on bytes. */

/* The wording with @id, from the document's own or the common wording. */
const char *safeguard_composer_text (SafeguardComposer *self, const char *id);
/* The same with its {placeholders} filled in, from pairs of a name and a value. A NULL value
 * becomes a prompt: {due-date} becomes [due date]. */
#define safeguard_composer_fill(self, id, ...)                                                     \
  safeguard_composer_fill_from (self, id, (const char *const[]){__VA_ARGS__, NULL})
const char *
safeguard_composer_fill_from (SafeguardComposer *self, const char *id, const char *const *pairs);
/* @value, or the wording with @id if @value is NULL or empty. */
const char *safeguard_composer_or (SafeguardComposer *self, const char *value, const char *id);
/* Takes @text, which may be NULL, and returns it. */
const char *safeguard_composer_take (SafeguardComposer *self, char *text);
/* @text with a capital letter at the start. NULL stays NULL. */
const char *safeguard_composer_capitalise (SafeguardComposer *self, const char *text);
/* "Child seen" for "child-seen". */
const char *safeguard_composer_spell_id (SafeguardComposer *self, const char *id);
/* "7 October 2019", or NULL if @day is 0. */
const char *safeguard_composer_date (SafeguardComposer *self, SafeguardDayNumber day);
/* The date that was entered for @event, or 0 if @event is NULL. The rules count some reports from
 * another date, such as danger that is dated in the future. */
SafeguardDayNumber safeguard_composer_get_entered_day (SafeguardComposer *self,
                                                       SafeguardEvent *event);
/* "£1,240.00" */
const char *safeguard_composer_pounds (SafeguardComposer *self, gint64 pence);

/* --- Shortcuts that add the wording with @id to the paper */

void safeguard_composer_add_heading (SafeguardComposer *self, guint level, const char *id);
void safeguard_composer_add_paragraph (SafeguardComposer *self, const char *id);
/* @id is the label. If @value is NULL, it is the prompt "not-recorded". */
void safeguard_composer_add_field (SafeguardComposer *self, const char *id, const char *value);
/* A table to fill and give to the paper. @id and each column's `heading` are ids of wording.
 * (transfer full) */
SafeguardListing *safeguard_composer_new_table (SafeguardComposer *self,
                                                const char *id,
                                                const SafeguardListingColumn *columns);
/* Gives @table to the paper, and returns whether it has any rows. */
gboolean safeguard_composer_take_table (SafeguardComposer *self, SafeguardListing *table);
