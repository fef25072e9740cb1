/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <stdlib.h>
#include <string.h>

#include "safeguard-cli-packs-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-cli-record-tables-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-cli-system-private.h"
#include "safeguard-nearest-private.h"

#define HEADING(text)
#define COMMAND(name) extern const SafeguardCliVerb safeguard_cli_##name;
#include "safeguard-cli-commands.def"
#undef COMMAND

static const SafeguardCliVerb *const verbs[] = {
#define COMMAND(name) &safeguard_cli_##name,
#include "safeguard-cli-commands.def"
#undef COMMAND
#undef HEADING
    NULL,
};

static void
print_verb (FILE *stream, const SafeguardCliVerb *verb)
{
  g_autofree char *line = g_strdup_printf ("%s %s", verb->name, verb->arguments);

  fprintf (stream, "  %-30s  %s\n", line, verb->summary);
}

static void
print_main_verbs (FILE *stream)
{
  static const SafeguardCliVerb *const main_verbs[]
      = {&safeguard_cli_new,     &safeguard_cli_add,      &safeguard_cli_correct,
         &safeguard_cli_show,    &safeguard_cli_document, &safeguard_cli_assess,
         &safeguard_cli_due,     &safeguard_cli_search,   &safeguard_cli_year,
         &safeguard_cli_caseload};

  fputc ('\n', stream);
  for (guint i = 0; i < G_N_ELEMENTS (main_verbs); i++)
    print_verb (stream, main_verbs[i]);
  fputs ("\nRun safeguard help --all for the other commands.\n", stream);
}

static void
print_all_verbs (FILE *stream)
{
#define HEADING(text) fprintf (stream, "\n%s:\n", text);
#define COMMAND(name) print_verb (stream, &safeguard_cli_##name);
#include "safeguard-cli-commands.def"
#undef COMMAND
#undef HEADING
  fputs ("\nFILE is usually JSON or YAML. Use - for standard input.\n\n"
         "Exit status:\n"
         "  0  The command gave an answer, whatever the answer says.\n"
         "  1  The input was rejected, or the answer could not be written.\n"
         "  2  The command line was not understood.\n\n",
         stream);
}

static int
usage (FILE *stream, void (*print_verbs) (FILE *stream))
{
  fputs ("Usage: safeguard COMMAND [OPTIONS] [FILE]\n\n"
         "Applies published child safeguarding arrangements to a case. Each answer gives its "
         "reasons,\n"
         "its sources and what is not known. It does not replace a professional's judgement.\n",
         stream);
  print_verbs (stream);
  fputs ("Run safeguard help COMMAND for options and examples, or safeguard --version for the "
         "version.\n\n"
         "Examples:\n"
         "  safeguard new incident r1.json --area leeds\n"
         "  safeguard add r1.json authority-aware at=yesterday\n"
         "  safeguard due 'rapid review' today\n",
         stream);

  return stream == stdout ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_MISUSED;
}

/* "policy" and "fund" are half a verb. */
static gboolean
is_half (const char *word)
{
  return strcmp (word, "policy") == 0 || strcmp (word, "fund") == 0;
}

/* The help of half a verb is the list of those that it begins. */
static int
half_usage (const char *half)
{
  g_autofree char *start = g_strconcat (half, " ", NULL);

  printf ("Usage: safeguard %s COMMAND [OPTIONS]\n\n", half);
  for (guint i = 0; verbs[i] != NULL; i++)
    if (g_str_has_prefix (verbs[i]->name, start))
      print_verb (stdout, verbs[i]);
  printf ("\nRun safeguard help %s COMMAND for options and examples.\n", half);

  return SAFEGUARD_EXIT_ANSWERED;
}

static int
no_such_verb (const char *name)
{
  const char *names[G_N_ELEMENTS (verbs)] = {NULL};
  SafeguardPage page;

  for (guint i = 0; verbs[i] != NULL; i++)
    names[i] = verbs[i]->name;

  g_autofree char *valid = g_utf8_make_valid (name, -1);
  const char *nearest = safeguard_nearest (valid, names);
  g_autofree char *message = g_strdup_printf ("there is no command '%.60s'", valid);
  g_autofree char *fix = nearest != NULL
                             ? g_strdup_printf ("Did you mean '%s'?", nearest)
                             : g_strdup ("Run 'safeguard --help' for a list of commands.");
  g_autofree char *whole = g_utf8_make_valid (message, -1);

  safeguard_page_open (&page, stderr);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "safeguard: ", whole);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "  ", fix);
  safeguard_page_close (&page, stderr);

  return SAFEGUARD_EXIT_MISUSED;
}

/* The verb that @words begins with, and of how many words it is. */
static const SafeguardCliVerb *
find_verb (char **words, int n_words, int *length)
{
  g_autofree char *pair = n_words > 1 ? g_strconcat (words[0], " ", words[1], NULL) : NULL;
  const SafeguardCliVerb *found = NULL;

  /* "report check" is preferred to "report". */
  for (guint i = 0; verbs[i] != NULL; i++)
    if (g_strcmp0 (pair, verbs[i]->name) == 0)
      {
        *length = 2;
        return verbs[i];
      }
    else if (strcmp (words[0], verbs[i]->name) == 0)
      found = verbs[i];
  *length = 1;

  return found;
}

static gboolean
asks_for_help (const char *word)
{
  return strcmp (word, "--help") == 0 || strcmp (word, "-h") == 0;
}

static int
run (char **words, int n_words)
{
  int length = 0;
  SafeguardCommand *command = &safeguard_cli_command;
  int status = SAFEGUARD_EXIT_MISUSED;

  command->verb = find_verb (words, n_words, &length);
  if (command->verb == NULL && n_words > 1 && is_half (words[0]) && asks_for_help (words[1]))
    return half_usage (words[0]);
  if (command->verb == NULL)
    {
      gboolean pair = n_words > 1 && is_half (words[0]) && words[1][0] != '-';
      g_autofree char *name
          = pair ? g_strconcat (words[0], " ", words[1], NULL) : g_strdup (words[0]);

      return no_such_verb (name);
    }

  /* The parser takes the first word for the name of the program. */
  g_auto (GStrv) argv = g_strdupv (words + length - 1);
  if (safeguard_command_parse (command, verbs, &argv))
    status = safeguard_cli_wants_record_tables () ? safeguard_command_show_record_tables (command)
                                                  : command->verb->run (command);
  if (status != SAFEGUARD_EXIT_MISUSED)
    safeguard_command_print_packs (command);
  safeguard_command_clear (command);

  return status;
}

/* "help VERB" is "VERB --help". */
static int
help (char **words, int n_words)
{
  g_autofree char **asked = g_new0 (char *, (gsize)n_words + 2);

  if (n_words == 0)
    return usage (stdout, print_main_verbs);
  if (strcmp (words[0], "--all") == 0)
    return usage (stdout, print_all_verbs);
  memcpy (asked, words, sizeof (char *) * (gsize)n_words);
  asked[n_words] = (char *)"--help";

  return run (asked, n_words + 1);
}

/* The last thing that runs, however the command ends: a list that stops at the end of a disk looks
 * like a shorter one. */
static void
check_output (void)
{
  if (fflush (stdout) == 0 && !ferror (stdout))
    return;
  fputs ("safeguard: some or all of the answer could not be written. Check that the disk is not "
         "full and that the program reading the output is still running.\n",
         stderr);
  _Exit (SAFEGUARD_EXIT_REFUSED);
}

int
main (int argc, char **argv)
{
  atexit (check_output);
  argv = safeguard_cli_begin (&argc, argv);
  safeguard_cli_track_inputs ();

  if (argc < 2)
    return usage (stderr, print_main_verbs);
  if (asks_for_help (argv[1]))
    return usage (stdout, g_strcmp0 (argv[2], "--all") == 0 ? print_all_verbs : print_main_verbs);
  if (strcmp (argv[1], "help") == 0)
    return help (argv + 2, argc - 2);
  if (strcmp (argv[1], "--version") == 0)
    {
      puts ("safeguard " SAFEGUARD_CLI_VERSION);
      safeguard_cli_print_packs_version ();
      return SAFEGUARD_EXIT_ANSWERED;
    }
  if (argv[1][0] == '-')
    {
      fprintf (stderr, "safeguard: the command must come before the options\n"
                       "  Run 'safeguard --help' for a list of commands.\n");
      return SAFEGUARD_EXIT_MISUSED;
    }

  return run (argv + 1, argc - 1);
}
