/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-json-taker-private.h"

#include "safeguard-list-private.h"
#include "safeguard-nick-private.h"

#include <string.h>

struct _SafeguardJson
{
  GString *text; /* NULL once it is taken */
  guint depth;
  gboolean in_a_line;
  gboolean named;                  /* the name of the next value is written */
  const SafeguardJsonTaker *taker; /* in place of the text; or NULL */
  gpointer data;
};

static SafeguardJson *
json_new (gboolean in_a_line)
{
  SafeguardJson *self = g_new0 (SafeguardJson, 1);

  self->text = g_string_sized_new (1024);
  self->in_a_line = in_a_line;

  return self;
}

SafeguardJson *
safeguard_json_new (void)
{
  return json_new (FALSE);
}

SafeguardJson *
safeguard_json_new_line (void)
{
  return json_new (TRUE);
}

SafeguardJson *
safeguard_json_new_for (const SafeguardJsonTaker *taker, gpointer data)
{
  SafeguardJson *self = g_new0 (SafeguardJson, 1);

  self->taker = taker;
  self->data = data;

  return self;
}

void
safeguard_json_free (SafeguardJson *self)
{
  if (self->text != NULL)
    g_string_free (self->text, TRUE);
  g_free (self);
}

/* Room for so many more characters, which the caller writes. */
static char *
extend (GString *out, gsize length)
{
  gsize begin = out->len;

  if (begin + length >= out->allocated_len)
    g_string_set_size (out, begin + length);
  else
    {
      out->len += length;
      out->str[out->len] = '\0';
    }

  return out->str + begin;
}

static void
append (GString *out, const char *text, gsize length)
{
  memcpy (extend (out, length), text, length);
}

/* --- the layout */

/* After a comma, if one is due. */
static void
break_line (SafeguardJson *self, gboolean comma)
{
  gsize blanks = self->in_a_line ? 0 : 1 + 2 * (gsize)self->depth;
  char *line = extend (self->text, comma + blanks);

  if (comma)
    *line++ = ',';
  if (blanks > 0)
    {
      *line = '\n';
      memset (line + 1, ' ', blanks - 1);
    }
}

/* Whether nothing was written yet in the object or the list: a bracket within a text is never the
 * last character. */
static gboolean
is_at_start (const SafeguardJson *self)
{
  char last = self->text->str[self->text->len - 1];

  return last == '{' || last == '[';
}

/* Before a name, or a value in a list. */
static void
begin_item (SafeguardJson *self)
{
  break_line (self, !is_at_start (self));
}

static void
begin_value (SafeguardJson *self)
{
  if (self->named)
    self->named = FALSE;
  else if (self->text->len > 0)
    begin_item (self);
}

static void
open_bracket (SafeguardJson *self, char bracket)
{
  if (self->taker != NULL)
    self->taker->begin (self->data, bracket == '{');
  else
    {
      begin_value (self);
      g_string_append_c (self->text, bracket);
    }
  self->depth++;
}

static void
close_bracket (SafeguardJson *self, char bracket)
{
  gboolean empty = self->taker == NULL && is_at_start (self);

  self->depth--;
  if (self->taker != NULL)
    {
      self->taker->end (self->data);
      return;
    }
  if (!empty)
    break_line (self, FALSE);
  g_string_append_c (self->text, bracket);
}

/* The outermost is closed when the text is taken. */
static void
end_bracket (SafeguardJson *self, char bracket)
{
  if (self->depth > 1)
    close_bracket (self, bracket);
}

char *
safeguard_json_to_text (SafeguardJson *self)
{
  if (self->depth == 1)
    close_bracket (self, *self->text->str == '{' ? '}' : ']');

  return g_string_free (g_steal_pointer (&self->text), FALSE);
}

/* --- values */

/* What stands for a character that cannot stand in a text. */
static void
append_escape (GString *out, char c)
{
  static const char written[] = "\"\\\b\f\n\r\t", letters[] = "\"\\bfnrt";
  const char *found = strchr (written, c);

  if (found != NULL)
    {
      g_string_append_c (out, '\\');
      g_string_append_c (out, letters[found - written]);
    }
  else
    g_string_append_printf (out, "\\u%04x", (guint)c);
}

/* Returns FALSE if there is something beyond ASCII in @text. */
static gboolean
append_escaped (GString *out, const char *text)
{
  guint8 letters = 0;

  for (const char *from = text;; from++)
    {
      const char *plain = from;

      for (; (guint8)*from >= 0x20 && *from != '"' && *from != '\\' && *from != 0x7f; from++)
        letters |= (guint8)*from;
      append (out, plain, (gsize)(from - plain));
      if (*from == '\0')
        return letters < 0x80;
      append_escape (out, *from);
    }
}

/* Whether there is a character in these eight that is not ASCII, or that is written otherwise: a
 * control character, a quotation mark or a backslash. Each character is a byte of its own in every
 * sum, since none of them carries over. */
static gboolean
has_special (const char *eight)
{
  const guint64 each = G_GUINT64_CONSTANT (0x0101010101010101), top = 0x80 * each;
  guint64 letters, plain;

  memcpy (&letters, eight, sizeof letters);
  if ((letters & top) != 0)
    return TRUE;
  plain = (letters + 0x60 * each)                     /* not below a blank */
          & ((letters ^ ('"' * each)) + 0x7f * each)  /* another character */
          & ((letters ^ ('\\' * each)) + 0x7f * each) /* another character */
          & ~(letters + each);                        /* not the last, which is DEL */

  return (plain & top) != top;
}

/* Whether the text can be written as it stands; nearly all can. */
static gboolean
is_plain (const char *text, gsize length)
{
  char few[8] = "        ";

  if (length < sizeof few)
    {
      memcpy (few, text, length);
      return !has_special (few);
    }
  for (gsize i = 0; i + sizeof few < length; i += sizeof few)
    if (has_special (text + i))
      return FALSE;

  return !has_special (text + length - sizeof few);
}

/* In quotation marks, and with what follows them. */
static void
append_quoted (GString *out, const char *text, const char *after, gsize n_after)
{
  gsize length = strlen (text), begin = out->len + 1;

  if (is_plain (text, length))
    {
      char *quoted = extend (out, length + 2 + n_after);

      *quoted = '"';
      memcpy (quoted + 1, text, length);
      quoted[length + 1] = '"';
      memcpy (quoted + length + 2, after, n_after);
      return;
    }

  append (out, "\"", 1);
  /* A caller in C may have given what is no UTF-8. */
  if (!append_escaped (out, text) && !g_utf8_validate (text, -1, NULL))
    {
      g_autofree char *valid = g_utf8_make_valid (text, -1);

      g_string_truncate (out, begin);
      append_escaped (out, valid);
    }
  append (out, "\"", 1);
  append (out, after, n_after);
}

void
safeguard_json_begin_object (SafeguardJson *self)
{
  open_bracket (self, '{');
}

void
safeguard_json_end_object (SafeguardJson *self)
{
  end_bracket (self, '}');
}

void
safeguard_json_begin_array (SafeguardJson *self)
{
  open_bracket (self, '[');
}

void
safeguard_json_end_array (SafeguardJson *self)
{
  end_bracket (self, ']');
}

void
safeguard_json_set_name (SafeguardJson *self, const char *name)
{
  if (self->taker != NULL)
    {
      self->taker->name (self->data, name);
      return;
    }
  begin_item (self);
  if (self->in_a_line)
    append_quoted (self->text, name, ":", 1);
  else
    append_quoted (self->text, name, " : ", 3);
  self->named = TRUE;
}

void
safeguard_json_put_text (SafeguardJson *self, const char *text)
{
  if (self->taker != NULL)
    {
      self->taker->value (self->data, text, text != NULL);
      return;
    }
  begin_value (self);
  if (text != NULL)
    append_quoted (self->text, text, "", 0);
  else
    g_string_append (self->text, "null");
}

void
safeguard_json_put_plain (SafeguardJson *self, const char *written)
{
  if (self->taker != NULL)
    {
      self->taker->value (self->data, written, FALSE);
      return;
    }
  begin_value (self);
  append (self->text, written, strlen (written));
}

void
safeguard_json_put_integer (SafeguardJson *self, gint64 value)
{
  char digits[21]; /* as many as the least has, its sign and an end */
  gsize from = sizeof digits - 1;
  guint64 left = value < 0 ? -(guint64)value : (guint64)value;

  digits[from] = '\0';
  do
    digits[--from] = (char)('0' + left % 10);
  while ((left /= 10) > 0);
  if (value < 0)
    digits[--from] = '-';
  safeguard_json_put_plain (self, digits + from);
}

void
safeguard_json_put_number (SafeguardJson *self, double value)
{
  char written[G_ASCII_DTOSTR_BUF_SIZE];

  safeguard_json_put_plain (self, g_ascii_dtostr (written, sizeof written, value));
}

void
safeguard_json_put_boolean (SafeguardJson *self, gboolean value)
{
  safeguard_json_put_plain (self, value ? "true" : "false");
}

void
safeguard_json_put_null (SafeguardJson *self)
{
  safeguard_json_put_text (self, NULL);
}

/* --- members */

void
safeguard_json_add_text (SafeguardJson *self, const char *name, const char *text)
{
  safeguard_json_set_name (self, name);
  safeguard_json_put_text (self, text);
}

void
safeguard_json_add_integer (SafeguardJson *self, const char *name, gint64 value)
{
  safeguard_json_set_name (self, name);
  safeguard_json_put_integer (self, value);
}

void
safeguard_json_add_boolean (SafeguardJson *self, const char *name, gboolean value)
{
  safeguard_json_set_name (self, name);
  safeguard_json_put_boolean (self, value);
}

void
safeguard_json_add_day (SafeguardJson *self, const char *name, SafeguardDayNumber day)
{
  g_autofree char *text = day != 0 ? safeguard_day_number_to_iso (day) : NULL;

  safeguard_json_add_text (self, name, text);
}

void
safeguard_json_add_moment (SafeguardJson *self, const char *name, const SafeguardMoment *moment)
{
  g_autofree char *text = moment->day != 0 ? safeguard_moment_to_iso (moment) : NULL;

  safeguard_json_add_text (self, name, text);
}

void
safeguard_json_begin_list (SafeguardJson *self, const char *name)
{
  safeguard_json_set_name (self, name);
  safeguard_json_begin_array (self);
}

void
safeguard_json_add_texts (SafeguardJson *self, const char *name, const char *const *texts)
{
  safeguard_json_begin_list (self, name);
  for (guint i = 0; texts[i] != NULL; i++)
    safeguard_json_put_text (self, texts[i]);
  safeguard_json_end_array (self);
}

void
safeguard_json_add_nick (SafeguardJson *self, const char *name, GType type, int value)
{
  safeguard_json_add_text (self, name, safeguard_nick (type, value));
}

void
safeguard_json_add_items (SafeguardJson *self,
                          const char *name,
                          GPtrArray *items,
                          SafeguardWriteItem write)
{
  safeguard_json_begin_list (self, name);
  for (guint i = 0; items != NULL && i < items->len; i++)
    write (g_ptr_array_index (items, i), self);
  safeguard_json_end_array (self);
}

void
safeguard_json_add_list (SafeguardJson *self,
                         const char *name,
                         GListModel *list,
                         SafeguardWriteItem write)
{
  safeguard_json_add_items (self, name, list != NULL ? safeguard_list_peek_all (list) : NULL,
                            write);
}
