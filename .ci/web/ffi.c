/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ffi.h"

#include <stdio.h>
#include <stdlib.h>

#define TYPE(name, size) ffi_type ffi_type_##name = {size, size, 0, NULL};

TYPE (void, 1)
TYPE (uint8, 1)
TYPE (sint8, 1)
TYPE (uint16, 2)
TYPE (sint16, 2)
TYPE (uint32, 4)
TYPE (sint32, 4)
TYPE (uint64, 8)
TYPE (sint64, 8)
TYPE (float, 4)
TYPE (double, 8)
TYPE (pointer, 4)

ffi_status
ffi_prep_cif (ffi_cif *cif, ffi_abi abi, unsigned int nargs, ffi_type *rtype, ffi_type **arg_types)
{
  *cif = (ffi_cif){abi, nargs, arg_types, rtype};

  return FFI_OK;
}

void
ffi_call (ffi_cif *cif, void (*function) (void), void *answer, void **arguments)
{
  fputs ("a signal was emitted, which this build of GObject cannot do\n", stderr);
  abort ();
}
