/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the headings, contributors and reserves that a fund's rules do not list. */
#include "safeguard-funding-add-names-private.h"

#include "safeguard-successors-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-keys-private.h"
#include "safeguard-list-private.h"
#include "safeguard-misspelt-partners-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-reserves-private.h"
#include "safeguard-short-private.h"
#include "safeguard-summary-private.h"

#include <string.h>
#include "safeguard-payers-private.h"

#define MAX_ADDED 200
#define MAX_NAME_BYTES 200
/* The sub-total that a new contributor's money is listed under, if the fund has it. */
#define CONTRIBUTIONS "contributions"

/* A name is kept as it was written. An id gets spaces. (transfer full) */
static char *
make_name (const char *said, const char *id)
{
  char *name = g_strstrip (g_strdup (said));

  return strcmp (name, id) == 0 ? g_strdelimit (name, "-", ' ') : name;
}

static gboolean
check_new (const SafeguardFunding *self,
           const char *said,
           const char *id,
           SafeguardError code,
           GError **error)
{
  if (*id == '\0' || strlen (said) > MAX_NAME_BYTES)
    safeguard_error_set_with_remedy (
        error, code, NULL,
        "Give a name of up to " G_STRINGIFY (
            MAX_NAME_BYTES) " characters that includes a letter from A to Z or a digit.",
        "this name cannot be used");
  else if (self->n_added >= MAX_ADDED)
    {
      g_autofree char *message = g_strdup_printf (
          "a fund can have up to %d headings and contributors of its own", MAX_ADDED);
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_TOO_LARGE, NULL, message, "Group the entries under fewer names.");

      safeguard_error_set_issue (error, issue);
    }
  else
    return TRUE;

  return FALSE;
}

/* --- copying */

static gpointer
copy_heading (gconstpointer item, gpointer unused)
{
  SafeguardHeading *copy = g_memdup2 (item, sizeof *copy);

  copy->id = g_strdup (copy->id);
  copy->name = g_strdup (copy->name);
  copy->also = g_strdupv (copy->also);
  if (copy->citations != NULL)
    g_object_ref (copy->citations);

  return copy;
}

gpointer
safeguard_contributor_copy (gconstpointer item, gpointer unused)
{
  SafeguardContributor *copy = g_memdup2 (item, sizeof *copy);

  copy->id = g_strdup (copy->id);
  copy->name = g_strdup (copy->name);
  copy->also = g_strdupv (copy->also);
  if (copy->citations != NULL)
    g_object_ref (copy->citations);

  return copy;
}

static gpointer
copy_reserve (gconstpointer item, gpointer unused)
{
  return safeguard_reserve_rule_copy (item);
}

/* Replaces @self with a copy that may be changed, and is about to gain @n_new names. */
static void
unshare (SafeguardFunding **self, guint n_new)
{
  g_autoptr (SafeguardFunding) old = *self;
  SafeguardFunding *copy = safeguard_funding_on (old, old->layers);

  if (old->n_added > 0)
    g_set_object (&copy->whole, old->whole);
  copy->headings = g_ptr_array_copy (old->headings, copy_heading, NULL);
  copy->contributors = g_ptr_array_copy (old->contributors, safeguard_contributor_copy, NULL);
  copy->reserves = g_ptr_array_copy (old->reserves, copy_reserve, NULL);
  copy->n_added = old->n_added + n_new;
  *self = copy;
}

/* --- headings */

static int
add_heading (SafeguardFunding *self,
             const char *id,
             const char *name,
             SafeguardAccountKind kind,
             GListModel *citations)
{
  SafeguardHeading heading
      = {.id = (char *)id, .kind = kind, .under = SAFEGUARD_NO_HEADING, .citations = citations};
  g_autofree char *capitalised = safeguard_summary_make_sentence (name);

  heading.name = capitalised;
  g_ptr_array_add (self->headings, copy_heading (&heading, NULL));

  return (int)self->headings->len - 1;
}

static gboolean
takes_money (const SafeguardFunding *self, int position, SafeguardAccountKind kind)
{
  const SafeguardHeading *heading = safeguard_funding_get_heading (self, (guint)position);

  return heading->kind == kind && !heading->is_group;
}

static gboolean
is_called (const SafeguardHeading *heading, const char *id)
{
  g_autofree char *own = safeguard_short_make_id (heading->name);

  return strcmp (own, id) == 0
         || (heading->also != NULL && g_strv_contains ((const char *const *)heading->also, id));
}

static int
find_named_heading (const SafeguardFunding *self, const char *id)
{
  int found = safeguard_funding_find_heading (self, id, NULL);

  for (guint i = 0; found < 0 && i < self->headings->len; i++)
    found = is_called (safeguard_funding_get_heading (self, i), id) ? (int)i : -1;

  return found;
}

/* A fund can both spend and earn under one word, such as "training". Changes @id until it is
 * unused, or is that of a heading of @kind. Returns that heading, or -1. */
static int
settle_id (const SafeguardFunding *self, GString *id, SafeguardAccountKind kind)
{
  int found;

  while ((found = safeguard_funding_find_heading (self, id->str, NULL)) >= 0
         && !takes_money (self, found, kind))
    g_string_append (id, kind == SAFEGUARD_ACCOUNT_INCOME ? "-income" : "-costs");

  return found;
}

static gboolean
is_subtotal (const SafeguardFunding *self, int position, SafeguardAccountKind kind)
{
  return position >= 0 && safeguard_funding_get_heading (self, (guint)position)->is_group
         && safeguard_funding_get_heading (self, (guint)position)->kind == kind;
}

/* The heading for money that is entered directly under @subtotal. It is added if necessary. */
static int
open_subtotal (SafeguardFunding *self, int subtotal)
{
  const SafeguardHeading *whole = safeguard_funding_get_heading (self, (guint)subtotal);
  g_autoptr (GString) id = g_string_new (whole->id);
  int found = settle_id (self, id, whole->kind);

  if (found >= 0)
    return found;
  found = add_heading (self, id->str, whole->name != NULL ? whole->name : whole->id, whole->kind,
                       whole->citations);
  ((SafeguardHeading *)self->headings->pdata[found])->under = subtotal;

  return found;
}

void
safeguard_funding_open_subtotals (SafeguardFunding *self)
{
  for (guint i = 0; i < self->contributors->len + self->reserves->len; i++)
    {
      guint n = self->contributors->len;
      int *heading = i < n ? &((SafeguardContributor *)self->contributors->pdata[i])->heading
                           : &((SafeguardReserveRule *)self->reserves->pdata[i - n])->heading;

      if (is_subtotal (self, *heading, SAFEGUARD_ACCOUNT_INCOME))
        *heading = open_subtotal (self, *heading);
    }
}

/* An overlay can turn a heading into a subtotal, and the entries that name it must still count.
 * Returns @subtotal itself if the fund accepts no new heading. */
static int
admit_subtotal (SafeguardFunding **self, int subtotal, SafeguardAccountKind kind)
{
  g_autoptr (GString) id
      = g_string_new (safeguard_funding_get_heading (*self, (guint)subtotal)->id);
  int found = settle_id (*self, id, kind);

  if (found >= 0 || !(*self)->accepts_any_heading)
    return found >= 0 ? found : subtotal;
  unshare (self, 1);

  return open_subtotal (*self, subtotal);
}

/* Whether the heading at @position, which may be -1, can be used. A budget does not say whether a
 * new heading is income or expenditure, so the first other event decides. */
static gboolean
use_heading (SafeguardFunding **self, int position, SafeguardAccountKind kind, gboolean any_kind)
{
  if (position < 0)
    return FALSE;
  if (!any_kind && safeguard_funding_get_heading (*self, (guint)position)->has_open_kind)
    {
      unshare (self, 0);

      SafeguardHeading *heading = (*self)->headings->pdata[position];

      heading->kind = kind;
      heading->has_open_kind = FALSE;
    }

  return any_kind || takes_money (*self, position, kind);
}

int
safeguard_funding_admit_heading (SafeguardFunding **self,
                                 const char *said,
                                 SafeguardAccountKind kind,
                                 gboolean any_kind,
                                 GError **error)
{
  gboolean accepts_any = (*self)->accepts_any_heading;
  int found = safeguard_funding_find_heading (*self, said, NULL);

  if (use_heading (self, found, kind, any_kind))
    return found;

  g_autofree char *plain = safeguard_short_make_id (said);
  g_autofree char *name = make_name (said, plain);
  g_autoptr (GString) id = g_string_new (plain);

  found = find_named_heading (*self, plain);
  if (!any_kind && is_subtotal (*self, found, kind))
    return admit_subtotal (self, found, kind);
  if (!accepts_any)
    return found >= 0 ? found : safeguard_funding_find_heading (*self, said, error);
  if (use_heading (self, found, kind, any_kind))
    return found;
  found = settle_id (*self, id, kind);
  if (found >= 0 || !check_new (*self, said, plain, SAFEGUARD_ERROR_UNKNOWN_HEADING, error))
    return found;
  unshare (self, 1);
  found = add_heading (*self, id->str, name, kind, safeguard_funding_cite (*self, "pool"));
  ((SafeguardHeading *)(*self)->headings->pdata[found])->has_open_kind = any_kind;

  return found;
}

/* --- typos */

static gboolean
is_alike (const char *id, const char *known_id, const char *known_name)
{
  g_autofree char *named = safeguard_short_make_id (known_name);

  return (strcmp (id, known_id) != 0 && safeguard_nearly_alike (id, known_id))
         || (strcmp (id, named) != 0 && safeguard_nearly_alike (id, named));
}

const char *
safeguard_funding_find_share_typo (const char *said)
{
  static const char *const names[] = {"total", "local-authority", "council", "health", "police"};
  g_autofree char *id = safeguard_short_make_id (said);

  if (strcmp (id, names[0]) == 0)
    return names[0];
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (is_alike (id, names[i], names[i]))
      return names[i];

  return NULL;
}

/* The key or listed contributor that a new name in a pack is probably a typo for; or NULL. Other
 * new names have @citations too, and are left out: "North Trust" and "South Trust" both exist. */
static const char *
find_pack_typo (const SafeguardFunding *self, const char *id, GListModel *citations)
{
  if (safeguard_actors_find_called (self->actors, id, NULL) != NULL)
    return NULL;
  for (const char *const *key = safeguard_pack_fund_shares_keys; *key != NULL; key++)
    if (is_alike (id, *key, *key))
      return *key;
  for (guint i = 0; i < self->contributors->len; i++)
    {
      const SafeguardContributor *known = safeguard_funding_get_contributor (self, i);

      if (known->citations != citations && is_alike (id, known->id, known->name))
        return known->id;
    }

  return safeguard_funding_find_share_typo (id);
}

static void
add_typo (const char *name, const char *known, GPtrArray *findings)
{
  g_ptr_array_add (findings, safeguard_finding_new ("name-nearly-known", NULL, NULL, "what", name,
                                                    "known", known, (char *)NULL));
}

static gboolean
is_of_contributor (const SafeguardFunding *self, guint heading)
{
  for (guint i = self->whole->contributors->len; i < self->contributors->len; i++)
    if (safeguard_funding_get_contributor (self, i)->heading == (int)heading)
      return TRUE;

  return FALSE;
}

int
safeguard_funding_find_lookalike (const SafeguardFunding *self, guint contributor)
{
  const SafeguardContributor *added = safeguard_funding_get_contributor (self, contributor);

  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (self->actors, added->id);

  if (who->is_listed || who->is_general || who->words->len == 0)
    return -1;
  for (guint i = 0; i < contributor; i++)
    {
      const SafeguardContributor *known = safeguard_funding_get_contributor (self, i);

      if (is_alike (added->id, known->id, known->name))
        return (int)i;
    }

  return -1;
}

void
safeguard_funding_add_typos (const SafeguardFunding *self, GPtrArray *findings)
{
  if (self->n_added == 0)
    return;
  for (guint i = self->whole->contributors->len; i < self->contributors->len; i++)
    {
      int known = safeguard_funding_find_lookalike (self, i);

      if (known >= 0)
        add_typo (safeguard_funding_get_contributor (self, i)->name,
                  safeguard_funding_get_contributor (self, (guint)known)->name, findings);
    }
  for (guint i = self->whole->headings->len; i < self->headings->len; i++)
    {
      const SafeguardHeading *added = safeguard_funding_get_heading (self, i);
      gboolean is_done = is_of_contributor (self, i);

      for (guint j = 0; j < i && !is_done; j++)
        {
          const SafeguardHeading *known = safeguard_funding_get_heading (self, j);

          is_done = is_alike (added->id, known->id, known->name);
          if (is_done)
            add_typo (added->name, known->name, findings);
        }
    }
}

/* --- contributors */

static int
add_contributor (SafeguardFunding *self, const char *said, const char *id, GListModel *citations)
{
  g_autofree char *name = make_name (said, id);
  g_autoptr (GString) heading_id = g_string_new (id);
  SafeguardContributor contributor = {.id = (char *)id, .name = name, .citations = citations};
  int group = safeguard_funding_find_heading (self, CONTRIBUTIONS, NULL);

  g_string_append (heading_id, SAFEGUARD_PAYER_HEADING_SUFFIX);
  contributor.heading = settle_id (self, heading_id, SAFEGUARD_ACCOUNT_INCOME);
  if (contributor.heading < 0)
    {
      contributor.heading
          = add_heading (self, heading_id->str, name, SAFEGUARD_ACCOUNT_INCOME, citations);
      if (group >= 0 && safeguard_funding_get_heading (self, (guint)group)->is_group)
        ((SafeguardHeading *)self->headings->pdata[contributor.heading])->under = group;
    }
  g_ptr_array_add (self->contributors, safeguard_contributor_copy (&contributor, NULL));

  return (int)self->contributors->len - 1;
}

int
safeguard_funding_list_contributor (SafeguardFunding *self,
                                    const char *said,
                                    GListModel *citations,
                                    GError **error)
{
  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (self->actors, said);
  g_autofree char *id = NULL;

  if (safeguard_funding_is_new_promiser (self, who))
    safeguard_roster_add (self->promisers, who, who);

  int found = safeguard_funding_find_payer (self, &said, &id, error);

  if (found >= 0 || id == NULL
      || !check_new (self, said, id, SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR, error))
    return found;

  const char *meant = find_pack_typo (self, id, citations);

  if (meant == NULL)
    return add_contributor (self, said, id, citations);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR, NULL, meant,
                       SAFEGUARD_SHARE_TYPO);
  safeguard_error_set_remedy (error, SAFEGUARD_SHARE_TYPO_REMEDY);

  return -1;
}

int
safeguard_funding_admit_contributor (SafeguardFunding **self, const char *said, GError **error)
{
  g_autofree char *id = NULL;
  int found = safeguard_funding_find_payer (*self, &said, &id, error);

  if (found >= 0 || id == NULL
      || !check_new (*self, said, id, SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR, error))
    return found;
  unshare (self, 1);

  return add_contributor (*self, said, id, safeguard_funding_cite (*self, "pool"));
}

/* --- reserves */

/* The error names a fund's only reserve, however different the two names are. */
static int
reject_reserve (const SafeguardFunding *self, const char *said, GError **error)
{
  const SafeguardReserveRule *first = safeguard_funding_get_reserve (self, 0);

  if (self->reserves->len == 1)
    safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_HEADING, NULL, first->id,
                         "the fund has no reserve with that name. Its only reserve is %s (%s)",
                         first->id, first->name);
  else
    safeguard_funding_find_reserve (self, said, error);
  safeguard_error_set_remedy (
      error,
      "Use a reserve that the fund has, or add this one to a pack under 'funding.reserves'.");

  return -1;
}

static int
add_reserve (SafeguardFunding *self, const char *said, const char *id)
{
  SafeguardReserveRule *reserve = safeguard_reserve_rule_new (0);
  g_autofree char *name = make_name (said, id);
  g_autoptr (GString) heading = g_string_new ("from-");
  g_autofree char *title
      = g_strconcat ("From ", self->reserves->len > 0 ? name : "the reserve", NULL);
  GListModel *pool = safeguard_funding_cite (self, "pool");
  g_autoptr (GListModel) citations
      = pool != NULL ? g_object_ref (pool) : safeguard_list_new_empty (SAFEGUARD_TYPE_CITATION);

  reserve->id = g_strdup (id);
  reserve->name = g_str_equal (id, SAFEGUARD_USUAL_RESERVE)
                      ? g_strdup (SAFEGUARD_USUAL_RESERVE_NAME)
                      : safeguard_summary_make_sentence (name);
  g_string_append (heading, self->reserves->len > 0 ? id : "the-reserve");
  reserve->heading = settle_id (self, heading, SAFEGUARD_ACCOUNT_INCOME);
  if (reserve->heading < 0)
    reserve->heading = add_heading (self, heading->str, title, SAFEGUARD_ACCOUNT_INCOME, citations);
  g_ptr_array_add (self->reserves, reserve);

  return (int)self->reserves->len - 1;
}

int
safeguard_funding_admit_reserve (SafeguardFunding **self, const char *said, GError **error)
{
  int found = safeguard_funding_find_reserve (*self, said, NULL);

  if (found >= 0)
    return found;

  g_autofree char *id = safeguard_short_make_id (said);

  found = safeguard_funding_find_reserve (*self, id, NULL);
  if (found >= 0)
    return found;
  if (safeguard_funding_count_listed_reserves (*self) > 0)
    return reject_reserve (*self, said, error);
  if (!check_new (*self, said, id, SAFEGUARD_ERROR_UNKNOWN_HEADING, error))
    return -1;
  unshare (self, 1);

  return add_reserve (*self, said, id);
}

/* --- promises */

void
safeguard_funding_admit_promiser (SafeguardFunding **self, const char *name)
{
  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve ((*self)->actors, name);

  if (!safeguard_funding_is_new_promiser (*self, who))
    return;
  if ((*self)->n_added > 0)
    unshare (self, 0);
  else
    {
      g_autoptr (SafeguardFunding) old = *self;

      *self = safeguard_funding_on (old, old->layers);
    }

  g_autoptr (SafeguardRoster) shared = (*self)->promisers;

  (*self)->promisers = safeguard_roster_copy (shared);
  safeguard_roster_add ((*self)->promisers, who, who);
}
