/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The rows and questions that describe an area's rules, and the answers that change them. */
#include "safeguard-own-rules-form-private.h"

#include <string.h>

#include "safeguard-json-strings-private.h"

static void
free_row (gpointer data)
{
  SafeguardOwnRow *row = data;

  g_ptr_array_unref (row->lines);
  g_array_unref (row->questions);
  g_free (row);
}

void
safeguard_own_form_init (SafeguardOwnForm *self,
                         SafeguardCatalogue *catalogue,
                         const SafeguardNode *answers,
                         SafeguardDayNumber today)
{
  *self = (SafeguardOwnForm){
      .interview = {.catalogue = catalogue, .today = today},
      .strings = {.texts = g_ptr_array_new_with_free_func (g_free),
                  .ids = g_hash_table_new (g_str_hash, g_str_equal)},
      .typed = g_hash_table_new (g_str_hash, g_str_equal),
      .left_out = g_hash_table_new (g_str_hash, g_str_equal),
      .rows = g_ptr_array_new_with_free_func (free_row),
      .warnings = g_ptr_array_new (),
  };
  for (guint i = 0; i < SAFEGUARD_OWN_N_PARTS; i++)
    self->parts[i] = g_string_new (NULL);
  SAFEGUARD_NODE_FOREACH (answer, answers)
    if (answer->key != NULL && answer->text != NULL)
      g_hash_table_insert (self->typed, (char *)answer->key, (char *)answer->text);
}

void
safeguard_own_form_clear (SafeguardOwnForm *self)
{
  for (guint i = 0; i < SAFEGUARD_OWN_N_PARTS; i++)
    g_string_free (self->parts[i], TRUE);
  g_clear_pointer (&self->before, safeguard_layers_unref);
  g_clear_pointer (&self->after, safeguard_layers_unref);
  g_ptr_array_unref (self->warnings);
  g_ptr_array_unref (self->rows);
  g_hash_table_unref (self->left_out);
  g_hash_table_unref (self->typed);
  g_hash_table_unref (self->strings.ids);
  g_ptr_array_unref (self->strings.texts);
}

const char *
safeguard_own_form_take (SafeguardOwnForm *self, char *text)
{
  g_ptr_array_add (self->strings.texts, text);

  return text;
}

const char *
safeguard_own_form_capitalise (SafeguardOwnForm *self, const char *text)
{
  char *copy = g_strdup (text);

  *copy = g_ascii_toupper (*copy);

  return safeguard_own_form_take (self, copy);
}

const char *
safeguard_own_form_name_rule (SafeguardOwnForm *self, const SafeguardRule *rule)
{
  const char *name = safeguard_node_say (rule->node, "name");

  return name != NULL
             ? name
             : safeguard_own_form_take (self, g_strdelimit (g_strdup (rule->id), "-", ' '));
}

const char *
safeguard_own_form_format_date (SafeguardOwnForm *self, SafeguardDayNumber date)
{
  return safeguard_own_form_take (self, safeguard_day_number_to_text (date)) + strlen ("Mon ");
}

const char *
safeguard_own_form_copy_rule (SafeguardOwnForm *self,
                              const SafeguardNode *rule,
                              const char *const *without,
                              const char *more)
{
  GString *text = g_string_new ("{");

  SAFEGUARD_NODE_FOREACH (value, rule)
    if (!g_str_equal (value->key, "id") && !g_str_equal (value->key, "cite")
        && !g_strv_contains (without, value->key))
      {
        g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

        safeguard_node_append_json (value, json);
        g_string_append_printf (
            text, "%s: %s, ", value->key,
            g_strstrip ((char *)safeguard_own_form_take (self, safeguard_json_to_text (json))));
      }
  g_string_append_printf (text, "%s}", more);

  return safeguard_own_form_take (self, g_string_free (text, FALSE));
}

gboolean
safeguard_own_is_model (const SafeguardPack *pack)
{
  return g_str_equal (safeguard_pack_get_area (pack), "model");
}

gboolean
safeguard_own_is_national (const SafeguardPack *pack)
{
  return safeguard_pack_get_basis (pack) == SAFEGUARD_BASIS_GUIDANCE
         || (safeguard_pack_is_bundled (pack)
             && g_str_equal (safeguard_pack_get_area (pack), "england"));
}

static SafeguardOwnRow *
get_last_row (SafeguardOwnForm *self)
{
  return self->rows->pdata[self->rows->len - 1];
}

static const char *
get_origin (const SafeguardPack *pack)
{
  if (pack == NULL)
    return NULL;
  if (safeguard_own_is_model (pack))
    return "model";

  return safeguard_own_is_national (pack) ? "national" : "local";
}

void
safeguard_own_form_add_row (SafeguardOwnForm *self,
                            const char *id,
                            const char *label,
                            const SafeguardPack *pack)
{
  SafeguardOwnRow *row = g_new (SafeguardOwnRow, 1);

  *row = (SafeguardOwnRow){self->subject,
                           id,
                           safeguard_own_form_capitalise (self, label),
                           get_origin (pack),
                           g_ptr_array_new (),
                           g_array_new (FALSE, FALSE, sizeof (SafeguardOwnQuestion))};
  g_ptr_array_add (self->rows, row);
}

void
safeguard_own_form_show (SafeguardOwnForm *self, const char *line)
{
  g_ptr_array_add (get_last_row (self)->lines, (char *)line);
}

void
safeguard_own_form_warn (SafeguardOwnForm *self, SafeguardOwnRow *row, const char *warning)
{
  g_ptr_array_add (row->lines, (char *)warning);
  g_ptr_array_add (self->warnings, (char *)warning);
}

void
safeguard_own_form_write (SafeguardOwnForm *self, SafeguardOwnPart part, const char *line)
{
  g_string_append_printf (self->parts[part], "%s\n", line);
}

static void
read_number (SafeguardReply *reply, const char *text, guint least, guint most)
{
  guint64 number;

  if (!g_ascii_string_to_unsigned (text, 10, least, most, &number, NULL))
    {
      safeguard_reply_refuse (reply, "Type a number from %u to %u.", least, most);
      return;
    }

  g_autofree char *digits = g_strdup_printf ("%u", (guint)number);

  reply->number = (gint64)number;
  safeguard_reply_take (reply, digits, digits);
}

void
safeguard_own_read_length (const SafeguardInterview *interview,
                           SafeguardReply *reply,
                           const char *text)
{
  read_number (reply, text, 2, 9);
}

void
safeguard_own_read_count (const SafeguardInterview *interview,
                          SafeguardReply *reply,
                          const char *text)
{
  read_number (reply, text, 1, 60);
}

static void
read_choice (const char *const *choices, SafeguardReply *reply, const char *text)
{
  for (; *choices != NULL; choices += 2)
    if (g_str_equal (*choices, text))
      {
        safeguard_reply_take (reply, text, choices[1]);
        return;
      }
  safeguard_reply_refuse (reply, "Choose one of the options.");
}

/* Every answer is one line, with single spaces. */
static const char *
tidy (SafeguardOwnForm *self, const char *typed)
{
  g_autofree char *valid = g_strstrip (g_utf8_make_valid (typed, -1));
  GString *text = g_string_new (NULL);

  for (const char *c = valid; *c != '\0'; c++)
    if (!g_ascii_isspace (*c))
      g_string_append_c (text, *c);
    else if (!g_ascii_isspace (c[1]))
      g_string_append_c (text, ' ');

  return safeguard_own_form_take (self, g_string_free (text, FALSE));
}

const char *
safeguard_own_form_ask (SafeguardOwnForm *self, SafeguardOwnQuestion question)
{
  SafeguardOwnRow *row = get_last_row (self);
  const char *typed = g_hash_table_lookup (self->typed, question.key);
  const char *text = typed != NULL ? tidy (self, typed) : "";
  SafeguardReply reply = {0};

  if (*text != '\0' && g_strcmp0 (text, question.current) != 0)
    {
      question.typed = text;
      if (question.choices != NULL)
        read_choice (question.choices, &reply, text);
      else if (safeguard_reply_check_text (&reply, text, SAFEGUARD_REPLY_MAX_TEXT))
        question.read (&self->interview, &reply, text);
    }
  g_free (reply.understood);

  const char *value = safeguard_own_form_take (self, reply.value);

  question.problem = safeguard_own_form_take (self, reply.problem);
  question.number = reply.number;
  if (value != NULL && g_strcmp0 (value, question.current) == 0)
    question.typed = value = NULL;
  question.is_changed = value != NULL && !g_hash_table_contains (self->left_out, row->id);
  g_array_append_val (row->questions, question);

  return question.is_changed ? value : NULL;
}

SafeguardOwnQuestion *
safeguard_own_form_find (SafeguardOwnForm *self, const char *key, SafeguardOwnRow **row)
{
  for (guint i = 0; i < self->rows->len; i++)
    {
      SafeguardOwnRow *one = self->rows->pdata[i];

      for (guint j = 0; j < one->questions->len; j++)
        if (g_str_equal (g_array_index (one->questions, SafeguardOwnQuestion, j).key, key))
          {
            if (row != NULL)
              *row = one;
            return &g_array_index (one->questions, SafeguardOwnQuestion, j);
          }
    }

  return NULL;
}

void
safeguard_own_form_reject (SafeguardOwnForm *self, const char *key, const char *problem)
{
  SafeguardOwnQuestion *question = safeguard_own_form_find (self, key, NULL);

  if (question != NULL && question->problem == NULL)
    question->problem = problem;
}

static void
write_question (const SafeguardOwnQuestion *question, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "key", question->key);
  safeguard_json_add_text (builder, "ask", question->ask);
  safeguard_json_add_text (builder, "help", question->help);
  safeguard_json_begin_list (builder, "choices");
  for (const char *const *choice = question->choices; choice != NULL && *choice != NULL;
       choice += 2)
    {
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "value", choice[0]);
      safeguard_json_add_text (builder, "label", choice[1]);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_add_text (builder, "current", question->current);
  safeguard_json_add_text (builder, "answer", question->typed);
  safeguard_json_add_text (builder, "problem", question->problem);
  safeguard_json_end_object (builder);
}

static void
write_row (const SafeguardOwnRow *row, SafeguardJson *builder)
{
  gboolean is_changed = FALSE;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", row->id);
  safeguard_json_add_text (builder, "label", row->label);
  safeguard_json_add_strings (builder, "lines", row->lines);
  safeguard_json_begin_list (builder, "questions");
  for (guint i = 0; i < row->questions->len; i++)
    {
      const SafeguardOwnQuestion *question
          = &g_array_index (row->questions, SafeguardOwnQuestion, i);

      is_changed |= question->is_changed && question->problem == NULL;
      write_question (question, builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_add_text (builder, "origin", is_changed ? "changed" : row->origin);
  safeguard_json_end_object (builder);
}

void
safeguard_own_form_write_json (SafeguardOwnForm *self, SafeguardJson *builder)
{
  SafeguardOwnRow **rows = (SafeguardOwnRow **)self->rows->pdata;

  safeguard_json_begin_list (builder, "subjects");
  for (guint i = 0; i < self->rows->len;)
    {
      const char *subject = rows[i]->subject;

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "title", subject);
      safeguard_json_begin_list (builder, "rows");
      for (; i < self->rows->len && g_str_equal (rows[i]->subject, subject); i++)
        write_row (rows[i], builder);
      safeguard_json_end_array (builder);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_set_name (builder, "answers");
  safeguard_json_begin_object (builder);
  for (guint i = 0; i < self->rows->len; i++)
    for (guint j = 0; j < rows[i]->questions->len; j++)
      {
        const SafeguardOwnQuestion *question
            = &g_array_index (rows[i]->questions, SafeguardOwnQuestion, j);

        if (question->typed != NULL)
          safeguard_json_add_text (builder, question->key, question->typed);
      }
  safeguard_json_end_object (builder);
}
