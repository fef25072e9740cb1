/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-adoption-private.h"
#include "safeguard-rule-paths-private.h"

/* The short forms of an overlay are rewritten as ordinary keys before the layers are compiled. Each
 * new node has the position of the text that it came from, so errors point at the author's line. */

/* Expands every overlay in @layers. Changes to rules of the adopted model are made in @adopted,
 * which may be NULL. @kin has every pack that a node may come from. */
void safeguard_short_expand (SafeguardLayers *layers,
                             SafeguardAmendment *adopted,
                             const SafeguardModels *models,
                             GPtrArray *kin,
                             SafeguardIssueLog *log);

/* --- for the files that expand each subject. Paths have the form "governance/bodies/executive". */

typedef struct
{
  SafeguardLayers *layers;
  SafeguardAmendment **amended; /* for each layer, once something is changed in it */
  guint layer;                  /* of the overlay that is being expanded */
  SafeguardAmendment *own;      /* that overlay */
  SafeguardAmendment *adopted;  /* may be NULL */
  const SafeguardModels *models;
  guint n_expanded;
  SafeguardIssueLog *log;
} SafeguardShort;

/* Each finds the node at @path, or returns NULL: in the overlay, in the highest layer below it, in
 * the adopted model, in any of those three, and in the latest model. */
SafeguardNode *safeguard_short_find_own (SafeguardShort *self, const char *path);
const SafeguardNode *safeguard_short_find_below (SafeguardShort *self, const char *path);
SafeguardNode *safeguard_short_find_adopted (SafeguardShort *self, const char *path);
const SafeguardNode *safeguard_short_find (SafeguardShort *self, const char *path);
const SafeguardNode *safeguard_short_find_model (SafeguardShort *self, const char *path);

/* The tree of the overlay or of a layer below it. */
const SafeguardNode *safeguard_short_get_root (SafeguardShort *self, guint layer);
/* "Team managers" as "team-managers". (transfer full) */
char *safeguard_short_make_id (const char *name);
/* The number that @text starts with, in figures or words, or 0. @rest is what follows it. */
guint safeguard_short_read_count (const char *text, const char **rest);
/* "within a working week" as "5 working days". (transfer full) */
char *safeguard_short_tidy_limit (const char *text);
/* Whether a stage's @limit is only a length, without a phrase such as "from the start". */
gboolean safeguard_short_is_plain_limit (const char *limit);
/* Counts one short form. Returns FALSE, with an error, if the overlay has too many. */
gboolean safeguard_short_count (SafeguardShort *self, const SafeguardNode *at);

/* The section at @path in @pack, which is added if it is missing. */
SafeguardNode *
safeguard_short_add_section (SafeguardAmendment *pack, const char *path, const SafeguardNode *at);
/* Adds the empty rule @id to the section at @path in @pack, in place of one with the same id. */
SafeguardNode *safeguard_short_add_rule (SafeguardAmendment *pack,
                                         const char *path,
                                         const char *id,
                                         const SafeguardNode *at);
/* Makes the overlay the source of @rule. */
void safeguard_short_cite (SafeguardShort *self, SafeguardNode *rule, const SafeguardNode *at);
/* Gives @rule the keys of @base that it lacks, apart from `id`, `cite` and those in @without. */
void safeguard_short_inherit (SafeguardShort *self,
                              SafeguardNode *rule,
                              const SafeguardNode *base,
                              const char *const *without);
/* Makes a copy of a node of the model count as written at @at, without the model's citations. */
void safeguard_short_claim (SafeguardShort *self, SafeguardNode *copy, const SafeguardNode *at);
/* Drops the unit at @path from the local layers below, with its gaps and its timescales. */
void safeguard_short_replace_below (SafeguardShort *self, const char *path);
/* The same, apart from the timescales whose paths are in @kept, and the gaps about a path in it. */
void safeguard_short_replace_below_except (SafeguardShort *self,
                                           const char *path,
                                           const GPtrArray *kept);
/* The list of stages in a process, if it has any short form; otherwise NULL. */
const SafeguardNode *safeguard_short_find_stages (const SafeguardNode *ladder);
/* "Team managers" as "the team managers", and "A director" as "a director". An abbreviation or a
 * title keeps its capitals. (transfer full) */
char *safeguard_short_name_holder (const char *written);
/* The name of the timescale for stage @number, which is called @who. (transfer full) */
char *safeguard_short_name_timescale (guint number, const char *who, gboolean is_last);

/* The id of the actor that has @name as its id or as one of its names; or NULL. */
const char *safeguard_short_find_actor (SafeguardShort *self, const char *name);
/* Declares an actor, unless there is one with this id. */
void safeguard_short_add_actor (SafeguardShort *self,
                                const char *id,
                                const char *name,
                                const SafeguardNode *at);
/* Fills the empty map @quorum with the rows for @phrase. @otherwise and @size may be NULL. */
gboolean safeguard_short_read_quorum (SafeguardShort *self,
                                      SafeguardNode *quorum,
                                      const SafeguardNode *phrase,
                                      const SafeguardNode *otherwise,
                                      const SafeguardNode *size);

void safeguard_short_expand_actors (SafeguardShort *self);
void safeguard_short_expand_levels (SafeguardShort *self);
void safeguard_short_expand_groups (SafeguardShort *self);
void safeguard_short_expand_stages (SafeguardShort *self);
void safeguard_short_expand_timescales (SafeguardShort *self);
