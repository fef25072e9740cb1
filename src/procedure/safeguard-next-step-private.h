/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* A form whose schema is written when somebody first reads it. */
typedef struct
{
  char *(*to_schema) (gpointer data);
  gpointer data;
  GDestroyNotify free_data;
} SafeguardStepForm;

/* A step with a form. It takes @form, and copies the stage, people and citations from @step.
 * @step and @clock may be NULL. */
SafeguardNextStep *safeguard_next_step_new_form (SafeguardNextStep *step,
                                                 const char *act,
                                                 const char *name,
                                                 SafeguardStepForm form,
                                                 SafeguardClock *clock);
/* Call it at most once, before the step is shared. @clock may be NULL. */
void safeguard_next_step_set_item (SafeguardNextStep *self, const char *id, SafeguardClock *clock);
