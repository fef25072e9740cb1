/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The zip archive of a Word file, with its styles and other fixed parts (ECMA-376). */

#define SAFEGUARD_DOCX_DECLARATION "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define SAFEGUARD_DOCX_NAMESPACES                                                                  \
  " xmlns:w=\"http://schemas.openxmlformats.org/wordprocessingml/2006/main\""                      \
  " xmlns:r=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships\""

/* Between the margins of an A4 page, in twips (twentieths of a point). */
#define SAFEGUARD_DOCX_TEXT_WIDTH 9638

/* Packs the XML of the document and its footer, whose relationship is "footer". @title is plain
 * text for the file's properties. (transfer full) */
GBytes *safeguard_docx_pack (const char *document,
                             const char *footer,
                             const char *title,
                             gboolean is_public,
                             GError **error);
