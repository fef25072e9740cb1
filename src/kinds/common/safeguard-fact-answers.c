/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides which answer counts when a record's entries repeat or contradict a fact. */
#include "safeguard-common-internal.h"

#include "safeguard-notes-private.h"
#include "safeguard-policy-private.h"

#define KEY(fact) GINT_TO_POINTER (fact)

typedef SafeguardFactEntry Statement;

struct _SafeguardStatements
{
  SafeguardResult *result;
  const SafeguardVocabulary *vocabulary;
  SafeguardThresholds *thresholds; /* NULL if the policy has none */
  GPtrArray *all;
  GPtrArray *reports;  /* those of harm or danger */
  GPtrArray *repeats;  /* those still to ask about */
  GHashTable *answers; /* from a fact to its latest answer */
  GHashTable *timed;   /* from a fact to its latest "yes" that has a time, until it is denied */
  GHashTable *resent;  /* a set of events */
};

SafeguardStatements *
safeguard_statements_new (SafeguardResult *result)
{
  SafeguardStatements *self = g_new (SafeguardStatements, 1);

  self->result = result;
  self->vocabulary = safeguard_policy_peek_vocabulary (result->context.policy);
  self->thresholds = safeguard_policy_get_thresholds (result->context.policy, NULL);
  self->all = g_ptr_array_new_with_free_func (g_free);
  self->reports = g_ptr_array_new ();
  self->repeats = g_ptr_array_new ();
  self->answers = g_hash_table_new (NULL, NULL);
  self->timed = g_hash_table_new (NULL, NULL);
  self->resent = g_hash_table_new (NULL, NULL);

  return self;
}

void
safeguard_statements_free (SafeguardStatements *self)
{
  g_ptr_array_unref (self->all);
  g_ptr_array_unref (self->reports);
  g_ptr_array_unref (self->repeats);
  g_hash_table_unref (self->answers);
  g_hash_table_unref (self->timed);
  g_hash_table_unref (self->resent);
  g_free (self);
}

void
safeguard_statements_add (SafeguardStatements *self,
                          SafeguardEvent *event,
                          const char *field,
                          SafeguardSays says,
                          int fact)
{
  Statement said = {safeguard_result_find_entry (self->result, event, field), says, fact};

  g_ptr_array_add (self->all, g_memdup2 (&said, sizeof said));
}

/* --- kinds of fact */

static gboolean
is_fact (const SafeguardStatements *self, int fact, const char *id)
{
  return g_str_equal (safeguard_vocabulary_get_ids (self->vocabulary)[fact], id);
}

static gboolean
is_danger (const SafeguardStatements *self, int fact)
{
  return is_fact (self, fact, SAFEGUARD_FACT_DANGER)
         || (self->thresholds != NULL && self->thresholds->danger != NULL
             && safeguard_table_uses (self->thresholds->danger, (guint)fact));
}

/* Whether the fact is something that can happen again, unlike a disability. */
static gboolean
is_sign (const SafeguardStatements *self, int fact)
{
  return is_danger (self, fact) || is_fact (self, fact, "nobody-to-care")
         || (self->thresholds != NULL
             && safeguard_duties_is_about_harm (self->thresholds->duties, (guint)fact));
}

/* Such as "seen at hospital" after an overdose. @sign can be SAFEGUARD_NO_FACT, for any. */
static gboolean
is_outcome (const SafeguardStatements *self, int fact, int sign)
{
  return self->thresholds != NULL
         && safeguard_signs_is_outcome (safeguard_duties_peek_signs (self->thresholds->duties),
                                        fact, sign);
}

static gboolean
is_death (const SafeguardStatements *self, int fact)
{
  return is_fact (self, fact, "child-died");
}

static gboolean
is_serious (const SafeguardStatements *self, int fact)
{
  return is_death (self, fact) || is_sign (self, fact)
         || (self->thresholds != NULL
             && safeguard_duties_is_grave (self->thresholds->duties, (guint)fact));
}

/* --- which answer counts */

static gboolean
is_yes (const Statement *said)
{
  return said->says <= SAFEGUARD_SAYS_CONFIRMED;
}

static gboolean
is_denial (const Statement *said)
{
  return said->says == SAFEGUARD_SAYS_NO || said->says == SAFEGUARD_SAYS_UNKNOWN;
}

/* A report from before yesterday does not undo later news that the child is safe. */
static gboolean
covers (const SafeguardStatements *self, const Statement *answer, const SafeguardEntry *report)
{
  return safeguard_entry_covers (&answer->entry, report)
         || (safeguard_entry_get_day (&answer->entry) > safeguard_entry_get_day (report)
             && safeguard_entry_get_delay (report) > 1
             && (is_danger (self, answer->fact)
                 || is_outcome (self, answer->fact, SAFEGUARD_NO_FACT)));
}

/* Whether @new, which was entered later, takes the place of @old. */
static gboolean
replaces (const SafeguardStatements *self, const Statement *new, const Statement *old)
{
  gboolean is_worse = is_yes (new) != is_yes (old)
                      && is_yes (new) != is_outcome (self, new->fact, SAFEGUARD_NO_FACT);

  if (!is_worse)
    return !safeguard_entry_is_dated_before (&new->entry, &old->entry);

  return safeguard_entry_get_day (&new->entry) >= safeguard_entry_get_day (&old->entry)
         || (is_serious (self, new->fact) && !covers (self, old, &new->entry));
}

/* The answers in a converted file are about its notes, which are stored after them. */
static gboolean
is_from_same_file (const Statement *answer, const Statement *report)
{
  return answer->entry.number == 1 && answer->entry.recorded == G_MININT64
         && report->entry.recorded == G_MININT64 && report->says != SAFEGUARD_SAYS_YES
         && !safeguard_entry_is_dated_before (&answer->entry, &report->entry);
}

/* A reassuring answer expires when there is a report that it does not cover. Any report ends a "no"
 * to a sign. Only a report of its own sign ends an outcome, such as "seen at hospital". */
static gboolean
has_expired (const SafeguardStatements *self, const Statement *answer)
{
  gboolean is_about_one_sign = is_outcome (self, answer->fact, SAFEGUARD_NO_FACT);

  if (!is_about_one_sign && (is_yes (answer) || !is_sign (self, answer->fact)))
    return FALSE;
  for (guint i = self->reports->len; i-- > 0;)
    {
      const Statement *report = self->reports->pdata[i];

      if (!safeguard_fact_entry_is_report (report))
        continue;
      if (is_about_one_sign && report->says == SAFEGUARD_SAYS_DOUBTED)
        continue;
      if (is_about_one_sign && !is_outcome (self, answer->fact, report->fact))
        continue;
      if (!covers (self, answer, &report->entry) && !is_from_same_file (answer, report))
        return TRUE;
    }

  return FALSE;
}

/* --- "Has it happened again?" */

GPtrArray *
safeguard_statements_list_repeats (const SafeguardStatements *self)
{
  Statement **repeats = (Statement **)self->repeats->pdata;
  GPtrArray *last = g_ptr_array_new ();

  for (guint n = self->repeats->len, i = n;
       i-- > 0 && repeats[i]->entry.number == repeats[n - 1]->entry.number;)
    g_ptr_array_insert (last, 0, repeats[i]);

  return last;
}

/* An answer is about the reports in its own entry, or otherwise about the last repeats. It can also
 * change the answer before it, whose reports are in @asked. @resent is a set of reports. */
static void
answer_repeats (SafeguardStatements *self, guint position, GPtrArray *asked, GHashTable *resent)
{
  Statement **all = (Statement **)self->all->pdata;
  const Statement *answer = all[position];
  gboolean is_again = answer->says == SAFEGUARD_SAYS_AGAIN, is_used = FALSE;

  for (guint i = position; is_again && i-- > 0 && all[i]->entry.number == answer->entry.number;)
    if (is_yes (all[i]) && !is_death (self, all[i]->fact))
      is_used = all[i]->is_again = TRUE;
  if (self->repeats->len > 0 || is_used)
    {
      g_ptr_array_set_size (asked, 0);
      g_ptr_array_extend_and_steal (asked, safeguard_statements_list_repeats (self));
    }
  for (guint i = asked->len; i-- > 0;)
    {
      Statement *repeat = asked->pdata[i];

      if (!safeguard_entry_covers (&answer->entry, &repeat->entry)
          || !(is_again || repeat->is_repeat))
        continue;
      g_ptr_array_remove (self->repeats, repeat);
      repeat->is_repeat = FALSE;
      repeat->is_again = is_again;
      is_used = TRUE;
      if (is_again)
        g_hash_table_remove (resent, repeat);
      else
        g_hash_table_add (resent, repeat);
    }
  if (!is_used)
    safeguard_unused_events_add_again (self->result, safeguard_entry_get_day (&answer->entry));
}

/* A note that names a sign also hints at harm in general. The hint is not new if no sign is. */
static void
withdraw_resent (SafeguardStatements *self, GHashTable *resent)
{
  Statement **reports = (Statement **)self->reports->pdata;

  for (guint i = 0; i < self->reports->len; i++)
    if (reports[i]->says == SAFEGUARD_SAYS_SUGGESTED && g_hash_table_contains (resent, reports[i]))
      g_hash_table_add (self->resent, reports[i]->entry.event);
  for (guint i = 0; i < self->reports->len; i++)
    if (!g_hash_table_contains (resent, reports[i])
        && !is_fact (self, reports[i]->fact, SAFEGUARD_FACT_ANY_SIGN))
      g_hash_table_remove (self->resent, reports[i]->entry.event);
  for (guint i = 0; i < self->reports->len; i++)
    if (g_hash_table_contains (resent, reports[i])
        || safeguard_statements_is_resent (self, reports[i]->entry.event))
      reports[i]->says = SAFEGUARD_SAYS_WITHDRAWN;
}

gboolean
safeguard_statements_is_resent (const SafeguardStatements *self, SafeguardEvent *event)
{
  return g_hash_table_contains (self->resent, event);
}

/* --- reading the entries */

/* @known goes from each sign to its first report since it was last denied. */
static void
read_report (SafeguardStatements *self, Statement *said, GHashTable *known)
{
  const Statement *answer = g_hash_table_lookup (self->answers, KEY (said->fact));
  const Statement *first = g_hash_table_lookup (known, KEY (said->fact));
  gboolean can_recur = is_sign (self, said->fact);

  if (can_recur || (is_death (self, said->fact) && (answer == NULL || !is_yes (answer))))
    g_ptr_array_add (self->reports, said);
  if (!can_recur || is_danger (self, said->fact) || said->says == SAFEGUARD_SAYS_DOUBTED)
    return;
  if (first == NULL)
    g_hash_table_insert (known, KEY (said->fact), said);
  /* A "yes" after a note confirms it. */
  else if (said->says == SAFEGUARD_SAYS_SUGGESTED || (answer != NULL && is_yes (answer)))
    {
      said->is_repeat = TRUE;
      g_ptr_array_add (self->repeats, said);
    }
}

static void
read_answer (SafeguardStatements *self, Statement *said, GHashTable *known)
{
  const Statement *old = g_hash_table_lookup (self->answers, KEY (said->fact));
  const Statement *timed = g_hash_table_lookup (self->timed, KEY (said->fact));

  /* Repeating a "yes" with only a date must not let an earlier "no" end it. */
  if ((old != NULL && !replaces (self, said, old))
      || (timed != NULL && !replaces (self, said, timed)))
    return;
  if (is_denial (said))
    g_hash_table_remove (self->timed, KEY (said->fact));
  else if (safeguard_event_peek_moment (said->entry.event)->has_time)
    g_hash_table_insert (self->timed, KEY (said->fact), said);
  g_hash_table_insert (self->answers, KEY (said->fact), said);
  if (is_denial (said))
    g_hash_table_remove (known, KEY (said->fact));
  /* Denying a sign, or confirming a note, leaves nothing to ask. */
  for (guint i = self->repeats->len; said->says != SAFEGUARD_SAYS_YES && i-- > 0;)
    if (((Statement *)self->repeats->pdata[i])->fact == said->fact)
      ((Statement *)g_ptr_array_remove_index (self->repeats, i))->is_repeat = FALSE;
}

/* Someone who has just given an answer expects it to count. */
static void
check_last_entry (const SafeguardStatements *self, const SafeguardFacts *facts)
{
  Statement **all = (Statement **)self->all->pdata;

  for (guint n = self->all->len, i = n;
       i-- > 0 && all[i]->entry.number == all[n - 1]->entry.number;)
    {
      if (all[i]->entry.recorded == G_MININT64
          || !(is_yes (all[i]) || all[i]->says == SAFEGUARD_SAYS_NO)
          || safeguard_facts_get_flag (facts, (guint)all[i]->fact)
                 == (is_yes (all[i]) ? SAFEGUARD_TRUTH_PRESENT : SAFEGUARD_TRUTH_ABSENT))
        continue;

      g_autofree char *name
          = safeguard_vocabulary_name_fact (self->vocabulary, (guint)all[i]->fact);
      g_autofree char *date
          = safeguard_day_number_to_text (safeguard_entry_get_day (&all[i]->entry));

      safeguard_result_take_warning (
          self->result,
          g_strdup_printf ("The answer about '%s' dated %s has no effect, because the record "
                           "has more recent information. If it is true now, record it again.",
                           name, date));
    }
}

static int
compare_statements (gconstpointer a, gconstpointer b)
{
  const Statement *one = *(gpointer const *)a, *other = *(gpointer const *)b;

  return one->entry.number != other->entry.number
             ? (int)one->entry.number - (int)other->entry.number
             : (int)one->says - (int)other->says;
}

void
safeguard_statements_resolve (SafeguardStatements *self, SafeguardFacts *facts)
{
  g_autoptr (GHashTable) known = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) resent = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) asked = g_ptr_array_new ();

  g_ptr_array_sort (self->all, compare_statements);
  for (guint i = 0; i < self->all->len; i++)
    {
      Statement *said = self->all->pdata[i];

      if (said->fact == SAFEGUARD_NO_FACT)
        answer_repeats (self, i, asked, resent);
      if (safeguard_fact_entry_is_report (said) && said->says != SAFEGUARD_SAYS_CONFIRMED)
        read_report (self, said, known);
      if (is_yes (said) || is_denial (said))
        read_answer (self, said, known);
    }
  withdraw_resent (self, resent);
  for (guint i = 0; i < self->all->len; i++)
    {
      const Statement *said = self->all->pdata[i];

      /* A "yes" that was only sent again is still true. */
      if (said == g_hash_table_lookup (self->answers, KEY (said->fact))
          && said->says != SAFEGUARD_SAYS_UNKNOWN
          && (said->says == SAFEGUARD_SAYS_WITHDRAWN || !has_expired (self, said)))
        safeguard_facts_set_flag (facts, (guint)said->fact, !is_denial (said), NULL);
    }
  check_last_entry (self, facts);
}

SafeguardStatements *
safeguard_statements_join (SafeguardResult *result, const GPtrArray *children)
{
  SafeguardStatements *self = safeguard_statements_new (result);
  guint n_facts = safeguard_vocabulary_get_n_facts (self->vocabulary);
  g_autofree guint *n_reporting = g_new0 (guint, n_facts);
  g_autofree gboolean *reported = g_new0 (gboolean, (gsize)n_facts * children->len);

  /* The first pass finds which children still have each fact. */
  for (int denials = FALSE; denials <= TRUE; denials++)
    for (guint i = 0; i < children->len; i++)
      {
        g_autoptr (GPtrArray) list = safeguard_statements_list (children->pdata[i]);
        gboolean *own = reported + (gsize)i * n_facts;

        for (guint j = 0; j < list->len; j++)
          {
            Statement said = *(Statement *)list->pdata[j];

            said.is_first = safeguard_fact_entry_is_report (&said) && !own[said.fact];
            if (!denials && said.says != SAFEGUARD_SAYS_WITHDRAWN)
              own[said.fact] = !is_denial (&said);
            if (is_denial (&said) == denials
                && (!denials || n_reporting[said.fact] == (guint)own[said.fact]))
              g_ptr_array_add (self->all, g_memdup2 (&said, sizeof said));
          }
        for (guint fact = 0; !denials && fact < n_facts; fact++)
          n_reporting[fact] += (guint)own[fact];
      }
  g_ptr_array_sort (self->all, compare_statements);

  return self;
}

/* --- using the statements */

GPtrArray *
safeguard_statements_list (const SafeguardStatements *self)
{
  GPtrArray *list = g_ptr_array_sized_new (self->all->len);

  for (guint i = 0; i < self->all->len; i++)
    if (((Statement *)self->all->pdata[i])->fact != SAFEGUARD_NO_FACT)
      g_ptr_array_add (list, self->all->pdata[i]);

  return list;
}

SafeguardEvent *
safeguard_statements_find_answer (const SafeguardStatements *self, guint fact)
{
  const Statement *answer = g_hash_table_lookup (self->answers, KEY (fact));

  return answer != NULL ? answer->entry.event : NULL;
}

gboolean
safeguard_statements_is_answered (const SafeguardStatements *self, SafeguardEvent *event, int fact)
{
  const Statement *answer = g_hash_table_lookup (self->answers, KEY (fact));
  SafeguardEntry entry = safeguard_result_find_entry (self->result, event, NULL);

  return answer != NULL && covers (self, answer, &entry);
}

gboolean
safeguard_statements_would_expire (const SafeguardStatements *self,
                                   SafeguardEvent *event,
                                   SafeguardSays says,
                                   guint fact)
{
  return has_expired (
      self, &(Statement){safeguard_result_find_entry (self->result, event, NULL), says, (int)fact});
}
