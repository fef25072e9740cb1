/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-proceeding-private.h"

#include <string.h>
#include "safeguard-organisation-private.h"
#include "safeguard-handle-events-private.h"
#include "safeguard-planned-acts-private.h"

#define MAX_PARTIES 200

/**
 * SafeguardProceeding:
 *
 * What happened in one matter that goes through a procedure: a review of a serious
 * incident, a dispute. It has an id of its own and a kind, names the agencies that
 * take part, and holds events, the acts of the procedure.
 *
 * It takes whatever happened: late, out of order, by the wrong body, after the
 * matter was closed. The ruling says what it counts for. Refused is an act that the
 * procedure does not know, an agency, body or role that no pack knows, a stage that
 * does not exist.
 *
 * This is the sealed base of the records of the rooms. Its thread rule is
 * that of [class@Record].
 *
 * Since: 1.0
 */
G_DEFINE_ABSTRACT_TYPE (SafeguardProceeding, safeguard_proceeding, SAFEGUARD_TYPE_RECORD)

static void
safeguard_proceeding_finalize (GObject *object)
{
  SafeguardProceeding *self = SAFEGUARD_PROCEEDING (object);

  g_clear_pointer (&self->procedure, safeguard_procedure_unref);
  g_free (self->id);
  g_free (self->kind);
  g_strfreev (self->parties);

  G_OBJECT_CLASS (safeguard_proceeding_parent_class)->finalize (object);
}

/* What else belongs to the event is a JSON object; the stage that it names must exist. */
static gboolean
check_payload (SafeguardProceeding *self,
               SafeguardEvent *event,
               const SafeguardActRule *act,
               GError **error)
{
  const SafeguardNode *payload = safeguard_event_peek_payload (event, error);

  if (payload == NULL)
    return FALSE;
  if (strcmp (act->id, SAFEGUARD_EVENT_INFORMATION_REQUESTED) == 0)
    return safeguard_returns_check_request (payload, error);
  if (act->role != SAFEGUARD_ACT_ESCALATES)
    return TRUE;

  const char *to = safeguard_event_peek_particular (event, "to");

  if (to == NULL || safeguard_procedure_get_n_stages (self->procedure) == 0)
    return TRUE;

  return safeguard_procedure_read_stage (self->procedure, to) != SAFEGUARD_NO_STAGE
         || safeguard_procedure_understand_stage (self->procedure, to, error) != SAFEGUARD_NO_STAGE;
}

static gboolean
safeguard_proceeding_accepts_event (SafeguardRecord *record, SafeguardEvent *event, GError **error)
{
  SafeguardProceeding *self = SAFEGUARD_PROCEEDING (record);
  const char *by = safeguard_event_get_by (event);

  /* A binding can make an object of the type that no constructor of ours has seen. */
  g_return_val_if_fail (self->procedure != NULL, FALSE);

  const char *type = safeguard_event_get_event_type (event);
  int act = safeguard_procedure_understand_act (self->procedure, type, NULL);

  if (act == SAFEGUARD_NO_ACT)
    {
      if (safeguard_procedure_peek_planned_act (self->procedure, type) != NULL)
        return TRUE;
      safeguard_procedure_reject_act (self->procedure, type, record, error);
      return FALSE;
    }

  const SafeguardActRule *rule = safeguard_procedure_get_act (self->procedure, (guint)act);
  /* Any agency can be asked for a return, under any name. */
  gboolean is_by_anyone
      = rule->by[0] == NULL && strcmp (rule->id, SAFEGUARD_EVENT_INFORMATION_RECEIVED) == 0;

  if (by != NULL && !is_by_anyone && !record->accepts_any_name
      && !safeguard_actors_check_name (safeguard_procedure_peek_actors (self->procedure), by,
                                       error))
    return FALSE;

  return check_payload (self, event, rule, error);
}

static SafeguardAnswer
safeguard_proceeding_read_danger (SafeguardRecord *record, const char *text)
{
  const SafeguardProcedure *procedure = SAFEGUARD_PROCEEDING (record)->procedure;

  return procedure != NULL ? safeguard_procedure_read_danger (procedure, text)
                           : SAFEGUARD_ANSWER_UNDETERMINED;
}

static void
safeguard_proceeding_class_init (SafeguardProceedingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_proceeding_finalize;
  ((SafeguardRecordClass *)klass)->accepts_event = safeguard_proceeding_accepts_event;
  ((SafeguardRecordClass *)klass)->read_danger = safeguard_proceeding_read_danger;
}

static void
safeguard_proceeding_init (SafeguardProceeding *self)
{
  self->parties = g_new0 (char *, 1);
}

static gboolean
check_label (const char *label, const char *what, GError **error)
{
  if (!g_utf8_validate (label, -1, NULL))
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_NOT_UTF8, NULL, NULL, "the %s is not valid UTF-8",
                           what);
      return FALSE;
    }
  if (*label == '\0')
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL, "the %s is empty", what);
      return FALSE;
    }

  return TRUE;
}

static char **
find_parties (const SafeguardActors *actors,
              const char *const *parties,
              gboolean accepts_any,
              GError **error)
{
  g_autoptr (GPtrArray) found = g_ptr_array_new ();
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const char *twice = NULL;

  if (g_strv_length ((char **)parties) > MAX_PARTIES)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                           "there can be up to %d parties", MAX_PARTIES);
      return NULL;
    }
  for (guint i = 0; parties[i] != NULL; i++)
    {
      g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (actors, parties[i]);
      const char *id = who->agency != NULL ? who->agency : parties[i];

      if ((!accepts_any || *who->name == '\0')
          && !safeguard_organisation_check (who, actors, error))
        return NULL;
      if (!g_hash_table_add (seen, g_strdup (who->is_general ? id : who->key)))
        twice = id;
      g_ptr_array_add (found, (gpointer)id);
    }
  /* Two of one agency may disagree; beside others it would be counted as two. */
  if (twice != NULL && found->len > 2)
    {
      g_autofree char *message = g_strdup_printf ("the party '%.80s' is listed twice", twice);
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_WRONG_VALUE, NULL, message, "List each party once.");

      safeguard_error_set_issue (error, issue);
      return NULL;
    }
  g_ptr_array_add (found, NULL);

  return g_strdupv ((char **)found->pdata);
}

gboolean
safeguard_proceeding_set_up (SafeguardProceeding *self,
                             SafeguardProcedure *procedure,
                             const char *id,
                             const char *kind,
                             const char *const *parties,
                             GError **error)
{
  char **found;

  if (!check_label (id, "id", error) || !check_label (kind, "kind", error))
    return FALSE;
  if (parties != NULL)
    {
      found = find_parties (safeguard_procedure_peek_actors (procedure), parties,
                            SAFEGUARD_RECORD (self)->accepts_any_name, error);
      if (found == NULL)
        return FALSE;
      g_strfreev (self->parties);
      self->parties = found;
      /* Nobody disagrees alone: with one named, the others are not known. */
      self->parties_known = g_strv_length (found) > 1;
    }
  self->procedure = safeguard_procedure_ref (procedure);
  self->id = g_strdup (id);
  self->kind = g_strdup (kind);

  return TRUE;
}

gboolean
safeguard_proceeding_check_policy (SafeguardProceeding *self,
                                   SafeguardLayers *layers,
                                   GError **error)
{
  return safeguard_layers_check_same (layers, safeguard_procedure_peek_layers (self->procedure),
                                      error)
         || safeguard_record_fail (self, NULL, error);
}

void
safeguard_proceeding_copy (SafeguardProceeding *self, SafeguardProceeding *from)
{
  self->procedure = safeguard_procedure_ref (from->procedure);
  self->id = g_strdup (from->id);
  self->kind = g_strdup (from->kind);
  g_strfreev (self->parties);
  self->parties = g_strdupv (from->parties);
  self->parties_known = from->parties_known;
  self->parties_guessed = from->parties_guessed;
  self->n_other_parties = from->n_other_parties;
}

/**
 * safeguard_proceeding_get_id:
 * @self: a matter
 *
 * Gets the id by which the caller knows the matter.
 *
 * Returns: (transfer none): the id
 *
 * Since: 1.0
 */
const char *
safeguard_proceeding_get_id (SafeguardProceeding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_PROCEEDING (self), NULL);

  return self->id;
}

/**
 * safeguard_proceeding_get_kind:
 * @self: a matter
 *
 * Gets what kind of matter it is.
 *
 * Returns: (transfer none): the kind, such as "between-partners"
 *
 * Since: 1.0
 */
const char *
safeguard_proceeding_get_kind (SafeguardProceeding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_PROCEEDING (self), NULL);

  return self->kind;
}

/**
 * safeguard_proceeding_get_parties:
 * @self: a matter
 *
 * Gets the agencies that disagree, or take part.
 *
 * Returns: (transfer none) (array zero-terminated=1): the ids; empty if nobody was
 *   named
 *
 * Since: 1.0
 */
const char *const *
safeguard_proceeding_get_parties (SafeguardProceeding *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_PROCEEDING (self), NULL);

  return (const char *const *)self->parties;
}
