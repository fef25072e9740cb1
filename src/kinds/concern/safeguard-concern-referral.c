/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The event `referral-details`: consent and the family's strengths. */
#include "safeguard-concern-internal.h"

SafeguardFields *
safeguard_referral_details_describe (void)
{
  SafeguardFields *fields
      = safeguard_fields_for (SAFEGUARD_EVENT_REFERRAL_DETAILS, "Record consent and strengths");
  SafeguardField *consent = safeguard_fields_add (
      fields, "consent", "Has the family agreed to you asking for help?", SAFEGUARD_FIELD_CHOICE);

  consent->description = g_strdup ("You do not need their agreement to protect a child.");
  safeguard_field_add_choice (consent, "given", "Yes");
  safeguard_field_add_choice (consent, "refused", "No");
  safeguard_field_add_choice (consent, "not-asked", "Not asked yet");
  safeguard_field_add_choice (consent, "not-safe", "It is not safe to ask");
  safeguard_fields_add (fields, "strengths", "What is going well for the child and family?",
                        SAFEGUARD_FIELD_TEXT);

  return fields;
}
