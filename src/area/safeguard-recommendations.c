/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The recommendations of a review, audit, scrutiny or inspection. The kind does not see their
 * events in an evaluation, because they are kept with those about actions. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include "safeguard-event-fields-private.h"
#include "safeguard-listing-private.h"
#include "safeguard-local-review-private.h"

#define RECEIVED "recommendation-received"
#define ANSWERED SAFEGUARD_EVENT_RECOMMENDATION_ANSWERED
#define REFERENCE "recommendation"
#define LINK SAFEGUARD_FIELD_FOR_RECOMMENDATION

typedef struct
{
  SafeguardEvent *received;
  SafeguardEvent *answered; /* the latest response, or NULL */
  GPtrArray *agreed;        /* the events that agree its actions */
  GArray *elsewhere;        /* of SafeguardPlanAction: its actions in other records */
  SafeguardDatedText responses;
} Recommendation;

static const char *
get_text (SafeguardEvent *event, const char *field)
{
  return event != NULL ? safeguard_event_peek_particular (event, field) : NULL;
}

/* --- events */

static gboolean
can_name_one (const SafeguardKind *kind)
{
  return kind->has_agenda || kind->has_recommendations;
}

/* Whether a pack gives this record an event with @type as its id or as another name. */
static gboolean
is_from_pack (const SafeguardKind *kind, const SafeguardContext *context, const char *type)
{
  g_autoptr (SafeguardFields) fields = kind->describe (context, type, NULL);

  if (fields == NULL || g_str_equal (fields->type, type))
    return fields != NULL;

  /* A process can also describe the acts of other processes, which do not count. */
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  kind->add_types (context, builder);

  g_auto (GStrv) types = g_strv_builder_end (builder);

  return g_strv_contains ((const char *const *)types, fields->type);
}

gboolean
safeguard_recommendations_include (const SafeguardKind *kind,
                                   const SafeguardContext *context,
                                   const char *type)
{
  if ((!g_str_equal (type, RECEIVED) && !g_str_equal (type, ANSWERED))
      || !kind->has_recommendations)
    return FALSE;

  return !is_from_pack (kind, context, RECEIVED) && !is_from_pack (kind, context, ANSWERED);
}

void
safeguard_recommendations_add_types (const SafeguardKind *kind, GStrvBuilder *out)
{
  if (!kind->has_recommendations)
    return;
  g_strv_builder_add (out, RECEIVED);
  g_strv_builder_add (out, ANSWERED);
}

/* @type is CHOICE if the caller will add the recommendations to choose from. */
static SafeguardFields *
describe_response (SafeguardFieldType type)
{
  SafeguardFields *fields = safeguard_fields_for (ANSWERED, "A recommendation gets a response");

  safeguard_fields_add (fields, REFERENCE, "Which recommendation?", type)->is_required = TRUE;
  safeguard_fields_add_text (fields, "response", "What is the response?")->is_required = TRUE;
  safeguard_fields_add_text (fields, SAFEGUARD_FIELD_LINKED_ACTION, "Action in another record")
      ->is_hidden = TRUE;
  safeguard_fields_add_text (fields, "what", "What was agreed")->is_hidden = TRUE;
  safeguard_fields_add_text (fields, "evidence", "Evidence")->is_hidden = TRUE;
  safeguard_fields_add (fields, "completed-on", "Completed on", SAFEGUARD_FIELD_DATE)->is_hidden
      = TRUE;
  safeguard_fields_add (fields, "dropped-on", "Dropped on", SAFEGUARD_FIELD_DATE)->is_hidden = TRUE;

  return fields;
}

SafeguardFields *
safeguard_recommendations_describe (const char *type)
{
  if (g_str_equal (type, ANSWERED))
    return describe_response (SAFEGUARD_FIELD_TEXT);

  SafeguardFields *fields = safeguard_fields_for (RECEIVED, "A report makes a recommendation");
  SafeguardField *reference = safeguard_fields_add_text (fields, REFERENCE, "Reference");

  reference->description = g_strdup ("A short reference, such as R1. Do not use anyone's name.");
  reference->is_required = TRUE;
  safeguard_fields_add_text (fields, "what", "What is recommended?")->is_required = TRUE;
  safeguard_fields_add_text (fields, "source", "Which report is it from?");

  return fields;
}

void
safeguard_recommendations_add_link (const SafeguardKind *kind, SafeguardFields *fields)
{
  if (can_name_one (kind) && g_str_equal (fields->type, SAFEGUARD_PLAN_EVENT_AGREED))
    safeguard_fields_add_text (fields, LINK, "Recommendation that it is for")->description
        = g_strdup ("Its reference, such as R1. If it is in another record, start with that "
                    "record's id, as in X1/R1.");
}

gboolean
safeguard_recommendations_check (const SafeguardContext *context,
                                 SafeguardEvent *event,
                                 SafeguardEvent *replaced,
                                 GError **error)
{
  if (get_text (event, REFERENCE) == NULL)
    return TRUE;

  gboolean is_known = safeguard_history_is_recommended (context->history, event, replaced);

  if (is_known && safeguard_event_is_of_type (event, RECEIVED))
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_DUPLICATE_ID, REFERENCE,
        "Use another reference, or correct the earlier event.",
        "another recommendation has this reference");
  if (!is_known && safeguard_event_is_of_type (event, ANSWERED))
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_WRONG_VALUE, REFERENCE,
        "Check the reference, or record the recommendation first.",
        "the record has no recommendation with this reference");

  return TRUE;
}

/* --- the result */

static void
clear_action (gpointer data)
{
  SafeguardPlanAction *action = data;

  g_free ((char *)action->reference);
  g_free ((char *)action->what);
  g_free ((char *)action->evidence);
}

static void
free_recommendation (gpointer data)
{
  g_ptr_array_unref (((Recommendation *)data)->agreed);
  g_array_unref (((Recommendation *)data)->elsewhere);
  safeguard_dated_text_clear (&((Recommendation *)data)->responses);
  g_free (data);
}

static gboolean
is_own_event (SafeguardEvent *event)
{
  return safeguard_event_is_of_type (event, RECEIVED)
         || safeguard_event_is_of_type (event, ANSWERED);
}

static void
select_events (const GPtrArray *events, GPtrArray *out)
{
  for (guint i = 0; events != NULL && i < events->len; i++)
    if (is_own_event (events->pdata[i])
        || (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_PLAN_EVENT_AGREED)
            && safeguard_event_names_action (events->pdata[i])
            && get_text (events->pdata[i], LINK) != NULL))
      g_ptr_array_add (out, events->pdata[i]);
}

static void
warn (SafeguardResult *result, SafeguardEvent *event, const char *problem)
{
  g_autofree char *date = safeguard_day_number_to_text (safeguard_event_get_day_number (event));

  safeguard_result_take_warning (
      result, g_strdup_printf ("An entry on %s %s. Check its reference.", date, problem));
}

static void
receive (SafeguardResult *result, SafeguardEvent *event, GHashTable *index, GPtrArray *all)
{
  const char *reference = get_text (event, REFERENCE);

  if (reference == NULL || g_hash_table_contains (index, reference))
    {
      warn (result, event, "does not identify a new recommendation");
      return;
    }

  Recommendation *one = g_new (Recommendation, 1);

  *one = (Recommendation){event, NULL, g_ptr_array_new (),
                          g_array_new (FALSE, FALSE, sizeof (SafeguardPlanAction))};
  g_array_set_clear_func (one->elsewhere, clear_action);
  g_ptr_array_add (all, one);
  g_hash_table_insert (index, (char *)reference, one);
}

/* 0 unless the date in @field has come. */
static SafeguardDayNumber
read_past_day (SafeguardResult *result, SafeguardEvent *event, const char *field)
{
  SafeguardDayNumber day = 0;

  return safeguard_event_read_day (event, field, &day, NULL) && day <= result->context.at.day ? day
                                                                                              : 0;
}

static void
add_linked_action (SafeguardResult *result, SafeguardEvent *response, Recommendation *one)
{
  if (read_past_day (result, response, "dropped-on") != 0)
    return;

  SafeguardDayNumber completed = read_past_day (result, response, "completed-on");
  SafeguardPlanAction action
      = {.reference = g_strdup (get_text (response, SAFEGUARD_FIELD_LINKED_ACTION)),
         .what = g_strdup (get_text (response, "what")),
         .evidence = completed != 0 ? g_strdup (get_text (response, "evidence")) : NULL,
         .status = completed != 0 ? SAFEGUARD_PLAN_COMPLETED : SAFEGUARD_PLAN_OPEN,
         .agreed = safeguard_event_get_day_number (response),
         .completed = completed};

  g_array_append_val (one->elsewhere, action);
}

static void
follow_up (SafeguardResult *result, SafeguardEvent *event, GHashTable *index)
{
  gboolean is_response = safeguard_event_is_of_type (event, ANSWERED);
  const char *reference = get_text (event, is_response ? REFERENCE : LINK);
  Recommendation *one = reference != NULL ? g_hash_table_lookup (index, reference) : NULL;

  if (one == NULL && !is_response && reference != NULL && strchr (reference, '/') != NULL)
    g_ptr_array_add (result->outward_actions, event);
  else if (one == NULL)
    warn (result, event, "names a recommendation that is not in this record");
  else if (is_response && get_text (event, SAFEGUARD_FIELD_LINKED_ACTION) != NULL)
    add_linked_action (result, event, one);
  else if (is_response)
    {
      one->answered = event;
      safeguard_dated_text_add (&one->responses, safeguard_event_get_day_number (event),
                                get_text (event, "response"));
    }
  else
    g_ptr_array_add (one->agreed, event);
}

void
safeguard_recommendations_read (SafeguardResult *result)
{
  SafeguardContext *context = &result->context;

  if (!can_name_one (result->kind))
    return;

  g_autoptr (GPtrArray) events = g_ptr_array_new ();

  select_events (safeguard_history_get_events (context->history), events);
  select_events (context->action_events, events);
  if (events->len == 0
      || (result->kind->has_recommendations
          && !safeguard_recommendations_include (result->kind, context, RECEIVED)))
    return;

  g_autoptr (GPtrArray) own = safeguard_history_steal (context->history, is_own_event);
  g_autoptr (GHashTable) index
      = g_hash_table_new (safeguard_action_reference_hash, safeguard_action_reference_equal);
  g_autofree guint *order = safeguard_events_order (events);
  GPtrArray *all = g_ptr_array_new_with_free_func (free_recommendation);

  result->recommendations = all;
  result->outward_actions = g_ptr_array_new ();
  if (context->action_events == NULL)
    context->action_events = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; i < own->len; i++)
    g_ptr_array_add (context->action_events, g_object_ref (own->pdata[i]));
  for (guint i = 0; i < events->len; i++)
    if (safeguard_event_is_of_type (events->pdata[order[i]], RECEIVED))
      receive (result, events->pdata[order[i]], index, all);
  for (guint i = 0; i < events->len; i++)
    if (!safeguard_event_is_of_type (events->pdata[order[i]], RECEIVED))
      follow_up (result, events->pdata[order[i]], index);
}

const SafeguardPlanAction *
safeguard_result_find_action (SafeguardResult *result, SafeguardEvent *agreed)
{
  SafeguardReviewRuling *review = safeguard_result_get_review (result);
  const SafeguardActionPlan *plan
      = review != NULL && review->local != NULL ? review->local->plan : result->actions;

  return plan != NULL ? g_hash_table_lookup (plan->by_reference, get_text (agreed, "action"))
                      : NULL;
}

SafeguardDayNumber
safeguard_plan_action_get_end (const SafeguardPlanAction *action)
{
  if (action->status == SAFEGUARD_PLAN_OPEN)
    return 0;

  return action->completed != 0 ? action->completed : MAX (action->moderated, action->signed_off);
}

/* NULL if the action was dropped, or is not counted. */
static const SafeguardPlanAction *
find_action (SafeguardResult *result, SafeguardEvent *agreed)
{
  const SafeguardPlanAction *action = safeguard_result_find_action (result, agreed);

  return action != NULL && action->status != SAFEGUARD_PLAN_DROPPED ? action : NULL;
}

/* --- actions in other records */

GHashTable *
safeguard_recommendations_index_new (void)
{
  return g_hash_table_new_full (safeguard_action_reference_hash, safeguard_action_reference_equal,
                                g_free, NULL);
}

void
safeguard_recommendations_index_add (GHashTable *index, SafeguardResult *result)
{
  const GPtrArray *all = result->recommendations;

  for (guint i = 0; all != NULL && i < all->len; i++)
    {
      Recommendation *one = all->pdata[i];
      char *key = g_strjoin ("/", result->context.id, get_text (one->received, REFERENCE), NULL);

      /* Two records can have the same id, and then the action could mean either. */
      g_hash_table_insert (index, key, g_hash_table_contains (index, key) ? NULL : one);
    }
}

/* The action's own record is newer than what an update copied from it. */
static void
remove_linked_action (Recommendation *one, SafeguardResult *source, SafeguardEvent *agreed)
{
  g_autofree char *reference
      = g_strjoin ("/", source->context.id, get_text (agreed, "action"), NULL);

  for (guint i = one->elsewhere->len; i-- > 0;)
    if (safeguard_action_reference_equal (
            g_array_index (one->elsewhere, SafeguardPlanAction, i).reference, reference))
      g_array_remove_index (one->elsewhere, i);
}

void
safeguard_recommendations_link (GHashTable *index,
                                SafeguardResult *result,
                                gboolean is_private,
                                GPtrArray *unknown)
{
  const GPtrArray *events = result->outward_actions;

  for (guint i = 0; events != NULL && i < events->len; i++)
    {
      const SafeguardPlanAction *action = find_action (result, events->pdata[i]);
      Recommendation *one = g_hash_table_lookup (index, get_text (events->pdata[i], LINK));

      if (one != NULL)
        remove_linked_action (one, result, events->pdata[i]);
      if (action == NULL)
        continue;

      char *reference = g_strjoin ("/", result->context.id, action->reference, NULL);

      if (one == NULL)
        {
          g_ptr_array_add (unknown, reference);
          continue;
        }

      SafeguardPlanAction copy = {.reference = reference,
                                  .what = is_private ? NULL : g_strdup (action->what),
                                  .evidence = is_private ? NULL : g_strdup (action->evidence),
                                  .status = action->status,
                                  .agreed = action->agreed,
                                  .completed = action->completed,
                                  .moderated = action->moderated,
                                  .signed_off = action->signed_off};

      g_array_append_val (one->elsewhere, copy);
    }
}

gboolean
safeguard_recommendations_have_links (SafeguardResult *result)
{
  const GPtrArray *all = result->recommendations;

  for (guint i = 0; all != NULL && i < all->len; i++)
    if (((const Recommendation *)all->pdata[i])->elsewhere->len > 0)
      return TRUE;

  return FALSE;
}

/* --- views */

/* The event that agreed its first remaining action, or otherwise its response; or NULL. */
static SafeguardEvent *
find_answer (SafeguardResult *result, const Recommendation *one)
{
  for (guint i = 0; i < one->agreed->len; i++)
    if (find_action (result, one->agreed->pdata[i]) != NULL)
      return one->agreed->pdata[i];

  return one->answered;
}

void
safeguard_recommendations_propose (SafeguardPlan *plan)
{
  const GPtrArray *all = plan->result->recommendations;

  for (guint i = 0; all != NULL && i < all->len; i++)
    {
      const Recommendation *one = all->pdata[i];
      SafeguardEvent *answer = find_answer (plan->result, one);
      SafeguardDayNumber day = answer == NULL && one->elsewhere->len > 0
                                   ? g_array_index (one->elsewhere, SafeguardPlanAction, 0).agreed
                                   : safeguard_event_get_day_number (answer);
      const char *reference = get_text (one->received, REFERENCE);
      /* A task goes on agendas, so it leaves out words that may be about a child. */
      g_autofree char *line = safeguard_actions_make_line (reference);
      g_autofree char *id = safeguard_item_make_id (ANSWERED, reference, NULL);
      g_autofree char *name = g_strdup_printf ("Respond to recommendation %s", line);
      g_autofree char *to_do
          = g_strdup_printf ("Agree an action for recommendation %s, or record a response.", line);
      g_autofree char *done = g_strdup_printf ("Recommendation %s answered", line);
      SafeguardItemParts parts = {
          .id = id,
          .name = name,
          .to_do_label = to_do,
          .done_label = done,
          .headline = day == 0 ? to_do : NULL,
          .state = day != 0 ? SAFEGUARD_ITEM_STATE_DONE : SAFEGUARD_ITEM_STATE_DUE,
          .done = day,
          .section = "Recommendations",
          .who = "the safeguarding partners",
          .act = ANSWERED,
          .subject = reference,
          .subject_field = REFERENCE,
          .basis = SAFEGUARD_BASIS_LOCAL,
          .anywhere = TRUE,
          .why = "Every recommendation needs an action or a response.",
          .started_by = safeguard_event_get_id (one->received),
          .ended_by = answer != NULL ? safeguard_event_get_id (answer) : NULL,
      };

      safeguard_plan_add (plan, &parts);
      if (day == 0 && plan->status == SAFEGUARD_RECORD_STATUS_CLOSED)
        plan->status = SAFEGUARD_RECORD_STATUS_OPEN;
    }
}

void
safeguard_recommendations_add_steps (SafeguardResult *result, GPtrArray *out)
{
  const GPtrArray *all = result->recommendations;

  if (all == NULL)
    return;

  g_autoptr (SafeguardFields) fields = describe_response (SAFEGUARD_FIELD_CHOICE);
  SafeguardField *field = safeguard_fields_find (fields, REFERENCE);

  /* References are unique, so there is no need to search the choices for each one. */
  field->choices = g_ptr_array_new_with_free_func (g_free);
  field->choice_titles = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; i < all->len; i++)
    {
      const Recommendation *one = all->pdata[i];
      const char *reference = get_text (one->received, REFERENCE);

      if (find_answer (result, one) != NULL || one->elsewhere->len > 0)
        continue;
      g_ptr_array_add (field->choices, g_strdup (reference));
      g_ptr_array_add (field->choice_titles,
                       g_strjoin (": ", reference, get_text (one->received, "what"), NULL));
    }
  if (field->choices->len > 0)
    safeguard_result_add_step (result, out, fields, NULL);
}

/* @action is NULL if the recommendation has none. */
static void
put_row (SafeguardListing *table, const Recommendation *one, const SafeguardPlanAction *action)
{
  const char *status = one->answered != NULL ? "Answered" : "No action or response";
  SafeguardDayNumber finished = safeguard_event_get_day_number (one->answered);

  if (action != NULL)
    {
      status = action->status == SAFEGUARD_PLAN_OPEN ? "Open" : "Completed";
      finished = safeguard_plan_action_get_end (action);
    }
  safeguard_listing_put_text (table, get_text (one->received, REFERENCE));
  safeguard_listing_put_text (table, get_text (one->received, "what"));
  safeguard_listing_put_text (table, get_text (one->received, "source"));
  safeguard_listing_put_text (table, safeguard_dated_text_get (&one->responses));
  safeguard_listing_put_text (table, action != NULL ? action->reference : NULL);
  safeguard_listing_put_text (table, status);
  safeguard_listing_put_text (table, action != NULL ? action->what : NULL);
  safeguard_listing_put_text (table, action != NULL ? action->evidence : NULL);
  safeguard_listing_put_day (table, safeguard_event_get_day_number (one->received));
  safeguard_listing_put_day (table, finished);
}

void
safeguard_recommendations_add_table (SafeguardResult *result, GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {
      {"recommendation", "Reference"},
      {"what", "Recommendation"},
      {"source", "From"},
      {"response", "Response"},
      {"action", "Action"},
      {"status", "Status"},
      {"work", "What was agreed", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"evidence", "Evidence", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"received", "Received", SAFEGUARD_COLUMN_DAY, TRUE},
      {"finished", "Finished", SAFEGUARD_COLUMN_DAY, TRUE},
      {NULL},
  };
  const GPtrArray *all = result->recommendations;

  if (all == NULL || all->len == 0)
    return;

  SafeguardListing *table
      = safeguard_listing_new (SAFEGUARD_TABLE_RECOMMENDATIONS, "Recommendations", columns);

  for (guint i = 0; i < all->len; i++)
    {
      const Recommendation *one = all->pdata[i];
      guint n_rows = safeguard_listing_get_n_rows (table);

      for (guint j = 0; j < one->agreed->len; j++)
        {
          const SafeguardPlanAction *action = find_action (result, one->agreed->pdata[j]);

          if (action != NULL)
            put_row (table, one, action);
        }
      for (guint j = 0; j < one->elsewhere->len; j++)
        put_row (table, one, &g_array_index (one->elsewhere, SafeguardPlanAction, j));
      if (safeguard_listing_get_n_rows (table) == n_rows)
        put_row (table, one, NULL);
    }
  g_ptr_array_add (out, table);
}
