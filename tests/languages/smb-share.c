/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A library for LD_PRELOAD that imitates an SMB share on Linux.
 *
 * A file that is locked cannot be read through any other descriptor, in any process. There are no
 * unnamed files. Listing a folder ends the program if SHARE_FORBIDS_LISTING is set to its path. */
#undef _FILE_OFFSET_BITS
#undef _FORTIFY_SOURCE
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/syscall.h>
#include <unistd.h>

/* A lock on the bytes goes with each flock(), because that kind can be tested without taking it. */
int
flock (int file, int operation)
{
  struct flock bytes = {.l_type = (operation & LOCK_UN) != 0 ? F_UNLCK : F_RDLCK};
  int result = (int)syscall (SYS_flock, file, operation);

  if (result == 0)
    fcntl (file, F_OFD_SETLK, &bytes);

  return result;
}

ssize_t
read (int file, void *buffer, size_t size)
{
  struct flock bytes = {.l_type = F_WRLCK};

  if (fcntl (file, F_OFD_GETLK, &bytes) != 0 || bytes.l_type == F_UNLCK)
    return syscall (SYS_read, file, buffer, size);
  errno = EACCES;

  return -1;
}

int
open64 (const char *path, int flags, ...)
{
  va_list arguments;

  if ((flags & O_TMPFILE) == O_TMPFILE)
    {
      errno = EOPNOTSUPP;
      return -1;
    }
  va_start (arguments, flags);

  int mode = (flags & O_CREAT) != 0 ? va_arg (arguments, int) : 0;

  va_end (arguments);

  return openat64 (AT_FDCWD, path, flags, mode);
}

DIR *
opendir (const char *path)
{
  const char *forbidden = getenv ("SHARE_FORBIDS_LISTING");

  if (forbidden != NULL && strcmp (path, forbidden) == 0)
    abort ();

  int folder = openat64 (AT_FDCWD, path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

  return folder >= 0 ? fdopendir (folder) : NULL;
}
