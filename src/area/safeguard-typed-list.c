/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-typed-list-private.h"

#include <string.h>

#include "safeguard-organisation-private.h"
#include "safeguard-policy-private.h"

/* Two parts are often one name, such as "Leeds City Council, Housing". */
#define MIN_ORGANISATIONS_IN_LIST 3
/* Longer runs of parts are not compared with the record's names. */
#define MAX_PARTS_IN_NAME 8

/* The text between two commas that could divide the list. */
typedef struct
{
  const char *start, *end;
  gboolean ends_item; /* no space follows its comma, or it is the last */
} Part;

typedef struct
{
  const SafeguardContext *context;
  const SafeguardField *field;
  GHashTable *known; /* the record's values that have a comma, in lower case */
  GPtrArray *items;
  gboolean is_guess;
} Reading;

static gboolean
lists_organisations (const SafeguardField *field)
{
  static const char *const names[] = {"agencies", "parties", "conflicts", NULL};

  return g_strv_contains (names, field->name);
}

gboolean
safeguard_typed_list_applies (const SafeguardField *field, const SafeguardNode *value)
{
  gboolean is_list = field->type == SAFEGUARD_FIELD_CHOICES || field->type == SAFEGUARD_FIELD_TEXTS;

  return is_list && value->kind == SAFEGUARD_NODE_SCALAR && strchr (value->text, ',') != NULL
         && value->text[strspn (value->text, ", \t\r\n")] != '\0';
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

/* A comma between digits or inside brackets never divides a list. Brackets do not count if one is
 * left open, because it would swallow the rest. (transfer full) */
static GArray *
find_parts (const char *text)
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
      if (*at == ',' && depth == 0 && !is_between_digits)
        {
          gboolean has_space = g_unichar_isspace (g_utf8_get_char (at + 1));

          g_array_append_vals (parts, &(Part){start, at, !has_space}, 1);
          start = at + 1;
        }
    }
  g_array_append_vals (parts, &(Part){start, at, TRUE}, 1);
  /* A comma at the end of the text divides nothing. */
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
  if (text != NULL && strchr (text, ',') != NULL)
    g_hash_table_add (self->known, g_strstrip (g_utf8_strdown (text, -1)));
}

static void
collect_known (Reading *self)
{
  const GPtrArray *events = self->context->stored;

  for (guint i = 0; events != NULL && i < events->len; i++)
    {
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
  gboolean is_recognised = who->is_listed || who->kind != NULL || who->common != NULL;

  return is_recognised && !who->is_only_place;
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
      char *name = dup_text (&parts[i], &parts[i]);

      if (i == n - 1 && g_str_has_prefix (name, "and "))
        memmove (name, name + strlen ("and "), strlen (name) - strlen ("and ") + 1);
      g_ptr_array_add (names, name);

      gboolean is_choice = safeguard_field_has_choice (self->field, name);

      are_choices = are_choices && is_choice;
      are_organisations = are_organisations && (is_choice || names_organisation (self, name));
    }
  self->is_guess |= lists_organisations (self->field) && n > 1 && !are_choices;
  if (are_choices || are_organisations)
    g_ptr_array_extend_and_steal (self->items, g_steal_pointer (&names));
  else
    g_ptr_array_add (self->items, dup_text (&parts[0], &parts[n - 1]));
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
                            const char *text,
                            SafeguardJson *json,
                            gboolean *is_guess,
                            GError **error)
{
  g_autoptr (GHashTable) known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GArray) divided = find_parts (text);
  Reading self = {context, field, known, items, FALSE};

  collect_known (&self);

  g_autoptr (GArray) parts = join_known_names (&self, divided);

  for (guint first = 0, i = 0; i < parts->len; i++)
    if (g_array_index (parts, Part, i).ends_item)
      {
        read_spaced_parts (&self, &g_array_index (parts, Part, first), i - first + 1);
        first = i + 1;
      }
  *is_guess = self.is_guess || (lists_organisations (field) && has_unclosed_bracket (text));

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
