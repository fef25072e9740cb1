/* SPDX-License-Identifier: LGPL-2.1-or-later
 *
 * Times add(), correct(), to_json(), load() and evaluate() on a fund of 10,000 and of 100,000
 * events, or of the sizes given as arguments. The cost per event should not grow with the size.
 */
#include <safeguard/safeguard.h>

#include <stdlib.h>
#include <sys/resource.h>

static gint64 started;

static void
report (const char *what, guint n, GError *error)
{
  double elapsed = (double)(g_get_monotonic_time () - started);

  if (error != NULL)
    g_error ("%s: %s", what, error->message);
  g_print ("  %-10s %9.1f ms %7.2f microseconds each\n", what, elapsed / 1000, elapsed / n);
  started = g_get_monotonic_time ();
}

static GVariant *
make_fields (guint i)
{
  static const char *const headings[] = {"staffing", "training", "partnership-work"};
  g_autofree char *date = g_strdup_printf ("2026-%02u-%02u", 4 + i % 8, 1 + i % 28);
  GVariantDict fields;

  g_variant_dict_init (&fields, NULL);
  g_variant_dict_insert (&fields, "at", "s", date);
  g_variant_dict_insert (&fields, "pence", "u", 1 + i % 50000);
  if (i % 2 == 0)
    g_variant_dict_insert (&fields, "from", "s", "police");
  else
    g_variant_dict_insert (&fields, "heading", "s", headings[i % G_N_ELEMENTS (headings)]);

  return g_variant_dict_end (&fields);
}

static void
run (SafeguardArea *area, guint n)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "fund", "fund", &error);
  guint n_corrections = MAX (n / 10, 1);
  struct rusage usage;

  g_print ("%u events, and %u corrections\n", n, n_corrections);
  started = g_get_monotonic_time ();
  for (guint i = 0; i < n && error == NULL; i++)
    safeguard_area_record_add (record, i % 2 == 0 ? "received" : "spent", make_fields (i), &error);
  report ("add", n, error);
  for (guint i = 0; i < n_corrections && error == NULL; i++)
    {
      g_autofree char *id = g_strdup_printf ("e%u", 1 + i * 9);

      safeguard_area_record_correct (record, id, "Wrong amount",
                                     g_variant_new_parsed ("{'pence': <7>}"), &error);
    }
  report ("correct", n_corrections, error);

  g_autofree char *stored = safeguard_area_record_to_json (record);

  report ("to_json", n, NULL);
  g_clear_object (&record);
  started = g_get_monotonic_time ();
  record = safeguard_area_load (area, stored, NULL, &error);
  report ("load", n, error);

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, &error);
  g_autoptr (SafeguardSummary) summary
      = result != NULL ? safeguard_ruling_get_summary (SAFEGUARD_RULING (result)) : NULL;

  report ("evaluate", n, error);
  getrusage (RUSAGE_SELF, &usage);
  g_print ("  peak memory of the process: %ld MiB\n", usage.ru_maxrss / 1024);
}

int
main (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 12, 21, 12, 0, 0);
  g_autoptr (SafeguardArea) area = safeguard_area_open_full ("leeds", NULL, now, &error);

  if (area == NULL)
    g_error ("%s", error->message);
  for (int i = 1; i < argc; i++)
    run (area, (guint)strtoul (argv[i], NULL, 10));
  for (guint n = 10000; argc == 1 && n <= 100000; n *= 10)
    run (area, n);

  return 0;
}
