/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-listing-private.h"
#include "safeguard-year-records-private.h"

/* What the records say of one day: as things stood at its end. */

typedef struct
{
  const SafeguardYearRecords *records;
  SafeguardDayNumber on;
  SafeguardCatalogue *catalogue;
  const char *area;  /* whose pack adds its rules; NULL: the national ones alone */
  const char *owner; /* only what is this agency's; NULL: everybody's */
  const char *group; /* likewise; the agenda is this group's, or else the first one's */
} SafeguardYearAsked;

/* Gives @self the full names of its owner and group. FALSE, with the nearest name, if the records
 * have no such one or the catalogue no such area. */
gboolean safeguard_year_asked_settle (SafeguardYearAsked *self, GError **error);
/* First adds the stored records' results for the date to @records, which @self then borrows. */
gboolean safeguard_year_ask_records (SafeguardYearAsked *self,
                                     SafeguardYearRecords *records,
                                     GError **error);

/* Every group that the records name, the first one first. (transfer container) */
GPtrArray *safeguard_year_find_groups (const SafeguardYearRecords *records);
/* Every agency that they name. (transfer container) */
GPtrArray *safeguard_year_find_owners (const SafeguardYearRecords *records);

/* The names of the tables: "late", "actions", "risks", "figures", ...; it ends in NULL. */
const char *const *safeguard_year_get_table_names (void);
/* NULL, with the nearest name, if there is no such table. (transfer full) */
SafeguardListing *
safeguard_year_list (const SafeguardYearAsked *asked, const char *name, GError **error);
/* The members of the answer, into the object that @builder is in. "tables" has every table by its
 * name. */
void safeguard_year_write (const SafeguardYearAsked *asked, SafeguardJson *builder);
/* The page of a group, or of all, to print or mail. (transfer full) */
char *safeguard_year_write_page (const SafeguardYearAsked *asked);
/* The agenda of the group, or of the first group, as a Word file. (transfer full) */
GBytes *safeguard_year_write_agenda_docx (const SafeguardYearAsked *asked, GError **error);
/* The empty workbook, with two lines of example. (transfer full) */
GBytes *safeguard_year_write_new_workbook (guint year, GError **error);
