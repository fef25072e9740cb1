/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A meeting and a vote, under the local rules in ours.yaml. */
#include <locale.h>
#include <safeguard/safeguard.h>

static gboolean
run (GError **error)
{
  const char *packs[] = {"ours.yaml", NULL};
  g_autoptr (SafeguardCatalogue) catalogue = NULL;
  g_autoptr (SafeguardArea) area = NULL;
  g_autoptr (SafeguardAreaRecord) record = NULL;
  g_autoptr (SafeguardResult) result = NULL;
  const char *people[][2] = {{"p1", "local-authority"}, {"p2", "health"}, {"p3", "police"}};

  if (!(catalogue = safeguard_catalogue_new_installed (packs, NULL, error))
      || !(area = safeguard_area_open_full ("leeds", catalogue, NULL, error))
      || !(record = safeguard_area_create (area, SAFEGUARD_KIND_MEETING, NULL, error)))
    return FALSE;

  if (!safeguard_area_record_add (record, SAFEGUARD_MEETING_EVENT_OPENED,
                                  SAFEGUARD_FIELDS ("body", "executive"), error))
    return FALSE;

  for (gsize i = 0; i < G_N_ELEMENTS (people); i++)
    if (!safeguard_area_record_add (
            record, SAFEGUARD_MEETING_EVENT_ATTENDED,
            SAFEGUARD_FIELDS ("person", people[i][0], "agency", people[i][1]), error))
      return FALSE;

  if (!safeguard_area_record_add (record, SAFEGUARD_MEETING_EVENT_VOTE,
                                  SAFEGUARD_FIELDS ("decision", "budget", "local-authority", "no",
                                                    "health", "yes", "police", "yes"),
                                  error))
    return FALSE;

  if (!(result = safeguard_area_record_evaluate (record, NULL, NULL, error)))
    return FALSE;

  SafeguardQuorate quorate
      = safeguard_meeting_ruling_get_quorate (safeguard_result_get_meeting (result));
  g_autoptr (SafeguardVoteRuling) vote
      = (SafeguardVoteRuling *)g_list_model_get_item (safeguard_result_get_votes (result), 0);
  g_auto (GStrv) pivotal = safeguard_vote_ruling_get_pivotal (vote);
  g_autofree char *voters = g_strjoinv (" ", pivotal);

  g_print (
      "%s %s %s\n", safeguard_enum_get_id (SAFEGUARD_TYPE_QUORATE, quorate),
      safeguard_enum_get_id (SAFEGUARD_TYPE_VOTE_OUTCOME, safeguard_vote_ruling_get_outcome (vote)),
      voters);

  return TRUE;
}

int
main (void)
{
  g_autoptr (GError) error = NULL;

  setlocale (LC_CTYPE, "");
  if (run (&error))
    return 0;
  g_printerr ("%s\n", error->message);

  return 1;
}
