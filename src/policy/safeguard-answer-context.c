/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-answer-context-private.h"

#include "safeguard-catalogue-private.h"
#include "safeguard-headline-private.h"
#include "safeguard-list-private.h"
#include "safeguard-old-rules-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-summary-caveats-private.h"

static const char *
get_asked_area (SafeguardPolicy *policy)
{
  const SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  const char *asked = safeguard_layers_get_asked (layers);

  return asked != NULL ? asked : safeguard_layers_get_area (layers);
}

void
safeguard_stand_ins_add (GPtrArray *stand_ins, SafeguardPolicy *policy)
{
  const char *asked = get_asked_area (policy);

  for (guint i = 0; i < stand_ins->len; i++)
    {
      SafeguardPolicy *other = g_ptr_array_index (stand_ins, i);

      if (g_str_equal (get_asked_area (other), asked))
        return;
    }
  g_ptr_array_add (stand_ins, g_object_ref (policy));
}

void
safeguard_used_rules_add_expired (const SafeguardUsedRules *self, SafeguardPolicy *policy)
{
  const char *expired
      = safeguard_layers_get_expired_overlays (safeguard_policy_peek_layers (policy));

  if (expired != NULL
      && !g_ptr_array_find_with_equal_func (self->expired, expired, g_str_equal, NULL))
    g_ptr_array_add (self->expired, g_strdup (expired));
}

void
safeguard_used_rules_add (const SafeguardUsedRules *self, SafeguardPolicy *policy)
{
  if (safeguard_policy_get_notice (policy) != NULL)
    safeguard_stand_ins_add (self->stand_ins, policy);
  safeguard_used_rules_add_expired (self, policy);
}

char *
safeguard_answer_context_describe_old_rules (const SafeguardAnswerContext *self)
{
  g_autofree char *age = safeguard_old_rules_describe_packs (
      safeguard_catalogue_get_packs_version (self->catalogue), self->day);
  guint n = self->used.expired != NULL ? self->used.expired->len : 0;
  g_autofree char **notices = g_new0 (char *, n + 2);

  for (guint i = 0; i < n; i++)
    notices[i] = self->used.expired->pdata[i];
  notices[n] = age;

  return notices[0] != NULL ? g_strjoinv (" ", notices) : NULL;
}

static void
add_notices (SafeguardSummaryParts *parts, const SafeguardAnswerContext *self)
{
  g_autofree char *old_rules = safeguard_answer_context_describe_old_rules (self);

  safeguard_summary_add_caveat (parts, safeguard_catalogue_get_pin_notice (self->catalogue));
  for (guint i = 0; self->used.stand_ins != NULL && i < self->used.stand_ins->len; i++)
    safeguard_summary_add_caveat (parts,
                                  safeguard_policy_get_notice (self->used.stand_ins->pdata[i]));
  safeguard_summary_add_age_caveat (parts, old_rules, old_rules);
  if (self->n_unread > 0)
    {
      g_autofree char *items = safeguard_headline_count (self->n_unread, "item", "items");

      g_ptr_array_add (
          parts->notices,
          g_strdup_printf ("This answer leaves out %s that could not be read.", items));
    }
}

SafeguardSummary *
safeguard_answer_context_summarise (const SafeguardAnswerContext *self,
                                    SafeguardSummaryParts *parts)
{
  g_autofree char *headline = parts->headline;

  safeguard_answer_summary_take_answer (parts, safeguard_summary_make_sentence (headline),
                                        self->has_danger && !parts->danger);
  if (parts->brief == NULL)
    parts->brief = safeguard_summary_shorten (parts->headline);
  add_notices (parts, self);

  return safeguard_summary_new_take (parts, safeguard_list_new_empty (SAFEGUARD_TYPE_QUESTION));
}
