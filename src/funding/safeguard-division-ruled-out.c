/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks a proposed division against the area's documents. */
#include "safeguard-division-private.h"

#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"

typedef struct
{
  const SafeguardFunding *funding;
  gint64 *given; /* by each contributor */
  gint64 most;   /* the largest share */
  GStrvBuilder *out;
} Proposal;

static void
tell (const Proposal *self, const char *phrase, const char *who, gint64 given, gint64 said)
{
  g_autofree char *given_text = safeguard_pence_to_text (given);
  g_autofree char *said_text = safeguard_pence_to_text (said);
  g_autofree char *text = safeguard_phrase_fill (phrase, "who", who, "given", given_text, "said",
                                                 said_text, (char *)NULL);

  g_strv_builder_add (self->out, text);
}

static void
add_up (Proposal *self, GListModel *shares)
{
  for (guint i = 0; i < g_list_model_get_n_items (shares); i++)
    {
      SafeguardShare *share = safeguard_list_peek (shares, i);
      gint64 pence = safeguard_share_get_pence (share);
      int who = safeguard_funding_understand_contributor (self->funding,
                                                          safeguard_share_get_who (share), NULL);

      if (who >= 0)
        self->given[who] += pence;
      self->most = MAX (self->most, pence);
    }
}

static void
check_words (const Proposal *self)
{
  for (guint i = 0; i < self->funding->contributors->len; i++)
    {
      const SafeguardContributor *one = safeguard_funding_get_contributor (self->funding, i);

      if (one->share == SAFEGUARD_SHARE_LARGEST && self->given[i] < self->most)
        tell (self, "share-not-largest", one->name, self->given[i], self->most);
      else if (one->share == SAFEGUARD_SHARE_CORE && self->given[i] == 0)
        tell (self, "share-not-core", one->name, 0, 0);
    }
}

static void
check_figures (const Proposal *self, const SafeguardDivision *division)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardShareRule, rule, division->rules)
    {
      guint who = (guint)safeguard_funding_find_contributor (self->funding, rule->who, NULL);
      const char *name = safeguard_funding_get_contributor (self->funding, who)->name;
      gint64 least = rule->most >= 0 ? MIN (MAX (rule->least, rule->flat), rule->most)
                                     : MAX (rule->least, rule->flat);

      if (rule->most >= 0 && self->given[who] > rule->most)
        tell (self, "share-over", name, self->given[who], rule->most);
      else if (self->given[who] < least)
        tell (self, "share-under", name, self->given[who], least);
    }
}

char **
safeguard_funding_list_ruled_out (const SafeguardFunding *self,
                                  gint year,
                                  gint64 pence,
                                  GListModel *shares)
{
  const SafeguardDivision *division = safeguard_funding_peek_division (self, year);
  g_autofree gint64 *given = g_new0 (gint64, self->contributors->len + 1);
  g_autoptr (GStrvBuilder) out = g_strv_builder_new ();
  Proposal proposal = {self, given, 0, out};

  add_up (&proposal, shares);
  if (year != 0 && division->pence >= 0 && division->pence != pence)
    tell (&proposal, "share-other-sum", "", pence, division->pence);
  check_words (&proposal);
  check_figures (&proposal, division);

  return g_strv_builder_end (out);
}
