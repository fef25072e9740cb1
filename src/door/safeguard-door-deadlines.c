/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The table of all deadlines, column by column: as rows it would be several times the size. */
#include "safeguard-door-caseload-private.h"

#include "safeguard-json-private.h"

typedef enum
{
  CODES,
  DAYS,
  NUMBERS,
} Kind;

typedef struct
{
  const char *name; /* in the answer */
  const char *id;   /* of safeguard_caseload_get_column() */
  Kind kind;
  gint64 least; /* a lower value means none */
} Column;

#define ANY_DAY (G_MININT64 + 1)

static const Column columns[] = {
    {"child", "child", CODES, 0},         {"duty", "duty", CODES, 0},
    {"state", "state", CODES, 0},         {"from", "from", DAYS, ANY_DAY},
    {"due", "due", DAYS, ANY_DAY},        {"done", "done", DAYS, ANY_DAY},
    {"referral", "referral", NUMBERS, 1}, {"working_days", "working-days", NUMBERS, 0},
    {"began", "began", DAYS, ANY_DAY},    {"days_late", "days-late", NUMBERS, 0},
    {"team", "team", CODES, 0},           {"worker", "worker", CODES, 0},
};

static void
write_column (SafeguardCaseload *caseload, const Column *column, SafeguardJson *builder)
{
  static const char *const lists[] = {[CODES] = "codes", [DAYS] = "days", [NUMBERS] = "numbers"};
  g_autoptr (GBytes) bytes = safeguard_caseload_get_column (caseload, column->id, NULL);
  gconstpointer data = g_bytes_get_data (bytes, NULL);

  safeguard_json_set_name (builder, column->name);
  safeguard_json_begin_object (builder);
  if (column->kind == CODES)
    {
      g_auto (GStrv) categories = safeguard_caseload_get_categories (caseload, column->id, NULL);

      safeguard_json_add_texts (builder, "categories", (const char *const *)categories);
    }
  safeguard_json_begin_list (builder, lists[column->kind]);
  for (guint i = 0; i < caseload->duties->len; i++)
    {
      gint64 value = column->kind == DAYS ? ((const gint64 *)data)[i] : ((const gint32 *)data)[i];

      if (value < column->least)
        safeguard_json_put_null (builder);
      else
        safeguard_json_put_integer (builder, value);
    }
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}

void
safeguard_door_write_all_deadlines (SafeguardCaseload *caseload, SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "deadlines");
  safeguard_json_begin_object (builder);
  for (gsize i = 0; i < G_N_ELEMENTS (columns); i++)
    write_column (caseload, &columns[i], builder);
  safeguard_json_end_object (builder);
}
