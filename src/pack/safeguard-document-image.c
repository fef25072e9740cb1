/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-document-image-private.h"

#include <string.h>

#include "safeguard-document-lazy-private.h"
#include "safeguard-document-private.h"

/* To be counted up whenever a record changes. Read in the other order of bytes it is another
 * number. */
#define IMAGE_FORMAT 4

/* An image is numbers in a row, which GLib hands over as they lie; to take a tuple apart cost more
 * than to read the frame of its pack. After the head stand the nodes: the root, its children, and
 * then all below each of them in turn. The texts come last, one after the other with their NULs. */
#define IMAGE_TYPE "au"

typedef struct
{
  guint32 format;
  guint32 may_switch_off; /* "off" stands in it */
  guint32 n_records;
  guint32 digest; /* its place among the texts */
} Head;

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
  guint32 digest_at = place_of_text (&imaging, digest);
  add_all (&imaging, self->root);

  const Head head = {IMAGE_FORMAT, g_hash_table_contains (imaging.places, "off"),
                     imaging.records->len, digest_at};
  g_autoptr (GByteArray) all = g_byte_array_new ();

  g_byte_array_append (all, (const guint8 *)&head, sizeof head);
  g_byte_array_append (all, (const guint8 *)imaging.records->data,
                       imaging.records->len * (guint)sizeof (Record));
  g_byte_array_append (all, imaging.texts->data, imaging.texts->len);
  while (all->len % sizeof (guint32) != 0)
    g_byte_array_append (all, (const guint8 *)"", 1);

  GVariant *image = g_variant_new_fixed_array (G_VARIANT_TYPE_UINT32, all->data,
                                               all->len / sizeof (guint32), sizeof (guint32));
  g_array_unref (imaging.records);
  g_byte_array_unref (imaging.texts);
  g_hash_table_unref (imaging.places);

  return image;
}

/* What a document is filled from. */
typedef struct
{
  const Head *head;
  const Record *records;
  const char *texts;
} Source;

/* The image keeps what @source points to. FALSE if another version made it. */
static gboolean
open_source (GVariant *image, Source *source)
{
  if (!g_variant_is_of_type (image, G_VARIANT_TYPE (IMAGE_TYPE))
      || g_variant_get_size (image) < sizeof (Head))
    return FALSE;

  source->head = g_variant_get_data (image);
  if (source->head->format != IMAGE_FORMAT)
    return FALSE;
  source->records = (const Record *)(source->head + 1);
  source->texts = (const char *)(source->records + source->head->n_records);

  return TRUE;
}

const char *
safeguard_document_image_get_digest (GVariant *image)
{
  Source source;

  return open_source (image, &source) ? source.texts + source.head->digest : NULL;
}

/* As yet without children, and as the last of its parent's. */
static void
fill_node (SafeguardNode *node,
           const Source *source,
           const Record *record,
           SafeguardDocument *document,
           const SafeguardNode *parent)
{
  *node = (SafeguardNode){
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
  };
}

/* The root and its children. */
static void
fill_top (SafeguardDocument *self, const Source *source)
{
  guint n = source->records->shape / CHILD;
  SafeguardNode *root = self->root = safeguard_document_add_nodes (self, 1 + n);

  fill_node (root, source, source->records, self, NULL);
  root->first = n > 0 ? &root[1] : NULL;
  for (guint i = 1; i <= n; i++)
    {
      fill_node (&root[i], source, &source->records[i], self, root);
      root[i].next = i < n ? &root[i + 1] : NULL;
    }
}

/* All below @parent into @nodes, from as many @records. Returns how many they are. */
static gsize
fill_below (SafeguardDocument *self,
            const Source *source,
            SafeguardNode *parent,
            SafeguardNode *nodes,
            const Record *records)
{
  gsize n = 0;

  parent->first = parent->n_children > 0 ? nodes : NULL;
  for (guint i = 1; i <= parent->n_children; i++)
    {
      SafeguardNode *child = &nodes[n];

      fill_node (child, source, &records[n++], self, parent);
      n += fill_below (self, source, child, &nodes[n], &records[n]);
      child->next = i < parent->n_children ? &nodes[n] : NULL;
    }

  return n;
}

/* Below the child of the root at the place @at, which ends where the next begins. Returns the
 * nodes, or SAFEGUARD_NO_NODES: of most packs few sections are ever filled, and no other takes
 * memory. */
static gsize
fill_section (SafeguardDocument *self, const Source *source, guint at)
{
  guint32 first = source->records[at].first, end = 0;

  if (first == 0)
    return SAFEGUARD_NO_NODES;
  for (guint next = at + 1; next <= self->root->n_children && end == 0; next++)
    end = source->records[next].first;

  SafeguardNode *nodes = g_new (SafeguardNode, (end != 0 ? end : source->head->n_records) - first);

  fill_below (self, source, &self->root[at], nodes, &source->records[first]);

  return GPOINTER_TO_SIZE (nodes);
}

SafeguardDocument *
safeguard_document_begin_image (const char *name,
                                GVariant *image,
                                const char *digest,
                                const char *const *sections)
{
  Source source;
  guint i = 0;

  if (!open_source (image, &source) || g_strcmp0 (source.texts + source.head->digest, digest) != 0)
    return NULL;

  SafeguardDocument *document = safeguard_document_new (name);

  document->image = g_variant_ref (image);
  fill_top (document, &source);
  document->sections = g_new0 (gsize, document->root->n_children);
  SAFEGUARD_NODE_FOREACH (section, document->root)
    {
      gsize *filled = &document->sections[i++];

      if (section->n_children == 0
          || (section->key != NULL && g_strv_contains (sections, section->key)))
        *filled = fill_section (document, &source, i);
    }

  return document;
}

/* @only is NULL for every section. */
static void
complete (SafeguardDocument *self, const SafeguardNode *only)
{
  Source source = {0};
  guint i = 0;

  SAFEGUARD_NODE_FOREACH (section, self->root)
    {
      gsize *filled = &self->sections[i++];

      if (only != NULL && section != only)
        continue;
      if (g_once_init_enter (filled))
        {
          if (source.records == NULL)
            open_source (self->image, &source);
          g_once_init_leave (filled, fill_section (self, &source, i));
        }
      if (only != NULL)
        return;
    }
}

void
safeguard_document_complete_section (SafeguardDocument *self, const SafeguardNode *section)
{
  safeguard_document_parse_deferred (self, section->key);
  if (self->image != NULL && !g_atomic_pointer_get (&self->completed))
    complete (self, section);
}

void
safeguard_document_complete (SafeguardDocument *self)
{
  safeguard_document_parse_deferred (self, NULL);
  if (self->image == NULL || !g_once_init_enter (&self->completed))
    return;
  complete (self, NULL);
  g_once_init_leave (&self->completed, TRUE);
}

gboolean
safeguard_document_may_switch_off (const SafeguardDocument *self)
{
  Source source;

  return self->image == NULL || !open_source (self->image, &source) || source.head->may_switch_off;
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
