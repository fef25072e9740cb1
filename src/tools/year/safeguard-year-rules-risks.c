/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares the area's limit for escalating a risk with the business unit's own. */
#include "safeguard-year-rules-private.h"

#include "safeguard-assurance-rules-private.h"
#include "safeguard-risk-private.h"

int
safeguard_year_find_area_limit (const SafeguardYearAsked *asked,
                                const char *group,
                                const char **passes_to)
{
  g_autoptr (SafeguardPolicy) policy = safeguard_year_get_local_policy (asked, asked->on, NULL);
  SafeguardGovernance *governance
      = policy != NULL ? safeguard_policy_get_governance (policy, NULL) : NULL;

  *passes_to = NULL;
  if (governance == NULL)
    return SAFEGUARD_NOT_COUNTED;

  g_autofree char *body = safeguard_year_find_body (governance, group, NULL);
  const char *to = NULL;
  int limit = safeguard_risk_find_limit (governance, &to);

  /* The group that receives risks has no limit. */
  if (to != NULL && g_strcmp0 (to, body) == 0)
    return SAFEGUARD_NOT_COUNTED;
  if (to != NULL)
    *passes_to = g_intern_string (safeguard_assurance_rules_body_name (governance->assurance, to));

  return limit;
}

SafeguardListing *
safeguard_year_list_limits (const SafeguardYearAsked *asked)
{
  static const SafeguardListingColumn columns[] = {
      {"group", "Group", SAFEGUARD_COLUMN_TEXT},
      {"limit", "Risk limit", SAFEGUARD_COLUMN_COUNT},
      {"passes_to", "Higher risks go to", SAFEGUARD_COLUMN_TEXT},
      {"area_limit", "Limit in the area's rules", SAFEGUARD_COLUMN_COUNT},
      {"note", "Note", SAFEGUARD_COLUMN_TEXT},
      SAFEGUARD_YEAR_PLACE,
      {NULL},
  };
  SafeguardListing *listing = safeguard_listing_new ("limits", "Risk limits", columns);
  const GArray *groups = asked->records->groups;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearGroup, group, groups)
    {
      const char *to;
      int of_area = safeguard_year_find_area_limit (asked, group->name, &to);
      gboolean has_own = group->limit != SAFEGUARD_NOT_COUNTED;

      if ((asked->group != NULL && g_strcmp0 (asked->group, group->name) != 0)
          || (!has_own && of_area == SAFEGUARD_NOT_COUNTED))
        continue;
      safeguard_listing_put_text (listing, group->name);
      safeguard_listing_put_count (listing, has_own ? group->limit : of_area);
      safeguard_listing_put_text (listing, group->passes_to != NULL ? group->passes_to : to);
      safeguard_listing_put_count (listing, of_area);
      safeguard_listing_put_text (
          listing, has_own && of_area != SAFEGUARD_NOT_COUNTED && of_area != group->limit
                       ? "the business unit's records set a different limit, which is the one used"
                       : NULL);
      safeguard_year_put_place (listing, &group->at);
    }

  return listing;
}

void
safeguard_year_report_limits (const SafeguardYearAsked *asked, GPtrArray *lines)
{
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  const GArray *groups = asked->records->groups;

  for (guint i = 0; asked->owner == NULL && i < groups->len; i++)
    {
      const SafeguardYearGroup *group = &g_array_index (groups, SafeguardYearGroup, i);
      const char *to;
      int of_area = safeguard_year_find_area_limit (asked, group->name, &to);

      if (safeguard_year_asks_group (asked, group->name) && of_area != SAFEGUARD_NOT_COUNTED
          && group->limit > of_area)
        g_ptr_array_add (
            texts, g_strdup_printf ("%s (%d instead of %d)", group->name, group->limit, of_area));
    }
  safeguard_year_report_some (lines, "Risk limits higher than the area's rules allow", texts);
}
