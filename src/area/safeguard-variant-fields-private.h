/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Reads an a{sv}, which may be NULL, as a map. A floating reference is consumed. (transfer full) */
SafeguardDocument *safeguard_fields_read_variant (GVariant *fields, GError **error);
