/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-news-private.h"
#include "safeguard-policy-difference-private.h"

/* "Rapid review", "Seat "Police", its deputy": of what a difference is @about, which begins with
 * the
 * @kind of its aspect, and which @term of that or the day for what is @begun; these two may be
 * NULL. (transfer full) */
char *safeguard_news_say_subject (SafeguardAspect aspect,
                                  const char *about,
                                  const char *kind,
                                  const char *term,
                                  const char *begun);
/* The sentence of differences of one @code. @signs, of char *, are the facts with which they hold,
 * each one fact unless they @are_several; values that @are_sets are told by what came and went. Of
 * signs of harm, those in @risen, which may be NULL, went to where they count for more. (transfer
 * full) */
char *safeguard_news_say_item (const SafeguardNewsItem *item,
                               const char *code,
                               const GPtrArray *signs,
                               gboolean are_several,
                               gboolean are_sets,
                               const GPtrArray *risen);
