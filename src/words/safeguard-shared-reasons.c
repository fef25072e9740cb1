/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-shared-reasons-private.h"

#include <string.h>

struct _SafeguardSharedReasons
{
  SafeguardSharedReasons *outer;
  GHashTable *readings; /* from make_key() to a SafeguardReasonReading */
};

static GPrivate current;

static void
free_reading (gpointer data)
{
  SafeguardReasonReading *reading = data;

  g_free (reading->facts);
  g_free (reading);
}

/* The length shows where the type ends, whatever characters it has. (transfer full) */
static char *
make_key (const char *type, const char *text)
{
  return g_strdup_printf ("%zu %s%s", strlen (type), type, text);
}

SafeguardSharedReasons *
safeguard_shared_reasons_begin (void)
{
  SafeguardSharedReasons *self = g_new (SafeguardSharedReasons, 1);

  self->outer = g_private_get (&current);
  self->readings = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_reading);
  g_private_set (&current, self);

  return self;
}

void
safeguard_shared_reasons_end (SafeguardSharedReasons *self)
{
  g_private_set (&current, self->outer);
  g_hash_table_unref (self->readings);
  g_free (self);
}

const SafeguardReasonReading *
safeguard_shared_reasons_find (const char *type, const char *text)
{
  const SafeguardSharedReasons *self = g_private_get (&current);

  if (self == NULL)
    return NULL;

  g_autofree char *key = make_key (type, text);

  return g_hash_table_lookup (self->readings, key);
}

void
safeguard_shared_reasons_take (const char *type, const char *text, SafeguardReasonReading reading)
{
  SafeguardSharedReasons *self = g_private_get (&current);

  if (self != NULL)
    g_hash_table_insert (self->readings, make_key (type, text),
                         g_memdup2 (&reading, sizeof reading));
  else
    g_free (reading.facts);
}
