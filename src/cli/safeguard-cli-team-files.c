/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a file for each team, for `safeguard show --by team --output FOLDER/`. */
#include "safeguard-cli-record-private.h"

#include "safeguard-cli-save-private.h"

#define PREFIX "team-"
#define NO_TEAM_FILE "no-team.txt"
/* Only such a name can be told from every other by its slug. */
#define PLAIN_NAME "^(?=.{1,60}$)[A-Za-z0-9]+( [A-Za-z0-9]+)*$"

/* It depends only on @team, because a council sends each file to a fixed address. (transfer full)
 */
static char *
name_file (const char *team)
{
  if (team == NULL)
    return g_strdup (NO_TEAM_FILE);

  g_autofree char *key = g_utf8_casefold (team, -1);
  g_autofree char *slug = g_str_to_ascii (key, "C");

  if (g_regex_match_simple (PLAIN_NAME, team, 0, 0))
    return g_strconcat (PREFIX, g_strdelimit (key, " ", '-'), ".txt", NULL);

  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, key, -1);

  g_strcanon (slug, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS, '-');

  return g_strdup_printf (PREFIX "%.60s_%.8s.txt", slug, digest);
}

/* (transfer full) */
static GBytes *
write_team (JsonObject *answer, JsonObject *team)
{
  SafeguardPage page;

  safeguard_page_open (&page, NULL);
  safeguard_cli_print_team (answer, team, &page);
  /* On a screen, an empty line separates it from the list before. */
  g_string_erase (page.text, 0, (gssize)strspn (page.text->str, "\n"));

  return g_string_free_to_bytes (page.text);
}

/* Yesterday's work must not be sent again. But an empty file would be a false all-clear if the
 * team's records are among those that were not read. (transfer full) */
static GBytes *
write_vanished_team (JsonObject *answer)
{
  const char *text
      = safeguard_json_boolean (answer, "incomplete")
            ? "No open cases were found for this team, but the list is incomplete, so work may be "
              "due. Ask whoever runs 'safeguard sync'.\n"
            : "";

  return g_bytes_new_static (text, strlen (text));
}

gboolean
safeguard_cli_save_teams (const SafeguardCommand *command,
                          JsonObject *answer,
                          const char *folder,
                          GError **error)
{
  g_autoptr (SafeguardCliFiles) files = safeguard_cli_files_new (command, folder);
  g_autoptr (GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_auto (GStrv) earlier = safeguard_cli_files_list_earlier (files);
  g_autoptr (GBytes) vanished = write_vanished_team (answer);

  for (guint i = 0; i < safeguard_json_length (answer, "teams"); i++)
    {
      JsonObject *team = safeguard_json_element (answer, "teams", i);
      g_autoptr (GBytes) content = write_team (answer, team);
      char *name = name_file (safeguard_json_text (team, "team"));

      safeguard_cli_files_add_unsealed (files, name, content, SAFEGUARD_CLI_PRIVATE);
      g_hash_table_add (names, name);
    }
  for (char **name = earlier; *name != NULL; name++)
    if ((g_str_has_prefix (*name, PREFIX) || g_str_equal (*name, NO_TEAM_FILE))
        && g_hash_table_add (names, g_strdup (*name)))
      safeguard_cli_files_add_unsealed (files, *name, vanished, SAFEGUARD_CLI_PRIVATE);

  return safeguard_cli_files_save (files, error);
}
