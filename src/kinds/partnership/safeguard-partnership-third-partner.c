/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says when a partnership's record names a post's holder or delegate for all partners but one. */
#include "safeguard-partnership-internal.h"

#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-partnership-private.h"

/* One entry shows nothing about the other partners. */
static constexpr guint min_recorded = 2;

static gboolean
is_partners_seat (const SafeguardSeat *seat)
{
  return seat->klass == SAFEGUARD_SEAT_STATUTORY && seat->agency != NULL && seat->bodies != NULL
         && seat->bodies[0] != NULL;
}

static gboolean
has_term (SafeguardPartnership *partnership,
          SafeguardTenureKind kind,
          const SafeguardSeat *seat,
          SafeguardDayNumber day)
{
  g_autoptr (GPtrArray) terms = safeguard_partnership_list_terms (partnership, kind, seat->id, day);

  return terms->len > 0;
}

/* A post whose holder has left has a task to fill it. */
static gboolean
was_ever_held (const SafeguardPartnership *partnership, const SafeguardSeat *seat)
{
  for (guint i = 0; i < partnership->terms->len; i++)
    {
      const SafeguardTenure *term = partnership->terms->pdata[i];

      if (term->kind == SAFEGUARD_TERM_HOLDS && g_str_equal (term->place, seat->id))
        return TRUE;
    }

  return FALSE;
}

/* Whether every other partner in the group of @seat has such a term, and @seat has none. A delegate
 * can be recorded as the holder of another post, or as the delegate for one. */
static gboolean
is_only_one_missing (SafeguardPartnership *partnership,
                     SafeguardTenureKind kind,
                     const SafeguardSeat *seat,
                     SafeguardDayNumber day)
{
  const GPtrArray *seats = partnership->governance->seats;
  SafeguardTenureKind other_way
      = kind == SAFEGUARD_TERM_HOLDS ? SAFEGUARD_TERM_DELEGATE : SAFEGUARD_TERM_HOLDS;
  guint n_recorded = 0;

  for (guint i = 0; i < seats->len; i++)
    {
      const SafeguardSeat *other = seats->pdata[i];

      if (other == seat || !is_partners_seat (other))
        continue;
      if (!g_str_equal (other->bodies[0], seat->bodies[0]))
        {
          if (g_str_equal (other->agency, seat->agency)
              && has_term (partnership, other_way, other, day))
            return FALSE;
          continue;
        }
      if (!has_term (partnership, kind, other, day))
        return FALSE;
      n_recorded++;
    }

  return n_recorded >= min_recorded && !has_term (partnership, kind, seat, day);
}

void
safeguard_third_partner_describe (SafeguardPlan *plan, SafeguardPartnership *partnership)
{
  SafeguardGovernance *governance = partnership->governance;
  SafeguardDayNumber today = plan->result->context.at.day;

  for (guint i = 0; i < governance->seats->len; i++)
    {
      const SafeguardSeat *seat = governance->seats->pdata[i];
      const char *key = NULL;

      if (!is_partners_seat (seat) || !safeguard_seat_exists (seat, governance, today))
        continue;
      if (!was_ever_held (partnership, seat)
          && is_only_one_missing (partnership, SAFEGUARD_TERM_HOLDS, seat, today))
        key = "says-holder";
      else if (is_only_one_missing (partnership, SAFEGUARD_TERM_DELEGATE, seat, today))
        key = "says-delegate";
      if (key != NULL)
        g_ptr_array_add (plan->answer.notices,
                         safeguard_plan_word_step (plan, "third-partner", key,
                                                   (const char *[]){"{post}", seat->name, NULL}));
    }
}
