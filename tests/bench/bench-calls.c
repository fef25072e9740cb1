/* SPDX-License-Identifier: LGPL-2.1-or-later
 *
 * Asks invented questions through the public C API, for calls.py and count-calls.py. It uses
 * nothing newer than version 1.10, so it can run with that library too.
 *
 *   bench-calls time JOB...     prints the processor seconds for one call of each job
 *   bench-calls count JOB...    runs each in run_counted(), and prints its number of calls
 *   bench-calls threads JOB...  prints the seconds for one call with one thread, and then with two:
 *                               first processor time and then elapsed time
 *   bench-calls open AREA...    evaluates a concern in each, and prints the peak memory in kB
 *
 * A job is `handle:NAME` or `record:NAME` for a question in calls-questions.c, or `stored:FILE`.
 */
#include <string.h>
#include <time.h>

#include "calls-questions.h"

#define N_ROUNDS 15
#define ROUND_SECONDS 0.01
#define THREAD_SECONDS 0.1

typedef struct
{
  void (*ask) (const Question *question);
  Question *question;
  guint n_calls;
} Job;

typedef struct
{
  double processor, elapsed;
} Times;

static Times
read_clocks (void)
{
  struct timespec used;

  clock_gettime (CLOCK_PROCESS_CPUTIME_ID, &used);
  return (Times){(double)used.tv_sec + (double)used.tv_nsec / 1e9,
                 (double)g_get_monotonic_time () / 1e6};
}

static gpointer
run (gpointer data)
{
  const Job *job = data;

  for (guint i = 0; i < job->n_calls; i++)
    job->ask (job->question);
  return NULL;
}

/* Callgrind counts only this function. The pointer stops the compiler from inlining it. */
static void
run_counted (Job *job)
{
  run (job);
}

static void (*volatile count) (Job *job) = run_counted;

/* The first call compiles the rules, so it is never measured. */
static Job
make_job (SafeguardArea *area, const char *name)
{
  Job job = {.n_calls = 1};
  const char *rest = strchr (name, ':');

  if (rest == NULL)
    g_error ("'%s' is not a job. Use handle:NAME, record:NAME or stored:FILE", name);
  if (g_str_has_prefix (name, "stored:"))
    {
      job.question = question_new_stored (area, rest + 1);
      job.ask = question_ask_stored;
    }
  else
    {
      job.question = question_new (area, rest + 1);
      job.ask = g_str_has_prefix (name, "handle:") ? question_ask_handle : question_ask_record;
    }
  run (&job);
  return job;
}

/* With no threads, the job runs in this one. */
static Times
time_call (Job *job, guint n_threads)
{
  GThread *threads[2];
  Times start = read_clocks ();

  if (n_threads == 0)
    run (job);
  for (guint i = 0; i < n_threads; i++)
    threads[i] = g_thread_new (NULL, run, job);
  for (guint i = 0; i < n_threads; i++)
    g_thread_join (threads[i]);

  Times end = read_clocks ();
  double n_calls = job->n_calls * MAX (n_threads, 1);

  return (Times){(end.processor - start.processor) / n_calls,
                 (end.elapsed - start.elapsed) / n_calls};
}

static void
fit_to_seconds (Job *job, double seconds)
{
  job->n_calls = 10;

  double each = time_call (job, 0).processor;

  job->n_calls = 1 + (guint)(seconds / each);
}

/* Other work on the machine can only add to a time. */
static void
keep_least (Times *least, Times times)
{
  if (least->processor == 0 || times.processor < least->processor)
    least->processor = times.processor;
  if (least->elapsed == 0 || times.elapsed < least->elapsed)
    least->elapsed = times.elapsed;
}

/* The jobs take turns, so that a busy spell affects them all. */
static void
print_times (Job *jobs, guint n_jobs)
{
  g_autofree Times *least = g_new0 (Times, n_jobs);

  for (guint i = 0; i < n_jobs; i++)
    fit_to_seconds (&jobs[i], ROUND_SECONDS);
  for (guint round = 0; round < N_ROUNDS; round++)
    for (guint i = 0; i < n_jobs; i++)
      keep_least (&least[i], time_call (&jobs[i], 0));
  for (guint i = 0; i < n_jobs; i++)
    g_print ("%g\n", least[i].processor);
}

static void
print_threads (Job *job)
{
  Times one = {0}, two = {0};

  fit_to_seconds (job, THREAD_SECONDS);
  for (guint round = 0; round < N_ROUNDS / 3; round++)
    {
      keep_least (&one, time_call (job, 1));
      keep_least (&two, time_call (job, 2));
    }
  g_print ("%g %g %g %g\n", one.processor, two.processor, one.elapsed, two.elapsed);
}

static void
print_count (Job *job)
{
  job->n_calls = job->ask == question_ask_stored ? 1 : 10;
  count (job);
  g_print ("%u\n", job->n_calls);
}

/* getrusage() would include the memory of the program that started this one. */
static void
print_memory (char **names)
{
  g_autoptr (GPtrArray) areas = g_ptr_array_new_with_free_func (g_object_unref);
  g_autofree char *status = NULL;

  for (; *names != NULL; names++)
    {
      SafeguardArea *area = open_area (*names);

      g_ptr_array_add (areas, area);
      question_free (make_job (area, "record:level").question);
    }
  if (!g_file_get_contents ("/proc/self/status", &status, NULL, NULL))
    g_error ("measuring memory needs Linux");
  g_print ("%" G_GUINT64_FORMAT "\n",
           g_ascii_strtoull (strstr (status, "VmHWM:") + strlen ("VmHWM:"), NULL, 10));
}

int
main (int argc, char **argv)
{
  static const char *const modes[] = {"time", "count", "threads", "open", NULL};

  if (argc < 3 || !g_strv_contains (modes, argv[1]))
    {
      g_printerr ("usage: bench-calls time|count|threads JOB..., or bench-calls open AREA...\n");
      return 2;
    }
  if (g_str_equal (argv[1], "open"))
    {
      print_memory (argv + 2);
      return 0;
    }

  g_autoptr (SafeguardArea) area = open_area ("kent");
  guint n_jobs = (guint)argc - 2;
  g_autofree Job *jobs = g_new (Job, n_jobs);

  for (guint i = 0; i < n_jobs; i++)
    jobs[i] = make_job (area, argv[i + 2]);
  if (g_str_equal (argv[1], "time"))
    print_times (jobs, n_jobs);
  for (guint i = 0; i < n_jobs; i++)
    {
      if (g_str_equal (argv[1], "count"))
        print_count (&jobs[i]);
      else if (g_str_equal (argv[1], "threads"))
        print_threads (&jobs[i]);
      question_free (jobs[i].question);
    }

  return 0;
}
