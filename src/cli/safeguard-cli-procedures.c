/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-private.h"

/* "the independent chair (until Mon 28 Sep 2020)" */
static char *
holder_of (JsonObject *term)
{
  g_autofree char *from = safeguard_json_moment (term, "from");
  g_autofree char *until = safeguard_json_moment (term, "until");
  const char *doubt = safeguard_json_text (term, "gap") != NULL ? "unclear " : "";
  const char *other = safeguard_json_text (term, "or_name");
  g_autofree char *name = g_strconcat (safeguard_json_text (term, "name"),
                                       other != NULL ? " or " : NULL, other, NULL);

  if (from != NULL && until != NULL)
    return g_strdup_printf ("%s (%sfrom %s until %s)", name, doubt, from, until);
  if (from != NULL)
    return g_strdup_printf ("%s (%sfrom %s)", name, doubt, from);
  if (until != NULL)
    return g_strdup_printf ("%s (%suntil %s)", name, doubt, until);

  return g_steal_pointer (&name);
}

static char *
holders_of (JsonObject *stage, const char *member)
{
  guint n = safeguard_json_length (stage, member);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *holder = holder_of (safeguard_json_element (stage, member, i));

      g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", holder);
    }
  if (n == 0)
    g_string_append (text, "nobody");

  return g_string_free (text, FALSE);
}

static const SafeguardColumn stages[] = {
    {"Stage", "label"},
    {"Responsible", "holders", holders_of},
    {"Leads to", "leads_to_labels", safeguard_json_joined},
    {NULL},
};

static void
print_ladder (JsonObject *ladder, SafeguardPage *page)
{
  g_autofree char *heading = g_strdup_printf (
      "Process %s: %s", safeguard_json_text (ladder, "kind"), safeguard_json_text (ladder, "name"));

  safeguard_page_heading (page, heading);
  safeguard_page_field (page, "follows", safeguard_json_text (ladder, "by_reference"));
  safeguard_page_field (page, "goes to", safeguard_json_text (ladder, "goes_to"));
  safeguard_page_list (page, NULL, stages, ladder, "stages");
}

void
safeguard_cli_print_procedures (JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn acts[]
      = {{"Event", "id"}, {"Description", "name"}, {"Leads to stage", "enters"}, {NULL}};
  JsonObject *review = safeguard_json_object (answer, "review");

  for (guint i = 0; i < safeguard_json_length (answer, "ladders"); i++)
    print_ladder (safeguard_json_element (answer, "ladders", i), page);
  if (review == NULL)
    return;

  safeguard_page_list (page, safeguard_json_text (review, "name"), stages, review, "stages");
  safeguard_page_list (page, "Review events", acts, review, "acts");
}
