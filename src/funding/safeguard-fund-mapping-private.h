/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cell-private.h"
#include "safeguard-date-format-private.h"
#include "safeguard-fund-private.h"
#include "safeguard-sum-private.h"

/* What a minus says before an amount under debit or credit. */
typedef enum
{
  SAFEGUARD_MINUS_BACK,  /* that something is taken back */
  SAFEGUARD_MINUS_EVERY, /* nothing: it stands before every amount of that column */
  SAFEGUARD_MINUS_UNKNOWN,
} SafeguardMinus;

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
  char **texts; /* folded; any of them fits. Ends in NULL */
} SafeguardMappingTest;

typedef struct
{
  char *id;
  GArray *tests; /* of SafeguardMappingTest: all of them fit */
  SafeguardMoney money;
  char *type;                /* of the event; NULL: the row is left out */
  const SafeguardNode *then; /* the event's payload, and its type */
} SafeguardMappingRule;

struct _SafeguardFundMapping
{
  GObject parent_instance;

  SafeguardDocument *document;
  char *source;
  const char *encoding;
  char delimiter;
  gint64 skip;
  char *date_format;
  GArray *columns;                                      /* of SafeguardMappingColumn */
  int date, amount, debit, credit, currency, direction; /* -1: there is no such column */
  gboolean has_numbers;                                 /* in place of the columns' names */
  gboolean says_sign; /* of money that comes in; else an extract may say it otherwise */
  gboolean in_is_negative;
  SafeguardMinus debit_minus, credit_minus; /* UNKNOWN: the mapping does not say */
  GArray *identity; /* of guint: the columns that tell rows apart; empty: the whole row does */
  GPtrArray *rules; /* of SafeguardMappingRule */
  gboolean leaves_out_the_rest;
};

/* From @root, a node of @document. */
SafeguardFundMapping *safeguard_fund_mapping_compile (SafeguardDocument *document,
                                                      const SafeguardNode *root,
                                                      GError **error);
gboolean safeguard_fund_mapping_is_filled (gpointer mapping);
/* Which way the money goes in an event of that type; FALSE if an extract has no such events. */
gboolean safeguard_fund_mapping_find_money (const char *type, SafeguardMoney *money);
