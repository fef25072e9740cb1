/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a list that was typed as one text, with commas, semicolons or line breaks. */
#include "safeguard-area-internal.h"

#include <string.h>

#include "safeguard-organisation-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-tokens-private.h"

/* Two parts are often one name, such as "Leeds City Council, Housing". */
#define MIN_ORGANISATIONS_IN_LIST 3
/* Longer runs of parts are not compared with the record's names. */
#define MAX_PARTS_IN_NAME 8
/* These divide a list of organisations more surely than a comma does. */
#define BREAKS ";\n"

/* The text between two marks that could divide the list. */
typedef struct
{
  const char *start, *end;
  gboolean ends_item; /* no space follows its mark, or it is the last */
} Part;

typedef struct
{
  const SafeguardContext *context;
  const SafeguardField *field;
  GHashTable *known; /* the record's values that have a comma or a break, in lower case */
  GPtrArray *items;
  gboolean is_guess;
} Reading;

static gboolean
lists_organisations (const SafeguardField *field)
{
  static const char *const names[] = {"agencies", "parties", "conflicts", NULL};

  return g_strv_contains (names, field->name);
}

static gboolean
may_be_divided (const SafeguardField *field, const char *text)
{
  return strpbrk (text, lists_organisations (field) ? "," BREAKS : ",") != NULL
         && text[strspn (text, ", \t\r\n")] != '\0';
}

gboolean
safeguard_typed_list_applies (const SafeguardField *field, const SafeguardNode *value)
{
  gboolean is_list = field->type == SAFEGUARD_FIELD_CHOICES || field->type == SAFEGUARD_FIELD_TEXTS;
  gboolean has_mark = FALSE;

  if (is_list && value->kind == SAFEGUARD_NODE_SCALAR)
    return may_be_divided (field, value->text);
  if (!is_list || value->kind != SAFEGUARD_NODE_LIST || !lists_organisations (field))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (item, value)
    if (item->kind == SAFEGUARD_NODE_SCALAR)
      has_mark |= may_be_divided (field, item->text);
    else if (!safeguard_value_is_empty (item))
      return FALSE;

  return has_mark;
}

static guint
follow_brackets (guint depth, char c)
{
  if (strchr ("([{", c) != NULL)
    return depth + 1;

  return strchr (")]}", c) != NULL && depth > 0 ? depth - 1 : depth;
}

static gboolean
has_unclosed_bracket (const char *text)
{
  guint depth = 0;

  for (; *text != '\0'; text++)
    depth = follow_brackets (depth, *text);

  return depth > 0;
}

/* Divides @text at any of @marks, but not between digits or inside brackets. Brackets do not count
 * if one is left open, because it would swallow the rest. (transfer full) */
static GArray *
find_parts (const char *text, const char *marks)
{
  gboolean brackets_count = !has_unclosed_bracket (text);
  GArray *parts = g_array_new (FALSE, FALSE, sizeof (Part));
  const char *start = text, *at = text;
  guint depth = 0;

  for (; *at != '\0'; at++)
    {
      gboolean is_between_digits = at > text && g_ascii_isdigit (at[-1]) && g_ascii_isdigit (at[1]);

      if (brackets_count)
        depth = follow_brackets (depth, *at);
      if (strchr (marks, *at) != NULL && depth == 0 && !is_between_digits)
        {
          gboolean has_space = g_unichar_isspace (g_utf8_get_char (at + 1));

          g_array_append_vals (parts, &(Part){start, at, !has_space}, 1);
          start = at + 1;
        }
    }
  g_array_append_vals (parts, &(Part){start, at, TRUE}, 1);
  /* A mark at the end of the text divides nothing. */
  while (parts->len > 1)
    {
      const Part *last = &g_array_index (parts, Part, parts->len - 1);

      if (last->start + strspn (last->start, " \t\r\n") < last->end)
        break;
      g_array_set_size (parts, parts->len - 1);
      g_array_index (parts, Part, parts->len - 1).ends_item = TRUE;
    }

  return parts;
}

/* The text from the start of @first to the end of @last. (transfer full) */
static char *
dup_text (const Part *first, const Part *last)
{
  return g_strstrip (g_strndup (first->start, (gsize)(last->end - first->start)));
}

static void
add_known (Reading *self, const char *text)
{
  if (text != NULL && strpbrk (text, "," BREAKS) != NULL)
    g_hash_table_add (self->known, g_strstrip (g_utf8_strdown (text, -1)));
}

static void
collect_known (Reading *self)
{
  const GPtrArray *events = self->context->stored;

  for (guint i = 0; events != NULL && i < events->len; i++)
    {
      add_known (self, safeguard_event_get_id (events->pdata[i]));
      add_known (self, safeguard_event_get_by (events->pdata[i]));
      SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (events->pdata[i], NULL))
        {
          if (g_str_equal (value->key, "agency") && value->kind == SAFEGUARD_NODE_SCALAR)
            add_known (self, value->text);
          SAFEGUARD_NODE_FOREACH (item, value->kind == SAFEGUARD_NODE_LIST ? value : NULL)
            add_known (self, item->kind == SAFEGUARD_NODE_SCALAR ? item->text : NULL);
        }
    }
  for (guint i = 0; self->field->choices != NULL && i < self->field->choices->len; i++)
    {
      add_known (self, self->field->choices->pdata[i]);
      add_known (self, self->field->choice_titles->pdata[i]);
    }
}

static gboolean
is_known (const Reading *self, const Part *first, const Part *last)
{
  g_autofree char *text = dup_text (first, last);
  g_autofree char *lower = g_utf8_strdown (text, -1);

  return g_hash_table_contains (self->known, lower);
}

/* Makes one part of each name that the record or the field already has. (transfer full) */
static GArray *
join_known_names (const Reading *self, const GArray *parts)
{
  GArray *joined = g_array_new (FALSE, FALSE, sizeof (Part));
  const Part *all = (const Part *)(gconstpointer)parts->data;

  for (guint i = 0; i < parts->len;)
    {
      gboolean is_whole_text_known = i == 0 && is_known (self, all, &all[parts->len - 1]);
      guint last = (is_whole_text_known ? parts->len : MIN (parts->len, i + MAX_PARTS_IN_NAME)) - 1;

      while (last > i && !is_known (self, &all[i], &all[last]))
        last--;
      g_array_append_vals (joined, &(Part){all[i].start, all[last].end, all[last].ends_item}, 1);
      i = last + 1;
    }

  return joined;
}

static gboolean
names_organisation (const Reading *self, const char *name)
{
  g_autoptr (SafeguardOrganisation) who
      = safeguard_organisation_resolve (safeguard_policy_peek_actors (self->context->policy), name);
  g_autoptr (GPtrArray) words = safeguard_tokens_new (name);
  gboolean is_recognised
      = who->is_listed || who->kind != NULL || who->common != NULL
        || (words->len > 1 && safeguard_tokens_end_in (words, SAFEGUARD_TOKEN_ENDING));

  return is_recognised && !who->is_only_place;
}

/* Such as "police" or "School". Two of these are never parts of one name. */
static gboolean
is_agency_id (const Reading *self, const char *name)
{
  const SafeguardActors *actors = safeguard_policy_peek_actors (self->context->policy);
  g_autofree char *id = g_ascii_strdown (name, -1);

  return lists_organisations (self->field) && actors != NULL
         && safeguard_actors_find (actors, id, NULL) != NULL;
}

static char *
dup_name (const Part *part, gboolean is_last)
{
  char *name = dup_text (part, part);

  if (is_last && g_str_has_prefix (name, "and "))
    memmove (name, name + strlen ("and "), strlen (name) - strlen ("and ") + 1);

  return name;
}

/* Reads @n parts with a comma and a space between them, as one item or as several. */
static void
read_spaced_parts (Reading *self, const Part *parts, guint n)
{
  gboolean are_choices = n > 1;
  gboolean are_organisations = lists_organisations (self->field) && n >= MIN_ORGANISATIONS_IN_LIST;
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < n && (are_choices || are_organisations); i++)
    {
      char *name = dup_name (&parts[i], i == n - 1);

      g_ptr_array_add (names, name);

      gboolean is_choice
          = safeguard_field_has_choice (self->field, name) || is_agency_id (self, name);

      are_choices = are_choices && is_choice;
      are_organisations = are_organisations && (is_choice || names_organisation (self, name));
    }
  self->is_guess |= lists_organisations (self->field) && n > 1 && !are_choices;
  if (are_choices || are_organisations)
    g_ptr_array_extend_and_steal (self->items, g_steal_pointer (&names));
  else
    g_ptr_array_add (self->items, dup_text (&parts[0], &parts[n - 1]));
}

static void
read_commas (Reading *self, const char *text)
{
  g_autoptr (GArray) divided = find_parts (text, ",");
  g_autoptr (GArray) parts = join_known_names (self, divided);

  for (guint first = 0, i = 0; i < parts->len; i++)
    if (g_array_index (parts, Part, i).ends_item)
      {
        read_spaced_parts (self, &g_array_index (parts, Part, first), i - first + 1);
        first = i + 1;
      }
  self->is_guess |= lists_organisations (self->field) && has_unclosed_bracket (text);
}

/* Whether each item from @first on names an organisation. A job title alone does not, and nor does
 * the last word of "Oak Primary School" on a line of its own. */
static gboolean
are_all_organisations (const Reading *self, guint first)
{
  gboolean may_continue = FALSE;

  for (guint i = first; i < self->items->len; i++)
    {
      const char *name = self->items->pdata[i];
      g_autoptr (GPtrArray) words = safeguard_tokens_new (name);

      if (may_continue && safeguard_tokens_are_all (words, SAFEGUARD_TOKEN_TYPE))
        return FALSE;
      may_continue = safeguard_tokens_end_in (words, SAFEGUARD_TOKEN_DESCRIPTIVE)
                     && safeguard_tokens_end_in (words, SAFEGUARD_TOKEN_ENDING);
      if (!safeguard_field_has_choice (self->field, name)
          && (safeguard_tokens_are_all (words, SAFEGUARD_TOKEN_TITLE)
              || !names_organisation (self, name)))
        return FALSE;
    }

  return TRUE;
}

static void
read_text (Reading *self, const char *text)
{
  g_autoptr (GArray) divided = find_parts (text, lists_organisations (self->field) ? BREAKS : "");
  g_autoptr (GArray) parts = join_known_names (self, divided);
  guint first = self->items->len;

  if (parts->len > 1)
    {
      for (guint i = 0; i < parts->len; i++)
        {
          g_autofree char *part = dup_name (&g_array_index (parts, Part, i), i == parts->len - 1);

          if (*part != '\0')
            read_commas (self, part);
        }
      if (self->items->len > first && are_all_organisations (self, first))
        return;
      g_ptr_array_set_size (self->items, (int)first);
      self->is_guess = TRUE;
    }
  read_commas (self, text);
}

/* An item of a real list is one name, unless it is clearly several. */
static void
read_item (Reading *self, const char *text)
{
  guint first = self->items->len;
  gboolean was_guess = self->is_guess;

  if (may_be_divided (self->field, text))
    read_text (self, text);

  gboolean is_several = self->items->len - first >= MIN_ORGANISATIONS_IN_LIST
                        && are_all_organisations (self, first);

  self->is_guess = was_guess || is_several;
  if (is_several)
    return;
  g_ptr_array_set_size (self->items, (int)first);
  g_ptr_array_add (self->items, g_strdup (text));
}

static gboolean
store_items (const SafeguardField *field,
             const GPtrArray *items,
             SafeguardJson *json,
             GError **error)
{
  g_autofree SafeguardNode *nodes = g_new0 (SafeguardNode, items->len);

  for (guint i = 0; i < items->len; i++)
    nodes[i] = (SafeguardNode){.kind = SAFEGUARD_NODE_SCALAR,
                               .text = items->pdata[i],
                               .next = i + 1 < items->len ? &nodes[i + 1] : NULL};

  return safeguard_field_store (
      field, &(SafeguardNode){.kind = SAFEGUARD_NODE_LIST, .first = nodes}, json, error);
}

gboolean
safeguard_typed_list_store (const SafeguardContext *context,
                            const SafeguardField *field,
                            const SafeguardNode *value,
                            SafeguardJson *json,
                            gboolean *is_guess,
                            GError **error)
{
  g_autoptr (GHashTable) known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_free);
  Reading self = {context, field, known, items, FALSE};

  collect_known (&self);
  if (value->kind == SAFEGUARD_NODE_SCALAR)
    read_text (&self, value->text);
  else
    SAFEGUARD_NODE_FOREACH (item, value)
      if (!safeguard_value_is_empty (item))
        read_item (&self, item->text);
  *is_guess = self.is_guess;

  return store_items (field, items, json, error);
}

char *
safeguard_typed_list_explain (SafeguardEvent *event, const char *name)
{
  const SafeguardNode *list = safeguard_event_peek_field (event, name);

  if (list == NULL || list->kind != SAFEGUARD_NODE_LIST)
    return NULL;

  g_autofree char *count = list->n_children == 1 ? g_strdup ("one name")
                                                 : g_strdup_printf ("%u names", list->n_children);

  return g_strdup_printf ("The text in '%s' was recorded as %s. If that is wrong, correct entry %s "
                          "and give the names as a list.",
                          name, count, safeguard_event_get_id (event));
}
