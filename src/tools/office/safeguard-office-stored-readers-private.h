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

/* The same for a name that someone typed. @text may be NULL. */
const char *safeguard_office_name_typed_agency (SafeguardOffice *self, const char *text);
/* @loaded are SafeguardLoadedRecord. Call these after the sheets are read. */
void safeguard_office_add_stored_meetings (SafeguardOffice *self, const GArray *loaded);
/* Tells each partnership's record in @loaded of the meetings that only the sheets have. */
void safeguard_office_pass_on_meetings (SafeguardOffice *self, const GArray *loaded);
void safeguard_office_add_stored_funds (SafeguardOffice *self, const GArray *loaded);
/* Lists a record among those that count. @result is any result of it, and @group may be NULL. */
void safeguard_office_count_stored (SafeguardOffice *self,
                                    const SafeguardLoadedRecord *loaded,
                                    SafeguardResult *result,
                                    const char *group);
/* The business unit's own name for a body. If several of its groups are that body to the rules, it
 * is the one that met on @day. */
const char *safeguard_office_name_stored_group (SafeguardOffice *self,
                                                const char *file,
                                                SafeguardGovernance *governance,
                                                const char *name,
                                                SafeguardDayNumber day);
/* Takes the partnership's name from the stored records, unless a sheet gives it. */
void safeguard_office_name_partnership (SafeguardOffice *self);
/* Removes the absences from before each new member joined. Call it once all records are counted. */
void safeguard_office_excuse_new_members (SafeguardOffice *self);
