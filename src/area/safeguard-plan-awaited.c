/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The items that wait for another agency, and the notice that names those that are late. */
#include "safeguard-area-internal.h"

#include "safeguard-summary-notices-private.h"

/* A part of the notice. */
typedef struct
{
  char *text;
  char *id; /* of the item that it names, or NULL */
} Piece;

struct _SafeguardAwaited
{
  GHashTable *ids;
  GArray *pieces;
};

static void
clear_piece (gpointer data)
{
  Piece *piece = data;

  g_free (piece->text);
  g_free (piece->id);
}

static SafeguardAwaited *
ensure_awaited (SafeguardPlan *plan)
{
  if (plan->awaited == NULL)
    {
      plan->awaited = g_new (SafeguardAwaited, 1);
      plan->awaited->ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      plan->awaited->pieces = g_array_new (FALSE, FALSE, sizeof (Piece));
      g_array_set_clear_func (plan->awaited->pieces, clear_piece);
    }

  return plan->awaited;
}

void
safeguard_awaited_free (SafeguardAwaited *self)
{
  g_hash_table_unref (self->ids);
  g_array_unref (self->pieces);
  g_free (self);
}

void
safeguard_plan_await (SafeguardPlan *self, const char *id)
{
  g_hash_table_add (ensure_awaited (self)->ids, g_strdup (id));
}

gboolean
safeguard_plan_awaits (const SafeguardPlan *self, const SafeguardItemParts *item)
{
  return self->awaited != NULL && item->state == SAFEGUARD_ITEM_STATE_LATER
         && g_hash_table_contains (self->awaited->ids, item->id);
}

void
safeguard_plan_extend_notice (SafeguardPlan *self, const char *text, const char *id)
{
  Piece piece = {g_strdup (text), g_strdup (id)};

  g_array_append_val (ensure_awaited (self)->pieces, piece);
}

void
safeguard_plan_end_notice (SafeguardPlan *self)
{
  g_autoptr (GString) text = g_string_new (NULL);
  const GArray *pieces = ensure_awaited (self)->pieces;

  for (guint i = 0; i < pieces->len; i++)
    g_string_append (text, g_array_index (pieces, Piece, i).text);
  safeguard_summary_add_notice (&self->answer, text->str);
}

void
safeguard_plan_write_awaited (const SafeguardPlan *self, SafeguardJson *json)
{
  if (self->awaited == NULL)
    return;
  safeguard_json_begin_list (json, "awaited");
  for (guint i = 0; i < self->items->len; i++)
    if (safeguard_plan_awaits (self, safeguard_checklist_item_peek_parts (self->items->pdata[i])))
      safeguard_json_put_text (json, safeguard_checklist_item_get_id (self->items->pdata[i]));
  safeguard_json_end_array (json);
  safeguard_json_begin_list (json, "no_news");
  for (guint i = 0; i < self->awaited->pieces->len; i++)
    {
      const Piece *piece = &g_array_index (self->awaited->pieces, Piece, i);

      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "text", piece->text);
      safeguard_json_add_optional_text (json, "checklist_id", piece->id);
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
}
