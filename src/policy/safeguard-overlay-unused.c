/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the lines of an overlay that are valid but have no effect. */
#include "safeguard-overlay-check-private.h"

#include "safeguard-additions-private.h"
#include "safeguard-duties-ruling-private.h"
#include "safeguard-policy-processes-private.h"
#include "safeguard-procedure-private.h"
#include "safeguard-reporter-private.h"
#include "safeguard-stage-event-private.h"
#include "safeguard-timescale-records-private.h"

#define ENTER_DUE_DATE "Give each contribution's date in the fund's record, with the event 'due'."
#define ENTER_EXTRA                                                                                \
  "If a partner makes up an overspend, record the extra promise and payment in the fund."

typedef struct
{
  SafeguardPolicy *policy;
  const SafeguardLayers *layers;
  const SafeguardTimescaleRecords *records;
  SafeguardIssueLog *log;
} Check;

/* Takes @message. */
static void
warn (Check *self,
      const SafeguardNode *node,
      const char *section,
      const char *id,
      char *message,
      const char *remedy)
{
  g_autofree char *name = g_strconcat (section, ".", id, NULL);

  safeguard_overlay_report (&(SafeguardOverlayNote){node, name, SAFEGUARD_ERROR_NO_EFFECT,
                                                    SAFEGUARD_ISSUE_SEVERITY_WARNING, message,
                                                    remedy},
                            self->log);
  g_free (message);
}

/* --- escalation processes */

static const SafeguardNode *
get_process_key (Check *self, const char *id, const char *key)
{
  g_autofree char *path = g_strjoin (".", "escalation.ladders", id, key, NULL);

  return safeguard_layers_get (self->layers, path, NULL);
}

static gboolean
is_for_anything (Check *self, const char *id)
{
  return get_process_key (self, id, NULL) != NULL && get_process_key (self, id, "off") == NULL
         && get_process_key (self, id, "covers") == NULL
         && get_process_key (self, id, "when") == NULL;
}

/* If several processes fit equally well, one that an area has added is never chosen. */
static void
check_process (Check *self, const SafeguardNode *written, const char *id)
{
  if (!g_str_equal (id, "between-practitioners") && !g_str_equal (id, "between-partners")
      && is_for_anything (self, id) && is_for_anything (self, "between-practitioners"))
    warn (self, written, "escalation.ladders", id,
          g_strdup_printf ("the process '%.60s' is never chosen, unless a disagreement gives it as "
                           "its 'kind'",
                           id),
          "To replace the usual process, call it 'between-practitioners'. Otherwise put its stages "
          "under 'stages', and say what it is for with 'covers' or 'when'.");
}

/* --- timescales */

static gboolean
is_in_a_stage (Check *self, const char *id)
{
  return safeguard_timescale_records_find_procedure (self->records, id) != NULL;
}

/* An overlay may invent a starting event, but its author may have had another record in mind. */
static void
check_own_start (Check *self, const SafeguardNode *written, const SafeguardTimescaleRule *rule)
{
  const char *event = safeguard_timescale_records_find_own_start (self->records, rule);

  if (event != NULL)
    warn (self, written, "timescales", rule->id,
          g_strdup_printf ("the timescale '%.60s' runs only in a child's case, once the event "
                           "'%.60s' is added to that case",
                           rule->id, event),
          "No other rule uses that event, so check its name. For work after a meeting, add an "
          "action with a due date to the meeting's record instead.");
}

/* The national timescale runs as well as the overlay's, and waits for its own events. */
static void
check_own_events (Check *self,
                  const SafeguardNode *written,
                  const char *key,
                  const SafeguardTimescaleRule *rule,
                  char **own,
                  char **national)
{
  const SafeguardNode *node = safeguard_node_get (written, key);

  for (; node != NULL && own != NULL && *own != NULL; own++)
    if (national == NULL || !g_strv_contains ((const char *const *)national, *own))
      warn (self, node, "timescales", rule->id,
            g_strdup_printf ("'%.60s' does not end the national timescale '%.60s', which runs as "
                             "well as yours",
                             *own, rule->id),
            "Use the national event. For a further step, add a timescale with a new id.");
}

/* A regular duty of the partnership's own hides those that the model suggests. */
static void
check_hidden_duties (Check *self, const SafeguardNode *written, const SafeguardTimescaleRule *rule)
{
  /* The suggested duties come with the suggested processes. */
  g_autoptr (SafeguardPolicy) whole = rule->repeats.kind != SAFEGUARD_REPEATS_NEVER
                                          ? safeguard_policy_with_processes (self->policy, NULL)
                                          : NULL;
  g_autoptr (GPtrArray) hidden
      = whole != NULL ? safeguard_policy_list_hidden_duties (whole, rule->id) : NULL;
  g_autofree char *path = safeguard_rule_path_join ("timescales", rule->id);

  if (hidden == NULL || hidden->len == 0)
    return;
  g_ptr_array_add (hidden, NULL);

  g_autofree char *ids = g_strjoinv ("', '", (char **)hidden->pdata);
  g_autofree char *message = g_strdup_printf (
      "this removes the suggested duties from the partnership's checklist: '%s'", ids);
  g_autofree char *lines = safeguard_overlay_write_addition (path, written, NULL);
  g_autofree char *remedy = g_strconcat (SAFEGUARD_OVERLAY_USE_ADD, lines, NULL);

  safeguard_overlay_report (
      &(SafeguardOverlayNote){written, g_strdelimit (path, "/", '.'), SAFEGUARD_ERROR_RULE_REMOVED,
                              SAFEGUARD_ISSUE_SEVERITY_WARNING, message, remedy},
      self->log);
}

/* A stage accepts any event that its timescales name, so a mistyped one would never be entered. */
static gboolean
has_unknown_start (Check *self, const SafeguardTimescaleRule *rule)
{
  if (rule->start.kind != SAFEGUARD_START_EVENT || !is_in_a_stage (self, rule->id)
      || safeguard_stage_event_parse (rule->start.events[0]).stage != NULL)
    return FALSE;
  for (guint i = 0; i < self->records->procedures->len; i++)
    {
      const SafeguardProcedure *procedure = self->records->procedures->pdata[i];
      int act = safeguard_procedure_find_act (procedure, rule->start.events[0], NULL);

      if (act != SAFEGUARD_NO_ACT
          && !safeguard_procedure_get_act (procedure, (guint)act)->undeclared)
        return FALSE;
    }

  return TRUE;
}

/* The fund takes its due dates only from its own entries. */
static gboolean
sets_contribution_date (Check *self, const SafeguardTimescaleRule *rule)
{
  static const char *const payments[]
      = {"contribution pay", "contribution paid", "contribution due", "contribution received"};
  const SafeguardFunding *funding = safeguard_policy_get_funding (self->policy, NULL);

  if (funding != NULL && g_strcmp0 (funding->contribution_clock, rule->id) == 0)
    return rule->limit.unit != SAFEGUARD_UNIT_AT_ONCE;

  /* An author who does not know the fund's events makes one up, such as "contributions-paid". */
  g_autofree char *words = g_strjoin (" ", rule->id, rule->name, rule->met_by[0], NULL);

  for (guint i = 0; i < G_N_ELEMENTS (payments); i++)
    if (g_ptr_array_find (self->records->duties, rule, NULL)
        && g_str_match_string (payments[i], words, FALSE))
      return TRUE;

  return g_strv_contains ((const char *const *)rule->met_by, SAFEGUARD_EVENT_CONTRIBUTION_RECEIVED)
         || g_strv_contains ((const char *const *)rule->met_by, "received");
}

static void
check_timescale (Check *self, const SafeguardNode *written, const char *id)
{
  const SafeguardTimescaleRule *rule
      = safeguard_timescales_find (safeguard_policy_peek_timescales (self->policy), id, NULL);
  const char *why = rule != NULL && written->kind != SAFEGUARD_NODE_SCALAR
                        ? safeguard_timescale_records_find_remedy (self->records, rule)
                        : NULL;

  /* The short form can only name an existing timescale, whose stage may have been replaced. */
  if (rule == NULL
      || (written->kind == SAFEGUARD_NODE_SCALAR
          && safeguard_timescale_records_find_remedy (self->records, rule) != NULL))
    why = "It belongs to a stage that this area does not use. Change that stage's limit in your "
          "own list of stages instead.";
  if (rule != NULL && sets_contribution_date (self, rule))
    warn (self, written, "timescales", id,
          g_strdup_printf ("the timescale '%.60s' does not set a due date in the fund", id),
          ENTER_DUE_DATE);
  else if (rule != NULL && written->kind == SAFEGUARD_NODE_SCALAR
           && g_strrstr (written->text, " from ") != NULL && has_unknown_start (self, rule))
    warn (self, written, "timescales", id,
          g_strdup_printf ("no step records '%.60s', so the timescale '%.60s' may never start",
                           rule->start.events[0], id),
          "After 'from', give an event such as 'information-requested'.");
  else if (why != NULL)
    warn (self, written, "timescales", id,
          g_strdup_printf (
              "the timescale '%.60s' is not on the checklist of the record that starts it", id),
          why);
  else
    check_own_start (self, written, rule);
  if (rule != NULL)
    check_hidden_duties (self, written, rule);
  if (rule == NULL || rule->national == NULL)
    return;
  /* In a child's case, either timescale's event completes the step. */
  if (is_in_a_stage (self, id) || g_ptr_array_find (self->records->duties, rule, NULL))
    check_own_events (self, written, "met-by", rule, rule->met_by, rule->national->met_by);
  check_own_events (self, written, "falls-away-with", rule, rule->falls_away,
                    rule->national->falls_away);
}

/* --- duties towards a child */

/* Only the first duty that applies is used, and an added one comes last. */
static void
check_duty (Check *self, const SafeguardNode *written, const char *id)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      const SafeguardNode *duty = safeguard_node_find_rule (
          safeguard_pack_find (safeguard_layers_get_pack (self->layers, i), "thresholds.duties"),
          id);

      if (duty != NULL && duty->document != written->document)
        return;
    }
  warn (
      self, written, "thresholds.duties", id,
      g_strdup_printf ("the duty '%.60s' is not on any checklist if any national duty applies", id),
      "Add a step under 'casework.steps' instead, or widen the 'when' of a national duty.");
}

/* --- conditions in a child's case */

/* Our values for the fact, and any that a pack adds. Ends in NULL. (transfer container) */
static GPtrArray *
list_reporters (Check *self)
{
  const SafeguardNode *own
      = safeguard_layers_get (self->layers, "facts." SAFEGUARD_FACT_REPORTER ".values", NULL);
  GPtrArray *values = g_ptr_array_new ();
  const char *value, *title;

  for (guint i = 0; (value = safeguard_reporter_get_nth (i, &title)) != NULL; i++)
    g_ptr_array_add (values, (char *)value);
  SAFEGUARD_NODE_FOREACH (child, own)
    if (child->text != NULL
        && !g_ptr_array_find_with_equal_func (values, child->text, g_str_equal, NULL))
      g_ptr_array_add (values, (char *)child->text);
  g_ptr_array_add (values, NULL);

  return values;
}

static void
check_reporter (Check *self, const SafeguardNode *node)
{
  g_autoptr (GPtrArray) values = list_reporters (self);

  if (g_strv_contains ((const char *const *)values->pdata, node->text))
    return;

  g_autofree char *list = g_strjoinv (", ", (char **)values->pdata);
  g_autofree char *remedy
      = safeguard_reporter_is_known (node->text)
            ? g_strdup_printf ("Use '%s'.", safeguard_reporter_understand (node->text))
            : g_strdup_printf ("Use one of these: %s.", list);

  warn (self, node, "casework", node->key,
        g_strdup_printf ("'%.60s' is not a value of '%s', so no entry matches it", node->text,
                         node->key),
        remedy);
}

/* The rules accept any value for these fields, so that released overlays still load. */
static void
check_reporters (Check *self, const SafeguardNode *node)
{
  static const char *const keys[] = {SAFEGUARD_FACT_REPORTER, "record-keeper", NULL};

  SAFEGUARD_NODE_FOREACH (child, node)
    if (child->kind != SAFEGUARD_NODE_SCALAR)
      check_reporters (self, child);
    else if (child->key != NULL && g_strv_contains (keys, child->key))
      check_reporter (self, child);
}

/* --- the fund */

static gboolean
has_only_words (const SafeguardNode *clause)
{
  SAFEGUARD_NODE_FOREACH (value, clause)
    if (g_strcmp0 (value->key, "says") != 0 && g_strcmp0 (value->key, "cite") != 0)
      return FALSE;

  return TRUE;
}

static void
check_clause (Check *self, const SafeguardNode *written, const char *id)
{
  const char *overspend = safeguard_node_say (written, "overspend");

  if ((g_str_equal (id, "contributions") || g_str_equal (id, "pool")) && has_only_words (written))
    warn (
        self, written, "funding", id,
        g_strdup ("the fund only quotes these words, so a date or an amount in them has no effect"),
        ENTER_DUE_DATE);
  else if (g_str_equal (id, "year-end")
           && (overspend != NULL ? !g_str_equal (overspend, "carried-forward")
                                 : has_only_words (written)))
    warn (self, written, "funding", id,
          g_strdup ("this rule has no effect on the accounts, so an overspend stays in the fund's "
                    "balance and nobody is asked to pay it"),
          ENTER_EXTRA);
}

/* --- the overlay */

static void
check_each (Check *self,
            const SafeguardNode *rules,
            void (*check) (Check *, const SafeguardNode *, const char *))
{
  SAFEGUARD_NODE_FOREACH (rule, rules)
    if (rule == safeguard_addition_get (rules, SAFEGUARD_SHAPE_RULES))
      check_each (self, rule, check);
    else if (safeguard_rule_get_id (rule) != NULL && safeguard_node_get (rule, "off") == NULL)
      check (self, rule, safeguard_rule_get_id (rule));
}

void
safeguard_overlay_check_unused (const SafeguardPack *overlay,
                                SafeguardPolicy *policy,
                                SafeguardIssueLog *log)
{
  g_auto (SafeguardTimescaleRecords) records = safeguard_timescale_records_make (policy);
  Check self = {policy, safeguard_policy_peek_layers (policy), &records, log};

  check_each (&self, safeguard_pack_find (overlay, "escalation.ladders"), check_process);
  check_each (&self, safeguard_pack_find (overlay, "thresholds.duties"), check_duty);
  check_each (&self, safeguard_pack_find (overlay, "timescales"), check_timescale);
  check_each (&self, safeguard_pack_find (overlay, "funding"), check_clause);
  check_reporters (&self, safeguard_pack_find (overlay, "casework"));
}
