/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-way-strands-private.h"

#include <string.h>

#include "safeguard-finding-private.h"

static const struct
{
  const char *id, *name;
} kinds[SAFEGUARD_STRAND_N] = {
    [SAFEGUARD_STRAND_CONTACT] = {"contact", "Contact"},
    [SAFEGUARD_STRAND_EARLY_HELP] = {"early-help", "Early help"},
    [SAFEGUARD_STRAND_REFERRAL] = {"referral", "Referral"},
    [SAFEGUARD_STRAND_MOVED_IN] = {"transfer", "Moved in from another area"},
    [SAFEGUARD_STRAND_NEED_PLAN] = {"need-plan", "Child in need plan"},
    [SAFEGUARD_STRAND_ENQUIRY] = {"enquiry", "Section 47 enquiry"},
    [SAFEGUARD_STRAND_PLAN] = {"plan", "Child protection plan"},
    [SAFEGUARD_STRAND_CARE] = {"care", "Looked after"},
    [SAFEGUARD_STRAND_PLACEMENT] = {"placement", "Placement"},
    [SAFEGUARD_STRAND_POLICE_PROTECTION] = {"police-protection", "Police protection"},
    [SAFEGUARD_STRAND_PROTECTION_ORDER] = {"protection-order", "Emergency protection order"},
};

const char *
safeguard_strand_kind_get_name (SafeguardStrandKind kind)
{
  return kinds[kind].name;
}

/* --- strands */

void
safeguard_strand_free (gpointer data)
{
  SafeguardStrand *self = data;

  g_free (self->label);
  g_free (self);
}

SafeguardStrand *
safeguard_pathway_strand_at (const SafeguardPathway *self, guint place)
{
  return g_ptr_array_index (self->strands, place);
}

const SafeguardStrand *
safeguard_pathway_get_strand (const SafeguardPathway *self, guint place)
{
  return safeguard_pathway_strand_at (self, place);
}

guint
safeguard_pathway_find_strand (const SafeguardPathway *self, guint16 number)
{
  return number > 0 && number <= self->strands->len ? number - 1u : SAFEGUARD_NO_STRAND;
}

guint
safeguard_pathway_find_referral (const SafeguardPathway *self, guint place)
{
  while (place != SAFEGUARD_NO_STRAND
         && safeguard_pathway_strand_at (self, place)->kind != SAFEGUARD_STRAND_REFERRAL)
    place = safeguard_pathway_strand_at (self, place)->parent;

  return place;
}

guint
safeguard_pathway_find_day (const SafeguardPathway *self, SafeguardDayNumber day)
{
  guint from = 0, to = self->events->len;

  while (from < to)
    {
      guint middle = from + (to - from) / 2;

      if (g_array_index (self->events, SafeguardPathwayEvent, middle).at.day < day)
        from = middle + 1;
      else
        to = middle;
    }

  return from;
}

guint
safeguard_pathway_find_step (const SafeguardPathway *self, guint from, guint64 steps)
{
  for (guint i = from; i < self->events->len; i++)
    if ((self->block_steps[i / SAFEGUARD_EVENTS_PER_BLOCK] & steps) == 0)
      i += SAFEGUARD_EVENTS_PER_BLOCK - 1 - i % SAFEGUARD_EVENTS_PER_BLOCK;
    else if ((steps >> g_array_index (self->events, SafeguardPathwayEvent, i).step & 1) != 0)
      return i;

  return SAFEGUARD_NO_EVENT;
}

const SafeguardStrand *
safeguard_pathway_find_lasting (const SafeguardPathway *self, SafeguardStrandKind kind)
{
  SAFEGUARD_FOREACH_OPEN (i, self, kind)
  {
    const SafeguardStrand *strand = safeguard_pathway_strand_at (self, i);

    if (strand->to == 0 && !strand->dropped)
      return strand;
  }

  return NULL;
}

guint
safeguard_event_context_begin (SafeguardEventContext *context,
                               SafeguardStrandKind kind,
                               guint parent)
{
  SafeguardPathway *way = context->way;
  SafeguardStrand *strand = g_new0 (SafeguardStrand, 1);

  strand->kind = kind;
  strand->label = context->label != NULL
                      ? g_strdup (context->label)
                      : g_strdup_printf ("%s-%u", kinds[kind].id, way->numbers[kind] + 1);
  strand->number = (guint16)MIN (way->strands->len + 1, G_MAXUINT16);
  strand->parent = parent;
  strand->first_event = context->event;
  strand->last_event = SAFEGUARD_NO_EVENT;
  strand->from = context->at.day;
  g_ptr_array_add (way->strands, strand);
  context->strand = way->strands->len - 1;
  way->numbers[kind]++;
  g_array_append_val (way->open[kind], context->strand);
  if (kind == SAFEGUARD_STRAND_REFERRAL)
    {
      way->latest_referral = context->strand;
      if (!g_hash_table_contains (way->referrals, strand->label))
        g_hash_table_insert (way->referrals, strand->label, GUINT_TO_POINTER (context->strand + 1));
    }

  return context->strand;
}

void
safeguard_event_context_end (SafeguardEventContext *context, guint place)
{
  SafeguardStrand *strand = safeguard_pathway_strand_at (context->way, place);

  if (strand->to != 0)
    return;
  strand->to = context->at.day;
  strand->ended_by = context->entry->id;
  strand->last_event = context->event;
}

SafeguardCaseRow *
safeguard_event_context_add_row (SafeguardEventContext *context,
                                 SafeguardCaseKind kind,
                                 guint strand)
{
  SafeguardPathway *way = context->way;
  guint referral = safeguard_pathway_find_referral (way, strand);
  SafeguardCaseRow row = {
      .episode
      = referral != SAFEGUARD_NO_STRAND ? safeguard_pathway_strand_at (way, referral)->number : 0,
      .kind = (guint8)kind,
      .says = context->latest ? SAFEGUARD_CASE_LATEST : 0,
      .from = context->at.day,
      .strand
      = strand != SAFEGUARD_NO_STRAND ? safeguard_pathway_strand_at (way, strand)->number : 0,
  };

  g_array_append_val (way->rows, row);
  if (strand != SAFEGUARD_NO_STRAND && safeguard_pathway_strand_at (way, strand)->row == 0)
    safeguard_pathway_strand_at (way, strand)->row = way->rows->len;

  return &g_array_index (way->rows, SafeguardCaseRow, way->rows->len - 1);
}

static SafeguardCaseRow *
row_at (const SafeguardPathway *way, guint place)
{
  return &g_array_index (way->rows, SafeguardCaseRow, place);
}

SafeguardCaseRow *
safeguard_pathway_take_assessment (const SafeguardPathway *way, guint strand)
{
  guint16 number
      = strand != SAFEGUARD_NO_STRAND ? safeguard_pathway_strand_at (way, strand)->number : 0;

  for (guint i = 0; i < way->assessing->len; i++)
    {
      SafeguardCaseRow *row = row_at (way, g_array_index (way->assessing, guint, i));

      if (row->strand != number)
        continue;
      g_array_remove_index (way->assessing, i);
      return row;
    }

  return NULL;
}

SafeguardCaseRow *
safeguard_pathway_own_row (const SafeguardPathway *way, guint strand)
{
  return row_at (way, safeguard_pathway_strand_at (way, strand)->row - 1);
}

/* --- which strand an event belongs to */

static gboolean
has_label (const SafeguardPathway *way, guint place, const char *label)
{
  for (; place != SAFEGUARD_NO_STRAND; place = safeguard_pathway_strand_at (way, place)->parent)
    if (strcmp (safeguard_pathway_strand_at (way, place)->label, label) == 0)
      return TRUE;

  return FALSE;
}

gboolean
safeguard_event_context_is_open (const SafeguardEventContext *context,
                                 const SafeguardStrand *strand)
{
  return !strand->dropped && (strand->to == 0 || strand->to >= context->at.day);
}

static void
report_guess (const SafeguardEventContext *context, guint place)
{
  g_autofree char *when = safeguard_moment_to_text (&context->at);

  g_ptr_array_add (context->way->told,
                   safeguard_finding_new ("strand-guessed", NULL, NULL, "event",
                                          context->entry->name, "when", when, "strand",
                                          safeguard_pathway_strand_at (context->way, place)->label,
                                          (char *)NULL));
}

guint
safeguard_event_context_find_open (SafeguardEventContext *context, SafeguardStrandKind kind)
{
  const SafeguardPathway *way = context->way;
  guint found = SAFEGUARD_NO_STRAND, n_lasting = 0;

  SAFEGUARD_FOREACH_OPEN (i, way, kind)
  {
    const SafeguardStrand *strand = safeguard_pathway_strand_at (way, i);

    /* Events come in date order, so an ended strand cannot be open for a later one. */
    if (!safeguard_event_context_is_open (context, strand))
      g_array_remove_index (way->open[kind], n_i - 1);
    else if (context->label == NULL || has_label (way, i, context->label))
      {
        if (found == SAFEGUARD_NO_STRAND || (strand->to == 0 && n_lasting == 0))
          found = i;
        n_lasting += strand->to == 0 ? 1 : 0;
        if (n_lasting > 1)
          break;
      }
  }
  if (n_lasting > 1)
    report_guess (context, found);
  if (found != SAFEGUARD_NO_STRAND)
    context->strand = found;

  return found;
}

guint
safeguard_event_context_find_lasting (SafeguardEventContext *context, SafeguardStrandKind kind)
{
  guint strand = safeguard_event_context_find_open (context, kind);

  return strand != SAFEGUARD_NO_STRAND
                 && safeguard_pathway_strand_at (context->way, strand)->to == 0
             ? strand
             : SAFEGUARD_NO_STRAND;
}

gboolean
safeguard_event_context_end_open (SafeguardEventContext *context, SafeguardStrandKind kind)
{
  guint strand = safeguard_event_context_find_open (context, kind);

  if (strand == SAFEGUARD_NO_STRAND)
    return FALSE;
  safeguard_event_context_end (context, strand);

  return TRUE;
}

guint
safeguard_event_context_find_referral (SafeguardEventContext *context)
{
  const SafeguardPathway *way = context->way;
  const char *label = context->label;
  const char *wanted = context->under != NULL ? context->under : label;
  guint found
      = wanted != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (way->referrals, wanted)) : 0;

  if (found != 0)
    return found - 1;
  context->label = NULL;
  found = safeguard_event_context_find_open (context, SAFEGUARD_STRAND_REFERRAL);
  context->label = label;

  return found != SAFEGUARD_NO_STRAND ? found : way->latest_referral;
}
