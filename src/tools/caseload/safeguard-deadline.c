/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A duty towards one child in a caseload, with its due date, team and worker. */
#include "safeguard-caseload-private.h"

/**
 * SafeguardDeadline:
 *
 * A duty towards one child in a [class@Caseload], with its due date.
 *
 * A deadline is immutable and may be shared between threads.
 *
 * Since: 1.1
 */
struct _SafeguardDeadline
{
  GObject parent_instance;

  char *child;
  char *team, *worker;
  SafeguardCaseDuty duty;
};

G_DEFINE_FINAL_TYPE (SafeguardDeadline, safeguard_deadline, G_TYPE_OBJECT)

static void
safeguard_deadline_finalize (GObject *object)
{
  SafeguardDeadline *self = SAFEGUARD_DEADLINE (object);

  g_free (self->child);
  g_free (self->team);
  g_free (self->worker);

  G_OBJECT_CLASS (safeguard_deadline_parent_class)->finalize (object);
}

static void
safeguard_deadline_class_init (SafeguardDeadlineClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_deadline_finalize;
}

static void
safeguard_deadline_init (SafeguardDeadline *self)
{
}

SafeguardDeadline *
safeguard_deadline_new (const char *child,
                        const SafeguardCaseHolder *holder,
                        const SafeguardCaseDuty *duty)
{
  SafeguardDeadline *self = g_object_new (SAFEGUARD_TYPE_DEADLINE, NULL);

  self->child = g_strdup (child);
  self->team = holder != NULL ? g_strdup (holder->team) : NULL;
  self->worker = holder != NULL ? g_strdup (holder->worker) : NULL;
  self->duty = *duty;

  return self;
}

/**
 * safeguard_deadline_get_child:
 * @self: a deadline
 *
 * Gets the child's ID, as it appears in the files.
 *
 * Returns: (transfer none): the ID
 *
 * Since: 1.1
 */
const char *
safeguard_deadline_get_child (SafeguardDeadline *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DEADLINE (self), NULL);

  return self->child;
}

/**
 * safeguard_deadline_get_team:
 * @self: a deadline
 *
 * Gets the child's allocated team. If the files give more than one, this is the team for the latest
 * open case.
 *
 * Returns: (transfer none) (nullable): the team as it appears in the files, or %NULL if none is
 *   given
 *
 * Since: 1.2
 */
const char *
safeguard_deadline_get_team (SafeguardDeadline *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DEADLINE (self), NULL);

  return self->team;
}

/**
 * safeguard_deadline_get_worker:
 * @self: a deadline
 *
 * Gets the child's allocated worker. If the files give more than one, this is the worker for the
 * latest open case.
 *
 * Returns: (transfer none) (nullable): the worker as named in the files, or %NULL if none is given
 *
 * Since: 1.2
 */
const char *
safeguard_deadline_get_worker (SafeguardDeadline *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DEADLINE (self), NULL);

  return self->worker;
}

/**
 * safeguard_deadline_get_id:
 * @self: a deadline
 *
 * Gets the id of the duty.
 *
 * Returns: (transfer none): the id, such as "plan-review"
 *
 * Since: 1.1
 */
const char *
safeguard_deadline_get_id (SafeguardDeadline *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DEADLINE (self), NULL);

  return safeguard_case_duty_get_id (self->duty.kind);
}

/**
 * safeguard_deadline_get_name:
 * @self: a deadline
 *
 * Gets the display name of the duty.
 *
 * Returns: (transfer none): the name, such as "Review conference"
 *
 * Since: 1.1
 */
const char *
safeguard_deadline_get_name (SafeguardDeadline *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DEADLINE (self), NULL);

  return safeguard_case_duty_get_name (self->duty.kind);
}

/**
 * safeguard_deadline_get_state:
 * @self: a deadline
 *
 * Gets the state of the deadline at the end of the reporting period.
 *
 * Returns: (transfer none): "running" or "overdue"
 *
 * Since: 1.1
 */
const char *
safeguard_deadline_get_state (SafeguardDeadline *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DEADLINE (self), NULL);

  return safeguard_case_state_get_id (self->duty.state);
}

/**
 * safeguard_deadline_get_started_day:
 * @self: a deadline
 *
 * Gets the date from which the timescale is counted.
 *
 * Returns: (transfer full) (nullable): a new date
 *
 * Since: 1.1
 */
GDate *
safeguard_deadline_get_started_day (SafeguardDeadline *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DEADLINE (self), NULL);

  return self->duty.from != 0 ? safeguard_day_number_to_date (self->duty.from) : NULL;
}

/**
 * safeguard_deadline_get_due_day:
 * @self: a deadline
 *
 * Gets the due date, which is the last date on which the duty can be completed on time.
 *
 * Returns: (transfer full) (nullable): a new date
 *
 * Since: 1.1
 */
GDate *
safeguard_deadline_get_due_day (SafeguardDeadline *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_DEADLINE (self), NULL);

  return self->duty.due != 0 ? safeguard_day_number_to_date (self->duty.due) : NULL;
}
