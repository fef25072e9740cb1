/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"

/* Writes the member "form", which is null unless @result is the result of a concern. */
void safeguard_concern_form_write (SafeguardResult *result, SafeguardJson *json);
