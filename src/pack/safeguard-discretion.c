/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Removes anything that may be personal data from error messages about a record or a request. */
#include "safeguard-discretion-private.h"

#include <string.h>

#include "safeguard-document-private.h"
#include "safeguard-nearest-private.h"

#define HIDDEN "…"
/* Anything longer is treated as a note rather than a name. */
#define LONGEST_NAME 48
#define MAX_WORDS 3
#define MAX_WORDS_OF_AREA 5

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

/* Whether @node is in a place that may have personal data. */
static gboolean
is_personal (const SafeguardNode *node)
{
  /* These are personal even as strings, which is how JSON that was encoded twice arrives. */
  static const char *const records[] = {"input", "inputs", "fields", NULL};
  const SafeguardDocument *document = node->document;
  const SafeguardNode *top = node;

  if (!document->is_record || document->is_settings)
    return FALSE;
  while (top->parent != NULL && top->parent->parent != NULL)
    top = top->parent;

  /* A request's own keys, such as the policy and the date, are not personal. */
  return !document->is_request || top->parent == NULL
         || (top->key != NULL && g_strv_contains (records, top->key))
         || (top->kind != SAFEGUARD_NODE_SCALAR && !safeguard_is_settings (top->key));
}

/* --- what a message repeats */

/* Looking up an event turns "Zoe's case" into "zoes-case". */
static gboolean
is_same_letter (char a, char b)
{
  const char *blanks = " -_";

  return g_ascii_tolower (a) == g_ascii_tolower (b)
         || (a != '\0' && b != '\0' && strchr (blanks, a) != NULL && strchr (blanks, b) != NULL);
}

/* The length of the match for @text at @at. It is 0 unless all of it matches, or as much as a
 * message shows of a long string. */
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

/* Hides @text wherever @message quotes it. Returns TRUE if there was any. */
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

/* --- what is safe to show */

static gboolean
is_typo (const char *text, const char *nearest)
{
  return nearest != NULL && safeguard_nearly_spelt (text, nearest);
}

/* An id such as "r-1" or "dispute-12", which means nothing outside its file. */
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

/* Some codes mean that a word is known but misplaced, so it must be the policy's own. */
static gboolean
is_known (SafeguardError code)
{
  return code == SAFEGUARD_ERROR_CONTRADICTION || code == SAFEGUARD_ERROR_MISSING_KEY;
}

/* Whether the field gives the event's kind. That is safe to show, because an unrecognised kind
 * would have had its own error. */
static gboolean
is_kind (const SafeguardNode *node)
{
  return node->key != NULL && (strcmp (node->key, "type") == 0 || strcmp (node->key, "kind") == 0);
}

/* An error about a whole event may quote its fields, or the items of its lists. */
static void
collect_parts (const SafeguardNode *node, const char *nearest, guint depth, GPtrArray *hidden)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      if (child->key != NULL && !is_typo (child->key, nearest))
        g_ptr_array_add (hidden, (gpointer)child->key);
      if (child->kind == SAFEGUARD_NODE_SCALAR && !is_typo (child->text, nearest)
          && !(is_kind (child) && is_plain (child->text)))
        g_ptr_array_add (hidden, (gpointer)child->text);
      if (depth > 1)
        collect_parts (child, nearest, depth - 1, hidden);
    }
}

/* An error about one field may quote another, such as who acted. The policy's own words stay. */
static void
collect_sibling_names (const SafeguardNode *node, GPtrArray *hidden)
{
  if (node->parent == NULL || node->parent->kind != SAFEGUARD_NODE_MAP)
    return;
  SAFEGUARD_NODE_FOREACH (other, node->parent)
    if (other != node && other->kind == SAFEGUARD_NODE_SCALAR && !is_plain (other->text))
      g_ptr_array_add (hidden, (gpointer)other->text);
}

/* One word, or a few that do not look like a person's name. An area can have capitals and more
 * words. */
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
    return n_words <= MAX_WORDS_OF_AREA;

  return n_words == 1 || (n_words <= MAX_WORDS && is_plain (text));
}

/* A note about a child may have been typed where a request names a body or a time limit. */
static void
hide_notes (const SafeguardNode *node, const char *nearest, char **message)
{
  const SafeguardNode *request = node->parent != NULL ? node->parent : node;

  SAFEGUARD_NODE_FOREACH (asked, request)
    if (asked->kind == SAFEGUARD_NODE_SCALAR && !is_short_name (asked)
        && !is_typo (asked->text, nearest))
      hide (message, asked->text);
}

gboolean
safeguard_discreet_key (const SafeguardNode *node)
{
  return is_plain (node->key) || !is_personal (node);
}

/* Even the path must not repeat an unknown key. */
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
      collect_sibling_names (node, hidden);
      if (node->kind == SAFEGUARD_NODE_SCALAR && !is_typo (node->text, nearest)
          && !(tells_words && is_plain (node->text))
          && !(code == SAFEGUARD_ERROR_DUPLICATE_ID && is_label (node->text)))
        g_ptr_array_add (hidden, (gpointer)node->text);
      hide_all (&discreet, hidden);
      if (node->key != NULL && !is_typo (node->key, nearest)
          && (!is_plain (node->key) || (!tells_words && is_unknown (code))))
        hides_key = hide (&discreet, node->key);
    }
  else if (node->document->is_request && is_unknown (code))
    hide_notes (node, nearest, &discreet);
  if (path != NULL)
    *path = hides_key ? path_without_key (node) : safeguard_node_get_path (node);

  return discreet;
}
