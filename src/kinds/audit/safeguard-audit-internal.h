/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "area/safeguard-kind-private.h"
#include "safeguard-audit-private.h"

/* The first event "opened" in @events, or NULL. */
SafeguardEvent *safeguard_audit_find_opened (const GPtrArray *events);
/* The scheme that @opened gives under @policy. An error names the field. */
SafeguardAuditScheme *
safeguard_audit_read_scheme (SafeguardPolicy *policy, SafeguardEvent *opened, GError **error);

const char *safeguard_audit_get_event_title (SafeguardAuditEventType type);
/* The fields of @type. @scheme is NULL for "opened", and only then. (transfer full) */
SafeguardFields *safeguard_audit_fields_new (const SafeguardAuditScheme *scheme,
                                             SafeguardAuditEventType type);

/* The functions of the kind. */
SafeguardFields *
safeguard_audit_describe (const SafeguardContext *context, const char *type, GError **error);
gboolean safeguard_audit_check (const SafeguardContext *context,
                                SafeguardEvent *event,
                                SafeguardEvent *replaced,
                                GError **error);
void safeguard_audit_free_state (gpointer state);
/* @audit is NULL until it is opened. */
void safeguard_audit_propose (const SafeguardAudit *audit, SafeguardPlan *plan);
