/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cell-private.h"
#include "safeguard-date-format-private.h"
#include "safeguard-fund-private.h"
#include "safeguard-sum-private.h"

/* The meaning of a minus sign in a debit or credit column. */
typedef enum
{
  SAFEGUARD_MINUS_BACK,  /* a reversal */
  SAFEGUARD_MINUS_EVERY, /* nothing, because every amount has one */
  SAFEGUARD_MINUS_UNKNOWN,
} SafeguardMinus;

/* What to do with a workbook's hidden rows and sheets. */
typedef enum
{
  SAFEGUARD_HIDDEN_NOT_SAID, /* the import asks */
  SAFEGUARD_HIDDEN_READ,
  SAFEGUARD_HIDDEN_LEAVE_OUT,
} SafeguardHidden;

typedef struct
{
  char *id;   /* as the mapping calls it */
  char *name; /* as the extract does */
  const SafeguardNode *node;
} SafeguardMappingColumn;

typedef enum
{
  SAFEGUARD_MATCH_IS,
  SAFEGUARD_MATCH_BEGINS,
  SAFEGUARD_MATCH_CONTAINS,
} SafeguardMatchKind;

typedef struct
{
  guint column;
  SafeguardMatchKind kind;
  char **texts; /* case-folded alternatives, ending in NULL */
} SafeguardMappingTest;

typedef struct
{
  char *id;
  GArray *tests; /* of SafeguardMappingTest, which must all match */
  SafeguardMoney money;
  char *type;                /* the event's type, or NULL to skip the row */
  const SafeguardNode *then; /* the event's payload, and its type */
} SafeguardMappingRule;

struct _SafeguardFundMapping
{
  GObject parent_instance;

  SafeguardDocument *document;
  char *source;
  char *sheet; /* of a workbook; NULL for the only one that has the columns */
  SafeguardHidden hidden;
  const char *encoding;
  char delimiter;
  gint64 skip;
  char *date_format;
  GArray *columns;                                      /* of SafeguardMappingColumn */
  int date, amount, debit, credit, currency, direction; /* -1: there is no such column */
  gboolean has_numbers;                                 /* columns are numbered instead of named */
  gboolean says_sign;                                   /* the mapping fixes the sign of income */
  gboolean in_is_negative;
  SafeguardMinus debit_minus, credit_minus; /* UNKNOWN: the mapping does not say */
  GArray *identity; /* of guint: the columns that identify a row. Empty means all */
  GPtrArray *rules; /* of SafeguardMappingRule */
  gboolean leaves_out_the_rest;
  gboolean is_partial;               /* an extract need not have every row for its dates */
  const char **accepted, **left_out; /* the names of doubtful rows, or NULL */
};

/* From @root, a node of @document. */
SafeguardFundMapping *safeguard_fund_mapping_compile (SafeguardDocument *document,
                                                      const SafeguardNode *root,
                                                      GError **error);
gboolean safeguard_fund_mapping_is_filled (gpointer mapping);
/* Which way the money goes in an event of that type; FALSE if an extract has no such events. */
gboolean safeguard_fund_mapping_find_money (const char *type, SafeguardMoney *money);
/* The position of the column with this id, or -1. */
int safeguard_fund_mapping_find_column (const SafeguardFundMapping *self, const char *id);
