/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-json-variant-private.h"

#include "safeguard-json-taker-private.h"

/* An object or a list that has not ended yet. */
typedef struct Container
{
  struct Container *outer;
  GPtrArray *items; /* floating */
  const GVariantType *item_type;
  char *next_name; /* in an object */
} Container;

typedef struct
{
  Container *open;
  GVariant *whole;
} Writing;

/* @value is floating. */
static void
add (Writing *self, GVariant *value)
{
  if (self->open == NULL)
    {
      self->whole = g_variant_ref_sink (value);
      return;
    }

  g_autofree char *name = g_steal_pointer (&self->open->next_name);

  g_ptr_array_add (self->open->items, name != NULL ? g_variant_new ("{sv}", name, value) : value);
}

static void
begin (gpointer data, gboolean is_object)
{
  Writing *self = data;
  Container *inner = g_new (Container, 1);

  *inner = (Container){self->open, g_ptr_array_new (),
                       is_object ? G_VARIANT_TYPE ("{sv}") : G_VARIANT_TYPE_STRING};
  self->open = inner;
}

static void
expect_objects (gpointer data)
{
  ((Writing *)data)->open->item_type = G_VARIANT_TYPE_VARDICT;
}

static void
end (gpointer data)
{
  Writing *self = data;
  g_autofree Container *ended = self->open;
  g_autoptr (GPtrArray) items = ended->items;

  self->open = ended->outer;
  add (self, g_variant_new_array (items->len == 0 ? ended->item_type : NULL,
                                  (GVariant *const *)items->pdata, items->len));
}

static void
take_name (gpointer data, const char *name)
{
  ((Writing *)data)->open->next_name = g_strdup (name);
}

/* A message may have been cut within a character, and a file's name may not be UTF-8. */
static void
take_value (gpointer data, const char *text, gboolean quoted)
{
  Writing *self = data;

  if (quoted || (text == NULL && self->open->next_name == NULL))
    add (self, g_variant_new_take_string (g_utf8_make_valid (text != NULL ? text : "", -1)));
  else if (text == NULL)
    add (self, g_variant_new_maybe (G_VARIANT_TYPE_VARIANT, NULL));
  else if (g_ascii_isalpha (*text))
    add (self, g_variant_new_boolean (*text == 't'));
  else
    add (self, g_variant_new_int64 (g_ascii_strtoll (text, NULL, 10)));
}

GVariant *
safeguard_variant_write (SafeguardWriteItem write, gpointer item)
{
  static const SafeguardJsonTaker taker
      = {begin, end, take_name, take_value, .expect_objects = expect_objects};
  Writing self = {NULL};
  g_autoptr (SafeguardJson) json = safeguard_json_new_for (&taker, &self);

  write (item, json);
  /* The writer leaves the outermost object open, in case more is added to it. */
  if (self.open != NULL)
    end (&self);

  return self.whole;
}
