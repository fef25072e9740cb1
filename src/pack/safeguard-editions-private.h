/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* All packs that are held, ordered by area and by the day they come into force. Immutable once all
 * packs are added. */
typedef struct _SafeguardEditions SafeguardEditions;

/* The last date on which a pack is in force. A pack with no end never expires. */
static inline SafeguardDayNumber
safeguard_last_day_of (const SafeguardPack *pack)
{
  SafeguardDayNumber to = safeguard_pack_get_to (pack);

  return to != 0 ? to : G_MAXUINT32;
}

SafeguardEditions *safeguard_editions_new (void);
SafeguardEditions *safeguard_editions_ref (SafeguardEditions *self);
void safeguard_editions_unref (SafeguardEditions *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardEditions, safeguard_editions_unref)

/* Takes a reference to @pack. If two packs share an id, or two editions of an area overlap, the one
 * with higher precedence is used. A tie is reported. An overlay applies above the area's overlays
 * that were added earlier. */
void safeguard_editions_add (SafeguardEditions *self, SafeguardPack *pack, SafeguardIssueLog *log);
/* A copy in which @pack replaces the one with its id. If it is a draft and not an overlay, it also
 * replaces its area's editions on the same dates. The cost depends only on the number of that
 * area's packs, unless @self is itself such a copy. (transfer full) */
SafeguardEditions *safeguard_editions_with (SafeguardEditions *self,
                                            SafeguardPack *pack,
                                            gboolean is_draft,
                                            SafeguardIssueLog *log);
/* Whether an area is known, although it has no pack. */
typedef gboolean (*SafeguardKnowsArea) (const char *area);
/* Reports overlays for an unknown area. Call it once all packs are added. */
void safeguard_editions_check_overlays (const SafeguardEditions *self,
                                        SafeguardKnowsArea knows,
                                        SafeguardIssueLog *log);
/* The bundled and installed packs in order, including any that another pack replaces. Borrowed. */
const GPtrArray *safeguard_editions_peek_standing (const SafeguardEditions *self);
/* Editions come first, by area and date. Overlays follow in the order in which they were added. */
guint safeguard_editions_get_n_packs (const SafeguardEditions *self);
SafeguardPack *safeguard_editions_get_pack (const SafeguardEditions *self, guint index);
/* The edition or the overlay with this id, borrowed, or NULL. */
SafeguardPack *safeguard_editions_find (const SafeguardEditions *self, const char *id);
/* The editions of an area by the first day in force, and its overlays as they were added; borrowed,
 * empty if nothing is held. */
const GPtrArray *safeguard_editions_get_of (const SafeguardEditions *self, const char *area);
const GPtrArray *safeguard_editions_get_overlays (const SafeguardEditions *self, const char *area);
/* The moment of as_known(), or G_MAXINT64. */
gint64 safeguard_editions_get_known (const SafeguardEditions *self);
/* The areas, each once, in alphabetical order; (transfer container), ends in NULL. */
const char **safeguard_editions_get_areas (const SafeguardEditions *self);
/* The editions' own string for an area, or NULL if none is for it. Hidden editions and those of any
 * date count. Borrowed. */
const char *safeguard_editions_find_area (const SafeguardEditions *self, const char *area);
/* Leaves out the editions that were published after @known, so that they do not end earlier ones.
 * (transfer full) */
SafeguardEditions *safeguard_editions_as_known (const SafeguardEditions *self, gint64 known);

/* The layers for @area on @day: its own edition, and each area that it builds on, in its edition of
 * the same day, each with the overlays on its area that are in force. Errors: unknown-area,
 * no-edition (naming the nearest), layer-cycle. */
SafeguardLayers *safeguard_editions_resolve (const SafeguardEditions *self,
                                             const char *area,
                                             SafeguardDayNumber day,
                                             GError **error);
/* The national rules, with the overlays for @area, which has no pack. */
SafeguardLayers *safeguard_editions_resolve_national (const SafeguardEditions *self,
                                                      const char *area,
                                                      SafeguardDayNumber day,
                                                      GError **error);
/* As resolve(), but if nothing is in force on @day, it uses the last expired edition above that
 * date's other layers. See safeguard_layers_lapse(). Overlays are left out unless @overlaid. */
SafeguardLayers *safeguard_editions_resolve_lapsed (const SafeguardEditions *self,
                                                    const char *area,
                                                    SafeguardDayNumber day,
                                                    gboolean overlaid,
                                                    GError **error);
/* The layers on @day that include @pack, which must be among the editions. An overlay applies to
 * whichever edition its area then uses, even an expired one. */
SafeguardLayers *safeguard_editions_resolve_pack (const SafeguardEditions *self,
                                                  const SafeguardPack *pack,
                                                  SafeguardDayNumber day,
                                                  GError **error);
