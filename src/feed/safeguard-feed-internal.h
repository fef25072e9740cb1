/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The steps of one call of sync(), which are check, settle and store. */
#pragma once

#include "safeguard-feed-log-private.h"
#include "safeguard-rows-private.h"

#define SAFEGUARD_DIGEST_BYTES 12

/* A row that the record is to have. */
typedef struct
{
  SafeguardRow row; /* empty until the rows need ordering */
  const char *id;
  const SafeguardLoggedRow *logged; /* NULL if the row is new */
  const SafeguardNode *given;       /* NULL if the row is missing from the extract, but stays */
  char digest[2 * SAFEGUARD_DIGEST_BYTES + 1];
  gboolean is_unchanged; /* it has the digest of its current version */

  SafeguardNode *nodes;        /* @given without its empty values */
  char *date;                  /* the text of `at` in @nodes, if it has no time */
  SafeguardDocument *document; /* a missing row's stored version, or a rejected row's remnant */
  const SafeguardNode *fields; /* for the usual checks */
  SafeguardEvent *event;       /* what the rules will read; NULL if none of the row counts */
  gboolean is_final;           /* @event needs no checks, wherever the row is put */
  GError *rejection;
  gboolean has_remnant;       /* it was rejected, but a part of it counts */
  gboolean has_unread_danger; /* it was rejected, and no remnant has its danger */
  gboolean is_order_assumed;
  gboolean is_changed; /* its source has changed what is stored */
} SafeguardSyncRow;

typedef struct
{
  SafeguardAreaRecord *record;
  SafeguardMoment now;
  SafeguardFeedLog log;
  SafeguardFeedTimes times;
  const char *recorded_by; /* or NULL */
  GPtrArray *rows;         /* of SafeguardSyncRow; owned */
  GPtrArray *ordered;      /* the same rows. Before the last step, only those that count */
  GPtrArray *retracted;    /* of SafeguardLoggedRow */
} SafeguardSync;

/* The mark of the row's current version, or NULL. */
static inline const SafeguardFeedMark *
safeguard_sync_row_peek_mark (const SafeguardSyncRow *self)
{
  return self->logged != NULL && self->logged->is_current
             ? safeguard_event_peek_feed_mark (self->logged->version)
             : NULL;
}

/* Sorts the rows, and adds them to an empty record. Each gets an event, a rejection or both. */
void safeguard_sync_check (SafeguardSync *self);
/* The events that @rows give in that order, or NULL if a row is rejected. (transfer full) */
GPtrArray *safeguard_sync_try_order (const SafeguardSync *self, const GPtrArray *rows);
/* Adds @row to @trial, and returns its event, which is borrowed from @trial. */
SafeguardEvent *safeguard_sync_add_row (const SafeguardSync *self,
                                        SafeguardAreaRecord *trial,
                                        const SafeguardSyncRow *row,
                                        GError **error);
/* Finds the part of each rejected row that must still count, by trying it on @trial. Returns
 * whether any has one. */
gboolean safeguard_sync_find_remnants (SafeguardSync *self, SafeguardAreaRecord *trial);
/* Gives each rejected row that has no event a date, and puts it after the others. */
void safeguard_sync_place_rejected (SafeguardSync *self);
/* Where the source gives no order, takes the safer one. */
void safeguard_sync_settle_ties (SafeguardSync *self);
/* Appends whatever differs from the log. If it fails, it changes nothing. */
gboolean safeguard_sync_store (SafeguardSync *self, GError **error);
