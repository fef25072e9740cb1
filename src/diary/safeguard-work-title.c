/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives a calendar event a title that does not say what happened to the child. */
#include "safeguard-work-title-private.h"

#include <string.h>

#include "safeguard-step-wording-private.h"

/* The title that lists @name in a @section of calendar-titles.yaml, or NULL. */
static const char *
find_listed (const char *section, const char *name)
{
  static SafeguardDocument *defaults;
  const SafeguardNode *titles
      = safeguard_step_defaults_load ("/org/safeguard/defaults/calendar-titles.yaml", &defaults);

  SAFEGUARD_NODE_FOREACH (title, safeguard_node_get (titles, section))
    if (safeguard_node_list_has (title, name))
      return title->key;

  return NULL;
}

const char *
safeguard_work_title_find (const char *id)
{
  /* An id is a step, then any part or subject after "/", and then the entry that started it after
   * "@". */
  g_autofree char *part = g_strndup (id, strcspn (id, "@"));
  g_autofree char *step = g_strndup (part, strcspn (part, "/"));
  const char *title = find_listed ("tasks", part);

  if (title == NULL)
    title = find_listed ("tasks", step);
  if (title != NULL)
    return title;

  g_auto (GStrv) words = g_strsplit (step, "-", -1);

  for (guint i = g_strv_length (words); title == NULL && i-- > 0;)
    title = find_listed ("words", words[i]);

  return title != NULL ? title : "Task";
}
