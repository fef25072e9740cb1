/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-caseload-private.h"

/**
 * SafeguardDeadline:
 *
 * What is owed to one child of a caseload, and by when.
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
 * Gets the id of the child, as the files have it.
 *
 * Returns: (transfer none): the id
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
 * Gets the team that works with the child: of several lists, that of the latest open case.
 *
 * Returns: (transfer none) (nullable): the team as the files have it, or %NULL if none names it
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
 * Gets who works with the child: of several lists, that of the latest open case.
 *
 * Returns: (transfer none) (nullable): the worker as the files have it, or %NULL if none names one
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
 * Gets what is owed.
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
 * Gets what is owed, as people call it.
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
 * Gets how it stands at the end of the year.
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
 * Gets the day from which it is counted.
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
 * Gets the last day on which it is in time.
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
