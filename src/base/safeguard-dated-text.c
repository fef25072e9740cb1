/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-dated-text-private.h"

static void
insert_date (GString *text, gssize position, SafeguardDayNumber day)
{
  g_autofree char *date = safeguard_day_number_to_text (day);
  g_autofree char *label = g_strconcat (date, ": ", NULL);

  g_string_insert (text, position, label);
}

void
safeguard_dated_text_add (SafeguardDatedText *self, SafeguardDayNumber day, const char *account)
{
  if (account == NULL || *account == '\0')
    return;
  if (self->text == NULL)
    {
      *self = (SafeguardDatedText){g_string_new (account), day, 0};
      return;
    }
  if (g_str_equal (self->text->str + self->last, account))
    return;
  if (self->undated != 0)
    insert_date (self->text, 0, self->undated);
  self->undated = 0;
  g_string_append_c (self->text, '\n');
  insert_date (self->text, -1, day);
  self->last = self->text->len;
  g_string_append (self->text, account);
}

const char *
safeguard_dated_text_get (const SafeguardDatedText *self)
{
  return self->text != NULL ? self->text->str : NULL;
}

void
safeguard_dated_text_clear (SafeguardDatedText *self)
{
  if (self->text != NULL)
    g_string_free (self->text, TRUE);
  *self = (SafeguardDatedText){0};
}
