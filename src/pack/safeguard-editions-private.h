/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* All packs that are held, ordered by area and by the day they come into force. Immutable once all
 * packs are added. */
typedef struct _SafeguardEditions SafeguardEditions;

/* The last day on which a pack is in force; one without an end is for ever. */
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

/* References @pack. Of two packs with one id the one of higher precedence is held; of two editions
 * of an area that are in force on the same days, it answers for those. Complains where neither is
 * higher. An overlay stands on the overlays of its area that were added before. */
void safeguard_editions_add (SafeguardEditions *self, SafeguardPack *pack, SafeguardIssueLog *log);
/* The same with @pack in the place of the one with its id; a draft that is no overlay also takes
 * the place of all that is held of its area on the same days. What it takes grows with the packs of
 * that area, not with all that are held. (transfer full) */
SafeguardEditions *safeguard_editions_with (SafeguardEditions *self,
                                            SafeguardPack *pack,
                                            gboolean is_draft,
                                            SafeguardIssueLog *log);
/* Once all packs are added: complains of overlays on an area that no edition is of. */
/* Whether people may know an area of which no pack is held. */
typedef gboolean (*SafeguardKnowsArea) (const char *area);
void safeguard_editions_check_overlays (const SafeguardEditions *self,
                                        SafeguardKnowsArea knows,
                                        SafeguardIssueLog *log);
/* What would be added if no pack had been given, in its order: those of the library and those that
 * are installed, also where another has taken their place. Borrowed. */
const GPtrArray *safeguard_editions_peek_standing (const SafeguardEditions *self);
/* Of editions, by area and day, and then of overlays, as they were added. */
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
/* The area as the editions have it, those of other days and hidden ones too; borrowed; NULL if none
 * is of that area. */
const char *safeguard_editions_find_area (const SafeguardEditions *self, const char *area);
/* The editions without those that were published after @known, which have ended none before them;
 * (transfer full). */
SafeguardEditions *safeguard_editions_as_known (const SafeguardEditions *self, gint64 known);

/* The layers for @area on @day: its own edition, and each area that it builds on, in its edition of
 * the same day, each with the overlays on its area that are in force. Errors: unknown-area,
 * no-edition (naming the nearest), layer-cycle. */
SafeguardLayers *safeguard_editions_resolve (const SafeguardEditions *self,
                                             const char *area,
                                             SafeguardDayNumber day,
                                             GError **error);
/* The national rules with the overlays that @area has, of which no pack is held, on top. */
SafeguardLayers *safeguard_editions_resolve_national (const SafeguardEditions *self,
                                                      const char *area,
                                                      SafeguardDayNumber day,
                                                      GError **error);
/* As resolve; but where nothing is in force on @day, the last edition that ran out before it
 * answers for what is the area's own, on the other layers of @day, once they have lapsed: see
 * safeguard_layers_lapse(). @overlaid: FALSE leaves all overlays out. */
SafeguardLayers *safeguard_editions_resolve_lapsed (const SafeguardEditions *self,
                                                    const char *area,
                                                    SafeguardDayNumber day,
                                                    gboolean overlaid,
                                                    GError **error);
/* What answers on @day once @pack, which is among the editions, is a part of it. An overlay lies
 * upon whatever answers for its area then, be it an edition that has run out. */
SafeguardLayers *safeguard_editions_resolve_pack (const SafeguardEditions *self,
                                                  const SafeguardPack *pack,
                                                  SafeguardDayNumber day,
                                                  GError **error);
