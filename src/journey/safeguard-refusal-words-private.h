/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises a rejected name of an event that says that something was refused. An error must not
 * lead from such a name to the event for an accepted referral. */
#pragma once

#include <glib.h>

typedef enum
{
  SAFEGUARD_REFUSAL_NONE,
  SAFEGUARD_REFUSAL_OF_REFERRAL,       /* by children's social care */
  SAFEGUARD_REFUSAL_OF_OTHER_REFERRAL, /* by another service or the family, or not yet accepted */
  SAFEGUARD_REFUSAL_OF_SOMETHING_ELSE,
} SafeguardRefusal;

SafeguardRefusal safeguard_refusal_read (const char *name);
/* The id of the event that records that social care accepted a referral, or refused it. */
const char *safeguard_refusal_get_event (gboolean was_accepted);
