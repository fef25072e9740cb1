/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <stddef.h>
#include <stdint.h>

/* What GObject names of libffi, which is not there for WebAssembly. It calls these for signals
 * whose handlers it has no ready call for; the library has no signals. */

typedef struct _ffi_type
{
  size_t size;
  unsigned short alignment;
  unsigned short type;
  struct _ffi_type **elements;
} ffi_type;

typedef enum
{
  FFI_OK,
  FFI_BAD_TYPEDEF,
  FFI_BAD_ABI
} ffi_status;

typedef enum
{
  FFI_DEFAULT_ABI = 1
} ffi_abi;

typedef struct
{
  ffi_abi abi;
  unsigned int nargs;
  ffi_type **arg_types;
  ffi_type *rtype;
} ffi_cif;

typedef uint32_t ffi_arg;
typedef int32_t ffi_sarg;

extern ffi_type ffi_type_void, ffi_type_uint8, ffi_type_sint8, ffi_type_uint16, ffi_type_sint16,
    ffi_type_uint32, ffi_type_sint32, ffi_type_uint64, ffi_type_sint64, ffi_type_float,
    ffi_type_double, ffi_type_pointer;

#define ffi_type_uint ffi_type_uint32
#define ffi_type_sint ffi_type_sint32
#define ffi_type_ulong ffi_type_uint32
#define ffi_type_slong ffi_type_sint32

ffi_status
ffi_prep_cif (ffi_cif *cif, ffi_abi abi, unsigned int nargs, ffi_type *rtype, ffi_type **arg_types);
void ffi_call (ffi_cif *cif, void (*function) (void), void *answer, void **arguments);
