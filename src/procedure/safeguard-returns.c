/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches agencies' returns for a review to the requests and reminders that they were sent. */
#include "safeguard-returns-private.h"

#include "safeguard-summary-private.h"
#include "safeguard-name-key-private.h"

#include <string.h>
#include "safeguard-roster-private.h"
#include "safeguard-actors-partners-private.h"

typedef SafeguardAgency Agency;

typedef struct
{
  const SafeguardActors *actors;
  GPtrArray *agencies; /* those that were asked, in order */
  GHashTable *by_key;
  SafeguardRoster *asked;      /* each value is a key of @by_key */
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

/* Takes @who. */
static Agency *
agency_new (const SafeguardActors *actors, const char *written, SafeguardOrganisation *who)
{
  Agency *self = g_new0 (Agency, 1);
  const char *said = who->name, *type = safeguard_actors_understand (actors, written, NULL);
  g_autofree char *key = make_id (said);
  const char *name = NULL;
  g_autofree char *own = NULL;
  SafeguardCalled called = who->called;
  gboolean is_type = has_key (type, key);

  if (type != NULL && (is_type || has_key (safeguard_actors_name (actors, type), key)))
    name = safeguard_actors_name (actors, type);
  self->key = name != NULL ? make_id (type) : NULL;
  /* One school was asked, not "a school or other education setting". */
  if (name != NULL && strstr (name, " or ") != NULL && is_type)
    name = own = g_strconcat ("the ", key, NULL);
  if (name == NULL && has_key (called.name, key))
    name = called.name;
  self->said = g_strdup (written);
  self->returns = g_ptr_array_new_with_free_func (g_object_unref);
  self->who = who;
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
  g_free (self->replied_as);
  safeguard_organisation_unref (self->who);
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

char *
safeguard_agency_make_full_label (const SafeguardAgency *self)
{
  g_autofree char *label = safeguard_agency_make_label (self);

  return self->replied_as != NULL ? g_strdup_printf ("%s (from %s)", label, self->replied_as)
                                  : g_steal_pointer (&label);
}

/* --- requests and returns */

static Agency *
read_agency (const SafeguardActors *actors, const char *name)
{
  return agency_new (actors, name, safeguard_organisation_resolve_for_child (actors, name));
}

/* In a request that also names the record's own council, "local-authority" is the first council. */
static Agency *
read_asked (const SafeguardActors *actors, const SafeguardNode *entry)
{
  if (safeguard_actors_get_first_council (actors) != NULL
      && g_str_equal (entry->text, SAFEGUARD_ROLE_COUNCIL)
      && entry->parent->kind == SAFEGUARD_NODE_LIST)
    SAFEGUARD_NODE_FOREACH (other, entry->parent)
      if (g_strcmp0 (safeguard_actors_find_called (actors, other->text, NULL),
                     safeguard_actors_get_own_council (actors))
          == 0)
        return agency_new (actors, entry->text,
                           safeguard_organisation_resolve (actors, entry->text));

  return read_agency (actors, entry->text);
}

/* The last request to the agency that @named means, or NULL. */
static Agency *
find_asked (const Tally *tally, const Agency *named, SafeguardRosterMatch match)
{
  Agency *agency = g_hash_table_lookup (tally->by_key, named->key);
  const char *key = agency == NULL ? safeguard_roster_find (tally->asked, named->who, match) : NULL;

  return key != NULL ? g_hash_table_lookup (tally->by_key, key) : agency;
}

static void
add_asked (Tally *tally, Agency *agency)
{
  if (!g_hash_table_contains (tally->by_key, agency->key))
    safeguard_roster_add (tally->asked, agency->who, agency->key);
  g_hash_table_replace (tally->by_key, agency->key, agency);
}

/* An earlier request to the same organisation. Two names in one request need separate returns, and
 * so do two general words or two teams. */
static Agency *
find_earlier (const Tally *tally, const Agency *named, SafeguardEvent *request)
{
  Agency *known = find_asked (tally, named, SAFEGUARD_MATCH_NAME);

  if (known == NULL || g_hash_table_contains (tally->by_key, named->key))
    return known;

  return known->request == request || (known->who->is_general && named->who->is_general)
                 || known->who->has_title || named->who->has_title
             ? NULL
             : known;
}

/* A return does not answer a later request. */
static Agency *
add_agency (Tally *tally, const SafeguardNode *entry, SafeguardEvent *request)
{
  g_autoptr (Agency) agency = read_asked (tally->actors, entry);
  Agency *known = find_earlier (tally, agency, request);

  if (known != NULL && (known->request == request || known->n_received < MAX (known->n_asked, 1)))
    return known;
  if (g_hash_table_contains (tally->by_key, agency->key)
      || g_hash_table_contains (tally->senders, agency->key))
    agency->repeated_by = g_object_ref (request);
  g_ptr_array_add (tally->agencies, agency);
  add_asked (tally, agency);
  if (known != NULL)
    g_hash_table_insert (tally->by_key, known->key, agency);

  return g_steal_pointer (&agency);
}

/* Someone may enter a return before the first request that it answers, on the same day. So this
 * adds the agencies that nobody has heard from, before the rest of that day's events. */
static void
add_first_requests (Tally *tally, SafeguardEvent *event)
{
  const SafeguardNode *agencies = safeguard_event_peek_field (event, "agencies");

  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    {
      g_autoptr (Agency) named = read_asked (tally->actors, one);

      if (find_earlier (tally, named, event) != NULL)
        continue;

      Agency *agency = add_agency (tally, one, event);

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
  const SafeguardNode *agencies = safeguard_event_peek_field (event, "agencies");
  g_autoptr (GHashTable) listed = g_hash_table_new (NULL, NULL);

  if (date != NULL && !safeguard_moment_parse (date, NULL, &due, NULL))
    {
      due = SAFEGUARD_MOMENT_NONE;
      self->n_unread_dates++;
    }
  for (const SafeguardNode *one = NULL; (one = next_agency (agencies, one)) != NULL;)
    {
      Agency *agency = add_agency (tally, one, event);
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

  g_autoptr (Agency) sender = read_agency (tally->actors, by);
  Agency *agency = g_hash_table_lookup (tally->by_key, sender->key);
  Agency *earlier = agency == NULL ? g_hash_table_lookup (tally->senders, sender->key) : NULL;

  Agency *asked = earlier != NULL ? find_asked (tally, sender, SAFEGUARD_MATCH_RETURN) : NULL;

  /* A second return from the same sender does not answer for another agency. */
  if (earlier != NULL && (asked == NULL || asked == earlier))
    {
      g_ptr_array_add (earlier->returns, g_object_ref (event));
      return;
    }
  if (agency == NULL)
    {
      agency = find_asked (tally, sender, SAFEGUARD_MATCH_RETURN);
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
  else if (agency->replied_as == NULL && !g_str_equal (agency->who->key, sender->who->key)
           && !has_key (agency->key, sender->key))
    agency->replied_as = g_strdup (sender->name);
  g_ptr_array_add (agency->returns, g_object_ref (event));
  if (safeguard_agency_is_missing (agency))
    receive (tally, agency, 1, event, position);
}

static const SafeguardNode *
get_agencies (SafeguardEvent *event)
{
  return safeguard_event_peek_field (event, "agencies");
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
      g_autoptr (Agency) named = read_agency (tally->actors, one->text);
      Agency *agency = find_asked (tally, named, SAFEGUARD_MATCH_RETURN);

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
  g_autoptr (GHashTable) senders
      = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, g_free, NULL);
  Tally tally = {.actors = safeguard_procedure_peek_actors (procedure),
                 .agencies = agencies,
                 .by_key = self->by_key,
                 .asked = self->roster,
                 .senders = senders,
                 .unasked = unasked};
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
  self->by_key = safeguard_name_table_new (SAFEGUARD_NAME_OF_AGENCY, NULL, NULL);
  self->roster = safeguard_roster_new ();
  if (has_returns (procedure, record))
    compare (self, procedure, record, at);

  return self;
}

void
safeguard_returns_free (SafeguardReturns *self)
{
  g_hash_table_unref (self->by_key);
  safeguard_roster_unref (self->roster);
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
  g_autoptr (Agency) named = read_agency (safeguard_procedure_peek_actors (procedure), name);

  return find_asked (&(Tally){.by_key = self->by_key, .asked = self->roster}, named,
                     SAFEGUARD_MATCH_RETURN);
}
