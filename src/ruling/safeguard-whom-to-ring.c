/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses who to contact about a child, from the time of day and who is reporting. */
#include "safeguard-whom-to-ring-private.h"

#include "safeguard-beside-private.h"
#include "safeguard-citation-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-telephones-private.h"

#include <stdio.h>
#include <string.h>

/* Typical office hours, in minutes since midnight, if no pack gives any. */
#define OPENS (9 * 60)
#define CLOSES (17 * 60)
#define FRIDAY 5
/* A number that was checked longer ago than this is shown with its year. */
#define DAYS_OF_A_YEAR 365

const char *const safeguard_concerns_hours[]
    = {"office-hours", "out-of-hours", "always", "allegations", NULL};

static gboolean
is_working_day (SafeguardCalendar *calendar, SafeguardDayNumber day)
{
  SafeguardDayKind kind
      = calendar != NULL ? safeguard_calendar_kind_of (calendar, day) : SAFEGUARD_DAY_KIND_OUTSIDE;

  return kind != SAFEGUARD_DAY_KIND_OUTSIDE ? kind == SAFEGUARD_DAY_KIND_WORKING
                                            : safeguard_day_number_weekday (day) <= FRIDAY;
}

gboolean
safeguard_contact_read_hours (const char *text, int *opens, int *closes)
{
  int from_hour;
  int from_minute;
  int to_hour;
  int to_minute;
  int end = 0;

  if (sscanf (text, "%2d:%2d-%2d:%2d%n", &from_hour, &from_minute, &to_hour, &to_minute, &end) != 4
      || text[end] != '\0' || from_hour < 0 || from_minute < 0 || from_minute > 59 || to_hour > 24
      || to_minute < 0 || to_minute > 59)
    return FALSE;
  *opens = from_hour * 60 + from_minute;
  *closes = to_hour * 60 + to_minute;

  return *opens < *closes && *closes <= 24 * 60;
}

/* Whether the office is open. @by_day is the daytime contact, and may be NULL. */
static SafeguardHours
hours_at (SafeguardCalendar *calendar, const SafeguardMoment *at, const SafeguardRule *by_day)
{
  const char *said = by_day != NULL ? safeguard_node_say (by_day->node, "hours") : NULL;
  int opens = OPENS;
  int closes = CLOSES;

  if (at->day == 0)
    return SAFEGUARD_HOURS_NOT_KNOWN;
  if (!is_working_day (calendar, at->day))
    return SAFEGUARD_HOURS_OUT_OF_OFFICE;

  g_autoptr (GDateTime) time = safeguard_moment_to_clock (at);

  if (time == NULL)
    return SAFEGUARD_HOURS_NOT_KNOWN;
  if (said != NULL)
    safeguard_contact_read_hours (said, &opens, &closes);

  int minute = g_date_time_get_hour (time) * 60 + g_date_time_get_minute (time);

  /* A day without a time is read as its last moment. */
  if (minute == 24 * 60 - 1 && g_date_time_get_second (time) == 59)
    return SAFEGUARD_HOURS_NOT_KNOWN;

  return minute >= opens && minute < closes ? SAFEGUARD_HOURS_OFFICE
                                            : SAFEGUARD_HOURS_OUT_OF_OFFICE;
}

/* Returns the contacts of all layers, as an array of SafeguardRule that @layers keeps. */
static const GArray *
list_contacts (const SafeguardLayers *layers)
{
  const GArray *kept = safeguard_layers_keep (layers, SAFEGUARD_KEPT_CONTACTS, NULL, NULL);

  return kept != NULL ? kept
                      : safeguard_layers_keep (layers, SAFEGUARD_KEPT_CONTACTS,
                                               safeguard_layers_collect (layers, "contacts", NULL),
                                               (GDestroyNotify)g_array_unref);
}

static gboolean
is_public (const char *reporter)
{
  return safeguard_reporter_get_audience (reporter) == SAFEGUARD_AUDIENCE_PUBLIC;
}

/* How well a contact suits the reporter: 0 if it is for others, 1 if it is for professionals and
 * the reporter is unknown, 2 if it is for anyone, 3 if it is for their group, and 4 if it is for
 * their role. */
static guint
fit_reporter (const SafeguardRule *contact, const char *reporter)
{
  g_autofree const char **reporters
      = safeguard_node_as_texts (safeguard_node_get (contact->node, "reporters"), NULL);

  if (reporters == NULL)
    return 2;
  if (reporter == NULL)
    return g_strv_contains (reporters, "professional") ? 1 : 0;
  if (g_strv_contains (reporters, reporter))
    return 4;

  return g_strv_contains (reporters, is_public (reporter) ? "public" : "professional") ? 3 : 0;
}

/* An unchecked number from a pack that supplements expired arrangements. */
static gboolean
is_unconfirmed (const SafeguardRule *contact)
{
  return safeguard_pack_get_beside (contact->pack) != NULL
         && safeguard_node_get (contact->node, "checked") == NULL;
}

/* The contact for concerns at those hours, or NULL if none has a number. It prefers one for this
 * reporter, then one for these hours, then a higher layer's. An unconfirmed number that supplements
 * an edition comes last. */
static const SafeguardRule *
find_contact (const GArray *contacts, const char *hours, const char *reporter)
{
  const SafeguardRule *found = NULL;
  guint best = 0;

  for (guint i = 0; i < contacts->len; i++)
    {
      const SafeguardRule *rule = &g_array_index (contacts, SafeguardRule, i);
      const char *taken = safeguard_node_say (rule->node, "concerns");
      gboolean is_own = g_strcmp0 (taken, hours) == 0;

      if ((!is_own
           && (g_strcmp0 (taken, "always") != 0 || strcmp (hours, SAFEGUARD_ALLEGATIONS) == 0))
          || safeguard_node_get (rule->node, "telephone") == NULL)
        continue;

      guint fits = fit_reporter (rule, reporter);
      guint rank = is_unconfirmed (rule) ? 1 : 2 * fits + (is_own ? 1 : 0);

      if (fits > 0 && (rank > best || (rank == best && rule->layer > found->layer)))
        {
          found = rule;
          best = rank;
        }
    }

  return found;
}

/* The names of expired contacts already give their date. */
static gboolean
is_dated (const SafeguardLayers *layers, const SafeguardRule *contact)
{
  const GPtrArray *ended = safeguard_layers_get_ended (layers);

  for (guint i = 0; ended != NULL && i < ended->len; i++)
    if (strcmp (safeguard_pack_get_id (g_ptr_array_index (ended, i)),
                safeguard_pack_get_id (contact->pack))
        == 0)
      return TRUE;

  return FALSE;
}

/* Returns a warning such as " (as printed in 2019; check it)", or "" if the number is recent or its
 * name already gives its date. (transfer full) */
static char *
describe_age (const SafeguardLayers *layers, const SafeguardRule *contact, SafeguardDayNumber day)
{
  SafeguardDayNumber checked = 0;
  SafeguardDayNumber printed = safeguard_pack_get_from (contact->pack);
  gboolean is_checked
      = safeguard_node_as_day (safeguard_node_get (contact->node, "checked"), NULL, &checked);
  SafeguardDayNumber as_of = is_checked ? checked : printed;
  guint year;
  guint month;
  guint day_of_month;

  if (is_unconfirmed (contact))
    return g_strdup (safeguard_phrase ("ring-unconfirmed"));
  if (as_of == 0 || day <= as_of + DAYS_OF_A_YEAR || is_dated (layers, contact))
    return g_strdup ("");

  safeguard_day_number_to_ymd (as_of, &year, &month, &day_of_month);
  g_autofree char *text = g_strdup_printf ("%u", year);

  return safeguard_phrase_fill (is_checked ? "ring-checked" : "ring-printed", "year", text,
                                (char *)NULL);
}

/* "the hub, 0161 496 0000 (as printed in 2019; check it)"; (transfer full) */
static char *
describe_contact (const SafeguardLayers *layers,
                  const SafeguardRule *contact,
                  SafeguardDayNumber day)
{
  g_autofree const char **numbers
      = safeguard_node_as_texts (safeguard_node_get (contact->node, "telephone"), NULL);
  g_autofree char *number = numbers != NULL ? g_strjoinv (" or ", (char **)numbers) : g_strdup ("");
  const char *name = safeguard_node_say (contact->node, "name");
  g_autofree char *age = describe_age (layers, contact, day);

  return g_strconcat (name != NULL ? name : contact->id, ", ", number, age, NULL);
}

static char *
tell (const SafeguardLayers *layers,
      const SafeguardRule *contact,
      const char *otherwise,
      SafeguardDayNumber day)
{
  return contact != NULL ? describe_contact (layers, contact, day)
                         : g_strdup (safeguard_phrase (otherwise));
}

static void
take_contact (SafeguardWhomToRing *self, const SafeguardRule *contact)
{
  /* Any errors were reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autofree const char **numbers
      = contact != NULL
            ? safeguard_node_as_texts (safeguard_node_get (contact->node, "telephone"), NULL)
            : NULL;

  self->telephone = numbers != NULL ? g_strdup (numbers[0]) : NULL;
  self->citations = contact != NULL
                        ? safeguard_pack_read_contact_citations (contact->pack, contact->node, log)
                        : safeguard_list_new_empty (SAFEGUARD_TYPE_CITATION);
}

/* At most one of @contact and @seen is set. */
static void
take_number (SafeguardWhomToRing *self,
             const SafeguardRule *contact,
             const SafeguardTelephone *seen)
{
  if (seen == NULL)
    {
      take_contact (self, contact);
      return;
    }
  self->telephone = g_strdup (safeguard_telephone_get_number (seen));
  self->is_from_page = TRUE;
  self->citations = safeguard_telephone_cite (seen);
}

SafeguardWhomToRing *
safeguard_whom_to_ring (const SafeguardLayers *layers,
                        SafeguardCalendar *calendar,
                        const SafeguardMoment *at)
{
  return safeguard_whom_to_ring_for (layers, calendar, at, NULL);
}

static SafeguardWhomToRing *
choose (const SafeguardLayers *layers,
        SafeguardCalendar *calendar,
        const SafeguardMoment *at,
        const char *reporter,
        gboolean waits)
{
  SafeguardWhomToRing *self = g_new0 (SafeguardWhomToRing, 1);
  const GArray *contacts = list_contacts (layers);
  const SafeguardRule *by_day = find_contact (contacts, "office-hours", reporter);
  const SafeguardRule *by_night = find_contact (contacts, "out-of-hours", reporter);
  SafeguardDayNumber day = at->day != 0 ? at->day : safeguard_layers_get_on (layers);
  const SafeguardTelephone *seen_by_day
      = by_day == NULL ? safeguard_telephones_find (layers, FALSE, is_public (reporter)) : NULL;
  const SafeguardTelephone *seen_by_night
      = by_night == NULL ? safeguard_telephones_find (layers, TRUE, is_public (reporter)) : NULL;
  gboolean has_night = by_night != NULL || seen_by_night != NULL;
  g_autofree char *office = seen_by_day != NULL ? safeguard_telephone_describe (seen_by_day)
                                                : tell (layers, by_day, "ring-social-care", day);
  g_autofree char *night = seen_by_night != NULL ? safeguard_telephone_describe (seen_by_night)
                                                 : tell (layers, by_night, "ring-duty-team", day);

  self->office_id = by_day != NULL ? by_day->id : NULL;
  self->office_name = by_day != NULL ? safeguard_node_say (by_day->node, "name")
                                     : safeguard_phrase ("ring-name-day");
  self->hours = waits ? SAFEGUARD_HOURS_OFFICE : hours_at (calendar, at, by_day);
  if (self->hours == SAFEGUARD_HOURS_OUT_OF_OFFICE)
    take_number (self, by_night, seen_by_night);
  else
    take_number (self, by_day, seen_by_day);
  if (safeguard_layers_are_outside_england (layers))
    self->says = g_strdup (safeguard_layers_get_place (layers)->contact);
  else if (self->hours == SAFEGUARD_HOURS_OUT_OF_OFFICE)
    self->says = g_strdup (night);
  else if (self->hours == SAFEGUARD_HOURS_OFFICE)
    self->says = g_strdup (office);
  else if (by_day == NULL && seen_by_day == NULL && !has_night)
    self->says = g_strdup (safeguard_phrase ("ring-find-number"));
  else
    self->says
        = safeguard_phrase_fill ("ring-either", "office", office, "night", night, (char *)NULL);
  self->helpline = is_public (reporter) ? safeguard_phrase ("ring-helpline") : NULL;
  /* Someone who was already sent to the emergency duty team has no other number to try. */
  self->no_answer = g_strdup (safeguard_phrase (self->hours != SAFEGUARD_HOURS_OFFICE && !has_night
                                                    ? "ring-emergency-else"
                                                    : "ring-duty-team-else"));

  return self;
}

SafeguardWhomToRing *
safeguard_whom_to_ring_for (const SafeguardLayers *layers,
                            SafeguardCalendar *calendar,
                            const SafeguardMoment *at,
                            const char *reporter)
{
  return choose (layers, calendar, at, reporter, FALSE);
}

SafeguardWhomToRing *
safeguard_whom_to_ring_in_office_hours (const SafeguardLayers *layers,
                                        const SafeguardMoment *at,
                                        const char *reporter)
{
  return choose (layers, NULL, at, reporter, TRUE);
}

static gboolean
is_morning (const SafeguardMoment *at)
{
  g_autoptr (GDateTime) time = safeguard_moment_to_clock (at);

  return time != NULL && g_date_time_get_hour (time) < 12;
}

/* Returns 0 if the calendar does not cover the next working day. */
static SafeguardDayNumber
next_working_day (SafeguardCalendar *calendar, SafeguardDayNumber day)
{
  while (safeguard_calendar_kind_of (calendar, day) != SAFEGUARD_DAY_KIND_OUTSIDE)
    if (safeguard_calendar_kind_of (calendar, ++day) == SAFEGUARD_DAY_KIND_WORKING)
      return day;

  return 0;
}

SafeguardDayNumber
safeguard_whom_to_ring_find_return (const SafeguardWhomToRing *self,
                                    SafeguardCalendar *calendar,
                                    const SafeguardMoment *at)
{
  SafeguardDayNumber next = calendar != NULL ? next_working_day (calendar, at->day) : 0;
  gboolean away = next > at->day + 1 || self->hours == SAFEGUARD_HOURS_OUT_OF_OFFICE;

  if (next != 0 && self->hours == SAFEGUARD_HOURS_OUT_OF_OFFICE && is_morning (at)
      && is_working_day (calendar, at->day))
    return at->day;

  return next != 0 && away ? next : 0;
}

char *
safeguard_whom_to_ring_say_return (SafeguardDayNumber until, const SafeguardMoment *at)
{
  if (until == at->day + 1)
    return g_strdup ("tomorrow");
  if (until > at->day && until <= at->day + 3
      && safeguard_day_number_weekday (until) == G_DATE_MONDAY)
    return g_strdup ("Monday");
  return until == at->day ? g_strdup (safeguard_phrase ("ring-this-morning"))
                          : safeguard_day_number_to_text (until);
}

gboolean
safeguard_has_designated_officer (const SafeguardLayers *layers)
{
  return find_contact (list_contacts (layers), SAFEGUARD_ALLEGATIONS, NULL) != NULL;
}

char *
safeguard_tell_designated_officer (const SafeguardLayers *layers, const SafeguardMoment *at)
{
  const GArray *contacts = list_contacts (layers);
  SafeguardDayNumber day = at->day != 0 ? at->day : safeguard_layers_get_on (layers);

  return tell (layers, find_contact (contacts, SAFEGUARD_ALLEGATIONS, NULL),
               "ring-designated-officer", day);
}

void
safeguard_whom_to_ring_free (SafeguardWhomToRing *self)
{
  g_free (self->says);
  g_free (self->telephone);
  g_free (self->no_answer);
  g_clear_object (&self->citations);
  g_free (self);
}

void
safeguard_whom_to_ring_write (const SafeguardWhomToRing *self,
                              const char *member,
                              SafeguardJson *builder)
{
  static const char *const hours[] = {[SAFEGUARD_HOURS_NOT_KNOWN] = "not-known",
                                      [SAFEGUARD_HOURS_OFFICE] = "office-hours",
                                      [SAFEGUARD_HOURS_OUT_OF_OFFICE] = "out-of-hours"};

  safeguard_json_set_name (builder, member);
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "hours", hours[self->hours]);
  safeguard_json_add_text (builder, "says", self->says);
  safeguard_json_add_text (builder, "telephone", self->telephone);
  safeguard_json_add_text (builder, "no_answer", self->no_answer);
  safeguard_json_add_optional_text (builder, "helpline", self->helpline);
  safeguard_json_add_text (builder, "in_danger", safeguard_phrase ("ring-emergency"));
  safeguard_json_add_list (builder, "citations", self->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}
