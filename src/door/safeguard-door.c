/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-request-types-private.h"

#include <string.h>

#include "safeguard-door-place-private.h"
#include "loader/safeguard-loader-private.h"
#include "safeguard-issue-hiding-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-json-private.h"
#include "safeguard-json-taker-private.h"
#include "safeguard-list-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-newest-private.h"
#include "safeguard-policy-show-private.h"
#include "safeguard-request-defaults-private.h"
#include "safeguard-stop-private.h"
#include "safeguard-stored-input-private.h"
#include "safeguard-answer-summary-private.h"

/**
 * SafeguardDoor:
 *
 * One JSON request in, one JSON ruling out: the library for languages without
 * introspection, for the command line and for databases.
 *
 * A door always answers JSON, errors included. It is immutable and may be used
 * by any number of threads at once.
 *
 * Since: 1.0
 */
struct _SafeguardDoor
{
  GObject parent_instance;

  SafeguardCatalogue *catalogue;
  SafeguardDangerWords danger;
};

G_DEFINE_FINAL_TYPE (SafeguardDoor, safeguard_door, G_TYPE_OBJECT)

static void
safeguard_door_finalize (GObject *object)
{
  g_clear_object (&SAFEGUARD_DOOR (object)->catalogue);
  safeguard_danger_words_clear (&SAFEGUARD_DOOR (object)->danger);

  G_OBJECT_CLASS (safeguard_door_parent_class)->finalize (object);
}

static void
safeguard_door_class_init (SafeguardDoorClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_door_finalize;
}

static void
safeguard_door_init (SafeguardDoor *self)
{
}

/**
 * safeguard_door_new:
 * @catalogue: the packs to answer from
 *
 * Opens a door to a catalogue.
 *
 * Returns: (transfer full): a new door
 *
 * Since: 1.0
 */
SafeguardDoor *
safeguard_door_new (SafeguardCatalogue *catalogue)
{
  g_return_val_if_fail (SAFEGUARD_IS_CATALOGUE (catalogue), NULL);

  SafeguardDoor *self = g_object_new (SAFEGUARD_TYPE_DOOR, NULL);

  self->catalogue = self->danger.catalogue = g_object_ref (catalogue);

  return self;
}

SafeguardCatalogue *
safeguard_door_peek_catalogue (SafeguardDoor *self)
{
  return self->catalogue;
}

static void
reject_unknown_type (const char *verb, GError **error)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (const SafeguardRequestType *type = safeguard_request_types_get (); type->name != NULL;
       type++)
    g_ptr_array_add (names, (gpointer)type->name);
  g_ptr_array_add (names, NULL);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_VERB, NULL,
                       safeguard_nearest (verb, (const char *const *)names->pdata),
                       "'%.40s' is not a request type", verb);
}

static gboolean
answer_verb (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardRequestType *type = safeguard_request_type_find (request->verb);

  if (type != NULL && type->answer != NULL)
    return type->answer (request, builder, error)
           && safeguard_request_check_unread (request, &(SafeguardVerbKeys){.day = type->day},
                                              error);
  if (type != NULL && type->answer_files == NULL)
    return safeguard_door_judge (request, safeguard_record_kind_get (type->name), type->day,
                                 builder, error);
  if (type != NULL)
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_UNKNOWN_VERB, NULL,
        "Use safeguard_door_ask() or safeguard_plain_answer_files() for this request type.",
        "'%s' reads files", type->name);
  else
    reject_unknown_type (request->verb, error);
  safeguard_request_locate (safeguard_node_get (request->root, "verb"), error);

  return FALSE;
}

static void
write_place (SafeguardIssue *issue, SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "at");
  if (safeguard_issue_get_line (issue) == 0 && safeguard_issue_get_path (issue) == NULL)
    {
      safeguard_json_put_null (builder);
      return;
    }

  safeguard_json_begin_object (builder);
  safeguard_json_add_integer (builder, "line", safeguard_issue_get_line (issue));
  safeguard_json_add_integer (builder, "column", safeguard_issue_get_column (issue));
  safeguard_json_add_text (builder, "path", safeguard_issue_get_path (issue));
  safeguard_json_end_object (builder);
}

void
safeguard_door_begin_answer_of (SafeguardPolicy *policy, SafeguardJson *builder)
{
  SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  g_autofree char *name = safeguard_layers_make_name (layers);

  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "name", name);
  safeguard_json_add_text (builder, "area", safeguard_layers_get_area (layers));
  safeguard_json_add_text (builder, "edition", safeguard_layers_get_edition (layers));
  safeguard_json_add_day (builder, "on", safeguard_layers_get_on (layers));
  safeguard_json_add_text (builder, "digest", safeguard_layers_get_digest (layers));
}

void
safeguard_door_begin_answer (SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_integer (builder, "safeguard-answer", 1);
}

static void
write_issue (SafeguardIssue *issue, SafeguardJson *builder)
{
  g_autofree char *remedy = safeguard_issue_dup_hinted_remedy (issue);

  safeguard_json_add_text (builder, "code",
                           safeguard_error_lookup (safeguard_issue_get_code (issue))->nick);
  safeguard_json_add_nick (builder, "severity", SAFEGUARD_TYPE_ISSUE_SEVERITY,
                           (int)safeguard_issue_get_severity (issue));
  safeguard_json_add_hinted (builder, "message", safeguard_issue_peek_hinted_message (issue));
  if (safeguard_issue_peek_brief (issue) != NULL)
    safeguard_json_add_text (builder, "brief", safeguard_issue_peek_brief (issue));
  safeguard_json_add_text (builder, "source", safeguard_issue_get_source (issue));
  write_place (issue, builder);
  safeguard_json_add_hinted (builder, "remedy", remedy);
  safeguard_json_add_text (builder, "nearest", safeguard_issue_get_nearest (issue));
}

void
safeguard_door_write_issue (gpointer issue, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  write_issue (issue, builder);
  if (safeguard_issue_get_hides_words (issue))
    safeguard_json_add_boolean (builder, "hides_words", TRUE);
  safeguard_json_end_object (builder);
}

static void
add_versions (SafeguardCatalogue *catalogue, SafeguardJson *builder)
{
  safeguard_json_add_text (builder, "library_version", safeguard_get_version ());
  safeguard_json_add_text (builder, "packs_version",
                           catalogue != NULL ? safeguard_catalogue_get_packs_version (catalogue)
                                             : NULL);
}

void
safeguard_door_add_version (SafeguardCatalogue *catalogue, SafeguardJson *builder)
{
  safeguard_newest_write (NULL, catalogue, builder);
  add_versions (catalogue, builder);
}

void
safeguard_door_write_error (SafeguardCatalogue *catalogue,
                            const GError *error,
                            SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  write_issue (safeguard_error_peek_issue (error), builder);
  add_versions (catalogue, builder);
  safeguard_json_end_object (builder);
}

/* "says" of every area; where two are compared, each may have one. */
static char *
join_notices (const GPtrArray *stand_ins)
{
  g_autoptr (GStrvBuilder) notices = g_strv_builder_new ();

  for (guint i = 0; i < stand_ins->len; i++)
    g_strv_builder_add (notices, safeguard_policy_get_notice (g_ptr_array_index (stand_ins, i)));

  g_auto (GStrv) texts = g_strv_builder_end (notices);

  return g_strjoinv (" ", texts);
}

static gboolean
has_any (const GPtrArray *items)
{
  return items != NULL && items->len > 0;
}

/* What answered in place of arrangements in force. */
static void
write_stand_in (const GPtrArray *stand_ins, const SafeguardLayers *layers, SafeguardJson *builder)
{
  SafeguardDayNumber to = safeguard_layers_get_lapsed (layers);
  g_autofree char *until = to != 0 ? safeguard_day_number_to_iso (to) : NULL;
  g_autofree char *says = join_notices (stand_ins);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "area", safeguard_layers_get_asked (layers));
  safeguard_json_add_text (builder, "edition",
                           to != 0 ? safeguard_layers_get_edition (layers) : NULL);
  safeguard_json_add_text (builder, "until", until);
  safeguard_json_add_text (builder, "says", says);
  safeguard_json_end_object (builder);
}

/* Adds "lapsed" and "place", each for the first policy that it applies to. */
static void
add_stand_in (SafeguardJson *answer, const GPtrArray *stand_ins)
{
  const SafeguardLayers *lapsed = NULL;
  const SafeguardPlaceNote *place = NULL;

  for (guint i = 0; stand_ins != NULL && i < stand_ins->len; i++)
    {
      const SafeguardLayers *layers
          = safeguard_policy_peek_layers (g_ptr_array_index (stand_ins, i));

      if (lapsed == NULL && safeguard_layers_get_asked (layers) != NULL)
        lapsed = layers;
      if (place == NULL)
        place = safeguard_layers_get_place (layers);
    }
  if (lapsed != NULL)
    {
      safeguard_json_set_name (answer, "lapsed");
      write_stand_in (stand_ins, lapsed, answer);
    }
  if (place != NULL)
    {
      g_autofree char *notices = lapsed == NULL ? join_notices (stand_ins) : NULL;

      safeguard_door_write_place (place, notices != NULL ? notices : place->says, answer);
    }
}

/* A list of @issues as a member of the answer, if there are any. */
static void
add_issues (SafeguardJson *answer, const char *name, const GPtrArray *issues)
{
  if (!has_any (issues))
    return;
  safeguard_json_begin_list (answer, name);
  for (guint i = 0; i < issues->len; i++)
    safeguard_door_write_issue (g_ptr_array_index (issues, i), answer);
  safeguard_json_end_array (answer);
}

/* The picture that was asked for, or why there is none: that costs nobody the answer. */
static void
add_picture (SafeguardJson *answer, const SafeguardRequest *request)
{
  g_autofree char *why = NULL;

  if (request->picture != NULL)
    {
      safeguard_json_add_text (answer, "svg", request->picture);
      return;
    }
  if (safeguard_request_type_find_kind (request->verb) != NULL)
    why = g_strdup ("there is no picture, because this answer has no timescales to draw");
  else
    why = g_strdup_printf ("there is no picture for the '%s' request", request->verb);
  safeguard_json_add_text (answer, "no_svg", why);
}

/* Adds to @answer, which is an object, "lapsed" where something stood in, "taken" where it
 * rests on people's own words, "left_out" where it is silent on facts that nobody knows,
 * "cut_short" where on lines that were not written to their end, "unread" where the request has
 * keys that are of other verbs, and "danger" that stands in what it is silent on. */
static void
end_answer (SafeguardJson *answer, const SafeguardRequest *request, SafeguardCatalogue *catalogue)
{
  const SafeguardAnswerContext context = safeguard_request_get_answer_context (request);
  g_autofree char *old_rules = safeguard_answer_context_describe_old_rules (&context);

  add_stand_in (answer, request->stand_ins);
  if (old_rules != NULL)
    safeguard_json_add_text (answer, "old_rules", old_rules);
  safeguard_request_write_taken (request, answer);
  add_issues (answer, "left_out", request->left_out);
  add_issues (answer, "cut_short", request->cut);
  if (safeguard_issue_log_get_n_issues (request->unread) > 0)
    {
      g_autoptr (GListModel) unread = safeguard_issue_log_to_list (request->unread);

      safeguard_json_add_list (answer, "unread", unread, safeguard_door_write_issue);
    }
  if (request->danger.is_named)
    {
      safeguard_json_set_name (answer, "danger");
      safeguard_danger_write (&request->danger, answer);
    }
  if (request->draws)
    add_picture (answer, request);
  safeguard_newest_write (request->newest, catalogue, answer);
  add_versions (catalogue, answer);
}

SafeguardDangerWords *
safeguard_door_peek_danger_words (SafeguardDoor *self)
{
  return &self->danger;
}

gboolean
safeguard_door_allows_reading (SafeguardDoor *self, const SafeguardDocument *request)
{
  return safeguard_request_allows_reading (request, self->catalogue);
}

const SafeguardVocabulary *
safeguard_door_get_danger (SafeguardDoor *self)
{
  return safeguard_danger_words_get (&self->danger, TRUE);
}

const SafeguardVocabulary *
safeguard_door_get_danger_for (SafeguardDoor *self, const SafeguardDocument *request)
{
  return safeguard_danger_words_get (&self->danger, safeguard_door_allows_reading (self, request));
}

/* The id of one case among many, out of what was read of it. (transfer full) (nullable) */
static char *
find_id (const SafeguardRequest *request)
{
  const SafeguardNode *id = safeguard_node_get (request->input, "id");

  if (request->input_document == NULL || request->is_note)
    return safeguard_refusal_find_id (request->beside[0].bytes);

  return id != NULL && id->kind == SAFEGUARD_NODE_SCALAR ? g_strdup (id->text) : NULL;
}

/* A request while one catalogue answers it. */
typedef struct
{
  const char *text;
  const SafeguardAside *aside;
  SafeguardCatalogue *catalogue;
  SafeguardRequest read;
  GError *error;
  gboolean good;
} Asking;

static void
write_answer (gpointer item, SafeguardJson *answer)
{
  Asking *self = item;
  GCancellable *outer = safeguard_stop_begin (g_cancellable_get_current ());

  self->good = answer_verb (&self->read, answer, &self->error)
               && (self->aside->tables == NULL
                   || safeguard_request_list_stored_tables (&self->read, self->aside->tables,
                                                            &self->error));
  /* Stopped work may have given a wrong answer, or a wrong error. */
  if (!safeguard_stop_check (NULL))
    {
      g_clear_error (&self->error);
      self->good = safeguard_stop_check (&self->error);
    }
  safeguard_stop_end (outer);
  if (self->good)
    end_answer (answer, &self->read, self->catalogue);
}

static void
write_refusal (gpointer item, SafeguardJson *refusal)
{
  const Asking *self = item;
  const SafeguardRequest *read = &self->read;

  if (read->danger.is_named
      && (g_strcmp0 (read->verb, "search") == 0 || g_strcmp0 (read->verb, "record-add") == 0))
    {
      safeguard_refusal_begin (refusal, self->catalogue, self->error);
      safeguard_json_set_name (refusal, "danger");
      safeguard_danger_write (&read->danger, refusal);
    }
  /* Cases by which policies are compared are of any year, and nobody waits for the police. */
  else if ((read->verb == NULL || !g_str_has_prefix (read->verb, "policy-"))
           && !g_error_matches (self->error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_STOPPED))
    safeguard_refusal_begin_with_danger (read->door, self->catalogue, self->error, self->text,
                                         strlen (self->text), self->aside, refusal);
  else
    safeguard_refusal_begin (refusal, self->catalogue, self->error);
  /* Of an area that was read in part what is refused as unknown may not have been read. */
  if (read->in_part != NULL)
    safeguard_edition_write_in_part (
        safeguard_layers_get_own (safeguard_policy_peek_layers (read->in_part)), refusal);
  add_stand_in (refusal, read->stand_ins);
}

/* @malformed says why @aside has no request; else it is NULL. */
static gpointer
answer_by (SafeguardDoor *self,
           SafeguardNewest *newest,
           const char *request,
           const GError *malformed,
           const SafeguardAside *aside,
           const SafeguardAnswerFormat *format,
           GError **error)
{
  Asking asking
      = {.text = request,
         .aside = aside,
         .catalogue = newest->set_aside != NULL ? safeguard_catalogue_peek_newest (self->catalogue)
                                                : self->catalogue,
         .error = malformed != NULL ? g_error_copy (malformed) : NULL};
  SafeguardRequest *read = &asking.read;
  gpointer answer = NULL;

  asking.good = safeguard_request_read (read, asking.catalogue, aside->request, &asking.error);
  read->door = self;
  read->newest = newest;
  read->beside = aside->beside;
  read->n_beside = aside->n_beside;
  read->progress = aside->progress;
  read->progress_data = aside->progress_data;
  read->headline = aside->headline;
  read->first_screen = aside->first_screen;
  read->found = aside->found;
  read->due_list = aside->due_list;
  read->lacks_overlay = aside->lacks_overlay;
  read->is_fed = aside->is_fed;
  read->record_files = aside->record_files;
  if (asking.good)
    {
      safeguard_request_apply_defaults (read, aside);
      answer = format->make (write_answer, &asking, error);
    }
  if (aside->id != NULL)
    *aside->id = find_id (read);
  if (!asking.good)
    {
      /* What was begun is no answer. */
      g_clear_pointer (&answer, format->free);
      g_clear_error (error);
      answer = format->make (write_refusal, &asking, error);
      if (aside->refusal != NULL)
        *aside->refusal = g_steal_pointer (&asking.error);
    }
  safeguard_request_clear (read);
  g_clear_error (&asking.error);

  return answer;
}

/* No pin hides danger: where only the newest packs see it, they answer. */
gpointer
safeguard_door_answer_as (SafeguardDoor *self,
                          const char *request,
                          const SafeguardAside *aside,
                          const SafeguardAnswerFormat *format,
                          GError **error)
{
  g_auto (SafeguardNewest) newest = {0};
  g_autoptr (GError) malformed = NULL;
  g_autoptr (SafeguardDocument) document
      = aside->request != NULL ? safeguard_document_ref (aside->request)
                               : safeguard_document_read_request (request, &malformed);
  SafeguardAside read = *aside;

  read.request = document;
  safeguard_newest_ask (&newest, self, &read);

  gpointer answer = answer_by (self, &newest, request, malformed, &read, format, error);

  if (!newest.misses_danger)
    return answer;
  g_clear_pointer (&answer, format->free);
  g_clear_error (error);
  if (aside->id != NULL)
    g_clear_pointer (aside->id, g_free);
  g_clear_error (aside->refusal);
  safeguard_newest_take_over (&newest, self->catalogue);

  return answer_by (self, &newest, request, malformed, &read, format, error);
}

static gpointer
make_text (SafeguardWriteItem write, gpointer item, GError **error)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new ();

  write (item, json);

  return safeguard_json_to_text (json);
}

static gpointer
make_line (SafeguardWriteItem write, gpointer item, GError **error)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  write (item, json);

  return safeguard_json_to_text (json);
}

char *
safeguard_door_answer_in_a_line (SafeguardDoor *self,
                                 const char *request,
                                 const SafeguardAside *aside)
{
  static const SafeguardAnswerFormat line = {make_line, g_free};

  return safeguard_door_answer_as (self, request, aside, &line, NULL);
}

/**
 * safeguard_door_answer:
 * @self: a door
 * @request: a request, as JSON text in UTF-8
 *
 * Answers a request. What can be asked and what is answered is in the manual of
 * the JSON door; the answer to a request that cannot be answered is
 * `{"error": {...}}`, with a stable code, the place and the remedy.
 *
 * If the thread's current [class@Gio.Cancellable] is cancelled, the work stops
 * and the error's code is `stopped`.
 *
 * Returns: (transfer full): the answer, as JSON text
 *
 * Since: 1.0
 */
char *
safeguard_door_answer (SafeguardDoor *self, const char *request)
{
  g_return_val_if_fail (SAFEGUARD_IS_DOOR (self) && self->catalogue != NULL, NULL);
  g_return_val_if_fail (request != NULL, NULL);

  static const SafeguardAnswerFormat text = {make_text, g_free};
  /* A malformed request is read again, for its error. */
  g_autoptr (SafeguardDocument) document = safeguard_document_read_request (request, NULL);
  const SafeguardAside aside = {.request = document};

  if (document != NULL
      && g_strcmp0 (safeguard_node_say (safeguard_document_get_root (document), "compact"), "true")
             == 0)
    return safeguard_door_answer_in_a_line (self, request, &aside);

  return safeguard_door_answer_as (self, request, &aside, &text, NULL);
}
