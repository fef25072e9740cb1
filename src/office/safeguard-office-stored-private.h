/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-records-private.h"

/* Files in the format `safeguard-record` among a business unit's files. */

typedef enum
{
  SAFEGUARD_STORED_NONE,    /* the file is not a stored record */
  SAFEGUARD_STORED_COUNTED, /* a dispute, incident, meeting or fund, or too damaged to tell */
  SAFEGUARD_STORED_OTHER,
} SafeguardStoredKind;

/* Goes by the content alone. */
SafeguardStoredKind safeguard_office_find_stored_kind (GBytes *bytes);
/* The same for a file on disk. It is NONE if the file cannot be opened. */
SafeguardStoredKind safeguard_office_find_stored_kind_at (const char *path);

/* Loads a stored record under its own area's rules. @areas maps names to the SafeguardArea that
 * have been opened so far. (transfer full) */
SafeguardAreaRecord *safeguard_office_load_stored (GBytes *bytes,
                                                   SafeguardCatalogue *catalogue,
                                                   GHashTable *areas,
                                                   GError **error);
/* Fills in @incident from its record. */
gboolean safeguard_office_describe_incident (SafeguardYearIncident *incident, GError **error);
/* Evaluates @record at the end of the date of its last event. (transfer full) */
SafeguardResult *safeguard_office_evaluate_stored (SafeguardAreaRecord *record, GError **error);
/* Evaluates a fund record in the same way, and returns its fund with every entry. (transfer full)
 */
SafeguardFund *safeguard_office_post_stored (SafeguardAreaRecord *record, GError **error);
