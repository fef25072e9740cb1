/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Runs the scripts of records, and prints a JSON value for each step. The arguments are the scripts
 * and the packs. */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>
#include <stdio.h>

static const char *
get_text (JsonObject *object, const char *name)
{
  return json_object_get_string_member_with_default (object, name, NULL);
}

static GDateTime *
get_time (JsonObject *object, const char *name)
{
  const char *text = get_text (object, name);

  return text != NULL ? g_date_time_new_from_iso8601 (text, NULL) : NULL;
}

/* Opens the script's area at the time that @step gives. */
static SafeguardArea *
open_area (JsonObject *script, JsonObject *step, SafeguardCatalogue *catalogue)
{
  g_autoptr (GDateTime) now = get_time (step, "now");
  g_autoptr (GError) error = NULL;
  SafeguardArea *area
      = safeguard_area_open_full (get_text (script, "area"), catalogue, now, &error);

  g_assert_no_error (error);

  return area;
}

static char *
change (SafeguardAreaRecord *record, JsonObject *step, GError **error)
{
  const char *action = get_text (step, "do");
  g_autoptr (GVariant) fields = g_variant_take_ref (
      json_gvariant_deserialize (json_object_get_member (step, "fields"), "a{sv}", NULL));

  if (g_str_equal (action, "add"))
    {
      const char *id = safeguard_area_record_add (record, get_text (step, "type"), fields, error);

      return id != NULL ? g_strdup_printf ("{\"id\": \"%s\"}", id) : NULL;
    }

  return (g_str_equal (action, "correct") ? safeguard_area_record_correct
                                          : safeguard_area_record_retract) (
             record, get_text (step, "id"), get_text (step, "reason"), fields, error)
             ? g_strdup_printf ("{\"revision\": %u}", safeguard_area_record_get_revision (record))
             : NULL;
}

static char *
evaluate (SafeguardAreaRecord *record, JsonObject *step, GError **error)
{
  g_autoptr (GDateTime) at = get_time (step, "at");
  g_autoptr (GDateTime) known = get_time (step, "known");
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, at, known, error);

  return result != NULL ? safeguard_ruling_to_json (SAFEGUARD_RULING (result)) : NULL;
}

static char *
reload (SafeguardAreaRecord **record, SafeguardArea *area, GError **error)
{
  g_autofree char *stored = safeguard_area_record_to_json (*record);
  g_autoptr (SafeguardAreaRecord) loaded = safeguard_area_load (area, stored, NULL, error);

  if (loaded == NULL)
    return NULL;
  g_set_object (record, loaded);

  return safeguard_area_record_to_json (loaded);
}

static void
run (JsonArray *scripts, guint position, JsonNode *node, gpointer catalogue)
{
  JsonObject *script = json_node_get_object (node);
  JsonArray *steps = json_object_get_array_member (script, "steps");
  g_autoptr (SafeguardArea) area = open_area (script, script, catalogue);
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_create (area, get_text (script, "kind"), get_text (script, "id"), NULL);

  for (guint i = 0; i < json_array_get_length (steps); i++)
    {
      JsonObject *step = json_array_get_object_element (steps, i);
      const char *action = get_text (step, "do");
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardArea) later
          = g_str_equal (action, "reload") ? open_area (script, step, catalogue) : NULL;
      g_autofree char *value = later != NULL                      ? reload (&record, later, &error)
                               : g_str_equal (action, "evaluate") ? evaluate (record, step, &error)
                                                                  : change (record, step, &error);

      if (value != NULL)
        puts (value);
      else
        printf ("{\"error\": \"%s\"}\n", safeguard_enum_get_id (SAFEGUARD_TYPE_ERROR, error->code));
    }
}

int
main (int argc, char **argv)
{
  g_autoptr (JsonParser) parser = json_parser_new ();
  g_autoptr (GError) error = NULL;

  g_assert_cmpint (argc, >=, 2);
  json_parser_load_from_file (parser, argv[1], &error);
  g_assert_no_error (error);

  g_autoptr (SafeguardCatalogue) catalogue
      = safeguard_catalogue_new_installed ((const char *const *)argv + 2, NULL, &error);

  g_assert_no_error (error);
  json_array_foreach_element (json_node_get_array (json_parser_get_root (parser)), run, catalogue);

  return 0;
}
