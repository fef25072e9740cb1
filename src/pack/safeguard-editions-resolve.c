/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses and orders the editions for an area on a date. */
#include "safeguard-editions-private.h"

#include <string.h>

#include "safeguard-adopts-private.h"
#include "safeguard-beside-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-list-private.h"
#include "safeguard-nearest-private.h"

#define NATIONAL "england"

static SafeguardPack *
find_edition (const SafeguardEditions *self, const char *area, SafeguardDayNumber day)
{
  const GPtrArray *editions = safeguard_editions_get_of (self, area);
  SafeguardPack *found = NULL;

  for (guint i = 0; i < editions->len; i++)
    {
      SafeguardPack *pack = g_ptr_array_index (editions, i);

      if (safeguard_pack_get_from (pack) <= day && day <= safeguard_last_day_of (pack)
          && (found == NULL
              || safeguard_pack_get_precedence (pack) > safeguard_pack_get_precedence (found)))
        found = pack;
    }

  return found;
}

/* The editions before and after a day that none covers, in words. */
static char *
describe_nearest (const SafeguardEditions *self, const char *area, SafeguardDayNumber day)
{
  const GPtrArray *editions = safeguard_editions_get_of (self, area);
  const SafeguardPack *before = NULL, *after = NULL;
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < editions->len; i++)
    {
      const SafeguardPack *pack = g_ptr_array_index (editions, i);

      if (safeguard_last_day_of (pack) < day
          && (before == NULL || safeguard_last_day_of (pack) >= safeguard_last_day_of (before)))
        before = pack;
      else if (after == NULL)
        after = pack;
    }
  if (before != NULL)
    {
      g_autofree char *to = safeguard_day_number_to_text (safeguard_pack_get_to (before));
      g_string_append_printf (text, "'%s' ended on %s", safeguard_pack_get_id (before), to);
    }
  if (after != NULL)
    {
      g_autofree char *from = safeguard_day_number_to_text (safeguard_pack_get_from (after));

      /* A mistyped year leads here, and a practitioner does not know the id of a pack. */
      if (before == NULL && strcmp (area, NATIONAL) == 0)
        g_string_append_printf (text, "the earliest guidance included starts on %s", from);
      else
        g_string_append_printf (text, "%s'%s' starts on %s", before != NULL ? ", " : "",
                                safeguard_pack_get_id (after), from);
    }

  if (text->len == 0)
    g_string_append (text, "none had been published by that date");

  return g_string_free (text, FALSE);
}

static const char *
nearest_edition (const SafeguardEditions *self, const char *area, SafeguardDayNumber day)
{
  const GPtrArray *editions = safeguard_editions_get_of (self, area);
  const SafeguardPack *nearest = NULL;
  guint32 least = G_MAXUINT32;

  for (guint i = 0; i < editions->len; i++)
    {
      const SafeguardPack *pack = g_ptr_array_index (editions, i);
      guint32 away = safeguard_last_day_of (pack) < day ? day - safeguard_last_day_of (pack)
                                                        : safeguard_pack_get_from (pack) - day;
      if (away < least)
        {
          least = away;
          nearest = pack;
        }
    }

  return nearest != NULL ? safeguard_pack_get_id (nearest) : NULL;
}

static void
reject_area (const SafeguardEditions *self, const char *area, GError **error)
{
  g_autofree const char **areas = safeguard_editions_get_areas (self);

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_AREA, NULL,
                       safeguard_nearest (area, (const char *const *)areas),
                       "libsafeguard has no policy for the area '%.60s'", area);
}

static void
reject_date (const SafeguardEditions *self,
             const char *area,
             SafeguardDayNumber day,
             GError **error)
{
  g_autofree char *text = safeguard_day_number_to_text (day);
  g_autofree char *nearest = describe_nearest (self, area, day);

  safeguard_error_set (error, SAFEGUARD_ERROR_NO_EDITION, NULL, nearest_edition (self, area, day),
                       "no arrangements for %s are in force on %s: %s", area, text, nearest);
  if (strcmp (area, NATIONAL) == 0)
    safeguard_error_set_remedy (
        error, "Check the date. It must be covered by an edition of the national guidance.");
}

/* The last edition that ended before a day, or NULL. */
static SafeguardPack *
find_ended (const SafeguardEditions *self, const char *area, SafeguardDayNumber day)
{
  const GPtrArray *editions = safeguard_editions_get_of (self, area);
  SafeguardPack *ended = NULL;

  for (guint i = 0; i < editions->len; i++)
    {
      SafeguardPack *pack = g_ptr_array_index (editions, i);

      if (safeguard_last_day_of (pack) < day
          && (ended == NULL || safeguard_last_day_of (pack) >= safeguard_last_day_of (ended)))
        ended = pack;
    }

  return ended;
}

typedef struct
{
  const SafeguardEditions *editions;
  SafeguardDayNumber day;
  GPtrArray *packs;   /* resolved, the lowest first */
  GPtrArray *open;    /* the packs being resolved, to detect a cycle */
  GPtrArray *missing; /* names of areas */
  GPtrArray *ended;   /* the expired packs that are used; NULL if none may be */
  gboolean overlaid;  /* FALSE leaves all overlays out */
  GError **error;
} Resolution;

/* The edition in force or, if that is allowed, the last one before it. */
static SafeguardPack *
find_layer (const Resolution *resolution, const char *area)
{
  SafeguardPack *pack = find_edition (resolution->editions, area, resolution->day);

  if (pack != NULL || resolution->ended == NULL)
    return pack;
  pack = find_ended (resolution->editions, area, resolution->day);
  if (pack != NULL)
    g_ptr_array_add (resolution->ended, pack);

  return pack;
}

static gboolean resolve_layer (Resolution *resolution, SafeguardPack *pack);

/* A missing layer is a finding in every result. It is not an error, because the other layers still
 * apply. */
static gboolean
resolve_or_miss (Resolution *resolution, SafeguardPack *pack, const char *name)
{
  if (pack != NULL)
    return resolve_layer (resolution, pack);

  safeguard_texts_add_once (resolution->missing, name);

  return TRUE;
}

static gboolean
resolve_below (Resolution *resolution, const char *area)
{
  return resolve_or_miss (resolution, find_layer (resolution, area), area);
}

/* An edition that is carried over lies right below the one that carries it, whenever it was in
 * force itself. */
static gboolean
resolve_carried_over (Resolution *resolution, SafeguardPack *pack)
{
  const char *because;
  const char *id = safeguard_pack_get_carries_over (pack, &because);
  SafeguardPack *carried = id != NULL ? safeguard_editions_find (resolution->editions, id) : NULL;

  if (carried != NULL && safeguard_pack_is_overlay (carried))
    carried = NULL;

  return id == NULL || resolve_or_miss (resolution, carried, id);
}

static gboolean
reject_cycle (Resolution *resolution, SafeguardPack *pack)
{
  const SafeguardNode *root = safeguard_pack_get_root (pack);
  const SafeguardNode *builds_on = safeguard_node_get (root, "builds-on");
  const SafeguardNode *node
      = builds_on != NULL ? builds_on : safeguard_node_get (root, "carries-over");
  SafeguardPlace place
      = {safeguard_document_get_name (node->document), node->line, node->column, node->key};
  g_autoptr (GString) way = g_string_new (NULL);

  for (guint i = 0; i < resolution->open->len; i++)
    g_string_append_printf (way, "%s, which builds on ",
                            safeguard_pack_get_id (g_ptr_array_index (resolution->open, i)));
  safeguard_error_set (resolution->error, SAFEGUARD_ERROR_LAYER_CYCLE, &place, NULL, "%s%s",
                       way->str, safeguard_pack_get_id (pack));

  return FALSE;
}

static gboolean
covers (const SafeguardPack *pack, SafeguardDayNumber day)
{
  return safeguard_pack_get_from (pack) <= day && day <= safeguard_last_day_of (pack);
}

/* Overlays apply to the current edition, not to one that it carries over. An expired edition gets
 * its `beside` packs, and then the overlays in force on its last day or on the requested date. */
static void
add_overlays (Resolution *resolution, SafeguardPack *pack)
{
  const GPtrArray *overlays
      = safeguard_editions_get_overlays (resolution->editions, safeguard_pack_get_area (pack));
  gboolean ended = resolution->ended != NULL && g_ptr_array_find (resolution->ended, pack, NULL);

  if (!resolution->overlaid || (!ended && !covers (pack, resolution->day)))
    return;

  g_autoptr (GPtrArray) above = g_ptr_array_new ();

  for (guint i = 0; i < overlays->len; i++)
    {
      SafeguardPack *overlay = g_ptr_array_index (overlays, i);
      gboolean now = covers (overlay, resolution->day);

      if (safeguard_pack_get_beside (overlay) != NULL
          || g_ptr_array_find (resolution->packs, overlay, NULL)
          || (!now && !(ended && covers (overlay, safeguard_last_day_of (pack)))))
        continue;
      g_ptr_array_add (above, overlay);
      if (!now)
        g_ptr_array_add (resolution->ended, overlay);
    }
  for (guint i = 0; ended && i < overlays->len; i++)
    {
      SafeguardPack *overlay = g_ptr_array_index (overlays, i);

      if (covers (overlay, resolution->day) && safeguard_pack_stands_beside (overlay, pack, above))
        g_ptr_array_add (resolution->packs, overlay);
    }
  g_ptr_array_extend (resolution->packs, above, NULL, NULL);
}

static gboolean
resolve_layer (Resolution *resolution, SafeguardPack *pack)
{
  const char *const *areas = safeguard_pack_get_builds_on (pack);

  if (g_ptr_array_find (resolution->packs, pack, NULL))
    return TRUE;
  if (g_ptr_array_find (resolution->open, pack, NULL))
    return reject_cycle (resolution, pack);

  g_ptr_array_add (resolution->open, pack);
  for (guint i = 0; areas[i] != NULL; i++)
    if (!resolve_below (resolution, areas[i]))
      return FALSE;
  if (!resolve_carried_over (resolution, pack))
    return FALSE;
  g_ptr_array_set_size (resolution->open, (int)resolution->open->len - 1);
  g_ptr_array_add (resolution->packs, pack);
  add_overlays (resolution, pack);

  return TRUE;
}

/* For an area that has overlays but no edition. */
static void
add_overlays_of (Resolution *resolution, const char *area)
{
  const GPtrArray *overlays = safeguard_editions_get_overlays (resolution->editions, area);

  for (guint i = 0; i < overlays->len; i++)
    {
      SafeguardPack *overlay = g_ptr_array_index (overlays, i);

      if (covers (overlay, resolution->day) && safeguard_pack_get_beside (overlay) == NULL)
        g_ptr_array_add (resolution->packs, overlay);
    }
}

/* The layers of an area whose only rules in force are those that it has adopted. They replace its
 * expired edition, unless that is @readopted. */
static SafeguardLayers *
resolve_adopted (Resolution *self, const char *area, SafeguardPack *readopted)
{
  g_autoptr (GPtrArray) ended = self->ended = g_ptr_array_new ();
  SafeguardLayers *layers;

  if (readopted != NULL)
    g_ptr_array_add (ended, readopted);
  if (readopted != NULL ? !resolve_layer (self, readopted) : !resolve_below (self, NATIONAL))
    return NULL;
  if (readopted == NULL)
    add_overlays_of (self, area);
  g_ptr_array_remove (ended, readopted);
  g_ptr_array_add (self->missing, NULL);
  layers = safeguard_layers_new (area, self->day, self->packs,
                                 (const char *const *)self->missing->pdata,
                                 safeguard_editions_get_known (self->editions));
  if (ended->len > 0)
    safeguard_layers_take_ended (layers, g_steal_pointer (&ended));

  return layers;
}

/* Whether @edition, which may be NULL, is used together with the rules that its area adopts. */
static gboolean
applies_after_adoption (const SafeguardPack *edition)
{
  gboolean is_left_out = edition == NULL;

  if (edition != NULL)
    safeguard_node_as_boolean (safeguard_pack_find (edition, "status.in-part.unless-adopted"), NULL,
                               &is_left_out);

  return !is_left_out;
}

/* @self has the options. The overlays of the area @over go on top, unless it is NULL. */
static SafeguardLayers *
resolve (Resolution self, const char *area, const char *over)
{
  g_autoptr (GPtrArray) packs = self.packs = g_ptr_array_new ();
  g_autoptr (GPtrArray) open = self.open = g_ptr_array_new ();
  g_autoptr (GPtrArray) missing = self.missing = g_ptr_array_new ();
  SafeguardPack *readopter = safeguard_adopts_find (self.editions, area, self.day, "edition");
  SafeguardPack *readopted = NULL, *top;

  if (self.overlaid && readopter != NULL
      && (readopted = safeguard_adopts_find_edition (self.editions, readopter, self.error)) == NULL)
    return NULL;
  /* An adopted regional pack goes between the national rules and the area's own. */
  if (readopted != NULL && !safeguard_pack_is_for_area (readopted, area)
      && (!resolve_below (&self, NATIONAL) || !resolve_layer (&self, g_steal_pointer (&readopted))))
    return NULL;
  if (self.overlaid && safeguard_adopts_find (self.editions, area, self.day, "by") != NULL
      && !applies_after_adoption (find_edition (self.editions, area, self.day)))
    return resolve_adopted (&self, area, readopted);

  top = find_layer (&self, area);
  if (top == NULL && safeguard_editions_find_area (self.editions, area) == NULL)
    {
      reject_area (self.editions, area, self.error);
      return NULL;
    }
  if (top == NULL)
    {
      reject_date (self.editions, area, self.day, self.error);
      return NULL;
    }
  if (!resolve_layer (&self, top))
    return NULL;
  if (over != NULL)
    add_overlays_of (&self, over);

  g_ptr_array_add (missing, NULL);

  return safeguard_layers_new (area, self.day, packs, (const char *const *)missing->pdata,
                               safeguard_editions_get_known (self.editions));
}

SafeguardLayers *
safeguard_editions_resolve (const SafeguardEditions *self,
                            const char *area,
                            SafeguardDayNumber day,
                            GError **error)
{
  return resolve ((Resolution){.editions = self, .day = day, .overlaid = TRUE, .error = error},
                  area, NULL);
}

SafeguardLayers *
safeguard_editions_resolve_lapsed (const SafeguardEditions *self,
                                   const char *area,
                                   SafeguardDayNumber day,
                                   gboolean overlaid,
                                   GError **error)
{
  g_autoptr (GPtrArray) ended = g_ptr_array_new ();
  Resolution asked
      = {.editions = self, .day = day, .ended = ended, .overlaid = overlaid, .error = error};
  SafeguardLayers *layers = resolve (asked, area, NULL);

  if (layers != NULL && ended->len > 0)
    safeguard_layers_take_ended (layers, g_steal_pointer (&ended));

  return layers;
}

SafeguardLayers *
safeguard_editions_resolve_national (const SafeguardEditions *self,
                                     const char *area,
                                     SafeguardDayNumber day,
                                     GError **error)
{
  /* An included area's overlays apply to its own edition. */
  gboolean held = area == NULL || safeguard_editions_find_area (self, area) != NULL
                  || safeguard_adopts_find (self, area, day, "by") != NULL;

  return resolve ((Resolution){.editions = self, .day = day, .overlaid = TRUE, .error = error},
                  NATIONAL, held ? NULL : area);
}

SafeguardLayers *
safeguard_editions_resolve_pack (const SafeguardEditions *self,
                                 const SafeguardPack *pack,
                                 SafeguardDayNumber day,
                                 GError **error)
{
  const char *area = safeguard_pack_get_area (pack);
  gboolean lapsed = safeguard_pack_is_overlay (pack) && find_edition (self, area, day) == NULL
                    && safeguard_adopts_find (self, area, day, "by") == NULL;

  if (lapsed && safeguard_editions_find_area (self, area) == NULL)
    return safeguard_editions_resolve_national (self, area, day, error);

  return lapsed ? safeguard_editions_resolve_lapsed (self, area, day, TRUE, error)
                : safeguard_editions_resolve (self, area, day, error);
}
