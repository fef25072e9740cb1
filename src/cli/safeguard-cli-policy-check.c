/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-private.h"
#include "safeguard-cli-hints-private.h"
#include "safeguard-cli-system-private.h"
#include "safeguard-compare-private.h"
#include "safeguard-request-private.h"
#include "safeguard-text-private.h"

static struct
{
  char *profile;
  char *code;
} options;

static const GOptionEntry option_entries[] = {
    {"profile", 0, 0, G_OPTION_ARG_FILENAME, &options.profile,
     "how severe each issue is: author, release, or your own profile file", "NAME|FILE"},
    {"explain", 0, 0, G_OPTION_ARG_STRING, &options.code,
     "explain the code of an issue or finding, and what to do about it", "CODE"},
    {NULL},
};

/* "2 of 12 scenarios fail" */
static char *
describe_scenarios (JsonObject *answer, const char *member)
{
  guint n = safeguard_json_length (answer, member), failed = 0;

  for (guint i = 0; i < n; i++)
    if (!safeguard_json_boolean (safeguard_json_element (answer, member, i), "held"))
      failed++;
  if (n == 0)
    return NULL;

  return failed > 0 ? g_strdup_printf ("%u of %u scenarios failed", failed, n)
                    : g_strdup_printf (n > 1 ? "%u scenarios passed" : "%u scenario passed", n);
}

static gint64
count_of (JsonObject *answer, const char *name)
{
  return json_object_get_int_member_with_default (answer, name, 0);
}

/* What a profile switches off is told all the same. */
static void
print_off (JsonObject *answer, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (answer, "off"); i++)
    {
      JsonObject *off = safeguard_json_element (answer, "off", i);
      g_autofree char *text = g_strdup_printf (
          "%s: %" G_GINT64_FORMAT " not shown: %s", safeguard_json_text (off, "code"),
          count_of (off, "count"), safeguard_json_text (off, "because"));

      safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "switched off: ", text);
    }
}

/* What makes two complaints one, but for their places. */
static char *
make_key (JsonObject *issue)
{
  return g_strjoin ("\n", safeguard_or_dash (safeguard_json_text (issue, "code")),
                    safeguard_or_dash (safeguard_json_text (issue, "severity")),
                    safeguard_or_dash (safeguard_json_text (issue, "source")),
                    safeguard_or_dash (safeguard_json_text (issue, "message")), NULL);
}

/* The lines on which a complaint is made again. */
typedef struct
{
  JsonObject *first;
  GString *lines;
} Alike;

static void
alike_free (gpointer data)
{
  Alike *self = data;

  if (self->lines->len > 0)
    json_object_set_string_member (self->first, "elsewhere", self->lines->str);
  g_string_free (self->lines, TRUE);
  g_free (self);
}

static Alike *
alike_new (JsonObject *first)
{
  Alike *self = g_new (Alike, 1);

  self->first = first;
  self->lines = g_string_new (NULL);

  return self;
}

/* Of complaints that say the same, the first names the lines of the others, which are marked. */
static void
join_alike (JsonObject *answer)
{
  g_autoptr (GHashTable) all = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, alike_free);

  for (guint i = 0; i < safeguard_json_length (answer, "issues"); i++)
    {
      JsonObject *issue = safeguard_json_element (answer, "issues", i);
      JsonObject *at = safeguard_json_object (issue, "at");
      g_autofree char *key = make_key (issue);
      Alike *alike = g_hash_table_lookup (all, key);

      if (at == NULL)
        continue;
      if (alike == NULL)
        {
          g_hash_table_insert (all, g_steal_pointer (&key), alike_new (issue));
          continue;
        }
      g_string_append_printf (alike->lines, "%s %" G_GINT64_FORMAT,
                              alike->lines->len > 0 ? ", line" : "The same problem is on line",
                              json_object_get_int_member_with_default (at, "line", 0));
      json_object_set_boolean_member (issue, "told", TRUE);
    }
}

/* What to do about a kind of complaint is said once. */
static void
print_issues (JsonObject *answer, SafeguardPage *page)
{
  g_autoptr (GHashTable) shown = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  join_alike (answer);
  for (guint i = 0; i < safeguard_json_length (answer, "issues"); i++)
    {
      JsonObject *issue = safeguard_json_element (answer, "issues", i);

      if (safeguard_json_boolean (issue, "told"))
        continue;
      safeguard_cli_drop_repeated_remedy (issue, shown);
      safeguard_cli_print_issue (issue, page);
    }
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  const char *file = safeguard_json_text (answer, "file");
  guint n = safeguard_json_length (answer, "issues");
  g_autofree char *scenarios = describe_scenarios (answer, "scenarios");
  g_autofree char *clean = g_strconcat (file, ": no issues found", NULL);
  g_autofree char *told = scenarios != NULL ? g_strconcat (file, ": ", scenarios, NULL) : NULL;

  if (n == 0)
    safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, clean);
  print_issues (answer, page);
  if (told != NULL)
    safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, told);
  print_off (answer, page);
}

/* What could not be read at all is one error, told above. */
static char *
count_errors (JsonObject *answer, const char *member)
{
  return g_strdup_printf ("%" G_GINT64_FORMAT,
                          json_object_has_member (answer, "error") ? 1 : count_of (answer, member));
}

static char *
count_others (JsonObject *answer, const char *member)
{
  return g_strdup_printf ("%" G_GINT64_FORMAT, count_of (answer, member));
}

static char *
count_off (JsonObject *answer, const char *member)
{
  gint64 off = 0;

  for (guint i = 0; i < safeguard_json_length (answer, member); i++)
    off += count_of (safeguard_json_element (answer, member, i), "count");

  return off > 0 ? g_strdup_printf ("%" G_GINT64_FORMAT, off) : NULL;
}

/* A line for each of several files, so that the one that is wrong is found. */
static void
print_summary (GPtrArray *answers)
{
  static const SafeguardColumn columns[] = {
      {"File", "file"},
      {"Errors", "errors", count_errors},
      {"Warnings", "warnings", count_others},
      {"Information", "information", count_others},
      {"Switched off", "off", count_off},
      {"Scenarios", "scenarios", describe_scenarios},
      {NULL},
  };
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();
  SafeguardPage page;

  for (guint i = 0; i < answers->len; i++)
    g_ptr_array_add (rows, json_node_get_object (g_ptr_array_index (answers, i)));

  safeguard_page_open (&page, stdout);
  safeguard_page_break (&page);
  safeguard_page_line (&page, SAFEGUARD_TONE_STRONG, "Summary");
  safeguard_page_table (&page, NULL, columns, rows);
  safeguard_page_close (&page, stdout);
}

/* Adds the packs in a folder; the folder itself if it has none, for the reader says so then. */
static void
add_folder (GPtrArray *files, const char *path)
{
  g_autoptr (GDir) folder = g_dir_open (path, 0, NULL);
  g_autoptr (GPtrArray) found = g_ptr_array_new ();
  const char *name;

  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    if (safeguard_catalogue_is_pack_name (name))
      g_ptr_array_add (found, g_build_filename (path, name, NULL));
  if (found->len == 0)
    g_ptr_array_add (found, g_strdup (path));
  g_ptr_array_sort (found, safeguard_compare_strings);
  g_ptr_array_extend_and_steal (files, g_steal_pointer (&found));
}

/* A glob names the scenarios beside their packs, which are the same pack. */
static GPtrArray *
files_of (char **arguments)
{
  GPtrArray *files = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; arguments[i] != NULL; i++)
    if (g_file_test (arguments[i], G_FILE_TEST_IS_DIR))
      add_folder (files, arguments[i]);
    else if (!safeguard_texts_contain (files, arguments[i]))
      g_ptr_array_add (files, g_strdup (arguments[i]));

  return files;
}

/* What the reader of folders says of one without packs. */
static JsonNode *
refuse_folder (const char *path)
{
  const char *const paths[] = {path, NULL};
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (paths, &error);

  if (catalogue != NULL)
    return NULL;

  return safeguard_json_read_error (error);
}

/* The scenarios beside a pack: town.scenarios.yaml beside town.yaml. NULL if there are none. */
static char *
find_scenarios (const char *file)
{
  const char *dot = strrchr (file, '.');

  if (dot == NULL || strpbrk (dot, SAFEGUARD_SLASHES) != NULL)
    return NULL;

  g_autofree char *stem = g_strndup (file, (gsize)(dot - file));
  g_autofree char *path = g_strconcat (stem, ".scenarios", dot, NULL);

  return g_file_test (path, G_FILE_TEST_IS_REGULAR) ? g_steal_pointer (&path) : NULL;
}

/* A profile of the library goes by its name; of a file the door gets the text. FALSE, with an
 * error, if it is neither. */
static gboolean
add_profile (SafeguardCommand *command, SafeguardJson *request, GError **error)
{
  g_auto (GStrv) names = safeguard_severity_profile_list_names ();

  if (options.profile == NULL)
    return TRUE;

  g_autoptr (SafeguardSeverityProfile) profile
      = safeguard_severity_profile_load (options.profile, error);
  if (profile == NULL)
    return FALSE;

  safeguard_command_add (request, "profile", safeguard_severity_profile_get_name (profile));
  if (g_strv_contains ((const char *const *)names, options.profile))
    return TRUE;

  g_autoptr (GBytes) bytes = safeguard_catalogue_read_file (options.profile, error);
  if (bytes == NULL)
    return FALSE;

  gsize length;
  const char *data = g_bytes_get_data (bytes, &length);
  g_autofree char *text = g_strndup (data, length);
  safeguard_command_add (request, "profile-text", text);

  return TRUE;
}

static JsonNode *
ask (SafeguardCommand *command, const char *file)
{
  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);
  g_autofree char *scenarios = find_scenarios (file);
  const char *files[] = {file, scenarios, NULL};
  g_autoptr (GError) error = NULL;

  if (!add_profile (command, request, &error))
    return safeguard_json_read_error (error);

  return safeguard_command_answer_files (command, request, files);
}

static JsonNode *
check (SafeguardCommand *command, const char *file)
{
  g_autofree char *name = g_filename_display_name (file);
  JsonNode *answer = g_file_test (file, G_FILE_TEST_IS_DIR) ? refuse_folder (file) : NULL;

  if (answer == NULL)
    answer = ask (command, file);

  json_object_set_string_member (json_node_get_object (answer), "file", name);

  return answer;
}

/* The packs that were given for good, and @files; NULL if they cannot be held together, as where
 * one of them has an error, or is there twice. */
static char **
packs_with (SafeguardCommand *command, GPtrArray *files)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  if (command->packs != NULL)
    g_strv_builder_addv (builder, (const char **)command->packs);
  for (guint i = 0; i < files->len; i++)
    g_strv_builder_add (builder, g_ptr_array_index (files, i));

  g_auto (GStrv) packs = g_strv_builder_end (builder);
  char **given = command->packs;

  command->packs = packs;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_command_load (command, NULL);
  command->packs = given;

  return catalogue != NULL ? g_steal_pointer (&packs) : NULL;
}

/* Several answers are one JSON text, a list. */
static int
print_list (SafeguardCommand *command, GPtrArray *files)
{
  g_autoptr (JsonNode) list = json_node_new (JSON_NODE_ARRAY);
  JsonArray *answers = json_array_new ();

  json_node_take_array (list, answers);
  for (guint i = 0; i < files->len; i++)
    json_array_add_element (answers, check (command, g_ptr_array_index (files, i)));

  return safeguard_command_print (command, list, NULL);
}

static int
print_each (SafeguardCommand *command, GPtrArray *files)
{
  g_autoptr (GPtrArray) answers = g_ptr_array_new_with_free_func ((GDestroyNotify)json_node_unref);
  int status = SAFEGUARD_EXIT_ANSWERED;

  for (guint i = 0; i < files->len; i++)
    {
      JsonNode *answer = check (command, g_ptr_array_index (files, i));
      int one = safeguard_command_print (command, answer, print);

      g_ptr_array_add (answers, answer);
      status = MAX (status, one);
    }
  if (files->len > 1)
    print_summary (answers);

  return status;
}

static void
print_explained (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *code = safeguard_json_object (answer, "explained");
  const char *example = safeguard_json_text (code, "example");
  const char *usual = safeguard_json_text (code, "remedy");
  g_autoptr (GString) remedy = g_string_new (NULL);
  g_autofree char *title = g_strdup_printf ("%s (%s, %s)", safeguard_json_text (code, "code"),
                                            safeguard_json_text (code, "kind"),
                                            safeguard_json_text (code, "severity"));

  safeguard_page_line (page, SAFEGUARD_TONE_STRONG, title);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ",
                            safeguard_json_text (code, "meaning"));
  if (example != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  For example: ", example);
  if (usual != NULL)
    safeguard_cli_write_hint (remedy, safeguard_json_text (code, "code"), usual);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  What to do:  ", remedy->str);
}

/* Another question of the same verb. */
static int
explain (SafeguardCommand *command)
{
  /* The command still points to it after this function returns. */
  static SafeguardCliVerb verb;

  if (command->rest != NULL)
    return safeguard_command_misuse (command, "--explain cannot be used with a FILE\n"
                                              "Give either a code to explain or files to check.");
  if (!g_utf8_validate (options.code, -1, NULL))
    return safeguard_command_misuse (command, "CODE is not valid UTF-8\n"
                                              "Type it again, with the terminal set to UTF-8.");

  verb = *command->verb;
  verb.ask = "explain";
  command->verb = &verb;
  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);
  safeguard_command_add (request, "code", options.code);

  return safeguard_command_ask (command, request, NULL, print_explained);
}

/* Scenarios are checked with the pack that they stand beside. */
static void
name_packs (char **arguments)
{
  for (guint i = 0; arguments[i] != NULL; i++)
    {
      char *scenarios = strstr (arguments[i], ".scenarios.");

      if (scenarios != NULL && strpbrk (scenarios, SAFEGUARD_SLASHES) == NULL)
        memmove (scenarios, scenarios + strlen (".scenarios"),
                 strlen (scenarios + strlen (".scenarios")) + 1);
    }
}

static int
run (SafeguardCommand *command)
{
  if (options.code != NULL)
    return explain (command);
  if (!safeguard_command_check_arguments (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;

  name_packs (command->rest);
  g_autoptr (GPtrArray) files = files_of (command->rest);
  char **packs = files->len > 1 ? packs_with (command, files) : NULL;

  if (packs != NULL)
    {
      g_strfreev (command->packs);
      command->packs = packs;
    }

  return command->json && files->len > 1 ? print_list (command, files)
                                         : print_each (command, files);
}

const SafeguardCliVerb safeguard_cli_policy_check = {
    .name = "policy check",
    .ask = "policy-check",
    .arguments = "FILE...",
    .summary = "find errors and warnings in policy packs",
    .details = "If FILE is a folder, every *.yaml, *.yml and *.json file in it is checked. Each\n"
               "pack is checked on top of the installed packs and any other valid packs that you\n"
               "give. Its scenarios are run too: for town.yaml, they are in town.scenarios.yaml\n"
               "in the same folder.\n\n"
               "The exit status is 1 if any pack has an error, and 0 if there are only warnings\n"
               "and information. --profile sets the severity of each issue. With --json, the\n"
               "results for several files are printed as one list.\n\n"
               "Examples:\n"
               "  safeguard policy check examples/writing-a-pack/borchester-2027.yaml\n"
               "  safeguard policy check --profile author examples/writing-a-pack/\n"
               "  safeguard policy check --explain shadowed-row",
    .options = {safeguard_cli_packs_options, safeguard_cli_json_options, option_entries},
    .run = run,
};
