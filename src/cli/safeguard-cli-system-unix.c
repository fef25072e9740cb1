/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The parts of the command that are specific to Unix: locale, signals and standard streams. */
#define _DEFAULT_SOURCE

#include "safeguard-cli-system-private.h"

#include <fcntl.h>
#include <gio/gunixinputstream.h>
#include <locale.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/mman.h>
#include <termios.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

static volatile sig_atomic_t is_reader_gone;

static void
note_closed_pipe (int number)
{
  is_reader_gone = TRUE;
}

gboolean
safeguard_cli_is_reader_gone (void)
{
  return is_reader_gone;
}

/* A closed pipe must not end the command, which may still have files to save. If the shell closed
 * an output, the next file that we open would get its descriptor and our output. So fill it with
 * one that rejects writes. */
static void
set_up_output (void)
{
  signal (SIGPIPE, note_closed_pipe);
  for (int i = STDIN_FILENO; i <= STDERR_FILENO; i++)
    if (fcntl (i, F_GETFD) < 0)
      open ("/dev/null", i == STDIN_FILENO ? O_WRONLY : O_RDONLY);
}

/* An answer uses about 2 MB of the heap. Mapping it with one call is much quicker than taking a
 * page fault every 4 KiB. A long record needs more, which comes in huge pages once it is used.
 * These are only hints, so a failure does not matter. */
static void
prepare_heap (void)
{
#if defined(__GLIBC__) && defined(MADV_POPULATE_WRITE)
  const gsize usual = 1792 << 10, size = 16 << 20, page = (gsize)sysconf (_SC_PAGESIZE);

  /* glibc takes a block of this size from the heap only after it has freed one. */
  g_free (g_malloc (size));

  g_autofree char *block = g_malloc (size);
  char *start = block + (page - (gsize)block % page);

  madvise (start, usual, MADV_POPULATE_WRITE);
  madvise (start + usual, size - usual - page, MADV_HUGEPAGE);
  /* Otherwise each array that grows for a long list would leave a hole in the heap. */
  mallopt (M_MMAP_THRESHOLD, 64 << 10);
#endif
}

/* The locale gives only the arguments' encoding. In the C locale, as in cron and containers, assume
 * UTF-8 so that "Ynys Môn" can be read. */
char **
safeguard_cli_begin (int *argc, char **argv)
{
  static const char *const names[] = {"C.UTF-8", "C.utf8", "en_GB.UTF-8", "en_US.UTF-8", "UTF-8"};
  const char *found = setlocale (LC_CTYPE, "");

  /* --version and the quick `policy` commands would leave most of that memory unused. */
  if (*argc > 1 && argv[1][0] != '-' && strcmp (argv[1], "policy") != 0)
    prepare_heap ();
  set_up_output ();
  if (found != NULL && strcmp (found, "C") != 0 && strcmp (found, "POSIX") != 0)
    return argv;
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (setlocale (LC_CTYPE, names[i]) != NULL)
      break;

  return argv;
}

GInputStream *
safeguard_cli_standard_input (void)
{
  return g_unix_input_stream_new (STDIN_FILENO, FALSE);
}

gboolean
safeguard_cli_is_output (const char *path)
{
  struct stat file, output;

  return stat (path, &file) == 0 && fstat (STDOUT_FILENO, &output) == 0
         && file.st_dev == output.st_dev && file.st_ino == output.st_ino && file.st_size == 0;
}

guint
safeguard_cli_measure_terminal (FILE *stream, guint *n_rows)
{
  struct winsize size;

  if (ioctl (fileno (stream), TIOCGWINSZ, &size) != 0)
    size = (struct winsize){0};
  if (n_rows != NULL)
    *n_rows = size.ws_row;

  return size.ws_col;
}

/* Unless the terminal knows that its input is UTF-8, Backspace erases only the last byte of "£". */
static gboolean has_set_utf8;

/* Returns whether it changed the setting. */
static gboolean
set_utf8_input (gboolean is_utf8)
{
#ifdef IUTF8
  struct termios modes;

  if (tcgetattr (STDIN_FILENO, &modes) == 0 && ((modes.c_iflag & IUTF8) != 0) != is_utf8)
    {
      modes.c_iflag ^= IUTF8;
      return tcsetattr (STDIN_FILENO, TCSANOW, &modes) == 0;
    }
#endif

  return FALSE;
}

void
safeguard_cli_prepare_terminal (void)
{
  has_set_utf8 = g_get_charset (NULL) && set_utf8_input (TRUE);
}

void
safeguard_cli_restore_terminal (void)
{
  if (has_set_utf8)
    set_utf8_input (FALSE);
}

void
safeguard_cli_take_line (GString *text)
{
  int c = 0;

  /* Ctrl+Space sends NUL, which would hide the rest of the line. */
  while (c != '\n' && (c = getchar ()) != EOF)
    g_string_append_c (text, c == '\0' ? ' ' : (char)c);
  clearerr (stdin);
}

gboolean
safeguard_cli_has_waiting_input (void)
{
  return g_poll (&(GPollFD){STDIN_FILENO, G_IO_IN}, 1, 0) > 0;
}

void
safeguard_cli_take_waiting_input (GString *text)
{
  struct termios by_line, by_byte;
  sigset_t all, blocked_before;
  guchar byte;

  if (tcgetattr (STDIN_FILENO, &by_line) != 0)
    return;
  by_byte = by_line;
  by_byte.c_lflag &= ~(tcflag_t)ICANON;
  /* A paste can arrive in parts, so wait a tenth of a second for each. */
  by_byte.c_cc[VMIN] = 0;
  by_byte.c_cc[VTIME] = 1;
  /* Ctrl+C must wait until the terminal is as it was. */
  sigfillset (&all);
  pthread_sigmask (SIG_BLOCK, &all, &blocked_before);
  if (tcsetattr (STDIN_FILENO, TCSANOW, &by_byte) == 0)
    while (read (STDIN_FILENO, &byte, 1) > 0)
      /* Ctrl+D ends a line. The terminal stores an earlier one as NUL. */
      g_string_append_c (text, byte == '\0' || byte == by_line.c_cc[VEOF] ? '\n' : (char)byte);
  tcsetattr (STDIN_FILENO, TCSANOW, &by_line);
  pthread_sigmask (SIG_SETMASK, &blocked_before, NULL);
}
