/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-rights-private.h"

#include <string.h>

#include "safeguard-finding-private.h"
#include "safeguard-governance-unlisted-private.h"
#include "safeguard-json-private.h"
#include "safeguard-near-names-private.h"
#include "safeguard-offices-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-ruling-findings-private.h"
#include "safeguard-screen-private.h"

/**
 * SafeguardRightRuling:
 *
 * Whether a body may do something in a matter, what comes before, and who else may.
 * Immutable; may be shared between threads.
 *
 * Since: 1.0
 */
struct _SafeguardRightRuling
{
  SafeguardRuling parent_instance;

  SafeguardGovernance *governance;
  char *body;
  char *act;
  char *matter;
  gboolean body_matched; /* the question used a different name, which the answer must say */
  gboolean act_matched;
  gboolean matter_matched;
  SafeguardRightFound found;
  SafeguardAnswer may;
};

struct _SafeguardRightRulingClass
{
  SafeguardRulingClass parent_class;
};

G_DEFINE_FINAL_TYPE (SafeguardRightRuling, safeguard_right_ruling, SAFEGUARD_TYPE_RULING)

static void
safeguard_right_ruling_finalize (GObject *object)
{
  SafeguardRightRuling *self = SAFEGUARD_RIGHT_RULING (object);

  g_clear_object (&self->governance);
  g_free (self->body);
  g_free (self->act);
  g_free (self->matter);

  G_OBJECT_CLASS (safeguard_right_ruling_parent_class)->finalize (object);
}

static const SafeguardAssuranceRules *
rules_of (SafeguardRightRuling *self)
{
  return safeguard_governance_peek_assurance (self->governance);
}

static const SafeguardRight *
right_of (SafeguardRightRuling *self)
{
  return self->found.right != SAFEGUARD_NO_RIGHT
             ? g_ptr_array_index (rules_of (self)->rights, (guint)self->found.right)
             : NULL;
}

static GPtrArray *
list_before (SafeguardRightRuling *self)
{
  gboolean may_come
      = self->found.right != SAFEGUARD_NO_RIGHT && self->found.ground != SAFEGUARD_RIGHT_FORBIDDEN;

  return may_come ? safeguard_rights_list_before (rules_of (self), (guint)self->found.right)
                  : g_ptr_array_new ();
}

static SafeguardDayNumber
day_of (SafeguardRightRuling *self)
{
  return safeguard_layers_get_on (SAFEGUARD_RULING (self)->layers);
}

static void
add_before (SafeguardRightRuling *self, GPtrArray *out)
{
  g_autoptr (GPtrArray) before = list_before (self);

  for (guint i = 0; i < before->len; i++)
    {
      const SafeguardRight *other = g_ptr_array_index (before, i);
      g_autofree char *whose = safeguard_right_holders_in_words (rules_of (self), other);

      g_ptr_array_add (out, safeguard_finding_new ("right-after", other->citations, NULL, "other",
                                                   other->name, "holders", whose, NULL));
    }
}

/* ", for the local authority, together with the Executive: once it is completed", or nothing:
 * without it a decision that is shared would be told as one of its own. */
static char *
terms_of (SafeguardRightRuling *self)
{
  const SafeguardAssuranceRules *rules = rules_of (self);
  const SafeguardRight *right = right_of (self);
  const char *acts_for = self->found.acts_for;
  GString *text = g_string_new (NULL);
  g_autofree char *terms = NULL;

  if (self->found.ground != SAFEGUARD_RIGHT_HELD)
    return g_string_free (text, FALSE);
  if (acts_for != NULL && safeguard_rights_is_agency (self->governance, acts_for)
      && !safeguard_offices_are_one (self->governance, acts_for, self->body))
    {
      g_autofree char *agency = safeguard_phrase_fill (
          "right-for", "agency", safeguard_assurance_rules_body_name (rules, acts_for), NULL);

      g_string_append_printf (text, ", %s", agency);
    }
  terms = safeguard_right_terms_in_words (rules, right);
  if (terms != NULL)
    g_string_append_printf (text, "%s%s", right->with != NULL ? ", " : ": ", terms);

  return g_string_free (text, FALSE);
}

static void
add_match (const char *part, const char *name, GPtrArray *out)
{
  g_ptr_array_add (out, safeguard_finding_new ("right-name-matched", NULL, NULL, "part", part,
                                               "name", name, NULL));
}

static void
safeguard_right_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out)
{
  static const char *const codes[]
      = {"right-forbidden", "right-held",     "right-open",  "right-anothers",
         "right-ended",     "right-not-said", "right-silent"};
  SafeguardRightRuling *self = SAFEGUARD_RIGHT_RULING (ruling);
  const SafeguardAssuranceRules *rules = rules_of (self);
  const SafeguardRight *right = right_of (self);
  g_auto (GStrv) who = safeguard_right_ruling_get_who (self);
  g_autofree char *holders
      = safeguard_assurance_rules_list_bodies (rules, (const char *const *)who);
  g_autofree char *act = safeguard_right_id_in_words (self->act);
  g_autofree char *matter = safeguard_right_matter_in_words (rules, self->matter);
  g_autofree char *limit
      = right != NULL && right->until != 0 ? safeguard_day_number_to_text (right->until) : NULL;
  gboolean duty = self->found.ground == SAFEGUARD_RIGHT_HELD && right->duty;
  g_autofree char *terms = terms_of (self);
  /* The documents leave open whether the last term applied at all. */
  g_autofree char *latest
      = limit != NULL && self->found.gap != NULL
            ? safeguard_phrase_fill ("right-at-latest", "date", limit, (char *)NULL)
            : NULL;

  g_ptr_array_add (out,
                   safeguard_finding_new (duty ? "right-duty" : codes[self->found.ground],
                                          right != NULL ? right->citations : NULL, NULL, "who",
                                          safeguard_assurance_rules_body_name (rules, self->body),
                                          "act", act, "matter", matter, "holders", holders, "limit",
                                          latest != NULL  ? latest
                                          : limit != NULL ? limit
                                                          : "",
                                          "terms", terms, NULL));
  add_before (self, out);
  if (self->body_matched)
    add_match ("name", safeguard_assurance_rules_body_name (rules, self->body), out);
  if (self->act_matched)
    add_match ("action", act, out);
  if (self->matter_matched)
    add_match ("matter", matter, out);
}

static void
safeguard_right_ruling_add_undecided (SafeguardRuling *ruling, GPtrArray *out)
{
  SafeguardRightRuling *self = SAFEGUARD_RIGHT_RULING (ruling);
  g_autofree char *where = g_strconcat ("governance/rights/", self->matter, NULL);

  if (self->found.gap != NULL)
    {
      g_ptr_array_add (out, safeguard_gaps_make (rules_of (self)->gaps, self->found.gap));
      return;
    }
  if (self->found.ground != SAFEGUARD_RIGHT_SILENT)
    return;
  safeguard_gaps_add_at (rules_of (self)->gaps, "governance/rights", out);
  safeguard_gaps_add_at (rules_of (self)->gaps, where, out);
}

static void
write_rights (SafeguardRightRuling *self,
              const GPtrArray *rights,
              const char *name,
              SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, name);
  for (guint i = 0; i < rights->len; i++)
    {
      safeguard_json_begin_object (builder);
      safeguard_right_write (rules_of (self), g_ptr_array_index (rights, i), builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

static void
safeguard_right_ruling_write_result (SafeguardRuling *ruling, SafeguardJson *builder)
{
  static const char *const grounds[]
      = {"forbidden", "held", "open", "kept-to-another", "ended", "not-said", "silent"};
  SafeguardRightRuling *self = SAFEGUARD_RIGHT_RULING (ruling);
  g_auto (GStrv) before = safeguard_right_ruling_get_before (self);
  g_auto (GStrv) who = safeguard_right_ruling_get_who (self);
  g_autoptr (GPtrArray) steps = list_before (self);
  const SafeguardRight *right = right_of (self);
  g_autofree char *limits = self->found.ground == SAFEGUARD_RIGHT_HELD && right->duty
                                ? safeguard_right_limits_in_words (right)
                                : NULL;
  g_autoptr (GPtrArray) held
      = safeguard_rights_list_of (self->governance, self->body, day_of (self));

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "body", self->body);
  safeguard_json_add_text (builder, "name",
                           safeguard_assurance_rules_body_name (rules_of (self), self->body));
  safeguard_json_add_text (builder, "act", self->act);
  safeguard_json_add_text (builder, "matter", self->matter);
  safeguard_json_add_nick (builder, "may", SAFEGUARD_TYPE_ANSWER, (int)self->may);
  safeguard_json_add_texts (builder, "before", (const char *const *)before);
  safeguard_json_add_texts (builder, "who", (const char *const *)who);
  safeguard_json_add_text (builder, "because", grounds[self->found.ground]);
  safeguard_json_add_text (builder, "acts_for", self->found.acts_for);
  safeguard_json_add_text (builder, "acts_for_name",
                           self->found.acts_for != NULL ? safeguard_assurance_rules_body_name (
                               rules_of (self), self->found.acts_for)
                                                        : NULL);
  safeguard_json_add_text (builder, "by_when", limits);
  write_rights (self, steps, "steps", builder);
  write_rights (self, held, "said_of_body", builder);
  safeguard_json_end_object (builder);
}

/* The rule that answers, or the matter. */
static gboolean
holds (gpointer ruling, const char *rule)
{
  SafeguardRightRuling *self = ruling;
  const SafeguardRight *right = right_of (self);

  return g_strcmp0 (rule, self->matter) == 0 || (right != NULL && strcmp (rule, right->id) == 0);
}

/* What comes before it, by whom. */
static void
add_steps_before (SafeguardRightRuling *self, SafeguardSummaryParts *out)
{
  g_autoptr (GPtrArray) before = list_before (self);

  for (guint i = 0; self->may != SAFEGUARD_ANSWER_NO && i < before->len; i++)
    {
      const SafeguardRight *other = g_ptr_array_index (before, i);
      g_autofree char *whose = safeguard_right_holders_in_words (rules_of (self), other);
      g_autofree char *words = safeguard_right_in_words (rules_of (self), other);
      g_autofree char *with_terms
          = other->note != NULL ? g_strdup_printf ("%s (%s)", words, other->note) : NULL;
      g_autofree char *act
          = safeguard_summary_make_sentence (with_terms != NULL ? with_terms : words);

      safeguard_summary_add_step (out, act, whose, safeguard_phrase ("summary-before"), 0);
    }
}

static void
safeguard_right_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out)
{
  SafeguardRightRuling *self = SAFEGUARD_RIGHT_RULING (ruling);
  const GPtrArray *findings = safeguard_ruling_peek_own_findings (ruling);
  const SafeguardScreenSubject subject
      = {.ruling = self, .layers = ruling->layers, .at = &ruling->at, .holds = holds};
  gboolean has_screen = safeguard_screens_show (self->governance->screens, &subject, out) != NULL;

  safeguard_governance_add_notice (ruling, "right-name-matched", out);
  if (has_screen)
    return;
  safeguard_summary_tell_finding (out, g_ptr_array_index (findings, 0));
  if (self->may == SAFEGUARD_ANSWER_YES || self->may == SAFEGUARD_ANSWER_NO)
    {
      g_autofree char *answer = g_steal_pointer (&out->headline);

      out->headline = safeguard_phrase_fill (
          self->may == SAFEGUARD_ANSWER_YES ? "summary-yes" : "summary-no", "answer",
          safeguard_finding_get_message (g_ptr_array_index (findings, 0)), (char *)NULL);
    }
  if (self->found.gap != NULL)
    safeguard_summary_add_open (out, safeguard_gaps_says (rules_of (self)->gaps, self->found.gap));
  if (self->found.ground == SAFEGUARD_RIGHT_SILENT)
    {
      safeguard_summary_set_rule (out, ruling->layers, NULL, NULL, NULL);
      safeguard_summary_clear_rule (out);
      out->rule = g_strdup (safeguard_phrase ("right-no-rule"));
    }
  /* "May not" and "not said" are of little use without the terms of the rule. */
  else if (self->found.ground != SAFEGUARD_RIGHT_HELD && self->found.gap == NULL
           && right_of (self)->note != NULL)
    safeguard_summary_add_row (out, "note", right_of (self)->note);
  add_steps_before (self, out);
}

static void
safeguard_right_ruling_class_init (SafeguardRightRulingClass *klass)
{
  static const char *const sections[] = {"governance/rights", NULL};
  SafeguardRulingClass *ruling_class = SAFEGUARD_RULING_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = safeguard_right_ruling_finalize;
  ruling_class->add_findings = safeguard_right_ruling_add_findings;
  ruling_class->add_undecided = safeguard_right_ruling_add_undecided;
  ruling_class->summarise = safeguard_right_ruling_summarise;
  ruling_class->write_result = safeguard_right_ruling_write_result;
  ruling_class->sections = sections;
}

static void
safeguard_right_ruling_init (SafeguardRightRuling *self)
{
  self->found.right = SAFEGUARD_NO_RIGHT;
}

static SafeguardAnswer
answer_of (SafeguardRightGround ground)
{
  switch (ground)
    {
    case SAFEGUARD_RIGHT_HELD:
      return SAFEGUARD_ANSWER_YES;
    case SAFEGUARD_RIGHT_FORBIDDEN:
    case SAFEGUARD_RIGHT_RESERVED:
    case SAFEGUARD_RIGHT_ENDED:
      return SAFEGUARD_ANSWER_NO;
    case SAFEGUARD_RIGHT_OPEN:
    case SAFEGUARD_RIGHT_ANOTHERS:
    case SAFEGUARD_RIGHT_SILENT:
      break;
    }

  return SAFEGUARD_ANSWER_UNDECIDED;
}

/* "the chair" must get the same answer as the id "chair". */
static const char *
skip_article (SafeguardGovernance *self, const char *said)
{
  const char *rest = g_str_has_prefix (said, "the ") ? said + strlen ("the ") : NULL;

  return rest != NULL && safeguard_governance_find_seat (self, rest, NULL) != NULL ? rest : said;
}

/**
 * safeguard_governance_may:
 * @self: rules of governance
 * @body: the id of a body, an organisation or a seat, such as "executive"
 * @act: what it would do, such as "decide", "moderate" or "sign"
 * @matter: in which matter, such as "action-plan"
 * @error: return location for an error
 *
 * Says whether a body may do something in a matter, and what comes before. It may not only
 * where a document forbids it, keeps it to another, or gave it for a time that has passed;
 * that another is named for it takes it from nobody, and the answer is undecided. A statutory
 * member acts for its agency, a delegate for whoever delegated, and a body in which the
 * safeguarding partners alone decide for them together. A question may name whom an
 * incident is notified to in place of the incident. A name that is not listed is accepted if
 * exactly one listed name fits it, and the finding `right-name-matched` says which.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_BODY or %SAFEGUARD_ERROR_UNKNOWN_MATTER, naming the
 * nearest. What no document says whose it is, is no error: the answer is undecided.
 *
 * Returns: (transfer full): the ruling
 *
 * Since: 1.0
 */
SafeguardRightRuling *
safeguard_governance_may (SafeguardGovernance *self,
                          const char *body,
                          const char *act,
                          const char *matter,
                          GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_GOVERNANCE (self) && self->assurance != NULL, NULL);
  g_return_val_if_fail (body != NULL && act != NULL && matter != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autofree char *called = safeguard_offices_find_called (self, skip_article (self, body));
  const char *near_body = safeguard_rights_require_body (self, called, NULL)
                              ? NULL
                              : safeguard_near_office (self, body);
  const char *whose = near_body != NULL ? near_body : called;
  g_autofree char *listed_act = safeguard_rights_understand_act (self, act);
  g_autofree char *near_act
      = safeguard_rights_know_act (self, listed_act) ? NULL : safeguard_near_act (self, act);
  const char *what = near_act != NULL ? near_act : listed_act;
  g_autofree char *listed_matter = safeguard_rights_understand_matter (self, what, matter);
  const char *near_matter = safeguard_near_matter (self, what, matter, listed_matter);
  const char *about = near_matter != NULL ? near_matter : listed_matter;
  SafeguardRightRuling *ruling;

  if (!safeguard_rights_require_body (self, whose, error)
      || !safeguard_rights_require (self, whose, what, about, error))
    return NULL;

  ruling = g_object_new (SAFEGUARD_TYPE_RIGHT_RULING, NULL);
  safeguard_ruling_set_up (SAFEGUARD_RULING (ruling), self->layers, SAFEGUARD_MOMENT_NONE);
  ruling->governance = g_object_ref (self);
  ruling->body = g_strdup (whose);
  ruling->act = g_strdup (what);
  ruling->matter = g_strdup (about);
  ruling->body_matched = near_body != NULL;
  ruling->act_matched = near_act != NULL;
  /* The usual name of a group or an agency is not a guess. */
  ruling->matter_matched = near_matter != NULL
                           || (!safeguard_rights_is_same_name (about, matter)
                               && !safeguard_rights_require_body (self, about, NULL));
  safeguard_rights_judge (self, ruling->body, ruling->act, ruling->matter, day_of (ruling),
                          &ruling->found);
  ruling->may = answer_of (ruling->found.ground);

  return ruling;
}

/**
 * safeguard_right_ruling_get_may:
 * @self: a ruling
 *
 * Gets whether the body may.
 *
 * Returns: %SAFEGUARD_ANSWER_UNDECIDED if no document gives it to the body, and none keeps
 *   the body from it
 *
 * Since: 1.0
 */
SafeguardAnswer
safeguard_right_ruling_get_may (SafeguardRightRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RIGHT_RULING (self) && self->governance != NULL,
                        SAFEGUARD_ANSWER_UNDECIDED);

  return self->may;
}

/**
 * safeguard_right_ruling_get_before:
 * @self: a ruling
 *
 * Gets all that comes before, the first first.
 *
 * Returns: (transfer full) (array zero-terminated=1): the ids of rights
 *
 * Since: 1.0
 */
char **
safeguard_right_ruling_get_before (SafeguardRightRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RIGHT_RULING (self) && self->governance != NULL, NULL);

  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();
  g_autoptr (GPtrArray) before = list_before (self);

  for (guint i = 0; i < before->len; i++)
    g_strv_builder_add (ids, ((const SafeguardRight *)g_ptr_array_index (before, i))->id);

  return g_strv_builder_end (ids);
}

/**
 * safeguard_right_ruling_get_who:
 * @self: a ruling
 *
 * Gets the bodies that may.
 *
 * Returns: (transfer full) (array zero-terminated=1): ids; empty if no document says,
 *   or if anybody may
 *
 * Since: 1.0
 */
char **
safeguard_right_ruling_get_who (SafeguardRightRuling *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_RIGHT_RULING (self) && self->governance != NULL, NULL);

  return safeguard_rights_list_bodies (rules_of (self), self->act, self->matter, FALSE,
                                       day_of (self));
}
