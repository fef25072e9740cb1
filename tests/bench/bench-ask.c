/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Times a handle's ask() against adding the same events to a record and evaluating it. */
#include <time.h>

#include <safeguard/safeguard.h>

#define N_ROUNDS 7
#define ROUND_SECONDS 0.01

typedef struct
{
  SafeguardArea *area;
  const char *kind;
  GVariant *events;
  GPtrArray *types, *fields; /* the same events, as add() takes them */
} Job;

static GError *error;

static gpointer
need (gpointer value)
{
  if (value == NULL)
    g_error ("%s", error->message);
  return value;
}

static void
read_and_free (SafeguardResult *result)
{
  safeguard_summary_get_headline (safeguard_result_get_summary (need (result)));
  g_object_unref (result);
}

static void
use_record (const Job *job)
{
  g_autoptr (SafeguardAreaRecord) record
      = need (safeguard_area_create (job->area, job->kind, job->kind, &error));

  for (guint i = 0; i < job->types->len; i++)
    need ((gpointer)safeguard_area_record_add (record, job->types->pdata[i], job->fields->pdata[i],
                                               &error));
  read_and_free (safeguard_area_record_evaluate (record, NULL, NULL, &error));
}

/* Making the handle is part of the time. */
static void
use_handle (const Job *job)
{
  g_autoptr (GObject) handle = NULL;

#define ASK(its_kind, subject, ...)                                                                \
  if (g_str_equal (job->kind, its_kind))                                                           \
  read_and_free (safeguard_##subject##_ask (                                                       \
      (gpointer)(handle = need (safeguard_##subject##_new (job->area, &error))),                   \
      __VA_ARGS__ __VA_OPT__ (, ) job->events, NULL, &error))

  ASK ("concern", thresholds);
  ASK ("meeting", governance, NULL);
  ASK ("incident", reviews);
  ASK ("dispute", escalation);
  ASK ("fund", funding);
}

static double
time_call (void (*call) (const Job *job), const Job *job)
{
  clock_t start = clock ();
  double seconds;
  guint n = 0;

  do
    {
      call (job);
      n++;
    }
  while ((seconds = (double)(clock () - start) / CLOCKS_PER_SEC) < ROUND_SECONDS);

  return seconds / n;
}

static void
compare (SafeguardArea *area, const char *name, const char *kind, GVariant *list)
{
  g_autoptr (GVariant) events = g_variant_ref_sink (list);
  g_autoptr (GPtrArray) types = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GPtrArray) fields = g_ptr_array_new_with_free_func ((GDestroyNotify)g_variant_unref);
  const Job job = {area, kind, events, types, fields};
  double record = G_MAXDOUBLE, handle = G_MAXDOUBLE;

  for (gsize i = 0; i < g_variant_n_children (events); i++)
    {
      g_autoptr (GVariant) event = g_variant_get_child_value (events, i);
      GVariantDict dict;
      char *type = NULL;

      g_variant_dict_init (&dict, event);
      g_variant_dict_lookup (&dict, "type", "s", &type);
      g_variant_dict_remove (&dict, "type");
      g_ptr_array_add (types, type);
      g_ptr_array_add (fields, g_variant_ref_sink (g_variant_dict_end (&dict)));
    }
  /* They take turns, so that a busy spell affects both. */
  for (guint round = 0; round < (types->len > 100 ? 2 : N_ROUNDS); round++)
    {
      double one = time_call (use_record, &job), other = time_call (use_handle, &job);

      record = MIN (record, one);
      handle = MIN (handle, other);
    }
  g_print ("%-52s %10.3f ms %6.2f\n", name, record * 1000, handle / record);
}

/* A referral, and then visits and reports. @per_day of them share each date. */
static GVariant *
make_long_case (guint n, guint per_day)
{
  g_autoptr (GDate) date = g_date_new_dmy (3, G_DATE_JANUARY, 2019);
  GVariantBuilder events;

  g_variant_builder_init (&events, G_VARIANT_TYPE ("aa{sv}"));
  g_variant_builder_add_value (&events,
                               SAFEGUARD_FIELDS ("type", "referral-received", "at", "2019-01-02"));
  for (guint i = 0; i + 1 < n; i++)
    {
      char at[sizeof "2019-01-03"];

      g_date_strftime (at, sizeof at, "%Y-%m-%d", date);
      g_variant_builder_add_value (
          &events, i % 50 == 0 ? SAFEGUARD_FIELDS ("type", "facts", "at", at, "neglect", "yes")
                               : SAFEGUARD_FIELDS ("type", "child-seen", "at", at, "alone",
                                                   i % 2 ? "yes" : "no"));
      g_date_add_days (date, i % per_day == per_day - 1);
    }

  return g_variant_builder_end (&events);
}

/* Episodes of mixed events, in the usual order of work. Every date has several. */
static GVariant *
make_mixed_case (guint n)
{
  static const struct
  {
    const char *type;
    guint days_after;
  } episode[] = {{"facts", 0},
                 {"referral-received", 0},
                 {"referral-decided", 1},
                 {"child-seen", 0},
                 {"child-seen", 0},
                 {"assessment-completed", 0},
                 {"child-in-need-plan-began", 1},
                 {"child-seen", 0},
                 {"child-in-need-plan-ended", 0},
                 {"case-closed", 1}};
  g_autoptr (GDate) date = g_date_new_dmy (2, G_DATE_JANUARY, 2018);
  GVariantBuilder events;

  g_variant_builder_init (&events, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < n; i++)
    {
      guint step = i % G_N_ELEMENTS (episode);
      char at[sizeof "2018-01-02"];

      g_date_strftime (at, sizeof at, "%Y-%m-%d", date);
      g_variant_builder_add_value (
          &events, step == 0 ? SAFEGUARD_FIELDS ("type", "facts", "at", at, "neglect", "yes")
                             : SAFEGUARD_FIELDS ("type", episode[step].type, "at", at));
      g_date_add_days (date, episode[step].days_after);
    }

  return g_variant_builder_end (&events);
}

int
main (void)
{
  g_autoptr (GDateTime) now = need (safeguard_parse_time ("2026-11-09T08:00", &error));
  g_autoptr (SafeguardArea) area = need (safeguard_area_open_full ("kent", NULL, now, &error));

  g_print ("%-52s %13s %6s\n", "Events", "Record", "Ratio");
  compare (area, "Facts about a child", "concern",
           SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "facts", "neglect", "yes")));
  compare (area, "A referral and a visit", "concern",
           SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "referral-received", "at", "2026-11-02"),
                             SAFEGUARD_FIELDS ("type", "child-seen", "at", "2026-11-04")));
  compare (area, "A meeting", "meeting",
           SAFEGUARD_EVENTS (
               SAFEGUARD_FIELDS ("type", "opened", "at", "2026-11-02", "body", "executive"),
               SAFEGUARD_FIELDS ("type", "attended", "person", "p1", "agency", "police")));
  compare (area, "An incident and its facts, on one date", "incident",
           SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "authority-aware", "at", "2026-11-02"),
                             SAFEGUARD_FIELDS ("type", "facts", "at", "2026-11-02", "child-died",
                                               "yes", "in-area", "yes")));
  compare (area, "A dispute", "dispute",
           SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "raised", "at", "2026-11-02", "parties",
                                               "police", "parties", "health"),
                             SAFEGUARD_FIELDS ("type", "escalated", "at", "2026-11-04")));
  compare (area, "A fund", "fund",
           SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "received", "at", "2026-11-02", "from",
                                               "police", "pounds", "900"),
                             SAFEGUARD_FIELDS ("type", "spent", "at", "2026-11-02", "heading",
                                               "training", "pounds", "80")));
  compare (
      area, "A report, referral and decision on one date", "concern",
      SAFEGUARD_EVENTS (SAFEGUARD_FIELDS ("type", "facts", "at", "2026-11-02", "neglect", "yes"),
                        SAFEGUARD_FIELDS ("type", "referral-received", "at", "2026-11-02"),
                        SAFEGUARD_FIELDS ("type", "referral-decided", "at", "2026-11-02")));
  compare (area, "1,000 events, one on each date", "concern", make_long_case (1000, 1));
  compare (area, "1,000 events, four on each date", "concern", make_long_case (1000, 4));
  compare (area, "10,000 events, four on each date", "concern", make_long_case (10000, 4));
  compare (area, "1,000 mixed events, several on each date", "concern", make_mixed_case (1000));
  compare (area, "10,000 mixed events, several on each date", "concern", make_mixed_case (10000));

  return 0;
}
