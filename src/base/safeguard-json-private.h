/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "safeguard-moment-private.h"

/* JSON that is being written, straight into its text: always valid, whatever its texts hold. A name
 * is used once in an object. */
typedef struct _SafeguardJson SafeguardJson;

/* Laid out for people, an item a line. */
SafeguardJson *safeguard_json_new (void);
/* Without blanks or line breaks. */
SafeguardJson *safeguard_json_new_line (void);
void safeguard_json_free (SafeguardJson *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardJson, safeguard_json_free)

/* From now on, control and direction characters in strings are neutralised as in a page or a
 * table. By default they are kept and escaped, because a program may need an id exactly. */
void safeguard_json_neutralise (SafeguardJson *self);

/* The text; nothing can be written after that. (transfer full) */
char *safeguard_json_to_text (SafeguardJson *self);

/* The outermost object or list takes more members after its end, until its text is taken. */
void safeguard_json_begin_object (SafeguardJson *self);
void safeguard_json_end_object (SafeguardJson *self);
void safeguard_json_begin_array (SafeguardJson *self);
void safeguard_json_end_array (SafeguardJson *self);
/* Of the next value, which is a member of an object. */
void safeguard_json_set_name (SafeguardJson *self, const char *name);
/* A NULL text is null. */
void safeguard_json_put_text (SafeguardJson *self, const char *text);
/* A word or a number that is written as JSON has it. */
void safeguard_json_put_plain (SafeguardJson *self, const char *written);
void safeguard_json_put_integer (SafeguardJson *self, gint64 value);
void safeguard_json_put_number (SafeguardJson *self, double value);
void safeguard_json_put_boolean (SafeguardJson *self, gboolean value);
void safeguard_json_put_null (SafeguardJson *self);

/* Members of the object that @self is in. */
void safeguard_json_add_text (SafeguardJson *self, const char *name, const char *text);
void safeguard_json_add_integer (SafeguardJson *self, const char *name, gint64 value);
void safeguard_json_add_boolean (SafeguardJson *self, const char *name, gboolean value);
/* As "2019-10-30"; null for no day. */
void safeguard_json_add_day (SafeguardJson *self, const char *name, SafeguardDayNumber day);
void
safeguard_json_add_moment (SafeguardJson *self, const char *name, const SafeguardMoment *moment);
/* A list of texts; @texts ends in NULL. */
void safeguard_json_add_texts (SafeguardJson *self, const char *name, const char *const *texts);
/* A value of an enumeration, by its nick; null if it has no such value, as 0 where that is "none".
 */
void safeguard_json_add_nick (SafeguardJson *self, const char *name, GType type, int value);
/* A list whose things the caller writes, and then ends. */
void safeguard_json_begin_list (SafeguardJson *self, const char *name);
/* Writes one thing of a list: an object, a text. */
typedef void (*SafeguardWriteItem) (gpointer item, SafeguardJson *json);
/* A list of what @write makes of each; one that is NULL is empty. */
void safeguard_json_add_list (SafeguardJson *self,
                              const char *name,
                              GListModel *list,
                              SafeguardWriteItem write);
void safeguard_json_add_items (SafeguardJson *self,
                               const char *name,
                               GPtrArray *items,
                               SafeguardWriteItem write);
