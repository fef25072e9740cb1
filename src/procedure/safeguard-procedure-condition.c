/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-procedure-inside-private.h"
#include "safeguard-table-private.h"

/* What conditions know beside the acts: after them in this order, and then each actor, who is a
 * party or is none: {party: police}. */
static const SafeguardFactDeclaration party_facts[] = {
    {.id = "parties", .type = SAFEGUARD_FACT_NUMBER, .least = 0, .most = G_MAXINT32},
    {.id = "partner-parties", .type = SAFEGUARD_FACT_NUMBER, .least = 0, .most = G_MAXINT32},
    {.id = "partners-only", .type = SAFEGUARD_FACT_FLAG},
    {.id = "one-agency", .type = SAFEGUARD_FACT_FLAG},
};

#define PARTY "party"

static void
add_acts (GArray *facts, const GPtrArray *acts)
{
  for (guint i = 0; i < acts->len; i++)
    {
      const SafeguardActRule *act = g_ptr_array_index (acts, i);
      SafeguardFactDeclaration fact = {.id = act->id, .type = SAFEGUARD_FACT_FLAG};

      g_array_append_val (facts, fact);
    }
}

static void
add_party_facts (GArray *facts, GPtrArray *texts, const char *const *ids)
{
  g_array_append_vals (facts, party_facts, G_N_ELEMENTS (party_facts));
  for (guint i = 0; ids[i] != NULL; i++)
    {
      char *id = g_strconcat (PARTY "-", ids[i], NULL);
      SafeguardFactDeclaration fact = {.id = id, .type = SAFEGUARD_FACT_FLAG};

      g_ptr_array_add (texts, id);
      g_array_append_val (facts, fact);
    }
}

/* Every name of an actor is a member of the family, as in quorums and votes. */
static void
add_atoms (GArray *atoms, const SafeguardActors *actors, const char *const *ids, guint first)
{
  const char *const *names = safeguard_actors_get_ids (actors);

  for (guint i = 0; names[i] != NULL; i++)
    {
      const char *own = safeguard_actors_find (actors, names[i], NULL);
      SafeguardAtom atom = {PARTY, names[i], first, 0, SAFEGUARD_ERROR_UNKNOWN_ACTOR};

      for (guint j = 0; ids[j] != own; j++)
        atom.fact++;
      g_array_append_val (atoms, atom);
    }
}

SafeguardVocabulary *
safeguard_procedure_make_vocabulary (const GPtrArray *acts, const SafeguardActors *actors)
{
  g_autoptr (GArray) facts = g_array_new (FALSE, TRUE, sizeof (SafeguardFactDeclaration));
  g_autoptr (GArray) atoms = g_array_new (FALSE, TRUE, sizeof (SafeguardAtom));
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  g_autofree const char **ids = safeguard_actors_list_ids (actors);

  add_acts (facts, acts);
  add_party_facts (facts, texts, ids);
  add_atoms (atoms, actors, ids, acts->len + G_N_ELEMENTS (party_facts));

  return safeguard_vocabulary_new_with_families ((SafeguardFactDeclaration *)(void *)facts->data,
                                                 facts->len, (SafeguardAtom *)(void *)atoms->data,
                                                 atoms->len);
}

void
safeguard_parties_count (SafeguardParties *self,
                         const SafeguardActors *actors,
                         const char *const *ids,
                         gboolean known)
{
  *self = (SafeguardParties){known, ids, g_strv_length ((char **)ids), 0};
  for (guint i = 0; i < self->n; i++)
    self->n_partners += safeguard_actors_is_partner (actors, ids[i]) ? 1 : 0;
}

/* Who is named is a party, and so is the agency of whose seat they speak. */
static void
set_party (const SafeguardProcedure *self, const char *id, SafeguardFacts *facts)
{
  guint first = self->acts->len + G_N_ELEMENTS (party_facts);
  g_autofree guint *positions = safeguard_actors_locate (self->actors, id);

  for (guint i = 0; positions[i] != SAFEGUARD_NO_ACTOR; i++)
    safeguard_facts_set_flag (facts, first + positions[i], TRUE, NULL);
}

/* Where the agency stands for which somebody sits, or else they themselves. */
static guint
locate_agency (const SafeguardActors *actors, const char *id)
{
  g_autofree guint *positions = safeguard_actors_locate (actors, id);

  return positions[0] != SAFEGUARD_NO_ACTOR && positions[1] != SAFEGUARD_NO_ACTOR ? positions[1]
                                                                                  : positions[0];
}

/* Whether all parties are of one agency. Two of "a school" may be of one school, or of two. */
static void
set_one_agency (const SafeguardProcedure *self,
                const SafeguardParties *parties,
                guint fact,
                SafeguardFacts *facts)
{
  const char *name = safeguard_actors_name (self->actors, parties->ids[0]);
  gboolean one = TRUE;

  for (guint i = 1; i < parties->n; i++)
    one = one && locate_agency (self->actors, parties->ids[i]) != SAFEGUARD_NO_ACTOR
          && locate_agency (self->actors, parties->ids[i])
                 == locate_agency (self->actors, parties->ids[0]);
  safeguard_facts_clear (facts, fact);
  if (!one || !(g_str_has_prefix (name, "a ") || g_str_has_prefix (name, "an ")))
    safeguard_facts_set_flag (facts, fact, one, NULL);
}

/* An act that is not on the record has not happened; who else is a party may be unknown. */
static SafeguardFacts *
make_facts (const SafeguardProcedure *self,
            const SafeguardDecisionTable *when,
            const guint *counts,
            const SafeguardParties *parties)
{
  SafeguardFacts *facts = safeguard_facts_new (self->vocabulary);
  guint n = self->acts->len, n_ids = 0;

  for (guint i = 0; i < n; i++)
    if (safeguard_table_uses (when, i))
      safeguard_facts_set_flag (facts, i, counts != NULL && counts[i] > 0, NULL);
  for (; n_ids < parties->n && parties->ids[n_ids] != NULL; n_ids++)
    set_party (self, parties->ids[n_ids], facts);
  if (parties->known)
    {
      gboolean twice = n_ids == 2 && g_str_equal (parties->ids[0], parties->ids[1]);

      safeguard_facts_set_number (facts, n, parties->n, NULL);
      safeguard_facts_set_number (facts, n + 1, parties->n_partners / (twice ? 2 : 1), NULL);
      safeguard_facts_set_flag (facts, n + 2, parties->n == parties->n_partners, NULL);
      safeguard_facts_close (facts);
      if (n_ids == parties->n)
        set_one_agency (self, parties, n + 3, facts);
    }
  else if (parties->n > parties->n_partners)
    safeguard_facts_set_flag (facts, n + 2, FALSE, NULL);

  return facts;
}

SafeguardRowState
safeguard_procedure_judge (const SafeguardProcedure *self,
                           const SafeguardDecisionTable *when,
                           const guint *counts,
                           const SafeguardParties *parties)
{
  if (when == NULL)
    return SAFEGUARD_ROW_STATE_YES;

  const SafeguardParties unknown = {.ids = parties->ids};
  g_autoptr (SafeguardFacts) facts
      = make_facts (self, when, counts, parties->is_guessed ? &unknown : parties);
  SafeguardMatch *match = g_alloca (safeguard_table_get_match_size (when));

  safeguard_table_match (when, facts, match);

  return safeguard_match_get_state (match, 0);
}
