/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-report-rows-private.h"

/* This also distinguishes the ids from another table's data. */
static void
free_ids (gpointer ids)
{
  g_ptr_array_unref (ids);
}

void
safeguard_report_add_row_id (SafeguardListing *listing, const char *id)
{
  if (listing->data == NULL)
    {
      listing->data = g_ptr_array_new ();
      listing->free_data = free_ids;
    }
  g_ptr_array_add (listing->data, (gpointer)id);
}

const GPtrArray *
safeguard_report_peek_row_ids (const SafeguardListing *listing)
{
  return listing->free_data == free_ids ? listing->data : NULL;
}

guint
safeguard_report_find_row (const GPtrArray *ids, const char *id)
{
  for (guint row = 0; ids != NULL && row < ids->len; row++)
    if (g_str_equal (ids->pdata[row], id))
      return row;

  return SAFEGUARD_REPORT_NO_ROW;
}
