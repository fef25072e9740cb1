/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* Points @item at each element of a GArray. The loop must not add to @array. */
#define SAFEGUARD_ARRAY_FOREACH(Type, item, array)                                                 \
  for (Type *item = (Type *)(gpointer)(array)->data;                                               \
       item != NULL && item < (Type *)(gpointer)(array)->data + (array)->len; item++)

/* Takes the items (GObjects of @item_type, each owned) out of @items, which is freed. */
GListModel *safeguard_list_new_take (GType item_type, GPtrArray *items);
GListModel *safeguard_list_new_empty (GType item_type);
/* Takes the item. */
GListModel *safeguard_list_new_single (GType item_type, gpointer item);
/* Borrows an item, without the reference that get_item adds. */
gpointer safeguard_list_peek (GListModel *list, guint position);
/* All of them, borrowed. */
GPtrArray *safeguard_list_peek_all (GListModel *list);
/* g_object_ref() as a GCopyFunc. */
gpointer safeguard_list_copy_object (gconstpointer object, gpointer data);

/* g_object_unref() for an array or a table that may hold NULL. */
static inline void
safeguard_unref_unless_null (gpointer object)
{
  if (object != NULL)
    g_object_unref (object);
}

/* Adds a text, which is borrowed, unless @texts have it. */
void safeguard_texts_add_once (GPtrArray *texts, const char *text);
