/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says which parts of a process marked `x-outline` are our suggestions, and not the document's. */
#pragma once

#include "safeguard-pack-private.h"

/* @rule is any rule of a pack, or NULL. @citation is one of those under its `cite`. */
gboolean safeguard_outline_is_suggestion (const SafeguardNode *rule, const SafeguardNode *citation);
