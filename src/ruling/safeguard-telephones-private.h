/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* The edition that the citations of these numbers name. */
#define SAFEGUARD_TELEPHONES_EDITION "telephones"

/* A council's number from a public web page. It is used only if no pack or overlay has one. */
typedef struct _SafeguardTelephone SafeguardTelephone;

/* Returns the number of the council that @layers answer for, or NULL. */
const SafeguardTelephone *
safeguard_telephones_find (const SafeguardLayers *layers, gboolean at_night, gboolean for_public);
/* The numbers of every council. Returns NULL after the last, or if none applies to @layers. */
const SafeguardTelephone *safeguard_telephones_get_nth (const SafeguardLayers *layers, guint n);
const char *safeguard_telephone_get_council (const SafeguardTelephone *self);
const char *safeguard_telephone_get_number (const SafeguardTelephone *self);
gboolean safeguard_telephone_is_for_night (const SafeguardTelephone *self);
/* "professionals" */
const char *safeguard_telephone_get_callers (const SafeguardTelephone *self);
/* How to get through, or NULL. */
const char *safeguard_telephone_get_how (const SafeguardTelephone *self);
/* Its id as a contact. (transfer full) */
char *safeguard_telephone_make_id (const SafeguardTelephone *self);
/* "the emergency duty team, 0161 496 0000 (not confirmed; check it)"; (transfer full) */
char *safeguard_telephone_describe (const SafeguardTelephone *self);
/* A list of SafeguardCitation; (transfer full) */
GListModel *safeguard_telephone_cite (const SafeguardTelephone *self);
/* Writes the council's numbers as items of a list of contacts. @taken lists the values of
 * `concerns` that the packs already have a number for, and ends in NULL. */
void safeguard_telephones_write (const SafeguardLayers *layers,
                                 const char *const *taken,
                                 SafeguardJson *builder);
