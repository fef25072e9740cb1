/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The overview's lines about reviews, escalation and duties. Each says what its time counts from.
 */
#include "safeguard-overview-parts-private.h"

#include "safeguard-join-private.h"
#include "safeguard-procedure-private.h"
#include "safeguard-stage-event-private.h"
#include "safeguard-timescale-source-private.h"
#include "safeguard-timescale-records-private.h"

typedef SafeguardOverviewMaker Maker;
typedef SafeguardPolicyItemParts Item;
typedef SafeguardTimescaleRule Rule;

/* Returns NULL after the last timescale of @item. */
static const Rule *
get_rule (Maker *self, const Item *item, guint position)
{
  if (position >= g_list_model_get_n_items (item->timescales))
    return NULL;

  return safeguard_timescales_find (
      self->timescales,
      safeguard_timescale_get_id (safeguard_list_peek (item->timescales, position)), NULL);
}

static SafeguardWhose
find_whose (const Rule *rule)
{
  return safeguard_citations_find_whose (safeguard_timescale_rule_get_source (rule)->citations);
}

static void
mark_shown (Maker *self, const Rule *rule)
{
  g_hash_table_add (self->shown, rule->id);
  self->has_own_timescale |= find_whose (rule) == SAFEGUARD_WHOSE_OWN;
}

void
safeguard_overview_name_record (Maker *self, const char *kind)
{
  if (!self->has_own_timescale)
    return;
  safeguard_overview_begin_rule (self, "record", "Record");
  safeguard_overview_add_sentence (self, SAFEGUARD_WHOSE_NONE,
                                   "these timescales run in a record of the kind '%s'", kind);
}

/* --- one timescale in words. @stages are those of its escalation process, or NULL */

/* The rule for @event in a review or an escalation process, or NULL. */
static const SafeguardActRule *
find_act (Maker *self, const char *event)
{
  g_autoptr (GPtrArray) procedures = g_ptr_array_new ();
  const SafeguardReviews *reviews = safeguard_policy_get_reviews (self->rules->whole, NULL);
  const SafeguardEscalation *escalation
      = safeguard_policy_get_escalation (self->rules->whole, NULL);

  if (reviews != NULL && reviews->procedure != NULL)
    g_ptr_array_add (procedures, reviews->procedure);
  for (guint i = 0; escalation != NULL && i < escalation->ladders->len; i++)
    if (((SafeguardLadder *)escalation->ladders->pdata[i])->goes_to == NULL)
      g_ptr_array_add (procedures, ((SafeguardLadder *)escalation->ladders->pdata[i])->procedure);
  for (guint i = 0; i < procedures->len; i++)
    {
      int act = safeguard_procedure_find_act (procedures->pdata[i], event, NULL);

      if (act != SAFEGUARD_NO_ACT)
        return safeguard_procedure_get_act (procedures->pdata[i], (guint)act);
    }

  return NULL;
}

static char *
name_event (Maker *self, const char *event, GListModel *stages)
{
  SafeguardStageEvent move = safeguard_stage_event_parse (event);
  const Item *stage;

  for (guint i = 0; stages != NULL && (stage = safeguard_overview_get_item (stages, i)) != NULL;
       i++)
    if (g_strcmp0 (stage->id, move.stage) == 0)
      return g_strdup_printf ("stage %u %s", i + 1, move.is_entry ? "started" : "ended");

  g_autofree char *path = g_strconcat ("event-names.", event, NULL);
  const SafeguardNode *phrase = safeguard_layers_get (self->layers, path, NULL);

  if (phrase != NULL && phrase->text != NULL)
    return g_strdup (phrase->text);

  if (g_str_equal (event, "at-risk"))
    return g_strdup ("a risk to the child was recorded");

  const SafeguardActRule *act = find_act (self, event);

  return act != NULL ? g_strdup_printf ("'%s'", act->name)
                     : g_strdup_printf ("an entry '%s'", event);
}

static char *
name_start (Maker *self, const Rule *rule, GListModel *stages)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const Rule *other = rule->start.due_of != NULL
                          ? safeguard_timescales_find (self->timescales, rule->start.due_of, NULL)
                          : NULL;

  if (other != NULL)
    return g_strdup_printf ("'%s' is due", other->name);
  for (char **event = rule->start.events; *event != NULL; event++)
    g_ptr_array_add (names, name_event (self, *event, stages));
  if (names->len == 0)
    return g_strdup ("a date that is not stated");

  g_autofree char *list = safeguard_join (names, " or ");

  return g_strconcat (list,
                      names->len == 1                                ? ""
                      : rule->start.kind == SAFEGUARD_START_LATER_OF ? ", whichever is later"
                                                                     : ", whichever is earlier",
                      NULL);
}

/* The line's origin already says if it is suggested. */
static char *
describe_limit (const Rule *rule)
{
  g_autoptr (SafeguardTimescaleRule) plain = safeguard_timescale_rule_dup (rule);

  plain->proposed &= find_whose (rule) != SAFEGUARD_WHOSE_SUGGESTED;
  safeguard_timescale_rule_retell (plain);

  return g_strdup (plain->limit_text);
}

/* What follows "every", such as "year" or "2 years". */
static char *
describe_interval (const Rule *rule)
{
  const SafeguardLimit *every = &rule->repeats.every;

  return every->count == 1 ? g_strdup (safeguard_unit_to_text (every->unit, 1))
                           : safeguard_limit_to_text (every);
}

static char *
describe (Maker *self, const Rule *rule, GListModel *stages)
{
  g_autofree char *limit = describe_limit (rule);
  g_autofree char *start = name_start (self, rule, stages);
  g_autofree char *interval = describe_interval (rule);

  if (rule->repeats.kind == SAFEGUARD_REPEATS_EVERY)
    return g_strdup_printf ("every %s. The first is due %s after %s", interval, limit, start);
  if (rule->limit.unit == SAFEGUARD_UNIT_AT_ONCE)
    return g_strdup_printf ("%s after %s", limit, start);
  if (safeguard_unit_to_text (rule->limit.unit, 1) == NULL)
    return g_steal_pointer (&limit);

  return g_strdup_printf ("%s %s %s", limit, rule->before ? "before" : "after", start);
}

static void
add_time (Maker *self, const Rule *rule, const char *prefix, GListModel *stages)
{
  g_autofree char *time = describe (self, rule, stages);

  mark_shown (self, rule);
  safeguard_overview_add_sentence (self, find_whose (rule), "%s%s", prefix, time);
  if (rule->national != NULL)
    add_time (self, rule->national, "this also applies: ", stages);
}

/* Gives @rule a line under its own name, unless it has one. */
static void
add_timescale (Maker *self, const Rule *rule, GListModel *stages)
{
  if (g_hash_table_contains (self->shown, rule->id))
    return;
  safeguard_overview_begin_rule (self, rule->id, rule->name);
  add_time (self, rule, "", stages);
}

/* --- the subjects */

void
safeguard_overview_add_meetings (Maker *self, const Item *group)
{
  const Rule *rule;

  for (guint i = 0; (rule = get_rule (self, group, i)) != NULL; i++)
    {
      gboolean has_interval = rule->repeats.kind == SAFEGUARD_REPEATS_EVERY;
      g_autofree char *time = has_interval ? describe_interval (rule) : describe (self, rule, NULL);

      mark_shown (self, rule);
      if (rule->limit.unit != SAFEGUARD_UNIT_NONE)
        safeguard_overview_add_sentence (self, find_whose (rule), "meets %s%s",
                                         has_interval ? "every " : "", time);
    }
}

/* Roughly when @rule is due, counting the steps of @stage that it waits for. */
static guint64
estimate_hours (Maker *self, const Item *stage, const Rule *rule)
{
  guint64 hours = 0;

  /* The count ends a loop in the rules. */
  for (guint n = g_list_model_get_n_items (stage->timescales); rule != NULL && n > 0; n--)
    {
      const char *start = rule->start.events[0];

      hours += MIN (safeguard_limit_estimate_hours (&rule->limit), G_MAXUINT32);
      for (guint i = 0; (rule = get_rule (self, stage, i)) != NULL; i++)
        if (start != NULL && g_strcmp0 (rule->met_by[0], start) == 0)
          break;
    }

  return hours;
}

typedef struct
{
  const Rule *rule;
  gint64 place; /* negative if it counts back from the end of its stage */
} Step;

static int
compare_steps (gconstpointer a, gconstpointer b)
{
  const Step *one = a, *other = b;

  return (one->place > other->place) - (one->place < other->place);
}

/* The model's plan for a local review would double the length of the section. */
static gboolean
is_suggested_plan (const Rule *rule)
{
  if (rule->start.due_of == NULL || find_whose (rule) != SAFEGUARD_WHOSE_SUGGESTED)
    return FALSE;
  /* An overlay may have changed it. */
  SAFEGUARD_NODE_FOREACH (value, rule->node)
    if (value->document != rule->node->document)
      return FALSE;

  return TRUE;
}

void
safeguard_overview_add_reviews (Maker *self)
{
  const Item *stage;
  const Rule *rule;

  safeguard_overview_begin_section (self, "reviews", "Rapid reviews and local reviews");
  for (guint i = 0; (stage = safeguard_overview_get_item (self->rules->review_steps, i)) != NULL;
       i++)
    {
      g_autoptr (GArray) steps = g_array_new (FALSE, FALSE, sizeof (Step));

      for (guint j = 0; (rule = get_rule (self, stage, j)) != NULL; j++)
        if (rule->limit.unit != SAFEGUARD_UNIT_NONE && !is_suggested_plan (rule))
          {
            gint64 hours = (gint64)estimate_hours (self, stage, rule);

            g_array_append_vals (steps, &(Step){rule, rule->before ? -hours : hours}, 1);
          }
      g_array_sort (steps, compare_steps);
      for (guint j = 0; j < steps->len; j++)
        add_timescale (self, g_array_index (steps, Step, j).rule, NULL);
    }
  safeguard_overview_name_record (self, "incident");
}

static void
add_stage_limit (Maker *self, const Rule *rule, GListModel *stages)
{
  const char *priority = safeguard_timescale_rule_tell (rule, "priority");
  g_autoptr (GString) prefix = g_string_new (NULL);

  if (g_strcmp0 (priority, "otherwise") == 0)
    g_string_append (prefix, "usually ");
  else if (priority != NULL)
    g_string_append_printf (prefix, "if the priority is %s, ", priority);
  if (g_strv_contains ((const char *const *)rule->met_by, "responded"))
    g_string_append (prefix, "a reply is due ");
  if (rule->limit.unit != SAFEGUARD_UNIT_AT_ONCE)
    {
      add_time (self, rule, prefix->str, stages);
      return;
    }

  g_autofree char *start = name_start (self, rule, stages);

  mark_shown (self, rule);
  safeguard_overview_add_sentence (self, find_whose (rule), "%sthe same day that %s", prefix->str,
                                   start);
}

static void
add_stage (Maker *self, GListModel *stages, guint position)
{
  const Item *stage = safeguard_overview_get_item (stages, position);
  SafeguardWhose whose = safeguard_citations_find_whose (stage->citations);
  g_autofree char *label = g_strdup_printf ("%u %s%s", position + 1, stage->name,
                                            stage->is_optional ? " (optional)" : "");
  const Rule *rule;

  safeguard_overview_begin_rule (self, stage->id, label);
  if (get_rule (self, stage, 0) == NULL)
    safeguard_overview_add_sentence (self, whose, "no limit stated");
  for (guint i = 0; (rule = get_rule (self, stage, i)) != NULL; i++)
    if (i == 0 || safeguard_timescale_rule_tell (rule, "priority") != NULL)
      add_stage_limit (self, rule, stages);
}

static void
add_process (Maker *self, const Item *process)
{
  g_autofree char *id = g_strconcat ("escalation/", process->id, NULL);
  g_autofree char *title = g_strconcat ("Escalation: ", process->name, NULL);
  guint n_stages = g_list_model_get_n_items (process->stages);
  const Rule *rule;

  safeguard_overview_begin_section (self, id, title);
  safeguard_overview_begin_rule (self, process->id, "Stages");
  if (n_stages == 0)
    safeguard_overview_add_sentence (self, SAFEGUARD_WHOSE_NONE, "not included");
  if (process->description != NULL)
    safeguard_overview_add_sentence (self, SAFEGUARD_WHOSE_NONE, "%s", process->description);
  for (guint i = 0; i < n_stages; i++)
    add_stage (self, process->stages, i);
  for (guint i = 0; i < n_stages; i++)
    for (guint j = 0;
         (rule = get_rule (self, safeguard_overview_get_item (process->stages, i), j)) != NULL; j++)
      add_timescale (self, rule, process->stages);
  safeguard_overview_name_record (self, "dispute");
}

void
safeguard_overview_add_escalation (Maker *self)
{
  const Item *item;

  for (guint i = 0;
       (item = safeguard_overview_get_item (self->rules->escalation_processes, i)) != NULL; i++)
    add_process (self, item);
}

void
safeguard_overview_add_duties (Maker *self)
{
  SafeguardPack *pack = NULL;
  const SafeguardNode *begins = safeguard_layers_get (self->layers, "calendar.year-begins", &pack);
  const Item *item;

  safeguard_overview_begin_section (self, "duties", "Recurring duties");
  for (guint i = 0; (item = safeguard_overview_get_item (self->rules->duties, i)) != NULL; i++)
    if (get_rule (self, item, 0) != NULL)
      add_timescale (self, get_rule (self, item, 0), NULL);
  safeguard_overview_name_record (self, "partnership");
  if (begins == NULL)
    return;

  g_autoptr (GListModel) citations = safeguard_pack_cite_itself (pack, "calendar", NULL);

  safeguard_overview_begin_rule (self, "year-begins", "The year starts");
  safeguard_overview_add_sentence (self, safeguard_citations_find_whose (citations), "%s",
                                   begins->text);
}

void
safeguard_overview_add_other_timescales (Maker *self)
{
  g_auto (SafeguardTimescaleRecords) records
      = safeguard_timescale_records_make (self->rules->policy);

  safeguard_overview_begin_section (self, "timescales", "Other timescales");
  for (guint i = 0; i < safeguard_timescales_get_n (self->timescales); i++)
    {
      const Rule *rule = safeguard_timescales_peek_nth (self->timescales, i);

      if (!safeguard_pack_is_overlay (rule->pack) || find_whose (rule) != SAFEGUARD_WHOSE_OWN
          || g_hash_table_contains (self->shown, rule->id))
        continue;

      const char *kind = safeguard_timescale_records_find_kind (&records, rule->id);

      add_timescale (self, rule, NULL);
      if (kind == NULL)
        safeguard_overview_add_sentence (self, SAFEGUARD_WHOSE_OWN,
                                         "it is not on any record's checklist");
      else
        safeguard_overview_add_sentence (
            self, SAFEGUARD_WHOSE_OWN, "it runs in a record of the kind '%s'%s", kind,
            g_str_equal (kind, "concern") ? ", which is a child's case" : "");
    }
}
