/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-topics-private.h"

/* A partnership's table of indicators, with a row for each topic and a column for each level. */

/* The heading above the indicators in our own review document. Its other tables are not read. */
#define SAFEGUARD_REVIEWED_INDICATORS "libsafeguard's table of indicators"

typedef struct
{
  const char *heading, *name; /* "Level 2: Early help" and "Early help" */
  const char *level;          /* the id of the area's level, or NULL */
  const char *reason;         /* where the response came from */
  guint number;               /* or 0 */
  guint grades;               /* one bit for each SafeguardGrade that the heading covers */
  SafeguardGrade grade;       /* the highest of those */
  gboolean is_ignored;
} SafeguardLevelColumn;

typedef struct
{
  const char *id, *says;
  const SafeguardLevelColumn *column;
} SafeguardTableIndicator;

typedef struct
{
  const char *id, *name;
  GPtrArray *indicators; /* of SafeguardTableIndicator */
} SafeguardTableTopic;

typedef struct
{
  GPtrArray *columns; /* of SafeguardLevelColumn, one for each different heading */
  GPtrArray *topics;  /* of SafeguardTableTopic */
  GPtrArray *memory;  /* owns the strings, columns and indicators */
  gboolean has_mixed_headings;
  gboolean is_from_review;
} SafeguardIndicatorTable;

/* Reads a Word, Excel or CSV file. @own has the area's own levels, and @answers maps headings to
 * responses. Either may be NULL. Adds sentences about how it was read to @report. */
SafeguardIndicatorTable *safeguard_indicator_table_read (const char *name,
                                                         GBytes *bytes,
                                                         SafeguardThresholds *own,
                                                         const SafeguardNode *answers,
                                                         GPtrArray *report,
                                                         GError **error);
void safeguard_indicator_table_free (SafeguardIndicatorTable *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardIndicatorTable, safeguard_indicator_table_free)

/* Reads such a file, and returns the YAML of an overlay on @council. (transfer full) */
char *safeguard_indicator_overlay_write (SafeguardCatalogue *catalogue,
                                         const char *council,
                                         SafeguardDayNumber from,
                                         const char *name,
                                         GBytes *bytes,
                                         const SafeguardNode *answers,
                                         GPtrArray *report,
                                         GError **error);
