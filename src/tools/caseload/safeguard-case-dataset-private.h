/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-history-private.h"
#include "safeguard-extract-private.h"
#include "safeguard-table-codes-private.h"

/* The tables of the Standard Safeguarding Dataset. They refer to each other by ID and can be given
 * in any order, so they are kept until every file has been opened. */

#define SAFEGUARD_DATASET_NAME "Standard Safeguarding Dataset"

/* In the order in which they are read: each comes after those that it needs. */
typedef enum
{
  SAFEGUARD_DATASET_DEPARTMENT,
  SAFEGUARD_DATASET_PROFESSIONALS,
  SAFEGUARD_DATASET_LEGAL_STATUS,
  SAFEGUARD_DATASET_CIN_EPISODES,
  SAFEGUARD_DATASET_CIN_ASSESSMENTS,
  SAFEGUARD_DATASET_CIN_PLANS,
  SAFEGUARD_DATASET_CIN_VISITS,
  SAFEGUARD_DATASET_CONFERENCES,
  SAFEGUARD_DATASET_ENQUIRIES,
  SAFEGUARD_DATASET_CP_PLANS,
  SAFEGUARD_DATASET_CP_REVIEWS,
  SAFEGUARD_DATASET_CP_VISITS,
  SAFEGUARD_DATASET_CLA_EPISODES,
  SAFEGUARD_DATASET_CLA_PLACEMENTS,
  SAFEGUARD_DATASET_CLA_REVIEWS,
  SAFEGUARD_DATASET_CLA_VISITS,
  SAFEGUARD_DATASET_CLA_HEALTH,
  SAFEGUARD_DATASET_MISSING,
  SAFEGUARD_DATASET_CONTACTS, /* only a sync reads these three */
  SAFEGUARD_DATASET_CARE_PLANS,
  SAFEGUARD_DATASET_CARE_LEAVERS,
  SAFEGUARD_DATASET_INVOLVEMENTS,
  SAFEGUARD_DATASET_PERSON,
  SAFEGUARD_DATASET_N_TABLES,
} SafeguardDatasetKind;

/* The use of a column that is not simply a field. */
typedef enum
{
  SAFEGUARD_DATASET_ROLE_NONE,
  SAFEGUARD_DATASET_ROLE_KEY,   /* the ID by which other tables refer to the row */
  SAFEGUARD_DATASET_ROLE_LINK,  /* the key of a row in the parent table */
  SAFEGUARD_DATASET_ROLE_SKIP,  /* the row is not counted if this is yes */
  SAFEGUARD_DATASET_ROLE_SEEN,  /* the row is not counted if this is no */
  SAFEGUARD_DATASET_ROLE_START, /* a date */
  SAFEGUARD_DATASET_ROLE_END,   /* a date */
  SAFEGUARD_DATASET_ROLE_TYPE,
  SAFEGUARD_DATASET_ROLE_DETAIL, /* a name, status or outcome */
  SAFEGUARD_DATASET_ROLE_ANSWER, /* yes or no */
  SAFEGUARD_DATASET_ROLE_TEAM,
  SAFEGUARD_DATASET_ROLE_WORKER,
  SAFEGUARD_DATASET_N_ROLES,
} SafeguardDatasetRole;

typedef struct
{
  const char *name; /* without the table's prefix */
  SafeguardCaseField field;
  SafeguardDatasetRole role;
  gboolean is_needed; /* a sync cannot use the table without it */
} SafeguardDatasetColumn;

typedef struct
{
  const char *name, *prefix;
  SafeguardDatasetKind parent;           /* N_TABLES if it has no link */
  const SafeguardDatasetColumn *columns; /* ends with a NULL name */
} SafeguardDatasetSchema;

const SafeguardDatasetSchema *safeguard_dataset_get_schema (SafeguardDatasetKind kind);
/* Returns NULL if the table has no such column, or the column is not used. */
const SafeguardDatasetColumn *safeguard_dataset_find_column (SafeguardDatasetKind kind,
                                                             const char *heading);
/* Returns N_TABLES if @row is not the headings of a supported table. */
SafeguardDatasetKind safeguard_dataset_recognise (const SafeguardExtractRow *row);
/* Returns the place of those headings and sets @kind, or returns -1. */
int safeguard_dataset_find_headings (const SafeguardExtract *extract, SafeguardDatasetKind *kind);

/* One file or sheet. */
typedef struct
{
  SafeguardCaseDataset *dataset;
  SafeguardDatasetKind kind;
  char *name;
  SafeguardExtract *extract;
  SafeguardDayNumber day_0;
  int roles[SAFEGUARD_DATASET_N_ROLES]; /* the column for each, or -1 */
  int person;                           /* the column, or -1 */
  gboolean month_first[SAFEGUARD_DATASET_N_ROLES];
  gboolean has_rows;
  GHashTable *unseen; /* the link and date of each visit that did not see a child; or NULL */
  gboolean follows_month_first; /* none of its own dates shows that order */
  gboolean is_recorded;         /* some row has its "seen" flag, health status or role */

  GArray *coded;                      /* its coded columns */
  GPtrArray *local;                   /* the council's own values in the current row */
  const SafeguardExtractRow *written; /* that row, as the file has it */
  SafeguardExtractRow decoded;
  GPtrArray *cells; /* of @decoded */
} SafeguardDatasetTable;

static inline const char *
safeguard_dataset_table_get_text (const SafeguardDatasetTable *self,
                                  const SafeguardExtractRow *row,
                                  SafeguardDatasetRole role)
{
  return self->roles[role] >= 0 ? safeguard_extract_field (row, (guint)self->roles[role]) : "";
}

/* Finds the coded columns, and whether they are recorded. It rewinds the table. */
gboolean safeguard_dataset_table_find_codes (SafeguardDatasetTable *self,
                                             SafeguardCaseRows *rows,
                                             GError **error);
/* Returns @row with each coded cell replaced by its meaning. It lasts until the next call. */
const SafeguardExtractRow *safeguard_dataset_table_decode (SafeguardDatasetTable *self,
                                                           SafeguardCaseRows *rows,
                                                           const SafeguardExtractRow *row);
/* The meaning of the current row's coded @field, or "". */
const char *safeguard_dataset_table_get_meaning (const SafeguardDatasetTable *self,
                                                 SafeguardCaseField field);
/* Whether the row is an allocation for someone who has no referral, such as an adult. */
gboolean safeguard_dataset_table_is_outside (const SafeguardDatasetTable *self,
                                             const SafeguardExtractRow *row);

/* If @extract is a table of the dataset, takes it to read later and returns TRUE. */
gboolean safeguard_case_rows_keep_dataset_table (SafeguardCaseRows *self,
                                                 const char *name,
                                                 SafeguardExtract **extract);
/* Returns the person IDs for a row. They come from its own column, for which @own is used, or
 * through its link, which siblings can share. Returns NULL for a row about a team or worker, and
 * for a broken link, which it reports. */
const GSList *safeguard_dataset_table_find_people (SafeguardDatasetTable *self,
                                                   SafeguardCaseRows *rows,
                                                   const SafeguardExtractRow *row,
                                                   GSList *own);
/* Returns 0 if the cell is empty, or cannot be read, which it reports. */
SafeguardDayNumber safeguard_dataset_table_read_date (const SafeguardDatasetTable *self,
                                                      SafeguardCaseRows *rows,
                                                      const SafeguardExtractRow *row,
                                                      SafeguardDatasetRole role);
/* Returns NULL if the cell has no key. (transfer full) */
char *safeguard_dataset_read_key (const char *text);
/* Adds a decoded row to the history, if it counts. @episode starts with what the caller knows about
 * the row, and gets the rest. Returns FALSE if the row is not work that a measure counts. */
gboolean safeguard_dataset_table_add_episode (const SafeguardDatasetTable *self,
                                              SafeguardCaseRows *rows,
                                              const SafeguardExtractRow *row,
                                              SafeguardCaseFrame *frame,
                                              SafeguardEpisode *episode);
/* Adds a decoded row to the history, and completes @frame for the measures. Returns FALSE if they
 * do not count it. */
gboolean safeguard_dataset_table_take_row (SafeguardDatasetTable *self,
                                           SafeguardCaseRows *rows,
                                           const SafeguardExtractRow *row,
                                           const char *id,
                                           SafeguardCaseFrame *frame);
/* Returns the name of the team or worker whose ID is @text, or @text if no table has the name. */
const char *safeguard_dataset_table_find_name (const SafeguardDatasetTable *self,
                                               SafeguardCaseField field,
                                               const char *text);
/* Decides whether the @tables have the day or the month first, and reports any assumption. */
gboolean safeguard_dataset_find_date_order (SafeguardCaseRows *rows,
                                            const GPtrArray *tables,
                                            GError **error);
/* Marks each row for an episode of care with its position in a period of care or a series of short
 * breaks. Call it once the dates of birth are known. It sorts the history. */
void safeguard_dataset_mark_periods (SafeguardCaseRows *rows);
/* Reads the rows of one table. This is in safeguard-case-table.c. */
gboolean safeguard_case_rows_read_dataset_table (SafeguardCaseRows *self,
                                                 SafeguardDatasetTable *table,
                                                 GError **error);
