/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Repeats an answer's headline if it has scrolled off the top of the terminal. */
#include "safeguard-cli-scroll-private.h"

#include <string.h>

#include "safeguard-cli-system-private.h"

static struct
{
  char *text;
  SafeguardTone tone;
  FILE *stream;
  guint n_rows; /* written since it began, on any stream that is a terminal */
} headline;

void
safeguard_page_mark_headline (SafeguardPage *self, SafeguardTone tone, const char *text)
{
  if (!self->is_terminal || self->has_headline)
    return;
  self->has_headline = TRUE;
  self->headline_start = self->text->len;
  g_free (headline.text);
  headline.text = g_strdup (text);
  headline.tone = tone;
  headline.stream = NULL;
  headline.n_rows = 0;
}

void
safeguard_page_count_written (SafeguardPage *self, gsize length, FILE *stream)
{
  if (!self->is_terminal)
    return;

  guint width = safeguard_cli_measure_terminal (stream, NULL), column = 0;
  const char *end = self->text->str + length;

  if (self->has_headline)
    headline.stream = stream;
  for (const char *c = self->text->str + self->headline_start; c < end; c = g_utf8_next_char (c))
    if (*c == '\033')
      c += strcspn (c, "m");
    else if (*c == '\n' || ++column > width)
      {
        headline.n_rows++;
        column = *c == '\n' ? 0 : 1;
      }
  self->headline_start = 0;
}

void
safeguard_cli_repeat_headline (void)
{
  g_autofree char *text = g_steal_pointer (&headline.text);
  SafeguardPage page;
  guint height;

  /* A prompt takes the last row. */
  if (text == NULL || headline.stream == NULL
      || safeguard_cli_measure_terminal (headline.stream, &height) == 0 || height == 0
      || headline.n_rows < height)
    return;
  safeguard_page_open (&page, headline.stream);
  safeguard_page_break (&page);
  safeguard_page_paragraph (&page, headline.tone, "", text);
  safeguard_page_line (&page, SAFEGUARD_TONE_PLAIN, "Scroll up to read it all.");
  safeguard_page_close (&page, headline.stream);
}

void
safeguard_cli_print_question (const char *text)
{
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  if (headline.text == NULL)
    safeguard_page_mark_headline (&page, SAFEGUARD_TONE_PLAIN, text);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "", text);
  safeguard_page_close (&page, stdout);
}
