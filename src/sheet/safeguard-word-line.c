/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Collects the visible text of a Word paragraph, and leaves out raised footnote marks. */
#include "safeguard-word-private.h"

#include <string.h>

void
safeguard_word_line_init (SafeguardWordLine *self, gboolean is_prose)
{
  *self = (SafeguardWordLine){g_string_new (NULL), g_string_new (NULL), is_prose};
}

void
safeguard_word_line_clear (SafeguardWordLine *self)
{
  g_string_free (self->text, TRUE);
  g_string_free (self->raised, TRUE);
}

/* "2", "1,3", "[a]", "iv" and "*" are marks. The "st" of "1st" and longer words are not. */
static gboolean
is_note_mark (const char *text)
{
  guint n_letters = 0;
  gboolean is_roman = TRUE;

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    if (!g_unichar_isalpha (g_utf8_get_char (at)))
      {
        n_letters = 0;
        is_roman = TRUE;
      }
    else
      {
        is_roman &= strchr ("ivx", *at) != NULL;
        if (++n_letters > 1 && !is_roman)
          return FALSE;
      }

  return TRUE;
}

static void
end_raised (SafeguardWordLine *self, gboolean is_whole_line)
{
  const GString *raised = self->raised;

  if (raised->len == 0)
    return;
  if ((is_whole_line && !self->has_superscript) || (self->is_prose && !is_note_mark (raised->str)))
    g_string_append_len (self->text, raised->str, (gssize)raised->len);
  else if (g_ascii_isspace (raised->str[raised->len - 1]))
    g_string_append_c (self->text, ' ');
  g_string_truncate (self->raised, 0);
  self->has_superscript = FALSE;
}

void
safeguard_word_line_add (SafeguardWordLine *self, const char *text, gsize length, guint properties)
{
  gboolean is_raised = (properties & (SAFEGUARD_WORD_SUPERSCRIPT | SAFEGUARD_WORD_RAISED)) != 0;

  if (!is_raised)
    end_raised (self, FALSE);
  self->has_superscript |= (properties & SAFEGUARD_WORD_SUPERSCRIPT) != 0;
  g_string_append_len (is_raised ? self->raised : self->text, text, (gssize)length);
}

gunichar
safeguard_word_line_finish (SafeguardWordLine *self)
{
  gunichar last = 0;

  end_raised (self, self->text->len == 0);
  for (const char *at = self->text->str; *at != '\0'; at = g_utf8_next_char (at))
    if (g_unichar_isgraph (g_utf8_get_char (at)) && !g_unichar_isspace (g_utf8_get_char (at)))
      last = g_utf8_get_char (at);

  return last;
}
