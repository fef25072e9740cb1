/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-private.h"

/* What a question means by a name that the policy does not list. Each function returns NULL unless
 * exactly one thing fits. The answer must then say what the name was taken to mean. */

/* Whether @name has every significant word of @said in any form, or has it as its initials. */
gboolean safeguard_name_has_words (const char *name, const char *said);
/* The group whose chair @said asks for, as in "chair of the LSCB". */
const SafeguardBody *safeguard_near_chaired_group (SafeguardGovernance *self, const char *said);
/* The id of a group, an agency or a post. */
const char *safeguard_near_office (SafeguardGovernance *self, const char *said);
/* (transfer full) */
char *safeguard_near_act (const SafeguardGovernance *self, const char *said);
/* The matter of a rule about @act, or about any act if that is NULL. @listed is the result of
 * safeguard_rights_understand_matter(). Returns NULL if @listed needs no correction. */
const char *safeguard_near_matter (const SafeguardGovernance *self,
                                   const char *act,
                                   const char *said,
                                   const char *listed);
/* Like safeguard_name_has_words(), but a word such as "team" must be in @name too. */
gboolean safeguard_name_has_every_word (const char *name, const char *said);
