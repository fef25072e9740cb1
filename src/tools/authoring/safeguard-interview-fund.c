/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The contributors to the pooled fund, and their amounts. */
#include "safeguard-interview-inside-private.h"
#include "safeguard-list-private.h"

#include <string.h>

typedef struct
{
  const char *id;
  const char *name;
  const char *cite;
  gint64 pence; /* or -1 */
} Giver;

/* If a contributor is named twice, the amounts are added. */
static void
add_contributor (GArray *givers, Giver giver, const SafeguardReply *gives)
{
  if (gives->state == SAFEGUARD_REPLY_NONE)
    return;

  giver.pence = gives->value != NULL ? gives->number : -1;
  SAFEGUARD_ARRAY_FOREACH (Giver, known, givers)
    {
      if (strcmp (known->id, giver.id) != 0 && g_ascii_strcasecmp (known->name, giver.name) != 0)
        continue;
      if (giver.pence >= 0)
        known->pence = MAX (known->pence, 0) + giver.pence;
      return;
    }
  g_array_append_val (givers, giver);
}

/* Of Giver; (transfer full) */
static GArray *
list_contributors (SafeguardNewPack *self)
{
  static const char *const partners[][3]
      = {{"local-authority", "the council", "local-authority-gives"},
         {"health", "health", "health-gives"},
         {"police", "the police", "police-gives"}};
  const SafeguardInterview *interview = self->interview;
  GArray *givers = g_array_new (FALSE, FALSE, sizeof (Giver));

  for (guint i = 0; i < G_N_ELEMENTS (partners); i++)
    add_contributor (
        givers,
        (Giver){partners[i][0], partners[i][1], safeguard_new_pack_cite (self, "fund", 0), 0},
        safeguard_interview_get (interview, partners[i][2], 0));
  for (guint nth = 1; nth <= safeguard_interview_count (interview, "givers"); nth++)
    {
      const char *name = safeguard_interview_say (interview, "giver-N-name", nth);
      const char *id = name != NULL ? safeguard_new_pack_find_actor (self, name) : NULL;

      if (name == NULL)
        continue;
      if (id == NULL)
        id = safeguard_new_pack_make_id (self, "actors", name, "contributor");
      add_contributor (givers, (Giver){id, name, safeguard_new_pack_cite (self, "giver-N", nth), 0},
                       safeguard_interview_get (interview, "giver-N-gives", nth));
    }

  return givers;
}

void
safeguard_new_pack_write_fund (SafeguardNewPack *self)
{
  g_autoptr (GArray) givers = list_contributors (self);
  g_autoptr (GString) sums = g_string_new (NULL);
  g_autoptr (GString) open = g_string_new (NULL);
  const char *cite = safeguard_new_pack_cite (self, "fund", 0);

  SAFEGUARD_ARRAY_FOREACH (const Giver, giver, givers)
    {
      g_autofree char *pounds = safeguard_pence_to_text (giver->pence);

      if (giver->pence < 0)
        g_string_append_printf (open, "%s%s", open->len > 0 ? ", " : "", giver->name);
      else
        g_string_append_printf (sums, "      %s: %" G_GINT64_FORMAT "  # %s\n", giver->id,
                                giver->pence, pounds);
    }
  if (open->len > 0)
    safeguard_new_pack_add_gap (
        self, "what-partners-give", sums->len > 0 ? "funding/shares" : "funding",
        safeguard_new_pack_print (self, "the document gives no amount for %s", open->str), cite);
  if (sums->len == 0)
    return;

  safeguard_new_pack_add (self, SAFEGUARD_PART_FUNDING,
                          "  headings:\n"
                          "    contributions: {name: Contributions, kind: income, cite: %s}\n"
                          "    work: {name: Work of the partnership, kind: expenditure, cite: %s}\n"
                          "  contributors:",
                          cite, cite);
  SAFEGUARD_ARRAY_FOREACH (const Giver, giver, givers)
    safeguard_new_pack_add (self, SAFEGUARD_PART_FUNDING,
                            "    %s:\n      name: %s\n      heading: contributions\n      cite: %s",
                            giver->id, safeguard_new_pack_quote (self, giver->name), giver->cite);
  safeguard_new_pack_add (self, SAFEGUARD_PART_FUNDING,
                          "  shares:\n    says: Each contributor pays a fixed amount every year.\n"
                          "    flat:  # in pence\n%s    cite: %s",
                          sums->str, cite);
}
