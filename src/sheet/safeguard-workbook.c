/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Opens an Excel or OpenDocument workbook, and finds its sheets, styles and shared strings. */
#include "safeguard-workbook-inside-private.h"

#include <string.h>

#include "safeguard-workbook-part-private.h"
#include "safeguard-cell-private.h"
#include "safeguard-error-private.h"
#include "safeguard-extract-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-phrase-private.h"

/* How much is read from each cell. Each includes those before it. */
typedef enum
{
  DETAIL_VALUES,
  DETAIL_LINES,
  DETAIL_FORMATTING,
} Detail;

struct _SafeguardWorkbook
{
  const char *name;
  zip_t *zip;
  GHashTable *places; /* from a make_name() name to the part's index, from 1 */
  SafeguardUnpacking unpacking;
  gsize n_said; /* the total bytes of the cells so far */
  gboolean from_1904, is_formatted, keeps_lines;
  GArray *styles;      /* of SafeguardCellStyle */
  GPtrArray *percents; /* the formats that those styles borrow */
  GPtrArray *sheets;
  GStringChunk *chunk;
  GPtrArray *texts; /* which the cells of all sheets share; borrowed from the chunk */
};

void
safeguard_sheet_free (gpointer sheet)
{
  SafeguardSheet *self = sheet;

  g_free (self->name);
  g_free (self->part);
  g_free (self->heading);
  g_clear_pointer (&self->formatting, safeguard_formatting_unref);
  g_clear_pointer (&self->display, safeguard_sheet_display_unref);
  g_clear_pointer (&self->cells, g_bytes_unref);
  g_free (self);
}

void
safeguard_workbook_free (SafeguardWorkbook *self)
{
  if (self == NULL)
    return;

  g_clear_pointer (&self->zip, zip_discard);
  g_hash_table_unref (self->places);
  g_ptr_array_unref (self->sheets);
  g_ptr_array_unref (self->texts);
  g_array_unref (self->styles);
  g_ptr_array_unref (self->percents);
  g_string_chunk_free (self->chunk);
  g_free (self);
}

GPtrArray *
safeguard_workbook_get_sheets (SafeguardWorkbook *self)
{
  return self->sheets;
}

SafeguardDayNumber
safeguard_workbook_get_day_0 (const SafeguardWorkbook *self)
{
  return safeguard_cell_find_day_0 (self->from_1904);
}

gboolean
safeguard_workbook_is_formatted (const SafeguardWorkbook *self)
{
  return self->is_formatted;
}

gboolean
safeguard_workbook_keeps_lines (const SafeguardWorkbook *self)
{
  return self->keeps_lines;
}

SafeguardCellStyle
safeguard_workbook_get_style (const SafeguardWorkbook *self, guint64 style)
{
  return style < self->styles->len ? g_array_index (self->styles, SafeguardCellStyle, style)
                                   : (SafeguardCellStyle){0};
}

const char *
safeguard_workbook_get_text (const SafeguardWorkbook *self, guint64 number)
{
  return number < self->texts->len ? g_ptr_array_index (self->texts, number) : NULL;
}

gboolean
safeguard_workbook_count (SafeguardWorkbook *self, gsize said)
{
  self->n_said += MIN (said, SAFEGUARD_WORKBOOK_MAX_BYTES);

  return self->n_said <= SAFEGUARD_WORKBOOK_MAX_BYTES;
}

/* --- parts */

/* Normalises a part's name. .NET programs use backslashes, and case does not matter.
 * (transfer full) */
static char *
make_name (const char *part)
{
  return g_strdelimit (g_ascii_strdown (part + strspn (part, "/\\"), -1), "\\", '/');
}

/* Returns the index of the part in the zip, or -1 if it is not there. */
static zip_int64_t
find_part (const SafeguardWorkbook *self, const char *part)
{
  g_autofree char *name = make_name (part);

  return (zip_int64_t)GPOINTER_TO_SIZE (g_hash_table_lookup (self->places, name)) - 1;
}

gboolean
safeguard_workbook_has_part (const SafeguardWorkbook *self, const char *part)
{
  return part != NULL && find_part (self, part) >= 0;
}

static void
find_parts (SafeguardWorkbook *self)
{
  for (zip_int64_t i = zip_get_num_entries (self->zip, 0); i > 0; i--)
    {
      const char *name = zip_get_name (self->zip, (zip_uint64_t)(i - 1), 0);

      if (name != NULL)
        g_hash_table_replace (self->places, make_name (name), GSIZE_TO_POINTER ((gsize)i));
    }
}

static void
reject_damaged (const char *name, GError **error)
{
  SafeguardPlace place = {name, 0, 0, NULL};

  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place,
                                   safeguard_phrase ("file-damaged-remedy"),
                                   "the workbook is damaged or incomplete");
}

gboolean
safeguard_workbook_read_part (SafeguardWorkbook *self,
                              const char *part,
                              SafeguardMarkup *markup,
                              GError **error)
{
  zip_int64_t place = find_part (self, part);
  zip_file_t *file = place >= 0 ? zip_fopen_index (self->zip, (zip_uint64_t)place, 0) : NULL;
  g_autoptr (GInputStream) stream = NULL;
  g_autoptr (GError) found = NULL;

  if (file == NULL)
    {
      reject_damaged (self->name, error);
      return FALSE;
    }
  stream = safeguard_workbook_part_new (self->name, file, &self->unpacking);
  markup->name = self->name;
  if (safeguard_markup_read (markup, stream, &found))
    return TRUE;
  /* For any other error in a part, the only remedy is to copy the workbook again. */
  if (g_error_matches (found, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE)
      || g_error_matches (found, SAFEGUARD_ERROR, SAFEGUARD_ERROR_STOPPED))
    g_propagate_error (error, g_steal_pointer (&found));
  else
    reject_damaged (self->name, error);

  return FALSE;
}

/* --- the parts that every workbook has */

/* A key among the parts that cannot clash, because no id has a space. */
#define STYLES " styles"
#define THEME " theme"

typedef struct
{
  SafeguardMarkup markup;
  SafeguardWorkbook *workbook;
  GHashTable *parts;  /* paths by id. The shared texts are under "" */
  char **first;       /* the document's main part */
  const char *folder; /* the base of relative targets, ending in a slash */
  GHashTable *taken;  /* parts already used as sheets. No program uses one twice */
} Contents;

/* What a relation points to, from the top of the zip. */
static char *
resolve (const char *folder, const char *target)
{
  gboolean is_whole = target[0] == '/' || target[0] == '\\';
  g_autofree char *written = is_whole ? g_strdup (target) : g_strconcat ("/", folder, target, NULL);
  g_autofree char *path = NULL;

  g_strdelimit (written, "\\", '/');
  path = g_canonicalize_filename (written, "/");

  return g_strdup (path + 1);
}

static void
on_relation (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  const Contents *self = (const Contents *)markup;
  GHashTable *parts = self->parts;
  const char *id = safeguard_attributes_get (attributes, "Id");
  const char *type = safeguard_attributes_get (attributes, "Type");
  const char *target = safeguard_attributes_get (attributes, "Target");

  if (strcmp (name, "Relationship") != 0 || id == NULL || type == NULL || target == NULL)
    return;
  if (g_str_has_suffix (type, "/officeDocument") && *self->first == NULL)
    *self->first = resolve (self->folder, target);
  if (g_str_has_suffix (type, "/sharedStrings"))
    g_hash_table_replace (parts, g_strdup (""), resolve (self->folder, target));
  if (g_str_has_suffix (type, "/styles"))
    g_hash_table_replace (parts, g_strdup (STYLES), resolve (self->folder, target));
  if (g_str_has_suffix (type, "/theme"))
    g_hash_table_replace (parts, g_strdup (THEME), resolve (self->folder, target));
  g_hash_table_replace (parts, g_strdup (id), resolve (self->folder, target));
}

static void
add_sheet (const Contents *self, SafeguardAttributes attributes)
{
  const char *name = safeguard_attributes_get (attributes, "name");
  const char *id = safeguard_attributes_get (attributes, ":id");
  const char *part = id != NULL ? g_hash_table_lookup (self->parts, id) : NULL;
  const char *state = safeguard_attributes_get (attributes, "state");
  SafeguardSheet *sheet;

  if (name == NULL || part == NULL || !g_hash_table_add (self->taken, (gpointer)part))
    return;
  sheet = g_new0 (SafeguardSheet, 1);
  sheet->name = g_strdup (name);
  sheet->part = g_strdup (part);
  sheet->is_hidden = g_strcmp0 (state, "hidden") == 0 || g_strcmp0 (state, "veryHidden") == 0;
  sheet->formatting = self->workbook->is_formatted ? safeguard_formatting_new () : NULL;
  g_ptr_array_add (self->workbook->sheets, sheet);
}

static void
on_content (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  const Contents *self = (const Contents *)markup;

  if (strcmp (name, "sheet") == 0)
    add_sheet (self, attributes);
  else if (strcmp (name, "workbookPr") == 0)
    {
      const char *from_1904 = safeguard_attributes_get (attributes, "date1904");

      /* An Excel extension has an element with the same name, but without this attribute. */
      if (from_1904 != NULL)
        self->workbook->from_1904 = strcmp (from_1904, "1") == 0 || strcmp (from_1904, "true") == 0;
    }
}

/* --- texts */

/* A run without properties has the font of its cell. */
static void
mark_run (SafeguardCellText *self, const char *name, SafeguardAttributes attributes)
{
  if (self->in_run_format)
    safeguard_workbook_read_font (&self->run, name, attributes);
  else if (strcmp (name, "r") == 0)
    safeguard_rich_text_begin_run (self->text, NULL);
  else if (strcmp (name, "rPr") == 0)
    {
      self->in_run_format = TRUE;
      self->run = (SafeguardCellFormat){0};
    }
}

void
safeguard_cell_text_begin (SafeguardCellText *self,
                           const char *name,
                           SafeguardAttributes attributes)
{
  if (self->marks_runs && (self->in_run_format || name[0] == 'r'))
    mark_run (self, name, attributes);
  self->is_spoken = self->is_spoken || strcmp (name, "rPh") == 0;
  self->reads = !self->is_spoken && (strcmp (name, "v") == 0 || strcmp (name, "t") == 0);
}

void
safeguard_cell_text_add (SafeguardMarkup *markup, const char *text, gsize length)
{
  const SafeguardCellText *self = (const SafeguardCellText *)markup;

  if (self->reads)
    g_string_append_len (self->text, text, (gssize)length);
}

void
safeguard_cell_text_end (SafeguardCellText *self, const char *name)
{
  self->reads = FALSE;
  if (self->in_run_format && strcmp (name, "rPr") == 0)
    {
      self->in_run_format = FALSE;
      safeguard_rich_text_begin_run (self->text, &self->run);
    }
  if (strcmp (name, "rPh") == 0)
    self->is_spoken = FALSE;
}

/* The state for reading the strings that cells share. */
typedef struct
{
  SafeguardCellText cell;
  SafeguardWorkbook *workbook;
} Texts;

static void
on_text_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  safeguard_cell_text_begin ((SafeguardCellText *)markup, name, attributes);
}

static void
on_text_end (SafeguardMarkup *markup, const char *name)
{
  Texts *self = (Texts *)markup;
  GString *text = self->cell.text;

  safeguard_cell_text_end (&self->cell, name);
  if (strcmp (name, "si") != 0)
    return;
  g_ptr_array_add (self->workbook->texts,
                   g_string_chunk_insert_len (self->workbook->chunk, text->str, (gssize)text->len));
  g_string_truncate (text, 0);
}

/* The part that has the sheets, whatever its name is. (transfer full) */
static char *
find_first (SafeguardWorkbook *self, GError **error)
{
  static const SafeguardMarkupReader relations = {on_relation, NULL, NULL, NULL};
  g_autoptr (GHashTable) parts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  char *first = NULL;
  Contents contents = {.markup = {.reader = &relations},
                       .workbook = self,
                       .parts = parts,
                       .first = &first,
                       .folder = "",
                       .taken = NULL};

  if (find_part (self, "_rels/.rels") < 0)
    return g_strdup ("xl/workbook.xml");
  if (!safeguard_workbook_read_part (self, "_rels/.rels", &contents.markup, error))
    {
      g_free (first);
      return NULL;
    }

  return first != NULL ? first : g_strdup ("xl/workbook.xml");
}

static gboolean
read_excel (SafeguardWorkbook *self, const char *first, GError **error)
{
  static const SafeguardMarkupReader relations = {on_relation, NULL, NULL, NULL};
  static const SafeguardMarkupReader contents = {on_content, NULL, NULL, NULL};
  static const SafeguardMarkupReader shared
      = {on_text_begin, safeguard_cell_text_add, on_text_end, NULL};
  g_autoptr (GHashTable) parts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autoptr (GHashTable) taken = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GString) text = g_string_new (NULL);
  const char *slash = strrchr (first, '/'), *name = slash != NULL ? slash + 1 : first;
  g_autofree char *folder = g_strndup (first, (gsize)(name - first));
  g_autofree char *beside = g_strconcat (folder, "_rels/", name, ".rels", NULL);
  g_autofree char *other = NULL;
  Contents in_relations = {.markup = {.reader = &relations},
                           .workbook = self,
                           .parts = parts,
                           .first = &other,
                           .folder = folder,
                           .taken = taken};
  Contents in_contents = {.markup = {.reader = &contents},
                          .workbook = self,
                          .parts = parts,
                          .first = &other,
                          .folder = folder,
                          .taken = taken};
  Texts in_texts = {{{.reader = &shared}, .text = text, .marks_runs = self->is_formatted}, self};

  if (!safeguard_workbook_read_part (self, beside, &in_relations.markup, error)
      || !safeguard_workbook_read_part (self, first, &in_contents.markup, error))
    return FALSE;

  const char *part = g_hash_table_lookup (parts, ""), *styles = g_hash_table_lookup (parts, STYLES);

  if (styles != NULL && find_part (self, styles) >= 0
      && !safeguard_workbook_read_styles (self, styles, self->styles, self->percents, error))
    return FALSE;

  const char *theme = g_hash_table_lookup (parts, THEME);

  if (self->is_formatted && self->styles->len > 0
      && !safeguard_workbook_read_formats (self, styles,
                                           safeguard_workbook_has_part (self, theme) ? theme : NULL,
                                           self->styles, error))
    return FALSE;

  /* Some programs list the shared texts but omit the part if no cell has text. */
  return part == NULL || find_part (self, part) < 0
         || safeguard_workbook_read_part (self, part, &in_texts.cell.markup, error);
}

typedef struct
{
  SafeguardMarkup markup;
  gboolean is_encrypted;
} Manifest;

static void
on_manifest (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  if (strcmp (name, "encryption-data") == 0)
    ((Manifest *)markup)->is_encrypted = TRUE;
}

static gboolean
read_opendocument (SafeguardWorkbook *self, GError **error)
{
  static const SafeguardMarkupReader reader = {on_manifest, NULL, NULL, NULL};
  Manifest manifest = {{.reader = &reader}, FALSE};

  /* The manifest is read only to detect a password. The sheets report any other error. */
  if (find_part (self, "META-INF/manifest.xml") >= 0)
    safeguard_workbook_read_part (self, "META-INF/manifest.xml", &manifest.markup, NULL);
  if (!manifest.is_encrypted)
    return safeguard_workbook_read_opendocument (self, self->sheets, error);
  safeguard_extract_refuse_encrypted (self->name, error);

  return FALSE;
}

static gboolean
read_contents (SafeguardWorkbook *self, GError **error)
{
  g_autofree char *first = NULL;

  if (find_part (self, "encrypted-package") >= 0)
    {
      safeguard_extract_refuse_encrypted (self->name, error);
      return FALSE;
    }
  if (find_part (self, "content.xml") >= 0)
    return read_opendocument (self, error);
  first = find_first (self, error);
  if (first == NULL)
    return FALSE;

  /* Other kinds of document have the same structure. */
  return find_part (self, first) < 0 || !g_str_has_suffix (first, ".xml")
         || g_str_has_prefix (first, "word/") || g_str_has_prefix (first, "ppt/")
         || read_excel (self, first, error);
}

/* Says what a zip with no sheets is, and how to get its tables read. */
static void
reject_other (const SafeguardWorkbook *self, GError **error)
{
  static const struct
  {
    const char *part, *message, *advice;
  } kinds[] = {
      {"xl/workbook.bin", "the file is a binary workbook (.xlsb), which cannot be read",
       "Open it in Excel and save it as an Excel Workbook (.xlsx)."},
      {"Index/Document.iwa", "the file is an Apple Numbers spreadsheet, which cannot be read",
       "Open it in Numbers and export it to Excel."},
      {"word/document.xml", "the file is a text document, not a workbook (.xlsx or .ods)",
       "Copy its tables into a workbook."},
      {"", "the file is a zip archive, not a workbook (.xlsx or .ods)",
       "Extract the files from the archive, and use those."},
  };
  SafeguardPlace place = {self->name, 0, 0, NULL};
  guint i = 0;

  while (i + 1 < G_N_ELEMENTS (kinds) && find_part (self, kinds[i].part) < 0)
    i++;

  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_WRONG_VALUE, &place, kinds[i].message, kinds[i].advice);
  safeguard_error_set_issue (error, issue);
}

/* --- the whole */

/* A zip's stated size may be false, but is enough to reject it early. */
static gboolean
check_size (SafeguardWorkbook *self, GError **error)
{
  guint64 n = 0;

  for (zip_int64_t i = 0; i < zip_get_num_entries (self->zip, 0); i++)
    {
      zip_stat_t part;

      if (zip_stat_index (self->zip, (zip_uint64_t)i, 0, &part) == 0
          && (part.valid & ZIP_STAT_SIZE) != 0 && g_str_has_suffix (part.name, ".xml"))
        n += MIN (part.size, SAFEGUARD_WORKBOOK_MAX_BYTES + 1);
    }
  self->unpacking.unpacked = n;
  if (n <= SAFEGUARD_WORKBOOK_MAX_BYTES)
    return TRUE;

  SafeguardPlace place = {self->name, 0, 0, NULL};

  safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, &place, NULL,
                       "the workbook has %" G_GUINT64_FORMAT
                       " bytes when unpacked, but the limit is %d",
                       n, SAFEGUARD_WORKBOOK_MAX_BYTES);

  return FALSE;
}

gboolean
safeguard_workbook_may_be (GBytes *bytes)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  return length >= 4 && memcmp (text, "PK\3\4", 4) == 0;
}

static SafeguardWorkbook *
open_workbook (const char *name,
               GBytes *bytes,
               Detail detail,
               SafeguardWorkbookWatch watch,
               gpointer data,
               GError **error)
{
  g_autoptr (SafeguardWorkbook) self = g_new0 (SafeguardWorkbook, 1);

  self->name = name;
  self->is_formatted = detail == DETAIL_FORMATTING;
  self->keeps_lines = detail != DETAIL_VALUES;
  self->places = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->unpacking = (SafeguardUnpacking){.left = SAFEGUARD_WORKBOOK_MAX_BYTES,
                                         .packed = g_bytes_get_size (bytes),
                                         .watch = watch,
                                         .data = data};
  self->sheets = g_ptr_array_new_with_free_func (safeguard_sheet_free);
  self->chunk = g_string_chunk_new (64 * 1024);
  self->texts = g_ptr_array_new ();
  self->styles = g_array_new (FALSE, FALSE, sizeof (SafeguardCellStyle));
  self->percents = g_ptr_array_new_with_free_func (g_free);
  self->zip = safeguard_zip_open (bytes);
  if (self->zip == NULL)
    {
      reject_damaged (name, error);
      return NULL;
    }
  find_parts (self);
  if (!check_size (self, error) || !read_contents (self, error))
    return NULL;
  if (self->sheets->len == 0)
    {
      reject_other (self, error);
      return NULL;
    }

  return g_steal_pointer (&self);
}

SafeguardWorkbook *
safeguard_workbook_open (
    const char *name, GBytes *bytes, SafeguardWorkbookWatch watch, gpointer data, GError **error)
{
  return open_workbook (name, bytes, DETAIL_VALUES, watch, data, error);
}

SafeguardWorkbook *
safeguard_workbook_open_formatted (const char *name, GBytes *bytes, GError **error)
{
  return open_workbook (name, bytes, DETAIL_FORMATTING, NULL, NULL, error);
}

SafeguardWorkbook *
safeguard_workbook_open_with_lines (const char *name, GBytes *bytes, GError **error)
{
  return open_workbook (name, bytes, DETAIL_LINES, NULL, NULL, error);
}
