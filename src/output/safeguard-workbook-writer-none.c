/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Replaces the workbook writer in a build that cannot write workbooks. */
#include "safeguard-workbook-writer-private.h"

#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"

/* Used without libxlsxwriter. No writer can be created, so the other functions are never called. */

SafeguardWorkbookWriter *
safeguard_workbook_writer_new (GError **error)
{
  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_FILE_UNWRITABLE, NULL,
                                   "Use CSV instead, or use a build that includes libxlsxwriter.",
                                   "this build of libsafeguard cannot write workbooks, because it "
                                   "does not include libxlsxwriter");

  return NULL;
}

void
safeguard_workbook_mark_public (SafeguardWorkbookWriter *self)
{
}

GBytes *
safeguard_workbook_writer_finish (SafeguardWorkbookWriter *self, GError **error)
{
  g_return_val_if_reached (NULL);
}

void
safeguard_workbook_begin_sheet (SafeguardWorkbookWriter *self,
                                const char *name,
                                const SafeguardWorkbookHeading *headings)
{
}

void
safeguard_workbook_offer_choices (SafeguardWorkbookWriter *self,
                                  guint column,
                                  const char *const *choices)
{
}

void
safeguard_workbook_add_filter (SafeguardWorkbookWriter *self)
{
}

void
safeguard_workbook_put_text (SafeguardWorkbookWriter *self, const char *text)
{
}

void
safeguard_workbook_put_word (SafeguardWorkbookWriter *self, const char *word)
{
}

void
safeguard_workbook_put_link (SafeguardWorkbookWriter *self, const char *text, const char *sheet)
{
}

void
safeguard_workbook_put_number (SafeguardWorkbookWriter *self, double number, SafeguardShown shown)
{
}

void
safeguard_workbook_put_day (SafeguardWorkbookWriter *self, SafeguardDayNumber day)
{
}

void
safeguard_workbook_end_row (SafeguardWorkbookWriter *self)
{
}
