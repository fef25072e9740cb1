/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads some libraries only when the command first calls them. Loading them at every start took a
 * sixth of the time of an answer that needs none. Each function here replaces the library's
 * function of the same name, so the linker drops the library. If a function is missing here, its
 * library is linked as usual. For each library that can be delayed, meson.build defines
 * DELAYED_NAME as its file name. */
#include <dlfcn.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>

/* As the dynamic loader ends a program whose library is missing. */
#define EXIT_NOT_INSTALLED 127

typedef void (*Call) (void);

typedef struct
{
  const char *name;
  gpointer address;
} Function;

static Call
find (const char *library, Function *function)
{
  union
  {
    gpointer address;
    Call call;
  } found = {g_atomic_pointer_get (&function->address)};

  if (found.address != NULL)
    return found.call;

  void *handle = dlopen (library, RTLD_LAZY | RTLD_LOCAL);

  found.address = handle != NULL ? dlsym (handle, function->name) : NULL;
  if (found.address == NULL)
    {
      fprintf (stderr,
               "safeguard: this command needs %s, which could not be loaded: %s\n"
               "  Install the library and try again.\n",
               library, dlerror ());
      exit (EXIT_NOT_INSTALLED);
    }
  g_atomic_pointer_set (&function->address, found.address);

  return found.call;
}

/* clang-format off */
#define STAND_IN(lead, type, name, parameters, arguments)                \
  type name parameters                                                   \
  {                                                                      \
    static Function function = {#name, NULL};                            \
    lead ((type (*) parameters)find (LIBRARY, &function)) arguments;     \
  }
#define GIVES(type, name, parameters, arguments) STAND_IN (return, type, name, parameters, arguments)
#define DOES(name, parameters, arguments) STAND_IN ((void), void, name, parameters, arguments)

#ifdef DELAYED_CRYPTO
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#define LIBRARY DELAYED_CRYPTO
GIVES (int, BIO_free, (BIO *a), (a))
GIVES (BIO *, BIO_new_mem_buf, (const void *a, int b), (a, b))
DOES (CRYPTO_free, (void *a, const char *b, int c), (a, b, c))
DOES (ERR_clear_error, (void), ())
GIVES (int, EVP_Digest, (const void *a, size_t b, guchar *c, guint *d, const EVP_MD *e, ENGINE *f), (a, b, c, d, e, f))
GIVES (int, EVP_DigestSign, (EVP_MD_CTX *a, guchar *b, size_t *c, const guchar *d, size_t e), (a, b, c, d, e))
GIVES (int, EVP_DigestSignInit, (EVP_MD_CTX *a, EVP_PKEY_CTX **b, const EVP_MD *c, ENGINE *d, EVP_PKEY *e), (a, b, c, d, e))
GIVES (int, EVP_DigestVerify, (EVP_MD_CTX *a, const guchar *b, size_t c, const guchar *d, size_t e), (a, b, c, d, e))
GIVES (int, EVP_DigestVerifyInit, (EVP_MD_CTX *a, EVP_PKEY_CTX **b, const EVP_MD *c, ENGINE *d, EVP_PKEY *e), (a, b, c, d, e))
DOES (EVP_MD_CTX_free, (EVP_MD_CTX *a), (a))
GIVES (EVP_MD_CTX *, EVP_MD_CTX_new, (void), ())
DOES (EVP_PKEY_free, (EVP_PKEY *a), (a))
GIVES (const char *, EVP_PKEY_get0_type_name, (const EVP_PKEY *a), (a))
GIVES (int, EVP_PKEY_get_base_id, (const EVP_PKEY *a), (a))
GIVES (EVP_PKEY *, EVP_PKEY_new_raw_public_key, (int a, ENGINE *b, const guchar *c, size_t d), (a, b, c, d))
GIVES (EVP_SIGNATURE *, EVP_SIGNATURE_fetch, (OSSL_LIB_CTX *a, const char *b, const char *c), (a, b, c))
DOES (EVP_SIGNATURE_free, (EVP_SIGNATURE *a), (a))
GIVES (const EVP_MD *, EVP_sha256, (void), ())
GIVES (EVP_PKEY *, PEM_read_bio_PUBKEY, (BIO *a, EVP_PKEY **b, pem_password_cb *c, void *d), (a, b, c, d))
GIVES (EVP_PKEY *, PEM_read_bio_PrivateKey, (BIO *a, EVP_PKEY **b, pem_password_cb *c, void *d), (a, b, c, d))
GIVES (int, i2d_PUBKEY, (const EVP_PKEY *a, guchar **b), (a, b))
#undef LIBRARY
#endif

#ifdef DELAYED_ZIP
#include <zip.h>
#define LIBRARY DELAYED_ZIP
GIVES (int, zip_close, (zip_t *a), (a))
DOES (zip_discard, (zip_t *a), (a))
GIVES (int, zip_fclose, (zip_file_t *a), (a))
GIVES (zip_int64_t, zip_file_add, (zip_t *a, const char *b, zip_source_t *c, zip_flags_t d), (a, b, c, d))
GIVES (int, zip_file_set_dostime, (zip_t *a, zip_uint64_t b, zip_uint16_t c, zip_uint16_t d, zip_flags_t e), (a, b, c, d, e))
GIVES (zip_file_t *, zip_fopen, (zip_t *a, const char *b, zip_flags_t c), (a, b, c))
GIVES (zip_file_t *, zip_fopen_index, (zip_t *a, zip_uint64_t b, zip_flags_t c), (a, b, c))
GIVES (zip_int64_t, zip_fread, (zip_file_t *a, void *b, zip_uint64_t c), (a, b, c))
GIVES (const char *, zip_get_name, (zip_t *a, zip_uint64_t b, zip_flags_t c), (a, b, c))
GIVES (zip_int64_t, zip_get_num_entries, (zip_t *a, zip_flags_t b), (a, b))
GIVES (zip_int64_t, zip_name_locate, (zip_t *a, const char *b, zip_flags_t c), (a, b, c))
GIVES (zip_t *, zip_open, (const char *a, int b, int *c), (a, b, c))
GIVES (zip_t *, zip_open_from_source, (zip_source_t *a, int b, zip_error_t *c), (a, b, c))
GIVES (zip_source_t *, zip_source_buffer_create, (const void *a, zip_uint64_t b, int c, zip_error_t *d), (a, b, c, d))
GIVES (int, zip_source_close, (zip_source_t *a), (a))
DOES (zip_source_free, (zip_source_t *a), (a))
DOES (zip_source_keep, (zip_source_t *a), (a))
GIVES (int, zip_source_open, (zip_source_t *a), (a))
GIVES (zip_int64_t, zip_source_read, (zip_source_t *a, void *b, zip_uint64_t c), (a, b, c))
GIVES (int, zip_stat_index, (zip_t *a, zip_uint64_t b, zip_flags_t c, zip_stat_t *d), (a, b, c, d))
#undef LIBRARY
#endif

#ifdef DELAYED_FREEXL
#include <freexl.h>
#define LIBRARY DELAYED_FREEXL
GIVES (int, freexl_close, (const void *a), (a))
GIVES (int, freexl_get_FAT_entry, (const void *a, unsigned int b, unsigned int *c), (a, b, c))
GIVES (int, freexl_get_cell_value, (const void *a, unsigned int b, unsigned short c, FreeXL_CellValue *d), (a, b, c, d))
GIVES (int, freexl_get_info, (const void *a, unsigned short b, unsigned int *c), (a, b, c))
GIVES (int, freexl_get_worksheet_name, (const void *a, unsigned short b, const char **c), (a, b, c))
GIVES (int, freexl_open, (const char *a, const void **b), (a, b))
GIVES (int, freexl_select_active_worksheet, (const void *a, unsigned short b), (a, b))
GIVES (int, freexl_worksheet_dimensions, (const void *a, unsigned int *b, unsigned short *c), (a, b, c))
#undef LIBRARY
#endif

#ifdef DELAYED_XLSXWRITER
#include <xlsxwriter.h>
#define LIBRARY DELAYED_XLSXWRITER
DOES (format_set_align, (lxw_format *a, uint8_t b), (a, b))
DOES (format_set_bg_color, (lxw_format *a, lxw_color_t b), (a, b))
DOES (format_set_bold, (lxw_format *a), (a))
DOES (format_set_num_format, (lxw_format *a, const char *b), (a, b))
DOES (format_set_text_wrap, (lxw_format *a), (a))
GIVES (char *, lxw_strerror, (lxw_error a), (a))
GIVES (lxw_format *, workbook_add_format, (lxw_workbook *a), (a))
GIVES (lxw_worksheet *, workbook_add_worksheet, (lxw_workbook *a, const char *b), (a, b))
GIVES (lxw_error, workbook_close, (lxw_workbook *a), (a))
GIVES (lxw_workbook *, workbook_new_opt, (const char *a, lxw_workbook_options *b), (a, b))
GIVES (lxw_error, workbook_set_properties, (lxw_workbook *a, lxw_doc_properties *b), (a, b))
GIVES (lxw_error, workbook_validate_sheet_name, (lxw_workbook *a, const char *b), (a, b))
GIVES (lxw_error, worksheet_autofilter, (lxw_worksheet *a, lxw_row_t b, lxw_col_t c, lxw_row_t d, lxw_col_t e), (a, b, c, d, e))
GIVES (lxw_error, worksheet_data_validation_range, (lxw_worksheet *a, lxw_row_t b, lxw_col_t c, lxw_row_t d, lxw_col_t e, lxw_data_validation *f), (a, b, c, d, e, f))
DOES (worksheet_fit_to_pages, (lxw_worksheet *a, uint16_t b, uint16_t c), (a, b, c))
DOES (worksheet_freeze_panes, (lxw_worksheet *a, lxw_row_t b, lxw_col_t c), (a, b, c))
DOES (worksheet_gridlines, (lxw_worksheet *a, uint8_t b), (a, b))
DOES (worksheet_hide, (lxw_worksheet *a), (a))
GIVES (lxw_error, worksheet_repeat_rows, (lxw_worksheet *a, lxw_row_t b, lxw_row_t c), (a, b, c))
GIVES (lxw_error, worksheet_set_column, (lxw_worksheet *a, lxw_col_t b, lxw_col_t c, double d, lxw_format *e), (a, b, c, d, e))
GIVES (lxw_error, worksheet_set_footer, (lxw_worksheet *a, const char *b), (a, b))
DOES (worksheet_set_landscape, (lxw_worksheet *a), (a))
DOES (worksheet_set_margins, (lxw_worksheet *a, double b, double c, double d, double e), (a, b, c, d, e))
DOES (worksheet_set_paper, (lxw_worksheet *a, uint8_t b), (a, b))
GIVES (lxw_error, worksheet_set_row, (lxw_worksheet *a, lxw_row_t b, double c, lxw_format *d), (a, b, c, d))
GIVES (lxw_error, worksheet_write_number, (lxw_worksheet *a, lxw_row_t b, lxw_col_t c, double d, lxw_format *e), (a, b, c, d, e))
GIVES (lxw_error, worksheet_write_string, (lxw_worksheet *a, lxw_row_t b, lxw_col_t c, const char *d, lxw_format *e), (a, b, c, d, e))
GIVES (lxw_error, worksheet_write_url_opt, (lxw_worksheet *a, lxw_row_t b, lxw_col_t c, const char *d, lxw_format *e, const char *f, const char *g), (a, b, c, d, e, f, g))
#undef LIBRARY
#endif
/* clang-format on */
