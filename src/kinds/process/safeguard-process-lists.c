/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A step that is needed once for each name in a list, such as each board's approval. */
#include "safeguard-process-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-name-key-private.h"

#define AND " and "

/* The text from the latest entry that counts and gives @field, or NULL. */
static const char *
find_list (SafeguardResult *result, const char *field)
{
  const SafeguardTypedEntries *entries;
  const char *text = NULL;

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    for (guint j = entries->events->len; text == NULL && j-- > 0;)
      text = safeguard_event_peek_particular (entries->events->pdata[j], field);

  return text;
}

/* A list that is dated after the process closed does not count. Its names are still shown, so that
 * a wrong date cannot hide them. */
static const char *
find_late_list (SafeguardResult *result, const char *field)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  const char *text = NULL;

  for (guint i = events->len; text == NULL && i-- > 0;)
    text = safeguard_event_peek_particular (events->pdata[i], field);

  return text;
}

typedef struct
{
  SafeguardPlan *plan;
  SafeguardProceedingRuling *ruling;
  const SafeguardTypedEvent *act;
  const SafeguardTypedField *field;
  GHashTable *entries; /* from a name to the first event that gives it */
  GPtrArray *names;
} List;

/* "A and B" may be one name or two. It is two if either has an entry, and then this cuts @name
 * short and returns the second. Otherwise it returns NULL. */
static char *
split_pair (const List *self, char *name)
{
  if (g_hash_table_contains (self->entries, name))
    return NULL;
  for (char *join = strstr (name, AND); join != NULL; join = strstr (join + 1, AND))
    {
      *join = '\0';
      if (g_hash_table_contains (self->entries, name)
          || g_hash_table_contains (self->entries, join + strlen (AND)))
        return join + strlen (AND);
      *join = ' ';
    }

  return NULL;
}

static void
read_names (const List *self, const char *text)
{
  g_auto (GStrv) parts = g_strsplit_set (text, strpbrk (text, ";\n") != NULL ? ";\n" : ",", -1);
  g_autoptr (GHashTable) seen = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);

  for (guint i = 0; parts[i] != NULL; i++)
    {
      char *first
          = g_strstrip (g_str_has_prefix (parts[i], AND) ? parts[i] + strlen (AND) : parts[i]);
      char *names[] = {first, parts[i + 1] == NULL ? split_pair (self, first) : NULL, NULL};

      for (char **name = names; *name != NULL; name++)
        if (**name != '\0' && g_hash_table_add (seen, *name))
          g_ptr_array_add (self->names, g_strdup (*name));
    }
}

/* @step is the act's own item. */
static void
add_task (const List *self, const SafeguardItemParts *step, const char *name)
{
  SafeguardEvent *entry = g_hash_table_lookup (self->entries, name);
  g_autofree char *holder = safeguard_proceeding_ruling_get_holder_name (self->ruling);
  g_autofree char *id = safeguard_item_make_id (step->id, name, NULL);
  g_autofree char *line = safeguard_actions_make_line (name);
  g_autofree char *title = g_strdup_printf ("%s (%s)", step->name, line);
  g_autoptr (GString) to_do = g_string_new (self->field->each_to_do);

  g_string_replace (to_do, "{name}", line, 0);

  SafeguardItemParts parts
      = {.id = id,
         .name = title,
         .section = step->section,
         .state = SAFEGUARD_ITEM_STATE_DUE,
         .who = step->who != NULL || g_strcmp0 (holder, "") == 0 ? step->who : holder,
         .due = step->due,
         .suggested = step->suggested,
         .act = self->act->id,
         .subject = name,
         .subject_field = g_intern_string (self->field->id),
         .to_do_label = to_do->str,
         .citations = step->citations};

  if (entry != NULL)
    {
      parts.state = SAFEGUARD_ITEM_STATE_DONE;
      parts.done = safeguard_event_peek_moment (entry)->day;
      parts.ended_by = safeguard_event_get_id (entry);
    }
  else if (self->ruling->progress->outcome != NULL)
    {
      parts.state = SAFEGUARD_ITEM_STATE_NOT_RECORDED;
      parts.ended_because = "The process is closed.";
    }
  else if (step->state == SAFEGUARD_ITEM_STATE_LATER)
    parts.state = step->state;
  else
    parts.state = safeguard_item_parts_find_state (&parts, self->plan->result->context.at.day);
  safeguard_plan_add (self->plan, &parts);
}

/* The tasks go after the act's own item. While any is open, that item and the ending wait. */
static void
add_tasks (const List *self, gboolean is_waiting)
{
  g_autoptr (GPtrArray) steps = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < self->plan->items->len; i++)
    g_ptr_array_add (steps, g_object_ref (self->plan->items->pdata[i]));
  g_ptr_array_set_size (self->plan->items, 0);
  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardItemParts *step = safeguard_checklist_item_peek_parts (steps->pdata[i]);
      const SafeguardActRule *act = safeguard_acts_find (self->ruling->procedure, step->id);
      gboolean is_own = g_str_equal (step->id, self->act->id);
      SafeguardItemParts parts = *step;

      if (is_waiting && parts.state == SAFEGUARD_ITEM_STATE_DUE
          && (is_own || (act != NULL && act->closes != NULL)))
        parts.state = SAFEGUARD_ITEM_STATE_LATER;
      safeguard_plan_add (self->plan, &parts);
      for (guint j = 0; is_own && j < self->names->len; j++)
        add_task (self, step, self->names->pdata[j]);
    }
}

static void
follow_list (SafeguardPlan *plan,
             SafeguardProceedingRuling *ruling,
             const SafeguardTypedEntries *typed,
             const SafeguardTypedField *field)
{
  const char *text = find_list (plan->result, field->each_in);

  if (text == NULL && ruling->progress->outcome != NULL)
    text = find_late_list (plan->result, field->each_in);
  if (text == NULL)
    return;

  g_autoptr (GHashTable) entries = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GString) missing = g_string_new (NULL);
  List self = {.plan = plan,
               .ruling = ruling,
               .act = typed->type,
               .field = field,
               .entries = entries,
               .names = names};

  for (guint i = typed->events->len; i-- > 0;)
    {
      const char *name = safeguard_event_peek_particular (typed->events->pdata[i], field->id);

      if (name != NULL)
        g_hash_table_insert (entries, (char *)name, typed->events->pdata[i]);
    }
  read_names (&self, text);
  for (guint i = 0; i < names->len; i++)
    if (!g_hash_table_contains (entries, names->pdata[i]))
      g_string_append_printf (missing, "%s%s", missing->len > 0 ? "; " : "",
                              (char *)names->pdata[i]);
  add_tasks (&self, missing->len > 0);
  if (missing->len == 0 || g_strcmp0 (ruling->progress->outcome, "completed") != 0)
    return;

  g_autofree char *line = safeguard_actions_make_line (missing->str);
  g_autofree char *notice
      = g_strdup_printf ("There is no entry under '%s' for %s.", typed->type->title, line);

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

static gboolean
is_for_one_name (SafeguardResult *result, const SafeguardItemParts *item)
{
  const SafeguardTypedEntries *entries;

  for (guint i = 0; (entries = safeguard_typed_entries_get (result, i)) != NULL; i++)
    for (guint j = 0; j < entries->type->n_fields; j++)
      if (entries->type->fields[j].each_in != NULL && g_strcmp0 (entries->type->id, item->act) == 0
          && g_strcmp0 (entries->type->fields[j].id, item->subject_field) == 0)
        return TRUE;

  return FALSE;
}

const SafeguardItemParts *
safeguard_process_lists_find_step (SafeguardResult *result, const SafeguardItemParts *item)
{
  if (result->kind != &safeguard_kind_process || item->subject == NULL
      || !is_for_one_name (result, item))
    return NULL;

  const GPtrArray *items = safeguard_result_peek_plan (result)->items;

  for (guint i = 0; i < items->len; i++)
    if (g_str_equal (safeguard_checklist_item_peek_parts (items->pdata[i])->id, item->act))
      return safeguard_checklist_item_peek_parts (items->pdata[i]);

  return NULL;
}
