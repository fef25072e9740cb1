/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-free-text-private.h"

#include "safeguard-ids-private.h"
#include "safeguard-plan-private.h"
#include "safeguard-words-dispute-private.h"
#include "safeguard-words-private.h"

SAFEGUARD_DEFINE_QUARK (danger_quark, "safeguard-free-text-danger")

const char *
safeguard_event_peek_danger_field (SafeguardEvent *event)
{
  return g_object_get_qdata (G_OBJECT (event), danger_quark ());
}

typedef struct
{
  char *id;
  SafeguardEvent *event;
} Check;

static void
clear_check (gpointer check)
{
  g_free (((Check *)check)->id);
}

static gboolean
is_done (const SafeguardResult *result, const char *id)
{
  for (guint i = 0; result->steps_done != NULL && i < result->steps_done->len; i++)
    if (g_strcmp0 (
            safeguard_event_peek_particular (result->steps_done->pdata[i], SAFEGUARD_FIELD_STEP),
            id)
        == 0)
      return TRUE;

  return FALSE;
}

/* The id depends on the text, so that a check does not cover words that a correction adds. */
static void
ask_for_check (SafeguardResult *result,
               SafeguardEvent *event,
               const SafeguardNode *value,
               const char *problem)
{
  if (result->kind->is_about_child)
    return;

  GArray *checks = g_object_get_qdata (G_OBJECT (result), danger_quark ());
  g_autofree char *date = safeguard_day_number_to_text (safeguard_event_peek_moment (event)->day);
  g_autofree char *version = g_strdup_printf ("%s-%x", value->key, g_str_hash (value->text));
  Check check = {
      safeguard_item_make_id ("check-for-danger", version, safeguard_event_get_id (event)), event};

  if (checks == NULL)
    {
      checks = g_array_new (FALSE, FALSE, sizeof (Check));
      g_array_set_clear_func (checks, clear_check);
      g_object_set_qdata_full (G_OBJECT (result), danger_quark (), checks,
                               (GDestroyNotify)g_array_unref);
    }
  g_array_append_val (checks, check);
  if (!is_done (result, check.id))
    safeguard_result_take_safety_warning (
        result, g_strdup_printf ("An entry dated %s %s. If a child is in danger now, call 999.",
                                 date, problem));
}

void
safeguard_result_check_free_text (SafeguardResult *result, SafeguardEvent *event, const char *field)
{
  const SafeguardNode *value
      = safeguard_node_get (safeguard_event_peek_payload (event, NULL), field);

  if (value == NULL || value->kind != SAFEGUARD_NODE_SCALAR)
    return;
  if (strlen (value->text) > SAFEGUARD_WORDS_MAX_LENGTH)
    ask_for_check (result, event, value, "is too long to be checked, so read it yourself");
  else if (safeguard_words_suggest_danger (value->text))
    {
      /* The first field is kept. The event owns its name. */
      g_object_replace_qdata (G_OBJECT (event), danger_quark (), NULL, (gpointer)value->key, NULL,
                              NULL);
      ask_for_check (result, event, value, "may describe immediate danger");
    }
}

void
safeguard_free_text_propose (SafeguardPlan *plan)
{
  const GArray *checks = g_object_get_qdata (G_OBJECT (plan->result), danger_quark ());

  for (guint i = 0; checks != NULL && i < checks->len; i++)
    safeguard_plan_add (
        plan, &(SafeguardItemParts){
                  .id = g_array_index (checks, Check, i).id,
                  .started_by = safeguard_event_get_id (g_array_index (checks, Check, i).event),
                  .name = "Check whether a child is in danger",
                  .to_do_label = "Check whether a child is in danger, and call 999 if so.",
                  .why = "An entry may describe immediate danger.",
                  .who = "anyone who reads this record",
                  .state = SAFEGUARD_ITEM_STATE_DUE,
                  .urgency = SAFEGUARD_URGENCY_NOW,
                  .anywhere = TRUE,
              });
}
