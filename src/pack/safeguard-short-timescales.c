/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The short form `agency-returns: 7 working days`, which gives a timescale a new limit. It can end
 * with "from" and the event to count from. */
#include "safeguard-short-private.h"

#include "safeguard-hint-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-short-mark-private.h"

#define HINT_TIMESCALES                                                                            \
  SAFEGUARD_HINT ("unknown-timescale", "Use the id of one of the policy's timescales.")

/* Copies a rule that the model's timescale names, unless the area already has it. */
static void
take_from_model (SafeguardShort *self, const char *section, const char *id, const SafeguardNode *at)
{
  g_autofree char *path = id != NULL ? g_strconcat (section, "/", id, NULL) : NULL;
  const SafeguardNode *base = path != NULL ? safeguard_short_find_model (self, path) : NULL;
  SafeguardNode *rule;

  if (base == NULL || safeguard_short_find (self, path) != NULL)
    return;
  rule = safeguard_short_add_rule (self->own, section, id, at);
  safeguard_short_inherit (self, rule, base, NULL);
  safeguard_short_claim (self, rule, at);
}

static void
take_what_it_names (SafeguardShort *self, const SafeguardNode *timescale, const SafeguardNode *at)
{
  const SafeguardNode *met_by = safeguard_node_get (timescale, "met-by");

  take_from_model (self, "actors", safeguard_node_say (timescale, "holder"), at);
  if (met_by == NULL)
    return;
  take_from_model (self, "reviews/procedure/acts", met_by->text, at);
  SAFEGUARD_NODE_FOREACH (event, met_by)
    take_from_model (self, "reviews/procedure/acts", event->text, at);
}

static void
reject (SafeguardShort *self, const SafeguardNode *limit)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  SAFEGUARD_NODE_FOREACH (timescale, safeguard_short_find_model (self, "timescales"))
    if (safeguard_node_get (timescale, "limit") != NULL)
      g_ptr_array_add (ids, (char *)timescale->key);
  g_ptr_array_add (ids, NULL);
  safeguard_node_complain_full (
      limit, self->log,
      &(SafeguardComplaint){SAFEGUARD_ERROR_UNKNOWN_TIMESCALE,
                            HINT_TIMESCALES " For a new timescale, give 'limit' and 'starts'.",
                            safeguard_nearest (limit->key, (const char *const *)ids->pdata),
                            .at_key = TRUE},
      "there is no timescale '%.60s' with a limit to change", limit->key);
}

static void
set_limit (SafeguardShort *self,
           SafeguardAmendment *pack,
           SafeguardNode *rule,
           const SafeguardNode *limit)
{
  g_auto (GStrv) parts = g_strsplit (limit->text, " from ", 2);
  SafeguardNode *length = safeguard_amendment_put (pack, rule, "limit", limit, NULL);

  if (g_strv_length (parts) < 2)
    return;

  g_autofree char *event = safeguard_short_make_id (parts[1]);

  safeguard_amendment_reword (pack, length, parts[0]);
  safeguard_amendment_reword (pack, safeguard_amendment_put (pack, rule, "starts", limit, NULL),
                              event);
  safeguard_amendment_add_text (pack, rule, "direction", "after");
  take_from_model (self, "reviews/procedure/acts", event, limit);
}

static void
expand (SafeguardShort *self, SafeguardNode *limit)
{
  static const char *const without[] = {"proposed", "verified", "because", NULL};
  g_autofree char *path = g_strconcat ("timescales/", limit->key, NULL);
  const SafeguardNode *below = safeguard_short_find_below (self, path);
  SafeguardNode *adopted = below == NULL ? safeguard_short_find_adopted (self, path) : NULL;
  const SafeguardNode *base = below != NULL     ? below
                              : adopted != NULL ? adopted
                                                : safeguard_short_find_model (self, path);

  safeguard_amendment_drop (self->own, limit);
  if (base == NULL || safeguard_node_get (base, "repeats") != NULL)
    {
      reject (self, limit);
      return;
    }

  SafeguardNode *rule = adopted != NULL
                            ? adopted
                            : safeguard_short_add_rule (self->own, "timescales", limit->key, limit);

  set_limit (self, adopted != NULL ? self->adopted : self->own, rule, limit);
  safeguard_short_cite (self, rule, limit);
  if (adopted != NULL)
    return;
  safeguard_amendment_add_text (self->own, rule, SAFEGUARD_SHORT_MARK, "limit");
  safeguard_short_inherit (self, rule, base, without);
  if (below != NULL)
    return;
  safeguard_short_claim (self, rule, limit);
  take_what_it_names (self, rule, limit);
}

void
safeguard_short_expand_timescales (SafeguardShort *self)
{
  SafeguardNode *timescales = safeguard_short_find_own (self, "timescales");

  if (timescales == NULL || timescales->kind != SAFEGUARD_NODE_MAP)
    return;
  /* A dropped node still leads to the next. */
  SAFEGUARD_NODE_FOREACH (limit, timescales)
    if (limit->kind == SAFEGUARD_NODE_SCALAR && safeguard_short_count (self, limit))
      expand (self, (SafeguardNode *)limit);
}
