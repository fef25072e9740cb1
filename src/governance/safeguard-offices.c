/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out which group, actor or member a name means, and which ids are the same post. */
#include "safeguard-offices-private.h"

#include <string.h>

#include "safeguard-assurance-rules-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-tokens-private.h"

/* "the independent chair" as "independent chair" */
static char *
make_plain (const char *name)
{
  g_autofree char *lower = g_ascii_strdown (name, -1);
  static const char *const articles[] = {"the ", "an ", "a "};

  for (guint i = 0; i < G_N_ELEMENTS (articles); i++)
    if (g_str_has_prefix (lower, articles[i]))
      return g_strdup (lower + strlen (articles[i]));

  return g_steal_pointer (&lower);
}

/* One entry's id, such as "designated-nurse", can be another's name. */
static void
add_name (GHashTable *by_name, GHashTable *offices, const char *id, const char *name)
{
  g_autofree char *words = g_strdelimit (g_strdup (id), "-", ' ');
  g_autofree char *plain = make_plain (name != NULL ? name : words);
  const char *first = g_hash_table_lookup (by_name, plain);

  if (first == NULL)
    first = g_hash_table_lookup (by_name, words);
  if (first == NULL)
    first = id;
  else if (strcmp (first, id) != 0 && !g_hash_table_contains (offices, id))
    g_hash_table_insert (offices, (gpointer)id, (gpointer)first);
  if (!g_hash_table_contains (by_name, plain))
    g_hash_table_insert (by_name, g_steal_pointer (&plain), (gpointer)first);
  if (!g_hash_table_contains (by_name, words))
    g_hash_table_insert (by_name, g_steal_pointer (&words), (gpointer)first);
}

GHashTable *
safeguard_offices_new (SafeguardGovernance *self)
{
  GHashTable *offices = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) by_name = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autofree const char **actors = safeguard_actors_list_ids (self->actors);

  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (self->bodies, i);

      add_name (by_name, offices, body->id, body->name);
    }
  for (guint i = 0; actors[i] != NULL; i++)
    add_name (by_name, offices, actors[i], safeguard_actors_name (self->actors, actors[i]));
  for (guint i = 0; i < self->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->seats, i);

      /* An actor's id takes priority over a member's name. */
      if (safeguard_actors_find (self->actors, seat->id, NULL) == NULL)
        add_name (by_name, offices, seat->id, seat->name);
    }

  return offices;
}

const char *
safeguard_offices_first (const SafeguardGovernance *self, const char *id)
{
  const char *first = g_hash_table_lookup (self->offices, id);

  return first != NULL ? first : id;
}

static gboolean
is_agency_of_member (const SafeguardGovernance *self, const char *agency, const char *id)
{
  const SafeguardSeat *seat
      = safeguard_governance_find_seat ((SafeguardGovernance *)self, id, NULL);

  return seat != NULL && g_strcmp0 (seat->agency, agency) == 0;
}

gboolean
safeguard_offices_are_one (const SafeguardGovernance *self, const char *id, const char *other)
{
  return strcmp (id, other) == 0
         || (strcmp (safeguard_offices_first (self, id), safeguard_offices_first (self, other)) == 0
             && !is_agency_of_member (self, id, other) && !is_agency_of_member (self, other, id));
}

const SafeguardSeat *
safeguard_offices_find_seat (SafeguardGovernance *self, const char *id, const char *body)
{
  const SafeguardSeat *seat = safeguard_governance_find_seat (self, id, NULL);

  for (guint i = 0; seat == NULL && i < self->seats->len; i++)
    {
      const SafeguardSeat *other = g_ptr_array_index (self->seats, i);

      if (safeguard_seat_is_of (other, body) && safeguard_offices_are_one (self, other->id, id))
        seat = other;
    }

  return seat;
}

/* --- everyday names */

SafeguardNames *
safeguard_offices_list_names (const SafeguardGovernance *self)
{
  SafeguardNames *names = safeguard_names_new ();
  const char *const *actors = safeguard_actors_get_ids (self->actors);

  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (self->bodies, i);

      safeguard_names_add (names, safeguard_offices_first (self, body->id), body->id);
      safeguard_names_add (names, safeguard_offices_first (self, body->id), body->name);
    }
  for (guint i = 0; actors[i] != NULL; i++)
    {
      const char *own = safeguard_actors_find (self->actors, actors[i], NULL);

      safeguard_names_add (names, safeguard_offices_first (self, own), actors[i]);
      safeguard_names_add (names, safeguard_offices_first (self, own),
                           safeguard_actors_name (self->actors, own));
    }
  for (guint i = 0; i < self->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->seats, i);

      safeguard_names_add (names, safeguard_offices_first (self, seat->id), seat->id);
      safeguard_names_add (names, safeguard_offices_first (self, seat->id), seat->name);
    }

  return names;
}

static const char *
find_known_id (gconstpointer policy, const char *id)
{
  const SafeguardGovernance *self = policy;
  SafeguardGovernance *governance = (SafeguardGovernance *)self;
  const SafeguardBody *body = safeguard_governance_find_body (governance, id, NULL);
  const char *own = body != NULL ? body->id : safeguard_actors_find (self->actors, id, NULL);
  const SafeguardSeat *seat
      = own == NULL ? safeguard_governance_find_seat (governance, id, NULL) : NULL;

  return seat != NULL ? seat->id : own;
}

void
safeguard_offices_look_up (const SafeguardGovernance *self, const char *said, SafeguardCalled *out)
{
  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (self->actors, said);

  /* One word, as in "audits of schools", does not make the name of a group or duty an agency's. */
  if (who->is_inferred && !who->is_general
      && !safeguard_token_is (who->kind, SAFEGUARD_TOKEN_LOCAL))
    *out = (SafeguardCalled){0};
  else
    safeguard_organisation_look_up (who, find_known_id, self, out);
}

static gboolean
has_plain_name (const char *name, const char *plain)
{
  g_autofree char *own = name != NULL ? make_plain (name) : NULL;

  return g_strcmp0 (own, plain) == 0;
}

/* Finds an exact display name, ignoring abbreviations. Borrowed, or NULL. */
static const char *
find_printed (const SafeguardGovernance *self, const char *said)
{
  g_autofree char *plain = make_plain (said);
  g_autofree const char **actors = safeguard_actors_list_ids (self->actors);

  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (self->bodies, i);

      if (has_plain_name (body->name, plain))
        return body->id;
    }
  for (guint i = 0; actors[i] != NULL; i++)
    if (has_plain_name (safeguard_actors_name (self->actors, actors[i]), plain))
      return actors[i];
  for (guint i = 0; i < self->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->seats, i);

      if (has_plain_name (seat->name, plain))
        return seat->id;
    }

  return NULL;
}

/* Tries the packs' names, then national names, then matching initials, then posts that imply an
 * agency, and lastly a guess. */
static char *
resolve_name (const SafeguardGovernance *self, const char *said, gboolean guess)
{
  g_autoptr (SafeguardNames) names = safeguard_offices_list_names (self);
  const char *found = safeguard_names_find_called (names, said, FALSE);
  SafeguardCalled called;

  safeguard_offices_look_up (self, said, &called);

  /* A post such as "midwife" only implies its agency. */
  gboolean is_named_directly = called.id != NULL && !called.leads_to;
  gboolean implies_agency = called.id != NULL && called.leads_to;

  if (found == NULL && called.id == NULL)
    found = find_printed (self, said);
  if (found == NULL && !is_named_directly)
    found = guess ? safeguard_names_understand (names, said)
                  : safeguard_names_find_called (names, said, TRUE);
  /* A member called "Children's Social Care" belongs to that agency. */
  if (found != NULL && is_named_directly && is_agency_of_member (self, called.id, found))
    return g_strdup (called.id);
  if (found != NULL)
    return g_strdup (found);
  if (is_named_directly || (guess && implies_agency))
    return g_strdup (called.id);
  if (!guess || called.of_elsewhere || called.or_name != NULL)
    return g_strdup (said);

  /* "designated nurse", where the seat is that of the Designated Nurse or Doctor. */
  char *resolved = safeguard_names_resolve (names, said);

  return resolved != NULL ? resolved : g_strdup (said);
}

static char *
resolve_name_cached (const SafeguardGovernance *self, const char *said, gboolean guess)
{
  SafeguardUnderstood *understood = guess ? self->said_bodies : self->called_bodies;
  char *found;

  if (find_known_id (self, said) != NULL)
    return g_strdup (said);
  if (!safeguard_understood_recall (understood, said, &found))
    {
      found = resolve_name (self, said, guess);
      safeguard_understood_keep (understood, said, found);
    }

  return found;
}

char *
safeguard_offices_understand (const SafeguardGovernance *self, const char *said)
{
  return resolve_name_cached (self, said, TRUE);
}

char *
safeguard_offices_find_called (const SafeguardGovernance *self, const char *said)
{
  return resolve_name_cached (self, said, FALSE);
}
