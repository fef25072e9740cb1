/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-citation-private.h"
#include "safeguard-local-decision-private.h"
#include "safeguard-pack-private.h"

/* The packs that apply to one area on one date, lowest first: national guidance, the region and the
 * area's own arrangements. They are immutable, and shared by the rules and results that are made
 * from them. */
typedef struct _SafeguardLayers SafeguardLayers;

/* One rule of a section, after the higher layers have overridden the lower ones by id. */
typedef struct _SafeguardRule SafeguardRule;
struct _SafeguardRule
{
  const char *id;
  const SafeguardNode *node;
  SafeguardPack *pack;
  guint layer; /* index of the pack; higher overrides lower */
  /* The lower layer's rule that this one overrides, which may have another below it. NULL if there
   * is none. The array of rules owns it. */
  SafeguardRule *below;
};

/* @packs are borrowed and referenced; the lowest first. @missing names areas that nothing covers.
 */
SafeguardLayers *safeguard_layers_new (const char *area,
                                       SafeguardDayNumber on,
                                       GPtrArray *packs,
                                       const char *const *missing,
                                       gint64 known);
SafeguardLayers *safeguard_layers_ref (SafeguardLayers *self);
void safeguard_layers_unref (SafeguardLayers *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardLayers, safeguard_layers_unref)

/* Whether both have the same packs and decisions on their own dates, and so compile to the same
 * rules. Either may be compiled already. */
gboolean safeguard_layers_are_same (const SafeguardLayers *a, const SafeguardLayers *b);
/* The layers as they were compiled, on the day of @other and with its notice; (transfer full). */
SafeguardLayers *safeguard_layers_on (SafeguardLayers *self, const SafeguardLayers *other);

const char *safeguard_layers_get_area (const SafeguardLayers *self);
SafeguardDayNumber safeguard_layers_get_on (const SafeguardLayers *self);
gint64 safeguard_layers_get_known (const SafeguardLayers *self);
/* The area's own edition: the top layer, overlays apart. */
SafeguardPack *safeguard_layers_get_own (const SafeguardLayers *self);
/* That edition's id. */
const char *safeguard_layers_get_edition (const SafeguardLayers *self);
/* Sets the area's usual name, such as "Leeds". Call it before the layers are shared. */
void safeguard_layers_take_called (SafeguardLayers *self, char *called);
/* For people: "Leeds, as published in 2025", or the title of the national edition. (transfer full)
 */
char *safeguard_layers_make_name (const SafeguardLayers *self);
/* Ends in NULL; the lowest first. */
const char *const *safeguard_layers_get_ids (const SafeguardLayers *self);
const char *const *safeguard_layers_get_missing (const SafeguardLayers *self);
/* "sha256:..." over the layers' own digests. */
const char *safeguard_layers_get_digest (const SafeguardLayers *self);
/* Fails with OTHER_POLICY if a record was made for different layers. */
gboolean safeguard_layers_check_same (const SafeguardLayers *self,
                                      const SafeguardLayers *of_record,
                                      GError **error);
guint safeguard_layers_get_n_packs (const SafeguardLayers *self);
SafeguardPack *safeguard_layers_get_pack (const SafeguardLayers *self, guint layer);
/* The newer edition that carries over this guidance unchecked. NULL for current guidance, and for a
 * law, which no edition changes. */
SafeguardPack *safeguard_layers_find_unchecked (const SafeguardLayers *self,
                                                SafeguardCitation *citation);

/* The rules of a section, such as "timescales" or "thresholds.table.rows": a map from id to rule or
 * a list of rules with an id key, in the order of their first appearance, each from the highest
 * layer that has it; a rule with `off:` is left out. (transfer full): GArray of SafeguardRule. */
GArray *
safeguard_layers_collect (const SafeguardLayers *self, const char *section, SafeguardIssueLog *log);
/* The rule called @id in such an array, or NULL. */
const SafeguardRule *safeguard_rules_find (const GArray *rules, const char *id);
/* The id there that @id may be a misspelling of, or NULL. */
const char *safeguard_rules_find_nearest (const GArray *rules, const char *id);
/* Data that is read from the layers once, and shared by the results for every date. */
typedef enum
{
  SAFEGUARD_KEPT_GAPS,
  SAFEGUARD_KEPT_CONTACTS,
  SAFEGUARD_KEPT_PROCESSES,
  SAFEGUARD_KEPT_STEP_CHANGES,
  SAFEGUARD_KEPT_REVIEW_STEPS,
  SAFEGUARD_KEPT_FACT_CITATIONS,
  SAFEGUARD_KEPT_EVENT_NAMES,
  SAFEGUARD_KEPT_N,
} SafeguardKept;

/* Caches a higher tier's data with the layers, which free it with @clear. The first value is kept.
 * Pass NULL to look it up. Borrowed. */
gconstpointer safeguard_layers_keep (const SafeguardLayers *self,
                                     SafeguardKept what,
                                     gpointer read,
                                     GDestroyNotify clear);
/* A section that is not a set of rules: from the highest layer that has it. NULL if none does. */
const SafeguardNode *
safeguard_layers_get (const SafeguardLayers *self, const char *section, SafeguardPack **pack);
/* A rule that a layer switches off, and why. */
typedef struct
{
  const char *id;
  const char *section; /* such as "timescales"; NULL if it is a section itself */
  const char *reason;
  const SafeguardNode *off;
  SafeguardPack *pack;
} SafeguardSwitchedOff;

/* (transfer full): GArray of SafeguardSwitchedOff. */
GArray *safeguard_layers_list_switched_off (const SafeguardLayers *self);
/* Caches that list, which every result needs. Call it once the packs are final. */
void safeguard_layers_keep_switched_off (SafeguardLayers *self);
/* Takes the SafeguardIssues from compiling, which every result reports. Call it once, before the
 * layers are shared. */
void safeguard_layers_take_issues (SafeguardLayers *self, GListModel *issues);
/* Borrowed; may be NULL. */
GListModel *safeguard_layers_get_issues (const SafeguardLayers *self);
/* A lower layer's rule that an overlay replaces. */
typedef struct
{
  const char *path; /* "governance/risks/rows/low" */
  const char *edition;
  const char *below; /* the edition of the rule that is replaced */
  GListModel *citations;
} SafeguardReplaced;

/* Borrowed: of SafeguardReplaced; NULL if none is. */
GPtrArray *safeguard_layers_get_replaced (const SafeguardLayers *self);
/* Takes the list and its strings. */
void safeguard_layers_take_replaced (SafeguardLayers *self, GPtrArray *replaced);
/* Applies the local decisions that are in force and known. It reads each layer's `decides`, amends
 * the affected rules, and marks those that overlays replace. Call it once, before the layers are
 * compiled and shared. */
void safeguard_layers_decide (SafeguardLayers *self, SafeguardIssueLog *log);
/* A list of SafeguardLocalDecision, (transfer full). */
void safeguard_layers_take_decisions (SafeguardLayers *self, GListModel *decisions);
/* Borrowed; may be NULL. */
GListModel *safeguard_layers_get_decisions (const SafeguardLayers *self);
/* Borrowed; NULL if the gap of that name is not decided. */
SafeguardLocalDecision *safeguard_layers_find_decision (const SafeguardLayers *self,
                                                        const char *gap);
/* Takes @pack. */
void safeguard_layers_replace_pack (SafeguardLayers *self, guint layer, SafeguardPack *pack);
/* A map of texts, put together from every layer, a higher one's entry over a lower one's. (transfer
 * full): from key to text. */
GHashTable *safeguard_layers_collect_texts (const SafeguardLayers *self,
                                            const char *section,
                                            SafeguardIssueLog *log);
/* The packs' name for a type of event, from `event-names`, or NULL. */
const char *safeguard_layers_name_event (const SafeguardLayers *self, const char *type);
/* Writes a JSON member: which layer was signed with which key; nothing if none was. */
void safeguard_layers_write_signatures (const SafeguardLayers *self, SafeguardJson *builder);
/* Takes @ended, the packs that are used although they have expired. */
void safeguard_layers_take_ended (SafeguardLayers *self, GPtrArray *ended);
/* Borrowed; NULL if none has. */
const GPtrArray *safeguard_layers_get_ended (const SafeguardLayers *self);
/* Replaces expired timescales and duties with current ones, and marks expired contacts with their
 * date. It does nothing if no pack has expired. Call it once, before the layers are compiled. */
void safeguard_layers_lapse (SafeguardLayers *self);
/* The last step of safeguard_layers_lapse(). Marks the layers as expired and gives them their own
 * digest. */
void safeguard_layers_seal_lapsed (SafeguardLayers *self);
/* The last date of the area's own edition if it has expired, and otherwise 0. */
SafeguardDayNumber safeguard_layers_get_lapsed (const SafeguardLayers *self);
/* Takes the notice to show before any answer, and the area that was asked for. Call it before the
 * layers are shared. */
void safeguard_layers_take_notice (SafeguardLayers *self, char *asked, char *notice);
/* Borrowed. NULL if there is no notice. */
const char *safeguard_layers_get_notice (const SafeguardLayers *self);
const char *safeguard_layers_get_asked (const SafeguardLayers *self);
/* Asks for the model's suggestions. Before the layers are compiled.
 */
void safeguard_layers_want_model (SafeguardLayers *self);
gboolean safeguard_layers_wants_model (const SafeguardLayers *self);
/* Takes @pack. Before the layers are compiled. */
void safeguard_layers_insert_pack (SafeguardLayers *self, guint layer, SafeguardPack *pack);
/* The name of the area that was asked for, such as "Leeds"; NULL for England. */
const char *safeguard_layers_get_called (const SafeguardLayers *self);
