/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts the review together, starting with the advice that could do most harm if it were wrong. */
#include "safeguard-advice-review-parts-private.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-plan-private.h"
#include "safeguard-indicator-table-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-london-private.h"
#include "safeguard-overlay-risks-private.h"
#include "safeguard-paper-writers-private.h"
#include "safeguard-patterns-private.h"
#include "safeguard-search-private.h"
#include "safeguard-step-wording-private.h"

#define WORDING "/org/safeguard/defaults/advice-review.yaml"
#define HOUR_OF_EXAMPLES 10

const SafeguardNode *
safeguard_advice_review_begin (SafeguardAdviceReview *self, guint level, const char *id)
{
  const SafeguardNode *section = safeguard_node_get (self->wording, id);

  safeguard_paper_add_heading (self->paper, level, safeguard_node_say (section, "heading"));
  SAFEGUARD_NODE_FOREACH (paragraph, safeguard_node_get (section, "text"))
    safeguard_paper_add_paragraph (self->paper, paragraph->text);

  return section;
}

void
safeguard_advice_review_put_title (SafeguardListing *table, const char *title, const char *id)
{
  g_autofree char *text = g_strdup_printf ("%s\n[%s]", title, id);

  text[0] = g_ascii_toupper (text[0]);
  safeguard_listing_put_text (table, text);
}

/* The event that @rule counts from, or the timescale whose due date it counts from. */
static char *
name_start (SafeguardAdviceReview *self, const SafeguardTimescaleRule *rule)
{
  const SafeguardLimitScreen names = {.layers = self->thresholds->layers};
  const SafeguardTimescaleRule *other
      = rule->start.due_of != NULL
            ? safeguard_timescales_find (self->thresholds->timescales, rule->start.due_of, NULL)
            : NULL;

  if (other != NULL)
    return g_strdup_printf ("the due date for \"%s\"", other->name);

  return rule->start.kind == SAFEGUARD_START_EVENT
             ? safeguard_limit_screen_name_event (&names, rule->start.events[0])
             : g_strdelimit (g_strdup (rule->starts_text), "-", ' ');
}

char *
safeguard_advice_review_describe_limit (SafeguardAdviceReview *self, const SafeguardClock *clock)
{
  const SafeguardTimescaleRule *rule = clock->rule;

  if (rule->repeats.kind != SAFEGUARD_REPEATS_NEVER || rule->at_latest.count > 0
      || rule->stated.count == 0)
    return safeguard_timescale_rule_say_rhythm (rule);

  g_autofree char *limit = safeguard_limit_to_text (&rule->stated);
  g_autofree char *start = name_start (self, rule);

  return g_strdup_printf ("%s %s: %s", limit, rule->before ? "before" : "from", start);
}

/* (transfer full) (nullable) */
static char *
describe_time (SafeguardAdviceReview *self, const SafeguardItemParts *item)
{
  if (item->clock != NULL && item->due != 0)
    return safeguard_advice_review_describe_limit (self, item->clock);
  if (item->urgency >= SAFEGUARD_URGENCY_TODAY)
    return g_strdup (item->urgency == SAFEGUARD_URGENCY_NOW ? "now" : "today");

  return item->due != 0 ? safeguard_day_number_to_text (item->due) : g_strdup (item->by);
}

char *
safeguard_advice_review_describe_task (SafeguardAdviceReview *self, SafeguardChecklistItem *item)
{
  static const char *const bases[] = {[SAFEGUARD_BASIS_LAW] = "law",
                                      [SAFEGUARD_BASIS_GUIDANCE] = "guidance",
                                      [SAFEGUARD_BASIS_LOCAL] = "local rule",
                                      [SAFEGUARD_BASIS_EXPIRED] = "expired rule",
                                      [SAFEGUARD_BASIS_MODEL] = "suggestion"};
  const SafeguardItemParts *parts = safeguard_checklist_item_peek_parts (item);
  g_autofree char *time = describe_time (self, parts);
  GString *text = g_string_new (safeguard_checklist_item_get_to_do_label (item));
  /* A timescale that has not started has only a forecast date, but its length is still the rule. */
  gboolean is_our_date
      = parts->suggested && parts->basis != SAFEGUARD_BASIS_MODEL
        && (parts->clock == NULL || parts->clock->state != SAFEGUARD_CLOCK_STATE_NOT_STARTED);

  g_string_append (text, " (");
  if (parts->who != NULL)
    g_string_append_printf (text, "%s; ", parts->worker != NULL ? parts->worker : parts->who);
  if (time != NULL)
    g_string_append_printf (text, "%s%s; ", is_our_date ? "we suggest " : "", time);
  g_string_append_printf (text, "%s)", bases[parts->basis]);

  return g_string_free (text, FALSE);
}

static void
add_local_changes (SafeguardAdviceReview *self)
{
  static const SafeguardListingColumn columns[] = {{"change", "Change"},
                                                   {"reason", "Reason"},
                                                   {"comment", SAFEGUARD_REVIEW_COMMENT_HEADING},
                                                   {NULL}};
  static const guint per_cents[] = {48, 36, 16};
  g_autoptr (GPtrArray) risks = safeguard_overlay_risks_list (self->thresholds);

  if (risks->len == 0)
    return;

  SafeguardListing *table = safeguard_listing_new ("local-changes", "Local changes", columns);

  safeguard_advice_review_begin (self, 1, "local-changes");
  for (guint i = 0; i < risks->len; i++)
    {
      const SafeguardOverlayRisk *risk = risks->pdata[i];
      g_autofree char *title = g_strdup_printf ("This rule %s.", risk->effect);

      safeguard_advice_review_put_title (table, title, risk->name);
      safeguard_listing_put_text (table,
                                  risk->reason != NULL ? risk->reason : "No reason is given.");
      safeguard_listing_put_text (table, SAFEGUARD_REVIEW_COMMENT);
    }
  safeguard_paper_take_small_table (self->paper, table, per_cents);
}

static void
add_patterns (SafeguardAdviceReview *self)
{
  static const SafeguardListingColumn columns[] = {{"pattern", "Pattern"},
                                                   {"effect", "What libsafeguard does"},
                                                   {"comment", SAFEGUARD_REVIEW_COMMENT_HEADING},
                                                   {NULL}};
  static const guint per_cents[] = {48, 36, 16};
  const GPtrArray *patterns = self->thresholds->patterns;

  if (patterns == NULL || patterns->len == 0)
    return;

  SafeguardListing *table = safeguard_listing_new ("patterns", "Patterns", columns);

  safeguard_advice_review_begin (self, 1, "patterns");
  for (guint i = 0; i < patterns->len; i++)
    {
      const SafeguardHistoryPattern *pattern = patterns->pdata[i];
      g_autoptr (GString) effect = g_string_new (
          pattern->needs_review ? "Asks for a review of the child's history. " : "");

      if (pattern->grade != SAFEGUARD_GRADE_NONE)
        {
          g_autoptr (SafeguardLevel) level
              = safeguard_grade_make_level (self->thresholds, pattern->grade, NULL, NULL);

          g_string_append_printf (effect, "Suggests at least: %s.",
                                  safeguard_level_get_name (level));
        }
      safeguard_advice_review_put_title (table, pattern->name, pattern->id);
      safeguard_listing_put_text (table, effect->str);
      safeguard_listing_put_text (table, SAFEGUARD_REVIEW_COMMENT);
    }
  safeguard_paper_take_small_table (self->paper, table, per_cents);
}

/* The layout is the one that `policy new --indicators` reads. */
static void
add_indicators (SafeguardAdviceReview *self)
{
  static const SafeguardListingColumn columns[] = {{"topic", "Topic"},
                                                   {"universal", "Universal"},
                                                   {"early", "Early help"},
                                                   {"targeted", "Targeted early help"},
                                                   {"need", "Child in need"},
                                                   {"protection", "Child protection"},
                                                   {NULL}};
  static const guint per_cents[] = {13, 15, 18, 18, 18, 18};
  g_autoptr (GPtrArray) topics = safeguard_topics_list (self->thresholds);
  SafeguardListing *table = safeguard_listing_new ("indicators", "Indicators", columns);

  safeguard_paper_add_page_break (self->paper);
  safeguard_advice_review_begin (self, 1, "indicators");
  safeguard_paper_add_heading (self->paper, 2, SAFEGUARD_REVIEWED_INDICATORS);
  for (guint i = 0; i < topics->len; i++)
    {
      const SafeguardIndicatorTopic *topic = topics->pdata[i];

      safeguard_listing_put_text (table, topic->name);
      for (SafeguardGrade grade = SAFEGUARD_GRADE_UNIVERSAL;
           grade <= SAFEGUARD_GRADE_CHILD_PROTECTION; grade++)
        {
          g_autoptr (GString) cell = g_string_new (NULL);

          for (guint j = 0; j < topic->rows->len; j++)
            {
              const SafeguardTopicRow *row = topic->rows->pdata[j];

              if (row->grade == grade)
                g_string_append_printf (cell, "%s• %s", cell->len > 0 ? "\n" : "", row->says);
            }
          safeguard_listing_put_text (table, cell->str);
        }
    }
  safeguard_paper_take_small_table (self->paper, table, per_cents);
}

static void
add_title (SafeguardAdviceReview *self, const SafeguardLayers *layers)
{
  const char *area = safeguard_layers_get_called (layers);
  g_autofree char *date = safeguard_day_number_to_text (safeguard_layers_get_on (layers));
  g_autofree char *title = g_strdup_printf ("Safeguarding advice for %s as at %s",
                                            area != NULL ? area : "England", date);

  safeguard_paper_set_title (self->paper, title);
  safeguard_paper_set_name (self->paper, title);
  safeguard_paper_set_footer (self->paper, title, "Page", "of");
  safeguard_paper_add_notice (self->paper, safeguard_layers_get_notice (layers));
}

static void
add_introduction (SafeguardAdviceReview *self)
{
  safeguard_advice_review_begin (self, 1, "introduction");
  safeguard_paper_add_field (self->paper, "Reviewer and role", "");
  safeguard_paper_add_field (self->paper, "Date of review", "");
  safeguard_paper_add_contents (self->paper, "Contents", 1);
}

static SafeguardArea *
open_area (SafeguardCatalogue *catalogue, const SafeguardLayers *layers, GError **error)
{
  const char *asked = safeguard_layers_get_asked (layers);
  guint year, month, day;

  safeguard_day_number_to_ymd (safeguard_layers_get_on (layers), &year, &month, &day);

  g_autoptr (GDateTime) now = g_date_time_new (safeguard_london (), (int)year, (int)month, (int)day,
                                               HOUR_OF_EXAMPLES, 0, 0);

  return safeguard_area_open_full (asked != NULL ? asked : safeguard_layers_get_area (layers),
                                   catalogue, now, error);
}

static gboolean
add_answers (SafeguardAdviceReview *self, GError **error)
{
  static const char *const subjects[] = {"rapid-reviews", "escalation", "meetings", "fund"};

  if (!safeguard_advice_review_add_signs (self, error))
    return FALSE;
  add_patterns (self);
  safeguard_paper_add_page_break (self->paper);
  safeguard_advice_review_begin (self, 1, "stages");
  safeguard_advice_review_add_diagram (self);
  safeguard_advice_review_add_examples (self, safeguard_advice_review_begin (self, 2, "cases"));
  for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
    safeguard_advice_review_add_examples (self,
                                          safeguard_advice_review_begin (self, 1, subjects[i]));
  safeguard_paper_add_answer_box (self->paper, safeguard_node_say (self->wording, "last-question"),
                                  5);

  return TRUE;
}

GBytes *
safeguard_advice_review_write (SafeguardCatalogue *catalogue,
                               SafeguardPolicy *policy,
                               const SafeguardOverview *overview,
                               gboolean with_rules,
                               GError **error)
{
  static SafeguardDocument *wording;
  const SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  g_autoptr (SafeguardPaper) paper = safeguard_paper_new ();
  SafeguardAdviceReview self
      = {.wording = safeguard_step_defaults_load (WORDING, &wording), .paper = paper};

  /* A layer such as the calendar or a region's procedure cannot answer for a child by itself. */
  if (safeguard_layers_get (layers, "thresholds.duties", NULL) == NULL)
    {
      add_title (&self, layers);
      safeguard_search_add_rules (layers, paper);
      return safeguard_paper_to_docx (paper, TRUE, error);
    }

  g_autoptr (SafeguardArea) area = self.area = open_area (catalogue, layers, error);
  /* Records always use the model, even if @policy does not. */
  g_autoptr (SafeguardPolicy) used
      = area != NULL ? safeguard_area_get_policy (area, safeguard_layers_get_on (layers), error)
                     : NULL;

  self.thresholds = used != NULL ? safeguard_policy_get_thresholds (used, error) : NULL;
  if (self.thresholds == NULL)
    return NULL;
  add_title (&self, self.thresholds->layers);
  safeguard_overview_add_to_paper (overview, paper);
  safeguard_paper_add_page_break (paper);
  add_introduction (&self);
  add_local_changes (&self);
  if (!add_answers (&self, error))
    return NULL;
  if (with_rules)
    {
      add_indicators (&self);
      safeguard_paper_add_page_break (paper);
      safeguard_search_add_rules (layers, paper);
    }

  return safeguard_paper_to_docx (paper, TRUE, error);
}
