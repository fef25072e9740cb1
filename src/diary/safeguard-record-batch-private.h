/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Evaluates the many records of one list, one at a time. Add the files or records, and then run it.
 */
#pragma once

#include "loader/safeguard-loader-private.h"
#include "safeguard-answer-context-private.h"
#include "safeguard-due-records-private.h"

/* The records are kept in memory. Each value in their texts counts as one. */
#define SAFEGUARD_BATCH_MAX_SIZE 6500000
/* The number of values at or below @node. */
gsize safeguard_node_count_values (const SafeguardNode *node);

typedef struct _SafeguardBatch SafeguardBatch;

/* Takes what the answer needs from @record, and may then drop its ruling to save memory. */
typedef gboolean (*SafeguardKeepFunc) (SafeguardKeptRecord *record, gpointer data, GError **error);
/* Evaluates @node, which is not a stored record. It is part of @loaded, unless that is NULL.
 * (transfer full) */
typedef SafeguardKeptRecord *(*SafeguardReadSimpleFunc) (const SafeguardLoaded *loaded,
                                                         const SafeguardNode *node,
                                                         gpointer data,
                                                         GError **error);

/* Everything is borrowed. */
typedef struct
{
  SafeguardLoaderOptions loading; /* the records are evaluated at its time */
  gboolean is_now;                /* that is the current time, and not one that somebody chose */
  gint64 known;                   /* G_MAXINT64 to use every entry */
  SafeguardKeepFunc keep;         /* called for each record, with linked records last; or NULL */
  gpointer keep_data;
  gboolean keeps_ended;                /* it keeps the timescales that have ended too */
  gboolean lacks_policy;               /* so a simple file among stored records has no area */
  SafeguardReadSimpleFunc read_simple; /* may be NULL with @lacks_policy */
  gpointer simple_data;
  void (*locate) (const SafeguardNode *node, GError **error); /* for errors in a simple file */
  SafeguardUnused *unused;        /* gets each record that fails. If NULL, the whole run fails */
  SafeguardDangerSearch danger;   /* for those records */
  SafeguardUsedRules used;        /* gets the rules of each record */
  GCancellable *cancellable;      /* or NULL */
  SafeguardProgressFunc progress; /* or NULL */
  gpointer progress_data;
} SafeguardBatchOptions;

SafeguardBatch *safeguard_batch_new (const SafeguardBatchOptions *options);
void safeguard_batch_free (SafeguardBatch *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardBatch, safeguard_batch_free)

/* Call each at most once. What they are given must outlive the records. */
void safeguard_batch_add_files (SafeguardBatch *self,
                                const SafeguardBeside *files,
                                guint n_files,
                                const SafeguardWalkReport *found);
void safeguard_batch_add_node (SafeguardBatch *self, const SafeguardNode *node);
void
safeguard_batch_add_records (SafeguardBatch *self, SafeguardAreaRecord *const *records, gsize n);
/* Whether anything that was added is a stored record, or was meant to be one. */
gboolean safeguard_batch_has_stored (const SafeguardBatch *self);

/* Each returns SafeguardKeptRecords, or NULL on error. (transfer full) */
GPtrArray *safeguard_batch_run (SafeguardBatch *self, GError **error);
/* This ignores what was added. @nodes are simple files with @size values in all, and any error
 * fails the run. */
GPtrArray *safeguard_batch_run_simple (SafeguardBatch *self,
                                       const GPtrArray *nodes,
                                       gsize size,
                                       GError **error);
/* After the run: a SafeguardIssue for each warning about a record. */
GPtrArray *safeguard_batch_get_warnings (const SafeguardBatch *self);
void safeguard_kept_record_free (SafeguardKeptRecord *record);

/* --- safeguard-out-of-date.c */

/* @nights are SafeguardFoundNights, or NULL. The list is for @day. */
void
safeguard_unused_add_nights (SafeguardUnused *self, const GArray *nights, SafeguardDayNumber day);

/* --- safeguard-unreadable.c */

SafeguardUnreadable *safeguard_unreadable_new (SafeguardDangerSearch search,
                                               const SafeguardLoaded *loaded,
                                               const GError *error);
