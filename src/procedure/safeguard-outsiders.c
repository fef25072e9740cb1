/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-outsiders-private.h"

#include "safeguard-event-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-roster-private.h"

struct _SafeguardOutsiders
{
  const SafeguardProcedure *procedure;
  const SafeguardActors *actors;
  const SafeguardParties *parties;
  GHashTable *raisers; /* the ids of those who raised the dispute */
  GPtrArray *typed;    /* of SafeguardOrganisation: the parties as they were first named */
};

/* People list a party loosely, such as "health" for a hospital. So any agency in the same sector
 * may be replying for it. */
typedef enum
{
  SECTOR_UNKNOWN = 0,
  SECTOR_COUNCIL = 1 << 0,
  SECTOR_HEALTH = 1 << 1,
  SECTOR_POLICE = 1 << 2,
  SECTOR_EDUCATION = 1 << 3,
  SECTOR_PROBATION = 1 << 4,
  SECTOR_COURTS = 1 << 5,
  SECTOR_FIRE = 1 << 6,
  SECTOR_VOLUNTARY = 1 << 7,
} Sector;

static const struct
{
  const char *id;
  Sector sectors;
} agencies[] = {
    {SAFEGUARD_ROLE_COUNCIL, SECTOR_COUNCIL},
    {"other-local-authority", SECTOR_COUNCIL},
    {"youth-offending-team", SECTOR_COUNCIL},
    {"housing-provider", SECTOR_COUNCIL | SECTOR_VOLUNTARY},
    {SAFEGUARD_ROLE_HEALTH, SECTOR_HEALTH},
    {"nhs-trust", SECTOR_HEALTH},
    {"nhs-england", SECTOR_HEALTH},
    {"hospital", SECTOR_HEALTH},
    {"general-practice", SECTOR_HEALTH},
    {"ambulance-service", SECTOR_HEALTH},
    {SAFEGUARD_ROLE_POLICE, SECTOR_POLICE},
    {"british-transport-police", SECTOR_POLICE},
    {"school", SECTOR_EDUCATION},
    {"schools", SECTOR_EDUCATION},
    {"college", SECTOR_EDUCATION},
    {"early-years", SECTOR_EDUCATION},
    {"probation", SECTOR_PROBATION},
    {"community-rehabilitation-company", SECTOR_PROBATION},
    {"cafcass", SECTOR_COURTS},
    {"fire-and-rescue", SECTOR_FIRE},
    {"voluntary-organisation", SECTOR_VOLUNTARY},
    {"nspcc", SECTOR_VOLUNTARY},
};

SafeguardOutsiders *
safeguard_outsiders_new (const SafeguardProcedure *procedure, const SafeguardParties *parties)
{
  SafeguardOutsiders *self = g_new (SafeguardOutsiders, 1);

  self->procedure = procedure;
  self->actors = safeguard_procedure_peek_actors (procedure);
  self->parties = parties;
  self->raisers = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->typed = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_organisation_unref);

  return self;
}

void
safeguard_outsiders_free (SafeguardOutsiders *self)
{
  g_hash_table_unref (self->raisers);
  g_ptr_array_unref (self->typed);
  g_free (self);
}

void
safeguard_outsiders_read_raising (SafeguardOutsiders *self, SafeguardEvent *event)
{
  const char *by = safeguard_event_get_by (event);
  const SafeguardNode *names = safeguard_event_peek_field (event, "parties");

  if (by != NULL)
    g_hash_table_add (self->raisers, g_strdup (safeguard_actors_find_among (self->actors, by,
                                                                            self->parties->ids)));
  if (names == NULL || self->typed->len > 0)
    return;
  SAFEGUARD_NODE_FOREACH (name, names)
    if (name->text != NULL)
      g_ptr_array_add (self->typed, safeguard_organisation_resolve (self->actors, name->text));
}

/* A record that lists one party has left some out. */
static gboolean
lists_every_party (const SafeguardParties *parties)
{
  if (!parties->known || parties->is_guessed)
    return FALSE;

  return parties->n >= 2 && parties->n == g_strv_length ((char **)parties->ids);
}

static Sector
find_sectors (const SafeguardOrganisation *who)
{
  const char *id = who->agency != NULL ? who->agency : who->kind;

  for (guint i = 0; i < G_N_ELEMENTS (agencies); i++)
    if (g_strcmp0 (agencies[i].id, id) == 0)
      return agencies[i].sectors;

  return SECTOR_UNKNOWN;
}

/* Whether @who may belong to a party that has to respond. */
static gboolean
may_be_respondent (const SafeguardOutsiders *self, const SafeguardOrganisation *who)
{
  Sector own = find_sectors (who);

  if (own == SECTOR_UNKNOWN)
    return TRUE;
  for (const char *const *id = self->parties->ids; *id != NULL; id++)
    {
      if (g_hash_table_size (self->raisers) == 1 && g_hash_table_contains (self->raisers, *id))
        continue;

      g_autoptr (SafeguardOrganisation) party = safeguard_organisation_resolve (self->actors, *id);
      Sector sectors = find_sectors (party);

      if (sectors == SECTOR_UNKNOWN || (sectors & own) != 0)
        return TRUE;
    }

  return FALSE;
}

/* Such as "Elm Academy". A partner has many names, but is only one organisation. */
static gboolean
has_own_name (const SafeguardOutsiders *self, const SafeguardOrganisation *who)
{
  if (who->role == NULL || who->is_general || safeguard_organisation_is_actor (who))
    return FALSE;

  return !safeguard_actors_is_partner (self->actors, who->role);
}

/* Such as "Elm Academy" in "Head of year (Elm Academy)". */
static gboolean
is_named_in (const SafeguardOrganisation *part, const SafeguardOrganisation *whole)
{
  for (guint i = 0; i < part->words->len; i++)
    if (!g_ptr_array_find_with_equal_func (whole->words, part->words->pdata[i], g_str_equal, NULL))
      return FALSE;

  return part->words->len > 0;
}

/* One school does not reply for another, if the record names both. */
static gboolean
is_another_of_its_kind (const SafeguardOutsiders *self, const SafeguardOrganisation *who)
{
  gboolean has_other = FALSE;

  for (guint i = 0; has_own_name (self, who) && i < self->typed->len; i++)
    {
      const SafeguardOrganisation *party = self->typed->pdata[i];

      if (g_strcmp0 (party->role, who->role) != 0)
        continue;

      gboolean is_same
          = g_str_equal (party->key, who->key) || safeguard_organisations_are_alike (party, who);
      gboolean may_be_same = is_named_in (party, who) || is_named_in (who, party);

      if (is_same || may_be_same || !has_own_name (self, party))
        return FALSE;
      has_other = TRUE;
    }

  return has_other;
}

gboolean
safeguard_outsiders_sent (const SafeguardOutsiders *self, SafeguardEvent *reply)
{
  const char *by = safeguard_event_get_by (reply);

  if (by == NULL || !lists_every_party (self->parties))
    return FALSE;

  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (self->actors, by);
  const char *id = safeguard_actors_find_among (self->actors, by, self->parties->ids);

  if (g_strv_contains (self->parties->ids, id))
    return is_another_of_its_kind (self, who);
  if (g_hash_table_contains (self->raisers, id)
      || safeguard_procedure_has_holder (self->procedure, id))
    return FALSE;

  return !safeguard_actors_sits_for (self->actors, id, self->parties->ids)
         && !may_be_respondent (self, who);
}
