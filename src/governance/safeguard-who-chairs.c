/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says who chairs a group, or whom to ask if the documents name nobody. */
#include "safeguard-who-private.h"

#include "safeguard-assurance-private.h"
#include "safeguard-near-names-private.h"
#include "safeguard-offices-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-rights-private.h"

const char *
safeguard_who_find_chair (const SafeguardGovernance *self, const SafeguardBody *body)
{
  const char *chair = body->chair;
  SafeguardRightFound found = {.ground = SAFEGUARD_RIGHT_HELD};

  if (chair == NULL)
    return NULL;

  safeguard_rights_judge (self, chair, "chair", body->id, safeguard_layers_get_on (self->layers),
                          &found);
  if (found.ground == SAFEGUARD_RIGHT_ENDED)
    return NULL;
  if (found.ground != SAFEGUARD_RIGHT_OPEN)
    return chair;

  /* A gap that starts on a date ends the named chair's term, as when the arrangements name a chair
   * only for the first year. */
  const SafeguardRight *right = self->assurance->rights->pdata[found.right];

  return right->from != 0 ? NULL : chair;
}

char *
safeguard_who_answer_question (SafeguardGovernance *self, const char *said)
{
  const SafeguardBody *group = safeguard_near_chaired_group (self, said);

  if (group == NULL)
    return NULL;

  const char *chair = safeguard_who_find_chair (self, group);
  const char *post = safeguard_near_office (self, said);

  /* "The chair of the partnership" is a post of its own, whatever the group's entry says. */
  if (post != NULL && (chair == NULL || !safeguard_offices_are_one (self, post, chair)))
    return NULL;
  if (chair == NULL)
    return safeguard_phrase_fill ("who-no-chair", "name", group->name, (char *)NULL);

  gboolean is_suggested = safeguard_citations_get_basis (group->citations, SAFEGUARD_BASIS_LOCAL)
                          == SAFEGUARD_BASIS_MODEL;
  g_autofree char *text = safeguard_phrase_fill (
      is_suggested ? "who-suggested-chair" : "who-chair", "name", group->name, "chair",
      safeguard_assurance_rules_body_name (self->assurance, chair), (char *)NULL);

  return safeguard_summary_make_sentence (text);
}
