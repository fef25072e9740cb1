/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes the differences between two policies of one area for a practitioner. All the cases of a
 * changed row count as one change. A new rule is shown with its telephone number or timescale. */
#include "safeguard-news-private.h"

#include <string.h>

#include "safeguard-list-private.h"
#include "safeguard-news-steps-private.h"
#include "safeguard-news-words-private.h"
#include "safeguard-phrase-private.h"

enum
{
  RANK_ALTERED,
  RANK_CAME_OR_WENT,
  RANK_BESIDE,
  RANK_FILLED_IN,
};

SafeguardNewsItem *
safeguard_news_item_new (SafeguardNewsTopic topic, char *about, char *says)
{
  SafeguardNewsItem *self = g_new0 (SafeguardNewsItem, 1);

  self->topic = topic;
  self->about = about;
  self->says = says;
  self->cases = g_ptr_array_new_with_free_func (g_free);
  self->areas = g_ptr_array_new_with_free_func (g_free);

  return self;
}

void
safeguard_news_item_free (gpointer change)
{
  SafeguardNewsItem *self = change;

  for (guint side = 0; side < 2; side++)
    {
      g_free (self->values[side]);
      g_clear_object (&self->citations[side]);
    }
  g_ptr_array_unref (self->cases);
  g_ptr_array_unref (self->areas);
  g_free (self->about);
  g_free (self->says);
  g_free (self->past);
  g_free (self);
}

void
safeguard_news_item_describe_texts (SafeguardNewsItem *self, gboolean is_rule_change)
{
  const char *was = self->values[0], *is = self->values[1];

  self->is_wording = !is_rule_change;
  g_free (self->says);
  self->says = g_strdup_printf (self->is_wording ? "%s: now worded \"%s\", was \"%s\""
                                                 : "%s: now \"%s\", was \"%s\"",
                                self->about, is, was);
}

char *
safeguard_news_make_text_key (const char *was, const char *is)
{
  return g_strconcat (was, "\n", is, NULL);
}

const char *
safeguard_news_item_get_edition (const SafeguardNewsItem *self)
{
  for (guint side = 2; side > 0; side--)
    if (self->citations[side - 1] != NULL && g_list_model_get_n_items (self->citations[side - 1]))
      return safeguard_citation_get_edition (safeguard_list_peek (self->citations[side - 1], 0));

  return NULL;
}

/* (transfer full) */
static char *
describe_values (const char *about, const char *was, const char *is)
{
  if (was == NULL)
    return g_strdup_printf ("%s: new, %s", about, is);

  return is != NULL ? g_strdup_printf ("%s: now %s, was %s", about, is, was)
                    : g_strdup_printf ("%s: removed, was %s", about, was);
}

/* --- details that people rely on, but that comparing outcomes misses */

/* A rule in one of the policies. @node is NULL if that policy lacks it. */
typedef struct
{
  const SafeguardNode *node;
  SafeguardPack *pack;
} Said;

static void
add_said (GPtrArray *out,
          SafeguardNewsTopic topic,
          const char *about,
          const Said said[2],
          const char *was,
          const char *is)
{
  if (g_strcmp0 (was, is) == 0)
    return;

  g_autoptr (SafeguardIssueLog) ignored = safeguard_issue_log_new (FALSE);
  SafeguardNewsItem *change
      = safeguard_news_item_new (topic, g_strdup (about), describe_values (about, was, is));

  change->rank = was != NULL && is != NULL ? RANK_ALTERED : RANK_CAME_OR_WENT;
  change->values[0] = g_strdup (was);
  change->values[1] = g_strdup (is);
  /* These are two names. A new id shows that the rule itself has been replaced. */
  if (was != NULL && is != NULL)
    safeguard_news_item_describe_texts (change, g_strcmp0 (safeguard_node_say (said[0].node, "id"),
                                                           safeguard_node_say (said[1].node, "id"))
                                                        != 0
                                                    || safeguard_news_key_terms_differ (was, is));
  for (guint side = 0; side < 2; side++)
    if (said[side].node != NULL)
      change->citations[side]
          = safeguard_pack_read_contact_citations (said[side].pack, said[side].node, ignored);
  g_ptr_array_add (out, change);
}

/* The name of a route has the front door, and often its number. */
static void
compare_routes (SafeguardLayers *const sides[2], GHashTable *told, GPtrArray *out)
{
  static const char *const routes[][2] = {{"emergency", "If a child is in immediate danger"},
                                          {"professional", "Contact for professionals"},
                                          {"public", "Contact for the public"}};

  for (gsize i = 0; i < G_N_ELEMENTS (routes); i++)
    {
      g_autofree char *path = g_strconcat ("thresholds.routes.", routes[i][0], NULL);
      Said said[2] = {{NULL, NULL}, {NULL, NULL}};
      const char *names[2];

      for (guint side = 0; side < 2; side++)
        {
          said[side].node = safeguard_layers_get (sides[side], path, &said[side].pack);
          names[side]
              = said[side].node != NULL ? safeguard_node_say (said[side].node, "name") : NULL;
        }
      add_said (out, SAFEGUARD_NEWS_TOPIC_CONTACTS, routes[i][1], said, names[0], names[1]);
      if ((names[0] == NULL) != (names[1] == NULL))
        g_hash_table_add (told, g_strdup (routes[i][0]));
    }
}

static Said
find_level (SafeguardLayers *layers, const char *number)
{
  SafeguardPack *pack = NULL;
  const SafeguardNode *levels = safeguard_layers_get (layers, "thresholds.levels", &pack);

  SAFEGUARD_NODE_FOREACH (level, levels)
    if (g_strcmp0 (safeguard_node_say (level, "number"), number) == 0)
      return (Said){level, pack};

  return (Said){NULL, NULL};
}

static void
compare_level_names (SafeguardLayers *const sides[2], GPtrArray *out)
{
  for (char number[] = "1"; *number <= '9'; number[0]++)
    {
      const Said said[2] = {find_level (sides[0], number), find_level (sides[1], number)};
      g_autofree char *about = g_strconcat ("Level ", number, NULL);
      const char *names[2];

      for (guint side = 0; side < 2; side++)
        names[side] = said[side].node != NULL ? safeguard_node_say (said[side].node, "name") : NULL;
      add_said (out, SAFEGUARD_NEWS_TOPIC_LEVELS, about, said, names[0], names[1]);
    }
}

/* The value of the first of @keys that the rule has. For a list, its first item. */
static const char *
say_first (const SafeguardNode *rule, const char *const *keys, const char *otherwise)
{
  for (; *keys != NULL; keys++)
    {
      const SafeguardNode *node = safeguard_node_get (rule, *keys);

      if (node != NULL && node->kind == SAFEGUARD_NODE_LIST)
        node = node->first;
      if (node != NULL && node->kind == SAFEGUARD_NODE_SCALAR)
        return node->text;
    }

  return otherwise;
}

/* Reports rules that only one policy has, each with its contact details or time limit. */
static void
compare_added_and_removed (SafeguardLayers *const sides[2],
                           const char *section,
                           SafeguardNewsTopic topic,
                           const char *const *keys,
                           GPtrArray *out)
{
  static const char *const name[] = {"name", NULL};
  g_autoptr (SafeguardIssueLog) ignored = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) first = safeguard_layers_collect (sides[0], section, ignored);
  g_autoptr (GArray) second = safeguard_layers_collect (sides[1], section, ignored);
  const GArray *const rules[2] = {first, second};

  for (guint side = 2; side-- > 0;)
    {
      g_autoptr (GHashTable) others = g_hash_table_new (g_str_hash, g_str_equal);

      for (guint i = 0; i < rules[1 - side]->len; i++)
        g_hash_table_add (others, (gpointer)g_array_index (rules[1 - side], SafeguardRule, i).id);
      for (guint i = 0; i < rules[side]->len; i++)
        {
          const SafeguardRule *rule = &g_array_index (rules[side], SafeguardRule, i);
          Said said[2] = {{NULL, NULL}, {NULL, NULL}};
          const char *values[2] = {NULL, NULL};

          if (g_hash_table_contains (others, rule->id))
            continue;
          said[side] = (Said){rule->node, rule->pack};
          values[side] = say_first (rule->node, keys, "none");
          if (strcmp (values[side], "none") == 0)
            values[side] = topic == SAFEGUARD_NEWS_TOPIC_LIMITS ? "with no set time"
                                                                : "with no telephone number";
          add_said (out, topic, say_first (rule->node, name, rule->id), said, values[0], values[1]);
        }
    }
}

/* --- outcomes */

static SafeguardNewsTopic
topic_of (SafeguardPolicyDifference *difference, const char *term)
{
  static const struct
  {
    const char *room;
    SafeguardNewsTopic topic;
  } rooms[] = {{"timescales", SAFEGUARD_NEWS_TOPIC_LIMITS},
               {"thresholds", SAFEGUARD_NEWS_TOPIC_LAW},
               {"reviews", SAFEGUARD_NEWS_TOPIC_INCIDENTS},
               {"escalation", SAFEGUARD_NEWS_TOPIC_DISAGREEMENTS},
               {"governance", SAFEGUARD_NEWS_TOPIC_SEATS},
               {"funding", SAFEGUARD_NEWS_TOPIC_MONEY}};
  SafeguardAspect aspect = safeguard_policy_difference_get_aspect (difference);

  if (aspect == SAFEGUARD_ASPECT_CONTACT || aspect == SAFEGUARD_ASPECT_ROUTE
      || g_strcmp0 (term, "contact") == 0)
    return SAFEGUARD_NEWS_TOPIC_CONTACTS;
  if (aspect == SAFEGUARD_ASPECT_LEVEL)
    return SAFEGUARD_NEWS_TOPIC_LEVELS;
  for (gsize i = 0; aspect != SAFEGUARD_ASPECT_FACT && i < G_N_ELEMENTS (rooms); i++)
    if (strcmp (rooms[i].room, safeguard_policy_difference_get_room (difference)) == 0)
      return rooms[i].topic;

  return SAFEGUARD_NEWS_TOPIC_OTHER;
}

/* Whether the functions above already report it in more detail. */
static gboolean
is_already_reported (SafeguardPolicyDifference *difference)
{
  SafeguardAspect aspect = safeguard_policy_difference_get_aspect (difference);
  const char *code = safeguard_policy_difference_get_code (difference);

  if (strstr (code, "only-under-the-") == NULL || g_str_has_prefix (code, "counts-"))
    return aspect == SAFEGUARD_ASPECT_ROUTE;

  return aspect == SAFEGUARD_ASPECT_CONTACT || aspect == SAFEGUARD_ASPECT_LAYER
         || aspect == SAFEGUARD_ASPECT_TIMESCALE
         || strcmp (safeguard_policy_difference_get_rule (difference), "levels") == 0;
}

/* Differences that describe the same change to a rule for different facts. */
typedef struct
{
  SafeguardNewsItem *change; /* borrowed */
  const char *code;
  gboolean is_set;      /* its values are unordered lists */
  gboolean is_of_signs; /* they list signs of harm */
  gboolean is_text;     /* its values are free text */
  GPtrArray *signs;     /* of char *: the facts of the cases with the fewest facts present */
  guint n_facts;
} Fold;

static void
fold_free (gpointer data)
{
  g_ptr_array_unref (((Fold *)data)->signs);
  g_free (data);
}

static void
fold_case (Fold *self, SafeguardPolicyDifference *difference)
{
  const char *const *facts = safeguard_policy_difference_get_facts (difference);
  const char *const *conditions = safeguard_policy_difference_get_conditions (difference);
  g_autoptr (GString) signs = g_string_new (NULL);
  guint n = 0;

  if (facts[0] == NULL)
    return;

  char *whole = safeguard_differences_describe (facts, conditions);

  g_ptr_array_add (self->change->cases, whole);
  for (guint i = 0; facts[i] != NULL; i++)
    {
      g_autofree char *fact = safeguard_differences_words (facts[i]);

      if (strcmp (conditions[i], "absent") == 0)
        continue;
      g_string_append_printf (signs, "%s%s", n++ > 0 ? " and " : "", fact);
      if (strcmp (conditions[i], "present") != 0)
        g_string_append_printf (signs, " %s", conditions[i]);
    }
  if (n == 0)
    {
      g_string_assign (signs, whole);
      n = g_strv_length ((char **)facts);
    }
  if (self->signs->len > 0 && n > self->n_facts)
    return;
  if (n < self->n_facts)
    g_ptr_array_set_size (self->signs, 0);
  self->n_facts = n;
  if (!g_ptr_array_find_with_equal_func (self->signs, signs->str, g_str_equal, NULL))
    g_ptr_array_add (self->signs, g_strdup (signs->str));
}

/* The signs of harm that are reason enough by themselves, in words. */
static GPtrArray *
list_standing_signs (SafeguardLayers *layers)
{
  GPtrArray *signs = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *stand
          = safeguard_pack_find (safeguard_layers_get_pack (layers, i), "thresholds.harm.stand");

      for (guint j = 0; stand != NULL && j < MAX (stand->n_children, stand->text != NULL); j++)
        g_ptr_array_add (signs,
                         safeguard_differences_words (safeguard_node_get_nth_or (stand, j)->text));
    }

  return signs;
}

/* If abuse has become a reason by itself, the text must not say that it is no longer a sign. */
static void
describe_fold (const Fold *self, SafeguardLayers *second)
{
  g_autoptr (GPtrArray) risen = self->is_of_signs ? list_standing_signs (second) : NULL;

  if (self->is_text)
    safeguard_news_item_describe_texts (
        self->change,
        safeguard_news_key_terms_differ (self->change->values[0], self->change->values[1]));
  else
    self->change->says = safeguard_news_say_item (self->change, self->code, self->signs,
                                                  self->n_facts > 1, self->is_set, risen);
}

/* Borrows an argument of the message, or returns NULL. */
static const char *
look_up (GVariant *arguments, const char *name)
{
  const char *text = NULL;

  return g_variant_lookup (arguments, name, "&s", &text) && *text != '\0' ? text : NULL;
}

/* Whether both values are free text, such as the name of a team. */
static gboolean
is_between_texts (SafeguardPolicyDifference *difference)
{
  static const char *const terms[] = {"follows", "for-whom", "members", "who-answers", NULL};
  g_autoptr (GVariant) arguments = safeguard_policy_difference_get_arguments (difference);
  const char *term = look_up (arguments, "term-id");
  const char *unstated = safeguard_phrase ("is-not-said");

  return term != NULL && g_strv_contains (terms, term)
         && strcmp (safeguard_policy_difference_get_first_answer (difference), unstated) != 0
         && strcmp (safeguard_policy_difference_get_second_answer (difference), unstated) != 0;
}

static guint
rank_of (SafeguardPolicyDifference *difference, const char *term)
{
  static const char *const acted_on[]
      = {"limit",  "telephone", "level-duty", "stage-limit", "chair",
         "holder", "votes",     "owed-when",  "hours",       NULL};

  if (term != NULL && g_strv_contains (acted_on, term))
    return RANK_ALTERED;
  if (term != NULL)
    return g_strcmp0 (safeguard_policy_difference_get_first_answer (difference),
                      safeguard_phrase ("is-not-said"))
                   == 0
               ? RANK_FILLED_IN
               : RANK_BESIDE;

  return strstr (safeguard_policy_difference_get_code (difference), "decided-") != NULL
             ? RANK_ALTERED
             : RANK_CAME_OR_WENT;
}

/* Replaces the values of @change with names, if the values of @term are ids. */
static void
put_in_words (SafeguardNewsItem *change, const char *term, const SafeguardNewsSteps *steps)
{
  static const char *const of_events[]
      = {"falls-away", "met-by", "pauses", "stands-again", "starts", NULL};
  char *words[2];

  if (term == NULL || change->values[0] == NULL || change->values[1] == NULL)
    return;
  for (guint side = 0; side < 2; side++)
    if (g_strv_contains (of_events, term))
      words[side] = safeguard_news_steps_say_events (steps, side, change->values[side]);
    else if (strcmp (term, "contact") == 0 && strcmp (change->values[side], "allegations") == 0)
      words[side] = g_strdup ("the designated officer");
    else
      words[side] = g_strdup (change->values[side]);

  /* Two events of one name are told apart by their ids alone. */
  gboolean differ = strcmp (words[0], words[1]) != 0;

  for (guint side = 0; side < 2; side++)
    {
      g_free (differ ? change->values[side] : words[side]);
      if (differ)
        change->values[side] = words[side];
    }
}

static gboolean
is_reported_as_timescale (SafeguardPolicyDifference *difference, const SafeguardNewsSteps *steps)
{
  g_autoptr (GVariant) arguments = safeguard_policy_difference_get_arguments (difference);

  return g_strcmp0 (look_up (arguments, "term-id"), "stage-limit") == 0
         && safeguard_news_steps_limit_follows (steps,
                                                safeguard_policy_difference_get_rule (difference));
}

static void
add_difference (SafeguardPolicyDifference *difference,
                const SafeguardNewsSteps *steps,
                GHashTable *folds,
                GPtrArray *out)
{
  static const char *const sets[]
      = {"act-stage",  "clocks", "done-when", "fact-values", "harm-asks", "harm-signs",
         "harm-stand", "met-by", "owed-when", "recipients",  "voters",    NULL};
  g_autoptr (GVariant) arguments = safeguard_policy_difference_get_arguments (difference);
  const char *code = safeguard_policy_difference_get_code (difference);
  const char *was = safeguard_policy_difference_get_first_answer (difference);
  const char *is = safeguard_policy_difference_get_second_answer (difference);
  const char *const *names = safeguard_policy_difference_get_names (difference);
  const char *term = look_up (arguments, "term-id");
  g_autofree char *about = safeguard_news_say_subject (
      safeguard_policy_difference_get_aspect (difference), look_up (arguments, "about"),
      safeguard_phrase (look_up (arguments, "aspect")),
      g_strcmp0 (term, "limit") != 0 ? look_up (arguments, "term") : NULL,
      look_up (arguments, "begun"));
  g_autofree char *key = g_strjoin ("\n", safeguard_policy_difference_get_rule (difference), about,
                                    code, was != NULL ? was : "", is != NULL ? is : "", NULL);
  Fold *fold = g_hash_table_lookup (folds, key);

  if (fold == NULL)
    {
      SafeguardNewsItem *change
          = safeguard_news_item_new (topic_of (difference, term), g_steal_pointer (&about), NULL);

      change->rank = rank_of (difference, term);
      change->values[0] = g_strdup (was);
      change->values[1] = g_strdup (is);
      put_in_words (change, term, steps);
      change->citations[0]
          = g_object_ref (safeguard_policy_difference_get_first_citations (difference));
      change->citations[1]
          = g_object_ref (safeguard_policy_difference_get_second_citations (difference));
      g_ptr_array_add (out, change);
      fold = g_new (Fold, 1);
      *fold = (Fold){change,
                     code,
                     term != NULL && g_strv_contains (sets, term),
                     g_strcmp0 (term, "harm-signs") == 0,
                     is_between_texts (difference),
                     g_ptr_array_new_with_free_func (g_free),
                     0};
      g_hash_table_insert (folds, g_steal_pointer (&key), fold);
    }
  fold_case (fold, difference);
  for (guint i = 0; names[i] != NULL; i++)
    g_ptr_array_add (fold->change->cases, g_strdup (names[i]));
}

/* Marks a rule as reported by the last word of its id. A list is marked as "+contacts", and a table
 * as "thresholds/rows". */
static void
mark_reported (SafeguardPolicyDifference *difference, GHashTable *told)
{
  g_auto (GStrv) words
      = g_strsplit_set (safeguard_policy_difference_get_rule (difference), "/.", 0);
  guint n = g_strv_length (words);
  gboolean lists = safeguard_policy_difference_get_names (difference)[0] != NULL;

  /* A changed text must not hide other changes to the same rule. */
  if (n == 0 || is_between_texts (difference))
    return;
  g_hash_table_add (told, g_strconcat (lists ? "+" : "", words[n - 1], NULL));
  if (safeguard_policy_difference_get_facts (difference)[0] != NULL)
    g_hash_table_add (
        told, g_strconcat (safeguard_policy_difference_get_room (difference), "/rows", NULL));
}

GPtrArray *
safeguard_news_compare_policies (SafeguardPolicy *first, SafeguardPolicy *second, GHashTable *told)
{
  static const char *const reached[] = {"telephone", "email", "url", "address", NULL};
  static const char *const limit[] = {"limit", NULL};
  SafeguardLayers *const sides[2]
      = {safeguard_policy_peek_layers (first), safeguard_policy_peek_layers (second)};
  g_autoptr (SafeguardPolicyDiff) diff = safeguard_policy_diff_new (first, second);
  GListModel *differences = safeguard_policy_diff_get_differences (diff);
  g_autoptr (GHashTable) folds = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, fold_free);
  GPtrArray *out = g_ptr_array_new_with_free_func (safeguard_news_item_free);
  g_autoptr (SafeguardNewsSteps) steps = safeguard_news_steps_new (sides);
  const char *last = NULL;
  GHashTableIter iter;
  gpointer fold;

  for (guint i = 0; i < g_list_model_get_n_items (differences); i++)
    {
      SafeguardPolicyDifference *difference = safeguard_list_peek (differences, i);
      const char *rule = safeguard_policy_difference_get_rule (difference);
      /* A moved date follows from the change of timescale that was just reported. */
      gboolean follows
          = strcmp (safeguard_policy_difference_get_code (difference), "due-day-moves") == 0
            && g_strcmp0 (rule, last) == 0;

      last = rule;
      mark_reported (difference, told);
      if (!follows && !is_already_reported (difference)
          && !is_reported_as_timescale (difference, steps))
        add_difference (difference, steps, folds, out);
    }
  g_hash_table_iter_init (&iter, folds);
  while (g_hash_table_iter_next (&iter, NULL, &fold))
    describe_fold (fold, sides[1]);
  safeguard_news_steps_compare_takers (steps, out);
  compare_routes (sides, told, out);
  compare_level_names (sides, out);
  compare_added_and_removed (sides, "contacts", SAFEGUARD_NEWS_TOPIC_CONTACTS, reached, out);
  compare_added_and_removed (sides, "timescales", SAFEGUARD_NEWS_TOPIC_LIMITS, limit, out);

  return out;
}
