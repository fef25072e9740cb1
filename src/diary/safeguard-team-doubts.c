/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Groups a team's work that may be due, because it depends on a value that is not known. */
#include "safeguard-team-list-private.h"

#include "safeguard-list-private.h"
#include "safeguard-shown-private.h"

static void
clear_doubt (gpointer data)
{
  g_ptr_array_unref (((SafeguardDoubt *)data)->steps);
}

GArray *
safeguard_doubts_read (SafeguardTeamCases *cases, const SafeguardAreaRecord *record)
{
  const SafeguardNode *list = safeguard_record_peek_member (record, "x-may-be-due");

  if (list == NULL)
    return NULL;

  GArray *doubts = g_array_new (FALSE, FALSE, sizeof (SafeguardDoubt));

  g_array_set_clear_func (doubts, clear_doubt);
  SAFEGUARD_NODE_FOREACH (item, list)
    {
      const char *what = safeguard_node_say (item, "what");
      const char *most = safeguard_node_say (item, "most");

      if (what == NULL)
        continue;

      SafeguardDoubt doubt = {safeguard_team_cases_keep (cases, what), g_ptr_array_new (),
                              g_strcmp0 (safeguard_node_say (item, "always"), "true") == 0,
                              most != NULL ? (guint)g_ascii_strtoull (most, NULL, 10) : 0};

      SAFEGUARD_NODE_FOREACH (step, safeguard_node_get (item, "steps"))
        if (step->kind == SAFEGUARD_NODE_SCALAR)
          g_ptr_array_add (doubt.steps, (gpointer)safeguard_team_cases_keep (cases, step->text));
      doubt.is_always |= doubt.steps->len == 0;
      g_array_append_val (doubts, doubt);
    }

  return doubts;
}

const SafeguardDoubt *
safeguard_doubts_find (const GArray *doubts, const SafeguardDueRow *row)
{
  if (doubts == NULL || !row->is_task || row->is_for_now || row->checklist_id == NULL)
    return NULL;

  /* A task's id is its step's, and then "@" and the entry that started it. */
  g_auto (GStrv) parts = g_strsplit (row->checklist_id, "@", 2);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardDoubt, doubt, doubts)
    if (g_ptr_array_find_with_equal_func (doubt->steps, parts[0], g_str_equal, NULL))
      return doubt;

  return NULL;
}

static void
clear_team_doubt (gpointer data)
{
  g_array_unref (((SafeguardTeamDoubt *)data)->mentions);
}

GArray *
safeguard_team_doubts_new (void)
{
  GArray *doubts = g_array_new (FALSE, FALSE, sizeof (SafeguardTeamDoubt));

  g_array_set_clear_func (doubts, clear_team_doubt);

  return doubts;
}

/* One text is always the same string. */
static GArray *
ensure_mentions (GArray *doubts, const SafeguardDoubt *doubt)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardTeamDoubt, other, doubts)
    if (other->doubt->what == doubt->what)
      return other->mentions;

  SafeguardTeamDoubt added = {doubt, g_array_new (FALSE, FALSE, sizeof (SafeguardTeamMention))};

  g_array_append_val (doubts, added);

  return added.mentions;
}

void
safeguard_team_doubts_add (GArray *doubts,
                           const SafeguardDoubt *doubt,
                           SafeguardTeamMention mention)
{
  GArray *mentions = ensure_mentions (doubts, doubt);

  /* Those with a row are all added first. */
  for (guint i = 0; mention.row == NULL && i < mentions->len; i++)
    {
      const SafeguardTeamMention *other = &g_array_index (mentions, SafeguardTeamMention, i);

      if (other->row == NULL)
        break;
      if (other->from == mention.from)
        return;
    }
  g_array_append_val (mentions, mention);
}

static int
get_due (const SafeguardTeamMention *mention)
{
  return mention->row != NULL ? (int)mention->row->due : 0;
}

static int
compare_mentions (gconstpointer a, gconstpointer b)
{
  return get_due (b) - get_due (a);
}

void
safeguard_team_doubts_sort (GArray *doubts)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardTeamDoubt, doubt, doubts)
    g_array_sort (doubt->mentions, compare_mentions);
}

GPtrArray *
safeguard_team_doubt_list_cases (const SafeguardTeamDoubt *self)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  GPtrArray *cases = g_ptr_array_new ();

  SAFEGUARD_ARRAY_FOREACH (const SafeguardTeamMention, mention, self->mentions)
    if (g_hash_table_add (seen, (gpointer)mention->from))
      g_ptr_array_add (cases, (gpointer)mention->from);

  return cases;
}

char *
safeguard_team_doubt_describe (const SafeguardTeamDoubt *self)
{
  g_autoptr (GPtrArray) cases = safeguard_team_doubt_list_cases (self);
  guint n = self->doubt->most != 0 ? MIN (cases->len, self->doubt->most) : cases->len;
  GString *text = g_string_new (self->doubt->what);

  g_string_append (text, ": ");
  if (n < cases->len)
    g_string_append_printf (text, "%u children. The newest are ", cases->len);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *id
          = safeguard_shown_name (((const SafeguardTeamCase *)cases->pdata[i])->shown_id);

      g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", id);
    }

  return g_string_free (text, FALSE);
}
