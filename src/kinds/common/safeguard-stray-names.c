/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rejects likely typos in agencies' names, and warns about names that match nobody. */
#include "safeguard-entry-names-private.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-join-private.h"
#include "safeguard-meeting-private.h"

#define MAX_NAMES_SHOWN 4
#define MAX_SHOWN_LENGTH 100

static gboolean
check_name (const SafeguardActors *actors, const char *name, const char *field, GError **error)
{
  g_autoptr (SafeguardOrganisation) who
      = name != NULL ? safeguard_organisation_resolve (actors, name) : NULL;
  const char *meant = who != NULL ? safeguard_organisation_find_typo (who, actors) : NULL;

  if (meant == NULL)
    return TRUE;
  safeguard_field_error (error, SAFEGUARD_ERROR_UNKNOWN_ACTOR, field, meant,
                         "this looks like a typo for an agency or role");
  safeguard_error_set_remedy (error, "Correct it, or give the organisation's full name.");

  return FALSE;
}

gboolean
safeguard_stray_names_check (const SafeguardActors *actors,
                             SafeguardEvent *event,
                             const char *field,
                             GError **error)
{
  if (g_str_equal (field, "by"))
    return check_name (actors, safeguard_event_get_by (event), field, error);

  const SafeguardNode *value = safeguard_event_peek_field (event, field);

  if (value == NULL)
    return TRUE;
  SAFEGUARD_NODE_FOREACH (item, value)
    if (!check_name (actors, item->text, field, error))
      return FALSE;

  return check_name (actors, value->text, field, error);
}

void
safeguard_stray_names_warn (SafeguardResult *result,
                            const SafeguardActors *actors,
                            const GPtrArray *strays,
                            const char *before,
                            const char *after)
{
  if (strays->len == 0)
    return;

  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  const char *meant = NULL;

  for (guint i = 0; i < strays->len; i++)
    {
      const SafeguardOrganisation *who = strays->pdata[i];

      if (!g_hash_table_add (seen, who->key) || names->len == MAX_NAMES_SHOWN)
        continue;

      g_autofree char *name
          = g_utf8_substring (who->name, 0, MIN (g_utf8_strlen (who->name, -1), MAX_SHOWN_LENGTH));

      g_ptr_array_add (names, g_strdup_printf ("'%s'", name));
      if (meant == NULL)
        meant = safeguard_organisation_find_typo (who, actors);
    }
  if (g_hash_table_size (seen) > names->len)
    g_ptr_array_add (names, g_strdup_printf ("%u more", g_hash_table_size (seen) - names->len));

  g_autofree char *list = safeguard_join (names, " and ");
  g_autofree char *question
      = meant != NULL ? g_strdup_printf (" Did you mean '%s'?", meant) : g_strdup ("");

  safeguard_result_take_warning (
      result,
      g_strdup_printf (
          "%s %s %s.%s If it should, correct the entry, or add the name to 'also' in your overlay.",
          before, list, after, question));
}

void
safeguard_stray_names_warn_quorum (SafeguardResult *result)
{
  SafeguardMeetingRuling *ruling = safeguard_result_get_meeting (result);

  if (ruling == NULL || ruling->answer.answer == SAFEGUARD_QUORATE_YES
      || ruling->meeting->body->quorum->table == NULL)
    return;

  g_autoptr (GPtrArray) strays = g_ptr_array_new ();

  for (guint i = 0; i < ruling->meeting->attendees->len; i++)
    {
      SafeguardOrganisation *who
          = ((SafeguardAttendee *)ruling->meeting->attendees->pdata[i])->organisation;

      if (who != NULL && who->agency == NULL && (!who->is_general || who->called.or_name != NULL))
        g_ptr_array_add (strays, who);
    }
  safeguard_stray_names_warn (result, ruling->meeting->governance->actors, strays,
                              "The attendance of", "does not count for any agency in the quorum");
}
