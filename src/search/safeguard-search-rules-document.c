/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists every rule of a policy in a Word document, for someone to check against the sources. Unlike
 * in a search, each part of a rule that has its own citation is listed separately. */
#include "safeguard-search-index-private.h"

#include <string.h>

#include "safeguard-list-private.h"
#include "safeguard-national-rules-private.h"
#include "safeguard-step-wording-private.h"

#define WORDING "/org/safeguard/defaults/rules-document.yaml"

typedef struct
{
  const SafeguardLayers *layers;
  SafeguardSearchScope scope;
  const SafeguardNode *wording;
  SafeguardPaper *paper;
  SafeguardListing *table;
  char *headings[2]; /* added before the next row, so that no heading is empty */
  guint n_rows;
} Writer;

/* One place in the packs. */
typedef struct
{
  const char *path, *id;
  const char *owner;           /* the title of the rule that it is part of, or NULL */
  const SafeguardNode **nodes; /* one for each pack of the scope; NULL if that pack has none */
} Place;

static void
end_table (Writer *self)
{
  static const guint per_cents[] = {19, 41, 22, 18};

  if (self->table != NULL)
    safeguard_paper_take_small_table (self->paper, g_steal_pointer (&self->table), per_cents);
}

static void
set_heading (Writer *self, guint level, const char *text)
{
  end_table (self);
  g_clear_pointer (&self->headings[1], g_free);
  g_free (self->headings[level - 1]);
  self->headings[level - 1] = g_strdup (text);
}

/* Whose rule it is, where it comes from and whether that was checked. (transfer full) */
static char *
describe_source (const Writer *self, const SafeguardSearchEntry *entry)
{
  static const char *const bases[] = {[SAFEGUARD_BASIS_LAW] = "Law",
                                      [SAFEGUARD_BASIS_GUIDANCE] = "National guidance",
                                      [SAFEGUARD_BASIS_LOCAL] = "Local rule",
                                      [SAFEGUARD_BASIS_EXPIRED] = "Expired local rule",
                                      [SAFEGUARD_BASIS_MODEL] = "Suggestion"};
  g_autoptr (GListModel) citations = safeguard_search_read_citations (entry);
  GString *text = g_string_new (
      bases[safeguard_citations_get_basis (citations, safeguard_pack_get_basis (entry->pack))]);
  gboolean is_checked = g_strcmp0 (safeguard_node_say (entry->node, "verified"), "false") != 0;
  SafeguardPack *newer = NULL;

  if (g_list_model_get_n_items (citations) == 0)
    g_string_printf (text, "%s\nNo source is given.",
                     safeguard_pack_is_national (entry->pack)
                         ? "Used in every area"
                         : bases[safeguard_pack_get_basis (entry->pack)]);
  for (guint i = 0; i < g_list_model_get_n_items (citations); i++)
    {
      SafeguardCitation *citation = safeguard_list_peek (citations, i);
      g_autofree char *source = safeguard_citation_to_text (citation);

      if (i == 0 && g_strcmp0 (safeguard_citation_get_source (citation), "common-practice") == 0
          && safeguard_pack_is_national (entry->pack))
        g_string_assign (text, "Used in every area");
      g_string_append_printf (text, "\n%s.", source);
      is_checked &= safeguard_citation_is_verified (citation);
      if (newer == NULL)
        newer = safeguard_layers_find_unchecked (self->layers, citation);
    }
  if (!is_checked)
    g_string_append (text, "\nNot checked.");
  else if (newer != NULL)
    {
      g_autofree char *from = safeguard_day_number_to_iso (safeguard_pack_get_from (newer));

      g_string_append_printf (text, "\nNot checked against the %.4s guidance.", from);
    }

  return g_string_free (text, FALSE);
}

static void
add_row (Writer *self, const SafeguardSearchEntry *entry, const char *title, const char *text)
{
  static const SafeguardListingColumn columns[] = {{"rule", "Rule"},
                                                   {"text", "What it says"},
                                                   {"source", "Whose rule, source and paragraph"},
                                                   {"comment", "Reviewer's comment"},
                                                   {NULL}};
  g_autofree char *numbered = g_strdup_printf ("%u. %s", ++self->n_rows, title);
  g_autofree char *source = describe_source (self, entry);

  for (guint i = 0; i < G_N_ELEMENTS (self->headings); i++)
    {
      safeguard_paper_add_heading (self->paper, i + 2, self->headings[i]);
      g_clear_pointer (&self->headings[i], g_free);
    }
  if (self->table == NULL)
    self->table = safeguard_listing_new ("rules", "Rules", columns);
  safeguard_listing_put_text (self->table, numbered);
  safeguard_listing_put_text (self->table, text);
  safeguard_listing_put_text (self->table, source);
  safeguard_listing_put_text (self->table, NULL);
}

static gboolean
is_rule (const SafeguardNode *node)
{
  return safeguard_node_get (node, "cite") != NULL || safeguard_node_say (node, "name") != NULL
         || safeguard_node_say (node, "off") != NULL;
}

static gboolean
has_citation (const SafeguardNode *node)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    if (g_strcmp0 (child->key, "cite") == 0 || g_strcmp0 (child->key, "off") == 0
        || has_citation (child))
      return TRUE;

  return FALSE;
}

/* Otherwise @node is a detail in its parent's row. */
static gboolean
has_own_rows (const SafeguardNode *node)
{
  gboolean is_in_subject = node->parent->parent->parent == NULL;

  if (node->kind == SAFEGUARD_NODE_SCALAR || node->n_children == 0
      || g_strcmp0 (node->key, "cite") == 0)
    return FALSE;
  if (has_citation (node) || node->parent->kind == SAFEGUARD_NODE_LIST)
    return TRUE;
  if (node->kind == SAFEGUARD_NODE_LIST)
    return is_in_subject && safeguard_node_get_nth_or (node, 0)->kind == SAFEGUARD_NODE_MAP;

  return !is_rule (node->parent) && (is_rule (node) || is_in_subject);
}

static gboolean
is_hidden (const Writer *self, const char *key)
{
  return safeguard_search_is_listed (self->wording, "hidden", key) || g_str_has_prefix (key, "x-");
}

static SafeguardSearchEntry
get_entry (const Writer *self, const Place *place, guint layer)
{
  return (SafeguardSearchEntry){
      .scope = &self->scope,
      .kind = safeguard_search_kind_find (place->owner == NULL ? place->path : ""),
      .pack = self->scope.packs->pdata[layer],
      .node = place->nodes[layer],
      .id = place->id,
      .path = (char *)place->path};
}

/* Adds the row for one layer. If it @is_merged, it leaves out the values that higher layers change.
 */
static void
add_layer (Writer *self, const Place *place, guint layer, const char *title, gboolean is_merged)
{
  SafeguardSearchEntry entry = get_entry (self, place, layer);
  g_autoptr (GHashTable) omitted = g_hash_table_new (NULL, NULL);

  if (entry.node == NULL || entry.node->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (child, entry.node)
    {
      g_autofree char *path = g_strconcat (place->path, "/", child->key, NULL);
      gboolean is_replaced = FALSE;

      for (guint i = 0; is_merged && i < layer; i++)
        is_replaced |= safeguard_node_get (place->nodes[i], child->key) != NULL;
      if (has_own_rows (child) || is_hidden (self, path)
          || (is_replaced && !safeguard_search_is_listed (self->wording, "joined", child->key)
              && !safeguard_search_is_listed (self->wording, "joined", path)))
        g_hash_table_add (omitted, (gpointer)child);
    }

  g_autofree char *text = safeguard_search_make_details (&entry, self->wording, omitted);

  if (*text != '\0' || is_rule (entry.node))
    add_row (self, &entry, title, text);
}

/* (transfer full) */
static char *
make_title (const Writer *self, const Place *place, guint top)
{
  SafeguardSearchEntry entry = get_entry (self, place, top);
  const SafeguardNode *node = entry.node;
  g_autoptr (GString) title = g_string_new (NULL);
  const char *name = NULL;
  guint number = 1;

  for (guint i = top; name == NULL && i < self->scope.packs->len; i++)
    name = safeguard_node_say (place->nodes[i], "name");
  if (place->owner != NULL)
    g_string_printf (title, "%s: ", place->owner);
  if (node->key == NULL
      && (place->owner != NULL || g_strcmp0 (node->parent->key, "rows") == 0
          || safeguard_node_get (node, "id") == NULL))
    {
      for (const SafeguardNode *at = safeguard_node_get_nth_or (node->parent, 0); at != node;
           at = at->next)
        number++;
      safeguard_search_append_label (title, self->wording,
                                     node->parent->key != NULL ? node->parent->key : "part");
      g_string_append_printf (title, " %u%s", number, name != NULL ? ". " : "");
    }
  else if (name == NULL && place->owner == NULL && is_rule (node)
           && !safeguard_search_is_listed (self->wording, "sets", place->path))
    return safeguard_search_make_title (&entry);
  else if (name == NULL)
    safeguard_search_append_label (title, self->wording, place->id);
  else if (g_strcmp0 (node->parent->key, "routes") == 0)
    g_string_append_printf (title, "%s route: ", place->id);
  g_string_append (title, name != NULL ? name : "");
  title->str[0] = g_ascii_toupper (title->str[0]);

  return g_strdup (title->str);
}

static void add_place (Writer *self, const Place *place);

/* Adds the rules inside @place, from the layers @top to @last. */
static void
add_children (Writer *self, const Place *place, guint top, guint last, const char *owner)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint layer = last + 1; layer-- > top;)
    if (place->nodes[layer] != NULL)
      SAFEGUARD_NODE_FOREACH (child, place->nodes[layer])
        {
          const char *id = child->key != NULL ? child->key : safeguard_node_say (child, "id");
          g_autofree char *path = g_strconcat (place->path, "/", id != NULL ? id : "part", NULL);
          g_autofree const SafeguardNode **nodes
              = g_new0 (const SafeguardNode *, self->scope.packs->len);

          if (!has_own_rows (child) || is_hidden (self, path)
              || (id != NULL
                  && ((!is_rule (child) && is_hidden (self, id))
                      || !g_hash_table_add (seen, (char *)id))))
            continue;
          /* A quorum that is set separately replaces the group's own. */
          if (owner != NULL && g_strcmp0 (id, "quorum") == 0
              && safeguard_search_find_rule (&self->scope, "governance.quorum", place->id) != NULL)
            continue;
          for (guint i = top; id != NULL && i <= last; i++)
            nodes[i] = safeguard_node_find_rule (place->nodes[i], id);
          nodes[layer] = child;
          add_place (self, &(Place){path, id != NULL ? id : "part", owner, nodes});
        }
}

static void
add_place (Writer *self, const Place *place)
{
  guint top = 0, n_layers = self->scope.packs->len;

  while (top < n_layers && place->nodes[top] == NULL)
    top++;
  if (top == n_layers)
    return;

  const SafeguardNode *node = place->nodes[top];
  gboolean is_subject = strchr (place->path, '/') == NULL;
  gboolean is_set = safeguard_search_is_listed (self->wording, "sets", place->path);
  gboolean is_merged
      = safeguard_node_get (node, "off") == NULL
        && !safeguard_search_is_listed (self->wording, "replaced", place->path)
        && (is_subject || safeguard_search_is_listed (self->wording, "merged", place->path)
            || (is_set && !is_rule (node)));
  guint last = is_merged ? n_layers - 1 : top;
  g_autofree char *title = make_title (self, place, top);
  const char *subject
      = safeguard_node_say (safeguard_node_get (self->wording, "subjects"), place->path);

  if (is_subject || is_set)
    set_heading (self, is_subject ? 1 : 2, subject != NULL ? subject : title);
  for (guint i = last + 1; i-- > top;)
    add_layer (self, place, i, title, is_merged);
  add_children (self, place, top, last,
                !is_subject && !is_set
                        && (is_rule (node)
                            || (node->kind == SAFEGUARD_NODE_MAP
                                && safeguard_node_get (node, "rows") != NULL))
                    ? title
                    : place->owner);

  /* An overlay cannot relax a national timescale, so the reviewer needs both. */
  if (g_strcmp0 (node->parent->key, "timescales") != 0
      || !safeguard_pack_is_overlay (self->scope.packs->pdata[top]))
    return;
  for (guint i = top + 1; i < n_layers; i++)
    if (place->nodes[i] != NULL && safeguard_pack_is_national (self->scope.packs->pdata[i]))
      {
        add_layer (self, place, i, title, FALSE);
        break;
      }
}

/* Adds a chapter for each key of @map that has none yet. */
static void
add_subjects (Writer *self, const SafeguardNode *map, GHashTable *seen)
{
  g_autofree const SafeguardNode **nodes = g_new (const SafeguardNode *, self->scope.packs->len);

  SAFEGUARD_NODE_FOREACH (subject, map)
    if (!is_hidden (self, subject->key) && g_hash_table_add (seen, (char *)subject->key))
      {
        for (guint i = 0; i < self->scope.packs->len; i++)
          nodes[i] = safeguard_pack_find (self->scope.packs->pdata[i], subject->key);
        add_place (self, &(Place){subject->key, subject->key, NULL, nodes});
      }
}

void
safeguard_search_add_rules (const SafeguardLayers *layers, SafeguardPaper *paper)
{
  static SafeguardDocument *wording;
  g_autoptr (GPtrArray) packs = g_ptr_array_new ();
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  Writer writer
      = {layers, {.packs = packs}, safeguard_step_defaults_load (WORDING, &wording), paper};

  for (guint i = safeguard_layers_get_n_packs (layers); i > 0; i--)
    g_ptr_array_add (packs, safeguard_layers_get_pack (layers, i - 1));
  safeguard_paper_add_heading (paper, 1, "Every rule and its source");
  SAFEGUARD_NODE_FOREACH (paragraph, safeguard_node_get (writer.wording, "introduction"))
    safeguard_paper_add_paragraph (paper, paragraph->text);
  add_subjects (&writer, safeguard_node_get (writer.wording, "subjects"), seen);
  for (guint i = 0; i < packs->len; i++)
    add_subjects (&writer, safeguard_pack_get_root (packs->pdata[i]), seen);
  set_heading (&writer, 1, NULL);
}
