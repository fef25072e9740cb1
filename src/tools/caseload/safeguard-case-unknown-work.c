/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-unknown-work-private.h"

void
safeguard_unknown_work_add (GArray *list,
                            guint32 child,
                            SafeguardCaseDutyKind duty,
                            SafeguardUnknownReason reason)
{
  SafeguardUnknownWork work = {child, (guint8)duty, (guint8)reason};

  if (list != NULL)
    g_array_append_val (list, work);
}

static int
compare_work (gconstpointer a, gconstpointer b)
{
  const SafeguardUnknownWork *one = a, *two = b;

  if (one->child != two->child)
    return one->child < two->child ? -1 : 1;

  return one->duty != two->duty ? one->duty - two->duty : one->reason - two->reason;
}

void
safeguard_unknown_work_sort (GArray *list)
{
  SafeguardUnknownWork *work = (SafeguardUnknownWork *)(void *)list->data;
  guint n = 0;

  g_array_sort (list, compare_work);
  for (guint i = 0; i < list->len; i++)
    if (n == 0 || compare_work (&work[n - 1], &work[i]) != 0)
      work[n++] = work[i];
  g_array_set_size (list, n);
}

char *
safeguard_unknown_work_describe (const SafeguardUnknownWork *self)
{
  static const char *const reasons[] = {
      [SAFEGUARD_UNKNOWN_START] = "its start date is impossible or cannot be read",
      [SAFEGUARD_UNKNOWN_NOT_COVERED] = "the files do not show whether it was needed or done",
      [SAFEGUARD_UNKNOWN_LOST] = "it was open in an earlier file, but is not in the later ones",
      [SAFEGUARD_UNKNOWN_DOUBTED] = "a code or an earlier date is not known",
      [SAFEGUARD_UNKNOWN_RECORD] = "the child's record has tasks that could not be checked",
      [SAFEGUARD_UNKNOWN_TOO_LARGE]
      = "this ID has too many rows to check, and may be a placeholder",
  };

  return g_strdup_printf (
      "%s may be due, because %s.",
      self->duty != SAFEGUARD_CASE_DUTY_N ? safeguard_case_duty_get_name (self->duty) : "Work",
      reasons[self->reason]);
}
