/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes a concern as a council's returns would. They count every assessment and conference that
 * took place, including those that no task asked for. */
#include "safeguard-case-row-private.h"
#include "safeguard-kind-concern-private.h"

/* An assessment or enquiry whose outcome has not been read yet. */
typedef struct
{
  guint row;
  const SafeguardCaseEntry *entry;
  const SafeguardStrand *enquiry; /* or NULL */
} Unfinished;

typedef struct
{
  const SafeguardStrands *strands;
  GArray *rows;
  GArray *unfinished;
  const SafeguardStrand *latest[SAFEGUARD_STRAND_N];
  GHashTable *assessed; /* a set of referrals */
} Writer;

static SafeguardCaseRow *
row_at (const Writer *self, guint i)
{
  return &g_array_index (self->rows, SafeguardCaseRow, i);
}

static gboolean
has_answer (const SafeguardCaseEntry *entry, const char *field, int answer)
{
  const char *text = safeguard_case_entry_get_field (entry, field);

  return text != NULL && safeguard_word_to_answer (text) == answer;
}

static SafeguardCaseRow *
add_row (Writer *self, SafeguardCaseKind kind, const SafeguardCaseEntry *entry)
{
  const SafeguardStrand *referral = self->strands->referrals[entry->position];
  SafeguardCaseRow row
      = {.episode = referral != NULL && kind <= SAFEGUARD_CASE_PLAN ? referral->number : 0,
         .kind = (guint8)kind,
         .says = has_answer (entry, "latest", TRUE) ? SAFEGUARD_CASE_LATEST : 0,
         .from = entry->at.day};

  g_array_append_val (self->rows, row);

  return row_at (self, self->rows->len - 1);
}

static void
add_strand (Writer *self, const SafeguardStrand *strand)
{
  self->latest[strand->kind] = strand;
  if (strand->kind == SAFEGUARD_STRAND_REFERRAL)
    {
      SafeguardCaseRow *row = add_row (self, SAFEGUARD_CASE_REFERRAL, strand->entry);

      row->episode = strand->number;
      row->to = strand->to;
      row->says = strand->in_need
                          || safeguard_case_entry_get_step (strand->entry)
                                 == SAFEGUARD_STEP_ASSESSMENT_STARTED
                      ? SAFEGUARD_CASE_NOT_A_REFERRAL
                      : 0;
      if (strand->assessed == 0
          && safeguard_case_entry_get_step (strand->ended_by) == SAFEGUARD_STEP_NO_FURTHER_ACTION)
        row->says |= SAFEGUARD_CASE_NO_FURTHER_ACTION;
    }
  else if (strand->kind == SAFEGUARD_STRAND_NEED_PLAN)
    add_row (self, SAFEGUARD_CASE_NEED_PLAN, strand->entry)->to = strand->to;
  else if (strand->kind == SAFEGUARD_STRAND_PLAN)
    add_row (self, SAFEGUARD_CASE_PLAN, strand->entry)->to = strand->to;
  else if (strand->kind == SAFEGUARD_STRAND_CARE)
    add_row (self, SAFEGUARD_CASE_CARE, strand->entry)->to = strand->to;
  else if (strand->kind == SAFEGUARD_STRAND_PLACEMENT)
    add_row (self, SAFEGUARD_CASE_PLACEMENT, strand->entry);
}

/* The index of the unfinished work that @entry is about, or -1. Work that ended with its referral
 * counts only if the entry names it. */
static int
find_unfinished (const Writer *self, SafeguardCaseKind kind, const SafeguardCaseEntry *entry)
{
  const char *label = safeguard_case_entry_get_field (entry, "strand");
  int found = -1;

  for (guint i = 0; i < self->unfinished->len; i++)
    {
      const Unfinished *one = &g_array_index (self->unfinished, Unfinished, i);
      const SafeguardStrand *referral = self->strands->referrals[one->entry->position];
      const char *own = safeguard_case_entry_get_field (one->entry, "strand");

      if (row_at (self, one->row)->kind != kind)
        continue;
      if (label != NULL && own != NULL)
        {
          if (g_str_equal (label, own))
            return (int)i;
        }
      else if (one->enquiry != NULL && one->enquiry->ended_by == entry)
        return (int)i;
      else if (referral == NULL || referral->to == 0 || referral->to >= entry->at.day)
        found = (int)i;
    }

  return found;
}

static void
start (Writer *self,
       SafeguardCaseKind kind,
       const SafeguardCaseEntry *entry,
       const SafeguardStrand *enquiry)
{
  Unfinished one = {self->rows->len, entry, enquiry};

  g_array_append_val (self->unfinished, one);
  add_row (self, kind, entry);
}

/* Returns NULL if no such work was started. */
static SafeguardCaseRow *
finish (Writer *self, SafeguardCaseKind kind, const SafeguardCaseEntry *entry)
{
  int i = find_unfinished (self, kind, entry);

  if (i < 0)
    return NULL;

  guint row = g_array_index (self->unfinished, Unfinished, i).row;

  g_array_remove_index (self->unfinished, (guint)i);

  return row_at (self, row);
}

/* A referral's first assessment starts with the referral, unless its start is recorded. */
static void
complete_assessment (Writer *self, const SafeguardCaseEntry *entry)
{
  SafeguardStrand *referral = self->strands->referrals[entry->position];
  SafeguardCaseRow *row = finish (self, SAFEGUARD_CASE_ASSESSMENT, entry);

  if (referral != NULL && g_hash_table_add (self->assessed, referral) && row == NULL)
    row = add_row (self, SAFEGUARD_CASE_ASSESSMENT, referral->entry);
  if (row != NULL)
    row->to = entry->at.day;
}

/* An initial conference with no enquiry to finish counts as one for a child who has moved in. */
static void
add_conference (Writer *self, const SafeguardCaseEntry *entry)
{
  SafeguardCaseRow *enquiry = finish (self, SAFEGUARD_CASE_ENQUIRY, entry);

  if (enquiry != NULL)
    enquiry->to = entry->at.day;
  else
    add_row (self, SAFEGUARD_CASE_MOVED_IN, entry);
}

static void
finish_without_conference (Writer *self, const SafeguardCaseEntry *entry)
{
  SafeguardCaseRow *enquiry = finish (self, SAFEGUARD_CASE_ENQUIRY, entry);

  if (enquiry != NULL)
    enquiry->says |= SAFEGUARD_CASE_NOT_REQUIRED;
}

static gboolean
was_already_on_plan (const SafeguardStrand *plan, const SafeguardCaseEntry *entry)
{
  if (plan == NULL || plan->entry == entry)
    return FALSE;
  return plan->to == 0 || plan->to >= entry->at.day;
}

static void
add_entry (Writer *self, const SafeguardCaseEntry *entry)
{
  const SafeguardStrand *enquiry = self->latest[SAFEGUARD_STRAND_ENQUIRY],
                        *plan = self->latest[SAFEGUARD_STRAND_PLAN];
  const SafeguardStrand *referral = self->latest[SAFEGUARD_STRAND_REFERRAL];
  SafeguardStep step = safeguard_case_entry_get_step (entry);

  /* An assessment that is imported during a plan opens no referral. */
  if (g_strcmp0 (safeguard_case_entry_get_field (entry, "stage"), "assessment") == 0
      && (referral == NULL || referral->entry != entry))
    step = SAFEGUARD_STEP_ASSESSMENT_STARTED;
  if (step == SAFEGUARD_STEP_SOME_CONFERENCE)
    step = was_already_on_plan (plan, entry) ? SAFEGUARD_STEP_PLAN_REVIEW
                                             : SAFEGUARD_STEP_CONFERENCE;
  if (enquiry != NULL && enquiry->entry == entry)
    start (self, SAFEGUARD_CASE_ENQUIRY, entry, enquiry);
  else if (step == SAFEGUARD_STEP_ENQUIRY && entry->strand != NULL
           && !has_answer (entry, "enquiry", FALSE)
           && find_unfinished (self, SAFEGUARD_CASE_ENQUIRY, entry) < 0)
    start (self, SAFEGUARD_CASE_ENQUIRY, entry, NULL);
  else if (step == SAFEGUARD_STEP_CONFERENCE)
    add_conference (self, entry);
  else if (step == SAFEGUARD_STEP_CONFERENCE_NOT_REQUIRED)
    finish_without_conference (self, entry);
  else if (step == SAFEGUARD_STEP_ASSESSMENT_STARTED
           && (entry->strand != NULL
               || find_unfinished (self, SAFEGUARD_CASE_ASSESSMENT, entry) < 0))
    start (self, SAFEGUARD_CASE_ASSESSMENT, entry, NULL);
  else if (step == SAFEGUARD_STEP_ASSESSMENT_COMPLETED)
    complete_assessment (self, entry);
  else if (step == SAFEGUARD_STEP_PLAN_REVIEW)
    add_row (self, SAFEGUARD_CASE_PLAN_REVIEW, entry);
  else if (step == SAFEGUARD_STEP_CARE_REVIEW)
    add_row (self, SAFEGUARD_CASE_CARE_REVIEW, entry);
  else if (step == SAFEGUARD_STEP_VISIT)
    add_row (self, SAFEGUARD_CASE_VISIT, entry);
}

GArray *
safeguard_strands_list_rows (const SafeguardStrands *strands)
{
  g_autoptr (GArray) unfinished = g_array_new (FALSE, FALSE, sizeof (Unfinished));
  g_autoptr (GHashTable) assessed = g_hash_table_new (NULL, NULL);
  Writer self = {strands, g_array_new (FALSE, FALSE, sizeof (SafeguardCaseRow)), unfinished,
                 .assessed = assessed};
  const GPtrArray *entries = strands->casework->entries, *all = strands->all;

  for (guint i = 0, next = 0; i < entries->len; i++)
    {
      while (next < all->len && ((SafeguardStrand *)all->pdata[next])->entry->position <= i)
        add_strand (&self, all->pdata[next++]);
      add_entry (&self, entries->pdata[i]);
    }
  /* An enquiry can end without a conference, for example when another council takes over. */
  for (guint i = 0; i < unfinished->len; i++)
    {
      const Unfinished *one = &g_array_index (unfinished, Unfinished, i);
      const SafeguardCaseEntry *end = one->enquiry != NULL ? one->enquiry->ended_by : NULL;

      if (end != NULL && end->strand == NULL
          && safeguard_case_entry_get_step (end) != SAFEGUARD_STEP_CLOSED)
        row_at (&self, one->row)->says |= SAFEGUARD_CASE_NOT_REQUIRED;
    }

  return self.rows;
}
