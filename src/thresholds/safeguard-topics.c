/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the indicators of an area and of the model. */
#include "safeguard-topics-private.h"

#include <string.h>

#include "safeguard-additions-private.h"
#include "safeguard-keys-private.h"
#include "safeguard-list-private.h"
#include "safeguard-node-remedy-private.h"

static const char *const parts[] = {"adults", "history", NULL};

static void
free_row (gpointer row)
{
  g_free (((SafeguardTopicRow *)row)->id);
  g_free (row);
}

static void
free_topic (gpointer data)
{
  SafeguardIndicatorTopic *topic = data;

  g_ptr_array_unref (topic->rows);
  g_object_unref (topic->citations);
  g_free (topic);
}

static void
read_ages (SafeguardTopicRow *row, const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char *text = safeguard_node_as_text (node, log);
  char *rest;

  row->youngest = SAFEGUARD_AGE_UNBORN;
  row->oldest = text == NULL ? G_MAXINT : SAFEGUARD_AGE_UNBORN;
  if (text == NULL || g_str_equal (text, "unborn"))
    return;

  guint64 from = g_ascii_strtoull (text, &rest, 10), to = G_MAXINT;

  if (!g_ascii_isdigit (*text) || from > 99
      || !(g_str_equal (rest, "+")
           || (*rest == '-' && g_ascii_string_to_unsigned (rest + 1, 10, from, 99, &to, NULL))))
    safeguard_node_complain_with_remedy (node, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                         "Write it like '0-4', '13+' or 'unborn'.",
                                         "'%.60s' is not a range of ages", text);
  row->youngest = (int)MIN (from, 99);
  row->oldest = (int)to;
}

static void
read_row (SafeguardIndicatorTopic *topic, const SafeguardNode *node, SafeguardIssueLog *log)
{
  if (!safeguard_node_check_keys (node, safeguard_pack_indicator_keys, log))
    return;

  SafeguardTopicRow *row = g_new0 (SafeguardTopicRow, 1);
  const SafeguardNode *response = safeguard_node_require (node, "response", log);

  row->id = g_strconcat (topic->id, "/", node->key, NULL);
  row->topic = topic;
  row->says = safeguard_node_require_text (node, "says", log);
  row->grade = (SafeguardGrade)(safeguard_node_as_choice (response, safeguard_grade_ids, log) + 1);
  row->fact = safeguard_node_as_id (safeguard_node_get (node, "fact"), log);
  row->level = safeguard_node_as_id (safeguard_node_get (node, "level"), log);
  row->if_younger = safeguard_node_as_text (safeguard_node_get (node, "if-younger"), log);
  row->step = safeguard_node_as_text (safeguard_node_get (node, "step"), log);
  read_ages (row, safeguard_node_get (node, "ages"), log);
  g_ptr_array_add (topic->rows, row);
}

/* An indicator is the model's or the area's, even if its topic cites a law. */
static GListModel *
read_citations (SafeguardPack *pack, const SafeguardNode *node, SafeguardIssueLog *log)
{
  SafeguardBasis own = safeguard_pack_get_basis (pack);
  gboolean is_model = own == SAFEGUARD_BASIS_MODEL || own == SAFEGUARD_BASIS_GUIDANCE;
  SafeguardCitationFields fields
      = {.edition = safeguard_pack_get_id (pack),
         .source = safeguard_pack_get_id (pack),
         .document = safeguard_pack_get_title (pack),
         .section = "Indicators",
         .verified = TRUE,
         .basis = is_model ? SAFEGUARD_BASIS_MODEL : SAFEGUARD_BASIS_LOCAL};
  g_autoptr (GListModel) cited = safeguard_node_get (node, "cite") != NULL
                                     ? safeguard_pack_read_citations (pack, node, log)
                                     : NULL;

  return safeguard_citations_get_basis (cited, SAFEGUARD_BASIS_LAW) == fields.basis
             ? g_steal_pointer (&cited)
             : safeguard_list_new_single (SAFEGUARD_TYPE_CITATION,
                                          safeguard_citation_new (&fields));
}

static SafeguardIndicatorTopic *
read_topic (const char *id, const SafeguardNode *node, SafeguardPack *pack, SafeguardIssueLog *log)
{
  SafeguardIndicatorTopic *topic = g_new0 (SafeguardIndicatorTopic, 1);
  const SafeguardNode *rows = safeguard_node_require (node, "indicators", log);
  int part = safeguard_node_as_choice (safeguard_node_get (node, "part"), parts, log);

  safeguard_node_check_keys (node, safeguard_pack_indicator_topic_keys, log);
  topic->id = id;
  topic->is_added = safeguard_node_get (node, SAFEGUARD_PACK_ADDED) != NULL;
  topic->name = safeguard_node_require_text (node, "name", log);
  topic->group = safeguard_node_as_text (safeguard_node_get (node, "group"), log);
  topic->part = part >= 0 ? parts[part] : NULL;
  if (safeguard_node_is_list (safeguard_node_get (node, "asks"), log))
    topic->asks = safeguard_node_get (node, "asks");
  topic->rows = g_ptr_array_new_with_free_func (free_row);
  topic->citations = read_citations (pack, node, log);
  if (safeguard_node_is_map (rows, log))
    SAFEGUARD_NODE_FOREACH (row, rows)
      read_row (topic, row, log);

  return topic;
}

/* Most cases have no indicators, so the model's are not read until they are needed. */
static const GPtrArray *
get_model (void)
{
  static SafeguardPack *unit;
  static GPtrArray *model;

  if (g_once_init_enter (&model))
    {
      g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
      SafeguardPack *pack = safeguard_model_unit_load ("model-indicators.yaml", &unit);
      GPtrArray *topics = g_ptr_array_new ();

      SAFEGUARD_NODE_FOREACH (node, safeguard_pack_find (pack, "thresholds.topics"))
        g_ptr_array_add (topics, read_topic (node->key, node, pack, log));
      g_assert (safeguard_issue_log_get_n_errors (log) == 0);
      g_once_init_leave (&model, topics);
    }

  return model;
}

static const SafeguardTopicRow *
find_row (const GPtrArray *topics, const char *id)
{
  for (guint i = 0; topics != NULL && i < topics->len; i++)
    {
      const SafeguardIndicatorTopic *topic = topics->pdata[i];

      for (guint j = 0; j < topic->rows->len && g_str_has_prefix (id, topic->id); j++)
        if (g_str_equal (((SafeguardTopicRow *)topic->rows->pdata[j])->id, id))
          return topic->rows->pdata[j];
    }

  return NULL;
}

/* An indicator with one of the model's ids rewords it, and keeps the keys that it leaves out. */
static void
inherit_from_model (SafeguardTopicRow *row)
{
  const SafeguardTopicRow *model = find_row (get_model (), row->id);

  if (model == NULL)
    return;
  if (row->youngest == SAFEGUARD_AGE_UNBORN && row->oldest == G_MAXINT)
    {
      row->youngest = model->youngest;
      row->oldest = model->oldest;
    }
  if (row->if_younger == NULL)
    row->if_younger = model->if_younger;
  if (row->fact == NULL)
    row->fact = model->fact;
  if (row->step == NULL)
    row->step = model->step;
}

static void
check_fact (SafeguardThresholds *thresholds,
            const SafeguardNode *node,
            gboolean must_be_flag,
            SafeguardIssueLog *log)
{
  const char *id = safeguard_node_as_text (node, log);
  int fact
      = id != NULL ? safeguard_vocabulary_find (thresholds->vocabulary, id) : SAFEGUARD_NO_FACT;

  if (id != NULL && fact == SAFEGUARD_NO_FACT)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_UNKNOWN_FACT, NULL,
                             "there is no fact '%.60s'", id);
  else if (id != NULL && must_be_flag
           && safeguard_vocabulary_get_fact (thresholds->vocabulary, (guint)fact)->type
                  != SAFEGUARD_FACT_FLAG)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "'%.60s' is not a yes-or-no question", id);
}

/* Checks the ids that a topic refers to. The topic has been read without errors. */
static void
check_topic (SafeguardThresholds *thresholds, const SafeguardNode *node, SafeguardIssueLog *log)
{
  SAFEGUARD_NODE_FOREACH (fact, safeguard_node_get (node, "asks"))
    check_fact (thresholds, fact, FALSE, log);
  SAFEGUARD_NODE_FOREACH (row, safeguard_node_get (node, "indicators"))
    {
      const SafeguardNode *other = safeguard_node_get (row, "if-younger");

      check_fact (thresholds, safeguard_node_get (row, "fact"), TRUE, log);
      safeguard_grade_check_level (thresholds, safeguard_node_get (row, "level"), log);
      if (other != NULL && safeguard_node_require (row, "ages", log) != NULL
          && safeguard_topics_find_row (thresholds, other->text) == NULL)
        safeguard_node_complain (other, log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                                 "there is no indicator '%.60s'", other->text);
    }
}

void
safeguard_topics_compile (SafeguardThresholds *thresholds, SafeguardIssueLog *log)
{
  g_autoptr (GArray) rules
      = safeguard_layers_collect (thresholds->layers, "thresholds.topics", log);
  guint n_errors = safeguard_issue_log_get_n_errors (log);

  if (rules->len > 0)
    thresholds->topics = g_ptr_array_new_with_free_func (free_topic);
  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardRule *rule = &g_array_index (rules, SafeguardRule, i);
      SafeguardIndicatorTopic *topic = read_topic (rule->id, rule->node, rule->pack, log);

      for (guint j = 0; j < topic->rows->len; j++)
        inherit_from_model (topic->rows->pdata[j]);
      g_ptr_array_add (thresholds->topics, topic);
      for (guint j = 0; topic->is_added && j < get_model ()->len; j++)
        if (g_str_equal (((SafeguardIndicatorTopic *)get_model ()->pdata[j])->id, topic->id))
          safeguard_node_complain_with_remedy (rule->node, log, SAFEGUARD_ERROR_DUPLICATE_ID,
                                               "Give your topic another id. Forms then offer both.",
                                               "the model already has the topic '%.60s'",
                                               topic->id);
    }
  if (safeguard_issue_log_get_n_errors (log) == n_errors)
    for (guint i = 0; i < rules->len; i++)
      check_topic (thresholds, g_array_index (rules, SafeguardRule, i).node, log);
  safeguard_grade_check_keys (thresholds, log);
}

static gboolean
replaces (gconstpointer own, gconstpointer model)
{
  const SafeguardIndicatorTopic *a = own, *b = model;

  if (a->is_added)
    return FALSE;

  return b->part == NULL || a->part == b->part || g_str_equal (a->id, b->id);
}

GPtrArray *
safeguard_topics_list (SafeguardThresholds *thresholds)
{
  const GPtrArray *model = get_model ();
  GPtrArray *own = thresholds->topics, *topics = g_ptr_array_new ();

  if (own != NULL)
    g_ptr_array_extend (topics, own, NULL, NULL);
  for (guint i = 0; i < model->len; i++)
    if (own == NULL || !g_ptr_array_find_with_equal_func (own, model->pdata[i], replaces, NULL))
      g_ptr_array_add (topics, model->pdata[i]);

  return topics;
}

static const SafeguardIndicatorTopic *
find_topic (const GPtrArray *topics, const char *id)
{
  for (guint i = 0; topics != NULL && i < topics->len; i++)
    if (g_strcmp0 (((const SafeguardIndicatorTopic *)topics->pdata[i])->id, id) == 0)
      return topics->pdata[i];

  return NULL;
}

const SafeguardIndicatorTopic *
safeguard_topics_find (SafeguardThresholds *thresholds, const char *id)
{
  const SafeguardIndicatorTopic *own = find_topic (thresholds->topics, id);

  return own != NULL ? own : find_topic (get_model (), id);
}

const SafeguardTopicRow *
safeguard_topics_find_row (SafeguardThresholds *thresholds, const char *id)
{
  const SafeguardTopicRow *own = find_row (thresholds->topics, id);

  return own != NULL ? own : find_row (get_model (), id);
}
