/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-change-private.h"
#include "safeguard-cli-day-private.h"
#include "safeguard-cli-private.h"

#include <string.h>

#include "safeguard-nearest-private.h"
#include "safeguard-whole-number-private.h"
#include "safeguard-cli-record-private.h"

static const GOptionEntry argument_entry
    = {G_OPTION_REMAINING, 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &safeguard_cli_command.rest};

/* Returns all options of @verb, followed by an empty entry. (transfer full) */
static GArray *
list_options (const SafeguardCliVerb *verb)
{
  GArray *entries = g_array_new (TRUE, TRUE, sizeof (GOptionEntry));

  for (guint i = 0; i < G_N_ELEMENTS (verb->options) && verb->options[i] != NULL; i++)
    for (const GOptionEntry *entry = verb->options[i]; entry->long_name != NULL; entry++)
      g_array_append_vals (entries, entry, 1);
  g_array_append_val (entries, argument_entry);

  return entries;
}

static gboolean
has_option (const SafeguardCliVerb *verb, const char *name)
{
  g_autoptr (GArray) entries = list_options (verb);

  for (guint i = 0; i < entries->len; i++)
    if (strcmp (g_array_index (entries, GOptionEntry, i).long_name, name) == 0)
      return TRUE;

  return FALSE;
}

gboolean
safeguard_command_has_option (const SafeguardCommand *self, const char *name)
{
  return has_option (self->verb, name);
}

void
safeguard_command_name_value (SafeguardCommand *self, JsonObject *issue)
{
  static const char *const impersonal[]
      = {"PERCENT", "POUNDS", "YEAR", "N", "FORMAT", "KIND", NULL};
  const char *path = safeguard_json_text (safeguard_json_object (issue, "at"), "path");
  g_autoptr (GArray) entries = list_options (self->verb);

  if (g_strcmp0 (safeguard_json_text (issue, "source"), "request") != 0)
    return;
  for (const GOptionEntry *entry = (gpointer)entries->data; entry->long_name != NULL; entry++)
    if (g_strcmp0 (entry->long_name, path) == 0 && entry->arg == G_OPTION_ARG_STRING
        && g_strv_contains (impersonal, entry->arg_description)
        && *(char **)entry->arg_data != NULL)
      safeguard_cli_name_value (issue, *(char **)entry->arg_data);
}

/* The option of the verb that @name was most likely meant to be, or NULL; (transfer full) */
static char *
nearest_option (GArray *entries, const char *name)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < entries->len; i++)
    g_ptr_array_add (names, (char *)g_array_index (entries, GOptionEntry, i).long_name);
  g_ptr_array_add (names, (char *)"help");
  g_ptr_array_add (names, NULL);

  return g_strdup (safeguard_nearest (name, (const char *const *)names->pdata));
}

/* What to do instead of using --@name, which only other commands have. */
static const char *
advise_other_option (const SafeguardCliVerb *verb, const char *name)
{
  if (!g_str_equal (name, "on") && !g_str_equal (name, "at"))
    return "Remove the option.";
  if (g_str_equal (verb->name, "add") || g_str_equal (verb->name, "correct"))
    return "To say when the event happened, give the field at=DATE.";
  if (has_option (verb, "at"))
    return "To choose the date, use --at.";

  return has_option (verb, "on") ? "To choose the date of the rules, use --on."
                                 : "Remove the option.";
}

/* Says what is wrong with a command line that the parser refused with @error. */
static int
refuse_options (SafeguardCommand *self,
                const SafeguardCliVerb *const *verbs,
                GArray *entries,
                const GError *error)
{
  gboolean unknown = g_error_matches (error, G_OPTION_ERROR, G_OPTION_ERROR_UNKNOWN_OPTION);
  const char *dashes = unknown ? strstr (error->message, "--") : NULL;
  g_autofree char *name = dashes != NULL ? g_strndup (dashes + 2, strcspn (dashes + 2, "=")) : NULL;

  if (error->domain == G_CONVERT_ERROR)
    return safeguard_command_misuse (self, "an argument is not in this terminal's encoding\n"
                                           "Set LC_ALL to C.UTF-8 or en_GB.UTF-8.");
  if (name == NULL)
    return safeguard_command_misuse (self, "%s\nSee the help for how to use each option.",
                                     error->message);

  for (guint i = 0; verbs[i] != NULL; i++)
    if (has_option (verbs[i], name))
      return safeguard_command_misuse (self, "this command does not take --%s\n%s", name,
                                       advise_other_option (self->verb, name));

  g_autofree char *nearest = nearest_option (entries, name);
  if (nearest != NULL)
    return safeguard_command_misuse (self,
                                     "there is no option --%s\n"
                                     "Did you mean --%s?",
                                     name, nearest);

  return safeguard_command_misuse (self,
                                   "there is no option --%s\n"
                                   "See the help for a list of options.",
                                   name);
}

/* If words[0] is the option @entry, returns its value. Otherwise returns NULL. */
static const char *
find_value (const GOptionEntry *entry, char **words)
{
  const char *word = words[0];
  gsize length = strlen (entry->long_name);

  if (g_str_has_prefix (word, "--") && strncmp (word + 2, entry->long_name, length) == 0)
    return word[2 + length] == '=' ? word + 3 + length : word[2 + length] == '\0' ? words[1] : NULL;

  return word[0] == '-' && word[1] != '\0' && word[1] == entry->short_name && word[2] == '\0'
             ? words[1]
             : NULL;
}

static gboolean
has_two_areas (char **words)
{
  const char *first = NULL;

  for (; *words != NULL && !g_str_equal (*words, "--"); words++)
    for (const GOptionEntry *entry = safeguard_cli_policy_options; entry->long_name != NULL;
         entry++)
      {
        const char *area = find_value (entry, words);

        if (first == NULL)
          first = area;
        else if (area != NULL && g_ascii_strcasecmp (area, first) != 0)
          return TRUE;
      }

  return FALSE;
}

/* A mistake in the options must not hide danger in a note or an event. */
static void
print_danger (SafeguardCommand *self, char **words)
{
  static const char *const changes[] = {"new", "add", "correct", NULL};
  static const char *const questions[]
      = {"assess", "incident", "journey", "dispute", "review", NULL};

  if (g_strv_contains (changes, self->verb->name))
    safeguard_cli_print_danger_in_arguments (self, words + 1);
  else if (g_strv_contains (questions, self->verb->name)
           && !safeguard_cli_print_danger_in_arguments (self, words + 1))
    safeguard_cli_print_danger_in_files (self, words + 1);
}

/* Reports shared options that do not go together. */
static gboolean
check_shared_options (SafeguardCommand *self, char **words)
{
  const char *mistake = NULL;

  if (self->model && self->no_model)
    mistake = "--model and --no-model cannot be used together\n"
              "Remove one of these options.";
  else if (self->require_signed && self->keys == NULL)
    mistake = "--key is missing\n"
              "With --require-signed, give at least one trusted public key.";
  /* A key that nothing is held against would look like a check that was made. */
  else if (self->keys != NULL && !self->require_signed)
    mistake = "--key only works with --require-signed\n"
              "Add --require-signed, or remove --key.";
  else if (self->is_area_typed && has_two_areas (words))
    mistake = "more than one area was given\n"
              "Give --area once, and leave out --policy.";
  if (mistake == NULL)
    return TRUE;
  print_danger (self, words);
  safeguard_command_misuse (self, "%s", mistake);

  return FALSE;
}

/* "- baby not breathing", as lists are written: a blank behind the hyphen makes it no option. */
static void
take_bullets (char **words)
{
  for (guint i = 0; words[i] != NULL; i++)
    if (words[i][0] == '-' && words[i][1] == ' ')
      memmove (words[i], words[i] + 2, strlen (words[i] + 2) + 1);
}

/* GOption reads an integer as digits only, so "--threshold 5.0" is passed to it as 5. */
static void
spell_threshold (char **words)
{
  for (guint i = 1; words[0] != NULL && words[i] != NULL && strcmp (words[i], "--") != 0; i++)
    {
      gboolean is_joined = g_str_has_prefix (words[i], "--threshold=");
      const char *value = is_joined ? strchr (words[i], '=') + 1 : words[i];
      gint64 number;

      if ((is_joined || strcmp (words[i - 1], "--threshold") == 0) && strpbrk (value, ".eE") != NULL
          && safeguard_whole_number_parse (value, 0, G_MAXINT, &number))
        {
          g_free (words[i]);
          words[i] = g_strdup_printf ("%s%d", is_joined ? "--threshold=" : "", (int)number);
        }
    }
}

/* GOption keeps only the last value of an option, and does not report the others. */
static gboolean
check_repeats (SafeguardCommand *self, const GArray *entries, char **words)
{
  for (guint i = 0; i < entries->len; i++)
    {
      const GOptionEntry *entry = &g_array_index (entries, GOptionEntry, i);
      const char *first = NULL;

      if (g_strcmp0 (entry->long_name, self->verb->single_option) != 0)
        continue;
      for (char **word = words; *word != NULL && strcmp (*word, "--") != 0; word++)
        {
          const char *value = find_value (entry, word);

          if (value != NULL && first != NULL && strcmp (value, first) != 0)
            {
              safeguard_command_misuse (self,
                                        "--%s was given more than once, but it takes one value\n"
                                        "Run a separate command for each value.",
                                        entry->long_name);
              return FALSE;
            }
          first = first != NULL ? first : value;
        }
    }

  return TRUE;
}

gboolean
safeguard_command_parse (SafeguardCommand *self,
                         const SafeguardCliVerb *const *verbs,
                         char ***words)
{
  g_autoptr (GOptionContext) context = g_option_context_new (self->verb->arguments);
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_strconcat ("safeguard ", self->verb->name, NULL);
  g_autoptr (GArray) entries = list_options (self->verb);
  GOptionGroup *group = g_option_group_new (NULL, NULL, NULL, NULL, NULL);

  g_option_group_add_entries (group, (const GOptionEntry *)entries->data);
  g_set_prgname (name);
  g_option_context_set_summary (context, self->verb->summary);
  g_option_context_set_description (context, self->verb->details);
  g_option_context_set_main_group (context, group);
  for (char **word = *words; *word != NULL; word++)
    self->is_area_typed |= find_value (&safeguard_cli_policy_options[0], word) != NULL;
  take_bullets (*words);
  spell_threshold (*words);
  if (self->verb->before_parsing != NULL)
    self->verb->before_parsing (*words);
  if (!check_repeats (self, entries, *words))
    return FALSE;

  g_auto (GStrv) typed = g_strdupv (*words);

  if (!g_option_context_parse_strv (context, words, &error))
    {
      print_danger (self, typed);
      refuse_options (self, verbs, entries, error);
      return FALSE;
    }
  if (self->policy == NULL && self->verb->defaults_to_national)
    {
      self->policy = g_strdup ("england");
      self->national = TRUE;
    }
  safeguard_command_take_days (self);

  return check_shared_options (self, typed);
}

static void
clear_option (const GOptionEntry *entry)
{
  if (entry->arg == G_OPTION_ARG_STRING || entry->arg == G_OPTION_ARG_FILENAME)
    g_clear_pointer ((char **)entry->arg_data, g_free);
  else if (entry->arg == G_OPTION_ARG_STRING_ARRAY || entry->arg == G_OPTION_ARG_FILENAME_ARRAY)
    g_clear_pointer ((char ***)entry->arg_data, g_strfreev);
}

/* This allocates nothing. After a large answer has been freed, the next allocation would make the C
 * library tidy the whole heap. */
void
safeguard_command_clear (SafeguardCommand *self)
{
  const SafeguardCliVerb *verb = self->verb;

  for (guint i = 0; i < G_N_ELEMENTS (verb->options) && verb->options[i] != NULL; i++)
    for (const GOptionEntry *entry = verb->options[i]; entry->long_name != NULL; entry++)
      clear_option (entry);
  clear_option (&argument_entry);
  /* A command may set these without having the option. */
  g_clear_pointer (&self->policy, g_free);
  g_clear_pointer (&self->on, g_free);
  g_clear_pointer (&self->at, g_free);
  if (self->guesses != NULL)
    g_string_free (g_steal_pointer (&self->guesses), TRUE);
}

int
safeguard_command_misuse (SafeguardCommand *self, const char *format, ...)
{
  SafeguardPage page;
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_autofree char *valid = g_utf8_make_valid (message, -1);
  char *fix = strrchr (valid, '\n');
  g_autofree char *first = g_strdup_printf ("safeguard %s: ", self->verb->name);
  g_autofree char *usage
      = g_strdup_printf ("safeguard %s [OPTIONS] %s", self->verb->name, self->verb->arguments);
  g_autofree char *more = g_strdup_printf ("safeguard %s --help", self->verb->name);

  if (fix != NULL)
    *fix++ = '\0';
  safeguard_page_open (&page, stderr);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, first, valid);
  if (fix != NULL)
    safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "  ", fix);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "Usage: ", g_strchomp (usage));
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "Help:  ", more);
  safeguard_page_close (&page, stderr);

  return SAFEGUARD_EXIT_MISUSED;
}

/* Whether @given is clearly the argument @name, even if it is in another's place. */
static gboolean
is_argument (const char *given, const char *name)
{
  if (g_str_equal (name, "N"))
    return g_ascii_string_to_signed (given, 10, G_MININT64, G_MAXINT64, NULL, NULL);

  return g_str_equal (name, "FILE")
         && (g_str_has_suffix (given, ".json") || g_file_test (given, G_FILE_TEST_IS_REGULAR));
}

/* The names of the first @least arguments, without the @n that were given. */
static GPtrArray *
list_missing_arguments (SafeguardCommand *self, guint n, guint least)
{
  const char *usage = self->verb->arguments;
  /* "[NAME] RECORD" starts with an optional argument, but "[FILE]" is optional only at a terminal.
   */
  const char *rest = *usage == '[' ? strstr (usage, "] ") : NULL;
  /* One argument can have alternatives, with spaces. */
  g_auto (GStrv) words = g_strsplit_set (rest != NULL ? rest : usage, least > 1 ? "[] " : "[]", -1);
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; words[i] != NULL && names->len < least; i++)
    if (*g_strstrip (words[i]) != '\0')
      g_ptr_array_add (names, g_strdup (words[i]));
  if (n > 0 && is_argument (self->rest[n - 1], names->pdata[names->len - 1]))
    {
      g_ptr_array_set_size (names, (int)names->len - 1);
      n--;
    }
  g_ptr_array_remove_range (names, 0, n);

  return names;
}

static void
reject_missing_arguments (SafeguardCommand *self, guint n, guint least)
{
  g_autoptr (GPtrArray) names = list_missing_arguments (self, n, least);
  g_autoptr (GString) list = g_string_new (names->pdata[0]);
  const char *fix = "Give the arguments shown below.";

  for (guint i = 1; i < names->len; i++)
    g_string_append_printf (list, "%s%s", i + 1 < names->len ? ", " : " and ",
                            (const char *)names->pdata[i]);
  if (g_str_equal (names->pdata[0], "KIND"))
    fix = "KIND is " SAFEGUARD_CLI_KINDS ".";
  else if (g_str_equal (self->verb->name, "new"))
    fix = "Give a name for the new file, such as r1.json.";
  else if (g_str_equal (list->str, "FILE") && self->verb->ask != NULL)
    fix = "Give a file name, or - to read standard input.";
  safeguard_command_misuse (self, "%s %s missing\n%s", list->str, names->len > 1 ? "are" : "is",
                            fix);
}

gboolean
safeguard_command_check_arguments (SafeguardCommand *self, guint least, guint most)
{
  guint n = self->rest != NULL ? g_strv_length (self->rest) : 0;

  if (n >= least && n <= most)
    return TRUE;
  if (n < least)
    reject_missing_arguments (self, n, least);
  else
    safeguard_command_misuse (
        self,
        "there are too many arguments: '%s'\n"
        "Remove the extra argument, or put quotes around a value that contains spaces.",
        self->rest[n - 1]);

  return FALSE;
}

gboolean
safeguard_command_check_policy (SafeguardCommand *self, guint least, guint most)
{
  if (!safeguard_command_check_arguments (self, least, most))
    return FALSE;
  if (self->policy == NULL)
    safeguard_command_misuse (
        self, "--policy is missing\n"
              "Give the area whose arrangements apply, such as --policy stockport.");

  return self->policy != NULL;
}
