/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-procedure-private.h"

/* A type of event whose fields a pack declares. Strings and nodes are borrowed from the pack. */

/* Sums of numbers up to this size stay exact. */
#define SAFEGUARD_TYPED_MAX_NUMBER 1000000000

typedef enum
{
  SAFEGUARD_TYPED_TEXT,
  SAFEGUARD_TYPED_COUNT,
  SAFEGUARD_TYPED_NUMBER,
  SAFEGUARD_TYPED_MONEY,
  SAFEGUARD_TYPED_DATE,
  SAFEGUARD_TYPED_CHOICE,
  SAFEGUARD_TYPED_CHOICES,
  SAFEGUARD_TYPED_YES_OR_NO,
} SafeguardTypedType;

typedef enum
{
  SAFEGUARD_USE_NONE,
#define USE(name, id, types) SAFEGUARD_USE_##name,
#include "safeguard-year-uses.def"
  SAFEGUARD_N_USES,
} SafeguardYearUse;

/* A task that some answers to a field start. */
typedef struct
{
  const char *to_do;           /* NULL if the field has none */
  const SafeguardNode *values; /* or NULL */
  gint64 in_a_row;
  gboolean rises, is_for_today;
} SafeguardFollowUp;

typedef struct
{
  const char *id, *name;
  const char *help; /* or NULL */
  SafeguardTypedType type;
  SafeguardYearUse use;
  gboolean is_required;
  gboolean is_topic; /* its text names a subject, and does not say what happened */
  gint64 min, max;
  const char *due_for;            /* the act whose due date it gives; or NULL */
  const SafeguardNode *choices;   /* a map from id to name, if it is a choice */
  const SafeguardNode *completes; /* a map from a choice to a duty; or NULL */
  const SafeguardNode *closes_as; /* the answers that are outcomes of a process; or NULL */
  SafeguardFollowUp follow_up;
  const char *each_in, *each_to_do; /* from `once-for-each`; or NULL */
} SafeguardTypedField;

typedef struct _SafeguardTypedEvent
{
  const char *id, *name;
  const char *kind, *adds_to; /* the built-in event that has the fields; or NULL */
  const char *title;          /* of its table */
  const char *section;        /* of the yearly report; or NULL */
  gboolean counts_children;
  const SafeguardNode *node;
  guint n_fields;
  SafeguardTypedField fields[] __attribute__ ((counted_by (n_fields)));
} SafeguardTypedEvent;

/* Reads the `fields` of @node. Returns NULL if it logs an error. Free it with g_free(). */
SafeguardTypedEvent *safeguard_typed_event_read (const char *id,
                                                 const char *name,
                                                 const SafeguardNode *node,
                                                 SafeguardIssueLog *log);
/* Logs an error for each field that has one of @keys, which would have no effect. */
void safeguard_typed_event_forbid (const SafeguardTypedEvent *self,
                                   const char *const *keys,
                                   SafeguardIssueLog *log);
/* Reads `governance.events`. (transfer full) */
GPtrArray *safeguard_typed_events_read_partnership (const SafeguardLayers *layers,
                                                    SafeguardIssueLog *log);
/* The acts that have fields. */
const GPtrArray *safeguard_procedure_peek_typed_events (const SafeguardProcedure *self);
/* The fields of the act that is recorded as `opened`, or NULL. */
const SafeguardTypedEvent *safeguard_procedure_peek_opening (const SafeguardProcedure *self);
/* Every process is opened with one form, so a field must mean the same in all of @procedures. */
void safeguard_procedures_check_openings (const GPtrArray *procedures, SafeguardIssueLog *log);
/* Logs an error for each `once-for-each` that could not work. */
void safeguard_procedure_check_lists (const SafeguardProcedure *self, SafeguardIssueLog *log);
/* Returns NULL if none of @events has @id. */
const SafeguardTypedEvent *safeguard_typed_events_find (const GPtrArray *events, const char *id);
/* The one of @answers that @event gives to the field. @answers and the result may be NULL. */
const char *safeguard_typed_field_find_answer (const SafeguardTypedField *self,
                                               const SafeguardNode *answers,
                                               SafeguardEvent *event);
