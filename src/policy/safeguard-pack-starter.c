/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-catalogue-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-pack-begun-private.h"
#include "safeguard-pack-recipes-private.h"
#include "safeguard-packs.h"
#include "safeguard-shown-private.h"

#define STARTER "/org/safeguard/starter/starter.yaml"
#define PACKS "/org/safeguard/packs/"
#define NATIONAL "england"

static gboolean
refuse (GError **error, SafeguardError code, const char *message)
{
  safeguard_error_set (error, code, NULL, NULL, "%s", message);

  return FALSE;
}

static gboolean
is_id (const char *text)
{
  gsize good = strspn (text, "abcdefghijklmnopqrstuvwxyz0123456789-");

  return *text != '\0' && *text != '-' && text[good] == '\0' && good <= 60;
}

/* "Hartwell Town" as "hartwell-town"; NULL of what is no name. (transfer full) */
static char *
spell_area (const char *name)
{
  if (!g_utf8_validate (name, -1, NULL) || !g_unichar_isalnum (g_utf8_get_char (name)))
    return NULL;
  for (const char *c = name; *c != '\0'; c++)
    if ((guchar)*c < 0x80 && !g_ascii_isalnum (*c) && strchr (" -'.,&", *c) == NULL)
      return NULL;

  g_auto (GStrv) spellings = safeguard_area_spellings (name);

  return g_strdup (spellings[g_strv_length (spellings) - 1]);
}

/* The edition of @area that came into force last; NULL if none is held. */
static SafeguardPack *
find_last (const SafeguardEditions *editions, const char *area)
{
  SafeguardPack *last = NULL;

  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    {
      SafeguardPack *pack = safeguard_editions_get_pack (editions, i);

      if (strcmp (safeguard_pack_get_area (pack), area) == 0 && !safeguard_pack_is_overlay (pack))
        last = pack;
    }

  return last;
}

/* Whether @last is a short pack that was published: a whole one of the area takes its place. */
static gboolean
gives_way (const SafeguardPack *last)
{
  return last != NULL && safeguard_pack_is_published (last)
         && safeguard_pack_get_in_part (last) != NULL;
}

/* The text of a short pack, from which a whole one is begun. */
static GBytes *
read_text_of (const SafeguardPack *pack, GError **error)
{
  const char *name = safeguard_document_get_name (safeguard_pack_get_root (pack)->document);
  g_autofree char *path = g_strconcat (PACKS, name, NULL);

  return safeguard_pack_is_bundled (pack) ? g_resource_lookup_data (
             safeguard_packs_get_resource (), path, G_RESOURCE_LOOKUP_FLAGS_NONE, error)
                                          : safeguard_catalogue_read_file (name, error);
}

/* A new edition begins after the last one ends; a new area has none, and a short pack gives way. */
static gboolean
check_follows (SafeguardPack *last, gboolean short_pack, SafeguardDayNumber from, GError **error)
{
  SafeguardDayNumber to = last != NULL ? safeguard_pack_get_to (last) : 0;

  if (last == NULL || short_pack || (to != 0 && from > to))
    return TRUE;

  g_autofree char *day = to != 0 ? safeguard_day_number_to_text (to) : NULL;
  g_autofree char *message
      = to != 0 ? g_strdup_printf (
            "the edition '%s' is in force until %s, so the new edition must start later",
            safeguard_pack_get_id (last), day)
                : g_strdup_printf (
                    "the edition '%s' has no end date. Give it one before you add a new edition",
                    safeguard_pack_get_id (last));

  return refuse (error, SAFEGUARD_ERROR_EDITIONS_OVERLAP, message);
}

SafeguardDayNumber
safeguard_pack_read_beginning (const char *text)
{
  static const char *const round[][2] = {{"1 ", ""}, {"1/", ""}, {"", "-01"}, {"", "-01-01"}};
  SafeguardDayNumber day;

  for (guint i = 0; i < G_N_ELEMENTS (round); i++)
    {
      g_autofree char *whole = g_strconcat (round[i][0], text, round[i][1], NULL);
      guint year, month, day_of_month;

      if (!safeguard_day_number_parse (whole, NULL, &day, NULL))
        continue;
      safeguard_day_number_to_ymd (day, &year, &month, &day_of_month);

      g_autofree char *in_full = g_strdup_printf ("%u", year);

      /* "April 27" may be a day. */
      if (strstr (text, in_full) != NULL)
        return day;
    }

  return 0;
}

/* "stockport-2025"; with the whole day if there is an edition of that year already. */
static char *
make_id (const SafeguardEditions *editions, const char *area, guint year, const char *from)
{
  char *id = g_strdup_printf ("%s-%04u", area, year);

  if (safeguard_editions_find (editions, id) == NULL)
    return id;
  g_free (id);

  return g_strconcat (area, "-", from, NULL);
}

/* What the edition before builds on, else the national layer. */
static char *
list_layers (SafeguardPack *last, const char *area)
{
  if (last != NULL)
    return g_strjoinv (", ", (char **)safeguard_pack_get_builds_on (last));

  return g_strdup (strcmp (area, NATIONAL) != 0 ? NATIONAL : "");
}

/* In quotation marks, for a name may hold anything that YAML takes for its own. */
static char *
quote (const char *text)
{
  g_auto (GStrv) backslashes = g_strsplit (text, "\\", -1);
  g_autofree char *first = g_strjoinv ("\\\\", backslashes);
  g_auto (GStrv) marks = g_strsplit (first, "\"", -1);
  g_autofree char *second = g_strjoinv ("\\\"", marks);

  return g_strconcat ("\"", second, "\"", NULL);
}

static char *
fill_in (const char *const *pairs)
{
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), STARTER,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  gsize length;
  const char *data = g_bytes_get_data (bytes, &length);
  /* The first line is about the starter; what is begun from it is its author's. */
  gsize first = strcspn (data, "\n") + 1;
  GString *text = g_string_new_len (data + first, (gssize)(length - first));

  for (guint i = 0; pairs[i] != NULL; i += 2)
    g_string_replace (text, pairs[i], pairs[i + 1], 0);

  return g_string_free (text, FALSE);
}

static gboolean
check_name (const char *name, GError **error)
{
  if (!g_utf8_validate (name, -1, NULL))
    return refuse (error, SAFEGUARD_ERROR_NOT_UTF8, "the name is not valid UTF-8");
  if (strpbrk (name, "\r\n") != NULL)
    return refuse (error, SAFEGUARD_ERROR_WRONG_VALUE, "the name must be on one line");

  g_autofree char *shown = safeguard_shown_text (name);

  return *shown != '\0' || refuse (error, SAFEGUARD_ERROR_WRONG_VALUE, "the name is empty");
}

/**
 * safeguard_catalogue_start_pack:
 * @self: a catalogue
 * @area: whose arrangements they are, such as "borchester", or as people write it: "Milton Keynes"
 * @name: (nullable): what people call the partnership, or %NULL
 * @from: the first day in force
 * @error: return location for an error
 *
 * Begins a pack for the next edition of an area: a commented text that
 * [method@Catalogue.check_pack] accepts, with a warning at each place that its
 * author is to fill in. It builds on what the area's last edition builds on, or
 * on England. Of an area of which a short pack was published, it begins with
 * what that holds.
 *
 * Errors: %SAFEGUARD_ERROR_WRONG_VALUE for an area or a name that is none;
 * %SAFEGUARD_ERROR_IMPOSSIBLE_DATE; %SAFEGUARD_ERROR_EDITIONS_OVERLAP if an
 * edition of the area that the catalogue holds is in force then.
 *
 * Returns: (transfer full): the pack, as YAML in UTF-8
 *
 * Since: 1.0
 */
char *
safeguard_catalogue_start_pack (
    SafeguardCatalogue *self, const char *area, const char *name, const GDate *from, GError **error)
{
  return safeguard_catalogue_start_pack_with (self, area, name, from, NULL, NULL, error);
}

/* With the rules of each recipe. Takes @pack. */
static char *
add_recipes (char *pack, const char *const *recipes, const char *const *answers, GError **error)
{
  for (guint i = 0; pack != NULL && recipes != NULL && recipes[i] != NULL; i++)
    {
      g_autofree char *before = pack;

      pack = safeguard_pack_add_recipe (before, recipes[i], answers, error);
    }

  return pack;
}

/**
 * safeguard_catalogue_start_pack_with:
 * @self: a catalogue
 * @area: whose arrangements they are, as for [method@Catalogue.start_pack]
 * @name: (nullable): what people call the partnership, or %NULL
 * @from: the first day in force
 * @recipes: (nullable) (array zero-terminated=1): rules that many documents have:
 * "quorum-and-chair", "timed-ladder", "stricter-limit", "flat-grant"
 * @answers: (nullable) (array zero-terminated=1): their numbers, such as "members=7" or
 *   "pounds=£20,000"; without one a recipe has a number of its own
 * @error: return location for an error
 *
 * Begins a pack as [method@Catalogue.start_pack] does, with rules that are ready: their author
 * puts in where the document says so.
 *
 * Errors: as for [method@Catalogue.start_pack]; %SAFEGUARD_ERROR_WRONG_VALUE, with the nearest, for
 * a recipe or an answer that there is not.
 *
 * Returns: (transfer full): the pack, as YAML in UTF-8
 *
 * Since: 1.1
 */
char *
safeguard_catalogue_start_pack_with (SafeguardCatalogue *self,
                                     const char *area,
                                     const char *name,
                                     const GDate *from,
                                     const char *const *recipes,
                                     const char *const *answers,
                                     GError **error)
{
  g_return_val_if_fail (
      SAFEGUARD_IS_CATALOGUE (self) && safeguard_catalogue_peek_editions (self) != NULL, NULL);
  g_return_val_if_fail (area != NULL && from != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardDayNumber day = safeguard_day_number_from_date (from);

  /* "Hull City Council" is told from a name that is none. */
  if (!is_id (area) && safeguard_catalogue_find_area (self, area) != NULL)
    area = safeguard_catalogue_find_area (self, area);

  g_autofree char *spelt = !is_id (area) ? spell_area (area) : NULL;
  if (spelt != NULL)
    area = spelt;
  if (!is_id (area))
    {
      refuse (error, SAFEGUARD_ERROR_WRONG_VALUE,
              "the area must be a name, or an id made of lower-case letters, digits and hyphens, "
              "such as 'cheshire-west-and-chester'");
      return NULL;
    }
  if (day == 0)
    {
      refuse (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, "the start date is not valid");
      return NULL;
    }

  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (self);
  SafeguardPack *last = find_last (editions, area);

  gboolean is_begun = gives_way (last);

  if (!check_follows (last, is_begun, day, error) || (name != NULL && !check_name (name, error))
      || !safeguard_pack_check_recipe_answers (recipes, answers, error))
    return NULL;

  g_autofree char *iso = safeguard_day_number_to_iso (day);
  g_autofree char *to = g_strdup_printf ("%d-03-31", g_date_get_year (from) + 2);
  g_autofree char *id = make_id (editions, area, g_date_get_year (from), iso);
  g_autofree char *layers = list_layers (last, area);
  g_autofree char *shown = name != NULL ? safeguard_shown_text (name) : NULL;
  g_autofree char *title = shown != NULL ? quote (shown) : NULL;
  g_autofree char *called = safeguard_area_to_name (area);
  /* A name may hold any of the others between its signs, so it comes last. */
  const char *const pairs[] = {
      "@ID@",        id,
      "@AREA@",      area,
      "@FROM@",      iso,
      "@TO@",        to,
      "@BUILDS-ON@", layers,
      "by: @NAME@",  title != NULL ? "by: @QUOTED@" : "by: \"FILL IN: who publishes it\"",
      "@NAME@",      shown != NULL ? shown : called,
      "@QUOTED@",    title != NULL ? title : "",
      NULL,
  };

  if (!is_begun)
    return add_recipes (fill_in (pairs), recipes, answers, error);

  g_autoptr (GBytes) held = read_text_of (last, error);
  if (held == NULL)
    return NULL;

  g_autofree char *starter = fill_in (pairs);
  g_autofree char *known = g_strndup (g_bytes_get_data (held, NULL), g_bytes_get_size (held));

  return add_recipes (safeguard_pack_begin_from (starter, known), recipes, answers, error);
}
