/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes a search entry for each rule in the packs, with a weight for each of its words. */
#include "safeguard-search-index-private.h"

#include <string.h>

#include "safeguard-rule-paths-private.h"

/* How much a word counts, by where it is. */
#define IN_NAME 100
#define IN_ID 80
#define IN_KIND 70
#define IN_CITATION 60
#define IN_TEXT 45
#define IN_CONTEXT 25
#define SYNONYM_PER_CENT 85

typedef struct
{
  const SafeguardSearchScope *scope;
  SafeguardSearchWords *words; /* may be NULL */
  GPtrArray *entries;
  GHashTable *by_path; /* the entries of higher layers; NULL for a rule that is switched off */
  SafeguardPack *pack;
  GString *path;
} Walk;

/* Parts that describe the pack itself, or the wording of other commands' answers. */
static gboolean
is_left_out (const char *key)
{
  static const char *const keys[] = {"calendar",
                                     "carries-over",
                                     "duty-sources",
                                     "earlier-editions",
                                     "event-names",
                                     "first-screen",
                                     "first-screens",
                                     "in-force",
                                     "replaced",
                                     "timescale-words",
                                     "order-of-questions",
                                     "sources",
                                     "status",
                                     "because",
                                     "verified",
                                     "when",
                                     "documents",
                                     "record-documents",
                                     "fields",
                                     "record-steps",
                                     "task-outcomes",
                                     "casework",
                                     NULL};

  return key != NULL && (g_str_has_prefix (key, "x-") || g_strv_contains (keys, key));
}

static void
weigh_stems (SafeguardSearchEntry *entry, const GPtrArray *stems, guint weight)
{
  for (guint i = 0; i < stems->len; i++)
    {
      SafeguardStem *stem = stems->pdata[i];
      guint before = GPOINTER_TO_UINT (g_hash_table_lookup (entry->weights, stem));

      if (before == 0)
        stem->n_entries++;
      if (weight > before)
        g_hash_table_insert (entry->weights, stem, GUINT_TO_POINTER (weight));
    }
}

static void
add_text (Walk *walk, SafeguardSearchEntry *entry, const char *text, guint weight)
{
  if (text == NULL || walk->words == NULL)
    return;

  g_autoptr (GPtrArray) stems = safeguard_search_words_read (walk->words, text);
  g_autoptr (GPtrArray) synonyms = safeguard_search_words_expand (stems);

  weigh_stems (entry, stems, weight);
  weigh_stems (entry, synonyms, weight * SYNONYM_PER_CENT / 100);
  if (weight >= IN_ID)
    g_ptr_array_add (entry->names, g_steal_pointer (&stems));
}

/* Adds the values at @node and below it. */
static void
add_all (Walk *walk, SafeguardSearchEntry *entry, const SafeguardNode *node, guint weight)
{
  if (node == NULL)
    return;
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    add_text (walk, entry, node->text, weight);
  else
    SAFEGUARD_NODE_FOREACH (child, node)
      add_all (walk, entry, child, weight);
}

/* The quorum of a body, if it has rows. It is a rule of its own. */
static gboolean
is_quorum (const SafeguardNode *node)
{
  return (g_strcmp0 (node->key, "quorum") == 0 || g_strcmp0 (node->parent->key, "quorum") == 0)
         && safeguard_node_get (node, "rows") != NULL;
}

/* A rule has a name, or else a citation. The rows and readings of a rule are part of that rule. */
static gboolean
is_rule (const SafeguardNode *node, const SafeguardSearchEntry *owner)
{
  return node->kind == SAFEGUARD_NODE_MAP && safeguard_rule_get_id (node) != NULL
         && (safeguard_node_say (node, "name") != NULL || safeguard_node_say (node, "ask") != NULL
             || is_quorum (node) || (owner == NULL && safeguard_node_get (node, "cite") != NULL));
}

static SafeguardSearchEntry *
new_entry (Walk *walk, const SafeguardNode *node, const char *id)
{
  SafeguardSearchEntry *entry = g_new (SafeguardSearchEntry, 1);

  *entry = (SafeguardSearchEntry){
      .scope = walk->scope,
      .kind = safeguard_search_kind_find (walk->path->str),
      .pack = walk->pack,
      .node = node,
      .path = g_strdup (walk->path->str),
      .names = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref),
      .weights = g_hash_table_new (NULL, NULL),
      .position = walk->entries->len,
  };
  entry->id = entry->path + walk->path->len - strlen (id);
  g_ptr_array_add (walk->entries, entry);

  return entry;
}

/* "The rapid review is with the Panel" has the same stems as "rapid review panel". */
static gboolean
is_sentence (const char *title)
{
  static const char *const verbs[] = {" is ", " are ", " was ", " were ", " has ", " have "};

  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    if (strstr (title, verbs[i]) != NULL)
      return TRUE;

  return FALSE;
}

/* "Common Assessment Framework (CAF)" is known by either half. */
static void
add_titles (Walk *walk, SafeguardSearchEntry *entry)
{
  const char *bracket = g_str_has_suffix (entry->title, ")") ? strstr (entry->title, " (") : NULL;
  g_autofree char *first
      = bracket != NULL ? g_strndup (entry->title, (gsize)(bracket - entry->title)) : NULL;
  g_auto (GStrv) terms
      = entry->kind->titles != NULL ? g_strsplit (entry->kind->titles, "|", -1) : NULL;

  add_text (walk, entry, entry->title, IN_NAME);
  add_text (walk, entry, first, IN_NAME);
  /* The brackets of a contact have its council or its hours, and not another name. */
  if (!safeguard_search_kind_is (entry->kind, "contact"))
    add_text (walk, entry, bracket, IN_NAME);
  for (char **term = terms; term != NULL && *term != NULL; term++)
    add_text (walk, entry, *term, IN_NAME);
  entry->n_titles = entry->names->len;
  entry->is_sentence = walk->words != NULL && is_sentence (entry->title);
}

/* Anyone who asks for a telephone number most likely wants the one for concerns about a child. */
static void
add_words_of_front_door (Walk *walk, SafeguardSearchEntry *entry)
{
  add_text (walk, entry, "telephone number", IN_ID);
  add_text (walk, entry, "call ring contact", IN_KIND);
  add_text (walk, entry, "report a concern, referral", IN_TEXT);
}

void
safeguard_search_add_contact (SafeguardSearchIndex *index,
                              const SafeguardSearchScope *scope,
                              const char *id,
                              const char *title,
                              const char *hours,
                              const char *text,
                              GListModel *citations)
{
  g_autoptr (GString) path = g_string_append (g_string_new ("contacts/"), id);
  Walk walk = {.scope = scope,
               .words = index->words,
               .entries = index->entries,
               .by_path = NULL,
               .pack = NULL,
               .path = path};
  SafeguardSearchEntry *entry = new_entry (&walk, NULL, id);

  entry->title = g_strdup (title);
  entry->title[0] = g_ascii_toupper (title[0]);
  entry->text = g_strdup (text);
  entry->citations = g_object_ref (citations);
  add_titles (&walk, entry);
  add_words_of_front_door (&walk, entry);
  add_text (&walk, entry, hours, IN_NAME);
  add_text (&walk, entry, text, IN_TEXT);
  add_text (&walk, entry, scope->area, IN_CONTEXT);
}

static SafeguardSearchEntry *
add_entry (Walk *walk, const SafeguardNode *node, const SafeguardSearchEntry *owner)
{
  gboolean is_in_body = owner != NULL && is_quorum (node);
  SafeguardSearchEntry *entry
      = new_entry (walk, node, is_in_body ? owner->id : safeguard_rule_get_id (node));

  entry->title = safeguard_search_make_title (entry);
  g_hash_table_insert (walk->by_path, g_strdup (entry->path), entry);
  add_titles (walk, entry);
  if (safeguard_node_get (node, "concerns") != NULL
      && safeguard_node_get (node, "telephone") != NULL)
    add_words_of_front_door (walk, entry);
  /* A heading such as "police-contribution" says less than the contributor that it is for. */
  add_text (walk, entry, entry->id,
            safeguard_search_kind_is (entry->kind, "fund heading") || is_quorum (node) ? IN_KIND
                                                                                       : IN_ID);
  add_text (walk, entry, entry->kind->words, IN_KIND);
  add_text (walk, entry, owner != NULL ? owner->title : NULL, IN_CONTEXT);
  add_text (walk, entry, safeguard_pack_get_area (walk->pack), IN_CONTEXT);

  return entry;
}

/* A rule that cites a section is a better answer than one that mentions it. */
static void
add_sections (Walk *walk, SafeguardSearchEntry *entry, const char *cited)
{
  g_auto (GStrv) words
      = cited != NULL && walk->words != NULL && strpbrk (cited, "0123456789") != NULL
            ? safeguard_search_split (cited)
            : NULL;

  for (char **word = words; word != NULL && *word != NULL; word++)
    if (g_str_has_prefix (*word, SAFEGUARD_SEARCH_SECTION))
      add_text (walk, entry, *word, IN_CITATION);
}

static void
add_citation (Walk *walk, SafeguardSearchEntry *entry, const SafeguardNode *cite)
{
  for (guint i = 0; i < (cite->kind == SAFEGUARD_NODE_LIST ? cite->n_children : 1); i++)
    {
      const SafeguardNode *one = safeguard_node_get_nth_or (cite, i);

      add_text (walk, entry, safeguard_node_say (one, "section"), IN_CONTEXT);
      add_sections (walk, entry, safeguard_node_say (one, "section"));
      add_text (walk, entry, safeguard_node_say (one, "paragraph"), IN_CONTEXT);
    }
}

static void visit (Walk *walk, const SafeguardNode *node, SafeguardSearchEntry *owner);

/* Visits a body's quorum under the path that a higher layer would use to replace it. */
static void
visit_quorum (Walk *walk, const SafeguardNode *node, SafeguardSearchEntry *body)
{
  g_autoptr (GString) path = g_string_append (g_string_new ("governance/quorum/"), body->id);
  Walk inner = *walk;

  inner.path = path;
  visit (&inner, node, body);
}

static void
visit_children (Walk *walk, const SafeguardNode *node, SafeguardSearchEntry *owner)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      gsize length = walk->path->len;
      const char *id = safeguard_rule_get_id (child);

      if (is_left_out (child->key))
        continue;
      if (owner != NULL && is_quorum (child))
        {
          visit_quorum (walk, child, owner);
          continue;
        }
      if (id != NULL)
        g_string_append (length > 0 ? g_string_append_c (walk->path, '/') : walk->path, id);
      visit (walk, child, owner);
      g_string_truncate (walk->path, length);
    }
}

/* A higher layer has replaced this rule. People may still use the names that it had. */
static void
keep_names (Walk *walk, const SafeguardNode *node, SafeguardSearchEntry *higher)
{
  add_all (walk, higher, safeguard_node_get (node, "name"), IN_ID);
  add_all (walk, higher, safeguard_node_get (node, "also"), IN_NAME);
}

/* @owner is the nearest rule that @node is part of, or NULL. */
static void
visit (Walk *walk, const SafeguardNode *node, SafeguardSearchEntry *owner)
{
  gpointer higher;

  if (g_strcmp0 (node->key, "cite") == 0)
    {
      if (owner != NULL)
        add_citation (walk, owner, node);
    }
  else if (safeguard_node_get (node, "off") != NULL)
    {
      if (!g_hash_table_contains (walk->by_path, walk->path->str))
        g_hash_table_insert (walk->by_path, g_strdup (walk->path->str), NULL);
    }
  else if (!is_rule (node, owner))
    {
      if (owner != NULL && node->kind != SAFEGUARD_NODE_SCALAR)
        add_text (walk, owner, node->key, IN_CONTEXT);
      if (owner != NULL && g_strcmp0 (node->key, "also") == 0)
        add_all (walk, owner, node, IN_NAME);
      else if (node->kind != SAFEGUARD_NODE_SCALAR)
        visit_children (walk, node, owner);
      else if (owner != NULL)
        add_text (walk, owner, node->text, IN_TEXT);
    }
  else if (!g_hash_table_lookup_extended (walk->by_path, walk->path->str, NULL, &higher))
    visit_children (walk, node, add_entry (walk, node, owner));
  else if (higher != NULL)
    keep_names (walk, node, higher);
}

/* The other names of a body, seat or agency are listed under "actors". */
static void
add_names_of_actors (Walk *walk, guint first)
{
  for (guint i = first; i < walk->entries->len; i++)
    {
      SafeguardSearchEntry *entry = walk->entries->pdata[i];

      for (guint p = 0; entry->kind->more == SAFEGUARD_MORE_WHO && p < walk->scope->packs->len; p++)
        {
          const SafeguardNode *actors
              = safeguard_pack_find (walk->scope->packs->pdata[p], "actors");

          keep_names (walk, safeguard_node_get (actors, entry->id), entry);
        }
    }
}

void
safeguard_search_add_entries (const SafeguardSearchScope *scope,
                              SafeguardSearchWords *words,
                              GPtrArray *entries)
{
  g_autoptr (GHashTable) by_path = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GString) path = g_string_new (NULL);
  Walk walk = {.scope = scope,
               .words = words,
               .entries = entries,
               .by_path = by_path,
               .pack = NULL,
               .path = path};
  guint first = entries->len;

  for (guint i = 0; i < scope->packs->len; i++)
    {
      walk.pack = scope->packs->pdata[i];
      visit_children (&walk, safeguard_pack_get_root (walk.pack), NULL);
    }
  if (words != NULL)
    add_names_of_actors (&walk, first);
}

void
safeguard_search_entry_free (gpointer item)
{
  SafeguardSearchEntry *entry = item;

  g_free (entry->path);
  g_free (entry->title);
  g_free (entry->text);
  g_clear_object (&entry->citations);
  g_ptr_array_unref (entry->names);
  g_hash_table_unref (entry->weights);
  g_free (entry);
}
