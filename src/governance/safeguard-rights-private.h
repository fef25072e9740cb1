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

/* Whether a group may act on a matter, with the strongest answer first. */
typedef enum
{
  SAFEGUARD_RIGHT_FORBIDDEN,
  SAFEGUARD_RIGHT_HELD,
  SAFEGUARD_RIGHT_OPEN,     /* a declared gap */
  SAFEGUARD_RIGHT_RESERVED, /* kept to another */
  SAFEGUARD_RIGHT_ENDED,    /* its right has expired */
  SAFEGUARD_RIGHT_ANOTHERS, /* someone else is named, but not exclusively */
  SAFEGUARD_RIGHT_SILENT,
} SafeguardRightGround;

typedef struct
{
  SafeguardRightGround ground;
  int right;            /* the position of the rule that says so, or NO_RIGHT */
  const char *acts_for; /* the right's holder: the group or whoever it acts for, or NULL */
  const char *gap;      /* the gap that applies, or NULL */
} SafeguardRightFound;

/* Converts the words for an act or matter to the policy's id. Unknown or ambiguous words are
 * unchanged. (transfer full) */
char *safeguard_rights_understand_act (const SafeguardGovernance *self, const char *said);
/* @act has been understood, or is NULL for any. */
char *safeguard_rights_understand_matter (const SafeguardGovernance *self,
                                          const char *act,
                                          const char *said);
/* The duty's timescales in words, or NULL if it has none. (transfer full) */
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
/* The right's conditions, such as "together with the Executive, once it is completed", or NULL.
 * (transfer full) */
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
/* Whether the right applies on that date. 0 means any date. */
gboolean safeguard_right_is_in_time (const SafeguardRight *right, SafeguardDayNumber day);
/* Whether any right applies on only one of the two dates. */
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
/* Whether @id acts for @holder: they are the same, one leads the other, or @id is a statutory
 * member for @holder. A board or an executive in which only the safeguarding partners decide, and
 * all of them do, acts for them jointly. */
gboolean
safeguard_rights_acts_for (const SafeguardGovernance *self, const char *id, const char *holder);
/* The SafeguardRight items of the group, and of those that it acts for. (transfer container) */
GPtrArray *safeguard_rights_list_of (const SafeguardGovernance *self,
                                     const char *body,
                                     SafeguardDayNumber day);
/* The SafeguardRight items that must come before it, earliest first. (transfer container) */
GPtrArray *safeguard_rights_list_before (const SafeguardAssuranceRules *self, guint position);
/* The groups that may do it. Those whose right has exactly this @act and @matter come first. With
 * @in_these_words, only they are listed. (transfer full) */
char **safeguard_rights_list_bodies (const SafeguardAssuranceRules *self,
                                     const char *act,
                                     const char *matter,
                                     gboolean in_these_words,
                                     SafeguardDayNumber day);

/* A recorded decision, and whether it was allowed. */
typedef enum
{
  SAFEGUARD_DECISION_IN_ORDER,
  SAFEGUARD_DECISION_BY_ANOTHER,
  SAFEGUARD_DECISION_BY_NOBODY, /* who did it is not recorded */
  SAFEGUARD_DECISION_OUT_OF_ORDER,
  SAFEGUARD_DECISION_SILENT,
  SAFEGUARD_DECISION_OPEN,
  SAFEGUARD_DECISION_NOT_NAMED, /* someone else is named, but not exclusively */
  SAFEGUARD_DECISION_FORBIDDEN,
  SAFEGUARD_DECISION_ENDED, /* the right had expired */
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
