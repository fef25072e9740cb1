/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-help-private.h"

#include "safeguard-cli-system-private.h"

/* A command, or the heading above some commands. Only a subject has @names and @guide. */
typedef struct
{
  const SafeguardCliVerb *verb;
  const char *title, *names, *guide;
} Entry;

static const Entry entries[] = {
#define HEADING(text) {NULL, text},
#define SUBJECT(title, names, guide) {NULL, title, names, guide},
#define COMMAND(name) {&safeguard_cli_##name},
#include "safeguard-cli-commands.def"
#undef COMMAND
#undef SUBJECT
#undef HEADING
};

static void
print_verb (FILE *stream, const SafeguardCliVerb *verb)
{
  g_autofree char *line = g_strdup_printf ("%s %s", verb->name, verb->arguments);

  safeguard_cli_print_line (stream, "  %-30s  %s", line, verb->summary);
}

/* A pipe gets the line breaks of @text, and a terminal gets those that fit its width. */
static void
print_paragraph (FILE *stream, const char *text)
{
  g_autofree char *line = g_strdelimit (g_strdup (text), "\n", ' ');

  if (safeguard_cli_measure_terminal (stream, NULL) != 0)
    safeguard_cli_print_line (stream, "%s", line);
  else
    fprintf (stream, "%s\n", text);
}

/* Prints the heading at @position and its commands. */
static void
print_section (FILE *stream, guint position)
{
  fprintf (stream, "%s:\n", entries[position].title);
  if (entries[position].guide != NULL)
    fprintf (stream, "%s  Other commands:\n", entries[position].guide);
  for (guint i = position + 1; i < G_N_ELEMENTS (entries) && entries[i].verb != NULL; i++)
    print_verb (stream, entries[i].verb);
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
  fputc ('\n', stream);
  print_paragraph (stream, "Run safeguard help --all for the other commands, or help thresholds, "
                           "governance, reviews,\nescalation or fund for one subject.");
}

static void
print_all_verbs (FILE *stream)
{
  for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
    if (entries[i].verb == NULL)
      {
        fputc ('\n', stream);
        print_section (stream, i);
      }
  fputs ("\nFILE is usually JSON or YAML. Use - for standard input.\n\n"
         "Exit status:\n"
         "  0  The command gave an answer, whatever the answer says.\n"
         "  1  The input was rejected, or the answer could not be written.\n"
         "  2  The command line was not understood.\n\n",
         stream);
}

int
safeguard_cli_print_usage (FILE *stream, gboolean lists_all)
{
  fputs ("Usage: safeguard COMMAND [OPTIONS] [FILE]\n\n", stream);
  print_paragraph (stream, "Applies published child safeguarding arrangements to a case. Each "
                           "answer gives its reasons,\nits sources and what is not known. It does "
                           "not replace a professional's judgement.");
  if (lists_all)
    print_all_verbs (stream);
  else
    print_main_verbs (stream);
  print_paragraph (stream, "Run safeguard help COMMAND for options and examples, or safeguard "
                           "--version for the version.");
  fputs ("\nExamples:\n"
         "  safeguard new incident r1.json --area leeds\n"
         "  safeguard add r1.json authority-aware at=yesterday\n"
         "  safeguard due 'rapid review' today\n",
         stream);

  return stream == stdout ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_MISUSED;
}

int
safeguard_cli_print_family (const char *word)
{
  g_autofree char *start = g_strconcat (word, " ", NULL);

  printf ("Usage: safeguard %s COMMAND [OPTIONS]\n\n", word);
  for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
    if (entries[i].verb != NULL && g_str_has_prefix (entries[i].verb->name, start))
      print_verb (stdout, entries[i].verb);
  printf ("\nRun safeguard help %s COMMAND for options and examples.\n", word);

  return SAFEGUARD_EXIT_ANSWERED;
}

/* The subject that is called @name, in any letter case and with spaces for hyphens, or NULL. */
static const Entry *
find_subject (const char *name)
{
  g_autofree char *id = g_strdelimit (g_ascii_strdown (name, -1), " ", '-');

  for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
    {
      g_auto (GStrv) names = g_strsplit (entries[i].names != NULL ? entries[i].names : "", " ", -1);

      if (g_strv_contains ((const char *const *)names, id))
        return &entries[i];
    }

  return NULL;
}

const char *
safeguard_cli_find_subject_guide (const char *word, const char *next)
{
  g_autofree char *both = g_strjoin (" ", word, next, NULL);
  const Entry *subject = find_subject (both);

  if (subject == NULL)
    subject = find_subject (word);

  return subject != NULL ? subject->guide : NULL;
}

gboolean
safeguard_cli_print_subject (char **words, guint n_words)
{
  g_autoptr (GString) name = g_string_new (words[0]);

  for (guint i = 1; i < n_words; i++)
    g_string_append_printf (name, " %s", words[i]);

  const Entry *subject = find_subject (name->str);

  if (subject == NULL)
    return FALSE;
  print_section (stdout, (guint)(subject - entries));
  puts ("\nRun safeguard add FILE --list for the events that you can add next.\n"
        "Run safeguard help COMMAND for options and examples.");

  return TRUE;
}
