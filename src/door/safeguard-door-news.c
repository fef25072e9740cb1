/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "policy-news". This file chooses the two sets of packs to compare. */
#include "safeguard-request-private.h"

#include <string.h>

#include "safeguard-answer-summary-private.h"
#include "safeguard-authorities-private.h"
#include "safeguard-door-place-private.h"
#include "safeguard-list-private.h"
#include "safeguard-news-private.h"
#include "safeguard-releases-private.h"

typedef struct
{
  SafeguardCatalogue *sides[2];
  const char *versions[2];
  SafeguardDayNumber since; /* 0: not asked */
  gboolean has_given;       /* the second has packs that were named, and the first has not */
  gboolean is_pinned;       /* the first are the pinned packs, and the second are the newest */
  gboolean lacks_older;     /* no release is kept that is as old as was asked for */
} Compared;

static void
compared_clear (Compared *self)
{
  g_clear_object (&self->sides[0]);
  g_clear_object (&self->sides[1]);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Compared, compared_clear)

/* A version's date, or 0 if it is not valid. */
static SafeguardDayNumber
day_of (const char *version)
{
  g_autofree char *iso = g_strdelimit (g_strndup (version, strlen ("2026.12.26")), ".", '-');
  SafeguardDayNumber day = 0;

  return safeguard_day_number_parse (iso, NULL, &day, NULL) ? day : 0;
}

/* The newest among the published packs. */
static const char *
version_of (SafeguardCatalogue *catalogue)
{
  const GPtrArray *packs
      = safeguard_editions_peek_standing (safeguard_catalogue_peek_editions (catalogue));
  const char *newest = NULL;

  for (guint i = 0; i < packs->len; i++)
    if (g_strcmp0 (safeguard_pack_get_release (g_ptr_array_index (packs, i)), newest) > 0)
      newest = safeguard_pack_get_release (g_ptr_array_index (packs, i));

  return newest != NULL ? newest : safeguard_releases_get_own ();
}

static gboolean
has_given (SafeguardCatalogue *catalogue)
{
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (catalogue);

  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    if (safeguard_pack_get_precedence (safeguard_editions_get_pack (editions, i))
        == SAFEGUARD_PRECEDENCE_GIVEN)
      return TRUE;

  return FALSE;
}

/* The packs of @release, with the user's own installed packs from @now, so that those do not show
 * as changes. */
static SafeguardCatalogue *
combine_packs (SafeguardCatalogue *release, SafeguardCatalogue *now, GError **error)
{
  g_autoptr (SafeguardEditions) editions = safeguard_editions_new ();
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  SafeguardCatalogue *const from[] = {release, now};

  for (guint own = 0; own < 2; own++)
    {
      const GPtrArray *packs
          = safeguard_editions_peek_standing (safeguard_catalogue_peek_editions (from[own]));

      for (guint i = 0; i < packs->len; i++)
        if (!safeguard_pack_is_published (g_ptr_array_index (packs, i)) == (own != 0))
          safeguard_editions_add (editions, g_ptr_array_index (packs, i), log);
    }

  return safeguard_issue_log_check (log, error)
             ? safeguard_catalogue_new_over (NULL, g_steal_pointer (&editions),
                                             safeguard_list_new_empty (SAFEGUARD_TYPE_ISSUE))
             : NULL;
}

/* The newest release on the requested date, or otherwise the one before the current packs. */
static const char *
choose_version (Compared *self)
{
  const char *const *kept = safeguard_releases_list ();
  const char *now = self->versions[1], *chosen = NULL;

  if (self->since != 0 ? day_of (now) <= self->since : self->has_given)
    return now;
  for (guint i = 0; kept[i] != NULL && strcmp (kept[i], now) < 0; i++)
    if (self->since == 0 || day_of (kept[i]) <= self->since)
      chosen = kept[i];
  self->lacks_older = chosen == NULL;

  return chosen != NULL ? chosen : strcmp (kept[0], now) < 0 ? kept[0] : now;
}

static gboolean
choose_sides (Compared *self, SafeguardCatalogue *now, GError **error)
{
  SafeguardCatalogue *newest = safeguard_catalogue_peek_newest (now);

  self->has_given = has_given (now);
  self->is_pinned = newest != NULL && self->since == 0 && !self->has_given;
  self->sides[1] = g_object_ref (self->is_pinned ? newest : now);
  self->versions[1] = version_of (self->sides[1]);
  self->versions[0] = self->is_pinned ? version_of (now) : choose_version (self);

  g_autoptr (SafeguardCatalogue) release
      = strcmp (self->versions[0], version_of (now)) == 0
            ? g_object_ref (now)
            : safeguard_releases_open (self->versions[0], NULL, error);

  self->sides[0] = release != NULL ? combine_packs (release, now, error) : NULL;

  return self->sides[0] != NULL;
}

static char *
say_version (const char *version)
{
  return day_of (version) != 0 ? safeguard_day_number_to_short_text (day_of (version))
                               : g_strdup (version);
}

/* What is compared, or that nothing differs. */
static char *
make_headline (const Compared *self, const SafeguardNews *news)
{
  gboolean any = safeguard_news_has_any (news);
  g_autofree char *name = news->area != NULL ? safeguard_area_to_name (news->area) : NULL;
  g_autofree char *whom = g_strconcat (name != NULL ? " for " : "", name, NULL);
  g_autofree char *first = say_version (self->versions[0]);
  g_autofree char *second = say_version (self->versions[1]);

  if (self->is_pinned)
    return g_strdup_printf (any ? "The %s packs are pinned. Changes in the %s packs%s"
                                : "The %s packs are pinned. The %s packs would change nothing%s.",
                            first, second, whom);
  if (self->has_given && self->since == 0)
    return g_strdup_printf (
        any ? "Changes in the given packs%s" : "The given packs would change nothing%s.", whom);

  return g_strdup_printf (any ? "Changes%s since the %s packs%s"
                              : "Nothing has changed%s since the %s packs%s.",
                          whom, first, self->has_given ? ", including the given packs" : "");
}

/* NULL if the release that was asked for is kept. */
static char *
make_notice (const Compared *self)
{
  if (!self->lacks_older)
    return NULL;

  g_autofree char *oldest = say_version (self->versions[0]);

  return g_strdup_printf (
      "Packs from before %s are not included, so earlier changes are not shown.", oldest);
}

static void
write_summary (const SafeguardRequest *request,
               const Compared *compared,
               const SafeguardNews *news,
               const char *area,
               SafeguardJson *builder)
{
  SafeguardSummaryParts parts = safeguard_answer_summary_begin ();
  g_autoptr (SafeguardPlaceNote) place
      = area != NULL ? safeguard_catalogue_find_place (compared->sides[1], area, 0) : NULL;
  g_autofree char *notice = make_notice (compared);
  g_autofree char *first = say_version (compared->versions[0]);
  g_autofree char *changes = safeguard_headline_count (news->changes->len, "change", "changes");

  if (!safeguard_news_has_any (news))
    parts.headline = make_headline (compared, news);
  else
    parts.headline = g_strdup_printf (
        "The %s packs have %s to the rules since the %s packs.%s",
        compared->has_given   ? "given"
        : compared->is_pinned ? "newest"
                              : "current",
        changes, first, news->changes->len == 0 ? " They also differ in other ways." : "");
  safeguard_summary_add_notice (&parts, notice);
  if (news->text_changes->len > 0)
    safeguard_summary_add_notice (&parts, "Some text that could affect a rule has been reworded. "
                                          "Check that its meaning is the same.");
  safeguard_summary_add_notice (&parts, place != NULL ? place->says : NULL);
  safeguard_answer_summary_write (request, &parts, builder);
}

/* A day, or a version. */
static void
read_since (SafeguardRequest *request, SafeguardDayNumber *since)
{
  const SafeguardNode *node = safeguard_node_get (request->root, "since");

  if (node != NULL && node->text != NULL && strspn (node->text, "0123456789") == 4
      && node->text[4] == '.')
    *since = day_of (node->text);
  if (*since == 0)
    safeguard_node_as_day (node, request->log, since);
}

gboolean
safeguard_door_policy_news (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const char *area
      = safeguard_node_as_text (safeguard_node_get (request->root, "policy"), request->log);
  SafeguardDayNumber day = request->on != 0 ? request->on : request->today;
  g_auto (Compared) compared = {0};

  read_since (request, &compared.since);
  if (!safeguard_request_check (request, error)
      || !choose_sides (&compared, safeguard_door_peek_catalogue (request->door), error))
    return FALSE;
  for (guint side = 0; side < 2 && request->known != G_MAXINT64; side++)
    {
      g_autoptr (SafeguardCatalogue) all = compared.sides[side];

      compared.sides[side] = safeguard_catalogue_as_known_at (all, request->known);
    }
  /* Nothing here reads a clock. */
  if (day == 0)
    day = MAX (day_of (compared.versions[1]), day_of (safeguard_releases_get_own ()));

  g_autoptr (SafeguardNews) news
      = safeguard_news_new (compared.sides[0], compared.sides[1], area, day, error);

  if (news == NULL)
    {
      if (error != NULL && g_error_matches (*error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_AREA))
        safeguard_request_place (request, "policy", error);
      return FALSE;
    }

  g_autofree char *headline = make_headline (&compared, news);
  g_autofree char *notice = make_notice (&compared);

  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "headline", headline);
  safeguard_json_add_text (builder, "notice", notice);
  safeguard_json_add_boolean (builder, "changed", safeguard_news_has_any (news));
  safeguard_json_add_text (builder, "first_version", compared.versions[0]);
  safeguard_json_add_text (builder, "second_version", compared.versions[1]);
  safeguard_json_add_boolean (builder, "given", compared.has_given);
  safeguard_news_write (news, builder);
  write_summary (request, &compared, news, area, builder);
  safeguard_json_end_object (builder);
  safeguard_door_add_place (compared.sides[1], area, builder);

  return TRUE;
}
