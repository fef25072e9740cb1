/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Groups the worries that every later answer treats alike, so that a form is applied once
 * to each group, however many reports are open.
 *
 * A group's first worry is its leader, and takes the answers for all. The members share one set of
 * facts, and get the rest from the leader when they leave. So a worry must leave its group before
 * anything happens to it alone. Every member is steady: see safeguard_casework_is_steady(). */
#pragma once

#include "safeguard-concern-file-private.h"

struct _SafeguardWorryGroup
{
  SafeguardWorry *leader;
  GSequence *members; /* by position, with the leader first */
  GBytes *key;        /* NULL if an answer has changed the group since it was last compared */
};

static inline gboolean
safeguard_worry_is_follower (const SafeguardWorry *self)
{
  return self->group != NULL && self->group->leader != self;
}

/* Call it before an entry's answers are applied. A short record is quicker without groups, so this
 * does nothing until answers have looked at many worries. */
void safeguard_concern_update_groups (SafeguardConcernFile *file);
/* Each of these does nothing if @worry has no group. */
void safeguard_worry_leave_group (SafeguardConcernFile *file, SafeguardWorry *worry);
void safeguard_worry_break_up_group (SafeguardConcernFile *file, SafeguardWorry *worry);
/* Takes out the followers of @worry that are from @position on, or are dated from @day on. */
void safeguard_worry_split_group (SafeguardConcernFile *file,
                                  const SafeguardWorry *worry,
                                  guint position,
                                  SafeguardDayNumber day);
/* Reads the group of @leader again. Returns FALSE, and changes nothing, if its meaning is new. */
gboolean safeguard_worry_refresh_group (SafeguardConcernFile *file, SafeguardWorry *leader);
/* Takes out of the file's pool each worry that a later member of its group can stand for, and puts
 * the rest in order. It comes back when that may no longer be true. */
void safeguard_concern_shorten_pool (SafeguardConcernFile *file);
/* Lets a new or revised worry join a group before a later entry's answers. */
void safeguard_worry_seek_group (SafeguardConcernFile *file, SafeguardWorry *worry);
/* Call it once the entries have been read. */
void safeguard_concern_clear_groups (SafeguardConcernFile *file);
