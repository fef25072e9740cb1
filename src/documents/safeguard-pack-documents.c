/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The documents whose headings and fields a pack chooses. */
#include "safeguard-documents-internal.h"

#include "area/safeguard-area-event-private.h"
#include "safeguard-layouts-private.h"
#include "safeguard-listing-table-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-policy-layouts-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-proceeding-private.h"

/* Returns -1 if @table is NULL or has no column for @field. */
static int
find_column (SafeguardTable *table, const char *field)
{
  g_autofree char *id = g_strdelimit (g_strdup (field), "-", '_');

  return table != NULL ? safeguard_table_find_column (table, id) : -1;
}

/* The table that @key of @node names, or NULL. */
static SafeguardTable *
find_table (SafeguardResult *result, const SafeguardNode *node, const char *key)
{
  const char *id = safeguard_node_say (node, key);

  return id != NULL ? safeguard_result_find_table (result, id) : NULL;
}

/* (transfer container) (nullable) */
static const char **
list_fields (const SafeguardNode *section)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);

  return safeguard_node_as_texts (safeguard_node_get (section, "fields"), log);
}

/* --- the value of a field */

typedef struct
{
  const char *label; /* NULL if the record cannot have the field */
  GArray *given;     /* of Given, in date order. It is empty if nothing is recorded */
} Value;

typedef struct
{
  SafeguardDayNumber day;
  char *text;
} Given;

static void
clear_given (gpointer given)
{
  g_free (((Given *)given)->text);
}

static Value
new_value (void)
{
  Value value = {NULL, g_array_new (FALSE, FALSE, sizeof (Given))};

  g_array_set_clear_func (value.given, clear_given);

  return value;
}

/* Takes @text. */
static void
add_given (Value *value, SafeguardDayNumber day, char *text)
{
  if (text != NULL && *text != '\0')
    g_array_append_vals (value->given, &(Given){day, text}, 1);
  else
    g_free (text);
}

static int
compare_days (gconstpointer one, gconstpointer other)
{
  SafeguardDayNumber first = ((const Given *)one)->day, second = ((const Given *)other)->day;

  return (first > second) - (first < second);
}

static gboolean
is_text (SafeguardResult *result, const char *field)
{
  const SafeguardTypedEntries *entries;

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    for (guint j = 0; j < entries->type->n_fields; j++)
      if (g_str_equal (entries->type->fields[j].id, field)
          && entries->type->fields[j].type == SAFEGUARD_TYPED_TEXT)
        return TRUE;

  return FALSE;
}

/* A process does not count a step that is entered again, but its words still belong here. */
static void
add_every_text (Value *value,
                SafeguardResult *result,
                const SafeguardTypedEvent *type,
                const char *field)
{
  for (guint i = 0; i < result->entries->len; i++)
    {
      SafeguardEvent *event = result->entries->pdata[i];
      SafeguardDayNumber day = safeguard_event_get_day_number (event);

      if (safeguard_event_is_of_type (event, type->adds_to != NULL ? type->adds_to : type->id)
          && day <= result->context.at.day)
        add_given (value, day, g_strdup (safeguard_event_peek_particular (event, field)));
    }
}

/* Later text adds to earlier text. A date, number or choice has only its latest value. */
static Value
find_in_events (SafeguardResult *result, const char *field)
{
  const SafeguardTypedEntries *entries;
  Value value = new_value ();

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    for (guint j = 0; j < entries->type->n_fields; j++)
      {
        if (!g_str_equal (entries->type->fields[j].id, field))
          continue;
        value.label = entries->type->fields[j].name;
        if (entries->type->fields[j].type == SAFEGUARD_TYPED_TEXT)
          add_every_text (&value, result, entries->type, field);
        for (guint row = 0; row < entries->events->len; row++)
          add_given (&value, safeguard_event_get_day_number (entries->events->pdata[row]),
                     safeguard_listing_say_cell (entries->table, row, j + 1));
      }
  g_array_sort (value.given, compare_days);
  if (!is_text (result, field) && value.given->len > 1)
    g_array_remove_range (value.given, 0, value.given->len - 1);

  return value;
}

/* With `for-each`, every value is from the last row for @subject, so that an old report cannot fill
 * the gaps in a new one. Text is also taken from the other rows of the same date. */
static Value
find_value (const SafeguardNode *layout,
            SafeguardResult *result,
            const char *subject,
            const char *field)
{
  const char *each = safeguard_node_say (layout, "for-each");

  if (each == NULL)
    return find_in_events (result, field);

  SafeguardTable *table = find_table (result, layout, "needs");
  int key = find_column (table, each), column = find_column (table, field);
  Value value = new_value ();

  if (key < 0 || column < 0)
    return value;
  value.label = safeguard_table_get_column_heading (table, (guint)column);

  const SafeguardListing *listing = safeguard_table_peek_listing (table);
  int at = is_text (result, field) ? find_column (table, "at") : -1;
  SafeguardDayNumber last = 0;

  for (guint row = 0; row < safeguard_table_get_n_rows (table); row++)
    {
      if (!safeguard_name_matches (safeguard_table_get_text (table, row, (guint)key), subject,
                                   SAFEGUARD_NAME_OF_AGENCY))
        continue;

      SafeguardDayNumber day
          = at >= 0
                ? (SafeguardDayNumber)safeguard_listing_read_cell (listing, row, (guint)at).number
                : 0;

      if (day == 0 || day != last)
        g_array_set_size (value.given, 0);
      last = day;
      add_given (&value, day, safeguard_table_format_cell (table, row, (guint)column));
    }

  return value;
}

/* --- writing */

/* Takes @given. Returns NULL if it is empty. */
static const char *
join_given (SafeguardComposer *self, GArray *given)
{
  g_autoptr (GArray) all = given;
  g_autoptr (SafeguardAccounts) accounts = safeguard_accounts_new (self);

  for (guint i = 0; i < all->len; i++)
    safeguard_accounts_add (accounts, g_array_index (all, Given, i).day, NULL,
                            g_array_index (all, Given, i).text);

  return safeguard_accounts_join (accounts);
}

static gboolean
add_fields (SafeguardComposer *self, const char *const *fields)
{
  gboolean has_any = FALSE;

  for (guint i = 0; fields[i] != NULL; i++)
    {
      Value value = find_value (self->layout, self->result, self->to, fields[i]);
      const char *text = join_given (self, value.given);

      /* The heading is the label of a single field. */
      if (fields[1] == NULL)
        {
          safeguard_paper_add_paragraph (self->paper, text);
          return text != NULL;
        }
      if (value.label != NULL)
        safeguard_paper_add_field (self->paper, value.label,
                                   safeguard_composer_or (self, text, "not-recorded"));
      has_any |= value.label != NULL;
    }

  return has_any;
}

static gboolean
add_part (SafeguardComposer *self, const char *part)
{
  return g_str_equal (part, "history") ? safeguard_record_sections_add_history (self)
         : g_str_equal (part, "notes") ? safeguard_record_sections_add_notes (self)
                                       : safeguard_record_sections_add_next_steps (self);
}

static void
add_section (SafeguardComposer *self, const SafeguardNode *section)
{
  g_autofree const char **fields = list_fields (section);
  SafeguardTable *table = find_table (self->result, section, "table");
  gboolean is_table = safeguard_node_get (section, "table") != NULL;
  const char *part = safeguard_node_say (section, "show");
  const char *prompt = safeguard_node_say (section, "prompt");

  /* Most action plans do not come from a report. */
  if (table == NULL
      && g_strcmp0 (safeguard_node_say (section, "table"), SAFEGUARD_TABLE_RECOMMENDATIONS) == 0)
    return;
  safeguard_paper_add_heading (self->paper, 1, safeguard_node_say (section, "heading"));

  gboolean is_filled
      = is_table ? table != NULL && safeguard_record_sections_add_table (self, table, fields)
                 : fields != NULL && add_fields (self, fields);

  if ((part != NULL && add_part (self, part)) || is_filled)
    return;
  if (prompt != NULL)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_composer_take (self, g_strconcat (SAFEGUARD_PROMPT_START, prompt,
                                                                 SAFEGUARD_PROMPT_END, NULL)));
  else
    safeguard_composer_add_paragraph (self, is_table || part != NULL ? "none" : "not-recorded");
}

static void
compose (SafeguardComposer *self)
{
  safeguard_record_sections_begin (self, safeguard_node_say (self->layout, "name"));
  /* Other papers give an action as "X1/A1", so its plan must say which record it is from. */
  if (safeguard_layout_is_default (self->layout)
      && g_strcmp0 (safeguard_node_say (self->layout, "needs"), "actions") == 0)
    safeguard_composer_add_field (self, "reference", self->context->id);
  SAFEGUARD_NODE_FOREACH (section, safeguard_node_get (self->layout, "sections"))
    add_section (self, section);
}

/* --- which documents a record has */

static gboolean
allows (const SafeguardNode *layout, const char *key, const char *value)
{
  return safeguard_node_get (layout, key) == NULL
         || g_strcmp0 (safeguard_node_say (layout, key), value) == 0;
}

static gboolean
is_for_record (const SafeguardNode *layout, SafeguardResult *result)
{
  const SafeguardProceedingRuling *process
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_WORKSTREAM_RULING);

  return allows (layout, "kind", result->kind->name)
         && allows (layout, "process",
                    process != NULL ? safeguard_procedure_get_id (process->procedure) : "");
}

static gboolean
lacks_table (const SafeguardNode *layout, SafeguardResult *result)
{
  const char *needed = safeguard_node_say (layout, "needs");

  /* An action that is kept in another record still belongs in the plan. */
  if (g_strcmp0 (needed, "actions") == 0 && safeguard_node_get (layout, "for-each") == NULL
      && safeguard_recommendations_have_links (result))
    return FALSE;

  return needed != NULL && find_table (result, layout, "needs") == NULL;
}

gboolean
safeguard_pack_document_check_ready (const char *name, SafeguardResult *result, GError **error)
{
  const SafeguardLayers *layers = safeguard_policy_peek_layers (result->context.policy);
  g_autoptr (GPtrArray) layouts = safeguard_layouts_list (layers);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);

  safeguard_layouts_check (layers, log);
  safeguard_layouts_check_names (layers, name, log);
  if (!safeguard_issue_log_check (log, error))
    return FALSE;
  for (guint i = 0; i < layouts->len; i++)
    {
      const SafeguardNode *layout = layouts->pdata[i];

      if (g_str_equal (layout->key, name) && is_for_record (layout, result)
          && lacks_table (layout, result))
        return safeguard_field_error_with_remedy (
            error, SAFEGUARD_ERROR_WRONG_VALUE, "name", "Add those entries first.",
            "'%s' needs the table '%s', but the record has no entries for it", name,
            safeguard_node_say (layout, "needs"));
    }

  return TRUE;
}

void
safeguard_pack_documents_list (SafeguardResult *result, GArray *out)
{
  g_autoptr (GPtrArray) layouts
      = safeguard_layouts_list (safeguard_policy_peek_layers (result->context.policy));

  for (guint i = 0; i < layouts->len; i++)
    {
      const SafeguardNode *layout = layouts->pdata[i];
      const char *confidential = safeguard_node_say (layout, "confidential");
      SafeguardDocumentType type
          = {.name = layout->key,
             .is_about_case = confidential == NULL || safeguard_word_to_answer (confidential) != 0,
             .compose = compose,
             .layout = layout};

      if (safeguard_node_say (layout, "name") != NULL && is_for_record (layout, result)
          && !lacks_table (layout, result))
        g_array_append_val (out, type);
    }
}

void
safeguard_pack_document_list_subjects (const SafeguardNode *layout,
                                       SafeguardResult *result,
                                       SafeguardAddressees *out)
{
  SafeguardTable *table = find_table (result, layout, "needs");
  int column = find_column (table, safeguard_node_say (layout, "for-each"));
  g_autoptr (GHashTable) seen = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);

  for (guint row = 0; column >= 0 && row < safeguard_table_get_n_rows (table); row++)
    {
      const char *name = safeguard_table_get_text (table, row, (guint)column);

      if (name != NULL && g_hash_table_add (seen, (gpointer)name))
        safeguard_addressees_add (out, name, name);
    }
}

static gboolean
is_known (const SafeguardNode *layout,
          const SafeguardNode *section,
          SafeguardResult *result,
          const char *field)
{
  SafeguardTable *table = find_table (result, section, "table");

  if (safeguard_node_get (section, "table") != NULL)
    return table == NULL || find_column (table, field) >= 0;

  Value value = find_value (layout, result, NULL, field);

  g_array_unref (value.given);

  return value.label != NULL;
}

void
safeguard_pack_document_check (const SafeguardNode *layout,
                               SafeguardResult *result,
                               SafeguardIssueLog *log)
{
  /* Our own documents must still work if a pack gives their events other fields. */
  if (safeguard_layout_is_default (layout))
    return;

  const char *each = safeguard_node_say (layout, "for-each");

  if (each != NULL && find_column (find_table (result, layout, "needs"), each) < 0)
    {
      safeguard_node_complain (safeguard_node_get (layout, "for-each"), log,
                               SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                               "the table under 'needs' has no field '%.60s'", each);
      return;
    }
  SAFEGUARD_NODE_FOREACH (section, safeguard_node_get (layout, "sections"))
    {
      g_autofree const char **fields = list_fields (section);

      for (guint i = 0; fields != NULL && fields[i] != NULL; i++)
        if (!is_known (layout, section, result, fields[i]))
          safeguard_node_complain (section, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                                   "this record cannot have the field '%.60s'", fields[i]);
    }
}
