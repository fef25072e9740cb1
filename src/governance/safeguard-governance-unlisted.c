/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a group or decision that the policy does not list gets the general rule. A typo
 * must not: the executive and the vote to notify have stricter rules of their own. */
#include "safeguard-governance-private.h"

#include "safeguard-nearest-private.h"

#include <string.h>

#define MAX_NAME_BYTES 200

static gboolean
is_name (const char *name)
{
  if (strlen (name) > MAX_NAME_BYTES || !g_utf8_validate (name, -1, NULL))
    return FALSE;
  for (const char *c = name; *c != '\0'; c = g_utf8_next_char (c))
    if (g_unichar_isalpha (g_utf8_get_char (c)))
      return TRUE;

  return FALSE;
}

/* Whether a word of @name begins with @start, or is a typo for @word. */
static gboolean
has_word (const char *name, const char *start, const char *word)
{
  g_auto (GStrv) words = g_str_tokenize_and_fold (name, NULL, NULL);

  for (char **each = words; *each != NULL; each++)
    if (g_str_has_prefix (*each, start) || safeguard_nearly_alike (*each, word))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_governance_covers_group (SafeguardGovernance *self, const char *name, const char **meant)
{
  *meant = NULL;
  if (self->other_groups == NULL || !is_name (name))
    return FALSE;

  *meant = safeguard_nearest (name, (const char *const *)self->body_ids);
  for (guint i = 0; *meant == NULL && i < self->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (self->bodies, i);

      if (g_strcmp0 (body->kind, "executive") == 0 && has_word (name, "exec", "executive"))
        *meant = body->id;
    }

  return *meant == NULL;
}

gboolean
safeguard_governance_covers_vote (SafeguardGovernance *self, const char *name, const char **meant)
{
  *meant = NULL;
  if (self->other_votes == NULL || !is_name (name))
    return FALSE;

  for (guint i = 0; *meant == NULL && i < self->votes->len; i++)
    {
      const SafeguardVoteRule *vote = g_ptr_array_index (self->votes, i);

      if (vote->duty != NULL
          && (has_word (name, "notif", "notify") || has_word (name, "incident", "incident")))
        *meant = vote->id;
    }
  if (*meant == NULL)
    *meant = safeguard_nearest (name, (const char *const *)self->vote_ids);

  return *meant == NULL;
}
