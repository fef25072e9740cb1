/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-private.h"

struct _SafeguardProvision
{
  GObject parent_instance;

  const char *section; /* a static string */
  char *id;
  char *name;
  GHashTable *values; /* key -> vector of texts */
  GListModel *citations;
  SafeguardDayNumber last_day; /* a sunset's date, or 0 */
  guint months;                /* the interval between submissions, or 0 if on request */
  gboolean meets;              /* of a grade: whether it meets a standard */
};

/* Reads a rule's name, citations and values under @keys, apart from the keys that all rules share.
 * @section must be static. Errors go in @log. (transfer full) */
SafeguardProvision *safeguard_provision_read (const char *section,
                                              const char *const *keys,
                                              const SafeguardRule *rule,
                                              const SafeguardGaps *gaps,
                                              SafeguardIssueLog *log);
/* (transfer container): the provisions of a section, in the order of the documents. */
GPtrArray *safeguard_provisions_list (const SafeguardAssuranceRules *self, const char *section);
/* NULL with UNKNOWN_ROW and the nearest. Borrowed. */
SafeguardProvision *safeguard_provisions_find (const SafeguardAssuranceRules *self,
                                               const char *section,
                                               const char *id,
                                               GError **error);
/* The only or first value, or NULL. */
const char *safeguard_provision_get_value (SafeguardProvision *self, const char *key);
/* "partners" or "relevant-agencies". */
gboolean safeguard_provision_is_of_all (const char *id);
/* The ids of the agencies under @key, such as "by". It expands "partners" and "relevant-agencies".
 * (transfer container) */
GPtrArray *safeguard_provision_list_agencies (const SafeguardAssuranceRules *self,
                                              SafeguardProvision *provision,
                                              const char *key);

struct _SafeguardAssurance
{
  SafeguardRecord parent_instance;

  SafeguardGovernance *governance;
  char *id;
  SafeguardDayNumber from;
  SafeguardDayNumber to;
};

struct _SafeguardAssuranceClass
{
  SafeguardRecordClass parent_class;
};

/* One period of a recurring duty, such as a quarter. */
typedef struct
{
  SafeguardDayNumber from;
  SafeguardDayNumber to;
} SafeguardPeriod;

/* Divides the window into SafeguardPeriod items of that many months, from its first day.
 * (transfer full) */
GArray *safeguard_periods_list (SafeguardDayNumber from, SafeguardDayNumber to, guint months);
