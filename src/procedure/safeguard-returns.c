/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-returns-private.h"

#include "safeguard-common-names-private.h"
#include "safeguard-summary-private.h"
#include "safeguard-name-key-private.h"

#include <string.h>

typedef SafeguardAgency Agency;

typedef struct
{
  const SafeguardActors *actors;
  GPtrArray *agencies; /* those that were asked, in order */
  GHashTable *by_key;
  GHashTable *by_type;         /* the value is NULL if several agencies have the type */
  GHashTable *by_general;      /* the same for the agencies with a general name */
  GHashTable *senders;         /* from the key of a sender that no request names to its agency */
  GPtrArray *unasked;          /* the senders that fit no request */
  guint n_stages;              /* how many events so far began a stage */
  guint n_reminders;           /* how many reminders so far named no agency */
  SafeguardDayNumber reminded; /* the date of the last of those */
  guint changed_at;            /* the position of the last event that asked for or gave a return */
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
safeguard_is_returns_event (const char *type)
{
  return strcmp (type, SAFEGUARD_EVENT_INFORMATION_REQUESTED) == 0
         || strcmp (type, SAFEGUARD_EVENT_INFORMATION_RECEIVED) == 0
         || strcmp (type, SAFEGUARD_EVENT_REMINDER_SENT) == 0;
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

/* The form of a name in ids, which calendars keep: "St. Mary's" is "st marys".
 * (transfer full) */
static char *
make_id (const char *name)
{
  if (name[strspn (name, G_CSET_a_2_z)] == '\0')
    return g_strdup (name);

  g_autofree char *composed
      = g_str_is_ascii (name) ? NULL : g_utf8_normalize (name, -1, G_NORMALIZE_ALL_COMPOSE);
  g_autofree char *folded
      = composed != NULL ? g_utf8_casefold (composed, -1) : g_ascii_strdown (name, -1);
  g_autoptr (GString) key = g_string_new (NULL);

  for (const char *at = folded; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar letter = g_utf8_get_char (at);

      if (g_unichar_isspace (letter) || letter == '-' || letter == '_')
        g_string_append (key, key->len > 0 && key->str[key->len - 1] != ' ' ? " " : "");
      else if (letter != '.' && letter != '\'' && letter != 0x2018 && letter != 0x2019)
        g_string_append_unichar (key, letter);
    }

  return g_strdup (skip_article (g_strchomp (key->str)));
}

static gboolean
has_key (const char *name, const char *key)
{
  return safeguard_name_matches (name, key, SAFEGUARD_NAME_OF_AGENCY);
}

static const char *
know_id (gconstpointer actors, const char *id)
{
  return safeguard_actors_find (actors, id, NULL);
}

/* An area has only one of each safeguarding partner, whatever it is called. */
const char *
safeguard_returns_find_partner (const SafeguardActors *actors, const char *said)
{
  const char *id = safeguard_actors_find_called (actors, said, NULL);
  SafeguardCalled called;

  if (id == NULL || !safeguard_actors_is_partner (actors, id))
    return NULL;
  safeguard_common_names_look_up (said, "england", know_id, actors, &called);

  return g_str_equal (id, said) || (called.kind == SAFEGUARD_CALLED_AGENCY && !called.leads_to)
             ? id
             : NULL;
}

static Agency *
agency_new (const SafeguardActors *actors, const char *written)
{
  Agency *self = g_new0 (Agency, 1);
  g_autofree char *said = g_strstrip (g_strdup (written));
  g_autofree char *key = make_id (said);
  const char *type = safeguard_actors_understand (actors, said, NULL);
  const char *name = NULL;
  g_autofree char *own = NULL;
  SafeguardCalled called;

  safeguard_common_names_look_up (said, "england", know_id, actors, &called);
  if (type != NULL && (has_key (type, key) || has_key (safeguard_actors_name (actors, type), key)))
    name = safeguard_actors_name (actors, type);
  self->is_general
      = name != NULL || (type != NULL && safeguard_returns_find_partner (actors, said) == type);
  self->key = name != NULL ? make_id (type) : NULL;
  /* One school was asked, not "a school or other education setting". */
  if (name != NULL && strstr (name, " or ") != NULL && has_key (type, key))
    name = own = g_strconcat ("the ", key, NULL);
  if (name == NULL && has_key (called.name, key))
    name = called.name;
  self->said = g_strdup (written);
  self->returns = g_ptr_array_new_with_free_func (g_object_unref);
  self->type = type;
  /* A particular school was asked, so "a school" becomes "the school". */
  self->name = name != NULL && skip_article (name) != name
                   ? g_strconcat ("the ", skip_article (name), NULL)
                   : g_strdup (name != NULL ? name : said);
  if (self->key == NULL)
    self->key = make_id (self->name);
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
  g_ptr_array_unref (self->returns);
  g_clear_object (&self->request);
  g_clear_object (&self->repeated_by);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Agency, agency_free)

gboolean
safeguard_agency_is_missing (const SafeguardAgency *self)
{
  return self->n_received < self->n_asked;
}

gboolean
safeguard_agency_is_nil (const SafeguardAgency *self)
{
  for (guint i = 0; i < self->returns->len; i++)
    {
      const char *nil = safeguard_event_peek_particular (self->returns->pdata[i], "nil");

      if (nil == NULL || safeguard_word_to_answer (nil) != 1)
        return FALSE;
    }

  return self->returns->len >= MAX (self->n_asked, 1);
}

char *
safeguard_agency_make_label (const SafeguardAgency *self)
{
  return safeguard_summary_make_sentence (
      g_str_has_prefix (self->name, "the ") ? self->name + strlen ("the ") : self->name);
}

/* --- requests and returns */

/* @agency takes the place of an earlier request to the same agency. */
static void
add_to_type (GHashTable *types, Agency *agency)
{
  gpointer known = NULL;
  gboolean is_only = !g_hash_table_lookup_extended (types, agency->type, NULL, &known)
                     || (known != NULL && has_key (((Agency *)known)->key, agency->key));

  g_hash_table_insert (types, (char *)agency->type, is_only ? agency : NULL);
}

/* A return does not answer a later request. */
static Agency *
add_agency (Tally *tally, const char *said, SafeguardEvent *request)
{
  g_autoptr (Agency) agency = agency_new (tally->actors, said);
  Agency *known = g_hash_table_lookup (tally->by_key, agency->key);

  if (known != NULL && (known->request == request || known->n_received < MAX (known->n_asked, 1)))
    return known;
  if (known != NULL || g_hash_table_contains (tally->senders, agency->key))
    agency->repeated_by = g_object_ref (request);
  g_ptr_array_add (tally->agencies, agency);
  g_hash_table_replace (tally->by_key, agency->key, agency);
  if (agency->type != NULL)
    add_to_type (tally->by_type, agency);
  if (agency->is_general)
    add_to_type (tally->by_general, agency);

  return g_steal_pointer (&agency);
}

/* Someone may enter a return before the first request that it answers, on the same day. So this
 * adds the agencies that nobody has heard from, before the rest of that day's events. */
static void
add_first_requests (Tally *tally, SafeguardEvent *event)
{
  const SafeguardNode *agencies
      = safeguard_node_get (safeguard_event_peek_payload (event, NULL), "agencies");

  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    {
      g_autoptr (Agency) named = agency_new (tally->actors, one->text);

      if (g_hash_table_contains (tally->by_key, named->key))
        continue;

      Agency *agency = add_agency (tally, one->text, event);

      agency->request = g_object_ref (event);
      agency->n_asked = 1;
    }
}

/* A name that is listed twice means two agencies. Asking again for a missing return is a reminder.
 */
static void
add_request (SafeguardReturns *self, Tally *tally, SafeguardEvent *event, guint position)
{
  const char *date = safeguard_event_peek_particular (event, "due");
  SafeguardMoment due = SAFEGUARD_MOMENT_NONE;
  const SafeguardNode *agencies
      = safeguard_node_get (safeguard_event_peek_payload (event, NULL), "agencies");
  g_autoptr (GHashTable) listed = g_hash_table_new (NULL, NULL);

  if (date != NULL && !safeguard_moment_parse (date, NULL, &due, NULL))
    {
      due = SAFEGUARD_MOMENT_NONE;
      self->n_unread_dates++;
    }
  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    {
      Agency *agency = add_agency (tally, one->text, event);
      guint n = GPOINTER_TO_UINT (g_hash_table_lookup (listed, agency)) + 1;
      gboolean is_new = agency->asked == 0;
      /* A date that passed in an earlier stage does not apply to this request. */
      gboolean is_lapsed = agency->n_earlier_stages < tally->n_stages
                           && agency->due < safeguard_event_peek_moment (event)->day;

      g_hash_table_insert (listed, agency, GUINT_TO_POINTER (n));
      g_set_object (&agency->request, event);
      agency->n_earlier_stages = tally->n_stages;
      if (due.day != 0 || is_lapsed)
        agency->due = due.day;
      if (is_new || is_lapsed)
        {
          agency->asked = safeguard_event_peek_moment (event)->day;
          agency->n_earlier_reminders = tally->n_reminders;
        }
      if (!is_new && n <= agency->n_asked)
        continue;
      agency->n_asked = MAX (agency->n_asked, n);
      tally->changed_at = position;
      if (safeguard_agency_is_missing (agency))
        agency->received = 0;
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

/* A reminder that names no agency went to everyone whose return was missing at the time. */
static void
count_general_reminders (const Tally *tally, Agency *agency)
{
  if (tally->n_reminders <= agency->n_earlier_reminders)
    return;
  agency->n_reminders += tally->n_reminders - agency->n_earlier_reminders;
  agency->reminded = MAX (agency->reminded, tally->reminded);
}

static void
receive (Tally *tally, Agency *agency, guint n, SafeguardEvent *event, guint position)
{
  agency->n_received += n;
  tally->changed_at = MAX (tally->changed_at, position);
  if (safeguard_agency_is_missing (agency))
    return;
  agency->received = safeguard_event_peek_moment (event)->day;
  count_general_reminders (tally, agency);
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
  Agency *earlier = agency == NULL ? g_hash_table_lookup (tally->senders, sender->key) : NULL;

  Agency *asked = earlier != NULL ? find_by_type (tally, sender) : NULL;

  /* A second return from the same sender does not answer for another agency. */
  if (earlier != NULL && (asked == NULL || asked == earlier))
    {
      g_ptr_array_add (earlier->returns, g_object_ref (event));
      return;
    }
  if (agency == NULL)
    {
      agency = find_by_type (tally, sender);
      g_hash_table_insert (tally->senders, g_strdup (sender->key),
                           agency != NULL ? agency : sender);
    }
  if (agency == NULL)
    {
      agency = g_steal_pointer (&sender);
      agency->received = safeguard_event_peek_moment (event)->day;
      g_ptr_array_add (tally->unasked, agency);
      g_ptr_array_add (self->unmatched, g_strdup (by));
    }
  g_ptr_array_add (agency->returns, g_object_ref (event));
  if (safeguard_agency_is_missing (agency))
    receive (tally, agency, 1, event, position);
}

static const SafeguardNode *
get_agencies (SafeguardEvent *event)
{
  return safeguard_node_get (safeguard_event_peek_payload (event, NULL), "agencies");
}

static gboolean
is_to_everyone (SafeguardEvent *reminder)
{
  return next_agency (get_agencies (reminder), NULL) == NULL;
}

static void
add_reminder (SafeguardReturns *self, Tally *tally, SafeguardEvent *event)
{
  const SafeguardNode *agencies = get_agencies (event);
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

  if (is_to_everyone (event))
    {
      tally->n_reminders++;
      tally->reminded = day;
    }
  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    {
      g_autoptr (Agency) named = agency_new (tally->actors, one->text);
      Agency *agency = g_hash_table_lookup (tally->by_key, named->key);

      if (agency == NULL)
        agency = find_by_type (tally, named);
      if (agency == NULL)
        {
          self->n_stray_reminders++;
          continue;
        }
      agency->n_reminders++;
      agency->reminded = day;
    }
}

/* `returns-complete` answers the requests before it. */
static void
complete_returns (Tally *tally, SafeguardEvent *event, guint position)
{
  for (guint i = 0; i < tally->agencies->len; i++)
    {
      Agency *agency = g_ptr_array_index (tally->agencies, i);

      if (agency->asked != 0 && safeguard_agency_is_missing (agency))
        receive (tally, agency, agency->n_asked - agency->n_received, event, position);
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
}

/* The id of the event's act, or "" if it had not happened by @at. An area's record can have these
 * events even if its policy has no act for them. */
static const char *
find_act (const SafeguardProcedure *procedure, SafeguardEvent *event, gint64 at)
{
  const char *type = safeguard_event_get_event_type (event);
  int act = safeguard_procedure_understand_act (procedure, type, NULL);

  if (!safeguard_progress_has_happened (safeguard_event_peek_moment (event), at))
    return "";

  return act != SAFEGUARD_NO_ACT ? safeguard_procedure_get_act (procedure, (guint)act)->id : type;
}

static gboolean
begins_stage (const SafeguardProcedure *procedure, const char *act)
{
  int position = safeguard_procedure_find_act (procedure, act, NULL);

  return position != SAFEGUARD_NO_ACT
         && safeguard_procedure_get_act (procedure, (guint)position)->enters != SAFEGUARD_NO_STAGE;
}

static void
compare (SafeguardReturns *self,
         const SafeguardProcedure *procedure,
         SafeguardRecord *record,
         gint64 at)
{
  GPtrArray *agencies = self->agencies;
  g_autoptr (GPtrArray) unasked = g_ptr_array_new ();
  g_autoptr (GHashTable) by_key = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);
  g_autoptr (GHashTable) by_type = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) by_general = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) senders
      = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, g_free, NULL);
  Tally tally = {safeguard_procedure_peek_actors (procedure),
                 agencies,
                 by_key,
                 by_type,
                 by_general,
                 senders,
                 unasked};
  g_autofree guint *order = safeguard_record_order (record);
  guint n = safeguard_record_get_n_events (record);

  for (guint i = 0, day_end = 0; i < n; i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (record, order[i]);
      const char *act = find_act (procedure, event, at);

      for (; day_end < n; day_end++)
        {
          SafeguardEvent *next = safeguard_record_peek_event (record, order[day_end]);

          if (safeguard_event_peek_moment (next)->day > safeguard_event_peek_moment (event)->day)
            break;
          if (strcmp (find_act (procedure, next, at), SAFEGUARD_EVENT_INFORMATION_REQUESTED) == 0)
            add_first_requests (&tally, next);
        }
      if (strcmp (act, SAFEGUARD_EVENT_INFORMATION_REQUESTED) == 0)
        add_request (self, &tally, event, i);
      else if (strcmp (act, SAFEGUARD_EVENT_INFORMATION_RECEIVED) == 0)
        add_return (self, &tally, event, i);
      else if (strcmp (act, SAFEGUARD_EVENT_RETURNS_COMPLETE) == 0)
        complete_returns (&tally, event, i);
      else if (strcmp (act, SAFEGUARD_EVENT_REMINDER_SENT) == 0)
        add_reminder (self, &tally, event);
      else if (begins_stage (procedure, act))
        tally.n_stages++;
    }
  for (guint i = 0; i < agencies->len; i++)
    {
      if (safeguard_agency_is_missing (agencies->pdata[i]))
        count_general_reminders (&tally, agencies->pdata[i]);
      list_agency (self, agencies->pdata[i]);
    }
  g_ptr_array_extend (agencies, unasked, NULL, NULL);
  if (self->asked->len > 0 && self->missing->len == 0)
    self->complete = *safeguard_event_peek_moment (
        safeguard_record_peek_event (record, order[tally.changed_at]));
}

/* Only a review has returns. */
static gboolean
has_returns (const SafeguardProcedure *procedure, SafeguardRecord *record)
{
  if (safeguard_procedure_find_act (procedure, SAFEGUARD_EVENT_INFORMATION_REQUESTED, NULL)
      != SAFEGUARD_NO_ACT)
    return TRUE;
  if (!g_str_has_prefix (safeguard_procedure_get_place (procedure), "reviews/"))
    return FALSE;
  for (guint i = 0; i < safeguard_record_get_n_events (record); i++)
    if (safeguard_is_returns_event (
            safeguard_event_get_event_type (safeguard_record_peek_event (record, i))))
      return TRUE;

  return FALSE;
}

SafeguardReturns *
safeguard_returns_new (const SafeguardProcedure *procedure, SafeguardRecord *record, gint64 at)
{
  SafeguardReturns *self = g_new0 (SafeguardReturns, 1);

  self->agencies = g_ptr_array_new_with_free_func ((GDestroyNotify)agency_free);
  self->asked = g_ptr_array_new_with_free_func (g_free);
  self->missing = g_ptr_array_new_with_free_func (g_free);
  self->unmatched = g_ptr_array_new_with_free_func (g_free);
  if (has_returns (procedure, record))
    compare (self, procedure, record, at);

  return self;
}

void
safeguard_returns_free (SafeguardReturns *self)
{
  g_ptr_array_unref (self->agencies);
  g_ptr_array_unref (self->asked);
  g_ptr_array_unref (self->missing);
  g_ptr_array_unref (self->unmatched);
  g_free (self);
}

const SafeguardAgency *
safeguard_returns_find (const SafeguardReturns *self,
                        const SafeguardProcedure *procedure,
                        const char *name)
{
  g_autoptr (Agency) named = agency_new (safeguard_procedure_peek_actors (procedure), name);
  g_autoptr (GHashTable) by_type = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) by_general = g_hash_table_new (g_str_hash, g_str_equal);

  const Agency *found = NULL;

  for (guint i = 0; i < self->agencies->len; i++)
    {
      Agency *agency = self->agencies->pdata[i];

      if (agency->n_asked == 0)
        break;
      if (has_key (agency->key, named->key))
        found = agency;
      if (agency->type != NULL)
        add_to_type (by_type, agency);
      if (agency->is_general)
        add_to_type (by_general, agency);
    }

  return found != NULL
             ? found
             : find_by_type (&(Tally){.by_type = by_type, .by_general = by_general}, named);
}
