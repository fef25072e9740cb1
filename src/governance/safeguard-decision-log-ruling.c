/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-rights-private.h"

#include <string.h>

#include "safeguard-finding-private.h"
#include "safeguard-json-private.h"
#include "safeguard-offices-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-unreadable-events-private.h"

/**
 * SafeguardDecisionLogRuling:
 *
 * Whether what the bodies did was theirs to do, and in its order. Immutable; may be
 * shared between threads.
 *
 * Since: 1.0
 */
typedef struct
{
  char *act;
  char *matter;
  char *about; /* or NULL */
  char *by;    /* or NULL */
  SafeguardMoment when;
  int right;       /* its position, or NO_RIGHT */
  int before;      /* the position of the right that had not been used, or NO_RIGHT */
  const char *gap; /* what leaves it open, or NULL */
  SafeguardDecisionState state;
} Decision;

struct _SafeguardDecisionLogRuling
{
  SafeguardRuling parent_instance;

  SafeguardGovernance *governance;
  char *id;
  GArray *decisions; /* of Decision */
};

struct _SafeguardDecisionLogRulingClass
{
  SafeguardRulingClass parent_class;
};

G_DEFINE_FINAL_TYPE (SafeguardDecisionLogRuling,
                     safeguard_decision_log_ruling,
                     SAFEGUARD_TYPE_RULING)

static void
safeguard_decision_log_ruling_finalize (GObject *object)
{
  SafeguardDecisionLogRuling *self = SAFEGUARD_DECISION_LOG_RULING (object);

  g_clear_object (&self->governance);
  g_free (self->id);
  g_clear_pointer (&self->decisions, g_array_unref);

  G_OBJECT_CLASS (safeguard_decision_log_ruling_parent_class)->finalize (object);
}

static const SafeguardAssuranceRules *
rules_of (SafeguardDecisionLogRuling *self)
{
  return safeguard_governance_peek_assurance (self->governance);
}

static const SafeguardRight *
right_at (SafeguardDecisionLogRuling *self, int position)
{
  return position != SAFEGUARD_NO_RIGHT
             ? g_ptr_array_index (rules_of (self)->rights, (guint)position)
             : NULL;
}

static void
add_finding (SafeguardDecisionLogRuling *self, const Decision *decision, GPtrArray *out)
{
  static const char *const codes[]
      = {"decision-in-order",     "decision-by-another", "decision-by-nobody",
         "decision-out-of-order", "decision-silent",     "decision-open",
         "decision-not-named",    "decision-forbidden",  "decision-ended"};
  const SafeguardAssuranceRules *rules = rules_of (self);
  const SafeguardRight *right = right_at (self, decision->right);
  const SafeguardRight *before = right_at (self, decision->before);
  g_autofree char *when = safeguard_moment_to_text (&decision->when);
  g_auto (GStrv) who = safeguard_rights_list_bodies (rules, decision->act, decision->matter, FALSE,
                                                     decision->when.day);
  g_autofree char *holders
      = safeguard_assurance_rules_list_bodies (rules, (const char *const *)who);
  const char *by = decision->by;
  g_autofree char *told = right != NULL ? safeguard_right_terms_in_words (rules, right) : NULL;
  g_autofree char *terms
      = told != NULL ? safeguard_phrase_fill ("decision-terms", "terms", told, NULL) : NULL;
  g_autofree char *limit
      = right != NULL && right->until != 0 ? safeguard_day_number_to_text (right->until) : NULL;

  g_ptr_array_add (out,
                   safeguard_finding_new (
                       codes[decision->state], right != NULL ? right->citations : NULL, NULL, "act",
                       right != NULL ? right->name : decision->act, "when", when, "who",
                       by != NULL ? safeguard_assurance_rules_body_name (rules, by) : "", "holders",
                       holders, "other", before != NULL ? before->name : "", "limit",
                       limit != NULL ? limit : "", "terms", terms != NULL ? terms : "", NULL));
}

static void
safeguard_decision_log_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardDecisionLogRuling *self = SAFEGUARD_DECISION_LOG_RULING (ruling);

  for (guint i = 0; i < self->decisions->len; i++)
    add_finding (self, &g_array_index (self->decisions, Decision, i), out);
}

static void
safeguard_decision_log_ruling_add_undecided (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardDecisionLogRuling *self = SAFEGUARD_DECISION_LOG_RULING (ruling);
  g_autoptr (GHashTable) told = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < self->decisions->len; i++)
    {
      const char *gap = g_array_index (self->decisions, Decision, i).gap;

      if (gap != NULL && g_hash_table_add (told, (gpointer)gap))
        g_ptr_array_add (out, safeguard_gaps_make (rules_of (self)->gaps, gap));
    }
}

static void
safeguard_decision_log_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder)
{
  static const char *const states[]
      = {"in-order",  "by-another", "by-nobody", "out-of-order", "silent",
         "undecided", "not-named",  "forbidden", "ended"};
  SafeguardDecisionLogRuling *self = SAFEGUARD_DECISION_LOG_RULING (ruling);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", self->id);
  safeguard_json_add_integer (builder, "breaches",
                              safeguard_decision_log_ruling_get_n_breaches (self));
  safeguard_json_begin_list (builder, "acts");
  for (guint i = 0; i < self->decisions->len; i++)
    {
      const Decision *decision = &g_array_index (self->decisions, Decision, i);
      const SafeguardRight *right = right_at (self, decision->right);
      const SafeguardRight *before = right_at (self, decision->before);
      g_autofree char *when = safeguard_moment_to_iso (&decision->when);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "act", decision->act);
      safeguard_json_add_text (builder, "matter", decision->matter);
      safeguard_json_add_text (builder, "about", decision->about);
      safeguard_json_add_text (builder, "by", decision->by);
      safeguard_json_add_text (builder, "at", when);
      safeguard_json_add_text (builder, "right", right != NULL ? right->id : NULL);
      safeguard_json_add_text (builder, "state", states[decision->state]);
      safeguard_json_add_text (builder, "before", before != NULL ? before->id : NULL);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}

/* What is in order may have been so only together with others, which the log does not show. */
static void
add_terms (SafeguardDecisionLogRuling *self, SafeguardSummaryParts *out)
{
  const SafeguardAssuranceRules *rules = self->governance->assurance;
  g_autoptr (GHashTable) told = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < self->decisions->len; i++)
    {
      const Decision *decision = &g_array_index (self->decisions, Decision, i);
      const SafeguardRight *right = right_at (self, decision->right);

      if (decision->state != SAFEGUARD_DECISION_IN_ORDER || right->with == NULL
          || right->with[0] == NULL || !g_hash_table_add (told, (gpointer)right))
        continue;

      g_autofree char *act = safeguard_right_in_words (rules, right);
      g_autofree char *who = safeguard_right_holders_in_words (rules, right);
      g_autofree char *terms = safeguard_right_terms_in_words (rules, right);
      g_autofree char *notice = safeguard_phrase_fill ("summary-shared", "who", who, "act", act,
                                                       "terms", terms, (char *)NULL);

      safeguard_summary_add_notice (out, notice);
    }
}

static void
safeguard_decision_log_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardDecisionLogRuling *self = SAFEGUARD_DECISION_LOG_RULING (ruling);
  guint breaches = safeguard_decision_log_ruling_get_n_breaches (self);
  g_autofree char *n = g_strdup_printf ("%u", breaches);
  g_autofree char *all = g_strdup_printf ("%u", self->decisions->len);

  out->urgency = SAFEGUARD_URGENCY_NEXT;
  out->headline
      = safeguard_phrase_fill (breaches == 0 ? "summary-in-order" : "summary-not-in-order", "n", n,
                               "all", all, (char *)NULL);
  add_terms (self, out);
}

static void
safeguard_decision_log_ruling_class_init (SafeguardDecisionLogRulingClass *klass)
{
  static const char *const sections[] = {"governance/rights", NULL};
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_decision_log_ruling_finalize;
  ruling_class->add_findings = safeguard_decision_log_ruling_add_findings;
  ruling_class->add_undecided = safeguard_decision_log_ruling_add_undecided;
  ruling_class->summarise = safeguard_decision_log_ruling_summarise;
  ruling_class->write_result = safeguard_decision_log_ruling_write_result;
  ruling_class->sections = sections;
}

static void
decision_clear (Decision *decision)
{
  g_free (decision->act);
  g_free (decision->matter);
  g_free (decision->about);
  g_free (decision->by);
}

static void
safeguard_decision_log_ruling_init (SafeguardDecisionLogRuling *self)
{
  self->decisions = g_array_new (FALSE, TRUE, sizeof (Decision));
  g_array_set_clear_func (self->decisions, (GDestroyNotify)decision_clear);
}

/* What a right was used on: "moderation\nplan-7". */
static char *
key_of (const SafeguardRight *right, const char *about)
{
  return g_strconcat (right->id, "\n", about != NULL ? about : "", NULL);
}

/* The right that should have been used before and was not, or NO_RIGHT. */
static int
find_missing (SafeguardDecisionLogRuling *self, const Decision *decision, GHashTable *used)
{
  const SafeguardRight *right = right_at (self, decision->right);
  int missing = SAFEGUARD_NO_RIGHT;

  for (guint i = 0; i < right->after->len; i++)
    {
      int before = (int)g_array_index (right->after, guint, i);
      g_autofree char *key = key_of (right_at (self, before), decision->about);
      gboolean has = g_hash_table_contains (used, key);

      if (has && right->any)
        return SAFEGUARD_NO_RIGHT;
      if (!has && missing == SAFEGUARD_NO_RIGHT)
        missing = before;
    }

  return missing;
}

static SafeguardDecisionState
judge_order (SafeguardDecisionLogRuling *self, Decision *decision, GHashTable *used)
{
  decision->before = find_missing (self, decision, used);

  return decision->before != SAFEGUARD_NO_RIGHT ? SAFEGUARD_DECISION_OUT_OF_ORDER
                                                : SAFEGUARD_DECISION_IN_ORDER;
}

/* What was another's does not count as done; what was done out of order does, for one slip is not
 * to make all that follows another. */
static void
judge (SafeguardDecisionLogRuling *self,
       Decision *decision,
       SafeguardRightGround ground,
       GHashTable *used)
{
  static const SafeguardDecisionState states[]
      = {SAFEGUARD_DECISION_FORBIDDEN,  SAFEGUARD_DECISION_IN_ORDER, SAFEGUARD_DECISION_OPEN,
         SAFEGUARD_DECISION_BY_ANOTHER, SAFEGUARD_DECISION_ENDED,    SAFEGUARD_DECISION_NOT_NAMED,
         SAFEGUARD_DECISION_SILENT};
  gboolean by_nobody
      = decision->by == NULL
        && (ground == SAFEGUARD_RIGHT_RESERVED || ground == SAFEGUARD_RIGHT_ANOTHERS);

  decision->state = by_nobody                        ? SAFEGUARD_DECISION_BY_NOBODY
                    : ground == SAFEGUARD_RIGHT_HELD ? judge_order (self, decision, used)
                                                     : states[ground];
  if (ground != SAFEGUARD_RIGHT_SILENT && ground != SAFEGUARD_RIGHT_FORBIDDEN
      && ground != SAFEGUARD_RIGHT_ENDED && decision->state != SAFEGUARD_DECISION_BY_ANOTHER)
    g_hash_table_add (used, key_of (right_at (self, decision->right), decision->about));
}

static void
take_event (SafeguardDecisionLogRuling *self, SafeguardEvent *event, GHashTable *used)
{
  Decision decision = {.before = SAFEGUARD_NO_RIGHT};
  SafeguardRightFound found;

  const char *by = safeguard_event_get_by (event);
  const char *matter = safeguard_event_peek_particular (event, "matter");

  decision.act
      = safeguard_rights_understand_act (self->governance, safeguard_event_get_event_type (event));
  decision.matter = safeguard_rights_understand_matter (self->governance, decision.act, matter);
  decision.about = g_strdup (safeguard_event_peek_particular (event, "about"));
  decision.by = by != NULL ? safeguard_offices_find_called (self->governance, by) : NULL;
  decision.when = *safeguard_event_peek_moment (event);
  safeguard_rights_judge (self->governance, decision.by, decision.act, decision.matter,
                          decision.when.day, &found);
  decision.right = found.right;
  decision.gap = found.gap;
  judge (self, &decision, found.ground, used);
  g_array_append_val (self->decisions, decision);
}

/**
 * safeguard_governance_assess_decisions:
 * @self: rules of governance
 * @decisions: what the bodies did
 * @at: (nullable): the moment that the ruling speaks for; what happened later is left
 *   out
 * @error: return location for an error
 *
 * Says of each act whether it was that body's to do, and whether all that comes before
 * had been done.
 *
 * Errors: %SAFEGUARD_ERROR_OTHER_POLICY if the record was made for the rules of
 * another area or other editions.
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardDecisionLogRuling *
safeguard_governance_assess_decisions (SafeguardGovernance *self,
                                       SafeguardDecisionLog *decisions,
                                       GDateTime *at,
                                       GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_GOVERNANCE (self) && self->assurance != NULL, NULL);
  g_return_val_if_fail (SAFEGUARD_IS_DECISION_LOG (decisions) && decisions->governance != NULL,
                        NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SAFEGUARD_HOLD_RECORD (decisions);
  SafeguardMoment moment = safeguard_moment_from_date_time (at);
  g_autoptr (GPtrArray) events = safeguard_record_list_by (SAFEGUARD_RECORD (decisions), &moment);
  g_autoptr (GHashTable) used = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  SafeguardDecisionLogRuling *ruling;

  if (!safeguard_assurance_rules_check_policy (self->assurance, decisions->governance->assurance,
                                               error))
    return NULL;
  ruling = g_object_new (SAFEGUARD_TYPE_DECISION_LOG_RULING, NULL);
  safeguard_ruling_set_up (SAFEGUARD_RULING (ruling), self->layers, moment);
  safeguard_ruling_check_unreadable (ruling, decisions);
  ruling->governance = g_object_ref (self);
  ruling->id = g_strdup (decisions->id);
  for (guint i = 0; i < events->len; i++)
    take_event (ruling, g_ptr_array_index (events, i), used);

  return ruling;
}

/**
 * safeguard_decision_log_ruling_get_n_breaches:
 * @self: a ruling
 *
 * Gets how many acts were forbidden, kept to another body, out of order, or done when the
 * part in it had ended.
 *
 * Returns: the number
 *
 * Since: 1.0
 */
guint
safeguard_decision_log_ruling_get_n_breaches (SafeguardDecisionLogRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DECISION_LOG_RULING (self) && self->governance != NULL, 0);

  guint n = 0;

  for (guint i = 0; i < self->decisions->len; i++)
    {
      SafeguardDecisionState state = g_array_index (self->decisions, Decision, i).state;

      if (state == SAFEGUARD_DECISION_BY_ANOTHER || state == SAFEGUARD_DECISION_OUT_OF_ORDER
          || state == SAFEGUARD_DECISION_FORBIDDEN || state == SAFEGUARD_DECISION_ENDED)
        n++;
    }

  return n;
}
