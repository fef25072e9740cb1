/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-news-private.h"
#include "safeguard-policy-difference-private.h"

/* Names the subject of a difference, such as "Rapid review". @about starts with the @kind of
 * aspect. @term is the part that differs, and @begun is the start that a date is counted from.
 * Those two may be NULL. (transfer full) */
char *safeguard_news_say_subject (SafeguardAspect aspect,
                                  const char *about,
                                  const char *kind,
                                  const char *term,
                                  const char *begun);
/* Describes differences with one @code in a sentence. @signs (of char *) are the facts that they
 * apply to, one each unless @are_several. If @are_sets, it lists additions and removals. @risen has
 * the signs of harm that now carry more weight, and may be NULL. (transfer full) */
char *safeguard_news_say_item (const SafeguardNewsItem *item,
                               const char *code,
                               const GPtrArray *signs,
                               gboolean are_several,
                               gboolean are_sets,
                               const GPtrArray *risen);
