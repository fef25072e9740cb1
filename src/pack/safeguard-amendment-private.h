/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-pack-private.h"

/* An editable copy of a pack's tree. Each node keeps its original position, so that an error in an
 * amended rule points to the right file. */
typedef struct _SafeguardAmendment SafeguardAmendment;

/* In a citation: the overlay is its own source. The value is the section. */
#define SAFEGUARD_PACK_ITSELF "x-itself"

SafeguardAmendment *safeguard_amendment_new (SafeguardPack *pack);
/* Ends the amendment: the amended pack, or a reference to the pack if nothing was changed. */
SafeguardPack *safeguard_amendment_end (SafeguardAmendment *self, GPtrArray *kin);

SafeguardNode *safeguard_amendment_get_root (SafeguardAmendment *self);
/* In the functions below, @node must be in this tree, but @value can be from any. */
/* Each key of @values replaces that of @node, and null removes it. A list whose items have ids is
 * merged by id, as layers are. A new item with no citation gets @cites. */
void safeguard_amendment_merge (SafeguardAmendment *self,
                                SafeguardNode *node,
                                const SafeguardNode *values,
                                GPtrArray *cites);
void safeguard_amendment_set (SafeguardAmendment *self,
                              SafeguardNode *map,
                              const char *key,
                              const SafeguardNode *value);
/* Adds an empty node that counts as written at @at. It takes the place of one with the same @key,
 * which is copied, and is NULL in a list. */
SafeguardNode *safeguard_amendment_add (SafeguardAmendment *self,
                                        SafeguardNode *parent,
                                        const char *key,
                                        SafeguardNodeKind kind,
                                        const SafeguardNode *at);
/* The same for a copy of @text, which counts as written where @parent is. */
SafeguardNode *safeguard_amendment_add_text (SafeguardAmendment *self,
                                             SafeguardNode *parent,
                                             const char *key,
                                             const char *text);
/* Puts a copy of @value in the map or list @parent, in the place of the child called @id. If there
 * is none, it goes before the child @before, or last if that is NULL. @id is copied. */
SafeguardNode *safeguard_amendment_put (SafeguardAmendment *self,
                                        SafeguardNode *parent,
                                        const char *id,
                                        const SafeguardNode *value,
                                        const SafeguardNode *before);
/* Adds a copy of @value to the end of @list. */
void safeguard_amendment_append (SafeguardAmendment *self,
                                 SafeguardNode *list,
                                 const SafeguardNode *value);
void safeguard_amendment_drop (SafeguardAmendment *self, SafeguardNode *node);
void safeguard_amendment_drop_key (SafeguardAmendment *self, SafeguardNode *map, const char *key);
/* Adds the citations in @cites (nodes) to those of the rule that @node is or is part of. */
void safeguard_amendment_cite (SafeguardAmendment *self, SafeguardNode *node, GPtrArray *cites);
/* A copy of @citation with @key set to @value, which must live as long as the packs. If @citation
 * is NULL, it makes a new one at the position of @at. */
const SafeguardNode *safeguard_amendment_mark (SafeguardAmendment *self,
                                               const SafeguardNode *citation,
                                               const SafeguardNode *at,
                                               const char *key,
                                               const char *value);
/* Sets @key to a copy of @value in every citation of the rule @node. */
void safeguard_amendment_mark_rule (SafeguardAmendment *self,
                                    SafeguardNode *rule,
                                    const char *key,
                                    const char *value);
/* Puts @text, which is copied, in the place of that of the scalar @node. */
void safeguard_amendment_reword (SafeguardAmendment *self, SafeguardNode *node, const char *text);
