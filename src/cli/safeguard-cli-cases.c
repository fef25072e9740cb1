/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Evaluates many cases in order, from JSON Lines or one JSON list. A rejected case does not affect
 * the others. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "safeguard-cli-input-private.h"
#include "safeguard-cli-json-private.h"
#include "safeguard-cli-packs-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-cli-progress-private.h"
#include "safeguard-cli-scroll-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-file-private.h"
#include "safeguard-json-private.h"
#include "safeguard-json-scan-private.h"
#include "safeguard-lines-private.h"
#include "safeguard-request-private.h"

#define LIST_OF_CASES "[{"

static gboolean
is_blank (const char *line, gsize length)
{
  gsize mark = safeguard_encoding_measure_mark (line, length);

  return mark + strspn (line + mark, " \t\r\n") == length;
}

gboolean
safeguard_cli_holds_cases (const char *file)
{
  /* A named pipe cannot be read twice, so treat it as one case. */
  g_autoptr (GDataInputStream) input
      = strcmp (file, "-") == 0 || g_file_test (file, G_FILE_TEST_IS_REGULAR)
            ? safeguard_cli_open_input (file, NULL)
            : NULL;
  char next = '\0';

  if (input != NULL && safeguard_cli_begins_with (input, LIST_OF_CASES))
    return TRUE;
  g_autofree char *first
      = input != NULL ? safeguard_cli_peek_line (input, SAFEGUARD_DOCUMENT_MAX_BYTES, &next) : NULL;

  return first != NULL && safeguard_lines_are_records (first, strlen (first), next);
}

/* The position of an error in its line, such as "present[0]: ". (transfer full) */
static char *
path_of (JsonObject *error)
{
  const char *path = safeguard_json_text (safeguard_json_object (error, "at"), "path");

  return path != NULL && *path != '\0' ? g_strconcat (path, ": ", NULL) : g_strdup ("");
}

/* Whether the error is about --as, and so is the same for every case. */
static gboolean
is_of_role (JsonObject *error)
{
  return g_strcmp0 (safeguard_json_text (safeguard_json_object (error, "at"), "path"), "reporter")
             == 0
         && g_strcmp0 (safeguard_json_text (error, "source"), "input") != 0;
}

/* @number is the line of the case, or 0 if the error is about an option. Each remedy is shown once.
 */
static void
print_error (JsonObject *error, guint number, GHashTable *remedies)
{
  g_autofree char *source = number > 0 ? g_strdup_printf ("line %u", number) : g_strdup ("request");
  JsonObject *at = safeguard_json_object (error, "at");
  SafeguardPage page;

  json_object_set_string_member (error, "source", source);
  if (at != NULL)
    json_object_remove_member (at, "line");
  safeguard_cli_drop_repeated_remedy (error, remedies);
  safeguard_page_open (&page, stderr);
  safeguard_cli_print_issue (error, &page);
  safeguard_page_close (&page, stderr);
}

/* A case's line of text. So that no child is missed, it reports any danger, even if the case has an
 * answer or an error. Otherwise it warns if the case could not be evaluated. (transfer full) */
static char *
say (JsonObject *answer)
{
  JsonObject *danger = safeguard_json_object (answer, "danger");
  JsonObject *summary = safeguard_json_object (answer, "summary");
  JsonObject *error = safeguard_json_object (answer, "error");
  gboolean refused = error != NULL;

  if (danger != NULL)
    return g_strconcat (
        "IMMEDIATE DANGER: ", safeguard_json_text (danger, "says"),
        refused && !is_of_role (error) ? " Part of this record could not be read." : NULL, NULL);

  if (is_of_role (error))
    return g_strdup ("NOT ASSESSED, because the role given with --as is not recognised. Correct it "
                     "and run the command again now.");
  if (refused)
    return g_strdup ("LEFT OUT, because the record cannot be read. The child may be in danger or "
                     "at risk of harm. Check this case now.");

  return safeguard_json_boolean (summary, "danger")
             ? g_strconcat (safeguard_cli_name_danger (summary), ": ",
                            safeguard_json_text (summary, "headline"), NULL)
             : g_strdup (safeguard_json_text (summary, "short"));
}

/* Describes the input that the answer left out. (transfer full) */
static char *
say_left_out (JsonObject *answer)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < safeguard_json_length (answer, "left_out"); i++)
    {
      JsonObject *issue = safeguard_json_element (answer, "left_out", i);
      g_autofree char *path = path_of (issue);

      g_string_append_printf (text, "%s%s%s", i == 0 ? " LEFT OUT: " : "; ", path,
                              safeguard_json_text (issue, "message"));
    }

  return g_string_free (text, FALSE);
}

/* The request that all the cases share. */
typedef struct
{
  SafeguardCommand *command;
  SafeguardDoor *door;
  char *request;
  SafeguardDocument *read; /* the request, for all cases; NULL: it cannot be read */
  gint64 minute;           /* in which the request was written */
  const GError *failure;   /* an error that affects every case, or NULL */
  char *old_rules;         /* the last notice that rules are old, which goes below the cases */
  char *notice;            /* the last notice about whose rules apply */
  gboolean has_told_role;  /* that --as is wrong */
  gboolean prints_to_terminal;
  GPtrArray *lines;     /* of Line, for people */
  GHashTable *remedies; /* that have been shown */
} Asked;

/* One case's line of output. */
typedef struct
{
  guint rank; /* lower is more urgent */
  char *text;
} Line;

static void
line_free (Line *line)
{
  g_free (line->text);
  g_free (line);
}

/* The notice about the rules comes first. A case that could not be evaluated comes straight after
 * danger. */
enum
{
  RANK_NOTICE,
  RANK_DANGER,
  RANK_NOT_JUDGED,
  RANK_DUTY,
};

static void
take_line (Asked *asked, guint rank, char *text)
{
  /* Danger is printed immediately. */
  if (rank <= RANK_DANGER)
    {
      SafeguardPage page;

      safeguard_page_open (&page, stdout);
      if (rank == RANK_DANGER)
        safeguard_page_mark_headline (&page, SAFEGUARD_TONE_ALARM, text);
      safeguard_page_line (&page, SAFEGUARD_TONE_PLAIN, text);
      safeguard_page_close (&page, stdout);
      g_free (text);
      return;
    }

  Line *line = g_new (Line, 1);

  *line = (Line){rank, text};
  g_ptr_array_add (asked->lines, line);
}

static guint
rank_of (JsonObject *answer)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");

  if (safeguard_json_object (answer, "danger") != NULL
      || safeguard_json_boolean (summary, "danger"))
    return RANK_DANGER;
  if (safeguard_json_object (answer, "error") != NULL)
    return RANK_NOT_JUDGED;

  return RANK_DUTY + (guint)json_object_get_int_member (answer, "place");
}

static int
compare_lines (gconstpointer a, gconstpointer b)
{
  const Line *one = *(const Line *const *)a, *other = *(const Line *const *)b;

  return one->rank < other->rank ? -1 : one->rank > other->rank;
}

/* The most urgent case comes first. Ties keep the file's order. */
static void
print_lines (Asked *asked)
{
  g_ptr_array_sort (asked->lines, compare_lines);
  for (guint i = 0; i < asked->lines->len && !ferror (stdout); i++)
    safeguard_cli_print_line (stdout, "%s", ((Line *)g_ptr_array_index (asked->lines, i))->text);
}

/* Prints a notice once, above the first case that it applies to. */
static void
print_notice (Asked *asked, JsonObject *answer)
{
  const char *member = safeguard_json_object (answer, "lapsed") != NULL ? "lapsed" : "place";
  const char *notice = safeguard_json_text (safeguard_json_object (answer, member), "says");
  SafeguardCatalogue *catalogue = safeguard_cli_peek_packs ();
  const char *pinned = catalogue != NULL ? safeguard_catalogue_get_pin_notice (catalogue) : NULL;

  if (pinned != NULL && !asked->command->has_told_pin)
    take_line (asked, RANK_NOTICE, g_strdup (pinned));
  asked->command->has_told_pin = TRUE;
  if (safeguard_json_text (answer, "old_rules") != NULL)
    {
      g_free (asked->old_rules);
      asked->old_rules = g_strdup (safeguard_json_text (answer, "old_rules"));
    }
  if (notice == NULL || g_strcmp0 (notice, asked->notice) == 0)
    return;
  take_line (asked, RANK_NOTICE, g_strdup (notice));
  g_free (asked->notice);
  asked->notice = g_strdup (notice);
}

/* FALSE if the case was refused. @id may be NULL. */
static gboolean
print_one (Asked *asked, const char *id, guint number, JsonNode *node)
{
  JsonObject *answer = json_node_get_object (node);
  JsonObject *error = safeguard_json_object (answer, "error");
  /* "case-17", as the line has it, or "line 4" */
  g_autofree char *name = id != NULL ? g_strdup (id) : g_strdup_printf ("line %u", number);
  g_autofree char *advice = say (answer);
  gboolean is_provisional
      = safeguard_json_boolean (safeguard_json_object (answer, "summary"), "provisional");
  g_autofree char *said = g_strconcat (advice, is_provisional ? " (provisional)" : NULL, NULL);
  g_autofree char *left_out = say_left_out (answer);
  gboolean ended = g_str_has_suffix (said, "?") || g_str_has_suffix (said, ".");
  const char *newest = safeguard_json_text (safeguard_json_object (answer, "pinned"), "newest_say");
  const char *stop = (*left_out != '\0' || newest != NULL) && !ended ? "." : "";

  print_notice (asked, answer);
  take_line (
      asked, rank_of (answer),
      g_strconcat (name, ": ", said, stop, left_out, newest != NULL ? " " : NULL, newest, NULL));
  /* An error that affects every case is printed once. */
  if (is_of_role (error))
    {
      if (!asked->has_told_role)
        print_error (error, 0, asked->remedies);
      asked->has_told_role = TRUE;
    }
  else if (error != NULL && asked->failure == NULL)
    print_error (error, number, asked->remedies);

  return error == NULL;
}

/* The request includes today's date. Input may continue past midnight, so it is rewritten each
 * minute. */
static const char *
write_request (Asked *asked)
{
  gint64 minute = g_get_real_time () / (60 * G_USEC_PER_SEC);

  if (asked->request == NULL || asked->minute != minute)
    {
      g_autoptr (SafeguardJson) request = safeguard_command_begin (asked->command);

      safeguard_command_leave_out (asked->command, request);
      safeguard_json_end_object (request);
      g_free (asked->request);
      g_clear_pointer (&asked->read, safeguard_document_unref);
      asked->request = safeguard_json_to_text (request);
      asked->read = safeguard_document_read_request (asked->request, NULL);
      asked->minute = minute;
    }

  return asked->request;
}

/* The line's bytes are passed to the parser unchanged. */
static gboolean
judge_line (Asked *asked, char *line, gsize length, guint number)
{
  g_autoptr (GBytes) bytes = g_bytes_new_take (line, length);
  const SafeguardBeside beside = {"input", NULL, bytes};
  g_autofree char *id = NULL;
  const char *request = write_request (asked);
  const SafeguardAside aside = {.beside = &beside,
                                .n_beside = 1,
                                .headline = !asked->command->json,
                                .request = asked->read,
                                .id = &id};

  if (!asked->command->json)
    {
      g_autoptr (JsonNode) answer
          = safeguard_json_ask (asked->door, asked->failure, request, &aside);

      return print_one (asked, id, number, answer);
    }

  g_autofree char *text
      = asked->failure == NULL
            ? safeguard_door_answer_in_a_line (asked->door, request, &aside)
            : safeguard_door_refuse_in_a_line (asked->door, safeguard_cli_peek_packs (),
                                               asked->failure, request, 0, &aside);

  if (asked->prints_to_terminal)
    safeguard_cli_pause_progress ();
  puts (text);

  return !safeguard_door_line_is_error (text);
}

/* Finds the comma or bracket after a case in a list. A stray brace is an error in that case. */
static const char *
end_of_case (const char *from, const char *end)
{
  while ((from = safeguard_json_skip_value (from, end)) < end && *from == '}')
    from++;

  return from;
}

static guint
count_lines (const char *from, const char *end)
{
  guint n = 0;

  while ((from = memchr (from, '\n', (gsize)(end - from))) != NULL && ++from <= end)
    n++;

  return n;
}

static const char *
skip_blanks (const char *from, const char *end, guint *line)
{
  const char *to = safeguard_json_skip_space (from, end);

  *line += count_lines (from, to);

  return to;
}

/* Whether the list ends properly after its last case. */
static gboolean
check_end (const char *from, const char *end, guint line)
{
  gboolean closed = from < end && *from == ']';

  if (closed && skip_blanks (from + 1, end, &line) == end)
    return TRUE;
  safeguard_cli_print_line (
      stderr, "line %u: %s", line,
      closed ? "there is more text after the end of the list. Remove it, or move it into the list."
             : "the list has no closing bracket, so cases may be missing. Check that the file is "
               "complete.");

  return FALSE;
}

static int
judge_list (Asked *asked, GBytes *bytes)
{
  gsize size;
  const char *text = g_bytes_get_data (bytes, &size), *end = text + size;
  int status = SAFEGUARD_EXIT_ANSWERED;
  guint line = 1;
  const char *from = skip_blanks (text + safeguard_encoding_measure_mark (text, size), end, &line);

  do
    {
      from = skip_blanks (from + 1, end, &line);
      const char *stop = end_of_case (from, end);

      if (stop > from
          && !judge_line (asked, g_strndup (from, (gsize)(stop - from)), (gsize)(stop - from),
                          line))
        status = SAFEGUARD_EXIT_REFUSED;
      line += count_lines (from, stop);
      from = stop;
    }
  while (from < end && *from == ',' && !ferror (stdout));

  return !ferror (stdout) && check_end (from, end, line) ? status : SAFEGUARD_EXIT_REFUSED;
}

static int
judge_lines (Asked *asked, GDataInputStream *input, GError **error)
{
  g_autoptr (GError) cause = NULL;
  int status = SAFEGUARD_EXIT_ANSWERED;
  gsize length;
  char *line;

  for (guint number = 1;
       !ferror (stdout)
       && (line = g_data_input_stream_read_line (input, &length, NULL, &cause)) != NULL;
       number++)
    if (is_blank (line, length))
      g_free (line);
    else if (!judge_line (asked, line, length, number))
      status = SAFEGUARD_EXIT_REFUSED;
  if (cause != NULL)
    g_propagate_error (error, g_steal_pointer (&cause));

  return status;
}

int
safeguard_cli_judge_cases (SafeguardCommand *command, const char *file)
{
  g_autoptr (GError) failure = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardDoor) door = safeguard_command_open (command, &failure);
  g_autoptr (GDataInputStream) input
      = door != NULL ? safeguard_cli_open_input (file, &error) : NULL;
  g_autoptr (GPtrArray) lines = g_ptr_array_new_with_free_func ((GDestroyNotify)line_free);
  g_autoptr (GHashTable) remedies = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Asked asked = {.command = command,
                 .door = door,
                 .failure = failure,
                 .prints_to_terminal = isatty (STDOUT_FILENO),
                 .lines = lines,
                 .remedies = remedies};
  int status = SAFEGUARD_EXIT_REFUSED;

  if (failure != NULL)
    safeguard_cli_print_error (failure);
  /* Waiting for the next case on standard input is not work. */
  if (strcmp (file, "-") != 0)
    safeguard_cli_begin_progress ();
  if (input != NULL && safeguard_cli_begins_with (input, LIST_OF_CASES))
    {
      g_autoptr (GBytes) bytes
          = safeguard_file_read_stream (file, G_INPUT_STREAM (input), G_MAXINT, &error);

      if (bytes != NULL)
        status = judge_list (&asked, bytes);
    }
  else if (input != NULL)
    status = judge_lines (&asked, input, &error);
  safeguard_cli_end_progress ();
  print_lines (&asked);
  if (asked.old_rules != NULL)
    safeguard_cli_print_line (stdout, "%s", asked.old_rules);
  g_free (asked.old_rules);
  g_free (asked.request);
  g_clear_pointer (&asked.read, safeguard_document_unref);
  g_free (asked.notice);
  if (error == NULL)
    return status;
  safeguard_cli_print_error (error);

  return SAFEGUARD_EXIT_REFUSED;
}
