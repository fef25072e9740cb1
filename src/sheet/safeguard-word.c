/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the body of a Word document as Word shows it, with tracked changes accepted. */
#include "safeguard-text-document-private.h"

#include <string.h>

#include "safeguard-css-private.h"
#include "safeguard-word-private.h"
#include "safeguard-error-private.h"

#define HIDDEN (SAFEGUARD_WORD_VANISH | SAFEGUARD_WORD_SPEC_VANISH | SAFEGUARD_WORD_WEB_HIDDEN)
#define STRUCK (SAFEGUARD_WORD_STRIKE | SAFEGUARD_WORD_DOUBLE_STRIKE)
#define LEFT_OUT (HIDDEN | STRUCK | SAFEGUARD_WORD_PLACEHOLDER)
/* Never published. A check reads it, because the headings of tables are often white on a colour. */
#define CONCEALED (SAFEGUARD_WORD_WHITE | SAFEGUARD_WORD_BLACKED_OUT)

typedef enum
{
  OTHER,
  PARAGRAPH,
  RUN,
  TEXT,
  INSTRUCTION,
  TABLE,
  ROW,
  CELL,
  CONTROL,
  PROPERTIES,
  DELETION,
  DRAWING,
  TEXT_BOX,
  CHOICE,
  FALLBACK,
  IGNORED,
} Kind;

/* An open element. */
typedef struct _Element Element;

struct _Element
{
  Kind kind;
  Element *owner; /* of PROPERTIES: the element that they describe */

  /* These are inherited from the parent. */
  SafeguardWordFormatting formatting; /* in a paragraph, .direct is that of its mark */
  Element *table, *row, *cell, *run;
  SafeguardWordLine *line;
  gboolean in_placeholder, in_drawing;

  gboolean is_skipped; /* the rest of its content is not shown */
  gboolean has_choice; /* of mc:AlternateContent: an alternative has been read */

  /* A paragraph. */
  const SafeguardWordStyle *mark_style;
  gboolean is_mark_deleted;

  /* A table, row or cell is passed on only once it is known not to be deleted. */
  gboolean has_begun;
  gboolean is_visible, has_hidden_mark; /* of a row */
  guint n_children;                     /* rows or cells that have begun */
  guint64 columns;                      /* that a cell spans, or that a row leaves out first */
  guint enabled_regions;                /* of a table */

  gboolean continues_above;   /* of a cell that is merged downwards */
  SafeguardColour fill;       /* of a cell */
  SafeguardTypeface typeface; /* of a run */

  SafeguardWordLine own_line; /* of the root and of a text box */
};

typedef struct
{
  SafeguardMarkup markup;
  SafeguardTextDocument *document;
  const SafeguardWordStyles *styles;
  GHashTable *unsupported; /* namespace prefixes for which Word uses mc:Fallback */
  Element *open;           /* by depth */
  guint n_fields;          /* that are open */
  guint instruction;       /* the outermost open field that has not reached its result, or 0 */
  gboolean has_placeholder, has_body_text;
} Word;

static Kind
find_kind (const char *name)
{
  static const struct
  {
    const char *name;
    Kind kind;
  } kinds[] = {
      {"r", RUN},
      {"t", TEXT},
      {"p", PARAGRAPH},
      {"rPr", PROPERTIES},
      {"pPr", PROPERTIES},
      {"numPr", PROPERTIES},
      {"tcPr", PROPERTIES},
      {"trPr", PROPERTIES},
      {"tblPr", PROPERTIES},
      {"sdtPr", PROPERTIES},
      {"tc", CELL},
      {"tr", ROW},
      {"tbl", TABLE},
      {"sdt", CONTROL},
      {"instrText", INSTRUCTION},
      {"del", DELETION},
      {"moveFrom", DELETION},
      {"conflictDel", DELETION},
      {"cellDel", DELETION},
      {"drawing", DRAWING},
      {"pict", DRAWING},
      {"object", DRAWING},
      {"txbxContent", TEXT_BOX},
      {"Choice", CHOICE},
      {"Fallback", FALLBACK},
      {"rt", IGNORED}, /* a pronunciation guide */
      {"comment", IGNORED},
      {"footnote", IGNORED},
      {"endnote", IGNORED},
  };

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (name[0] == kinds[i].name[0] && strcmp (name, kinds[i].name) == 0)
      return kinds[i].kind;

  return OTHER;
}

/* --- text */

static guint
get_properties (const Word *self, const Element *element)
{
  return safeguard_word_styles_apply (self->styles, &element->formatting)
         | (element->in_placeholder ? SAFEGUARD_WORD_PLACEHOLDER : 0);
}

static void
add_text (Word *self, const Element *element, const char *text, gsize length)
{
  guint properties = get_properties (self, element);

  if (self->instruction != 0)
    return;
  self->has_placeholder |= (properties & SAFEGUARD_WORD_PLACEHOLDER) != 0;
  if (element->row != NULL && (properties & HIDDEN) == 0)
    element->row->is_visible = TRUE;
  if ((properties & LEFT_OUT) != 0 && (properties & LEFT_OUT & ~STRUCK) == 0
      && self->document->reader->add_struck_text != NULL)
    self->document->reader->add_struck_text (self->document->data, text, length);

  g_autoptr (GString) converted = self->document->reads_symbols ? g_string_new (NULL) : NULL;

  if (converted != NULL)
    {
      safeguard_typeface_append (element->run != NULL ? element->run->typeface
                                                      : SAFEGUARD_TYPEFACE_ORDINARY,
                                 converted, text, length);
      text = converted->str;
      length = converted->len;
    }
  if ((properties & LEFT_OUT) == 0 && (!self->document->is_prose || (properties & CONCEALED) == 0))
    safeguard_word_line_add (element->line, text, length, properties);
}

static void
end_line (Word *self, const Element *element, guint properties)
{
  GString *text = element->line->text;
  gunichar last = safeguard_word_line_finish (element->line);

  if (last != 0)
    {
      if ((properties & SAFEGUARD_WORD_LIST_ITEM) != 0 && self->document->is_prose)
        g_string_prepend (text, "• ");
      self->document->reader->add_text (self->document->data, text->str, text->len);
      /* A template has labels and questions as well as headings. */
      self->has_body_text |= element->table == NULL && (properties & SAFEGUARD_WORD_HEADING) == 0
                             && last != ':' && last != '?';
    }
  self->document->reader->end_paragraph (self->document->data);
  g_string_truncate (text, 0);
}

/* A paragraph whose mark is deleted or hidden runs on into the next one. */
static void
end_paragraph (Word *self, Element *paragraph)
{
  paragraph->formatting.styles[SAFEGUARD_WORD_STYLE_CHARACTER] = paragraph->mark_style;

  guint properties = get_properties (self, paragraph);
  gboolean is_hidden = (properties & HIDDEN) != 0;

  if (paragraph->row != NULL)
    paragraph->row->has_hidden_mark |= is_hidden;
  if (!is_hidden && !paragraph->is_mark_deleted)
    end_line (self, paragraph, properties);
}

/* A field is an instruction and then a result, and either can contain more fields (17.16.18). */
static void
read_field_character (Word *self, const char *type)
{
  if (g_strcmp0 (type, "begin") == 0)
    {
      self->n_fields++;
      if (self->instruction == 0)
        self->instruction = self->n_fields;
      return;
    }
  if (self->instruction == self->n_fields)
    self->instruction = 0;
  if (g_strcmp0 (type, "end") == 0 && self->n_fields > 0)
    self->n_fields--;
}

static void
read_symbol (Word *self, const Element *run, SafeguardAttributes attributes)
{
  const char *code = safeguard_word_get_attribute (attributes, ":char");
  const char *symbol = safeguard_typeface_get_symbol (
      safeguard_typeface_from_name (safeguard_word_get_attribute (attributes, ":font")),
      code != NULL ? (gunichar)g_ascii_strtoull (code, NULL, 16) : 0);

  if (symbol != NULL)
    add_text (self, run, symbol, strlen (symbol));
}

static void
read_run_content (Word *self, Element *run, const char *name, SafeguardAttributes attributes)
{
  if (strcmp (name, "br") == 0 || strcmp (name, "cr") == 0)
    add_text (self, run, "\n", 1);
  else if (strcmp (name, "tab") == 0 || strcmp (name, "ptab") == 0)
    add_text (self, run, " ", 1);
  else if (strcmp (name, "noBreakHyphen") == 0)
    add_text (self, run, "-", 1);
  else if (strcmp (name, "sym") == 0 && self->document->reads_symbols)
    read_symbol (self, run, attributes);
  else if (strcmp (name, "fldChar") == 0)
    read_field_character (self, safeguard_word_get_attribute (attributes, ":fldCharType"));
  /* Any text that follows in this run is the note's custom mark. */
  else if ((strcmp (name, "footnoteReference") == 0 || strcmp (name, "endnoteReference") == 0)
           && safeguard_word_get_attribute (attributes, ":customMarkFollows") != NULL)
    safeguard_word_format_read (&run->formatting.direct, "vertAlign", "superscript");
}

/* --- tables */

/* Passes on the table, row and cell around @element, where that has not been done yet. */
static void
begin_cell (Word *self, Element *element)
{
  Element *table = element->table, *row = element->row, *cell = element->cell;

  if (cell == NULL || cell->has_begun)
    return;
  if (!table->has_begun)
    self->document->reader->begin_table (self->document->data);
  if (!row->has_begun)
    {
      self->document->reader->begin_row (self->document->data);
      table->n_children++;
      if (row->columns > 0)
        {
          self->document->reader->begin_cell (self->document->data);
          self->document->reader->span (self->document->data, row->columns, 1);
        }
    }
  self->document->reader->begin_cell (self->document->data);
  self->document->reader->span (self->document->data, cell->columns, 1);
  if (self->document->reader->describe_cell != NULL)
    self->document->reader->describe_cell (self->document->data, cell->continues_above, cell->fill);
  row->n_children++;
  table->has_begun = row->has_begun = cell->has_begun = TRUE;
}

/* Word marks each region with w:cnfStyle. Other programs rely on the position of the cell. */
static guint
find_regions (const Element *element)
{
  if (element->cell == NULL)
    return 0;

  return element->table->enabled_regions
         & ((element->table->n_children == 1 ? SAFEGUARD_WORD_FIRST_ROW : 0)
            | (element->row->n_children == 1 ? SAFEGUARD_WORD_FIRST_COLUMN : 0));
}

/* Reads w:tblLook, which has attributes or, in older files, a hexadecimal mask (17.4.55). */
static guint
read_enabled_regions (SafeguardAttributes attributes, const char *value)
{
  const char *row = safeguard_word_get_attribute (attributes, ":firstRow");
  const char *column = safeguard_word_get_attribute (attributes, ":firstColumn");
  guint64 mask = value != NULL ? g_ascii_strtoull (value, NULL, 16) : 0;
  gboolean has_row = row != NULL ? safeguard_word_is_on (row) : (mask & 0x20) != 0;
  gboolean has_column = column != NULL ? safeguard_word_is_on (column) : (mask & 0x80) != 0;

  return (has_row ? SAFEGUARD_WORD_FIRST_ROW : 0) | (has_column ? SAFEGUARD_WORD_FIRST_COLUMN : 0);
}

/* --- properties */

static void
read_table_property (const Word *self,
                     Element *owner,
                     const char *name,
                     const char *value,
                     SafeguardAttributes attributes)
{
  if (owner->kind == TABLE && strcmp (name, "tblStyle") == 0)
    owner->formatting.styles[SAFEGUARD_WORD_STYLE_TABLE]
        = safeguard_word_styles_find (self->styles, value);
  else if (owner->kind == TABLE && strcmp (name, "tblLook") == 0)
    owner->enabled_regions = read_enabled_regions (attributes, value);
  else if (owner->kind == CELL && strcmp (name, "vMerge") == 0)
    owner->continues_above = g_strcmp0 (value, "restart") != 0;
  else if (owner->kind == CELL && strcmp (name, "shd") == 0)
    owner->fill = safeguard_colour_from_rgb (
        safeguard_colour_parse (safeguard_word_get_attribute (attributes, ":fill")), 0);
  else if (owner->kind == ROW && strcmp (name, "hidden") == 0)
    owner->is_skipped |= safeguard_word_is_on (value);
  else if (value != NULL && strcmp (name, owner->kind == ROW ? "gridBefore" : "gridSpan") == 0)
    owner->columns = g_ascii_strtoull (value, NULL, 10);
}

static void
read_property (
    Word *self, Element *owner, Kind kind, const char *name, SafeguardAttributes attributes)
{
  const char *value = safeguard_word_get_attribute (attributes, ":val");
  SafeguardWordFormatting *formatting = &owner->formatting;

  if (kind == DELETION && owner->kind == PARAGRAPH)
    owner->is_mark_deleted = TRUE;
  else if (kind == DELETION)
    owner->is_skipped |= owner->kind == RUN || owner->kind == ROW || owner->kind == CELL;
  else if (strcmp (name, "cnfStyle") == 0)
    formatting->regions |= safeguard_word_read_regions (attributes);
  else if (owner->kind == TABLE || owner->kind == ROW || owner->kind == CELL)
    read_table_property (self, owner, name, value, attributes);
  else if (owner->kind == CONTROL && strcmp (name, "showingPlcHdr") == 0)
    {
      owner->in_placeholder |= safeguard_word_is_on (value);
      self->has_placeholder |= owner->in_placeholder;
    }
  else if (owner->kind == PARAGRAPH && strcmp (name, "pStyle") == 0)
    formatting->styles[SAFEGUARD_WORD_STYLE_PARAGRAPH]
        = safeguard_word_styles_find (self->styles, value);
  else if (owner->kind == PARAGRAPH && strcmp (name, "rStyle") == 0)
    owner->mark_style = safeguard_word_styles_find (self->styles, value);
  else if (owner->kind == RUN && strcmp (name, "rStyle") == 0)
    formatting->styles[SAFEGUARD_WORD_STYLE_CHARACTER]
        = safeguard_word_styles_find (self->styles, value);
  else if (owner->kind == RUN && strcmp (name, "rFonts") == 0)
    owner->typeface
        = safeguard_typeface_from_name (safeguard_word_get_attribute (attributes, ":ascii"));
  else if (owner->kind == RUN || owner->kind == PARAGRAPH)
    safeguard_word_format_read (&formatting->direct, name, value);
}

/* --- drawings and alternatives */

/* A drawing is hidden by a child element, and an older VML shape by its own CSS. */
static void
read_shape (Element *element, const char *name, SafeguardAttributes attributes)
{
  const char *hidden = safeguard_attributes_get (attributes, "hidden");
  const char *style = safeguard_attributes_get (attributes, "style");

  if (hidden != NULL && (strcmp (name, "docPr") == 0 || strcmp (name, "cNvPr") == 0))
    element[-1].is_skipped |= safeguard_word_is_on (hidden);
  if (style != NULL)
    element->is_skipped |= (safeguard_css_read_declarations (style, strlen (style)).on
                            & (SAFEGUARD_CSS_REMOVED | SAFEGUARD_CSS_INVISIBLE))
                           != 0;
}

/* Word knows the Office namespaces. An emoji (symex) has its text only in the fallback. */
static void
read_namespaces (Word *self, SafeguardAttributes attributes)
{
  for (guint i = 0; attributes.names[i] != NULL; i++)
    if (g_str_has_prefix (attributes.names[i], "xmlns:"))
      {
        const char *prefix = attributes.names[i] + strlen ("xmlns:"), *uri = attributes.values[i];

        if ((strstr (uri, "microsoft") == NULL && strstr (uri, "openxmlformats") == NULL
             && strstr (uri, "ooxml") == NULL)
            || g_str_has_suffix (uri, "/symex"))
          g_hash_table_add (self->unsupported, g_strdup (prefix));
        else
          g_hash_table_remove (self->unsupported, prefix);
      }
}

static gboolean
is_supported (Word *self, SafeguardAttributes attributes)
{
  const char *required = safeguard_attributes_get (attributes, "Requires");
  g_auto (GStrv) prefixes = g_strsplit (required != NULL ? required : "", " ", 16);

  read_namespaces (self, attributes);
  for (char **prefix = prefixes; *prefix != NULL; prefix++)
    if (g_hash_table_contains (self->unsupported, *prefix))
      return FALSE;

  return TRUE;
}

/* --- elements */

/* The root and each text box have their own paragraphs, which inherit no formatting. */
static void
begin_story (const Word *self, Element *element)
{
  element->kind = TEXT_BOX;
  element->formatting = (SafeguardWordFormatting){0};
  element->in_drawing = FALSE;
  element->run = NULL;
  element->line = &element->own_line;
  safeguard_word_line_init (element->line, self->document->is_prose);
}

static void
begin_element (Word *self, Element *element, const char *name, SafeguardAttributes attributes)
{
  Element *parent = element - 1;

  switch (element->kind)
    {
    case PROPERTIES:
      element->owner = parent;
      break;
    case PARAGRAPH:
      begin_cell (self, element);
      element->formatting.regions |= find_regions (element);
      element->formatting.styles[SAFEGUARD_WORD_STYLE_PARAGRAPH] = NULL;
      element->formatting.direct = (SafeguardWordFormat){0};
      break;
    case RUN:
      /* A run inside a run, as in a ruby, keeps the formatting of the outer one. */
      element->formatting.direct
          = element->run != NULL ? element->run->formatting.direct : (SafeguardWordFormat){0};
      element->run = element;
      break;
    case TABLE:
      begin_cell (self, element);
      end_line (self, element, 0);
      element->table = element;
      element->row = element->cell = NULL;
      element->formatting = (SafeguardWordFormatting){.in_table = TRUE};
      break;
    case ROW:
      element->is_skipped = element->table == NULL || element->row != NULL;
      element->row = element;
      break;
    case CELL:
      element->is_skipped = element->row == NULL || element->cell != NULL;
      element->cell = element;
      break;
    case DRAWING:
      element->in_drawing = TRUE;
      break;
    case TEXT_BOX:
      element->is_skipped
          = self->instruction != 0 || (get_properties (self, element) & LEFT_OUT) != 0;
      begin_story (self, element);
      break;
    case CHOICE:
    case FALLBACK:
      element->is_skipped = parent->has_choice || !is_supported (self, attributes);
      parent->has_choice |= !element->is_skipped;
      break;
    case DELETION:
    case IGNORED:
      element->is_skipped = TRUE;
      break;
    case OTHER:
      if (element->in_drawing)
        read_shape (element, name, attributes);
      else if (strcmp (name, "AlternateContent") == 0)
        read_namespaces (self, attributes);
      else if (element->run != NULL)
        read_run_content (self, element->run, name, attributes);
      break;
    case TEXT:
    case INSTRUCTION:
    case CONTROL:
    default:
      break;
    }
}

static void
on_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Word *self = (Word *)markup;
  Element *element = &self->open[markup->depth];
  const Element *parent = element - 1;

  if (parent->is_skipped)
    {
      *element = (Element){.kind = IGNORED, .is_skipped = TRUE};
      return;
    }
  *element = (Element){.kind = find_kind (name),
                       .formatting = parent->formatting,
                       .table = parent->table,
                       .row = parent->row,
                       .cell = parent->cell,
                       .run = parent->run,
                       .line = parent->line,
                       .in_placeholder = parent->in_placeholder,
                       .in_drawing = parent->in_drawing};
  if (markup->depth == 1)
    {
      read_namespaces (self, attributes);
      begin_story (self, element);
    }
  else if (parent->kind == PROPERTIES && element->kind == PROPERTIES)
    element->owner = parent->owner;
  else if (parent->kind == PROPERTIES)
    {
      read_property (self, parent->owner, element->kind, name, attributes);
      /* This also skips the earlier formatting that a tracked change records. */
      *element = (Element){.kind = IGNORED, .is_skipped = TRUE};
    }
  else
    {
      /* DrawingML has its own elements called p, r, t and tbl. */
      if (element->in_drawing && element->kind != TEXT_BOX && element->kind != CHOICE
          && element->kind != FALLBACK)
        element->kind = OTHER;
      begin_element (self, element, name, attributes);
    }
}

static void
on_text (SafeguardMarkup *markup, const char *text, gsize length)
{
  Word *self = (Word *)markup;
  const Element *element = &self->open[markup->depth];

  if (element->kind == TEXT)
    add_text (self, element, text, length);
  /* Older templates use these fields as placeholders. */
  else if (element->kind == INSTRUCTION)
    self->has_placeholder |= g_strstr_len (text, (gssize)length, "MACROBUTTON") != NULL
                             || g_strstr_len (text, (gssize)length, "FORMTEXT") != NULL;
}

static void
on_end (SafeguardMarkup *markup, const char *name)
{
  Word *self = (Word *)markup;
  Element *element = &self->open[markup->depth];

  if (element->kind == PARAGRAPH)
    end_paragraph (self, element);
  else if (element->kind == CELL && (element->has_begun || !element->is_skipped))
    {
      begin_cell (self, element);
      end_line (self, element, 0);
    }
  else if (element->kind == ROW && element->has_begun && element->has_hidden_mark
           && !element->is_visible)
    self->document->reader->drop_row (self->document->data);
  else if (element->kind == TABLE && element->has_begun)
    self->document->reader->end_table (self->document->data);
  else if (element->kind == TEXT_BOX)
    {
      end_line (self, element, 0);
      safeguard_word_line_clear (&element->own_line);
    }
  element->kind = OTHER;
}

/* --- the document */

static gboolean
read_body (SafeguardTextDocument *document,
           SafeguardWordPackage *package,
           zip_int64_t part,
           const SafeguardWordStyles *styles,
           GError **error)
{
  static const SafeguardMarkupReader reader = {on_begin, on_text, on_end, NULL};
  g_autoptr (GHashTable) unsupported
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autofree Element *open = g_new0 (Element, SAFEGUARD_MARKUP_MAX_DEPTH + 2);
  Word self = {{.reader = &reader}, document, styles, unsupported, open};
  gboolean is_read = safeguard_word_read_part (package, part, &self.markup, error);

  for (guint depth = 1; depth <= SAFEGUARD_MARKUP_MAX_DEPTH; depth++)
    if (open[depth].kind == TEXT_BOX)
      safeguard_word_line_clear (&open[depth].own_line);
  /* Otherwise the rest of the document would be left out without a message. */
  if (is_read && self.instruction != 0)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_MALFORMED_TEXT, NULL, NULL,
                           "a field in the document is not closed");
      return FALSE;
    }
  document->is_template = self.has_placeholder && !self.has_body_text;

  return is_read;
}

static gboolean
refuse_damaged (const SafeguardTextDocument *self, GError **error)
{
  SafeguardPlace place = {self->name, 0, 0, NULL};

  safeguard_error_set (error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place, NULL,
                       "the file is damaged or was not copied in full");

  return FALSE;
}

gboolean
safeguard_text_document_read_word (SafeguardTextDocument *self,
                                   GBytes *bytes,
                                   gboolean *is_word,
                                   GError **error)
{
  SafeguardWordPackage package
      = {self->name,
         safeguard_zip_open (bytes),
         {.left = SAFEGUARD_TEXT_DOCUMENT_MAX_BYTES, .packed = g_bytes_get_size (bytes)}};
  g_autoptr (SafeguardWordStyles) styles = NULL;
  g_autoptr (GError) found = NULL;
  zip_int64_t document, styles_part;

  if (package.zip == NULL)
    return refuse_damaged (self, error);
  if (safeguard_word_find_parts (&package, &document, &styles_part, &found) && document >= 0)
    styles = safeguard_word_styles_read (&package, styles_part, &found);
  if (styles != NULL)
    read_body (self, &package, document, styles, &found);
  zip_discard (package.zip);
  *is_word = document >= 0 || found != NULL;
  *self->is_too_large |= g_error_matches (found, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE);

  return found == NULL || *self->is_too_large || refuse_damaged (self, error);
}
