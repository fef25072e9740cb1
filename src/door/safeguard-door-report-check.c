/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "report-check": which figures in a drafted report disagree. */
#include "safeguard-door-files-private.h"

#include "safeguard-draft-private.h"
#include "safeguard-file-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-summary-lines-private.h"

typedef struct
{
  SafeguardDraft *draft;
  SafeguardCatalogue *catalogue;
} Content;

static void
content_free (gpointer data)
{
  Content *self = data;

  safeguard_draft_free (self->draft);
  g_free (self);
}

static gboolean
write_json (gpointer content, SafeguardJson *builder, GError **error)
{
  const Content *self = content;

  safeguard_draft_write (self->draft, builder);
  safeguard_door_add_version (self->catalogue, builder);

  return TRUE;
}

static SafeguardSummary *
make_summary (gpointer content)
{
  const Content *self = content;
  g_autoptr (GPtrArray) lines = safeguard_draft_summarise (self->draft);

  return safeguard_summary_new_for_lines (lines);
}

static void
list_parts (gpointer content, SafeguardResponse *response)
{
  safeguard_response_add_table (response, "faults");
}

static SafeguardListing *
make_table (gpointer content, const char *id, GError **error)
{
  static const SafeguardListingColumn columns[] = {{"place", "Place"}, {"says", "Problem"}, {NULL}};
  const GArray *faults = ((const Content *)content)->draft->faults;
  const GArray *in_sentences = ((const Content *)content)->draft->sentence_faults;
  SafeguardListing *listing = safeguard_listing_new (id, "Figures that disagree", columns);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearRemark, fault, faults)
    {
      g_autofree char *place = safeguard_cell_place_to_text (&fault->at);

      safeguard_listing_put_text (listing, place);
      safeguard_listing_put_text (listing, fault->says);
    }
  SAFEGUARD_ARRAY_FOREACH (const SafeguardSentenceFault, fault, in_sentences)
    {
      g_autofree char *place = safeguard_passage_describe_place (fault->passage);

      safeguard_listing_put_text (listing, place);
      safeguard_listing_put_text (listing, fault->says);
    }

  return listing;
}

/* Reads one byte past the limit, so that the check can reject the file. (transfer full) */
static GBytes *
load (SafeguardInput *input, SafeguardMonitor *monitor, GError **error)
{
  g_autoptr (GBytes) bytes = NULL;

  if (safeguard_input_peek_bytes (input) != NULL)
    bytes = g_bytes_ref (safeguard_input_peek_bytes (input));
  else
    {
      g_autoptr (GInputStream) stream = safeguard_input_open (input, error);

      if (stream != NULL)
        bytes = safeguard_file_read_stream (safeguard_input_get_source (input), stream,
                                            SAFEGUARD_DRAFT_MAX_BYTES + 1, error);
    }

  return bytes != NULL && safeguard_monitor_add (monitor, g_bytes_get_size (bytes), error)
             ? g_steal_pointer (&bytes)
             : NULL;
}

/* Paths are shown in full, because both years' reports may have the same name. */
static const char *
get_name (const SafeguardFileRequest *request, guint i)
{
  return i >= request->n_inputs   ? NULL
         : request->paths != NULL ? request->paths[i]
                                  : safeguard_input_get_name (request->inputs[i]);
}

SafeguardResponse *
safeguard_door_answer_report_check (const SafeguardFileRequest *request, GError **error)
{
  static const SafeguardResponseFuncs funcs = {.write_json = write_json,
                                               .make_summary = make_summary,
                                               .list_parts = list_parts,
                                               .make_table = make_table,
                                               .free = content_free};

  if (!safeguard_file_request_require_input (request, error))
    return NULL;
  if (request->n_inputs > 2)
    {
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                                       "Give the draft and, if you have it, last year's report.",
                                       "%u files were given, which is too many", request->n_inputs);
      return NULL;
    }

  g_autoptr (GBytes) bytes = load (request->inputs[0], request->monitor, error);
  g_autoptr (GBytes) last_year = NULL;

  if (bytes == NULL
      || (request->n_inputs == 2
          && (last_year = load (request->inputs[1], request->monitor, error)) == NULL))
    return NULL;

  SafeguardDraft *draft = safeguard_draft_check (get_name (request, 0), bytes,
                                                 get_name (request, 1), last_year, error);

  if (draft == NULL)
    return NULL;

  Content *self = g_new (Content, 1);

  *self = (Content){draft, request->catalogue};

  return safeguard_response_new (&funcs, self);
}
