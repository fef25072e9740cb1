/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes who may make a decision, and on what terms, as text and JSON. */
#include "safeguard-rights-private.h"

#include "safeguard-json-private.h"
#include "safeguard-phrase-private.h"

char *
safeguard_right_holders_in_words (const SafeguardAssuranceRules *self, const SafeguardRight *right)
{
  return right->bodies[0] != NULL
             ? safeguard_assurance_rules_list_bodies (self, (const char *const *)right->bodies)
             : g_strdup ("anybody");
}

char *
safeguard_right_in_words (const SafeguardAssuranceRules *self, const SafeguardRight *right)
{
  g_autofree char *act = safeguard_right_id_in_words (right->act);
  g_autofree char *matter
      = right->matter != NULL ? safeguard_right_matter_in_words (self, right->matter) : NULL;

  return g_strconcat (act, matter != NULL ? " " : NULL, matter, NULL);
}

char *
safeguard_right_terms_in_words (const SafeguardAssuranceRules *self, const SafeguardRight *right)
{
  g_autofree char *names = NULL;
  g_autofree char *together = NULL;

  if (right->with == NULL || right->with[0] == NULL)
    return g_strdup (right->note);
  names = safeguard_assurance_rules_list_bodies (self, (const char *const *)right->with);
  together = safeguard_phrase_fill ("right-together", "others", names, (char *)NULL);

  return g_strconcat (together, right->note != NULL ? ", " : NULL, right->note, NULL);
}

gboolean
safeguard_right_is_suggested (const SafeguardRight *right)
{
  return safeguard_citations_get_basis (right->citations, SAFEGUARD_BASIS_LOCAL)
         == SAFEGUARD_BASIS_MODEL;
}

void
safeguard_right_write (const SafeguardAssuranceRules *self,
                       const SafeguardRight *right,
                       SafeguardJson *builder)
{
  g_autofree char *words = safeguard_right_in_words (self, right);
  g_autofree char *holders = safeguard_right_holders_in_words (self, right);
  g_autofree char *terms = safeguard_right_terms_in_words (self, right);
  g_autofree char *matter
      = right->matter != NULL ? safeguard_right_matter_in_words (self, right->matter) : NULL;
  static const char *const nobody[] = {NULL};

  safeguard_json_add_text (builder, "right", right->id);
  safeguard_json_add_text (builder, "name", right->name);
  safeguard_json_add_text (builder, "words", words);
  safeguard_json_add_text (builder, "holders", holders);
  safeguard_json_add_text (builder, "act", right->act);
  safeguard_json_add_text (builder, "matter", right->matter);
  safeguard_json_add_text (builder, "matter_name", matter);
  safeguard_json_add_texts (builder, "who", (const char *const *)right->bodies);
  safeguard_json_add_boolean (builder, "forbidden", right->forbidden);
  safeguard_json_add_text (builder, "gap", right->gap);
  safeguard_json_add_texts (builder, "with",
                            right->with != NULL ? (const char *const *)right->with : nobody);
  safeguard_json_add_text (builder, "terms", terms);
  if (safeguard_right_is_suggested (right))
    safeguard_json_add_boolean (builder, "suggested", TRUE);
}
