/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-actors-private.h"
#include "safeguard-office-private.h"
#include "safeguard-office-stored-private.h"

/* What the readers of stored records share. */

typedef struct
{
  const char *file; /* both belong to the records */
  SafeguardAreaRecord *record;
} SafeguardLoadedRecord;

void safeguard_office_warn_stored (SafeguardOffice *self, const char *file, const GError *error);
/* "the police" as "Police". It lasts while the files are read. */
const char *safeguard_office_tidy_name (SafeguardOffice *self, const char *name);
/* The business unit's own name for the agency with @id, or otherwise @name. It belongs to the
 * records. */
const char *safeguard_office_name_stored_agency (SafeguardOffice *self,
                                                 const SafeguardActors *actors,
                                                 const char *id,
                                                 const char *name);

/* @loaded are SafeguardLoadedRecord. Call these after the sheets are read. */
void safeguard_office_add_stored_meetings (SafeguardOffice *self, const GArray *loaded);
void safeguard_office_add_stored_funds (SafeguardOffice *self, const GArray *loaded);
