/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-hints-private.h"
#include "safeguard-shown-private.h"

/* What the user typed for each part of the request: its line and column mean nothing to them. */
static const struct
{
  const char *path;
  const char *typed;
} typed_as[] = {
    {"policy", "--policy"},     {"on", "--on"},          {"at", "--at"},
    {"known-on", "--known-on"}, {"clock", "--clock"},    {"from", "--from"},
    {"date", "DATE"},           {"days", "N"},           {"code", "--explain"},
    {"profile", "--profile"},   {"recipes", "--recipe"}, {"answers", "--answer"},
    {"name", "--name"},         {"reporter", "--as"},    {"confirm", "--confirm"},
};

static char *
place_in_request (const char *path)
{
  if (safeguard_cli_command.is_area_typed && strcmp (path, "policy") == 0)
    return g_strdup ("--area: ");
  for (guint i = 0; i < G_N_ELEMENTS (typed_as); i++)
    if (strcmp (path, typed_as[i].path) == 0)
      return g_strconcat (typed_as[i].typed, ": ", NULL);
  if (g_str_has_prefix (path, "events."))
    return g_strconcat ("--event ", path + strlen ("events."), ": ", NULL);

  return g_strconcat (path, ": ", NULL);
}

char *
safeguard_cli_place_of (JsonObject *issue)
{
  const char *source = safeguard_json_text (issue, "source");
  JsonObject *at = safeguard_json_object (issue, "at");
  const char *path = safeguard_json_text (at, "path");
  gint64 line = at != NULL ? json_object_get_int_member_with_default (at, "line", 0) : 0;
  gint64 column = at != NULL ? json_object_get_int_member_with_default (at, "column", 0) : 0;
  GString *place = g_string_new (NULL);

  if (g_strcmp0 (source, "request") == 0)
    {
      g_string_free (place, TRUE);
      return path != NULL ? place_in_request (path) : g_strdup ("");
    }

  g_autofree char *name = source != NULL ? safeguard_shown_name (source) : NULL;

  if (name != NULL)
    g_string_append (place, name);
  if (source != NULL && line > 0)
    g_string_append_printf (place, ":%" G_GINT64_FORMAT, line);
  if (source != NULL && line > 0 && column > 0)
    g_string_append_printf (place, ":%" G_GINT64_FORMAT, column);
  if (source != NULL)
    g_string_append (place, ": ");
  /* A hidden key says nothing that the position does not. An event's error names its field. */
  if ((source != NULL || safeguard_json_text (issue, "brief") == NULL) && path != NULL
      && *path != '\0' && strcmp (path, "…") != 0)
    g_string_append_printf (place, "%s: ", path);

  return g_string_free (place, FALSE);
}

/* An error about an event indents its list of fields or choices. Any other indented line is for
 * copying into a file, so it is not wrapped. */
static void
print_remedy (const char *remedy, gboolean is_about_event, SafeguardPage *page)
{
  g_auto (GStrv) lines = g_strsplit (remedy, "\n", -1);

  for (char **line = lines; *line != NULL; line++)
    if (**line == ' ')
      {
        g_autofree char *indented = g_strconcat ("  ", *line, NULL);

        if (is_about_event)
          safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, indented);
        else
          safeguard_page_whole_line (page, SAFEGUARD_TONE_PLAIN, indented);
      }
    else
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", *line);
}

void
safeguard_cli_print_issue (JsonObject *issue, SafeguardPage *page)
{
  g_autofree char *place = safeguard_cli_place_of (issue);
  const char *severity = safeguard_json_text (issue, "severity");
  const char *nearest = safeguard_json_text (issue, "nearest");
  const char *remedy = safeguard_json_text (issue, "remedy");
  const char *code = safeguard_json_text (issue, "code");
  const char *elsewhere = safeguard_json_text (issue, "elsewhere");
  gboolean error = g_strcmp0 (severity, "error") == 0;
  g_autofree char *first = g_strconcat (place, error ? "" : severity, error ? "" : ": ",
                                        safeguard_json_text (issue, "message"), NULL);

  safeguard_page_line (page, error ? SAFEGUARD_TONE_STRONG : SAFEGUARD_TONE_PLAIN, first);
  if (nearest != NULL)
    {
      g_autofree char *question = g_strdup_printf (
          g_strcmp0 (code, "no-edition") == 0 ? "The nearest is '%s'." : "Did you mean '%s'?",
          nearest);
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", question);
    }
  if (elsewhere != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", elsewhere);
  if (remedy != NULL)
    print_remedy (remedy, safeguard_json_text (issue, "brief") != NULL, page);
  if (code != NULL)
    {
      g_autofree char *text = g_strdup_printf ("[%s]", code);
      safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "  ", text);
    }
}

void
safeguard_cli_print_error (const GError *error)
{
  if (safeguard_error_peek_issue (error) == NULL)
    {
      safeguard_cli_print_line (stderr, "safeguard: %s", error->message);
      return;
    }

  g_autoptr (JsonNode) answer = safeguard_json_read_error_with_hints (error);
  SafeguardPage page;

  safeguard_page_open (&page, stderr);
  safeguard_cli_print_issue (safeguard_json_object (json_node_get_object (answer), "error"), &page);
  safeguard_page_close (&page, stderr);
}

void
safeguard_cli_name_value (JsonObject *issue, const char *value)
{
  const char *message = safeguard_json_text (issue, "message");
  g_autofree char *quoted = g_strconcat ("'", value, "'", NULL);
  g_autofree char *longer = g_strdup_printf ("%s (you gave %s)", message, quoted);

  if (strstr (message, quoted) == NULL)
    json_object_set_string_member (issue, "message", longer);
}

void
safeguard_cli_drop_repeated_remedy (JsonObject *issue, GHashTable *shown)
{
  const char *remedy = safeguard_json_text (issue, "remedy");

  if (remedy != NULL && !g_hash_table_add (shown, g_strdup (remedy)))
    json_object_remove_member (issue, "remedy");
}
