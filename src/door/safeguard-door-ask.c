/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-request-types-private.h"

#include "safeguard-fund-text-private.h"
#include "safeguard-job-private.h"
#include "safeguard-json-summary-private.h"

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
  g_autoptr (GPtrArray) inputs = safeguard_monitor_begin (monitor, given, NULL);
  /* No record is larger than a fund. Each reader has its own limit too. */
  g_autoptr (GPtrArray) files = safeguard_inputs_load ((SafeguardInput *const *)inputs->pdata,
                                                       SAFEGUARD_FUND_MAX_BYTES, error);

  if (files == NULL)
    return NULL;

  guint n = inputs->len - 1;
  g_autofree SafeguardBeside *records = g_new (SafeguardBeside, n);
  g_autoptr (GError) refusal = NULL;
  const SafeguardAside aside = {.beside = records,
                                .n_beside = n,
                                .progress = monitor->progress != NULL ? report_records : NULL,
                                .progress_data = monitor,
                                .request = document,
                                .refusal = &refusal};

  for (guint i = 0; i < n; i++)
    records[i] = (SafeguardBeside){safeguard_input_get_source (inputs->pdata[i]),
                                   safeguard_input_get_path (inputs->pdata[i]), files->pdata[i]};

  g_autoptr (SafeguardResponse) response
      = safeguard_door_answer_as (self, request, &aside, &format, NULL);
  SafeguardSummary *summary = safeguard_response_get_summary (response);

  /* A program may only log an error, so danger is never reported as one. */
  if (refusal == NULL || (summary != NULL && safeguard_summary_is_danger (summary)))
    return g_steal_pointer (&response);
  g_propagate_error (error, g_steal_pointer (&refusal));

  return NULL;
}

static gboolean
reads_files (SafeguardDocument *request)
{
  const SafeguardNode *verb = safeguard_node_get (safeguard_document_get_root (request), "verb");
  const SafeguardRequestType *type = verb != NULL && verb->kind == SAFEGUARD_NODE_SCALAR
                                         ? safeguard_request_type_find (verb->text)
                                         : NULL;

  return type != NULL && type->answer_files != NULL;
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
  SafeguardResponse *response
      = document != NULL && reads_files (document)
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
 * in the request.
 *
 * A request that is rejected but names immediate danger still gets a response. Its summary says to
 * call 999, and its JSON has `error` and `danger`.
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

typedef struct
{
  SafeguardDoor *door; /* the task has a reference */
  char *request;
  GPtrArray *inputs;
} Arguments;

static void
arguments_free (gpointer data)
{
  Arguments *self = data;

  g_free (self->request);
  g_ptr_array_unref (self->inputs);
  g_free (self);
}

static gpointer
ask_in_thread (gpointer data, SafeguardMonitor *monitor, GError **error)
{
  const Arguments *self = data;

  return ask (self->door, self->request, (SafeguardInput *const *)self->inputs->pdata, monitor,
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

  Arguments *arguments = g_new (Arguments, 1);

  *arguments = (Arguments){self, g_strdup (request), safeguard_inputs_new ()};
  for (; inputs != NULL && *inputs != NULL; inputs++)
    g_ptr_array_add (arguments->inputs, g_object_ref (*inputs));
  g_ptr_array_add (arguments->inputs, NULL);
  safeguard_job_start (self, ask_in_thread, arguments, arguments_free,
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
