/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the child into whom a deleted child was merged. The tables do not record a merge, so it is
 * one if exactly one child with the same date of birth gains all their referrals, plans and care.
 */
#include "safeguard-night-internal.h"

#include "casework/safeguard-casework-private.h"
#include "safeguard-event-fields-private.h"

typedef struct
{
  SafeguardPlannedRecord *record;
  GPtrArray *births; /* its dates of birth, actual and expected */
  GHashTable *days;  /* from the id of each of its rows to the date */
  const SafeguardNight *night;
  guint n_rows;
  gboolean has_old_row;                 /* one of those that another child must gain */
  const SafeguardPlannedRecord *gainer; /* the last child to gain one of them */
  guint n_gained;                       /* by that child */
  guint n_matches;                      /* the children who gained them all */
} Deleted;

struct _SafeguardMerges
{
  GPtrArray *deleted; /* of Deleted */
  GHashTable *by_row; /* from a row's id to an array of those that had it */
};

static void
free_deleted (gpointer deleted)
{
  g_ptr_array_unref (((Deleted *)deleted)->births);
  g_hash_table_unref (((Deleted *)deleted)->days);
  g_free (deleted);
}

SafeguardMerges *
safeguard_merges_new (void)
{
  SafeguardMerges *self = g_new (SafeguardMerges, 1);

  *self = (SafeguardMerges){
      g_ptr_array_new_with_free_func (free_deleted),
      g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref)};

  return self;
}

void
safeguard_merges_free (SafeguardMerges *self)
{
  g_hash_table_unref (self->by_row);
  g_ptr_array_unref (self->deleted);
  g_free (self);
}

/* The ids of its recent rows with a type in @rule, or of older ones if it has none.
 * (transfer container) */
static GPtrArray *
list_merged_rows (const SafeguardNight *self, const SafeguardFeedLog *log, const char *rule)
{
  g_autoptr (GPtrArray) recent = g_ptr_array_new ();
  g_autoptr (GPtrArray) older = g_ptr_array_new ();

  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, log)
  {
    SAFEGUARD_NODE_FOREACH (type, safeguard_night_get_rule (rule))
      if (g_str_equal (type->text, safeguard_event_get_event_type (row->version)))
        g_ptr_array_add (safeguard_night_is_recent (self, row->version) ? recent : older,
                         (gpointer)row->id);
  }

  return g_ptr_array_ref (recent->len > 0 ? recent : older);
}

/* (transfer full) */
static GPtrArray *
list_births (const SafeguardFeedLog *log)
{
  GPtrArray *dates = g_ptr_array_new_with_free_func (g_free);

  SAFEGUARD_NODE_FOREACH (field, safeguard_night_get_rule ("birth-fields"))
    SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, log)
    {
      const SafeguardNode *date = safeguard_event_peek_field (row->version, field->text);

      if (date != NULL && date->kind == SAFEGUARD_NODE_SCALAR)
        g_ptr_array_add (dates, g_strdup (date->text));
    }

  return dates;
}

/* Twins share their birth and their referral, which can be typed for one of them some days later.
 * So a merge needs a row that is too old for that, or a case that only the @other child has had. */
static gboolean
may_be_twin (const Deleted *deleted, const SafeguardFeedLog *other)
{
  /* A child whom a file omits keeps their work in any case. */
  if (!deleted->night->source.is_mapped || deleted->has_old_row)
    return FALSE;
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, other)
  {
    if (!g_hash_table_contains (deleted->days, row->id)
        && safeguard_node_list_has (safeguard_night_get_rule ("merged-events"),
                                    safeguard_event_get_event_type (row->version)))
      return FALSE;
  }

  return TRUE;
}

/* Many children are referred on one date. So @record must also share a date of birth, and have
 * every row that protects the deleted child. */
static gboolean
is_same_child (const Deleted *deleted, SafeguardAreaRecord *record)
{
  g_auto (SafeguardFeedLog) log = {NULL};

  if (deleted->record->protecting == NULL)
    return FALSE;
  safeguard_feed_log_init (&log, SAFEGUARD_RECORD (record)->events);
  if (may_be_twin (deleted, &log))
    return FALSE;
  for (char **id = deleted->record->protecting; *id != NULL; id++)
    {
      const SafeguardLoggedRow *row = g_hash_table_lookup (log.by_id, *id);

      if (row == NULL || !row->is_current
          || safeguard_event_get_day_number (row->version)
                 != GPOINTER_TO_UINT (g_hash_table_lookup (deleted->days, *id)))
        return FALSE;
    }

  g_autoptr (GPtrArray) births = list_births (&log);

  for (guint i = 0; i < births->len; i++)
    if (g_ptr_array_find_with_equal_func (deleted->births, births->pdata[i], g_str_equal, NULL))
      return TRUE;

  return FALSE;
}

void
safeguard_merges_add_deleted (SafeguardMerges *self,
                              const SafeguardNight *night,
                              SafeguardPlannedRecord *record,
                              const SafeguardFeedLog *log)
{
  g_autoptr (GPtrArray) rows = list_merged_rows (night, log, "merged-events");
  Deleted *deleted = g_new (Deleted, 1);

  if (rows->len == 0)
    g_ptr_array_extend_and_steal (rows, list_merged_rows (night, log, "merged-alone"));
  *deleted
      = (Deleted){record, list_births (log),
                  g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL), night, rows->len};
  SAFEGUARD_FEED_LOG_FOREACH_CURRENT (row, log)
  {
    g_hash_table_insert (deleted->days, g_strdup (row->id),
                         GUINT_TO_POINTER (safeguard_event_get_day_number (row->version)));
  }
  g_ptr_array_add (self->deleted, deleted);
  for (guint i = 0; i < rows->len; i++)
    {
      GPtrArray *owners = g_hash_table_lookup (self->by_row, rows->pdata[i]);
      SafeguardDayNumber day
          = GPOINTER_TO_UINT (g_hash_table_lookup (deleted->days, rows->pdata[i]));

      deleted->has_old_row |= day + safeguard_feed_get_recent_days () < night->now.day;
      if (owners == NULL)
        g_hash_table_insert (self->by_row, g_strdup (rows->pdata[i]), owners = g_ptr_array_new ());
      g_ptr_array_add (owners, deleted);
    }
}

void
safeguard_merges_add_gain (SafeguardMerges *self,
                           const SafeguardPlannedRecord *planned,
                           SafeguardAreaRecord *record,
                           const char *row)
{
  const GPtrArray *owners = g_hash_table_lookup (self->by_row, row);

  for (guint i = 0; owners != NULL && i < owners->len; i++)
    {
      Deleted *deleted = owners->pdata[i];

      deleted->n_gained = deleted->gainer == planned ? deleted->n_gained + 1 : 1;
      deleted->gainer = planned;
      if (deleted->n_gained == deleted->n_rows && is_same_child (deleted, record))
        deleted->record->merged_into = ++deleted->n_matches == 1 ? planned->id : NULL;
    }
}
