/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Scores a spreadsheet's column headings and sheet names against the usual ones, such as "Due". */
#include "safeguard-office-private.h"

#include <string.h>

#define LONGEST_HEADING 120

/* One name for a field, or for a kind of sheet. */
typedef struct
{
  guint index;
  guint rank; /* among its other names */
  guint n_words;
  char *folded;
} Name;

typedef struct
{
  GPtrArray *kinds;
  guint n_fits;
  GHashTable *by_word; /* GPtrArray of the names that have it */
  GHashTable *of_fields;
} Headings;

/* The significant words, in the singular and without repeats. */
static GPtrArray *
list_words (const char *folded)
{
  static const char *const little[]
      = {"the", "of", "a", "an", "is", "it", "and", "or", "this", "s", "our", NULL};
  g_auto (GStrv) words = g_strsplit (folded, " ", -1);
  GPtrArray *list = g_ptr_array_new_with_free_func (g_free);

  for (char **word = words; *word != NULL; word++)
    {
      gsize n = strlen (*word);

      if (words[1] != NULL && g_strv_contains (little, *word))
        continue;
      if (n > 3 && (*word)[n - 1] == 's' && (*word)[n - 2] != 's')
        (*word)[n - 1] = '\0';
      if (!g_ptr_array_find_with_equal_func (list, *word, g_str_equal, NULL))
        g_ptr_array_add (list, g_strdup (*word));
    }

  return list;
}

static void
add_names (Headings *self, guint index, const char *names, gboolean is_field)
{
  g_auto (GStrv) each = g_strsplit (names, "|", -1);

  for (guint i = 0; each[i] != NULL; i++)
    {
      Name *name = g_new (Name, 1);
      char *folded = safeguard_office_fold (each[i]);
      g_autoptr (GPtrArray) words = list_words (folded);

      *name = (Name){index, i, words->len, folded};
      if (is_field)
        g_hash_table_add (self->of_fields, folded);
      for (guint k = 0; k < words->len; k++)
        {
          if (!g_hash_table_contains (self->by_word, words->pdata[k]))
            g_hash_table_insert (self->by_word, g_strdup (words->pdata[k]), g_ptr_array_new ());
          g_ptr_array_add (g_hash_table_lookup (self->by_word, words->pdata[k]), name);
        }
    }
}

static void
add_field (Headings *self, SafeguardOfficeKind *kind, const char *line)
{
  static const char *const types[]
      = {"any", "code", "text", "agency", "group", "day", "number", "mark"};
  g_auto (GStrv) sides = g_strsplit (line, ":", 2);
  g_auto (GStrv) words = g_strsplit (sides[0], " ", -1);
  const SafeguardOfficeField *known = safeguard_office_find_field (kind, words[0]);

  if (known == NULL)
    {
      char *mark = strchr (sides[1], '*');
      const char *shown = mark != NULL ? mark + 1 : sides[1];
      const char *const *flags = (const char *const *)words + 3;
      SafeguardOfficeField *field = g_new (SafeguardOfficeField, 1);

      *field = (SafeguardOfficeField){
          .name = g_strdup (words[0]),
          .usual = g_strstrip (g_strndup (shown, strcspn (shown, "|"))),
          .index = self->n_fits++,
          .weight = g_ascii_strtod (words[1], NULL),
          .is_needed = g_strv_contains (flags, "needed"),
          .is_asked = g_strv_contains (flags, "asked"),
          .has_many = g_strv_contains (flags, "many"),
          .runs_down = g_strv_contains (flags, "down"),
      };
      for (guint i = 0; i < G_N_ELEMENTS (types); i++)
        if (strcmp (types[i], words[2]) == 0)
          field->type = (SafeguardOfficeFieldType)i;
      if (mark != NULL)
        *mark = ' ';
      g_ptr_array_add (kind->fields, field);
      add_names (self, field->index, sides[1], TRUE);
    }
  else
    add_names (self, known->index, sides[1], TRUE);
}

static const Headings *
get_headings (void)
{
  static Headings *headings;

  if (g_once_init_enter (&headings))
    {
      Headings *self = g_new (Headings, 1);

      *self = (Headings){g_ptr_array_new (), 0, g_hash_table_new (g_str_hash, g_str_equal),
                         g_hash_table_new (g_str_hash, g_str_equal)};
      for (const char *const *line = safeguard_office_headings_list; *line != NULL; line++)
        if (**line == '[')
          {
            SafeguardOfficeKind *kind = g_new (SafeguardOfficeKind, 1);
            gsize end = strcspn (*line, "]");

            *kind = (SafeguardOfficeKind){g_strndup (*line + 1, end - 1), self->n_fits++,
                                          g_ptr_array_new ()};
            g_ptr_array_add (self->kinds, kind);
            add_names (self, kind->index, *line + end + 1, FALSE);
          }
        else
          add_field (self, self->kinds->pdata[self->kinds->len - 1], *line);
      safeguard_office_add_meanings (self->kinds);
      g_once_init_leave (&headings, self);
    }

  return headings;
}

const GPtrArray *
safeguard_office_get_kinds (void)
{
  return get_headings ()->kinds;
}

const SafeguardOfficeKind *
safeguard_office_find_kind (const char *name)
{
  const GPtrArray *kinds = safeguard_office_get_kinds ();

  for (guint i = 0; i < kinds->len; i++)
    if (strcmp (((SafeguardOfficeKind *)kinds->pdata[i])->name, name) == 0)
      return kinds->pdata[i];

  return NULL;
}

const SafeguardOfficeField *
safeguard_office_find_field (const SafeguardOfficeKind *kind, const char *name)
{
  for (guint i = 0; i < kind->fields->len; i++)
    if (strcmp (((SafeguardOfficeField *)kind->fields->pdata[i])->name, name) == 0)
      return kind->fields->pdata[i];

  return NULL;
}

gboolean
safeguard_office_is_usual_heading (const char *text)
{
  char folded[SAFEGUARD_FOLDED_SIZE (LONGEST_HEADING)];

  if (strlen (text) > LONGEST_HEADING)
    return FALSE;
  safeguard_office_fold_into (text, folded);

  return g_hash_table_contains (get_headings ()->of_fields, folded);
}

/* Scores a heading with @n_words, of which @shared are in the name. */
static double
measure (const Name *name, const char *folded, guint n_words, guint shared)
{
  if (shared == name->n_words && shared == n_words)
    return strcmp (name->folded, folded) == 0 ? 100 : 95;
  /* The "I" in "Can I help" does not mean impact. */
  if (shared == name->n_words)
    return strlen (name->folded) <= 2 && n_words > 2 ? 0 : 50 + 38.0 * shared / n_words;
  if (shared == n_words)
    return 40 + 36.0 * shared / name->n_words;

  return shared > 1 ? 70.0 * shared / MAX (n_words, name->n_words) : 0;
}

static void
fit_spelling (const char *spelling, double trust, guint8 *fits)
{
  g_autofree char *folded = safeguard_office_fold (spelling);
  g_autoptr (GPtrArray) words = list_words (folded);
  g_autoptr (GHashTable) shared = g_hash_table_new (NULL, NULL);
  GHashTableIter each;
  gpointer key, count;

  for (guint i = 0; i < words->len; i++)
    {
      const GPtrArray *names = g_hash_table_lookup (get_headings ()->by_word, words->pdata[i]);

      for (guint k = 0; names != NULL && k < names->len; k++)
        g_hash_table_insert (
            shared, names->pdata[k],
            GUINT_TO_POINTER (GPOINTER_TO_UINT (g_hash_table_lookup (shared, names->pdata[k]))
                              + 1));
    }
  g_hash_table_iter_init (&each, shared);
  while (g_hash_table_iter_next (&each, &key, &count))
    {
      const Name *name = key;
      double fit = trust * measure (name, folded, words->len, GPOINTER_TO_UINT (count))
                   - MIN (name->rank, 24) / 4.0;

      if (fit > fits[name->index])
        fits[name->index] = (guint8)fit;
    }
}

/* A pound sign is lost when a heading is folded, but it can be the whole heading. */
static const char *
spell_out (const char *heading)
{
  return strcmp (heading, "£") == 0 || strcmp (heading, "(£)") == 0 ? "gbp" : heading;
}

guint8 *
safeguard_office_fit_heading (const char *heading)
{
  const char *text = spell_out (heading);
  guint8 *fits = g_new0 (guint8, get_headings ()->n_fits);

  if (strlen (text) > LONGEST_HEADING)
    return fits;

  g_autoptr (GString) bare = g_string_new (NULL);
  gboolean is_in_brackets = FALSE;

  fit_spelling (text, 1, fits);
  /* Also tries "Likelihood (1-5)" without the brackets, and each part of "Controls / mitigation".
   */
  for (const char *at = text; *at != '\0'; at++)
    if (strchr ("()[]", *at) != NULL)
      is_in_brackets = *at == '(' || *at == '[';
    else if (!is_in_brackets)
      g_string_append_c (bare, *at);
  if (bare->len != strlen (text))
    fit_spelling (bare->str, 0.98, fits);

  g_auto (GStrv) parts = g_strsplit_set (bare->str, "/\n:-", 4);

  for (guint i = 0; parts[0] != NULL && parts[1] != NULL && parts[i] != NULL; i++)
    if (strlen (parts[i]) > 2)
      fit_spelling (parts[i], 0.85, fits);

  return fits;
}

/* --- known names */

/* A word that does not change what a heading means. */
static gboolean
is_neutral (const SafeguardOfficeKind *kind, const SafeguardOfficeField *field, const char *word)
{
  return g_ascii_isdigit (*word) || safeguard_office_says ("heading-hint", word)
         || g_strv_contains ((const char *const *)kind->neutral_words, word)
         || (field->type == SAFEGUARD_OFFICE_FIELD_DAY
             && safeguard_office_says ("heading-date", word))
         || (field->has_many && safeguard_office_says ("heading-update", word))
         || ((field->type == SAFEGUARD_OFFICE_FIELD_AGENCY
              || field->type == SAFEGUARD_OFFICE_FIELD_TEXT
              || field->type == SAFEGUARD_OFFICE_FIELD_GROUP)
             && safeguard_office_says ("heading-name", word));
}

static gboolean
has_all_words (const Name *name, const GPtrArray *words)
{
  g_autoptr (GPtrArray) own = name->n_words <= words->len ? list_words (name->folded) : NULL;

  for (guint i = 0; own != NULL && i < own->len; i++)
    if (!g_ptr_array_find_with_equal_func ((GPtrArray *)words, own->pdata[i], g_str_equal, NULL))
      return FALSE;

  return own != NULL;
}

static const char *
find_other_meaning (const SafeguardOfficeField *field, const Name *name)
{
  for (const char *const *pair = field->ambiguous; *pair != NULL; pair += 2)
    if (strcmp (pair[0], name->folded) == 0)
      return pair[1];

  return NULL;
}

SafeguardHeadingMatch
safeguard_office_match_heading (const SafeguardOfficeKind *kind,
                                const SafeguardOfficeField *field,
                                const char *heading,
                                const char **instead)
{
  const char *text = spell_out (heading);
  /* Brackets matter in "Due (rapid review)" and "Score (target)", but not in "Owner (job title)".
   */
  gboolean is_value
      = field->type == SAFEGUARD_OFFICE_FIELD_DAY || field->type == SAFEGUARD_OFFICE_FIELD_NUMBER;
  g_autofree char *start
      = g_strndup (text, is_value || *text == '(' ? strlen (text) : strcspn (text, "("));
  g_autofree char *folded = safeguard_office_fold (strlen (start) <= LONGEST_HEADING ? start : "");
  g_autoptr (GPtrArray) words = list_words (folded);
  SafeguardHeadingMatch match = SAFEGUARD_HEADING_UNKNOWN;

  for (guint i = 0; i < words->len; i++)
    {
      const GPtrArray *names = g_hash_table_lookup (get_headings ()->by_word, words->pdata[i]);
      gboolean is_in_name = FALSE;

      for (guint k = 0; names != NULL && k < names->len; k++)
        {
          const Name *name = names->pdata[k];

          if (name->index != field->index || !has_all_words (name, words))
            continue;

          const char *other = find_other_meaning (field, name);

          is_in_name = TRUE;
          match
              = MAX (match, other != NULL ? SAFEGUARD_HEADING_AMBIGUOUS : SAFEGUARD_HEADING_KNOWN);
          if (other != NULL && instead != NULL)
            *instead = other;
        }
      if (!is_in_name && !is_neutral (kind, field, words->pdata[i]))
        return SAFEGUARD_HEADING_UNKNOWN;
    }

  return match;
}
