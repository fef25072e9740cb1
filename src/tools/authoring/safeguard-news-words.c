/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes a difference in a sentence, with the new rule before the old. */
#include "safeguard-news-words-private.h"

#include <string.h>

#include "safeguard-phrase-private.h"

char *
safeguard_news_say_subject (SafeguardAspect aspect,
                            const char *about,
                            const char *kind,
                            const char *term,
                            const char *begun)
{
  const char *name = about[strlen (kind)] == ' ' ? about + strlen (kind) + 1 : NULL;
  /* "Level of need 3", "Incident, notification to ofsted" */
  gboolean runs_on = aspect == SAFEGUARD_ASPECT_LEVEL || aspect == SAFEGUARD_ASPECT_RIGHT
                     || strchr (kind, ',') != NULL;
  GString *text = g_string_new (NULL);

  if (name == NULL || runs_on)
    g_string_append_len (text, about, (gssize)(strlen (about) - g_str_has_suffix (about, ":")));
  else if (aspect == SAFEGUARD_ASPECT_TIMESCALE || aspect == SAFEGUARD_ASPECT_CONTACT)
    g_string_append (text, name);
  else
    g_string_printf (text, "%s \"%s\"", kind, name);
  if (begun != NULL)
    g_string_append_printf (text, ", due date with %s", begun);
  else if (term != NULL)
    g_string_append_printf (text, ", %s", term);

  return g_string_free (text, FALSE);
}

#define MAX_NAMED 3

/* "a, b, c and 5 more" */
static void
append_some (GString *text, const GPtrArray *names, const char *between)
{
  guint n = names->len > MAX_NAMED + 1 ? MAX_NAMED : names->len;

  for (guint i = 0; i < n; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? between : "",
                            (const char *)g_ptr_array_index (names, i));
  if (n < names->len)
    g_string_append_printf (text, " and %u more", names->len - n);
}

/* Shortens "level 4, Section 47, single assessment" to "level 4", unless the other value has that
 * level too. */
static char *
brief_level (const char *says, const char *other)
{
  gsize length = says != NULL ? strcspn (says, ",") : 0;

  return says != NULL && (other == NULL || strncmp (says, other, length) != 0)
             ? g_strndup (says, length)
             : g_strdup (says);
}

/* Splits "a, b" or "any (a, b)" into "a" and "b". Returns NULL for deeper nesting. */
static char **
split_set (const char *value)
{
  gboolean is_any = g_str_has_prefix (value, "any (") && g_str_has_suffix (value, ")");
  g_autofree char *inner
      = is_any ? g_strndup (value + strlen ("any ("), strlen (value) - strlen ("any ()"))
               : g_strdup (value);

  return strpbrk (inner, "()") == NULL ? g_strsplit (inner, ", ", 0) : NULL;
}

/* The items that @other lacks. In a long list, one final phrase replaces the shared items. */
static GPtrArray *
list_own (char **set, char **other, gboolean *shared)
{
  GPtrArray *own = g_ptr_array_new ();

  for (guint i = 0; set[i] != NULL; i++)
    if (g_str_has_suffix (set[i], safeguard_phrase ("is-common"))
        || g_strv_contains ((const char *const *)other, set[i]))
      *shared = TRUE;
    else
      g_ptr_array_add (own, set[i]);

  return own;
}

/* Appends text such as ": now also overdose". Returns FALSE if that form cannot describe the
 * change. */
static gboolean
append_sets (GString *text, const char *was, const char *is, const GPtrArray *risen)
{
  g_auto (GStrv) first = split_set (was);
  g_auto (GStrv) second = split_set (is);
  gboolean shared = FALSE;

  if (first == NULL || second == NULL)
    return FALSE;

  g_autoptr (GPtrArray) came = list_own (second, first, &shared);
  g_autoptr (GPtrArray) went = list_own (first, second, &shared);

  if (!shared || came->len + went->len == 0)
    return FALSE;

  g_autoptr (GPtrArray) gone = g_ptr_array_new ();
  g_autoptr (GPtrArray) graver = g_ptr_array_new ();
  const GPtrArray *const lists[] = {came, graver, gone};
  static const char *const words[] = {"added", "now sufficient on its own:", "removed"};
  const char *before = ":";

  for (guint i = 0; i < went->len; i++)
    g_ptr_array_add (risen != NULL
                             && g_ptr_array_find_with_equal_func ((GPtrArray *)risen,
                                                                  went->pdata[i], g_str_equal, NULL)
                         ? graver
                         : gone,
                     went->pdata[i]);
  for (gsize i = 0; i < G_N_ELEMENTS (lists); i++)
    if (lists[i]->len > 0)
      {
        g_string_append_printf (text, "%s %s ", before, words[i]);
        append_some (text, lists[i], ", ");
        before = ";";
      }

  return TRUE;
}

static void
append_values (GString *text, const char *code, const char *was, const char *is)
{
  const char *unsaid = safeguard_phrase ("is-not-said");

  if (strcmp (was, unsaid) == 0 || strcmp (was, safeguard_phrase ("is-nothing-said")) == 0)
    g_string_append_printf (text, ": now %s, previously not stated", is);
  else if (strcmp (is, unsaid) == 0 || strcmp (is, safeguard_phrase ("is-nothing-said")) == 0)
    g_string_append_printf (text, ": no longer stated, was %s", was);
  else
    g_string_append_printf (text, ": now %s, was %s", is, was);
  if (strstr (code, "several-ways") != NULL)
    g_string_append (text, ", among others");
}

char *
safeguard_news_say_item (const SafeguardNewsItem *item,
                         const char *code,
                         const GPtrArray *signs,
                         gboolean are_several,
                         gboolean are_sets,
                         const GPtrArray *risen)
{
  gboolean is_level = item->topic == SAFEGUARD_NEWS_TOPIC_LEVELS;
  const char *first = item->values[0], *second = item->values[1];
  g_autofree char *was = is_level ? brief_level (first, second) : g_strdup (first);
  g_autofree char *is = is_level ? brief_level (second, first) : g_strdup (second);
  GString *text = g_string_new (item->about);

  if (signs->len > 0)
    g_string_append (text, ", with ");
  append_some (text, signs, are_several ? "; or " : " or ");
  if (g_str_has_prefix (code, "counts-"))
    g_string_append_printf (text, ": %s towards %s", is != NULL ? "now counts" : "no longer counts",
                            is != NULL ? is : was);
  else if (was != NULL && is != NULL)
    {
      if (!are_sets || !append_sets (text, was, is, risen))
        append_values (text, code, was, is);
    }
  else if (strstr (code, "only-under-the-") == NULL)
    g_string_append (text, ": too large to compare in full, so there may be other changes");
  else
    {
      g_string_append (text, g_str_has_suffix (code, "-first") ? " removed" : " added");
      g_string_append (text, item->cases->len > 0 ? ": " : "");
      append_some (text, item->cases, "; ");
    }

  return g_string_free (text, FALSE);
}
