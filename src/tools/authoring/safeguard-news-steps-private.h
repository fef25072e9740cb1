/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-news-private.h"

/* The steps of two policies' procedures: who is responsible, their timescales, and the names of
 * their events. */
typedef struct _SafeguardNewsSteps SafeguardNewsSteps;

/* @sides must outlive the result. */
SafeguardNewsSteps *safeguard_news_steps_new (SafeguardLayers *const sides[2]);
void safeguard_news_steps_free (SafeguardNewsSteps *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNewsSteps, safeguard_news_steps_free)

/* Adds to @out the escalation stages whose `holder` is the same, but now means different people. */
void safeguard_news_steps_compare_takers (SafeguardNewsSteps *self, GPtrArray *out);
/* Whether the limit of the step @rule, such as "between-partners/mediation", differs only through
 * changed, added or removed timescales. Those are reported separately. */
gboolean safeguard_news_steps_limit_follows (const SafeguardNewsSteps *self, const char *rule);
/* Replaces the event ids in @text with their names. (transfer full) */
char *
safeguard_news_steps_say_events (const SafeguardNewsSteps *self, guint side, const char *text);
