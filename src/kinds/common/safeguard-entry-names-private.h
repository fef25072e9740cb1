/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Checks the agencies, posts and people that entries name. */
#pragma once

#include "area/safeguard-kind-private.h"
#include "safeguard-actors-private.h"

/* --- safeguard-listed-agencies.c */

/* Whether the `agencies` in @fields, which may be NULL, has text that may be several names. */
gboolean safeguard_agencies_may_be_listed (const SafeguardNode *fields);
/* A copy of the @fields of an event of @type, with `agencies` as a list. It is NULL if there is
 * nothing to divide. @earlier has the names that are known. It sets @is_guess if the text could
 * have been read another way. (transfer full) */
SafeguardDocument *safeguard_agencies_divide (SafeguardAreaRecord *earlier,
                                              const char *type,
                                              const SafeguardNode *fields,
                                              gboolean *is_guess);

/* --- safeguard-separate-posts.c */

typedef struct
{
  const char *person, *post; /* either may be NULL */
} SafeguardPostHolder;

/* Adds a notice if one of @holders is both the chair and the scrutineer. */
void safeguard_plan_check_separate_posts (SafeguardPlan *plan, const GArray *holders);

/* --- safeguard-stray-names.c */

/* Names that are accepted, but match nobody. */

/* For a new event. Fails with UNKNOWN_ACTOR if @field has a likely typo for a role. */
gboolean safeguard_stray_names_check (const SafeguardActors *actors,
                                      SafeguardEvent *event,
                                      const char *field,
                                      GError **error);
/* If the result's meeting lacks a quorum, names the entries that counted for no agency. */
void safeguard_stray_names_warn_quorum (SafeguardResult *result);
/* Warns about the SafeguardOrganisations in @strays, if there are any. Their names go between
 * @before and @after, and the fix follows. */
void safeguard_stray_names_warn (SafeguardResult *result,
                                 const SafeguardActors *actors,
                                 const GPtrArray *strays,
                                 const char *before,
                                 const char *after);
