/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lets a module put off an act's move, and keep each act with its own round of work. */
#pragma once

#include "safeguard-procedure-private.h"

typedef struct
{
  /* Whether @act has to wait before it moves or closes the matter, given how often each act has
   * happened in @counts. */
  gboolean (*waits) (SafeguardRecord *record,
                     const SafeguardProcedure *procedure,
                     const SafeguardActRule *act,
                     const guint *counts);
  /* The ids of the earlier acts that stop counting when @act happens, or NULL. */
  const char *const *(*list_outdated) (const SafeguardProcedure *procedure,
                                       const SafeguardActRule *act,
                                       const guint *counts);
  /* Whether @act only finishes work that has been replaced, if it follows such a decision. */
  gboolean (*is_left_over) (const SafeguardProcedure *procedure,
                            const SafeguardActRule *act,
                            const guint *counts);
} SafeguardActWaits;

/* Whether @act has happened in @record, and is waiting. */
gboolean safeguard_act_is_waiting (SafeguardRecord *record,
                                   const SafeguardProcedure *procedure,
                                   guint act,
                                   const guint *counts);
/* Applies the static @rule to every record of @record_type. Call it when the class is set up. */
void safeguard_act_waits_register (GType record_type, const SafeguardActWaits *rule);
