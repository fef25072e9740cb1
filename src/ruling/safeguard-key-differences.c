/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes how one key differs between two packs, if it needs no table or calendar. Ids, numbers
 * and dates are compared by value. Free text is compared only by whether it is present. */
#include "safeguard-policy-difference-private.h"

#include <string.h>

#include "safeguard-compare-private.h"
#include "safeguard-phrase-private.h"

/* Keys that only annotate or word a rule. */
static const char *const beside[] = {"because", "cite",  "family", "headline", "id", "name",
                                     "note",    "short", "steps",  "verified", NULL};

/* NULL for free text. (transfer full) */
static char *
scalar_text (const char *text)
{
  SafeguardDayNumber day = 0;

  if (strcmp (text, "true") == 0 || strcmp (text, "false") == 0)
    return g_strdup (safeguard_phrase (*text == 't' ? "is-yes" : "is-no"));
  if (safeguard_day_number_parse (text, NULL, &day, NULL))
    return safeguard_day_number_to_text (day);
  if (g_ascii_isdigit (*text))
    return g_strdup (text);

  return strchr (text, ' ') == NULL ? safeguard_differences_words (text) : NULL;
}

static char *value_text (const SafeguardNode *node);

/* Such as "any (neglect, abuse)" or "until Thu 31 Mar 2022". NULL if it is not compared. */
static char *
member_text (const SafeguardNode *child)
{
  g_autofree char *value
      = child->key != NULL && g_strv_contains (beside, child->key) ? NULL : value_text (child);

  if (value == NULL || child->key == NULL)
    return g_steal_pointer (&value);

  g_autofree char *key = safeguard_differences_words (child->key);

  return g_strdup_printf (child->n_children > 1 ? "%s (%s)" : "%s %s", key, value);
}

/* The parts are sorted, because their order makes no difference. */
static void
add_parts (const SafeguardNode *node, GPtrArray *parts)
{
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      char *text = scalar_text (node->text);

      if (text != NULL)
        g_ptr_array_add (parts, text);
      return;
    }

  SAFEGUARD_NODE_FOREACH (child, node)
    {
      char *text = member_text (child);

      if (text != NULL)
        g_ptr_array_add (parts, text);
    }
}

static char *
join (GPtrArray *parts)
{
  g_autoptr (GPtrArray) texts = g_ptr_array_new ();

  if (parts->len == 0)
    return NULL;

  for (guint i = 0; i < parts->len; i++)
    g_ptr_array_add (texts, g_ptr_array_index (parts, i));
  g_ptr_array_add (texts, NULL);

  return g_strjoinv (", ", (char **)texts->pdata);
}

static char *
value_text (const SafeguardNode *node)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func (g_free);

  add_parts (node, parts);
  g_ptr_array_sort (parts, safeguard_compare_strings);

  return join (parts);
}

/* Nobody reads a list of forty signs to find the one that is new. */
#define MAX_PARTS 8

/* Removes the items that two sorted lists share. Returns whether there were any. */
static gboolean
leave_out_common (GPtrArray *first, GPtrArray *second)
{
  gboolean common = FALSE;

  for (guint i = 0, j = 0; i < first->len && j < second->len;)
    {
      int order = strcmp (g_ptr_array_index (first, i), g_ptr_array_index (second, j));

      if (order == 0)
        {
          g_ptr_array_remove_index (first, i);
          g_ptr_array_remove_index (second, j);
          common = TRUE;
        }
      else if (order < 0)
        i++;
      else
        j++;
    }

  return common;
}

/* "neglect, and what both have" */
static char *
long_text (GPtrArray *parts, gboolean common)
{
  g_autofree char *own = join (parts);

  if (!common)
    return g_steal_pointer (&own);

  return own != NULL ? safeguard_phrase_fill ("is-with-common", "list", own, (char *)NULL)
                     : g_strdup (safeguard_phrase ("is-common"));
}

/* The parts of all @nodes, or NULL if there are none. */
static GPtrArray *
list_parts (const GPtrArray *nodes)
{
  GPtrArray *parts = nodes->len > 0 ? g_ptr_array_new_with_free_func (g_free) : NULL;

  for (guint i = 0; i < nodes->len; i++)
    add_parts (g_ptr_array_index (nodes, i), parts);
  if (parts == NULL)
    return NULL;
  if (parts->len == 0)
    g_ptr_array_add (parts, g_strdup (safeguard_phrase ("is-said")));
  g_ptr_array_sort (parts, safeguard_compare_strings);
  for (guint i = parts->len; i > 1; i--)
    if (strcmp (g_ptr_array_index (parts, i - 1), g_ptr_array_index (parts, i - 2)) == 0)
      g_ptr_array_remove_index (parts, i - 1);

  return parts;
}

void
safeguard_differences_add_said (SafeguardDifferences *self,
                                const SafeguardComparedRule *rule,
                                const char *term,
                                const GPtrArray *first,
                                const GPtrArray *second,
                                GListModel *const citations[2])
{
  g_autoptr (GPtrArray) one = list_parts (first);
  g_autoptr (GPtrArray) two = list_parts (second);
  gboolean common = one != NULL && two != NULL && MAX (one->len, two->len) > MAX_PARTS
                    && leave_out_common (one, two);
  g_autofree char *was = one != NULL ? long_text (one, common) : NULL;
  g_autofree char *is = two != NULL ? long_text (two, common) : NULL;

  safeguard_differences_add_term (self, rule, term, was, is, citations);
}

/* A list with the rule's value for @key, or an empty list. (transfer container) */
static GPtrArray *
find_values (const SafeguardNode *rule, const char *key)
{
  GPtrArray *said = g_ptr_array_new ();
  const SafeguardNode *node = rule != NULL ? safeguard_node_get (rule, key) : NULL;

  if (node != NULL)
    g_ptr_array_add (said, (gpointer)node);

  return said;
}

void
safeguard_differences_add_key (SafeguardDifferences *self,
                               const SafeguardComparedRule *rule,
                               const char *key,
                               const char *term,
                               const SafeguardNode *first,
                               const SafeguardNode *second,
                               GListModel *const citations[2])
{
  g_autoptr (GPtrArray) one = find_values (first, key);
  g_autoptr (GPtrArray) two = find_values (second, key);

  safeguard_differences_add_said (self, rule, term, one, two, citations);
}
