/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches people's words to groups, acts and matters, and reports those that are unknown. */
#include "safeguard-names-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-offices-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-rights-private.h"

#include <string.h>

static const SafeguardRight *
right_at (const SafeguardGovernance *self, guint i)
{
  return g_ptr_array_index (self->assurance->rights, i);
}

/* --- checking the question */

gboolean
safeguard_rights_require_body (SafeguardGovernance *self, const char *id, GError **error)
{
  g_autoptr (SafeguardNames) names = NULL;

  if (safeguard_actors_find (self->actors, id, NULL) != NULL
      || safeguard_assurance_rules_require_body (self->assurance, id, NULL)
      || safeguard_governance_find_seat (self, id, NULL) != NULL)
    return TRUE;

  SafeguardCalled called;

  /* A well-known name is not a typo for a different one. */
  safeguard_offices_look_up (self, id, &called);
  names = safeguard_offices_list_names (self);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_BODY, NULL,
                       called.name == NULL ? safeguard_names_nearest (names, id) : called.id,
                       "%s has no group, organisation or member called '%.60s'",
                       safeguard_layers_get_area (self->layers), id);

  return FALSE;
}

static gboolean
is_known (const SafeguardGovernance *self, gboolean of_acts, const char *word)
{
  for (guint i = 0; i < self->assurance->rights->len; i++)
    if (g_strcmp0 (of_acts ? right_at (self, i)->act : right_at (self, i)->matter, word) == 0)
      return TRUE;

  g_auto (GStrv) words = safeguard_right_words (of_acts);

  return g_strv_contains ((const char *const *)words, word)
         || (!of_acts
             && (g_strv_contains ((const char *const *)self->body_ids, word)
                 || safeguard_actors_find (self->actors, word, NULL) != NULL));
}

gboolean
safeguard_rights_know_matter (const SafeguardGovernance *self, const char *matter)
{
  return is_known (self, FALSE, matter);
}

gboolean
safeguard_rights_know_act (const SafeguardGovernance *self, const char *act)
{
  return is_known (self, TRUE, act);
}

gboolean
safeguard_rights_is_same_name (const char *id, const char *said)
{
  return safeguard_likeness (said, id) == SAFEGUARD_LIKENESS_SAME || strcmp (id, said) == 0;
}

/* --- matching words */

static char *
find_act (const SafeguardGovernance *self, const char *said)
{
  g_autoptr (SafeguardNames) names = safeguard_names_new ();
  g_auto (GStrv) words = safeguard_right_words (TRUE);
  const char *found;

  for (guint i = 0; i < self->assurance->rights->len; i++)
    if (right_at (self, i)->act != NULL)
      safeguard_names_add (names, right_at (self, i)->act, NULL);
  for (guint i = 0; words[i] != NULL; i++)
    safeguard_names_add (names, words[i], NULL);
  found = safeguard_names_understand (names, said);

  return g_strdup (found != NULL ? found : said);
}

static gboolean
has_every_word (const char *matter, const char *said)
{
  g_autofree char *lower = g_ascii_strdown (said, -1);
  g_auto (GStrv) words = g_strsplit_set (lower, " -", -1), own = g_strsplit (matter, "-", -1);

  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '\0' && !g_strv_contains ((const char *const *)own, words[i]))
      return FALSE;

  return TRUE;
}

/* The only matter whose name has all these words, for one act or for any if that is NULL. For
 * example, "rapid-review" finds the rapid review panel. Returns NULL unless exactly one matches. */
static const char *
find_matter_of (const SafeguardGovernance *self, const char *act, const char *said)
{
  const char *found = NULL;

  for (guint i = 0; i < self->assurance->rights->len; i++)
    {
      const SafeguardRight *right = right_at (self, i);

      if (right->matter == NULL || right->act == NULL)
        continue;
      if (act != NULL && !safeguard_act_means (act, right->act))
        continue;
      if (!has_every_word (right->matter, said))
        continue;
      if (found != NULL && strcmp (found, right->matter) != 0)
        return NULL;
      found = right->matter;
    }

  return found;
}

/* A cache, because many events use the same words. */
typedef char *(*UnderstandFunc) (const SafeguardGovernance *self, const char *said);

static char *
find_cached (const SafeguardGovernance *self,
             SafeguardUnderstood *understood,
             const char *said,
             UnderstandFunc find)
{
  char *found;

  if (!safeguard_understood_recall (understood, said, &found))
    {
      found = find (self, said);
      safeguard_understood_keep (understood, said, found);
    }

  return found;
}

char *
safeguard_rights_understand_act (const SafeguardGovernance *self, const char *said)
{
  return find_cached (self, self->said_acts, said, find_act);
}

static char *
find_matter (const SafeguardGovernance *self, const char *act, const char *said)
{
  g_autoptr (SafeguardNames) names = safeguard_names_new ();
  g_auto (GStrv) words = safeguard_right_words (FALSE);
  g_autofree char *body = NULL;
  const char *found;

  if (is_known (self, FALSE, said))
    return g_strdup (said);
  for (guint i = 0; i < self->assurance->rights->len; i++)
    if (right_at (self, i)->matter != NULL)
      safeguard_names_add (names, right_at (self, i)->matter, NULL);
  for (guint i = 0; words[i] != NULL; i++)
    safeguard_names_add (names, words[i], NULL);
  found = safeguard_names_understand (names, said);

  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (self->actors, said);

  if (found == NULL)
    body = safeguard_offices_find_called (self, said);
  /* A question about someone in an organisation is not about that organisation. */
  if (who->has_title && g_strcmp0 (body, who->role) == 0)
    g_clear_pointer (&body, g_free);
  if (body != NULL && is_known (self, FALSE, body))
    return g_steal_pointer (&body);
  if (found == NULL)
    found = find_matter_of (self, act, said);

  return g_strdup (found != NULL ? found : said);
}

char *
safeguard_rights_understand_matter (const SafeguardGovernance *self,
                                    const char *act,
                                    const char *said)
{
  g_autofree char *key = g_strconcat (act != NULL ? act : "", "\n", said, NULL);
  char *found;

  if (!safeguard_understood_recall (self->said_matters, key, &found))
    {
      found = find_matter (self, act, said);
      safeguard_understood_keep (self->said_matters, key, found);
    }

  return found;
}

/* --- unknown words */

static const char *
find_nearest (const SafeguardGovernance *self, gboolean of_acts, const char *word, char **words)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < self->assurance->rights->len; i++)
    {
      const SafeguardRight *right = right_at (self, i);
      char *id = of_acts ? right->act : right->matter;

      if (id != NULL)
        g_ptr_array_add (ids, id);
    }
  for (guint i = 0; words[i] != NULL; i++)
    g_ptr_array_add (ids, words[i]);
  g_ptr_array_add (ids, NULL);

  return safeguard_nearest (word, (const char *const *)ids->pdata);
}

/* Such as "sign action plan; decide improvement; and 4 more". Returns NULL if the group has no
 * rights. */
static char *
describe_rights (const SafeguardGovernance *self, const char *body)
{
  static const guint most = 5;
  g_autoptr (GPtrArray) list
      = safeguard_rights_list_of (self, body, safeguard_layers_get_on (self->layers));
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < MIN (list->len, most); i++)
    {
      const SafeguardRight *right = g_ptr_array_index (list, i);

      if (i > 0)
        g_string_append (text, "; ");
      if (right->forbidden)
        g_string_append (text, "not ");
      g_string_append (text, right->act);
      if (right->matter != NULL)
        g_string_append_printf (text, " %s", right->matter);
      if (safeguard_right_is_suggested (right))
        g_string_append (text, " (suggested)");
    }
  if (list->len > most)
    g_string_append_printf (text, "; and %u more", list->len - most);

  return g_string_free (text, list->len == 0);
}

gboolean
safeguard_rights_require (const SafeguardGovernance *self,
                          const char *body,
                          const char *act,
                          const char *matter,
                          GError **error)
{
  gboolean is_act_unknown = !is_known (self, TRUE, act);

  if (!is_act_unknown && is_known (self, FALSE, matter))
    return TRUE;

  const char *unknown = is_act_unknown ? act : matter;
  g_auto (GStrv) words = safeguard_right_words (is_act_unknown);
  g_autofree char *rights = body != NULL ? describe_rights (self, body) : NULL;
  g_autofree char *hint = NULL;

  if (rights != NULL)
    hint = g_strdup_printf (". The rules for %s are: %s",
                            safeguard_assurance_rules_body_name (self->assurance, body), rights);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_MATTER, NULL,
                       find_nearest (self, is_act_unknown, unknown, words),
                       "libsafeguard includes no rule about the %s '%.60s'%s",
                       is_act_unknown ? "action" : "matter", unknown, hint != NULL ? hint : "");

  return FALSE;
}
