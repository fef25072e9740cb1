/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The pictures of answers that the JSON interface has put together. */
#pragma once

#include <safeguard/safeguard.h>

/* Draws @part, which may be @answer itself, under the summary of @answer. Returns NULL if there is
 * nothing to draw. (transfer full) */
char *safeguard_answer_draw_part (SafeguardRuling *answer, SafeguardRuling *part);
/* Draws @list, whose diary entries must still exist. @from, @to and @at are as for
 * safeguard_diary_to_svg(). (transfer full) */
char *safeguard_answer_draw_list (SafeguardDueList *list,
                                  const GDate *from,
                                  const GDate *to,
                                  GDateTime *at);
