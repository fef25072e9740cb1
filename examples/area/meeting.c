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
  GVariantDict fields;

  if (!(catalogue = safeguard_catalogue_new_installed (packs, NULL, error))
      || !(area = safeguard_area_open_full ("leeds", catalogue, NULL, error))
      || !(record = safeguard_area_create (area, SAFEGUARD_KIND_MEETING, NULL, error)))
    return FALSE;

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert_value (&fields, "body", g_variant_new_string ("executive"));
  if (!safeguard_area_record_add (record, SAFEGUARD_MEETING_EVENT_OPENED,
                                  g_variant_dict_end (&fields), error))
    return FALSE;

  for (gsize i = 0; i < G_N_ELEMENTS (people); i++)
    {
      g_variant_dict_init (&fields, NULL);
      g_variant_dict_insert_value (&fields, "person", g_variant_new_string (people[i][0]));
      g_variant_dict_insert_value (&fields, "agency", g_variant_new_string (people[i][1]));
      if (!safeguard_area_record_add (record, SAFEGUARD_MEETING_EVENT_ATTENDED,
                                      g_variant_dict_end (&fields), error))
        return FALSE;
    }

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert_value (&fields, "decision", g_variant_new_string ("budget"));
  g_variant_dict_insert_value (&fields, "local-authority", g_variant_new_string ("no"));
  g_variant_dict_insert_value (&fields, "health", g_variant_new_string ("yes"));
  g_variant_dict_insert_value (&fields, "police", g_variant_new_string ("yes"));
  if (!safeguard_area_record_add (record, SAFEGUARD_MEETING_EVENT_VOTE,
                                  g_variant_dict_end (&fields), error))
    return FALSE;

  if (!(result = safeguard_area_record_evaluate (record, NULL, NULL, error)))
    return FALSE;

  SafeguardQuorate quorate
      = safeguard_meeting_ruling_get_quorate (safeguard_result_get_meeting (result));
  g_autoptr (SafeguardVoteRuling) vote
      = g_list_model_get_item (safeguard_result_get_votes (result), 0);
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
