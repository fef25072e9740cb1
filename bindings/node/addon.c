/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A Node.js addon that passes JSON strings, which index.cjs interprets, to and from the library. */
#include <node_api.h>
#include <safeguard/safeguard-plain.h>

#include <stdbool.h>
#include <stdlib.h>

typedef struct
{
  napi_async_work work;
  napi_deferred deferred;
  int64_t door;
  char *request;
  bool has_files;
  napi_ref files; /* keeps their bytes while another thread reads them */
  const void *data;
  const int64_t *sizes;
  size_t n_files;
  const volatile uint8_t *stopped; /* not 0 once nobody waits for the answer any longer */
  char *answer;
  char *error; /* if there is no answer; a copy, because the library's is per thread */
} Question;

/* Free the result with free(). Returns NULL if the value is not a string, or memory runs out. */
static char *
take_text (napi_env env, napi_value value)
{
  size_t length = 0;
  char *text = NULL;

  if (napi_get_value_string_utf8 (env, value, NULL, 0, &length) != napi_ok)
    return NULL;
  text = malloc (length + 1);
  if (text != NULL)
    napi_get_value_string_utf8 (env, value, text, length + 1, &length);

  return text;
}

static napi_value
give_text (napi_env env, const char *text)
{
  napi_value value = NULL;

  if (text == NULL || napi_create_string_utf8 (env, text, NAPI_AUTO_LENGTH, &value) != napi_ok)
    napi_throw_error (env, NULL, "the answer is too long for a JavaScript string");

  return value;
}

/* open (packs, version): the number of the door, or the error as JSON. */
static napi_value
open_door (napi_env env, napi_callback_info info)
{
  size_t n = 2;
  napi_value arguments[2] = {NULL, NULL}, number = NULL;

  napi_get_cb_info (env, info, &n, arguments, NULL, NULL);
  char *text = take_text (env, arguments[0]);
  char *pinned = take_text (env, arguments[1]);
  int64_t door = safeguard_plain_open_pinned (text, pinned);

  free (text);
  free (pinned);
  if (door == 0)
    return give_text (env, safeguard_plain_last_error ());
  napi_create_int64 (env, door, &number);

  return number;
}

static int64_t
take_door (napi_env env, napi_value value)
{
  int64_t door = 0;

  napi_get_value_int64 (env, value, &door);

  return door;
}

static size_t
take_array (napi_env env, napi_value arrays, uint32_t place, const void **data)
{
  napi_value array = NULL;
  size_t length = 0;
  void *found = NULL;

  napi_get_element (env, arrays, place, &array);
  napi_get_typedarray_info (env, array, NULL, &length, &found, NULL, NULL);
  *data = found;

  return length;
}

/* The arguments of a question: the door, the request, and for files [data, sizes, stopped]. */
static void
take_question (napi_env env, const napi_value *arguments, Question *question)
{
  const void *sizes = NULL, *stopped = NULL;

  question->door = take_door (env, arguments[0]);
  question->request = take_text (env, arguments[1]);
  napi_is_array (env, arguments[2], &question->has_files);
  if (!question->has_files)
    return;
  take_array (env, arguments[2], 0, &question->data);
  question->n_files = take_array (env, arguments[2], 1, &sizes);
  take_array (env, arguments[2], 2, &stopped);
  question->sizes = sizes;
  question->stopped = stopped;
}

static int
watch (int64_t read, int64_t all, void *user)
{
  const Question *question = user;

  (void)read;
  (void)all;

  return *question->stopped;
}

static char *
find_answer (Question *question)
{
  if (!question->has_files)
    return safeguard_plain_answer (question->door, question->request);

  return safeguard_plain_answer_files (question->door, question->request, question->data,
                                       question->sizes, (int32_t)question->n_files, watch,
                                       question);
}

/* answer (door, request, files): the answer, or the error, as JSON. */
static napi_value
answer (napi_env env, napi_callback_info info)
{
  size_t n = 3;
  napi_value arguments[3] = {NULL, NULL, NULL}, value = NULL;
  Question question = {0};

  napi_get_cb_info (env, info, &n, arguments, NULL, NULL);
  take_question (env, arguments, &question);
  char *text = find_answer (&question);

  free (question.request);
  value = give_text (env, text != NULL ? text : safeguard_plain_last_error ());
  safeguard_plain_free (text);

  return value;
}

/* Runs in Node's thread pool, so it must not touch any JavaScript value. */
static void
ask (napi_env env, void *data)
{
  Question *question = data;

  (void)env;
  question->answer = find_answer (question);
  if (question->answer == NULL)
    {
      const char *error = safeguard_plain_last_error ();
      size_t size = 1;

      while (error[size - 1] != '\0')
        size++;
      question->error = malloc (size);
      for (size_t i = 0; question->error != NULL && i < size; i++)
        question->error[i] = error[i];
    }
}

static void
tell (napi_env env, napi_status status, void *data)
{
  Question *question = data;
  napi_value value = NULL;

  (void)status;
  value = give_text (env, question->answer != NULL ? question->answer : question->error);
  if (value != NULL)
    napi_resolve_deferred (env, question->deferred, value);
  else
    {
      napi_get_and_clear_last_exception (env, &value);
      napi_reject_deferred (env, question->deferred, value);
    }
  napi_delete_async_work (env, question->work);
  if (question->files != NULL)
    napi_delete_reference (env, question->files);
  safeguard_plain_free (question->answer);
  free (question->error);
  free (question->request);
  free (question);
}

/* answerLater (door, request, files): a promise of what answer() returns. */
static napi_value
answer_later (napi_env env, napi_callback_info info)
{
  size_t n = 3;
  napi_value arguments[3] = {NULL, NULL, NULL}, promise = NULL, name = NULL;
  Question *question = calloc (1, sizeof *question);

  if (question == NULL)
    return give_text (env, NULL);
  napi_get_cb_info (env, info, &n, arguments, NULL, NULL);
  take_question (env, arguments, question);
  if (question->has_files)
    napi_create_reference (env, arguments[2], 1, &question->files);
  napi_create_promise (env, &question->deferred, &promise);
  napi_create_string_utf8 (env, "safeguard", NAPI_AUTO_LENGTH, &name);
  napi_create_async_work (env, NULL, name, ask, tell, question, &question->work);
  napi_queue_async_work (env, question->work);

  return promise;
}

/* Takes (door, path, request), and gives the answer, or the error, as JSON. */
static napi_value
answer_with_path (napi_env env,
                  napi_callback_info info,
                  char *(*call) (int64_t, const char *, const char *))
{
  size_t n = 3;
  napi_value arguments[3] = {NULL};

  napi_get_cb_info (env, info, &n, arguments, NULL, NULL);

  char *path = take_text (env, arguments[1]), *request = take_text (env, arguments[2]);
  char *text = call (take_door (env, arguments[0]), path, request);
  napi_value value = give_text (env, text != NULL ? text : safeguard_plain_last_error ());

  safeguard_plain_free (text);
  free (path);
  free (request);

  return value;
}

static napi_value
load_record (napi_env env, napi_callback_info info)
{
  return answer_with_path (env, info, safeguard_plain_load_record);
}

static napi_value
sync_folder (napi_env env, napi_callback_info info)
{
  return answer_with_path (env, info, safeguard_plain_sync);
}

/* saveRecord (door, path, record, earlier, earlierRevision, now): the answer, or the error, as
 * JSON. */
static napi_value
save_record (napi_env env, napi_callback_info info)
{
  size_t n = 6;
  napi_value arguments[6] = {NULL};
  int64_t revision = -1;

  napi_get_cb_info (env, info, &n, arguments, NULL, NULL);
  napi_get_value_int64 (env, arguments[4], &revision);

  char *path = take_text (env, arguments[1]), *record = take_text (env, arguments[2]);
  char *earlier = take_text (env, arguments[3]), *now = take_text (env, arguments[5]);
  char *text = safeguard_plain_save_record (take_door (env, arguments[0]), path, record, earlier,
                                            revision, now);
  napi_value value = give_text (env, text != NULL ? text : safeguard_plain_last_error ());

  safeguard_plain_free (text);
  free (path);
  free (record);
  free (earlier);
  free (now);

  return value;
}

static napi_value
close_door (napi_env env, napi_callback_info info)
{
  size_t n = 1;
  napi_value door = NULL;

  napi_get_cb_info (env, info, &n, &door, NULL, NULL);
  safeguard_plain_close (take_door (env, door));

  return NULL;
}

/* findRecords (path): the files that a list would read, as JSON. */
static napi_value
find_records (napi_env env, napi_callback_info info)
{
  size_t n = 1;
  napi_value argument = NULL;

  napi_get_cb_info (env, info, &n, &argument, NULL, NULL);

  char *path = take_text (env, argument);
  const char *paths[] = {path};
  char *text = safeguard_plain_find_files ("diary", paths, paths, 1);
  napi_value value = give_text (env, text);

  safeguard_plain_free (text);
  free (path);

  return value;
}

static napi_value
version (napi_env env, napi_callback_info info)
{
  (void)info;

  return give_text (env, safeguard_plain_version ());
}

NAPI_MODULE_INIT ()
{
  static const struct
  {
    const char *name;
    napi_callback function;
  } functions[] = {
      {"open", open_door},           {"answer", answer},          {"answerLater", answer_later},
      {"close", close_door},         {"version", version},        {"saveRecord", save_record},
      {"findRecords", find_records}, {"loadRecord", load_record}, {"syncFolder", sync_folder},
  };

  for (size_t i = 0; i < sizeof functions / sizeof *functions; i++)
    {
      napi_value function = NULL;

      napi_create_function (env, functions[i].name, NAPI_AUTO_LENGTH, functions[i].function, NULL,
                            &function);
      napi_set_named_property (env, exports, functions[i].name, function);
    }

  return exports;
}
