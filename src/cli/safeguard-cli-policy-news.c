/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `policy news` command: what changed in the packs, with the main changes first. */
#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-first-private.h"

static struct
{
  char *since;
} options;

static const GOptionEntry option_entries[] = {
    {"since", 0, 0, G_OPTION_ARG_STRING, &options.since,
     "a date or a version of the packs (default: the previous release)", "DATE"},
    {NULL},
};

/* The topics in order, with how many of each get priority in the summary. */
static const struct
{
  const char *id;
  const char *heading;
  const char *brief;
  guint first;
} topics[] = {
    {"problems", "Packs that cannot be used", "packs that cannot be used", 2},
    {"contacts", "Contacts", "contacts", 2},
    {"limits", "Timescales", "timescales", 2},
    {"levels", "Levels of need", "levels", 2},
    {"editions", "Editions", "editions", 1},
    {"law", "Legal duties", "legal duties", 0},
    {"incidents", "Serious incidents and reviews", "serious incidents", 0},
    {"disagreements", "Escalation", "escalation", 0},
    {"seats", "Membership, decisions and scrutiny", "membership and decisions", 0},
    {"money", "The pooled fund", "funding", 0},
    {"other", "Other changes", "other matters", 0},
};

#define N_TOPICS G_N_ELEMENTS (topics)
/* The most names in one sentence of the summary. */
#define MAX_NAMED 8
/* Of one area: the emergency route, the front door, its numbers by day and by night, and the
 * designated officer. */
#define CONTACTS_FIRST 5
/* In the summary, below the changes of rule. */
#define MAX_TEXT_CHANGES 3

typedef struct
{
  JsonObject *answer;
  gboolean explain;
  guint begins[N_TOPICS], all[N_TOPICS], shown[N_TOPICS];
  guint all_texts, shown_texts; /* of "text_changes" */
} Layout;

/* "1 Apr 2027"; (transfer full) (nullable) */
static char *
short_day (JsonObject *object, const char *member)
{
  g_autofree char *day = safeguard_json_moment (object, member);

  return day != NULL ? g_strdup (strchr (day, ' ') + 1) : NULL;
}

static void
print_change (JsonObject *change, gboolean explain, SafeguardPage *page)
{
  JsonObject *was = safeguard_json_object (change, "was");
  JsonObject *is = safeguard_json_object (change, "is");
  g_autofree char *from = short_day (change, "from");
  g_autofree char *text
      = g_strconcat (safeguard_json_text (change, "concerns"), from != NULL ? ", from " : "",
                     from != NULL ? from : "", ". ", safeguard_json_text (change, "message"), NULL);
  guint n_cases = safeguard_json_length (change, "cases");
  char *message = text + strlen (text) - strlen (safeguard_json_text (change, "message"));

  *text = g_ascii_toupper (*text);
  *message = g_ascii_toupper (*message);

  g_autofree char *cited
      = safeguard_cli_with_source (text, safeguard_json_length (is, "citations") > 0 ? is : was);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  - ", explain ? text : cited);
  if (!explain)
    return;
  for (guint i = 0; i < n_cases; i++)
    {
      const char *one
          = json_array_get_string_element (json_object_get_array_member (change, "cases"), i);

      if (strstr (text, one) == NULL)
        safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "      * ", one);
    }
  for (guint side = 0; side < 2; side++)
    {
      const char *whole = safeguard_json_text (side == 0 ? is : was, "says");

      if (whole != NULL && strstr (text, whole) == NULL && strchr (whole, ',') != NULL)
        safeguard_page_paragraph (
            page, SAFEGUARD_TONE_PLAIN,
            side == 0 ? "      in full, now: " : "      in full, before: ", whole);
    }
  for (guint but = 0; but < 2; but++)
    if (safeguard_json_length (change, but ? "but" : "areas") > 1)
      {
        g_autofree char *areas = safeguard_json_joined (change, but ? "but" : "areas");

        safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT,
                                  but ? "      except in: " : "      in: ", areas);
      }
  safeguard_cli_print_sources (is, "now", page);
  safeguard_cli_print_sources (was, "before", page);
}

/* Such as "Kent, Leeds and 12 more", using @name for each item. Returns NULL for an empty list. */
static char *
list_some (const Layout *self, const char *list, char *(*name) (JsonObject *, JsonObject *))
{
  guint all = safeguard_json_length (self->answer, list);
  guint n = self->explain || all <= MAX_NAMED ? all : MAX_NAMED - 1;
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *one = name (self->answer, safeguard_json_element (self->answer, list, i));

      g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", one);
    }
  if (n < all)
    g_string_append_printf (text, " and %u more", all - n);

  return g_string_free (text, all == 0);
}

static char *
name_area (JsonObject *answer, JsonObject *area)
{
  g_autofree char *from = short_day (area, "from");
  const char *name = safeguard_json_text (area, "name");

  return g_strcmp0 (safeguard_json_text (area, "from"), safeguard_json_text (answer, "on")) > 0
             ? g_strdup_printf ("%s (from %s)", name, from)
             : g_strdup (name);
}

static char *
name_past (JsonObject *answer, JsonObject *edition)
{
  return g_strdup_printf ("%s (%u)", safeguard_json_text (edition, "edition"),
                          safeguard_json_length (edition, "changes"));
}

static void
print_past (JsonObject *answer, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (answer, "past"); i++)
    {
      JsonObject *edition = safeguard_json_element (answer, "past", i);
      g_autofree char *to = short_day (edition, "to");
      g_autofree char *heading = g_strdup_printf ("Past edition %s, which ended on %s",
                                                  safeguard_json_text (edition, "edition"), to);

      safeguard_page_heading (page, heading);
      for (guint j = 0; j < safeguard_json_length (edition, "changes"); j++)
        print_change (safeguard_json_element (edition, "changes", j), TRUE, page);
    }
}

static void
print_details (JsonObject *answer, const char *list, const char *heading, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (answer, list); i++)
    {
      JsonObject *detail = safeguard_json_element (answer, list, i);
      const char *was = safeguard_json_text (detail, "was");
      const char *is = safeguard_json_text (detail, "is");
      g_autofree char *text = g_strdup_printf (
          "%s, %s: %s%s%s%s%s", safeguard_json_text (detail, "edition"),
          safeguard_json_text (detail, "path"), safeguard_json_text (detail, "how"),
          is != NULL ? ", now " : "", is != NULL ? is : "", was != NULL ? ", was " : "",
          was != NULL ? was : "");

      if (i == 0)
        safeguard_page_heading (page, heading);
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  - ", text);
    }
}

static void
print_text_changes (const Layout *self, SafeguardPage *page)
{
  static const char heading[] = "Wording changed (check that the meaning is the same)";

  if (self->shown_texts > 0 && self->explain)
    safeguard_page_heading (page, heading);
  else if (self->shown_texts > 0)
    safeguard_page_line (page, SAFEGUARD_TONE_STRONG, heading);
  for (guint i = 0; i < self->shown_texts; i++)
    print_change (safeguard_json_element (self->answer, "text_changes", i), self->explain, page);
}

static void
print_sentence (SafeguardPage *page, const char *begins, const char *text)
{
  g_autofree char *whole = g_strconcat (begins, text, ".", NULL);

  if (text != NULL && *text != '\0')
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", whole);
}

/* Counts the changes that are not listed. */
static void
print_rest (const Layout *self, SafeguardPage *page)
{
  guint n_details = self->explain ? 0 : safeguard_json_length (self->answer, "details");
  guint n_reworded = (guint)json_object_get_int_member (self->answer, "reworded");
  g_autoptr (GString) more = g_string_new (NULL);
  g_autofree char *areas = list_some (self, "new_areas", name_area);
  g_autofree char *past = self->explain ? NULL : list_some (self, "past", name_past);
  g_autofree char *details = safeguard_cli_count (n_details, "further detail", "further details");
  g_autofree char *places = safeguard_cli_count (n_reworded, "place", "places");
  guint n_texts = self->all_texts - self->shown_texts;
  g_autofree char *texts
      = g_strdup_printf ("%u%s %s that could affect a rule (check %s with --explain)", n_texts,
                         self->shown_texts > 0 ? " more" : "", n_texts == 1 ? "text" : "texts",
                         n_texts == 1 ? "it" : "them");

  for (guint i = 0; i < N_TOPICS; i++)
    if (self->shown[i] < self->all[i])
      g_string_append_printf (more, "%s%u%s about %s", more->len > 0 ? ", " : "",
                              self->all[i] - self->shown[i], self->shown[i] > 0 ? " more" : "",
                              topics[i].brief);
  if (n_details > 0)
    g_string_append_printf (more, "%s%s", more->len > 0 ? ", " : "", details);
  if (areas != NULL || past != NULL || more->len > 0 || n_reworded > 0 || n_texts > 0)
    safeguard_page_break (page);
  print_sentence (
      page,
      safeguard_json_length (self->answer, "new_areas") > 1 ? "New areas: " : "New area: ", areas);
  print_sentence (page, "Changes to past editions: ", past);
  print_sentence (page, "Wording changed in ", n_texts > 0 ? texts : NULL);
  print_sentence (page,
                  self->all_texts > 0 ? "Other wording or sources changed in "
                                      : "Wording or sources changed in ",
                  n_reworded > 0 ? places : NULL);
  print_sentence (page, "--explain also shows: ", more->str);
}

static void
print_layout (const Layout *self, SafeguardPage *page)
{
  const char *notice = safeguard_json_text (self->answer, "notice");

  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                            safeguard_json_text (self->answer, "headline"));
  if (notice != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", notice);
  for (guint i = 0; i < N_TOPICS; i++)
    {
      if (self->shown[i] > 0 && self->explain)
        safeguard_page_heading (page, topics[i].heading);
      else if (self->shown[i] > 0)
        safeguard_page_line (page, SAFEGUARD_TONE_STRONG, topics[i].heading);
      for (guint j = 0; j < self->shown[i]; j++)
        print_change (safeguard_json_element (self->answer, "changes", self->begins[i] + j),
                      self->explain, page);
    }
  print_text_changes (self, page);
  if (self->explain)
    {
      print_past (self->answer, page);
      print_details (self->answer, "details", "Other details that changed", page);
      print_details (self->answer, "rewordings", "Other changes to wording and sources", page);
    }
  print_rest (self, page);
}

static gboolean
fits_summary (const Layout *self, SafeguardPage *page)
{
  gsize before = page->text->len;
  gboolean fits;

  print_layout (self, page);
  fits = safeguard_page_count_lines (page, 0) <= safeguard_page_get_height (page);
  g_string_truncate (page->text, before);

  return fits;
}

/* Wording only gets the space that is left when every change of rule is shown. */
static void
show_text_changes (Layout *self, SafeguardPage *page)
{
  if (memcmp (self->shown, self->all, sizeof self->all) != 0)
    return;
  self->shown_texts = self->explain ? self->all_texts : MIN (self->all_texts, MAX_TEXT_CHANGES);
  while (!self->explain && self->shown_texts > 0 && !fits_summary (self, page))
    self->shown_texts--;
}

/* Shows one more of a topic, if the first screen has room for it. */
static gboolean
show_one_more (Layout *self, guint topic, SafeguardPage *page)
{
  gboolean fits;

  if (self->shown[topic] == self->all[topic])
    return FALSE;
  self->shown[topic]++;
  fits = fits_summary (self, page);
  self->shown[topic] -= fits ? 0 : 1;

  return fits;
}

/* People need notice of a new law, so it gets its place before any correction. */
static void
show_new_laws (Layout *self, guint topic, SafeguardPage *page)
{
  for (guint i = 0; i < self->all[topic]; i++)
    {
      JsonObject *change
          = safeguard_json_element (self->answer, "changes", self->begins[topic] + i);

      while (safeguard_json_text (change, "from") != NULL && self->shown[topic] <= i)
        if (!show_one_more (self, topic, page))
          return;
    }
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  Layout layout = {.answer = answer,
                   .explain = command->explain,
                   .all_texts = safeguard_json_length (answer, "text_changes")};
  gboolean of_one_area = safeguard_json_text (answer, "area") != NULL;
  gboolean grew = TRUE;

  for (guint i = 0, at = 0; i < N_TOPICS; i++)
    {
      layout.begins[i] = at;
      while (at < safeguard_json_length (answer, "changes")
             && g_strcmp0 (
                    safeguard_json_text (safeguard_json_element (answer, "changes", at), "topic"),
                    topics[i].id)
                    == 0)
        at++;
      layout.all[i] = at - layout.begins[i];
      layout.shown[i] = command->explain ? layout.all[i] : 0;
    }
  /* Some of an area's contacts would be taken for all: they come before the topics below. */
  for (guint i = 0; of_one_area && i < N_TOPICS; i++)
    if (strcmp (topics[i].id, "contacts") == 0)
      {
        for (guint above = 0; above < i; above++)
          show_one_more (&layout, above, page);
        for (guint n = 0; n < CONTACTS_FIRST; n++)
          show_one_more (&layout, i, page);
      }
  for (guint i = 0; i < N_TOPICS; i++)
    if (strcmp (topics[i].id, "editions") == 0)
      {
        show_one_more (&layout, 0, page);
        show_new_laws (&layout, i, page);
      }
  for (guint round = 0; grew; round++)
    {
      grew = round < 2;
      for (guint i = 0; i < N_TOPICS; i++)
        if (round >= 2 || round < topics[i].first)
          grew |= show_one_more (&layout, i, page);
    }
  show_text_changes (&layout, page);
  print_layout (&layout, page);
}

static int
run (SafeguardCommand *command)
{
  /* "Milton Keynes" needs no quotation marks. */
  g_autofree char *area = command->rest != NULL ? g_strjoinv (" ", command->rest) : NULL;

  if (area != NULL && command->policy != NULL)
    return safeguard_command_misuse (command, "the area was given twice\n"
                                              "Give either AREA or --policy.");
  safeguard_command_take_day (command, &options.since, SAFEGUARD_DATE_PAST | SAFEGUARD_DATE_NO_TIME,
                              NULL);

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_command_add (request, "policy", area);
  safeguard_command_add (request, "since", options.since);

  return safeguard_command_ask (command, request, NULL, print);
}

const SafeguardCliVerb safeguard_cli_policy_news = {
    .name = "policy news",
    .ask = "policy-news",
    .arguments = "[AREA]",
    .summary = "what changed in the packs, and who is affected",
    .details = "Compares the packs with the previous release, or with the packs that were\n"
               "current on the date given with --since. With --packs, it shows what a draft or a\n"
               "new package would change. With AREA, it shows only the changes that affect that\n"
               "area, including changes to the national rules.\n\n"
               "Examples:\n"
               "  safeguard policy news\n"
               "  safeguard policy news --since 2026-12-23 kent\n"
               "  safeguard policy news --packs my-packs/",
    .options = {safeguard_cli_policy_options, safeguard_cli_on_options, safeguard_cli_packs_options,
                safeguard_cli_json_options, safeguard_cli_explain_options, option_entries},
    .run = run,
};
