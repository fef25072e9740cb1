/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A summary's notices. `notice_kinds` finds the kind of a notice by its address, so other files may
 * add and reorder notices, but must not free one. */
#include "safeguard-summary-notices-private.h"

#include "safeguard-summary-caveats-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-safety-notice-private.h"

static void
free_kind (gpointer kind)
{
  g_free (((SafeguardNoticeKind *)kind)->caveat);
  g_free (((SafeguardNoticeKind *)kind)->after_death);
  g_free (kind);
}

static void
set_kind (SafeguardSummaryParts *self, guint position, SafeguardNoticeKind kind)
{
  kind.caveat = g_strdup (kind.caveat);
  kind.after_death = g_strdup (kind.after_death);
  if (self->notice_kinds == NULL)
    self->notice_kinds = g_hash_table_new_full (NULL, NULL, NULL, free_kind);
  g_hash_table_insert (self->notice_kinds, self->notices->pdata[position],
                       g_memdup2 (&kind, sizeof kind));
}

/* A reader never sees the same sentence twice. To find or replace a notice, give it an id. */
static void
add_with_kind (SafeguardSummaryParts *self, const char *notice, SafeguardNoticeKind kind)
{
  guint position;

  if (notice == NULL)
    return;
  if (!g_ptr_array_find_with_equal_func (self->notices, notice, g_str_equal, &position))
    {
      position = self->notices->len;
      g_ptr_array_add (self->notices, g_strdup (notice));
    }
  else if (!kind.is_about_safety)
    return;
  if (kind.is_about_safety || kind.is_about_entry || kind.caveat != NULL || kind.id != NULL)
    set_kind (self, position, kind);
}

void
safeguard_summary_identify_notice (SafeguardSummaryParts *self, const char *notice, const char *id)
{
  guint position;

  if (!g_ptr_array_find_with_equal_func (self->notices, notice, g_str_equal, &position))
    return;

  SafeguardNoticeKind kind = *safeguard_summary_peek_notice_kind (self, position);

  kind.id = id;
  set_kind (self, position, kind);
}

void
safeguard_summary_add_danger_reminder (SafeguardSummaryParts *self)
{
  add_with_kind (
      self, safeguard_phrase ("summary-danger"),
      (SafeguardNoticeKind){.is_about_safety = TRUE,
                            .id = g_intern_static_string (SAFEGUARD_NOTICE_DANGER_REMINDER)});
}

void
safeguard_summary_add_finding_notice (SafeguardSummaryParts *self, SafeguardFinding *finding)
{
  add_with_kind (
      self, safeguard_finding_get_message (finding),
      (SafeguardNoticeKind){.id = g_intern_string (safeguard_finding_get_code (finding))});
}

void
safeguard_summary_ask_if_safe_until (SafeguardSummaryParts *self, const char *day, const char *ring)
{
  g_autofree char *usual
      = safeguard_phrase_fill ("summary-safe-until", "day", day, "ring", ring, (char *)NULL);
  g_autofree char *after_death
      = safeguard_phrase_fill ("summary-others-safe-until", "day", day, "ring", ring, (char *)NULL);

  add_with_kind (self, usual,
                 (SafeguardNoticeKind){.is_about_safety = TRUE,
                                       .id = SAFEGUARD_NOTICE_SAFE_UNTIL,
                                       .after_death = after_death});
}

static void
remove_at (SafeguardSummaryParts *self, guint position)
{
  g_hash_table_remove (self->notice_kinds, self->notices->pdata[position]);
  g_free (g_ptr_array_steal_index (self->notices, position));
}

void
safeguard_summary_word_notices_after_death (SafeguardSummaryParts *self)
{
  for (guint i = self->notices->len; i-- > 0;)
    {
      g_autofree char *text = g_strdup (safeguard_summary_peek_notice_kind (self, i)->after_death);

      if (text == NULL)
        continue;
      remove_at (self, i);
      safeguard_summary_add_safety_notice (self, text);
    }
}

void
safeguard_summary_remove_notice (SafeguardSummaryParts *self, const char *id)
{
  for (guint i = self->notices->len; i-- > 0;)
    if (g_strcmp0 (safeguard_summary_peek_notice_kind (self, i)->id, id) == 0)
      remove_at (self, i);
}

void
safeguard_summary_set_notice (SafeguardSummaryParts *self, const char *id, const char *notice)
{
  if (notice != NULL)
    safeguard_summary_remove_notice (self, id);
  add_with_kind (self, notice, (SafeguardNoticeKind){.id = id});
}

void
safeguard_summary_add_notice (SafeguardSummaryParts *self, const char *notice)
{
  add_with_kind (self, notice, (SafeguardNoticeKind){0});
}

void
safeguard_summary_add_entry_notice (SafeguardSummaryParts *self, const char *notice)
{
  add_with_kind (self, notice, (SafeguardNoticeKind){.is_about_entry = TRUE});
}

void
safeguard_summary_take_entry_notice (SafeguardSummaryParts *self, char *notice)
{
  safeguard_summary_add_entry_notice (self, notice);
  g_free (notice);
}

void
safeguard_summary_add_safety_notice (SafeguardSummaryParts *self, const char *notice)
{
  add_with_kind (self, notice, (SafeguardNoticeKind){.is_about_safety = TRUE});
}

void
safeguard_summary_add_short_caveat (SafeguardSummaryParts *self,
                                    const char *notice,
                                    const char *brief)
{
  add_with_kind (self, notice, (SafeguardNoticeKind){.caveat = (char *)brief});
}

void
safeguard_summary_add_age_caveat (SafeguardSummaryParts *self,
                                  const char *notice,
                                  const char *brief)
{
  add_with_kind (self, notice,
                 (SafeguardNoticeKind){.caveat = (char *)brief, .is_about_age = TRUE});
}

void
safeguard_summary_add_caveat (SafeguardSummaryParts *self, const char *notice)
{
  safeguard_summary_add_short_caveat (self, notice, notice);
}

const SafeguardNoticeKind *
safeguard_summary_peek_notice_kind (const SafeguardSummaryParts *self, guint position)
{
  static const SafeguardNoticeKind ordinary = {0};
  const SafeguardNoticeKind *kind
      = self->notice_kinds != NULL
            ? g_hash_table_lookup (self->notice_kinds, self->notices->pdata[position])
            : NULL;

  return kind != NULL ? kind : &ordinary;
}

void
safeguard_summary_merge_notices (SafeguardSummaryParts *self, const SafeguardSummaryParts *other)
{
  for (guint i = 0; i < other->notices->len; i++)
    add_with_kind (self, other->notices->pdata[i], *safeguard_summary_peek_notice_kind (other, i));
}

void
safeguard_summary_remove_notices (SafeguardSummaryParts *self)
{
  g_clear_pointer (&self->notice_kinds, g_hash_table_unref);
  while (self->notices->len > 0)
    g_free (g_ptr_array_steal_index (self->notices, self->notices->len - 1));
}
