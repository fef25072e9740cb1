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
safeguard_way_strand_at (const SafeguardWay *self, guint place)
{
  return g_ptr_array_index (self->strands, place);
}

const SafeguardStrand *
safeguard_way_get_strand (const SafeguardWay *self, guint place)
{
  return safeguard_way_strand_at (self, place);
}

guint
safeguard_way_find_strand (const SafeguardWay *self, guint16 number)
{
  return number > 0 && number <= self->strands->len ? number - 1u : SAFEGUARD_NO_STRAND;
}

guint
safeguard_way_find_referral (const SafeguardWay *self, guint place)
{
  while (place != SAFEGUARD_NO_STRAND
         && safeguard_way_strand_at (self, place)->kind != SAFEGUARD_STRAND_REFERRAL)
    place = safeguard_way_strand_at (self, place)->parent;

  return place;
}

guint
safeguard_way_find_day (const SafeguardWay *self, SafeguardDayNumber day)
{
  guint from = 0, to = self->events->len;

  while (from < to)
    {
      guint middle = from + (to - from) / 2;

      if (g_array_index (self->events, SafeguardWayEvent, middle).at.day < day)
        from = middle + 1;
      else
        to = middle;
    }

  return from;
}

guint
safeguard_way_find_step (const SafeguardWay *self, guint from, guint64 steps)
{
  for (guint i = from; i < self->events->len; i++)
    if ((steps >> g_array_index (self->events, SafeguardWayEvent, i).step & 1) != 0)
      return i;

  return SAFEGUARD_NO_EVENT;
}

const SafeguardStrand *
safeguard_way_find_lasting (const SafeguardWay *self, SafeguardStrandKind kind)
{
  SAFEGUARD_FOREACH_OPEN (i, self, kind)
  {
    const SafeguardStrand *strand = safeguard_way_strand_at (self, i);

    if (strand->to == 0 && !strand->dropped)
      return strand;
  }

  return NULL;
}

guint
safeguard_happening_begin (SafeguardHappening *happening, SafeguardStrandKind kind, guint parent)
{
  SafeguardWay *way = happening->way;
  SafeguardStrand *strand = g_new0 (SafeguardStrand, 1);

  strand->kind = kind;
  strand->label = happening->label != NULL
                      ? g_strdup (happening->label)
                      : g_strdup_printf ("%s-%u", kinds[kind].id, way->numbers[kind] + 1);
  strand->number = (guint16)MIN (way->strands->len + 1, G_MAXUINT16);
  strand->parent = parent;
  strand->first_event = happening->event;
  strand->last_event = SAFEGUARD_NO_EVENT;
  strand->from = happening->at.day;
  g_ptr_array_add (way->strands, strand);
  happening->strand = way->strands->len - 1;
  way->numbers[kind]++;
  g_array_append_val (way->open[kind], happening->strand);
  if (kind == SAFEGUARD_STRAND_REFERRAL)
    {
      way->latest_referral = happening->strand;
      if (!g_hash_table_contains (way->referrals, strand->label))
        g_hash_table_insert (way->referrals, strand->label,
                             GUINT_TO_POINTER (happening->strand + 1));
    }

  return happening->strand;
}

void
safeguard_happening_end (SafeguardHappening *happening, guint place)
{
  SafeguardStrand *strand = safeguard_way_strand_at (happening->way, place);

  if (strand->to != 0)
    return;
  strand->to = happening->at.day;
  strand->ended_by = happening->entry->id;
  strand->last_event = happening->event;
}

SafeguardCaseRow *
safeguard_happening_add_row (SafeguardHappening *happening, SafeguardCaseKind kind, guint strand)
{
  SafeguardWay *way = happening->way;
  guint referral = safeguard_way_find_referral (way, strand);
  SafeguardCaseRow row = {
      .episode
      = referral != SAFEGUARD_NO_STRAND ? safeguard_way_strand_at (way, referral)->number : 0,
      .kind = (guint8)kind,
      .says = happening->latest ? SAFEGUARD_CASE_LATEST : 0,
      .from = happening->at.day,
      .strand = strand != SAFEGUARD_NO_STRAND ? safeguard_way_strand_at (way, strand)->number : 0,
  };

  g_array_append_val (way->rows, row);
  if (strand != SAFEGUARD_NO_STRAND && safeguard_way_strand_at (way, strand)->row == 0)
    safeguard_way_strand_at (way, strand)->row = way->rows->len;

  return &g_array_index (way->rows, SafeguardCaseRow, way->rows->len - 1);
}

static SafeguardCaseRow *
row_at (const SafeguardWay *way, guint place)
{
  return &g_array_index (way->rows, SafeguardCaseRow, place);
}

SafeguardCaseRow *
safeguard_way_take_assessment (const SafeguardWay *way, guint strand)
{
  guint16 number
      = strand != SAFEGUARD_NO_STRAND ? safeguard_way_strand_at (way, strand)->number : 0;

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
safeguard_way_own_row (const SafeguardWay *way, guint strand)
{
  return row_at (way, safeguard_way_strand_at (way, strand)->row - 1);
}

/* --- which strand an event belongs to */

static gboolean
has_label (const SafeguardWay *way, guint place, const char *label)
{
  for (; place != SAFEGUARD_NO_STRAND; place = safeguard_way_strand_at (way, place)->parent)
    if (strcmp (safeguard_way_strand_at (way, place)->label, label) == 0)
      return TRUE;

  return FALSE;
}

gboolean
safeguard_happening_is_open (const SafeguardHappening *happening, const SafeguardStrand *strand)
{
  return !strand->dropped && (strand->to == 0 || strand->to >= happening->at.day);
}

static void
report_guess (const SafeguardHappening *happening, guint place)
{
  g_autofree char *when = safeguard_moment_to_text (&happening->at);

  g_ptr_array_add (happening->way->told,
                   safeguard_finding_new ("strand-guessed", NULL, NULL, "event",
                                          happening->entry->name, "when", when, "strand",
                                          safeguard_way_strand_at (happening->way, place)->label,
                                          (char *)NULL));
}

guint
safeguard_happening_find_open (SafeguardHappening *happening, SafeguardStrandKind kind)
{
  const SafeguardWay *way = happening->way;
  guint found = SAFEGUARD_NO_STRAND, n_lasting = 0;

  SAFEGUARD_FOREACH_OPEN (i, way, kind)
  {
    const SafeguardStrand *strand = safeguard_way_strand_at (way, i);

    /* Events come in date order, so an ended strand cannot be open for a later one. */
    if (!safeguard_happening_is_open (happening, strand))
      g_array_remove_index (way->open[kind], n_i - 1);
    else if (happening->label == NULL || has_label (way, i, happening->label))
      {
        if (found == SAFEGUARD_NO_STRAND || (strand->to == 0 && n_lasting == 0))
          found = i;
        n_lasting += strand->to == 0 ? 1 : 0;
        if (n_lasting > 1)
          break;
      }
  }
  if (n_lasting > 1)
    report_guess (happening, found);
  if (found != SAFEGUARD_NO_STRAND)
    happening->strand = found;

  return found;
}

guint
safeguard_happening_find_lasting (SafeguardHappening *happening, SafeguardStrandKind kind)
{
  guint strand = safeguard_happening_find_open (happening, kind);

  return strand != SAFEGUARD_NO_STRAND && safeguard_way_strand_at (happening->way, strand)->to == 0
             ? strand
             : SAFEGUARD_NO_STRAND;
}

gboolean
safeguard_happening_end_open (SafeguardHappening *happening, SafeguardStrandKind kind)
{
  guint strand = safeguard_happening_find_open (happening, kind);

  if (strand == SAFEGUARD_NO_STRAND)
    return FALSE;
  safeguard_happening_end (happening, strand);

  return TRUE;
}

guint
safeguard_happening_find_referral (SafeguardHappening *happening)
{
  const SafeguardWay *way = happening->way;
  const char *label = happening->label;
  const char *wanted = happening->under != NULL ? happening->under : label;
  guint found
      = wanted != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (way->referrals, wanted)) : 0;

  if (found != 0)
    return found - 1;
  happening->label = NULL;
  found = safeguard_happening_find_open (happening, SAFEGUARD_STRAND_REFERRAL);
  happening->label = label;

  return found != SAFEGUARD_NO_STRAND ? found : way->latest_referral;
}
