/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-private.h"

#define SAFEGUARD_NO_RIGHT (-1)

/* Whether two words for an act mean the same: "sign" and "sign-off"; and two for a matter:
 * "annual-report" and "yearly-report". */
gboolean safeguard_act_means (const char *asked, const char *written);
gboolean safeguard_matter_means (const char *asked, const char *written);
/* "multi-agency plan" */
char *safeguard_right_id_in_words (const char *id);
/* The words that are known whatever a policy says; (transfer full) */
char **safeguard_right_words (gboolean of_acts);

/* What the documents say of a body that would do something in a matter, the strongest first. */
typedef enum
{
  SAFEGUARD_RIGHT_FORBIDDEN,
  SAFEGUARD_RIGHT_HELD,
  SAFEGUARD_RIGHT_OPEN,     /* a declared gap */
  SAFEGUARD_RIGHT_RESERVED, /* kept to another */
  SAFEGUARD_RIGHT_ENDED,    /* given to it for a time that has passed */
  SAFEGUARD_RIGHT_ANOTHERS, /* another is named for it, and nobody is kept from it */
  SAFEGUARD_RIGHT_SILENT,
} SafeguardRightGround;

typedef struct
{
  SafeguardRightGround ground;
  int right;            /* the position of the rule that says so, or NO_RIGHT */
  const char *acts_for; /* whose right it is, the body's own or of whom it acts for; or NULL */
  const char *gap;      /* what leaves it open, or NULL */
} SafeguardRightFound;

/* What people call an act and a matter, by the ids that the policy has; what means none of them, or
 * several, stays as it is. (transfer full) */
char *safeguard_rights_understand_act (const SafeguardGovernance *self, const char *said);
/* @act has been understood, or is NULL for any. */
char *safeguard_rights_understand_matter (const SafeguardGovernance *self,
                                          const char *act,
                                          const char *said);
/* By when what it has to do is due, one limit after the other; NULL if none is said. (transfer
 * full) */
char *safeguard_right_limits_in_words (const SafeguardRight *right);
/* Borrowed; NULL if no pack has it. */
const SafeguardRight *safeguard_rights_find (const SafeguardAssuranceRules *self, const char *id);
/* "the multi-agency plan", "Ofsted"; (transfer full) */
char *safeguard_right_matter_in_words (const SafeguardAssuranceRules *self, const char *matter);
/* "oversee the multi-agency plan"; (transfer full) */
char *safeguard_right_in_words (const SafeguardAssuranceRules *self, const SafeguardRight *right);
/* "the Executive and the Partnership", or "anybody"; (transfer full) */
char *safeguard_right_holders_in_words (const SafeguardAssuranceRules *self,
                                        const SafeguardRight *right);
/* "together with the Executive; once it is completed": all that the text ties it to; NULL if
 * nothing. (transfer full) */
char *safeguard_right_terms_in_words (const SafeguardAssuranceRules *self,
                                      const SafeguardRight *right);
/* Its members, in the JSON object that @builder is in. */
void safeguard_right_write (const SafeguardAssuranceRules *self,
                            const SafeguardRight *right,
                            SafeguardJson *builder);
/* Whether a document or the common vocabulary has it, or it is a body or an actor. */
gboolean safeguard_rights_know_matter (const SafeguardGovernance *self, const char *matter);
gboolean safeguard_rights_know_act (const SafeguardGovernance *self, const char *act);
/* Whether @said is @id, apart from capitals, hyphens, plurals and words such as "the". */
gboolean safeguard_rights_is_same_name (const char *id, const char *said);
/* Whether the rule comes from the model arrangements. */
gboolean safeguard_right_is_suggested (const SafeguardRight *right);
/* FALSE with UNKNOWN_MATTER, naming the nearest, unless both words are known. */
gboolean safeguard_rights_require (const SafeguardGovernance *self,
                                   const char *body,
                                   const char *act,
                                   const char *matter,
                                   GError **error);
/* FALSE with UNKNOWN_BODY, naming the nearest, unless it is a body, an actor or a seat. */
gboolean safeguard_rights_require_body (SafeguardGovernance *self, const char *id, GError **error);
/* Whether the rule is about this, in whatever words. */
gboolean safeguard_right_is_about (const SafeguardAssuranceRules *self,
                                   const SafeguardRight *right,
                                   const char *act,
                                   const char *matter);
/* Whether it is given on the day; 0 is any day. */
gboolean safeguard_right_is_in_time (const SafeguardRight *right, SafeguardDayNumber day);
/* Whether a rule is given on one of the days and not on the other. */
gboolean safeguard_rights_change (const SafeguardAssuranceRules *self,
                                  SafeguardDayNumber day,
                                  SafeguardDayNumber other);
/* @body may be NULL: then nobody is known to have done it. */
void safeguard_rights_judge (const SafeguardGovernance *self,
                             const char *body,
                             const char *act,
                             const char *matter,
                             SafeguardDayNumber day,
                             SafeguardRightFound *out);
/* Whether it is one of the safeguarding partners or of the agencies that have a seat or a part. */
gboolean safeguard_rights_is_agency (const SafeguardGovernance *self, const char *id);
/* Whether it is the same, leads or is led by it, is its statutory member, or is its members in
 * another body. */
gboolean
safeguard_rights_acts_for (const SafeguardGovernance *self, const char *id, const char *holder);
/* What is said of the body and of whom it acts for. (transfer container): of SafeguardRight */
GPtrArray *safeguard_rights_list_of (const SafeguardGovernance *self,
                                     const char *body,
                                     SafeguardDayNumber day);
/* All that comes before it, the first first. (transfer container): of SafeguardRight */
GPtrArray *safeguard_rights_list_before (const SafeguardAssuranceRules *self, guint position);
/* The bodies that may do it, those named in these words first; or those alone. (transfer full) */
char **safeguard_rights_list_bodies (const SafeguardAssuranceRules *self,
                                     const char *act,
                                     const char *matter,
                                     gboolean in_these_words,
                                     SafeguardDayNumber day);

/* What was done, and what is said of it. */
typedef enum
{
  SAFEGUARD_DECISION_IN_ORDER,
  SAFEGUARD_DECISION_BY_ANOTHER,
  SAFEGUARD_DECISION_BY_NOBODY, /* who did it is not recorded */
  SAFEGUARD_DECISION_OUT_OF_ORDER,
  SAFEGUARD_DECISION_SILENT,
  SAFEGUARD_DECISION_OPEN,
  SAFEGUARD_DECISION_NOT_NAMED, /* another is named for it, and nobody is kept from it */
  SAFEGUARD_DECISION_FORBIDDEN,
  SAFEGUARD_DECISION_ENDED, /* it was given for a time that had passed */
} SafeguardDecisionState;

struct _SafeguardDecisionLog
{
  SafeguardRecord parent_instance;

  SafeguardGovernance *governance;
  char *id;
};

struct _SafeguardDecisionLogClass
{
  SafeguardRecordClass parent_class;
};
