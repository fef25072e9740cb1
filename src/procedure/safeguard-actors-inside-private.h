/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-actors-partners-private.h"
#include "safeguard-names-private.h"
#include "safeguard-roster-private.h"

/* Shared by the actors and the resolver of names. */

typedef struct
{
  char *id;
  char *name;
  char *note; /* or NULL */
  GListModel *citations;
  gboolean partner;
  gboolean is_from_overlay;
  char *council;    /* its area, if it is one of the partnership's councils */
  char **sits_for;  /* the agencies and the bodies of its seat; or NULL */
  guint n_agencies; /* of those, which come first */
  guint position;   /* among all */
} Actor;

/* The packs' names, as the resolver reads them. */
typedef struct
{
  GHashTable *by_words;    /* from a normalised name to its Actor, or NULL if two have it */
  SafeguardRoster *proper; /* of the Actors that are named after a particular organisation */
  gboolean names_boards;   /* an overlay says which board is `health` */
} SafeguardListedNames;

struct _SafeguardActors
{
  gatomicrefcount ref_count;
  SafeguardActors *whole; /* the owner of this view, or NULL */

  /* These depend on which council asked. */
  char *home;   /* that council, or otherwise the policy's area */
  char **homes; /* the partnership's councils, or only @home; empty for England */
  SafeguardUnderstood *resolved;
  SafeguardListedNames *listed; /* made on first use */

  /* Views share the rest. */
  GPtrArray *actors;     /* of Actor */
  GHashTable *by_id;     /* owned id, the actor's own or another for it -> borrowed Actor */
  GPtrArray *ids;        /* every key of by_id, borrowed; ends in NULL */
  SafeguardNames *names; /* what records call them */
  gboolean is_national;  /* the councils that have no pack share them */
  char *first_council;
  gboolean is_council_unnamed; /* local-authority has only its name in the national guidance */
  char **partners;
  GHashTable *views; /* by their @home */
};

void safeguard_listed_names_free (SafeguardListedNames *self);
