/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-office-inputs-private.h"

#include "safeguard-office-private.h"

SafeguardYearRecords *
safeguard_year_records_read_inputs (SafeguardInput *const *inputs,
                                    gboolean follow_paths,
                                    SafeguardMonitor *monitor,
                                    GError **error)
{
  g_autofree const char **paths = follow_paths ? safeguard_inputs_list_paths (inputs) : NULL;

  if (!safeguard_monitor_add_inputs (monitor, inputs, error))
    return NULL;
  if (paths != NULL)
    return safeguard_year_records_read_paths (paths, error);

  g_autoptr (GPtrArray) files = safeguard_inputs_load (inputs, SAFEGUARD_OFFICE_MAX_BYTES, error);

  if (files == NULL)
    return NULL;

  g_autofree const char **names = g_new0 (const char *, files->len);

  for (guint i = 0; inputs[i] != NULL; i++)
    names[i] = safeguard_input_get_name (inputs[i]);

  return safeguard_year_records_read ((GBytes *const *)files->pdata, names, error);
}
