/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "calls-questions.h"

#include <json-glib/json-glib.h>

#define NOW "2026-12-21T18:00"
#define MAX_ENTRIES 6
#define MEETING_TIME "2026-12-14T10:00"

typedef struct
{
  const char *type, *at;
  const char *fields; /* JSON, or NULL */
} Entry;

typedef struct
{
  const char *name, *kind;
  gpointer (*assess) (const Question *question); /* NULL if no handle is measured */
  const char *const *facts;                      /* or NULL */
  Entry opening;                                 /* what a handle's constructor takes instead */
  Entry entries[MAX_ENTRIES];
} Case;

struct _Question
{
  const Case *about;
  SafeguardArea *area;
  SafeguardPolicy *policy;
  GDateTime *now;
  GPtrArray *types, *fields; /* of the record's entries */
  char *stored;
};

static _Thread_local GError *error;

static gpointer
need (gconstpointer value)
{
  if (error != NULL)
    g_error ("%s", error->message);
  return (gpointer)value;
}

/* --- through a handle */

static void
fill (const Question *self, gpointer record)
{
  for (const char *const *fact = self->about->facts; fact != NULL && *fact != NULL; fact++)
    {
      safeguard_case_add_present (SAFEGUARD_CASE (record), *fact, &error);
      need (record);
    }
  for (const Entry *entry = self->about->entries; entry->type != NULL; entry++)
    {
      g_autoptr (SafeguardEvent) event = need (safeguard_event_new_full (
          entry->type, entry->at, NULL, NULL, NULL, entry->fields, &error));

      safeguard_record_append (record, event, &error);
      need (record);
    }
}

static gpointer
assess_facts (const Question *self)
{
  SafeguardThresholds *rules = need (safeguard_policy_get_thresholds (self->policy, &error));

  return safeguard_thresholds_assess_facts (rules, self->about->facts, NULL, &error);
}

static gpointer
assess_concern (const Question *self)
{
  SafeguardThresholds *rules = need (safeguard_policy_get_thresholds (self->policy, &error));
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (rules);

  fill (self, concern);
  return safeguard_thresholds_assess_at (rules, concern, self->now, &error);
}

static gpointer
assess_incident (const Question *self)
{
  SafeguardReviews *rules = need (safeguard_policy_get_reviews (self->policy, &error));
  g_autoptr (SafeguardIncident) incident = safeguard_incident_new (rules);

  fill (self, incident);
  return safeguard_reviews_assess_at (rules, incident, self->now, &error);
}

static gpointer
follow_review (const Question *self)
{
  SafeguardReviews *rules = need (safeguard_policy_get_reviews (self->policy, &error));
  g_autoptr (SafeguardReview) review = need (safeguard_review_new (rules, "r-1", NULL, &error));

  fill (self, review);
  return safeguard_reviews_follow_at (rules, review, self->now, &error);
}

static gpointer
assess_dispute (const Question *self)
{
  static const char *const parties[] = {"health", "police", NULL};
  SafeguardEscalation *rules = need (safeguard_policy_get_escalation (self->policy, &error));
  g_autoptr (SafeguardDispute) dispute
      = need (safeguard_dispute_new (rules, "r-1", "between-practitioners", parties, &error));
  g_autoptr (SafeguardEvent) raised = need (safeguard_event_new_full (
      self->about->opening.type, self->about->opening.at, NULL, NULL, NULL, NULL, &error));

  safeguard_record_append (SAFEGUARD_RECORD (dispute), raised, &error);
  fill (self, need (dispute));
  return safeguard_escalation_assess_at (rules, dispute, self->now, &error);
}

static gpointer
assess_meeting (const Question *self)
{
  static const char *const partners[] = {"local-authority", "health", "police"};
  SafeguardGovernance *rules = need (safeguard_policy_get_governance (self->policy, &error));
  g_autoptr (SafeguardMeeting) meeting
      = need (safeguard_meeting_new (rules, "executive", MEETING_TIME, &error));

  for (guint i = 0; i < G_N_ELEMENTS (partners); i++)
    {
      safeguard_meeting_add_attendee (meeting, (const char[]){(char)('A' + i), '\0'},
                                      SAFEGUARD_PRESENCE_MEMBER, partners[i], NULL, &error);
      need (meeting);
    }
  return safeguard_governance_assess_meeting_at (rules, meeting, self->now, &error);
}

static gpointer
assess_fund (const Question *self)
{
  SafeguardFunding *rules = need (safeguard_policy_get_funding (self->policy, &error));
  g_autoptr (SafeguardFund) fund = need (safeguard_fund_new (rules, "r-1", &error));

  fill (self, fund);
  return safeguard_funding_assess_at (rules, fund, "2026-27", self->now, &error);
}

/* --- the cases */

static const char *const neglect[] = {"neglect", NULL};
static const char *const signs[] = {"neglect", "domestic-abuse", NULL};
static const char *const death[]
    = {"child-died", "abuse-or-neglect-known-or-suspected", "in-area", NULL};

static const Case cases[] = {
    {"level", "concern", assess_facts, signs},
    {"facts", "concern", assess_facts, signs},
    {"readme", "concern", .facts = neglect},
    {"concern", "concern", assess_concern, signs,
     .entries = {{"referral-received", "2026-12-14"}, {"strategy-discussion", "2026-12-15"}}},
    {"incident", "incident", assess_incident, death,
     .entries = {{"authority-aware", "2026-12-14"}, {"notification-sent", "2026-12-16"}}},
    {"review", "incident", follow_review,
     .entries = {{"authority-aware", "2026-12-14"},
                 {"partners-aware", "2026-12-15"},
                 {"notification-sent", "2026-12-16"}}},
    {"dispute", "dispute", assess_dispute,
     .opening = {"raised", "2026-12-14",
                 "{\"kind\": \"between-practitioners\", \"parties\": [\"health\", \"police\"]}"},
     .entries = {{"escalated", "2026-12-16"}}},
    {"meeting", "meeting", assess_meeting,
     .opening = {"opened", MEETING_TIME, "{\"body\": \"executive\"}"},
     .entries = {{"attended", MEETING_TIME, "{\"person\": \"A\", \"agency\": \"local-authority\"}"},
                 {"attended", MEETING_TIME, "{\"person\": \"B\", \"agency\": \"health\"}"},
                 {"attended", MEETING_TIME, "{\"person\": \"C\", \"agency\": \"police\"}"}}},
    {"fund", "fund", assess_fund,
     .entries = {{"received", "2026-05-01", "{\"from\": \"police\", \"pence\": 1380000}"},
                 {"spent", "2026-10-01", "{\"heading\": \"training\", \"pence\": 380000}"}}},
    {"audit", "audit",
     .entries = {{"opened", "2026-12-01", "{\"under\": \"section-175\"}"},
                 {"return-requested", "2026-12-02", "{\"agencies\": [\"School 1\"]}"}}},
    {"risk", "risk",
     .entries = {{"raised", "2026-12-01", "{\"what\": \"Vacancies\"}"},
                 {"scored", "2026-12-02", "{\"likelihood\": 3, \"impact\": 2}"}}},
    {"partnership", "partnership", .entries = {{"opened", "2026-04-01"}}},
    {"process", "process", .entries = {{"opened", "2026-12-14", "{\"process\": \"allegation\"}"}}},
};

/* --- asking */

/* The question `level` needs only the level. Every other needs the summary too. */
static void
read_answer (const Question *self, gpointer answer)
{
  g_autoptr (SafeguardRuling) ruling = need (answer);

  if (self->about == &cases[0] && SAFEGUARD_IS_LEVEL_RULING (ruling))
    {
      safeguard_level_ruling_get_level (answer);
      return;
    }

  g_autoptr (SafeguardSummary) summary = SAFEGUARD_IS_RESULT (answer)
                                             ? g_object_ref (safeguard_result_get_summary (answer))
                                             : safeguard_ruling_get_summary (ruling);

  g_assert (*safeguard_summary_get_headline (summary) != '\0');
}

void
question_ask_handle (const Question *self)
{
  if (self->about->assess == NULL)
    g_error ("'%s' can only be asked through a record", self->about->name);
  read_answer (self, self->about->assess (self));
}

void
question_ask_record (const Question *self)
{
  g_autoptr (SafeguardAreaRecord) record
      = need (safeguard_area_create (self->area, self->about->kind, "r-1", &error));

  for (guint i = 0; i < self->types->len; i++)
    need (
        safeguard_area_record_add (record, self->types->pdata[i], self->fields->pdata[i], &error));
  read_answer (self, safeguard_area_record_evaluate (record, NULL, NULL, &error));
}

void
question_ask_stored (const Question *self)
{
  g_autoptr (SafeguardAreaRecord) record
      = need (safeguard_area_load (self->area, self->stored, NULL, &error));

  read_answer (self, safeguard_area_record_evaluate (record, NULL, NULL, &error));
}

/* --- preparing */

SafeguardArea *
open_area (const char *name)
{
  g_autoptr (GDateTime) now = need (safeguard_parse_time (NOW, &error));

  return need (safeguard_area_open_full (name, NULL, now, &error));
}

/* @facts may be NULL. */
static void
prepare_entry (Question *self, const Entry *entry, const char *const *facts)
{
  g_autoptr (GVariant) given = g_variant_ref_sink (need (json_gvariant_deserialize_data (
      entry->fields != NULL ? entry->fields : "{}", -1, "a{sv}", &error)));
  GVariantDict fields;

  g_variant_dict_init (&fields, given);
  g_variant_dict_insert (&fields, "at", "s", entry->at);
  for (; facts != NULL && *facts != NULL; facts++)
    g_variant_dict_insert (&fields, *facts, "b", TRUE);
  g_ptr_array_add (self->types, (gpointer)entry->type);
  g_ptr_array_add (self->fields, g_variant_ref_sink (g_variant_dict_end (&fields)));
}

static Question *
new_empty (SafeguardArea *area)
{
  Question *self = g_new0 (Question, 1);

  self->area = area;
  self->policy = need (safeguard_area_find_policy (area, NULL, &error));
  self->now = need (safeguard_parse_time (NOW, &error));
  self->types = g_ptr_array_new ();
  self->fields = g_ptr_array_new_with_free_func ((GDestroyNotify)g_variant_unref);
  return self;
}

Question *
question_new (SafeguardArea *area, const char *name)
{
  Question *self = new_empty (area);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    if (g_str_equal (cases[i].name, name))
      self->about = &cases[i];
  if (self->about == NULL)
    g_error ("there is no question called '%s'", name);
  if (self->about->opening.type != NULL)
    prepare_entry (self, &self->about->opening, NULL);
  if (self->about->facts != NULL)
    prepare_entry (self, &(Entry){"facts", "2026-12-14"}, self->about->facts);
  for (const Entry *entry = self->about->entries; entry->type != NULL; entry++)
    prepare_entry (self, entry, NULL);
  return self;
}

Question *
question_new_stored (SafeguardArea *area, const char *path)
{
  Question *self = new_empty (area);

  g_file_get_contents (path, &self->stored, NULL, &error);
  return need (self);
}

void
question_free (Question *self)
{
  g_object_unref (self->policy);
  g_date_time_unref (self->now);
  g_ptr_array_unref (self->types);
  g_ptr_array_unref (self->fields);
  g_free (self->stored);
  g_free (self);
}
