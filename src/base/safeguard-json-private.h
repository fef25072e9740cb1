/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "safeguard-moment-private.h"

/* A streaming JSON writer. Its output is valid whatever the strings contain. Use each name once in
 * an object. */
typedef struct _SafeguardJson SafeguardJson;

/* Indented, with one item per line. */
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

/* You can add to the outermost object or list after ending it, until its text is taken. */
void safeguard_json_begin_object (SafeguardJson *self);
void safeguard_json_end_object (SafeguardJson *self);
void safeguard_json_begin_array (SafeguardJson *self);
void safeguard_json_end_array (SafeguardJson *self);
/* Names the next member of an object. */
void safeguard_json_set_name (SafeguardJson *self, const char *name);
/* A NULL text is null. */
void safeguard_json_put_text (SafeguardJson *self, const char *text);
/* Adds a literal or number that is already valid JSON. */
void safeguard_json_put_plain (SafeguardJson *self, const char *written);
void safeguard_json_put_integer (SafeguardJson *self, gint64 value);
void safeguard_json_put_number (SafeguardJson *self, double value);
void safeguard_json_put_boolean (SafeguardJson *self, gboolean value);
void safeguard_json_put_null (SafeguardJson *self);

/* Members of the object that @self is in. */
void safeguard_json_add_text (SafeguardJson *self, const char *name, const char *text);
/* Adds nothing if @text is NULL. */
void safeguard_json_add_optional_text (SafeguardJson *self, const char *name, const char *text);
void safeguard_json_add_integer (SafeguardJson *self, const char *name, gint64 value);
void safeguard_json_add_boolean (SafeguardJson *self, const char *name, gboolean value);
/* As "2019-10-30"; null for no day. */
void safeguard_json_add_day (SafeguardJson *self, const char *name, SafeguardDayNumber day);
void
safeguard_json_add_moment (SafeguardJson *self, const char *name, const SafeguardMoment *moment);
/* A list of texts; @texts ends in NULL. */
void safeguard_json_add_texts (SafeguardJson *self, const char *name, const char *const *texts);
/* Adds an enum's nick, or null if the value is not in the enum. */
void safeguard_json_add_nick (SafeguardJson *self, const char *name, GType type, int value);
/* Starts a list, which the caller fills and ends. */
void safeguard_json_begin_list (SafeguardJson *self, const char *name);
/* Writes one item of a list. */
typedef void (*SafeguardWriteItem) (gpointer item, SafeguardJson *json);
/* Adds a list, using @write for each item. A NULL list is empty. */
void safeguard_json_add_list (SafeguardJson *self,
                              const char *name,
                              GListModel *list,
                              SafeguardWriteItem write);
void safeguard_json_add_items (SafeguardJson *self,
                               const char *name,
                               GPtrArray *items,
                               SafeguardWriteItem write);
