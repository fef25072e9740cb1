/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the changes in order, with the areas affected. */
#include "safeguard-news-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-json-strings-private.h"
#include "safeguard-join-private.h"

static const char *const topics[] = {
    [SAFEGUARD_NEWS_TOPIC_PROBLEMS] = "problems",
    [SAFEGUARD_NEWS_TOPIC_CONTACTS] = "contacts",
    [SAFEGUARD_NEWS_TOPIC_LIMITS] = "limits",
    [SAFEGUARD_NEWS_TOPIC_LEVELS] = "levels",
    [SAFEGUARD_NEWS_TOPIC_EDITIONS] = "editions",
    [SAFEGUARD_NEWS_TOPIC_LAW] = "law",
    [SAFEGUARD_NEWS_TOPIC_INCIDENTS] = "incidents",
    [SAFEGUARD_NEWS_TOPIC_DISAGREEMENTS] = "disagreements",
    [SAFEGUARD_NEWS_TOPIC_SEATS] = "seats",
    [SAFEGUARD_NEWS_TOPIC_MONEY] = "money",
    [SAFEGUARD_NEWS_TOPIC_OTHER] = "other",
};

static gboolean
is_of (const SafeguardNewsItem *change, const char *area)
{
  return g_ptr_array_find_with_equal_func (change->areas, area, g_str_equal, NULL);
}

/* A change to a pack affects every area that builds on it. Other changes are found area by area. */
static gboolean
is_pack_change (const SafeguardNewsItem *change)
{
  return change->is_of_pack || change->topic == SAFEGUARD_NEWS_TOPIC_EDITIONS
         || change->past != NULL;
}

gboolean
safeguard_news_affects_area (const SafeguardNews *self, const SafeguardNewsItem *change)
{
  return self->area == NULL || is_pack_change (change) || is_of (change, self->area);
}

static SafeguardPack *
find_pack (const SafeguardNews *self, const char *id)
{
  SafeguardPack *pack = NULL;

  for (guint i = 0; id != NULL && pack == NULL && i < 2; i++)
    pack = safeguard_editions_find (safeguard_catalogue_peek_editions (self->sides[1 - i]), id);

  return pack;
}

/* The areas that build on @area, except those in @but, in alphabetical order. */
static GPtrArray *
list_dependent_areas (const SafeguardNews *self, const char *area, const GPtrArray *but)
{
  GHashTable *upon = area != NULL ? g_hash_table_lookup (self->upon, area) : NULL;
  g_autoptr (GHashTable) left_out = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *areas = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer name;

  if (upon == NULL)
    return areas;
  for (guint i = 0; but != NULL && i < but->len; i++)
    g_hash_table_add (left_out, g_ptr_array_index (but, i));
  g_hash_table_iter_init (&iter, upon);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    if (!g_hash_table_contains (left_out, name))
      g_ptr_array_add (areas, name);
  g_ptr_array_sort (areas, safeguard_compare_strings);

  return areas;
}

#define MAX_NAMED 3

/* "Kent, Leeds and Wigan", "Kent, Leeds and 12 more areas" */
static void
append_areas (GString *text, const GPtrArray *areas)
{
  guint n = areas->len > MAX_NAMED ? MAX_NAMED - 1 : areas->len;

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *name = safeguard_area_to_name (g_ptr_array_index (areas, i));

      safeguard_join_append (text, i, i + 1 == areas->len, name);
    }
  if (n < areas->len)
    g_string_append_printf (text, " and %u more areas", areas->len - n);
}

static gboolean
is_national (const SafeguardNews *self, const SafeguardNewsItem *change)
{
  GHashTable *upon = g_hash_table_lookup (self->upon, g_ptr_array_index (change->areas, 0));

  return is_of (change, SAFEGUARD_NEWS_NATIONAL)
         || (is_pack_change (change) && upon != NULL
             && g_hash_table_contains (upon, SAFEGUARD_NEWS_NATIONAL));
}

/* "concerns", "every_area", "areas" and "but". */
static void
write_affected_areas (const SafeguardNews *self,
                      const SafeguardNewsItem *change,
                      SafeguardJson *builder)
{
  gboolean national = is_national (self, change), of_pack = is_pack_change (change);
  const SafeguardPack *cited = find_pack (self, safeguard_news_item_get_edition (change));
  const char *layer = national        ? SAFEGUARD_NEWS_NATIONAL
                      : of_pack       ? g_ptr_array_index (change->areas, 0)
                      : cited != NULL ? safeguard_pack_get_area (cited)
                                      : NULL;
  /* For a pack, every area that builds on it. Otherwise only those with their own rule. */
  g_autoptr (GPtrArray) others = list_dependent_areas (self, layer, of_pack ? NULL : change->areas);
  const GPtrArray *areas = of_pack && others->len > 0 ? others : change->areas;
  g_autoptr (GString) whom = g_string_new (NULL);
  gboolean has_but = national && !of_pack && others->len > 0;

  if (national)
    g_string_append (whom, has_but ? "every area except " : "every area");
  if (has_but)
    append_areas (whom, others);
  if (!national && layer != NULL && (of_pack || others->len == 0)
      && (areas->len > 1 || strcmp (layer, g_ptr_array_index (areas, 0)) != 0)
      && !g_str_has_prefix (layer, SAFEGUARD_NEWS_NATIONAL))
    {
      g_autofree char *name = safeguard_area_to_name (layer);

      g_string_printf (whom, "all areas in %s", name);
    }
  if (whom->len == 0)
    append_areas (whom, areas);
  safeguard_json_add_text (builder, "concerns", whom->str);
  safeguard_json_add_boolean (builder, "every_area", national);
  safeguard_json_add_strings (builder, "areas", national ? NULL : areas);
  safeguard_json_add_strings (builder, "but", has_but ? others : NULL);
}

static void
write_change (const SafeguardNews *self, const SafeguardNewsItem *change, SafeguardJson *builder)
{
  static const char *const sides[] = {"was", "is"};

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "topic", topics[change->topic]);
  write_affected_areas (self, change, builder);
  safeguard_json_add_text (builder, "about", change->about);
  safeguard_json_add_text (builder, "message", change->says);
  safeguard_json_add_day (builder, "from", change->from);
  safeguard_json_add_strings (builder, "cases", change->cases);
  for (guint side = 0; side < 2; side++)
    {
      safeguard_json_set_name (builder, sides[side]);
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "says", change->values[side]);
      safeguard_json_add_list (builder, "citations", change->citations[side],
                               safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_object (builder);
}

/* Within a rank, the change that affects most areas comes first. Ties keep their order. */
static int
compare_changes (gconstpointer a, gconstpointer b)
{
  const SafeguardNewsItem *one = *(const SafeguardNewsItem *const *)a;
  const SafeguardNewsItem *two = *(const SafeguardNewsItem *const *)b;
  int order = g_strcmp0 (one->past, two->past);

  if (order != 0)
    return order;
  if (one->topic != two->topic)
    return one->topic < two->topic ? -1 : 1;
  if (one->rank != two->rank)
    return one->rank < two->rank ? -1 : 1;

  return (one->areas->len < two->areas->len) - (one->areas->len > two->areas->len);
}

/* Writes the changes from @at that share an edition, or have none. Returns the start of the next
 * group. */
static guint
write_changes (const SafeguardNews *self,
               const GPtrArray *sorted,
               guint at,
               const char *past,
               SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, "changes");
  for (; at < sorted->len; at++)
    {
      const SafeguardNewsItem *change = g_ptr_array_index (sorted, at);

      if (g_strcmp0 (change->past, past) != 0)
        break;
      write_change (self, change, builder);
    }
  safeguard_json_end_array (builder);

  return at;
}

static void
write_past (const SafeguardNews *self, const GPtrArray *sorted, guint at, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, "past");
  while (at < sorted->len)
    {
      const char *id = ((const SafeguardNewsItem *)g_ptr_array_index (sorted, at))->past;
      const SafeguardPack *pack = find_pack (self, id);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "edition", id);
      safeguard_json_add_text (builder, "area", safeguard_pack_get_area (pack));
      safeguard_json_add_day (builder, "to", safeguard_pack_get_to (pack));
      at = write_changes (self, sorted, at, id, builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
write_new_area (const SafeguardNews *self, const char *area, SafeguardJson *builder)
{
  const GPtrArray *editions
      = safeguard_editions_get_of (safeguard_catalogue_peek_editions (self->sides[1]), area);
  g_autofree char *name = safeguard_area_to_name (area);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "area", area);
  safeguard_json_add_text (builder, "name", name);
  safeguard_json_add_day (builder, "from",
                          editions->len > 0 ? safeguard_pack_get_from (editions->pdata[0]) : 0);
  safeguard_json_end_object (builder);
}

static void
write_detail (const SafeguardDetail *detail, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "edition", detail->edition);
  safeguard_json_add_text (builder, "path", detail->path);
  safeguard_json_add_text (builder, "how",
                           !detail->is_there[0]   ? "added"
                           : !detail->is_there[1] ? "removed"
                                                  : "altered");
  safeguard_json_add_text (builder, "was", detail->values[0]);
  safeguard_json_add_text (builder, "is", detail->values[1]);
  safeguard_json_end_object (builder);
}

gboolean
safeguard_news_has_any (const SafeguardNews *self)
{
  return self->changes->len > 0 || self->text_changes->len > 0 || self->new_areas->len > 0
         || self->details->len > 0 || self->rewordings->len > 0;
}

/* (transfer container) */
static GPtrArray *
sort (const GPtrArray *changes)
{
  GPtrArray *sorted = g_ptr_array_new ();

  g_ptr_array_extend (sorted, (GPtrArray *)changes, NULL, NULL);
  g_ptr_array_sort (sorted, compare_changes);

  return sorted;
}

static void
write_details (const char *name, const GArray *details, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, name);
  for (guint i = 0; i < details->len; i++)
    write_detail (&g_array_index (details, SafeguardDetail, i), builder);
  safeguard_json_end_array (builder);
}

void
safeguard_news_write (const SafeguardNews *self, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) sorted = sort (self->changes);
  g_autoptr (GPtrArray) texts = sort (self->text_changes);

  safeguard_json_add_text (builder, "area", self->area);
  safeguard_json_add_day (builder, "on", self->today);
  write_past (self, sorted, write_changes (self, sorted, 0, NULL, builder), builder);
  safeguard_json_begin_list (builder, "text_changes");
  for (guint i = 0; i < texts->len; i++)
    write_change (self, g_ptr_array_index (texts, i), builder);
  safeguard_json_end_array (builder);
  safeguard_json_begin_list (builder, "new_areas");
  for (guint i = 0; i < self->new_areas->len; i++)
    write_new_area (self, g_ptr_array_index (self->new_areas, i), builder);
  safeguard_json_end_array (builder);
  write_details ("details", self->details, builder);
  safeguard_json_add_integer (builder, "reworded", self->rewordings->len);
  write_details ("rewordings", self->rewordings, builder);
}
