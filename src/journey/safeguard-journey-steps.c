/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-journey-steps-private.h"

#include "safeguard-index-private.h"

#include <string.h>

/* Longer text is not reworded to find a step. */
#define MAX_LENGTH 80

static const SafeguardStepEntry entries[] = {
    {"immediate-danger", SAFEGUARD_STEP_DANGER, "Immediate danger", {"immediate-risk"}},
    {"immediate-danger-ended",
     SAFEGUARD_STEP_DANGER_ENDED,
     "The immediate danger has ended",
     {"immediate-risk-ended"}},
    {"overdose", SAFEGUARD_STEP_OVERDOSE, "An overdose", {"poisoning"}},
    {"seen-at-hospital", SAFEGUARD_STEP_DANGER_ENDED, "A hospital has seen the child", {NULL}},

    {"abuse", SAFEGUARD_STEP_SIGN_OF_HARM, "Signs of abuse", {NULL}},
    {"neglect", SAFEGUARD_STEP_SIGN_OF_HARM, "Signs of neglect", {NULL}},
    {"domestic-abuse", SAFEGUARD_STEP_SIGN_OF_HARM, "Domestic abuse", {"domestic-violence"}},
    {"child-told",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "Disclosure by the child",
     {"disclosure", "child-disclosed", "what-the-child-told"}},
    {"sexual-abuse", SAFEGUARD_STEP_SIGN_OF_HARM, "Signs of sexual abuse", {"csa"}},
    {"non-mobile-baby-with-bruise",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "Bruising on a non-mobile baby",
     {"bruised-baby", "a-bruise-on-a-baby-who-does-not-move-about-yet"}},
    {"non-accidental-injury",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "An injury that may be non-accidental",
     {"nai", "an-injury-that-somebody-may-have-caused"}},
    {"hurt-in-domestic-abuse",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "The child was hurt in domestic abuse",
     {NULL}},
    {"high-risk-domestic-abuse",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "Domestic abuse involving strangulation, a weapon or pregnancy",
     {"strangulation", "strangling,-a-weapon-or-pregnancy-in-domestic-abuse"}},
    {"exploitation", SAFEGUARD_STEP_SIGN_OF_HARM, "Signs of exploitation", {NULL}},
    {"child-sexual-exploitation",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "Signs of sexual exploitation",
     {"cse", "grooming"}},
    {"criminal-exploitation",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "Signs of criminal exploitation",
     {"cce", "county-lines"}},
    {"modern-slavery", SAFEGUARD_STEP_SIGN_OF_HARM, "Signs of trafficking", {"trafficking"}},
    {"harmful-practice",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "Female genital mutilation, forced marriage or honour-based abuse",
     {"fgm", "female-genital-mutilation", "forced-marriage", "honour-based-abuse",
      "genital-mutilation,-forced-marriage-or-abuse-in-the-name-of-honour"}},
    {"fgm-found", SAFEGUARD_STEP_SIGN_OF_HARM, "Genital mutilation was found", {NULL}},
    {"radicalisation", SAFEGUARD_STEP_SIGN_OF_HARM, "Signs of radicalisation", {"extremism"}},
    {"harm-of-long-ago",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "Non-recent abuse",
     {"historic-abuse", "non-recent-abuse", "abuse-of-long-ago"}},
    {"went-missing",
     SAFEGUARD_STEP_SIGN_OF_HARM,
     "The child went missing",
     {"goes-missing", "missing-from-care", "missing-from-home"}},
    {"child-found-or-returned",
     SAFEGUARD_STEP_OTHER,
     "The child was found or came back",
     {"child-back", "child-found", "child-returned", "came-back", "returned-home",
      "found-by-police", "found-safe", "returned-from-missing", "returned-from-missing-episode",
      "back-home"}},
    {"return-home-interview-held",
     SAFEGUARD_STEP_OTHER,
     "Return home interview",
     {"rhi", "rhi-completed", "return-interview", "independent-return-interview"}},
    {"seen-by-childrens-doctor",
     SAFEGUARD_STEP_OTHER,
     "Seen by a paediatrician",
     {"seen-by-a-children's-doctor"}},
    {"self-harm", SAFEGUARD_STEP_SIGN_OF_HARM, "Self-harm", {NULL}},
    {"suicidal", SAFEGUARD_STEP_SIGN_OF_HARM, "Talk of suicide", {"talk-of-suicide"}},
    {"unexplained-injury", SAFEGUARD_STEP_SIGN_OF_HARM, "An unexplained injury", {"bruise"}},
    {"signs-of-harm", SAFEGUARD_STEP_SIGN_OF_HARM, "Signs of harm", {NULL}},
    {"signs-of-harm-decided",
     SAFEGUARD_STEP_SIGNS_DECIDED,
     "Decision on the signs of harm",
     {"sign-of-harm-decided", "decision-on-harm"}},

    {"taken-into-police-protection",
     SAFEGUARD_STEP_POLICE_PROTECTION,
     "Police protection",
     {"police-protection-began", "in-police-protection", "police-powers",
      "police-powers-of-protection", "removed-by-police", "section-46", "ppo", "pp"}},
    {"police-protection-ended",
     SAFEGUARD_STEP_POLICE_PROTECTION_ENDED,
     "Police protection ended",
     {"released-from-police-protection"}},
    {"emergency-protection-order-made",
     SAFEGUARD_STEP_PROTECTION_ORDER,
     "Emergency protection order",
     {"epo", "epo-made", "epo-granted", "emergency-protection-order-granted", "section-44"}},
    {"emergency-protection-order-extended",
     SAFEGUARD_STEP_PROTECTION_ORDER_EXTENDED,
     "Emergency protection order extended",
     {"epo-extended"}},
    {"emergency-protection-order-ended",
     SAFEGUARD_STEP_PROTECTION_ORDER_ENDED,
     "Emergency protection order ended",
     {"epo-ended", "epo-discharged", "epo-expired", "emergency-protection-order-discharged"}},

    {"contact-received", SAFEGUARD_STEP_CONTACT, "Contact", {"contact", "rang-the-front-door"}},
    {"early-help-began",
     SAFEGUARD_STEP_EARLY_HELP,
     "Early help began",
     {"early-help", "taf", "tac", "team-around-the-family", "team-around-the-child"}},
    {"early-help-ended", SAFEGUARD_STEP_EARLY_HELP_ENDED, "Early help ended", {NULL}},

    {"referral-received", SAFEGUARD_STEP_REFERRAL, "Referral", {"referral", "re-referral"}},
    {"referral-decided",
     SAFEGUARD_STEP_DECISION,
     "Decision on the referral",
     {"decision", "referral-accepted", "referral-not-accepted", "threshold-decision"}},
    {"no-further-action", SAFEGUARD_STEP_NO_FURTHER_ACTION, "No further action", {"nfa"}},
    {"assessment-started",
     SAFEGUARD_STEP_ASSESSMENT_STARTED,
     "The assessment began",
     {"assessment-began", "reassessment"}},
    {"assessment-completed",
     SAFEGUARD_STEP_ASSESSMENT_COMPLETED,
     "Assessment",
     {"assessment", "assessment-authorised", "single-assessment", "cafa", "c-and-f",
      "c-and-f-completed", "child-and-family-assessment", "social-work-assessment"}},
    {"child-in-need-plan-began",
     SAFEGUARD_STEP_NEED_PLAN,
     "Child in need plan",
     {"child-in-need-plan", "cin-plan", "section-17-plan"}},
    {"child-in-need-plan-ended",
     SAFEGUARD_STEP_NEED_PLAN_ENDED,
     "The child in need plan ended",
     {"cin-plan-ended"}},

    {"significant-harm-suspected",
     SAFEGUARD_STEP_HARM_SUSPECTED,
     "Significant harm suspected",
     {"harm-suspected"}},
    {"strategy-discussion",
     SAFEGUARD_STEP_ENQUIRY,
     "Strategy discussion",
     {"strategy-meeting", "strategy"}},
    {"section-47-enquiry-started",
     SAFEGUARD_STEP_ENQUIRY,
     "The section 47 enquiry began",
     {"section-47-enquiry", "s47", "section-47-enquiry-began", "section-47-began"}},
    {"section-47-enquiry-completed",
     SAFEGUARD_STEP_ENQUIRY_COMPLETED,
     "Section 47 enquiry",
     {"section-47-enquiry-ended", "section-47-completed", "section-47-ended"}},
    {"conference-not-required",
     SAFEGUARD_STEP_CONFERENCE_NOT_REQUIRED,
     "No conference is required",
     {"icpc-not-required", "no-conference"}},
    {"conference-held",
     SAFEGUARD_STEP_SOME_CONFERENCE,
     "Child protection conference",
     {"conference", "case-conference", "cp-conference"}},
    {"initial-conference-held",
     SAFEGUARD_STEP_CONFERENCE,
     "Initial child protection conference",
     {"icpc", "icpcc", "initial-conference", "initial-child-protection-conference",
      "transfer-in-conference"}},
    {"no-child-protection-plan",
     SAFEGUARD_STEP_NO_PLAN,
     "The conference made no plan",
     {"no-plan", "plan-not-needed"}},
    {"child-protection-plan-began",
     SAFEGUARD_STEP_PLAN,
     "Child protection plan",
     {"child-protection-plan", "cp-plan", "plan-began"}},
    {"core-group-held",
     SAFEGUARD_STEP_CORE_GROUP,
     "Core group",
     {"core-group", "cg", "first-core-group"}},
    {"review-conference-held",
     SAFEGUARD_STEP_PLAN_REVIEW,
     "Review conference",
     {"rcpc", "review-conference", "review-child-protection-conference"}},
    {"first-review-conference-held", SAFEGUARD_STEP_PLAN_REVIEW, "First review conference", {NULL}},
    {"child-protection-plan-ended",
     SAFEGUARD_STEP_PLAN_ENDED,
     "The child protection plan ended",
     {"cp-plan-ended", "plan-ended"}},

    {"became-looked-after",
     SAFEGUARD_STEP_CARE,
     "Became looked after",
     {"looked-after", "came-into-care", "became-a-child-in-care", "accommodated", "section-20",
      "lac", "cla", "taken-into-care"}},
    {"care-order-made",
     SAFEGUARD_STEP_CARE_ORDER,
     "Care order",
     {"interim-care-order", "interim-care-order-made", "care-order-granted", "ico"}},
    {"placement-made", SAFEGUARD_STEP_PLACEMENT, "Placement", {"placement", "placed"}},
    {"lasting-placement-a-year-old",
     SAFEGUARD_STEP_LASTING_PLACEMENT,
     "A placement intended to last until age 18 has lasted a year",
     {"lasting-placement", "the-first-year-of-a-placement-until-the-age-of-18-is-over"}},
    {"looked-after-child-visited",
     SAFEGUARD_STEP_VISIT,
     "Visit",
     {"visit", "child-visited", "statutory-visit"}},
    {"looked-after-first-visit-held", SAFEGUARD_STEP_VISIT, "First visit", {NULL}},
    {"looked-after-review-held",
     SAFEGUARD_STEP_CARE_REVIEW,
     "Looked-after review",
     {"looked-after-review", "lac-review", "cla-review"}},
    {"looked-after-first-review-held",
     SAFEGUARD_STEP_CARE_REVIEW,
     "First looked-after review",
     {NULL}},
    {"looked-after-second-review-held",
     SAFEGUARD_STEP_CARE_REVIEW,
     "Second looked-after review",
     {NULL}},
    {"looked-after-later-review-held",
     SAFEGUARD_STEP_CARE_REVIEW,
     "Later looked-after review",
     {NULL}},
    {"ceased-to-be-looked-after",
     SAFEGUARD_STEP_CARE_ENDED,
     "Ceased to be looked after",
     {"left-care", "care-ended", "looked-after-ended"}},

    {"moved", SAFEGUARD_STEP_SOME_MOVE, "Moved", {"transfer", "transferred"}},
    {SAFEGUARD_EVENT_MOVED_IN,
     SAFEGUARD_STEP_MOVED_IN,
     "Moved in from another area",
     {"transfer-in", "moved-in", "moved-here"}},
    {SAFEGUARD_EVENT_MOVED_OUT,
     SAFEGUARD_STEP_MOVED_OUT,
     "Moved to another area",
     {"transfer-out", "moved-out", "moved-away", "left-the-area", "moved-out-of-area",
      "moved-to-another-council", "moved-to-another-local-authority",
      "transferred-to-another-council", "transferred-to-another-local-authority"}},
    {"other-area-told",
     SAFEGUARD_STEP_TOLD_ELSEWHERE,
     "The other area was told of the move",
     {"new-area-told", "new-council-told"}},
    {"conference-held-elsewhere",
     SAFEGUARD_STEP_CONFERENCE_ELSEWHERE,
     "The other area has held its conference",
     {NULL}},
    {"taken-over-elsewhere",
     SAFEGUARD_STEP_TAKEN_OVER_ELSEWHERE,
     "The other area has taken over, in writing",
     {"taken-over-in-writing", "taken-over"}},
    {"case-closed", SAFEGUARD_STEP_CLOSED, "Closed", {"closure", "closed", "case-closure"}},
};

static SafeguardNames *
make_names (void)
{
  SafeguardNames *names = safeguard_names_new ();

  for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
    {
      safeguard_names_add (names, entries[i].id, NULL);
      safeguard_names_add (names, entries[i].id, entries[i].name);
      for (guint j = 0; j < G_N_ELEMENTS (entries[i].also) && entries[i].also[j] != NULL; j++)
        safeguard_names_add (names, entries[i].id, entries[i].also[j]);
    }

  return names;
}

SafeguardNames *
safeguard_step_peek_names (void)
{
  static gsize names;

  if (g_once_init_enter (&names))
    g_once_init_leave (&names, GPOINTER_TO_SIZE (make_names ()));

  return GSIZE_TO_POINTER (names);
}

const SafeguardStepEntry *
safeguard_step_find_id (const char *id)
{
  static gsize index;
  int place
      = safeguard_index_find_in (&index, entries, sizeof entries[0], G_N_ELEMENTS (entries), id);

  return place != SAFEGUARD_NOWHERE ? &entries[place] : NULL;
}

gboolean
safeguard_step_is_danger (const SafeguardStepEntry *entry)
{
  return entry != NULL
         && (entry->step == SAFEGUARD_STEP_DANGER || entry->step == SAFEGUARD_STEP_OVERDOSE);
}

gboolean
safeguard_step_is_harm (const SafeguardStepEntry *entry)
{
  return safeguard_step_is_danger (entry)
         || (entry != NULL && entry->step == SAFEGUARD_STEP_SIGN_OF_HARM);
}

const char *
safeguard_step_name_event (const char *id)
{
  const SafeguardStepEntry *entry = safeguard_step_find_id (id);

  return entry != NULL ? entry->name : NULL;
}

/* Ignores case, and treats spaces as hyphens. */
static gboolean
is_same_name (const char *word, const char *name)
{
  for (; *word != '\0' && *name != '\0'; word++, name++)
    if (g_ascii_tolower (*word == ' ' ? '-' : *word)
        != g_ascii_tolower (*name == ' ' ? '-' : *name))
      return FALSE;

  return *word == *name;
}

static gboolean
has_name (const SafeguardStepEntry *entry, const char *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (entry->also) && entry->also[i] != NULL; i++)
    if (is_same_name (word, entry->also[i]))
      return TRUE;

  return is_same_name (word, entry->id) || is_same_name (word, entry->name);
}

/* Looks only at the listed names, which is much quicker than approximate matching. */
static const SafeguardStepEntry *
find_listed (const char *word)
{
  const SafeguardStepEntry *found = safeguard_step_find_id (word);

  for (guint i = 0; i < G_N_ELEMENTS (entries) && (found == NULL || strcmp (found->id, word) != 0);
       i++)
    if (has_name (&entries[i], word))
      {
        if (found != NULL)
          return NULL;
        found = &entries[i];
      }

  return found;
}

const SafeguardStepEntry *
safeguard_step_find (const char *word)
{
  const SafeguardStepEntry *entry = find_listed (word);
  const char *id
      = entry == NULL ? safeguard_names_understand (safeguard_step_peek_names (), word) : NULL;

  if (entry != NULL || id != NULL || strlen (word) > MAX_LENGTH)
    return id != NULL ? safeguard_step_find_id (id) : entry;

  g_autofree char *reworded = safeguard_step_reword (word);
  g_autofree char *meant = safeguard_names_resolve (safeguard_step_peek_names (), reworded);

  return meant != NULL ? safeguard_step_find_id (meant) : NULL;
}

const char *const *
safeguard_step_get_ids (void)
{
  static const char *ids[G_N_ELEMENTS (entries) + 1];
  static gsize filled;

  if (g_once_init_enter (&filled))
    {
      for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
        ids[i] = entries[i].id;
      g_once_init_leave (&filled, 1);
    }

  return ids;
}
