/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares advice from pinned packs with the newest packs' advice about the same child. */
#include "safeguard-newest-private.h"

#include "safeguard-request-defaults-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-request-record-private.h"
#include "safeguard-request-types-private.h"
#include "safeguard-stored-input-private.h"

void
safeguard_newest_clear (SafeguardNewest *self)
{
  g_free (self->headline);
  g_free (self->duty);
  g_free (self->differs);
  g_free (self->set_aside);
}

static const char *
find_duty (SafeguardRuling *result)
{
  SafeguardRuling *ruling = safeguard_ruling_peek_shown (result);
  SafeguardDuty *duty = SAFEGUARD_IS_LEVEL_RULING (ruling)
                            ? safeguard_level_ruling_get_duty (SAFEGUARD_LEVEL_RULING (ruling))
                            : NULL;

  return duty != NULL ? safeguard_duty_get_id (duty) : NULL;
}

/* An invalid request is reported when the pinned packs evaluate it next. */
static void
evaluate (SafeguardNewest *self, SafeguardRequest *request)
{
  const SafeguardRecordKind *kind = safeguard_request_type_find_kind (request->verb);

  /* A stored record is compared with the newest packs when it is evaluated. */
  if (kind == NULL || !kind->is_of_child || safeguard_request_has_stored_input (request))
    return;
  request->spares = request->leaves_out && kind->spares;
  if (!safeguard_request_read_input (request, kind->keys, NULL)
      || request->input->kind == SAFEGUARD_NODE_LIST)
    return;

  g_autoptr (GDateTime) at = safeguard_moment_to_clock (&request->at);
  g_autoptr (GError) error = NULL;
  SafeguardSubject subject = {.request = request,
                              .record = request->input,
                              .question = request->root,
                              .policy = NULL,
                              .at = at};
  g_autoptr (SafeguardRuling) ruling = safeguard_subject_judge (&subject, kind, &error);
  g_autoptr (SafeguardPolicy) policy = subject.policy;

  if (ruling == NULL)
    return;

  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (ruling);

  self->headline = g_strdup (safeguard_summary_get_headline (summary));
  self->duty = g_strdup (find_duty (ruling));
  self->urgency = safeguard_summary_get_urgency (summary);
  self->misses_danger = safeguard_summary_is_danger (summary);
}

void
safeguard_newest_ask (SafeguardNewest *self, SafeguardDoor *door, const SafeguardAside *aside)
{
  SafeguardCatalogue *newest
      = safeguard_catalogue_peek_newest (safeguard_door_peek_catalogue (door));
  SafeguardRequest read;

  if (newest == NULL)
    return;
  if (safeguard_request_read (&read, newest, aside->request, NULL))
    {
      safeguard_request_apply_defaults (&read, aside);
      read.door = door;
      read.beside = aside->beside;
      read.n_beside = aside->n_beside;
      evaluate (self, &read);
    }
  safeguard_request_clear (&read);
}

void
safeguard_newest_compare (SafeguardNewest *self, SafeguardRuling *ruling)
{
  if (self->set_aside != NULL)
    ruling->by_newest = g_strdup (self->set_aside);
  if (self->set_aside != NULL || self->headline == NULL)
    return;

  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (ruling);
  /* Packs that do not say how soon are taken to say no more than "next". */
  SafeguardUrgency urgency = MAX (safeguard_summary_get_urgency (summary), SAFEGUARD_URGENCY_NEXT);
  gboolean is_danger = safeguard_summary_is_danger (summary);
  /* Older packs do not say reliably which service to ask for, so danger always gets the newest
   * advice too. */
  gboolean differs
      = is_danger ? self->misses_danger
                  : self->urgency > urgency
                        || (self->duty != NULL && g_strcmp0 (self->duty, find_duty (ruling)) != 0);

  self->misses_danger = self->misses_danger && !is_danger;
  if (differs)
    {
      self->differs
          = safeguard_phrase_fill ("summary-by-newest", "headline", self->headline, (char *)NULL);
      ruling->by_newest = g_strdup (self->differs);
    }
}

void
safeguard_newest_take_over (SafeguardNewest *self, SafeguardCatalogue *pinned)
{
  g_clear_pointer (&self->differs, g_free);
  self->set_aside
      = safeguard_phrase_fill ("summary-pin-set-aside", "version",
                               safeguard_catalogue_get_packs_version (pinned), (char *)NULL);
}

void
safeguard_newest_write (const SafeguardNewest *self,
                        SafeguardCatalogue *catalogue,
                        SafeguardJson *builder)
{
  const char *set_aside = self != NULL ? self->set_aside : NULL;
  const char *notice = catalogue != NULL ? safeguard_catalogue_get_pin_notice (catalogue) : NULL;

  if (notice == NULL && set_aside == NULL)
    return;
  safeguard_json_set_name (builder, "pinned");
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "says", set_aside != NULL ? set_aside : notice);
  safeguard_json_add_text (builder, "newest_say", self != NULL ? self->differs : NULL);
  safeguard_json_add_boolean (builder, "set_aside", set_aside != NULL);
  safeguard_json_end_object (builder);
}
