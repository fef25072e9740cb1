/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the rules and the time for a request that does not give them. */
#include "safeguard-request-defaults-private.h"

#include "safeguard-request-types-private.h"

/* Every council gets an answer. But the requests about packs show only what the packs say. */
static void
choose_rules (SafeguardRequest *request)
{
  static const char *const about_packs[]
      = {"policy-adopt",     "policy-check", "policy-compare", "policy-diff",
         "policy-impact",    "policy-list",  "policy-new",     "policy-news",
         "policy-questions", "policy-show",  "policy-wording", NULL};

  if (safeguard_node_get (request->root, "lapsed") != NULL
      || safeguard_node_get (request->root, "model") != NULL
      || g_strv_contains (about_packs, request->verb))
    return;
  request->lapsed = request->model = request->rules_are_default = TRUE;
}

/* Whether the answer has due dates, whose states depend on `at`. Lists have their own default. */
static gboolean
has_due_dates (const char *verb)
{
  static const char *const others[]
      = {"audit", "due", "duties", "form", "fund-check", "fund-statement", NULL};

  return safeguard_request_type_find_kind (verb) != NULL || g_strv_contains (others, verb);
}

/* A period's duties are planned from its start, and not from today. */
static gboolean
asks_for_period (const SafeguardRequest *request)
{
  return g_str_equal (request->verb, "duties")
         && (safeguard_node_get (request->root, "from") != NULL
             || safeguard_node_get (request->root, "to") != NULL);
}

/* Without a time, nothing would ever be overdue. */
static void
choose_time (SafeguardRequest *request)
{
  SafeguardMoment now;

  if (request->at.day != 0 || request->on != 0 || !has_due_dates (request->verb)
      || asks_for_period (request)
      || !safeguard_node_as_moment (safeguard_node_get (request->root, "today"), request->log,
                                    &now))
    return;
  request->at = now.has_time ? now : safeguard_moment_from_instant (safeguard_moment_end (&now));
  request->at_is_default = TRUE;
}

void
safeguard_request_apply_defaults (SafeguardRequest *request, const SafeguardAside *aside)
{
  request->at_is_default = aside->at_is_default;
  if (aside->is_exact)
    return;
  choose_rules (request);
  choose_time (request);
}
