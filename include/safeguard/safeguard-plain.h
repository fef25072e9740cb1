/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The JSON interface as plain C functions, with no GLib types, for any language that can call C.
 * The manual describes the requests and answers. A door is an open set of packs.
 *
 *     int64_t door = safeguard_plain_open (NULL);
 *     char *answer = safeguard_plain_answer (door, "{\"safeguard-request\": 1, ...}");
 *     puts (answer);
 *     safeguard_plain_free (answer);
 *     safeguard_plain_close (door);
 *
 * All text is UTF-8. Several threads may call these functions at once. Since 1.1. */

#include <stdint.h>

#ifdef __cplusplus
extern "C"
{
#endif

#if defined(_WIN32) && !defined(SAFEGUARD_COMPILATION)
#define SAFEGUARD_PLAIN __declspec (dllimport)
#elif defined(_WIN32)
#define SAFEGUARD_PLAIN __declspec (dllexport)
#else
#define SAFEGUARD_PLAIN __attribute__ ((visibility ("default")))
#endif

  /* Opens a door with the bundled packs, any that are installed on this machine, and your own.
   * @packs has one file or folder on each line, or is NULL. Returns the door's number, which is
   * never used again. If a pack cannot be read, it returns 0, and safeguard_plain_last_error() says
   * why. */
  SAFEGUARD_PLAIN int64_t safeguard_plain_open (const char *packs);

  /* The same, with the published packs of one @version, such as "2026.12.26", and no newer ones. It
   * also returns 0 if the library does not have that version. If @version is NULL, it uses the
   * environment variable SAFEGUARD_PACKS_VERSION, as safeguard_plain_open() does. Since 1.2. */
  SAFEGUARD_PLAIN int64_t safeguard_plain_open_pinned (const char *packs, const char *version);

  /* Answers a JSON request with JSON. If the request fails, the answer is {"error": {...}}. Free
   * the answer with safeguard_plain_free(). Returns NULL if the door is not open or @request is
   * NULL, and then safeguard_plain_last_error() says why. */
  SAFEGUARD_PLAIN char *safeguard_plain_answer (int64_t door, const char *request);

  /* Answers a request that reads files, such as "year". @data has the bytes of @n_files files, one
   * after another, and @sizes has the size of each. The bytes are not copied, and are used only
   * during this call. @watch may be NULL. It is called on this thread with the bytes read so far
   * and the total, and can return a value other than 0 to stop. Otherwise it is the same as
   * safeguard_plain_answer(). Since 1.2. */
  SAFEGUARD_PLAIN char *
  safeguard_plain_answer_files (int64_t door,
                                const char *request,
                                const void *data,
                                const int64_t *sizes,
                                int32_t n_files,
                                int (*watch) (int64_t read, int64_t all, void *user),
                                void *user);

  /* The old name of safeguard_plain_answer_files(). Since 1.2. */
  SAFEGUARD_PLAIN char *
  safeguard_plain_caseload (int64_t door,
                            const char *request,
                            const void *data,
                            const int64_t *sizes,
                            int32_t n_files,
                            int (*watch) (int64_t read, int64_t all, void *user),
                            void *user);

  /* Finds the files that the command would read for the request type @verb, "year" or "report".
   * Since 1.7 it can be "diary", which finds records.
   * Each of the @n_files has a name in @names, and in @paths a file, a folder, or NULL if it is in
   * memory. No file is read: pass those that are found to safeguard_plain_answer_files(). Paths are
   * in the encoding of the file system, which is UTF-8 on Windows. Returns JSON, for
   * safeguard_plain_free(), or NULL, and then safeguard_plain_last_error() says why. Since 1.3. */
  SAFEGUARD_PLAIN char *safeguard_plain_find_files (const char *verb,
                                                    const char *const *paths,
                                                    const char *const *names,
                                                    int32_t n_files);

  /* Converts the @size bytes of a file in UTF-8, UTF-16 or Windows-1252 to a string for a request.
   * An error calls the file @name. Returns the string, for safeguard_plain_free(), or NULL, and
   * then safeguard_plain_last_error() says why. Since 1.15. */
  SAFEGUARD_PLAIN char *
  safeguard_plain_decode_text (const void *data, int64_t size, const char *name);

  /* Flags for safeguard_plain_write_file(). Since 1.3. */
  enum
  {
    SAFEGUARD_PLAIN_WRITE_PRIVATE = 1, /* only its owner can read a new file */
    SAFEGUARD_PLAIN_WRITE_FORCE = 2    /* replace any file that is not an input */
  };

  /* Writes @size bytes of @data to @path, or leaves the old file as it was. Without the force flag,
   * it replaces only an empty file, or a workbook, page or picture that libsafeguard made and
   * nobody has changed. It never replaces one of @inputs, a list of paths that ends in NULL and may
   * be NULL. Paths are in the encoding of the file system, which is UTF-8 on Windows. Returns 1, or
   * 0 if nothing was written, and then safeguard_plain_last_error() says why. Since 1.3. */
  SAFEGUARD_PLAIN int32_t safeguard_plain_write_file (
      const char *path, const void *data, int64_t size, const char *const *inputs, int32_t flags);

  /* Answers a "record-open" @request with the record in the file at @path, which is read by the
   * rules of safeguard_area_load_file(). The path is in the encoding of the file system, which is
   * UTF-8 on Windows. Otherwise it is the same as safeguard_plain_answer(). Since 1.10. */
  SAFEGUARD_PLAIN char *
  safeguard_plain_load_record (int64_t door, const char *path, const char *request);

  /* Answers a "sync" @request, which writes records in @folder. Its `export` is a path to read, so
   * never pass on someone else's request. Otherwise it is the same as
   * safeguard_plain_load_record(). Since 1.16. */
  SAFEGUARD_PLAIN char *
  safeguard_plain_sync (int64_t door, const char *folder, const char *request);

  /* Saves the text of a stored @record to @path, by the rules of safeguard_area_record_save(). The
   * path is in the encoding of the file system, which is UTF-8 on Windows.
   *
   * @earlier_revision is the record's revision when it was last loaded or saved, or -1 if it is
   * new.
   * @earlier is its text at that time, and needs no events. It may be NULL if no "x-" member has
   * been set since. @now is the current time in ISO 8601, or NULL for the real time.
   *
   * Returns {"revision": NUMBER}, or {"error": {...}} with "danger" if the record reports any.
   * Otherwise it is the same as safeguard_plain_answer(). Since 1.9. */
  SAFEGUARD_PLAIN char *safeguard_plain_save_record (int64_t door,
                                                     const char *path,
                                                     const char *record,
                                                     const char *earlier,
                                                     int64_t earlier_revision,
                                                     const char *now);

  /* Frees an answer. It does nothing with NULL. */
  SAFEGUARD_PLAIN void safeguard_plain_free (char *answer);

  /* Says why the last call on this thread returned 0 or NULL, as {"error": {...}}. Returns NULL if
   * that call succeeded. The text is valid until the next call on this thread. */
  SAFEGUARD_PLAIN const char *safeguard_plain_last_error (void);

  /* Closes a door. A request that has already started still gets its answer. It does nothing if the
   * door is not open. */
  SAFEGUARD_PLAIN void safeguard_plain_close (int64_t door);

  /* The version of the library, such as "1.2.0". Every answer has it too. Since 1.2. */
  SAFEGUARD_PLAIN const char *safeguard_plain_version (void);

#ifdef __cplusplus
}
#endif
