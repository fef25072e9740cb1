/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-returns-private.h"

#include "safeguard-common-names-private.h"

#include <string.h>

/* An agency that is named in a request or a return. */
typedef struct
{
  char *said;
  char *name;          /* for a sentence */
  char *key;           /* the same for every spelling of the name */
  const char *type;    /* the id of its actor, or NULL */
  gboolean is_general; /* "school" or "the council", but not "Elm Academy" or "midwife" */
  guint n_asked, n_received;
  guint asked_at; /* the position of the last event that asked for more */
} Agency;

typedef struct
{
  const SafeguardActors *actors;
  GPtrArray *agencies; /* those that were asked, in order */
  GHashTable *by_key;
  GHashTable *by_type;    /* the value is NULL if several agencies have the type */
  GHashTable *by_general; /* the same for the agencies with a general name */
  GHashTable *senders;    /* the keys of the senders that no request names */
  guint changed_at;       /* the position of the last event that asked for or gave a return */
} Tally;

/* The entry after @entry in `agencies`, which is a list or a single name. */
static const SafeguardNode *
next_agency (const SafeguardNode *agencies, const SafeguardNode *entry)
{
  if (agencies == NULL || safeguard_node_is_nothing (agencies))
    return NULL;
  if (agencies->kind != SAFEGUARD_NODE_LIST)
    return entry == NULL ? agencies : NULL;

  return entry == NULL ? agencies->first : entry->next;
}

gboolean
safeguard_returns_check_request (const SafeguardNode *payload, GError **error)
{
  const SafeguardNode *agencies = safeguard_node_get (payload, "agencies");

  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    if (one->kind != SAFEGUARD_NODE_SCALAR || safeguard_node_is_nothing (one) || *one->text == '\0')
      {
        safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_TYPE, NULL, NULL,
                             "'agencies' must be a list of agencies, such as [\"school\"]");
        return FALSE;
      }

  return TRUE;
}

/* --- names */

static const char *
skip_article (const char *name)
{
  static const char *const articles[] = {"a ", "an ", "the "};

  for (guint i = 0; i < G_N_ELEMENTS (articles); i++)
    if (g_ascii_strncasecmp (name, articles[i], strlen (articles[i])) == 0)
      return name + strlen (articles[i]);

  return name;
}

/* (transfer full) */
static char *
make_key (const char *name)
{
  return g_strstrip (g_strdelimit (g_utf8_casefold (skip_article (name), -1), "-_", ' '));
}

static gboolean
has_key (const char *name, const char *key)
{
  g_autofree char *own = name != NULL ? make_key (name) : NULL;

  return g_strcmp0 (own, key) == 0;
}

static const char *
know_id (gconstpointer actors, const char *id)
{
  return safeguard_actors_find (actors, id, NULL);
}

static Agency *
agency_new (const SafeguardActors *actors, const char *said)
{
  Agency *self = g_new0 (Agency, 1);
  g_autofree char *key = make_key (said);
  const char *type = safeguard_actors_understand (actors, said, NULL);
  const char *name = NULL;
  SafeguardCalled called;

  safeguard_common_names_look_up (said, "england", know_id, actors, &called);
  if (type != NULL && (has_key (type, key) || has_key (safeguard_actors_name (actors, type), key)))
    name = safeguard_actors_name (actors, type);
  /* An area has only one of each safeguarding partner, whatever it is called. */
  self->is_general = name != NULL
                     || (type != NULL && safeguard_actors_is_partner (actors, type)
                         && called.kind == SAFEGUARD_CALLED_AGENCY && !called.leads_to
                         && safeguard_actors_find_called (actors, said, NULL) == type);
  if (name == NULL && has_key (called.name, key))
    name = called.name;
  self->said = g_strdup (said);
  self->type = type;
  /* A particular school was asked, so "a school" becomes "the school". */
  self->name = name != NULL && skip_article (name) != name
                   ? g_strconcat ("the ", skip_article (name), NULL)
                   : g_strdup (name != NULL ? name : said);
  self->key = make_key (self->name);
  /* A post in one word, such as "GP", is not a proper name. */
  if (name == NULL && called.name != NULL && called.kind == SAFEGUARD_CALLED_POST
      && strchr (said, ' ') == NULL)
    {
      g_free (self->name);
      self->name = g_strconcat ("the ", said, NULL);
    }

  return self;
}

static void
agency_free (Agency *self)
{
  g_free (self->said);
  g_free (self->name);
  g_free (self->key);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Agency, agency_free)

/* --- requests and returns */

static void
add_to_type (GHashTable *types, Agency *agency)
{
  g_hash_table_insert (types, (char *)agency->type,
                       g_hash_table_contains (types, agency->type) ? NULL : agency);
}

static Agency *
add_agency (Tally *tally, const char *said)
{
  g_autoptr (Agency) agency = agency_new (tally->actors, said);
  Agency *known = g_hash_table_lookup (tally->by_key, agency->key);

  if (known != NULL)
    return known;
  g_ptr_array_add (tally->agencies, agency);
  g_hash_table_insert (tally->by_key, agency->key, agency);
  if (agency->type != NULL)
    add_to_type (tally->by_type, agency);
  if (agency->is_general)
    add_to_type (tally->by_general, agency);

  return g_steal_pointer (&agency);
}

/* A name that is listed twice means two agencies. A name in a later request is a reminder. */
static void
add_request (Tally *tally, SafeguardEvent *event, guint position)
{
  const SafeguardNode *agencies
      = safeguard_node_get (safeguard_event_peek_payload (event, NULL), "agencies");
  g_autoptr (GHashTable) listed = g_hash_table_new (NULL, NULL);

  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    {
      Agency *agency = add_agency (tally, one->text);
      guint n = GPOINTER_TO_UINT (g_hash_table_lookup (listed, agency)) + 1;

      g_hash_table_insert (listed, agency, GUINT_TO_POINTER (n));
      if (n <= agency->n_asked)
        continue;
      agency->n_asked = n;
      agency->asked_at = tally->changed_at = position;
    }
}

/* "Elm Academy" answers a request to "school", and the other way round, if there is no doubt. */
static Agency *
find_by_type (const Tally *tally, const Agency *sender)
{
  if (sender->type == NULL)
    return NULL;

  Agency *general = g_hash_table_lookup (tally->by_general, sender->type);
  Agency *only = g_hash_table_lookup (tally->by_type, sender->type);

  if (sender->is_general)
    return general != NULL ? general : only;

  return only == general ? only : NULL;
}

static void
add_return (SafeguardReturns *self, Tally *tally, SafeguardEvent *event, guint position)
{
  const char *by = safeguard_event_get_by (event);

  if (by == NULL || *by == '\0')
    {
      self->n_unnamed++;
      return;
    }

  g_autoptr (Agency) sender = agency_new (tally->actors, by);
  Agency *agency = g_hash_table_lookup (tally->by_key, sender->key);

  /* A second return from the same sender does not answer for another agency. */
  if (agency == NULL && !g_hash_table_add (tally->senders, g_strdup (sender->key)))
    return;
  if (agency == NULL)
    agency = find_by_type (tally, sender);
  if (agency == NULL)
    g_ptr_array_add (self->unmatched, g_strdup (by));
  else if (agency->n_received < agency->n_asked)
    {
      agency->n_received++;
      tally->changed_at = MAX (tally->changed_at, position);
    }
}

/* `returns-complete` answers the requests before it. */
static void
complete_returns (Tally *tally, guint position)
{
  for (guint i = 0; i < tally->agencies->len; i++)
    {
      Agency *agency = g_ptr_array_index (tally->agencies, i);

      if (agency->asked_at < position && agency->n_received < agency->n_asked)
        {
          agency->n_received = agency->n_asked;
          tally->changed_at = MAX (tally->changed_at, position);
        }
    }
}

static void
list_agency (SafeguardReturns *self, const Agency *agency)
{
  guint n_missing = agency->n_asked - agency->n_received;

  for (guint i = 0; i < agency->n_asked; i++)
    g_ptr_array_add (self->asked, g_strdup (agency->said));
  for (guint i = 0; i < n_missing; i++)
    g_ptr_array_add (self->missing, g_strdup (agency->said));
  if (n_missing > 0)
    g_ptr_array_add (self->missing_names,
                     n_missing > 1 ? g_strdup_printf ("%s (%u returns)", agency->name, n_missing)
                                   : g_strdup (agency->name));
}

/* The id of the event's act, or "" if it had not happened by @at. */
static const char *
find_act (const SafeguardProcedure *procedure, SafeguardEvent *event, gint64 at)
{
  int act = safeguard_procedure_understand_act (procedure, safeguard_event_get_event_type (event),
                                                NULL);

  return act != SAFEGUARD_NO_ACT
                 && safeguard_progress_has_happened (safeguard_event_peek_moment (event), at)
             ? safeguard_procedure_get_act (procedure, (guint)act)->id
             : "";
}

static void
compare (SafeguardReturns *self,
         const SafeguardProcedure *procedure,
         SafeguardRecord *record,
         gint64 at)
{
  g_autoptr (GPtrArray) agencies = g_ptr_array_new_with_free_func ((GDestroyNotify)agency_free);
  g_autoptr (GHashTable) by_key = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) by_type = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) by_general = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) senders = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Tally tally = {
      safeguard_procedure_peek_actors (procedure), agencies, by_key, by_type, by_general, senders};
  g_autofree guint *order = safeguard_record_order (record);
  guint n = safeguard_record_get_n_events (record);

  /* The requests come first, because a return may be recorded before its request. */
  for (guint i = 0; i < n; i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, order[i]);

      if (strcmp (find_act (procedure, event, at), SAFEGUARD_EVENT_INFORMATION_REQUESTED) == 0)
        add_request (&tally, event, i);
    }
  for (guint i = 0; i < n; i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, order[i]);
      const char *act = find_act (procedure, event, at);

      if (strcmp (act, SAFEGUARD_EVENT_INFORMATION_RECEIVED) == 0)
        add_return (self, &tally, event, i);
      else if (strcmp (act, SAFEGUARD_EVENT_RETURNS_COMPLETE) == 0)
        complete_returns (&tally, i);
    }
  for (guint i = 0; i < agencies->len; i++)
    list_agency (self, g_ptr_array_index (agencies, i));
  if (self->asked->len > 0 && self->missing->len == 0)
    self->complete = *safeguard_event_peek_moment (
        safeguard_record_peek_event (record, order[tally.changed_at]));
}

SafeguardReturns *
safeguard_returns_new (const SafeguardProcedure *procedure, SafeguardRecord *record, gint64 at)
{
  SafeguardReturns *self = g_new0 (SafeguardReturns, 1);

  self->asked = g_ptr_array_new_with_free_func (g_free);
  self->missing = g_ptr_array_new_with_free_func (g_free);
  self->missing_names = g_ptr_array_new_with_free_func (g_free);
  self->unmatched = g_ptr_array_new_with_free_func (g_free);
  if (safeguard_procedure_find_act (procedure, SAFEGUARD_EVENT_INFORMATION_REQUESTED, NULL)
      != SAFEGUARD_NO_ACT)
    compare (self, procedure, record, at);

  return self;
}

void
safeguard_returns_free (SafeguardReturns *self)
{
  g_ptr_array_unref (self->asked);
  g_ptr_array_unref (self->missing);
  g_ptr_array_unref (self->missing_names);
  g_ptr_array_unref (self->unmatched);
  g_free (self);
}
