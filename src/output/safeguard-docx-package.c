/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-docx-package-private.h"

#include <string.h>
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

static const char content_types[] = SAFEGUARD_DOCX_DECLARATION
  "<Types xmlns='" PACKAGE "content-types'>"
  "<Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/>"
  "<Default Extension='xml' ContentType='application/xml'/>"
  WORD_PART ("document", "document.main") WORD_PART ("styles", "styles")
  WORD_PART ("numbering", "numbering") WORD_PART ("settings", "settings") WORD_PART ("footer", "footer")
  "<Override PartName='/docProps/core.xml' ContentType='application/vnd.openxmlformats-package.core-properties+xml'/>"
  "</Types>";

static const char package_relationships[] = SAFEGUARD_DOCX_DECLARATION
  "<Relationships xmlns='" PACKAGE "relationships'>"
  "<Relationship Id='document' Type='" OFFICE "officeDocument' Target='word/document.xml'/>"
  "<Relationship Id='core' Type='" PACKAGE "relationships/metadata/core-properties' Target='docProps/core.xml'/>"
  "</Relationships>";

static const char document_relationships[] = SAFEGUARD_DOCX_DECLARATION
  "<Relationships xmlns='" PACKAGE "relationships'>"
  RELATIONSHIP ("styles") RELATIONSHIP ("numbering") RELATIONSHIP ("settings") RELATIONSHIP ("footer")
  "</Relationships>";

static const char properties_start[] = SAFEGUARD_DOCX_DECLARATION
  "<cp:coreProperties xmlns:cp='" PACKAGE "metadata/core-properties' xmlns:dc='http://purl.org/dc/elements/1.1/'>"
  "<dc:creator>libsafeguard</dc:creator><dc:language>en-GB</dc:language>";

/* Without this setting, Word opens the file in compatibility mode. */
static const char settings[] = SAFEGUARD_DOCX_DECLARATION
  "<w:settings" SAFEGUARD_DOCX_NAMESPACES "><w:compat>"
  "<w:compatSetting w:name='compatibilityMode' w:uri='http://schemas.microsoft.com/office/word' w:val='15'/>"
  "</w:compat></w:settings>";

static const char numbering[] = SAFEGUARD_DOCX_DECLARATION
  "<w:numbering" SAFEGUARD_DOCX_NAMESPACES ">"
  "<w:abstractNum w:abstractNumId='0'><w:multiLevelType w:val='singleLevel'/><w:lvl w:ilvl='0'>"
  "<w:start w:val='1'/><w:numFmt w:val='bullet'/><w:pStyle w:val='ListBullet'/><w:lvlText w:val='&#8226;'/>"
  "<w:lvlJc w:val='left'/><w:pPr><w:ind w:left='454' w:hanging='284'/></w:pPr></w:lvl></w:abstractNum>"
  "<w:num w:numId='1'><w:abstractNumId w:val='0'/></w:num></w:numbering>";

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
  STYLE ("Notice", "Notice", "Normal",
         "<w:keepLines/><w:pBdr><w:left w:val='single' w:sz='24' w:space='8' w:color='B00000'/></w:pBdr>"
         SPACING (140, 180) "<w:ind w:left='220'/>", "<w:b/>")
  STYLE ("Question", "Question", "Normal", KEEP SPACING (180, 80), "<w:b/>")
  STYLE ("TableText", "Table Text", "TableText", CELL, SIZE (20))
  STYLE ("TableHeading", "Table Heading", "TableText", CELL, "<w:b/>" SIZE (20))
  STYLE ("SmallTableText", "Small Table Text", "SmallTableText", CELL, SIZE (16))
  STYLE ("SmallTableHeading", "Small Table Heading", "SmallTableText", CELL, "<w:b/>" SIZE (16))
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
  const char *name, *xml;
} Part;

static gboolean
add_part (zip_t *zip, const Part *part)
{
  zip_source_t *source = zip_source_buffer_create (part->xml, strlen (part->xml), 0, NULL);
  zip_int64_t index = source != NULL ? zip_file_add (zip, part->name, source, 0) : -1;

  if (index < 0)
    zip_source_free (source);

  return index >= 0 && zip_file_set_dostime (zip, (zip_uint64_t)index, DOS_TIME, DOS_DATE, 0) == 0;
}

static gboolean
write_archive (zip_source_t *buffer, const Part *parts, guint n_parts)
{
  zip_t *zip = zip_open_from_source (buffer, ZIP_TRUNCATE, NULL);
  gboolean is_written = zip != NULL;

  if (zip == NULL)
    return FALSE;
  /* The archive has taken the caller's reference. */
  zip_source_keep (buffer);
  for (guint i = 0; is_written && i < n_parts; i++)
    is_written = add_part (zip, &parts[i]);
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

GBytes *
safeguard_docx_pack (
    const char *document, const char *footer, const char *title, gboolean is_public, GError **error)
{
  g_autoptr (GString) properties = g_string_new (properties_start);

  safeguard_markup_add_element (properties, "dc:title", title);
  g_string_append (properties, "</cp:coreProperties>");

  const Part parts[] = {
      {"[Content_Types].xml", content_types},
      {"_rels/.rels", package_relationships},
      {"word/document.xml", document},
      {"word/_rels/document.xml.rels", document_relationships},
      {"word/styles.xml", styles},
      {"word/numbering.xml", numbering},
      {"word/settings.xml", settings},
      {"word/footer.xml", footer},
      {"docProps/core.xml", properties->str},
  };
  g_autoptr (GString) archive = g_string_new (NULL);
  zip_source_t *buffer = zip_source_buffer_create (NULL, 0, 0, NULL);
  gboolean is_packed = buffer != NULL && write_archive (buffer, parts, G_N_ELEMENTS (parts))
                       && read_archive (buffer, archive);

  zip_source_free (buffer);
  if (!is_packed)
    {
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_TOO_LARGE, NULL,
                                       "Close other programs, or use HTML instead.",
                                       "there is not enough memory to make the Word file");
      return NULL;
    }
  safeguard_seal_zip (is_public ? SAFEGUARD_SEAL_PUBLIC_ZIP : SAFEGUARD_SEAL_ZIP, archive);

  return g_string_free_to_bytes (g_steal_pointer (&archive));
}
