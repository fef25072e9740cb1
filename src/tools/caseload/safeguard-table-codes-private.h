/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The meanings of the values in the dataset's coded columns. They come from
 * src/packs/defaults/table-codes.yaml, and from a council's own codes file, which outranks it. */
#pragma once

#include "safeguard-case-rows-private.h"
#include "safeguard-node-private.h"

#define SAFEGUARD_CODES_FILE "safeguard-codes.csv"
/* The meaning of any value that is not known. */
#define SAFEGUARD_CODE_UNKNOWN "?"
#define SAFEGUARD_CODE_LENGTH 10

typedef struct
{
  const SafeguardNode *rules; /* its key is the column's heading */
  const char *table;          /* such as "ssd_missing". It is NULL until that table is read */
  gboolean is_national, is_list, is_setting;
  GHashTable *known;  /* from a folded value to its meaning */
  GHashTable *cells;  /* from a text in the tables to its value */
  GHashTable *values; /* from a code to its value */
} SafeguardCodedColumn;

/* A value that the tables or the codes file have, however it is spelt. */
typedef struct
{
  const SafeguardCodedColumn *column;
  char code[SAFEGUARD_CODE_LENGTH + 1];
  char *text;
  const char *meaning;  /* NULL if it is not known */
  gboolean is_answered; /* by the codes file */
  guint n_rows;
  GHashTable *children;   /* their IDs; or NULL if no row has it, or the pack knows it */
  SafeguardCaseSpot spot; /* of its first row */
} SafeguardCodedValue;

struct _SafeguardTableCodes
{
  GHashTable *columns; /* from a heading to its SafeguardCodedColumn */
  GPtrArray *values;   /* every SafeguardCodedValue */
  GStringChunk *texts;
  gboolean has_file;
};

/* --- safeguard-table-codes.c */

const SafeguardNode *safeguard_table_codes_get_rule (const char *key);
/* Makes them when they are first needed. They are borrowed from @rows. */
SafeguardTableCodes *safeguard_case_rows_get_codes (SafeguardCaseRows *rows);
/* Returns the meaning of @text in the pack, or NULL. */
const char *safeguard_coded_column_find_known (const SafeguardCodedColumn *self, const char *text);
/* Adds the value if it is new. If @code is NULL, it is worked out from @text. */
SafeguardCodedValue *safeguard_table_codes_get_value (SafeguardTableCodes *self,
                                                      SafeguardCodedColumn *column,
                                                      const char *text,
                                                      const char *code);
/* Appends the meaning of a cell to @meanings, or nothing if it is empty. A list's meanings have
 * commas between them. @local gets each value that the pack does not decide. */
void safeguard_table_codes_read (SafeguardTableCodes *self,
                                 SafeguardCodedColumn *column,
                                 const char *cell,
                                 GString *meanings,
                                 GPtrArray *local);
/* Whether the result of that function includes @meaning. */
gboolean safeguard_meanings_have (const char *meanings, const char *meaning);
/* Counts a row that has each of the @local values. */
void safeguard_table_codes_count (SafeguardTableCodes *self,
                                  const GPtrArray *local,
                                  const char *child,
                                  const SafeguardCaseSpot *spot);
/* Whether to use a whole column. It is @usual unless the codes file says otherwise. */
gboolean
safeguard_table_codes_use_column (SafeguardTableCodes *self, const char *heading, gboolean usual);

/* --- safeguard-codes-file.c */

/* Whether @name is that of a codes file, in any folder. */
gboolean safeguard_codes_file_has_name (const char *name);
/* A bad line is a data error, and is ignored. Fails if the file lacks its headings. */
gboolean safeguard_case_rows_read_codes (SafeguardCaseRows *rows,
                                         const char *name,
                                         GBytes *bytes,
                                         GError **error);
/* Reads any codes file in the same folder as the file @path, unless one has been read. */
gboolean
safeguard_case_rows_read_codes_beside (SafeguardCaseRows *rows, const char *path, GError **error);
/* A codes file with the unknown values and every existing answer. (transfer full) */
char *safeguard_table_codes_draft (const SafeguardTableCodes *self, GHashTable *open);

/* --- safeguard-table-codes-unknown.c */

/* The values that are not known, with the most open cases first. @open has the IDs of the children
 * with open work, or is NULL. (transfer container) */
GPtrArray *safeguard_table_codes_list_unknown (const SafeguardTableCodes *self, GHashTable *open);
/* The table and column of one of them, such as "ssd_missing, miss_missing_episode_type".
 * (transfer full) */
char *safeguard_coded_value_locate (const SafeguardCodedValue *self);
/* Describes one of them, without repeating anything that could be a name. (transfer full) */
char *safeguard_coded_value_describe (const SafeguardCodedValue *self, GHashTable *open);
/* How many of the children in @open have it. @open may be NULL. */
guint safeguard_coded_value_count_open (const SafeguardCodedValue *self, GHashTable *open);
