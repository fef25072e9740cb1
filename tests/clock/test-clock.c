/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A library for LD_PRELOAD that adds TEST_CLOCK_SHIFT seconds to the date and time.
 *
 * libfaketime cannot do this for a whole test, because it breaks Python's timed waits. This leaves
 * the monotonic clock and the times of files alone. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/* Ten years. The monotonic clock starts with the machine, so a later deadline is a date. */
#define MIN_DATE (10L * 365 * 24 * 60 * 60)

static time_t shift;
static int (*real_clock_gettime) (clockid_t, struct timespec *);

__attribute__ ((constructor)) static void
start (void)
{
  const char *seconds = getenv ("TEST_CLOCK_SHIFT");

  shift = seconds != NULL ? (time_t)atoll (seconds) : 0;
  *(void **)&real_clock_gettime = dlsym (RTLD_NEXT, "clock_gettime");
}

int
clock_gettime (clockid_t id, struct timespec *now)
{
  /* A sanitizer reads the clock before start() has run. */
  int status = real_clock_gettime != NULL ? real_clock_gettime (id, now)
                                          : (int)syscall (SYS_clock_gettime, id, now);

  if (status == 0 && (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE))
    now->tv_sec += shift;
  return status;
}

int
gettimeofday (struct timeval *restrict now, void *restrict zone)
{
  struct timespec exact;
  int status = clock_gettime (CLOCK_REALTIME, &exact);

  if (status == 0)
    *now = (struct timeval){exact.tv_sec, exact.tv_nsec / 1000};
  return status;
}

time_t
time (time_t *result)
{
  struct timespec exact;
  time_t now = clock_gettime (CLOCK_REALTIME, &exact) == 0 ? exact.tv_sec : -1;

  if (result != NULL)
    *result = now;
  return now;
}

/* The kernel compares a deadline with the real clock. */
static struct timespec
unshift (struct timespec deadline)
{
  if (deadline.tv_sec > MIN_DATE)
    deadline.tv_sec -= shift;
  return deadline;
}

int
sem_timedwait (sem_t *restrict semaphore, const struct timespec *restrict deadline)
{
  struct timespec real = unshift (*deadline);

  return sem_clockwait (semaphore, CLOCK_REALTIME, &real);
}

int
pthread_cond_timedwait (pthread_cond_t *restrict condition,
                        pthread_mutex_t *restrict mutex,
                        const struct timespec *restrict deadline)
{
  struct timespec real = unshift (*deadline);

  return pthread_cond_clockwait (
      condition, mutex, deadline->tv_sec > MIN_DATE ? CLOCK_REALTIME : CLOCK_MONOTONIC, &real);
}
