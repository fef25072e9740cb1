/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-pack-recipes-private.h"

#include "safeguard-compare-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-json-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-pack-begun-private.h"
#include "safeguard-packs.h"
#include "safeguard-sum-private.h"

#include <string.h>

#define FOLDER "/org/safeguard/starter/recipes/"
#define MAX_DIGITS 9
#define MAX_PENCE G_GINT64_CONSTANT (99999999900)
/* The question that takes an amount of money. The pack stores it in pence. */
#define POUNDS "pounds"

/* "members = 5: How many members make a quorum?" */
typedef struct
{
  char *what;
  char *otherwise;
  char *ask;
} Question;

typedef struct
{
  char *name;
  GArray *questions; /* of Question */
  char *text;        /* the rules, after the questions */
} Recipe;

static void
clear_question (Question *question)
{
  g_free (question->what);
  g_free (question->otherwise);
  g_free (question->ask);
}

static void
recipe_free (Recipe *self)
{
  g_free (self->name);
  g_array_unref (self->questions);
  g_free (self->text);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Recipe, recipe_free)

static char **
list_ids (void)
{
  g_auto (GStrv) files = g_resource_enumerate_children (safeguard_packs_get_resource (), FOLDER,
                                                        G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; files != NULL && files[i] != NULL; i++)
    g_ptr_array_add (ids, g_strndup (files[i], strcspn (files[i], ".")));
  g_ptr_array_sort (ids, safeguard_compare_strings);
  g_ptr_array_add (ids, NULL);

  return (char **)g_ptr_array_free (g_steal_pointer (&ids), FALSE);
}

static gboolean
reject (GError **error, const char *nearest, const char *what, const char *given, char **known)
{
  g_autofree char *all = g_strjoinv (", ", known);

  safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, nearest,
                       "%s '%.60s'. Available: %s", what, given, *all != '\0' ? all : "none");
  safeguard_error_set_remedy (error, "Use one of the listed values.");

  return FALSE;
}

/* The line after @line, or the end of the text. */
static const char *
next_line (const char *line)
{
  const char *end = strchr (line, '\n');

  return end != NULL ? end + 1 : line + strlen (line);
}

static void
read_question (Recipe *recipe, const char *line)
{
  g_autofree char *whole = g_strndup (line, strcspn (line, "\n"));
  g_auto (GStrv) parts = g_strsplit (whole, ": ", 2);
  g_auto (GStrv) default_answer = g_strsplit (parts[0], " = ", 2);
  Question question
      = {g_strdup (default_answer[0]), g_strdup (default_answer[1]), g_strdup (parts[1])};

  g_array_append_val (recipe->questions, question);
}

/* NULL if there is none. */
static Recipe *
recipe_load (const char *id)
{
  g_autofree char *path = g_strconcat (FOLDER, id, ".yaml", NULL);
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), path,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  Recipe *self;

  if (bytes == NULL)
    return NULL;

  g_autofree char *text = g_strndup (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
  /* Skip the recipe's licence line, because the pack belongs to its author. */
  const char *line = next_line (text);

  self = g_new0 (Recipe, 1);
  self->questions = g_array_new (FALSE, FALSE, sizeof (Question));
  g_array_set_clear_func (self->questions, (GDestroyNotify)clear_question);
  self->name = g_strndup (line + 3, strcspn (line + 3, "\n"));
  for (line = next_line (line); g_str_has_prefix (line, "## "); line = next_line (line))
    read_question (self, line + 3);
  self->text = g_strdup (line);

  return self;
}

/* What was answered to @what; NULL if nothing was. */
static const char *
find_answer (const char *const *answers, const char *what)
{
  gsize length = strlen (what);

  for (guint i = 0; answers != NULL && answers[i] != NULL; i++)
    if (strncmp (answers[i], what, length) == 0 && answers[i][length] == '=')
      return answers[i] + length + 1;

  return NULL;
}

static gboolean
is_number (const char *text)
{
  gsize digits = strspn (text, "0123456789");

  return digits > 0 && digits <= MAX_DIGITS && text[digits] == '\0' && text[0] != '0';
}

/* The answer as a pack writes it, or NULL if @text is not valid for @what. (transfer full) */
static char *
read_answer (const char *what, const char *text)
{
  SafeguardPounds sum;

  if (strcmp (what, POUNDS) != 0)
    return is_number (text) ? g_strdup (text) : NULL;

  return safeguard_pounds_parse (text, &sum, NULL) && sum.pence > 0 && sum.pence <= MAX_PENCE
             ? g_strdup_printf ("%" G_GINT64_FORMAT, sum.pence)
             : NULL;
}

char *
safeguard_pack_add_recipe (const char *pack,
                           const char *recipe,
                           const char *const *answers,
                           GError **error)
{
  g_autoptr (Recipe) found = recipe_load (recipe);
  g_autoptr (GString) text = NULL;

  if (found == NULL)
    {
      g_auto (GStrv) ids = list_ids ();

      reject (error, safeguard_nearest (recipe, (const char *const *)ids),
              "there is no recipe called", recipe, ids);
      return NULL;
    }
  text = g_string_new (found->text);
  for (guint i = 0; i < found->questions->len; i++)
    {
      const Question *question = &g_array_index (found->questions, Question, i);
      const char *answer = find_answer (answers, question->what);
      g_autofree char *place = g_strconcat ("@", question->what, "@", NULL);
      g_autofree char *value
          = read_answer (question->what, answer != NULL ? answer : question->otherwise);

      g_string_replace (text, place, value, 0);
    }

  return safeguard_pack_begin_with (pack, text->str);
}

gboolean
safeguard_pack_check_recipe_answers (const char *const *recipes,
                                     const char *const *answers,
                                     GError **error)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  for (guint i = 0; recipes != NULL && recipes[i] != NULL; i++)
    {
      g_autoptr (Recipe) recipe = recipe_load (recipes[i]);

      for (guint j = 0; recipe != NULL && j < recipe->questions->len; j++)
        g_strv_builder_add (builder, g_array_index (recipe->questions, Question, j).what);
    }

  g_auto (GStrv) asked = g_strv_builder_end (builder);
  for (guint i = 0; answers != NULL && answers[i] != NULL; i++)
    {
      g_autofree char *what = g_strndup (answers[i], strcspn (answers[i], "="));
      const char *typed = find_answer (answers, what);
      g_autofree char *value = typed != NULL ? read_answer (what, typed) : NULL;

      if (!g_strv_contains ((const char *const *)asked, what))
        return reject (error, safeguard_nearest (what, (const char *const *)asked),
                       "none of the chosen recipes asks for", what, asked);
      if (value == NULL)
        {
          gboolean is_sum = strcmp (what, POUNDS) == 0;

          safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                               "'%.60s' must be %s greater than zero, such as %.60s=%s", what,
                               is_sum ? "an amount" : "a whole number", what,
                               is_sum ? "£20,000" : "5");
          return FALSE;
        }
    }

  return TRUE;
}

void
safeguard_pack_recipes_write (SafeguardJson *builder)
{
  g_auto (GStrv) ids = list_ids ();

  safeguard_json_begin_list (builder, "recipes");
  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (Recipe) recipe = recipe_load (ids[i]);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", ids[i]);
      safeguard_json_add_text (builder, "name", recipe->name);
      safeguard_json_begin_list (builder, "questions");
      for (guint j = 0; j < recipe->questions->len; j++)
        {
          const Question *question = &g_array_index (recipe->questions, Question, j);

          safeguard_json_begin_object (builder);
          safeguard_json_add_text (builder, "id", question->what);
          safeguard_json_add_text (builder, "ask", question->ask);
          safeguard_json_add_text (builder, "otherwise", question->otherwise);
          safeguard_json_end_object (builder);
        }
      safeguard_json_end_array (builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}
