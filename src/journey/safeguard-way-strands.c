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

    if (strand->to == 0)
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
  strand->link.data = GUINT_TO_POINTER (context->strand);
  g_queue_push_tail_link (&way->open[kind], &strand->link);
  if (kind == SAFEGUARD_STRAND_REFERRAL)
    {
      way->latest_referral = context->strand;
      if (!g_hash_table_contains (way->referrals, strand->label))
        g_hash_table_insert (way->referrals, strand->label, GUINT_TO_POINTER (context->strand + 1));
    }

  return context->strand;
}

/* Events come in date order, so a strand that ended on an earlier date is no longer needed. The
 * strand that began last stays at the end of the list. */
static void
add_ended (SafeguardPathway *way, guint place)
{
  const SafeguardStrand *strand = safeguard_pathway_strand_at (way, place);

  if (way->ended[strand->kind] == NULL)
    way->ended[strand->kind] = g_array_new (FALSE, FALSE, sizeof (guint));

  GArray *ended = way->ended[strand->kind];
  guint last = ended->len > 0 ? g_array_index (ended, guint, ended->len - 1) : place;

  if (safeguard_pathway_strand_at (way, last)->to != strand->to)
    g_array_set_size (ended, 0);
  g_array_insert_val (ended, ended->len - (ended->len > 0 && last > place), place);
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
  /* A handover can end a plan that was dropped after the move, and so is no longer open. */
  if (strand->dropped)
    return;
  g_queue_unlink (&context->way->open[strand->kind], &strand->link);
  add_ended (context->way, place);
}

void
safeguard_pathway_drop (SafeguardPathway *self, guint place)
{
  SafeguardStrand *strand = safeguard_pathway_strand_at (self, place);

  strand->dropped = TRUE;
  g_queue_unlink (&self->open[strand->kind], &strand->link);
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

/* A @label of NULL matches every strand. */
static gboolean
has_label (const SafeguardPathway *way, guint place, const char *label)
{
  if (label == NULL)
    return TRUE;
  for (; place != SAFEGUARD_NO_STRAND; place = safeguard_pathway_strand_at (way, place)->parent)
    if (strcmp (safeguard_pathway_strand_at (way, place)->label, label) == 0)
      return TRUE;

  return FALSE;
}

/* The latest strand that the event could name, of those that ended on its date. */
static guint
find_ended (const SafeguardEventContext *context, SafeguardStrandKind kind)
{
  const GArray *ended = context->way->ended[kind];
  guint found = SAFEGUARD_NO_STRAND;

  for (guint n = ended != NULL ? ended->len : 0, i = n; i-- > 0;)
    {
      guint place = g_array_index (ended, guint, i);

      if (safeguard_pathway_strand_at (context->way, place)->to < context->at.day)
        break;
      if (!has_label (context->way, place, context->label))
        continue;
      if (i == n - 1)
        return place;
      found = found == SAFEGUARD_NO_STRAND ? place : MAX (found, place);
    }

  return found;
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
  guint found = SAFEGUARD_NO_STRAND;

  SAFEGUARD_FOREACH_OPEN (i, way, kind)
  {
    if (!has_label (way, i, context->label))
      continue;
    if (found != SAFEGUARD_NO_STRAND)
      {
        report_guess (context, found);
        break;
      }
    found = i;
  }
  if (found == SAFEGUARD_NO_STRAND)
    found = find_ended (context, kind);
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
