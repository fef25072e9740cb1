/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes explanations as JSON, from tables or from objects. Other programs rely on the members'
 * names, so do not change them. */
#include "safeguard-explanation-private.h"

#include "safeguard-list-private.h"

static void
write_need (SafeguardJson *builder, const char *fact, const char *is, const char *needed)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "fact", fact);
  safeguard_json_add_text (builder, "is", is);
  safeguard_json_add_text (builder, "needed", needed);
  safeguard_json_end_object (builder);
}

static void
write_step (SafeguardJson *builder, const char *fact, const char *from, const char *to)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "fact", fact);
  safeguard_json_add_text (builder, "from", from);
  safeguard_json_add_text (builder, "to", to);
  safeguard_json_end_object (builder);
}

/* Write its steps next, and then call end_change(). */
static void
begin_change (SafeguardJson *builder, const char *to, gboolean numeric)
{
  safeguard_json_begin_object (builder);
  safeguard_json_set_name (builder, "to");
  if (numeric)
    safeguard_json_put_plain (builder, to);
  else
    safeguard_json_put_text (builder, to);
  safeguard_json_begin_list (builder, "change");
}

static void
end_change (SafeguardJson *builder)
{
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}

/* --- objects */

void
safeguard_need_write (gpointer need, SafeguardJson *builder)
{
  write_need (builder, safeguard_need_get_fact (need), safeguard_need_get_found (need),
              safeguard_need_get_needed (need));
}

void
safeguard_change_write (gpointer change, SafeguardJson *builder)
{
  GPtrArray *steps = safeguard_list_peek_all (safeguard_change_get_needs (change));

  begin_change (builder, safeguard_change_get_to (change), FALSE);
  for (guint i = 0; i < steps->len; i++)
    {
      SafeguardNeed *step = g_ptr_array_index (steps, i);

      write_step (builder, safeguard_need_get_fact (step), safeguard_need_get_found (step),
                  safeguard_need_get_needed (step));
    }
  end_change (builder);
}

/* --- from tables */

static void
write_rows (const SafeguardExplained *self, GPtrArray *rows, SafeguardJson *builder)
{
  for (guint i = 0; i < rows->len; i++)
    {
      const SafeguardTableTrace *row = g_ptr_array_index (rows, i);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "row", row->id);
      safeguard_json_add_nick (builder, "state", SAFEGUARD_TYPE_ROW_STATE, (int)row->state);
      safeguard_json_begin_list (builder, "needs");
      for (guint j = 0; j < row->needs->len; j++)
        {
          const SafeguardTableNeed *need = &g_array_index (row->needs, SafeguardTableNeed, j);

          write_need (builder, safeguard_explained_get_fact (self, need->fact), need->is,
                      need->needed);
        }
      safeguard_json_end_array (builder);
      safeguard_json_end_object (builder);
    }
}

void
safeguard_explained_write_trace (const SafeguardExplained *self, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) rows = safeguard_table_trace (self->table, self->facts);

  write_rows (self, rows, builder);
}

void
safeguard_explained_write_why_not (const SafeguardExplained *self,
                                   gint32 least,
                                   gint32 most,
                                   SafeguardJson *builder)
{
  g_autoptr (GPtrArray) rows = safeguard_explained_list_why_not (self, least, most);

  write_rows (self, rows, builder);
}

static void
write_steps (const SafeguardExplained *self, const GArray *steps, SafeguardJson *builder)
{
  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardTableChange *step = &g_array_index (steps, SafeguardTableChange, i);

      write_step (builder, safeguard_explained_get_fact (self, step->fact), step->from, step->to);
    }
}

gboolean
safeguard_explained_write_changes (const SafeguardExplained *self,
                                   const GArray *first,
                                   gint32 least,
                                   gint32 most,
                                   SafeguardJson *builder)
{
  g_autoptr (GPtrArray) changes = safeguard_explained_list_changes (self, least, most, NULL);

  for (guint i = 0; changes != NULL && i < changes->len; i++)
    {
      const SafeguardExplainedChange *change = g_ptr_array_index (changes, i);
      g_autofree char *answer = self->answer (change->rank, self->rules);

      begin_change (builder, answer, self->numeric);
      write_steps (self, first, builder);
      write_steps (self, change->steps, builder);
      end_change (builder);
    }

  return changes != NULL;
}
