/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-progress-private.h"

/* The lead safeguarding partners' own stage, or SAFEGUARD_NO_STAGE. */
int safeguard_procedure_find_lead_partners (const SafeguardProcedure *procedure);
/* Whether @name means the lead safeguarding partners, who have no stage in @procedure. */
gboolean safeguard_procedure_lacks_named_leads (const SafeguardProcedure *procedure,
                                                const char *name);
/* Whether @stage is the model's extra one, which exists only once the partners are split. */
gboolean safeguard_procedure_is_split_stage (const SafeguardProcedure *procedure, int stage);
