/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Prints the source documents that need checking, for `policy list --to-check`. */
#include "safeguard-cli-first-private.h"
#include "safeguard-cli-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"

#define MAX_AREAS 3

static void
add_count (GString *text, guint n, const char *one, const char *many)
{
  if (n > 0)
    g_string_append_printf (text, "%s%u %s", text->len > 0 ? ", " : "", n, n == 1 ? one : many);
}

/* "24 time limits, 3 other rules; in every area" (transfer full) */
static char *
describe_dependants (JsonObject *document)
{
  GString *text = g_string_new (NULL);
  guint n = safeguard_json_length (document, "rules"),
        n_areas = safeguard_json_length (document, "areas");
  guint limits = 0, contacts = 0;

  for (guint i = 0; i < n; i++)
    {
      const char *section
          = safeguard_json_text (safeguard_json_element (document, "rules", i), "section");

      limits += strcmp (section, "timescales") == 0;
      contacts += strcmp (section, "contacts") == 0;
    }
  add_count (text, limits, "timescale", "timescales");
  add_count (text, contacts, "contact", "contacts");
  add_count (text, n - limits - contacts, text->len > 0 ? "other rule" : "rule",
             text->len > 0 ? "other rules" : "rules");
  if (safeguard_json_boolean (document, "every_area"))
    g_string_append (text, "; in every area");
  else if (n_areas > MAX_AREAS)
    g_string_append_printf (text, "; in %u areas", n_areas);
  else
    for (guint i = 0; i < n_areas; i++)
      {
        g_autofree char *name = safeguard_area_to_name (
            json_array_get_string_element (json_object_get_array_member (document, "areas"), i));

        g_string_append_printf (text, "%s%s", i == 0 ? "; in " : ", ", name);
      }

  return g_string_free (text, FALSE);
}

/* (transfer full) */
static char *
say_why (JsonObject *document)
{
  const char *state = safeguard_json_text (document, "state");
  const char *because = safeguard_json_text (document, "because");
  g_autofree char *read = safeguard_json_moment (document, "read");

  if (strcmp (state, "not-read") == 0)
    return g_strdup (because != NULL ? because : "it has not been read");
  if (strcmp (state, "not-checked") == 0)
    return g_strdup ("its contacts have not been checked");

  return g_strconcat (
      strcmp (state, "read-in-part") == 0 ? "only partly read, on " : "last read on ", read, NULL);
}

static void
print_rules (JsonObject *document, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (document, "rules"); i++)
    {
      JsonObject *rule = safeguard_json_element (document, "rules", i);
      const char *value = safeguard_json_text (rule, "value");
      g_autofree char *text = g_strdup_printf (
          "%s%s%s (%s, %s)", safeguard_json_text (rule, "name"), value != NULL ? ": " : "",
          value != NULL ? value : "", safeguard_json_text (rule, "edition"),
          safeguard_json_text (rule, "section"));

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  * ", text);
    }
}

static void
print_document (JsonObject *document, guint number, SafeguardPage *page)
{
  g_autofree char *first = g_strdup_printf ("%u. ", number);
  g_autofree char *rests = describe_dependants (document), *why = say_why (document);
  const char *url = safeguard_json_text (document, "url");

  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, first,
                            safeguard_json_text (document, "document"));
  safeguard_page_field (page, "check", rests);
  safeguard_page_field (page, "why", why);
  /* An address that is broken over two lines cannot be opened. */
  g_autofree char *open = g_strdup_printf (
      "  %-16s%s", "link", url != NULL ? url : "none recorded; search for the title");
  safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, open);
}

void
safeguard_cli_print_to_check (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  guint n = safeguard_json_length (answer, "to_check"), shown = 0;

  safeguard_page_paragraph (
      page, SAFEGUARD_TONE_STRONG, "",
      safeguard_json_text (safeguard_json_object (answer, "summary"), "headline"));
  for (; shown < n; shown++)
    {
      JsonObject *document = safeguard_json_element (answer, "to_check", shown);
      gsize before = page->text->len;

      if (command->explain)
        safeguard_page_break (page);
      print_document (document, shown + 1, page);
      if (command->explain)
        print_rules (document, page);
      else if (shown > 0
               && safeguard_page_count_lines (page, 0) >= safeguard_page_get_height (page))
        {
          g_string_truncate (page->text, before);
          break;
        }
    }
  if (n > 0 && !command->explain)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "",
                              shown < n ? "Use --explain to list all the documents and their rules."
                                        : "Use --explain to list their rules.");
}
