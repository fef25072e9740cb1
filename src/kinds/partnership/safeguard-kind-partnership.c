/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The kind of record "partnership": its posts, priorities and recurring duties. */
#include "safeguard-partnership-internal.h"

#include "area/safeguard-area-event-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "kinds/common/safeguard-entry-names-private.h"
#include "safeguard-assurance-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-partnership-private.h"
#include "safeguard-step-wording-private.h"

typedef enum
{
  OPENED,
  APPOINTED,
  DELEGATED,
  SUBSTITUTE_NAMED,
  STOOD_DOWN,
  DELEGATION_ENDED,
  ORGANISATION_JOINED,
  PRIORITY_SET,
  PRIORITY_ENDED,
  TEAM_ESTABLISHED,
  REDATED,
  REQUESTED,
  SUBMITTED,
  SCRUTINISED,
  EVIDENCED,
  ABOUT_DUTY,
} EventType;

static const struct
{
  const char *id, *title;
  SafeguardTenureKind term;
  const char *field, *section; /* for assurance: the field names a provision in this section */
} types[] = {
    {"opened", "The record starts"},
    {"appointed", "Someone is appointed to a post", SAFEGUARD_TERM_HOLDS},
    {"delegated", "A post's work is delegated", SAFEGUARD_TERM_DELEGATE},
    {"substitute-named", "A substitute is named", SAFEGUARD_TERM_SUBSTITUTE},
    {"stood-down", "Someone leaves a post", SAFEGUARD_TERM_HOLDS},
    {"delegation-ended", "A delegate or substitute stops acting", SAFEGUARD_TERM_DELEGATE},
    {"organisation-joined", "An organisation joins"},
    {SAFEGUARD_EVENT_PRIORITY_SET, "A priority is agreed"},
    {SAFEGUARD_EVENT_PRIORITY_ENDED, "A priority ends"},
    {SAFEGUARD_EVENT_TEAM_ESTABLISHED, "A multi-agency child protection team is set up"},
    {SAFEGUARD_EVENT_REDATED},
    {"requested", "Information is requested", 0, "submission", "submissions"},
    {"submitted", "An agency sends information", 0, "submission", "submissions"},
    {"scrutinised", "Scrutiny takes place", 0, "scrutiny", "scrutiny"},
    {"evidenced", "Evidence is received", 0, "source", "sources-of-assurance"},
    {SAFEGUARD_EVENT_DUTY_DONE},
};

static EventType
find_type (const char *id)
{
  EventType type = OPENED;

  while (type < ABOUT_DUTY && !g_str_equal (types[type].id, id))
    type++;

  return type;
}

static gboolean
is_extra_post (SafeguardGovernance *governance, const char *id)
{
  g_auto (GStrv) posts = g_strsplit (
      safeguard_step_wording_peek (governance->layers, "partnership", "appointed", "posts"), " ",
      -1);

  return g_strv_contains ((const char *const *)posts, id);
}

const char *
safeguard_post_get_name (SafeguardGovernance *governance, const char *id)
{
  const SafeguardSeat *seat = safeguard_governance_find_seat (governance, id, NULL);

  if (seat != NULL)
    return seat->name;

  return is_extra_post (governance, id)
                 && safeguard_actors_find (governance->actors, id, NULL) != NULL
             ? safeguard_actors_name (governance->actors, id)
             : NULL;
}

/* --- fields */

static SafeguardField *
require (SafeguardFields *fields, const char *name, const char *title, SafeguardFieldType type)
{
  SafeguardField *field = safeguard_fields_add (fields, name, title, type);

  field->is_required = TRUE;

  return field;
}

static SafeguardField *
add_post (SafeguardFields *fields, SafeguardGovernance *governance, gboolean starts)
{
  SafeguardField *post = require (fields, "post", "Which post?", SAFEGUARD_FIELD_CHOICE);
  g_autofree const char **actors = safeguard_actors_list_ids (governance->actors);

  post->unknown_choice = SAFEGUARD_ERROR_UNKNOWN_SEAT;
  safeguard_fields_add_alias (fields, "seat", post);
  for (char **id = governance->seat_ids; *id != NULL; id++)
    safeguard_field_add_choice (post, *id, safeguard_post_get_name (governance, *id));
  for (const char **id = actors; *id != NULL; id++)
    if (is_extra_post (governance, *id))
      safeguard_field_add_choice (post, *id, safeguard_post_get_name (governance, *id));
  safeguard_fields_add (fields, "person", "Who?", SAFEGUARD_FIELD_TEXT)->is_required = starts;
  if (starts)
    safeguard_fields_add (fields, "until", "When is their last day?", SAFEGUARD_FIELD_DATE);

  return post;
}

static SafeguardField *
add_provision (SafeguardFields *fields, SafeguardGovernance *governance, EventType type)
{
  SafeguardField *field = require (fields, types[type].field, "Which one?", SAFEGUARD_FIELD_CHOICE);
  g_autoptr (GPtrArray) provisions
      = safeguard_provisions_list (governance->assurance, types[type].section);

  for (guint i = 0; i < provisions->len; i++)
    safeguard_field_add_choice (field, SAFEGUARD_PROVISION (provisions->pdata[i])->id,
                                SAFEGUARD_PROVISION (provisions->pdata[i])->name);
  if (type == REQUESTED)
    safeguard_fields_add (fields, "of", "Which agency, if only one?", SAFEGUARD_FIELD_TEXT);
  if (type == SUBMITTED)
    {
      require (fields, "by", "Which agency sent it?", SAFEGUARD_FIELD_TEXT);
      require (fields, "for", "Any date in the period that it covers", SAFEGUARD_FIELD_DATE);
    }

  return field;
}

static SafeguardFields *
describe (const SafeguardContext *context, const char *id, GError **error)
{
  EventType type = find_type (id);

  if (type == REDATED)
    return safeguard_duties_describe_new_date (context, error);
  if (type == ABOUT_DUTY)
    {
      SafeguardFields *own = safeguard_pack_events_describe (context, id);

      return own != NULL ? own : safeguard_duties_describe (context, id, error);
    }

  SafeguardGovernance *governance = safeguard_policy_get_governance (context->policy, error);
  g_autoptr (SafeguardFields) fields = safeguard_fields_for (id, types[type].title);
  const SafeguardField *choice = NULL;

  if (governance == NULL)
    return NULL;
  if (type == ORGANISATION_JOINED)
    {
      safeguard_fields_add (fields, "agency", "Which agency does it act as?", SAFEGUARD_FIELD_TEXT)
          ->description = g_strdup ("Leave this out if the name shows it, or if none fits.");
      require (fields, "organisation", "What is it called?", SAFEGUARD_FIELD_TEXT);
      safeguard_fields_add (fields, "succeeds", "Which organisation does it replace?",
                            SAFEGUARD_FIELD_TEXT);
    }
  else if (type == PRIORITY_SET || type == PRIORITY_ENDED)
    safeguard_priorities_add_fields (fields);
  else if (types[type].section != NULL)
    choice = add_provision (fields, governance, type);
  else if (type >= APPOINTED && type <= DELEGATION_ENDED)
    choice = add_post (fields, governance, type < STOOD_DOWN);
  if (type == APPOINTED)
    safeguard_post_tests_add_fields (fields, governance);
  if (choice == NULL || choice->choices != NULL)
    return g_steal_pointer (&fields);
  safeguard_field_error (error, SAFEGUARD_ERROR_UNKNOWN_EVENT, "type", NULL,
                         "this area's rules do not list any %s", choice->name);

  return NULL;
}

static void
add_types (const SafeguardContext *context, GStrvBuilder *out)
{
  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    g_strv_builder_add (out, types[i].id);
  safeguard_pack_events_add_types (context, out);
}

static gboolean
read_until (SafeguardEvent *event, SafeguardMoment *until, GError **error)
{
  const char *text = safeguard_event_peek_particular (event, "until");

  *until = SAFEGUARD_MOMENT_NONE;
  if (text != NULL && !safeguard_field_read_date ("until", text, until, error))
    return FALSE;

  return text == NULL || until->day >= safeguard_event_peek_moment (event)->day
         || safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_OUT_OF_RANGE, "until",
                                               "Check the two dates.",
                                               "the last day is before the first");
}

static gboolean
check (const SafeguardContext *context,
       SafeguardEvent *event,
       SafeguardEvent *replaced,
       GError **error)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (context->policy, NULL);
  SafeguardMoment until;

  if (event == NULL || governance == NULL)
    return TRUE;

  EventType type = find_type (safeguard_event_get_event_type (event));
  const char *field = type == SUBMITTED ? "by" : type == REQUESTED ? "of" : "agency";

  /* A pack may give its own meaning to these fields. */
  if (type == ABOUT_DUTY)
    return safeguard_duties_check (context, event, error);

  /* A new member says which of the area's roles it has. */
  const char *role
      = type == ORGANISATION_JOINED ? safeguard_event_peek_particular (event, field) : NULL;

  if (role != NULL && !safeguard_actors_check_name (governance->actors, role, NULL))
    return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_ACTOR, field,
                                              "Correct it, or leave it out if no agency fits.",
                                              "this area's rules do not have this agency");

  return safeguard_stray_names_check (governance->actors, event, field, error)
         && read_until (event, &until, error) && safeguard_new_date_check (event, error);
}

/* --- evaluation */

/* The terms of one kind in one post. Events are read in date order. */
typedef struct
{
  GHashTable *latest; /* by person, who has one term at a time */
  GQueue running;     /* a term that has ended is dropped when it is next seen */
} Terms;

static void
free_terms (gpointer data)
{
  Terms *terms = data;

  g_hash_table_unref (terms->latest);
  g_queue_clear (&terms->running);
  g_free (terms);
}

static Terms *
peek_terms (GHashTable *index, SafeguardTenureKind kind, const char *post)
{
  g_autofree char *key = g_strdup_printf ("%d %s", (int)kind, post);
  Terms *terms = g_hash_table_lookup (index, key);

  if (terms == NULL)
    {
      terms = g_new0 (Terms, 1);
      terms->latest = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL);
      g_hash_table_insert (index, g_steal_pointer (&key), terms);
    }

  return terms;
}

static void
add_term (Terms *terms, SafeguardTenure *term)
{
  g_hash_table_insert (terms->latest, term->who, term);
  g_queue_push_tail (&terms->running, term);
}

static gboolean
end_term (SafeguardTenure *term, SafeguardDayNumber day)
{
  if (term != NULL && safeguard_term_covers (term, day))
    term->until = day - 1;

  return term != NULL;
}

/* Ends the terms of @person, or of everyone, before @day. Returns whether they ever had one. */
static gboolean
end_terms (Terms *terms, const char *person, SafeguardDayNumber day)
{
  if (person != NULL)
    return end_term (g_hash_table_lookup (terms->latest, person), day);
  while (terms->running.length > 0)
    end_term (g_queue_pop_head (&terms->running), day);

  return g_hash_table_size (terms->latest) > 0;
}

/* Whether at least @n terms are running on @day. */
static gboolean
has_running (Terms *terms, guint n, SafeguardDayNumber day)
{
  for (GList *one = terms->running.head, *next; one != NULL && n > 0; one = next)
    {
      next = one->next;
      if (safeguard_term_covers (one->data, day))
        n--;
      else
        g_queue_delete_link (&terms->running, one);
    }

  return n == 0;
}

/* An ending that names nobody is never that of someone who started on @day. Ends the one other
 * running term, if there is one. Returns FALSE if there are several. */
static gboolean
end_only_term (Terms *terms, SafeguardDayNumber day)
{
  SafeguardTenure *found = NULL;

  for (GList *one = terms->running.head, *next; one != NULL; one = next)
    {
      SafeguardTenure *term = one->data;

      next = one->next;
      if (!safeguard_term_covers (term, day))
        g_queue_delete_link (&terms->running, one);
      else if (term->from == day)
        break;
      else if (found != NULL)
        return FALSE;
      else
        found = term;
    }
  end_term (found, day);

  return TRUE;
}

static gboolean
change_post (SafeguardPartnership *self,
             GHashTable *index,
             EventType type,
             SafeguardEvent *event,
             GError **error)
{
  const char *post = safeguard_event_peek_particular (event, "post");
  const char *person = safeguard_event_peek_particular (event, "person");
  SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
  SafeguardTenureKind kind = types[type].term;
  SafeguardMoment until;

  if (post == NULL || safeguard_post_get_name (self->governance, post) == NULL)
    return safeguard_field_error (error, SAFEGUARD_ERROR_UNKNOWN_SEAT, "post", NULL,
                                  "the rules in force do not have this post");

  Terms *terms = peek_terms (index, kind, post);
  Terms *substitutes = peek_terms (index, SAFEGUARD_TERM_SUBSTITUTE, post);

  if (person == NULL && type == DELEGATION_ENDED && g_hash_table_size (terms->latest) == 0)
    terms = substitutes;
  if (person == NULL && (type < STOOD_DOWN || !end_only_term (terms, day)))
    return safeguard_field_error (error, SAFEGUARD_ERROR_MISSING_KEY, "person", NULL,
                                  "it does not say who");
  if (!read_until (event, &until, error))
    return FALSE;

  const SafeguardSeat *seat = safeguard_governance_find_seat (self->governance, post, NULL);
  guint places = seat != NULL ? seat->count : 1;
  gboolean had_term
      = person == NULL ? g_hash_table_size (terms->latest) > 0
                       : end_terms (terms, type == APPOINTED && places == 1 ? NULL : person, day);
  gboolean is_full = has_running (peek_terms (index, SAFEGUARD_TERM_HOLDS, post), places, day);

  if (type == DELEGATION_ENDED && person != NULL)
    had_term |= end_terms (substitutes, person, day);
  if (type == APPOINTED && is_full)
    return safeguard_field_error (error, SAFEGUARD_ERROR_SEAT_TAKEN, "post", NULL,
                                  "all %u places were filled on that date", places);
  if (type < STOOD_DOWN)
    add_term (terms, safeguard_partnership_add_term (self, kind, post, person, day, until.day));
  /* The post is known to be vacant, even though the appointment was never recorded. */
  else if (!had_term && type == STOOD_DOWN && !is_full)
    add_term (terms, safeguard_partnership_add_term (
                         self, kind, post, person != NULL ? person : "Not recorded", 0, day - 1));
  else if (!had_term)
    return safeguard_field_error (error, SAFEGUARD_ERROR_WRONG_VALUE, "person", NULL,
                                  "the record does not show them in this role by that date");

  return TRUE;
}

static gboolean
join (SafeguardPartnership *self, SafeguardEvent *event, GError **error)
{
  const char *name = safeguard_event_require_text (event, "organisation", error);
  const char *agency = safeguard_event_peek_particular (event, "agency");
  const char *earlier = safeguard_event_peek_particular (event, "succeeds");
  const char *when = safeguard_event_get_when_text (event);

  SAFEGUARD_RECORD (self)->accepts_any_name = TRUE;

  /* With no agency, it acts as the one that its name shows, or otherwise as itself. */
  return name != NULL
         && (earlier != NULL ? safeguard_partnership_succeed (self, earlier, name, when, error)
                             : safeguard_partnership_add_organisation (
                                   self, name, agency != NULL ? agency : name, when, NULL, error));
}

/* Assurance covers the financial year of the evaluation. */
static gboolean
assess_assurance (SafeguardResult *result,
                  SafeguardGovernance *governance,
                  const GPtrArray *events,
                  GDateTime *at,
                  GError **error)
{
  guint year, month, day;

  safeguard_day_number_to_ymd (result->context.at.day, &year, &month, &day);
  year -= month < G_DATE_APRIL;

  g_autoptr (GDate) from = g_date_new_dmy (1, G_DATE_APRIL, (GDateYear)year);
  g_autoptr (GDate) to = g_date_new_dmy (31, G_DATE_MARCH, (GDateYear)(year + 1));
  g_autoptr (SafeguardAssurance) assurance
      = safeguard_assurance_new (governance, result->context.id, from, to, error);

  if (assurance == NULL)
    return FALSE;
  SAFEGUARD_RECORD (assurance)->accepts_any_name = TRUE;
  for (guint i = 0; i < events->len; i++)
    {
      GError *problem = NULL;

      if (safeguard_event_peek_moment (events->pdata[i])->day
              >= safeguard_day_number_from_date (from)
          && !safeguard_record_append (SAFEGUARD_RECORD (assurance), events->pdata[i], &problem))
        safeguard_result_skip_event (result, events->pdata[i], &problem);
    }

  gpointer part = safeguard_governance_assess_assurance (governance, assurance, at, error);

  if (part != NULL)
    safeguard_result_take_part (result, part);

  return part != NULL;
}

/* The first "opened", or otherwise the first event. Returns 0 for an empty record. */
static SafeguardDayNumber
find_start (const SafeguardContext *context)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (context->history);

  for (guint i = 0; i < events->len; i++)
    if (find_type (safeguard_event_get_event_type (events->pdata[i])) == OPENED)
      return safeguard_event_peek_moment (events->pdata[i])->day;

  return events->len > 0 ? safeguard_event_peek_moment (events->pdata[0])->day : 0;
}

static gboolean
evaluate (const SafeguardContext *context, SafeguardResult *result, GError **error)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (context->policy, error);

  if (governance == NULL)
    return FALSE;

  g_autoptr (SafeguardPartnership) partnership = safeguard_partnership_new (governance);
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (context->history);
  g_autoptr (GHashTable) terms
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, free_terms);
  g_autoptr (GPtrArray) duties = g_ptr_array_new ();
  g_autoptr (GPtrArray) assurance = g_ptr_array_new ();
  g_autoptr (GPtrArray) priorities = g_ptr_array_new ();
  g_autoptr (GDateTime) at = safeguard_moment_to_date_time (&context->at);
  SafeguardDayNumber start = find_start (context);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      EventType type = find_type (safeguard_event_get_event_type (event));
      GError *problem = NULL;

      if (type >= REQUESTED)
        g_ptr_array_add (type == ABOUT_DUTY ? duties : assurance, event);
      else if (type == PRIORITY_SET || type == PRIORITY_ENDED)
        g_ptr_array_add (priorities, event);
      else if (type == ORGANISATION_JOINED)
        join (partnership, event, &problem);
      else if (type >= APPOINTED && type <= DELEGATION_ENDED)
        change_post (partnership, terms, type, event, &problem);
      if (problem != NULL)
        safeguard_result_skip_event (result, event, &problem);
    }
  safeguard_entry_order_peek (result);
  safeguard_priorities_evaluate (result, priorities);
  if (!safeguard_pack_events_evaluate (result, duties, error)
      || !safeguard_duties_evaluate (result, duties, start != 0 ? start : context->at.day, error))
    return FALSE;
  safeguard_registers_check (result);

  gpointer posts = safeguard_governance_assess_partnership (governance, partnership, at, error);

  if (posts == NULL)
    return FALSE;
  safeguard_result_take_part (result, posts);

  return assurance->len == 0 || assess_assurance (result, governance, assurance, at, error);
}

/* --- the checklist and tables */

static SafeguardPartnership *
peek_partnership (SafeguardResult *result)
{
  const SafeguardPartnershipRuling *part
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_PARTNERSHIP_RULING);

  return part->partnership;
}

/* An appointment is due once the last holder has left. See "Posts" in doc/partnership.md. */
static void
add_appointment (SafeguardPlan *plan,
                 SafeguardPartnership *partnership,
                 const SafeguardTenure *term,
                 SafeguardDayNumber today)
{
  SafeguardGovernance *governance = partnership->governance;
  const SafeguardSeat *seat = safeguard_governance_find_seat (governance, term->place, NULL);

  if (seat != NULL && !safeguard_seat_exists (seat, governance, today))
    return;

  g_autoptr (GPtrArray) holders
      = safeguard_partnership_list_terms (partnership, SAFEGUARD_TERM_HOLDS, term->place, today);
  g_autofree char *id = safeguard_item_make_id ("appointed", term->place, NULL);
  SafeguardItemParts parts = {.id = id,
                              .section = "Posts",
                              .state = SAFEGUARD_ITEM_STATE_DUE,
                              .who = "the partnership",
                              .act = "appointed",
                              .subject = term->place,
                              .subject_field = "post",
                              .stated_urgency = SAFEGUARD_URGENCY_NEXT,
                              .citations = seat != NULL ? seat->citations : NULL};

  if (holders->len > 0)
    {
      parts.state = SAFEGUARD_ITEM_STATE_DONE;
      parts.done = term->from;
      parts.stated_urgency = SAFEGUARD_URGENCY_UNKNOWN;
    }
  if (seat != NULL && seat->agency != NULL)
    parts.who = safeguard_actors_name (governance->actors, seat->agency);
  if (seat == NULL || seat->klass == SAFEGUARD_SEAT_STATUTORY)
    parts.rank_day = today;
  safeguard_plan_add_worded (
      plan, "appointed",
      (const char *[]){"{post}", safeguard_post_get_name (governance, term->place), NULL}, parts);
}

/* A post that was never recorded is unknown, not vacant. */
static void
add_appointments (SafeguardPlan *plan, SafeguardDayNumber today)
{
  SafeguardPartnership *partnership = peek_partnership (plan->result);
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = partnership->terms->len; i-- > 0;)
    {
      const SafeguardTenure *term = partnership->terms->pdata[i];

      if (term->kind != SAFEGUARD_TERM_HOLDS)
        continue;

      gboolean is_last_term_of_post = g_hash_table_add (seen, term->place);

      if (is_last_term_of_post)
        add_appointment (plan, partnership, term, today);
    }
}

static void
check_separate_posts (SafeguardPlan *plan, SafeguardDayNumber today)
{
  const GPtrArray *terms = peek_partnership (plan->result)->terms;
  g_autoptr (GArray) holders = g_array_new (FALSE, FALSE, sizeof (SafeguardPostHolder));

  for (guint i = 0; i < terms->len; i++)
    {
      const SafeguardTenure *term = terms->pdata[i];

      if (term->kind == SAFEGUARD_TERM_HOLDS && term->from <= today
          && (term->until == 0 || term->until >= today))
        g_array_append_vals (holders, &(SafeguardPostHolder){term->who, term->place}, 1);
    }
  safeguard_plan_check_separate_posts (plan, holders);
}

static void
propose (const SafeguardContext *context, SafeguardResult *result, SafeguardPlan *plan)
{
  SafeguardDayNumber start = find_start (context);

  safeguard_plan_add_worded (plan, "opened", NULL,
                             (SafeguardItemParts){.id = "opened",
                                                  .act = "opened",
                                                  .state = start != 0 ? SAFEGUARD_ITEM_STATE_DONE
                                                                      : SAFEGUARD_ITEM_STATE_DUE,
                                                  .done = start});
  add_appointments (plan, context->at.day);
  safeguard_third_partner_describe (plan, peek_partnership (result));
  safeguard_new_leads_propose (plan, peek_partnership (result), start);
  check_separate_posts (plan, context->at.day);
  safeguard_post_tests_propose (plan, peek_partnership (result));
  safeguard_duties_propose (plan);
  safeguard_duties_use_new_dates (plan);
  safeguard_duties_undate_suggestions (plan);
  safeguard_pack_events_check_work_plans (plan);
}

static void
add_steps (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  add_types (context, builder);

  g_auto (GStrv) ids = g_strv_builder_end (builder);

  for (guint i = APPOINTED; ids[i] != NULL; i++)
    {
      g_autoptr (SafeguardFields) fields = describe (context, ids[i], NULL);

      if (fields != NULL)
        safeguard_result_add_step (result, out, fields, NULL);
    }
}

static void
add_tables (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {
      {"post", "Post", SAFEGUARD_COLUMN_TEXT},  {"person", "Who", SAFEGUARD_COLUMN_TEXT},
      {"role", "Role", SAFEGUARD_COLUMN_TEXT},  {"from", "From", SAFEGUARD_COLUMN_DAY},
      {"until", "Until", SAFEGUARD_COLUMN_DAY}, {NULL},
  };
  static const char *const roles[] = {"Organisation", "Holder", "Delegate", "Substitute"};
  const SafeguardPartnership *partnership = peek_partnership (result);
  SafeguardGovernance *governance = partnership->governance;
  SafeguardListing *table = safeguard_listing_new ("posts", "Posts", columns);

  for (guint i = 0; i < partnership->terms->len; i++)
    {
      const SafeguardTenure *term = partnership->terms->pdata[i];

      /* It was replaced on the day that it began. */
      if (term->until != 0 && term->until < term->from)
        continue;
      safeguard_listing_put_text (table,
                                  term->kind == SAFEGUARD_TERM_ORGANISATION
                                      ? safeguard_actors_name (governance->actors, term->place)
                                      : safeguard_post_get_name (governance, term->place));
      safeguard_listing_put_text (table, term->who);
      safeguard_listing_put_text (table, roles[term->kind]);
      safeguard_listing_put_day (table, term->from);
      safeguard_listing_put_day (table, term->until);
    }
  g_ptr_array_add (out, table);
  g_ptr_array_add (out, safeguard_duties_make_table (result));
  safeguard_post_tests_add_table (result, peek_partnership (result), out);
  safeguard_priorities_add_table (result, out);
  safeguard_registers_add_tables (result, out);
}

static void
clear_result_state (gpointer state)
{
  SafeguardPartnershipState *self = state;

  g_clear_pointer (&self->priorities, safeguard_listing_free);
  safeguard_common_state_clear (&self->common);
}

const SafeguardKind safeguard_kind_partnership = {
    .name = "partnership",
    .has_recommendations = TRUE,
    .mixes_years = TRUE,
    .max_events = SAFEGUARD_CASE_MAX_EVENTS,
    .takes_earlier_rules = TRUE,
    .describe = describe,
    .add_types = add_types,
    .result_state_size = sizeof (SafeguardPartnershipState),
    .clear_result_state = clear_result_state,
    .evaluate = evaluate,
    .propose = propose,
    .add_steps = add_steps,
    .check = check,
    .add_tables = add_tables,
};
