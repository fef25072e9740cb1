/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The JSON door in a few functions of plain C, without GLib in sight: for every language that can
 * call a C function. What is asked and answered is in the manual of the JSON door.
 *
 *     int64_t door = safeguard_plain_open (NULL);
 *     char *answer = safeguard_plain_answer (door, "{\"safeguard-request\": 1, ...}");
 *     puts (answer);
 *     safeguard_plain_free (answer);
 *     safeguard_plain_close (door);
 *
 * All texts are UTF-8. Any number of threads may call any of these at once. Since 1.1. */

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

  /* Opens a door to the packs that come with the library, those that are installed on this machine,
   * and your own: @packs has a file or a folder a line, or is NULL. Returns its number, which is
   * never given again; 0 if a pack cannot be read, and then safeguard_plain_last_error() says why.
   */
  SAFEGUARD_PLAIN int64_t safeguard_plain_open (const char *packs);

  /* The same with the published packs of one @version, such as "2026.12.26", and no newer ones; 0
   * too if that version is not held. With NULL it is safeguard_plain_open(), which takes the
   * version from the variable SAFEGUARD_PACKS_VERSION, if that is set. Since 1.2. */
  SAFEGUARD_PLAIN int64_t safeguard_plain_open_pinned (const char *packs, const char *version);

  /* Answers a request, both as JSON. What cannot be answered is {"error": {...}}. Returns a text
   * that is yours, for safeguard_plain_free(); NULL if no such door is open or @request is NULL,
   * and then safeguard_plain_last_error() says so. */
  SAFEGUARD_PLAIN char *safeguard_plain_answer (int64_t door, const char *request);

  /* Answers a request whose verb reads files, such as "year": @data has the bytes of
   * @n_files of them, one after the other, and @sizes how many each has. They are read where they
   * are and no longer than this call. @watch is told how many of all bytes have been read, on this
   * thread, and stops the reading by returning anything but 0; it may be NULL. Else as
   * safeguard_plain_answer(). Since 1.2. */
  SAFEGUARD_PLAIN char *
  safeguard_plain_answer_files (int64_t door,
                                const char *request,
                                const void *data,
                                const int64_t *sizes,
                                int32_t n_files,
                                int (*watch) (int64_t read, int64_t all, void *user),
                                void *user);

  /* Another name of safeguard_plain_answer_files(). Since 1.2. */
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
   * Returns {"revision": NUMBER}, or {"error": {...}} with "danger" if the record reports any. Else
   * as safeguard_plain_answer(). Since 1.9. */
  SAFEGUARD_PLAIN char *safeguard_plain_save_record (int64_t door,
                                                     const char *path,
                                                     const char *record,
                                                     const char *earlier,
                                                     int64_t earlier_revision,
                                                     const char *now);

  /* Frees an answer. NULL is nothing. */
  SAFEGUARD_PLAIN void safeguard_plain_free (char *answer);

  /* Why the last call on this thread returned 0 or NULL, as {"error": {...}}; NULL if none did. The
   * text stays until the next call on this thread. */
  SAFEGUARD_PLAIN const char *safeguard_plain_last_error (void);

  /* Closes a door; an answer that is being made is still given. A number that is not open is
   * nothing. */
  SAFEGUARD_PLAIN void safeguard_plain_close (int64_t door);

  /* The version of the library, such as "1.2.0". Every answer has it too. Since 1.2. */
  SAFEGUARD_PLAIN const char *safeguard_plain_version (void);

#ifdef __cplusplus
}
#endif
