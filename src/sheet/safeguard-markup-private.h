/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A streaming XML reader for any encoding. */
#pragma once

#include <gio/gio.h>

/* A census is seven elements deep. */
#define SAFEGUARD_MARKUP_MAX_DEPTH 256
/* The longest text, tag or comment. */
#define SAFEGUARD_MARKUP_MAX_PIECE (10 * 1024 * 1024)

typedef struct _SafeguardMarkup SafeguardMarkup;

/* The attributes of an element. */
typedef struct
{
  const char **names, **values;
} SafeguardAttributes;

/* The callbacks, of which only the first is required. Names have no namespace prefix, and an
 * element's text may come in pieces. */
typedef struct
{
  void (*begin) (SafeguardMarkup *self, const char *name, SafeguardAttributes attributes);
  void (*text) (SafeguardMarkup *self, const char *text, gsize length);
  void (*end) (SafeguardMarkup *self, const char *name);
  void (*watch) (SafeguardMarkup *self, gsize read); /* so many bytes more */
} SafeguardMarkupReader;

/* The first member of a reader's state. Set the first two fields, and zero the rest. */
struct _SafeguardMarkup
{
  const SafeguardMarkupReader *reader;
  const char *name; /* of the file, for messages */
  GMarkupParseContext *context;
  guint uncounted; /* lines that GLib does not count */
  guint depth;     /* of the element that is open; that of the root is 1 */
  gboolean ended;  /* the root has */
  gsize n_open;    /* bytes of the unfinished text, tag or comment */
  GError *error;
};

/* FALSE with MALFORMED_TEXT, NOT_UTF8, TOO_DEEP, TOO_LARGE, WRONG_VALUE for a document type
 * declaration, or the error of the stream. */
gboolean safeguard_markup_read (SafeguardMarkup *self, GInputStream *stream, GError **error);

/* Converts a web page to UTF-8, without its leading white space. (transfer full) */
char *safeguard_markup_decode_page (GBytes *bytes);

/* --- for the reader */

/* The line on which the current tag ends. */
guint safeguard_markup_get_line (const SafeguardMarkup *self);
/* Ends it with an error. (transfer full) */
void safeguard_markup_stop (SafeguardMarkup *self, GError *error);
/* NULL if there is none. ":id" is an id with whatever prefix. */
const char *safeguard_attributes_get (SafeguardAttributes self, const char *name);

/* --- within */

/* The text in UTF-8, without a mark of byte order. (transfer full) */
GInputStream *safeguard_markup_decode (const char *name, GInputStream *stream, GError **error);
