/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says where a case is: its open stages, and when each began. */
#include "safeguard-concern-internal.h"

#include "area/safeguard-area-record-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-pack-fields-private.h"

/* Of SafeguardCasePeriod, in the order in which they began. (transfer container) */
static GSList *
list_open_periods (SafeguardResult *result)
{
  const SafeguardCasework *casework = safeguard_concern_peek_file (result)->casework;
  const SafeguardNode *unlisted
      = safeguard_casework_rules_get_default (casework->rules, "unlisted-stages");
  GSList *periods = NULL;

  for (const SafeguardCasePeriod *period = casework->last_period; period != NULL;
       period = period->previous)
    if (period->closed_by == NULL && !safeguard_node_list_has (unlisted, period->rule->rule.id))
      periods = g_slist_prepend (periods, (gpointer)period);
  return periods;
}

static const SafeguardNode *
get_start_rule (const SafeguardCasework *casework, const SafeguardCasePeriod *period)
{
  return safeguard_node_get (safeguard_casework_rules_get_default (casework->rules, "stage-starts"),
                             period->rule->rule.id);
}

/* The entry that says when @period really began, if its stage has such an event; or NULL. */
static const SafeguardCaseEntry *
find_own_start (const SafeguardCasework *casework, const SafeguardCasePeriod *period)
{
  const SafeguardNode *rule = get_start_rule (casework, period);
  const SafeguardCasePeriod *earlier = period->previous;

  if (rule == NULL)
    return NULL;
  while (earlier != NULL && earlier->rule != period->rule)
    earlier = earlier->previous;
  for (guint i = casework->entries->len; i-- > 0;)
    {
      const SafeguardCaseEntry *entry = casework->entries->pdata[i];
      const char *type = entry->rule != NULL ? entry->rule->rule.id : entry->type;

      if (g_strcmp0 (type, safeguard_node_say (rule, "ended")) == 0
          || (earlier != NULL && earlier->closed_by != NULL
              && entry->at.day < earlier->closed_by->at.day))
        break;
      if (g_strcmp0 (type, safeguard_node_say (rule, "began")) == 0)
        return entry;
    }
  return NULL;
}

static SafeguardDayNumber
find_first_day (const SafeguardCasework *casework, const SafeguardCasePeriod *period)
{
  const SafeguardCaseEntry *start = find_own_start (casework, period);

  return (start != NULL ? start : period->entry)->at.day;
}

/* The latest choice that describes the stage, such as a plan's category of abuse. */
typedef struct
{
  SafeguardEvent *event;
  const SafeguardNode *value; /* NULL if there is none */
} Detail;

static Detail
find_detail (SafeguardResult *result, const SafeguardCasePeriod *period)
{
  const SafeguardCasework *casework = safeguard_concern_peek_file (result)->casework;
  const char *field
      = safeguard_node_say (safeguard_casework_rules_get_default (casework->rules, "stage-details"),
                            period->rule->rule.id);

  for (guint i = casework->entries->len; field != NULL && i-- > 0;)
    {
      const SafeguardCaseEntry *entry = casework->entries->pdata[i];
      const SafeguardNode *value
          = entry->event != NULL ? safeguard_event_peek_field (entry->event, field) : NULL;

      if (entry->at.day < period->entry->at.day)
        break;
      if (value != NULL && value->kind == SAFEGUARD_NODE_SCALAR
          && !safeguard_is_pack_field (safeguard_event_peek_payload (entry->event, NULL), field))
        return (Detail){entry->event, value};
    }
  return (Detail){NULL};
}

/* (transfer full) */
static char *
make_name (SafeguardResult *result, const SafeguardCasePeriod *period, Detail detail)
{
  const char *name = safeguard_casework_rule_get_text (period->rule, "name");
  g_autofree char *title = detail.value != NULL
                               ? safeguard_concern_name_choice (result, detail.event, detail.value)
                               : NULL;

  return title != NULL ? g_strdup_printf ("%s (%s: %s)", name, detail.value->key, title)
                       : g_strdup (name);
}

SafeguardListing *
safeguard_concern_make_stages (SafeguardResult *result)
{
  static const SafeguardListingColumn columns[] = {
      {"name", "Stage", SAFEGUARD_COLUMN_TEXT},
      {"began", "Began", SAFEGUARD_COLUMN_DAY},
      {"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  SafeguardListing *table = safeguard_listing_new ("stages", "Open stages", columns);
  g_autoptr (GSList) periods = list_open_periods (result);

  for (const GSList *link = periods; link != NULL; link = link->next)
    {
      const SafeguardCasePeriod *period = link->data;
      g_autofree char *name = make_name (result, period, find_detail (result, period));

      safeguard_listing_put_text (table, name);
      safeguard_listing_put_day (
          table, find_first_day (safeguard_concern_peek_file (result)->casework, period));
      safeguard_listing_put_text (table, period->rule->rule.id);
    }
  return table;
}

void
safeguard_concern_write_stages (SafeguardResult *result, SafeguardJson *json)
{
  g_autoptr (GSList) periods = list_open_periods (result);

  safeguard_json_begin_list (json, "stages");
  for (const GSList *link = periods; link != NULL; link = link->next)
    {
      const SafeguardCasePeriod *period = link->data;
      Detail detail = find_detail (result, period);
      g_autofree char *name = make_name (result, period, detail);

      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "id", period->rule->rule.id);
      safeguard_json_add_text (json, "name", name);
      if (detail.value != NULL)
        safeguard_json_add_text (json, detail.value->key, detail.value->text);
      safeguard_json_add_day (
          json, "began", find_first_day (safeguard_concern_peek_file (result)->casework, period));
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
}

/* --- the summary's row */

static const SafeguardNode *
get_row_rule (const SafeguardCasework *casework, const char *key)
{
  return safeguard_node_get (safeguard_casework_rules_get_default (casework->rules, "stage-row"),
                             key);
}

/* The oldest open period of @stage, which may be NULL. */
static const SafeguardCasePeriod *
find_period (const SafeguardCasework *casework, const SafeguardCaseworkStage *stage)
{
  const GList *first = stage != NULL ? casework->periods[stage->rule.index].head : NULL;

  return first != NULL ? first->data : NULL;
}

/* The period of the first stage in the packs' order that is open, or NULL. */
static const SafeguardCasePeriod *
find_main_period (const SafeguardCasework *casework)
{
  const SafeguardCaseworkStage *usual = safeguard_casework_find_stage (casework);

  if (usual != NULL && usual->rule.is_local && usual->action != SAFEGUARD_ACTION_NONE)
    return find_period (casework, usual);
  SAFEGUARD_NODE_FOREACH (id, get_row_rule (casework, "stages"))
    {
      const SafeguardCasePeriod *period = find_period (
          casework,
          safeguard_casework_rules_find (casework->rules, SAFEGUARD_CASEWORK_STAGES, id->text));

      if (period != NULL)
        return period;
    }
  return NULL;
}

/* Whether @entry is by someone whose sighting is not a visit in a stage that is open. */
static gboolean
is_only_sighting (const SafeguardCasework *casework, const SafeguardCaseEntry *entry)
{
  const char *by = entry->event != NULL ? safeguard_event_get_by (entry->event) : NULL;

  if (by == NULL)
    return FALSE;

  g_autofree char *role = safeguard_name_to_id (by);

  SAFEGUARD_NODE_FOREACH (roles, get_row_rule (casework, "no-visits-by"))
    if (safeguard_node_list_has (roles, role)
        && find_period (casework, safeguard_casework_rules_find (
                                      casework->rules, SAFEGUARD_CASEWORK_STAGES, roles->key))
               != NULL)
      return TRUE;

  return FALSE;
}

/* The date of the last visit of a kind that counts now, or 0. Another agency's record shows only
 * when its own staff saw the child. */
static SafeguardDayNumber
find_last_visit (const SafeguardCasework *casework)
{
  const SafeguardNode *visits = get_row_rule (casework, "visits");
  const SafeguardNode *fresh_starts = get_row_rule (casework, "visits-since");
  SafeguardDayNumber last = 0;

  if (safeguard_casework_is (casework, SAFEGUARD_TERM_WAITS))
    return 0;
  SAFEGUARD_NODE_FOREACH (own, get_row_rule (casework, "visits-in"))
    if (find_period (casework, safeguard_casework_rules_find (casework->rules,
                                                              SAFEGUARD_CASEWORK_STAGES, own->key))
        != NULL)
      visits = own;
  for (guint i = 0; i < casework->entries->len; i++)
    {
      const SafeguardCaseEntry *entry = casework->entries->pdata[i];

      if (entry->rule == NULL)
        continue;
      if (safeguard_node_list_has (visits, entry->rule->rule.id)
          && !is_only_sighting (casework, entry))
        last = MAX (last, entry->at.day);
      else if (safeguard_node_list_has (fresh_starts, entry->rule->rule.id))
        last = 0;
    }
  return last;
}

SafeguardDayNumber
safeguard_concern_find_last_visit (SafeguardResult *result)
{
  return find_last_visit (safeguard_concern_peek_file (result)->casework);
}

/* (transfer full) */
static char *
fill_row (const SafeguardPlan *plan, const char *key, const char *stage, SafeguardDayNumber day)
{
  g_autofree char *date = safeguard_day_number_to_text (day);

  return safeguard_plan_word_step (plan, "stage-row", key,
                                   (const char *const[]){"{day}", date, "{stage}", stage, NULL});
}

static const char *
choose_wording (const SafeguardCasework *casework, const SafeguardCasePeriod *period)
{
  if (find_own_start (casework, period) != NULL)
    return "says";
  /* An import may not say when the stage began. */
  if (period->entry->imported_on != 0)
    return "says-undated";

  return get_start_rule (casework, period) != NULL ? "says-known" : "says";
}

static void
append_stage (const SafeguardPlan *plan, const SafeguardCasePeriod *period, GString *text)
{
  const char *name = safeguard_casework_rule_get_text (period->rule, "name");
  const SafeguardCasework *casework = safeguard_concern_peek_file (plan->result)->casework;
  g_autofree char *sentence
      = fill_row (plan, choose_wording (casework, period),
                  name != NULL ? name : period->rule->rule.id, find_first_day (casework, period));

  g_string_append_printf (text, "%s%s", text->len > 0 ? " " : "", sentence);
}

/* The oldest open task that follows the child's move into the area, or NULL. */
static const SafeguardCaseTask *
find_arrival (const SafeguardCasework *casework)
{
  for (guint i = 0; i < casework->tasks->len; i++)
    {
      const SafeguardCaseTask *task = casework->tasks->pdata[i];

      if (task->ended_by == NULL
          && safeguard_node_list_has (get_row_rule (casework, "moving-in"), task->step->rule.id))
        return task;
    }
  return NULL;
}

void
safeguard_concern_add_stage_row (SafeguardPlan *plan)
{
  const SafeguardCasework *casework = safeguard_concern_peek_file (plan->result)->casework;
  const SafeguardCasePeriod *period = find_main_period (casework);
  const SafeguardCaseTask *arrival = period == NULL ? find_arrival (casework) : NULL;

  /* A handle has to guess the dates of its facts. */
  if ((period == NULL && arrival == NULL)
      || safeguard_area_is_for_handle (plan->result->context.area))
    return;

  g_autoptr (GString) stages = g_string_new (NULL);

  if (period != NULL)
    append_stage (plan, period, stages);
  else
    {
      g_autofree char *sentence = fill_row (plan, "says-moved-in", "", arrival->entry->at.day);

      g_string_append (stages, sentence);
    }
  SAFEGUARD_NODE_FOREACH (id, get_row_rule (casework, "also"))
    {
      const SafeguardCasePeriod *other = find_period (
          casework,
          safeguard_casework_rules_find (casework->rules, SAFEGUARD_CASEWORK_STAGES, id->text));

      if (other != NULL && other != period)
        append_stage (plan, other, stages);
    }

  SafeguardDayNumber visit = find_last_visit (casework);
  g_autofree char *seen = visit != 0 ? fill_row (plan, "says-visit", "", visit) : NULL;
  g_autofree char *text = g_strjoin (" ", stages->str, seen, NULL);

  safeguard_summary_add_main_row (&plan->answer, "stage", text);
}
