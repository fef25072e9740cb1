/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The parts of the command that are specific to Windows: console, arguments and streams. */
#include "safeguard-cli-system-private.h"

#include <conio.h>
#include <fcntl.h>
#include <gio/gwin32inputstream.h>
#include <io.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <windows.h>

#ifndef ENABLE_VIRTUAL_TERMINAL_PROCESSING
#define ENABLE_VIRTUAL_TERMINAL_PROCESSING 0x0004
#endif

/* Ctrl+Z, at the start of a line. */
#define END_OF_INPUT 0x1a
/* A paste can arrive in parts, so wait this long for each. */
#define PASTE_PAUSE_MS 100
#define MAX_PATH_LENGTH 32767

static UINT encoding_before;

/* The shell uses the same console afterwards. */
static void
restore_encoding (void)
{
  SetConsoleOutputCP (encoding_before);
}

/* What is printed is UTF-8, on a console too, with the colours of a terminal where it has them. */
static void
set_up_console (DWORD which)
{
  HANDLE console = GetStdHandle (which);
  DWORD mode;

  if (!GetConsoleMode (console, &mode))
    return;
  if (encoding_before == 0)
    {
      encoding_before = GetConsoleOutputCP ();
      SetConsoleOutputCP (CP_UTF8);
      atexit (restore_encoding);
    }
  if (!SetConsoleMode (console, mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING))
    g_setenv ("NO_COLOR", "1", TRUE);
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *)a, *(const char *const *)b);
}

/* Expands a pattern such as "*.json", which Windows shells do not. One with no matches is
 * unchanged, as on Unix. */
static void
add_files (GPtrArray *words, const char *typed)
{
  const char *slash = strrchr (typed, '/'), *other = strrchr (typed, '\\');
  const char *name = MAX (slash, other) != NULL ? MAX (slash, other) + 1 : typed;
  g_autofree char *start = g_strndup (typed, (gsize)(name - typed));
  g_autofree char *folded = g_utf8_casefold (name, -1);
  g_autoptr (GPatternSpec) pattern = g_pattern_spec_new (folded);
  g_autoptr (GDir) folder
      = strpbrk (name, "*?") != NULL ? g_dir_open (*start != '\0' ? start : ".", 0, NULL) : NULL;
  g_autoptr (GPtrArray) found = g_ptr_array_new ();
  const char *file;

  while (folder != NULL && (file = g_dir_read_name (folder)) != NULL)
    {
      g_autofree char *same_case = g_utf8_casefold (file, -1);

      if (g_pattern_match_string (pattern, same_case))
        g_ptr_array_add (found, g_strconcat (start, file, NULL));
    }
  if (found->len == 0)
    g_ptr_array_add (found, g_strdup (typed));
  g_ptr_array_sort (found, compare_names);
  g_ptr_array_extend_and_steal (words, g_steal_pointer (&found));
}

/* The arguments of main() lose any character that is not in the system's code page. */
char **
safeguard_cli_begin (int *argc, char **argv)
{
  FILE *const streams[] = {stdin, stdout, stderr};
  g_auto (GStrv) typed = g_win32_get_command_line ();
  g_autoptr (GPtrArray) words = g_ptr_array_new ();

  /* A calendar file has its own line endings, which must not be translated. */
  for (guint i = 0; i < G_N_ELEMENTS (streams); i++)
    _setmode (_fileno (streams[i]), _O_BINARY);
  set_up_console (STD_OUTPUT_HANDLE);
  set_up_console (STD_ERROR_HANDLE);
  for (guint i = 0; typed[i] != NULL; i++)
    add_files (words, typed[i]);
  *argc = (int)words->len;
  g_ptr_array_add (words, NULL);

  return (char **)g_ptr_array_free (g_steal_pointer (&words), FALSE);
}

GInputStream *
safeguard_cli_standard_input (void)
{
  return g_win32_input_stream_new (GetStdHandle (STD_INPUT_HANDLE), FALSE);
}

gboolean
safeguard_cli_is_output (const char *path)
{
  g_autofree wchar_t *name = g_utf8_to_utf16 (path, -1, NULL, NULL, NULL);
  BY_HANDLE_FILE_INFORMATION file, output;
  HANDLE handle
      = name != NULL ? CreateFileW (name, 0, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                                    NULL, OPEN_EXISTING, 0, NULL)
                     : INVALID_HANDLE_VALUE;

  if (handle == INVALID_HANDLE_VALUE)
    return FALSE;

  gboolean known = GetFileInformationByHandle (handle, &file)
                   && GetFileInformationByHandle (GetStdHandle (STD_OUTPUT_HANDLE), &output);
  CloseHandle (handle);

  return known && file.dwVolumeSerialNumber == output.dwVolumeSerialNumber
         && file.nFileIndexHigh == output.nFileIndexHigh
         && file.nFileIndexLow == output.nFileIndexLow && file.nFileSizeHigh == 0
         && file.nFileSizeLow == 0;
}

/* Writing to a pipe waits for room, so it fails only if the pipe is closed. */
gboolean
safeguard_cli_is_reader_gone (void)
{
  return GetFileType (GetStdHandle (STD_OUTPUT_HANDLE)) == FILE_TYPE_PIPE;
}

guint
safeguard_cli_measure_terminal (FILE *stream, guint *n_rows)
{
  CONSOLE_SCREEN_BUFFER_INFO screen;
  gboolean known = GetConsoleScreenBufferInfo ((HANDLE)_get_osfhandle (_fileno (stream)), &screen);

  if (n_rows != NULL)
    *n_rows = known ? (guint)(screen.srWindow.Bottom - screen.srWindow.Top + 1) : 0;

  return known ? (guint)(screen.srWindow.Right - screen.srWindow.Left + 1) : 0;
}

/* --- typed input. It is read as UTF-16, because the console's code page lacks most characters. */

/* The console needs no settings to be changed. */
void
safeguard_cli_prepare_terminal (void)
{
}

void
safeguard_cli_restore_terminal (void)
{
}

/* The console keeps each program's lines for the Up key, even after the program ends.
 * SetConsoleHistoryInfo() would empty the shell's history too, and Wine ends a program that calls
 * SetConsoleNumberOfCommandsW(). */
static void
empty_history (void)
{
  g_autofree wchar_t *path = g_new0 (wchar_t, MAX_PATH_LENGTH + 1);

  if (GetModuleFileNameW (NULL, path, MAX_PATH_LENGTH) == 0)
    return;

  wchar_t *slash = wcsrchr (path, L'\\');

  ExpungeConsoleCommandHistoryW (slash != NULL ? slash + 1 : path);
}

/* Appends @units as UTF-8, and replaces any half of a surrogate pair. */
static void
append_utf16 (GString *text, const GArray *units)
{
  const wchar_t *wide = (const wchar_t *)(const void *)units->data;
  int size = WideCharToMultiByte (CP_UTF8, 0, wide, (int)units->len, NULL, 0, NULL, NULL);
  gsize start = text->len;

  g_string_set_size (text, start + (gsize)size);
  WideCharToMultiByte (CP_UTF8, 0, wide, (int)units->len, text->str + start, size, NULL, NULL);
}

void
safeguard_cli_take_line (GString *text)
{
  g_autoptr (GArray) units = g_array_new (FALSE, FALSE, sizeof (wchar_t));
  /* The console limits a line to the size of this buffer, less the line's ending. */
  wchar_t part[SAFEGUARD_CLI_MAX_TYPED + 2];
  gboolean is_whole = FALSE;
  DWORD n;

  while (!is_whole
         && ReadConsoleW (GetStdHandle (STD_INPUT_HANDLE), part, G_N_ELEMENTS (part), &n, NULL)
         && n > 0)
    {
      for (DWORD i = 0; i < n; i++)
        if (part[i] != L'\r' && part[i] != L'\0')
          g_array_append_val (units, part[i]);
      is_whole = part[n - 1] == L'\n';
    }
  empty_history ();
  if (units->len > 0 && g_array_index (units, wchar_t, 0) != END_OF_INPUT)
    append_utf16 (text, units);
}

/* The character that @event types, or 0. */
static wchar_t
get_character (const INPUT_RECORD *event)
{
  const KEY_EVENT_RECORD *key = &event->Event.KeyEvent;

  /* A pasted character that is not on the keyboard can arrive as a release of Alt. */
  if (event->EventType != KEY_EVENT || !(key->bKeyDown || key->wVirtualKeyCode == VK_MENU))
    return 0;

  return key->uChar.UnicodeChar == L'\r' ? L'\n' : key->uChar.UnicodeChar;
}

gboolean
safeguard_cli_has_waiting_input (void)
{
  HANDLE console = GetStdHandle (STD_INPUT_HANDLE);
  DWORD n;

  if (!GetNumberOfConsoleInputEvents (console, &n) || n == 0)
    return FALSE;

  g_autofree INPUT_RECORD *events = g_new (INPUT_RECORD, n);

  if (PeekConsoleInputW (console, events, n, &n))
    for (DWORD i = 0; i < n; i++)
      if (get_character (&events[i]) == L'\n')
        return TRUE;

  return FALSE;
}

void
safeguard_cli_take_waiting_input (GString *text)
{
  HANDLE console = GetStdHandle (STD_INPUT_HANDLE);
  g_autoptr (GArray) units = g_array_new (FALSE, FALSE, sizeof (wchar_t));
  INPUT_RECORD event;
  DWORD n;

  while (WaitForSingleObject (console, PASTE_PAUSE_MS) == WAIT_OBJECT_0
         && ReadConsoleInputW (console, &event, 1, &n) && n == 1)
    {
      wchar_t unit = get_character (&event);

      for (WORD i = 0; unit != 0 && i < event.Event.KeyEvent.wRepeatCount; i++)
        {
          g_array_append_val (units, unit);
          _putwch (unit);
        }
    }
  append_utf16 (text, units);
}
