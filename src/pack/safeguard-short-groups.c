/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The short form of a group: changes to an existing group, or a new subgroup. */
#include "safeguard-short-private.h"

#include <string.h>

#include "safeguard-nearest-private.h"
#include "safeguard-node-remedy-private.h"

#define BODIES "governance/bodies"

static gboolean
is_scalar (const SafeguardNode *node)
{
  return node != NULL && node->kind == SAFEGUARD_NODE_SCALAR;
}

static const char *const adverbs[] = {"weekly", "monthly", "quarterly", "termly", "yearly", NULL};
static const char *const periods[] = {"week", "month", "quarter", "term", "year", NULL};

/* Other ways to say how often. A word with two meanings is rejected. */
static const struct Synonym
{
  const char *text, *means, *or_means;
} synonyms[] = {
    {"annually", "yearly"},
    {"fortnightly", "every 2 weeks"},
    {"half-yearly", "every 6 months"},
    {"twice-yearly", "twice a year"},
    {"bi-weekly", "every 2 weeks", "twice a week"},
    {"biweekly", "every 2 weeks", "twice a week"},
    {"bi-monthly", "every 2 months", "twice a month"},
    {"bimonthly", "every 2 months", "twice a month"},
    {"bi-annually", "every 2 years", "twice a year"},
    {"biannually", "every 2 years", "twice a year"},
};

static const struct Synonym *
find_synonym (const char *text)
{
  for (guint i = 0; i < G_N_ELEMENTS (synonyms); i++)
    if (g_ascii_strcasecmp (text, synonyms[i].text) == 0)
      return &synonyms[i];

  return NULL;
}

/* Anything else under `meets` is the id of a timescale. */
static gboolean
is_frequency (SafeguardShort *self, const SafeguardNode *meets)
{
  if (!is_scalar (meets))
    return FALSE;

  g_autofree char *text = g_ascii_strdown (meets->text, -1);
  g_autofree char *path = g_strconcat ("timescales/", text, NULL);

  return strchr (text, ' ') != NULL || g_strv_contains (adverbs, text)
         || (find_synonym (text) != NULL && safeguard_short_find (self, path) == NULL);
}

static gboolean
is_short (SafeguardShort *self, const SafeguardNode *group)
{
  return group->kind == SAFEGUARD_NODE_MAP && safeguard_rule_get_id (group) != NULL
         && safeguard_node_get (group, "off") == NULL
         && (safeguard_node_get (group, "cite") == NULL
             || is_scalar (safeguard_node_get (group, "quorum"))
             || is_frequency (self, safeguard_node_get (group, "meets")));
}

/* "Four times yearly" as "4 times a year". (transfer full) */
static char *
simplify_frequency (const char *written)
{
  static const char *const numbers[] = {"one",   "two",   "three", "four", "five",   "six",
                                        "seven", "eight", "nine",  "ten",  "eleven", "twelve"};
  const struct Synonym *synonym = find_synonym (written);
  g_autofree char *text = g_ascii_strdown (
      synonym != NULL && synonym->or_means == NULL ? synonym->means : written, -1);
  g_auto (GStrv) words = g_strsplit (
      text + (g_str_has_prefix (text, "at least ") ? strlen ("at least ") : 0), " ", 5);

  for (guint i = 0; words[i] != NULL; i++)
    {
      char *plain = NULL;

      for (guint j = 0; j < G_N_ELEMENTS (numbers); j++)
        if (g_str_equal (words[i], numbers[j]))
          plain = g_strdup_printf ("%u", j + 1);
      for (guint j = 0; i > 0 && adverbs[j] != NULL; j++)
        if (g_str_equal (words[i], adverbs[j]))
          plain = g_strconcat ("a ", periods[j], NULL);
      if (plain == NULL)
        continue;
      g_free (words[i]);
      words[i] = plain;
    }

  return g_strjoinv (" ", words);
}

static void
reject_frequency (SafeguardShort *self, const SafeguardNode *meets)
{
  const struct Synonym *synonym = find_synonym (meets->text);
  g_autofree char *remedy = synonym != NULL
                                ? g_strdup_printf ("Write '%s' or '%s', whichever you mean.",
                                                   synonym->means, synonym->or_means)
                                : g_strdup ("Use a phrase such as '6 times a year', 'twice a "
                                            "term', 'monthly' or 'every 6 weeks'.");

  safeguard_node_complain_with_remedy (
      meets, self->log, SAFEGUARD_ERROR_WRONG_VALUE, remedy, "'%.60s' %s", meets->text,
      synonym != NULL ? "has two meanings" : "does not say how often the group meets");
}

static gboolean
read_frequency (SafeguardShort *self, const char *written, SafeguardNode *repeats)
{
  g_autofree char *text = simplify_frequency (written);
  g_auto (GStrv) words = g_strsplit (text, " ", 5);
  guint n = g_strv_length (words);
  const char *times = NULL, *per = n >= 3 ? words[n - 1] : NULL;

  if (g_str_has_prefix (text, "every ") && n == 3 && g_ascii_isdigit (*words[1]))
    {
      safeguard_amendment_add_text (self->own, repeats, "every", text + strlen ("every "));
      return TRUE;
    }
  for (guint i = 0; adverbs[i] != NULL; i++)
    if (g_str_equal (text, adverbs[i])
        || (n == 2 && g_str_equal (words[0], "every") && g_str_equal (words[1], periods[i])))
      {
        times = "1";
        per = periods[i];
      }
  if (n >= 3 && !g_str_equal (words[n - 2], "a") && !g_str_equal (words[n - 2], "per"))
    return FALSE;
  if (n == 3)
    times = g_str_equal (words[0], "once") ? "1" : g_str_equal (words[0], "twice") ? "2" : NULL;
  else if (n == 4 && g_str_equal (words[1], "times"))
    times = words[0];
  if (times == NULL || !g_strv_contains (periods, per))
    return FALSE;
  safeguard_amendment_add_text (self->own, repeats, "times", times)->quoted = FALSE;
  safeguard_amendment_add_text (self->own, repeats, "per", per);

  return TRUE;
}

/* The timescale takes the place of the group's existing one, and is met by the same event. */
static void
expand_meets (SafeguardShort *self, SafeguardNode *group, const SafeguardNode *base)
{
  const SafeguardNode *meets = safeguard_node_get (group, "meets");
  const SafeguardNode *before = safeguard_node_get (base, "meets");
  const char *group_id = safeguard_rule_get_id (group);

  if (before != NULL && before->n_children == 1)
    before = before->first;

  g_autofree char *id
      = is_scalar (before) ? g_strdup (before->text) : g_strconcat (group_id, "-meeting", NULL);
  g_autofree char *path = g_strconcat ("timescales/", id, "/met-by", NULL);
  const SafeguardNode *met_by = safeguard_short_find (self, path);
  g_autofree char *met = g_strconcat (group_id, "-met", NULL);
  g_autofree char *name = g_strconcat ("Meeting of ", safeguard_node_say (group, "name"), NULL);
  SafeguardNode *timescale = safeguard_short_add_rule (self->own, "timescales", id, meets);

  if (!read_frequency (
          self, meets->text,
          safeguard_amendment_add (self->own, timescale, "repeats", SAFEGUARD_NODE_MAP, meets)))
    {
      reject_frequency (self, meets);
      safeguard_amendment_drop (self->own, timescale);
      safeguard_amendment_drop_key (self->own, group, "meets");
      return;
    }
  safeguard_amendment_add_text (self->own, timescale, "name", name);
  safeguard_amendment_add_text (self->own, timescale, "starts", "arrangements-in-force");
  safeguard_amendment_add_text (self->own, timescale, "holder", group_id);
  if (met_by != NULL)
    safeguard_amendment_set (self->own, timescale, "met-by", met_by);
  else
    safeguard_amendment_add_text (self->own, timescale, "met-by", met);
  safeguard_amendment_add_text (
      self->own, safeguard_amendment_add (self->own, group, "meets", SAFEGUARD_NODE_LIST, meets),
      NULL, id);
}

static void
expand_quorum (SafeguardShort *self,
               const SafeguardNode *phrase,
               const SafeguardNode *otherwise,
               const SafeguardNode *size)
{
  SafeguardNode *quorum = safeguard_amendment_add (self->own, (SafeguardNode *)phrase->parent,
                                                   phrase->key, SAFEGUARD_NODE_MAP, phrase);

  if (!safeguard_short_read_quorum (self, quorum, phrase, otherwise, size))
    safeguard_amendment_drop (self->own, quorum);
}

/* Inside {...}, YAML ends a phrase at a comma and reads the rest as a key. Using only the first
 * part would make the quorum too easy to meet. */
static void
check_commas (SafeguardShort *self, SafeguardNode *group)
{
  SAFEGUARD_NODE_FOREACH (value, group)
    if (is_scalar (value) && *value->text == '\0' && !value->quoted)
      {
        safeguard_node_complain_full (
            value, self->log,
            &(SafeguardComplaint){SAFEGUARD_ERROR_WRONG_VALUE,
                                  "Give it a value. If it is part of a phrase with a comma, put "
                                  "the phrase in quotation marks.",
                                  .at_key = TRUE},
            "'%.60s' has no value", value->key);
        safeguard_amendment_drop (self->own, (SafeguardNode *)value);
      }
}

/* The id in @groups that @id looks like a mistake for; or NULL. */
static const char *
find_alike (const SafeguardNode *groups, const char *id)
{
  SAFEGUARD_NODE_FOREACH (group, groups)
    if (safeguard_rule_get_id (group) != NULL
        && safeguard_nearly_alike (id, safeguard_rule_get_id (group)))
      return safeguard_rule_get_id (group);

  return NULL;
}

/* A mistyped id would make a new subgroup, and leave the intended group unchanged. A group with a
 * name may really be new, so it only gets a warning. */
static void
check_spelling (SafeguardShort *self, const SafeguardNode *group, const char *path)
{
  const char *id = safeguard_rule_get_id (group);
  const char *meant = find_alike (safeguard_short_find_model (self, BODIES), id);

  for (guint i = self->layer; meant == NULL && i-- > 0;)
    meant = find_alike (safeguard_node_find_rule_path (safeguard_short_get_root (self, i), BODIES),
                        id);
  if (meant != NULL && safeguard_short_find_model (self, path) == NULL)
    safeguard_node_complain_at (
        group, self->log, SAFEGUARD_ERROR_WRONG_VALUE,
        safeguard_node_get (group, "name") != NULL ? SAFEGUARD_ISSUE_SEVERITY_WARNING
                                                   : SAFEGUARD_ISSUE_SEVERITY_ERROR,
        meant, "'%.60s' would be a new subgroup, but its id is very similar to another group's",
        id);
}

/* Without adoption, the model gives a group its name and kind. Its rules remain suggestions. */
static void
describe_new (SafeguardShort *self, SafeguardNode *group, const char *path)
{
  const SafeguardNode *model = safeguard_short_find_model (self, path);
  const char *id = safeguard_rule_get_id (group);
  g_autofree char *name = g_strdelimit (g_strconcat ("the ", id, " group", NULL), "-", ' ');

  if (safeguard_node_get (group, "name") == NULL)
    safeguard_amendment_add_text (self->own, group, "name",
                                  model != NULL ? safeguard_node_say (model, "name") : name);
  if (safeguard_node_get (group, "kind") == NULL)
    safeguard_amendment_add_text (self->own, group, "kind",
                                  model != NULL ? safeguard_node_say (model, "kind") : "group");
  if (safeguard_node_get (group, "reports-to") == NULL
      && (model == NULL || g_strcmp0 (safeguard_node_say (model, "reports-to"), "executive") == 0)
      && safeguard_short_find (self, BODIES "/executive") != NULL)
    safeguard_amendment_add_text (self->own, group, "reports-to", "executive");
}

/* The changes are made in the adopted model, so that the group keeps the model's members. */
static void
move_to_adopted (SafeguardShort *self, SafeguardNode *group, SafeguardNode *adopted)
{
  g_autofree char *path = g_strconcat ("actors/", adopted->key, NULL);
  SafeguardNode *actor = safeguard_short_find_adopted (self, path);

  SAFEGUARD_NODE_FOREACH (value, group)
    if (!g_str_equal (value->key, "id"))
      safeguard_amendment_set (self->adopted, adopted, value->key, value);
  if (actor != NULL)
    safeguard_amendment_set (self->adopted, actor, "name", safeguard_node_get (group, "name"));
  safeguard_amendment_drop (self->own, group);
}

static void
expand_group (SafeguardShort *self, SafeguardNode *group)
{
  const char *id = safeguard_rule_get_id (group);
  g_autofree char *path = g_strconcat (BODIES "/", id, NULL);
  g_autofree char *separate = g_strconcat ("governance/quorum/", id, NULL);
  const SafeguardNode *below = safeguard_short_find_below (self, path);
  SafeguardNode *adopted = below == NULL ? safeguard_short_find_adopted (self, path) : NULL;
  const SafeguardNode *base = below != NULL ? below : adopted;
  const SafeguardNode *otherwise = safeguard_node_get (group, "otherwise");

  check_commas (self, group);
  safeguard_amendment_drop_key (self->own, group, "otherwise");
  if (safeguard_node_get (group, "quorum") != NULL)
    safeguard_short_replace_below (self, separate);
  safeguard_short_inherit (self, group, base, NULL);
  if (base == NULL)
    {
      check_spelling (self, group, path);
      describe_new (self, group, path);
    }
  if (safeguard_node_say (group, "name") == NULL)
    return;
  safeguard_short_add_actor (self, id, safeguard_node_say (group, "name"), group);
  if (is_scalar (safeguard_node_get (group, "quorum")))
    expand_quorum (self, safeguard_node_get (group, "quorum"), otherwise,
                   safeguard_node_get (group, "size"));
  else if (otherwise != NULL)
    safeguard_node_complain_with_remedy (otherwise, self->log, SAFEGUARD_ERROR_MISSING_KEY,
                                         "Add one, such as 'quorum: all three partners'.",
                                         "'otherwise' needs a quorum phrase");
  if (is_frequency (self, safeguard_node_get (group, "meets")))
    expand_meets (self, group, base);
  if (adopted != NULL)
    move_to_adopted (self, group, adopted);
}

/* Where the model is not in use, one of its groups needs no switching off. */
static gboolean
is_off_already (SafeguardShort *self, const SafeguardNode *group)
{
  const char *id = safeguard_rule_get_id (group);

  if (id == NULL || safeguard_node_get (group, "off") == NULL
      || safeguard_layers_wants_model (self->layers))
    return FALSE;

  g_autofree char *path = g_strconcat (BODIES "/", id, NULL);

  return safeguard_short_find_model (self, path) != NULL
         && safeguard_short_find_below (self, path) == NULL
         && safeguard_short_find_adopted (self, path) == NULL;
}

void
safeguard_short_expand_groups (SafeguardShort *self)
{
  const SafeguardNode *groups = safeguard_short_find_own (self, BODIES);
  const SafeguardNode *quorums = safeguard_short_find_own (self, "governance/quorum");

  SAFEGUARD_NODE_FOREACH (group, groups)
    {
      if (is_off_already (self, group))
        safeguard_amendment_drop (self->own, (SafeguardNode *)group);
      else if (is_short (self, group) && safeguard_short_count (self, group))
        expand_group (self, (SafeguardNode *)group);
    }
  if (quorums != NULL && quorums->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (phrase, quorums)
      if (is_scalar (phrase) && safeguard_short_count (self, phrase))
        {
          g_autofree char *size = g_strconcat (BODIES "/", phrase->key, "/size", NULL);

          expand_quorum (self, phrase, NULL, safeguard_short_find (self, size));
        }
}
