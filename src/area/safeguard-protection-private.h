/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Defines lost protection, by comparing two results of one record. */
#pragma once

#include "safeguard-area-record-private.h"
#include "safeguard-plan-private.h"

/* Protection is danger, a warning about the family, a task for today, a deadline or an open stage.
 * The items are borrowed from the result that had them, and are in order of rank. */
typedef struct
{
  gboolean has_danger, has_warning;
  GPtrArray *tasks; /* of SafeguardItemParts */
  /* The same for parts of a task, such as seeing the child again. Alone, they are not a loss. */
  GPtrArray *parts;
  GPtrArray *stages; /* the names of those, such as a plan, that lost the entry that began them */
} SafeguardLostProtection;

/* The protection that @from has and @to lacks. Both are results of @record, or of a trial copy. */
SafeguardLostProtection safeguard_lost_protection_find (const SafeguardAreaRecord *record,
                                                        SafeguardResult *from,
                                                        SafeguardResult *to);
/* The same, for a caller that already has the record's @types. */
SafeguardLostProtection safeguard_lost_protection_find_with (const SafeguardRowTypes *types,
                                                             SafeguardResult *from,
                                                             SafeguardResult *to);
gboolean safeguard_lost_protection_has_any (const SafeguardLostProtection *self);
void safeguard_lost_protection_clear (SafeguardLostProtection *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardLostProtection, safeguard_lost_protection_clear)

typedef enum
{
  SAFEGUARD_WORK_ANY,        /* danger, a warning about the family, an open case or a task */
  SAFEGUARD_WORK_PROTECTION, /* see SafeguardLostProtection */
  SAFEGUARD_WORK_ENDED,      /* the same, but only a task that the other result has ended */
} SafeguardWork;

/* Whether @from has @work that @to lacks. */
gboolean safeguard_work_is_lost (const SafeguardRowTypes *types,
                                 SafeguardResult *from,
                                 SafeguardResult *to,
                                 SafeguardWork work);
/* The ids of the entries that started the tasks that protect, by rank. (transfer full) */
GStrv safeguard_protection_list_rows (SafeguardResult *result);
/* The item's id without its row, because either of two rows may have started it. (transfer full) */
char *safeguard_item_name_step (const SafeguardItemParts *item);
