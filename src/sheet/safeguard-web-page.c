/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the tables of an HTML page as a browser shows them. End tags may be missing, so this keeps
 * a stack of open elements and closes them as a browser does. No step searches the stack. */
#include "safeguard-text-document-private.h"

#include <string.h>

#include "safeguard-css-private.h"
#include "safeguard-web-page-private.h"

typedef enum
{
  INLINE,
  BLOCK,
  LIST,
  ITEM,
  LINE_BREAK,
  EMPTY,
  RAW, /* its content is not HTML, and is not shown */
  STRIKE,
  FOREIGN,
  TEMPLATE,
  PAGE,
  TABLE,
  /* The rest are valid only inside a table. */
  CAPTION,
  GROUP,
  ROW,
  CELL,
} Kind;

static const char *const names[] = {
    [BLOCK] = "address article aside blockquote center details dialog div fieldset figcaption "
              "figure footer h1 h2 h3 h4 h5 h6 header hgroup main nav p pre section summary",
    [LIST] = "dl menu ol ul",
    [ITEM] = "dd dt li",
    [LINE_BREAK] = "br hr",
    [EMPTY] = "area base col colgroup embed img input link meta param source track wbr",
    [RAW] = "iframe noembed noframes noscript script style textarea title",
    [STRIKE] = "s strike",
    [FOREIGN] = "math svg",
    [TEMPLATE] = "template",
    [PAGE] = "body form head html",
    [TABLE] = "table",
    [CAPTION] = "caption",
    [GROUP] = "tbody tfoot thead",
    [ROW] = "tr",
    [CELL] = "td th",
};

typedef struct
{
  char *name;
  Kind kind;
  guint properties; /* SafeguardCssProperty, including inherited ones */
  gboolean is_foreign;
  /* Places on the stack, or 0 if there is no such element. */
  guint previous;          /* the next element down with the same name */
  guint scope;             /* the nearest table, cell, caption or template */
  guint block, list;       /* the nearest element that is not inline, and the nearest list */
  guint table, group, row; /* the nearest of each */
  /* Of a scope: its open <s> elements. They last until they are closed, even across paragraphs. */
  guint n_strikes;
} Element;

typedef struct
{
  SafeguardTextDocument *document;
  GArray *stack;         /* of Element; the first stands for the page */
  GHashTable *kinds;     /* by name */
  GHashTable *innermost; /* the place on the stack of the last open element, by name */
  SafeguardCssSheet *sheet;
} Page;

static Element *
get_element (const Page *self, guint place)
{
  return &g_array_index (self->stack, Element, place);
}

static Element *
get_top (const Page *self)
{
  return get_element (self, self->stack->len - 1);
}

/* Elements that close each other share one name on the stack. */
static const char *
unify_name (const char *name)
{
  if (name[0] == 'h' && name[1] >= '1' && name[1] <= '6' && name[2] == '\0')
    return "h1";

  return strcmp (name, "dt") == 0 ? "dd" : name;
}

static guint
find_open (const Page *self, const char *name)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->innermost, unify_name (name)));
}

/* --- what is shown */

static guint
find_properties (const Page *self, const SafeguardHtmlTag *tag, Kind kind)
{
  const Element *parent = get_top (self);
  SafeguardCssStyle style = {0};
  guint inherited = parent->properties;

  if (tag->hidden != NULL || strcmp (tag->name, "datalist") == 0
      || (strcmp (tag->name, "dialog") == 0 && tag->open == NULL))
    style.on |= SAFEGUARD_CSS_REMOVED;
  if (strcmp (tag->name, "sup") == 0)
    style.on |= SAFEGUARD_CSS_RAISED;
  style = safeguard_css_override (
      style, safeguard_css_sheet_match (self->sheet, tag->name, tag->classes, tag->id));
  if (tag->style != NULL)
    style = safeguard_css_override (
        style, safeguard_css_read_declarations (tag->style, strlen (tag->style)));
  /* Only inline text can be raised, and only visibility can be restored by a child. */
  if (kind != INLINE)
    style.on &= (guint8)~SAFEGUARD_CSS_RAISED;
  inherited &= ~(guint)(style.set & SAFEGUARD_CSS_INVISIBLE);
  if (strcmp (tag->name, "del") == 0
      || (kind == TABLE && get_element (self, parent->scope)->n_strikes > 0))
    inherited |= SAFEGUARD_CSS_STRUCK;

  return inherited | style.on | (kind == TEMPLATE ? SAFEGUARD_CSS_REMOVED : 0);
}

static gboolean
is_removed (guint properties)
{
  return (properties & SAFEGUARD_CSS_REMOVED) != 0;
}

/* Text between the cells of a table is not part of any cell. */
static void
add_text (const Page *self, const char *text, gsize length)
{
  const Element *top = get_top (self), *scope = get_element (self, top->scope);

  if (top->properties == 0 && scope->kind != TABLE && scope->n_strikes == 0)
    self->document->reader->add_text (self->document->data, text, length);
}

/* --- the stack */

static guint64
read_span (const char *text)
{
  return text != NULL && g_ascii_isdigit (text[strspn (text, SAFEGUARD_HTML_BLANKS "+")])
             ? g_ascii_strtoull (text, NULL, 10)
             : 1;
}

static void
show_start (const Page *self, const SafeguardHtmlTag *tag, Kind kind)
{
  if (kind == TABLE)
    self->document->reader->begin_table (self->document->data);
  else if (kind == ROW)
    self->document->reader->begin_row (self->document->data);
  else if (kind == CELL)
    {
      guint64 rows = read_span (tag->rowspan);

      self->document->reader->begin_cell (self->document->data);
      /* A span of 0 rows reaches to the end of the group. */
      self->document->reader->span (self->document->data, read_span (tag->colspan),
                                    rows > 0 ? rows : G_MAXUINT);
    }
  else if (kind == BLOCK || kind == LIST || kind == ITEM)
    self->document->reader->end_paragraph (self->document->data);
}

static void
show_end (const Page *self, const Element *element)
{
  if (element->kind == TABLE)
    self->document->reader->end_table (self->document->data);
  else if (element->kind == GROUP || element->kind == CAPTION)
    self->document->reader->end_rows (
        self->document->data, strcmp (element->name, "thead") == 0   ? SAFEGUARD_TABLE_HEAD
                              : strcmp (element->name, "tfoot") == 0 ? SAFEGUARD_TABLE_FOOT
                                                                     : SAFEGUARD_TABLE_BODY);
  else if (element->kind == BLOCK || element->kind == LIST || element->kind == ITEM)
    self->document->reader->end_paragraph (self->document->data);
}

static void
push (Page *self, const SafeguardHtmlTag *tag, Kind kind)
{
  Element element = *get_top (self);
  guint place = self->stack->len;

  element.name = g_strdup (unify_name (tag->name));
  element.kind = kind;
  element.properties = find_properties (self, tag, kind);
  element.is_foreign |= kind == FOREIGN;
  element.previous = find_open (self, tag->name);
  element.n_strikes = 0;
  if (kind != INLINE && kind != FOREIGN)
    element.block = place;
  if (kind == TABLE || kind == CELL || kind == CAPTION || kind == TEMPLATE)
    element.scope = place;
  if (kind == TABLE || kind == TEMPLATE)
    {
      element.table = kind == TABLE ? place : 0;
      element.group = element.row = 0;
    }
  element.list = kind == LIST ? place : element.list;
  element.group = kind == GROUP ? place : element.group;
  element.row = kind == ROW ? place : element.row;
  g_array_append_val (self->stack, element);
  /* The key is the name of the outermost such element, which is the last to be freed. */
  g_hash_table_insert (self->innermost, element.name, GUINT_TO_POINTER (place));
  *self->document->is_too_large |= place > SAFEGUARD_TEXT_DOCUMENT_MAX_HTML_DEPTH;
  if (!is_removed (element.properties))
    show_start (self, tag, kind);
}

/* Closes the element at @place and everything inside it. */
static void
close_from (Page *self, guint place)
{
  while (self->stack->len > place)
    {
      Element *element = get_top (self);

      if (!is_removed (element->properties))
        show_end (self, element);
      if (element->previous != 0)
        g_hash_table_insert (self->innermost, element->name, GUINT_TO_POINTER (element->previous));
      else
        g_hash_table_remove (self->innermost, element->name);
      g_free (element->name);
      g_array_set_size (self->stack, self->stack->len - 1);
    }
}

/* Closes the innermost element called @name, if it is above @limit on the stack. */
static gboolean
close_named (Page *self, const char *name, guint limit)
{
  guint place = find_open (self, name);

  if (place > limit)
    close_from (self, place);

  return place > limit;
}

/* --- tags */

/* Closes the previous cell, row or group, and opens a row or a group whose tag was left out. */
static void
begin_table_part (Page *self, const SafeguardHtmlTag *tag, Kind kind)
{
  const Element top = *get_top (self);
  gboolean has_row = kind == CELL && top.row != 0;
  gboolean has_group = (kind == CELL || kind == ROW) && top.group != 0;

  if (top.table == 0)
    return;
  close_from (self, 1 + (has_row ? top.row : has_group ? top.group : top.table));
  if ((kind == CELL || kind == ROW) && !has_group)
    push (self, &(SafeguardHtmlTag){.name = "tbody"}, GROUP);
  if (kind == CELL && !has_row)
    push (self, &(SafeguardHtmlTag){.name = "tr"}, ROW);
  push (self, tag, kind);
}

static void
begin_tag (Page *self, const SafeguardHtmlTag *tag, Kind kind)
{
  const Element top = *get_top (self);

  if (kind >= CAPTION)
    begin_table_part (self, tag, kind);
  else if (kind == STRIKE)
    get_element (self, top.scope)->n_strikes++;
  else if (kind == LINE_BREAK && !is_removed (find_properties (self, tag, kind)))
    self->document->reader->end_paragraph (self->document->data);
  else if (kind == BLOCK || kind == LIST || kind == ITEM || kind == TABLE)
    {
      if (kind == ITEM)
        close_named (self, tag->name, MAX (top.list, top.scope));
      /* A table can be nested only in a cell. Anywhere else, it ends the open table. */
      if (kind == TABLE && get_element (self, top.scope)->kind == TABLE)
        close_from (self, top.table);
      close_named (self, "p", get_top (self)->scope);
      push (self, tag, kind);
    }
  else if (kind == TEMPLATE
           || ((kind == INLINE || kind == FOREIGN)
               && !(tag->is_self_closing && (top.is_foreign || kind == FOREIGN))))
    push (self, tag, kind);
}

static void
end_tag (Page *self, const SafeguardHtmlTag *tag, Kind kind)
{
  const Element top = *get_top (self);
  Element *scope = get_element (self, top.scope);

  if (kind == STRIKE)
    scope->n_strikes -= scope->n_strikes > 0;
  else if (kind == TEMPLATE)
    close_named (self, tag->name, 0);
  else if (kind >= TABLE)
    close_named (self, tag->name, top.table != 0 ? top.table - 1 : G_MAXUINT);
  else if (!close_named (self, tag->name, kind == INLINE ? top.block : top.scope)
           && (kind == LINE_BREAK || strcmp (tag->name, "p") == 0) && !is_removed (top.properties))
    self->document->reader->end_paragraph (self->document->data);
}

static const char *
read_tag (Page *self, const char *at)
{
  g_auto (SafeguardHtmlTag) tag = {0};

  at = safeguard_html_read_tag (at, &tag);
  if (*tag.name == '\0')
    return at;

  Kind kind = (Kind)GPOINTER_TO_UINT (g_hash_table_lookup (self->kinds, tag.name));

  if (kind == RAW && !tag.is_end && !tag.is_self_closing)
    {
      const char *end = safeguard_html_find_end_tag (at, tag.name);

      if (strcmp (tag.name, "style") == 0 && find_open (self, "template") == 0)
        *self->document->is_too_large
            |= !safeguard_css_sheet_add (self->sheet, at, (gsize)(end - at), tag.media);
      return end;
    }
  (tag.is_end ? end_tag : begin_tag) (self, &tag, kind);

  return at;
}

/* (transfer full) */
static GHashTable *
index_kinds (void)
{
  GHashTable *kinds = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint kind = BLOCK; kind < G_N_ELEMENTS (names); kind++)
    {
      g_autofree char **split = g_strsplit (names[kind], " ", 0);

      for (char **name = split; *name != NULL; name++)
        g_hash_table_insert (kinds, *name, GUINT_TO_POINTER (kind));
    }

  return kinds;
}

void
safeguard_text_document_read_html (SafeguardTextDocument *document, const char *html)
{
  g_autoptr (GArray) stack = g_array_new (FALSE, TRUE, sizeof (Element));
  g_autoptr (GHashTable) kinds = index_kinds ();
  g_autoptr (GHashTable) innermost = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (SafeguardCssSheet) sheet = safeguard_css_sheet_new ();
  Page self = {document, stack, kinds, innermost, sheet};

  g_array_set_size (stack, 1);
  for (const char *at = html; *at != '\0' && !*document->is_too_large;)
    if (at[0] == '<' && (g_ascii_isalpha (at[1]) || at[1] == '/' || at[1] == '!' || at[1] == '?'))
      at = read_tag (&self, at + 1);
    else if (at[0] == '&')
      {
        gunichar character;
        char bytes[6];

        at = safeguard_html_read_reference (at + 1, &character);
        add_text (&self, bytes, (gsize)g_unichar_to_utf8 (character, bytes));
      }
    else
      {
        gsize length = 1 + strcspn (at + 1, "<&");

        add_text (&self, at, length);
        at += length;
      }
  close_from (&self, 1);
}
