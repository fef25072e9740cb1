/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-document-image-private.h"

#include <string.h>

#include "safeguard-document-private.h"

/* To be counted up whenever a record changes. Read in the other order of bytes it is another
 * number. */
#define IMAGE_FORMAT 3

/* Format, digest, whether "off" stands in it, the texts one after the other with their NULs, the
 * nodes: the root, its children, and then all below each of them in turn. A node is so many numbers
 * in a row, since GLib works out what a type of eight numbers is anew for every image. */
#define IMAGE_TYPE "(usbayau)"
#define NUMBERS (sizeof (Record) / sizeof (guint32))

/* What stands for a node; a text is its place among the texts, a node its place among the nodes.
 * 0 is none, since nothing leads back to the root and the first text is one of nothing. Its parent
 * and the next node follow from the order. */
typedef struct
{
  guint32 shape; /* CHILD for each child, QUOTED, and the kind */
  guint32 line;
  guint32 column;
  guint32 text;
  guint32 key;
  guint32 key_line;
  guint32 key_column;
  guint32 first;
} Record;

#define QUOTED 4
#define CHILD 8
G_STATIC_ASSERT (SAFEGUARD_NODE_MAP < QUOTED);

typedef struct
{
  GArray *records;
  GByteArray *texts;
  GHashTable *places; /* text -> its place: a key that is written often is held once */
} Imaging;

static guint32
place_of_text (Imaging *imaging, const char *text)
{
  gpointer place;

  if (text == NULL)
    return 0;
  if (g_hash_table_lookup_extended (imaging->places, text, NULL, &place))
    return GPOINTER_TO_UINT (place);

  guint32 at = imaging->texts->len;
  g_byte_array_append (imaging->texts, (const guint8 *)text, (guint)strlen (text) + 1);
  g_hash_table_insert (imaging->places, (gpointer)text, GUINT_TO_POINTER (at));

  return at;
}

/* Returns its place. */
static guint32
add_record (Imaging *imaging, const SafeguardNode *node, guint32 parent)
{
  guint32 at = imaging->records->len;
  Record record = {
      .shape = node->n_children * CHILD + (node->quoted ? QUOTED : 0) + (guint32)node->kind,
      .line = node->line,
      .column = node->column,
      .text = place_of_text (imaging, node->text),
      .key = place_of_text (imaging, node->key),
      .key_line = node->key_line,
      .key_column = node->key_column,
  };

  g_array_append_val (imaging->records, record);
  if (g_array_index (imaging->records, Record, parent).first == 0)
    g_array_index (imaging->records, Record, parent).first = at;

  return at;
}

static void
add_below (Imaging *imaging, const SafeguardNode *node, guint32 at)
{
  SAFEGUARD_NODE_FOREACH (child, node)
    add_below (imaging, child, add_record (imaging, child, at));
}

/* The sections of a pack stand side by side, so that a look at all of them is one at a page or two
 * of memory. */
static void
add_all (Imaging *imaging, const SafeguardNode *root)
{
  guint32 at = add_record (imaging, root, 0);

  SAFEGUARD_NODE_FOREACH (section, root)
    add_record (imaging, section, 0);
  SAFEGUARD_NODE_FOREACH (section, root)
    add_below (imaging, section, ++at);
}

GVariant *
safeguard_document_to_image (const SafeguardDocument *self, const char *digest)
{
  Imaging imaging = {
      g_array_new (FALSE, FALSE, sizeof (Record)),
      g_byte_array_new (),
      g_hash_table_new (g_str_hash, g_str_equal),
  };

  g_byte_array_append (imaging.texts, (const guint8 *)"", 1);
  add_all (&imaging, self->root);

  GVariant *image = g_variant_new (
      "(usb@ay@au)", IMAGE_FORMAT, digest, g_hash_table_contains (imaging.places, "off"),
      g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, imaging.texts->data, imaging.texts->len, 1),
      g_variant_new_fixed_array (G_VARIANT_TYPE_UINT32, imaging.records->data,
                                 imaging.records->len * NUMBERS, sizeof (guint32)));
  g_array_unref (imaging.records);
  g_byte_array_unref (imaging.texts);
  g_hash_table_unref (imaging.places);

  return image;
}

const char *
safeguard_document_image_get_digest (GVariant *image)
{
  guint32 format;
  const char *made_of;

  if (!g_variant_is_of_type (image, G_VARIANT_TYPE (IMAGE_TYPE)))
    return NULL;

  g_variant_get_child (image, 0, "u", &format);
  g_variant_get_child (image, 1, "&s", &made_of);

  return format == IMAGE_FORMAT ? made_of : NULL;
}

/* What a document is filled from. */
typedef struct
{
  const Record *records;
  gsize n;
  const char *texts;
} Source;

/* As the last of its parent's children. */
static SafeguardNode *
fill_node (SafeguardDocument *document, const Source *source, gsize at, const SafeguardNode *parent)
{
  SafeguardNode *nodes = document->root;
  const Record *record = &source->records[at];

  nodes[at] = (SafeguardNode){
      .kind = (SafeguardNodeKind)(record->shape % QUOTED),
      .quoted = (record->shape & QUOTED) != 0,
      .line = record->line,
      .column = record->column,
      .n_children = record->shape / CHILD,
      .text = record->text != 0 ? source->texts + record->text : NULL,
      .key = record->key != 0 ? source->texts + record->key : NULL,
      .key_line = record->key_line,
      .key_column = record->key_column,
      .document = document,
      .parent = parent,
      .first = record->first != 0 ? &nodes[record->first] : NULL,
  };

  return &nodes[at];
}

/* The root and its children. */
static void
fill_top (SafeguardDocument *self, const Source *source)
{
  const SafeguardNode *root = fill_node (self, source, 0, NULL);

  for (guint i = 1; i <= root->n_children; i++)
    fill_node (self, source, i, root)->next = i < root->n_children ? &root[i + 1] : NULL;
}

/* All below @parent, which begins at the place @at. Returns the place behind it. */
static gsize
fill_below (SafeguardDocument *self, const Source *source, const SafeguardNode *parent, gsize at)
{
  for (guint i = 1; i <= parent->n_children; i++)
    {
      SafeguardNode *child = fill_node (self, source, at, parent);

      at = fill_below (self, source, child, at + 1);
      child->next = i < parent->n_children ? &self->root[at] : NULL;
    }

  return at;
}

/* The image keeps what @source points to. */
static void
open_source (GVariant *image, Source *source)
{
  g_autoptr (GVariant) texts = g_variant_get_child_value (image, 3);
  g_autoptr (GVariant) records = g_variant_get_child_value (image, 4);
  gsize n_bytes;

  source->texts = g_variant_get_fixed_array (texts, &n_bytes, 1);
  source->records = g_variant_get_fixed_array (records, &source->n, sizeof (guint32));
  source->n /= NUMBERS;
}

/* Below a child of the root. */
static void
fill_section (SafeguardDocument *self, const Source *source, const SafeguardNode *section)
{
  fill_below (self, source, section, source->records[section - self->root].first);
}

SafeguardDocument *
safeguard_document_begin_image (const char *name,
                                GVariant *image,
                                const char *digest,
                                const char *const *sections)
{
  Source source;
  guint i = 0;

  if (g_strcmp0 (safeguard_document_image_get_digest (image), digest) != 0)
    return NULL;

  open_source (image, &source);
  SafeguardDocument *document = safeguard_document_new (name);

  document->root = safeguard_document_add_nodes (document, (guint)source.n);
  document->image = g_variant_ref (image);
  fill_top (document, &source);
  document->sections = g_new0 (gsize, document->root->n_children);
  SAFEGUARD_NODE_FOREACH (section, document->root)
    {
      gsize *filled = &document->sections[i++];

      if (section->key == NULL || !g_strv_contains (sections, section->key))
        continue;
      fill_section (document, &source, section);
      *filled = TRUE;
    }

  return document;
}

/* @key: NULL for every section */
static void
complete (SafeguardDocument *self, const char *key)
{
  Source source = {0};
  guint i = 0;

  SAFEGUARD_NODE_FOREACH (section, self->root)
    {
      gsize *filled = &self->sections[i++];

      if (key != NULL && g_strcmp0 (section->key, key) != 0)
        continue;
      if (g_once_init_enter (filled))
        {
          if (source.records == NULL)
            open_source (self->image, &source);
          fill_section (self, &source, section);
          g_once_init_leave (filled, TRUE);
        }
      if (key != NULL)
        return;
    }
}

void
safeguard_document_complete_section (SafeguardDocument *self, const char *key)
{
  if (self->image != NULL && !g_atomic_pointer_get (&self->completed))
    complete (self, key);
}

void
safeguard_document_complete (SafeguardDocument *self)
{
  if (self->image == NULL || !g_once_init_enter (&self->completed))
    return;
  complete (self, NULL);
  g_once_init_leave (&self->completed, TRUE);
}

gboolean
safeguard_document_may_switch_off (const SafeguardDocument *self)
{
  gboolean may = TRUE;

  if (self->image != NULL)
    g_variant_get_child (self->image, 2, "b", &may);

  return may;
}

SafeguardDocument *
safeguard_document_from_image (const char *name, GVariant *image, const char *digest)
{
  static const char *const none[] = {NULL};
  SafeguardDocument *document = safeguard_document_begin_image (name, image, digest, none);

  if (document != NULL)
    safeguard_document_complete (document);

  return document;
}
