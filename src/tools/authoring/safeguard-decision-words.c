/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts a quorum or a voting rule into words. */
#include "safeguard-decision-words-private.h"

#include "safeguard-actors-private.h"
#include "safeguard-actors-partners-private.h"

typedef struct
{
  SafeguardActors *actors;
  GString *text;
  gboolean is_incomplete; /* the condition has a form that has no wording */
} Words;

static void
add_separator (Words *self, const SafeguardNode *item, const char *conjunction)
{
  if (item != item->parent->first)
    g_string_append (self->text, item->next != NULL ? ", " : conjunction);
}

static void
add_actor (Words *self, const char *id)
{
  const char *own = id != NULL ? safeguard_actors_find (self->actors, id, NULL) : NULL;

  self->is_incomplete |= own == NULL;
  if (own != NULL)
    g_string_append (self->text, safeguard_actors_name (self->actors, own));
}

static gboolean
are_the_partners (Words *self, const SafeguardNode *list)
{
  g_autoptr (GHashTable) partners = g_hash_table_new (g_str_hash, g_str_equal);

  SAFEGUARD_NODE_FOREACH (item, list)
    {
      const char *id
          = item->text != NULL ? safeguard_actors_find (self->actors, item->text, NULL) : NULL;

      if (id != NULL && safeguard_actors_is_partner (self->actors, id))
        g_hash_table_add (partners, (char *)id);
    }

  return list->n_children == 3 && g_hash_table_size (partners) == 3
         && g_strv_length ((char **)safeguard_actors_get_partners (self->actors)) == 3;
}

/* Returns whether the agencies take a plural verb. */
static gboolean
add_agencies (Words *self, const SafeguardNode *node)
{
  const SafeguardNode *at_least = safeguard_node_get (node, "at-least");
  const SafeguardNode *any = safeguard_node_get (node, "any");
  const SafeguardNode *list = at_least != NULL ? safeguard_node_get (at_least, "of")
                              : any != NULL    ? any
                              : node->kind == SAFEGUARD_NODE_MAP ? safeguard_node_get (node, "all")
                                                                 : node;

  if (list == NULL || list->kind != SAFEGUARD_NODE_LIST || list->first == NULL)
    {
      add_actor (self, list != NULL ? list->text : NULL);
      return list != NULL && g_strcmp0 (list->text, "police") == 0;
    }
  if (at_least != NULL)
    g_string_append_printf (self->text, "at least %s of ", safeguard_node_say (at_least, "count"));
  if (any == NULL && are_the_partners (self, list))
    {
      g_string_append (self->text, at_least != NULL ? "the three partners" : "all three partners");
      return TRUE;
    }
  SAFEGUARD_NODE_FOREACH (item, list)
    {
      add_separator (self, item, any != NULL ? " or " : " and ");
      add_actor (self, item->text);
    }

  return (any == NULL && list->n_children > 1)
         || g_strcmp0 (safeguard_node_get_nth (list, list->n_children - 1)->text, "police") == 0;
}

static void
add_count (Words *self, const SafeguardNode *node)
{
  const char *least = safeguard_node_say (node, "at-least");
  g_autofree char *count = least != NULL ? g_strdelimit (g_strdup (least), "-", ' ') : NULL;

  self->is_incomplete |= count == NULL || node->n_children != 1;
  if (count != NULL)
    g_string_append_printf (self->text, "%s%s %s%s attend",
                            g_str_has_prefix (count, "more") ? "" : "at least ", count,
                            g_ascii_isdigit (*count) ? "" : "of the ",
                            g_str_equal (node->key, "heads") ? "people" : node->key);
}

static void
add_condition (Words *self, const SafeguardNode *node, guint depth)
{
  static const char *const verbs[][3] = {{"present", " attends", " attend"},
                                         {"yes", " votes for it", " vote for it"},
                                         {"no", " votes against it", " vote against it"}};
  static const char *const counts[] = {"members", "agencies", "heads", NULL};

  self->is_incomplete |= node->kind != SAFEGUARD_NODE_MAP || node->n_children != 1;
  if (self->is_incomplete)
    return;
  node = node->first;
  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (g_str_equal (node->key, verbs[i][0]))
      {
        const char *verb = verbs[i][add_agencies (self, node) ? 2 : 1];

        g_string_append (self->text, verb);
        return;
      }
  if (g_strv_contains (counts, node->key))
    add_count (self, node);
  else if (depth == 0 && (g_str_equal (node->key, "all") || g_str_equal (node->key, "any")))
    SAFEGUARD_NODE_FOREACH (part, node)
      {
        add_separator (self, part, g_str_equal (node->key, "all") ? ", and " : ", or ");
        add_condition (self, part, depth + 1);
      }
  else
    self->is_incomplete = TRUE;
}

static void
add_outcome (Words *self, const SafeguardNode *row)
{
  static const char *const outcomes[][2] = {
      {"quorate", "quorate"},
      {"not-quorate", "not quorate"},
      {"chair-decides", "the chair decides"},
      {"carried", "agreed"},
      {"not-carried", "not agreed"},
      {"referred", "referred to "},
  };

  for (guint i = 0; i < G_N_ELEMENTS (outcomes); i++)
    if (g_strcmp0 (safeguard_node_say (row, "then"), outcomes[i][0]) == 0)
      g_string_append (self->text, outcomes[i][1]);
  if (safeguard_node_say (row, "to") != NULL)
    add_actor (self, safeguard_node_say (row, "to"));
}

/* Returns NULL for a row that goes without saying. */
static char *
describe_row (SafeguardActors *actors, const SafeguardNode *row)
{
  const SafeguardNode *when = safeguard_node_get (row, "when");
  gboolean is_otherwise = when != NULL && g_strcmp0 (when->text, "otherwise") == 0;

  if (is_otherwise && g_strcmp0 (safeguard_node_say (row, "then"), "not-quorate") == 0)
    return NULL;

  Words words = {actors, g_string_new (is_otherwise ? "otherwise " : NULL), when == NULL};

  add_outcome (&words, row);

  gsize length = words.text->len;

  if (when != NULL && !is_otherwise)
    {
      g_string_append (words.text, " if ");
      add_condition (&words, when, 0);
    }
  if (words.is_incomplete)
    g_string_append (g_string_truncate (words.text, length),
                     " in the cases that your arrangements set out");
  words.text->str[0] = g_ascii_toupper (words.text->str[0]);

  return g_string_free (g_string_append_c (words.text, '.'), FALSE);
}

char **
safeguard_decision_describe (SafeguardLayers *layers, const char *section)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autofree char *path = g_strconcat (section, ".rows", NULL);
  g_autoptr (GArray) rows = safeguard_layers_collect (layers, path, log);
  SafeguardActors *actors = safeguard_actors_compile (layers, log);
  g_autoptr (GStrvBuilder) sentences = g_strv_builder_new ();

  for (guint i = 0; i < rows->len; i++)
    {
      g_autofree char *sentence
          = describe_row (actors, g_array_index (rows, SafeguardRule, i).node);

      if (sentence != NULL)
        g_strv_builder_add (sentences, sentence);
    }
  safeguard_actors_unref (actors);

  return g_strv_builder_end (sentences);
}
