/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the files of a request, and makes its response. */
#include <string.h>

#include "safeguard-due-list-private.h"
#include "safeguard-job-private.h"
#include "safeguard-json-summary-private.h"
#include "safeguard-monitor-private.h"
#include "safeguard-request-inputs-private.h"
#include "safeguard-request-types-private.h"
#include "safeguard-stop-private.h"
#include "safeguard-door-files-private.h"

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
  /* Cancelling the request must not stop what the callback evaluates for itself. */
  GCancellable *outer = safeguard_stop_begin (NULL);

  monitor->progress (done, total, monitor->progress_data);
  safeguard_stop_end (outer);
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

/* Once such a request has changed files, its caller must get the report. */
static gboolean
writes_files (const SafeguardRequestType *type)
{
  return type != NULL && type->answer_files == safeguard_door_answer_sync;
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

/* The work stops, and reports its progress, only while the thread has a current cancellable. */
static SafeguardResponse *
answer_watched (SafeguardDoor *self,
                const char *request,
                const SafeguardAside *aside,
                const SafeguardMonitor *monitor)
{
  static const SafeguardAnswerFormat format = {make_response, g_object_unref};
  GCancellable *given
      = monitor->cancellable != NULL ? monitor->cancellable : g_cancellable_get_current ();
  g_autoptr (GCancellable) cancellable
      = given != NULL ? g_object_ref (given) : g_cancellable_new ();

  g_cancellable_push_current (cancellable);

  SafeguardResponse *response = safeguard_door_answer_as (self, request, aside, &format, NULL);

  g_cancellable_pop_current (cancellable);

  return response;
}

/* The types that read no files take the inputs as their records. @document is NULL if @request is
 * malformed. A request that is rejected sets @refusal, and may still get a response. */
static SafeguardResponse *
answer_records (SafeguardDoor *self,
                const char *request,
                SafeguardDocument *document,
                SafeguardInput *const *given,
                SafeguardMonitor *monitor,
                SafeguardDueList **due_list,
                GError **refusal)
{
  const SafeguardRequestType *type = find_type (document);
  gboolean is_diary = type != NULL && type->answer == safeguard_door_diary;
  g_autoptr (GPtrArray) inputs = safeguard_monitor_begin (monitor, given, NULL);
  g_auto (SafeguardListFiles) records
      = safeguard_list_files_load ((SafeguardInput *const *)inputs->pdata, is_diary, refusal);
  const SafeguardAside aside
      = {.beside = records.files->len > 0 ? (gpointer)records.files->data : NULL,
         .n_beside = records.files->len,
         .progress = monitor->progress != NULL ? report_records : NULL,
         .progress_data = monitor,
         .request = document,
         .refusal = refusal,
         .found = records.has_folder ? &records.found : NULL,
         .due_list = due_list};

  if (g_cancellable_is_cancelled (monitor->cancellable))
    return NULL;
  /* A mistake in the request comes first, because the type decides how an input is read. */
  if (type == NULL)
    g_clear_error (refusal);
  if (*refusal == NULL
      && (type == NULL
          || safeguard_request_check_inputs (type, safeguard_document_get_root (document),
                                             aside.n_beside, refusal)))
    return answer_watched (self, request, &aside, monitor);

  /* Packs, and the cases that compare them, are not about a child who needs help now. */
  return type == NULL || !g_str_has_prefix (type->name, "policy-")
             ? make_response (write_rejection, &(Rejected){self, request, &aside}, NULL)
             : NULL;
}

static gboolean
reports_danger (SafeguardResponse *response)
{
  SafeguardSummary *summary = response != NULL ? safeguard_response_get_summary (response) : NULL;

  return summary != NULL && safeguard_summary_is_danger (summary);
}

static SafeguardResponse *
ask_about_records (SafeguardDoor *self,
                   const char *request,
                   SafeguardDocument *document,
                   SafeguardInput *const *inputs,
                   SafeguardMonitor *monitor,
                   GError **error)
{
  g_autoptr (GError) refusal = NULL;
  g_autoptr (SafeguardDueList) list = NULL;
  g_autoptr (SafeguardResponse) response
      = answer_records (self, request, document, inputs, monitor, &list, &refusal);

  if (refusal == NULL && response != NULL && list != NULL)
    safeguard_response_add_common_table (response, safeguard_due_list_to_listing (list));
  /* A program may only log an error, so danger is never reported as one. */
  if (refusal == NULL || reports_danger (response))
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

  /* Its error already says if it was cancelled, and has any advice about danger. */
  return writes_files (type) ? response : safeguard_monitor_end (monitor, response, error);
}

/**
 * safeguard_door_ask:
 * @self: a door
 * @request: a request, as JSON text in UTF-8
 * @inputs: (nullable) (array zero-terminated=1): the files to read
 * @cancellable: (nullable): cancels the work, unless a `sync` has begun to write
 * @progress: (nullable) (scope call) (closure user_data): called in this thread as the files are
 *   read
 * @user_data: data for @progress
 * @error: return location for an error
 *
 * Answers a request of any type. Types such as `caseload`, `year` and `report` read @inputs as
 * their files. For the types that evaluate records, @inputs take the place of `input` or `inputs`
 * in the request. A request is rejected if it would not read one of @inputs, or if an input takes
 * the place of a key that the request also has. For `diary`, an input can be a local folder, and
 * the response has the table `due`.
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
 * @cancellable: (nullable): cancels the work, unless a `sync` has begun to write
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

  /* A sync has two inputs. Any other request may be too long to read in this thread. */
  g_autoptr (SafeguardDocument) document
      = copy->len == 2 ? safeguard_document_read_request (request, NULL) : NULL;

  g_ptr_array_add (copy, NULL);
  safeguard_job_start (
      self, ask_in_thread,
      &(SafeguardJobArguments){copy, NULL, g_strdup (request), g_free,
                               writes_files (find_type (document)) ? g_object_unref : NULL},
      &(SafeguardJobCallbacks){.cancellable = cancellable,
                               .progress = progress,
                               .progress_data = progress_data,
                               .progress_destroy = progress_destroy,
                               .callback = callback,
                               .user_data = user_data});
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
