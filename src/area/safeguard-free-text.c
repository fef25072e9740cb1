/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-free-text-private.h"

#include "safeguard-ids-private.h"
#include "safeguard-plain-notes-private.h"
#include "safeguard-plan-private.h"
#include "safeguard-words-dispute-private.h"
#include "safeguard-words-harm-private.h"
#include "safeguard-words-private.h"

SAFEGUARD_DEFINE_QUARK (danger_quark, "safeguard-free-text-danger")

const char *
safeguard_event_peek_danger_field (SafeguardEvent *event)
{
  return g_object_get_qdata (G_OBJECT (event), danger_quark ());
}

typedef enum
{
  READING_NOTHING = 1,
  READING_HARM,
  READING_DANGER,
  READING_TOO_LONG,
} Reading;

static const char *const warnings[] = {
    [READING_HARM]
    = "may describe harm to a child. If children's social care does not know, tell them today.",
    [READING_DANGER] = "may describe immediate danger. If a child is in danger now, call 999.",
    [READING_TOO_LONG]
    = "is too long to be checked, so read it yourself. If a child is in danger now, call 999.",
};

static const SafeguardItemParts danger_step = {
    .id = "check-for-danger",
    .name = "Check whether a child is in danger",
    .to_do_label = "Check whether a child is in danger, and call 999 if so.",
    .why = "An entry may describe immediate danger.",
    .urgency = SAFEGUARD_URGENCY_NOW,
};

static const SafeguardItemParts harm_step = {
    .id = "check-for-harm",
    .name = "Check for a new concern about a child",
    .to_do_label = "If an entry shows a new concern about a child, tell children's social care.",
    .why = "An entry may describe harm to a child.",
    .urgency = SAFEGUARD_URGENCY_TODAY,
};

/* Reading text is slow and an event never changes, so the event keeps the answer. */
static Reading
read_value (SafeguardEvent *event, const SafeguardNode *value)
{
  g_autofree char *key = g_strconcat ("safeguard-reading-", value->key, NULL);
  Reading reading = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (event), key));

  if (reading != 0)
    return reading;
  reading = strlen (value->text) > SAFEGUARD_WORDS_MAX_LENGTH ? READING_TOO_LONG
            : safeguard_words_suggest_danger (value->text)    ? READING_DANGER
            : safeguard_words_suggest_harm (value->text)      ? READING_HARM
                                                              : READING_NOTHING;
  g_object_set_data (G_OBJECT (event), key, GUINT_TO_POINTER (reading));

  return reading;
}

typedef struct
{
  char *id;
  const SafeguardItemParts *step;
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

/* (transfer full) */
static char *
make_warning (SafeguardEvent *event, Reading reading)
{
  g_autofree char *date = safeguard_day_number_to_text (safeguard_event_peek_moment (event)->day);

  return g_strdup_printf ("An entry dated %s %s", date, warnings[reading]);
}

/* The id depends on the text, so that a check does not cover words that a correction adds. */
static void
ask_for_check (SafeguardResult *result,
               SafeguardEvent *event,
               const SafeguardNode *value,
               Reading reading)
{
  const SafeguardItemParts *step = reading == READING_HARM ? &harm_step : &danger_step;
  GArray *checks = g_object_get_qdata (G_OBJECT (result), danger_quark ());
  g_autofree char *version = g_strdup_printf ("%s-%x", value->key, g_str_hash (value->text));
  Check check
      = {safeguard_item_make_id (step->id, version, safeguard_event_get_id (event)), step, event};

  if (checks == NULL)
    {
      checks = g_array_new (FALSE, FALSE, sizeof (Check));
      g_array_set_clear_func (checks, clear_check);
      g_object_set_qdata_full (G_OBJECT (result), danger_quark (), checks,
                               (GDestroyNotify)g_array_unref);
    }
  g_array_append_val (checks, check);
  /* The summary has room for only a few warnings, and harm must not displace danger. */
  if (reading != READING_HARM && !is_done (result, check.id))
    safeguard_result_take_safety_warning (result, make_warning (event, reading));
}

static gboolean
is_note_of_harm (SafeguardEvent *event)
{
  if (event == NULL || !safeguard_event_is_note (event))
    return FALSE;

  const SafeguardNode *text
      = safeguard_node_get (safeguard_event_peek_payload (event, NULL), "text");

  return text != NULL && text->kind == SAFEGUARD_NODE_SCALAR
         && read_value (event, text) != READING_NOTHING
         && read_value (event, text) != READING_TOO_LONG;
}

/* A concern's steps come from its notes and facts, so this warning lasts until a later note
 * describes harm. */
static void
ask_for_note (SafeguardResult *result, SafeguardEvent *event)
{
  const GPtrArray *versions = safeguard_history_get_versions (result->context.history);

  for (guint i = versions->len; i-- > 0
                                && !g_str_equal (safeguard_event_get_id (versions->pdata[i]),
                                                 safeguard_event_get_id (event));)
    if (is_note_of_harm (safeguard_history_find (result->context.history,
                                                 safeguard_event_get_id (versions->pdata[i]))))
      return;

  g_autofree char *warning = make_warning (event, READING_HARM);

  safeguard_result_take_safety_warning (
      result, g_strconcat (warning, " Add it as a note to get advice.", NULL));
}

void
safeguard_result_check_free_text (SafeguardResult *result, SafeguardEvent *event, const char *field)
{
  const SafeguardNode *value
      = safeguard_node_get (safeguard_event_peek_payload (event, NULL), field);

  if (value == NULL || value->kind != SAFEGUARD_NODE_SCALAR)
    return;

  Reading reading = read_value (event, value);

  /* The first field is kept. The event owns its name. */
  if (reading == READING_DANGER)
    g_object_replace_qdata (G_OBJECT (event), danger_quark (), NULL, (gpointer)value->key, NULL,
                            NULL);
  if (reading == READING_HARM && result->kind->has_own_ticks)
    ask_for_note (result, event);
  else if (reading == READING_TOO_LONG && result->kind->has_own_ticks)
    safeguard_result_take_safety_warning (result, make_warning (event, reading));
  else if (reading != READING_NOTHING
           && !(reading == READING_DANGER && result->kind->is_about_child))
    ask_for_check (result, event, value, reading);
}

char *
safeguard_free_text_dup_harm_notice (SafeguardResult *result)
{
  const GArray *checks = g_object_get_qdata (G_OBJECT (result), danger_quark ());

  for (guint i = 0; checks != NULL && i < checks->len; i++)
    {
      const Check *check = &g_array_index (checks, Check, i);

      if (check->step == &harm_step && !is_done (result, check->id))
        return make_warning (check->event, READING_HARM);
    }

  return NULL;
}

void
safeguard_free_text_propose (SafeguardPlan *plan)
{
  const GArray *checks = g_object_get_qdata (G_OBJECT (plan->result), danger_quark ());

  if (checks == NULL)
    return;

  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < checks->len; i++)
    {
      const Check *check = &g_array_index (checks, Check, i);
      SafeguardItemParts parts = *check->step;

      /* Several tables can list the same field. */
      if (!g_hash_table_add (seen, check->id))
        continue;
      parts.id = check->id;
      parts.started_by = safeguard_event_get_id (check->event);
      parts.who = "anyone who reads this record";
      parts.state = SAFEGUARD_ITEM_STATE_DUE;
      parts.anywhere = TRUE;
      safeguard_plan_add (plan, &parts);
    }

  g_autofree char *notice = safeguard_free_text_dup_harm_notice (plan->result);

  if (notice != NULL)
    safeguard_summary_add_safety_notice (&plan->answer, notice);
}
