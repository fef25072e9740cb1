/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-discretion-private.h"

#include <string.h>

#include "safeguard-document-private.h"
#include "safeguard-nearest-private.h"

#define HIDDEN "…"
/* What still looks like a name, and not like a note. */
#define LONGEST_NAME 48
#define MOST_WORDS 3
#define MOST_WORDS_OF_AREA 5

/* Names begin with a capital, and ids, dates and telephone numbers have many digits. "section-47"
 * and the like have two at the most. */
static gboolean
is_plain (const char *text)
{
  guint n_digits = 0, n_numbers = 0;

  for (const char *c = text; *c != '\0'; c = g_utf8_next_char (c))
    {
      gunichar letter = g_utf8_get_char (c);

      n_digits = g_unichar_isdigit (letter) ? n_digits + 1 : 0;
      n_numbers += n_digits == 1 ? 1 : 0;
      if (g_unichar_isupper (letter) || n_digits > 2 || n_numbers > 2)
        return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_is_plain_key (const char *key)
{
  return is_plain (key) && strchr (key, ' ') == NULL;
}

gboolean
safeguard_is_settings (const char *key)
{
  return strcmp (key, "mapping") == 0 || strcmp (key, "holidays") == 0;
}

/* Whether @node stands where anything may be said of anybody. */
static gboolean
is_personal (const SafeguardNode *node)
{
  const SafeguardDocument *document = node->document;
  const SafeguardNode *top = node;

  if (!document->is_record || document->is_settings)
    return FALSE;
  while (top->parent != NULL && top->parent->parent != NULL)
    top = top->parent;

  /* A request says beside its records which policy is asked, and on which day. */
  return !document->is_request || top->parent == NULL
         || (top->kind != SAFEGUARD_NODE_SCALAR && !safeguard_is_settings (top->key));
}

/* --- what a message repeats */

/* "Zoe's case" is said as "zoes-case" where events are looked up. */
static gboolean
is_same_letter (char a, char b)
{
  const char *blanks = " -_";

  return g_ascii_tolower (a) == g_ascii_tolower (b)
         || (a != '\0' && b != '\0' && strchr (blanks, a) != NULL && strchr (blanks, b) != NULL);
}

/* How many letters at @at are those of @text; 0 unless that is all of it, or as much as messages
 * show of what is long. */
static gsize
length_of_match (const char *at, const char *text)
{
  const char *from = at, *letter = text;

  while (*letter != '\0' && (is_same_letter (*at, *letter) || *letter == '\''))
    {
      at += is_same_letter (*at, *letter) ? 1 : 0;
      letter++;
    }

  return (*letter == '\0' || letter - text >= 20) && !g_ascii_isalnum (*at) ? (gsize)(at - from)
                                                                            : 0;
}

/* Where @message repeats @text: in quotation marks, or as a number without them. */
static const char *
find_repeated (const char *message, const char *text, gsize *length)
{
  static const char *const before[] = {"'", "\"", "found ", " is "};

  for (guint i = 0; i < G_N_ELEMENTS (before); i++)
    for (const char *at = strstr (message, before[i]); at != NULL; at = strstr (at + 1, before[i]))
      {
        const char *from = at + strlen (before[i]);

        *length = length_of_match (from, text);
        if (*length > 0)
          return from;
      }

  return NULL;
}

/* TRUE if @message repeated it. */
static gboolean
hide (char **message, const char *text)
{
  GString *out = g_string_new (NULL);
  const char *from = *message, *found;
  gboolean any = FALSE;
  gsize length = 0;

  while ((found = find_repeated (from, text, &length)) != NULL)
    {
      any = TRUE;
      g_string_append_len (out, from, found - from);
      g_string_append (out, HIDDEN);
      from = found + length;
    }
  g_string_append (out, from);
  g_free (*message);
  *message = g_string_free (out, FALSE);

  return any;
}

static int
compare_longest_first (gconstpointer a, gconstpointer b)
{
  gsize first = strlen (*(const char *const *)a), second = strlen (*(const char *const *)b);

  return (first < second) - (first > second);
}

/* Hiding a first name before the full name would leave the surname in the message. */
static void
hide_all (char **message, GPtrArray *texts)
{
  g_ptr_array_sort (texts, compare_longest_first);
  for (guint i = 0; i < texts->len; i++)
    hide (message, texts->pdata[i]);
}

/* --- what may be told */

static gboolean
is_slip (const char *text, const char *nearest)
{
  return nearest != NULL && safeguard_nearly_spelt (text, nearest);
}

/* "r-1", "dispute-12": a number that a record has in its file, and nobody has anywhere else. */
static gboolean
is_label (const char *text)
{
  const char *hyphen = strrchr (text, '-');

  return hyphen != NULL && hyphen > text && strlen (hyphen) <= 3 && hyphen[1] != '\0'
         && strspn (hyphen + 1, "0123456789") == strlen (hyphen + 1)
         && strspn (text, "abcdefghijklmnopqrstuvwxyz-") == (gsize)(hyphen + 1 - text);
}

static gboolean
is_unknown (SafeguardError code)
{
  return g_str_has_prefix (safeguard_error_lookup (code)->nick, "unknown-");
}

/* Where the code says that a word is known, and only wrong here, the word is the policy's own. */
static gboolean
is_known (SafeguardError code)
{
  return code == SAFEGUARD_ERROR_CONTRADICTION || code == SAFEGUARD_ERROR_MISSING_KEY;
}

/* Whether a part of an event says what kind it is: that was understood, or the complaint would be
 * of the kind itself. */
static gboolean
is_kind (const SafeguardNode *node)
{
  return node->key != NULL && (strcmp (node->key, "type") == 0 || strcmp (node->key, "kind") == 0);
}

/* What a complaint of a whole event is about stands in it, in a list within it at the deepest. */
static void
collect_parts (const SafeguardNode *node, const char *nearest, guint depth, GPtrArray *hidden)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      if (child->key != NULL && !is_slip (child->key, nearest))
        g_ptr_array_add (hidden, (gpointer)child->key);
      if (child->kind == SAFEGUARD_NODE_SCALAR && !is_slip (child->text, nearest)
          && !(is_kind (child) && is_plain (child->text)))
        g_ptr_array_add (hidden, (gpointer)child->text);
      if (depth > 1)
        collect_parts (child, nearest, depth - 1, hidden);
    }
}

/* A complaint of one part may name another: who did what. Words of the policy stay. */
static void
collect_names_beside (const SafeguardNode *node, GPtrArray *hidden)
{
  if (node->parent == NULL || node->parent->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (other, node->parent)
    if (other != node && other->kind == SAFEGUARD_NODE_SCALAR && !is_plain (other->text))
      g_ptr_array_add (hidden, (gpointer)other->text);
}

/* One word, or a few without what marks the name of a person; an area has capitals, and more words.
 */
static gboolean
is_short_name (const SafeguardNode *node)
{
  const char *text = node->text;
  guint n_words = 1;

  for (const char *c = text; *c != '\0'; c++)
    n_words += g_ascii_isspace (*c) ? 1 : 0;
  if (strlen (text) > LONGEST_NAME || g_ascii_isdigit (*text))
    return FALSE;
  if (g_strcmp0 (node->key, "policy") == 0)
    return n_words <= MOST_WORDS_OF_AREA;

  return n_words == 1 || (n_words <= MOST_WORDS && is_plain (text));
}

/* A note about a child may have been typed where a request names a body or a time limit. */
static void
hide_notes (const SafeguardNode *node, const char *nearest, char **message)
{
  const SafeguardNode *request = node->parent != NULL ? node->parent : node;

  SAFEGUARD_NODE_FOREACH (asked, request)
    if (asked->kind == SAFEGUARD_NODE_SCALAR && !is_short_name (asked)
        && !is_slip (asked->text, nearest))
      hide (message, asked->text);
}

gboolean
safeguard_discreet_key (const SafeguardNode *node)
{
  return is_plain (node->key) || !is_personal (node);
}

/* Of an unknown key not even the path repeats it. */
static char *
path_without_key (const SafeguardNode *node)
{
  g_autofree char *parent = safeguard_node_get_path (node->parent);

  return g_strconcat (parent, *parent != '\0' ? "." : "", HIDDEN, NULL);
}

char *
safeguard_discreet_message (const SafeguardNode *node,
                            SafeguardError code,
                            const char *nearest,
                            const char *message,
                            SafeguardTells tells,
                            char **path)
{
  gboolean tells_words = tells == SAFEGUARD_TELLS_WORDS;
  gboolean hides_key = FALSE;
  char *discreet = g_strdup (message);

  if (is_personal (node) && !is_known (code))
    {
      g_autoptr (GPtrArray) hidden = g_ptr_array_new ();

      collect_parts (node, nearest, 2, hidden);
      collect_names_beside (node, hidden);
      if (node->kind == SAFEGUARD_NODE_SCALAR && !is_slip (node->text, nearest)
          && !(tells_words && is_plain (node->text))
          && !(code == SAFEGUARD_ERROR_DUPLICATE_ID && is_label (node->text)))
        g_ptr_array_add (hidden, (gpointer)node->text);
      hide_all (&discreet, hidden);
      if (node->key != NULL && !is_slip (node->key, nearest)
          && (!is_plain (node->key) || (!tells_words && is_unknown (code))))
        hides_key = hide (&discreet, node->key);
    }
  else if (node->document->is_request && is_unknown (code))
    hide_notes (node, nearest, &discreet);
  if (path != NULL)
    *path = hides_key ? path_without_key (node) : safeguard_node_get_path (node);

  return discreet;
}
