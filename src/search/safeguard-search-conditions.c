/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts a pack's conditions into words. */
#include "safeguard-search-index-private.h"
#include "safeguard-join-private.h"

#include <string.h>

typedef struct
{
  GString *out;
  const SafeguardSearchScope *scope;
  gboolean names_people; /* otherwise an id is a fact */
  gboolean is_nested;
} Context;

static void append (Context context, const SafeguardNode *condition);

/* "a, b and c". Brackets keep the meaning of one list inside another. */
static void
append_parts (Context context, const char *opening, const SafeguardNode *parts, const char *last)
{
  guint n = parts->kind == SAFEGUARD_NODE_LIST ? parts->n_children : 1;
  gboolean has_brackets = context.is_nested && n > 1;

  g_string_append (g_string_append (context.out, has_brackets ? "(" : ""), opening);
  context.is_nested = TRUE;
  for (guint i = 0; i < n; i++)
    {
      safeguard_join_separate (context.out, i, i + 1 == n, last);
      append (context, safeguard_node_get_nth_or (parts, i));
    }
  g_string_append (context.out, has_brackets ? ")" : "");
}

static void
append_test (Context context, const SafeguardNode *test)
{
  static const char *const lists[][3] = {{"all", "", " and "},
                                         {"any", "", " or "},
                                         {"none", "none of ", " or "},
                                         {"not", "not ", " and "}};
  /* These words follow the people or the number that they are about. */
  static const char *const of_people[][2]
      = {{"present", " present"},   {"seat", " present"},   {"yes", " voting for"},
         {"no", " voting against"}, {"party", " involved"}, {"members", " members"},
         {"agencies", " agencies"}};
  const char *count = safeguard_node_say (test, "count");
  const SafeguardNode *of = safeguard_node_get (test, "of");

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    if (strcmp (test->key, lists[i][0]) == 0)
      {
        append_parts (context, lists[i][1], test, lists[i][2]);
        return;
      }
  for (guint i = 0; i < G_N_ELEMENTS (of_people); i++)
    if (strcmp (test->key, of_people[i][0]) == 0)
      {
        context.names_people = TRUE;
        append (context, test);
        g_string_append (context.out, of_people[i][1]);
        return;
      }
  safeguard_search_append_words (context.out, test->key);
  g_string_append_c (context.out, ' ');
  if (count != NULL && of != NULL)
    {
      g_string_append_printf (context.out, "%s of ", count);
      append_parts (context, "", of, " and ");
    }
  else
    append (context, test);
}

static void
append (Context context, const SafeguardNode *condition)
{
  if (condition->kind == SAFEGUARD_NODE_LIST)
    append_parts (context, "", condition, " or ");
  else if (condition->kind == SAFEGUARD_NODE_MAP)
    {
      context.is_nested |= condition->n_children > 1;
      SAFEGUARD_NODE_FOREACH (test, condition)
        {
          append_test (context, test);
          g_string_append (context.out, test->next != NULL ? " and " : "");
        }
    }
  else if (context.names_people)
    safeguard_search_append_name (context.out, context.scope, condition->text);
  else
    {
      const SafeguardNode *fact
          = safeguard_search_find_rule (context.scope, "facts", condition->text);
      const char *name = safeguard_node_say (fact, "name");

      safeguard_search_append_words (context.out, name != NULL ? name : condition->text);
    }
}

void
safeguard_search_append_condition (GString *out,
                                   const SafeguardSearchScope *scope,
                                   const SafeguardNode *condition)
{
  append ((Context){out, scope, FALSE, FALSE}, condition);
}
