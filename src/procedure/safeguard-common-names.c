/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-common-names-private.h"

#include <string.h>

#include "safeguard-tokens-private.h"

typedef struct
{
  SafeguardCalledKind kind;
  const char *name;
  const char *ids; /* with bars between them */
  const char *works_for;
  const char *said;
} Entry;

static const Entry entries[] = {
#define CALLED(kind, name, ids, works_for, said)                                                   \
  {SAFEGUARD_CALLED_##kind, name, ids, works_for, said},
#include "safeguard-common-names.def"
#undef CALLED
};

typedef struct
{
  SafeguardCommonName parent;
  const Entry *entry;
  const Entry *other;      /* a second entry with the same name, or NULL */
  gboolean after_any_name; /* it can follow any name, as "NHS trust" can */
} Said;

typedef struct
{
  GHashTable *exact;    /* "paramedics" and "paramedic" differ */
  GPtrArray *spellings; /* its keys, in order */
} Index;

/* --- words */

/* "A&E", "the Children’s Services" as "a and e", "childrens services" */
static char *
make_plain (const char *said)
{
  g_autoptr (GPtrArray) words = safeguard_tokens_split (said);

  if (words->len > 0 && g_str_equal (words->pdata[0], "the"))
    g_ptr_array_remove_index (words, 0);

  return safeguard_tokens_join (words);
}

static const char *
get_first_id (const char *ids)
{
  g_autofree char *id = g_strndup (ids, strcspn (ids, "|"));

  return *id != '\0' ? g_intern_string (id) : NULL;
}

static void
add_spelling (Index *index, const Entry *entry, const char *text, const char *ending)
{
  g_autofree char *plain = make_plain (text);
  g_autofree char *whole = g_strconcat (plain, ending, NULL);
  Said *said = g_hash_table_lookup (index->exact, whole);

  if (said != NULL)
    {
      if (said->entry != entry)
        said->other = entry;
      return;
    }

  said = g_new (Said, 1);
  *said = (Said){
      {get_first_id (entry->ids), get_first_id (entry->works_for)}, entry, NULL, *text == '*'};
  g_ptr_array_add (index->spellings, whole);
  g_hash_table_insert (index->exact, g_steal_pointer (&whole), said);
}

/* Many hold one post: "social workers". */
static gpointer
index_entries (gpointer data)
{
  Index *index = g_new (Index, 1);

  *index = (Index){g_hash_table_new (g_str_hash, g_str_equal), g_ptr_array_new ()};
  for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
    {
      g_auto (GStrv) all = g_strsplit (entries[i].said, "|", -1);

      for (guint j = 0; all[j] != NULL; j++)
        {
          add_spelling (index, &entries[i], all[j], "");
          if (entries[i].kind == SAFEGUARD_CALLED_POST)
            add_spelling (index, &entries[i], all[j], "s");
        }
    }

  return index;
}

static const Index *
get_index (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, index_entries, NULL);
}

/* From normalised words to the first entry that has them. An exact name does not need this. */
static gpointer
index_words (gpointer data)
{
  const Index *index = get_index ();
  GHashTable *table = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < index->spellings->len; i++)
    {
      g_autofree char *words = safeguard_tokens_normalise (index->spellings->pdata[i]);

      if (!g_hash_table_contains (table, words))
        g_hash_table_insert (table, g_steal_pointer (&words),
                             g_hash_table_lookup (index->exact, index->spellings->pdata[i]));
    }

  return table;
}

const SafeguardCommonName *
safeguard_common_names_find (const char *said)
{
  g_autofree char *plain = make_plain (said);

  return g_hash_table_lookup (get_index ()->exact, plain);
}

const SafeguardCommonName *
safeguard_common_names_find_words (const GPtrArray *words)
{
  static GOnce once = G_ONCE_INIT;
  g_autofree char *joined = safeguard_tokens_join (words);

  return g_hash_table_lookup (g_once (&once, index_words, NULL), joined);
}

const SafeguardCommonName *
safeguard_common_names_find_ending (const char *said)
{
  g_autofree char *plain = make_plain (said);

  for (const char *blank = strchr (plain, ' '); blank != NULL; blank = strchr (blank + 1, ' '))
    {
      const Said *found = g_hash_table_lookup (get_index ()->exact, blank + 1);

      if (found != NULL && found->after_any_name)
        return &found->parent;
    }

  return NULL;
}

/* --- whom a policy has */

static const char *
find_first (const char *ids, SafeguardKnowsId knows, gconstpointer policy)
{
  if (strchr (ids, '|') == NULL)
    return *ids != '\0' ? knows (policy, ids) : NULL;

  g_auto (GStrv) all = g_strsplit (ids, "|", -1);
  const char *found = NULL;

  for (guint i = 0; found == NULL && all[i] != NULL; i++)
    found = *all[i] != '\0' ? knows (policy, all[i]) : NULL;

  return found;
}

static const char *
find_id (const Entry *entry, SafeguardKnowsId knows, gconstpointer policy, gboolean *leads_to)
{
  const char *own = find_first (entry->ids, knows, policy);

  *leads_to = own == NULL;

  return own != NULL ? own : find_first (entry->works_for, knows, policy);
}

void
safeguard_common_name_look_up (const SafeguardCommonName *self,
                               SafeguardKnowsId knows,
                               gconstpointer policy,
                               SafeguardCalled *out)
{
  const Said *said = (const Said *)self;

  *out = (SafeguardCalled){0};
  if (said == NULL)
    return;
  out->kind = said->entry->kind;
  out->name = said->entry->name;
  out->id = find_id (said->entry, knows, policy, &out->leads_to);
  out->agency = find_first (said->entry->works_for, knows, policy);
  if (said->other == NULL)
    return;

  gboolean leads_to;
  const char *other = find_id (said->other, knows, policy, &leads_to);

  if (g_strcmp0 (out->id, other) == 0)
    return;
  out->or_name = said->other->name;
  out->id = NULL;
}

/* --- messages */

char *
safeguard_called_to_text (const SafeguardCalled *self)
{
  return g_strconcat (self->name,
                      self->kind == SAFEGUARD_CALLED_TEAM     ? " is part of"
                      : self->kind == SAFEGUARD_CALLED_AGENCY ? " comes under"
                                                              : " works for",
                      NULL);
}

char *
safeguard_called_explain (const SafeguardCalled *self, const char *area)
{
  if (self->name == NULL)
    return NULL;
  if (self->or_name != NULL)
    return g_strdup_printf ("it could be %s or %s", self->name, self->or_name);
  if (self->of_elsewhere)
    return g_strdup_printf ("that name refers to another place. Ask for %s in %s instead",
                            self->name, area);

  return g_strdup_printf ("the policy for %s does not list %s", area, self->name);
}
