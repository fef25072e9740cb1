/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-caseload-comparisons-private.h"

#include "safeguard-json-private.h"
#include "safeguard-ledger-private.h"

const SafeguardPublished *
safeguard_caseload_get_comparison (const SafeguardCaseload *self, SafeguardComparedArea which)
{
  if (which == SAFEGUARD_COMPARED_REGION)
    return self->region;
  for (guint i = 0; i < self->published->len; i++)
    {
      const SafeguardPublished *figures = self->published->pdata[i];
      gboolean is_authority = *figures->region != '\0';

      if (is_authority == (which == SAFEGUARD_COMPARED_AUTHORITY))
        return figures;
    }

  return NULL;
}

const SafeguardPublished *
safeguard_caseload_find_comparison (const SafeguardCaseload *self,
                                    SafeguardComparedArea which,
                                    SafeguardMeasureKind kind)
{
  const SafeguardPublished *figures = safeguard_caseload_get_comparison (self, which);

  return figures != NULL && figures->tally.denominators[kind] > 0 ? figures : NULL;
}

const SafeguardPublished *
safeguard_caseload_get_nth_comparison (const SafeguardCaseload *self, guint n)
{
  if (n < self->published->len)
    return self->published->pdata[n];

  return n == self->published->len ? self->region : NULL;
}

void
safeguard_published_write_figure (const SafeguardPublished *figures,
                                  SafeguardMeasureKind kind,
                                  SafeguardJson *builder)
{
  g_autofree char *year = safeguard_financial_year_to_text (figures->year);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "of", figures->name);
  safeguard_json_add_text (builder, "year", year);
  safeguard_json_add_integer (builder, "numerator", figures->tally.numerators[kind]);
  safeguard_json_add_integer (builder, "denominator", figures->tally.denominators[kind]);
  safeguard_json_end_object (builder);
}

void
safeguard_published_add_region_figure (const SafeguardPublished *region,
                                       SafeguardMeasureKind kind,
                                       SafeguardJson *builder)
{
  if (region == NULL)
    return;
  safeguard_json_set_name (builder, "region_figure");
  safeguard_published_write_figure (region, kind, builder);
}
