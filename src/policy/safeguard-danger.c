/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a report of danger anywhere in a record. */
#include "safeguard-danger-private.h"

#include <string.h>

#include "safeguard-danger-limit-private.h"
#include "safeguard-document-json-private.h"
#include "safeguard-document-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-reading-switch-private.h"
#include "safeguard-unparsed-words-private.h"
#include "safeguard-words-private.h"

/* --- in a record that can be read */

typedef enum
{
  SAYS_NOTHING,
  SAYS_DANGER,
  SAYS_ENDED, /* an event that ends earlier danger */
} Says;

static gboolean
names_end (const SafeguardVocabulary *words, const char *text)
{
  static const char *const ends[] = {"-ended", " ended", "_ended"};

  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    if (g_str_has_suffix (text, ends[i]))
      {
        g_autofree char *begun = g_strndup (text, strlen (text) - strlen (ends[i]));

        return safeguard_danger_is_name (words, begun);
      }

  return FALSE;
}

/* {"fact": "immediate-danger", "value": false} */
static gboolean
is_denied_by_sibling (const SafeguardNode *node)
{
  static const char *const keys[] = {"answer", "present", "value"};

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const SafeguardNode *value = safeguard_node_get (node->parent, keys[i]);

      if (value != NULL && value != node && value->kind == SAFEGUARD_NODE_SCALAR
          && safeguard_danger_is_denied (value->text))
        return TRUE;
    }

  return FALSE;
}

/* Every kind of danger counts as immediate danger, but not as an overdose. */
static gboolean
is_among (const SafeguardVocabulary *words, const SafeguardMeaning *danger)
{
  return (danger->fact != NULL
          && safeguard_vocabulary_find (words, danger->fact) != SAFEGUARD_NO_FACT)
         || safeguard_vocabulary_find (words, SAFEGUARD_DANGER) != SAFEGUARD_NO_FACT;
}

/* "baby not breathing": in people's own words. */
static gboolean
describes_danger (const SafeguardVocabulary *words, const char *text)
{
  if (strchr (text, ' ') == NULL || !safeguard_vocabulary_allows_reading (words))
    return FALSE;

  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      if (one->said == SAFEGUARD_SAID_PRESENT && one->meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER
          && is_among (words, one->meaning))
        return TRUE;
    }

  return FALSE;
}

static gboolean
has_any_key (const SafeguardNode *map, const char *const *keys)
{
  for (; *keys != NULL; keys++)
    if (safeguard_node_get (map, *keys) != NULL)
      return TRUE;

  return FALSE;
}

/* A caller may store a result and send it back. Its advice and questions mention danger without
 * reporting it. */
static const char *const keys_of_results[] = {"safeguard-brief", "safeguard-ruling", NULL};
/* A lost brace can put these members of a request or a record inside a result. */
static const char *const input_keys[]
    = {"events", "facts", "fields", "input", "input-text", "inputs", "note", "present", NULL};

/* Whether the string is a result that reports no danger. Only one level of quotation is opened. */
static gboolean
is_quoted_advice (const SafeguardVocabulary *words, const SafeguardNode *node)
{
  static const char name[] = "quoted result";

  if (node->key == NULL || *node->text != '{'
      || g_str_equal (safeguard_document_get_name (node->document), name)
      || !(g_str_equal (node->key, "earlier") || g_str_has_prefix (node->key, "x-")))
    return FALSE;

  g_autoptr (SafeguardDocument) quoted
      = safeguard_document_read_record (name, node->text, strlen (node->text), NULL);

  return quoted != NULL && has_any_key (safeguard_document_get_root (quoted), keys_of_results)
         && safeguard_danger_find (words, safeguard_document_get_root (quoted)) == NULL;
}

/* The part of a result's @member that can report danger, or NULL. A member that is not ours is
 * searched, because a misplaced brace can put the caller's input there. */
static const SafeguardNode *
find_report (const SafeguardNode *member)
{
  static const char *const advice[] = {"changes",    "checklist", "clocks", "decided",   "findings",
                                       "next_steps", "questions", "result", "undecided", NULL};

  if (member->kind == SAFEGUARD_NODE_SCALAR)
    return member;
  if (g_str_equal (member->key, "summary") && !has_any_key (member, input_keys))
    return safeguard_node_get (member, "danger");

  return g_strv_contains (advice, member->key) ? NULL : member;
}

/* 999 is a call for help in a note or a list of facts, but not as an amount, a score or an id. */
static gboolean
is_only_a_number (const SafeguardNode *node)
{
  static const char *const keys[]
      = {"event", "fact", "facts", "input", "note", "present", "reason", "text", "type"};

  if (node->key == NULL || node->text[strspn (node->text, "0123456789£.,- ")] != '\0')
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (safeguard_danger_is_word (node->key, keys[i]))
      return FALSE;

  return TRUE;
}

/* @is_danger: a key above the node names it. */
static Says
read_scalar (const SafeguardVocabulary *words, const SafeguardNode *node, gboolean is_danger)
{
  if (is_danger)
    return safeguard_danger_is_affirmed (words, node->text) ? SAYS_DANGER : SAYS_NOTHING;
  if (safeguard_danger_is_name (words, node->text) || describes_danger (words, node->text))
    return is_denied_by_sibling (node) || is_only_a_number (node) || is_quoted_advice (words, node)
               ? SAYS_NOTHING
               : SAYS_DANGER;

  return names_end (words, node->text) ? SAYS_ENDED : SAYS_NOTHING;
}

static Says
read_node (const SafeguardVocabulary *words,
           const SafeguardNode *node,
           gboolean is_danger,
           const SafeguardNode **where)
{
  gboolean is_named = node->key != NULL && safeguard_danger_is_name (words, node->key);
  const SafeguardNode *found = NULL;
  Says says = SAYS_NOTHING;

  /* A key with brackets in it is what YAML makes of broken JSON. */
  if (!is_named && node->key != NULL && strpbrk (node->key, "\"{}[],:") == NULL
      && safeguard_danger_is_denial (node->key))
    return SAYS_NOTHING;
  is_danger = is_danger || is_named;
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      *where = node;
      return read_scalar (words, node, is_danger);
    }

  gboolean is_result = has_any_key (node, keys_of_results);

  SAFEGUARD_NODE_FOREACH (child, node)
    {
      const SafeguardNode *part = is_result ? find_report (child) : child, *place = NULL;
      Says said = part != NULL ? read_node (words, part, is_danger, &place) : SAYS_NOTHING;

      if (said == SAYS_DANGER && found == NULL)
        found = place;
      /* Events are in order, and one of an event's values is its type. */
      else if (said == SAYS_ENDED && node->kind == SAFEGUARD_NODE_LIST)
        found = NULL;
      else if (said == SAYS_ENDED && child->kind == SAFEGUARD_NODE_SCALAR)
        says = SAYS_ENDED;
    }
  *where = found;

  return found != NULL ? SAYS_DANGER : says;
}

const SafeguardNode *
safeguard_danger_find (const SafeguardVocabulary *words, const SafeguardNode *node)
{
  const SafeguardNode *where = NULL;

  return read_node (words, node, FALSE, &where) == SAYS_DANGER ? where : NULL;
}

gboolean
safeguard_danger_is_in_words (const SafeguardVocabulary *words, const SafeguardNode *node)
{
  for (const SafeguardNode *at = node; at != NULL; at = at->parent)
    if (at->key != NULL && safeguard_danger_is_name (words, at->key))
      return FALSE;

  return strchr (node->text, ' ') != NULL
         && (safeguard_vocabulary_understand (words, node->text) != SAFEGUARD_NO_FACT
             || describes_danger (words, node->text));
}

/* --- in a text */

void
safeguard_danger_clear (SafeguardDanger *self)
{
  g_clear_pointer (&self->source, g_free);
  g_clear_pointer (&self->path, g_free);
}

static void
keep_place (SafeguardDanger *self, const SafeguardPlace *place)
{
  safeguard_danger_clear (self);
  *self = (SafeguardDanger){.is_named = TRUE,
                            .source = g_strdup (place->source),
                            .line = place->line,
                            .column = place->column,
                            .path = g_strdup (place->path)};
}

/* Whether it is a record's key, allowing one typo. Any other key may be a person's name. */
static gboolean
is_record_key (const SafeguardVocabulary *words, const char *key)
{
  static const char *const keys[] = {"absent", "event",  "events",  "fact", "facts",
                                     "input",  "inputs", "present", "type", "value"};

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (safeguard_danger_is_word (key, keys[i]))
      return TRUE;

  /* With a typo, "note" could be a name. */
  return strcmp (key, "note") == 0 || safeguard_danger_is_name (words, key);
}

/* "input.present[0]" */
static void
append_path (const SafeguardVocabulary *words, const SafeguardNode *node, GString *path)
{
  guint position = 0;

  if (node->parent == NULL)
    return;
  append_path (words, node->parent, path);
  if (node->key != NULL)
    {
      g_string_append_printf (path, "%s%s", path->len > 0 ? "." : "",
                              is_record_key (words, node->key) ? node->key : "…");
      return;
    }
  for (const SafeguardNode *child = node->parent->first; child != node; child = child->next)
    position++;
  g_string_append_printf (path, "[%u]", position);
}

void
safeguard_danger_keep (SafeguardDanger *self,
                       const SafeguardVocabulary *words,
                       const SafeguardNode *node)
{
  g_autoptr (GString) path = g_string_new (NULL);
  SafeguardPlace place
      = {safeguard_document_get_name (node->document), node->line, node->column, NULL};

  append_path (words, node, path);
  place.path = path->str;
  keep_place (self, &place);
}

/* Packs and scenarios mention the fact, but not about a real child. */
static const char *const keys_of_rules[] = {"safeguard-pack", "safeguard-scenarios", NULL};

static gboolean
read_root (const SafeguardVocabulary *words, const SafeguardNode *root, SafeguardDanger *out)
{
  gboolean is_request = safeguard_node_get (root, "safeguard-request") != NULL;

  if (has_any_key (root, keys_of_rules))
    return FALSE;

  /* A request's scalar values are options, unless their key reports danger. */
  const SafeguardNode *found = is_request ? NULL : safeguard_danger_find (words, root);
  if (is_request)
    SAFEGUARD_NODE_FOREACH (child, root)
      if (found == NULL
          && (child->kind != SAFEGUARD_NODE_SCALAR || safeguard_danger_is_name (words, child->key)))
        found = safeguard_danger_find (words, child);
  if (found != NULL)
    safeguard_danger_keep (out, words, found);

  return found != NULL;
}

/* Broken text has no structure, so a word belongs to the last key before it. These count as keys
 * even without a colon. */
static gboolean
is_key (const SafeguardScraps *scraps)
{
  static const char *const keys[] = {"present", "facts", "events", "note", NULL};

  return scraps->is_key || g_strv_contains (keys, scraps->scrap);
}

/* Whether @scraps confirms the danger in the key before it, which ends at @behind. Another key on
 * the same line means that the answer was lost, which counts as yes. A key on a later line means an
 * empty YAML value, which does not. */
static gboolean
is_affirmed (const SafeguardVocabulary *words, const SafeguardScraps *scraps, const char *behind)
{
  return is_key (scraps) ? memchr (behind, '\n', (gsize)(scraps->place - behind)) == NULL
                         : safeguard_danger_is_affirmed (words, scraps->scrap);
}

/* The brace or quotation mark that closes the current key's value, if that is a brief result.
 * Otherwise, the start of the text. A key is always followed by a colon. */
static const char *
find_end_of_brief (const SafeguardScraps *scraps)
{
  const char *start = memchr (scraps->next, ':', (gsize)(scraps->end - scraps->next));
  gboolean is_quoted = FALSE;

  for (gssize i = 1, depth = 0; i < scraps->end - start; i += start[i] == '\\' ? 2 : 1)
    {
      is_quoted ^= start[i] == '"';
      depth += is_quoted ? 0 : (start[i] == '{') - (start[i] == '}');
      if (!is_quoted && depth <= 0 && !g_ascii_isspace (start[i]))
        return g_strstr_len (start, i, "safeguard-brief") != NULL ? start + i : scraps->text;
    }

  return scraps->text;
}

/* Whether the string that begins at the current scrap describes danger. A scrap is too short for a
 * sentence, so this reads to the closing quotation mark or the end of the line, and sets @end. */
static gboolean
string_describes_danger (const SafeguardVocabulary *words,
                         const SafeguardScraps *scraps,
                         const char **end)
{
  const char *at = scraps->place;

  while (at < scraps->end && *at != '"' && *at != '\n')
    at += *at == '\\' && at + 1 < scraps->end ? 2 : 1;
  *end = at;
  if (memchr (scraps->place, ' ', (gsize)(at - scraps->place)) == NULL)
    return FALSE;

  g_autofree char *string = safeguard_encoding_salvage (scraps->place, (gsize)(at - scraps->place));

  safeguard_unparsed_unescape (string);

  return describes_danger (words, string);
}

/* Whether the current scrap is a caller's key, which shows that a brief has lost its last brace.
 * A brief can have "facts" or "note" as a value. */
static gboolean
is_outside_brief (const SafeguardScraps *scraps)
{
  if (!scraps->is_key)
    return g_str_equal (scraps->scrap, "events") || g_str_equal (scraps->scrap, "present");

  return g_strv_contains (input_keys, scraps->scrap) || g_str_equal (scraps->scrap, "type")
         || g_str_has_prefix (scraps->scrap, "x-");
}

/* Whether the current key is the caller's own, and its value begins as a brief result does. */
static gboolean
is_key_of_stored_brief (const SafeguardScraps *scraps)
{
  if (!scraps->is_key || !g_str_has_prefix (scraps->scrap, "x-"))
    return FALSE;

  SafeguardScraps next = *scraps;

  return safeguard_scraps_next (&next) && g_str_equal (next.scrap, "safeguard-brief");
}

/* In JSON whose strings have not been searched, they are read from @strings on. It may be NULL. */
static gboolean
read_scraps (const SafeguardVocabulary *words,
             const char *name,
             const char *text,
             gsize length,
             const char *strings,
             SafeguardDanger *out)
{
  SafeguardScraps scraps;
  const char *danger = NULL; /* the end of a key for danger that has no answer yet */
  const char *brief_end = NULL, *string_end = strings;
  const char *advice_end = NULL; /* the end of a brief that the caller keeps in a record */
  gboolean is_denied = FALSE, found = FALSE;

  safeguard_scraps_begin (&scraps, text, length);
  while (!found && safeguard_scraps_next (&scraps))
    {
      gboolean is_named = safeguard_danger_is_name (words, scraps.scrap);

      if (scraps.is_key && g_strv_contains (keys_of_rules, scraps.scrap))
        return FALSE;
      if (scraps.is_key && brief_end == NULL && g_str_equal (scraps.scrap, "earlier"))
        brief_end = find_end_of_brief (&scraps);
      if (brief_end != NULL && is_outside_brief (&scraps))
        brief_end = text;
      if (advice_end == NULL && is_key_of_stored_brief (&scraps))
        advice_end = find_end_of_brief (&scraps);
      else if (advice_end != NULL && is_outside_brief (&scraps))
        advice_end = text;
      if ((brief_end != NULL && scraps.place < brief_end)
          || (advice_end != NULL && scraps.place < advice_end))
        is_named = is_named && scraps.is_key;
      else if (strings != NULL && !is_denied && danger == NULL && scraps.place >= string_end
               && string_describes_danger (words, &scraps, &string_end))
        {
          found = TRUE;
          break;
        }
      found = danger != NULL ? is_affirmed (words, &scraps, danger)
                             : !is_key (&scraps) && !is_denied && is_named;
      danger = is_key (&scraps) && is_named ? scraps.next : NULL;
      if (is_key (&scraps))
        is_denied = !is_named && safeguard_danger_is_denial (scraps.scrap);
    }

  /* A fact whose answer is cut off may be present. */
  if (!found && danger == NULL)
    return FALSE;

  SafeguardPlace place = {name, 0, 0, NULL};
  safeguard_encoding_place (text, (gsize)(scraps.place - text), &place);
  keep_place (out, &place);

  return TRUE;
}

/* JSON with a typo can be valid YAML with another structure, or a single string. */
static gboolean
is_broken (const SafeguardDocument *document, const char *text, gsize length)
{
  return document == NULL || document->root->kind == SAFEGUARD_NODE_SCALAR
         || (document->written == NULL && safeguard_json_is_likely (text, length));
}

static gboolean
read_text (const SafeguardVocabulary *words,
           const char *name,
           const char *text,
           gsize length,
           const SafeguardDocument *document,
           SafeguardDanger *out)
{
  g_autofree char *decoded = NULL;
  const char *whole = text;
  gsize whole_length = length;

  /* Damaged text is searched as it is. */
  if (!safeguard_encoding_decode (name, &whole, &whole_length, &decoded, NULL))
    {
      whole = text;
      whole_length = length;
    }
  if (document != NULL && read_root (words, safeguard_document_get_root (document), out))
    return TRUE;

  gboolean has_unread_strings = document == NULL && safeguard_json_is_likely (whole, whole_length);

  return is_broken (document, whole, whole_length)
         && read_scraps (words, name, whole, whole_length, has_unread_strings ? whole : NULL, out);
}

/* Searches a record that a request gives as a string. */
static gboolean
read_input_text (const SafeguardVocabulary *words,
                 const SafeguardNode *request,
                 SafeguardDanger *out)
{
  const SafeguardNode *text = safeguard_node_get (request, "input-text");
  const SafeguardNode *said = safeguard_node_get (request, "input-name");
  const char *name = said != NULL && said->kind == SAFEGUARD_NODE_SCALAR ? said->text : "input";

  if (text == NULL || text->kind != SAFEGUARD_NODE_SCALAR)
    return FALSE;

  gsize length = strlen (text->text);
  g_autoptr (SafeguardDocument) document
      = safeguard_document_read_record (name, text->text, length, NULL);

  return read_text (words, name, text->text, length, document, out);
}

gboolean
safeguard_danger_read (const SafeguardVocabulary *words,
                       const char *name,
                       const char *text,
                       gsize length,
                       const SafeguardDocument *document,
                       SafeguardDanger *out)
{
  return (document != NULL && read_input_text (words, safeguard_document_get_root (document), out))
         || read_text (words, name, text, length, document, out);
}

gboolean
safeguard_danger_read_too_large (const SafeguardVocabulary *words,
                                 const char *name,
                                 const char *text,
                                 gsize length,
                                 SafeguardDanger *out)
{
  return read_scraps (words, name, text, length,
                      text + safeguard_danger_find_search_start (text, length), out);
}
