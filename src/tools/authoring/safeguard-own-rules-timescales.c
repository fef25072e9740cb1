/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's own timescales for a rapid review, and its stages of escalation. */
#include "safeguard-own-rules-form-private.h"

#include <string.h>

#include "safeguard-bundled-model-private.h"
#include "safeguard-limit-private.h"
#include "safeguard-list-private.h"
#include "safeguard-model-private.h"
#include "safeguard-unconfirmed-private.h"

#define PRINT(...) SAFEGUARD_OWN_PRINT (self, __VA_ARGS__)
#define QUOTE(text) SAFEGUARD_OWN_QUOTE (self, text)
#define ASK(...) safeguard_own_form_ask (self, (SafeguardOwnQuestion){__VA_ARGS__})

#define NO_LIMIT "no limit"
#define BECOMES_OWN "the whole process becomes your own, and any suggested dates become deadlines."

/* A number alone is in working days, as nearly all of these timescales are. */
static void
read_limit (const SafeguardInterview *interview, SafeguardReply *reply, const char *text)
{
  g_autofree char *with_unit = text[strspn (text, "0123456789")] == '\0'
                                   ? g_strconcat (text, " working days", NULL)
                                   : NULL;

  safeguard_reply_read_limit (interview, reply, with_unit != NULL ? with_unit : text);
  if (reply->sort != NULL)
    safeguard_reply_refuse (reply, "Say which days count: '%d working days' or '%d calendar days'.",
                            (int)reply->number, (int)reply->number);
}

static void
read_stage_limit (const SafeguardInterview *interview, SafeguardReply *reply, const char *text)
{
  if (g_ascii_strcasecmp (text, NO_LIMIT) == 0 || g_ascii_strcasecmp (text, "none") == 0)
    safeguard_reply_take (reply, NO_LIMIT, NO_LIMIT);
  else
    read_limit (interview, reply, text);
}

static void
write_limit (SafeguardOwnForm *self, const char *id, const char *limit)
{
  safeguard_own_form_write (self, SAFEGUARD_OWN_TIMESCALES, PRINT ("  %s: %s", id, limit));
}

static const SafeguardNode *
find_model_timescale (const char *id)
{
  return safeguard_node_get (
      safeguard_pack_find (safeguard_bundled_model_get (SAFEGUARD_MODEL_YEAR), "timescales"), id);
}

/* --- rapid reviews */

typedef struct
{
  SafeguardOwnRow *row;
  const char *starts;
  const char *limit; /* with any change */
  guint64 hours;     /* the length of that limit */
  guint64 rank;      /* a step with a lower rank is done first */
} Step;

/* G_MAXUINT64 if the limit has no length. */
static guint64
count_hours (const char *text)
{
  SafeguardLimit limit;

  return safeguard_limit_parse (text, &limit) ? safeguard_limit_estimate_hours (&limit)
                                              : G_MAXUINT64;
}

/* The model's steps keep the model's order, whatever limits a partnership's file gives them. */
static guint64
rank_step (const SafeguardRule *rule)
{
  const char *usual = safeguard_node_say (find_model_timescale (rule->id), "limit");

  if (g_str_equal (rule->id, "rapid-review"))
    return G_MAXUINT64;

  return count_hours (usual != NULL ? usual : safeguard_node_say (rule->node, "limit"));
}

/* This is only a warning, so that the steps can be changed one at a time and in any order. */
static void
check_order (SafeguardOwnForm *self, const GArray *steps, const Step *step)
{
  const Step *soonest = step;

  SAFEGUARD_ARRAY_FOREACH (const Step, later, steps)
    if (later->rank > step->rank && later->hours < soonest->hours
        && g_str_equal (later->starts, step->starts))
      soonest = later;
  if (soonest != step)
    safeguard_own_form_warn (self, step->row,
                             PRINT ("“%s” (%s) is due after “%s” (%s), but needs to be done first. "
                                    "Change one of these timescales.",
                                    step->row->label, step->limit, soonest->row->label,
                                    soonest->limit));
}

static const char *
describe_start (const SafeguardRule *rule)
{
  const char *starts = safeguard_node_say (rule->node, "starts");

  return g_strcmp0 (starts, "notification-sent") == 0 ? " from the notification"
         : g_strcmp0 (starts, "authority-aware") == 0 ? " from when the council knows about it"
                                                      : "";
}

static void
add_review_step (SafeguardOwnForm *self, GArray *steps, const SafeguardRule *rule)
{
  const char *current = rule != NULL ? safeguard_node_say (rule->node, "limit") : NULL;

  if (current == NULL)
    return;

  const char *id = PRINT ("limit-%s", rule->id);
  gboolean is_national = safeguard_own_is_national (rule->pack);

  safeguard_own_form_add_row (self, id, safeguard_own_form_name_rule (self, rule), rule->pack);

  const char *limit
      = ASK (id, "Time allowed",
             is_national ? "You can allow less time than the national rule, but not more."
                         : "For example, 8 working days.",
             current, read_limit,
             .remedy = is_national
                           ? "Allow no more time than the national rule."
                           : "This step cannot end after the rapid review is due. Allow less time.",
             .hides_reason = !is_national);
  const char *applies = limit != NULL ? limit : current;
  Step step = {self->rows->pdata[self->rows->len - 1], safeguard_node_say (rule->node, "starts"),
               applies, count_hours (applies), rank_step (rule)};

  safeguard_own_form_show (self, PRINT ("%s%s", applies, describe_start (rule)));
  if (step.starts != NULL && step.hours != G_MAXUINT64
      && g_strcmp0 (safeguard_node_say (rule->node, "direction"), "before") != 0)
    g_array_append_val (steps, step);
  if (limit != NULL)
    write_limit (self, rule->id, limit);
}

void
safeguard_own_form_add_reviews (SafeguardOwnForm *self)
{
  g_autoptr (GArray) rules = safeguard_layers_collect (self->before, "timescales", NULL);
  g_autoptr (GArray) steps = g_array_new (FALSE, FALSE, sizeof (Step));

  self->subject = "Rapid reviews";
  add_review_step (self, steps, safeguard_rules_find (rules, "notify-panel"));
  SAFEGUARD_ARRAY_FOREACH (const SafeguardRule, rule, rules)
    if (g_strcmp0 (safeguard_node_say (rule->node, "stage"), "rapid-review") == 0
        && !g_str_equal (rule->id, "rapid-review"))
      add_review_step (self, steps, rule);
  add_review_step (self, steps, safeguard_rules_find (rules, "rapid-review"));
  for (guint i = 0; i < steps->len; i++)
    check_order (self, steps, &g_array_index (steps, Step, i));
}

/* --- escalation */

typedef struct
{
  const char *id;
  const char *key; /* what the keys of its questions start with */
  const char *title;
  GArray *stages;
  const GArray *timescales;
  GString *rewritten; /* all the stages in the short form */
  GString *limits;    /* only the changed timescales */
  gboolean must_rewrite;
  gboolean has_suggested_dates;
} Process;

static guint
count_stages_with (const Process *process, const char *timescale)
{
  guint n = 0;

  for (guint i = 0; i < process->stages->len; i++)
    {
      g_autofree const char **clocks = safeguard_node_as_texts (
          safeguard_node_get (g_array_index (process->stages, SafeguardRule, i).node, "clocks"),
          NULL);

      n += clocks != NULL && g_strv_contains (clocks, timescale);
    }

  return n;
}

/* The timescale that limits @stage and no other; or NULL. */
static const SafeguardRule *
find_timescale (const Process *process, const SafeguardRule *stage)
{
  g_autofree const char **clocks
      = safeguard_node_as_texts (safeguard_node_get (stage->node, "clocks"), NULL);

  for (guint i = 0; clocks != NULL && clocks[i] != NULL; i++)
    {
      const SafeguardRule *rule = safeguard_rules_find (process->timescales, clocks[i]);
      const char *limit = rule != NULL ? safeguard_node_say (rule->node, "limit") : NULL;
      const char *starts = rule != NULL ? safeguard_node_say (rule->node, "starts") : NULL;

      if (limit != NULL && !g_str_equal (limit, "none") && g_strcmp0 (starts, "at-risk") != 0
          && count_stages_with (process, rule->id) == 1)
        return rule;
    }

  return NULL;
}

/* An overlay cannot name a timescale that a short form made, or that the model made for an area's
 * own stage. */
static gboolean
can_name (const SafeguardRule *timescale)
{
  if (!safeguard_own_is_model (timescale->pack))
    return !safeguard_pack_is_overlay (timescale->pack);

  return find_model_timescale (timescale->id) != NULL;
}

/* A stage keeps its routes to the stages that remain. By default it leads only to the next. */
static void
write_routes (SafeguardOwnForm *self, Process *process, guint number, guint n_stages)
{
  const SafeguardRule *stages = (const SafeguardRule *)(gconstpointer)process->stages->data;
  guint n_kept = MIN (n_stages, process->stages->len);
  g_autofree const char **leads_to
      = number < n_kept ? safeguard_node_as_texts (
                              safeguard_node_get (stages[number - 1].node, "leads-to"), NULL)
                        : NULL;
  g_autoptr (GString) routes = g_string_new (NULL);

  for (guint i = 0; leads_to != NULL && leads_to[i] != NULL; i++)
    for (guint kept = 0; kept < n_kept; kept++)
      if (g_str_equal (leads_to[i], stages[kept].id))
        g_string_append_printf (routes, "%s%s", routes->len > 0 ? ", " : "", QUOTE (leads_to[i]));
  if (routes->len > 0 && !g_str_equal (routes->str, QUOTE (stages[number].id)))
    g_string_append_printf (process->rewritten, ", leads-to: [%s]", routes->str);
}

static void
add_stage (SafeguardOwnForm *self, Process *process, guint number, guint n_stages)
{
  const SafeguardRule *stage = number <= process->stages->len
                                   ? &g_array_index (process->stages, SafeguardRule, number - 1)
                                   : NULL;
  const SafeguardRule *timescale = stage != NULL ? find_timescale (process, stage) : NULL;
  const char *id = PRINT ("%s-stage-%u", process->key, number);
  const char *label = PRINT ("Stage %u", number);
  const char *current_name = stage != NULL ? safeguard_own_form_name_rule (self, stage) : label;
  const char *current_limit
      = timescale != NULL ? safeguard_node_say (timescale->node, "limit") : NO_LIMIT;
  gboolean can_change_alone = timescale != NULL && can_name (timescale);
  gboolean is_from_start
      = number > 1 && timescale != NULL
        && g_strcmp0 (safeguard_node_say (timescale->node, "starts"), "raised") == 0;

  safeguard_own_form_add_row (self, id, label,
                              timescale != NULL ? timescale->pack
                              : stage != NULL   ? stage->pack
                                                : NULL);

  const char *name
      = ASK (PRINT ("%s-name", id), "Who is responsible at this stage?",
             "For example, team managers. If you change this, " BECOMES_OWN, current_name,
             safeguard_reply_read_text,
             .remedy = "Give the stage a name that starts with a letter.", .hides_reason = TRUE);
  const char *limit
      = ASK (PRINT ("%s-limit", id), "Time allowed",
             PRINT ("For example, 3 working days, 24 hours or no limit. If you %s, " BECOMES_OWN,
                    can_change_alone ? "remove the limit" : "change this"),
             current_limit, read_stage_limit, .remedy = "Give a different timescale.");
  const char *in_words = limit != NULL ? limit : current_limit;

  if (is_from_start && !g_str_equal (in_words, NO_LIMIT))
    in_words = PRINT ("%s from the start", in_words);
  process->must_rewrite
      |= name != NULL || (limit != NULL && (!can_change_alone || g_str_equal (limit, NO_LIMIT)));
  process->has_suggested_dates
      |= limit == NULL && timescale != NULL
         && (g_strcmp0 (safeguard_node_say (timescale->node, "proposed"), "true") == 0
             || safeguard_pack_is_unconfirmed (timescale->pack));
  name = name != NULL ? name : current_name;
  safeguard_own_form_show (self, name);
  safeguard_own_form_show (self, safeguard_own_form_capitalise (self, in_words));
  if (limit == NULL && timescale != NULL && safeguard_pack_is_unconfirmed (timescale->pack))
    safeguard_own_form_show (
        self, "This is only a suggestion, because your partnership has not confirmed it");
  /* Stored disagreements name a stage by its id, so a new name must not change that. */
  g_string_append_printf (process->rewritten, "\n      - {id: %s, name: %s, limit: %s",
                          QUOTE (stage != NULL ? stage->id : PRINT ("stage-%u", number)),
                          QUOTE (name), QUOTE (in_words));
  write_routes (self, process, number, n_stages);
  g_string_append_c (process->rewritten, '}');
  if (limit != NULL && timescale != NULL)
    g_string_append_printf (process->limits, "  %s: %s\n", timescale->id, limit);
}

/* The model is used for a whole process or not at all, so no row from @first_row on is the model's
 * any more. */
static void
replace_process (SafeguardOwnForm *self, const Process *process, guint first_row)
{
  safeguard_own_form_write (self, SAFEGUARD_OWN_LADDERS,
                            PRINT ("    %s:%s", process->id, process->rewritten->str));
  for (guint i = first_row; i < self->rows->len; i++)
    {
      SafeguardOwnRow *row = self->rows->pdata[i];

      if (g_strcmp0 (row->origin, "local") != 0)
        row->origin = "changed";
    }
  if (process->has_suggested_dates)
    safeguard_own_form_warn (
        self, self->rows->pdata[first_row],
        PRINT ("%s: the whole process is now your own. The suggested dates of its stages are now "
               "deadlines, and can be overdue. Check the time allowed at each stage.",
               process->title));
}

/* A new limit alone leaves the other rules of the stages as they are. */
static void
add_process (SafeguardOwnForm *self, Process process)
{
  g_autoptr (GArray) stages = process.stages = safeguard_layers_collect (
      self->before, PRINT ("escalation.ladders.%s.stages", process.id), NULL);

  for (guint i = stages->len; i-- > 0;)
    if (safeguard_model_is_split_stage (g_array_index (stages, SafeguardRule, i).node))
      g_array_remove_index (stages, i);

  g_autoptr (GString) rewritten = process.rewritten = g_string_new (NULL);
  g_autoptr (GString) limits = process.limits = g_string_new (NULL);
  const char *key = PRINT ("%s-stages", process.key);
  const char *current = PRINT ("%u", stages->len);
  guint first_row = self->rows->len;

  self->subject = process.title;
  safeguard_own_form_add_row (self, key, "Number of stages",
                              stages->len > 0 ? g_array_index (stages, SafeguardRule, 0).pack
                                              : NULL);
  process.must_rewrite
      = ASK (key, "How many stages are there?",
             "If you change this, " BECOMES_OWN
             " Check who is responsible at each stage afterwards.",
             current, safeguard_own_read_length, .remedy = "Check the names of the stages.")
        != NULL;

  guint n = process.must_rewrite ? (guint)safeguard_own_form_find (self, key, NULL)->number
                                 : stages->len;

  safeguard_own_form_show (self, PRINT ("%u", n));
  for (guint number = 1; number <= n; number++)
    add_stage (self, &process, number, n);
  if (process.must_rewrite)
    replace_process (self, &process, first_row);
  else
    g_string_append (self->parts[SAFEGUARD_OWN_TIMESCALES], limits->str);
}

void
safeguard_own_form_add_escalation (SafeguardOwnForm *self)
{
  g_autoptr (GArray) timescales = safeguard_layers_collect (self->before, "timescales", NULL);

  add_process (self, (Process){"between-practitioners", "practitioners",
                               "Disagreements about a child", .timescales = timescales});
  add_process (self, (Process){"between-partners", "partners",
                               "Disagreements between the safeguarding partners",
                               .timescales = timescales});
}
