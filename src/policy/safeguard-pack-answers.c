/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-pack-check-private.h"

#include <string.h>

#include "safeguard-decides-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-list-private.h"

/* What an answer of a gap would bring is in no rule before somebody decides the gap so, and then
 * the pack is refused. So each is decided once, in an overlay that nobody else sees. */

typedef struct
{
  SafeguardLayers *layers;
  GPtrArray *gaps; /* borrowed nodes that have `means`, with their ids */
  SafeguardIssueLog *log;
} Trial;

/* The nth answer of which something follows; NULL if the gap has not so many. */
static const SafeguardNode *
nth_answer (const SafeguardNode *gap, guint n)
{
  const SafeguardNode *means = safeguard_node_get (gap, "means");

  SAFEGUARD_NODE_FOREACH (answer, means)
    if (!safeguard_decides_is_word (answer, SAFEGUARD_MEANS_STANDS)
        && !safeguard_decides_is_word (answer, SAFEGUARD_MEANS_NEEDS_RULES) && n-- == 0)
      return answer;

  return NULL;
}

static const char *
id_of (const SafeguardNode *gap)
{
  const SafeguardNode *id = safeguard_node_get (gap, "id");

  return id != NULL ? id->text : gap->key;
}

/* Decides each gap by its nth answer, if it has so many. */
typedef struct
{
  const Trial *trial;
  guint n;
  const SafeguardNode *only; /* the one gap that is decided; NULL: all are */
} Overlay;

static void
write_overlay (gpointer item, SafeguardJson *json)
{
  const Overlay *self = item;
  SafeguardDayNumber day = safeguard_layers_get_on (self->trial->layers);

  safeguard_json_begin_object (json);
  safeguard_json_add_integer (json, "safeguard-pack", 1);
  safeguard_json_add_text (json, "id", "the-check");
  safeguard_json_add_text (json, "overlays", safeguard_layers_get_area (self->trial->layers));
  safeguard_json_set_name (json, "in-force");
  safeguard_json_begin_object (json);
  safeguard_json_add_day (json, "from", day);
  safeguard_json_end_object (json);
  safeguard_json_set_name (json, "decides");
  safeguard_json_begin_object (json);
  for (guint i = 0; i < self->trial->gaps->len; i++)
    {
      const SafeguardNode *gap = g_ptr_array_index (self->trial->gaps, i);
      const SafeguardNode *answer
          = self->only == NULL || self->only == gap ? nth_answer (gap, self->n) : NULL;

      if (answer == NULL)
        continue;
      safeguard_json_set_name (json, id_of (gap));
      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "as", answer->key);
      safeguard_json_add_text (json, "by", "the check");
      safeguard_json_add_day (json, "decided", day);
      safeguard_json_add_text (json, "because", "it is tried");
      safeguard_json_end_object (json);
    }
  safeguard_json_end_object (json);
  safeguard_json_end_object (json);
}

/* The layers with the overlay upon them; NULL if it is no pack. */
static SafeguardLayers *
put_on (const Trial *self, Overlay *overlay)
{
  g_autoptr (SafeguardIssueLog) ignored = safeguard_issue_log_new (FALSE);
  g_autoptr (SafeguardDocument) document
      = safeguard_document_write ("the check", write_overlay, overlay, NULL);
  g_autoptr (SafeguardPack) pack
      = document != NULL ? safeguard_pack_read_document (document, ignored) : NULL;
  g_autoptr (GPtrArray) packs = g_ptr_array_new ();

  if (pack == NULL)
    return NULL;
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    g_ptr_array_add (packs, safeguard_layers_get_pack (self->layers, i));
  g_ptr_array_add (packs, pack);

  return safeguard_layers_new (safeguard_layers_get_area (self->layers),
                               safeguard_layers_get_on (self->layers), packs,
                               safeguard_layers_get_missing (self->layers), G_MAXINT64);
}

/* The first error that the decisions bring; NULL if they bring none. (transfer full) */
static SafeguardIssue *
try_overlay (const Trial *self, guint n, const SafeguardNode *only)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  SafeguardLayers *layers = put_on (self, &(Overlay){self, n, only});
  g_autoptr (SafeguardPolicy) policy
      = layers != NULL ? safeguard_policy_compile (layers, log) : NULL;
  g_autoptr (GListModel) found = safeguard_issue_log_to_list (log);

  for (guint i = 0; policy == NULL && i < g_list_model_get_n_items (found); i++)
    {
      SafeguardIssue *issue = safeguard_list_peek (found, i);

      if (safeguard_issue_get_severity (issue) == SAFEGUARD_ISSUE_SEVERITY_ERROR)
        return g_object_ref (issue);
    }

  return NULL;
}

static void
try_one (const Trial *self, const SafeguardNode *gap, guint n)
{
  const SafeguardNode *answer = nth_answer (gap, n);
  g_autoptr (SafeguardIssue) issue = answer != NULL ? try_overlay (self, n, gap) : NULL;

  if (issue == NULL)
    return;

  safeguard_node_complain (
      answer, self->log, SAFEGUARD_ERROR_IMPOSSIBLE_ANSWER, safeguard_issue_get_nearest (issue),
      "if the gap '%.60s' is decided as '%.60s', there is an error in %.120s: %.200s", id_of (gap),
      answer->key,
      safeguard_issue_get_path (issue) != NULL ? safeguard_issue_get_path (issue) : "the pack",
      safeguard_issue_get_message (issue));
}

/* The nth answers of all gaps at once, which is as good where nothing is wrong; else one by one. */
static gboolean
try_round (const Trial *self, guint n)
{
  gboolean any = FALSE;

  for (guint i = 0; !any && i < self->gaps->len; i++)
    any = nth_answer (g_ptr_array_index (self->gaps, i), n) != NULL;

  g_autoptr (SafeguardIssue) issue = any ? try_overlay (self, n, NULL) : NULL;

  for (guint i = 0; issue != NULL && i < self->gaps->len; i++)
    try_one (self, g_ptr_array_index (self->gaps, i), n);

  return any;
}

void
safeguard_pack_check_answers (const SafeguardNode *root,
                              SafeguardLayers *layers,
                              SafeguardIssueLog *log)
{
  const SafeguardNode *gaps = safeguard_node_get (root, "gaps");
  g_autoptr (GPtrArray) with_means = g_ptr_array_new ();
  const Trial self = {layers, with_means, log};

  if (gaps != NULL)
    SAFEGUARD_NODE_FOREACH (gap, gaps)
      if (id_of (gap) != NULL && safeguard_node_get (gap, "means") != NULL)
        g_ptr_array_add (with_means, (gpointer)gap);
  for (guint n = 0; with_means->len > 0 && try_round (&self, n); n++)
    ;
}
