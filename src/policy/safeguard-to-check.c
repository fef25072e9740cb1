/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the source documents that need checking, with the rules that depend on each. */
#include "safeguard-to-check-private.h"

#include <string.h>

#include "safeguard-cited-editions-private.h"
#include "safeguard-authorities-private.h"
#include "safeguard-compare-private.h"
#include "safeguard-headline-private.h"
#include "safeguard-policy-private.h"

#define DAYS_OF_A_YEAR 365

/* The worst first. */
typedef enum
{
  NOT_READ,
  READ_LONG_AGO,
  NOT_CHECKED,
  READ_IN_PART,
  SETTLED
} State;

static const char *const states[] = {"not-read", "read-long-ago", "not-checked", "read-in-part"};

/* The strings are borrowed from the packs. */
typedef struct
{
  const char *edition, *section, *name, *value, *because;
  State state;
} Rule;

typedef struct
{
  const char *title, *url, *because;
  SafeguardDayNumber read;
  State state;
  GHashTable *areas; /* whose answers depend on it */
  GArray *rules;
  guint n_limits;
} Document;

/* A pack that is in use. */
typedef struct
{
  const SafeguardPack *pack;
  const SafeguardPack *carrier; /* the newer edition that carries its rules over, or NULL */
  GPtrArray *areas;
} Use;

typedef struct
{
  SafeguardDayNumber day;
  GPtrArray *uses;
  GHashTable *use_of; /* the id of a pack -> Use */
  GPtrArray *documents;
  GHashTable *document_of; /* its title and address -> Document */
} Listing;

static void
use_free (gpointer data)
{
  Use *use = data;

  safeguard_pack_unref ((SafeguardPack *)use->pack);
  if (use->carrier != NULL)
    safeguard_pack_unref ((SafeguardPack *)use->carrier);
  g_ptr_array_unref (use->areas);
  g_free (use);
}

static void
document_free (gpointer data)
{
  Document *document = data;

  g_hash_table_unref (document->areas);
  g_array_unref (document->rules);
  g_free (document);
}

/* --- which packs each area uses */

static SafeguardPack *
find_carrier (const SafeguardLayers *layers, const SafeguardPack *pack)
{
  const char *because;

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    if (g_strcmp0 (
            safeguard_pack_get_carries_over (safeguard_layers_get_pack (layers, i), &because),
            safeguard_pack_get_id (pack))
        == 0)
      return safeguard_pack_ref (safeguard_layers_get_pack (layers, i));

  return NULL;
}

static gboolean
add_area (Listing *self, SafeguardCatalogue *catalogue, const char *area, GError **error)
{
  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_get_lapsed_on (catalogue, area, self->day, error);
  const SafeguardLayers *layers = policy != NULL ? safeguard_policy_peek_layers (policy) : NULL;

  for (guint i = 0; layers != NULL && i < safeguard_layers_get_n_packs (layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);
      Use *use = g_hash_table_lookup (self->use_of, safeguard_pack_get_id (pack));

      if (use == NULL)
        {
          use = g_new (Use, 1);
          *use = (Use){safeguard_pack_ref (pack), find_carrier (layers, pack), g_ptr_array_new ()};
          g_ptr_array_add (self->uses, use);
          g_hash_table_insert (self->use_of, (gpointer)safeguard_pack_get_id (pack), use);
        }
      g_ptr_array_add (use->areas, (gpointer)area);
    }

  return policy != NULL;
}

/* Every local authority, and any other area that has a user's pack on that date. */
static gboolean
add_areas (Listing *self, SafeguardCatalogue *catalogue, guint *n_areas, GError **error)
{
  SafeguardEditions *editions = safeguard_catalogue_peek_editions (catalogue);
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (const char *const *name = safeguard_authorities_get_names (); *name != NULL; name++)
    {
      const char *area = safeguard_authorities_find (*name)->id;

      if (g_hash_table_add (seen, (gpointer)area) && !add_area (self, catalogue, area, error))
        return FALSE;
    }
  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      const SafeguardPack *pack = safeguard_editions_get_pack (editions, i);
      const char *area = safeguard_pack_get_area (pack);

      if (!safeguard_pack_is_published (pack) && safeguard_pack_get_from (pack) <= self->day
          && !g_hash_table_contains (self->use_of, safeguard_pack_get_id (pack))
          && g_hash_table_add (seen, (gpointer)area) && !add_area (self, catalogue, area, error))
        return FALSE;
    }
  *n_areas = g_hash_table_size (seen);

  return TRUE;
}

/* --- which rules are unchecked */

static gboolean
is_unread (const SafeguardNode *node)
{
  const char *verified = safeguard_node_say (node, "verified");

  return verified != NULL && g_ascii_strcasecmp (verified, "false") == 0;
}

/* 0 if it has no valid date. The pack's check reports an invalid one. */
static SafeguardDayNumber
day_of (const SafeguardNode *map, const char *key)
{
  const char *text = safeguard_node_say (map, key);
  SafeguardDayNumber day = 0;

  return text != NULL && safeguard_day_number_parse (text, NULL, &day, NULL) ? day : 0;
}

static SafeguardDayNumber
find_read (const SafeguardPack *pack, const SafeguardNode *source)
{
  const SafeguardReadInPart *part = safeguard_pack_get_in_part (pack);
  SafeguardDayNumber day = day_of (source, "read"), endorsed = 0;

  if (day == 0)
    day = part != NULL ? part->read : day_of (safeguard_pack_find (pack, "status"), "read");
  safeguard_pack_get_endorsed_by (pack, &endorsed);

  return MAX (day, endorsed);
}

static Document *
find_document (Listing *self, const SafeguardNode *source)
{
  const char *title = safeguard_node_say (source, "title"),
             *url = safeguard_node_say (source, "check-at");

  url = url != NULL ? url : safeguard_node_say (source, "url");

  g_autofree char *key = g_strjoin ("\n", title, url, NULL);
  Document *document = g_hash_table_lookup (self->document_of, key);

  if (document != NULL)
    return document;
  document = g_new (Document, 1);
  *document = (Document){title, url, .state = SETTLED,
                         .areas = g_hash_table_new (g_str_hash, g_str_equal),
                         .rules = g_array_new (FALSE, FALSE, sizeof (Rule))};
  g_ptr_array_add (self->documents, document);
  g_hash_table_insert (self->document_of, g_steal_pointer (&key), document);

  return document;
}

static const char *
name_rule (const SafeguardNode *rule)
{
  const char *name = safeguard_node_say (rule, "name");

  name = name != NULL ? name : safeguard_node_say (rule, "id");
  for (; name == NULL && rule != NULL; rule = rule->parent)
    name = rule->key;

  return name;
}

/* The first of the three nodes that is marked `verified: false`, or NULL. */
static const SafeguardNode *
find_unread (const SafeguardNode *cite, const SafeguardNode *rule, const SafeguardNode *source)
{
  return is_unread (cite) ? cite : is_unread (rule) ? rule : is_unread (source) ? source : NULL;
}

static void
add_citation (Listing *self,
              const Use *use,
              const char *section,
              const SafeguardNode *rule,
              const SafeguardNode *cite)
{
  const SafeguardPack *pack = use->pack;
  const SafeguardNode *place = safeguard_pack_find_cited_place (use->pack, cite, &pack);
  const Use *cited = g_hash_table_lookup (self->use_of, safeguard_pack_get_id (pack));
  const char *id = safeguard_node_say (
      safeguard_node_get (place, "document") != NULL ? place : cite, "document");
  const char *carried = NULL;
  const SafeguardNode *source
      = id != NULL ? safeguard_node_get (safeguard_pack_find (pack, "sources"), id) : NULL;
  const SafeguardNode *newer
      = source != NULL && cited->carrier != NULL
            ? safeguard_node_get (safeguard_pack_find (cited->carrier, "sources"), id)
            : NULL;

  if (safeguard_node_say (source, "title") == NULL)
    return;
  /* Rules that are carried over must be checked against the newer document. */
  if (safeguard_node_say (newer, "title") != NULL)
    {
      pack = cited->carrier;
      source = newer;
      safeguard_pack_get_carries_over (pack, &carried);
    }

  const SafeguardNode *unread = find_unread (place, rule, source);
  SafeguardDayNumber read = find_read (pack, source);
  gboolean is_contact = strcmp (section, "contacts") == 0 && rule->parent->parent->parent == NULL;
  SafeguardDayNumber checked = MAX (day_of (rule, "checked"), read);
  const char *value = safeguard_node_say (rule, is_contact ? "telephone" : "limit");
  Rule found
      = {.edition = safeguard_pack_get_id (use->pack),
         .section = section,
         .name = name_rule (rule),
         .value = value,
         .because
         = carried != NULL && is_unread (source) ? carried : safeguard_node_say (unread, "because"),
         .state = unread != NULL                                         ? NOT_READ
                  : checked != 0 && checked + DAYS_OF_A_YEAR < self->day ? READ_LONG_AGO
                  : is_contact && checked == 0                           ? NOT_CHECKED
                  : safeguard_pack_get_in_part (pack) != NULL && day_of (source, "read") == 0
                      ? READ_IN_PART
                      : SETTLED};

  if (found.state == SETTLED)
    return;

  Document *document = find_document (self, source);
  const Rule *last = document->rules->len > 0
                         ? &g_array_index (document->rules, Rule, document->rules->len - 1)
                         : NULL;

  /* A rule may cite two places of one document. */
  if (last != NULL && last->name == found.name && last->edition == found.edition)
    return;
  if (found.state < document->state)
    {
      document->state = found.state;
      document->because = found.because;
      document->read = found.state == NOT_READ ? 0 : checked;
    }
  if (is_unread (source) && safeguard_node_say (source, "because") != NULL)
    document->because = safeguard_node_say (source, "because");
  for (guint i = 0; (last == NULL || last->edition != found.edition) && i < use->areas->len; i++)
    g_hash_table_add (document->areas, use->areas->pdata[i]);
  document->n_limits += strcmp (section, "timescales") == 0;
  g_array_append_val (document->rules, found);
}

/* Skips `readings`, because they are only shown with the rule that applies. */
static void
add_rules (Listing *self, const Use *use, const char *section, const SafeguardNode *node)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    if (g_strcmp0 (child->key, "cite") != 0)
      {
        if (child->key == NULL
            || !(g_str_has_prefix (child->key, "x-") || g_str_equal (child->key, "readings")))
          add_rules (self, use, section, child);
      }
    else if (child->kind != SAFEGUARD_NODE_LIST)
      add_citation (self, use, section, node, child);
    else
      SAFEGUARD_NODE_FOREACH (cite, child)
        add_citation (self, use, section, node, cite);
}

/* --- the list */

/* The documents that most areas use come first. Then come those with the most timescales, because a
 * wrong due date can delay help for a child. */
static int
compare_documents (gconstpointer a, gconstpointer b)
{
  const Document *one = *(Document *const *)a, *other = *(Document *const *)b;
  int by = (int)g_hash_table_size (other->areas) - (int)g_hash_table_size (one->areas);

  by = by != 0 ? by : (int)other->n_limits - (int)one->n_limits;
  by = by != 0 ? by : (int)other->rules->len - (int)one->rules->len;

  return by != 0 ? by : strcmp (one->title, other->title);
}

static int
rank_of (const Rule *rule)
{
  return strcmp (rule->section, "timescales") == 0   ? 0
         : strcmp (rule->section, "contacts") == 0   ? 1
         : strcmp (rule->section, "thresholds") == 0 ? 2
                                                     : 3;
}

static int
compare_rules (gconstpointer a, gconstpointer b)
{
  return rank_of (a) - rank_of (b);
}

static void
write_document (Document *document, guint n_areas, SafeguardJson *builder)
{
  guint n;
  g_autofree const char **areas
      = (const char **)g_hash_table_get_keys_as_array (document->areas, &n);

  qsort (areas, n, sizeof (char *), safeguard_compare_strings);
  g_array_sort (document->rules, compare_rules);
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "document", document->title);
  safeguard_json_add_text (builder, "url", document->url);
  safeguard_json_add_text (builder, "state", states[document->state]);
  safeguard_json_add_text (builder, "because", document->because);
  safeguard_json_add_day (builder, "read", document->read);
  safeguard_json_add_boolean (builder, "every_area", n == n_areas);
  safeguard_json_add_texts (builder, "areas", areas);
  safeguard_json_begin_list (builder, "rules");
  SAFEGUARD_ARRAY_FOREACH (const Rule, rule, document->rules)
    {
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "edition", rule->edition);
      safeguard_json_add_text (builder, "section", rule->section);
      safeguard_json_add_text (builder, "name", rule->name);
      safeguard_json_add_text (builder, "value", rule->value);
      safeguard_json_add_text (builder, "state", states[rule->state]);
      safeguard_json_add_text (builder, "because", rule->because);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}

gboolean
safeguard_to_check_write (SafeguardCatalogue *catalogue,
                          SafeguardDayNumber day,
                          SafeguardJson *builder,
                          GError **error)
{
  g_autoptr (GPtrArray) uses = g_ptr_array_new_with_free_func (use_free);
  g_autoptr (GPtrArray) documents = g_ptr_array_new_with_free_func (document_free);
  g_autoptr (GHashTable) use_of = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) document_of
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Listing self = {.day = day,
                  .uses = uses,
                  .use_of = use_of,
                  .documents = documents,
                  .document_of = document_of};
  guint n_areas;

  if (!add_areas (&self, catalogue, &n_areas, error))
    return FALSE;
  for (guint i = 0; i < uses->len; i++)
    {
      const Use *use = uses->pdata[i];

      SAFEGUARD_NODE_FOREACH (section, safeguard_pack_get_root (use->pack))
        if (!g_str_has_prefix (section->key, "x-") && !g_str_equal (section->key, "gaps"))
          add_rules (&self, use, section->key, section);
    }

  g_ptr_array_sort (documents, compare_documents);
  safeguard_json_begin_list (builder, "to_check");
  for (guint i = 0; i < documents->len; i++)
    write_document (documents->pdata[i], n_areas, builder);
  safeguard_json_end_array (builder);

  g_autofree char *headline
      = g_strdup_printf (documents->len == 1 ? "%u document to check."
                                             : "%u documents to check, with the most used first.",
                         documents->len);

  safeguard_headline_keep (builder, NULL, documents->len > 0 ? headline : "Nothing to check.",
                           NULL);

  return TRUE;
}
