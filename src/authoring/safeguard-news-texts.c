/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-news-private.h"

#include <string.h>

/* Where two texts of one pack differ. It knows no key but those that are only words, so that a key
 * which nothing else compares, one of a later version too, is never passed over. */

/* All that stands below these says where a rule is from, or remarks on it. */
static const char *const remarks[]
    = {"because", "checked", "cite", "note", "sources", "status", "verified", NULL};
/* Words for people: these keys, and all that stands right below those of the second list. */
static const char *const words[] = {"ask",  "do",   "family", "headline", "help", "late",
                                    "name", "says", "short",  "title",    "why",  NULL};
static const char *const lists_of_words[] = {"event-names", "families", "names", NULL};

typedef struct
{
  const char *edition;
  GPtrArray *path; /* of keys and ids, borrowed */
  GHashTable *told;
  GArray *details;
  guint n_reworded;
} Walk;

/* The step so many before the last; "" above the root. */
static const char *
step_at (const Walk *self, guint back)
{
  return back < self->path->len ? g_ptr_array_index (self->path, self->path->len - 1 - back) : "";
}

static gboolean
has_told (const Walk *self, const char *one, const char *two)
{
  g_autofree char *key = g_strconcat (one, two, NULL);

  return self->told != NULL && g_hash_table_contains (self->told, key);
}

static gboolean
is_told (const Walk *self, gboolean in_both)
{
  const char *top = step_at (self, self->path->len - 1);

  /* The days of an edition are told with the edition. */
  if (strcmp (top, "in-force") == 0 || (!in_both && has_told (self, "+", step_at (self, 1))))
    return TRUE;
  for (guint back = 0; back + 1 < self->path->len; back++)
    if (has_told (self, step_at (self, back), "")
        || (strcmp (step_at (self, back), "rows") == 0 && has_told (self, top, "/rows")))
      return TRUE;

  return FALSE;
}

/* A text whose numbers changed is more than reworded: it may say whom to ring, or by when. */
static gboolean
has_same_numbers (const char *one, const char *two)
{
  for (;; one++, two++)
    {
      one += strcspn (one, "0123456789");
      two += strcspn (two, "0123456789");
      if (*one != *two || *one == '\0')
        return *one == *two;
    }
}

static gboolean
is_wording (const Walk *self, const char *was, const char *is)
{
  for (guint back = 0; back < self->path->len; back++)
    if (g_strv_contains (remarks, step_at (self, back)))
      return TRUE;

  return (g_strv_contains (words, step_at (self, 0))
          || g_strv_contains (lists_of_words, step_at (self, 1)))
         && has_same_numbers (was != NULL ? was : "", is != NULL ? is : "");
}

static void
add_place (Walk *self, const SafeguardNode *first, const SafeguardNode *second)
{
  SafeguardDetail detail
      = {self->edition,
         NULL,
         {first != NULL ? first->text : NULL, second != NULL ? second->text : NULL},
         {first != NULL, second != NULL}};

  if (strcmp (step_at (self, 0), "name") == 0
      && (has_told (self, step_at (self, 1), "/name")
          || has_told (self, step_at (self, 2), "/name")))
    return;
  if (is_wording (self, detail.values[0], detail.values[1]))
    self->n_reworded++;
  else if (!is_told (self, first != NULL && second != NULL))
    {
      g_ptr_array_add (self->path, NULL);
      detail.path = g_strjoinv ("/", (char **)self->path->pdata);
      g_ptr_array_set_size (self->path, (int)self->path->len - 1);
      g_array_append_val (self->details, detail);
    }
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

/* Whether what both lists have stands in the same order. */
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

guint
safeguard_news_compare_texts (SafeguardPack *first,
                              SafeguardPack *second,
                              GHashTable *told,
                              GArray *details)
{
  g_autoptr (GPtrArray) path = g_ptr_array_new ();
  Walk self = {safeguard_pack_get_id (second), path, told, details, 0};

  walk (&self, safeguard_pack_get_root (first), safeguard_pack_get_root (second));

  return self.n_reworded;
}
