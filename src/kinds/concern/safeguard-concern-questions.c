/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The questions of the short form. */
#include "safeguard-concern-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-list-private.h"

typedef struct
{
  SafeguardJson *json;
  SafeguardLevelRuling *ruling;
  SafeguardFields *facts;
  GPtrArray *topics;
  GHashTable *chosen; /* the topics and indicators of the latest `observed` */
  GHashTable *asked;  /* the ids of the questions so far */
  gint64 youngest, oldest;
  gboolean is_relevant; /* the questions that are being written */
} Form;

typedef struct
{
  const char *id, *ask, *help, *kind, *event, *field, *needs;
} Question;

static const Question topics_question
    = {.id = "topics", .ask = "What is the concern about?", .help = "Choose all that apply."};
static const Question adults_question
    = {.id = "adults",
       .ask = "Are you concerned about the adults in the child's life?",
       .help = "Include a partner, relative or visitor who may pose a risk to children."};
static const Question history_question = {.id = "history",
                                          .ask = "Does anything in the past add to your concern?",
                                          .help = "Choose any that apply."};

/* Leaves the list of options open. */
static void
begin_question (Form *self, const Question *question)
{
  safeguard_json_begin_object (self->json);
  safeguard_json_add_text (self->json, "id", question->id);
  safeguard_json_add_text (self->json, "ask", question->ask);
  safeguard_json_add_text (self->json, "help", question->help);
  safeguard_json_add_text (self->json, "kind", question->kind);
  safeguard_json_add_text (self->json, "event", question->event);
  safeguard_json_add_text (self->json, "field", question->field);
  safeguard_json_add_text (self->json, "needs", question->needs);
  safeguard_json_add_boolean (self->json, "relevant", self->is_relevant);
  safeguard_json_begin_list (self->json, "options");
}

static void
write_option (Form *self, const char *value, const char *label, const char *group)
{
  safeguard_json_begin_object (self->json);
  safeguard_json_add_text (self->json, "value", value);
  safeguard_json_add_text (self->json, "label", label);
  safeguard_json_add_text (self->json, "group", group);
  safeguard_json_end_object (self->json);
}

static void
write_choices (Form *self, const SafeguardField *field)
{
  for (guint i = 0; field->choices != NULL && i < field->choices->len; i++)
    write_option (self, field->choices->pdata[i], field->choice_titles->pdata[i], NULL);
}

static void
end_question (Form *self)
{
  safeguard_json_end_array (self->json);
  safeguard_json_end_object (self->json);
}

/* Asks for a field once, if the area's rules have it. */
static void
ask_field (Form *self, const SafeguardFields *fields, const char *name, const char *needs)
{
  const SafeguardField *field = name != NULL ? safeguard_fields_find (fields, name) : NULL;

  if (field == NULL || !g_hash_table_add (self->asked, g_strdup (field->name)))
    return;

  const char *kind
      = field->type == SAFEGUARD_FIELD_INTEGER ? "number"
        : field->type == SAFEGUARD_FIELD_TEXT  ? "text"
        : field->type == SAFEGUARD_FIELD_ANSWER || field->type == SAFEGUARD_FIELD_BOOLEAN
            ? "yes-no"
            : "choice";

  begin_question (self, &(Question){field->name, field->title, field->description, kind,
                                    fields->type, field->name, needs});
  write_choices (self, field);
  safeguard_json_end_array (self->json);
  if (field->type == SAFEGUARD_FIELD_INTEGER)
    {
      safeguard_json_add_integer (self->json, "least", MAX (field->min, G_MININT));
      safeguard_json_add_integer (self->json, "most", MIN (field->max, G_MAXINT));
    }
  safeguard_json_end_object (self->json);
}

/* --- facts */

static int
find_fact (const Form *self, const char *id, SafeguardFactType type)
{
  const SafeguardVocabulary *vocabulary = self->ruling->thresholds->vocabulary;
  int fact = safeguard_vocabulary_find (vocabulary, id);

  return fact != SAFEGUARD_NO_FACT
                 && safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->type == type
             ? fact
             : SAFEGUARD_NO_FACT;
}

static gboolean
fact_is (const Form *self, const char *id, SafeguardTruth truth)
{
  int fact = find_fact (self, id, SAFEGUARD_FACT_FLAG);

  return fact != SAFEGUARD_NO_FACT
         && safeguard_facts_get_flag (self->ruling->facts, (guint)fact) == truth;
}

static void
ask_age (Form *self)
{
  int fact = find_fact (self, "age", SAFEGUARD_FACT_NUMBER);
  gint64 age;

  ask_field (self, self->facts, "age", NULL);
  if (fact == SAFEGUARD_NO_FACT
      || !safeguard_facts_get_value (self->ruling->facts, (guint)fact, &age))
    return;
  if (age == 0)
    ask_field (self, self->facts, "unborn-child", NULL);
  self->oldest = age;
  if (age > 0 ? !fact_is (self, "unborn-child", SAFEGUARD_TRUTH_PRESENT)
              : fact_is (self, "unborn-child", SAFEGUARD_TRUTH_ABSENT))
    self->youngest = age;
}

/* The kind of harm decides how soon to call, and whether the family can be told. */
static void
ask_harm (Form *self)
{
  const SafeguardThresholds *thresholds = self->ruling->thresholds;
  const SafeguardSigns *signs = safeguard_duties_peek_signs (thresholds->duties);
  const GArray *asks = safeguard_signs_get_asks (signs);
  SafeguardLevel *suggested = self->ruling->suggested_level;
  const char *const *ids = safeguard_vocabulary_get_ids (thresholds->vocabulary);

  ask_field (self, self->facts, SAFEGUARD_FACT_ANY_SIGN, NULL);
  /* The advice does not settle on universal services until significant harm is ruled out. */
  if (suggested != NULL && g_strcmp0 (safeguard_level_get_response (suggested), "universal") == 0
      && fact_is (self, SAFEGUARD_FACT_ANY_SIGN, SAFEGUARD_TRUTH_ABSENT))
    for (guint i = 0; i < asks->len; i++)
      ask_field (self, self->facts, ids[g_array_index (asks, guint, i)], NULL);
  if (!fact_is (self, SAFEGUARD_FACT_ANY_SIGN, SAFEGUARD_TRUTH_PRESENT))
    return;
  /* One known sign does not rule out a worse one, and no later question asks about these. */
  self->is_relevant = TRUE;
  begin_question (self, &(Question){"signs", "Which of these apply?", NULL, "choices",
                                    SAFEGUARD_EVENT_FACTS, NULL, NULL});
  for (guint i = 0; ids[i] != NULL; i++)
    if (safeguard_signs_has (signs, i) && g_hash_table_add (self->asked, g_strdup (ids[i])))
      {
        g_autofree char *title = safeguard_fact_make_title (thresholds->vocabulary, i);

        write_option (self, ids[i], title, NULL);
      }
  end_question (self);
}

/* --- topics */

static gboolean
is_chosen (const Form *self, const char *id)
{
  return g_hash_table_contains (self->chosen, id);
}

static gboolean
has_same_id (gconstpointer topic, gconstpointer id)
{
  return g_str_equal (((const SafeguardIndicatorTopic *)topic)->id, id);
}

static void
read_chosen (Form *self, const SafeguardNode *list)
{
  g_autofree const char **ids = safeguard_node_as_texts (list, NULL);

  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    {
      const SafeguardTopicRow *row = safeguard_topics_find_row (self->ruling->thresholds, ids[i]);

      g_hash_table_add (self->chosen, (gpointer)ids[i]);
      if (row == NULL)
        continue;
      g_hash_table_add (self->chosen, (gpointer)row->topic->id);
      /* A model indicator still counts in an area with its own table, so it has to be shown. */
      if (!g_ptr_array_find_with_equal_func (self->topics, row->topic->id, has_same_id, NULL))
        g_ptr_array_add (self->topics, (gpointer)row->topic);
    }
}

static gboolean
suits_age (const Form *self, const SafeguardTopicRow *row)
{
  return row->youngest <= self->oldest && row->oldest >= self->youngest;
}

static gboolean
is_offered (const Form *self, const SafeguardIndicatorTopic *topic)
{
  for (guint i = 0; i < topic->rows->len; i++)
    if (suits_age (self, topic->rows->pdata[i]))
      return TRUE;

  return is_chosen (self, topic->id);
}

static void
ask_topics (Form *self, const Question *question, const char *part)
{
  begin_question (self, &(Question){question->id, question->ask, question->help, "choices",
                                    SAFEGUARD_EVENT_OBSERVED, "topics", NULL});
  for (guint i = 0; i < self->topics->len; i++)
    {
      const SafeguardIndicatorTopic *topic = self->topics->pdata[i];

      if (g_strcmp0 (topic->part, part) == 0 && is_offered (self, topic))
        write_option (self, topic->id, topic->name, part == NULL ? topic->group : NULL);
    }
  if (part == NULL)
    write_option (self, SAFEGUARD_NOTHING_FITS, "Something else", NULL);
  end_question (self);
}

/* The levels are left out, so that people choose by what they saw. */
static void
ask_description (Form *self, const SafeguardIndicatorTopic *topic)
{
  g_autofree char *id = g_strconcat ("topic:", topic->id, NULL);
  g_autofree char *ask = g_strconcat (topic->name, ": which description is nearest?", NULL);
  g_autofree const char **facts = safeguard_node_as_texts (topic->asks, NULL);

  begin_question (self, &(Question){id, ask, "You can choose more than one.", "choices",
                                    SAFEGUARD_EVENT_OBSERVED, "indicators", NULL});
  for (guint i = 0; i < topic->rows->len; i++)
    {
      const SafeguardTopicRow *row = topic->rows->pdata[i];

      if (suits_age (self, row) || row->grade == SAFEGUARD_GRADE_CHILD_PROTECTION
          || is_chosen (self, row->id))
        write_option (self, row->id, row->says, NULL);
    }
  write_option (self, SAFEGUARD_NOTHING_FITS, "None of these fits", NULL);
  end_question (self);
  for (guint i = 0; facts != NULL && facts[i] != NULL; i++)
    ask_field (self, self->facts, facts[i], NULL);
}

static void
ask_descriptions (Form *self, const char *part)
{
  for (guint i = 0; i < self->topics->len; i++)
    {
      const SafeguardIndicatorTopic *topic = self->topics->pdata[i];

      if (g_strcmp0 (topic->part, part) == 0 && is_chosen (self, topic->id))
        ask_description (self, topic);
    }
}

/* --- the form */

/* Only the latest choices count here. An old indicator must not hide the question about new harm.
 */
static gboolean
has_chosen_harm (const Form *self, SafeguardResult *result)
{
  const GArray *all = safeguard_observed_peek (result);

  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardObservation *one = &g_array_index (all, SafeguardObservation, i);

      if (one->grade == SAFEGUARD_GRADE_CHILD_PROTECTION && is_chosen (self, one->id))
        return TRUE;
    }

  return FALSE;
}

static gboolean
is_open_question (SafeguardResult *result, const char *fact)
{
  g_autoptr (GListModel) questions = safeguard_ruling_get_questions (SAFEGUARD_RULING (result));

  for (guint i = 0; i < g_list_model_get_n_items (questions); i++)
    if (g_strcmp0 (safeguard_question_get_fact (safeguard_list_peek (questions, i)), fact) == 0)
      return TRUE;

  return FALSE;
}

static void
ask_after_danger (Form *self, SafeguardResult *result, gboolean is_described)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  SafeguardAction action = safeguard_summary_get_action (summary);
  /* Once harm is suspected, the general questions would only delay the referral. */
  gboolean is_unsettled = is_described && action < SAFEGUARD_ACTION_REFER_TODAY;
  g_autoptr (SafeguardFields) details = safeguard_referral_details_describe ();
  g_autoptr (SafeguardFields) judgement
      = safeguard_judgement_event_describe (self->ruling->thresholds);

  self->is_relevant = is_described;
  ask_age (self);
  self->is_relevant = is_unsettled || g_hash_table_size (self->chosen) > 0;
  ask_topics (self, &topics_question, NULL);
  ask_topics (self, &adults_question, "adults");
  ask_descriptions (self, NULL);
  ask_descriptions (self, "adults");
  ask_topics (self, &history_question, "history");
  ask_descriptions (self, "history");
  if (safeguard_observed_find_unmatched (result) != NULL)
    {
      g_autoptr (SafeguardFields) note
          = result->kind->describe (&result->context, SAFEGUARD_EVENT_NOTE, NULL);

      begin_question (self, &(Question){"note", "What have you seen or heard?",
                                        "Use your own words. Do not include names.", "text",
                                        SAFEGUARD_EVENT_NOTE, "text", NULL});
      end_question (self);
      ask_field (self, note, "new-concern", "note");
    }
  self->is_relevant
      = is_unsettled || (is_described && is_open_question (result, SAFEGUARD_FACT_ANY_SIGN));
  if (!has_chosen_harm (self, result))
    ask_harm (self);
  /* Only help that is voluntary depends on consent. */
  self->is_relevant = is_unsettled && action >= SAFEGUARD_ACTION_EARLY_HELP;
  ask_field (self, details, "consent", NULL);
  self->is_relevant = FALSE;

  const SafeguardField *level = safeguard_fields_find (judgement, "level");

  begin_question (self, &(Question){"level", "In your own judgement, what is the level of need?",
                                    "This is optional.", "choice", judgement->type, "level", NULL});
  write_choices (self, level);
  end_question (self);
  ask_field (self, judgement, "by", "level");
  ask_field (self, judgement, "reason", "level");
}

/* Once a level is suggested, these are only the facts that the area's own table needs. */
static void
ask_more (Form *self, SafeguardResult *result)
{
  const SafeguardThresholds *thresholds = self->ruling->thresholds;
  g_autoptr (SafeguardFields) open = safeguard_facts_event_describe_step (result);

  for (guint i = 0; i < open->fields->len; i++)
    {
      const SafeguardField *field = open->fields->pdata[i];
      int fact = safeguard_vocabulary_find (thresholds->vocabulary, field->name);

      if (fact != SAFEGUARD_NO_FACT && !safeguard_facts_is_known (self->ruling->facts, (guint)fact)
          && (self->ruling->suggested_level == NULL
              || (!thresholds->suggested && safeguard_table_uses (thresholds->table, (guint)fact))))
        ask_field (self, open, field->name, NULL);
    }
}

void
safeguard_concern_write_questions (SafeguardResult *result,
                                   gboolean is_described,
                                   SafeguardJson *json)
{
  SafeguardLevelRuling *ruling = safeguard_result_get_concern (result);
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  g_autoptr (SafeguardFields) facts = safeguard_facts_event_describe (result->context.policy);
  g_autoptr (GPtrArray) listed = safeguard_topics_list (ruling->thresholds);
  g_autoptr (GPtrArray) topics = g_ptr_array_new ();
  g_autoptr (GHashTable) chosen = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) asked = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Form self = {json, ruling, facts, topics, chosen, asked, SAFEGUARD_AGE_UNBORN, G_MAXINT, TRUE};
  const SafeguardNode *latest = NULL;

  g_ptr_array_extend (topics, listed, NULL, NULL);
  for (guint i = 0; i < events->len; i++)
    if (g_str_equal (safeguard_event_get_event_type (events->pdata[i]), SAFEGUARD_EVENT_OBSERVED))
      latest = safeguard_event_peek_payload (events->pdata[i], NULL);
  read_chosen (&self, safeguard_node_get (latest, "topics"));
  read_chosen (&self, safeguard_node_get (latest, "indicators"));

  gboolean is_emergency = safeguard_level_ruling_is_emergency (ruling);

  safeguard_json_begin_list (json, "questions");
  ask_field (&self, facts, SAFEGUARD_FACT_DANGER, NULL);
  /* Somebody who chose a description by mistake must still be able to change it. */
  if (!is_emergency || latest != NULL)
    ask_after_danger (&self, result, is_described);
  safeguard_json_end_array (json);
  safeguard_json_begin_list (json, "more_questions");
  self.is_relevant = is_described;
  if (!is_emergency)
    ask_more (&self, result);
  safeguard_json_end_array (json);
}
