/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Copies an area's short pack into its starter pack. Each section replaces its example. */
#include "safeguard-pack-begun-private.h"

#include <string.h>

#include "safeguard-former-text-private.h"
#include "safeguard-list-private.h"

#define SOURCES "\nsources:\n"
#define PART                                                                                       \
  "\n## The rules below cover only part of the document. Check them and add the rest.\n"           \
  "## Then remove the in-part line. Until you do, no level of need is shown as certain.\n"

/* A key at the left margin with all that is under it, borrowed. */
typedef struct
{
  const char *text;
  gsize key_length;
  gsize length;
} Section;

/* The end of the section that begins at @text: before the next key at the left margin. */
static const char *
find_end (const char *text)
{
  const char *end = strchr (text, '\n');

  while (end != NULL && end[1] != '\0' && !g_ascii_isalpha (end[1]))
    end = strchr (end + 1, '\n');

  return end != NULL ? end + 1 : text + strlen (text);
}

static GArray *
list_sections (const char *pack)
{
  GArray *sections = g_array_new (FALSE, FALSE, sizeof (Section));

  for (const char *at = pack; *at != '\0'; at = find_end (at))
    {
      Section section = {at, strcspn (at, ":\n"), (gsize)(find_end (at) - at)};

      /* The old rules are left out, and so is the comment above them. */
      const char *comment = g_strstr_len (at, (gssize)section.length, "\n\n#");

      if (comment != NULL && g_str_has_prefix (at + section.length, SAFEGUARD_PACK_FORMER))
        section.length = (gsize)(comment - at);
      while (section.length > 0 && g_ascii_isspace (at[section.length - 1]))
        section.length--;
      if (g_ascii_isalpha (*at))
        g_array_append_val (sections, section);
    }

  return sections;
}

static gboolean
is_called (const Section *section, const char *key)
{
  return section->key_length == strlen (key)
         && strncmp (section->text, key, section->key_length) == 0;
}

/* The header keys, for which the new pack has its own values. */
static gboolean
is_header_key (const Section *section)
{
  static const char *const frame[]
      = {"safeguard-pack", "id",        "area",         "title", "in-force",
         "published",      "builds-on", "carries-over", NULL};

  for (guint i = 0; frame[i] != NULL; i++)
    if (is_called (section, frame[i]))
      return TRUE;

  return FALSE;
}

/* Adds its sources to the new pack's. */
static void
add_sources (GString *pack, const Section *section)
{
  const char *at = strstr (pack->str, SOURCES);
  gsize first = strcspn (section->text, "\n") + 1;

  g_return_if_fail (at != NULL && first < section->length);
  g_string_insert_len (pack, at - pack->str + (gssize)strlen (SOURCES), section->text + first,
                       (gssize)(section->length - first));
  g_string_insert_c (pack, at - pack->str + (gssize)(strlen (SOURCES) + section->length - first),
                     '\n');
}

/* It goes at the end of the header, before the first empty line. */
static void
add_status (GString *pack, const Section *section)
{
  const char *at = strstr (pack->str, "\n\n");
  g_autofree char *text = g_strndup (section->text, section->length);
  g_autofree char *whole = g_strconcat (PART, text, NULL);

  g_string_insert (pack, at != NULL ? at - pack->str : -1, whole);
}

/* Replaces the example, whose lines start with one #. Otherwise it goes at the end. */
static void
add_rules (GString *pack, const Section *section)
{
  g_autofree char *key = g_strndup (section->text, section->key_length);
  g_autofree char *example = g_strconcat ("\n# ", key, ":\n", NULL);
  const char *at = strstr (pack->str, example);

  if (at == NULL)
    {
      g_string_append_c (pack, '\n');
      g_string_append_len (pack, section->text, (gssize)section->length);
      g_string_append_c (pack, '\n');
      return;
    }

  gssize from = at + 1 - pack->str;
  const char *end = strstr (at, "\n\n");
  gssize length = end != NULL ? end - (at + 1) : (gssize)strlen (at + 1) - 1;

  g_string_erase (pack, from, length);
  g_string_insert_len (pack, from, section->text, (gssize)section->length);
}

char *
safeguard_pack_begin_from (const char *starter, const char *held)
{
  g_autoptr (GArray) sections = list_sections (held);
  GString *pack = g_string_new (starter);

  SAFEGUARD_ARRAY_FOREACH (const Section, section, sections)
    {
      if (is_called (section, "sources"))
        add_sources (pack, section);
      else if (is_called (section, "status"))
        add_status (pack, section);
      else if (!is_header_key (section) && !is_called (section, SAFEGUARD_PACK_FORMER))
        add_rules (pack, section);
    }

  return g_string_free (pack, FALSE);
}

/* --- adding rules to an existing section */

static gsize
find_line_end (const char *text, gsize at)
{
  gsize length = strcspn (text + at, "\n");

  return at + length + (text[at + length] == '\n' ? 1 : 0);
}

/* The end of the block under the line at @at, before the next line that is empty or indented no
 * further. */
static gsize
find_block_end (const char *text, gsize at)
{
  gsize indent = strspn (text + at, " ");

  do
    at = find_line_end (text, at);
  while (strspn (text + at, " ") > indent && text[at + strspn (text + at, " ")] != '\n');

  return at;
}

/* The position of @key directly under the line at @at, or G_MAXSIZE. */
static gsize
find_under (const char *text, gsize at, const char *key, gsize length)
{
  gsize end = find_block_end (text, at), first = find_line_end (text, at);
  gsize indent = strspn (text + first, " ");

  for (gsize line = first; line < end; line = find_line_end (text, line))
    if (strspn (text + line, " ") == indent && strncmp (text + line + indent, key, length) == 0
        && text[line + indent + length] == ':')
      return line;

  return G_MAXSIZE;
}

/* These contain rules by id, as the unlisted sections do. Anything else with an id is replaced
 * whole. */
static gboolean
contains_rules (const char *key, gsize length)
{
  static const char *const keys[] = {"ladders", "elsewhere", "bodies",       "quorum", "votes",
                                     "seats",   "headings",  "contributors", NULL};
  g_autofree char *name = g_strndup (key, length);

  return g_strv_contains (keys, name);
}

/* Copies the block under the line @rules to below the pack's line at @at. */
static void
merge (GString *pack, gsize at, const char *rules)
{
  gsize end = find_block_end (rules, 0);

  for (gsize line = find_line_end (rules, 0); line < end; line = find_block_end (rules, line))
    {
      const char *key = rules + line + strspn (rules + line, " ");
      gsize length = strcspn (key, ":\n");
      gsize there = find_under (pack->str, at, key, length);

      if (there != G_MAXSIZE && contains_rules (key, length))
        {
          merge (pack, there, rules + line);
          continue;
        }
      if (there != G_MAXSIZE)
        g_string_erase (pack, (gssize)there, (gssize)(find_block_end (pack->str, there) - there));
      else
        there = find_block_end (pack->str, at);
      g_string_insert_len (pack, (gssize)there, rules + line,
                           (gssize)(find_block_end (rules, line) - line));
    }
}

char *
safeguard_pack_begin_with (const char *pack, const char *rules)
{
  g_autoptr (GArray) sections = list_sections (rules);
  GString *text = g_string_new (pack);

  SAFEGUARD_ARRAY_FOREACH (const Section, section, sections)
    {
      g_autofree char *key = g_strndup (section->text, section->key_length);
      g_autofree char *start = g_strconcat ("\n", key, ":\n", NULL);
      const char *there = strstr (text->str, start);

      if (there != NULL)
        merge (text, (gsize)(there + 1 - text->str), section->text);
      else
        add_rules (text, section);
    }

  return g_string_free (text, FALSE);
}
