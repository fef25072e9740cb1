/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Switches one thread to the C locale, so that numbers are printed with a decimal point. */
#define _GNU_SOURCE
#include "safeguard-c-locale-private.h"

#include <locale.h>
#ifdef __APPLE__
#include <xlocale.h>
#endif

#ifdef G_OS_WIN32

typedef struct
{
  int mode;
  char *name;
} Previous;

gpointer
safeguard_c_locale_enter (void)
{
  if (*localeconv ()->decimal_point == '.')
    return NULL;

  int mode = _configthreadlocale (_ENABLE_PER_THREAD_LOCALE);

  /* The old msvcrt.dll has only one locale for the whole process. */
  if (mode == -1)
    return NULL;

  Previous *previous = g_new (Previous, 1);

  *previous = (Previous){mode, g_strdup (setlocale (LC_NUMERIC, NULL))};
  setlocale (LC_NUMERIC, "C");

  return previous;
}

void
safeguard_c_locale_leave (gpointer previous)
{
  Previous *saved = previous;

  if (saved == NULL)
    return;
  setlocale (LC_NUMERIC, saved->name);
  _configthreadlocale (saved->mode);
  g_free (saved->name);
  g_free (saved);
}

#else

gpointer
safeguard_c_locale_enter (void)
{
  locale_t plain = newlocale (LC_ALL_MASK, "C", (locale_t)0);

  return plain != (locale_t)0 ? uselocale (plain) : NULL;
}

void
safeguard_c_locale_leave (gpointer previous)
{
  if (previous != NULL)
    freelocale (uselocale (previous));
}

#endif
