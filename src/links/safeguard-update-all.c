/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the links among a partnership's records, and applies them. */
#include "safeguard-links-internal.h"

#include <string.h>

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-error-parts-private.h"
#include "safeguard-name-key-private.h"

/* Every link starts or ends at a record with one of these kinds or events. */
static const char *const link_words[] = {"partnership",
                                         "action-reviewed",
                                         "decision-confirmed",
                                         SAFEGUARD_EVENT_REVIEW_STARTED,
                                         "erased",
                                         "vote",
                                         NULL};

static gboolean
has_link_word (const char *text)
{
  for (guint i = 0; text != NULL && link_words[i] != NULL; i++)
    if (strstr (text, link_words[i]) != NULL)
      return TRUE;

  return FALSE;
}

gboolean
safeguard_bytes_may_have_links (GBytes *bytes)
{
  gsize length;
  const char *data = g_bytes_get_data (bytes, &length);
  g_autofree char *text = g_strndup (length > 0 ? data : "", length);

  /* It may be UTF-16. */
  return has_link_word (text) || strlen (text) < length;
}

static gboolean
node_has_link_word (const SafeguardNode *node)
{
  if (node == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (has_link_word (child->key) || node_has_link_word (child))
      return TRUE;

  return node->kind == SAFEGUARD_NODE_SCALAR && has_link_word (node->text);
}

/* It gives the same answer as the record's text, so that a list's order is the same too. */
gboolean
safeguard_record_may_have_links (SafeguardAreaRecord *record)
{
  SAFEGUARD_HOLD_RECORD (record);
  const GPtrArray *events = SAFEGUARD_RECORD (record)->events;
  gboolean is_found = has_link_word (record->kind->name) || has_link_word (record->id);

  for (guint i = 0; !is_found && i < events->len; i++)
    is_found = has_link_word (safeguard_event_get_event_type (events->pdata[i]))
               || node_has_link_word (safeguard_event_peek_payload (events->pdata[i], NULL));

  return is_found;
}

gboolean
safeguard_node_may_have_links (const SafeguardNode *node)
{
  if (node == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (safeguard_node_may_have_links (child))
      return TRUE;

  return node->kind == SAFEGUARD_NODE_SCALAR && g_strv_contains (link_words, node->text);
}

/* An entry that may affect another record. */
typedef struct
{
  SafeguardLinkedRecord *target, *source;
  const SafeguardLinkedEntry *entry;
  gint64 time;
} Progress;

typedef struct
{
  GPtrArray *records, *partnerships; /* of SafeguardLinkedRecord */
  GHashTable *positions;             /* from each of those to its place in the caller's list */
  GHashTable *by_id;                 /* to an array of them */
  GHashTable *holders;               /* from an origin to an array of those with a copy */
  GHashTable *faults;                /* those that have been reported */
  GArray *progress, *rows;
  const SafeguardMoment *until;
  SafeguardUpdateFaultFunc add_fault;
  gpointer data;
} Batch;

/* Takes @text. */
static void
report_data_error (Batch *self, SafeguardLinkedRecord *record, char *text)
{
  guint position = GPOINTER_TO_UINT (g_hash_table_lookup (self->positions, record));

  if (self->add_fault != NULL
      && g_hash_table_add (self->faults, g_strdup_printf ("%u %s", position, text)))
    self->add_fault (position, g_strdelimit (text, "\n", ' '), self->data);
  g_free (text);
}

static SafeguardLink
begin_link (Batch *self, SafeguardLinkedRecord *target, SafeguardLinkedRecord *source)
{
  return (SafeguardLink){target, source, .is_automatic = TRUE,
                         .rows = g_array_set_size (self->rows, 0)};
}

static void
end_link (Batch *self, SafeguardLink *link)
{
  for (guint i = 0; i < link->rows->len && link->error == NULL; i++)
    {
      const SafeguardLinkRow *row = &g_array_index (link->rows, SafeguardLinkRow, i);
      gboolean is_in_source = row->source_event != NULL;
      SafeguardLinkedRecord *own = is_in_source ? link->source : link->target;

      if (row->outcome == SAFEGUARD_LINK_TO_DECIDE)
        report_data_error (
            self, own,
            g_strdup_printf ("entry %s of %s: %s record %s",
                             is_in_source ? row->source_event : row->event, own->record->id,
                             row->problem,
                             (is_in_source ? link->target : link->source)->record->id));
    }
  if (link->error != NULL)
    report_data_error (self, link->target,
                       g_strdup_printf ("updates from other records are not counted (%s)",
                                        safeguard_error_remove_tags (link->error)));
  g_clear_error (&link->error);
}

/* --- finding the links */

/* An id may be used again by another group, or in a later year. (transfer full) */
static char *
identify (SafeguardAreaRecord *record)
{
  SafeguardEvent *first = safeguard_record_peek_event (SAFEGUARD_RECORD (record), 0);
  const char *body = safeguard_event_peek_particular (first, "body");

  return g_strdup_printf ("%s %s %u %s %s", safeguard_area_get_id (record->area),
                          record->kind->name, safeguard_event_peek_moment (first)->day,
                          body != NULL ? body : "", record->id);
}

static void
add_record (Batch *self, SafeguardAreaRecord *record, guint position)
{
  safeguard_area_record_make_plain (record);

  SafeguardLinkedRecord *linked = safeguard_linked_record_new (record);
  const GPtrArray *events = safeguard_linked_record_get_events (linked);

  g_ptr_array_add (self->records, linked);
  g_hash_table_insert (self->positions, linked, GUINT_TO_POINTER (position));
  safeguard_link_index_add (self->by_id, record->id, linked);
  if (record->kind == &safeguard_kind_partnership)
    g_ptr_array_add (self->partnerships, linked);
  for (guint i = 0; i < events->len; i++)
    {
      const char *id = safeguard_event_get_id (events->pdata[i]);

      if (safeguard_event_id_is_copy (id))
        safeguard_link_index_add (self->holders, safeguard_linked_record_find (linked, id)->origin,
                                  linked);
    }
}

/* A record only grows, so only the longest of its copies is used. */
static void
add_records (Batch *self, const GPtrArray *records)
{
  g_autoptr (GHashTable) longest = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (int is_chosen = FALSE; is_chosen <= TRUE; is_chosen++)
    for (guint i = 0; i < records->len; i++)
      {
        SafeguardAreaRecord *record = records->pdata[i];

        if (record == NULL || record->kind == &safeguard_kind_concern
            || safeguard_area_record_get_revision (record) == 0)
          continue;

        g_autofree char *key = identify (record);
        SafeguardAreaRecord *other = g_hash_table_lookup (longest, key);

        if (is_chosen && other == record)
          add_record (self, record, i);
        else if (other == NULL
                 || safeguard_area_record_get_revision (record)
                        > safeguard_area_record_get_revision (other))
          g_hash_table_insert (longest, g_steal_pointer (&key), record);
      }
}

static gboolean
are_partners (const SafeguardLinkedRecord *one, const SafeguardLinkedRecord *other)
{
  return one != other
         && (one->record->area == other->record->area
             || safeguard_area_shares_partnership (one->record->area,
                                                   safeguard_area_get_id (other->record->area)));
}

/* Which of @candidates @from means on @day. It prefers one that had started, then its own
 * council's, then the nearest. @kind and @matter narrow the choice, and may be NULL. */
static SafeguardLinkedRecord *
choose_record (const GPtrArray *candidates,
               SafeguardLinkedRecord *from,
               SafeguardDayNumber day,
               const SafeguardKind *kind,
               SafeguardEvent *matter)
{
  SafeguardLinkedRecord *found = NULL;
  gint64 best = G_MININT64;

  for (guint i = 0; candidates != NULL && i < candidates->len; i++)
    {
      SafeguardLinkedRecord *one = candidates->pdata[i];
      gboolean is_own = g_str_equal (safeguard_area_get_id (one->record->area),
                                     safeguard_area_get_id (from->record->area));
      gboolean had_started = one->start <= day;
      gint64 days_apart = ABS ((gint64)day - one->start);
      gint64 rank = (gint64)(2 * had_started + is_own) * G_MAXINT - days_apart;

      if (rank <= best)
        continue;
      if (kind != NULL && one->record->kind != kind)
        continue;
      if (!are_partners (one, from))
        continue;
      if (matter != NULL && !safeguard_matter_fits (matter, one))
        continue;
      found = one;
      best = rank;
    }

  return found;
}

static gboolean
has_happened (Batch *self, SafeguardEvent *event)
{
  return self->until == NULL
         || safeguard_moment_compare (safeguard_event_peek_moment (event), self->until) <= 0;
}

static void
add_progress (Batch *self,
              SafeguardLinkedRecord *target,
              SafeguardLinkedRecord *source,
              SafeguardEvent *event)
{
  if (target != NULL && has_happened (self, event))
    g_array_append_vals (
        self->progress,
        &(Progress){target, source,
                    safeguard_linked_record_find (source, safeguard_event_get_id (event)),
                    safeguard_moment_end (safeguard_event_peek_moment (event))},
        1);
}

static void
link_matter (Batch *self, SafeguardLinkedRecord *meeting, SafeguardEvent *event)
{
  const char *id = safeguard_matter_get_record (event),
             *action = safeguard_event_peek_particular (event, "action");
  SafeguardLinkedRecord *named
      = choose_record (g_hash_table_lookup (self->by_id, id), meeting,
                       safeguard_event_peek_moment (event)->day, NULL, event);
  SafeguardLink link = begin_link (self, meeting, named);

  if (named == NULL)
    {
      report_data_error (
          self, meeting,
          action != NULL
              ? g_strdup_printf (
                    "no earlier record has the action %s/%s, so its progress is not counted", id,
                    action)
              : g_strdup_printf (
                    "a confirmation matches no decision of meeting %s, so it is not counted", id));
      return;
    }
  add_progress (self, named, meeting, event);
  safeguard_link_fill_action (
      &link, safeguard_linked_record_find (meeting, safeguard_event_get_id (event)));
  end_link (self, &link);
}

static void
link_review (Batch *self, SafeguardLinkedRecord *fund, SafeguardEvent *start)
{
  const char *id = safeguard_event_peek_particular (start, "review");
  SafeguardLinkedRecord *incident
      = id != NULL ? choose_record (g_hash_table_lookup (self->by_id, id), fund,
                                    safeguard_event_peek_moment (start)->day,
                                    &safeguard_kind_incident, NULL)
                   : NULL;
  const GPtrArray *events = incident != NULL ? safeguard_linked_record_get_events (incident) : NULL;

  for (guint i = 0; events != NULL && i < events->len; i++)
    if (safeguard_link_rules_have ("review", "ends",
                                   safeguard_event_get_event_type (events->pdata[i])))
      add_progress (self, fund, incident, events->pdata[i]);
}

static void
find_progress (Batch *self, SafeguardLinkedRecord *record)
{
  const SafeguardKind *kind = record->record->kind;
  const GPtrArray *events = safeguard_linked_record_get_events (record);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];

      if (kind == &safeguard_kind_meeting && safeguard_matter_get_record (event) != NULL)
        link_matter (self, record, event);
      else if (kind == &safeguard_kind_fund
               && safeguard_event_is_of_type (event, SAFEGUARD_EVENT_REVIEW_STARTED))
        link_review (self, record, event);
      else if (safeguard_event_may_complete_duty (event, kind))
        add_progress (self,
                      choose_record (self->partnerships, record,
                                     safeguard_event_peek_moment (event)->day, NULL, NULL),
                      record, event);
    }
}

/* The records may be from several partnerships. */
static void
find_settlements (Batch *self)
{
  g_autoptr (GPtrArray) sets = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);

  for (guint i = 0; i < self->records->len; i++)
    {
      SafeguardLinkedRecord *record = self->records->pdata[i];
      guint n = 0;

      if (record->record->kind != &safeguard_kind_meeting)
        continue;
      while (n < sets->len && !are_partners (((GPtrArray *)sets->pdata[n])->pdata[0], record))
        n++;
      if (n == sets->len)
        g_ptr_array_add (sets, g_ptr_array_new ());
      g_ptr_array_add (sets->pdata[n], record);
      safeguard_linked_record_clear_result (record);
    }
  for (guint i = 0; i < sets->len; i++)
    safeguard_linked_records_find_settlements (sets->pdata[i]);
}

static void
link_settlements (Batch *self, SafeguardLinkedRecord *source)
{
  const GPtrArray *events = safeguard_linked_record_get_events (source);

  for (guint i = 0; source->settles != NULL && i < events->len; i++)
    {
      const GPtrArray *all = safeguard_linked_record_get_settlements (
          source, safeguard_event_get_id (events->pdata[i]));

      for (guint j = 0; all != NULL && j < all->len; j++)
        add_progress (self, ((SafeguardSettlement *)all->pdata[j])->target, source,
                      events->pdata[i]);
    }
}

/* --- applying them */

static void
fill_posts (Batch *self, SafeguardLinkedRecord *record)
{
  const SafeguardKind *kind = record->record->kind;

  if (kind != &safeguard_kind_meeting && kind != &safeguard_kind_incident)
    return;

  SafeguardDayNumber day
      = kind->find_day (safeguard_linked_record_get_events (record), record->start);
  SafeguardLink link
      = begin_link (self, record, choose_record (self->partnerships, record, day, NULL, NULL));

  if (link.source != NULL)
    safeguard_link_fill_posts (&link);
  end_link (self, &link);
}

/* A program may have saved a copy of an entry that has changed since. */
static void
follow_changes (Batch *self, SafeguardLinkedRecord *source)
{
  const GPtrArray *entries = safeguard_linked_record_get_entries (source);

  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardLinkedEntry *entry = entries->pdata[i];
      const GPtrArray *holders
          = entry->is_copy ? NULL : g_hash_table_lookup (self->holders, entry->origin);

      for (guint j = 0; holders != NULL && j < holders->len; j++)
        {
          SafeguardLink link = begin_link (self, holders->pdata[j], source);

          if ((j == 0 || holders->pdata[j - 1] != link.target)
              && are_partners (link.target, source))
            safeguard_link_follow_changes (&link, entry);
          end_link (self, &link);
        }
    }
}

static int
compare_progress (gconstpointer a, gconstpointer b)
{
  const Progress *one = a, *other = b;

  if (one->time != other->time)
    return one->time < other->time ? -1 : 1;

  return strcmp (one->source->record->id, other->source->record->id);
}

static void
apply_progress (Batch *self)
{
  GArray *progress = self->progress;

  g_array_sort (progress, compare_progress);
  for (guint i = 0; i < progress->len; i++)
    {
      const Progress *one = &g_array_index (progress, Progress, i);
      SafeguardLink link = begin_link (self, one->target, one->source);

      safeguard_link_add_progress (&link, one->entry);
      end_link (self, &link);
    }
  g_array_set_size (progress, 0);
}

void
safeguard_records_update_all (const GPtrArray *records,
                              const SafeguardMoment *until,
                              SafeguardUpdateFaultFunc add_fault,
                              gpointer data)
{
  g_autoptr (GPtrArray) linked
      = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_linked_record_free);
  g_autoptr (GPtrArray) partnerships = g_ptr_array_new ();
  g_autoptr (GHashTable) positions = g_hash_table_new (NULL, NULL);
  g_autoptr (GHashTable) by_id = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                                           (GDestroyNotify)g_ptr_array_unref);
  g_autoptr (GHashTable) holders
      = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);
  g_autoptr (GHashTable) faults = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GArray) progress = g_array_new (FALSE, FALSE, sizeof (Progress));
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (SafeguardLinkRow));
  Batch self = {.records = linked,
                .partnerships = partnerships,
                .positions = positions,
                .by_id = by_id,
                .holders = holders,
                .faults = faults,
                .progress = progress,
                .rows = rows,
                .until = until,
                .add_fault = add_fault,
                .data = data};

  add_records (&self, records);
  /* Posts come first, because a quorum depends on them. */
  for (guint i = 0; i < linked->len; i++)
    fill_posts (&self, linked->pdata[i]);
  if (g_hash_table_size (holders) > 0)
    find_settlements (&self);
  for (guint i = 0; g_hash_table_size (holders) > 0 && i < linked->len; i++)
    follow_changes (&self, linked->pdata[i]);
  for (guint i = 0; i < linked->len; i++)
    {
      safeguard_linked_record_clear_result (linked->pdata[i]);
      find_progress (&self, linked->pdata[i]);
    }
  apply_progress (&self);
  /* These come last, because a decision answers a referral only once it is confirmed. */
  find_settlements (&self);
  for (guint i = 0; i < linked->len; i++)
    link_settlements (&self, linked->pdata[i]);
  apply_progress (&self);
  for (guint i = 0; i < linked->len; i++)
    if (((SafeguardLinkedRecord *)linked->pdata[i])->failure != NULL)
      report_data_error (
          &self, linked->pdata[i],
          g_strdup ("the record cannot be evaluated, so its links are not all counted"));
}
