/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A step that is needed once for each name in a list, such as each board's approval. */
#include "safeguard-process-lists-private.h"

#include "safeguard-actions-private.h"
#include "safeguard-acts-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-typed-entries-private.h"

#define AND " and "

/* The text from the latest entry that gives @field, or NULL. */
static const char *
find_list (SafeguardResult *result, const char *field)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  const char *text = NULL;

  for (guint i = events->len; text == NULL && i-- > 0;)
    text = safeguard_event_peek_particular (events->pdata[i], field);

  return text;
}

/* "A and B" may be one name or two. It is two if either has an entry. Returns the part of @name
 * that is left, and changes @name to do so. */
static char *
remove_entered_part (char *name, GHashTable *entered)
{
  for (char *join = strstr (name, AND); join != NULL; join = strstr (join + 1, AND))
    {
      *join = '\0';
      if (g_hash_table_contains (entered, name))
        return join + strlen (AND);
      if (g_hash_table_contains (entered, join + strlen (AND)))
        return name;
      *join = ' ';
    }

  return name;
}

/* The names in @list that have no entry. (transfer full) */
static GPtrArray *
list_waiting (const char *list, const GPtrArray *events, const char *field)
{
  g_auto (GStrv) names = g_strsplit_set (list, strpbrk (list, ";\n") != NULL ? ";\n" : ",", -1);
  g_autoptr (GHashTable) entered = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);
  g_autoptr (GHashTable) seen = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);
  GPtrArray *waiting = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < events->len; i++)
    if (safeguard_event_peek_particular (events->pdata[i], field) != NULL)
      g_hash_table_add (entered, (char *)safeguard_event_peek_particular (events->pdata[i], field));
  for (guint i = 0; names[i] != NULL; i++)
    {
      char *name
          = g_strstrip (g_str_has_prefix (names[i], AND) ? names[i] + strlen (AND) : names[i]);

      if (names[i + 1] == NULL && !g_hash_table_contains (entered, name))
        name = remove_entered_part (name, entered);
      if (*name != '\0' && !g_hash_table_contains (entered, name) && g_hash_table_add (seen, name))
        g_ptr_array_add (waiting, g_strdup (name));
    }

  return waiting;
}

/* @step is the act's own item. */
static void
add_task (SafeguardPlan *plan,
          const SafeguardItemParts *step,
          const SafeguardTypedField *field,
          const char *name,
          const char *holder)
{
  g_autofree char *id = safeguard_item_make_id (step->id, name, NULL);
  g_autofree char *line = safeguard_actions_make_line (name);
  g_autofree char *title = g_strdup_printf ("%s (%s)", step->name, line);
  g_autoptr (GString) to_do = g_string_new (field->each_to_do);

  g_string_replace (to_do, "{name}", line, 0);

  SafeguardItemParts parts = {.id = id,
                              .name = title,
                              .section = step->section,
                              .state = SAFEGUARD_ITEM_STATE_DUE,
                              .who = step->who != NULL ? step->who : holder,
                              .due = step->due,
                              .suggested = step->suggested,
                              .act = step->act,
                              .subject = name,
                              .subject_field = g_intern_string (field->id),
                              .to_do_label = to_do->str,
                              .citations = step->citations};

  parts.state = safeguard_item_parts_find_state (&parts, plan->result->context.at.day);
  safeguard_plan_add (plan, &parts);
}

static void
propose_waiting (SafeguardPlan *plan,
                 SafeguardProceedingRuling *ruling,
                 const char *act_id,
                 const SafeguardTypedField *field,
                 const GPtrArray *waiting)
{
  g_autoptr (GPtrArray) steps = g_ptr_array_new_with_free_func (g_object_unref);
  g_autofree char *holder = safeguard_proceeding_ruling_get_holder_name (ruling);

  for (guint i = 0; i < plan->items->len; i++)
    g_ptr_array_add (steps, g_object_ref (plan->items->pdata[i]));
  g_ptr_array_set_size (plan->items, 0);
  for (guint i = 0; i < steps->len; i++)
    {
      SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (steps->pdata[i]);
      const SafeguardActRule *act = safeguard_acts_find (ruling->procedure, parts.id);
      gboolean is_listed
          = g_str_equal (parts.id, act_id) && parts.state != SAFEGUARD_ITEM_STATE_LATER;

      if (act != NULL && act->closes != NULL && parts.state == SAFEGUARD_ITEM_STATE_DUE)
        parts.state = SAFEGUARD_ITEM_STATE_LATER;
      if (!is_listed || !safeguard_item_parts_is_open (&parts))
        safeguard_plan_add (plan, &parts);
      for (guint j = 0; is_listed && j < waiting->len; j++)
        add_task (plan, &parts, field, waiting->pdata[j], holder);
    }
}

static void
follow_list (SafeguardPlan *plan,
             SafeguardProceedingRuling *ruling,
             const SafeguardTypedEntries *entries,
             const SafeguardTypedField *field)
{
  const char *list = find_list (plan->result, field->each_in), *outcome = ruling->progress->outcome;
  g_autoptr (GPtrArray) waiting
      = list != NULL ? list_waiting (list, entries->events, field->id) : NULL;

  if (waiting == NULL || waiting->len == 0
      || (outcome != NULL && !g_str_equal (outcome, "completed")))
    return;
  if (outcome == NULL)
    {
      propose_waiting (plan, ruling, entries->type->id, field, waiting);
      return;
    }
  g_ptr_array_add (waiting, NULL);

  g_autofree char *names = g_strjoinv ("; ", (char **)waiting->pdata);
  g_autofree char *line = safeguard_actions_make_line (names);
  g_autofree char *notice
      = g_strdup_printf ("There is no entry under '%s' for %s.", entries->type->title, line);

  safeguard_summary_add_notice (&plan->answer, notice);
}

void
safeguard_process_lists_propose (SafeguardPlan *plan, SafeguardProceedingRuling *ruling)
{
  const SafeguardTypedEntries *entries;

  for (guint i = 0; (entries = safeguard_typed_entries_get (plan->result, i)) != NULL; i++)
    for (guint j = 0; j < entries->type->n_fields; j++)
      if (entries->type->fields[j].each_in != NULL)
        follow_list (plan, ruling, entries, &entries->type->fields[j]);
}
