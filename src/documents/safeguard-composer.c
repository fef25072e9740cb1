/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Sets up a document for a result, and fills in its wording, dates and amounts. */
#include "safeguard-documents-internal.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-string-chunk-printf-private.h"
#include "safeguard-wording-private.h"

GHashTable *
safeguard_document_type_collect_wording (const SafeguardDocumentType *type, SafeguardResult *result)
{
  GHashTable *wording
      = safeguard_wording_collect (safeguard_policy_peek_layers (result->context.policy),
                                   type->layout != NULL ? "record" : type->name);

  if (type->layout != NULL)
    g_hash_table_insert (wording, (gpointer) "name",
                         (gpointer)safeguard_node_say (type->layout, "name"));

  return wording;
}

/* (transfer container) */
static GHashTable *
index_entries (const GPtrArray *entries)
{
  GHashTable *by_id = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < entries->len; i++)
    g_hash_table_insert (by_id, (gpointer)safeguard_event_get_id (entries->pdata[i]),
                         entries->pdata[i]);

  return by_id;
}

SafeguardPaper *
safeguard_compose (const SafeguardDocumentType *type,
                   SafeguardResult *result,
                   const char *to,
                   const char *to_name)
{
  const SafeguardContext *context = &result->context;
  g_autoptr (GHashTable) wording = safeguard_document_type_collect_wording (type, result);
  g_autoptr (GStringChunk) texts = g_string_chunk_new (4096);
  g_autoptr (GHashTable) entries = index_entries (result->entries);
  SafeguardComposer self = {.result = result,
                            .context = context,
                            .to = to,
                            .to_name = to_name,
                            .paper = safeguard_paper_new (),
                            .wording = wording,
                            .texts = texts,
                            .layout = type->layout,
                            .entries = entries};
  const char *name = type->layout != NULL ? safeguard_node_say (type->layout, "name")
                                          : safeguard_composer_text (&self, "name");
  guint n_rejected = safeguard_feed_notices_count_rejected (result);

  safeguard_paper_set_name (self.paper, name);
  safeguard_paper_set_title (self.paper, name);
  safeguard_paper_set_footer (
      self.paper,
      safeguard_composer_fill (&self, type->is_about_case ? "case-footer" : "footer", "area",
                               safeguard_composer_take (&self, safeguard_area_name_partnership (
                                                                   context->area, context->policy)),
                               "date", safeguard_composer_date (&self, context->at.day), NULL),
      safeguard_composer_text (&self, "page"), safeguard_composer_text (&self, "page-of"));
  if (n_rejected > 0)
    safeguard_paper_add_notice (
        self.paper,
        safeguard_composer_take (&self, safeguard_feed_notices_say_rejected (n_rejected)));
  type->compose (&self);
  g_clear_pointer (&self.trail, safeguard_audit_trail_free);

  return self.paper;
}

const SafeguardAuditTrail *
safeguard_composer_peek_trail (SafeguardComposer *self)
{
  if (self->trail == NULL)
    self->trail = safeguard_audit_trail_new (self->result);

  return self->trail;
}

/* --- strings */

const char *
safeguard_composer_take (SafeguardComposer *self, char *text)
{
  const char *kept = text != NULL ? g_string_chunk_insert (self->texts, text) : NULL;

  g_free (text);

  return kept;
}

static void
append_value (GString *out, const char *name, const char *const *pairs)
{
  while (pairs[0] != NULL && strcmp (pairs[0], name) != 0)
    pairs += 2;
  if (pairs[0] == NULL)
    g_critical ("No value was given for {%s}", name);

  const char *value = pairs[0] != NULL ? pairs[1] : NULL;
  g_autofree char *words = value == NULL ? g_strdelimit (g_strdup (name), "-", ' ') : NULL;

  if (value != NULL)
    g_string_append (out, value);
  else
    g_string_append_printf (out, SAFEGUARD_PROMPT_START "%s" SAFEGUARD_PROMPT_END, words);
}

const char *
safeguard_composer_fill_from (SafeguardComposer *self, const char *id, const char *const *pairs)
{
  const char *text = g_hash_table_lookup (self->wording, id);

  if (text == NULL)
    {
      g_critical ("There is no wording with the id '%s'", id);
      return id;
    }

  GString *out = g_string_new (NULL);

  for (const char *at = text; *at != '\0'; at++)
    if (*at == '{' && strchr (at, '}') != NULL)
      {
        g_autofree char *name = g_strndup (at + 1, strcspn (at + 1, "}"));

        append_value (out, name, pairs);
        at += strlen (name) + 1;
      }
    else if (*at == '[' || *at == ']')
      g_string_append (out, *at == '[' ? SAFEGUARD_PROMPT_START : SAFEGUARD_PROMPT_END);
    else
      g_string_append_c (out, *at);

  return safeguard_composer_take (self, g_string_free (out, FALSE));
}

const char *
safeguard_composer_text (SafeguardComposer *self, const char *id)
{
  return safeguard_composer_fill (self, id, NULL);
}

const char *
safeguard_composer_or (SafeguardComposer *self, const char *value, const char *id)
{
  return value != NULL && value[0] != '\0' ? value : safeguard_composer_text (self, id);
}

const char *
safeguard_composer_capitalise (SafeguardComposer *self, const char *text)
{
  if (text == NULL || !g_ascii_islower (text[0]))
    return text;

  return safeguard_texts_print (self->texts, "%c%s", g_ascii_toupper (text[0]), text + 1);
}

const char *
safeguard_composer_spell_id (SafeguardComposer *self, const char *id)
{
  return safeguard_composer_capitalise (
      self, safeguard_composer_take (self, g_strdelimit (g_strdup (id), "-", ' ')));
}

const char *
safeguard_composer_date (SafeguardComposer *self, SafeguardDayNumber day)
{
  guint year, month, day_of_month;

  if (day == 0)
    return NULL;
  safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);

  return safeguard_texts_print (self->texts, "%u %s %u", day_of_month, safeguard_months[month - 1],
                                year);
}

SafeguardDayNumber
safeguard_composer_get_entered_day (SafeguardComposer *self, SafeguardEvent *event)
{
  const char *id = event != NULL ? safeguard_event_get_id (event) : NULL;
  SafeguardEvent *entry = id != NULL ? g_hash_table_lookup (self->entries, id) : NULL;

  return safeguard_event_get_day_number (entry != NULL ? entry : event);
}

const char *
safeguard_composer_pounds (SafeguardComposer *self, gint64 pence)
{
  return safeguard_composer_take (
      self, safeguard_listing_say_number ((double)pence, SAFEGUARD_COLUMN_PENCE));
}

/* --- shortcuts */

void
safeguard_composer_add_heading (SafeguardComposer *self, guint level, const char *id)
{
  safeguard_paper_add_heading (self->paper, level, safeguard_composer_text (self, id));
}

void
safeguard_composer_add_paragraph (SafeguardComposer *self, const char *id)
{
  safeguard_paper_add_paragraph (self->paper, safeguard_composer_text (self, id));
}

void
safeguard_composer_add_field (SafeguardComposer *self, const char *id, const char *value)
{
  safeguard_paper_add_field (self->paper, safeguard_composer_text (self, id),
                             value != NULL ? value
                                           : safeguard_composer_text (self, "not-recorded"));
}

SafeguardListing *
safeguard_composer_new_table (SafeguardComposer *self,
                              const char *id,
                              const SafeguardListingColumn *columns)
{
  g_autoptr (GArray) worded = g_array_new (TRUE, FALSE, sizeof (SafeguardListingColumn));

  for (; columns->id != NULL; columns++)
    {
      SafeguardListingColumn column = *columns;

      column.heading = safeguard_composer_text (self, column.heading);
      g_array_append_val (worded, column);
    }

  return safeguard_listing_new (id, safeguard_composer_text (self, id),
                                &g_array_index (worded, SafeguardListingColumn, 0));
}

gboolean
safeguard_composer_take_table (SafeguardComposer *self, SafeguardListing *table)
{
  gboolean has_rows = safeguard_listing_get_n_rows (table) > 0;

  safeguard_paper_take_table (self->paper, table);

  return has_rows;
}
