/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-docx-package-private.h"

#include <zip.h>

#include "safeguard-issue-remedy-private.h"
#include "safeguard-markup-writer-private.h"
#include "safeguard-seal-private.h"

/* Noon on 1 January 2000. Every part has this time, so the bytes do not depend on the clock. */
#define DOS_TIME (12 << 11)
#define DOS_DATE ((2000 - 1980) << 9 | 1 << 5 | 1)

/* clang-format off */
#define PACKAGE "http://schemas.openxmlformats.org/package/2006/"
#define OFFICE "http://schemas.openxmlformats.org/officeDocument/2006/relationships/"
#define WORD_PART(name, type) \
  "<Override PartName='/word/" name ".xml'" \
  " ContentType='application/vnd.openxmlformats-officedocument.wordprocessingml." type "+xml'/>"
#define RELATIONSHIP(name) "<Relationship Id='" name "' Type='" OFFICE name "' Target='" name ".xml'/>"

#define OFFICE_TYPE "application/vnd.openxmlformats-officedocument."
#define TYPES_START SAFEGUARD_DOCX_DECLARATION "<Types xmlns='" PACKAGE "content-types'>" \
  "<Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/>" \
  "<Default Extension='xml' ContentType='application/xml'/>"
#define RELATIONSHIPS_START SAFEGUARD_DOCX_DECLARATION "<Relationships xmlns='" PACKAGE "relationships'>"
#define ONE_RELATIONSHIP(id, type, target) \
  RELATIONSHIPS_START "<Relationship Id='" id "' Type='" OFFICE type "' Target='" target "'/></Relationships>"

static const char content_types_start[] = TYPES_START
  "<Default Extension='xlsx' ContentType='" OFFICE_TYPE "spreadsheetml.sheet'/>"
  WORD_PART ("document", "document.main") WORD_PART ("styles", "styles")
  WORD_PART ("numbering", "numbering") WORD_PART ("settings", "settings") WORD_PART ("footer", "footer")
  "<Override PartName='/docProps/core.xml' ContentType='application/vnd.openxmlformats-package.core-properties+xml'/>";

static const char package_relationships[] = RELATIONSHIPS_START
  "<Relationship Id='document' Type='" OFFICE "officeDocument' Target='word/document.xml'/>"
  "<Relationship Id='core' Type='" PACKAGE "relationships/metadata/core-properties' Target='docProps/core.xml'/>"
  "</Relationships>";

static const char document_relationships_start[] = RELATIONSHIPS_START
  RELATIONSHIP ("styles") RELATIONSHIP ("numbering") RELATIONSHIP ("settings") RELATIONSHIP ("footer");

/* The fixed parts of the workbook that contains a chart's data. */
static const char *const workbook_parts[][2] = {
  {"[Content_Types].xml", TYPES_START
   "<Override PartName='/xl/workbook.xml' ContentType='" OFFICE_TYPE "spreadsheetml.sheet.main+xml'/>"
   "<Override PartName='/xl/worksheets/sheet1.xml' ContentType='" OFFICE_TYPE "spreadsheetml.worksheet+xml'/></Types>"},
  {"_rels/.rels", ONE_RELATIONSHIP ("rId1", "officeDocument", "xl/workbook.xml")},
  {"xl/workbook.xml", SAFEGUARD_DOCX_DECLARATION
   "<workbook xmlns='" SAFEGUARD_DOCX_SPREADSHEET "'" SAFEGUARD_DOCX_NAMESPACES ">"
   "<sheets><sheet name='Sheet1' sheetId='1' r:id='rId1'/></sheets></workbook>"},
  {"xl/_rels/workbook.xml.rels", ONE_RELATIONSHIP ("rId1", "worksheet", "worksheets/sheet1.xml")},
};

static const char properties_start[] = SAFEGUARD_DOCX_DECLARATION
  "<cp:coreProperties xmlns:cp='" PACKAGE "metadata/core-properties' xmlns:dc='http://purl.org/dc/elements/1.1/'>"
  "<dc:creator>libsafeguard</dc:creator><dc:language>en-GB</dc:language>";

/* Without this setting, Word opens the file in compatibility mode. */
static const char settings[] = SAFEGUARD_DOCX_DECLARATION
  "<w:settings" SAFEGUARD_DOCX_NAMESPACES "><w:compat>"
  "<w:compatSetting w:name='compatibilityMode' w:uri='http://schemas.microsoft.com/office/word' w:val='15'/>"
  "</w:compat></w:settings>";

#define LEVEL(level, text, left, hanging) \
  "<w:lvl w:ilvl='" #level "'><w:start w:val='1'/><w:numFmt w:val='decimal'/><w:lvlText w:val='" text "'/>" \
  "<w:lvlJc w:val='left'/><w:pPr><w:ind w:left='" #left "' w:hanging='" #hanging "'/></w:pPr></w:lvl>"

static const char numbering_start[] = SAFEGUARD_DOCX_DECLARATION
  "<w:numbering" SAFEGUARD_DOCX_NAMESPACES ">"
  "<w:abstractNum w:abstractNumId='0'><w:multiLevelType w:val='singleLevel'/><w:lvl w:ilvl='0'>"
  "<w:start w:val='1'/><w:numFmt w:val='bullet'/><w:pStyle w:val='ListBullet'/><w:lvlText w:val='&#8226;'/>"
  "<w:lvlJc w:val='left'/><w:pPr><w:ind w:left='454' w:hanging='284'/></w:pPr></w:lvl></w:abstractNum>"
  "<w:abstractNum w:abstractNumId='1'><w:multiLevelType w:val='multilevel'/>"
  LEVEL (0, "%1.", 510, 510) LEVEL (1, "%1.%2", 1190, 680) "</w:abstractNum>"
  "<w:num w:numId='1'><w:abstractNumId w:val='0'/></w:num>";

/* Word requires the children of w:pPr and w:rPr in the order of its schema. */
#define STYLE(id, name, next, paragraph, run) \
  "<w:style w:type='paragraph' w:styleId='" id "'><w:name w:val='" name "'/><w:basedOn w:val='Normal'/>" \
  "<w:next w:val='" next "'/><w:qFormat/><w:pPr>" paragraph "</w:pPr><w:rPr>" run "</w:rPr></w:style>"
#define SPACING(before, after) "<w:spacing w:before='" #before "' w:after='" #after "'/>"
#define SIZE(half_points) "<w:sz w:val='" #half_points "'/>"
#define KEEP "<w:keepNext/><w:keepLines/>"
#define NAVY "<w:b/><w:color w:val='1F3864'/>"
#define HEADING(level, outline, before, size) \
  STYLE ("Heading" #level, "heading " #level, "Normal", \
         KEEP SPACING (before, 100) "<w:outlineLvl w:val='" #outline "'/>", NAVY SIZE (size))
#define CONTENTS(level, indent, before, run) \
  STYLE ("TOC" #level, "toc " #level, "Normal", \
         "<w:tabs><w:tab w:val='right' w:leader='dot' w:pos='" G_STRINGIFY (SAFEGUARD_DOCX_TEXT_WIDTH) "'/></w:tabs>" \
         SPACING (before, 40) "<w:ind w:left='" #indent "'/>", run)
#define CELL "<w:spacing w:before='50' w:after='50' w:line='240' w:lineRule='auto'/>"
#define BORDER(side) "<w:" side " w:val='single' w:sz='4' w:space='0' w:color='8C8C8C'/>"

static const char styles[] = SAFEGUARD_DOCX_DECLARATION
  "<w:styles" SAFEGUARD_DOCX_NAMESPACES "><w:docDefaults><w:rPrDefault><w:rPr>"
  "<w:rFonts w:ascii='Arial' w:hAnsi='Arial' w:cs='Arial'/>" SIZE (22) "<w:lang w:val='en-GB'/>"
  "</w:rPr></w:rPrDefault><w:pPrDefault><w:pPr>"
  "<w:widowControl/><w:spacing w:after='140' w:line='264' w:lineRule='auto'/>"
  "</w:pPr></w:pPrDefault></w:docDefaults>"
  "<w:style w:type='paragraph' w:default='1' w:styleId='Normal'><w:name w:val='Normal'/><w:qFormat/></w:style>"
  STYLE ("Title", "Title", "Normal", KEEP SPACING (0, 240), NAVY SIZE (38))
  HEADING (1, 0, 320, 28) HEADING (2, 1, 240, 24) HEADING (3, 2, 180, 22)
  STYLE ("ListBullet", "List Bullet", "ListBullet",
         "<w:numPr><w:numId w:val='1'/></w:numPr>" SPACING (0, 80), "")
  STYLE ("ListNumber", "List Number", "ListNumber", "<w:keepLines/>" SPACING (0, 80), "")
  STYLE ("NumberedTitle", "Numbered Title", "ListNumber", "<w:keepLines/>" SPACING (200, 80), "<w:b/>")
  STYLE ("ListContinue", "List Continue", "ListContinue", SPACING (0, 100) "<w:ind w:left='510'/>", "")
  STYLE ("Subtitle", "Subtitle", "Normal",
         "<w:pBdr><w:top w:val='single' w:sz='12' w:space='20' w:color='1F3864'/></w:pBdr>"
         "<w:spacing w:line='360' w:lineRule='auto'/><w:jc w:val='center'/>", SIZE (28))
  STYLE ("TOCHeading", "TOC Heading", "Normal", KEEP SPACING (320, 100), NAVY SIZE (28))
  CONTENTS (1, 0, 120, "<w:b/>") CONTENTS (2, 284, 0, "") CONTENTS (3, 567, 0, "")
  STYLE ("Caption", "caption", "Normal", KEEP SPACING (180, 80), NAVY SIZE (20))
  STYLE ("Chart", "Chart", "Normal", "<w:spacing w:before='180' w:after='180' w:line='240' w:lineRule='auto'/>", "")
  STYLE ("Note", "Note", "Normal", "", SIZE (18))
  STYLE ("Notice", "Notice", "Normal",
         "<w:keepLines/><w:pBdr><w:left w:val='single' w:sz='24' w:space='8' w:color='B00000'/></w:pBdr>"
         SPACING (140, 180) "<w:ind w:left='220'/>", "<w:b/>")
  STYLE ("Question", "Question", "Normal", KEEP SPACING (180, 80), "<w:b/>")
  STYLE ("TableText", "Table Text", "TableText", CELL, SIZE (20))
  STYLE ("TableHeading", "Table Heading", "TableText", CELL, "<w:b/>" SIZE (20))
  STYLE ("SmallTableText", "Small Table Text", "SmallTableText", CELL, SIZE (16))
  STYLE ("SmallTableHeading", "Small Table Heading", "SmallTableText", CELL, "<w:b/>" SIZE (16))
  STYLE ("TinyTableText", "Tiny Table Text", "TinyTableText", CELL, SIZE (13))
  STYLE ("TinyTableHeading", "Tiny Table Heading", "TinyTableText", CELL, "<w:b/>" SIZE (13))
  STYLE ("TableGap", "Table Gap", "Normal", SPACING (0, 0), SIZE (12))
  STYLE ("Footer", "footer", "Footer",
         "<w:tabs><w:tab w:val='right' w:pos='" G_STRINGIFY (SAFEGUARD_DOCX_TEXT_WIDTH) "'/></w:tabs>" SPACING (0, 0),
         "<w:color w:val='505050'/>" SIZE (18))
  "<w:style w:type='table' w:styleId='TableGrid'><w:name w:val='Table Grid'/><w:tblPr><w:tblBorders>"
  BORDER ("top") BORDER ("left") BORDER ("bottom") BORDER ("right") BORDER ("insideH") BORDER ("insideV")
  "</w:tblBorders><w:tblCellMar><w:left w:w='100' w:type='dxa'/><w:right w:w='100' w:type='dxa'/></w:tblCellMar>"
  "</w:tblPr></w:style></w:styles>";
/* clang-format on */

typedef struct
{
  char *name;
  GString *contents;
} Part;

static void
clear_part (gpointer data)
{
  Part *part = data;

  g_free (part->name);
  g_string_free (part->contents, TRUE);
}

static GArray *
new_parts (void)
{
  GArray *parts = g_array_new (FALSE, FALSE, sizeof (Part));

  g_array_set_clear_func (parts, clear_part);

  return parts;
}

/* Returns the contents of the new part, which can be added to. (transfer none) */
static GString *
begin_part (GArray *parts, const char *name, const char *start)
{
  Part part = {.name = g_strdup (name), .contents = g_string_new (start)};

  g_array_append_val (parts, part);

  return part.contents;
}

static gboolean
add_part (zip_t *zip, const Part *part)
{
  zip_source_t *source
      = zip_source_buffer_create (part->contents->str, part->contents->len, 0, NULL);
  zip_int64_t index = source != NULL ? zip_file_add (zip, part->name, source, 0) : -1;

  if (index < 0)
    zip_source_free (source);

  return index >= 0 && zip_file_set_dostime (zip, (zip_uint64_t)index, DOS_TIME, DOS_DATE, 0) == 0;
}

static gboolean
write_archive (zip_source_t *buffer, const GArray *parts)
{
  zip_t *zip = zip_open_from_source (buffer, ZIP_TRUNCATE, NULL);
  gboolean is_written = zip != NULL;

  if (zip == NULL)
    return FALSE;
  /* The archive has taken the caller's reference. */
  zip_source_keep (buffer);
  for (guint i = 0; is_written && i < parts->len; i++)
    is_written = add_part (zip, &g_array_index (parts, Part, i));
  if (is_written && zip_close (zip) == 0)
    return TRUE;
  zip_discard (zip);

  return FALSE;
}

static gboolean
read_archive (zip_source_t *buffer, GString *out)
{
  char chunk[16384];
  zip_int64_t n;

  if (zip_source_open (buffer) != 0)
    return FALSE;
  while ((n = zip_source_read (buffer, chunk, sizeof chunk)) > 0)
    g_string_append_len (out, chunk, (gssize)n);

  return zip_source_close (buffer) == 0 && n == 0;
}

static gboolean
pack (const GArray *parts, GString *archive)
{
  zip_source_t *buffer = zip_source_buffer_create (NULL, 0, 0, NULL);
  gboolean is_packed
      = buffer != NULL && write_archive (buffer, parts) && read_archive (buffer, archive);

  zip_source_free (buffer);

  return is_packed;
}

static gboolean
add_chart (GArray *parts, guint number, const char *chart, const char *sheet)
{
  g_autofree char *name = g_strdup_printf ("word/charts/chart%u.xml", number);
  g_autofree char *relationships = g_strdup_printf ("word/charts/_rels/chart%u.xml.rels", number);
  g_autofree char *data = g_strdup_printf ("word/embeddings/chart%u.xlsx", number);
  g_autoptr (GArray) workbook = new_parts ();

  begin_part (parts, name, chart);
  g_string_printf (begin_part (parts, relationships, NULL),
                   ONE_RELATIONSHIP ("data", "package", "../embeddings/chart%u.xlsx"), number);
  for (guint i = 0; i < G_N_ELEMENTS (workbook_parts); i++)
    begin_part (workbook, workbook_parts[i][0], workbook_parts[i][1]);
  begin_part (workbook, "xl/worksheets/sheet1.xml", sheet);

  return pack (workbook, begin_part (parts, data, NULL));
}

static void
add_numbering (GArray *parts, guint n_lists)
{
  GString *xml = begin_part (parts, "word/numbering.xml", numbering_start);

  for (guint i = 0; i < n_lists; i++)
    g_string_append_printf (
        xml,
        "<w:num w:numId='%u'><w:abstractNumId w:val='1'/>"
        "<w:lvlOverride w:ilvl='0'><w:startOverride w:val='1'/></w:lvlOverride></w:num>",
        i + 2);
  g_string_append (xml, "</w:numbering>");
}

static gboolean
add_parts (GArray *parts, const SafeguardDocx *docx)
{
  GString *types = begin_part (parts, "[Content_Types].xml", content_types_start);

  begin_part (parts, "_rels/.rels", package_relationships);
  begin_part (parts, "word/document.xml", docx->document);

  GString *relationships
      = begin_part (parts, "word/_rels/document.xml.rels", document_relationships_start);

  begin_part (parts, "word/styles.xml", styles);
  add_numbering (parts, docx->n_lists);
  begin_part (parts, "word/settings.xml", settings);
  begin_part (parts, "word/footer.xml", docx->footer);

  GString *properties = begin_part (parts, "docProps/core.xml", properties_start);

  safeguard_markup_add_element (properties, "dc:title", docx->title);
  g_string_append (properties, "</cp:coreProperties>");
  for (guint n = 1; n <= docx->charts->len; n++)
    {
      g_string_append_printf (types,
                              "<Override PartName='/word/charts/chart%u.xml'"
                              " ContentType='" OFFICE_TYPE "drawingml.chart+xml'/>",
                              n);
      g_string_append_printf (relationships,
                              "<Relationship Id='chart%u' Type='" OFFICE "chart'"
                              " Target='charts/chart%u.xml'/>",
                              n, n);
      if (!add_chart (parts, n, docx->charts->pdata[n - 1], docx->chart_sheets->pdata[n - 1]))
        return FALSE;
    }
  g_string_append (types, "</Types>");
  g_string_append (relationships, "</Relationships>");

  return TRUE;
}

GBytes *
safeguard_docx_pack (const SafeguardDocx *docx, gboolean is_public, GError **error)
{
  g_autoptr (GArray) parts = new_parts ();
  g_autoptr (GString) archive = g_string_new (NULL);

  if (!add_parts (parts, docx) || !pack (parts, archive))
    {
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_TOO_LARGE, NULL,
                                       "Close other programs, or use HTML instead.",
                                       "there is not enough memory to make the Word file");
      return NULL;
    }
  safeguard_seal_zip (is_public ? SAFEGUARD_SEAL_PUBLIC_ZIP : SAFEGUARD_SEAL_ZIP, archive);

  return g_string_free_to_bytes (g_steal_pointer (&archive));
}
