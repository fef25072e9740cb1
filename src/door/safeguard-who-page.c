/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-who-page-private.h"

#include <string.h>

#include "safeguard-shown-private.h"

/* What a partnership hands round: on paper, of each body, who sits there, what it decides and what
 * it owes. Nothing is fetched from anywhere, and no text becomes markup. */

static const char *const style
    = "@page{size:A4;margin:15mm}"
      "body{font:11pt/1.4 system-ui,sans-serif;max-width:48rem;margin:2rem auto;padding:0 1rem;"
      "color:#111;background:#fff}"
      "h1{font-size:1.5em;margin:0 0 .2em}h2{font-size:1.1em;margin:1.2em 0 .3em}"
      "table{width:100%;border-collapse:collapse}"
      "th,td{text-align:left;vertical-align:top;padding:.25em .6em .25em 0;"
      "border-bottom:1px solid #bbb}"
      "ul{margin:0;padding-left:1.2em}tr,li{break-inside:avoid}h2{break-after:avoid}"
      "footer{margin-top:1.5em;font-size:.85em;color:#444}"
      ".notice{border-left:4px solid #b00;padding-left:.6em}"
      "article+article{break-before:page;margin-top:3rem}"
      "@media "
      "print{body{font-size:9.5pt;max-width:none;margin:0;padding:0}article+article{margin-top:0}}";

static const char *
text_of (const SafeguardNode *object, const char *name)
{
  const SafeguardNode *node = safeguard_node_get (object, name);

  return node != NULL && node->kind == SAFEGUARD_NODE_SCALAR ? node->text : NULL;
}

static guint
length_of (const SafeguardNode *object, const char *name)
{
  const SafeguardNode *list = safeguard_node_get (object, name);

  return list != NULL ? list->n_children : 0;
}

static const SafeguardNode *
nth_of (const SafeguardNode *object, const char *name, guint n)
{
  return safeguard_node_get_nth (safeguard_node_get (object, name), n);
}

static void
add_escaped (GString *page, const char *text)
{
  g_autofree char *shown = safeguard_shown_text (text);
  g_autofree char *escaped = g_markup_escape_text (shown, -1);

  g_string_append (page, escaped);
}

/* <@element>@text</@element>; nothing without a text. */
static void
add_element (GString *page, const char *element, const char *text)
{
  if (text == NULL)
    return;

  g_string_append_printf (page, "<%s>", element);
  add_escaped (page, text);
  g_string_append_printf (page, "</%.*s>\n", (int)strcspn (element, " "), element);
}

/* A name as a sentence begins: "The Executive". */
static char *
begin_sentence (const char *text)
{
  g_autofree char *first = g_utf8_substring (text, 0, 1);
  g_autofree char *capital = g_utf8_strup (first, -1);

  return g_strconcat (capital, text + strlen (first), NULL);
}

static void
add_seats (GString *page, const SafeguardNode *who)
{
  guint n = length_of (who, "seats");
  gboolean of_body = g_strcmp0 (text_of (who, "kind"), "body") == 0;

  if (n == 0)
    return;
  add_element (page, "h2", of_body ? "Who sits there" : "Its seats");
  g_string_append_printf (page, "<table>\n<tr><th>Seat</th><th>%s</th><th>As</th></tr>\n",
                          of_body ? "For" : "On");
  for (guint i = 0; i < n; i++)
    {
      const SafeguardNode *seat = nth_of (who, "seats", i);
      const char *beside = text_of (seat, of_body ? "agency_name" : "body_names"),
                 *klass = text_of (seat, "class");

      g_string_append (page, "<tr>");
      add_element (page, "td", text_of (seat, "name"));
      add_element (page, "td", beside != NULL ? beside : "");
      add_element (page, "td",
                   klass != NULL                    ? klass
                   : text_of (seat, "open") != NULL ? "not said"
                                                    : "");
      g_string_append (page, "</tr>\n");
    }
  g_string_append (page, "</table>\n");
}

static void
add_item (GString *page, const char *text, const char *beside)
{
  g_string_append (page, "<li>");
  add_escaped (page, text);
  if (beside != NULL)
    {
      g_string_append (page, " (");
      add_escaped (page, beside);
      g_string_append (page, ")");
    }
  g_string_append (page, "</li>\n");
}

/* Of the list, the rights of which the answer is @may: "yes", "no", "undecided"; all if it is NULL.
 */
static void
add_rights (
    GString *page, const SafeguardNode *who, const char *list, const char *heading, const char *may)
{
  gboolean any = FALSE;

  for (guint i = 0; i < length_of (who, list); i++)
    {
      const SafeguardNode *right = nth_of (who, list, i);

      if (may != NULL && g_strcmp0 (text_of (right, "may"), may) != 0)
        continue;
      if (!any)
        {
          add_element (page, "h2", heading);
          g_string_append (page, "<ul>\n");
        }
      any = TRUE;
      add_item (page, text_of (right, "words"), text_of (right, "terms"));
    }
  if (any)
    g_string_append (page, "</ul>\n");
}

static void
add_owed (GString *page, const SafeguardNode *who)
{
  guint n = length_of (who, "owes");

  if (n == 0)
    return;
  g_string_append (page, "<h2>What it owes</h2>\n<ul>\n");
  for (guint i = 0; i < n; i++)
    {
      const SafeguardNode *owed = nth_of (who, "owes", i);

      add_item (page, text_of (owed, "name"), text_of (owed, "limit"));
    }
  g_string_append (page, "</ul>\n");
}

/* "Working Together 2023, chapter 2" of each document once, where the body itself is cited. */
static void
add_sources (GString *page, const SafeguardNode *who)
{
  for (guint i = 0; i < length_of (who, "citations"); i++)
    {
      const SafeguardNode *citation = nth_of (who, "citations", i);
      const char *section = text_of (citation, "section");

      g_string_append (page, i == 0 ? "Source: " : "; ");
      add_escaped (page, text_of (citation, "document"));
      if (section != NULL)
        {
          g_string_append (page, ", ");
          add_escaped (page, section);
        }
    }
  g_string_append (page, length_of (who, "citations") > 0 ? ".<br>\n" : "");
}

/* Nothing without a text. */
static void
add_sentence (GString *page, const char *label, const char *text)
{
  g_autofree char *whole = text != NULL ? g_strconcat (label, text, NULL) : NULL;

  add_element (page, "p", whole);
}

/* What is said after its name, which may itself have a colon; or NULL. */
static const char *
find_what_it_is (const SafeguardNode *who)
{
  const char *says = text_of (who, "says");
  g_autofree char *lead = g_strconcat (text_of (who, "name"), ": ", NULL);

  return g_str_has_prefix (says, lead) ? says + strlen (lead) : NULL;
}

static void
add_article (GString *page,
             const SafeguardNode *answer,
             const SafeguardNode *who,
             const char *notice)
{
  g_autofree char *name = begin_sentence (text_of (who, "name"));
  const char *led_by = text_of (who, "asked"), *says = find_what_it_is (who);
  g_autofree char *asked = led_by != NULL ? begin_sentence (led_by) : NULL;

  g_string_append (page, "<article>\n");
  add_element (page, "h1", name);
  add_element (page, "p", asked);
  if (says != NULL && length_of (who, "seats") == 0)
    {
      g_autofree char *sentence = begin_sentence (says);
      add_element (page, "p", sentence);
    }
  add_element (page, "p class=\"notice\"", notice);
  add_sentence (page, "Also: ", text_of (who, "others"));
  add_sentence (page, "Chair: ", text_of (who, "chair_name"));
  add_seats (page, who);
  add_rights (page, who, "decides", "What it decides", "yes");
  add_rights (page, who, "decides_together", "What it decides with the other safeguarding partners",
              NULL);
  add_rights (page, who, "decides", "What it may not", "no");
  add_rights (page, who, "decides", "What the documents leave open", "undecided");
  add_owed (page, who);
  g_string_append (page, "<footer>");
  add_sources (page, who);
  add_escaped (page, text_of (answer, "edition"));
  g_string_append (page, ", as in force on ");
  add_escaped (page, text_of (answer, "on"));
  g_string_append (page, "</footer>\n</article>\n");
}

char *
safeguard_who_page_write (const SafeguardNode *answer, const char *notice)
{
  GString *page = g_string_new ("<!DOCTYPE html>\n<html lang=\"en-GB\">\n<head>\n"
                                "<meta charset=\"utf-8\">\n"
                                "<meta name=\"viewport\" content=\"width=device-width\">\n");
  const SafeguardNode *one = safeguard_node_get (answer, "who");

  add_element (page, "title", one != NULL ? text_of (one, "name") : "Who sits where");
  g_string_append_printf (page, "<style>%s</style>\n</head>\n<body>\n", style);
  if (one != NULL)
    add_article (page, answer, one, notice);
  for (guint i = 0; one == NULL && i < length_of (answer, "bodies"); i++)
    add_article (page, answer, nth_of (answer, "bodies", i), notice);
  g_string_append (page, "</body>\n</html>\n");

  return g_string_free (page, FALSE);
}
