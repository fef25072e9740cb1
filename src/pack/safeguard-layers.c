/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-layers-private.h"

#include <string.h>

#include "safeguard-cited-editions-private.h"
#include "safeguard-adopts-private.h"
#include "safeguard-decides-private.h"
#include "safeguard-index-private.h"
#include "safeguard-json-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-list-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-same-private.h"
#include "safeguard-model-left-out-private.h"
#include "safeguard-national-rules-private.h"
#include "safeguard-partner-ids-private.h"
#include "safeguard-old-rules-private.h"

struct _SafeguardLayers
{
  gatomicrefcount ref_count;
  char *area;
  SafeguardDayNumber on;
  gint64 known;
  gboolean wants_model;
  GPtrArray *left_out; /* the paths of the model's units that do not fit; or NULL */
  GPtrArray *packs;
  const char **ids;
  char **missing;
  char *digest;
  GListModel *issues;
  GListModel *decisions;
  GPtrArray *replaced;
  GArray *switched_off;      /* of SafeguardSwitchedOff; NULL until it is kept */
  guint own;                 /* index of the area's own edition: above it are overlays alone */
  SafeguardDayNumber lapsed; /* the last day of that edition, where it has run out */
  char *asked;               /* the area that was asked for, beside a notice */
  char *notice;
  char *expired_overlays;    /* the notice about them; or NULL */
  SafeguardPlaceNote *place; /* NULL: a council was asked for by name */
  char *called;              /* what people call the area; NULL: as its id is */
  GPtrArray *resolved;       /* the packs as they were found, before anything was decided in them */
  GPtrArray *ended;          /* those of them that had run out; NULL: none */
  char *regions;             /* the digests of the regions' packs that were inserted; or NULL */
  SafeguardLayers *whole;    /* whose packs these are, on another day; NULL: their own */
  /* For every ruling, once somebody asked. */
  gpointer kept[SAFEGUARD_KEPT_N];
  GDestroyNotify free_kept[SAFEGUARD_KEPT_N];
};

static char *
digest_of (GPtrArray *packs)
{
  g_autoptr (GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);

  for (guint i = 0; i < packs->len; i++)
    {
      const char *digest = safeguard_pack_get_digest (g_ptr_array_index (packs, i));

      g_checksum_update (checksum, (const guchar *)digest, (gssize)strlen (digest));
      g_checksum_update (checksum, (const guchar *)"\n", 1);
    }

  return g_strconcat ("sha256:", g_checksum_get_string (checksum), NULL);
}

/* An overlay that adopts rules is the area's edition, unless another edition is in force. */
static gboolean
is_adopted_edition (const SafeguardLayers *self, const SafeguardPack *overlay)
{
  const SafeguardPack *own = safeguard_layers_get_own (self);

  return safeguard_adopts_get (overlay, "by") != NULL
         && safeguard_pack_is_for_area (overlay, self->area)
         && self->on <= safeguard_last_day_of (overlay)
         && (safeguard_pack_is_overlay (own) || safeguard_last_day_of (own) < self->on
             || strcmp (safeguard_pack_get_area (own), self->area) != 0);
}

SafeguardLayers *
safeguard_layers_new (const char *area,
                      SafeguardDayNumber on,
                      GPtrArray *packs,
                      const char *const *missing,
                      gint64 known)
{
  SafeguardLayers *self = g_new0 (SafeguardLayers, 1);

  g_atomic_ref_count_init (&self->ref_count);
  self->area = g_strdup (area);
  self->on = on;
  self->known = known;
  self->packs = g_ptr_array_new_full (packs->len, (GDestroyNotify)safeguard_pack_unref);
  self->resolved = g_ptr_array_new_full (packs->len, (GDestroyNotify)safeguard_pack_unref);
  self->ids = g_new0 (const char *, packs->len + 1);
  for (guint i = 0; i < packs->len; i++)
    {
      SafeguardPack *pack = safeguard_pack_without_editions (g_ptr_array_index (packs, i));

      g_ptr_array_add (self->resolved, safeguard_pack_ref (pack));
      g_ptr_array_add (self->packs, safeguard_pack_with_editions (pack, packs));
      self->ids[i] = safeguard_pack_get_id (pack);
      if (!safeguard_pack_is_overlay (pack) || is_adopted_edition (self, pack))
        self->own = i;
    }
  self->missing = g_strdupv ((char **)missing);
  self->digest = digest_of (packs);

  return self;
}

SafeguardLayers *
safeguard_layers_on (SafeguardLayers *self, const SafeguardLayers *other)
{
  SafeguardLayers *whole = self->whole != NULL ? self->whole : self;
  SafeguardLayers *same = g_new0 (SafeguardLayers, 1);

  SAFEGUARD_COPY_FIELDS (SafeguardLayers, area, same, whole);
  g_atomic_ref_count_init (&same->ref_count);
  same->whole = safeguard_layers_ref (whole);
  same->on = other->on;
  same->asked = g_strdup (other->asked);
  same->notice = g_strdup (other->notice);
  same->expired_overlays = g_strdup (other->expired_overlays);
  same->called = g_strdup (other->called);
  same->place = other->place != NULL ? safeguard_place_note_copy (other->place) : NULL;

  return same;
}

SafeguardPlaceNote *
safeguard_place_note_copy (const SafeguardPlaceNote *self)
{
  SafeguardPlaceNote copy
      = {g_strdup (self->says),    g_strdup (self->council), g_strdup (self->nation),
         g_strdup (self->contact), g_strdup (self->former),  self->is_outside_uk,
         self->has_namesake};

  return g_memdup2 (&copy, sizeof copy);
}

void
safeguard_place_note_free (SafeguardPlaceNote *self)
{
  g_free (self->says);
  g_free (self->council);
  g_free (self->nation);
  g_free (self->contact);
  g_free (self->former);
  g_free (self);
}

SafeguardLayers *
safeguard_layers_for_place (SafeguardLayers *self, const SafeguardPlaceNote *note)
{
  g_return_val_if_fail (self->place == NULL, NULL);

  SafeguardLayers *same = safeguard_layers_on (self, self);

  same->place = safeguard_place_note_copy (note);
  g_free (same->notice);
  if (note->former != NULL && note->council != NULL && self->notice != NULL
      && safeguard_layers_get_lapsed (self) == 0)
    {
      /* Today's council did not exist then, so its missing arrangements are beside the point. */
      same->notice
          = safeguard_phrase_fill ("place-national-answer", "says", note->says, (char *)NULL);
      g_free (same->called);
      same->called = g_strdup (note->former);
      return same;
    }
  same->notice = g_strjoin (" ", note->says, note->council != NULL ? self->notice : NULL, NULL);
  if (note->council == NULL)
    g_clear_pointer (&same->called, g_free);

  return same;
}

const SafeguardPlaceNote *
safeguard_layers_get_place (const SafeguardLayers *self)
{
  return self->place;
}

gboolean
safeguard_layers_are_outside_england (const SafeguardLayers *self)
{
  return self->place != NULL && self->place->nation != NULL;
}

static gboolean
are_same_packs (const GPtrArray *a, const GPtrArray *b)
{
  guint n = a != NULL ? a->len : 0;

  return n == (b != NULL ? b->len : 0)
         && (n == 0 || memcmp (a->pdata, b->pdata, n * sizeof (gpointer)) == 0);
}

gboolean
safeguard_layers_are_same (const SafeguardLayers *a, const SafeguardLayers *b)
{
  if (a->known != b->known || a->wants_model != b->wants_model || strcmp (a->area, b->area) != 0
      || g_strcmp0 (a->regions, b->regions) != 0 || !are_same_packs (a->resolved, b->resolved)
      || !are_same_packs (a->ended, b->ended)
      || !g_strv_equal ((const char *const *)a->missing, (const char *const *)b->missing))
    return FALSE;
  /* Each council in a partnership has its own duties. */
  if (g_strcmp0 (a->asked, b->asked) != 0 && safeguard_partners_get_councils (a) != NULL)
    return FALSE;
  for (guint i = 0; i < a->resolved->len; i++)
    if (safeguard_decides_change (g_ptr_array_index (a->resolved, i), MIN (a->on, b->on),
                                  MAX (a->on, b->on)))
      return FALSE;

  return TRUE;
}

SafeguardLayers *
safeguard_layers_ref (SafeguardLayers *self)
{
  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

void
safeguard_layers_unref (SafeguardLayers *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  g_free (self->asked);
  g_free (self->notice);
  g_free (self->expired_overlays);
  g_free (self->called);
  g_clear_pointer (&self->place, safeguard_place_note_free);
  if (self->whole != NULL)
    {
      safeguard_layers_unref (self->whole);
      g_free (self);
      return;
    }
  g_free (self->area);
  g_ptr_array_unref (self->packs);
  g_free (self->ids);
  g_strfreev (self->missing);
  g_free (self->digest);
  g_free (self->regions);
  g_ptr_array_unref (self->resolved);
  g_clear_pointer (&self->ended, g_ptr_array_unref);
  g_clear_pointer (&self->left_out, g_ptr_array_unref);
  g_clear_object (&self->issues);
  g_clear_object (&self->decisions);
  g_clear_pointer (&self->replaced, g_ptr_array_unref);
  g_clear_pointer (&self->switched_off, g_array_unref);
  for (guint i = 0; i < SAFEGUARD_KEPT_N; i++)
    g_clear_pointer (&self->kept[i], self->free_kept[i]);
  g_free (self);
}

const char *
safeguard_layers_get_area (const SafeguardLayers *self)
{
  return self->area;
}

SafeguardDayNumber
safeguard_layers_get_on (const SafeguardLayers *self)
{
  return self->on;
}

gint64
safeguard_layers_get_known (const SafeguardLayers *self)
{
  return self->known;
}

#define NATIONAL "england"

char *
safeguard_layers_make_name (const SafeguardLayers *self)
{
  const SafeguardPack *own = safeguard_layers_get_own (self);
  guint year;
  guint month;
  guint day;

  if (strcmp (self->area, NATIONAL) == 0)
    return g_strdup (safeguard_pack_get_title (own));

  /* The first day of a short pack is mostly assumed, and its text may be much older. */
  const SafeguardReadInPart *part
      = safeguard_pack_is_in_force_verified (own) ? NULL : safeguard_pack_get_in_part (own);

  safeguard_day_number_to_ymd (part != NULL ? part->read : safeguard_pack_get_from (own), &year,
                               &month, &day);

  return g_strdup_printf ("%s, as %s in %u", self->called != NULL ? self->called : self->area,
                          part != NULL ? "read" : "published", year);
}

const char *
safeguard_layers_get_edition (const SafeguardLayers *self)
{
  return self->ids[self->own];
}

SafeguardPack *
safeguard_layers_get_own (const SafeguardLayers *self)
{
  return g_ptr_array_index (self->packs, self->own);
}

const char *const *
safeguard_layers_get_ids (const SafeguardLayers *self)
{
  return (const char *const *)self->ids;
}

const char *const *
safeguard_layers_get_missing (const SafeguardLayers *self)
{
  return (const char *const *)self->missing;
}

const char *
safeguard_layers_get_digest (const SafeguardLayers *self)
{
  return self->digest;
}

guint
safeguard_layers_get_n_packs (const SafeguardLayers *self)
{
  return self->packs->len;
}

SafeguardPack *
safeguard_layers_get_pack (const SafeguardLayers *self, guint layer)
{
  return g_ptr_array_index (self->packs, layer);
}

static void
clear_rule (gpointer data)
{
  SafeguardRule *below = ((SafeguardRule *)data)->below;

  while (below != NULL)
    {
      SafeguardRule *next = below->below;

      g_free (below);
      below = next;
    }
}

/* A switched-off rule needs its reason in words: somebody will ask. */
static void
check_reason (const SafeguardNode *off, SafeguardIssueLog *log)
{
  const char *reason = safeguard_node_as_text (off, log);

  if (reason != NULL && strchr (reason, ' ') == NULL)
    safeguard_node_complain_with_remedy (off, log, SAFEGUARD_ERROR_WRONG_VALUE,
                                         "Say why the rule is switched off.",
                                         "found '%.40s', expected a reason", reason);
}

/* What is switched off keeps its place, without a node, until all layers are read. */
static void
switch_off (GArray *rules, SafeguardIndex *ids, const SafeguardRule *rule)
{
  SafeguardRule *below
      = &g_array_index (rules, SafeguardRule, safeguard_index_find (ids, rule->id));

  clear_rule (below);
  below->below = NULL;
  below->node = NULL;
  safeguard_index_remove (ids, rule->id);
}

static void
drop_switched_off (GArray *rules)
{
  guint n = 0;

  for (guint i = 0; i < rules->len; i++)
    {
      SafeguardRule rule = g_array_index (rules, SafeguardRule, i);

      g_array_index (rules, SafeguardRule, i).below = NULL;
      if (rule.node != NULL)
        g_array_index (rules, SafeguardRule, n++) = rule;
    }
  g_array_set_size (rules, n);
}

static void
override (GArray *rules, SafeguardIndex *ids, const SafeguardRule *rule, SafeguardIssueLog *log)
{
  int index = safeguard_index_find (ids, rule->id);
  const SafeguardNode *off = safeguard_node_get (rule->node, "off");

  if (off != NULL && index == SAFEGUARD_NOWHERE)
    safeguard_node_complain (off, log, SAFEGUARD_ERROR_OVERRIDES_NOTHING, NULL,
                             "'%.60s' cannot be switched off, because no lower layer has that rule",
                             rule->id);
  else if (off != NULL)
    {
      check_reason (off, log);
      switch_off (rules, ids, rule);
    }
  else if (index == SAFEGUARD_NOWHERE)
    {
      safeguard_index_put (ids, rule->id, rules->len);
      g_array_append_val (rules, *rule);
    }
  else if (g_array_index (rules, SafeguardRule, index).layer == rule->layer)
    safeguard_node_complain (rule->node, log, SAFEGUARD_ERROR_DUPLICATE_ID, NULL,
                             "'%.60s' is used twice", rule->id);
  else
    {
      SafeguardRule *overridden = &g_array_index (rules, SafeguardRule, index);
      SafeguardRule above = *rule;

      above.below = g_memdup2 (overridden, sizeof (SafeguardRule));
      *overridden = above;
    }
}

GArray *
safeguard_layers_collect (const SafeguardLayers *self, const char *section, SafeguardIssueLog *log)
{
  GArray *rules = g_array_new (FALSE, FALSE, sizeof (SafeguardRule));
  g_autoptr (SafeguardIndex) ids = NULL; /* made only if a layer has the section */

  g_array_set_clear_func (rules, clear_rule);
  for (guint layer = 0; layer < self->packs->len; layer++)
    {
      SafeguardPack *pack = g_ptr_array_index (self->packs, layer);
      const SafeguardNode *node = safeguard_pack_find (pack, section);

      if (node == NULL)
        continue;
      if (node->kind == SAFEGUARD_NODE_SCALAR)
        {
          safeguard_node_is_map (node, log);
          continue;
        }
      if (ids == NULL)
        ids = safeguard_index_new ();
      SAFEGUARD_NODE_FOREACH (child, node)
        {
          SafeguardRule rule = {child->key, child, pack, layer, NULL};

          if (!safeguard_node_is_map (child, log))
            continue;
          if (rule.id == NULL)
            rule.id = safeguard_node_as_id (safeguard_node_require (child, "id", log), log);
          if (rule.id != NULL)
            override (rules, ids, &rule, log);
        }
    }
  drop_switched_off (rules);

  return rules;
}

gconstpointer
safeguard_layers_keep (const SafeguardLayers *self,
                       SafeguardKept what,
                       gpointer read,
                       GDestroyNotify clear)
{
  G_LOCK_DEFINE_STATIC (keeping);
  SafeguardLayers *whole = self->whole != NULL ? self->whole : (SafeguardLayers *)self;

  if (read == NULL)
    return g_atomic_pointer_get (&whole->kept[what]);

  G_LOCK (keeping);
  if (whole->kept[what] == NULL)
    {
      whole->free_kept[what] = clear;
      g_atomic_pointer_set (&whole->kept[what], read);
    }
  else
    clear (read);
  G_UNLOCK (keeping);

  return whole->kept[what];
}

const SafeguardNode *
safeguard_layers_get (const SafeguardLayers *self, const char *section, SafeguardPack **pack)
{
  for (guint layer = self->packs->len; layer > 0; layer--)
    {
      SafeguardPack *candidate = g_ptr_array_index (self->packs, layer - 1);
      const SafeguardNode *node = safeguard_pack_find (candidate, section);

      if (node == NULL)
        continue;
      if (pack != NULL)
        *pack = candidate;
      return node;
    }

  return NULL;
}

static void
list_switched_off (SafeguardPack *pack, const char *section, const SafeguardNode *node, GArray *out)
{
  const SafeguardNode *off = NULL;
  SafeguardSwitchedOff entry = {node->key, section, NULL, NULL, pack};

  /* Hardly any node has it, and all of them are looked at. */
  SAFEGUARD_NODE_FOREACH (child, node)
    if (child->key != NULL && strcmp (child->key, "off") == 0)
      off = child;
  if (off != NULL && entry.id == NULL)
    {
      const SafeguardNode *id = safeguard_node_get (node, "id");

      entry.id = id != NULL ? id->text : NULL;
    }
  entry.off = off;
  if (off != NULL && off->text != NULL && entry.id != NULL)
    {
      entry.reason = off->text;
      g_array_append_val (out, entry);
      return;
    }
  SAFEGUARD_NODE_FOREACH (child, node)
    if (child->kind != SAFEGUARD_NODE_SCALAR)
      list_switched_off (pack, node->key, child, out);
}

GArray *
safeguard_layers_list_switched_off (const SafeguardLayers *self)
{
  GArray *out;

  if (self->switched_off != NULL)
    return g_array_ref (self->switched_off);

  out = g_array_new (FALSE, FALSE, sizeof (SafeguardSwitchedOff));
  for (guint layer = 0; layer < self->packs->len; layer++)
    {
      SafeguardPack *pack = g_ptr_array_index (self->packs, layer);

      if (safeguard_pack_may_switch_off (pack))
        list_switched_off (pack, NULL, safeguard_pack_get_root (pack), out);
    }

  return out;
}

void
safeguard_layers_keep_switched_off (SafeguardLayers *self)
{
  self->switched_off = safeguard_layers_list_switched_off (self);
}

/* The same packs under other decisions are other rules. */
static void
seal_decisions (SafeguardLayers *self)
{
  g_autoptr (GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  guint n = g_list_model_get_n_items (self->decisions);

  if (n == 0)
    return;

  g_checksum_update (checksum, (const guchar *)self->digest, -1);
  for (guint i = 0; i < n; i++)
    {
      SafeguardLocalDecision *decision = safeguard_list_peek (self->decisions, i);
      g_autofree char *line
          = g_strdup_printf ("\n%s=%s", safeguard_local_decision_get_gap (decision),
                             safeguard_local_decision_get_answer (decision));

      g_checksum_update (checksum, (const guchar *)line, -1);
    }
  g_free (self->digest);
  self->digest = g_strconcat ("sha256:", g_checksum_get_string (checksum), NULL);
}

void
safeguard_layers_take_decisions (SafeguardLayers *self, GListModel *decisions)
{
  self->decisions = decisions;
  seal_decisions (self);
}

GPtrArray *
safeguard_layers_get_replaced (const SafeguardLayers *self)
{
  return self->replaced;
}

void
safeguard_layers_take_replaced (SafeguardLayers *self, GPtrArray *replaced)
{
  self->replaced = replaced;
}

GListModel *
safeguard_layers_get_decisions (const SafeguardLayers *self)
{
  return self->decisions;
}

SafeguardLocalDecision *
safeguard_layers_find_decision (const SafeguardLayers *self, const char *gap)
{
  guint n = self->decisions != NULL ? g_list_model_get_n_items (self->decisions) : 0;

  for (guint i = 0; i < n; i++)
    {
      SafeguardLocalDecision *decision = safeguard_list_peek (self->decisions, i);

      if (g_strcmp0 (safeguard_local_decision_get_gap (decision), gap) == 0)
        return decision;
    }

  return NULL;
}

/* What was kept may point into the packs. They change only before the layers are shared. */
static void
forget_steps (SafeguardLayers *self)
{
  g_clear_pointer (&self->kept[SAFEGUARD_KEPT_STEP_CHANGES],
                   self->free_kept[SAFEGUARD_KEPT_STEP_CHANGES]);
  g_clear_pointer (&self->kept[SAFEGUARD_KEPT_REVIEW_STEPS],
                   self->free_kept[SAFEGUARD_KEPT_REVIEW_STEPS]);
}

void
safeguard_layers_replace_pack (SafeguardLayers *self, guint layer, SafeguardPack *pack)
{
  safeguard_pack_unref (self->packs->pdata[layer]);
  self->packs->pdata[layer] = pack;
  forget_steps (self);
}

void
safeguard_layers_take_ended (SafeguardLayers *self, GPtrArray *ended)
{
  self->ended = ended;
}

const GPtrArray *
safeguard_layers_get_ended (const SafeguardLayers *self)
{
  return self->ended;
}

SafeguardDayNumber
safeguard_layers_get_lapsed (const SafeguardLayers *self)
{
  return self->lapsed;
}

void
safeguard_layers_take_notice (SafeguardLayers *self, char *asked, char *notice)
{
  self->asked = asked;
  self->notice = notice;
}

static gboolean
is_law (const SafeguardPack *pack, const char *source)
{
  const SafeguardNode *sources = safeguard_pack_find (pack, "sources");
  gboolean law = FALSE;

  safeguard_node_as_boolean (safeguard_node_get (safeguard_node_get (sources, source), "law"), NULL,
                             &law);

  return law;
}

SafeguardPack *
safeguard_layers_find_unchecked (const SafeguardLayers *self, SafeguardCitation *citation)
{
  const char *edition = safeguard_citation_get_edition (citation);
  SafeguardPack *newer = NULL;

  for (guint i = 0; i < self->packs->len; i++)
    {
      SafeguardPack *pack = g_ptr_array_index (self->packs, i);
      const char *because;

      if (g_strcmp0 (safeguard_pack_get_carries_over (pack, &because), edition) == 0)
        newer = pack;
    }
  for (guint i = 0; newer != NULL && i < self->packs->len; i++)
    {
      const SafeguardPack *pack = g_ptr_array_index (self->packs, i);

      if (g_strcmp0 (safeguard_pack_get_id (pack), edition) == 0
          && is_law (pack, safeguard_citation_get_source (citation)))
        return NULL;
    }

  /* What another document says has no newer edition there. */
  return newer != NULL
                 && safeguard_node_get (safeguard_pack_find (newer, "sources"),
                                        safeguard_citation_get_source (citation))
                        != NULL
             ? newer
             : NULL;
}

void
safeguard_layers_take_called (SafeguardLayers *self, char *called)
{
  g_free (self->called);
  self->called = called;
}

void
safeguard_layers_take_expired_overlays (SafeguardLayers *self, char *notice)
{
  g_free (self->expired_overlays);
  self->expired_overlays = notice;
}

const char *
safeguard_layers_get_expired_overlays (const SafeguardLayers *self)
{
  return self->expired_overlays;
}

const char *
safeguard_layers_get_notice (const SafeguardLayers *self)
{
  return self->notice;
}

const char *
safeguard_layers_get_asked (const SafeguardLayers *self)
{
  return self->asked;
}

/* The same packs, put together in another way, are other rules. */
void
safeguard_layers_seal_lapsed (SafeguardLayers *self)
{
  SafeguardDayNumber to = safeguard_pack_get_to (safeguard_layers_get_own (self));
  g_autofree char *text = g_strconcat (self->digest, "\nlapsed", NULL);
  g_autofree char *sum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);

  if (to != 0 && to < self->on)
    self->lapsed = to;
  g_free (self->digest);
  self->digest = g_strconcat ("sha256:", sum, NULL);
}

void
safeguard_layers_write_signatures (const SafeguardLayers *self, SafeguardJson *builder)
{
  gboolean begun = FALSE;

  for (guint i = 0; i < self->packs->len; i++)
    {
      const char *key = safeguard_pack_get_signed_by (g_ptr_array_index (self->packs, i));

      if (key == NULL)
        continue;
      if (!begun)
        {
          safeguard_json_set_name (builder, "signed");
          safeguard_json_begin_object (builder);
        }
      begun = TRUE;
      safeguard_json_add_text (builder, self->ids[i], key);
    }
  if (begun)
    safeguard_json_end_object (builder);
}

void
safeguard_layers_take_issues (SafeguardLayers *self, GListModel *issues)
{
  self->issues = issues;
}

GListModel *
safeguard_layers_get_issues (const SafeguardLayers *self)
{
  return self->issues;
}

void
safeguard_layers_want_model (SafeguardLayers *self)
{
  self->wants_model = TRUE;
}

gboolean
safeguard_layers_wants_model (const SafeguardLayers *self)
{
  return self->wants_model;
}

void
safeguard_layers_insert_pack (SafeguardLayers *self, guint layer, SafeguardPack *pack)
{
  g_autofree char *both = g_strconcat (self->digest, "\n", safeguard_pack_get_digest (pack), NULL);
  g_autofree char *sum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, both, -1);

  /* Councils with no pack share a compiled policy only if they are in the same region. */
  if (!g_str_equal (safeguard_pack_get_area (pack), "model"))
    {
      g_autofree char *earlier = self->regions;

      self->regions = g_strconcat (safeguard_pack_get_digest (pack), earlier, NULL);
    }
  g_ptr_array_insert (self->packs, (int)layer, pack);
  forget_steps (self);
  self->ids = g_renew (const char *, self->ids, self->packs->len + 1);
  memmove (self->ids + layer + 1, self->ids + layer,
           (self->packs->len - layer) * sizeof *self->ids);
  self->ids[layer] = safeguard_pack_get_id (pack);
  self->own += layer <= self->own;
  g_free (self->digest);
  self->digest = g_strconcat ("sha256:", sum, NULL);
}

const char *
safeguard_layers_get_called (const SafeguardLayers *self)
{
  return self->asked != NULL || strcmp (self->area, NATIONAL) != 0 ? self->called : NULL;
}

SafeguardLayers *
safeguard_layers_copy (const SafeguardLayers *self)
{
  SafeguardLayers *copy = safeguard_layers_new (self->area, self->on, self->resolved,
                                                (const char *const *)self->missing, self->known);

  copy->wants_model = self->wants_model;
  copy->asked = g_strdup (self->asked);
  copy->notice = g_strdup (self->notice);
  copy->expired_overlays = g_strdup (self->expired_overlays);
  copy->called = g_strdup (self->called);
  copy->ended = self->ended != NULL ? g_ptr_array_ref (self->ended) : NULL;
  for (guint i = 0; safeguard_layers_get_left_out (self, i) != NULL; i++)
    safeguard_layers_leave_out (copy, safeguard_layers_get_left_out (self, i));

  return copy;
}

gboolean
safeguard_layers_leave_out (SafeguardLayers *self, const char *unit)
{
  if (self->left_out == NULL)
    self->left_out = g_ptr_array_new_with_free_func (g_free);
  if (g_ptr_array_find_with_equal_func (self->left_out, unit, g_str_equal, NULL))
    return FALSE;
  g_ptr_array_add (self->left_out, g_strdup (unit));

  return TRUE;
}

const char *
safeguard_layers_get_left_out (const SafeguardLayers *self, guint n)
{
  return self->left_out != NULL && n < self->left_out->len ? self->left_out->pdata[n] : NULL;
}

const GPtrArray *
safeguard_layers_get_resolved (const SafeguardLayers *self)
{
  return self->resolved;
}

const SafeguardRule *
safeguard_rules_find (const GArray *rules, const char *id)
{
  for (guint i = 0; i < rules->len; i++)
    if (g_strcmp0 (g_array_index (rules, SafeguardRule, i).id, id) == 0)
      return &g_array_index (rules, SafeguardRule, i);

  return NULL;
}

const char *
safeguard_rules_find_nearest (const GArray *rules, const char *id)
{
  g_autofree const char **ids = g_new0 (const char *, rules->len + 1);

  for (guint i = 0; i < rules->len; i++)
    ids[i] = g_array_index (rules, SafeguardRule, i).id;

  return safeguard_nearest (id, ids);
}

gboolean
safeguard_layers_check_same (const SafeguardLayers *self,
                             const SafeguardLayers *of_record,
                             GError **error)
{
  if (self == of_record
      || strcmp (safeguard_layers_get_digest (self), safeguard_layers_get_digest (of_record)) == 0)
    return TRUE;

  safeguard_error_set (
      error, SAFEGUARD_ERROR_OTHER_POLICY, NULL, NULL,
      "the record was created for the policy for %s (%s), not the policy for %s (%s)",
      safeguard_layers_get_area (of_record), safeguard_layers_get_edition (of_record),
      safeguard_layers_get_area (self), safeguard_layers_get_edition (self));
  return FALSE;
}
