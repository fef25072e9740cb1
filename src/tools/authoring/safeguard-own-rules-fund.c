/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's own shares of the fund, and its notice period for a cut. */
#include "safeguard-own-rules-form-private.h"

#define PRINT(...) SAFEGUARD_OWN_PRINT (self, __VA_ARGS__)
#define ASK(...) safeguard_own_form_ask (self, (SafeguardOwnQuestion){__VA_ARGS__})

static void
add_shares (SafeguardOwnForm *self)
{
  static const char *const partners[][2]
      = {{"local-authority", "Council"}, {"health", "Health"}, {"police", "Police"}};
  SafeguardPack *pack = NULL;
  const SafeguardNode *current = safeguard_layers_get (self->before, "funding.shares", &pack);
  const char *shares[G_N_ELEMENTS (partners)];
  guint n = 0;

  safeguard_own_form_add_row (self, "shares", "Budget and shares", current != NULL ? pack : NULL);

  const char *total = ASK ("total", "Yearly budget (optional)", "For example, £240,000.",
                           .read = safeguard_reply_read_money);

  for (guint i = 0; i < G_N_ELEMENTS (partners); i++)
    {
      shares[i] = ASK (PRINT ("%s-share", partners[i][0]), PRINT ("%s share", partners[i][1]),
                       "An amount, a percentage or 'the rest'.", .read = safeguard_reply_read_share,
                       .remedy = "Check the budget and all three shares.");
      n += shares[i] != NULL;
    }
  if (n < G_N_ELEMENTS (partners))
    {
      const char *says = safeguard_node_say (current, "says");

      for (guint i = 0; i < G_N_ELEMENTS (partners); i++)
        if (shares[i] == NULL && (n > 0 || total != NULL))
          safeguard_own_form_reject (
              self, PRINT ("%s-share", partners[i][0]),
              PRINT ("Type a share for %s. If it pays nothing, type £0.", i == 0   ? "the council"
                                                                          : i == 1 ? "health"
                                                                                   : "the police"));
      safeguard_own_form_show (self, says != NULL      ? says
                                     : current != NULL ? "As set out in your arrangements"
                                                       : "Not set");
      return;
    }
  safeguard_own_form_write (self, SAFEGUARD_OWN_FUNDING, "  shares:");
  if (total != NULL)
    {
      safeguard_own_form_show (self, PRINT ("Budget: %s", total));
      safeguard_own_form_write (self, SAFEGUARD_OWN_FUNDING, PRINT ("    total: %s", total));
    }
  for (guint i = 0; i < G_N_ELEMENTS (partners); i++)
    {
      safeguard_own_form_show (self, PRINT ("%s: %s", partners[i][1], shares[i]));
      safeguard_own_form_write (self, SAFEGUARD_OWN_FUNDING,
                                PRINT ("    %s: %s", partners[i][0], shares[i]));
    }
}

static void
add_notice (SafeguardOwnForm *self)
{
  SafeguardPack *pack = NULL;
  const char *current
      = safeguard_node_say (safeguard_layers_get (self->before, "funding.notice", &pack), "months");

  safeguard_own_form_add_row (self, "notice", "Notice of a cut", current != NULL ? pack : NULL);

  const char *months
      = ASK ("notice", "How many months' notice must a partner give of a cut?",
             "Count back from the start of the financial year.", current, safeguard_own_read_count);

  if (months != NULL)
    safeguard_own_form_write (self, SAFEGUARD_OWN_FUNDING,
                              PRINT ("  notice: {months: %s}", months));
  months = months != NULL ? months : current;
  safeguard_own_form_show (
      self, months == NULL ? "Not set"
                           : PRINT ("%s month%s", months, g_str_equal (months, "1") ? "" : "s"));
}

void
safeguard_own_form_add_fund (SafeguardOwnForm *self)
{
  self->subject = "The fund";
  add_shares (self);
  add_notice (self);
}
