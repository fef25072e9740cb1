/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Identifies a file as the census, SSDA903, an Annex A list or a council's own table. */
#include "safeguard-case-sources-private.h"

#define OPEN SAFEGUARD_CASE_KEEPS_OPEN
#define LATEST SAFEGUARD_CASE_KEEPS_LATEST

static const SafeguardCaseSourceEntry sources[] = {
#define SOURCE(id, name, population, reach, months, keeps, heading)                                \
  {name, population, SAFEGUARD_CASE_REACH_##reach, months, keeps, heading},
#include "safeguard-case-sources.def"
#undef SOURCE
};

const SafeguardCaseSourceEntry *
safeguard_case_file_get_source (const SafeguardCaseFile *self)
{
  return &sources[self->source];
}

gboolean
safeguard_case_file_is_empty (const SafeguardCaseFile *self)
{
  if (self->n_children > 0 || self->end_row > self->first_row || self->says_year)
    return FALSE;
  for (guint i = 0; i < SAFEGUARD_CASE_N_FIELDS; i++)
    if ((self->fields & SAFEGUARD_CASE_BIT (i)) != 0 && safeguard_case_field_is_event (i))
      return TRUE;

  return FALSE;
}

static gboolean
has_heading (const SafeguardCaseFile *self, const char *start)
{
  for (guint i = 0; i < self->understood->len; i += 2)
    {
      g_autofree char *heading = safeguard_case_name_strip (self->understood->pdata[i]);

      if (g_str_has_prefix (heading, start))
        return TRUE;
    }

  return FALSE;
}

/* A table with the headings of several lists is the council's own. */
static SafeguardCaseSource
find_list (const SafeguardCaseFile *self)
{
  SafeguardCaseSource found = SAFEGUARD_CASE_SOURCE_TABLE;

  if (!has_heading (self, "childuniqueid"))
    return found;
  for (guint i = 0; i < G_N_ELEMENTS (sources); i++)
    {
      if (sources[i].heading == NULL || !has_heading (self, sources[i].heading))
        continue;
      if (found != SAFEGUARD_CASE_SOURCE_TABLE)
        return SAFEGUARD_CASE_SOURCE_TABLE;
      found = (SafeguardCaseSource)i;
    }

  return found;
}

void
safeguard_case_file_identify (SafeguardCaseFile *self)
{
  if (self->source != SAFEGUARD_CASE_SOURCE_TABLE)
    return;
  if (!self->is_return)
    self->source = find_list (self);
  else if ((self->fields & SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_REFERRAL)) != 0)
    self->source = SAFEGUARD_CASE_SOURCE_CENSUS;
  else
    self->source = SAFEGUARD_CASE_SOURCE_SSDA903;
}
