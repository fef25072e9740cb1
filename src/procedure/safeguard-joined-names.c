/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-joined-names-private.h"

#include <string.h>

#include "safeguard-tokens-private.h"

#define GENERAL_WORDS                                                                              \
  (SAFEGUARD_TOKEN_LEGAL | SAFEGUARD_TOKEN_DESCRIPTIVE | SAFEGUARD_TOKEN_TYPE                      \
   | SAFEGUARD_TOKEN_TITLE | SAFEGUARD_TOKEN_CHILD)

static gpointer
compile (gpointer pattern)
{
  return g_regex_new (pattern, G_REGEX_CASELESS, 0, NULL);
}

/* The parts of @name outside brackets, each followed by the mark or word that ends it. */
static GStrv
split (const char *name)
{
  static GOnce brackets = G_ONCE_INIT, marks = G_ONCE_INIT;
  g_autofree char *bare
      = g_regex_replace_literal (g_once (&brackets, compile, (gpointer) "[(\\[][^()\\[\\]]*[)\\]]"),
                                 name, -1, 0, " ", 0, NULL);

  return g_regex_split (g_once (&marks, compile, (gpointer) "([,;\\n/&+|]|\\band\\b)"), bare, 0);
}

static const char *
find_kind (const GPtrArray *words)
{
  const char *general;

  return safeguard_tokens_find_kind (words, &general);
}

static gboolean
is_organisation (const GPtrArray *words)
{
  return find_kind (words) != NULL || safeguard_tokens_end_in (words, SAFEGUARD_TOKEN_ENDING);
}

/* Whether @part has a word that could tell it from the organisation in @known. */
static gboolean
has_own_name (const GPtrArray *part, const GPtrArray *known)
{
  for (guint i = 0; i < part->len; i++)
    if (!safeguard_token_is (part->pdata[i], GENERAL_WORDS)
        && !safeguard_tokens_have (known, part->pdata[i]))
      return TRUE;

  return FALSE;
}

/* Whether @part is the address, the trust or the rest of the title of the organisation in the words
 * @before it. */
static gboolean
describes (const GPtrArray *part, const GPtrArray *before, char mark)
{
  gboolean is_building = mark == ',' && safeguard_tokens_have (part, "health centre")
                         && !safeguard_tokens_have (before, "centre");
  gboolean is_same_sector = (g_strcmp0 (find_kind (part), "nhs-trust") == 0)
                            == (g_strcmp0 (find_kind (before), "nhs-trust") == 0);
  gboolean is_own_trust = safeguard_tokens_have (part, "trust")
                          && !safeguard_tokens_have (before, "trust")
                          && (is_same_sector || !is_organisation (before));

  return is_building || g_strcmp0 (find_kind (part), SAFEGUARD_KIND_COMMISSIONER) == 0
         || is_own_trust || safeguard_tokens_end_in (part, SAFEGUARD_TOKEN_ADDRESS);
}

gboolean
safeguard_organisation_names_another (const SafeguardOrganisation *full,
                                      const SafeguardOrganisation *sender)
{
  /* A text that is too long or is not UTF-8 has no words. */
  g_auto (GStrv) parts = split (full->typed_words->len > 0 ? full->name : "");
  g_autoptr (GPtrArray) own = safeguard_tokens_new (sender->name);
  g_autoptr (GPtrArray) before = safeguard_tokens_new (parts[0] != NULL ? parts[0] : "");
  gboolean starts_with_sender = !sender->is_general && own->len > 0 && before->len > 0
                                && g_str_equal (own->pdata[0], before->pdata[0]);

  for (guint i = 2, n = g_strv_length (parts); i < n; i += 2)
    {
      g_autoptr (GPtrArray) part = safeguard_tokens_new (parts[i]);
      char mark = *parts[i - 1];
      /* "Royal Devon and Exeter Hospital" is one name, and so is "Headteacher, Oak School". */
      gboolean follows_name
          = is_organisation (before) || (starts_with_sender && strchr (",;\n", mark) != NULL);
      /* A name after a semicolon need not show its kind. */
      gboolean is_name = (mark == ';' || is_organisation (part)) && has_own_name (part, before);
      gboolean sender_is_both = !has_own_name (before, own) && !has_own_name (part, own);

      if (follows_name && is_name && !sender_is_both && !describes (part, before, mark))
        return TRUE;
      g_ptr_array_extend_and_steal (before, g_steal_pointer (&part));
    }

  return FALSE;
}
