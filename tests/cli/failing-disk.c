/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A library for LD_PRELOAD that makes one step of writing a file go wrong.
 *
 * FAIL_STEP     the step, counted from 1
 * FAIL_SIGNAL   the signal to send at that step; without it, the step reports a full disk
 * FAIL_SILENTLY a write stores the wrong bytes and reports success
 * FAIL_UNNAMED  the file system has no O_TMPFILE
 *
 * It prints "failing" on standard error when it reaches the step. */
#undef _FILE_OFFSET_BITS
#undef _FORTIFY_SOURCE
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static int
is_failing (void)
{
  static int step;
  const char *chosen = getenv ("FAIL_STEP"), *number = getenv ("FAIL_SIGNAL");

  if (chosen == NULL || ++step != atoi (chosen))
    return 0;
  fputs ("failing\n", stderr);
  if (number != NULL)
    kill (getpid (), atoi (number));
  errno = ENOSPC;

  return number == NULL;
}

ssize_t
write (int file, const void *data, size_t size)
{
  struct stat about;

  if (file <= STDERR_FILENO || fstat (file, &about) != 0 || !S_ISREG (about.st_mode)
      || !is_failing ())
    return syscall (SYS_write, file, data, size);
  if (syscall (SYS_write, file, data, size / 2) >= 0 && getenv ("FAIL_SILENTLY") != NULL)
    return (ssize_t)size;
  errno = ENOSPC;

  return -1;
}

int
fsync (int file)
{
  struct stat about;

  /* A test has no need to wait for the disk. */
  return fstat (file, &about) != 0 || (S_ISREG (about.st_mode) && is_failing ()) ? -1 : 0;
}

int
linkat (int from_folder, const char *from, int to_folder, const char *to, int flags)
{
  return is_failing () ? -1 : (int)syscall (SYS_linkat, from_folder, from, to_folder, to, flags);
}

int
rename (const char *from, const char *to)
{
  return is_failing () ? -1 : renameat (AT_FDCWD, from, AT_FDCWD, to);
}

int
renameat2 (int from_folder, const char *from, int to_folder, const char *to, unsigned int flags)
{
  return is_failing () ? -1 : (int)syscall (SYS_renameat2, from_folder, from, to_folder, to, flags);
}

int
open64 (const char *path, int flags, ...)
{
  int is_unnamed = (flags & O_TMPFILE) == O_TMPFILE, mode = 0;
  va_list arguments;

  va_start (arguments, flags);
  if (is_unnamed || (flags & O_CREAT) != 0)
    mode = va_arg (arguments, int);
  va_end (arguments);
  if (!is_unnamed || getenv ("FAIL_UNNAMED") == NULL)
    return openat64 (AT_FDCWD, path, flags, mode);
  errno = EOPNOTSUPP;

  return -1;
}
