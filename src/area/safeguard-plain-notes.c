/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The notes of a record whose kind has none of its own. They are kept and checked for danger, but
 * they suggest no facts. The kind does not see them in an evaluation. */
#include "safeguard-area-internal.h"

#include "safeguard-listing-private.h"
#include "safeguard-record-private.h"

gboolean
safeguard_event_is_note (SafeguardEvent *event)
{
  return g_str_equal (safeguard_event_get_event_type (event), SAFEGUARD_EVENT_NOTE);
}

gboolean
safeguard_plain_notes_include (const SafeguardKind *kind,
                               const SafeguardContext *context,
                               const char *type)
{
  if (kind->is_case || !g_str_equal (type, SAFEGUARD_EVENT_NOTE))
    return FALSE;

  /* A pack may have an act with this id. */
  g_autoptr (SafeguardFields) own = kind->describe (context, type, NULL);

  return own == NULL;
}

SafeguardFields *
safeguard_plain_notes_describe (void)
{
  SafeguardFields *fields = safeguard_fields_for (SAFEGUARD_EVENT_NOTE, "Add a note");

  safeguard_fields_add (fields, "text", "Note", SAFEGUARD_FIELD_TEXT)->is_required = TRUE;
  safeguard_fields_add (fields, "by", "Who wrote it?", SAFEGUARD_FIELD_TEXT);

  return fields;
}

static gboolean
has_note (const GPtrArray *events)
{
  for (guint i = 0; i < events->len; i++)
    if (safeguard_event_is_note (events->pdata[i]))
      return TRUE;

  return FALSE;
}

void
safeguard_plain_notes_read (SafeguardResult *result)
{
  SafeguardContext *context = &result->context;

  if (!has_note (safeguard_history_get_events (context->history))
      || !safeguard_plain_notes_include (result->kind, context, SAFEGUARD_EVENT_NOTE))
    return;

  g_autoptr (GPtrArray) all = safeguard_history_steal (context->history, safeguard_event_is_note);
  g_autofree guint *order = safeguard_events_order (all);

  context->notes = g_ptr_array_new_with_free_func (g_object_unref);
  /* A fund's history has its later events too. */
  for (guint i = 0; i < all->len; i++)
    if (!result->kind->sees_later_events
        || safeguard_moment_compare (safeguard_event_peek_moment (all->pdata[order[i]]),
                                     &context->at)
               <= 0)
      g_ptr_array_add (context->notes, g_object_ref (all->pdata[order[i]]));
}

void
safeguard_plain_notes_add_table (SafeguardResult *result, GPtrArray *out)
{
  static const SafeguardListingColumn columns[]
      = {{"at", "Date", SAFEGUARD_COLUMN_DAY}, {"by", "Written by"}, {"text", "Note"}, {NULL}};
  const GPtrArray *notes = result->context.notes;

  if (notes == NULL || notes->len == 0)
    return;

  SafeguardListing *table = safeguard_listing_new ("notes", "Notes", columns);

  for (guint i = 0; i < notes->len; i++)
    {
      safeguard_listing_put_day (table, safeguard_event_peek_moment (notes->pdata[i])->day);
      safeguard_listing_put_text (table, safeguard_event_get_by (notes->pdata[i]));
      safeguard_listing_put_text (table, safeguard_event_peek_particular (notes->pdata[i], "text"));
    }
  g_ptr_array_add (out, table);
}
