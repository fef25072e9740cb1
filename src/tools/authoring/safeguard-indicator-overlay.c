/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a partnership's table of indicators as an overlay. */
#include "safeguard-indicator-table-private.h"

#include <string.h>

#include "safeguard-short-private.h"

#define HIGHEST SAFEGUARD_GRADE_CHILD_PROTECTION
#define KEY_LINE "\n          "

/* The reader has already removed line breaks and control characters from @text. */
static void
add_quoted (GString *out, const char *before, const char *text)
{
  g_string_append_printf (out, "%s\"", before);
  for (const char *c = text; *c != '\0'; c++)
    g_string_append_c (g_string_append (out, *c == '"' || *c == '\\' ? "\\" : ""), *c);
  g_string_append_c (out, '"');
}

/* Expired levels do not count, and nor do those in the overlay @id, which is being replaced. */
static gboolean
has_own_levels (const SafeguardLayers *layers, const char *id)
{
  SafeguardPack *pack = NULL;
  const SafeguardNode *levels = safeguard_layers_get (layers, "thresholds.levels", &pack);

  if (levels == NULL)
    levels = safeguard_layers_get (layers, "thresholds.unnumbered-levels", &pack);

  return levels != NULL && levels->n_children > 0 && !g_str_equal (safeguard_pack_get_id (pack), id)
         && safeguard_pack_get_basis (pack) != SAFEGUARD_BASIS_EXPIRED;
}

static int
compare_columns (gconstpointer one, gconstpointer other)
{
  const SafeguardLevelColumn *a = *(SafeguardLevelColumn *const *)one,
                             *b = *(SafeguardLevelColumn *const *)other;

  return a->grades != b->grades ? (int)a->grades - (int)b->grades : (int)a->number - (int)b->number;
}

/* Writes nothing unless the columns make one set of levels that covers the national duties. */
static gboolean
write_levels (SafeguardIndicatorTable *table, GString *out)
{
  static const char *const duties[]
      = {NULL, "universal", "early-help", "early-help", "section-17", "section-47"};
  const char *level_for[HIGHEST + 1] = {NULL};
  g_autoptr (GString) levels = g_string_new ("  levels:\n");
  g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);
  guint highest = 0;

  g_ptr_array_sort (table->columns, compare_columns);
  for (guint i = 0; i < table->columns->len; i++)
    {
      SafeguardLevelColumn *column = table->columns->pdata[i];
      const char *name = *column->name != '\0' ? column->name : column->heading, *before = ": [";
      char *id = safeguard_short_make_id (name);

      g_ptr_array_add (table->memory, id);
      column->level = id;
      if (i >= 9 || !g_ascii_isalpha (*id) || strlen (name) > 60 || !g_hash_table_add (ids, id)
          || (column->number != 0 && column->number != i + 1)
          || g_bit_nth_lsf (column->grades, -1) < (int)highest)
        return FALSE;
      highest = column->grade;
      add_quoted (levels, "    ", name);
      for (guint grade = 1; grade <= HIGHEST; grade++)
        if (column->grades & 1u << grade)
          {
            g_string_append_printf (levels, "%s%s", before, duties[grade]);
            before = ", ";
            level_for[grade] = level_for[grade] != NULL ? level_for[grade] : id;
          }
      g_string_append (levels, "]\n");
    }
  if (table->has_mixed_headings || level_for[HIGHEST] == NULL
      || level_for[SAFEGUARD_GRADE_CHILD_IN_NEED] == NULL
      || (level_for[SAFEGUARD_GRADE_EARLY_HELP] == NULL
          && level_for[SAFEGUARD_GRADE_TARGETED_HELP] == NULL))
    return FALSE;
  g_string_append_printf (out, "%s  level-for:\n", levels->str);
  for (guint grade = 1; grade <= HIGHEST; grade++)
    if (level_for[grade] != NULL)
      g_string_append_printf (out, "    %s: %s\n", safeguard_grade_to_id (grade), level_for[grade]);

  return TRUE;
}

/* --- A reviewed table does not show ids, signs or ages, so unchanged lines keep theirs. */

static const SafeguardIndicatorTopic *
find_known_topic (const GPtrArray *known, const char *name)
{
  for (guint i = 0; known != NULL && i < known->len; i++)
    if (g_str_equal (((SafeguardIndicatorTopic *)known->pdata[i])->name, name))
      return known->pdata[i];

  return NULL;
}

static const SafeguardTopicRow *
find_known_row (const SafeguardIndicatorTopic *topic, const char *says)
{
  for (guint i = 0; topic != NULL && i < topic->rows->len; i++)
    if (g_str_equal (((SafeguardTopicRow *)topic->rows->pdata[i])->says, says))
      return topic->rows->pdata[i];

  return NULL;
}

/* A line may have moved to another topic, or its topic may have been renamed. */
static const SafeguardTopicRow *
find_moved_row (const GPtrArray *known, const char *says)
{
  const SafeguardTopicRow *row = NULL;

  for (guint i = 0; known != NULL && row == NULL && i < known->len; i++)
    row = find_known_row (known->pdata[i], says);

  return row;
}

static void
add_optional (GString *out, const char *before, const char *text)
{
  if (text != NULL)
    add_quoted (out, before, text);
}

static void
write_known_topic (const SafeguardIndicatorTopic *topic, GString *out)
{
  add_optional (out, "\n      group: ", topic->group);
  add_optional (out, "\n      part: ", topic->part);
  if (topic->asks == NULL || topic->asks->n_children == 0)
    return;
  g_string_append (out, "\n      asks:");
  SAFEGUARD_NODE_FOREACH (fact, topic->asks)
    add_quoted (out, "\n        - ", fact->text);
}

static void
write_known_row (const SafeguardTopicRow *row, GString *out)
{
  add_optional (out, KEY_LINE "fact: ", row->fact);
  add_optional (out, KEY_LINE "step: ", row->step);
  add_optional (out, KEY_LINE "if-younger: ", row->if_younger);
  if (row->oldest == SAFEGUARD_AGE_UNBORN)
    g_string_append (out, KEY_LINE "ages: unborn");
  else if (row->oldest != G_MAXINT)
    g_string_append_printf (out, KEY_LINE "ages: %d-%d", row->youngest, row->oldest);
  else if (row->youngest != SAFEGUARD_AGE_UNBORN)
    g_string_append_printf (out, KEY_LINE "ages: %d+", row->youngest);
}

static void
report_lost_row (const SafeguardTopicRow *row, GPtrArray *report)
{
  g_autoptr (GString) keys = g_string_new (NULL);

  write_known_row (row, keys);
  if (keys->len == 0)
    return;
  g_string_erase (keys, 0, strlen (KEY_LINE));
  g_string_replace (keys, KEY_LINE, ", ", 0);
  g_ptr_array_add (report, g_strdup_printf ("'%s' (%s) is no longer in the table. If you reworded "
                                            "it, add these keys to the new indicator: %s.",
                                            row->says, row->id, keys->str));
}

/* A reworded line looks the same as a new one, so only its author can say which keys it needs. */
static void
report_lost_rows (const SafeguardIndicatorTable *table, const GPtrArray *known, GPtrArray *report)
{
  g_autoptr (GHashTable) kept = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < table->topics->len; i++)
    {
      const GPtrArray *lines = ((SafeguardTableTopic *)table->topics->pdata[i])->indicators;

      for (guint j = 0; j < lines->len; j++)
        g_hash_table_add (kept, (char *)((SafeguardTableIndicator *)lines->pdata[j])->says);
    }
  for (guint i = 0; i < known->len; i++)
    {
      const GPtrArray *rows = ((SafeguardIndicatorTopic *)known->pdata[i])->rows;

      for (guint j = 0; j < rows->len; j++)
        if (!g_hash_table_contains (kept, ((SafeguardTopicRow *)rows->pdata[j])->says))
          report_lost_row (rows->pdata[j], report);
    }
}

/* --- the overlay */

/* @reviewed has the topics that the table was made from, or is NULL. */
static void
write_topic (const SafeguardTableTopic *topic,
             const GPtrArray *reviewed,
             gboolean with_levels,
             GString *out,
             GPtrArray *report)
{
  const SafeguardIndicatorTopic *known = find_known_topic (reviewed, topic->name);
  gboolean has_highest = FALSE;

  g_string_append_printf (out, "    %s:\n", known != NULL ? known->id : topic->id);
  add_quoted (out, "      name: ", topic->name);
  if (known != NULL)
    write_known_topic (known, out);
  g_string_append (out, "\n      cite: {document: table}\n      indicators:\n");
  for (guint grade = 1; grade <= HIGHEST; grade++)
    for (guint i = 0; i < topic->indicators->len; i++)
      {
        const SafeguardTableIndicator *indicator = topic->indicators->pdata[i];

        if (indicator->column->grade != grade)
          continue;

        const SafeguardTopicRow *row = find_known_row (known, indicator->says);
        const char *id = row != NULL ? row->id + strlen (row->topic->id) + 1 : indicator->id;

        has_highest |= grade == HIGHEST || g_str_equal (id, "worse");
        g_string_append_printf (out, "        %s:\n", id);
        add_quoted (out, "          says: ", indicator->says);
        if (row == NULL)
          row = find_moved_row (reviewed, indicator->says);
        if (row != NULL)
          write_known_row (row, out);
        else if (reviewed != NULL)
          g_ptr_array_add (report, g_strdup_printf ("'%s' is new or reworded, so it has no age "
                                                    "limits and does not count as a sign.",
                                                    indicator->says));
        g_string_append_printf (out, "\n          response: %s\n", safeguard_grade_to_id (grade));
        if (with_levels)
          g_string_append_printf (out, "          level: %s\n", indicator->column->level);
      }
  if (!has_highest)
    g_string_append (
        out, "        worse: # added by libsafeguard\n"
             "          says: \"Worse than any of these: the child is at risk of serious harm\"\n"
             "          response: child-protection\n");
  g_ptr_array_add (
      report, g_strdup_printf (
                  "Topic '%s': %u indicator%s.%s", topic->name, topic->indicators->len,
                  topic->indicators->len == 1 ? "" : "s",
                  has_highest ? "" : " Added 'Worse than any of these' for child protection."));
}

char *
safeguard_indicator_overlay_write (SafeguardCatalogue *catalogue,
                                   const char *council,
                                   SafeguardDayNumber from,
                                   const char *name,
                                   GBytes *bytes,
                                   const SafeguardNode *answers,
                                   GPtrArray *report,
                                   GError **error)
{
  const char *area = safeguard_catalogue_find_area (catalogue, council);

  if (area == NULL)
    {
      safeguard_catalogue_refuse_area (catalogue, council, error);
      return NULL;
    }

  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_get_best (catalogue, area, from, FALSE, error);
  SafeguardThresholds *thresholds
      = policy != NULL ? safeguard_policy_get_thresholds (policy, error) : NULL;

  if (thresholds == NULL)
    return NULL;

  g_autofree char *id = g_strconcat (area, "-indicators", NULL);
  gboolean has_own = has_own_levels (thresholds->layers, id);
  g_autoptr (SafeguardIndicatorTable) table = safeguard_indicator_table_read (
      name, bytes, has_own ? thresholds : NULL, answers, report, error);

  if (table == NULL)
    return NULL;

  GString *out = g_string_new (NULL);
  guint year, month, day;

  safeguard_day_number_to_ymd (from, &year, &month, &day);
  g_string_printf (out,
                   "# Records store these ids. If you reword an indicator here, keep its id.\n"
                   "safeguard-pack: 1\nneeds-library: \"1.4\"\nid: %s\noverlays: %s\n"
                   "title: Indicators of need\nin-force: {from: %04u-%02u-%02u}\n"
                   "sources:\n  table: {title: The partnership's table of indicators}\n"
                   "thresholds:\n",
                   id, area, year, month, day);

  g_autoptr (GPtrArray) reviewed
      = table->is_from_review ? safeguard_topics_list (thresholds) : NULL;
  gboolean with_levels = !has_own && reviewed == NULL && write_levels (table, out);

  g_ptr_array_add (report,
                   g_strdup (with_levels ? "The headings become the area's levels."
                             : has_own || reviewed != NULL
                                 ? "The area keeps its levels, which are matched by response."
                                 : "The area's levels are unchanged, because the headings "
                                   "are not one full set of levels."));
  g_string_append (out, "  topics:\n");
  for (guint i = 0; i < table->topics->len; i++)
    write_topic (table->topics->pdata[i], reviewed, with_levels, out, report);
  if (reviewed != NULL)
    report_lost_rows (table, reviewed, report);

  return g_string_free (out, FALSE);
}
