/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds each child's team and worker. Lists can disagree: the list of referrals has the team that
 * took the call, and the list of plans has the team that works with the family now. */
#include "safeguard-case-rows-private.h"

#include <string.h>

/* Greater than any day number. */
#define OPEN (1u << 30)

static const SafeguardCaseField ends[] = {
    SAFEGUARD_CASE_FIELD_CLOSURE,
    SAFEGUARD_CASE_FIELD_NEED_PLAN_ENDED,
    SAFEGUARD_CASE_FIELD_PLAN_ENDED,
    SAFEGUARD_CASE_FIELD_CARE_ENDED,
    SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED,
};

/* A list with no dates gives the current position, so it ranks highest. */
guint32
safeguard_case_rows_rank (const SafeguardCaseRows *self, const SafeguardCaseFrame *frame)
{
  SafeguardDayNumber latest = 0;
  gboolean has_days = FALSE;

  for (guint i = 0; i < SAFEGUARD_CASE_N_FIELDS; i++)
    if ((frame->has & SAFEGUARD_CASE_BIT (i)) != 0 && safeguard_case_field_is_event (i)
        && safeguard_case_field_says (i) == SAFEGUARD_CASE_SAYS_DAY)
      {
        has_days = TRUE;
        if (self->today == 0 || frame->days[i] <= self->today)
          latest = MAX (latest, frame->days[i]);
      }
  if (!has_days)
    return G_MAXUINT32;
  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    if (safeguard_case_frame_get (frame, ends[i]) != 0)
      return latest;

  return latest | OPEN;
}

static SafeguardCaseHolder *
get_or_add (SafeguardCaseRows *self, const char *id)
{
  SafeguardCaseHolder *holder = g_hash_table_lookup (self->holders, id);
  gpointer kept;

  if (holder != NULL)
    return holder;
  if (!g_hash_table_lookup_extended (self->places, id, &kept, NULL))
    kept = g_string_chunk_insert (self->texts, id);
  holder = g_new0 (SafeguardCaseHolder, 1);
  g_hash_table_insert (self->holders, kept, holder);

  return holder;
}

static gboolean
is_blank (const char *text)
{
  return text == NULL || text[strspn (text, " \t\r\n")] == '\0';
}

static void
take (SafeguardCaseRows *self,
      const char **held,
      guint32 *rank_held,
      guint32 ranked,
      const char *said)
{
  if (said == NULL || ranked < *rank_held)
    return;
  *rank_held = ranked;
  if (*held != NULL && strcmp (*held, said) == 0)
    return;

  /* Spaces around a name do not make it a different team. */
  g_autofree char *bare = g_strstrip (g_strdup (said));

  *held = *bare != '\0' ? g_string_chunk_insert_const (self->texts, bare) : NULL;
}

void
safeguard_case_rows_take_holder (SafeguardCaseRows *self,
                                 const char *id,
                                 const SafeguardCaseFrame *frame,
                                 const char *team,
                                 const char *worker)
{
  if (is_blank (team) && is_blank (worker))
    return;

  SafeguardCaseHolder *holder = get_or_add (self, id);
  guint32 ranked = safeguard_case_rows_rank (self, frame);

  take (self, &holder->team, &holder->rank_of_team, ranked, team);
  take (self, &holder->worker, &holder->rank_of_worker, ranked, worker);
}

const SafeguardCaseHolder *
safeguard_case_rows_get_holder (const SafeguardCaseRows *self, const char *id)
{
  return g_hash_table_lookup (self->holders, id);
}
