/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The business that a stored fund brings to a meeting. */
#include "safeguard-year-agenda-private.h"

#include "safeguard-outlook-private.h"

void
safeguard_agenda_add_overspend (SafeguardAgenda *self, const SafeguardYearStored *stored)
{
  SafeguardFundRuling *fund
      = stored->result != NULL ? safeguard_result_get_fund (stored->result) : NULL;

  if (fund == NULL)
    return;

  g_autoptr (SafeguardOutlook) outlook = safeguard_outlook_new (fund, NULL);

  if (!outlook->forecast.is_overspent)
    return;

  const char *host = fund->funding->host;
  g_autofree char *amount = safeguard_pence_to_text (-outlook->forecast.balance);
  char *title = g_strdup_printf ("Pooled fund: forecast overspend of %s by 31 March %d", amount,
                                 fund->year + 1);
  char *lead = safeguard_summary_make_sentence (
      host != NULL ? safeguard_actors_name (fund->funding->actors, host) : "the business unit");
  SafeguardAgendaItem item = {NULL, title, lead, 0, &stored->at, "Decision"};

  g_ptr_array_add (self->owned, title);
  g_ptr_array_add (self->owned, lead);
  g_array_append_val (self->items[SAFEGUARD_AGENDA_PLAN], item);
}
