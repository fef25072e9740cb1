/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-formatting-private.h"
#include "safeguard-markup-private.h"

/* The styles of an OpenDocument spreadsheet's tables, cells and text. */
typedef struct _SafeguardOpenStyles SafeguardOpenStyles;

SafeguardOpenStyles *safeguard_open_styles_new (void);
void safeguard_open_styles_free (SafeguardOpenStyles *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardOpenStyles, safeguard_open_styles_free)
/* Call this for each element outside the tables. */
void safeguard_open_styles_read (SafeguardOpenStyles *self,
                                 const char *element,
                                 SafeguardAttributes attributes);
/* Returns @format with the style called @name on top of it. @name may be NULL. */
SafeguardCellFormat safeguard_open_styles_apply (const SafeguardOpenStyles *self,
                                                 const char *name,
                                                 SafeguardCellFormat format);
gboolean safeguard_open_styles_hides_table (const SafeguardOpenStyles *self, const char *name);
