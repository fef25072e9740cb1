/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Escapes @text for HTML or XML, in content or an attribute. NULL adds nothing. */
void safeguard_markup_add_text (GString *markup, const char *text);
/* The same within an element, on a line of its own. */
void safeguard_markup_add_element (GString *markup, const char *tag, const char *text);
