/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Assembles the pack as YAML that its author can edit. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#define LONG_ENOUGH 32

static const char *
keep (SafeguardNewPack *self, char *text)
{
  g_ptr_array_add (self->texts, text);

  return text;
}

const char *
safeguard_new_pack_print (SafeguardNewPack *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  char *text = g_strdup_vprintf (format, arguments);
  va_end (arguments);

  return keep (self, text);
}

void
safeguard_new_pack_add (SafeguardNewPack *self, SafeguardPackPart part, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_string_append_vprintf (self->parts[part], format, arguments);
  va_end (arguments);
  g_string_append_c (self->parts[part], '\n');
}

/* Whether the text needs no quotes: it starts with a letter, has only safe characters, and no
 * version of YAML reads it as a boolean or null. */
static gboolean
is_plain (const char *text)
{
  for (const char *c = text; *c != '\0'; c++)
    if (!g_ascii_isalnum (*c) && strchr (" -'().", *c) == NULL)
      return FALSE;

  return g_ascii_isalpha (*text) && safeguard_word_to_answer (text) < 0
         && g_ascii_strcasecmp (text, "null") != 0;
}

const char *
safeguard_new_pack_quote (SafeguardNewPack *self, const char *text)
{
  if (is_plain (text))
    return keep (self, g_strdup (text));

  GString *out = g_string_new ("\"");

  for (const char *c = text; *c != '\0'; c = g_utf8_next_char (c))
    {
      gunichar letter = g_utf8_get_char (c);

      if (letter == '"' || letter == '\\')
        g_string_append_printf (out, "\\%c", *c);
      else if (letter == '\n')
        g_string_append (out, "\\n");
      else if (letter == ' ' || letter > 0xffff
               || (g_unichar_isgraph (letter) && !g_unichar_isspace (letter)))
        g_string_append_unichar (out, letter);
      else
        g_string_append_printf (out, "\\u%04x", letter);
    }

  return keep (self, g_string_free (g_string_append_c (out, '"'), FALSE));
}

const char *
safeguard_new_pack_cite (SafeguardNewPack *self, const char *screen, guint nth)
{
  const SafeguardReply *page = safeguard_interview_get (
      self->interview, safeguard_new_pack_print (self, "%s-page", screen), nth);

  return page->value == NULL
             ? "{document: arrangements}"
             : safeguard_new_pack_print (self, "{document: arrangements, %s: %s}", page->sort,
                                         safeguard_new_pack_quote (self, page->value));
}

/* "The children's social care manager" as "childrens-social-care-manager"; (transfer full) */
static char *
make_slug (const char *name)
{
  g_autofree char *bare = g_utf8_normalize (name, -1, G_NORMALIZE_NFD);
  GString *id = g_string_new (NULL);
  gboolean is_between = FALSE;

  for (const char *c = bare; *c != '\0' && id->len < 2 * LONG_ENOUGH; c++)
    if (!g_ascii_isalnum (*c))
      is_between |= g_ascii_isprint (*c) ? *c != '\'' : g_ascii_isspace (*c);
    else if (is_between && id->len >= LONG_ENOUGH)
      break;
    else
      {
        if (is_between && strcmp (id->str, "the") == 0)
          g_string_truncate (id, 0);
        g_string_append_printf (id, "%s%c", is_between && id->len > 0 ? "-" : "",
                                g_ascii_tolower (*c));
        is_between = FALSE;
      }

  return g_string_free (id, FALSE);
}

static gboolean
is_taken (SafeguardNewPack *self, const char *section, const char *id)
{
  /* Words that packs use for something else. */
  static const char *const reserved[] = {"whistleblowing", "parties", "otherwise", NULL};
  const char *path = safeguard_new_pack_print (self, "%s/%s", section, id);

  for (guint i = 0; self->national != NULL && i < safeguard_layers_get_n_packs (self->national);
       i++)
    if (safeguard_node_find_rule_path (
            safeguard_pack_get_root (safeguard_layers_get_pack (self->national, i)), path)
        != NULL)
      return TRUE;

  return g_strv_contains (reserved, id)
         || (strcmp (section, "actors") == 0 && self->actors != NULL
             && safeguard_actors_find (self->actors, id, NULL) != NULL)
         || !g_hash_table_add (self->ids, (gpointer)path);
}

const char *
safeguard_new_pack_make_id (SafeguardNewPack *self,
                            const char *section,
                            const char *name,
                            const char *otherwise)
{
  const char *slug = name != NULL ? keep (self, make_slug (name)) : "";
  const char *first = is_plain (slug) ? slug : otherwise;
  const char *id = first;

  for (guint n = 2; is_taken (self, section, id); n++)
    id = safeguard_new_pack_print (self, "%s-%u", first, n);

  return id;
}

const char *
safeguard_new_pack_find_actor (SafeguardNewPack *self, const char *name)
{
  return self->actors != NULL ? safeguard_actors_find_called (self->actors, name, NULL) : NULL;
}

/* In lower case and without its article. */
static const char *
make_bare (SafeguardNewPack *self, const char *name)
{
  static const char *const articles[] = {"the ", "a ", "an "};
  const char *small = keep (self, g_utf8_casefold (name, -1));

  for (guint i = 0; i < G_N_ELEMENTS (articles); i++)
    if (g_str_has_prefix (small, articles[i]))
      return small + strlen (articles[i]);

  return small;
}

/* Finds a partner, or a national actor by a unique name. In an area's document, a shortened name
 * such as "the panel" means a local group. */
static const char *
find_by_own_name (SafeguardNewPack *self, const char *name)
{
  const char *id = safeguard_new_pack_find_actor (self, name);

  if (id == NULL || safeguard_actors_is_partner (self->actors, id))
    return id;

  const char *called = make_bare (self, name);
  const char *whole = make_bare (self, safeguard_actors_name (self->actors, id));
  const char *slug = keep (self, make_slug (called));
  gboolean is_listed = safeguard_actors_find (self->actors, slug, NULL) != NULL;
  g_autofree char *words = g_strdelimit (g_strdup (slug), "-", ' ');
  gboolean is_short = g_str_has_suffix (whole, words);

  return strcmp (called, whole) == 0 || (is_listed && !is_short) ? id : NULL;
}

const char *
safeguard_new_pack_make_actor (SafeguardNewPack *self,
                               const char *name,
                               const char *id,
                               const char *cite)
{
  const char *called = make_bare (self, name);
  const char *known = g_hash_table_lookup (self->declared, called);

  if (known == NULL && id == NULL)
    known = find_by_own_name (self, name);
  if (known != NULL)
    return known;

  id = safeguard_new_pack_make_id (self, "actors", id != NULL ? id : name, "actor");
  g_hash_table_insert (self->declared, (gpointer)called, (gpointer)id);
  safeguard_new_pack_add (self, SAFEGUARD_PART_ACTORS, "  %s:\n    name: %s\n    cite: %s", id,
                          safeguard_new_pack_quote (self, name), cite);

  return id;
}

void
safeguard_new_pack_add_gap (
    SafeguardNewPack *self, const char *id, const char *where, const char *says, const char *cite)
{
  safeguard_new_pack_add (self, SAFEGUARD_PART_GAPS,
                          "  - id: %s\n    where: %s\n    says: %s\n    cite: %s", id, where,
                          safeguard_new_pack_quote (self, says), cite);
}

void
safeguard_interview_write_pack (const SafeguardInterview *self, SafeguardJson *builder)
{
  static const char *const keys[SAFEGUARD_N_PARTS]
      = {"status",     "actors",     "thresholds", "contacts", "timescales",
         "escalation", "governance", "funding",    "gaps"};

  if (safeguard_interview_say (self, "area", 0) == NULL)
    {
      safeguard_json_add_text (builder, "file", NULL);
      safeguard_json_add_text (builder, "pack", NULL);
      return;
    }

  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) declared = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GString) text = g_string_new (NULL);
  SafeguardNewPack pack = {.interview = self, .texts = texts, .ids = ids, .declared = declared};
  const char *id = safeguard_new_pack_write_frame (&pack, text);

  for (guint i = 0; i < SAFEGUARD_N_PARTS; i++)
    pack.parts[i] = g_string_new (NULL);
  safeguard_new_pack_write_levels (&pack);
  safeguard_new_pack_write_contacts (&pack);
  /* Before the ladder, whose last step may be that meeting. */
  safeguard_new_pack_write_meeting (&pack);
  safeguard_new_pack_write_ladder (&pack);
  safeguard_new_pack_write_fund (&pack);
  for (guint i = 0; i < SAFEGUARD_N_PARTS; i++)
    {
      if (pack.parts[i]->len > 0)
        g_string_append_printf (text, "\n%s:\n%s", keys[i], pack.parts[i]->str);
      g_string_free (pack.parts[i], TRUE);
    }
  safeguard_json_add_text (builder, "file", safeguard_new_pack_print (&pack, "%s.yaml", id));
  safeguard_json_add_text (builder, "pack", text->str);
  safeguard_json_add_text (builder, "id", id);
  safeguard_json_add_text (builder, "area", safeguard_interview_say (self, "area", 0));
  safeguard_json_add_day (builder, "from", pack.from);
  g_clear_pointer (&pack.actors, safeguard_actors_unref);
  g_clear_pointer (&pack.national, safeguard_layers_unref);
}
