/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The standards and grades of a section 11 or section 175 audit. They come from the event that
 * opens it, or otherwise from the policy. */
#pragma once

#include "safeguard-assurance-private.h"
#include "safeguard-roster-private.h"

#define SAFEGUARD_AUDIT_MAX_STANDARDS 100
#define SAFEGUARD_AUDIT_MAX_GRADES 20

typedef struct
{
  char *field; /* the field of an event that gives its grade */
  SafeguardProvision *provision;
} SafeguardAuditStandard;

typedef struct
{
  char *id;
  char *name;
  gboolean meets; /* the standard */
} SafeguardAuditGrade;

typedef struct
{
  SafeguardGovernance *governance; /* NULL if the policy has no such rules */
  SafeguardEvent *opened;
  const char *under;           /* "section-11" or "section-175" */
  const char *title;           /* "Section 11 audit" */
  GArray *standards;           /* of SafeguardAuditStandard */
  GArray *grades;              /* of SafeguardAuditGrade, best first */
  GListModel *citations;       /* of the standards; NULL unless they are from the policy */
  GListModel *grade_citations; /* the same for the grades */
  char *overseer;              /* the name of the group that oversees the audit, or NULL */
  GHashTable *positions;       /* from the field of a standard to its position + 1 */
} SafeguardAuditScheme;

/* The values of the field "under", and their titles. Each ends in NULL. */
extern const char *const safeguard_audit_duties[];
extern const char *const safeguard_audit_titles[];

/* @governance may be NULL. An error has the field of @opened as its path. */
SafeguardAuditScheme *safeguard_audit_scheme_new (SafeguardGovernance *governance,
                                                  SafeguardEvent *opened,
                                                  GError **error);
void safeguard_audit_scheme_free (SafeguardAuditScheme *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardAuditScheme, safeguard_audit_scheme_free)

static inline const SafeguardAuditStandard *
safeguard_audit_scheme_get_standard (const SafeguardAuditScheme *self, guint position)
{
  return &g_array_index (self->standards, SafeguardAuditStandard, position);
}

static inline const SafeguardAuditGrade *
safeguard_audit_scheme_get_grade (const SafeguardAuditScheme *self, guint position)
{
  return &g_array_index (self->grades, SafeguardAuditGrade, position);
}

/* Each accepts NULL, and returns NULL if there is no such standard or grade. */
const SafeguardAuditStandard *
safeguard_audit_scheme_find_standard (const SafeguardAuditScheme *self, const char *field);
const SafeguardAuditGrade *safeguard_audit_scheme_find_grade (const SafeguardAuditScheme *self,
                                                              const char *id);
/* Whether the field @name of a return or a moderation can only be meant as a standard. */
gboolean safeguard_audit_field_is_standard (const char *name);

/* The form of a name in ids. Look it up in a safeguard_name_table_new(). It is empty if
 * @name has no letter or digit. (transfer full) */
char *safeguard_audit_scheme_make_key (const SafeguardAuditScheme *self, const char *name);
/* The same, but if @agencies lacks that key and has one other name for the same safeguarding
 * partner, this returns that one's key. (transfer full) */
char *safeguard_audit_scheme_find_key (const SafeguardAuditScheme *self,
                                       GHashTable *agencies,
                                       const SafeguardRoster *asked,
                                       const char *name);
/* Adds an agency to @asked, which borrows @key. */
void safeguard_audit_scheme_add_asked (const SafeguardAuditScheme *self,
                                       SafeguardRoster *asked,
                                       const char *name,
                                       const char *key);
/* The name of the actor whose id is @name, or otherwise @name. */
const char *safeguard_audit_scheme_name_agency (const SafeguardAuditScheme *self, const char *name);

/* The strings in the field @name of @event. Borrowed. (transfer container) */
GPtrArray *safeguard_audit_list_texts (SafeguardEvent *event, const char *name);
/* Sets an error whose path is @field, which may be NULL. Returns FALSE. */
gboolean safeguard_audit_error (GError **error,
                                SafeguardError code,
                                const char *field,
                                const char *message,
                                const char *remedy);
