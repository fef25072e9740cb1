/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the changed packs, the areas that build on them, and the dates to compare. */
#include "safeguard-news-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-compare-private.h"
#include "safeguard-error-parts-private.h"
#include "safeguard-list-private.h"
#include "safeguard-text-private.h"

/* A pack that is not the same on both sides. */
typedef struct
{
  SafeguardPack *packs[2]; /* borrowed; NULL if that side lacks it */
  GHashTable *told;        /* its rules that have been reported */
  gboolean answers;        /* it is in use today or on a future date */
} Altered;

typedef struct
{
  SafeguardNews *news;
  SafeguardEditions *editions[2];
  GPtrArray *altered;  /* of Altered */
  GHashTable *by_id;   /* the same, borrowed */
  GHashTable *by_area; /* to an array of them */
  GHashTable *known;   /* from a change's message to the change */
} Making;

static void
altered_free (gpointer data)
{
  g_hash_table_unref (((Altered *)data)->told);
  g_free (data);
}

static SafeguardPack *
latest (const Altered *self)
{
  return self->packs[self->packs[1] != NULL];
}

static void
add_altered (Making *self, SafeguardPack *first, SafeguardPack *second)
{
  Altered *altered = g_new (Altered, 1);

  *altered = (Altered){
      {first, second}, g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL), FALSE};
  g_ptr_array_add (self->altered, altered);
  g_hash_table_insert (self->by_id, (gpointer)safeguard_pack_get_id (latest (altered)), altered);
  for (guint side = 0; side < 2; side++)
    {
      if (altered->packs[side] == NULL)
        continue;

      gpointer area = (gpointer)safeguard_pack_get_area (altered->packs[side]);

      if (!g_hash_table_contains (self->by_area, area))
        g_hash_table_insert (self->by_area, area, g_ptr_array_new ());
      g_ptr_array_add (g_hash_table_lookup (self->by_area, area), altered);
    }
}

static gboolean
is_same (SafeguardPack *one, SafeguardPack *two)
{
  return strcmp (safeguard_pack_get_digest (one), safeguard_pack_get_digest (two)) == 0
         || safeguard_node_equal (safeguard_pack_get_root (one), safeguard_pack_get_root (two));
}

/* Returns every area with a pack on either side, starting with the national rules. */
static GPtrArray *
find_altered (Making *self)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *areas = g_ptr_array_new ();

  g_hash_table_add (seen, (gpointer)SAFEGUARD_NEWS_NATIONAL);
  for (guint side = 2; side-- > 0;)
    for (guint i = 0; i < safeguard_editions_get_n_packs (self->editions[side]); i++)
      {
        SafeguardPack *pack = safeguard_editions_get_pack (self->editions[side], i);
        SafeguardPack *other
            = safeguard_editions_find (self->editions[1 - side], safeguard_pack_get_id (pack));

        if (g_hash_table_add (seen, (gpointer)safeguard_pack_get_area (pack)))
          g_ptr_array_add (areas, (gpointer)safeguard_pack_get_area (pack));
        if (side == 1 && (other == NULL || !is_same (other, pack)))
          add_altered (self, other, pack);
        else if (other == NULL)
          add_altered (self, pack, NULL);
      }
  g_ptr_array_sort (areas, safeguard_compare_strings);
  g_ptr_array_insert (areas, 0, (gpointer)SAFEGUARD_NEWS_NATIONAL);

  return areas;
}

/* The area, and everything that any of its editions builds on. (transfer container) */
static GPtrArray *
list_base_areas (const Making *self, const char *area)
{
  GPtrArray *below = g_ptr_array_new ();

  g_ptr_array_add (below, (gpointer)area);
  if (safeguard_authorities_has (area)
      || safeguard_editions_find_area (self->editions[1], area) == NULL)
    safeguard_texts_add_once (below, SAFEGUARD_NEWS_NATIONAL);
  for (guint at = 0; at < below->len; at++)
    for (guint side = 0; side < 2; side++)
      {
        const GPtrArray *packs
            = safeguard_editions_get_of (self->editions[side], g_ptr_array_index (below, at));

        for (guint i = 0; i < packs->len; i++)
          for (const char *const *on = safeguard_pack_get_builds_on (g_ptr_array_index (packs, i));
               *on != NULL; on++)
            safeguard_texts_add_once (below, *on);
      }

  return below;
}

/* Today, and each future date when a changed pack of @below starts or expires. Empty if none has
 * changed. */
static GArray *
list_days (const Making *self, const GPtrArray *below)
{
  GArray *days = g_array_new (FALSE, FALSE, sizeof (SafeguardDayNumber));

  for (guint at = 0; at < below->len; at++)
    {
      const GPtrArray *all = g_hash_table_lookup (self->by_area, g_ptr_array_index (below, at));

      for (guint i = 0; all != NULL && i < 2 * all->len; i++)
        {
          const SafeguardPack *pack = ((Altered *)g_ptr_array_index (all, i / 2))->packs[i % 2];

          if (pack == NULL)
            continue;

          SafeguardDayNumber turns[]
              = {self->news->today, MAX (safeguard_pack_get_from (pack), self->news->today),
                 MAX (safeguard_pack_get_to (pack) + 1, self->news->today)};

          g_array_append_vals (days, turns, G_N_ELEMENTS (turns));
        }
    }
  g_array_sort (days, safeguard_compare_days);

  return days;
}

/* Uses a temporary catalogue, so that hundreds of compiled policies do not stay in memory. */
static SafeguardPolicy *
get_policy (
    const Making *self, guint side, const char *area, SafeguardDayNumber day, GError **error)
{
  g_autoptr (SafeguardCatalogue) catalogue
      = safeguard_catalogue_new_over (NULL, safeguard_editions_ref (self->editions[side]),
                                      safeguard_list_new_empty (SAFEGUARD_TYPE_ISSUE));

  return safeguard_catalogue_get_lapsed_on (
      catalogue,
      safeguard_catalogue_find_area (catalogue, area) != NULL ? area : SAFEGUARD_NEWS_NATIONAL, day,
      error);
}

/* Takes @change, and merges it with the same change in another area. */
static void
add_change (Making *self, SafeguardNewsItem *change, const char *area)
{
  const char *edition = safeguard_news_item_get_edition (change);
  g_autofree char *key = g_strdup_printf (
      "%s\n%s\n%s\n%s", change->says, change->values[0] != NULL ? change->values[0] : "",
      change->values[1] != NULL ? change->values[1] : "", edition != NULL ? edition : "");
  GPtrArray *alike = g_hash_table_lookup (self->known, key);
  SafeguardNewsItem *same = NULL;

  if (alike == NULL)
    g_hash_table_insert (self->known, g_steal_pointer (&key), alike = g_ptr_array_new ());
  for (guint i = 0; same == NULL && i < alike->len; i++)
    {
      SafeguardNewsItem *other = g_ptr_array_index (alike, i);
      /* Areas are compared one after the other, each from today on. */
      gboolean is_told
          = change->past != NULL
            || strcmp (g_ptr_array_index (other->areas, other->areas->len - 1), area) == 0;

      if (is_told)
        {
          safeguard_news_item_free (change);
          return;
        }
      if (other->from == change->from)
        same = other;
    }
  if (same == NULL)
    {
      same = change;
      g_ptr_array_add (alike, change);
      g_ptr_array_add (self->news->changes, change);
    }
  else
    safeguard_news_item_free (change);
  g_ptr_array_add (same->areas, g_strdup (area));
}

static void
add_problem (
    Making *self, const char *area, const char *what, const GError *error, const char *past)
{
  SafeguardNewsItem *change = safeguard_news_item_new (
      SAFEGUARD_NEWS_TOPIC_PROBLEMS, g_strdup (what),
      g_strdup_printf ("%s: %s", what, safeguard_error_remove_tags (error)));

  change->past = g_strdup (past);
  add_change (self, change, area);
}

/* The start of the new pack that the change cites, or of the area's own. Returns 0 for a
 * correction. */
static SafeguardDayNumber
find_first_day (const Making *self, const SafeguardNewsItem *change, SafeguardPolicy *second)
{
  const char *cited = safeguard_news_item_get_edition (change);
  const char *const *layers = safeguard_policy_get_layers (second);
  const char *id = cited != NULL && g_strv_contains (layers, cited)
                       ? cited
                       : safeguard_policy_get_edition (second);
  const Altered *altered = g_hash_table_lookup (self->by_id, id);

  return altered != NULL && altered->packs[0] == NULL ? safeguard_pack_get_from (altered->packs[1])
                                                      : 0;
}

static void
note_layers (Making *self, SafeguardPolicy *policy, GHashTable *told, gboolean answers)
{
  for (const char *const *id = safeguard_policy_get_layers (policy); *id != NULL; id++)
    {
      Altered *altered = g_hash_table_lookup (self->by_id, *id);
      GHashTableIter iter;
      gpointer rule;

      if (altered == NULL)
        continue;
      altered->answers |= answers;
      g_hash_table_iter_init (&iter, told);
      while (g_hash_table_iter_next (&iter, &rule, NULL))
        if (!g_hash_table_contains (altered->told, rule))
          g_hash_table_add (altered->told, g_strdup (rule));
    }
}

/* @past is the old edition that a past @day is compared for, or NULL. If the area @is_new, this
 * only checks that it loads. */
static void
compare_on (
    Making *self, const char *area, SafeguardDayNumber day, const char *past, gboolean is_new)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GHashTable) told = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (SafeguardPolicy) second = get_policy (self, 1, area, day, &error);
  g_autoptr (SafeguardPolicy) first
      = second != NULL && !is_new ? get_policy (self, 0, area, day, &error) : NULL;

  if (error != NULL)
    add_problem (self, area,
                 second == NULL ? "Cannot be used" : "The previous version cannot be read", error,
                 past);
  if (first != NULL
      && strcmp (safeguard_policy_get_digest (first), safeguard_policy_get_digest (second)) != 0)
    {
      g_autoptr (GPtrArray) changes = safeguard_news_compare_policies (first, second, told);

      g_ptr_array_set_free_func (changes, NULL);
      for (guint i = 0; i < changes->len; i++)
        {
          SafeguardNewsItem *change = g_ptr_array_index (changes, i);

          /* For a past edition, wording is listed with the pack's other rewordings. */
          if (past != NULL && change->is_wording)
            {
              safeguard_news_item_free (change);
              continue;
            }
          if (change->values[0] != NULL && change->values[1] != NULL)
            g_hash_table_add (told,
                              safeguard_news_make_text_key (change->values[0], change->values[1]));
          change->past = g_strdup (past);
          change->from = day > self->news->today ? day : find_first_day (self, change, second);
          add_change (self, change, area);
        }
      note_layers (self, first, told, past == NULL);
    }
  if (second != NULL)
    note_layers (self, second, told, past == NULL);
}

static gboolean
is_new_area (const Making *self, const char *area)
{
  return safeguard_editions_find_area (self->editions[0], area) == NULL
         && safeguard_editions_find_area (self->editions[1], area) != NULL;
}

static void
compare_area (Making *self, const char *area, const GPtrArray *below)
{
  g_autoptr (GArray) days = list_days (self, below);
  gboolean is_new = is_new_area (self, area);
  gboolean by_name_alone = is_new && self->news->area == NULL;

  if (is_new)
    g_ptr_array_add (self->news->new_areas,
                     (gpointer)safeguard_editions_find_area (self->editions[1], area));
  for (guint i = 0; !by_name_alone && i < below->len; i++)
    {
      const char *on = g_ptr_array_index (below, i);

      if (!g_hash_table_contains (self->news->upon, on))
        g_hash_table_insert (self->news->upon, g_strdup (on),
                             g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL));
      g_hash_table_add (g_hash_table_lookup (self->news->upon, on), g_strdup (area));
    }
  for (guint i = 0; i < days->len; i++)
    if (i == 0
        || safeguard_compare_days (&g_array_index (days, SafeguardDayNumber, i - 1),
                                   &g_array_index (days, SafeguardDayNumber, i))
               != 0)
      compare_on (self, area, g_array_index (days, SafeguardDayNumber, i), NULL, by_name_alone);
}

/* Regions and parts of the national rules are compared through the areas that build on them. */
static void
compare_areas (Making *self, const GPtrArray *areas)
{
  g_autoptr (GPtrArray) belows = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);
  g_autoptr (GHashTable) stood_on = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < areas->len; i++)
    {
      GPtrArray *below = list_base_areas (self, g_ptr_array_index (areas, i));

      g_ptr_array_add (belows, below);
      for (guint j = 1; j < below->len; j++)
        g_hash_table_add (stood_on, g_ptr_array_index (below, j));
    }
  for (guint i = 0; i < areas->len; i++)
    {
      const char *area = g_ptr_array_index (areas, i);
      GPtrArray *below = g_ptr_array_index (belows, i);

      if (!g_hash_table_contains (stood_on, area)
          || safeguard_texts_contain (below, SAFEGUARD_NEWS_NATIONAL)
          || g_strcmp0 (area, self->news->area) == 0)
        compare_area (self, area, below);
    }
}

/* --- the packs themselves */

/* "from 1 Apr 2027 to 31 Mar 2030", or NULL without a pack. */
static char *
describe_dates (const SafeguardPack *pack)
{
  if (pack == NULL)
    return NULL;

  SafeguardDayNumber last = safeguard_pack_get_to (pack);
  g_autofree char *from = safeguard_day_number_to_short_text (safeguard_pack_get_from (pack));
  g_autofree char *to = last != 0 ? safeguard_day_number_to_short_text (last) : NULL;

  return g_strconcat ("in force from ", from, to != NULL ? " to " : NULL, to, NULL);
}

/* A pack that the national rules are built on, such as the bank holidays. */
static gboolean
is_part_of_national (const Making *self, SafeguardPack *pack)
{
  const char *area = safeguard_pack_get_area (pack);
  g_autoptr (GPtrArray) below = list_base_areas (self, SAFEGUARD_NEWS_NATIONAL);

  return !safeguard_pack_is_overlay (pack) && strcmp (area, SAFEGUARD_NEWS_NATIONAL) != 0
         && safeguard_texts_contain (below, area);
}

/* An overlay on the national rules that cites nothing but law. */
static gboolean
is_legislation (SafeguardPack *pack)
{
  const SafeguardNode *sources = safeguard_pack_find (pack, "sources");

  if (!safeguard_pack_is_overlay (pack) || sources == NULL || sources->first == NULL
      || strcmp (safeguard_pack_get_area (pack), SAFEGUARD_NEWS_NATIONAL) != 0)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (source, sources)
    if (g_strcmp0 (safeguard_node_say (source, "law"), "true") != 0)
      return FALSE;

  return TRUE;
}

/* Reports that an edition was added, removed or given new dates. */
static void
report_edition (Making *self, const Altered *altered, const char *past)
{
  SafeguardPack *pack = latest (altered);
  const char *area = safeguard_pack_get_area (pack);
  const char *kind = safeguard_pack_is_overlay (pack) ? "overlay"
                     : is_new_area (self, area)       ? "pack"
                                                      : "edition";
  const char *title = safeguard_pack_get_title (pack) != NULL ? safeguard_pack_get_title (pack)
                                                              : safeguard_pack_get_id (pack);
  g_autofree char *was = describe_dates (altered->packs[0]);
  g_autofree char *is = describe_dates (altered->packs[1]);

  if (g_strcmp0 (was, is) == 0)
    return;
  /* Its effects are reported as changes to rules. */
  if ((was == NULL || is == NULL) && is_part_of_national (self, pack))
    {
      SafeguardDetail detail = {safeguard_pack_get_id (pack),
                                g_strdup ("title"),
                                {was != NULL ? title : NULL, is != NULL ? title : NULL},
                                {was != NULL, is != NULL}};

      g_array_append_val (self->news->details, detail);
      return;
    }

  SafeguardNewsItem *change = safeguard_news_item_new (
      SAFEGUARD_NEWS_TOPIC_EDITIONS, g_strdup (safeguard_pack_get_id (pack)),
      was == NULL  ? g_strdup_printf ("New %s \"%s\", %s", kind, title, is)
      : is == NULL ? g_strdup_printf ("The %s \"%s\" has been removed", kind, title)
                   : g_strdup_printf ("\"%s\": now %s, was %s", title, is, was));

  if (was == NULL && is_legislation (pack))
    {
      g_free (change->says);
      change->says = g_strconcat ("New law: ", title, NULL);
      change->from = safeguard_pack_get_from (pack);
    }
  change->values[0] = g_steal_pointer (&was);
  change->values[1] = g_steal_pointer (&is);
  change->past = g_strdup (past);
  g_ptr_array_add (change->areas, g_strdup (area));
  g_ptr_array_add (self->news->changes, change);
}

static void
report_pack (Making *self, const Altered *altered)
{
  SafeguardPack *pack = latest (altered);
  const char *area = safeguard_pack_get_area (pack);
  SafeguardDayNumber last = safeguard_last_day_of (pack);
  gboolean is_past = !altered->answers && last < self->news->today;
  const char *past = is_past ? safeguard_pack_get_id (pack) : NULL;
  gboolean in_both = altered->packs[0] != NULL && altered->packs[1] != NULL;

  /* A new area is only listed by name. */
  if (self->news->area == NULL && !safeguard_pack_is_overlay (pack) && is_new_area (self, area)
      && safeguard_texts_contain (self->news->new_areas, area))
    return;
  report_edition (self, altered, past);
  if (in_both && is_past)
    compare_on (self, area, last, past, FALSE);
  if (in_both)
    safeguard_news_compare_texts (self->news, altered->packs[0], altered->packs[1], altered->told,
                                  past);
}

/* Base packs come first, so that their changes are not repeated for each edition that builds on
 * them. */
static void
report_packs (Making *self)
{
  g_autoptr (GPtrArray) below
      = self->news->area != NULL ? list_base_areas (self, self->news->area) : NULL;

  for (guint local = 0; local < 2; local++)
    for (guint i = 0; i < self->altered->len; i++)
      {
        const Altered *altered = g_ptr_array_index (self->altered, i);
        const char *area = safeguard_pack_get_area (latest (altered));

        if ((strcmp (area, SAFEGUARD_NEWS_NATIONAL) != 0) == (local != 0)
            && (below == NULL || safeguard_texts_contain (below, area)))
          report_pack (self, altered);
      }
}

/* Drops the changes that affect only other areas, and separates wording from changes of rule. */
static void
sort_changes (SafeguardNews *news)
{
  gsize n = 0;
  g_autofree gpointer *all = g_ptr_array_steal (news->changes, &n);

  for (gsize i = 0; i < n; i++)
    {
      SafeguardNewsItem *change = all[i];

      if (safeguard_news_affects_area (news, change))
        g_ptr_array_add (change->is_wording ? news->text_changes : news->changes, change);
      else
        safeguard_news_item_free (change);
    }
}

static void
make (SafeguardNews *news)
{
  g_autoptr (GPtrArray) altered = g_ptr_array_new_with_free_func (altered_free);
  g_autoptr (GHashTable) by_id = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) by_area
      = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);
  g_autoptr (GHashTable) known
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
  Making self
      = {.news = news, .altered = altered, .by_id = by_id, .by_area = by_area, .known = known};

  for (guint side = 0; side < 2; side++)
    self.editions[side] = safeguard_catalogue_peek_editions (news->sides[side]);

  g_autoptr (GPtrArray) areas = find_altered (&self);

  if (news->area != NULL)
    {
      g_autoptr (GPtrArray) below = list_base_areas (&self, news->area);

      g_ptr_array_set_size (areas,
                            safeguard_texts_contain (below, SAFEGUARD_NEWS_NATIONAL) ? 1 : 0);
      safeguard_texts_add_once (areas, news->area);
    }
  compare_areas (&self, areas);
  report_packs (&self);
  sort_changes (news);
}

static void
clear_detail (gpointer data)
{
  g_free (((SafeguardDetail *)data)->path);
}

SafeguardNews *
safeguard_news_new (SafeguardCatalogue *before,
                    SafeguardCatalogue *after,
                    const char *area,
                    SafeguardDayNumber today,
                    GError **error)
{
  const char *found = area != NULL ? safeguard_catalogue_find_area (after, area) : NULL;

  if (area != NULL && found == NULL)
    found = safeguard_catalogue_find_area (before, area);
  if (area != NULL && found == NULL)
    {
      safeguard_catalogue_refuse_area (after, area, error);
      return NULL;
    }

  /* A date outside the national rules is not an error in a pack. */
  g_autoptr (SafeguardLayers) national = safeguard_editions_resolve_national (
      safeguard_catalogue_peek_editions (before), NULL, today, error);

  if (national == NULL)
    return NULL;

  SafeguardNews *self = g_new0 (SafeguardNews, 1);

  self->sides[0] = g_object_ref (before);
  self->sides[1] = g_object_ref (after);
  self->area = g_strdup (found);
  self->today = today;
  self->changes = g_ptr_array_new_with_free_func (safeguard_news_item_free);
  self->new_areas = g_ptr_array_new ();
  self->details = g_array_new (FALSE, FALSE, sizeof (SafeguardDetail));
  g_array_set_clear_func (self->details, clear_detail);
  self->text_changes = g_ptr_array_new_with_free_func (safeguard_news_item_free);
  self->rewordings = g_array_new (FALSE, FALSE, sizeof (SafeguardDetail));
  g_array_set_clear_func (self->rewordings, clear_detail);
  self->upon
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_hash_table_unref);
  make (self);

  return self;
}

void
safeguard_news_free (SafeguardNews *self)
{
  g_hash_table_unref (self->upon);
  g_array_unref (self->details);
  g_array_unref (self->rewordings);
  g_ptr_array_unref (self->text_changes);
  g_ptr_array_unref (self->new_areas);
  g_ptr_array_unref (self->changes);
  g_free (self->area);
  g_object_unref (self->sides[0]);
  g_object_unref (self->sides[1]);
  g_free (self);
}
