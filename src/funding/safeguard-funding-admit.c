/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds headings and contributors to a fund whose rules accept any. */
#include "safeguard-funding-private.h"

#include "safeguard-summary-private.h"

#include <string.h>

#define MAX_ADDED 200
#define MAX_NAME_BYTES 200
/* The sub-total that a new contributor's money is listed under, if the fund has it. */
#define CONTRIBUTIONS "contributions"

/* "Room hire" becomes "room-hire", which is safe in an account name. (transfer full) */
static char *
make_id (const char *said)
{
  g_autofree char *ascii = g_str_to_ascii (said, "C");
  GString *id = g_string_new (NULL);

  for (const char *c = ascii; *c != '\0'; c++)
    if (g_ascii_isalnum (*c))
      {
        if (id->len > 0 && !g_ascii_isalnum (c[-1]) && c[-1] != '\'')
          g_string_append_c (id, '-');
        g_string_append_c (id, g_ascii_tolower (*c));
      }

  return g_string_free (id, FALSE);
}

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
    safeguard_error_set (error, code, NULL, NULL,
                         "this name cannot be used. Give a name of up to %d characters that "
                         "includes a letter from A to Z or a digit",
                         MAX_NAME_BYTES);
  else if (self->n_added >= MAX_ADDED)
    safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                         "a fund can have up to %d headings and contributors of its own. Group "
                         "the entries under fewer names",
                         MAX_ADDED);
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
  if (copy->citations != NULL)
    g_object_ref (copy->citations);

  return copy;
}

static gpointer
copy_contributor (gconstpointer item, gpointer unused)
{
  SafeguardContributor *copy = g_memdup2 (item, sizeof *copy);

  copy->id = g_strdup (copy->id);
  copy->name = g_strdup (copy->name);
  copy->also = g_strdupv (copy->also);
  if (copy->citations != NULL)
    g_object_ref (copy->citations);

  return copy;
}

/* Replaces @self with a copy that one name may be added to. */
static void
unshare (SafeguardFunding **self)
{
  g_autoptr (SafeguardFunding) old = *self;
  SafeguardFunding *copy = safeguard_funding_on (old, old->layers);

  if (old->n_added > 0)
    g_set_object (&copy->whole, old->whole);
  copy->headings = g_ptr_array_copy (old->headings, copy_heading, NULL);
  copy->contributors = g_ptr_array_copy (old->contributors, copy_contributor, NULL);
  copy->n_added = old->n_added + 1;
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

static int
find_named_heading (const SafeguardFunding *self, const char *id)
{
  int found = safeguard_funding_find_heading (self, id, NULL);

  for (guint i = 0; found < 0 && i < self->headings->len; i++)
    {
      g_autofree char *other = make_id (safeguard_funding_get_heading (self, i)->name);

      found = strcmp (other, id) == 0 ? (int)i : -1;
    }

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

int
safeguard_funding_admit_heading (SafeguardFunding **self,
                                 const char *said,
                                 SafeguardAccountKind kind,
                                 gboolean any_kind,
                                 GError **error)
{
  gboolean accepts_any = (*self)->accepts_any;
  int found = safeguard_funding_find_heading (*self, said, accepts_any ? NULL : error);

  if (!accepts_any || (found >= 0 && (any_kind || takes_money (*self, found, kind))))
    return found;

  g_autofree char *plain = make_id (said);
  g_autofree char *name = make_name (said, plain);
  g_autoptr (GString) id = g_string_new (plain);

  found = find_named_heading (*self, plain);
  if (found >= 0 && (any_kind || takes_money (*self, found, kind)))
    return found;
  found = settle_id (*self, id, kind);
  if (found >= 0 || !check_new (*self, said, plain, SAFEGUARD_ERROR_UNKNOWN_HEADING, error))
    return found;
  unshare (self);

  return add_heading (*self, id->str, name, kind, safeguard_funding_cite (*self, "pool"));
}

/* --- contributors */

/* Looks for @said among all contributors. @id gets the id that a new one would have. */
static int
find_contributor (const SafeguardFunding *self, const char *said, char **id, GError **error)
{
  int found
      = safeguard_funding_understand_contributor (self, said, self->accepts_any ? NULL : error);

  if (found >= 0 || !self->accepts_any)
    return found;

  const char *agency = safeguard_actors_find_called (self->actors, said, NULL);

  *id = agency != NULL ? g_strdup (agency) : make_id (said);

  return safeguard_funding_find_contributor (self, *id, NULL);
}

static int
add_contributor (SafeguardFunding *self, const char *said, const char *id, GListModel *citations)
{
  g_autofree char *name = make_name (said, id);
  g_autoptr (GString) heading_id = g_string_new (id);
  SafeguardContributor contributor = {.id = (char *)id, .name = name, .citations = citations};
  int group = safeguard_funding_find_heading (self, CONTRIBUTIONS, NULL);

  g_string_append (heading_id, "-contribution");
  contributor.heading = settle_id (self, heading_id, SAFEGUARD_ACCOUNT_INCOME);
  if (contributor.heading < 0)
    {
      contributor.heading
          = add_heading (self, heading_id->str, name, SAFEGUARD_ACCOUNT_INCOME, citations);
      if (group >= 0 && safeguard_funding_get_heading (self, (guint)group)->is_group)
        ((SafeguardHeading *)self->headings->pdata[contributor.heading])->under = group;
    }
  g_ptr_array_add (self->contributors, copy_contributor (&contributor, NULL));

  return (int)self->contributors->len - 1;
}

int
safeguard_funding_list_contributor (SafeguardFunding *self,
                                    const char *said,
                                    GListModel *citations,
                                    GError **error)
{
  g_autofree char *id = NULL;
  int found = find_contributor (self, said, &id, error);

  if (found >= 0 || id == NULL
      || !check_new (self, said, id, SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR, error))
    return found;

  return add_contributor (self, said, id, citations);
}

int
safeguard_funding_admit_contributor (SafeguardFunding **self, const char *said, GError **error)
{
  g_autofree char *id = NULL;
  int found = find_contributor (*self, said, &id, error);

  if (found >= 0 || id == NULL
      || !check_new (*self, said, id, SAFEGUARD_ERROR_UNKNOWN_CONTRIBUTOR, error))
    return found;
  unshare (self);

  return add_contributor (*self, said, id, safeguard_funding_cite (*self, "pool"));
}
