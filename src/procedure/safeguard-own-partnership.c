/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-own-partnership-private.h"

#include <string.h>

#include "safeguard-actors-inside-private.h"
#include "safeguard-places-private.h"
#include "safeguard-tokens-private.h"

#define MIN_INITIALS 3

/* What a name can have beside the partnership's own, as in "Kent SCP Business Unit". */
static const char *const staff_words[]
    = {"business",   "unit",    "team", "office",        "support",     "staff",  "chair",
       "scrutineer", "manager", "lay",  "administrator", "independent", "member", NULL};
static const char *const name_words[]
    = {"local", "safeguarding", "children", "partnership", "board",   "multi",       "agency",
       "young", "people",       "city",     "county",      "borough", "arrangement", NULL};
/* As in "KSCP" and "KSCMP". */
static const char *const initials_endings[] = {"scp", "scb", "scmp", NULL};

static gboolean
are_all_in (const GPtrArray *words, const char *const *list)
{
  for (guint i = 0; i < words->len; i++)
    if (!g_strv_contains (list, words->pdata[i]))
      return FALSE;

  return TRUE;
}

/* (transfer full) */
static GPtrArray *
list_words (const char *name)
{
  GPtrArray *words = safeguard_tokens_new (name);

  for (guint i = words->len; i-- > 0;)
    if (g_strv_contains (staff_words, words->pdata[i]))
      g_ptr_array_remove_index (words, i);

  return words;
}

/* Removes the places from @words, and returns their ids. (transfer container) */
static GPtrArray *
take_places (GPtrArray *words)
{
  GPtrArray *ids = g_ptr_array_new ();

  for (const SafeguardNamedPlace *place; (place = safeguard_places_take (words, NULL)) != NULL;)
    g_ptr_array_add (ids, (char *)(place->council != NULL ? place->council : place->force));

  return ids;
}

/* The ids of our own places. It is empty if they are not known. (transfer container) */
static GPtrArray *
list_homes (const SafeguardActors *actors, const char *title)
{
  g_autoptr (GPtrArray) words = list_words (title != NULL ? title : "");
  GPtrArray *homes = take_places (words);

  for (guint i = 0; actors != NULL && actors->homes[i] != NULL; i++)
    g_ptr_array_add (homes, actors->homes[i]);

  return homes;
}

static gboolean
may_be_ours (GPtrArray *places, GPtrArray *homes)
{
  for (guint i = 0; i < homes->len; i++)
    if (g_ptr_array_find_with_equal_func (places, homes->pdata[i], g_str_equal, NULL))
      return TRUE;

  return places->len == 0 || homes->len == 0;
}

static gboolean
has_initial_of_home (const char *letters, gsize n, const GPtrArray *homes)
{
  for (guint i = 0; i < homes->len; i++)
    if (memchr (letters, *(const char *)homes->pdata[i], n) != NULL)
      return TRUE;

  return homes->len == 0;
}

/* "SCP", "LSCP", or with the initials of one of our places. */
static gboolean
are_usual_initials (const char *word, const GPtrArray *homes)
{
  for (const char *const *ending = initials_endings; *ending != NULL; ending++)
    if (g_str_has_suffix (word, *ending))
      {
        gsize n = strlen (word) - strlen (*ending);

        return n == 0 || (n == 1 && *word == 'l') || has_initial_of_home (word, n, homes);
      }

  return FALSE;
}

/* For a name such as "Keeping Bristol Safe Partnership", or its initials. A title that is only a
 * place means the council too. */
static gboolean
matches_title (const GPtrArray *words, const char *title)
{
  g_autoptr (GPtrArray) own = list_words (title), full = safeguard_tokens_split (title);
  g_autofree char *ours = safeguard_tokens_join (own), *theirs = safeguard_tokens_join (words);
  g_autoptr (GPtrArray) places = take_places (own);

  return own->len > 0
         && (g_str_equal (ours, theirs)
             || (words->len == 1 && strlen (theirs) >= MIN_INITIALS
                 && safeguard_tokens_have_initials (full, theirs)));
}

gboolean
safeguard_organisation_is_own_partnership (const SafeguardOrganisation *who,
                                           const SafeguardActors *actors,
                                           const char *title)
{
  g_autoptr (GPtrArray) words = list_words (who->name), homes = list_homes (actors, title);

  if (title != NULL && matches_title (words, title))
    return TRUE;

  g_autoptr (GPtrArray) places = take_places (words);

  if (!may_be_ours (places, homes))
    return FALSE;
  if (words->len == 0)
    return places->len == 0 && safeguard_tokens_have (who->typed_words, "business unit");
  /* "Kent Safeguarding Children Partnership (KSCP)" has both its name and its initials. */
  if (are_usual_initials (words->pdata[words->len - 1], homes))
    {
      g_ptr_array_remove_index (words, words->len - 1);
      return are_all_in (words, name_words);
    }

  gboolean is_partnership = safeguard_tokens_have (words, "partnership");
  gboolean is_safeguarding_body = safeguard_tokens_have (words, "safeguarding")
                                  && (is_partnership || safeguard_tokens_have (words, "board"));

  /* With a place, "Partnership" alone may be an NHS trust. */
  return are_all_in (words, name_words)
         && (is_safeguarding_body || (is_partnership && words->len == 1 && places->len == 0));
}

gboolean
safeguard_organisation_is_listed_post (const SafeguardOrganisation *who)
{
  static const char *const posts[] = {"chair", "scrutineer", "manager", "administrator", "member"};

  if (who->role == NULL || !safeguard_organisation_is_actor (who))
    return FALSE;

  g_autoptr (GPtrArray) words = safeguard_tokens_new (who->role);

  for (guint i = 0; i < G_N_ELEMENTS (posts); i++)
    if (safeguard_tokens_have (words, posts[i]))
      return TRUE;

  return FALSE;
}
