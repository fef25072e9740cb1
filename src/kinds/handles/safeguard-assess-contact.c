/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Assesses a concern in one call, from an area's name and lists of facts. */
#include "safeguard-catalogue-private.h"

#include "safeguard-handles-internal.h"
#include "safeguard-case-words-private.h"
#include "safeguard-catalogue-shared-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-level-outside-england-private.h"
#include "safeguard-moment-private.h"

/* The best available thresholds for a child in @area. */
static SafeguardThresholds *
find_thresholds (SafeguardCatalogue *catalogue,
                 const char *area,
                 SafeguardDayNumber day,
                 SafeguardPolicy **policy,
                 GError **error)
{
  *policy = safeguard_catalogue_get_best (catalogue, area, day, TRUE, NULL);

  SafeguardThresholds *own
      = *policy != NULL ? safeguard_policy_get_thresholds (*policy, NULL) : NULL;

  if (own != NULL)
    return own;

  /* The name is unknown, or the arrangements have no levels of need. */
  g_clear_object (policy);
  *policy = safeguard_catalogue_get_national_for (catalogue, area, day, error);

  return *policy != NULL ? safeguard_policy_get_thresholds (*policy, error) : NULL;
}

/* The name of a fact, or people's own words. */
static gboolean
add_fact_or_note (SafeguardCase *record, const char *said, GError **error)
{
  g_autoptr (GPtrArray) taken = NULL;
  gboolean ok = safeguard_case_add_said (record, said, &taken, error);

  if (taken != NULL)
    safeguard_case_keep_note (record, said);

  return ok;
}

/* There are no rules to read @present with, so today's bundled national rules look for danger. */
static void
add_danger (const char *const *present, GError **error)
{
  g_autoptr (SafeguardCatalogue) bundled = safeguard_catalogue_new_bundled (NULL);
  g_autoptr (GDateTime) now = g_date_time_new_now_utc ();
  g_autoptr (SafeguardPolicy) policy = NULL;
  SafeguardThresholds *thresholds = find_thresholds (
      bundled, "england", safeguard_moment_from_date_time (now).day, &policy, NULL);

  if (thresholds == NULL)
    return;

  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);

  for (gsize i = 0; present[i] != NULL; i++)
    safeguard_record_fail (concern, present[i], error);
}

/**
 * safeguard_assess_contact:
 * @area: the name or id of an area, such as "leeds" or "Hull City Council"
 * @present: (array zero-terminated=1): the facts known to be true, as ids or in everyday words,
 *   such as "bruise on a baby"
 * @absent: (nullable) (array zero-terminated=1): the facts known to be false. A fact in neither
 *   list is unknown, not absent
 * @at: (nullable): the date and time of the assessment, or %NULL for now
 * @error: return location for an error
 *
 * Assesses a concern about a child in any area of England, and returns the duties towards the
 * child.
 *
 * @area can also be a district or a council's code. For a place in Wales, Scotland or Northern
 * Ireland, the summary says that England's law does not apply, and who to call. The result then has
 * none of England's rules, such as a duty, level or clock. If the area's own arrangements have
 * expired or are not included, the national rules and the model's suggestions are used, and the
 * summary has a notice that says so.
 *
 * This function reads the installed packs once, such as an overlay with your council's telephone
 * numbers, and reads the system clock if @at is %NULL. For a result that can be reproduced, get a
 * [class@Policy] from a [class@Catalogue] and assess a [class@Concern] instead.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_FACT, with the closest match; %SAFEGUARD_ERROR_CONTRADICTION if
 * a fact is in both lists; %SAFEGUARD_ERROR_NO_EDITION if the national rules do not cover the
 * date.
 *
 * Returns: (transfer full): the result. Call [method@Ruling.get_summary] for its summary
 *
 * Since: 1.2
 */
SafeguardLevelRuling *
safeguard_assess_contact (const char *area,
                          const char *const *present,
                          const char *const *absent,
                          GDateTime *at,
                          GError **error)
{
  g_return_val_if_fail (area != NULL, NULL);
  g_return_val_if_fail (present != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardCatalogue *catalogue = safeguard_catalogue_peek_default (error);
  g_autofree char *name = safeguard_encoding_salvage (area, strlen (area));
  g_autoptr (GDateTime) then = at != NULL ? g_date_time_ref (at) : g_date_time_new_now_utc ();
  SafeguardMoment moment = safeguard_moment_from_date_time (then);
  g_autoptr (SafeguardPolicy) policy = NULL;
  SafeguardThresholds *thresholds
      = catalogue != NULL ? find_thresholds (catalogue, name, moment.day, &policy, error) : NULL;

  if (thresholds == NULL)
    {
      add_danger (present, error);
      return NULL;
    }

  SafeguardLevelRuling *result = safeguard_thresholds_assess_lists (
      thresholds, present, add_fact_or_note, absent, then, error);

  if (result != NULL)
    safeguard_level_ruling_drop_englands_rules (result);

  return result;
}
