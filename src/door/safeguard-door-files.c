/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What all the request types that read files have in common. */
#include "safeguard-request-types-private.h"

#include "safeguard-json-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-place-names-private.h"
#include "safeguard-request-note-private.h"

static gboolean
require (const SafeguardFileRequest *self, const char *message, const char *remedy, GError **error)
{
  if (self->n_inputs > 0)
    return TRUE;

  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (SAFEGUARD_ERROR_WRONG_VALUE, NULL, message, remedy);

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

gboolean
safeguard_file_request_require_input (const SafeguardFileRequest *self, GError **error)
{
  return require (self, "there is no file to read", "Give at least one file.", error);
}

gboolean
safeguard_file_request_require_records (const SafeguardFileRequest *self, GError **error)
{
  return require (self, "there is no file or record to read", "Give at least one record or file.",
                  error);
}

gboolean
safeguard_door_add_file (const char *name, GBytes *file, SafeguardJson *builder)
{
  if (file == NULL)
    return FALSE;

  g_autofree char *text = g_base64_encode (g_bytes_get_data (file, NULL), g_bytes_get_size (file));

  safeguard_json_add_text (builder, name, text);
  g_bytes_unref (file);

  return TRUE;
}

/* The keys of a request with no verb are checked against the first type that reads files. */
static const SafeguardRequestType *
find_type (const SafeguardNode *node, SafeguardIssueLog *log)
{
  const char *name = safeguard_node_as_text (node, log);
  g_autoptr (GString) known = g_string_new (NULL);

  for (const SafeguardRequestType *type = safeguard_request_types_get (); type->name != NULL;
       type++)
    {
      if (type->answer_files == NULL)
        continue;
      if (name == NULL || g_str_equal (name, type->name))
        return type;
      g_string_append_printf (known, "%s\"%s\"", known->len > 0 ? ", " : "", type->name);
    }
  safeguard_node_complain (node, log, SAFEGUARD_ERROR_UNKNOWN_VERB, NULL,
                           "only these request types can read files: %s", known->str);

  return NULL;
}

/* The names under "files"; NULL if there are none. (transfer container) */
static const char **
read_names (const SafeguardNode *root, guint n_inputs, SafeguardIssueLog *log)
{
  const SafeguardNode *node = safeguard_node_get (root, "files");
  const char **names = safeguard_node_as_texts (node, log);

  if (names != NULL && g_strv_length ((char **)names) != n_inputs)
    safeguard_node_complain_with_remedy (
        node, log, SAFEGUARD_ERROR_WRONG_VALUE, "Give one name for each file.",
        "the number of names (%u) does not match the number of files (%u)",
        g_strv_length ((char **)names), n_inputs);

  return names;
}

/* @renamed may be NULL. */
static SafeguardResponse *
call_handler (SafeguardFileHandler handler,
              SafeguardFileRequest *request,
              SafeguardInput *const *given,
              const char *const *renamed,
              GError **error)
{
  g_autoptr (GPtrArray) inputs = safeguard_monitor_begin (request->monitor, given, renamed);
  g_autofree const char **names = g_new0 (const char *, inputs->len);
  g_autofree const char **paths
      = renamed == NULL ? safeguard_inputs_list_paths ((SafeguardInput *const *)inputs->pdata)
                        : NULL;

  request->inputs = (SafeguardInput *const *)inputs->pdata;
  request->paths = paths;
  for (guint i = 0; i < request->n_inputs; i++)
    {
      names[i] = safeguard_input_get_name (request->inputs[i]);
      if (renamed != NULL || safeguard_input_get_name (given[i]) != NULL)
        request->names = names;
    }

  SafeguardResponse *response = handler (request, error);

  if (response != NULL)
    {
      safeguard_response_keep (response, g_steal_pointer (&inputs),
                               (GDestroyNotify)g_ptr_array_unref);
      safeguard_response_keep (response, g_steal_pointer (&names), g_free);
      safeguard_response_keep (response, g_steal_pointer (&paths), g_free);
    }

  return response;
}

/* Says which council was used, if the area was given as a district, an old council or a code. */
static void
add_place (SafeguardResponse *response, const SafeguardFileRequest *request)
{
  static const SafeguardListingColumn columns[]
      = {{"council", "Council"}, {"says", "Note"}, {NULL}};
  const char *area = safeguard_node_say (request->root, "policy");
  g_autoptr (SafeguardPlaceNote) place
      = area != NULL ? safeguard_catalogue_find_place (request->catalogue, area, 0) : NULL;

  if (place == NULL)
    return;

  SafeguardListing *listing = safeguard_listing_new ("place", "The council for the area", columns);

  safeguard_listing_put_text (listing, place->council);
  safeguard_listing_put_text (listing, place->says);
  safeguard_response_add_common_table (response, listing);
}

/* The command's option is --area, so people try that name for the key "policy". */
static gboolean
check_keys (const SafeguardNode *root, const char *const *keys, SafeguardIssueLog *log)
{
  const SafeguardNode *area = safeguard_node_get (root, "area");
  const SafeguardComplaint complaint = {.code = SAFEGUARD_ERROR_UNKNOWN_KEY,
                                        .remedy = "Give the area's name as 'policy'.",
                                        .at_key = TRUE};

  if (area == NULL || !g_strv_contains (keys, "policy"))
    return safeguard_node_check_keys (root, keys, log);
  safeguard_node_complain_full (area, log, &complaint, "this request has no key 'area'");

  return FALSE;
}

SafeguardResponse *
safeguard_door_ask_files (SafeguardDoor *door,
                          SafeguardDocument *document,
                          SafeguardInput *const *inputs,
                          SafeguardMonitor *monitor,
                          GError **error)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  const SafeguardNode *root = safeguard_document_get_root (document);
  SafeguardFileRequest request
      = {.catalogue = safeguard_door_peek_catalogue (door), .root = root, .monitor = monitor};
  const SafeguardRequestType *type = find_type (safeguard_node_get (root, "verb"), log);
  g_autofree const char **renamed = NULL;
  g_autoptr (GPtrArray) copies = NULL;

  while (inputs[request.n_inputs] != NULL)
    request.n_inputs++;
  if (type != NULL && check_keys (root, type->keys, log))
    {
      safeguard_request_check_format (root, log);
      safeguard_node_require (root, "verb", log);
      renamed = read_names (root, request.n_inputs, log);
      request.root = safeguard_request_resolve_file_dates (root, log, &copies);
    }
  if (!safeguard_issue_log_check (log, error) || type == NULL)
    return NULL;

  SafeguardResponse *response = call_handler (type->answer_files, &request, inputs, renamed, error);

  if (response != NULL)
    {
      add_place (response, &request);
      safeguard_response_keep (response, g_object_ref (door), g_object_unref);
      safeguard_response_keep (response, safeguard_document_ref (document),
                               (GDestroyNotify)safeguard_document_unref);
      if (copies != NULL)
        safeguard_response_keep (response, g_steal_pointer (&copies),
                                 (GDestroyNotify)g_ptr_array_unref);
    }

  /* cppcheck-suppress returnDanglingLifetime ; a handler does not keep the request itself */
  return response;
}
