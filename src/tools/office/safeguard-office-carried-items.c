/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Counts an item that is carried from table to table once, as the latest table has it. */
#include "safeguard-office-copies-private.h"

#include "safeguard-office-doubts-private.h"

static const char *const carried_kinds[]
    = {"actions", "risks", "audits", "disputes", "incidents", NULL};
/* The fields that stay the same when an item is carried. */
static const char *const fixed_fields[]
    = {"owner", "group", "raised", "opened", "known", "occurred", "referred", NULL};
/* An item's terms. If they differ, it may have slipped, or it may be the same task set again. */
static const char *const term_fields[]
    = {"due", "day", "planned", "likelihood", "impact", "score", NULL};

typedef struct
{
  guint64 key; /* 0 if nothing identifies the row */
  guint64 key_without_source;
  guint64 source; /* 0 if the row does not give one */
  guint64 terms;
  /* For a risk or action whose key may have changed: one from its title, and one from a risk's
   * reference. Each is 0 if it does not apply, or if another item in its table has it too. */
  guint64 loose_keys[2];
  guint n_alike;         /* the items in its table that have its key */
  guint n_of_any_source; /* those that have its key_without_source */
  const char *title;     /* folded */
  gboolean is_closed;
  gboolean has_code; /* a reference such as A12, and not only a number */
  gboolean has_date_raised;
  const SafeguardTableCopy *copy;
  const SafeguardTableFact *fact;
  SafeguardOfficeRow *row;
} Item;

/* What the tables that are later than the current one have. */
typedef struct
{
  GHashTable *items;         /* a set of Item, by key */
  GHashTable *of_any_source; /* the same items, by key_without_source */
  GHashTable *loose;         /* the same items, by each of their loose_keys */
  GHashTable *ids;           /* a set of the ids of their facts */
  GHashTable *sources;       /* a set of hashes: the id of each item that has a source, with that
                              * source and with none */
} Later;

/* The comparison of one table with the later ones. */
typedef struct
{
  SafeguardOffice *office;
  SafeguardTableCopy *copy;
  const Later *later;
  GArray *items;             /* of Item, one for each row */
  gboolean is_answered;      /* the mapping has a line about it */
  gboolean is_said_separate; /* that line is "no" */
  gboolean has_dropped_item; /* an open item is in no later table */
  gboolean has_other_source; /* an item is in a later table too, but perhaps from another source */
  gboolean shares_risk;      /* with a later table, in the same words */
  guint n_found;             /* the items that are in a later table */

  gboolean *is_carried; /* for each row */
  guint n_carried;
  const SafeguardTableCopy *carrier; /* a table that has some of them */
  gboolean has_several_carriers;
  gboolean has_stale_item; /* one that was not carried is open, or is listed later with changes */
  gboolean has_doubtful_source;        /* one that was not carried differs only in its source */
  const SafeguardTableCopy *unordered; /* a table that differs, and may not be later */
  const SafeguardTableCopy *doubled;   /* a table that has an item with other terms */
  GPtrArray *doubtful;                 /* each Item that may be a later one, followed by that one */
} Comparison;

gboolean
safeguard_office_kind_is_carried (const SafeguardOfficeKind *kind)
{
  return g_strv_contains (carried_kinds, kind->name);
}

static guint64
hash_fields (SafeguardTableCopy *copy, const SafeguardOfficeRow *row, const char *const *fields)
{
  guint64 hash = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, copy->table->columns)
    if (column->field != NULL && g_strv_contains (fields, column->field->name))
      {
        guint64 value = safeguard_table_copy_hash_cell (
            copy, column, safeguard_office_cell (row, column->index), FALSE);

        /* An empty cell is the same as a column that the table does not have. */
        hash += value != 0 ? safeguard_hash_mix (column->field->index, value) : 0;
      }

  return hash;
}

static Item
describe_item (SafeguardOffice *self, SafeguardTableCopy *copy, const SafeguardTableFact *fact)
{
  SafeguardOfficeRow *row = &g_array_index (copy->table->rows, SafeguardOfficeRow, fact->row);
  SafeguardOfficeLine line = {self, copy->table, row, copy->dates};
  const char *ref = safeguard_office_get_ref (&line), *title = safeguard_office_get_title (&line);
  const char *group = safeguard_office_find_group (self, row->section);
  Item item = {
      .title = safeguard_office_fold_once (self, title != NULL ? title : ""),
      .is_closed = safeguard_office_is_certainly_closed (self, copy->table, row),
      .has_code = ref != NULL && !safeguard_office_is_number (ref),
      .has_date_raised = *safeguard_office_get (&line, "raised") != '\0'
                         || *safeguard_office_get (&line, "opened") != '\0',
      .copy = copy,
      .fact = fact,
      .row = row,
  };

  /* Two incidents often have the same description. */
  if (ref == NULL && (title == NULL || safeguard_office_table_is (copy->table, "incidents")))
    return item;

  /* Words may be added to a title, so with a reference only its start is in the key. */
  g_autofree char *name
      = ref != NULL ? g_strdup_printf ("%s %.8s", ref, item.title) : g_strdup (title);

  item.key = safeguard_hash_mix (safeguard_hash_text (name),
                                 GPOINTER_TO_SIZE (group != NULL ? group : copy->table->group))
             + hash_fields (copy, row, fixed_fields) + safeguard_office_find_matter (&line);
  item.key_without_source = item.key;
  item.source = safeguard_office_hash_source (&line);
  item.key += item.source;
  item.terms = hash_fields (copy, row, term_fields);

  static const char *const risk_fields[] = {"group", NULL};
  static const char *const action_fields[] = {"group", "raised", NULL};
  gboolean is_risk = safeguard_office_table_is (copy->table, "risks");
  guint64 context = GPOINTER_TO_SIZE (group != NULL ? group : copy->table->group)
                    + hash_fields (copy, row, is_risk ? risk_fields : action_fields);

  if (title != NULL && (is_risk || safeguard_office_table_is (copy->table, "actions")))
    item.loose_keys[0] = safeguard_hash_mix (context, safeguard_hash_text (title));
  if (is_risk && item.has_code)
    item.loose_keys[1] = safeguard_hash_mix (context + 1, safeguard_hash_text (ref));

  return item;
}

/* A date in a workbook's name is shared by its tabs, so it does not put them in order. */
static gboolean
are_dated_apart (const Item *item, const Item *next)
{
  return item->copy->named != next->copy->named;
}

/* An item may get a new owner or number, and a risk may be reworded. Two lists can have the same
 * task or the same numbers, so those matches need another sign that one list follows the other. */
static const Item *
find_changed (const Comparison *self, const Item *item)
{
  gboolean is_risk = safeguard_office_table_is (self->copy->table, "risks");

  for (guint i = 0; i < G_N_ELEMENTS (item->loose_keys); i++)
    {
      const Item *next = g_hash_table_lookup (self->later->loose, &item->loose_keys[i]);

      if (next != NULL && next->source == item->source
          && ((is_risk && (i == 0 || self->shares_risk)) || are_dated_apart (item, next)))
        return next;
    }

  return NULL;
}

static const Item *
find_later (const Comparison *self, const Item *item)
{
  if (item->key == 0)
    return NULL;

  const Later *later = self->later;
  const Item *next = g_hash_table_lookup (later->items, &item->key);

  if (next == NULL)
    next = g_hash_table_lookup (item->source != 0 ? later->items : later->of_any_source,
                                &item->key_without_source);

  return next != NULL && safeguard_office_is_same_title (item->title, next->title)
             ? next
             : find_changed (self, item);
}

static guint64
hash_with_source (const Item *item, guint64 source)
{
  return safeguard_hash_mix (item->fact->id, source);
}

/* This compares only what the search for copies does, so the owners may differ. */
static gboolean
is_listed_from_other_source (const Comparison *self, const Item *item)
{
  guint64 any = hash_with_source (item, 0), same = hash_with_source (item, item->source);

  return g_hash_table_contains (self->later->sources, &any)
         && !g_hash_table_contains (self->later->sources, &same);
}

static void
drop_shared_keys (GArray *items)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_int64_hash, g_int64_equal);
  g_autoptr (GPtrArray) shared = g_ptr_array_new ();

  SAFEGUARD_ARRAY_FOREACH (Item, item, items)
    for (guint64 *key = item->loose_keys; key < item->loose_keys + 2; key++)
      if (*key != 0 && g_hash_table_contains (seen, key))
        {
          g_ptr_array_add (shared, key);
          g_ptr_array_add (shared, g_hash_table_lookup (seen, key));
        }
      else if (*key != 0)
        g_hash_table_add (seen, key);
  for (guint i = 0; i < shared->len; i++)
    *(guint64 *)shared->pdata[i] = 0;
}

static void
list_items (Comparison *self)
{
  g_autoptr (GHashTable) counts = g_hash_table_new (g_int64_hash, g_int64_equal);
  g_autoptr (GHashTable) of_any_source = g_hash_table_new (g_int64_hash, g_int64_equal);

  SAFEGUARD_ARRAY_FOREACH (SafeguardTableFact, fact, self->copy->facts)
    {
      Item item = describe_item (self->office, self->copy, fact);

      g_array_append_val (self->items, item);
    }
  drop_shared_keys (self->items);
  if (safeguard_office_table_is (self->copy->table, "risks"))
    SAFEGUARD_ARRAY_FOREACH (Item, item, self->items)
      self->shares_risk |= g_hash_table_contains (self->later->loose, &item->loose_keys[0]);
  SAFEGUARD_ARRAY_FOREACH (Item, item, self->items)
    {
      if (find_later (self, item) != NULL)
        self->n_found++;
      else
        {
          self->has_dropped_item |= !item->is_closed;
          self->has_other_source |= is_listed_from_other_source (self, item);
        }
      safeguard_hash_count_up (counts, &item->key);
      safeguard_hash_count_up (of_any_source, &item->key_without_source);
    }
  SAFEGUARD_ARRAY_FOREACH (Item, item, self->items)
    {
      const Item *next = find_later (self, item);

      item->n_alike = safeguard_hash_count (counts, &item->key);
      item->n_of_any_source = safeguard_hash_count (of_any_source, &item->key_without_source);
      /* Two reviews may have set the same task, and one later row cannot be both. */
      self->has_dropped_item |= !item->is_closed && next != NULL && next->n_alike < item->n_alike;
    }
}

/* A later row with no source cannot stand for the same task in two reviews. */
static gboolean
may_have_other_source (const Item *item, const Item *next)
{
  gboolean has_several_sources = item->n_of_any_source > item->n_alike;
  gboolean has_lost_source = item->source != 0 && next->source == 0;

  return has_several_sources && has_lost_source && next->n_of_any_source < item->n_of_any_source;
}

/* Whether an open item differs from a later one only in its source, which may have been reworded.
 */
static gboolean
differs_only_in_source (const Comparison *self, const Item *item)
{
  const Item *next = g_hash_table_lookup (self->later->of_any_source, &item->key_without_source);

  return item->key != 0 && !item->is_closed && next != NULL && next->source != item->source
         && next->terms == item->terms && safeguard_office_is_same_title (item->title, next->title);
}

/* An item has only slipped if every open item was carried, and more than its words shows the link.
 */
static gboolean
may_change_terms (const Comparison *self, const Item *item, const Item *next)
{
  gboolean were_all_carried = !self->has_dropped_item && !self->is_said_separate;
  gboolean is_in_dated_series
      = are_dated_apart (item, next) && (item->has_code || self->n_found > 1);

  return were_all_carried && !item->is_closed && (item->has_date_raised || is_in_dated_series);
}

/* Unlike a task, a risk is not set again while it is open, and its score is expected to change. */
static gboolean
is_update (const Comparison *self, const Item *item, const Item *next)
{
  gboolean is_risk = safeguard_office_table_is (self->copy->table, "risks");
  gboolean is_same = item->key_without_source == next->key_without_source;

  if (!safeguard_office_is_same_title (item->title, next->title))
    return FALSE;
  if (item->terms == next->terms && is_same)
    return TRUE;
  if (self->copy->is_said_earlier && !item->is_closed)
    return TRUE;
  if (is_risk && are_dated_apart (item, next) && !self->is_said_separate)
    return !item->is_closed || next->is_closed;

  return is_same && may_change_terms (self, item, next);
}

/* Two plans often have one task in common. Anything more suggests that the rows are one item. */
static gboolean
may_be_update (const Comparison *self, const Item *item, const Item *next)
{
  if (!safeguard_office_table_is (self->copy->table, "actions"))
    return TRUE;

  return item->n_alike <= next->n_alike
         && (self->n_found > 1 || item->has_date_raised
             || (item->has_code && are_dated_apart (item, next)));
}

static SafeguardOfficeLine
get_line (const Comparison *self, const Item *item)
{
  return (SafeguardOfficeLine){self->office, item->copy->table, item->row, item->copy->dates};
}

/* The meaning of a date or number that the later row has lost; or NULL. An item that is reopened
 * loses its closing date. */
static const char *
find_lost_value (const Comparison *self, const Item *item, const Item *next)
{
  SafeguardOfficeLine earlier = get_line (self, item), later = get_line (self, next);

  return item->fact->content == next->fact->content || (item->is_closed && !next->is_closed)
             ? NULL
             : safeguard_office_find_gap (&later, &earlier);
}

static gboolean
is_named_as_closed (const SafeguardTableCopy *copy)
{
  const SafeguardOfficeSheet *sheet = copy->table->sheet;

  return safeguard_office_mentions ("done", sheet->sheet != NULL ? sheet->sheet : sheet->stem);
}

/* Two reviews' plans can have the same task, owner and due date. If nothing suggests that one list
 * follows the other, finishing the task in one must not close it in both. */
static gboolean
may_be_other_plan (const Comparison *self, const Item *item, const Item *next)
{
  const SafeguardTableCopy *copy = self->copy;
  gboolean is_said_older = copy->is_called_old || (self->is_answered && !self->is_said_separate);
  gboolean would_be_closed = !item->is_closed && next->is_closed;
  const char *tab = copy->table->sheet->sheet;
  gboolean is_dated_tab = tab != NULL && safeguard_office_find_day (tab, NULL, &copy->dates) != 0;
  gboolean was_list_carried = !self->has_dropped_item && (self->n_found > 1 || is_dated_tab);
  gboolean has_link
      = are_dated_apart (item, next) || was_list_carried || is_named_as_closed (next->copy);

  return safeguard_office_table_is (copy->table, "actions") && would_be_closed && !has_link
         && !is_said_older;
}

static gboolean
is_order_doubtful (const Item *item, const Item *next)
{
  const SafeguardTableCopy *copy = item->copy;
  gboolean would_reopen = item->is_closed && !next->is_closed;
  gboolean is_clearly_earlier
      = copy->is_called_old || (copy->is_named_by_day && are_dated_apart (item, next));

  return safeguard_table_copies_are_unordered (copy, next->copy)
         || (would_reopen && !is_clearly_earlier);
}

static void
carry (Comparison *self, const Item *item, const Item *next)
{
  SafeguardTableCopy *copy = self->copy;
  SafeguardDayNumber listed = safeguard_office_get_day_above (
      &(SafeguardOfficeLine){self->office, copy->table, item->row, copy->dates});

  self->is_carried[item->fact->row] = TRUE;
  self->n_carried++;
  self->has_several_carriers |= self->carrier != NULL && self->carrier != next->copy;
  self->carrier = next->copy;
  if (listed != 0 && (next->row->first_listed == 0 || listed < next->row->first_listed))
    next->row->first_listed = listed;
  if (item->fact->content != next->fact->content && is_order_doubtful (item, next))
    self->unordered = next->copy;
}

static void
doubt_item (Comparison *self, const Item *item, const Item *next)
{
  g_ptr_array_add (self->doubtful, (gpointer)item);
  g_ptr_array_add (self->doubtful, (gpointer)next);
}

static void
compare_item (Comparison *self, const Item *item)
{
  const Item *next = find_later (self, item);

  if (next != NULL && !is_update (self, item, next))
    {
      gboolean is_undecided = !item->is_closed && !self->is_said_separate;
      gboolean needs_order = !are_dated_apart (item, next) && !self->is_answered;

      if (is_undecided && !may_be_update (self, item, next))
        self->doubled = needs_order ? next->copy : self->doubled;
      else if (is_undecided && needs_order && self->n_found > 1)
        self->unordered = next->copy;
      else if (is_undecided)
        doubt_item (self, item, next);
    }
  else if (next != NULL && may_have_other_source (item, next))
    {
      item->row->is_separate = TRUE;
      self->has_other_source = TRUE;
    }
  else if (next != NULL && may_be_other_plan (self, item, next))
    {
      item->row->is_separate = TRUE;
      self->unordered = next->copy;
    }
  else if (next != NULL && find_lost_value (self, item, next) != NULL)
    doubt_item (self, item, next);
  else if (next != NULL)
    {
      carry (self, item, next);
      return;
    }
  if (next == NULL || may_have_other_source (item, next))
    self->has_doubtful_source |= differs_only_in_source (self, item);
  self->has_stale_item
      |= !item->is_closed || g_hash_table_contains (self->later->ids, &item->fact->id);
}

/* Both rows count until a person says which is right, unless one has only lost a value. */
static void
settle_item (Comparison *self, const Item *item, const Item *next)
{
  SafeguardOfficeLine earlier = get_line (self, item), later = get_line (self, next);
  const char *conflict = safeguard_office_find_conflict (&later, &earlier);
  const char *lost = find_lost_value (self, item, next);
  SafeguardPairAnswer answer
      = safeguard_office_choose_row (&(SafeguardRowPair){&later, &earlier,
                                                         lost != NULL       ? lost
                                                         : conflict != NULL ? conflict
                                                                            : "their details",
                                                         .can_combine = lost != NULL});

  if (answer == SAFEGUARD_PAIR_UNANSWERED)
    {
      safeguard_office_doubt_row (&earlier, FALSE);
      safeguard_office_doubt_row (&later, FALSE);
    }
  if (answer == SAFEGUARD_PAIR_COMBINED)
    safeguard_office_complete_row (&later, &earlier, NULL);
  if (answer == SAFEGUARD_PAIR_OTHER)
    next->row->is_repeat = TRUE;
  else if (answer == SAFEGUARD_PAIR_BOTH
           || (answer == SAFEGUARD_PAIR_UNANSWERED && !is_update (self, item, next)))
    item->row->is_separate = TRUE;
  else
    carry (self, item, next);
}

/* A table is not a copy if its items went to several others, or if only it has those that closed.
 */
static gboolean
may_be_copy (const Comparison *self)
{
  gboolean is_said_copy = self->is_answered && !self->copy->is_said_earlier;
  gboolean looks_old = self->copy->is_called_old || self->has_stale_item;
  gboolean is_all_in_one_table = self->n_carried == self->items->len && !self->has_several_carriers;

  return is_said_copy || is_all_in_one_table || (looks_old && !self->has_other_source);
}

static void
ask_which_is_later (SafeguardOffice *self,
                    const SafeguardTableCopy *copy,
                    const SafeguardTableCopy *other)
{
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();
  const char *subject = safeguard_table_copy_get_subject (self, copy);

  safeguard_office_add_answer (self, answers, "yes", "copy %s = earlier", subject);
  safeguard_office_add_answer (self, answers, "no, it is the earlier one", "copy %s = earlier",
                               safeguard_table_copy_get_subject (self, other));
  safeguard_office_add_answer (self, answers, "neither, they are separate lists", "copy %s = no",
                               subject);

  SafeguardYearQuestion *question = safeguard_office_ask (
      self, safeguard_office_table_place (copy->table, NULL),
      safeguard_office_print (
          self,
          "Some items in %s are different in %s. Is the second of these the later "
          "list? A date in each sheet's name would show this.",
          safeguard_table_copy_get_place (self, copy),
          safeguard_table_copy_get_place (self, other)),
      answers);

  question->kind = copy->table->kind->name;
  question->n_affected++;
  question->is_about_values = TRUE;
}

static void
report (const Comparison *self)
{
  SafeguardCellPlace at = safeguard_office_table_place (self->copy->table, NULL);

  if (self->unordered != NULL && !self->is_answered)
    ask_which_is_later (self->office, self->copy, self->unordered);
  if (self->doubled != NULL)
    safeguard_office_remark (self->office, SAFEGUARD_YEAR_REMARK_FAULT, at,
                             "some items are also in %s with another date or score, so they count "
                             "twice. If they are the same, name each sheet as in 'Jul 2025'",
                             safeguard_table_copy_get_place (self->office, self->doubled));
  if (self->has_doubtful_source && !self->is_said_separate)
    safeguard_office_remark (self->office, SAFEGUARD_YEAR_REMARK_FAULT, at,
                             "some actions are also in another table with a different source, so "
                             "both count. If they are the same, give them the same source. If not, "
                             "answer 'copy %s = no'",
                             safeguard_table_copy_get_subject (self->office, self->copy));
  if (self->n_carried > 0)
    safeguard_office_remark (self->office, SAFEGUARD_YEAR_REMARK_READ_AS, at,
                             "items that are also in a later table are counted there: %u of %u",
                             self->n_carried, self->items->len);
}

static void
add_hash (GHashTable *set, guint64 hash)
{
  g_hash_table_add (set, g_memdup2 (&hash, sizeof hash));
}

/* Removes the rows that were carried, and adds the other items to @later. */
static void
keep_own_items (const Comparison *self, Later *later)
{
  GArray *rows = self->copy->table->rows;
  guint n_kept = 0;

  safeguard_office_remove_rows (rows, self->is_carried);
  SAFEGUARD_ARRAY_FOREACH (Item, item, self->items)
    if (!self->is_carried[item->fact->row])
      {
        Item *kept = g_memdup2 (item, sizeof *item);

        kept->row = &g_array_index (rows, SafeguardOfficeRow, n_kept++);
        g_ptr_array_add (self->office->widened, kept);
        g_hash_table_replace (later->of_any_source, &kept->key_without_source, kept);
        g_hash_table_add (later->items, kept);
        for (guint i = 0; i < G_N_ELEMENTS (kept->loose_keys); i++)
          if (kept->loose_keys[i] != 0)
            g_hash_table_replace (later->loose, &kept->loose_keys[i], kept);
        if (item->source == 0)
          continue;
        add_hash (later->sources, hash_with_source (item, 0));
        add_hash (later->sources, hash_with_source (item, item->source));
      }
}

static void
merge_table (SafeguardOffice *office, const GArray *copies, SafeguardTableCopy *copy, Later *later)
{
  const char *answer = safeguard_table_copy_get_answer (office, copy);
  g_autoptr (GArray) items = g_array_sized_new (FALSE, FALSE, sizeof (Item), copy->facts->len);
  g_autofree gboolean *is_carried = g_new0 (gboolean, copy->table->rows->len + 1);
  g_autoptr (GPtrArray) doubtful = g_ptr_array_new ();
  Comparison self = {office,
                     copy,
                     later,
                     items,
                     .is_answered = answer != NULL,
                     .is_said_separate = answer != NULL && safeguard_office_says ("no", answer),
                     .is_carried = is_carried,
                     .doubtful = doubtful};

  list_items (&self);
  SAFEGUARD_ARRAY_FOREACH (Item, item, items)
    compare_item (&self, item);
  if (may_be_copy (&self))
    safeguard_table_copy_compare (office, copies, copy);
  if (copy->table->is_left_out)
    return;
  for (guint i = 0; i < doubtful->len; i += 2)
    settle_item (&self, doubtful->pdata[i], doubtful->pdata[i + 1]);
  report (&self);
  keep_own_items (&self, later);
}

void
safeguard_office_merge_carried_items (SafeguardOffice *self, GArray *copies)
{
  g_autoptr (GHashTable) items = g_hash_table_new (g_int64_hash, g_int64_equal);
  g_autoptr (GHashTable) loose = g_hash_table_new (g_int64_hash, g_int64_equal);
  g_autoptr (GHashTable) ids = g_hash_table_new (g_int64_hash, g_int64_equal);
  g_autoptr (GHashTable) of_any_source = g_hash_table_new (g_int64_hash, g_int64_equal);
  g_autoptr (GHashTable) sources
      = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  Later later = {items, of_any_source, loose, ids, sources};

  SAFEGUARD_ARRAY_FOREACH (SafeguardTableCopy, copy, copies)
    {
      if (copy->is_log)
        merge_table (self, copies, copy, &later);
      else
        safeguard_table_copy_compare (self, copies, copy);
      SAFEGUARD_ARRAY_FOREACH (SafeguardTableFact, fact, copy->facts)
        g_hash_table_add (ids, &fact->id);
    }
}
