/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-owner-reader-private.h"

#include <string.h>

#include "area/safeguard-plan-private.h"
#include "safeguard-actors-partners-private.h"
#include "safeguard-event-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-places-private.h"
#include "safeguard-text-private.h"
#include "safeguard-tokens-private.h"

/* Anything longer before a bracket is more than one person's name. */
#define MAX_PERSON_WORDS 3

struct _SafeguardOwnerReader
{
  SafeguardPolicy *policy;
  const GPtrArray *events;
  GHashTable *shared, *own; /* from a key of read_owners_cached() to a SafeguardOwners */
  GHashTable *known;        /* see safeguard_owner_reader_add_known() */
  /* These are made from @events when they are first needed. */
  GHashTable *people; /* from a name in lower case to a GPtrArray of agencies, which may be NULL */
  GHashTable *agencies; /* the names that the record gives as agencies */
};

/* One owner, while it is read. */
typedef struct
{
  SafeguardOwners *owners;
  SafeguardGovernance *governance;     /* or NULL */
  const SafeguardOwnerReader *context; /* NULL to use only the rules */
  SafeguardOwnerFlags flags;
  GHashTable *added; /* the keys of @owners' organisations */
} Reading;

/* --- exact names */

static SafeguardOrganisation *
read_name (const Reading *self, const char *name)
{
  return safeguard_owners_resolve (self->owners->actors, name,
                                   (self->flags & SAFEGUARD_OWNER_OWN_COUNCIL) != 0);
}

static void
add_owner (const Reading *self, const SafeguardOrganisation *who)
{
  if (g_hash_table_add (self->added, g_strjoin ("\n", who->is_general ? "general" : "named",
                                                who->key, who->agency, NULL)))
    g_ptr_array_add (self->owners->found, safeguard_organisation_ref (who));
}

/* Whether nothing is left of its name but places, as in "Kent Police" or "NHS Devon". */
static gboolean
has_only_places (const SafeguardOrganisation *who)
{
  g_autoptr (GPtrArray) words = safeguard_tokens_copy (who->words);

  while (safeguard_places_take (words, NULL) != NULL)
    continue;
  safeguard_tokens_remove (words, SAFEGUARD_TOKEN_COMPASS | SAFEGUARD_TOKEN_REGION);

  return words->len == 0;
}

/* Whether every word is accounted for. The resolver also reads "ICB then Police" as a board. */
static gboolean
is_exact (const SafeguardOrganisation *who)
{
  if (who->has_title || who->is_only_place)
    return FALSE;
  if (who->is_listed)
    return TRUE;

  /* A general name, such as "school", that was not inferred from only some of the words. */
  if (who->is_general && !who->is_inferred)
    return TRUE;

  gboolean is_council_police_or_health
      = who->council != NULL || who->force != NULL
        || safeguard_organisation_is_kind (who, SAFEGUARD_ROLE_HEALTH);

  return is_council_police_or_health && has_only_places (who);
}

/* Whether it is an agency, or works for one. "The executive" and "a practitioner" do neither. */
static gboolean
has_agency (const Reading *self, const SafeguardOrganisation *who)
{
  if (who->agency == NULL)
    return who->is_elsewhere || who->council != NULL;
  if (safeguard_actors_is_partner (self->owners->actors, who->agency)
      || safeguard_organisation_is_all_partners (who))
    return TRUE;
  if (safeguard_governance_find_body (self->governance, who->agency, NULL) != NULL)
    return FALSE;

  return !who->is_general || who->called.agency != NULL
         || (who->common != NULL && who->called.kind == SAFEGUARD_CALLED_AGENCY);
}

static gboolean
place (const Reading *self, const SafeguardOrganisation *who)
{
  gboolean is_agency = has_agency (self, who);

  add_owner (self, who);
  /* This is many agencies, and not one of the partnership's groups. */
  if (g_strcmp0 (who->agency, "relevant-agencies") == 0)
    return FALSE;
  g_ptr_array_add (self->owners->exact, safeguard_organisation_ref (who));
  self->owners->has_post |= !is_agency && who->agency != NULL;
  self->owners->has_outsider |= who->agency == NULL;

  return is_agency || who->agency != NULL;
}

/* @name is where only one organisation belongs, so it may be any school, trust or board. */
static gboolean
place_organisation (const Reading *self, const char *name)
{
  g_autoptr (SafeguardOrganisation) who = read_name (self, name);
  g_auto (GStrv) parts = safeguard_owner_split (self->owners->actors, name);

  return (is_exact (who) || (who->kind != NULL && !who->has_title && g_strv_length (parts) == 1))
         && place (self, who);
}

/* Two people with the same name are both placed, or neither is. */
static gboolean
place_person (const Reading *self, const char *name)
{
  g_autofree char *key = g_ascii_strdown (name, -1);
  const GPtrArray *agencies = g_hash_table_lookup (self->context->people, key);
  gboolean is_placed = agencies != NULL;

  for (guint i = 0; agencies != NULL && i < agencies->len; i++)
    is_placed &= agencies->pdata[i] != NULL && place_organisation (self, agencies->pdata[i]);

  return is_placed;
}

static gboolean
place_name (const Reading *self, const char *name)
{
  const SafeguardOwnerReader *context = self->context;
  g_autoptr (SafeguardOrganisation) who = read_name (self, name);

  if (context != NULL && place_person (self, name))
    return TRUE;
  if (is_exact (who))
    return place (self, who);
  if (g_ascii_strcasecmp (name, "chair") == 0 || g_ascii_strcasecmp (name, "the chair") == 0)
    return self->owners->has_post = TRUE;
  if (context != NULL && context->known != NULL && g_hash_table_contains (context->known, name))
    {
      add_owner (self, who);
      return TRUE;
    }

  return context != NULL && g_hash_table_contains (context->agencies, name)
         && place_organisation (self, name);
}

/* The resolver also reads a note, such as "to contact the school", as the name of a school. */
static gboolean
may_be_note (const Reading *self, const char *text)
{
  g_autoptr (SafeguardOrganisation) who = read_name (self, text);

  if (is_exact (who)
      || (self->context != NULL && g_hash_table_contains (self->context->agencies, text)))
    return FALSE;

  g_auto (GStrv) words = g_strsplit (text, " ", -1);

  for (char **word = words; *word != NULL; word++)
    if (g_ascii_islower (**word) && !safeguard_token_is (*word, SAFEGUARD_TOKEN_SMALL))
      return TRUE;

  return FALSE;
}

/* A name, "Jo Hill (police)" or "Jo Hill - police". */
static gboolean
place_part (const Reading *self, const char *part)
{
  static GRegex *form;
  g_autoptr (GMatchInfo) match = NULL;

  if (g_once_init_enter (&form))
    g_once_init_leave (&form,
                       g_regex_new ("^([^()]*?)(?| ?\\(([^()]+)\\)| [-–—] ([^()]+))$", 0, 0, NULL));
  if (!g_regex_match (form, part, 0, &match))
    return place_name (self, part);

  g_autofree char *person = g_match_info_fetch (match, 1), *agency = g_match_info_fetch (match, 2);
  g_auto (GStrv) words = g_strsplit (person, " ", -1);
  g_autoptr (SafeguardOrganisation) who = read_name (self, person);

  return g_strv_length (words) <= MAX_PERSON_WORDS && !safeguard_organisation_is_all_partners (who)
         && !may_be_note (self, agency) && place_organisation (self, agency);
}

/* Dividing a name wrongly is safe, because its halves are then not placed. */
static gboolean
place_each (const Reading *self, const char *text)
{
  static GRegex *joins;

  if (g_once_init_enter (&joins))
    g_once_init_leave (&joins, g_regex_new ("(?:[,/+&]| and | or | with )(?![^(]*\\))",
                                            G_REGEX_CASELESS, 0, NULL));
  if (place_name (self, text))
    return TRUE;

  g_auto (GStrv) parts = g_regex_split (joins, text, 0);
  gboolean is_placed = TRUE;

  for (char **part = parts; *part != NULL; part++)
    if (*g_strstrip (*part) != '\0')
      is_placed &= place_part (self, *part);

  return is_placed;
}

/* --- guesses and names */

/* In a partnership of several councils, "the local authority" usually means the first. */
static gboolean
means_own_council (const Reading *self, const char *name)
{
  const SafeguardActors *actors = self->owners->actors;

  if (!(self->flags & SAFEGUARD_OWNER_OWN_COUNCIL) || actors == NULL
      || safeguard_actors_get_first_council (actors) == NULL)
    return FALSE;

  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (actors, name);

  return g_strcmp0 (who->role, SAFEGUARD_ROLE_COUNCIL) == 0 && who->is_general && !who->has_place
         && who->common != NULL;
}

/* A guess never takes a task off a list, so guesses need no more rules. Returns the text, with the
 * name of the record's own council. (transfer full) */
static char *
add_guesses (const Reading *self)
{
  SafeguardOwners *owners = self->owners;
  const SafeguardActors *actors = owners->actors;
  g_auto (GStrv) parts = safeguard_owner_split (actors, owners->text);
  g_auto (GStrv) bracketed = safeguard_owner_split_brackets (actors, owners->text);
  GString *text = g_string_new (NULL);
  const char *rest = owners->text;

  for (char **part = parts; *part != NULL; part++)
    {
      const char *start = strstr (rest, *part);

      g_ptr_array_add (owners->parts, safeguard_organisation_resolve (actors, *part));
      g_string_append_len (text, rest, start - rest);
      g_string_append (text, means_own_council (self, *part)
                                 ? safeguard_actors_name_member (
                                       actors, safeguard_actors_get_own_council (actors))
                                 : *part);
      rest = start + strlen (*part);
    }
  for (guint i = 0; i < 2; i++)
    for (char **name = i == 0 ? parts : bracketed; *name != NULL; name++)
      {
        g_autoptr (SafeguardOrganisation) who = read_name (self, *name);

        add_owner (self, who);
      }

  return g_string_free (g_string_append (text, rest), FALSE);
}

static void
set_name (SafeguardOwners *self, const char *text, SafeguardOwnerFlags flags)
{
  g_autoptr (SafeguardOrganisation) whole
      = safeguard_organisation_resolve (self->actors, self->text);

  self->is_general = safeguard_organisation_is_safe_to_show (whole);
  if (self->parts->len < 2)
    {
      g_ptr_array_set_size (self->parts, 0);
      g_ptr_array_add (self->parts, g_steal_pointer (&whole));
    }
  self->is_nameless = (flags & SAFEGUARD_OWNER_SECRET) != 0;
  if (self->is_nameless)
    self->name = g_strdup (SAFEGUARD_SEE_THE_RECORD);
  else if ((flags & SAFEGUARD_OWNER_HIDDEN) && !self->is_general)
    self->name = safeguard_owners_name_agencies (self, &self->is_nameless);
  else
    self->name
        = flags & SAFEGUARD_OWNER_TYPED ? safeguard_actions_make_line (text) : g_strdup (text);
}

/* (transfer full) */
static SafeguardOwners *
read_owners (Reading reading, const char *text)
{
  SafeguardOwners *self = g_atomic_rc_box_new0 (SafeguardOwners);
  g_autoptr (GHashTable) added = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  reading.owners = self;
  reading.added = added;
  self->actors
      = reading.governance != NULL ? safeguard_actors_ref (reading.governance->actors) : NULL;
  self->text = safeguard_text_make_line (text);
  self->parts = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_organisation_unref);
  self->found = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_organisation_unref);
  self->exact = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_organisation_unref);
  self->is_hidden = (reading.flags & SAFEGUARD_OWNER_HIDDEN) != 0;

  g_auto (GStrv) parts = g_strsplit (self->text, ";", -1);

  for (char **part = parts; *part != NULL; part++)
    if (*g_strstrip (*part) != '\0')
      self->has_unplaced |= self->actors == NULL || !place_each (&reading, *part);
  self->has_unplaced |= self->found->len == 0 && !self->has_post;
  /* "A practitioner" with a duty to a child may work for any agency. */
  self->has_unplaced |= self->has_post && !(reading.flags & SAFEGUARD_OWNER_OWN_BUSINESS);
  /* A list could not say whose task it is. */
  self->has_unplaced |= (self->has_outsider && (reading.flags & SAFEGUARD_OWNER_HIDDEN))
                        || (reading.flags & SAFEGUARD_OWNER_SECRET);

  g_autofree char *named = add_guesses (&reading);

  set_name (self, named, reading.flags);

  return self;
}

/* --- the reader */

GHashTable *
safeguard_owner_cache_new (void)
{
  return g_hash_table_new_full (g_str_hash, g_str_equal, g_free,
                                (GDestroyNotify)safeguard_owners_unref);
}

SafeguardOwnerReader *
safeguard_owner_reader_new (SafeguardPolicy *policy, const GPtrArray *events, GHashTable *cache)
{
  SafeguardOwnerReader self = {
      .policy = policy != NULL ? g_object_ref (policy) : NULL, .events = events, .shared = cache};

  return g_memdup2 (&self, sizeof self);
}

void
safeguard_owner_reader_free (SafeguardOwnerReader *self)
{
  g_clear_object (&self->policy);
  g_clear_pointer (&self->own, g_hash_table_unref);
  g_clear_pointer (&self->known, g_hash_table_unref);
  g_clear_pointer (&self->people, g_hash_table_unref);
  g_clear_pointer (&self->agencies, g_hash_table_unref);
  g_free (self);
}

void
safeguard_owner_reader_add_known (SafeguardOwnerReader *self, const char *name)
{
  if (self->known == NULL)
    self->known = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_hash_table_add (self->known, g_strdup (name));
}

static void
index_person (SafeguardOwnerReader *self, const char *person, const char *agency)
{
  g_autofree char *key = g_ascii_strdown (person, -1);
  GPtrArray *agencies = g_hash_table_lookup (self->people, key);

  if (agencies == NULL)
    g_hash_table_insert (self->people, g_steal_pointer (&key), agencies = g_ptr_array_new ());
  g_ptr_array_add (agencies, (char *)agency);
}

static void
index_event (SafeguardOwnerReader *self, SafeguardEvent *event)
{
  const char *person = safeguard_event_peek_particular (event, "person");
  const char *agency = safeguard_event_peek_particular (event, "agency");
  const SafeguardNode *agencies = safeguard_event_peek_field (event, "agencies");

  if (person != NULL && (agency != NULL || safeguard_event_is_of_type (event, "attended")))
    index_person (self, person, agency);
  if (agency != NULL)
    g_hash_table_add (self->agencies, (char *)agency);
  SAFEGUARD_NODE_FOREACH (one, agencies)
    if (one->kind == SAFEGUARD_NODE_SCALAR)
      g_hash_table_add (self->agencies, (char *)one->text);
}

/* Whether the record or the business unit names any person or agency. */
static gboolean
has_names (SafeguardOwnerReader *self)
{
  if (self->people == NULL)
    {
      self->people = g_hash_table_new_full (g_str_hash, g_str_equal, g_free,
                                            (GDestroyNotify)g_ptr_array_unref);
      self->agencies = g_hash_table_new (g_str_hash, g_str_equal);
      for (guint i = 0; self->events != NULL && i < self->events->len; i++)
        index_event (self, self->events->pdata[i]);
    }

  return self->known != NULL
         || g_hash_table_size (self->people) + g_hash_table_size (self->agencies) > 0;
}

static const SafeguardOwners *
read_owners_cached (GHashTable *cache, Reading reading, const char *text)
{
  /* A cached owner has a reference to its actors, so their address is not used again. */
  g_autofree char *key = g_strdup_printf (
      "%p %d %d %s", reading.governance != NULL ? (gpointer)reading.governance->actors : NULL,
      reading.context != NULL, (int)reading.flags, text);
  SafeguardOwners *owners = g_hash_table_lookup (cache, key);

  if (owners == NULL)
    g_hash_table_insert (cache, g_steal_pointer (&key), owners = read_owners (reading, text));

  return owners;
}

const SafeguardOwners *
safeguard_owner_reader_read (SafeguardOwnerReader *self,
                             const char *text,
                             SafeguardOwnerFlags flags)
{
  Reading reading
      = {.governance
         = self->policy != NULL ? safeguard_policy_get_governance (self->policy, NULL) : NULL,
         .flags = flags};

  if (self->own == NULL)
    self->own = safeguard_owner_cache_new ();

  const SafeguardOwners *plain
      = read_owners_cached (self->shared != NULL ? self->shared : self->own, reading, text);

  if (!(plain->has_unplaced || plain->has_post) || !has_names (self))
    return plain;
  reading.context = self;

  return read_owners_cached (self->own, reading, text);
}
