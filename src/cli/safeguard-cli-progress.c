/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Shows a line on standard error while a slow command is working. */
#include "safeguard-cli-progress-private.h"

#include <stdio.h>
#include <unistd.h>

/* A thread draws the line, because much of the work reports no progress of its own. */

#define DELAY G_TIME_SPAN_SECOND
#define INTERVAL (250 * G_TIME_SPAN_MILLISECOND)

static GThread *thread; /* NULL unless progress is being watched */
static GMutex lock;
static GCond ended;

/* Protected by the lock. */
static struct
{
  gboolean has_ended;
  gint64 start_time, next_time;
  guint64 done, total;
  int width; /* of the line on the screen; 0 if there is none */
} state;

static void
draw (gint64 now)
{
  int seconds = (int)((now - state.start_time) / G_TIME_SPAN_SECOND);
  /* Work often goes on after the last byte is read, so 100% would mislead. */
  g_autofree char *line = state.done < state.total
                              ? g_strdup_printf ("Working: %d s, %d%%", seconds,
                                                 (int)(state.done * 100 / state.total))
                              : g_strdup_printf ("Working: %d s", seconds);

  state.width = fprintf (stderr, "\r%-*s", state.width, line) - 1;
  fflush (stderr);
}

static void
erase (void)
{
  if (state.width <= 0)
    return;
  fprintf (stderr, "\r%*s\r", state.width, "");
  fflush (stderr);
  state.width = 0;
}

static gpointer
keep_drawing (gpointer data)
{
  g_mutex_lock (&lock);
  while (!state.has_ended)
    {
      gint64 now = g_get_monotonic_time ();

      if (now >= state.next_time)
        {
          draw (now);
          state.next_time = now + INTERVAL;
        }
      g_cond_wait_until (&ended, &lock, state.next_time);
    }
  erase ();
  g_mutex_unlock (&lock);

  return NULL;
}

void
safeguard_cli_begin_progress (void)
{
  if (thread != NULL || !isatty (STDERR_FILENO) || g_strcmp0 (g_getenv ("TERM"), "dumb") == 0)
    return;

  state.has_ended = FALSE;
  state.start_time = g_get_monotonic_time ();
  state.next_time = state.start_time + DELAY;
  state.done = state.total = 0;
  /* If there can be no thread, the answer matters more than the line. */
  thread = g_thread_try_new ("progress", keep_drawing, NULL, NULL);
}

void
safeguard_cli_end_progress (void)
{
  if (thread == NULL)
    return;

  g_mutex_lock (&lock);
  state.has_ended = TRUE;
  g_cond_signal (&ended);
  g_mutex_unlock (&lock);
  g_thread_join (g_steal_pointer (&thread));
}

void
safeguard_cli_show_progress (guint64 done, guint64 total, gpointer user_data)
{
  if (thread == NULL)
    return;

  g_mutex_lock (&lock);
  state.done = done;
  state.total = total;
  g_mutex_unlock (&lock);
}

void
safeguard_cli_pause_progress (void)
{
  if (thread == NULL)
    return;

  g_mutex_lock (&lock);
  erase ();
  state.next_time = g_get_monotonic_time () + DELAY;
  g_mutex_unlock (&lock);
}
