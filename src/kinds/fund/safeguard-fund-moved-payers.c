/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about a stored id, such as `nhs-trust`, that has passed to another payer.
 *
 * The record's changes are made again in order, to find who each id meant when it was entered. */
#include "safeguard-fund-internal.h"

#include "safeguard-join-private.h"
#include "safeguard-payers-private.h"
#include "safeguard-queries-private.h"

#define MAX_ENTRIES_NAMED 10

/* An event that can name a payer. */
typedef struct
{
  SafeguardEvent *event; /* its latest version so far, or NULL once it is retracted */
  GHashTable *meanings;  /* from each id that it gives to the payer's name, or NULL for nobody */
  gboolean is_first;     /* of its type to name its payer, so ids may depend on it */
} Entry;

typedef struct
{
  SafeguardFunding *rules;
  SafeguardFunding *funding; /* with the payers so far, or NULL if they must be listed again */
  GHashTable *seen;          /* the types and payers that @funding has had */
  GHashTable *holders;       /* from each id that has been looked up in @funding to a name */
  GPtrArray *entries;        /* of Entry, in the record's order */
  GHashTable *by_id;
} Replay;

static void
free_entry (gpointer entry)
{
  g_clear_pointer (&((Entry *)entry)->meanings, g_hash_table_unref);
  g_free (entry);
}

/* The payer that @event gives, or otherwise the heading of a receipt; or NULL. */
static const char *
get_payer (SafeguardEvent *event)
{
  const char *from = safeguard_event_peek_particular (event, "from");
  SafeguardFundType type;

  return from == NULL
                 && safeguard_fund_type_find (safeguard_event_get_event_type (event), &type, NULL)
                 && safeguard_fund_type_is_income (type)
             ? safeguard_event_peek_particular (event, "heading")
             : from;
}

/* --- the payers at each point */

static void
admit (Replay *self, Entry *entry)
{
  const char *from = safeguard_event_peek_particular (entry->event, "from");
  const char *type = safeguard_event_get_event_type (entry->event);

  entry->is_first = from != NULL
                        ? g_hash_table_add (self->seen, g_strconcat (type, " ", from, NULL))
                        : safeguard_event_peek_field (entry->event, "shares") != NULL;
  if (!entry->is_first)
    return;

  g_autoptr (SafeguardEvent) plain = safeguard_event_for_rules (entry->event);
  /* Only the names that it adds are needed. The statement reports an event that does not fit. */
  SafeguardFundAct *act = safeguard_fund_act_read (&self->funding, plain, NULL);

  g_clear_pointer (&act, safeguard_fund_act_unref);
  g_hash_table_remove_all (self->holders);
}

static void
list_payers (Replay *self)
{
  self->funding = g_object_ref (self->rules);
  g_hash_table_remove_all (self->seen);
  g_hash_table_remove_all (self->holders);
  for (guint i = 0; i < self->entries->len; i++)
    if (((Entry *)self->entries->pdata[i])->event != NULL)
      admit (self, self->entries->pdata[i]);
}

/* Who has the id of a payer or of its heading at this point. (transfer full) (nullable) */
static char *
find_holder (Replay *self, const char *id)
{
  gpointer name;

  if (self->funding == NULL)
    list_payers (self);
  if (!g_hash_table_lookup_extended (self->holders, id, NULL, &name))
    {
      int payer = safeguard_funding_find_contributor (self->funding, id, NULL);

      if (payer < 0)
        payer = safeguard_funding_find_added_payer (self->funding, id);
      name = payer >= 0 ? g_strdup (safeguard_funding_name_holder (self->funding, (guint)payer))
                        : NULL;
      g_hash_table_insert (self->holders, (gpointer)id, name);
    }

  return g_strdup (name);
}

/* An id that a correction leaves alone keeps the meaning that it has in @entry. */
static void
add_meaning (Replay *self, const Entry *entry, const char *id, GHashTable *meanings)
{
  gpointer name;
  gboolean is_kept
      = entry->meanings != NULL && g_hash_table_lookup_extended (entry->meanings, id, NULL, &name);

  g_hash_table_insert (meanings, (gpointer)id, is_kept ? g_strdup (name) : find_holder (self, id));
}

static void
take_version (Replay *self, SafeguardEvent *event)
{
  const char *payer = get_payer (event);
  const SafeguardNode *shares = safeguard_event_peek_field (event, "shares");
  Entry *entry = g_hash_table_lookup (self->by_id, safeguard_event_get_id (event));
  gboolean is_new = entry == NULL;

  if (is_new && payer == NULL && shares == NULL)
    return;
  if (is_new)
    {
      g_ptr_array_add (self->entries, entry = g_new0 (Entry, 1));
      g_hash_table_insert (self->by_id, (gpointer)safeguard_event_get_id (event), entry);
    }

  GHashTable *meanings = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);

  if (payer != NULL)
    add_meaning (self, entry, payer, meanings);
  if (shares != NULL && shares->kind == SAFEGUARD_NODE_MAP)
    SAFEGUARD_NODE_FOREACH (share, shares)
      add_meaning (self, entry, share->key, meanings);
  g_clear_pointer (&entry->meanings, g_hash_table_unref);
  entry->meanings = meanings;
  if (!is_new && (shares != NULL || g_strcmp0 (payer, get_payer (entry->event)) != 0))
    g_clear_object (&self->funding);
  entry->event = event;
  if (is_new && self->funding != NULL)
    admit (self, entry);
}

static void
take_retraction (Replay *self, SafeguardEvent *event)
{
  Entry *entry = g_hash_table_lookup (self->by_id, safeguard_event_get_id (event));

  if (entry == NULL)
    return;
  entry->event = NULL;
  if (entry->is_first)
    g_clear_object (&self->funding);
}

static void
replay (Replay *self, SafeguardHistory *history)
{
  const GPtrArray *versions = safeguard_history_get_versions (history);
  const SafeguardRetraction *retraction;

  for (guint i = 0, next = 0; i < versions->len; i++)
    {
      for (; (retraction = safeguard_history_get_retraction (history, next)) != NULL
             && retraction->n_versions <= i;
           next++)
        take_retraction (self, retraction->event);
      if (!safeguard_fund_ignores (versions->pdata[i]))
        take_version (self, versions->pdata[i]);
    }
}

/* --- the warnings */

/* The entries that were for one payer, and now count for another. */
typedef struct
{
  const char *meant;
  int then, now; /* their contributors, or -1 */
  GPtrArray *ids;
} Move;

static void
clear_move (gpointer move)
{
  g_ptr_array_unref (((Move *)move)->ids);
}

static gboolean
has_unpaid_promise (const SafeguardFundRuling *statement, int contributor)
{
  return safeguard_accounts_get_unpaid (statement->book->accounts, contributor) > 0;
}

static void
add_if_moved (const SafeguardFundRuling *statement,
              const SafeguardFundAct *act,
              Move move,
              GArray *moves)
{
  guint i = 0;

  if (move.then == move.now)
    return;

  /* A later entry does not count yet, except for `due`, whose date is the due date. */
  if (act->moment.day > statement->day && act->type != SAFEGUARD_FUND_DUE)
    return;

  /* An entry from before last year gets a warning only while either payer has an unpaid promise. */
  if (!safeguard_fund_ruling_is_recent (statement, act)
      && !has_unpaid_promise (statement, move.then) && !has_unpaid_promise (statement, move.now))
    return;

  while (i < moves->len
         && (g_array_index (moves, Move, i).now != move.now
             || !g_str_equal (g_array_index (moves, Move, i).meant, move.meant)))
    i++;
  if (i == moves->len)
    {
      move.ids = g_ptr_array_new ();
      g_array_append_val (moves, move);
    }
  g_ptr_array_add (g_array_index (moves, Move, i).ids, (gpointer)act->id);
}

/* @accounts keeps the contributor for each name, because finding one takes a while. */
static int
find_account (const SafeguardFund *fund, GHashTable *accounts, const char *name)
{
  gpointer found;

  if (!g_hash_table_lookup_extended (accounts, name, NULL, &found))
    {
      found
          = GINT_TO_POINTER (safeguard_funding_understand_contributor (fund->funding, name, NULL));
      g_hash_table_insert (accounts, (gpointer)name, found);
    }

  return GPOINTER_TO_INT (found);
}

/* (transfer full) */
static GArray *
list_moves (const Replay *self, const SafeguardFundRuling *statement, const SafeguardFund *fund)
{
  GArray *moves = g_array_new (FALSE, FALSE, sizeof (Move));
  g_autoptr (GHashTable) accounts = g_hash_table_new (g_str_hash, g_str_equal);

  g_array_set_clear_func (moves, clear_move);
  for (guint i = 0; i < fund->acts->len; i++)
    {
      const SafeguardFundAct *act = fund->acts->pdata[i];
      const Entry *entry = g_hash_table_lookup (self->by_id, act->id);
      GHashTableIter iter;
      gpointer id, meant;

      /* A grant's heading does not say who it is from. */
      if (entry == NULL || (act->is_grant && act->contributor < 0))
        continue;
      g_hash_table_iter_init (&iter, entry->meanings);
      while (g_hash_table_iter_next (&iter, &id, &meant))
        if (meant != NULL)
          add_if_moved (
              statement, act,
              (Move){meant, find_account (fund, accounts, meant),
                     act->shares != NULL ? find_account (fund, accounts, id) : act->contributor},
              moves);
    }

  return moves;
}

static SafeguardFinding *
make_finding (const SafeguardFunding *funding, const Move *move)
{
  g_autoptr (GString) entries = g_string_new (move->ids->len == 1 ? "Entry " : "Entries ");
  guint n_named = MIN (move->ids->len, MAX_ENTRIES_NAMED);
  const char *who
      = move->now >= 0 ? safeguard_funding_name_holder (funding, (guint)move->now) : "nobody";

  for (guint i = 0; i < n_named; i++)
    safeguard_join_append (entries, i, i + 1 == move->ids->len, move->ids->pdata[i]);
  if (n_named < move->ids->len)
    g_string_append_printf (entries, " and %u more", move->ids->len - n_named);

  return safeguard_finding_new (
      "payer-changed", NULL, NULL, "entries", entries->str, "meant", move->meant, "who",
      who != NULL ? who : safeguard_funding_get_contributor (funding, (guint)move->now)->name,
      (char *)NULL);
}

void
safeguard_fund_query_moved_payers (SafeguardFundRuling *statement,
                                   SafeguardHistory *history,
                                   SafeguardFunding *rules,
                                   const SafeguardFund *fund)
{
  /* An id can move only if the record has its own payers, and something was changed. */
  if (fund->funding->n_added == 0
      || safeguard_history_get_versions (history)->len
             == safeguard_history_get_events (history)->len)
    return;

  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GHashTable) holders = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
  g_autoptr (GHashTable) by_id = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) entries = g_ptr_array_new_with_free_func (free_entry);
  Replay self = {.rules = rules,
                 .funding = NULL,
                 .seen = seen,
                 .holders = holders,
                 .entries = entries,
                 .by_id = by_id};

  replay (&self, history);
  g_clear_object (&self.funding);

  g_autoptr (GArray) moves = list_moves (&self, statement, fund);

  /* They go first, because they can be the cause of the other warnings. */
  for (guint i = 0; i < MIN (moves->len, SAFEGUARD_FUND_MAX_QUERIES); i++)
    {
      const Move *move = &g_array_index (moves, Move, i);
      SafeguardFundQuery query
          = {make_finding (fund->funding, move), move->then >= 0 ? move->then : move->now};

      g_array_insert_val (statement->queries, i, query);
    }
}
