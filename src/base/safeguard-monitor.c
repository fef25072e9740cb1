/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reports the progress of reading files, and stops the work when it is cancelled. */
#include "safeguard-monitor-private.h"

#include "safeguard-error-private.h"

GPtrArray *
safeguard_monitor_begin (SafeguardMonitor *self,
                         SafeguardInput *const *inputs,
                         const char *const *names)
{
  GPtrArray *copies = safeguard_inputs_new ();
  gboolean is_known = TRUE;

  for (guint i = 0; inputs[i] != NULL; i++)
    {
      const char *name = names != NULL ? names[i] : safeguard_input_get_name (inputs[i]);
      g_autofree char *numbered = name == NULL ? g_strdup_printf ("file %u", i + 1) : NULL;
      gint64 size = safeguard_input_find_size (inputs[i]);

      is_known = is_known && size >= 0;
      self->total = is_known ? self->total + (guint64)size : 0;
      g_ptr_array_add (copies, safeguard_input_copy (inputs[i], name != NULL ? name : numbered,
                                                     self->cancellable));
    }
  g_ptr_array_add (copies, NULL);

  return copies;
}

gboolean
safeguard_monitor_advance (gsize n_bytes, gpointer monitor)
{
  SafeguardMonitor *self = monitor;

  if (g_cancellable_is_cancelled (self->cancellable))
    return FALSE;
  self->done += n_bytes;
  /* A file may grow while it is read. */
  if (self->total > 0)
    self->total = MAX (self->total, self->done);
  if (self->progress != NULL)
    self->progress (self->done, self->total, self->progress_data);

  return !g_cancellable_is_cancelled (self->cancellable);
}

gboolean
safeguard_monitor_add (SafeguardMonitor *self, gsize n_bytes, GError **error)
{
  if (safeguard_monitor_advance (n_bytes, self))
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_STOPPED, NULL, NULL,
                       "the files were not read to the end");

  return FALSE;
}

gpointer
safeguard_monitor_end (SafeguardMonitor *self, gpointer object, GError **error)
{
  if (!g_cancellable_is_cancelled (self->cancellable))
    return object;
  g_clear_object (&object);
  g_clear_error (error);
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_CANCELLED, "The request was cancelled.");

  return NULL;
}
