/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits the model's review steps around an area's own. Each step of a review is a unit. A step is a
 * timescale that names its stage. */
#include "safeguard-model-private.h"

/* An area's timescale with the id of a step replaces that step, and belongs to the same stage. */
static void
pass_on_stage (SafeguardModelFit *self, const SafeguardNode *step)
{
  const SafeguardNode *stage = safeguard_node_get (step, "stage");
  g_autofree char *path = g_strconcat ("timescales.", step->key, NULL);
  guint layer = 0;
  const SafeguardNode *own = stage != NULL ? safeguard_model_find_local (self, path, &layer) : NULL;
  SafeguardAmendment *amendment;

  if (own == NULL || own->kind != SAFEGUARD_NODE_MAP || safeguard_node_get (own, "stage") != NULL
      || safeguard_node_get (own, "off") != NULL)
    return;

  SafeguardNode *copy = safeguard_model_amend_local (self, layer, path, &amendment);

  safeguard_amendment_set (amendment, copy, "stage", stage);
}

void
safeguard_model_fit_reviews (SafeguardModelFit *self)
{
  const SafeguardNode *timescales = safeguard_model_find (self, "timescales");

  safeguard_model_yield_each (self, "reviews.procedure.acts");
  SAFEGUARD_NODE_FOREACH (step, timescales)
    pass_on_stage (self, step);
}
