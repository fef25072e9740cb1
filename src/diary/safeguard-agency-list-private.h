/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What is particular to one agency in a diary: its name in a menu, and its own calendar. */
#pragma once

#include <safeguard/safeguard-diary.h>

/* The name of each agency or post that owns or shares a task, once each and in order. The diary
 * must have been filled with an owner cache. (transfer full) */
char **safeguard_diary_list_agencies (SafeguardDiary *self);

/* Like safeguard_diary_update_icalendar(), with only the events on @agency's own list. It cancels
 * no other owner's event. If @agency is NULL, the calendar is everyone's. */
char *safeguard_diary_update_agency_icalendar (SafeguardDiary *self,
                                               const char *agency,
                                               const char *earlier,
                                               const GDate *from,
                                               const GDate *to,
                                               GDateTime *stamp,
                                               GError **error);
