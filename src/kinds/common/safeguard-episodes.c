/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-episodes-private.h"

#include "safeguard-case-parts-private.h"
#include "safeguard-case-private.h"
#include "safeguard-lazy-table-private.h"
#include "safeguard-stored-note-private.h"
#include "safeguard-event-time-private.h"

typedef struct
{
  SafeguardFactEntry said;
  gboolean is_repeat; /* the sign was already in the record */
  gboolean is_resent; /* and someone has said that it has not happened again */
} Item;

/* What the entries so far say about one fact. */
typedef struct
{
  const Item *answer; /* the one that counts, unless it has expired */
  const Item *report; /* the last one, or NULL if the sign has been ruled out since */
  guint settled;      /* the number of the last entry that settled its episode */
  gboolean has_expired;
} State;

/* A policy has hundreds of facts, and a record mentions a few. */
#define STATES_PER_PAGE 8

struct _SafeguardEpisodes
{
  SafeguardThresholds *thresholds;
  const SafeguardSigns *signs; /* NULL if @thresholds is */
  int danger, death, any_sign, no_carer;
  const SafeguardEntryOrder *order;
  GArray *items;
  GArray *rejected; /* items that count for nothing */
  State **states;   /* in pages, which are NULL until an entry mentions one of their facts */
  guint n_pages;
  guint decided;                /* the number of the last entry that ruled out harm */
  gboolean has_several_dangers; /* the last danger was reported before an earlier one had ended */

  /* These point into @items, in the order of entry. */
  GPtrArray *reports;
  GPtrArray *repeats;       /* those that nobody has said are new or resent */
  GPtrArray *resent;        /* those that the last "not again" was about */
  GHashTable *resent_notes; /* the events of the notes that report nothing new */

  /* Only during safeguard_episodes_resolve(). */
  SafeguardIgnoredFunc ignored;
  gpointer data;
};

static const State *
get_state (const SafeguardEpisodes *self, int fact)
{
  static const State unmentioned;
  const State *page = self->states[fact / STATES_PER_PAGE];

  return page != NULL ? &page[fact % STATES_PER_PAGE] : &unmentioned;
}

static State *
edit_state (SafeguardEpisodes *self, int fact)
{
  State **page = &self->states[fact / STATES_PER_PAGE];

  if (*page == NULL)
    *page = g_new0 (State, STATES_PER_PAGE);

  return &(*page)[fact % STATES_PER_PAGE];
}

SafeguardEpisodes *
safeguard_episodes_new (SafeguardThresholds *thresholds,
                        SafeguardCase *record,
                        const SafeguardEntryOrder *order)
{
  SafeguardEpisodes *self = g_new0 (SafeguardEpisodes, 1);
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (record->facts);

  self->thresholds = thresholds;
  self->signs = thresholds != NULL ? safeguard_duties_peek_signs (thresholds->duties) : NULL;
  self->danger = safeguard_vocabulary_find (vocabulary, SAFEGUARD_FACT_DANGER);
  self->death = safeguard_vocabulary_find (vocabulary, "child-died");
  self->any_sign = safeguard_vocabulary_find (vocabulary, SAFEGUARD_FACT_ANY_SIGN);
  self->no_carer = safeguard_vocabulary_find (vocabulary, "nobody-to-care");
  self->order = order;
  self->items = g_array_new (FALSE, FALSE, sizeof (Item));
  self->rejected = g_array_new (FALSE, FALSE, sizeof (Item));
  self->n_pages = safeguard_vocabulary_get_n_facts (vocabulary) / STATES_PER_PAGE + 1;
  self->states = g_new0 (State *, self->n_pages);
  self->reports = g_ptr_array_new ();
  self->repeats = g_ptr_array_new ();
  self->resent = g_ptr_array_new ();

  return self;
}

void
safeguard_episodes_free (SafeguardEpisodes *self)
{
  g_array_unref (self->items);
  g_array_unref (self->rejected);
  for (guint i = 0; i < self->n_pages; i++)
    g_clear_pointer (&self->states[i], g_free);
  g_free (self->states);
  g_ptr_array_unref (self->reports);
  g_ptr_array_unref (self->repeats);
  g_ptr_array_unref (self->resent);
  g_clear_pointer (&self->resent_notes, g_hash_table_unref);
  g_free (self);
}

void
safeguard_episodes_add (
    SafeguardEpisodes *self, SafeguardEvent *event, const char *field, SafeguardSays says, int fact)
{
  Item item = {{safeguard_entry_order_find (self->order, event, field), says, fact}, FALSE, FALSE};

  g_array_append_val (says == SAFEGUARD_SAYS_REJECTED ? self->rejected : self->items, item);
}

/* --- kinds of fact */

static gboolean
is_yes (const SafeguardFactEntry *said)
{
  return said->says == SAFEGUARD_SAYS_YES || said->says == SAFEGUARD_SAYS_OCCURRED
         || said->says == SAFEGUARD_SAYS_CONFIRMED;
}

static gboolean
is_danger (const SafeguardEpisodes *self, int fact)
{
  return fact == self->danger
         || (self->thresholds != NULL && self->thresholds->danger != NULL
             && safeguard_table_uses (self->thresholds->danger, (guint)fact));
}

/* Whether the fact is something that happens, rather than a lasting fact such as a disability. */
static gboolean
is_episodic (const SafeguardEpisodes *self, int fact)
{
  return is_danger (self, fact) || fact == self->no_carer
         || (self->thresholds != NULL
             && safeguard_duties_is_about_harm (self->thresholds->duties, (guint)fact));
}

static gboolean
is_serious (const SafeguardEpisodes *self, int fact)
{
  return fact == self->death || is_episodic (self, fact)
         || (self->thresholds != NULL
             && safeguard_duties_is_grave (self->thresholds->duties, (guint)fact));
}

/* Such as "seen at hospital" after an overdose. Either fact can be SAFEGUARD_NO_FACT, for any. */
static gboolean
is_outcome (const SafeguardEpisodes *self, int fact, int sign)
{
  return self->signs != NULL && safeguard_signs_is_outcome (self->signs, fact, sign);
}

static gboolean
can_rule_out_harm (const SafeguardEpisodes *self, int fact)
{
  return self->signs != NULL && safeguard_signs_can_rule_out_harm (self->signs, (guint)fact);
}

/* --- which answer counts */

/* Where the child is, and whether they are safe, is not changed by late news of an earlier date. A
 * report about last night is not late news. */
static gboolean
covers (const SafeguardEpisodes *self,
        const SafeguardFactEntry *answer,
        const SafeguardEntry *report)
{
  return safeguard_entry_covers (&answer->entry, report)
         || (safeguard_entry_get_day (&answer->entry) > safeguard_entry_get_day (report)
             && safeguard_entry_get_delay (report) > 1
             && (is_danger (self, answer->fact)
                 || is_outcome (self, answer->fact, SAFEGUARD_NO_FACT)));
}

/* An end must follow a start, so it needs no time if there is only one danger to end. A "yes" in
 * `facts` is not a start: it may describe the position afterwards. */
static gboolean
ends_only_danger (const SafeguardEpisodes *self, SafeguardEvent *report, SafeguardEvent *end)
{
  return !self->has_several_dangers
         && g_str_equal (safeguard_event_get_event_type (end), "immediate-danger-ended")
         && !g_str_equal (safeguard_event_get_event_type (report), "facts");
}

/* Entries made on the day are in the order in which things happened. Entries made later need times
 * to show it. Midnight does not show it, because databases write a date that way. */
static gboolean
is_order_unknown (const SafeguardEpisodes *self,
                  const SafeguardEntry *first,
                  const SafeguardEntry *second)
{
  SafeguardMoment a = safeguard_moment_for_event (*safeguard_event_peek_moment (first->event));
  SafeguardMoment b = safeguard_moment_for_event (*safeguard_event_peek_moment (second->event));

  return first->event == second->event
         || (a.day == b.day && !(a.has_time && b.has_time)
             && safeguard_entry_get_delay (second) != 0
             && !ends_only_danger (self, first->event, second->event));
}

/* Whether @new, which was entered later, takes the place of @old. */
static gboolean
replaces (const SafeguardEpisodes *self,
          const SafeguardFactEntry *new,
          const SafeguardFactEntry *old)
{
  gboolean is_earlier = safeguard_entry_is_dated_before (&new->entry, &old->entry);

  if (is_yes (new) == is_yes (old))
    return !is_earlier;

  gboolean is_cautious = is_yes (new) != is_outcome (self, new->fact, SAFEGUARD_NO_FACT);

  if (is_cautious)
    return safeguard_entry_get_day (&new->entry) >= safeguard_entry_get_day (&old->entry)
           || (is_serious (self, new->fact) && !covers (self, old, &new->entry));
  if (is_earlier)
    return FALSE;
  if (!is_serious (self, new->fact) || !is_order_unknown (self, &old->entry, &new->entry))
    return TRUE;
  self->ignored (new, SAFEGUARD_IGNORED_ORDER_UNKNOWN, self->data);

  return FALSE;
}

/* The parts of a converted file have no order. A form's first answers, such as "no danger", are
 * about the signs that it goes on to ask for. But ruling out harm lowers the response, so that has
 * to come after the sign. In an incident, "no" to a sign can also rule out a notification. */
static gboolean
is_part_of_report (const SafeguardEpisodes *self,
                   const SafeguardFactEntry *answer,
                   const Item *report)
{
  const SafeguardEntry *entry = &report->said.entry;

  if (entry->recorded == G_MININT64 && answer->entry.recorded == G_MININT64
      && report->said.says != SAFEGUARD_SAYS_YES && answer->entry.number == 1)
    return !safeguard_entry_is_dated_before (&answer->entry, entry);

  return !report->is_repeat && !is_yes (answer) && answer->fact != report->said.fact
         && !can_rule_out_harm (self, answer->fact) && is_danger (self, answer->fact)
         && safeguard_entry_is_close_to (&answer->entry, entry);
}

static gboolean
has_expired (const SafeguardEpisodes *self, const SafeguardFactEntry *answer)
{
  gboolean is_about_one_sign = is_outcome (self, answer->fact, SAFEGUARD_NO_FACT);

  if (!is_about_one_sign && (is_yes (answer) || !is_episodic (self, answer->fact)))
    return FALSE;
  for (guint i = self->reports->len; i-- > 0;)
    {
      const Item *report = self->reports->pdata[i];

      if (report->is_resent
          || (is_about_one_sign
              && (report->said.says == SAFEGUARD_SAYS_DOUBTED
                  || !is_outcome (self, answer->fact, report->said.fact))))
        continue;
      if (!covers (self, answer, &report->said.entry) && !is_part_of_report (self, answer, report))
        return TRUE;
    }

  return FALSE;
}

/* --- "Has it happened again?" */

/* Whether anyone has responded to @report in a later entry. A decision is not enough for a sign
 * such as an overdose, which has an outcome of its own. */
static gboolean
is_settled (const SafeguardEpisodes *self, const Item *report)
{
  const SafeguardFactEntry *said = &report->said;

  return get_state (self, said->fact)->settled > said->entry.number
         || (self->decided > said->entry.number
             && !is_outcome (self, SAFEGUARD_NO_FACT, said->fact));
}

static void
drop_settled_repeats (SafeguardEpisodes *self)
{
  GPtrArray *repeats = self->repeats;

  while (repeats->len > 0 && is_settled (self, repeats->pdata[repeats->len - 1]))
    g_ptr_array_set_size (repeats, (int)repeats->len - 1);
}

GPtrArray *
safeguard_episodes_list_repeats (const SafeguardEpisodes *self)
{
  GPtrArray *asked = g_ptr_array_new ();

  for (guint i = self->repeats->len; i-- > 0;)
    {
      Item *repeat = self->repeats->pdata[i];

      if (asked->len > 0
          && repeat->said.entry.number != ((SafeguardFactEntry *)asked->pdata[0])->entry.number)
        break;
      if (!is_settled (self, repeat))
        g_ptr_array_insert (asked, 0, &repeat->said);
    }

  return asked;
}

static gboolean
is_same_form (const SafeguardEntry *one, const SafeguardEntry *other)
{
  return one->number == other->number || safeguard_entry_is_close_to (one, other);
}

/* Answers for @asked, however often one form sent it. A "no" leaves an earlier report open, because
 * it may only mean "not since this morning". */
static void
answer_repeat (SafeguardEpisodes *self, const SafeguardFactEntry *asked, gboolean is_resent)
{
  for (guint i = self->repeats->len; i-- > 0;)
    {
      Item *repeat = self->repeats->pdata[i];

      if (is_resent && !is_same_form (&repeat->said.entry, &asked->entry))
        break;
      if (repeat->said.fact != asked->fact || is_settled (self, repeat)
          || (is_resent && repeat->said.says != asked->says))
        continue;
      repeat->is_resent = is_resent;
      if (is_resent)
        g_ptr_array_add (self->resent, repeat);
      g_ptr_array_remove_index (self->repeats, i);
    }
}

/* The answer is only about the signs that were asked about. */
static void
answer_repeats (SafeguardEpisodes *self, const SafeguardFactEntry *answer)
{
  drop_settled_repeats (self);

  g_autoptr (GPtrArray) asked = safeguard_episodes_list_repeats (self);
  const SafeguardFactEntry *last = asked->len > 0 ? asked->pdata[0] : NULL;
  gboolean is_resent = answer->says == SAFEGUARD_SAYS_NOT_AGAIN;
  gboolean changes_answer = last == NULL && !is_resent && self->resent->len > 0;

  if (!changes_answer
      && (last == NULL || safeguard_entry_is_dated_before (&answer->entry, &last->entry)))
    {
      self->ignored (answer, SAFEGUARD_IGNORED_NO_REPEAT, self->data);
      return;
    }
  for (guint i = 0; changes_answer && i < self->resent->len; i++)
    ((Item *)self->resent->pdata[i])->is_resent = FALSE;
  g_ptr_array_set_size (self->resent, 0);
  for (guint i = 0; i < asked->len; i++)
    answer_repeat (self, asked->pdata[i], is_resent);
}

/* A note that names a sign also hints at harm in general. The hint is not new if no sign is. */
static void
find_resent_notes (SafeguardEpisodes *self)
{
  Item **reports = (Item **)self->reports->pdata;

  for (guint i = 0; i < self->reports->len; i++)
    if (reports[i]->is_resent && reports[i]->said.says == SAFEGUARD_SAYS_SUGGESTED)
      g_hash_table_add (safeguard_lazy_table_by_pointer (&self->resent_notes),
                        reports[i]->said.entry.event);
  for (guint i = 0; self->resent_notes != NULL && i < self->reports->len; i++)
    if (!reports[i]->is_resent && reports[i]->said.fact != self->any_sign)
      g_hash_table_remove (self->resent_notes, reports[i]->said.entry.event);
  for (guint i = 0; i < self->reports->len; i++)
    reports[i]->is_resent |= safeguard_episodes_is_resent_note (self, reports[i]->said.entry.event);
}

gboolean
safeguard_episodes_is_resent_note (const SafeguardEpisodes *self, SafeguardEvent *event)
{
  return safeguard_lazy_table_contains (self->resent_notes, event);
}

/* --- reading the entries */

/* A second mention on the same day, with no response in between, is one report. */
static gboolean
is_worth_asking (const SafeguardEpisodes *self, const Item *repeat, const Item *earlier)
{
  const SafeguardEntry *entry = &earlier->said.entry;

  return repeat->said.says != SAFEGUARD_SAYS_OCCURRED && !is_danger (self, repeat->said.fact)
         && (earlier->is_repeat
             || MAX (self->decided, get_state (self, repeat->said.fact)->settled) >= entry->number
             || safeguard_entry_get_day (entry) != safeguard_entry_get_day (&repeat->said.entry));
}

/* Confirming a note on the same day does not report a second danger. */
static gboolean
is_confirmation (const SafeguardFactEntry *report, const SafeguardFactEntry *earlier)
{
  return is_yes (report) && !is_yes (earlier)
         && safeguard_entry_get_day (&report->entry) == safeguard_entry_get_day (&earlier->entry);
}

/* @again is the answer to "Has it happened again?" in the same entry, or NULL. */
static void
read_report (SafeguardEpisodes *self, Item *item, const Item *again)
{
  int fact = item->said.fact;
  State *state = edit_state (self, fact);
  gboolean was_present = state->answer != NULL && is_yes (&state->answer->said);

  if (!is_episodic (self, fact))
    {
      if (!was_present && fact == self->death)
        g_ptr_array_add (self->reports, item);
      return;
    }
  g_ptr_array_add (self->reports, item);
  if (item->said.says == SAFEGUARD_SAYS_DOUBTED)
    return;
  if (fact == self->danger)
    self->has_several_dangers
        = state->report != NULL
          && (self->has_several_dangers || !is_confirmation (&item->said, &state->report->said));
  item->is_repeat = state->report != NULL && is_worth_asking (self, item, state->report);
  item->is_resent
      = item->is_repeat && again != NULL && again->said.says == SAFEGUARD_SAYS_NOT_AGAIN;
  if (item->is_repeat && again == NULL)
    g_ptr_array_add (self->repeats, item);
  else if (item->is_repeat)
    answer_repeat (self, &item->said, item->is_resent);
  state->report = item;
}

static void
read_answer (SafeguardEpisodes *self, const Item *item, guint n_facts)
{
  const SafeguardFactEntry *said = &item->said;
  State *state = edit_state (self, said->fact);

  if (state->answer != NULL && !replaces (self, said, &state->answer->said))
    return;
  state->answer = item;
  if (!is_yes (said))
    {
      state->report = NULL;
      state->settled = said->entry.number;
    }
  if (said->says == SAFEGUARD_SAYS_NO && can_rule_out_harm (self, said->fact))
    self->decided = said->entry.number;
  if (is_yes (said) && is_outcome (self, said->fact, SAFEGUARD_NO_FACT))
    for (guint sign = 0; sign < n_facts; sign++)
      if (get_state (self, (int)sign)->report != NULL && is_outcome (self, said->fact, (int)sign))
        edit_state (self, (int)sign)->settled = said->entry.number;
}

static gboolean
is_report (SafeguardSays says)
{
  return says == SAFEGUARD_SAYS_YES || says == SAFEGUARD_SAYS_OCCURRED
         || says == SAFEGUARD_SAYS_SUGGESTED || says == SAFEGUARD_SAYS_DOUBTED;
}

static gboolean
is_answer (const SafeguardFactEntry *said)
{
  return is_yes (said) || said->says == SAFEGUARD_SAYS_NO || said->says == SAFEGUARD_SAYS_UNKNOWN;
}

/* Reads the @n @items of one entry. */
static void
read_entry (SafeguardEpisodes *self, Item *items, guint n, guint n_facts)
{
  const Item *again = items[0].said.says <= SAFEGUARD_SAYS_NOT_AGAIN ? &items[0] : NULL;
  gboolean has_repeat = FALSE;

  for (guint i = 0; i < n; i++)
    if (is_report (items[i].said.says))
      {
        read_report (self, &items[i], again);
        has_repeat |= items[i].is_repeat;
      }
  if (again != NULL && !has_repeat)
    answer_repeats (self, &again->said);
  for (guint i = 0; i < n; i++)
    if (is_answer (&items[i].said))
      read_answer (self, &items[i], n_facts);
}

static int
compare_items (gconstpointer a, gconstpointer b)
{
  const SafeguardFactEntry *one = &((const Item *)a)->said, *other = &((const Item *)b)->said;

  return one->entry.number != other->entry.number
             ? (int)one->entry.number - (int)other->entry.number
             : (int)one->says - (int)other->says;
}

/* Someone who has just given an answer expects it to count. */
static void
check_last_entry (SafeguardEpisodes *self, const Item *items, guint n)
{
  for (guint i = 0; i < n; i++)
    {
      const SafeguardFactEntry *said = &items[i].said;
      const State *state = is_answer (said) ? get_state (self, said->fact) : NULL;

      if (state == NULL || said->says == SAFEGUARD_SAYS_UNKNOWN
          || said->entry.recorded == G_MININT64)
        continue;
      if (state->has_expired
          || (is_yes (said) != is_yes (&state->answer->said)
              && safeguard_entry_is_dated_before (&said->entry, &state->answer->said.entry)))
        self->ignored (said, SAFEGUARD_IGNORED_TOO_EARLY, self->data);
    }
}

void
safeguard_episodes_resolve (SafeguardEpisodes *self,
                            SafeguardFacts *facts,
                            SafeguardIgnoredFunc ignored,
                            gpointer data)
{
  guint n_facts = safeguard_vocabulary_get_n_facts (safeguard_facts_get_vocabulary (facts));
  guint n = self->items->len, start = 0;

  if (n == 0)
    return;
  self->ignored = ignored;
  self->data = data;
  g_array_sort (self->items, compare_items);

  Item *items = &g_array_index (self->items, Item, 0);

  for (guint end = 1; end < n; end++)
    if (items[end].said.entry.number != items[start].said.entry.number)
      {
        read_entry (self, items + start, end - start, n_facts);
        start = end;
      }
  read_entry (self, items + start, n - start, n_facts);
  find_resent_notes (self);
  for (guint i = 0; i < n; i++)
    {
      const SafeguardFactEntry *said = &items[i].said;
      State *state = is_answer (said) ? edit_state (self, said->fact) : NULL;

      if (state == NULL || state->answer != &items[i])
        continue;
      state->has_expired = has_expired (self, said);
      if (!state->has_expired && said->says != SAFEGUARD_SAYS_UNKNOWN)
        safeguard_facts_set_flag (facts, (guint)said->fact, is_yes (said), NULL);
    }
  check_last_entry (self, items + start, n - start);
}

void
safeguard_episodes_join (SafeguardEpisodes *self, const GPtrArray *parts, guint n_facts)
{
  g_autofree guint *n_reporting = g_new0 (guint, n_facts);
  g_autofree gboolean *reported = g_new0 (gboolean, (gsize)n_facts * parts->len);

  /* The first pass finds which parts still report each fact. */
  for (int denials = FALSE; denials <= TRUE; denials++)
    for (guint i = 0; i < parts->len; i++)
      {
        g_autoptr (GPtrArray) entries = safeguard_episodes_list_entries (parts->pdata[i]);
        gboolean *own = reported + (gsize)i * n_facts;

        for (guint j = 0; j < entries->len; j++)
          {
            Item item = {*(SafeguardFactEntry *)entries->pdata[j], FALSE, FALSE};
            int fact = item.said.fact;
            gboolean is_denial = is_answer (&item.said) && !is_yes (&item.said);

            if (!denials && !is_denial && !own[fact])
              item.said.says = SAFEGUARD_SAYS_OCCURRED;
            if (!denials)
              own[fact] = !is_denial;
            if (is_denial == denials && (!is_denial || n_reporting[fact] == (guint)own[fact]))
              g_array_append_val (self->items, item);
          }
        for (guint fact = 0; !denials && fact < n_facts; fact++)
          n_reporting[fact] += (guint)own[fact];
      }
  g_array_sort (self->items, compare_items);
}

/* --- using the episodes */

SafeguardEvent *
safeguard_episodes_find_answer (const SafeguardEpisodes *self, guint fact)
{
  return get_state (self, fact)->answer != NULL ? get_state (self, fact)->answer->said.entry.event
                                                : NULL;
}

GPtrArray *
safeguard_episodes_list_entries (const SafeguardEpisodes *self)
{
  GPtrArray *entries = g_ptr_array_sized_new (self->items->len);

  for (guint i = 0; i < self->items->len; i++)
    {
      Item *item = &g_array_index (self->items, Item, i);

      if (item->said.fact != SAFEGUARD_NO_FACT && !item->is_resent)
        g_ptr_array_add (entries, &item->said);
    }

  return entries;
}

static int
compare_numbers (gconstpointer a, gconstpointer b)
{
  return (int)(*(const SafeguardFactEntry *const *)a)->entry.number
         - (int)(*(const SafeguardFactEntry *const *)b)->entry.number;
}

GPtrArray *
safeguard_episodes_list_with_rejected (const SafeguardEpisodes *self)
{
  GPtrArray *entries = safeguard_episodes_list_entries (self);

  for (guint i = 0; i < self->rejected->len; i++)
    if (g_array_index (self->rejected, Item, i).said.fact != SAFEGUARD_NO_FACT)
      g_ptr_array_add (entries, &g_array_index (self->rejected, Item, i).said);
  g_ptr_array_sort (entries, compare_numbers);

  return entries;
}

const SafeguardEntryOrder *
safeguard_episodes_peek_order (const SafeguardEpisodes *self)
{
  return self->order;
}

SafeguardEntry
safeguard_episodes_find_entry (const SafeguardEpisodes *self, SafeguardEvent *event)
{
  return safeguard_entry_order_find (self->order, event, NULL);
}

gboolean
safeguard_episodes_would_expire (const SafeguardEpisodes *self,
                                 SafeguardEvent *event,
                                 SafeguardSays says,
                                 guint fact)
{
  SafeguardFactEntry answer = {safeguard_episodes_find_entry (self, event), says, (int)fact};

  return has_expired (self, &answer);
}

gboolean
safeguard_episodes_is_answered (const SafeguardEpisodes *self, SafeguardEvent *event, int fact)
{
  const Item *answer = fact != SAFEGUARD_NO_FACT ? get_state (self, fact)->answer : NULL;
  SafeguardEntry entry = safeguard_episodes_find_entry (self, event);

  return answer != NULL && covers (self, &answer->said, &entry);
}

gboolean
safeguard_episodes_is_earlier_emergency (const SafeguardEpisodes *self,
                                         SafeguardEvent *event,
                                         SafeguardEvent *last_note)
{
  if (self->danger == SAFEGUARD_NO_FACT)
    return FALSE;

  const State *state = get_state (self, self->danger);
  SafeguardEntry entry = safeguard_entry_order_find (self->order, event, SAFEGUARD_FIELD_NOTE_TEXT);
  SafeguardEntry last = safeguard_episodes_find_entry (self, last_note);

  if (state->report != NULL && state->report->said.entry.number > last.number)
    last = state->report->said.entry;

  /* An emergency can run past midnight. */
  return last.number > entry.number && !safeguard_entry_is_dated_before (&last, &entry)
         && (safeguard_entry_get_day (&last) > safeguard_entry_get_day (&entry) + 1
             || (entry.number < state->settled && state->settled < last.number));
}
