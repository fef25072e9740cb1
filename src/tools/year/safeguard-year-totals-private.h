/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-typed-event-private.h"
#include "safeguard-year-records-private.h"

/* The totals of one field. Strings are borrowed from the records. */
typedef struct
{
  const SafeguardTypedField *field;
  guint n_given;      /* how many values count */
  double sum;         /* for a yes or no, how many say yes */
  GPtrArray *texts;   /* each listed text, or the name of each choice */
  GHashTable *counts; /* from the name of a choice to how often it was made */
} SafeguardFieldTotal;

/* The totals of one type of event, across all the stored records. */
typedef struct
{
  const SafeguardTypedEvent *type;
  SafeguardCellPlace at; /* of the first record */
  guint n_events;
  GPtrArray *fields; /* of SafeguardFieldTotal */
} SafeguardEventTotal;

/* A SafeguardEventTotal for each counted type that has events since @from. (transfer full) */
GPtrArray *safeguard_year_total_events (const SafeguardYearRecords *records,
                                        SafeguardDayNumber from);
