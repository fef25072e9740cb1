/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives each organisation one name across a year's stored records. */
#pragma once

#include "safeguard-office-stored-readers-private.h"
#include "safeguard-organisation-private.h"

/* Call it for each of the partnership's own records, before any name is read. */
void safeguard_office_learn_members (SafeguardOffice *self, SafeguardAreaRecord *record);
/* @file is where the name was typed. @actors may be NULL. */
const char *safeguard_office_name_organisation (SafeguardOffice *self,
                                                const SafeguardActors *actors,
                                                const SafeguardOrganisation *who,
                                                const char *file);
void safeguard_office_free_organisations (SafeguardOffice *self);
/* Whether @title is that of an independent chair, a scrutineer or a lay member. */
gboolean safeguard_office_is_independent_post (const char *title);
/* Removes the partnership itself and its independent members from the agencies in the registers.
 * Call it once its name has been read. */
void safeguard_office_leave_out_staff (SafeguardOffice *self);
