/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the attributes that safeguard-attributes.def lists. */
#include "safeguard-attributes-private.h"
#include "safeguard-list-private.h"

#include <string.h>

typedef enum
{
  NOW = 0,
  LATER = 1 << 0,
  METHOD = 1 << 1,
  RECURSIVE = 1 << 2,
  NULLABLE = 1 << 3,
  OWNED = 1 << 4,
  LONG = 1 << 5,
} Flags;

typedef struct
{
  SafeguardJson *json;
  const char *path; /* the part that is still to be followed */
  SafeguardDetail detail;
  gboolean is_nested; /* inside a RECURSIVE attribute */
  gboolean is_found;
  const GPtrArray *rows; /* a list that is being written one column at a time; or NULL */
  guint row;
} Walk;

typedef void (*WriteAttributes) (Walk *walk, gpointer self, gboolean is_seeking);

static void
follow (Walk *walk, gsize length)
{
  walk->path += length + (walk->path[length] == '.');
}

/* Whether the attribute @name is to be written or followed. */
static gboolean
enter (Walk *walk, gboolean is_seeking, const char *name, Flags flags)
{
  if (is_seeking)
    {
      gsize length = *name == *walk->path ? strcspn (walk->path, ".") : 0;

      if (length == 0 || walk->is_found || strlen (name) != length
          || strncmp (name, walk->path, length) != 0)
        return FALSE;
      follow (walk, length);
      return TRUE;
    }
  if ((flags & (LATER | METHOD | RECURSIVE)) != 0
      && (walk->detail != SAFEGUARD_DETAIL_WHOLE || ((flags & RECURSIVE) != 0 && walk->is_nested)))
    return FALSE;
  if ((flags & LONG) != 0 && walk->detail == SAFEGUARD_DETAIL_SHALLOW)
    return FALSE;
  safeguard_json_set_name (walk->json, name);
  if (walk->rows != NULL)
    safeguard_json_begin_array (walk->json);

  return TRUE;
}

/* Moves @object down the column. At the end, it goes back to the first row and returns FALSE. */
static gboolean
next_row (Walk *walk, gpointer *object)
{
  if (walk->rows == NULL)
    return FALSE;
  if (++walk->row == walk->rows->len)
    {
      safeguard_json_end_array (walk->json);
      walk->row = 0;
    }
  *object = walk->rows->pdata[walk->row];

  return walk->row > 0;
}

static void
put_text (SafeguardJson *json, const char *text, Flags flags)
{
  safeguard_json_put_text (json, text);
  if ((flags & OWNED) != 0)
    g_free ((char *)text);
}

static void
put_texts (SafeguardJson *json, gconstpointer texts, Flags flags)
{
  safeguard_json_begin_array (json);
  for (const char *const *text = texts; text != NULL && *text != NULL; text++)
    safeguard_json_put_text (json, *text);
  safeguard_json_end_array (json);
  if ((flags & OWNED) != 0)
    g_strfreev ((char **)texts);
}

static void
put_date (SafeguardJson *json, GDate *date, Flags flags)
{
  SafeguardDayNumber day = date != NULL ? safeguard_day_number_from_date (date) : 0;

  put_text (json, day != 0 ? safeguard_day_number_to_iso (day) : NULL, OWNED);
  if (date != NULL && (flags & OWNED) != 0)
    g_date_free (date);
}

static void
put_time (SafeguardJson *json, GDateTime *time, Flags flags)
{
  put_text (json, time != NULL ? g_date_time_format (time, "%Y-%m-%dT%H:%M:%S.%f%:z") : NULL,
            OWNED);
  if (time != NULL && (flags & OWNED) != 0)
    g_date_time_unref (time);
}

static void
put_variant (SafeguardJson *json, GVariant *value, Flags flags)
{
  gboolean is_map = g_variant_is_of_type (value, G_VARIANT_TYPE ("a{s*}"));

  if (g_variant_is_of_type (value, G_VARIANT_TYPE_VARIANT))
    put_variant (json, g_variant_get_variant (value), OWNED);
  else if (g_variant_is_of_type (value, G_VARIANT_TYPE_DICT_ENTRY))
    {
      g_autoptr (GVariant) name = g_variant_get_child_value (value, 0);

      safeguard_json_set_name (json, g_variant_get_string (name, NULL));
      put_variant (json, g_variant_get_child_value (value, 1), OWNED);
    }
  else if (g_variant_is_container (value))
    {
      (is_map ? safeguard_json_begin_object : safeguard_json_begin_array) (json);
      for (gsize i = 0, n = g_variant_n_children (value); i < n; i++)
        put_variant (json, g_variant_get_child_value (value, i), OWNED);
      (is_map ? safeguard_json_end_object : safeguard_json_end_array) (json);
    }
  else if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    safeguard_json_put_text (json, g_variant_get_string (value, NULL));
  else
    {
      g_autofree char *number = g_variant_print (value, FALSE);

      safeguard_json_put_plain (json, number);
    }
  if ((flags & OWNED) != 0)
    g_variant_unref (value);
}

static void
put_object (Walk *walk, gpointer object, Flags flags, WriteAttributes write)
{
  gboolean was_nested = walk->is_nested;

  if (*walk->path != '\0')
    {
      if (object != NULL)
        write (walk, object, TRUE);
    }
  else if (object == NULL)
    safeguard_json_put_null (walk->json);
  else
    {
      walk->is_nested |= (flags & RECURSIVE) != 0;
      safeguard_json_begin_object (walk->json);
      write (walk, object, FALSE);
      safeguard_json_end_object (walk->json);
      walk->is_nested = was_nested;
    }
  if (object != NULL && (flags & OWNED) != 0)
    g_object_unref (object);
}

static void
put_list (Walk *walk, GListModel *list, Flags flags, WriteAttributes write)
{
  guint n = g_list_model_get_n_items (list);

  if (*walk->path == '\0' && walk->detail == SAFEGUARD_DETAIL_SHALLOW)
    {
      walk->rows = safeguard_list_peek_all (list);
      safeguard_json_begin_object (walk->json);
      if (n > 0)
        write (walk, safeguard_list_peek (list, 0), FALSE);
      safeguard_json_end_object (walk->json);
      walk->rows = NULL;
    }
  else if (*walk->path == '\0')
    {
      safeguard_json_begin_array (walk->json);
      for (guint i = 0; i < n; i++)
        put_object (walk, g_list_model_get_item (list, i), flags | OWNED, write);
      safeguard_json_end_array (walk->json);
    }
  else
    {
      gsize length = strcspn (walk->path, ".");
      guint64 position = g_ascii_strtoull (walk->path, NULL, 10);

      if (length > 0 && strspn (walk->path, "0123456789") == length && position < n)
        {
          follow (walk, length);
          put_object (walk, g_list_model_get_item (list, (guint)position), OWNED, write);
        }
    }
  if ((flags & OWNED) != 0)
    g_object_unref (list);
}

/* The value is null if the table is too large for JSON. */
static char *
table_to_json (SafeguardTable *table)
{
  return safeguard_table_to_json (table, NULL);
}

static void
write_Object (Walk *walk, gpointer self, gboolean is_seeking)
{
}

/* The table is read twice: for the declarations, and then for the functions. */
#define TEXT(name, get, flags) VALUE (name, flags, put_text (walk->json, get (self), flags))
#define WHEN TEXT
#define TEXTS(name, get, flags) VALUE (name, flags, put_texts (walk->json, get (self), flags))
#define DATE(name, get, flags) VALUE (name, flags, put_date (walk->json, get (self), flags))
#define TIME(name, get, flags) VALUE (name, flags, put_time (walk->json, get (self), flags))
#define VARIANT(name, get, flags) VALUE (name, flags, put_variant (walk->json, get (self), flags))
#define JSON(name, get, flags) TEXT (name, get, (flags) | LONG)
#define BOOLEAN(name, get, flags)                                                                  \
  VALUE (name, flags, safeguard_json_put_boolean (walk->json, get (self)))
#define INTEGER(name, get, flags)                                                                  \
  VALUE (name, flags, safeguard_json_put_integer (walk->json, get (self)))
#define ENUM(name, get, flags, Type, type)                                                         \
  VALUE (name, flags,                                                                              \
         safeguard_json_put_text (                                                                 \
             walk->json, safeguard_enum_get_id (safeguard_##type##_get_type (), (int)get (self))))
#define OBJECT(name, get, flags, Type)                                                             \
  ATTRIBUTE (name, (flags) | LONG, put_object (walk, get (self), flags, write_##Type))
#define LIST(name, get, flags, Type)                                                               \
  ATTRIBUTE (name, (flags) | LONG, put_list (walk, get (self), flags, write_##Type))
#define VALUE(name, flags, put) ATTRIBUTE (name, flags, if (*walk->path == '\0') put)

#define TYPE(Type, Parent) static void write_##Type (Walk *, gpointer, gboolean);
#define ATTRIBUTE(name, flags, put)
#define END
#include "safeguard-attributes.def"
#undef TYPE
#undef ATTRIBUTE
#undef END

#define TYPE(Type, Parent)                                                                         \
  static void write_##Type (Walk *walk, gpointer self, gboolean is_seeking)                        \
  {                                                                                                \
    write_##Parent (walk, self, is_seeking);
#define ATTRIBUTE(name, flags, put)                                                                \
  if (enter (walk, is_seeking, #name, flags))                                                      \
    {                                                                                              \
      do                                                                                           \
        put;                                                                                       \
      while (next_row (walk, &self));                                                              \
      walk->is_found |= is_seeking;                                                                \
    }
#define END }
#include "safeguard-attributes.def"

gboolean
safeguard_object_write_attribute (gpointer object,
                                  const char *path,
                                  SafeguardDetail detail,
                                  SafeguardJson *json)
{
  Walk walk = {.json = json, .path = path, .detail = detail};

  if (G_IS_LIST_MODEL (object))
    put_list (&walk, object, NOW, write_PolicyItem);
  else if (SAFEGUARD_IS_TABLE (object))
    put_object (&walk, object, NOW, write_Table);
  else if (SAFEGUARD_IS_RESULT_CHANGE (object))
    put_object (&walk, object, NOW, write_ResultChange);
  else
    put_object (&walk, object, NOW,
                SAFEGUARD_IS_ARRANGEMENTS (object)   ? write_Arrangements
                : SAFEGUARD_IS_RIGHT_RULING (object) ? write_RightRuling
                                                     : write_Result);
  if (*walk.path == '\0')
    return TRUE;
  safeguard_json_put_null (json);

  return FALSE;
}
