/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-office-organisations-private.h"

#include "safeguard-roster-private.h"
#include "safeguard-event-private.h"

/* How many earlier names a new one is compared with. */
#define MAX_COMPARED 500

typedef struct _SafeguardOfficeOrganisations
{
  GPtrArray *joined;        /* the names of the members in the partnership's records */
  SafeguardRoster *members; /* those and the agencies in the sheets; NULL until it is needed */
  SafeguardRoster *seen;    /* each value is the name that the year uses */
  GHashTable *holders;      /* from a partner's id to the first organisation with that role */
  GHashTable *actors;       /* keeps the ids of all those organisations alive */
} State;

static State *
get_state (SafeguardOffice *self)
{
  if (self->organisations == NULL)
    {
      self->organisations = g_new (State, 1);
      *self->organisations = (State){
          g_ptr_array_new (), NULL, safeguard_roster_new (),
          g_hash_table_new_full (g_str_hash, g_str_equal, NULL,
                                 (GDestroyNotify)safeguard_organisation_unref),
          g_hash_table_new_full (NULL, NULL, (GDestroyNotify)safeguard_actors_unref, NULL)};
    }

  return self->organisations;
}

void
safeguard_office_free_organisations (SafeguardOffice *self)
{
  g_autofree State *state = g_steal_pointer (&self->organisations);

  if (state == NULL)
    return;
  g_ptr_array_unref (state->joined);
  g_clear_pointer (&state->members, safeguard_roster_unref);
  safeguard_roster_unref (state->seen);
  g_hash_table_unref (state->holders);
  g_hash_table_unref (state->actors);
}

void
safeguard_office_learn_members (SafeguardOffice *self, SafeguardAreaRecord *record)
{
  const GPtrArray *events = safeguard_stored_get_events (record);

  for (guint i = 0; i < events->len; i++)
    {
      const char *name
          = g_str_equal (safeguard_event_get_event_type (events->pdata[i]), "organisation-joined")
                ? safeguard_event_peek_particular (events->pdata[i], "organisation")
                : NULL;

      if (name == NULL)
        continue;
      g_ptr_array_add (get_state (self)->joined, (char *)safeguard_office_keep (self, name));
      g_clear_pointer (&get_state (self)->members, safeguard_roster_unref);
    }
}

static void
add_member (State *state, const SafeguardActors *actors, const char *name)
{
  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (actors, name);

  if (!who->is_general && safeguard_roster_find (state->members, who, SAFEGUARD_MATCH_NAME) == NULL)
    safeguard_roster_add (state->members, who, who);
}

/* The member that @who is another name for, or otherwise @who. */
static const SafeguardOrganisation *
find_member (SafeguardOffice *self, const SafeguardActors *actors, const SafeguardOrganisation *who)
{
  State *state = get_state (self);

  if (who->is_general || safeguard_organisation_is_actor (who))
    return who;
  if (state->members == NULL)
    {
      state->members = safeguard_roster_new ();
      SAFEGUARD_ARRAY_FOREACH (SafeguardYearAgency, agency, self->records->agencies)
        add_member (state, actors, agency->name);
      for (guint i = 0; i < state->joined->len; i++)
        add_member (state, actors, state->joined->pdata[i]);
    }

  const SafeguardOrganisation *member
      = safeguard_roster_find (state->members, who, SAFEGUARD_MATCH_SHORTENING);

  return member != NULL ? member : who;
}

/* The first board to be named is the health partner. Any other keeps its own name. */
static gboolean
is_partner (State *state, const SafeguardActors *actors, const SafeguardOrganisation *who)
{
  if (who->role == NULL || !safeguard_actors_is_partner (actors, who->role) || who->is_department
      || who->called.kind != SAFEGUARD_CALLED_AGENCY)
    return FALSE;
  if (safeguard_organisation_is_actor (who))
    return TRUE;

  const SafeguardOrganisation *holder = g_hash_table_lookup (state->holders, who->role);

  if (holder == NULL)
    g_hash_table_insert (state->holders, (char *)who->role, safeguard_organisation_ref (who));

  return holder == NULL || g_str_equal (holder->key, who->key)
         || safeguard_organisations_are_alike (holder, who);
}

static gboolean
may_be_one (const SafeguardOrganisation *a, const SafeguardOrganisation *b)
{
  /* Two unknown names may be those of people. */
  if (a->is_general || b->is_general || (a->kind == NULL && b->kind == NULL))
    return FALSE;

  return safeguard_organisations_are_alike (a, b)
         || (g_strcmp0 (a->role, SAFEGUARD_ROLE_HEALTH) == 0 && g_strcmp0 (b->role, a->role) == 0);
}

static void
report_likeness (SafeguardOffice *self, const SafeguardOrganisation *who, const char *file)
{
  const State *state = get_state (self);
  const SafeguardOrganisation *other;

  for (guint i = 0; i < MAX_COMPARED && (other = safeguard_roster_get (state->seen, i)) != NULL;
       i++)
    if (may_be_one (who, other)
        && (state->members == NULL
            || safeguard_roster_find (state->members, who, SAFEGUARD_MATCH_NAME) == NULL
            || safeguard_roster_find (state->members, other, SAFEGUARD_MATCH_NAME) == NULL))
      {
        safeguard_office_remark (
            self, SAFEGUARD_YEAR_REMARK_FAULT, (SafeguardCellPlace){file},
            "'%s' and '%s' are counted separately, but may be one organisation. Use one name for "
            "it, or record the partnership's members",
            who->name, other->name);
        return;
      }
}

const char *
safeguard_office_name_organisation (SafeguardOffice *self,
                                    const SafeguardActors *actors,
                                    const SafeguardOrganisation *who,
                                    const char *file)
{
  State *state = get_state (self);
  const char *usual = who->role != NULL ? safeguard_actors_name (actors, who->role) : NULL;

  if (usual != NULL
      && (g_ascii_strcasecmp (who->name, who->role) == 0
          || g_ascii_strcasecmp (who->name, usual) == 0))
    return safeguard_office_name_stored_agency (self, actors, who->role, usual);
  if (actors != NULL && !g_hash_table_contains (state->actors, actors))
    g_hash_table_add (state->actors, safeguard_actors_ref ((SafeguardActors *)actors));

  const char *name = safeguard_office_find_agency (self, who->name);

  if (name == NULL)
    {
      who = find_member (self, actors, who);
      name = safeguard_office_find_agency (self, who->name);
    }
  /* Names that may be those of people are joined only if they are spelt the same. */
  if (name == NULL && !who->is_general)
    name = safeguard_roster_find (
        state->seen, who, who->kind != NULL ? SAFEGUARD_MATCH_NAME : SAFEGUARD_MATCH_SPELLING);
  if (name != NULL)
    return name;
  if (actors != NULL && (is_partner (state, actors, who) || (who->is_listed && !who->is_general)))
    name = safeguard_office_name_stored_agency (self, actors, who->role,
                                                safeguard_actors_name (actors, who->role));
  else
    {
      name = safeguard_office_name_typed_agency (self, who->name);
      report_likeness (self, who, file);
    }
  safeguard_roster_add (state->seen, who, name);

  return name;
}
