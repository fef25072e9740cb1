/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A handout of each group's members, powers and duties. It loads nothing else, and all text is
 * escaped. */
#include "safeguard-who-page-private.h"

#include <string.h>

#include "safeguard-markup-writer-private.h"
#include "safeguard-printed-page-private.h"
#include "safeguard-summary-private.h"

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
add_seats (GString *page, const SafeguardNode *who)
{
  gboolean of_body = g_strcmp0 (text_of (who, "kind"), "body") == 0;
  const SafeguardListingColumn columns[]
      = {{"name", "Seat"},
         {of_body ? "agency_name" : "body_names", of_body ? "For" : "On"},
         {"class", "As"},
         {NULL}};
  g_autoptr (SafeguardListing) seats
      = safeguard_listing_new ("seats", of_body ? "Members" : "Memberships", columns);

  for (guint i = 0; i < length_of (who, "seats"); i++)
    {
      const SafeguardNode *seat = nth_of (who, "seats", i);
      const char *klass = text_of (seat, "class");

      safeguard_listing_put_text (seats, text_of (seat, "name"));
      safeguard_listing_put_text (seats, text_of (seat, columns[1].id));
      safeguard_listing_put_text (
          seats, klass == NULL && text_of (seat, "open") != NULL ? "not stated" : klass);
    }
  if (safeguard_listing_get_n_rows (seats) > 0)
    safeguard_printed_page_add_listing (page, seats);
}

static void
add_item (GString *page, const char *text, const char *beside)
{
  g_string_append (page, "<li>");
  safeguard_markup_add_text (page, text);
  if (beside != NULL)
    {
      g_string_append (page, " (");
      safeguard_markup_add_text (page, beside);
      g_string_append (page, ")");
    }
  g_string_append (page, "</li>\n");
}

/* Adds the rights whose answer is @may ("yes", "no" or "undecided"), or all of them if it is
 * NULL. */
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
          safeguard_markup_add_element (page, "h2", heading);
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
  g_string_append (page, "<h2>Responsibilities</h2>\n<ul>\n");
  for (guint i = 0; i < n; i++)
    {
      const SafeguardNode *owed = nth_of (who, "owes", i);

      add_item (page, text_of (owed, "name"), text_of (owed, "limit"));
    }
  g_string_append (page, "</ul>\n");
}

/* Adds the group's own citations. */
static void
add_sources (GString *page, const SafeguardNode *who)
{
  for (guint i = 0; i < length_of (who, "citations"); i++)
    {
      g_string_append (page, i == 0 ? "Source: " : "; ");
      safeguard_markup_add_text (page, text_of (nth_of (who, "citations", i), "label"));
    }
  g_string_append (page, length_of (who, "citations") > 0 ? ".<br>\n" : "");
}

/* Does nothing if there is no text. */
static void
add_sentence (GString *page, const char *label, const char *text)
{
  g_autofree char *whole = g_strconcat (label, text, NULL);

  if (text != NULL)
    safeguard_markup_add_element (page, "p", whole);
}

/* What is said after its name, which may itself have a colon; or NULL. */
static const char *
find_description (const SafeguardNode *who)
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
  g_autofree char *name = safeguard_summary_make_sentence (text_of (who, "name"));
  const char *led_by = text_of (who, "asked"), *says = find_description (who);
  g_autofree char *asked = led_by != NULL ? safeguard_summary_make_sentence (led_by) : NULL;

  g_string_append (page, "<article>\n");
  safeguard_markup_add_element (page, "h1", name);
  add_sentence (page, "", text_of (who, "answer"));
  add_sentence (page, "", asked);
  if (says != NULL && length_of (who, "seats") == 0)
    {
      g_autofree char *sentence = safeguard_summary_make_sentence (says);
      safeguard_markup_add_element (page, "p", sentence);
    }
  if (notice != NULL)
    {
      g_string_append (page, "<p class=\"notice\">");
      safeguard_markup_add_text (page, notice);
      g_string_append (page, "</p>\n");
    }
  add_sentence (page, "Also: ", text_of (who, "others"));
  add_sentence (page, "Chair: ", text_of (who, "chair_name"));
  add_seats (page, who);
  add_rights (page, who, "decides", "Decisions it can make", "yes");
  add_rights (page, who, "decides_together",
              "Decisions it makes with the other safeguarding partners", NULL);
  add_rights (page, who, "decides", "Decisions it cannot make", "no");
  add_rights (page, who, "decides", "Decisions that the documents do not settle", "undecided");
  add_owed (page, who);
  g_string_append (page, "<footer>");
  add_sources (page, who);
  safeguard_markup_add_text (page, text_of (answer, "edition"));
  g_string_append (page, ", as in force on ");
  safeguard_markup_add_text (page, text_of (answer, "on"));
  g_string_append (page, "</footer>\n</article>\n");
}

char *
safeguard_who_page_write (const SafeguardNode *answer, const char *notice)
{
  const SafeguardNode *one = safeguard_node_get (answer, "who");
  GString *page = safeguard_printed_page_begin_articles (one != NULL ? text_of (one, "name")
                                                                     : "Groups and their members");

  if (one != NULL)
    add_article (page, answer, one, notice);
  for (guint i = 0; one == NULL && i < length_of (answer, "bodies"); i++)
    add_article (page, answer, nth_of (answer, "bodies", i), notice);

  return safeguard_printed_page_end (page, TRUE, NULL);
}
