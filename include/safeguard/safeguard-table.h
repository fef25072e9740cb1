/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <gio/gio.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

/**
 * SafeguardColumnType:
 * @SAFEGUARD_COLUMN_TEXT: text
 * @SAFEGUARD_COLUMN_DAY: a date
 * @SAFEGUARD_COLUMN_COUNT: a whole number
 * @SAFEGUARD_COLUMN_NUMBER: any number
 * @SAFEGUARD_COLUMN_PERCENT: a percentage, where 100 is the whole
 * @SAFEGUARD_COLUMN_PENCE: money in pence, which is shown to people in pounds
 * @SAFEGUARD_COLUMN_BOOLEAN: yes or no, as the number 1 or 0
 *
 * The type of the values in a column of a [class@Table].
 *
 * Since: 1.3
 */
typedef enum
{
  SAFEGUARD_COLUMN_TEXT = 0,
  SAFEGUARD_COLUMN_DAY = 1,
  SAFEGUARD_COLUMN_COUNT = 2,
  SAFEGUARD_COLUMN_NUMBER = 3,
  SAFEGUARD_COLUMN_PERCENT = 4,
  SAFEGUARD_COLUMN_PENCE = 5,
  SAFEGUARD_COLUMN_BOOLEAN = 6,
} SafeguardColumnType;

#define SAFEGUARD_TYPE_COLUMN_TYPE (safeguard_column_type_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
GType safeguard_column_type_get_type (void) G_GNUC_CONST;

#define SAFEGUARD_TYPE_TABLE (safeguard_table_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
G_DECLARE_FINAL_TYPE (SafeguardTable, safeguard_table, SAFEGUARD, TABLE, GObject)

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_table_get_id (SafeguardTable *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_table_get_title (SafeguardTable *self);

SAFEGUARD_AVAILABLE_IN_1_3
guint safeguard_table_get_n_rows (SafeguardTable *self);

SAFEGUARD_AVAILABLE_IN_1_3
guint safeguard_table_get_n_columns (SafeguardTable *self);

SAFEGUARD_AVAILABLE_IN_1_3
int safeguard_table_find_column (SafeguardTable *self, const char *id);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_table_get_column_id (SafeguardTable *self, guint column);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_table_get_column_heading (SafeguardTable *self, guint column);

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardColumnType safeguard_table_get_column_type (SafeguardTable *self, guint column);

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_table_is_detail_column (SafeguardTable *self, guint column);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_table_get_text (SafeguardTable *self, guint row, guint column);

SAFEGUARD_AVAILABLE_IN_1_9
const char *safeguard_table_get_value (SafeguardTable *self, guint row, const char *column);

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_table_has_number (SafeguardTable *self, guint row, guint column);

SAFEGUARD_AVAILABLE_IN_1_3
double safeguard_table_get_number (SafeguardTable *self, guint row, guint column);

SAFEGUARD_AVAILABLE_IN_1_3
GDate *
safeguard_table_dup_date (SafeguardTable *self, guint row, guint column) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
char *safeguard_table_format_cell (SafeguardTable *self,
                                   guint row,
                                   guint column) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
char *safeguard_table_to_csv (SafeguardTable *self) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
char *safeguard_table_to_html (SafeguardTable *self) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
char *safeguard_table_to_json (SafeguardTable *self, GError **error) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
GBytes *safeguard_table_to_workbook (SafeguardTable *self,
                                     GError **error) G_GNUC_WARN_UNUSED_RESULT;

G_END_DECLS
