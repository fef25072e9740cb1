/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-markup-private.h"
#include "safeguard-workbook-part-private.h"

/* Shared by the files that read a Word document. Section numbers refer to ECMA-376 part 1. */

/* --- the package: a zip of XML parts */

typedef struct
{
  const char *name; /* of the file, for messages */
  zip_t *zip;
  SafeguardUnpacking unpacking;
} SafeguardWordPackage;

/* Finds the main part and the styles part, and sets each to its index in the zip. @document is -1
 * if the zip is not a Word document, and @styles is -1 if it has no styles. */
gboolean safeguard_word_find_parts (SafeguardWordPackage *self,
                                    zip_int64_t *document,
                                    zip_int64_t *styles,
                                    GError **error);
gboolean safeguard_word_read_part (SafeguardWordPackage *self,
                                   zip_int64_t part,
                                   SafeguardMarkup *markup,
                                   GError **error);

/* --- formatting */

typedef enum
{
  SAFEGUARD_WORD_VANISH = 1 << 0,
  SAFEGUARD_WORD_SPEC_VANISH = 1 << 1,
  SAFEGUARD_WORD_WEB_HIDDEN = 1 << 2,
  SAFEGUARD_WORD_STRIKE = 1 << 3,
  SAFEGUARD_WORD_DOUBLE_STRIKE = 1 << 4,
  SAFEGUARD_WORD_SUPERSCRIPT = 1 << 5,
  SAFEGUARD_WORD_RAISED = 1 << 6, /* moved up with w:position */
  SAFEGUARD_WORD_PLACEHOLDER = 1 << 7,
  SAFEGUARD_WORD_HEADING = 1 << 8,
  SAFEGUARD_WORD_LIST_ITEM = 1 << 9,
  SAFEGUARD_WORD_WHITE = 1 << 10,
  SAFEGUARD_WORD_BLACKED_OUT = 1 << 11,
} SafeguardWordProperty;

/* A property that is not in @set is inherited. */
typedef struct
{
  guint16 set, on;
} SafeguardWordFormat;

/* Returns the attribute @name, such as ":val", with any prefix or none. NULL if it is missing. */
const char *safeguard_word_get_attribute (SafeguardAttributes attributes, const char *name);
/* Reads an on/off value. A missing value (NULL) means on. */
gboolean safeguard_word_is_on (const char *value);
/* Records a child element of w:rPr, w:pPr or w:numPr. Other properties are ignored. */
void safeguard_word_format_read (SafeguardWordFormat *self, const char *name, const char *value);

/* --- styles */

typedef enum
{
  SAFEGUARD_WORD_STYLE_TABLE,
  SAFEGUARD_WORD_STYLE_PARAGRAPH,
  SAFEGUARD_WORD_STYLE_CHARACTER,
  SAFEGUARD_WORD_N_STYLE_TYPES,
} SafeguardWordStyleType;

/* Regions of a table that its style can format separately. There are more than are named here. */
#define SAFEGUARD_WORD_FIRST_COLUMN (1u << 4)
#define SAFEGUARD_WORD_FIRST_ROW (1u << 6)

typedef struct _SafeguardWordStyles SafeguardWordStyles;
typedef struct _SafeguardWordStyle SafeguardWordStyle;

/* Everything that formats a run or a paragraph mark. A NULL style means the default style. */
typedef struct
{
  const SafeguardWordStyle *styles[SAFEGUARD_WORD_N_STYLE_TYPES];
  gboolean in_table;
  guint regions;
  SafeguardWordFormat direct;
} SafeguardWordFormatting;

/* @part may be -1. Returns NULL on error. */
SafeguardWordStyles *
safeguard_word_styles_read (SafeguardWordPackage *package, zip_int64_t part, GError **error);
void safeguard_word_styles_free (SafeguardWordStyles *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardWordStyles, safeguard_word_styles_free)
/* NULL if there is no such style. */
const SafeguardWordStyle *safeguard_word_styles_find (const SafeguardWordStyles *self,
                                                      const char *id);
/* Returns the SafeguardWordProperty flags that are on once all the formatting is applied. */
guint safeguard_word_styles_apply (const SafeguardWordStyles *self,
                                   const SafeguardWordFormatting *formatting);
/* Returns the table regions that a w:cnfStyle element names. */
guint safeguard_word_read_regions (SafeguardAttributes attributes);

/* --- the visible text of a paragraph */

typedef struct
{
  GString *text;
  GString *raised; /* held back until it is clear whether this is a footnote mark */
  gboolean is_prose, has_superscript;
} SafeguardWordLine;

/* Prose keeps raised words, such as the "st" of "1st". A table of figures does not. */
void safeguard_word_line_init (SafeguardWordLine *self, gboolean is_prose);
void safeguard_word_line_clear (SafeguardWordLine *self);
void
safeguard_word_line_add (SafeguardWordLine *self, const char *text, gsize length, guint properties);
/* Completes @self->text. Returns its last visible character, or 0 if it is blank. */
gunichar safeguard_word_line_finish (SafeguardWordLine *self);
