/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"
#include "safeguard-policy-private.h"

/* A part of what a policy says, such as its levels: written as members of a JSON object. */
typedef struct
{
  const char *name;
  void (*write) (SafeguardPolicy *policy, const char *part, SafeguardJson *builder);
  gboolean in_another; /* another part includes it, so the whole policy leaves it out */
} SafeguardPolicyPart;

/* In the order in which they are shown; ends in one without a name. */
extern const SafeguardPolicyPart safeguard_policy_parts[];

/* @pack as an edition that a catalogue holds, or a layer of a policy. */
void safeguard_edition_write (const SafeguardPack *pack, SafeguardJson *builder);
/* Writes "in_part": when a short pack was read, and which document has the rest. It is null for
 * other packs. */
void safeguard_edition_write_in_part (const SafeguardPack *pack, SafeguardJson *builder);
/* Who decides what, reports, audits, agencies and money: a member each. */
void safeguard_policy_write_decisions (SafeguardPolicy *policy,
                                       const char *part,
                                       SafeguardJson *builder);
void
safeguard_policy_write_reports (SafeguardPolicy *policy, const char *part, SafeguardJson *builder);
void
safeguard_policy_write_audits (SafeguardPolicy *policy, const char *part, SafeguardJson *builder);
void safeguard_policy_write_expectations (SafeguardPolicy *policy,
                                          const char *part,
                                          SafeguardJson *builder);
void
safeguard_policy_write_agencies (SafeguardPolicy *policy, const char *part, SafeguardJson *builder);
void
safeguard_policy_write_money (SafeguardPolicy *policy, const char *part, SafeguardJson *builder);
/* "decided", "replaced" and "switched_off": what overlays do. */
void safeguard_policy_write_overlays (SafeguardPolicy *self, SafeguardJson *builder);
/* "switched_off": the clocks that layers of the @policies (of SafeguardPolicy) switch off, each
 * once. */
void safeguard_policies_write_clocks_off (const GPtrArray *policies, SafeguardJson *builder);
