/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks a handle about each list of events. Usage: event_lists CASES */
#include <stdio.h>

#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>

/* Every value is a string or null. */
static GVariant *
read_events (JsonArray *events)
{
  GVariantBuilder list;

  g_variant_builder_init (&list, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < json_array_get_length (events); i++)
    {
      JsonObject *event = json_array_get_object_element (events, i);
      g_autoptr (GList) names = json_object_get_members (event);
      g_autoptr (GPtrArray) pairs = g_ptr_array_new ();

      for (const GList *name = names; name != NULL; name = name->next)
        {
          const char *value = json_object_get_string_member (event, name->data);

          g_ptr_array_add (pairs, name->data);
          g_ptr_array_add (pairs,
                           (gpointer)(g_strcmp0 (value, "UNREADABLE") == 0 ? "\xff" : value));
        }
      g_variant_builder_add_value (
          &list, safeguard_fields_new ((const char *const *)pairs->pdata, pairs->len));
    }

  return g_variant_builder_end (&list);
}

static SafeguardResult *
ask (SafeguardArea *area, JsonObject *question, GError **error)
{
  const char *subject = json_object_get_string_member (question, "subject");
  const char *kind = json_object_get_string_member_with_default (question, "kind", NULL);
  const char *time = json_object_get_string_member_with_default (question, "at", NULL);
  GVariant *events = read_events (json_object_get_array_member (question, "events"));
  /* C has no value that it cannot convert, so a time with no rules stands in. */
  g_autoptr (GDateTime) at
      = time == NULL
            ? NULL
            : safeguard_parse_time (g_str_equal (time, "UNREADABLE") ? "1990-01-01" : time, NULL);
  g_autoptr (SafeguardThresholds) thresholds = safeguard_thresholds_new (area, NULL);
  g_autoptr (SafeguardGovernance) governance = safeguard_governance_new (area, NULL);
  g_autoptr (SafeguardReviews) reviews = safeguard_reviews_new (area, NULL);
  g_autoptr (SafeguardEscalation) escalation = safeguard_escalation_new (area, NULL);
  g_autoptr (SafeguardFunding) funding = safeguard_funding_new (area, NULL);

  if (g_str_equal (subject, "thresholds"))
    return safeguard_thresholds_ask (thresholds, events, at, error);
  if (g_str_equal (subject, "governance"))
    return safeguard_governance_ask (governance, kind, events, at, error);
  if (g_str_equal (subject, "reviews"))
    return safeguard_reviews_ask (reviews, events, at, error);
  if (g_str_equal (subject, "escalation"))
    return safeguard_escalation_ask (escalation, events, at, error);

  return safeguard_funding_ask (funding, events, at, error);
}

/* The text needs no escapes. */
static void
print_member (const char *name, const char *text)
{
  if (text != NULL)
    printf ("\"%s\": \"%s\"", name, text);
  else
    printf ("\"%s\": null", name);
}

static void
print_answer (JsonArray *questions, guint index, JsonNode *question, gpointer area)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResult) result = ask (area, json_node_get_object (question), &error);

  fputs (index > 0 ? ",{" : "{", stdout);
  if (result != NULL)
    {
      g_autofree char *json = safeguard_ruling_to_json (SAFEGUARD_RULING (result));
      SafeguardClock *notification = safeguard_result_get_notification (result);

      print_member ("notification",
                    notification != NULL ? safeguard_clock_get_id (notification) : NULL);
      printf (", \"result\": %s}", json);
    }
  else
    {
      g_autofree char *field = safeguard_error_dup_field (error);
      g_autofree char *danger = safeguard_error_dup_danger (error);

      print_member ("field", field);
      printf (", \"danger\": %s}", danger != NULL ? "true" : "false");
    }
}

int
main (int argc, char **argv)
{
  g_assert_cmpint (argc, ==, 2);

  g_autoptr (GDateTime) now = safeguard_parse_time ("2026-11-09T08:00", NULL);
  g_autoptr (SafeguardArea) area = safeguard_area_open_full ("leeds", NULL, now, NULL);
  g_autoptr (JsonNode) questions = json_from_string (argv[1], NULL);

  putchar ('[');
  json_array_foreach_element (json_node_get_array (questions), print_answer, area);
  puts ("]");

  return 0;
}
