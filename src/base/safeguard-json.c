/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-json-taker-private.h"

#include "safeguard-issue-private.h"
#include "safeguard-json-large-private.h"
#include "safeguard-json-summary-private.h"
#include "safeguard-json-variant-private.h"
#include "safeguard-list-private.h"
#include "safeguard-nick-private.h"
#include "safeguard-shown-private.h"

#include <string.h>

#include "safeguard-json-strings-private.h"

/* Room for a line; and, when that is full, for a ruling, which is then not moved again. */
#define FIRST_SIZE 1024
#define SECOND_SIZE 32768
/* Above this size the room grows by an eighth, and no longer doubles. */
#define LARGE_SIZE (1024 * 1024)
/* The depth of the members of a row: answer, "tables", table, "rows", row. */
#define ROW_DEPTH 5

/* Blanks and texts are written so many characters at a time. */
#define WORD sizeof (guint64)

struct _SafeguardJson
{
  char *text;     /* NULL once it is taken; ends in no NUL until then */
  char *at, *end; /* of what is written, and of the room for it */
  guint depth;
  guint inline_depth;  /* from which on there are no blanks or line breaks */
  char first;          /* of the text, once its start is no longer in memory */
  FILE *stream;        /* or NULL */
  gsize max_bytes;     /* 0: there is no limit */
  gboolean has_failed; /* a write failed, or the text is too large */
  gboolean neutralises;
  gboolean named;                  /* the name of the next value is written */
  const SafeguardJsonTaker *taker; /* in place of the text; or NULL */
  gpointer data;
  GOutputStream *output; /* in place of @stream; or NULL */
  GCancellable *cancellable;
  GError *output_error;
  GObject *summary; /* see safeguard_json_keep_summary() */
};

static SafeguardJson *
json_new (gboolean in_a_line)
{
  SafeguardJson *self = g_new0 (SafeguardJson, 1);

  self->text = self->at = g_malloc (FIRST_SIZE);
  self->end = self->text + FIRST_SIZE;
  self->inline_depth = in_a_line ? 0 : G_MAXUINT;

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

SafeguardJson *
safeguard_json_new_stream (FILE *stream)
{
  SafeguardJson *self = json_new (FALSE);

  self->stream = stream;

  return self;
}

SafeguardJson *
safeguard_json_new_output (GOutputStream *stream, GCancellable *cancellable)
{
  SafeguardJson *self = json_new (FALSE);

  self->output = stream;
  self->cancellable = cancellable;

  return self;
}

SafeguardJson *
safeguard_json_new_limited (gsize max_bytes)
{
  SafeguardJson *self = json_new (FALSE);

  self->max_bytes = max_bytes;

  return self;
}

void
safeguard_json_free (SafeguardJson *self)
{
  g_clear_error (&self->output_error);
  g_clear_object (&self->summary);
  g_free (self->text);
  g_free (self);
}

void
safeguard_json_keep_summary (SafeguardJson *self, gpointer summary)
{
  if (self->depth == 1)
    g_set_object (&self->summary, summary);
}

gpointer
safeguard_json_peek_summary (SafeguardJson *self)
{
  return self->summary;
}

void
safeguard_json_neutralise (SafeguardJson *self)
{
  self->neutralises = TRUE;
}

static void
write_out (SafeguardJson *self, const char *text, gsize length)
{
  if (self->has_failed)
    return;
  if (self->output == NULL)
    self->has_failed = fwrite (text, 1, length, self->stream) != length;
  else
    self->has_failed = g_cancellable_set_error_if_cancelled (self->cancellable, &self->output_error)
                       || !g_output_stream_write_all (self->output, text, length, NULL,
                                                      self->cancellable, &self->output_error);
}

/* Writes the text to the stream, or drops it after a failure. The last character stays, because the
 * layout depends on it. */
static void
drain (SafeguardJson *self)
{
  gsize length = (gsize)(self->at - self->text);

  if (length <= 1)
    return;
  if (self->first == '\0')
    self->first = *self->text;
  write_out (self, self->text, length - 1);
  *self->text = self->at[-1];
  self->at = self->text + 1;
}

/* Returns FALSE if there is not enough memory. */
static gboolean
make_room (SafeguardJson *self, gsize more)
{
  gsize length = (gsize)(self->at - self->text), size = SECOND_SIZE;

  while (size - MIN (size, length) < more)
    if (!g_size_checked_add (&size, size, size < LARGE_SIZE ? size : size / 8))
      return FALSE;

  char *text = g_try_realloc (self->text, size);

  if (text == NULL)
    return FALSE;
  self->text = text;
  self->at = text + length;
  self->end = text + size;

  return TRUE;
}

static void
grow (SafeguardJson *self, gsize more)
{
  gsize length = (gsize)(self->at - self->text);

  if (self->max_bytes > 0 && !self->has_failed)
    {
      if (length > self->max_bytes / 12)
        self->inline_depth = ROW_DEPTH;
      if (length <= self->max_bytes && make_room (self, more))
        return;
      self->has_failed = TRUE;
    }
  if (self->stream != NULL || self->output != NULL || self->has_failed)
    drain (self);
  if (!make_room (self, more))
    g_error ("the JSON does not fit in memory");
}

/* Where the caller may write so many characters. It then sets @at behind those that count. */
static inline char *
reserve (SafeguardJson *self, gsize length)
{
  if (G_UNLIKELY ((gsize)(self->end - self->at) < length))
    grow (self, length);

  return self->at;
}

static void
append (SafeguardJson *self, const char *text, gsize length)
{
  memcpy (reserve (self, length), text, length);
  self->at += length;
}

/* --- the layout */

/* Whether nothing was written yet in the object or the list: a bracket within a text is never the
 * last character. */
static gboolean
is_at_start (const SafeguardJson *self)
{
  return self->at[-1] == '{' || self->at[-1] == '[';
}

/* Each of these three returns where the caller may write @length characters, as reserve() does. */

static inline char *
break_line (SafeguardJson *self, gboolean comma, gsize length)
{
  gsize blanks = 2 * (gsize)self->depth;
  char *at = reserve (self, 2 + blanks + WORD + length);

  *at = ',';
  at += comma;
  if (self->depth >= self->inline_depth)
    return at;
  *at++ = '\n';
  for (gsize i = 0; i < blanks; i += WORD)
    memcpy (at + i, "        ", WORD);

  return at + blanks;
}

/* Before a name, or a value in a list. */
static inline char *
begin_item (SafeguardJson *self, gsize length)
{
  return break_line (self, !is_at_start (self), length);
}

static inline char *
begin_value (SafeguardJson *self, gsize length)
{
  if (!self->named && self->at > self->text)
    return begin_item (self, length);
  self->named = FALSE;

  return reserve (self, length);
}

static void
open_bracket (SafeguardJson *self, char bracket)
{
  if (self->taker != NULL)
    self->taker->begin (self->data, bracket == '{');
  else
    {
      self->at = begin_value (self, 1);
      *self->at++ = bracket;
    }
  self->depth++;
}

static void
close_bracket (SafeguardJson *self, char bracket)
{
  self->depth--;
  if (self->taker != NULL)
    {
      self->taker->end (self->data);
      return;
    }
  self->at = is_at_start (self) ? reserve (self, 1) : break_line (self, FALSE, 1);
  *self->at++ = bracket;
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
    close_bracket (self, (self->first != '\0' ? self->first : *self->text) == '{' ? '}' : ']');
  append (self, "", 1);

  gsize size = (gsize)(self->at - self->text);

  /* The allocator can reuse the first buffer at once, unless it has been split. */
  return size <= FIRST_SIZE ? g_memdup2 (self->text, size)
                            : g_realloc (g_steal_pointer (&self->text), size);
}

gboolean
safeguard_json_end_stream (SafeguardJson *self)
{
  g_autofree char *rest = safeguard_json_to_text (self);

  write_out (self, rest, strlen (rest));
  write_out (self, "\n", 1);

  return !self->has_failed;
}

gboolean
safeguard_json_end_output (SafeguardJson *self, GError **error)
{
  if (safeguard_json_end_stream (self))
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&self->output_error));

  return FALSE;
}

char *
safeguard_json_end_limited (SafeguardJson *self, GError **error)
{
  g_autofree char *text = safeguard_json_to_text (self);

  if (!self->has_failed && strlen (text) <= self->max_bytes)
    return g_steal_pointer (&text);

  g_autofree char *message = g_strdup_printf ("the answer is longer than %" G_GSIZE_FORMAT
                                              " MiB, or does not fit in memory",
                                              self->max_bytes >> 20);
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (SAFEGUARD_ERROR_TOO_LARGE, NULL, message,
                                     "Give fewer records, or write the answer to a stream.");

  safeguard_error_set_issue (error, issue);

  return NULL;
}

/* --- values */

/* What stands for a character that cannot stand in a text. */
static void
append_escape (SafeguardJson *self, gunichar letter)
{
  static const char written[] = "\"\\\b\f\n\r\t", letters[] = "\"\\bfnrt";
  const char *found = letter < 0x80 ? strchr (written, (int)letter) : NULL;
  char escape[sizeof "\\u0000"];

  if (found != NULL)
    append (self, (const char[]){'\\', letters[found - written]}, 2);
  else
    append (self, escape, (gsize)g_snprintf (escape, sizeof escape, "\\u%04x", letter));
}

/* Control and direction characters are escaped too, so that they cannot affect a terminal. */
static inline gboolean
needs_escape (const char *at)
{
  if ((guint8)*at < 0x80)
    return *at < 0x20 || *at == '"' || *at == '\\' || *at == 0x7f;

  gunichar letter = g_utf8_get_char (at);

  return safeguard_shown_letter (letter) != letter;
}

#define EACH(byte) ((byte) * G_GUINT64_CONSTANT (0x0101010101010101))

/* Has the top bit of some byte set if, and only if, one of these eight characters is not ASCII or
 * is written otherwise. Nothing carries over from a byte but where that is so. */
static inline guint64
mark_special (guint64 eight)
{
  return ((eight ^ EACH (2)) - EACH (0x21))   /* control characters, the quotation mark, 0xff */
         | ((eight ^ EACH ('\\')) - EACH (1)) /* the backslash */
         | (eight + EACH (1));                /* DEL, and what is above it */
}

/* Copies @size characters, and returns them as a number. */
static inline guint64
copy_piece (char *to, const char *from, gsize size)
{
  union
  {
    guint64 eight;
    guint32 four;
  } piece;

  memcpy (&piece, from, size);
  memcpy (to, &piece, size);

  return size == WORD ? piece.eight : piece.four;
}

/* Copies the text in pieces, of which the last may overlap the one before. Returns whether it can
 * stand as it is; nearly all can. */
__attribute__ ((always_inline)) static inline gboolean
copy_plain (char *to, const char *text, gsize length)
{
  guint64 marks = 0;

  if (length >= WORD)
    {
      for (gsize i = 0; i < length - WORD; i += WORD)
        marks |= mark_special (copy_piece (to + i, text + i, WORD));
      marks |= mark_special (copy_piece (to + length - WORD, text + length - WORD, WORD));
    }
  else if (length >= 4)
    marks = mark_special (copy_piece (to, text, 4) << 32
                          | copy_piece (to + length - 4, text + length - 4, 4));
  else
    {
      guint64 few = EACH (' ');

      for (gsize i = 0; i < length; i++)
        {
          to[i] = text[i];
          few = few << 8 | (guint8)text[i];
        }
      marks = mark_special (few);
    }

  return (marks & EACH (0x80)) == 0;
}

/* Writes the start of @text that needs no check for UTF-8, and returns the rest. A stored record is
 * usually written whole, as are the lines of a summary. */
static const char *
append_ascii (SafeguardJson *self, const char *text, const char *end)
{
  for (;;)
    {
      char *at = reserve (self, 2 * WORD);

      if ((gsize)(end - text) >= WORD
          && (mark_special (copy_piece (at, text, WORD)) & EACH (0x80)) == 0)
        {
          text += WORD;
          self->at += WORD;
          continue;
        }
      for (guint i = 0; i < WORD; i++, text++)
        {
          char letter = *text;

          if (letter == '"' || letter == '\\' || letter == '\n')
            *at++ = '\\';
          else if (letter < ' ' || letter > '~')
            {
              self->at = at;
              return text;
            }
          *at++ = letter == '\n' ? 'n' : letter;
        }
      self->at = at;
    }
}

static void
append_escaped (SafeguardJson *self, const char *text)
{
  if (!self->neutralises && *(text = append_ascii (self, text, text + strlen (text))) == '\0')
    return;

  /* A caller in C may have given what is no UTF-8. */
  g_autofree char *mended = self->neutralises                  ? safeguard_shown_lines (text)
                            : g_utf8_validate (text, -1, NULL) ? NULL
                                                               : g_utf8_make_valid (text, -1);
  const char *from = mended != NULL ? mended : text, *end = from + strlen (from);

  for (;; from = g_utf8_next_char (from))
    {
      const char *plain = from = append_ascii (self, from, end);

      while (!needs_escape (from))
        from = g_utf8_next_char (from);
      append (self, plain, (gsize)(from - plain));
      if (*from == '\0')
        return;
      append_escape (self, g_utf8_get_char (from));
    }
}

/* A text takes so much more room: its quotation marks, and the " : " after a name. */
#define AROUND 5

/* Writes the text in quotation marks at @at, where there is room for @length and AROUND. Returns
 * its end, where the rest of that room is. */
__attribute__ ((always_inline)) static inline char *
quote (SafeguardJson *self, char *at, const char *text, gsize length)
{
  *at++ = '"';
  if (G_LIKELY (copy_plain (at, text, length)))
    at += length;
  else
    {
      self->at = at;
      append_escaped (self, text);
      at = reserve (self, AROUND);
    }
  *at++ = '"';

  return at;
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

  gsize length = strlen (name);
  char *at = quote (self, begin_item (self, length + AROUND), name, length);
  gboolean in_a_line = self->depth >= self->inline_depth;

  if (in_a_line)
    *at = ':';
  else
    memcpy (at, " : ", 3);
  self->at = at + (in_a_line ? 1 : 3);
  self->named = TRUE;
}

void
safeguard_json_add_hinted (SafeguardJson *self, const char *name, const char *hinted)
{
  g_autofree char *text
      = safeguard_hints_fill (hinted, self->taker != NULL ? self->taker->write_hint : NULL);

  safeguard_json_add_text (self, name, text);
}

void
safeguard_json_put_text (SafeguardJson *self, const char *text)
{
  if (self->taker != NULL)
    self->taker->value (self->data, text, text != NULL);
  else if (text == NULL)
    self->at = (char *)memcpy (begin_value (self, 4), "null", 4) + 4;
  else
    {
      gsize length = strlen (text);

      self->at = quote (self, begin_value (self, length + AROUND), text, length);
    }
}

void
safeguard_json_put_plain (SafeguardJson *self, const char *written)
{
  if (self->taker != NULL)
    {
      self->taker->value (self->data, written, FALSE);
      return;
    }

  gsize length = strlen (written);
  char *at = begin_value (self, length);

  memcpy (at, written, length);
  self->at = at + length;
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
safeguard_json_begin_objects (SafeguardJson *self, const char *name)
{
  safeguard_json_begin_list (self, name);
  if (self->taker != NULL && self->taker->expect_objects != NULL)
    self->taker->expect_objects (self->data);
}

void
safeguard_json_add_strings (SafeguardJson *self, const char *name, const GPtrArray *strings)
{
  safeguard_json_begin_list (self, name);
  for (guint i = 0; strings != NULL && i < strings->len; i++)
    safeguard_json_put_text (self, strings->pdata[i]);
  safeguard_json_end_array (self);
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
  if (self->taker != NULL && self->taker->wants_list != NULL
      && !self->taker->wants_list (self->data, name))
    return;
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

void
safeguard_json_add_optional_text (SafeguardJson *self, const char *name, const char *text)
{
  if (text != NULL)
    safeguard_json_add_text (self, name, text);
}
