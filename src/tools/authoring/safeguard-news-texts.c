/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares two versions of a pack as text. Only the keys for wording are listed here, so no other
 * key is missed, even one from a later format. */
#include "safeguard-news-private.h"

#include <string.h>

#include "safeguard-policy-difference-private.h"

/* Everything under these keys is a source or a remark. */
static const char *const remarks[]
    = {"because", "checked", "cite", "note", "sources", "status", "verified", NULL};
/* Wording: these keys, and the direct children of those in the second list. */
static const char *const words[]
    = {"ask",     "do",   "family", "headline", "help", "late", "name", "partnership",
       "purpose", "says", "short",  "title",    "what", "why",  NULL};
static const char *const lists_of_words[] = {"event-names", "families", "names", NULL};
/* Free text that says who acts, when, or on what condition. The reader is asked to check it. */
static const char *const labels[][2] = {
    {"agreement", "the family's agreement"},
    {"at-once", "immediate action"},
    {"at-once-by", "who acts immediately"},
    {"by", "when or by whom"},
    {"draw-down", "when it can be used"},
    {"for", "who it is for"},
    {"goes-to", "who to contact"},
    {"members", "members"},
    {"of", "who or what it covers"},
    {"others", "who else takes part"},
    {"provided", "condition"},
    {"route", "who to contact"},
    {"who", "who is responsible"},
};
/* Keys that are part of a rule and do not identify it. */
static const char *const parts[] = {"first-screen", "means", "steps", NULL};

static const struct
{
  const char *key;
  SafeguardNewsTopic topic;
} sections[] = {
    {"contacts", SAFEGUARD_NEWS_TOPIC_CONTACTS},
    {"escalation", SAFEGUARD_NEWS_TOPIC_DISAGREEMENTS},
    {"funding", SAFEGUARD_NEWS_TOPIC_MONEY},
    {"governance", SAFEGUARD_NEWS_TOPIC_SEATS},
    {"reviews", SAFEGUARD_NEWS_TOPIC_INCIDENTS},
    {"thresholds", SAFEGUARD_NEWS_TOPIC_LAW},
    {"timescale-words", SAFEGUARD_NEWS_TOPIC_LIMITS},
    {"timescales", SAFEGUARD_NEWS_TOPIC_LIMITS},
};

typedef struct
{
  SafeguardNews *news;
  SafeguardPack *pack;
  const char *past;
  GPtrArray *path; /* of keys and ids, borrowed */
  GHashTable *told;
  GHashTable *added; /* from a pair of texts to its change */
} Walk;

/* Counts back from the end of the path. Returns "" beyond the root. */
static const char *
step_at (const Walk *self, guint back)
{
  return back < self->path->len ? g_ptr_array_index (self->path, self->path->len - 1 - back) : "";
}

static gboolean
has_reported (const Walk *self, const char *one, const char *two)
{
  g_autofree char *key = g_strconcat (one, two, NULL);

  return self->told != NULL && g_hash_table_contains (self->told, key);
}

static gboolean
is_reported (const Walk *self, gboolean in_both)
{
  const char *top = step_at (self, self->path->len - 1);

  /* An edition's dates are reported with the edition. */
  if (strcmp (top, "in-force") == 0 || (!in_both && has_reported (self, "+", step_at (self, 1))))
    return TRUE;
  for (guint back = 0; back + 1 < self->path->len; back++)
    if (has_reported (self, step_at (self, back), "")
        || (strcmp (step_at (self, back), "rows") == 0 && has_reported (self, top, "/rows")))
      return TRUE;

  return FALSE;
}

static gboolean
is_remark (const Walk *self)
{
  for (guint back = 0; back < self->path->len; back++)
    if (g_strv_contains (remarks, step_at (self, back)))
      return TRUE;

  return FALSE;
}

static char *
join_path (const Walk *self)
{
  GString *path = g_string_new (NULL);

  for (guint back = self->path->len; back-- > 0;)
    g_string_append_printf (path, "%s%s", step_at (self, back), back > 0 ? "/" : "");

  return g_string_free (path, FALSE);
}

static void
add_detail (const Walk *self, GArray *list, const SafeguardNode *first, const SafeguardNode *second)
{
  SafeguardDetail detail
      = {safeguard_pack_get_id (self->pack),
         join_path (self),
         {first != NULL ? first->text : NULL, second != NULL ? second->text : NULL},
         {first != NULL, second != NULL}};

  g_array_append_val (list, detail);
}

/* NULL unless the current key says who acts, when, or on what condition. */
static const char *
find_label (const Walk *self)
{
  for (gsize i = 0; i < G_N_ELEMENTS (labels); i++)
    if (strcmp (labels[i][0], step_at (self, 0)) == 0)
      return labels[i][1];

  return NULL;
}

static SafeguardNewsTopic
find_topic (const Walk *self)
{
  for (gsize i = 0; i < G_N_ELEMENTS (sections); i++)
    if (strcmp (sections[i].key, step_at (self, self->path->len - 1)) == 0)
      return sections[i].topic;

  return SAFEGUARD_NEWS_TOPIC_OTHER;
}

/* The name of the nearest rule that contains @text, or otherwise its id. (transfer full) */
static char *
name_rule (const Walk *self, const SafeguardNode *text)
{
  for (const SafeguardNode *rule = text->parent; rule != NULL; rule = rule->parent)
    if (safeguard_node_say (rule, "name") != NULL && safeguard_node_get (rule, "name") != text)
      return g_strdup (safeguard_node_say (rule, "name"));
  for (guint back = 1; back < self->path->len; back++)
    if (!g_ascii_isdigit (*step_at (self, back)) && !g_strv_contains (parts, step_at (self, back)))
      return safeguard_differences_words (step_at (self, back));

  return g_strdup (safeguard_pack_get_id (self->pack));
}

/* The same change in several places of a pack is reported once. Its cases are the paths. */
static void
add_text_change (Walk *self, const char *was, const SafeguardNode *is, gboolean is_rule_change)
{
  g_autofree char *key = safeguard_news_make_text_key (was, is->text);
  SafeguardNewsItem *change = g_hash_table_lookup (self->added, key);

  if (change == NULL)
    {
      g_autofree char *rule = name_rule (self, is);
      const char *label = find_label (self);

      change = safeguard_news_item_new (
          find_topic (self), g_strconcat (rule, ", ", label != NULL ? label : "text", NULL), NULL);
      change->values[0] = g_strdup (was);
      change->values[1] = g_strdup (is->text);
      change->past = g_strdup (self->past);
      change->is_of_pack = TRUE;
      change->rank = G_MAXUINT;
      safeguard_news_item_describe_texts (change, is_rule_change);
      g_ptr_array_add (change->areas, g_strdup (safeguard_pack_get_area (self->pack)));
      g_ptr_array_add (self->news->changes, change);
      g_hash_table_insert (self->added, g_steal_pointer (&key), change);
    }
  g_ptr_array_add (change->cases, join_path (self));
}

/* Returns FALSE if the two values are not free text. */
static gboolean
add_texts (Walk *self, const SafeguardNode *first, const SafeguardNode *second, gboolean is_words)
{
  const char *was = first->text, *is = second->text;
  /* Under these keys, a single word is an id. */
  gboolean is_labelled
      = find_label (self) != NULL && (strchr (was, ' ') != NULL || strchr (is, ' ') != NULL);
  g_autofree char *key = safeguard_news_make_text_key (was, is);

  if (!is_words && !is_labelled)
    return FALSE;
  if (has_reported (self, key, ""))
    return TRUE;
  SafeguardNumbersChange numbers = safeguard_news_compare_numbers (was, is);
  gboolean is_rule_change = is_labelled ? safeguard_news_key_terms_differ (was, is)
                                        : numbers == SAFEGUARD_NUMBERS_CHANGED;
  gboolean needs_checking = is_labelled || numbers == SAFEGUARD_NUMBERS_ADDED;

  if (is_rule_change || (needs_checking && self->past == NULL))
    add_text_change (self, was, second, is_rule_change);
  else
    add_detail (self, self->news->rewordings, first, second);

  return TRUE;
}

static void
add_place (Walk *self, const SafeguardNode *first, const SafeguardNode *second)
{
  const char *was = first != NULL ? first->text : NULL, *is = second != NULL ? second->text : NULL;
  gboolean is_words = g_strv_contains (words, step_at (self, 0))
                      || g_strv_contains (lists_of_words, step_at (self, 1));

  if (!is_remark (self) && was != NULL && is != NULL && add_texts (self, first, second, is_words))
    return;
  if (is_remark (self)
      || (is_words
          && safeguard_news_compare_numbers (was != NULL ? was : "", is != NULL ? is : "")
                 == SAFEGUARD_NUMBERS_SAME))
    add_detail (self, self->news->rewordings, first, second);
  else if (!is_reported (self, first != NULL && second != NULL))
    add_detail (self, self->news->details, first, second);
}

/* Its key, or its id in a list; NULL if it has neither. */
static const char *
name_of (const SafeguardNode *child)
{
  const SafeguardNode *id = child->key == NULL ? safeguard_node_get (child, "id") : NULL;

  return id != NULL ? id->text : child->key;
}

/* NULL unless each child has a name of its own. */
static GHashTable *
index_children (const SafeguardNode *node)
{
  g_autoptr (GHashTable) named = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_NODE_FOREACH (child, node)
    if (name_of (child) == NULL
        || !g_hash_table_insert (named, (gpointer)name_of (child), (gpointer)child))
      return NULL;

  return g_steal_pointer (&named);
}

static void walk (Walk *self, const SafeguardNode *first, const SafeguardNode *second);

static void
walk_into (Walk *self, const char *step, const SafeguardNode *first, const SafeguardNode *second)
{
  g_ptr_array_add (self->path, (gpointer)step);
  walk (self, first, second);
  g_ptr_array_set_size (self->path, (int)self->path->len - 1);
}

/* Whether the shared items are in the same order in both lists. */
static gboolean
is_in_order (const SafeguardNode *first, const SafeguardNode *second, GHashTable *const named[2])
{
  const SafeguardNode *other = second->first;

  SAFEGUARD_NODE_FOREACH (child, first)
    {
      if (!g_hash_table_contains (named[1], name_of (child)))
        continue;
      while (!g_hash_table_contains (named[0], name_of (other)))
        other = other->next;
      if (strcmp (name_of (child), name_of (other)) != 0)
        return FALSE;
      other = other->next;
    }

  return TRUE;
}

static void
walk_by_place (Walk *self, const SafeguardNode *first, const SafeguardNode *second)
{
  const SafeguardNode *other = second->first;
  guint place = 0;

  SAFEGUARD_NODE_FOREACH (child, first)
    {
      g_autofree char *step = g_strdup_printf ("%u", ++place);

      walk_into (self, step, child, other);
      other = other->next;
    }
}

static void
walk (Walk *self, const SafeguardNode *first, const SafeguardNode *second)
{
  if (first == NULL || second == NULL || first->kind != second->kind
      || first->kind == SAFEGUARD_NODE_SCALAR)
    {
      if (!safeguard_node_equal (first, second))
        add_place (self, first, second);
      return;
    }

  g_autoptr (GHashTable) firsts = index_children (first);
  g_autoptr (GHashTable) seconds = index_children (second);
  GHashTable *const named[2] = {firsts, seconds};

  if (firsts == NULL || seconds == NULL)
    {
      if (first->n_children == second->n_children)
        walk_by_place (self, first, second);
      else
        add_place (self, first, second);
      return;
    }
  if (first->kind == SAFEGUARD_NODE_LIST && !is_in_order (first, second, named))
    add_place (self, first, second);
  SAFEGUARD_NODE_FOREACH (child, first)
    walk_into (self, name_of (child), child, g_hash_table_lookup (seconds, name_of (child)));
  SAFEGUARD_NODE_FOREACH (child, second)
    if (!g_hash_table_contains (firsts, name_of (child)))
      walk_into (self, name_of (child), NULL, child);
}

void
safeguard_news_compare_texts (SafeguardNews *self,
                              SafeguardPack *first,
                              SafeguardPack *second,
                              GHashTable *told,
                              const char *past)
{
  g_autoptr (GPtrArray) path = g_ptr_array_new ();
  g_autoptr (GHashTable) added = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Walk state = {self, second, past, path, told, added};

  walk (&state, safeguard_pack_get_root (first), safeguard_pack_get_root (second));
}
