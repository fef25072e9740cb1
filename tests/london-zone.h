/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* GLib takes milliseconds to load a time zone, so a test loads it once. (transfer none) */
static inline GTimeZone *
london_zone (void)
{
  static gsize zone = 0;

  if (g_once_init_enter (&zone))
    {
      GTimeZone *loaded = g_time_zone_new_identifier ("Europe/London");

      g_assert_nonnull (loaded);
      g_once_init_leave (&zone, (gsize)loaded);
    }

  return (GTimeZone *)zone;
}
