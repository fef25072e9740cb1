/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-request-types-private.h"

#include <string.h>

#include "safeguard-fund-text-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-job-private.h"
#include "safeguard-json-summary-private.h"
#include "safeguard-request-inputs-private.h"

/* The one route through the library: a request and its files go in, and a response comes out. */

static gpointer
make_response (SafeguardWriteItem write, gpointer item, GError **error)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new ();

  write (item, json);

  SafeguardSummary *summary = safeguard_json_peek_summary (json);

  return safeguard_response_new_for_json (safeguard_json_to_text (json),
                                          summary != NULL ? g_object_ref (summary) : NULL);
}

static void
report_records (guint done, guint total, gpointer data)
{
  const SafeguardMonitor *monitor = data;

  monitor->progress (done, total, monitor->progress_data);
}

/* NULL if @request is NULL, or names no known type. */
static const SafeguardRequestType *
find_type (SafeguardDocument *request)
{
  const SafeguardNode *verb
      = request != NULL ? safeguard_node_get (safeguard_document_get_root (request), "verb") : NULL;

  return verb != NULL && verb->kind == SAFEGUARD_NODE_SCALAR
             ? safeguard_request_type_find (verb->text)
             : NULL;
}

/* No record is larger than a fund, and all inputs share that limit. Each reader has its own limit
 * too. (transfer full) */
static GBytes *
load_record (SafeguardInput *input, gsize *n_loaded, GError **error)
{
  g_autoptr (GError) failure = NULL;
  g_autoptr (GPtrArray) files = safeguard_inputs_load (
      (SafeguardInput *[]){input, NULL}, SAFEGUARD_FUND_MAX_BYTES - *n_loaded, &failure);

  if (files != NULL)
    {
      *n_loaded = MIN (*n_loaded + g_bytes_get_size (files->pdata[0]), SAFEGUARD_FUND_MAX_BYTES);
      return g_bytes_ref (files->pdata[0]);
    }
  if (*n_loaded > 0 && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE))
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_TOO_LARGE,
        &(SafeguardPlace){.source = safeguard_input_get_source (input)},
        "Give fewer or smaller files.",
        "the files are larger than %" G_GSIZE_FORMAT " MiB in total",
        (gsize)SAFEGUARD_FUND_MAX_BYTES >> 20);
  else
    g_propagate_error (error, g_steal_pointer (&failure));

  return NULL;
}

static void
clear_record (gpointer record)
{
  g_bytes_unref (((SafeguardBeside *)record)->bytes);
}

/* Returns the inputs that could be read, as SafeguardBeside, because they may name danger.
 * @first_failure is set if any could not. (transfer full) */
static GArray *
load_records (SafeguardInput *const *inputs, GError **first_failure)
{
  GArray *records = g_array_new (FALSE, FALSE, sizeof (SafeguardBeside));
  gsize n_loaded = 0;

  g_array_set_clear_func (records, clear_record);
  for (; *inputs != NULL; inputs++)
    {
      SafeguardBeside record
          = {safeguard_input_get_source (*inputs), safeguard_input_get_path (*inputs),
             load_record (*inputs, &n_loaded, *first_failure == NULL ? first_failure : NULL)};

      if (record.bytes != NULL)
        g_array_append_val (records, record);
    }

  return records;
}

typedef struct
{
  SafeguardDoor *door;
  const char *request;
  const SafeguardAside *aside;
} Rejected;

static void
write_rejection (gpointer item, SafeguardJson *json)
{
  const Rejected *self = item;

  safeguard_door_write_refusal (self->door, safeguard_door_peek_catalogue (self->door),
                                *self->aside->refusal, self->request, strlen (self->request),
                                self->aside, json);
}

/* The types that read no files take the inputs as their records. @document is NULL if @request is
 * malformed. */
static SafeguardResponse *
ask_about_records (SafeguardDoor *self,
                   const char *request,
                   SafeguardDocument *document,
                   SafeguardInput *const *given,
                   SafeguardMonitor *monitor,
                   GError **error)
{
  static const SafeguardAnswerFormat format = {make_response, g_object_unref};
  const SafeguardRequestType *type = find_type (document);
  g_autoptr (GError) refusal = NULL;
  g_autoptr (GPtrArray) inputs = safeguard_monitor_begin (monitor, given, NULL);
  g_autoptr (GArray) records = load_records ((SafeguardInput *const *)inputs->pdata, &refusal);
  g_autoptr (SafeguardResponse) response = NULL;
  const SafeguardAside aside = {.beside = records->len > 0 ? (gpointer)records->data : NULL,
                                .n_beside = records->len,
                                .progress = monitor->progress != NULL ? report_records : NULL,
                                .progress_data = monitor,
                                .request = document,
                                .refusal = &refusal};

  if (g_cancellable_is_cancelled (monitor->cancellable))
    return NULL;
  /* A mistake in the request comes first, because the type decides how an input is read. */
  if (type == NULL)
    g_clear_error (&refusal);
  if (refusal == NULL
      && (type == NULL
          || safeguard_request_check_inputs (type, safeguard_document_get_root (document),
                                             records->len, &refusal)))
    response = safeguard_door_answer_as (self, request, &aside, &format, NULL);
  /* Packs, and the cases that compare them, are not about a child who needs help now. */
  else if (type == NULL || !g_str_has_prefix (type->name, "policy-"))
    response = make_response (write_rejection, &(Rejected){self, request, &aside}, NULL);

  SafeguardSummary *summary = response != NULL ? safeguard_response_get_summary (response) : NULL;

  /* A program may only log an error, so danger is never reported as one. */
  if (refusal == NULL || (summary != NULL && safeguard_summary_is_danger (summary)))
    return g_steal_pointer (&response);
  g_propagate_error (error, g_steal_pointer (&refusal));

  return NULL;
}

static SafeguardResponse *
ask (SafeguardDoor *self,
     const char *request,
     SafeguardInput *const *inputs,
     SafeguardMonitor *monitor,
     GError **error)
{
  static SafeguardInput *const none[] = {NULL};

  if (g_cancellable_is_cancelled (monitor->cancellable))
    return safeguard_monitor_end (monitor, NULL, error);
  if (inputs == NULL)
    inputs = none;

  /* A malformed request is reported below, with any danger that it names. */
  g_autoptr (SafeguardDocument) document = safeguard_document_read_request (request, NULL);
  const SafeguardRequestType *type = find_type (document);
  SafeguardResponse *response
      = type != NULL && type->answer_files != NULL
            ? safeguard_door_ask_files (self, document, inputs, monitor, error)
            : ask_about_records (self, request, document, inputs, monitor, error);

  return safeguard_monitor_end (monitor, response, error);
}

/**
 * safeguard_door_ask:
 * @self: a door
 * @request: a request, as JSON text in UTF-8
 * @inputs: (nullable) (array zero-terminated=1): the files to read
 * @cancellable: (nullable): cancels the work
 * @progress: (nullable) (scope call) (closure user_data): called in this thread as the files are
 *   read
 * @user_data: data for @progress
 * @error: return location for an error
 *
 * Answers a request of any type. Types such as `caseload`, `year` and `report` read @inputs as
 * their files. For the types that evaluate records, @inputs take the place of `input` or `inputs`
 * in the request. A request is rejected if it would not read one of @inputs, or if an input takes
 * the place of a key that the request also has.
 *
 * A rejected request still gets a response if immediate danger is named in the request, or in any
 * input that could be read. Its summary says to call 999, and its JSON has `error` and `danger`.
 * This applies to every type except `caseload`, `year`, `report`, `report-check` and the types that
 * start with `policy-`, which only give the error.
 *
 * Returns: (transfer full): the response, or %NULL with the reason that the request was rejected,
 *   or with %G_IO_ERROR_CANCELLED
 *
 * Since: 1.3
 */
SafeguardResponse *
safeguard_door_ask (SafeguardDoor *self,
                    const char *request,
                    SafeguardInput *const *inputs,
                    GCancellable *cancellable,
                    SafeguardProgressCallback progress,
                    gpointer user_data,
                    GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_DOOR (self) && safeguard_door_peek_catalogue (self) != NULL,
                        NULL);
  g_return_val_if_fail (request != NULL, NULL);
  g_return_val_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return ask (self, request, inputs, &(SafeguardMonitor){cancellable, progress, user_data}, error);
}

static gpointer
ask_in_thread (gpointer source,
               const SafeguardJobArguments *arguments,
               SafeguardMonitor *monitor,
               GError **error)
{
  return ask (source, arguments->data, (SafeguardInput *const *)arguments->inputs->pdata, monitor,
              error);
}

/**
 * safeguard_door_ask_async:
 * @self: a door
 * @request: a request, as JSON text in UTF-8
 * @inputs: (nullable) (array zero-terminated=1): the files to read
 * @cancellable: (nullable): cancels the work
 * @progress: (nullable) (scope notified) (closure progress_data) (destroy progress_destroy): called
 *   in the thread-default main context of the caller, before @callback
 * @progress_data: data for @progress
 * @progress_destroy: (nullable): frees @progress_data, in the same main context
 * @callback: (nullable) (scope async) (closure user_data): called when the work has ended
 * @user_data: data for @callback
 *
 * Runs [method@Door.ask] in another thread. Use [ctor@Input.new_for_file] to give it a
 * [iface@Gio.File]. Do not use the stream of an input until @callback is called.
 *
 * Since: 1.3
 */
void
safeguard_door_ask_async (SafeguardDoor *self,
                          const char *request,
                          SafeguardInput *const *inputs,
                          GCancellable *cancellable,
                          SafeguardProgressCallback progress,
                          gpointer progress_data,
                          GDestroyNotify progress_destroy,
                          GAsyncReadyCallback callback,
                          gpointer user_data)
{
  g_return_if_fail (SAFEGUARD_IS_DOOR (self) && safeguard_door_peek_catalogue (self) != NULL);
  g_return_if_fail (request != NULL);
  g_return_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable));

  GPtrArray *copy = safeguard_inputs_new ();

  for (; inputs != NULL && *inputs != NULL; inputs++)
    g_ptr_array_add (copy, g_object_ref (*inputs));
  g_ptr_array_add (copy, NULL);
  safeguard_job_start (self, ask_in_thread,
                       &(SafeguardJobArguments){copy, NULL, g_strdup (request), g_free},
                       &(SafeguardJobCallbacks){cancellable, progress, progress_data,
                                                progress_destroy, callback, user_data});
}

/**
 * safeguard_door_ask_finish:
 * @self: a door
 * @result: the result that was passed to the callback
 * @error: return location for an error
 *
 * Finishes [method@Door.ask_async].
 *
 * Returns: (transfer full): the response, or %NULL with the errors of [method@Door.ask]
 *
 * Since: 1.3
 */
SafeguardResponse *
safeguard_door_ask_finish (SafeguardDoor *self, GAsyncResult *result, GError **error)
{
  g_return_val_if_fail (safeguard_job_is_result (result, self, ask_in_thread), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return g_task_propagate_pointer (G_TASK (result), error);
}
