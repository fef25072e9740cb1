/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

#include <string.h>

/* Rules for another date are a separate object, which references the compiled one and borrows its
 * data. This copies the fields of a @Type from @first onwards. Other threads may be changing the
 * earlier ones, such as the reference count. */
#define SAFEGUARD_COPY_FIELDS(Type, first, to, from)                                               \
  memcpy ((char *)(to) + G_STRUCT_OFFSET (Type, first),                                            \
          (const char *)(from) + G_STRUCT_OFFSET (Type, first),                                    \
          sizeof (Type) - G_STRUCT_OFFSET (Type, first))
