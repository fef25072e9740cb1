/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-news-private.h"

/* The steps of the procedures of two policies as the packs write them: who takes each, which time
 * limits it runs under, and what people call its events. */
typedef struct _SafeguardNewsSteps SafeguardNewsSteps;

/* @sides outlive it. */
SafeguardNewsSteps *safeguard_news_steps_new (SafeguardLayers *const sides[2]);
void safeguard_news_steps_free (SafeguardNewsSteps *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNewsSteps, safeguard_news_steps_free)

/* Adds to @out the steps of a disagreement that have the same holder and are taken by others. */
void safeguard_news_steps_compare_takers (SafeguardNewsSteps *self, GPtrArray *out);
/* Whether the limit of the step @rule, "between-partners/mediation", differs only by time limits
 * that were altered, came or went: those are told by themselves. */
gboolean safeguard_news_steps_limit_follows (const SafeguardNewsSteps *self, const char *rule);
/* @text with what people call them in place of the ids of events; (transfer full) */
char *
safeguard_news_steps_say_events (const SafeguardNewsSteps *self, guint side, const char *text);
