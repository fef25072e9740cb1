/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-free-text-private.h"

#include "safeguard-ids-private.h"
#include "safeguard-words-dispute-private.h"
#include "safeguard-words-private.h"

SAFEGUARD_DEFINE_QUARK (danger_quark, "safeguard-free-text-danger")

const char *
safeguard_event_peek_danger_field (SafeguardEvent *event)
{
  return g_object_get_qdata (G_OBJECT (event), danger_quark ());
}

static void
warn (SafeguardResult *result, SafeguardEvent *event, const char *problem)
{
  g_autofree char *date = safeguard_day_number_to_text (safeguard_event_peek_moment (event)->day);

  if (!result->kind->is_about_child)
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
    warn (result, event, "is too long to be checked, so read it yourself");
  else if (safeguard_words_suggest_danger (value->text))
    {
      /* The first field is kept. The event owns its name. */
      g_object_replace_qdata (G_OBJECT (event), danger_quark (), NULL, (gpointer)value->key, NULL,
                              NULL);
      warn (result, event, "may describe immediate danger");
    }
}
