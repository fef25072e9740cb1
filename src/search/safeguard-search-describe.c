/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a search result's title and text, and the command that shows more about it. */
#include "safeguard-search-index-private.h"

#include <string.h>

#define ID_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789-"

/* The keys that make up the line of text, in order, and the words that introduce each. */
static const struct
{
  const char *key;
  const char *label;
} shown[] = {
    /* clang-format off */
    {"says", ""}, {"ask", ""}, {"do", ""}, {"route", ""}, {"telephone", "telephone "},
    {"email", "email "}, {"url", ""}, {"number", "level "}, {"per-cent", "percentage: "},
    {"kind", "type: "}, {"lead", "lead: "}, {"delegate", "delegate: "}, {"chair", "chair: "},
    {"body", "group: "}, {"with", "together with "}, {"reports-to", "reports to "}, {"agency", "agency: "},
    {"holder", "responsible: "}, {"who", "who: "}, {"by", "by "}, {"of", "of "}, {"for", "for "},
    {"voters", "voters: "}, {"takes-part", "takes part: "}, {"recipients", "goes to "},
    {"goes-to", "goes to "}, {"share", "share: "}, {"purpose", ""}, {"others", "also "},
    {"help", ""}, {"note", ""}, {"set", "listed under "},
    /* clang-format on */
};

const SafeguardNode *
safeguard_search_find_rule (const SafeguardSearchScope *scope, const char *section, const char *id)
{
  for (guint i = 0; i < scope->packs->len; i++)
    {
      const SafeguardNode *rules = safeguard_pack_find (scope->packs->pdata[i], section);
      const SafeguardNode *rule = safeguard_node_get (rules, id);

      if (rule != NULL)
        return rule;
    }

  return NULL;
}

void
safeguard_search_append_words (GString *out, const char *text)
{
  gboolean is_id = g_ascii_islower (*text) && text[strspn (text, ID_CHARACTERS)] == '\0';

  for (const char *c = text; *c != '\0'; c++)
    g_string_append_c (out, (is_id && *c == '-') || *c == '\n' ? ' ' : *c);
}

void
safeguard_search_append_name (GString *out, const SafeguardSearchScope *scope, const char *text)
{
  static const char *const sections[] = {"governance.bodies", "actors", "governance.seats"};
  const char *name = NULL;

  for (guint i = 0; name == NULL && i < G_N_ELEMENTS (sections); i++)
    name = safeguard_node_say (safeguard_search_find_rule (scope, sections[i], text), "name");
  safeguard_search_append_words (out, name != NULL ? name : text);
}

/* The same id can mean something else under another key: "panel" is a body and a kind of body. */
void
safeguard_search_append_value (GString *out,
                               const SafeguardSearchScope *scope,
                               const char *key,
                               const char *text)
{
  static const char *const names[]
      = {"agency",     "body",   "by",      "chair", "delegate", "for",        "goes-to",
         "holder",     "lead",   "members", "of",    "others",   "recipients", "reports-to",
         "takes-part", "voters", "who",     "with",  NULL};

  if (g_strv_contains (names, key))
    safeguard_search_append_name (out, scope, text);
  else
    safeguard_search_append_words (out, text);
}

static void
begin_part (GString *out, const char *label)
{
  if (out->len > 0)
    g_string_append (out, strchr (".?", out->str[out->len - 1]) != NULL ? " " : "; ");
  g_string_append (out, label);
}

/* Appends a value or a list of values. Appends nothing for anything else. */
static void
append_values (GString *out,
               const SafeguardSearchScope *scope,
               const char *label,
               const SafeguardNode *node)
{
  guint n = node == NULL ? 0 : node->kind == SAFEGUARD_NODE_LIST ? node->n_children : 1;
  gboolean is_first = TRUE;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardNode *value = safeguard_node_get_nth_or (node, i);

      if (value->kind != SAFEGUARD_NODE_SCALAR)
        continue;
      if (is_first)
        begin_part (out, label);
      else
        g_string_append (out, ", ");
      is_first = FALSE;
      safeguard_search_append_value (out, scope, node->key, value->text);
    }
}

/* "13800.5" as "13,800.5". */
static void
append_number (GString *out, const char *number)
{
  gsize start = out->len;

  g_string_append (out, number);
  for (gsize n = strspn (number, "0123456789"); n > 3; n -= 3)
    g_string_insert_c (out, (gssize)(start + n - 3), ',');
}

static void
append_figure (GString *out, const SafeguardNode *figure)
{
  const SafeguardNode *values = safeguard_node_get (figure, "values");
  const char *unit = safeguard_node_say (figure, "unit");

  if (values == NULL || unit == NULL || values->kind != SAFEGUARD_NODE_MAP)
    return;

  gboolean is_money = strcmp (unit, "pounds") == 0;

  SAFEGUARD_NODE_FOREACH (value, values)
    if (value->kind == SAFEGUARD_NODE_SCALAR)
      {
        begin_part (out, is_money ? "£" : "");
        append_number (out, value->text);
        g_string_append_printf (out, "%s%s (%s)", is_money ? "" : " ", is_money ? "" : unit,
                                value->key);
      }
}

static gboolean
is_contributor (const SafeguardSearchEntry *entry)
{
  return g_str_has_prefix (entry->path, "funding/contributors/");
}

const SafeguardNode *
safeguard_search_find_income (const SafeguardSearchEntry *entry)
{
  if (!is_contributor (entry))
    return NULL;

  g_autofree char *id = g_strconcat ("income-", entry->id, NULL);

  return safeguard_node_get (safeguard_pack_find (entry->pack, "figures"), id);
}

static void
append_contribution (GString *out, const SafeguardSearchEntry *entry)
{
  const SafeguardNode *shares = safeguard_pack_find (entry->pack, "funding.shares");

  begin_part (out, "contributes to the fund");
  append_values (out, entry->scope, "pays ", safeguard_node_get (shares, entry->id));
  append_figure (out, safeguard_search_find_income (entry));
}

static void
append_limit (GString *out, const SafeguardSearchEntry *entry)
{
  const char *limit = safeguard_node_say (entry->node, "limit");
  const char *starts = safeguard_node_say (entry->node, "starts");
  const char *every = safeguard_node_say (safeguard_node_get (entry->node, "repeats"), "every");
  gboolean before = g_strcmp0 (safeguard_node_say (entry->node, "direction"), "before") == 0;

  if (limit == NULL)
    return;
  if (strcmp (limit, "none") == 0)
    {
      begin_part (out, "no timescale is given");
      return;
    }
  begin_part (out, "");
  safeguard_search_append_words (out, limit);
  if (starts != NULL)
    {
      g_string_append (out, before ? " before: " : " from: ");
      safeguard_search_append_words (out, starts);
    }
  if (every != NULL)
    g_string_append_printf (out, "; repeats every %s", every);
  if (safeguard_node_get (entry->node, "readings") != NULL)
    g_string_append (out, "; the document can be read in more than one way");
}

void
safeguard_search_append_quorum_row (GString *out,
                                    const SafeguardSearchScope *scope,
                                    const SafeguardNode *row)
{
  const SafeguardNode *when = safeguard_node_get (row, "when");
  const char *then = safeguard_node_say (row, "then");

  if (when == NULL || then == NULL)
    return;

  gboolean is_last = g_strcmp0 (when->text, "otherwise") == 0;

  begin_part (out, is_last ? "otherwise " : "");
  safeguard_search_append_words (out, then);
  if (!is_last)
    safeguard_search_append_condition (g_string_append (out, " with "), scope, when);
}

/* "quorate with the police present; otherwise not quorate" */
static void
append_quorum (GString *out, const SafeguardSearchEntry *entry)
{
  const SafeguardNode *rows = safeguard_node_get (entry->node, "rows");

  if (rows == NULL || !safeguard_search_kind_is (entry->kind, "quorum"))
    return;
  SAFEGUARD_NODE_FOREACH (row, rows)
    safeguard_search_append_quorum_row (out, entry->scope, row);
}

/* The stages of an escalation process, or the document that has them. */
static void
append_stages (GString *out, const SafeguardSearchEntry *entry)
{
  const SafeguardNode *stages = safeguard_node_get (entry->node, "stages");
  const SafeguardNode *document = safeguard_node_get (entry->node, "by-reference");
  guint number = 0;

  if (!safeguard_search_kind_is (entry->kind, "escalation"))
    return;
  SAFEGUARD_NODE_FOREACH (stage, stages)
    if (safeguard_node_say (stage, "name") != NULL)
      {
        begin_part (out, "");
        g_string_append_printf (out, "%u. %s", ++number, safeguard_node_say (stage, "name"));
      }
  append_values (out, entry->scope, "see ", safeguard_node_get (document, "name"));
}

static gboolean
is_unverified (const SafeguardNode *rule)
{
  for (; rule != NULL; rule = rule->parent)
    if (g_strcmp0 (safeguard_node_say (rule, "verified"), "false") == 0)
      return TRUE;

  return FALSE;
}

char *
safeguard_search_make_title (const SafeguardSearchEntry *entry)
{
  const char *name = safeguard_node_say (entry->node, "name");
  const char *matter = safeguard_node_say (entry->node, "matter");
  const char *act = safeguard_node_say (entry->node, "act");
  GString *title = g_string_new (NULL);

  if (name == NULL)
    name = safeguard_node_say (entry->node, "what");
  if (name != NULL)
    g_string_append (title, name);
  else if (safeguard_search_kind_is (entry->kind, "quorum"))
    safeguard_search_append_name (g_string_append (title, "Quorum of "), entry->scope, entry->id);
  else if (matter != NULL && act != NULL)
    {
      safeguard_search_append_words (title, matter);
      safeguard_search_append_words (g_string_append (title, ": "), act);
    }
  else if (g_str_has_prefix (entry->path, "governance/")
           || g_str_has_prefix (entry->path, "funding/"))
    safeguard_search_append_name (title, entry->scope, entry->id);
  else
    safeguard_search_append_words (title, entry->id);
  title->str[0] = g_ascii_toupper (title->str[0]);

  return g_string_free (title, FALSE);
}

char *
safeguard_search_make_text (const SafeguardSearchEntry *entry, const SafeguardSearchEntry *earlier)
{
  if (entry->text != NULL)
    return g_strdup (entry->text);

  GString *text = g_string_new (NULL);

  if (is_unverified (entry->node))
    g_string_append (text, "Not confirmed.");
  if (is_contributor (entry))
    append_contribution (text, entry);
  if (earlier != NULL)
    {
      g_autoptr (GString) amount = g_string_new (NULL);

      append_figure (amount, safeguard_search_find_income (earlier));
      g_string_append_printf (text, "; the earlier edition %s gives %s",
                              safeguard_pack_get_id (earlier->pack), amount->str);
    }
  append_limit (text, entry);
  append_quorum (text, entry);
  append_stages (text, entry);
  append_figure (text, entry->node);
  /* Without this, a rule that forbids something would read as if it allowed it. */
  if (g_strcmp0 (safeguard_node_say (entry->node, "forbidden"), "true") == 0)
    begin_part (text, "not allowed");
  for (guint i = 0; i < G_N_ELEMENTS (shown); i++)
    append_values (text, entry->scope, shown[i].label,
                   safeguard_node_get (entry->node, shown[i].key));
  if (text->len == 0)
    append_values (text, entry->scope, "also called ", safeguard_node_get (entry->node, "also"));
  if (text->len == 0)
    g_string_append (text, entry->title);

  return g_string_free (text, FALSE);
}

char *
safeguard_search_make_command (const SafeguardSearchEntry *entry,
                               const SafeguardSearchEntry *earlier,
                               gboolean needs_date)
{
  if (earlier != NULL)
    return safeguard_search_make_command (earlier, NULL, TRUE);

  const SafeguardSearchKind *kind = entry->kind;
  /* Amounts are listed with the figures, and not with the rules of the fund. */
  const char *section = safeguard_search_find_income (entry) != NULL ? "figures" : kind->section;
  const char *area = entry->scope->area;
  const char *matter = safeguard_node_say (entry->node, "matter");
  const char *limit = safeguard_node_say (entry->node, "limit");
  g_autofree char *date = safeguard_day_number_to_iso (entry->scope->on);
  g_autofree char *on = needs_date ? g_strconcat (" --on ", date, NULL) : g_strdup ("");
  /* The id of a rule inside another rule is not known to other commands. */
  gboolean is_own_rule = kind->more != SAFEGUARD_MORE_SECTION
                         && strcmp (entry->path + strlen (kind->path) - 1, entry->id) == 0;

  if (is_own_rule && kind->more == SAFEGUARD_MORE_WHO)
    return g_strdup_printf ("safeguard who --policy %s%s %s", area, on, entry->id);
  if (is_own_rule && kind->more == SAFEGUARD_MORE_DECIDES && matter != NULL)
    return g_strdup_printf ("safeguard who --policy %s%s --decides %s", area, on, matter);
  /* School days cannot be counted without the area's term dates. */
  if (is_own_rule && kind->more == SAFEGUARD_MORE_DUE && limit != NULL
      && strstr (limit, "school") == NULL)
    {
      gboolean needs_time = strstr (limit, "hour") != NULL || strstr (limit, "minute") != NULL;

      return g_strdup_printf ("safeguard due --policy %s%s %s %s%s", area, on, entry->id,
                              needs_date   ? date
                              : needs_time ? "now"
                                           : "today",
                              needs_date && needs_time ? "T09:00" : "");
    }
  if (section != NULL)
    return g_strdup_printf ("safeguard policy show --explain --section %s%s %s", section, on, area);
  if (strchr (entry->path, '/') != NULL
      && entry->path[strspn (entry->path, ID_CHARACTERS "/")] == '\0')
    return g_strdup_printf ("safeguard search --policy %s%s %s", area, on, entry->path);

  return g_strdup_printf ("safeguard policy show --explain%s %s", on, area);
}
