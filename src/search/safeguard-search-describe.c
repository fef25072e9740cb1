/* SPDX-License-Identifier: LGPL-2.1-or-later */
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
    {"kind", ""}, {"lead", "lead: "}, {"delegate", "delegate: "}, {"chair", "chair: "},
    {"body", "body: "}, {"with", "together with "}, {"reports-to", "reports to "}, {"agency", "agency: "},
    {"holder", "responsible: "}, {"who", "who: "}, {"by", "by "}, {"of", "of "}, {"for", "for "},
    {"voters", "voters: "}, {"takes-part", "takes part: "}, {"recipients", "goes to "},
    {"goes-to", "goes to "}, {"share", "share: "}, {"purpose", ""}, {"others", "also "},
    {"help", ""}, {"note", ""}, {"set", "listed under "},
    /* clang-format on */
};

static const SafeguardNode *
find_rule (const SafeguardSearchScope *scope, const char *section, const char *id)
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

/* Appends an id as words, and any other text as it is. */
static void
append_words (GString *out, const char *text)
{
  gboolean is_id = g_ascii_islower (*text) && text[strspn (text, ID_CHARACTERS)] == '\0';

  for (const char *c = text; *c != '\0'; c++)
    g_string_append_c (out, (is_id && *c == '-') || *c == '\n' ? ' ' : *c);
}

/* Appends the name of the body, seat or agency with the id @text, if there is one. */
static void
append_name (GString *out, const SafeguardSearchScope *scope, const char *text)
{
  static const char *const sections[] = {"governance.bodies", "actors", "governance.seats"};
  const char *name = NULL;

  for (guint i = 0; name == NULL && i < G_N_ELEMENTS (sections); i++)
    name = safeguard_node_say (find_rule (scope, sections[i], text), "name");
  append_words (out, name != NULL ? name : text);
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
      append_name (out, scope, value->text);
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
      begin_part (out, "no time limit is given");
      return;
    }
  begin_part (out, "");
  append_words (out, limit);
  if (starts != NULL)
    {
      g_string_append (out, before ? " before: " : " from: ");
      append_words (out, starts);
    }
  if (every != NULL)
    g_string_append_printf (out, "; repeats every %s", every);
  if (safeguard_node_get (entry->node, "readings") != NULL)
    g_string_append (out, "; the document can be read in more than one way");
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
  else if (matter != NULL && act != NULL)
    {
      append_words (title, matter);
      append_words (g_string_append (title, ": "), act);
    }
  else if (g_str_has_prefix (entry->path, "governance/")
           || g_str_has_prefix (entry->path, "funding/"))
    append_name (title, entry->scope, entry->id);
  else
    append_words (title, entry->id);
  title->str[0] = g_ascii_toupper (title->str[0]);

  return g_string_free (title, FALSE);
}

char *
safeguard_search_make_text (const SafeguardSearchEntry *entry, const SafeguardSearchEntry *earlier)
{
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
safeguard_search_make_command (const SafeguardSearchEntry *entry, gboolean needs_date)
{
  const SafeguardSearchKind *kind = entry->kind;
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
  if (kind->section != NULL)
    return g_strdup_printf ("safeguard policy show --explain --section %s%s %s", kind->section, on,
                            area);
  if (strchr (entry->path, '/') != NULL
      && entry->path[strspn (entry->path, ID_CHARACTERS "/")] == '\0')
    return g_strdup_printf ("safeguard search --policy %s%s %s", area, on, entry->path);

  return g_strdup_printf ("safeguard policy show --explain%s %s", on, area);
}

static gboolean
is_detail (const SafeguardNode *node)
{
  return node->key == NULL
         || !(strcmp (node->key, "cite") == 0 || strcmp (node->key, "id") == 0
              || g_str_has_prefix (node->key, "x-"));
}

/* The same id can mean something else under another key: "partnership" is a body and a level. */
static gboolean
names_somebody (const SafeguardNode *value)
{
  static const char *const keys[] = {
      "agency",  "body",       "by",         "chair",      "delegate", "goes-to", "holder", "lead",
      "members", "recipients", "reports-to", "takes-part", "voters",   "who",     "with",   NULL};
  const char *key = value->key != NULL ? value->key : value->parent->key;

  return key != NULL && g_strv_contains (keys, key);
}

/* Appends @node and all that is in it. Brackets keep the meaning of a nested condition. */
static void
append_node (GString *out, const SafeguardSearchScope *scope, const SafeguardNode *node)
{
  const char *separator = "";

  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      if (names_somebody (node))
        append_name (out, scope, node->text);
      else
        append_words (out, node->text);
      return;
    }
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      gboolean is_nested = child->kind == SAFEGUARD_NODE_MAP
                           || (child->kind == SAFEGUARD_NODE_LIST && child->key == NULL);

      if (!is_detail (child))
        continue;
      g_string_append (out, separator);
      separator = node->kind == SAFEGUARD_NODE_MAP ? "; " : ", ";
      if (child->key != NULL && strcmp (child->key, "name") != 0)
        {
          append_words (out, child->key);
          g_string_append (out, ": ");
        }
      append_node (g_string_append (out, is_nested ? "(" : ""), scope, child);
      g_string_append (out, is_nested ? ")" : "");
    }
}

static void
write_detail (const SafeguardSearchEntry *entry,
              const char *key,
              const SafeguardNode *node,
              SafeguardJson *json)
{
  g_autoptr (GString) text = g_string_new (NULL);

  append_node (text, entry->scope, node);
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "key", key);
  safeguard_json_add_text (json, "text", text->str);
  safeguard_json_end_object (json);
}

/* Whether @node contains named rules, such as the stages of a procedure. */
static gboolean
has_named_parts (const SafeguardNode *node)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    if (safeguard_node_say (child, "name") == NULL)
      return FALSE;

  return node->n_children > 0;
}

void
safeguard_search_write_details (const SafeguardSearchEntry *entry, SafeguardJson *json)
{
  safeguard_json_begin_list (json, "details");
  SAFEGUARD_NODE_FOREACH (child, entry->node)
    {
      if (!is_detail (child) || strcmp (child->key, "name") == 0)
        continue;
      if (!has_named_parts (child))
        write_detail (entry, child->key, child, json);
      else
        SAFEGUARD_NODE_FOREACH (part, child)
          write_detail (entry, child->key, part, json);
    }
  safeguard_json_end_array (json);
}
