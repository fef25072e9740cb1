/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fallback for an area with no edition in force: today's national rules, with its last edition
 * if it has one. A notice says so. */
#include "safeguard-catalogue-private.h"

#include <string.h>

#include "safeguard-adopts-private.h"
#include "safeguard-authorities-private.h"
#include "safeguard-bundled-model-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-summary-caveats-private.h"
#include "safeguard-place-names-private.h"
#include "safeguard-regional-rules-private.h"
#include "safeguard-national-rules-private.h"

#define HINT_NATIONAL                                                                              \
  SAFEGUARD_HINT ("use-national-rules", "instead, set \"lapsed\": true in a request, or "          \
                                        "call Area.find_policy().")
#define NATIONAL "england"

/* Many real towns are a few letters away from a council, so only a likely typo gets a suggestion:
 * one that is nearly the same and starts with the same letter, or a part of a longer name. */
static const char *
find_typo (const char *id, const char *const *names)
{
  g_autoptr (GPtrArray) likely = g_ptr_array_new ();

  for (guint i = 0; names[i] != NULL; i++)
    if ((names[i][0] == id[0] && safeguard_nearly_alike (id, names[i]))
        || strstr (names[i], id) != NULL)
      g_ptr_array_add (likely, (gpointer)names[i]);
  g_ptr_array_add (likely, NULL);

  return safeguard_nearest (id, (const char *const *)likely->pdata);
}

/* The included area, authority or other place that @name most likely means, or NULL. */
static const char *
nearest_area (const SafeguardEditions *editions, const char *name)
{
  g_autofree const char **areas = safeguard_editions_get_areas (editions);
  const char *const *names = safeguard_authorities_get_names ();
  const char *const *places = safeguard_places_get_names ();
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  g_auto (GStrv) spellings = safeguard_area_spellings (name);
  const char *nearest = NULL;

  if (safeguard_places_has_town (spellings[g_strv_length (spellings) - 1]))
    return NULL;
  for (guint i = 0; areas[i] != NULL; i++)
    g_ptr_array_add (all, (gpointer)areas[i]);
  for (guint i = 0; names[i] != NULL; i++)
    g_ptr_array_add (all, (gpointer)names[i]);
  for (guint i = 0; places[i] != NULL; i++)
    g_ptr_array_add (all, (gpointer)places[i]);
  g_ptr_array_add (all, NULL);
  /* "Stokport Council" is not close to any name until it is shortened. */
  for (guint i = g_strv_length (spellings); nearest == NULL && i > 0; i--)
    nearest = find_typo (spellings[i - 1], (const char *const *)all->pdata);
  if (nearest != NULL && safeguard_editions_find_area (editions, nearest) == NULL
      && safeguard_authorities_has (nearest))
    nearest = safeguard_authorities_find (nearest)->id;

  return nearest;
}

void
safeguard_catalogue_refuse_area (SafeguardCatalogue *self, const char *name, GError **error)
{
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (self);
  const char *area = safeguard_catalogue_find_area (self, name);
  g_autoptr (SafeguardPlaceNote) place = safeguard_catalogue_find_place (self, name, 0);

  if (place != NULL && area == NULL)
    {
      safeguard_place_refuse (place, error);
      return;
    }

  g_auto (GStrv) spellings = safeguard_area_spellings (name);
  const char *nearest = area != NULL ? area : nearest_area (editions, name);
  /* A region is not suggested, because most records need a council. */
  const char *region
      = nearest != NULL && !safeguard_places_is_region (spellings[0]) ? nearest : spellings[0];
  g_autofree char *councils = area == NULL ? safeguard_places_ask_for_council (region) : NULL;

  if (councils != NULL)
    {
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_AREA, NULL, councils,
                                       "'%.60s' is not a council", name);
      return;
    }
  if (area == NULL || safeguard_editions_find_area (editions, area) != NULL)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_AREA, NULL, nearest,
                           "the area '%.60s' is not recognised", name);
      return;
    }

  g_autofree char *called = safeguard_area_to_name (area);
  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_AREA, NULL,
                                   "To use the national rules ('" NATIONAL "') " HINT_NATIONAL,
                                   "%s%slibsafeguard does not include %s's own arrangements",
                                   place != NULL ? place->says : "", place != NULL ? " " : "",
                                   called);
}

/* --- the notices */

static char *
describe_ended (const SafeguardLayers *layers)
{
  g_autofree char *name = safeguard_area_to_name (safeguard_layers_get_area (layers));

  return safeguard_summary_describe_expiry (layers, name);
}

static void
set_lapsed_notice (SafeguardLayers *layers)
{
  g_autofree char *ended = describe_ended (layers);
  g_autofree char *on = safeguard_day_number_to_short_text (safeguard_layers_get_on (layers));

  safeguard_layers_take_notice (
      layers, g_strdup (safeguard_layers_get_area (layers)),
      g_strdup_printf ("%s, and this tool does not include newer ones. This answer uses the "
                       "national duties and timescales in force on %s.",
                       ended, on));
}

static gboolean
has_local_overlay (const SafeguardLayers *layers)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    if (safeguard_pack_is_overlay (safeguard_layers_get_pack (layers, i))
        && !safeguard_pack_is_national (safeguard_layers_get_pack (layers, i)))
      return TRUE;

  return FALSE;
}

/* @why is the explanation for an area that is included. */
static void
set_national_notice (SafeguardLayers *layers, const char *area, const char *why)
{
  g_autofree char *name = safeguard_area_to_name (area);
  char *notice = safeguard_layers_wants_model (layers) && why == NULL && has_local_overlay (layers)
                     ? g_strdup_printf ("This tool includes only some of %s's own rules.", name)
                 : safeguard_layers_wants_model (layers) && why == NULL
                     ? g_strdup_printf ("This tool does not include %s's own arrangements.", name)
                 : safeguard_layers_wants_model (layers) ? g_strdup_printf ("%s.", why)
                 : why != NULL
                     ? g_strdup_printf ("%s. This answer uses the national rules.", why)
                     : g_strdup_printf ("This tool does not include %s's own arrangements. "
                                        "This answer uses the national rules.",
                                        name);

  safeguard_layers_take_notice (layers, g_strdup (area), notice);
}

/* (transfer full) */
static char *
describe_adoption (const char *area, SafeguardDayNumber from)
{
  g_autofree char *name = safeguard_area_to_name (area);
  g_autofree char *date = safeguard_day_number_to_short_text (from);

  return g_strdup_printf ("%s's adopted rules apply from %s", name, date);
}

/* --- choosing the policy */

static SafeguardPolicy *
get_national (SafeguardCatalogue *self,
              const char *area,
              SafeguardDayNumber day,
              const char *why,
              gboolean with_model,
              GError **error)
{
  SafeguardLayers *layers = safeguard_editions_resolve_national (
      safeguard_catalogue_peek_editions (self), area, day, error);

  if (layers == NULL)
    return NULL;
  if (with_model)
    safeguard_bundled_model_suggest (layers);
  safeguard_regional_rules_add (self, area, layers);

  SafeguardDayNumber adopted
      = safeguard_adopts_find_start (safeguard_catalogue_peek_editions (self), area, day);
  g_autofree char *later = why == NULL && adopted != 0 ? describe_adoption (area, adopted) : NULL;

  set_national_notice (layers, area, later != NULL ? later : why);

  return safeguard_catalogue_compile (self, layers, error);
}

/* For a place that no single council in England covers. */
static SafeguardPolicy *
get_without_council (SafeguardCatalogue *self,
                     const SafeguardPlaceNote *place,
                     SafeguardDayNumber day,
                     gboolean with_model,
                     GError **error)
{
  g_autoptr (SafeguardPlaceNote) note = safeguard_place_note_copy (place);

  if (place->nation == NULL)
    {
      g_free (note->says);
      note->says
          = safeguard_phrase_fill ("place-national-answer", "says", place->says, (char *)NULL);
    }

  return safeguard_policy_take_for_place (
      get_national (self, NATIONAL, day, NULL, with_model, error), note);
}

SafeguardPolicy *
safeguard_catalogue_get_national_for (SafeguardCatalogue *self,
                                      const char *name,
                                      SafeguardDayNumber day,
                                      GError **error)
{
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (self);
  const char *area = safeguard_catalogue_find_area (self, name);
  g_autoptr (SafeguardPlaceNote) place = safeguard_catalogue_find_place (self, name, day);

  if (area == NULL && place != NULL)
    return get_without_council (self, place, day, FALSE, error);
  if (area != NULL)
    {
      g_autofree char *called = safeguard_area_to_name (area);
      g_autofree char *why
          = g_strdup_printf ("This tool does not include a local rule for this in %s", called);

      return safeguard_policy_take_for_place (get_national (self, area, day, why, FALSE, error),
                                              place);
    }

  const char *nearest = nearest_area (editions, name);
  g_autofree char *meant
      = nearest != NULL ? g_strdup_printf (" (did you mean '%s'?)", nearest) : g_strdup ("");
  g_autofree char *why = g_strdup_printf ("The area '%.60s' is not recognised%s", name, meant);

  return get_national (self, name, day, why, FALSE, error);
}

/* Whether the last edition can be read without its overlays. */
static gboolean
is_valid_without_overlays (SafeguardCatalogue *self, const char *area, SafeguardDayNumber day)
{
  SafeguardLayers *layers = safeguard_editions_resolve_lapsed (
      safeguard_catalogue_peek_editions (self), area, day, FALSE, NULL);
  g_autoptr (SafeguardPolicy) policy
      = layers != NULL ? safeguard_catalogue_compile (self, layers, NULL) : NULL;

  return policy != NULL;
}

/* Uses the last edition. Its author could not know the current national rules, so if it cannot be
 * compiled with them, they are used alone. An error in an overlay is still reported. */
static SafeguardPolicy *
get_ended (SafeguardCatalogue *self,
           const char *area,
           SafeguardDayNumber day,
           gboolean with_model,
           GError **error)
{
  SafeguardLayers *layers = safeguard_editions_resolve_lapsed (
      safeguard_catalogue_peek_editions (self), area, day, TRUE, error);
  SafeguardPolicy *policy;
  g_autoptr (GError) failure = NULL;

  if (layers == NULL)
    return NULL;

  g_autofree char *ended = describe_ended (layers);
  if (with_model)
    safeguard_bundled_model_suggest (layers);
  set_lapsed_notice (layers);
  policy = safeguard_catalogue_compile (self, layers, &failure);
  if (policy != NULL)
    return policy;
  if (is_valid_without_overlays (self, area, day))
    {
      g_propagate_error (error, g_steal_pointer (&failure));
      return NULL;
    }

  g_autofree char *why
      = g_strconcat (ended, ", and cannot be combined with the current national rules", NULL);

  return get_national (self, area, day, why, with_model, error);
}

/* The start date of an included area's first edition. */
static SafeguardDayNumber
first_day (const SafeguardEditions *editions, const char *area)
{
  SafeguardDayNumber first = 0;

  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      SafeguardPack *pack = safeguard_editions_get_pack (editions, i);
      SafeguardDayNumber from = safeguard_pack_get_from (pack);

      if (safeguard_pack_is_for_area (pack, area) && (first == 0 || from < first))
        first = from;
    }

  return first;
}

/* Before an area's first edition, the national rules of that date apply. */
static SafeguardPolicy *
get_before (SafeguardCatalogue *self,
            const char *area,
            SafeguardDayNumber day,
            gboolean with_model,
            GError **error)
{
  g_autofree char *name = safeguard_area_to_name (area);
  g_autofree char *first = safeguard_day_number_to_short_text (
      first_day (safeguard_catalogue_peek_editions (self), area));
  g_autofree char *why
      = g_strdup_printf ("This tool includes %s's own arrangements only from %s", name, first);

  return get_national (self, area, day, why, with_model, error);
}

SafeguardPolicy *
safeguard_catalogue_get_lapsed_on (SafeguardCatalogue *self,
                                   const char *name,
                                   SafeguardDayNumber day,
                                   GError **error)
{
  return safeguard_catalogue_get_best (self, name, day, FALSE, error);
}

/* Someone who pins older packs gets no suggestions from newer ones. */
static gboolean
has_model (SafeguardCatalogue *self)
{
  return strcmp (safeguard_catalogue_get_packs_version (self), SAFEGUARD_MODEL_FIRST_PACKS) >= 0;
}

static SafeguardPolicy *
get_best_of_area (SafeguardCatalogue *self,
                  const char *area,
                  SafeguardDayNumber day,
                  gboolean with_model,
                  GError **error)
{
  /* This comes first, because it is slow to find out again that no edition is in force. */
  g_autofree char *key = safeguard_catalogue_make_key (area, day, "/lapsed", with_model);
  SafeguardPolicy *policy = safeguard_catalogue_find_kept (self, key);

  if (policy != NULL)
    return policy;

  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (self);
  gboolean held = safeguard_editions_find_area (editions, area) != NULL
                  || safeguard_adopts_find (editions, area, day, "by") != NULL;
  g_autoptr (GError) failure = NULL;

  policy = held ? safeguard_catalogue_get_in_force (self, area, day, with_model, &failure) : NULL;
  if (policy != NULL)
    return policy;
  /* The national rules have no fallback. */
  if (held
      && (strcmp (area, NATIONAL) == 0
          || !g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NO_EDITION)))
    {
      g_propagate_error (error, g_steal_pointer (&failure));
      return NULL;
    }

  if (!held)
    policy = get_national (self, area, day, NULL, with_model, error);
  else if (day < first_day (editions, area))
    policy = get_before (self, area, day, with_model, error);
  else
    policy = get_ended (self, area, day, with_model, error);
  if (policy != NULL)
    safeguard_catalogue_keep (self, key, policy);

  return policy;
}

SafeguardPolicy *
safeguard_catalogue_get_best (SafeguardCatalogue *self,
                              const char *name,
                              SafeguardDayNumber day,
                              gboolean with_model,
                              GError **error)
{
  const char *area = safeguard_catalogue_find_area (self, name);
  g_autoptr (SafeguardPlaceNote) place = safeguard_catalogue_find_place_on (self, name, day);

  with_model = with_model && has_model (self);
  if (area != NULL)
    return safeguard_policy_take_for_place (get_best_of_area (self, area, day, with_model, error),
                                            place);
  if (safeguard_places_is_divided (name))
    return get_without_council (self, place, day, with_model, error);
  safeguard_catalogue_refuse_area (self, name, error);

  return NULL;
}

/**
 * safeguard_catalogue_get_policy_or_lapsed:
 * @self: a catalogue
 * @name: the name or id of an area, such as "stockport" or "Hull City Council"
 * @on: the date on which the rules apply
 * @error: return location for an error
 *
 * Gets the policy for an area on a date. If the area has no arrangements in force,
 * [method@Catalogue.get_policy] fails, but this function falls back to other rules.
 *
 * It leaves out the model arrangements, so most councils get no levels of need, executive or pooled
 * fund. To get all five subjects for any council, use [method@Area.find_policy].
 *
 * If the area's last edition has expired, the policy has that edition's local rules, with the
 * national duties and timescales in force on @on. Before the area's first edition, and for an
 * English local authority that has no pack, it has only the national rules.
 * [method@Policy.get_notice] says which applies. Show that notice above each answer.
 *
 * @name can also be a district, an abolished council, or an ONS or DfE code. The notice then says
 * which council was used.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_AREA, with the closest match; %SAFEGUARD_ERROR_NO_EDITION if
 * the national rules do not cover the date; %SAFEGUARD_ERROR_IMPOSSIBLE_DATE; and the errors of
 * [method@Catalogue.get_policy].
 *
 * Returns: (transfer full): the policy
 *
 * Since: 1.1
 */
SafeguardPolicy *
safeguard_catalogue_get_policy_or_lapsed (SafeguardCatalogue *self,
                                          const char *name,
                                          const GDate *on,
                                          GError **error)
{
  g_return_val_if_fail (
      SAFEGUARD_IS_CATALOGUE (self) && safeguard_catalogue_peek_editions (self) != NULL, NULL);
  g_return_val_if_fail (name != NULL, NULL);
  g_return_val_if_fail (on != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardDayNumber day = safeguard_day_number_from_date (on);

  if (day != 0)
    return safeguard_catalogue_get_lapsed_on (self, name, day, error);

  safeguard_error_set (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL, NULL, "the date is not valid");
  return NULL;
}

/**
 * safeguard_catalogue_get_policy_with_model:
 * @self: a catalogue
 * @name: the name or id of an area, such as "Hull"
 * @on: the date on which the rules apply
 * @error: return location for an error
 *
 * Gets the same policy as [method@Catalogue.get_policy_or_lapsed], and uses libsafeguard's model
 * arrangements for any rules that are missing. The model applies from 15 December 2023. It never
 * replaces a national or local rule.
 *
 * A rule from the model is only a suggestion. Show [method@Summary.get_rule] with each answer, so
 * that the reader knows whose rule it is.
 *
 * Errors: the same as [method@Catalogue.get_policy_or_lapsed].
 *
 * Returns: (transfer full): the policy
 *
 * Since: 1.3
 */
SafeguardPolicy *
safeguard_catalogue_get_policy_with_model (SafeguardCatalogue *self,
                                           const char *name,
                                           const GDate *on,
                                           GError **error)
{
  g_return_val_if_fail (
      SAFEGUARD_IS_CATALOGUE (self) && safeguard_catalogue_peek_editions (self) != NULL, NULL);
  g_return_val_if_fail (name != NULL, NULL);
  g_return_val_if_fail (on != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardDayNumber day = safeguard_day_number_from_date (on);

  if (day != 0)
    return safeguard_catalogue_get_best (self, name, day, TRUE, error);

  safeguard_error_set (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL, NULL, "the date is not valid");
  return NULL;
}

/**
 * safeguard_policy_get_notice:
 * @self: a policy
 *
 * Gets the notice to show above any answer from this policy. It says if the area's own
 * arrangements have expired or are not included. If the policy was requested by district,
 * abolished council or code, it also says which council was used.
 *
 * Returns: (transfer none) (nullable): one or two sentences, or %NULL if the council was requested
 *   by name and its own policy is in force
 *
 * Since: 1.1
 */
const char *
safeguard_policy_get_notice (SafeguardPolicy *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_POLICY (self) && safeguard_policy_peek_layers (self) != NULL,
                        NULL);

  return safeguard_layers_get_notice (safeguard_policy_peek_layers (self));
}

/**
 * safeguard_policy_get_lapsed:
 * @self: a policy
 *
 * Gets the last date on which the area's own edition was in force, if it had expired by the date
 * of the policy.
 *
 * Returns: (transfer full) (nullable): a new date, or %NULL if the policy does not use an expired
 *   edition
 *
 * Since: 1.1
 */
GDate *
safeguard_policy_get_lapsed (SafeguardPolicy *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_POLICY (self) && safeguard_policy_peek_layers (self) != NULL,
                        NULL);

  SafeguardDayNumber day = safeguard_layers_get_lapsed (safeguard_policy_peek_layers (self));

  return day != 0 ? safeguard_day_number_to_date (day) : NULL;
}
