/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the parts of a Word document through its relationships, and reads them. */
#include "safeguard-word-private.h"

#include <string.h>

#include "safeguard-error-private.h"

typedef struct
{
  SafeguardMarkup markup;
  const char *type; /* the end of the relationship type to look for */
  char *target;
} Relationships;

typedef struct
{
  SafeguardMarkup markup;
  gboolean is_document;
} Root;

gboolean
safeguard_word_read_part (SafeguardWordPackage *self,
                          zip_int64_t part,
                          SafeguardMarkup *markup,
                          GError **error)
{
  zip_file_t *file = zip_fopen_index (self->zip, (zip_uint64_t)part, 0);

  if (file == NULL)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_MALFORMED_TEXT, NULL, NULL,
                           "part of the document cannot be unpacked");
      return FALSE;
    }

  g_autoptr (GInputStream) stream
      = safeguard_workbook_part_new (self->name, file, &self->unpacking);

  markup->name = self->name;

  return safeguard_markup_read (markup, stream, error);
}

/* Returns -1 if the zip has no such part. Some programs write backslashes between folders. */
static zip_int64_t
locate (const SafeguardWordPackage *self, const char *path)
{
  if (path == NULL)
    return -1;

  g_autofree char *other = g_strdelimit (g_strdup (path), "/", '\\');
  zip_int64_t part = zip_name_locate (self->zip, path, ZIP_FL_NOCASE);

  return part >= 0 ? part : zip_name_locate (self->zip, other, ZIP_FL_NOCASE);
}

static void
on_relationship (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Relationships *self = (Relationships *)markup;
  const char *type = safeguard_attributes_get (attributes, "Type");

  if (self->target == NULL && type != NULL && g_str_has_suffix (type, self->type))
    self->target = g_strdup (safeguard_attributes_get (attributes, "Target"));
}

/* Returns the path of @target from the top of the zip. (transfer full) */
static char *
resolve (const char *folder, const char *target)
{
  g_autofree char *joined = g_strconcat (strspn (target, "/\\") > 0 ? "" : folder, target, NULL);
  g_auto (GStrv) steps = g_strsplit_set (joined, "/\\", SAFEGUARD_MARKUP_MAX_DEPTH);
  g_autoptr (GPtrArray) kept = g_ptr_array_new ();

  for (char **step = steps; *step != NULL; step++)
    if (strcmp (*step, "..") == 0)
      g_ptr_array_set_size (kept, MAX ((int)kept->len - 1, 0));
    else if (**step != '\0' && strcmp (*step, ".") != 0)
      g_ptr_array_add (kept, *step);
  g_ptr_array_add (kept, NULL);

  return g_strjoinv ("/", (char **)kept->pdata);
}

/* Sets @path to the part of that @type which @source refers to, if there is one. The source "" is
 * the package itself. */
static gboolean
follow (
    SafeguardWordPackage *self, const char *source, const char *type, char **path, GError **error)
{
  static const SafeguardMarkupReader reader = {on_relationship, NULL, NULL, NULL};
  const char *slash = strrchr (source, '/'), *name = slash != NULL ? slash + 1 : source;
  g_autofree char *folder = g_strndup (source, (gsize)(name - source));
  g_autofree char *list = g_strconcat (folder, "_rels/", name, ".rels", NULL);
  Relationships relationships = {{.reader = &reader}, type, NULL};
  zip_int64_t part = locate (self, list);
  gboolean is_read
      = part < 0 || safeguard_word_read_part (self, part, &relationships.markup, error);
  g_autofree char *target = relationships.target;

  if (is_read && target != NULL)
    {
      g_autofree char *plain = g_uri_unescape_string (target, NULL);

      *path = resolve (folder, target);
      if (locate (self, *path) < 0 && plain != NULL)
        {
          g_free (*path);
          *path = resolve (folder, plain);
        }
    }

  return is_read;
}

static void
on_root (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  ((Root *)markup)->is_document = strcmp (name, "document") == 0;
  safeguard_markup_stop (markup, g_error_new_literal (G_IO_ERROR, G_IO_ERROR_CANCELLED, name));
}

/* A workbook has a main part too. If the part is damaged, the workbook reader reports that. */
static gboolean
is_document (SafeguardWordPackage *self, const char *path)
{
  static const SafeguardMarkupReader reader = {on_root, NULL, NULL, NULL};
  Root root = {{.reader = &reader}, FALSE};
  zip_int64_t part = locate (self, path);

  if (part < 0)
    return FALSE;
  if (g_str_has_prefix (path, "word/"))
    return TRUE;
  safeguard_word_read_part (self, part, &root.markup, NULL);

  return root.is_document;
}

gboolean
safeguard_word_find_parts (SafeguardWordPackage *self,
                           zip_int64_t *document,
                           zip_int64_t *styles,
                           GError **error)
{
  g_autofree char *main_path = NULL, *styles_path = NULL;

  *document = *styles = -1;
  if (!follow (self, "", "/officeDocument", &main_path, error))
    return FALSE;

  /* Without a relationship, try the names that Word uses on the desktop and in a browser. */
  const char *const paths[] = {main_path, "word/document.xml", "word/document2.xml"};

  for (guint i = 0; i < G_N_ELEMENTS (paths) && *document < 0; i++)
    if (is_document (self, paths[i]))
      {
        if (!follow (self, paths[i], "/styles", &styles_path, error))
          return FALSE;
        *document = locate (self, paths[i]);
        *styles = locate (self, styles_path);
        if (*styles < 0)
          *styles = locate (self, "word/styles.xml");
      }

  return TRUE;
}
