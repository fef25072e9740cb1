/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-json-private.h"
#include "safeguard-explanation-private.h"

/* A point that a pack's documents leave open. */
typedef struct
{
  char *id;
  char *where; /* "governance/risks", or NULL */
  char *says;
  char **could_be;
  GListModel *citations;
} SafeguardDeclaredGap;

/* Borrowed: of SafeguardDeclaredGap. */
const GPtrArray *safeguard_gaps_list (const SafeguardGaps *self);
/* Whether @gaps, a list of SafeguardGap, has that id. */
gboolean safeguard_gaps_are_told (const GPtrArray *gaps, const char *id);
SafeguardReading *safeguard_reading_new (const char *id, const char *answer);
/* @readings: (transfer full), a list of SafeguardReading; @citations: borrowed. */
SafeguardGap *
safeguard_gap_new (const char *id, const char *says, GListModel *readings, GListModel *citations);
void safeguard_gap_write (gpointer gap, SafeguardJson *builder);
