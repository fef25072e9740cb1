/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* A council's number from a public web page. It is used only if no pack or overlay has one. */
typedef struct _SafeguardTelephone SafeguardTelephone;

/* Returns the number of the council that @layers answer for, or NULL. */
const SafeguardTelephone *
safeguard_telephones_find (const SafeguardLayers *layers, gboolean at_night, gboolean for_public);
const char *safeguard_telephone_get_number (const SafeguardTelephone *self);
/* "the emergency duty team, 0161 496 0000 (not confirmed; check it)"; (transfer full) */
char *safeguard_telephone_describe (const SafeguardTelephone *self);
/* A list of SafeguardCitation; (transfer full) */
GListModel *safeguard_telephone_cite (const SafeguardTelephone *self);
/* Writes the council's numbers as items of a list of contacts. @taken lists the values of
 * `concerns` that the packs already have a number for, and ends in NULL. */
void safeguard_telephones_write (const SafeguardLayers *layers,
                                 const char *const *taken,
                                 SafeguardJson *builder);
