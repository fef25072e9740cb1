/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits text output into the summary's 25 lines or a shorter terminal, by shortening and cutting it.
 */
#include "safeguard-cli-first-private.h"

guint
safeguard_page_count_lines (const SafeguardPage *self, gsize from)
{
  guint n = 0;

  for (gsize i = from; i < self->text->len; i++)
    n += self->text->str[i] == '\n' ? 1 : 0;

  return n;
}

guint
safeguard_page_get_height (const SafeguardPage *self)
{
  return MIN (self->n_free_rows, SAFEGUARD_FIRST_SCREEN);
}

gboolean
safeguard_page_is_on_short_terminal (const SafeguardPage *self)
{
  return self->n_free_rows < SAFEGUARD_FIRST_SCREEN;
}

void
safeguard_page_keep_together (SafeguardPage *self, guint first)
{
  guint end = MIN (safeguard_page_count_lines (self, 0), SAFEGUARD_FIRST_SCREEN);

  /* The page may have been laid out before, with other lines here. */
  self->continued &= (1U << MIN (first, end)) - 1;
  for (guint line = first + 1; line < end; line++)
    self->continued |= 1U << line;
}

/* Anything longer scrolls, instead of taking the answer's place. */
#define MIN_FREE_ROWS 16

void
safeguard_page_reserve (SafeguardPage *self, const char *text)
{
  gsize before = self->text->len;

  if (text == NULL || self->n_free_rows == G_MAXUINT)
    return;
  safeguard_page_paragraph (self, SAFEGUARD_TONE_PLAIN, "", text);
  self->n_free_rows
      -= MIN (safeguard_page_count_lines (self, before), self->n_free_rows - MIN_FREE_ROWS);
  g_string_truncate (self->text, before);
}

/* At least this much of a text is shown, even if the line becomes too long. */
#define LEAST_TEXT 20

void
safeguard_page_hanging (SafeguardPage *self, const char *first, const char *text)
{
  glong room = MAX (self->width - g_utf8_strlen (first, -1), LEAST_TEXT);
  const char *end = g_utf8_offset_to_pointer (text, MIN (room, g_utf8_strlen (text, -1)));

  while (end > text && *end != ' ' && *end != '\0')
    end--;

  g_autofree char *line = g_strdup_printf ("%s%.*s", first, (int)(end - text), text);

  safeguard_page_line (self, SAFEGUARD_TONE_PLAIN, line);
  if (*end != '\0')
    safeguard_page_paragraph (self, SAFEGUARD_TONE_PLAIN, "      ", end + (*end == ' '));
}

void
safeguard_page_short (SafeguardPage *self, const char *first, const char *text)
{
  glong room = MAX (self->width - g_utf8_strlen (first, -1), LEAST_TEXT);
  g_autoptr (GString) line = g_string_new (first);

  if (g_utf8_strlen (text, -1) <= room)
    g_string_append (line, text);
  else
    {
      const char *end = g_utf8_offset_to_pointer (text, room - 3);
      const char *least = g_utf8_offset_to_pointer (text, room / 2);

      /* Not in the middle of a word. */
      for (const char *blank = end; blank > least; blank--)
        if (*blank == ' ')
          {
            end = blank;
            break;
          }
      g_string_append_len (line, text, end - text);
      g_string_append (line, "...");
    }
  safeguard_page_line (self, SAFEGUARD_TONE_PLAIN, line->str);
}

void
safeguard_page_more (SafeguardPage *self, guint n, const char *what)
{
  if (n == 0)
    return;

  g_autofree char *text
      = g_strdup_printf ("  and %u more%s%s", n, what != NULL ? " " : "", what != NULL ? what : "");
  safeguard_page_line (self, SAFEGUARD_TONE_PLAIN, text);
}

void
safeguard_page_cut (SafeguardPage *self, guint below)
{
  guint lines = safeguard_page_count_lines (self, 0),
        most = safeguard_page_get_height (self) - below;
  gsize end = 0;

  /* Nothing is cut without a count, so cutting one line saves nothing. */
  if (lines <= MAX (most, self->n_advice_lines + 1))
    return;

  guint kept = most - 1;

  /* Half a question is no use. */
  while (kept > 0 && (self->continued & (1U << kept)) != 0)
    kept--;
  kept = MAX (kept, self->n_advice_lines);
  for (guint n = 0; n < kept; end++)
    n += self->text->str[end] == '\n' ? 1 : 0;
  g_string_truncate (self->text, end);
  safeguard_page_more (self, lines - kept, "lines (see --explain)");
}

gboolean
safeguard_page_try_whole (SafeguardPage *self, JsonObject *answer, SafeguardPrintWhole print)
{
  gsize before = self->text->len;

  print (answer, self);
  if (safeguard_page_count_lines (self, 0) <= safeguard_page_get_height (self))
    return TRUE;
  g_string_truncate (self->text, before);

  return FALSE;
}

char *
safeguard_cli_count (guint n, const char *one, const char *several)
{
  return g_strdup_printf ("%u %s", n, n == 1 ? one : several);
}
