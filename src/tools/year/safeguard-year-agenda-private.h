/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-subjects-private.h"

/* The business of a group's next meeting. */

typedef enum
{
  SAFEGUARD_AGENDA_PLAN,
  SAFEGUARD_AGENDA_REVIEWS,
  SAFEGUARD_AGENDA_RISKS,
  SAFEGUARD_AGENDA_DISPUTES,
  SAFEGUARD_AGENDA_ACTIONS_DUE,
  SAFEGUARD_AGENDA_ACTIONS_WITHOUT_DAY,
  SAFEGUARD_AGENDA_AUDITS,
  SAFEGUARD_AGENDA_DECISIONS,
  SAFEGUARD_AGENDA_POLICIES,
  SAFEGUARD_AGENDA_STEPS,
  SAFEGUARD_AGENDA_TO_CONFIRM,
  SAFEGUARD_AGENDA_REFERRED,
  SAFEGUARD_AGENDA_MISSED,
  SAFEGUARD_AGENDA_FIGURES,
  SAFEGUARD_AGENDA_N_PARTS,
} SafeguardAgendaPart;

typedef struct
{
  const char *ref, *title, *who;
  SafeguardDayNumber due;
  const SafeguardCellPlace *at;
  const char *purpose;
  const char *steps; /* the open steps of its record, one sentence per line; or NULL */
} SafeguardAgendaItem;

typedef struct
{
  SafeguardYearAsked asked; /* with no owner */
  const char *body;
  gboolean is_first;
  SafeguardDayNumber last, next; /* next is 0 if no meeting is planned */
  SafeguardDayNumber until;      /* the next meeting, or otherwise four weeks ahead */
  SafeguardDayNumber following;  /* the meeting after the next, or 0 */
  gboolean has_met;              /* otherwise @last is only the start of the records */
  SafeguardYearMeeting meeting;  /* the next one, or all zeros */
  GArray *items[SAFEGUARD_AGENDA_N_PARTS];
  GPtrArray *owned;
} SafeguardAgenda;

SafeguardAgenda safeguard_agenda_find (const SafeguardYearAsked *asked);
/* Fills the part that safeguard_agenda_find() leaves empty, because the summary does not need it.
 */
void safeguard_agenda_find_missing_figures (SafeguardAgenda *self);
void safeguard_agenda_clear (SafeguardAgenda *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardAgenda, safeguard_agenda_clear)

/* Adds the business that comes from the checklists of the stored records in @records. */
void safeguard_agenda_add_stored (SafeguardAgenda *self, const SafeguardYearRecords *records);
/* Adds an item if @stored is a fund that is forecast to be overspent. */
void safeguard_agenda_add_overspend (SafeguardAgenda *self, const SafeguardYearStored *stored);

/* Takes @text, which then lasts as long as the agenda. */
static inline const char *
safeguard_agenda_keep (SafeguardAgenda *self, char *text)
{
  g_ptr_array_add (self->owned, text);

  return text;
}
