/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Looks up England's local authorities in the bundled list, and converts their names and ids. */
#include "safeguard-authorities-private.h"

#include <string.h>

#include "safeguard-bundled-images-private.h"
#include "safeguard-packs.h"

#define AUTHORITIES "/org/safeguard/authorities/" SAFEGUARD_AUTHORITIES_FILE

/* The bundled list, which is read on first use and kept. */
typedef struct
{
  SafeguardDocument *document; /* owns the strings */
  GArray *all;                 /* of SafeguardAuthority */
  GHashTable *by_name;         /* from each name to its index plus 1 */
  GPtrArray *names;
} Authorities;

static const char *const *
read_also (const SafeguardNode *entry)
{
  const SafeguardNode *also = safeguard_node_get (entry, "also");
  const char **names = g_new0 (const char *, also != NULL ? also->n_children + 1 : 1);
  guint n = 0;

  SAFEGUARD_NODE_FOREACH (name, also)
    names[n++] = name->text;

  return names;
}

static void
add_name (Authorities *self, const char *name)
{
  g_hash_table_insert (self->by_name, (gpointer)name, GUINT_TO_POINTER (self->all->len));
  g_ptr_array_add (self->names, (gpointer)name);
}

static SafeguardDocument *
read_text (void)
{
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), AUTHORITIES,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);

  return safeguard_document_read ("authorities", text, length, NULL);
}

static SafeguardDocument *
read_document (void)
{
  GVariant *image
      = g_hash_table_lookup (safeguard_bundled_images_get (), SAFEGUARD_AUTHORITIES_FILE);

  return image != NULL ? safeguard_document_from_image ("authorities", image,
                                                        safeguard_document_image_get_digest (image))
                       : read_text ();
}

static Authorities *
read_authorities (void)
{
  Authorities *self = g_new0 (Authorities, 1);
  const SafeguardNode *list;

  self->document = read_document ();
  list = safeguard_node_get (safeguard_document_get_root (self->document), "authorities");
  self->all = g_array_new (FALSE, FALSE, sizeof (SafeguardAuthority));
  self->by_name = g_hash_table_new (g_str_hash, g_str_equal);
  self->names = g_ptr_array_new ();
  SAFEGUARD_NODE_FOREACH (entry, list)
    {
      SafeguardAuthority authority
          = {.id = entry->key,
             .name = safeguard_node_get (entry, "name")->text,
             .also = read_also (entry),
             .shares_names = safeguard_node_get (entry, "shares-names") != NULL,
             .namesake = safeguard_node_say (entry, "namesake"),
             .levels_from = safeguard_node_say (entry, "levels-from"),
             .procedures_from = safeguard_node_say (entry, "procedures-from")};

      safeguard_node_as_day (safeguard_node_get (entry, "replaced"), NULL, &authority.replaced);
      g_array_append_val (self->all, authority);
      add_name (self, authority.id);
      for (guint i = 0; authority.also[i] != NULL; i++)
        add_name (self, authority.also[i]);
    }
  g_ptr_array_add (self->names, NULL);

  return self;
}

static const Authorities *
get_authorities (void)
{
  static gsize authorities = 0;

  if (g_once_init_enter (&authorities))
    g_once_init_leave (&authorities, (gsize)read_authorities ());

  return (const Authorities *)authorities;
}

const SafeguardAuthority *
safeguard_authorities_find (const char *id)
{
  const Authorities *self = get_authorities ();
  guint found = GPOINTER_TO_UINT (g_hash_table_lookup (self->by_name, id));

  return found != 0 ? &g_array_index (self->all, SafeguardAuthority, found - 1) : NULL;
}

const char *
safeguard_authorities_say_replaced (const char *id, SafeguardDayNumber day)
{
  const SafeguardAuthority *authority = id != NULL ? safeguard_authorities_find (id) : NULL;

  return authority != NULL && authority->replaced != 0 && day >= authority->replaced
             ? authority->namesake
             : NULL;
}

gboolean
safeguard_authorities_has (const char *id)
{
  return safeguard_authorities_find (id) != NULL;
}

const SafeguardAuthority *
safeguard_authorities_get_all (guint *n_authorities)
{
  const GArray *all = get_authorities ()->all;

  *n_authorities = all->len;

  return &g_array_index (all, SafeguardAuthority, 0);
}

const char *const *
safeguard_authorities_get_names (void)
{
  return (const char *const *)get_authorities ()->names->pdata;
}

/* "Bournemouth, Christchurch & Poole" as "bournemouth-christchurch-and-poole" */
static char *
to_id (const char *name)
{
  GString *id = g_string_new (NULL);

  for (const char *c = name; *c != '\0'; c = g_utf8_next_char (c))
    {
      gunichar letter = g_utf8_get_char (c);

      if (letter < 0x80 && g_ascii_isalnum ((char)letter))
        g_string_append_c (id, g_ascii_tolower ((char)letter));
      else if (letter == '&')
        g_string_append (id, "-and-");
      else if (letter != '\'' && letter != '.' && letter != 0x2019)
        g_string_append_c (id, '-');
    }
  while (g_string_replace (id, "--", "-", 0) > 0)
    ;
  if (id->len > 0 && id->str[id->len - 1] == '-')
    g_string_truncate (id, id->len - 1);
  if (id->str[0] == '-')
    g_string_erase (id, 0, 1);

  return g_string_free (id, FALSE);
}

/* The words that councils add to their names, longest first. */
static const char *const before[] = {"the-",
                                     "london-borough-of-",
                                     "royal-borough-of-",
                                     "metropolitan-borough-of-",
                                     "borough-of-",
                                     "city-of-",
                                     "county-of-",
                                     "city-and-county-of-",
                                     "borough-council-of-",
                                     "district-of-",
                                     NULL};
static const char *const after[] = {"-safeguarding-children-partnership",
                                    "-safeguarding-partnership",
                                    "-childrens-services",
                                    "-council",
                                    "-metropolitan-borough",
                                    "-metropolitan-district",
                                    "-borough",
                                    "-city-and-district",
                                    "-district",
                                    "-city-of",
                                    "-county-of",
                                    "-city",
                                    "-county",
                                    "-metropolitan",
                                    "-unitary",
                                    "-mbc",
                                    "-mdc",
                                    "-cc",
                                    "-bc",
                                    "-dc",
                                    "-cbc",
                                    NULL};

/* Removes one of those words from the start or the end. NULL if it has none. (transfer full) */
static char *
shorten (const char *id)
{
  for (guint i = 0; after[i] != NULL; i++)
    if (g_str_has_suffix (id, after[i]) && strlen (id) > strlen (after[i]))
      return g_strndup (id, strlen (id) - strlen (after[i]));
  for (guint i = 0; before[i] != NULL; i++)
    if (g_str_has_prefix (id, before[i]) && strlen (id) > strlen (before[i]))
      return g_strdup (id + strlen (before[i]));

  return NULL;
}

char **
safeguard_area_spellings (const char *name)
{
  g_autoptr (GStrvBuilder) spellings = g_strv_builder_new ();

  for (char *id = to_id (name), *next; id != NULL; id = next)
    {
      g_strv_builder_add (spellings, id);
      next = shorten (id);
      g_free (id);
    }

  return g_strv_builder_end (spellings);
}

/* Whether a word is in lower case in the middle of a name. */
static gboolean
is_minor (const char *word)
{
  static const char *const minor[] = {"and", "of", "on", "the", "upon", "with", NULL};

  return g_strv_contains (minor, word);
}

char *
safeguard_area_to_name (const char *area)
{
  const SafeguardAuthority *authority = safeguard_authorities_find (area);
  g_auto (GStrv) words = g_strsplit (area, "-", -1);

  if (authority != NULL)
    return g_strdup (authority->name);
  for (guint i = 0; words[i] != NULL; i++)
    if (i == 0 || !is_minor (words[i]))
      words[i][0] = g_ascii_toupper (words[i][0]);

  return g_strjoinv (" ", words);
}
