/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the answer to every prompt. No history is kept, because answers can be about a child. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "safeguard-cli-change-private.h"
#include "safeguard-cli-scroll-private.h"
#include "safeguard-cli-system-private.h"

/* The number of bytes that are quoted from the end of a line that was cut. */
#define CUT_ENDING 40
#define MAX_CHARACTER_BYTES 4

/* Arrow keys and the like send codes that begin with Escape. Backspace can arrive as a code too. */
#define KEY_CODE "\\e(\\[[0-?]*[ -/]*[@-~]|O[A-Z])?|[\\x08\\x7f]"

typedef enum
{
  ANSWER_LINE,
  ANSWER_TEXT,         /* free text, which can be a paste of several lines */
  ANSWER_TEXT_WAITING, /* one line of free text that was sent before its question */
} AnswerKind;

static struct
{
  gboolean has_asked, has_ended;
  gboolean is_scripted; /* answers were waiting before the first question */
} input;

gboolean
safeguard_cli_can_interview (void)
{
  return isatty (STDIN_FILENO) && isatty (STDOUT_FILENO);
}

FILE *
safeguard_cli_terminal (void)
{
  return isatty (STDOUT_FILENO) ? stdout : stderr;
}

/* --- key codes */

/* (transfer full) */
static char *
replace_key_codes (const char *text, const char *with)
{
  g_autoptr (GRegex) code = g_regex_new (KEY_CODE, 0, 0, NULL);

  return g_regex_replace_literal (code, text, -1, 0, with, 0, NULL);
}

static gboolean
has_control_character (const char *text)
{
  for (const char *c = text; *c != '\0'; c++)
    if (g_ascii_iscntrl (*c) && !g_ascii_isspace (*c))
      return TRUE;

  return FALSE;
}

/* Returns the answer in UTF-8, or NULL if it must be typed again. (transfer full) */
static char *
decode (const char *typed, AnswerKind kind)
{
  g_autofree char *converted = g_utf8_validate (typed, -1, NULL)
                                   ? g_strdup (typed)
                                   : g_locale_to_utf8 (typed, -1, NULL, NULL, NULL);

  if (kind == ANSWER_LINE)
    return has_control_character (typed) ? NULL : g_steal_pointer (&converted);

  /* Free text may come from a document, so other odd characters do not make it unusable. */
  g_autofree char *text = g_utf8_make_valid (converted != NULL ? converted : typed, -1);
  g_autofree char *plain = replace_key_codes (text, "");

  /* A script cannot type it again: its next answer would become the text. */
  return kind == ANSWER_TEXT_WAITING || strlen (plain) == strlen (text) ? g_steal_pointer (&plain)
                                                                        : NULL;
}

void
safeguard_cli_print_danger_in_typed (const char *typed)
{
  g_autofree char *text = g_utf8_make_valid (typed, -1);
  g_autofree char *joined = replace_key_codes (text, "");
  g_autofree char *apart = replace_key_codes (text, " ");
  FILE *terminal = safeguard_cli_terminal ();

  /* A key code can be inside a word or between two words. */
  if (!safeguard_cli_print_danger_in_note (&safeguard_cli_command, joined, terminal)
      && strlen (apart) != strlen (joined))
    safeguard_cli_print_danger_in_note (&safeguard_cli_command, apart, terminal);
}

/* --- lines */

static gboolean
has_unfinished_line (const GString *typed)
{
  return typed->len > 0 && typed->str[typed->len - 1] != '\n';
}

/* Ctrl+D after some text ends only that line. */
static void
finish_line (GString *typed)
{
  if (!has_unfinished_line (typed))
    return;
  g_string_append_c (typed, '\n');
  fputc ('\n', safeguard_cli_terminal ());
}

/* Appends the rest of a paste. If its last line is unfinished, this waits for Enter. */
static void
append_pasted (GString *typed)
{
  safeguard_cli_take_waiting_input (typed);
  while (has_unfinished_line (typed))
    {
      safeguard_cli_take_line (typed);
      finish_line (typed);
      safeguard_cli_take_waiting_input (typed);
    }
}

/* Returns whole lines as the terminal sent them, or NULL at the end of input. (transfer full) */
static GString *
read_lines (const char *prompt, AnswerKind kind)
{
  g_autoptr (GString) typed = g_string_new (NULL);
  FILE *terminal = safeguard_cli_terminal ();

  fputs (prompt, terminal);
  fflush (terminal);
  if (!input.has_ended)
    safeguard_cli_take_line (typed);
  input.has_ended = typed->len == 0;
  if (input.has_ended)
    {
      fputc ('\n', terminal);
      return NULL;
    }
  finish_line (typed);
  if (kind == ANSWER_TEXT)
    append_pasted (typed);

  return g_steal_pointer (&typed);
}

/* --- long lines */

/* Where the last whole word ends in the part of @line that the terminal is sure to have kept. */
static const char *
find_cut (const char *line)
{
  const char *limit = line + SAFEGUARD_CLI_MAX_TYPED;

  for (const char *c = limit; c > limit - CUT_ENDING; c--)
    if (c[-1] == ' ')
      return c;

  const char *last = g_utf8_find_prev_char (limit - MAX_CHARACTER_BYTES, limit);

  return last != NULL ? last : limit;
}

static gboolean complete_lines (GString *typed, AnswerKind kind);

/* Asks for what follows @cut. Returns NULL if that cannot be asked, or the user stops.
 * (transfer full) */
static GString *
ask_for_rest (const char *cut, AnswerKind kind)
{
  /* The next answer is meant for another question. */
  if (safeguard_cli_has_waiting_input ())
    {
      safeguard_cli_print_line (safeguard_cli_terminal (),
                                "That answer is not saved, because the terminal may have cut it. "
                                "Keep each line under %d bytes.",
                                SAFEGUARD_CLI_MAX_TYPED);
      input.has_ended = TRUE;
      input.is_scripted = FALSE;
      return NULL;
    }

  const char *start = g_utf8_find_next_char (cut - CUT_ENDING, cut);
  g_autofree char *ending = start != NULL ? g_utf8_make_valid (start, cut - start) : g_strdup ("");
  g_autofree char *plain = replace_key_codes (ending, "");

  safeguard_cli_print_line (safeguard_cli_terminal (),
                            "The terminal may have cut your text after '%s'. Enter the rest of "
                            "that paragraph.",
                            g_strstrip (plain));
  for (;;)
    {
      g_autoptr (GString) rest = read_lines ("rest [or a full stop if nothing is missing] ", kind);

      if (rest == NULL)
        return NULL;
      /* A spare Enter after a paste is not an answer. */
      if (rest->str[strspn (rest->str, " \t\n")] != '\0')
        return complete_lines (rest, kind) ? g_steal_pointer (&rest) : NULL;
    }
}

/* Asks for the rest of each line that the terminal may have cut. Returns FALSE if it gets none. */
static gboolean
complete_lines (GString *typed, AnswerKind kind)
{
  gboolean is_checked = FALSE;

  for (gsize start = 0, end; start < typed->len; start = end + 1)
    {
      end = start + strcspn (typed->str + start, "\n");
      if (end - start < SAFEGUARD_CLI_MAX_TYPED)
        continue;
      /* A call to 999 must not wait for the rest. */
      if (!is_checked)
        safeguard_cli_print_danger_in_typed (typed->str);
      is_checked = TRUE;

      gsize cut = (gsize)(find_cut (typed->str + start) - typed->str);
      g_autoptr (GString) rest = ask_for_rest (typed->str + cut, kind);

      if (rest == NULL)
        return FALSE;
      if (g_str_equal (rest->str, ".\n"))
        continue;
      g_string_erase (typed, (gssize)cut, (gssize)(end + 1 - cut));
      g_string_insert (typed, (gssize)cut, rest->str);
      end = cut + rest->len - 1;
    }

  return TRUE;
}

/* --- prompts */

/* (transfer full) (nullable) */
static char *
read_answer (const char *prompt, gboolean is_free_text)
{
  if (!input.has_asked)
    {
      safeguard_cli_prepare_terminal ();
      input.is_scripted = safeguard_cli_has_waiting_input ();
    }
  input.has_asked = TRUE;
  for (;;)
    {
      /* A script may send all its answers before the questions appear. */
      gboolean is_waiting = safeguard_cli_has_waiting_input ();
      AnswerKind kind = !is_free_text ? ANSWER_LINE
                        : is_waiting  ? ANSWER_TEXT_WAITING
                                      : ANSWER_TEXT;
      g_autoptr (GString) typed = read_lines (prompt, kind);

      if (typed == NULL || !complete_lines (typed, kind))
        return NULL;

      char *answer = decode (typed->str, kind);

      if (answer != NULL)
        return g_strstrip (answer);
      safeguard_cli_print_danger_in_typed (typed->str);
      safeguard_cli_print_line (safeguard_cli_terminal (),
                                "That answer is not saved. It has a character that cannot be read, "
                                "perhaps from an arrow key. Type it again.");
    }
}

char *
safeguard_cli_read_line (const char *prompt)
{
  return read_answer (prompt, FALSE);
}

/* (transfer full) (nullable) */
static char *
ask (const char *question, const char *answers, gboolean is_free_text)
{
  g_autofree char *prompt = g_strdup_printf ("%s [%s] ", question, answers);

  safeguard_cli_repeat_headline ();

  return read_answer (prompt, is_free_text);
}

char *
safeguard_cli_prompt (const char *question, const char *answers)
{
  return ask (question, answers, FALSE);
}

char *
safeguard_cli_prompt_for_text (const char *question, const char *answers)
{
  return ask (question, answers, TRUE);
}

/* --- after the last question */

/* The shell would run the rest of a pasted note, and keep it in its history. */
static void
discard_unread_input (void)
{
  g_autoptr (GString) unread = g_string_new (NULL);

  safeguard_cli_take_waiting_input (unread);
  if (*g_strstrip (unread->str) == '\0')
    return;
  safeguard_cli_print_danger_in_typed (unread->str);
  safeguard_cli_print_line (safeguard_cli_terminal (),
                            "Some of what you typed or pasted was not read, and is not saved.");
}

void
safeguard_cli_finish_prompts (void)
{
  if (!input.has_asked)
    return;
  fflush (safeguard_cli_terminal ());
  /* A script's remaining answers are for its next command. */
  if (!input.is_scripted)
    discard_unread_input ();
  safeguard_cli_restore_terminal ();
}
