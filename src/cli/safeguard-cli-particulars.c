/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-private.h"

/* "0161 217 6028, 1 High Street": all that a contact can be reached by. */
static char *
reached_by (JsonObject *contact, const char *member)
{
  g_autofree char *telephone = safeguard_json_joined (contact, "telephone");
  g_autofree char *address = safeguard_json_joined (contact, "address");
  const char *parts[] = {telephone, safeguard_json_text (contact, "email"), address,
                         safeguard_json_text (contact, "url")};
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (parts[i] != NULL)
      g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", parts[i]);

  return g_string_free (text, FALSE);
}

static char *
when_checked (JsonObject *contact, const char *member)
{
  char *day = safeguard_json_moment (contact, member);

  return day != NULL ? day : g_strdup ("never");
}

/* "Name: what it says. Note" */
static void
print_particular (JsonObject *particular, const char *first, SafeguardPage *page)
{
  const char *says = safeguard_json_text (particular, "says");
  const char *note = safeguard_json_text (particular, "note");
  g_autofree char *text = g_strconcat (
      safeguard_json_text (particular, "name"), says != NULL ? ": " : "", says != NULL ? says : "",
      note != NULL ? " (" : "", note != NULL ? note : "", note != NULL ? ")" : "", NULL);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, first, text);
}

static void
print_list (JsonObject *answer, const char *member, const char *heading, SafeguardPage *page)
{
  guint n = safeguard_json_length (answer, member);

  if (n > 0)
    safeguard_page_heading (page, heading);
  for (guint i = 0; i < n; i++)
    print_particular (safeguard_json_element (answer, member, i), "  * ", page);
}

/* Those of one set stand together, under its name, wherever they are in the pack. */
static void
print_set (JsonObject *answer, const char *set, SafeguardPage *page)
{
  g_autofree char *words = g_strdelimit (g_strdup (set), "-", ' ');

  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "  ", words);
  for (guint i = 0; i < safeguard_json_length (answer, "commitments"); i++)
    {
      JsonObject *commitment = safeguard_json_element (answer, "commitments", i);
      const char *own = safeguard_json_text (commitment, "set");

      if (strcmp (own != NULL ? own : "other", set) == 0)
        print_particular (commitment, "    * ", page);
    }
}

static void
print_commitments (JsonObject *answer, SafeguardPage *page)
{
  g_autoptr (GHashTable) told = g_hash_table_new (g_str_hash, g_str_equal);
  guint n = safeguard_json_length (answer, "commitments");

  if (n > 0)
    safeguard_page_heading (page, "Commitments");
  for (guint i = 0; i < n; i++)
    {
      const char *set
          = safeguard_json_text (safeguard_json_element (answer, "commitments", i), "set");

      if (set == NULL)
        set = "other";
      if (g_hash_table_add (told, (gpointer)set))
        print_set (answer, set, page);
    }
}

/* "Oversee the pooled fund (with the treasurer)" */
static char *
name_with_note (JsonObject *one, const char *member)
{
  const char *name = safeguard_json_text (one, member), *note = safeguard_json_text (one, "note");

  return note != NULL ? g_strdup_printf ("%s (%s)", name, note) : g_strdup (name);
}

void
safeguard_cli_print_responsibilities (JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn columns[]
      = {{"Who", "who"}, {"Responsibility", "name", name_with_note}, {NULL}};
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();
  g_autofree char *above = NULL;

  safeguard_json_add_elements (rows, answer, "roles");
  safeguard_json_add_elements (rows, answer, "responsibilities");
  /* Whose it is stands once above all that is the same one's. */
  for (guint i = 0; i < rows->len; i++)
    {
      JsonObject *one = g_ptr_array_index (rows, i);
      g_autofree char *who = safeguard_json_names (one, "of");

      json_object_set_string_member (one, "who", g_strcmp0 (who, above) == 0 ? "" : who);
      g_free (above);
      above = g_steal_pointer (&who);
    }
  safeguard_page_table (page, "Responsibilities", columns, rows);
}

/* "2016/17: 239; 2017/18: 331 or 332" */
static char *
values_of (JsonObject *figure, const char *member)
{
  JsonObject *values = safeguard_json_object (figure, member);
  GString *text = g_string_new (NULL);
  JsonObjectIter iter;
  const char *period;
  JsonNode *node;

  json_object_iter_init_ordered (&iter, values);
  while (json_object_iter_next_ordered (&iter, &period, &node))
    {
      JsonArray *array = json_node_get_array (node);

      g_string_append_printf (text, "%s%s: ", text->len > 0 ? "; " : "", period);
      for (guint i = 0; i < json_array_get_length (array); i++)
        g_string_append_printf (text, "%s%s", i > 0 ? " or " : "",
                                json_array_get_string_element (array, i));
    }
  if (safeguard_json_text (figure, "gap") != NULL)
    g_string_append (text, "  [!]");

  return g_string_free (text, FALSE);
}

/* One disagreement may concern several figures; it is told once. */
static void
print_disagreements (JsonObject *answer, SafeguardPage *page)
{
  g_autoptr (GHashTable) told = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < safeguard_json_length (answer, "figures"); i++)
    {
      JsonObject *figure = safeguard_json_element (answer, "figures", i);
      const char *gap = safeguard_json_text (figure, "gap");
      const char *says = safeguard_json_text (figure, "disagreement");

      if (gap == NULL || says == NULL || !g_hash_table_add (told, (gpointer)gap))
        continue;
      if (g_hash_table_size (told) == 1)
        safeguard_page_heading (page, "[!] Inconsistent figures in the document");
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  * ", says);
    }
}

void
safeguard_cli_print_particulars (JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn contacts[] = {
      {"Contact", "name"},
      {"Purpose", "for"},
      {"Details", NULL, reached_by},
      {"Last checked", "checked", when_checked},
      {NULL},
  };
  static const SafeguardColumn priorities[] = {
      {"Priority", "name"},    {"Set", "set", safeguard_json_words},
      {"Years", "period"},     {"Led by", "lead", safeguard_json_names},
      {"Description", "says"}, {NULL},
  };
  static const SafeguardColumn figures[]
      = {{"Figure", "name"}, {"Unit", "unit"}, {"As published", "values", values_of}, {NULL}};

  safeguard_page_list (page, "Contacts", contacts, answer, "contacts");
  print_list (answer, "definitions", "Definitions", page);
  safeguard_page_list (page, "Priorities", priorities, answer, "priorities");
  print_commitments (answer, page);
  safeguard_page_list (page, "Figures", figures, answer, "figures");
  print_disagreements (answer, page);
  print_list (answer, "not_shown", "Not included from the source document", page);
}
