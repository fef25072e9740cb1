/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A concern's stages, grouped into the episodes that journeys and councils' returns have. An
 * episode is called a strand, like the field that names one. */
#include "area/safeguard-area-record-private.h"
#include "safeguard-kind-concern-private.h"

static const struct
{
  const char *id, *name;
  const char *stages[4];
} kinds[SAFEGUARD_STRAND_N] = {
    [SAFEGUARD_STRAND_CONTACT] = {"contact", "Contact", {"contact"}},
    [SAFEGUARD_STRAND_EARLY_HELP] = {"early-help", "Early help", {"early-help"}},
    [SAFEGUARD_STRAND_PRIVATE_FOSTERING]
    = {"private-fostering", "Private fostering", {"private-fostering"}},
    [SAFEGUARD_STRAND_MOVED_IN] = {"transfer", "Moved in from another area"},
    [SAFEGUARD_STRAND_REFERRAL] = {"referral", "Referral", {"referral", "assessment", "next-step"}},
    [SAFEGUARD_STRAND_NEED_PLAN] = {"need-plan", "Child in need plan", {"need-plan"}},
    [SAFEGUARD_STRAND_ENQUIRY] = {"enquiry", "Section 47 enquiry", {"enquiry", "conference"}},
    [SAFEGUARD_STRAND_PLAN] = {"plan", "Child protection plan", {"protection-plan"}},
    [SAFEGUARD_STRAND_CARE] = {"care", "Looked after", {"care"}},
    [SAFEGUARD_STRAND_PLACEMENT] = {"placement", "Placement"},
    [SAFEGUARD_STRAND_POLICE_PROTECTION]
    = {"police-protection", "Police protection", {"police-protection"}},
    [SAFEGUARD_STRAND_PROTECTION_ORDER]
    = {"protection-order", "Emergency protection order", {"emergency-order"}},
};

typedef struct
{
  SafeguardStrands *out;
  gboolean is_partial;
  GQueue referrals;                   /* the open ones */
  const SafeguardCaseEntry *case_end; /* of the stages so far, or NULL if one never closes */
  gboolean is_open;
} Builder;

const char *
safeguard_strand_kind_get_name (SafeguardStrandKind kind)
{
  return kinds[kind].name;
}

SafeguardStep
safeguard_case_entry_get_step (const SafeguardCaseEntry *entry)
{
  const SafeguardStepEntry *step
      = entry == NULL
            ? NULL
            : safeguard_step_find_id (entry->rule != NULL ? entry->rule->rule.id : entry->type);

  return step != NULL ? step->step : SAFEGUARD_STEP_OTHER;
}

const char *
safeguard_case_entry_get_field (const SafeguardCaseEntry *entry, const char *name)
{
  return entry != NULL && entry->event != NULL
             ? safeguard_event_peek_particular (entry->event, name)
             : NULL;
}

const SafeguardCaseTask *
safeguard_casework_find_open (const SafeguardCasework *casework, const char *step)
{
  const SafeguardCaseworkRule *rule
      = safeguard_casework_rules_find (casework->rules, SAFEGUARD_CASEWORK_STEPS, step);
  SafeguardCaseQueue *queue = rule != NULL ? casework->step_queues[rule->index] : NULL;

  return queue != NULL ? g_queue_peek_head (&queue->tasks) : NULL;
}

/* NULL means never. A stage lapses before the entries of its day. */
static gboolean
is_before (const SafeguardCaseEntry *one, const SafeguardCaseEntry *other)
{
  if (one == NULL || other == NULL)
    return one != NULL;
  return one->at.day != other->at.day ? one->at.day < other->at.day
                                      : one->position < other->position;
}

static void
end (SafeguardStrand *strand, const SafeguardCaseEntry *entry)
{
  strand->ended_by = entry;
  strand->to = entry != NULL ? entry->at.day : 0;
}

static SafeguardStrand *
begin (SafeguardStrands *self, SafeguardStrandKind kind, const SafeguardCaseEntry *entry)
{
  SafeguardStrand *strand = g_new0 (SafeguardStrand, 1);
  const char *label = safeguard_case_entry_get_field (entry, "strand");

  strand->kind = kind;
  strand->number = self->latest[kind] != NULL ? self->latest[kind]->number + 1 : 1;
  strand->label = label != NULL ? g_strdup (label)
                                : g_strdup_printf ("%s-%u", kinds[kind].id, strand->number);
  strand->entry = entry;
  strand->from = entry->at.day;
  g_ptr_array_add (self->all, strand);

  return self->latest[kind] = strand;
}

/* --- referrals */

/* The open referral that @entry names, or otherwise the latest. */
static SafeguardStrand *
find_referral (Builder *self, const SafeguardCaseEntry *entry)
{
  for (const GList *link = self->referrals.tail; entry->strand != NULL && link != NULL;
       link = link->prev)
    if (g_str_equal (((SafeguardStrand *)link->data)->label, entry->strand))
      return link->data;

  return g_queue_peek_tail (&self->referrals);
}

static SafeguardStrand *
join_referral (Builder *self, const SafeguardCasePeriod *period)
{
  const SafeguardCaseEntry *entry = period->entry;
  SafeguardStrand *strand = find_referral (self, entry);
  gboolean is_assessed = g_str_equal (period->rule->rule.id, "next-step");

  if (strand == NULL && is_assessed && self->is_partial)
    return NULL;
  if (strand == NULL || g_str_equal (period->rule->rule.id, "referral")
      || (!is_assessed && g_strcmp0 (entry->type, SAFEGUARD_EVENT_IMPORTED) == 0))
    {
      strand = begin (self->out, SAFEGUARD_STRAND_REFERRAL, entry);
      strand->in_need
          = is_assessed
            || g_strcmp0 (safeguard_case_entry_get_field (entry, "in-need"), "true") == 0;
      g_queue_push_tail (&self->referrals, strand);
    }
  if (strand->entry == entry)
    strand->period = period;
  if (is_assessed && strand->assessed == 0)
    strand->assessed = entry->at.day;

  return strand;
}

static gboolean
ends_referral (const Builder *self, const SafeguardCaseEntry *entry, const SafeguardStrand *strand)
{
  SafeguardStep step = safeguard_case_entry_get_step (entry);
  gboolean is_closure = step == SAFEGUARD_STEP_CLOSED || step == SAFEGUARD_STEP_NO_FURTHER_ACTION;

  if (self->is_partial && entry->strand != NULL)
    return is_closure && g_str_equal (entry->strand, strand->label);

  return entry == self->case_end || (is_closure && strand->period->closed_by == entry);
}

static void
end_referrals (Builder *self, const SafeguardCaseEntry *entry)
{
  for (GList *link = self->referrals.head, *next; link != NULL; link = next)
    {
      next = link->next;
      if (!ends_referral (self, entry, link->data))
        continue;
      end (link->data, entry);
      g_queue_delete_link (&self->referrals, link);
    }
  if (entry == self->case_end)
    self->is_open = FALSE;
}

/* --- stages and entries */

static void
add_period (Builder *self, const SafeguardCasePeriod *period)
{
  const char *stage = period->rule->rule.id;
  SafeguardStrandKind kind = 0;

  while (kind < SAFEGUARD_STRAND_N && !g_strv_contains (kinds[kind].stages, stage))
    kind++;
  if (kind == SAFEGUARD_STRAND_N)
    return;
  if (kind >= SAFEGUARD_STRAND_REFERRAL && kind <= SAFEGUARD_STRAND_CARE)
    {
      if (!self->is_open || is_before (self->case_end, period->closed_by))
        self->case_end = period->closed_by;
      self->is_open = TRUE;
    }
  /* The conference's plan was only assumed. */
  if (safeguard_case_entry_get_step (period->closed_by) == SAFEGUARD_STEP_NO_PLAN)
    return;

  SafeguardStrand *strand = self->out->latest[kind];

  if (kind == SAFEGUARD_STRAND_REFERRAL)
    strand = join_referral (self, period);
  /* An enquiry goes on to its conference, and an order to its extension. */
  else if (strand == NULL
           || (strand->ended_by != period->entry && g_str_equal (stage, kinds[kind].stages[0])))
    end (strand = begin (self->out, kind, period->entry), period->closed_by);
  else if (is_before (strand->ended_by, period->closed_by))
    end (strand, period->closed_by);
  g_hash_table_insert (self->out->by_period, (gpointer)period, strand);
}

static void
add_placement (SafeguardStrands *self, const SafeguardCaseEntry *entry)
{
  SafeguardStrand *care = self->latest[SAFEGUARD_STRAND_CARE],
                  *last = self->latest[SAFEGUARD_STRAND_PLACEMENT];

  if (care == NULL || is_before (care->ended_by, entry))
    return;
  if (last != NULL && is_before (entry, last->ended_by))
    end (last, entry);
  end (begin (self, SAFEGUARD_STRAND_PLACEMENT, entry), care->ended_by);
}

/* @arrival is the wait for a conference that @entry began, or NULL. */
static void
add_entry (Builder *self, const SafeguardCaseEntry *entry, const SafeguardCaseTask *arrival)
{
  SafeguardStrands *out = self->out;
  SafeguardStep step = safeguard_case_entry_get_step (entry);
  SafeguardStrand *referral = out->referrals[entry->position] = find_referral (self, entry);

  if (arrival != NULL)
    end (begin (out, SAFEGUARD_STRAND_MOVED_IN, entry), arrival->ended_by);
  if (arrival != NULL || step == SAFEGUARD_STEP_MOVED_IN
      || g_str_equal (entry->type, SAFEGUARD_EVENT_TRANSFERRED))
    out->away = NULL;
  else if (step == SAFEGUARD_STEP_MOVED_OUT || step == SAFEGUARD_STEP_SOME_MOVE)
    out->away = entry;
  else if (step == SAFEGUARD_STEP_PLACEMENT)
    add_placement (out, entry);
  else if (step == SAFEGUARD_STEP_ASSESSMENT_COMPLETED && referral != NULL
           && referral->assessed == 0)
    referral->assessed = entry->at.day;
  if (entry == self->case_end || step == SAFEGUARD_STEP_CLOSED
      || step == SAFEGUARD_STEP_NO_FURTHER_ACTION)
    end_referrals (self, entry);
}

static void
free_strand (gpointer strand)
{
  g_free (((SafeguardStrand *)strand)->label);
  g_free (strand);
}

SafeguardStrands *
safeguard_strands_new (const SafeguardCasework *casework, gboolean is_partial)
{
  SafeguardStrands *self = g_new0 (SafeguardStrands, 1);
  Builder builder = {self, is_partial};
  g_autoptr (GHashTable) arrivals = g_hash_table_new (NULL, NULL);
  GSList *periods = NULL;

  self->casework = casework;
  self->all = g_ptr_array_new_with_free_func (free_strand);
  self->by_period = g_hash_table_new (NULL, NULL);
  self->referrals = g_new0 (SafeguardStrand *, casework->entries->len);
  for (const SafeguardCasePeriod *period = casework->last_period; period != NULL;
       period = period->previous)
    periods = g_slist_prepend (periods, (gpointer)period);
  for (guint i = 0; i < casework->tasks->len; i++)
    {
      SafeguardCaseTask *task = casework->tasks->pdata[i];

      if (g_str_equal (task->step->rule.id, SAFEGUARD_TIMESCALE_MOVED_IN))
        g_hash_table_insert (arrivals, (gpointer)task->entry, task);
    }
  for (guint i = 0; i <= casework->entries->len; i++)
    {
      const SafeguardCaseEntry *entry
          = i < casework->entries->len ? casework->entries->pdata[i] : NULL;

      if (builder.is_open && is_before (builder.case_end, entry))
        end_referrals (&builder, builder.case_end);
      for (; periods != NULL && !is_before (entry, ((SafeguardCasePeriod *)periods->data)->entry);
           periods = g_slist_delete_link (periods, periods))
        add_period (&builder, periods->data);
      if (entry != NULL)
        add_entry (&builder, entry, g_hash_table_lookup (arrivals, entry));
    }
  g_queue_clear (&builder.referrals);

  return self;
}

void
safeguard_strands_free (SafeguardStrands *self)
{
  g_ptr_array_unref (self->all);
  g_hash_table_unref (self->by_period);
  g_free (self->referrals);
  g_free (self);
}

SafeguardStrand *
safeguard_strands_find_open (const SafeguardStrands *self, SafeguardStrandKind kind)
{
  return self->latest[kind] != NULL && self->latest[kind]->to == 0 ? self->latest[kind] : NULL;
}
