/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The functions that the WebAssembly build needs, besides those in safeguard-plain.h. */
#include <emscripten.h>
#include <errno.h>
#include <safeguard/safeguard-plain.h>
#include <spawn.h>

EM_JS (int, tell_watcher, (double read, double all), { return Module.watch (read, all); });

static int
watch (int64_t read, int64_t all, void *user)
{
  return tell_watcher ((double)read, (double)all);
}

/* Reports progress to Module.watch, because JavaScript cannot pass a C function pointer. */
char *safeguard_web_answer_files (
    int64_t door, const char *request, const void *data, const int64_t *sizes, int32_t n_files);

EMSCRIPTEN_KEEPALIVE char *
safeguard_web_answer_files (
    int64_t door, const char *request, const void *data, const int64_t *sizes, int32_t n_files)
{
  return safeguard_plain_answer_files (door, request, data, sizes, n_files, watch, NULL);
}

/* GLib needs this symbol in order to link, but a web page never starts a program. */
int
posix_spawnp (pid_t *pid,
              const char *file,
              const posix_spawn_file_actions_t *actions,
              const posix_spawnattr_t *attributes,
              char *const arguments[],
              char *const environment[])
{
  return ENOSYS;
}
