/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-common-names-private.h"

#include <string.h>

#include "safeguard-places-private.h"

/* No real name is this long. */
#define MAX_LENGTH 200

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
  const Entry *entry;
  const Entry *other;      /* a second entry with the same name, or NULL */
  gboolean after_any_name; /* it can follow any name, as "NHS trust" can */
} Said;

/* --- words */

/* "A&E", "the Children’s Services" as "a and e", "childrens services" */
static char *
make_plain (const char *said)
{
  static const char apostrophe[] = "\xe2\x80\x99";
  GString *text = g_string_new (NULL);

  for (const char *c = said; *c != '\0'; c++)
    {
      if (*c == *apostrophe && g_str_has_prefix (c, apostrophe))
        c += strlen (apostrophe) - 1;
      else if (g_ascii_isalnum (*c) || (guchar)*c >= 0x80)
        g_string_append_c (text, g_ascii_tolower (*c));
      else if (*c == '&')
        g_string_append (text, " and ");
      else if (*c != '\'' && *c != '.')
        g_string_append_c (text, ' ');
    }

  if (strchr (text->str, ' ') == NULL && strcmp (text->str, "the") != 0)
    return g_string_free (text, FALSE);

  /* One blank between two words. */
  g_auto (GStrv) words = g_strsplit (text->str, " ", -1);
  g_string_truncate (text, 0);
  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '\0' && !(text->len == 0 && strcmp (words[i], "the") == 0))
      g_string_append (g_string_append (text, text->len > 0 ? " " : ""), words[i]);

  return g_string_free (text, FALSE);
}

static void
add_spelling (GHashTable *index, const Entry *entry, const char *text, const char *ending)
{
  g_autofree char *plain = make_plain (text);
  char *whole = g_strconcat (plain, ending, NULL);
  Said *said = g_hash_table_lookup (index, whole);

  if (said == NULL)
    {
      said = g_new0 (Said, 1);
      said->entry = entry;
      said->after_any_name = *text == '*';
      g_hash_table_insert (index, whole, said);
      return;
    }
  if (said->entry != entry)
    said->other = entry;
  g_free (whole);
}

/* Many hold one post: "social workers". */
static gpointer
index_entries (gpointer data)
{
  GHashTable *index = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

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

/* Finds @plain, which may be a plural. */
static const Said *
find_spelling (const char *plain)
{
  static GOnce once = G_ONCE_INIT;

  return g_hash_table_lookup (g_once (&once, index_entries, NULL), plain);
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

static void
fill (const Said *said, SafeguardKnowsId knows, gconstpointer policy, SafeguardCalled *out)
{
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

/* A child's hospital or school can be in any area. */
static gboolean
is_of_one_area (const Entry *entry)
{
  static const char *const of_areas[]
      = {"local-authority", "police", "health", "partnership", "youth-offending-team"};

  for (guint i = 0; i < G_N_ELEMENTS (of_areas); i++)
    if (g_str_has_prefix (entry->ids, of_areas[i]) || strcmp (entry->works_for, of_areas[i]) == 0)
      return TRUE;

  return FALSE;
}

static gboolean
is_of_council (const Entry *entry)
{
  return strstr (entry->ids, "local-authority") != NULL
         || strstr (entry->works_for, "local-authority") != NULL;
}

/* Whether the entry can follow @place. @elsewhere is set if that is outside @area. */
static gboolean
is_meant (const Said *said, const char *place, const char *area, gboolean *elsewhere)
{
  SafeguardPlaceMatch where = safeguard_place_of (place, area, is_of_council (said->entry));

  *elsewhere = is_of_one_area (said->entry) && where != SAFEGUARD_PLACE_HERE
               && strcmp (area, SAFEGUARD_ENGLAND) != 0;

  return where != SAFEGUARD_PLACE_UNKNOWN || said->after_any_name;
}

/* Splits a name into a place and an agency, such as "greater manchester" and "police". The longest
 * agency name wins. */
static const Said *
find_with_place (const char *plain, const char *area, gboolean *elsewhere)
{
  static const char *const boroughs[] = {"london borough of ", "royal borough of "};
  const char *force = safeguard_place_of_force (plain);

  if (force != NULL)
    return is_meant (find_spelling ("police"), force, area, elsewhere) ? find_spelling ("police")
                                                                       : NULL;
  for (guint i = 0; i < G_N_ELEMENTS (boroughs); i++)
    if (g_str_has_prefix (plain, boroughs[i])
        && is_meant (find_spelling ("council"), plain + strlen (boroughs[i]), area, elsewhere))
      return find_spelling ("council");
  if (g_str_has_prefix (plain, "nhs "))
    plain += strlen ("nhs ");
  for (const char *blank = strchr (plain, ' '); blank != NULL; blank = strchr (blank + 1, ' '))
    {
      g_autofree char *place = g_strndup (plain, (gsize)(blank - plain));
      const Said *found = find_spelling (blank + 1);

      if (found != NULL && is_meant (found, place, area, elsewhere))
        return found;
    }

  return NULL;
}

void
safeguard_common_names_look_up (const char *said,
                                const char *area,
                                SafeguardKnowsId knows,
                                gconstpointer policy,
                                SafeguardCalled *out)
{
  *out = (SafeguardCalled){0};
  if (strlen (said) > MAX_LENGTH)
    return;

  g_autofree char *plain = make_plain (said);
  gboolean elsewhere = FALSE;
  const Said *found = find_spelling (plain);
  gboolean is_proper = found == NULL;

  if (is_proper)
    found = find_with_place (plain, area, &elsewhere);
  if (found == NULL)
    return;
  fill (found, knows, policy, out);
  out->of_elsewhere = elsewhere;
  out->is_proper = is_proper;
  if (elsewhere)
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
