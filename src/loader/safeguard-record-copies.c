/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides between records that have the same id. A record only grows, apart from erasures. */
#include "safeguard-loader-internal.h"

#include "area/safeguard-area-record-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-shown-private.h"

/* Each copy is compared with every version. */
#define MAX_VERSIONS 1000

static const GPtrArray *
get_events (const SafeguardLoaded *loaded)
{
  return SAFEGUARD_RECORD (loaded->record)->events;
}

static int
compare_lengths (gconstpointer a, gconstpointer b)
{
  return (int)get_events (*(gpointer const *)b)->len - (int)get_events (*(gpointer const *)a)->len;
}

static gboolean
continues (const SafeguardLoaded *longer, const SafeguardLoaded *shorter)
{
  const GPtrArray *all = get_events (longer), *some = get_events (shorter);

  for (guint i = 0; i < some->len; i++)
    if (!safeguard_stored_events_are_equal (all->pdata[i], some->pdata[i]))
      return FALSE;

  return TRUE;
}

/* A partnership may use an id again, such as "executive" for each meeting. A case keeps its own. */
static gboolean
is_same_record (const SafeguardLoaded *one, const SafeguardLoaded *other)
{
  const SafeguardKind *kind = one->record->kind;
  SafeguardEvent *first = get_events (one)->pdata[0], *second = get_events (other)->pdata[0];

  return kind == &safeguard_kind_concern || kind == &safeguard_kind_incident
         || kind == &safeguard_kind_dispute
         || (safeguard_event_peek_moment (first)->day == safeguard_event_peek_moment (second)->day
             && g_strcmp0 (safeguard_event_peek_particular (first, "body"),
                           safeguard_event_peek_particular (second, "body"))
                    == 0);
}

static SafeguardLoaded *
find_first (const GPtrArray *versions,
            gboolean (*matches) (const SafeguardLoaded *, const SafeguardLoaded *),
            const SafeguardLoaded *loaded)
{
  for (guint i = 0; i < versions->len; i++)
    if (matches (versions->pdata[i], loaded))
      return versions->pdata[i];

  return NULL;
}

static void
share_erasures (const SafeguardLoaded *version, const GPtrArray *records)
{
  if (!g_ptr_array_find_with_equal_func ((GPtrArray *)get_events (version), SAFEGUARD_EVENT_ERASED,
                                         (GEqualFunc)safeguard_event_is_of_type, NULL))
    return;
  for (guint i = 0; i < records->len; i++)
    {
      SafeguardLoaded *other = records->pdata[i];

      if (other != version && safeguard_erasure_apply_to_copy (version->record, other->record))
        other->has_erased_text = TRUE;
    }
}

/* A copy that has diverged goes straight after the one that is counted. */
static void
add_version (GPtrArray *versions, SafeguardLoaded *loaded)
{
  SafeguardLoaded *counted = find_first (versions, is_same_record, loaded);
  guint position;

  if (counted == NULL || !g_ptr_array_find (versions, counted, &position))
    {
      g_ptr_array_add (versions, loaded);
      return;
    }
  loaded->state = SAFEGUARD_LOADED_DIVERGED;
  loaded->other_source = counted->source;
  loaded->has_diverged = counted->has_diverged = TRUE;
  g_ptr_array_insert (versions, (int)position + 1, loaded);
}

GPtrArray *
safeguard_copies_compare (GPtrArray *records)
{
  GPtrArray *versions = g_ptr_array_new (), *unused = g_ptr_array_new ();

  g_ptr_array_sort (records, compare_lengths);
  for (guint i = 0; i < records->len; i++)
    {
      SafeguardLoaded *loaded = records->pdata[i];
      const SafeguardLoaded *later = find_first (versions, continues, loaded);

      if (later == NULL && versions->len < MAX_VERSIONS)
        {
          add_version (versions, loaded);
          share_erasures (loaded, records);
          continue;
        }
      g_ptr_array_add (unused, loaded);
      loaded->state = later != NULL ? SAFEGUARD_LOADED_COPY : SAFEGUARD_LOADED_UNREADABLE;
      if (later != NULL)
        loaded->other_source = later->source;
      else
        safeguard_error_set_with_remedy (
            &loaded->error, SAFEGUARD_ERROR_DUPLICATE_ID, NULL, "Give each record its own id.",
            "more than %d different records have this id", MAX_VERSIONS);
    }
  g_ptr_array_extend_and_steal (versions, unused);

  return versions;
}

char *
safeguard_loaded_describe_problem (const SafeguardLoaded *self)
{
  GString *text = g_string_new (NULL);
  g_autofree char *other
      = self->state == SAFEGUARD_LOADED_DIVERGED ? safeguard_shown_name (self->other_source) : NULL;

  if (other != NULL)
    g_string_printf (text,
                     "this record and %s have the same id, but each has entries that the other "
                     "lacks. The work of both is listed. Keep both, and compare their entries",
                     other);
  if (self->has_erased_text)
    g_string_append_printf (text,
                            "%s copy still has text that was erased from another copy. Erase that "
                            "entry here too",
                            text->len > 0 ? ". This" : "this");

  return g_string_free (text, text->len == 0);
}
