/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Copies a map, without some of its keys, into a small document of its own. */
#include "safeguard-document-private.h"

#include <string.h>

#include "safeguard-ids-private.h"

/* A record can have thousands of small events. So an excerpt's document, nodes and strings share
 * one block of memory. */

/* First the space that the block needs, and then the space that is left. */
typedef struct
{
  guint n_nodes;
  gsize n_bytes;
} Size;

typedef struct
{
  SafeguardNode *node;
  char *text;
  gboolean is_exact;
} Room;

static gboolean
is_left_out (const SafeguardNode *child, const char *const *without)
{
  return safeguard_ids_contain (without, child->key);
}

static void
measure (const SafeguardNode *node, Size *size)
{
  size->n_nodes++;
  if (node->key != NULL)
    size->n_bytes += strlen (node->key) + 1;
  /* A null is written out in full. */
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    size->n_bytes += MAX (strlen (node->text) + 1, sizeof "null");
  SAFEGUARD_NODE_FOREACH (child, node)
    measure (child, size);
}

static const char *
copy_text (const char *text, Room *room)
{
  char *copy = room->text;

  room->text = g_stpcpy (copy, text) + 1;

  return copy;
}

/* Adds the copy to @parent, after its child @last. */
static SafeguardNode *
copy_node (const SafeguardNode *node, SafeguardNode *parent, SafeguardNode *last, Room *room)
{
  SafeguardNode *copy = room->node++, *end = NULL;

  *copy = *node;
  copy->document = parent->document;
  copy->parent = parent;
  copy->first = copy->next = NULL;
  if (node->key != NULL)
    copy->key = copy_text (node->key, room);
  if (node->kind == SAFEGUARD_NODE_SCALAR)
    copy->text = copy_text (
        room->is_exact ? node->text : safeguard_node_spell (node, &copy->quoted), room);
  if (last != NULL)
    last->next = copy;
  else
    parent->first = copy;
  SAFEGUARD_NODE_FOREACH (child, node)
    end = copy_node (child, copy, end, room);

  return copy;
}

static SafeguardDocument *
excerpt (const char *name, const SafeguardNode *map, const char *const *without, gboolean is_exact)
{
  const SafeguardNode *first = map != NULL ? map->first : NULL;
  Size size = {1, 0};

  /* The keys to leave out usually come first, so look for those only once. */
  while (first != NULL && is_left_out (first, without))
    first = first->next;
  for (const SafeguardNode *child = first; child != NULL; child = child->next)
    if (!is_left_out (child, without))
      measure (child, &size);

  SafeguardDocument *self = g_malloc (sizeof (SafeguardDocument)
                                      + size.n_nodes * sizeof (SafeguardNode) + size.n_bytes);
  SafeguardNode *root = self->nodes, *last = NULL;
  Room room = {root + 1, (char *)(root + size.n_nodes), is_exact};

  *self
      = (SafeguardDocument){.name = name, .n_nodes = size.n_nodes, .is_record = TRUE, .root = root};
  g_atomic_ref_count_init (&self->ref_count);
  *root = (SafeguardNode){.kind = SAFEGUARD_NODE_MAP, .line = 1, .column = 1, .document = self};
  for (const SafeguardNode *child = first; child != NULL; child = child->next)
    if (!is_left_out (child, without))
      {
        last = copy_node (child, root, last, &room);
        root->n_children++;
      }

  return self;
}

SafeguardDocument *
safeguard_document_excerpt (const char *name, const SafeguardNode *map, const char *const *without)
{
  return excerpt (name, map, without, FALSE);
}

SafeguardDocument *
safeguard_document_copy_except (const char *name,
                                const SafeguardNode *map,
                                const char *const *without)
{
  return excerpt (name, map, without, TRUE);
}
