/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-escalation-private.h"

#include <string.h>

/**
 * SafeguardDispute:
 *
 * What happened in a disagreement: who disagrees, and events such as "raised",
 * "responded", "escalated" (whose payload may name the stage: `{"to": "..."}`) or
 * "resolved".
 *
 * Its thread rule is that of [class@Proceeding].
 *
 * Since: 1.0
 */
G_DEFINE_FINAL_TYPE (SafeguardDispute, safeguard_dispute, SAFEGUARD_TYPE_PROCEEDING)

static void
safeguard_dispute_finalize (GObject *object)
{
  g_clear_object (&SAFEGUARD_DISPUTE (object)->escalation);
  g_free (SAFEGUARD_DISPUTE (object)->about);
  g_free (SAFEGUARD_DISPUTE (object)->reading);

  G_OBJECT_CLASS (safeguard_dispute_parent_class)->finalize (object);
}

static SafeguardRecord *
safeguard_dispute_copy_as_known (SafeguardRecord *record, GDateTime *known)
{
  SafeguardDispute *copy = g_object_new (SAFEGUARD_TYPE_DISPUTE, NULL);

  copy->escalation = g_object_ref (SAFEGUARD_DISPUTE (record)->escalation);
  copy->about = g_strdup (SAFEGUARD_DISPUTE (record)->about);
  copy->reading = g_strdup (SAFEGUARD_DISPUTE (record)->reading);
  copy->subject = SAFEGUARD_DISPUTE (record)->subject;
  copy->events_from_note = SAFEGUARD_DISPUTE (record)->events_from_note;
  copy->was_found = SAFEGUARD_DISPUTE (record)->was_found;
  safeguard_proceeding_copy (SAFEGUARD_PROCEEDING (copy), SAFEGUARD_PROCEEDING (record));

  return SAFEGUARD_RECORD (copy);
}

static void
safeguard_dispute_class_init (SafeguardDisputeClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_dispute_finalize;
  ((SafeguardRecordClass *)klass)->copy_as_known = safeguard_dispute_copy_as_known;
}

static void
safeguard_dispute_init (SafeguardDispute *self)
{
}

static SafeguardDispute *
make (SafeguardEscalation *escalation,
      const SafeguardLadder *ladder,
      const char *id,
      const char *const *parties,
      gboolean accepts_any_name,
      GError **error)
{
  g_autoptr (SafeguardDispute) self = g_object_new (SAFEGUARD_TYPE_DISPUTE, NULL);

  self->escalation = g_object_ref (escalation);

  SAFEGUARD_RECORD (self)->accepts_any_name = accepts_any_name;

  return safeguard_proceeding_set_up (SAFEGUARD_PROCEEDING (self), ladder->procedure, id,
                                      ladder->kind, parties, error)
             ? g_steal_pointer (&self)
             : NULL;
}

SafeguardDispute *
safeguard_dispute_new_on (SafeguardEscalation *escalation,
                          const SafeguardLadder *ladder,
                          const char *id,
                          const char *const *parties,
                          GError **error)
{
  return make (escalation, ladder, id, parties, FALSE, error);
}

/**
 * safeguard_dispute_new:
 * @escalation: the ladders of the policy
 * @id: the id by which the caller knows the dispute
 * @kind: what kind of disagreement it is, such as "between-partners"
 * @parties: (nullable) (array zero-terminated=1): the agencies that disagree, such as
 *   "local-authority"; %NULL or none if that is not known
 * @error: return location for an error
 *
 * Makes the record of a dispute in which nothing has happened yet.
 *
 * Returns: (transfer full): the record, or %NULL with %SAFEGUARD_ERROR_UNKNOWN_KIND
 *   or %SAFEGUARD_ERROR_UNKNOWN_ACTOR, naming the nearest,
 *   %SAFEGUARD_ERROR_WRONG_VALUE if the id is empty or a party is named twice, or
 *   %SAFEGUARD_ERROR_NOT_UTF8
 *
 * Since: 1.0
 */
SafeguardDispute *
safeguard_dispute_new (SafeguardEscalation *escalation,
                       const char *id,
                       const char *kind,
                       const char *const *parties,
                       GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_ESCALATION (escalation) && escalation->layers != NULL, NULL);
  g_return_val_if_fail (id != NULL, NULL);
  g_return_val_if_fail (kind != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  const SafeguardLadder *ladder = safeguard_escalation_find (escalation, kind, error);

  return ladder != NULL ? safeguard_dispute_new_on (escalation, ladder, id, parties, error) : NULL;
}

static const SafeguardDisputeSubject *
read_subject (const char *name)
{
  return strlen (name) <= SAFEGUARD_WORDS_MAX_NAME_LENGTH ? safeguard_words_read_subject (name)
                                                          : NULL;
}

/* A reviewing officer or a conference chair may have a process of their own. */
static const SafeguardDisputeSubject *
find_subject_of_parties (const char *const *parties)
{
  for (guint i = 0; parties != NULL && parties[i] != NULL; i++)
    {
      const SafeguardDisputeSubject *subject = read_subject (parties[i]);

      if (subject != NULL && subject->id != NULL && subject->topic == SAFEGUARD_TOPIC_CHILD)
        return subject;
    }

  return NULL;
}

/* The ladder that it belongs to. Who the parties are is read with any ladder: all know the same. */
static const SafeguardLadder *
find_ladder (SafeguardEscalation *escalation,
             const char *id,
             const char *about,
             const char *const *parties,
             gboolean accepts_any_name,
             const SafeguardDisputeSubject **subject,
             GError **error)
{
  g_autoptr (SafeguardDispute) draft
      = make (escalation, escalation->no_ladder, id, parties, accepts_any_name, error);
  SafeguardParties known;

  if (draft == NULL)
    return NULL;
  safeguard_parties_count (&known,
                           safeguard_procedure_peek_actors (escalation->no_ladder->procedure),
                           safeguard_proceeding_get_parties (SAFEGUARD_PROCEEDING (draft)),
                           SAFEGUARD_PROCEEDING (draft)->parties_known);

  const char *matter
      = about != NULL ? safeguard_escalation_understand_matter (escalation, about) : NULL;

  if (matter == NULL)
    *subject = about != NULL ? read_subject (about) : find_subject_of_parties (parties);
  if (about == NULL && *subject != NULL)
    matter = safeguard_escalation_understand_matter (escalation, (*subject)->id);

  return safeguard_escalation_choose (escalation, matter, about != NULL || matter != NULL, &known,
                                      error);
}

/**
 * safeguard_dispute_new_about:
 * @escalation: the ladders of the policy
 * @id: the id by which the caller knows the dispute
 * @kind: (nullable): what kind of disagreement it is; %NULL to have the ladder found by what
 *   it is about and by who disagrees
 * @about: (nullable): what it is about, such as "threshold-decision"; %NULL if that is not known
 * @parties: (nullable) (array zero-terminated=1): the agencies that disagree, such as
 *   "local-authority"; %NULL or none if that is not known
 * @error: return location for an error
 *
 * Makes the record of a dispute, as [ctor@Dispute.new], for which the documents say which ladder
 * it belongs to. What no ladder covers is a dispute as well: the ruling says who is named for it.
 *
 * If the practitioners' and the partners' processes both fit, it uses the first, unless only the
 * second has stages. The result says which was assumed.
 *
 * Errors: as for [ctor@Dispute.new]; %SAFEGUARD_ERROR_UNKNOWN_KIND if several processes fit and
 * none can be assumed.
 *
 * Returns: (transfer full): the record
 *
 * Since: 1.1
 */
SafeguardDispute *
safeguard_dispute_new_about (SafeguardEscalation *escalation,
                             const char *id,
                             const char *kind,
                             const char *about,
                             const char *const *parties,
                             GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_ESCALATION (escalation) && escalation->layers != NULL, NULL);
  g_return_val_if_fail (id != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return safeguard_dispute_make_about (escalation, id, kind, about, parties, FALSE, error);
}

SafeguardDispute *
safeguard_dispute_make_about (SafeguardEscalation *escalation,
                              const char *id,
                              const char *kind,
                              const char *about,
                              const char *const *parties,
                              gboolean accepts_any_name,
                              GError **error)
{
  const SafeguardDisputeSubject *subject = NULL;
  const SafeguardLadder *ladder = kind != NULL ? safeguard_escalation_find (escalation, kind, error)
                                               : find_ladder (escalation, id, about, parties,
                                                              accepts_any_name, &subject, error);
  SafeguardDispute *self
      = ladder != NULL ? make (escalation, ladder, id, parties, accepts_any_name, error) : NULL;

  if (self == NULL)
    return NULL;
  if (about != NULL)
    self->about = g_strdup (safeguard_escalation_understand_matter (escalation, about));
  self->subject = subject;
  self->was_found = kind == NULL;

  return self;
}
