/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Fits the model's governance around an area's own. Each group with its members is a unit, and so
 * is each quorum and each vote. So are the rules for risks and for attendance, each set of audit
 * standards, and the audit grades. */
#include "safeguard-model-private.h"

#include <string.h>

typedef struct
{
  SafeguardModelFit *fit;
  gboolean adopted;
  /* Borrowed ids from the area's own packs. */
  GHashTable *bodies;    /* id -> the node in the highest layer */
  GHashTable *off;       /* groups that are switched off */
  GHashTable *published; /* groups that an edition defines, not just an overlay */
  GHashTable *seats;     /* id of a member -> the node in the highest layer */
  GHashTable *seated;    /* groups that have a member */
  GHashTable *quorums;   /* groups whose quorum has rows or is switched off */
  GHashTable *matters;   /* what the rights are about */
  GHashTable *sets;      /* of expectations */
  gboolean has_grades;
} Own;

/* Local packs are not checked yet, so any node may be missing or of the wrong kind. */
static const char *
text_of (const SafeguardNode *map, const char *key)
{
  const SafeguardNode *node = safeguard_node_get (map, key);

  return node != NULL && node->kind == SAFEGUARD_NODE_SCALAR ? node->text : "";
}

static const char *
id_of (const SafeguardNode *rule)
{
  return rule->key != NULL ? rule->key : text_of (rule, "id");
}

static const SafeguardNode *
first_of (const SafeguardNode *map, const char *key)
{
  const SafeguardNode *node = safeguard_node_get (map, key);

  return node != NULL ? node->first : NULL;
}

static void
read_quorum (Own *own, const char *body, const SafeguardNode *quorum)
{
  if (safeguard_node_get (quorum, "rows") != NULL || safeguard_node_get (quorum, "off") != NULL)
    g_hash_table_add (own->quorums, (char *)body);
}

static void
read_layer (Own *own, const SafeguardPack *pack)
{
  const SafeguardNode *governance = safeguard_pack_find (pack, "governance");
  const SafeguardNode *rule;

  for (rule = first_of (governance, "bodies"); rule != NULL; rule = rule->next)
    {
      /* The missing id is reported when the pack is compiled. */
      if (*id_of (rule) == '\0')
        continue;
      g_hash_table_insert (own->bodies, (char *)id_of (rule), (gpointer)rule);
      if (!safeguard_pack_is_overlay (pack))
        g_hash_table_add (own->published, (char *)id_of (rule));
      if (safeguard_node_get (rule, "off") != NULL)
        g_hash_table_add (own->off, (char *)id_of (rule));
      else
        g_hash_table_remove (own->off, id_of (rule));
      read_quorum (own, id_of (rule), safeguard_node_get (rule, "quorum"));
    }
  for (rule = first_of (governance, "quorum"); rule != NULL; rule = rule->next)
    read_quorum (own, id_of (rule), rule);
  for (rule = first_of (governance, "seats"); rule != NULL; rule = rule->next)
    {
      g_hash_table_insert (own->seats, (char *)id_of (rule), (gpointer)rule);
      safeguard_model_add_texts (safeguard_node_get (rule, "body"), own->seated);
    }
  for (rule = first_of (governance, "rights"); rule != NULL; rule = rule->next)
    safeguard_model_add_texts (safeguard_node_get (rule, "matter"), own->matters);
  /* Rewording one of the model's standards does not replace the others. */
  for (rule = first_of (governance, "expectations"); rule != NULL; rule = rule->next)
    if (safeguard_node_get (safeguard_model_find (own->fit, "governance.expectations"),
                            id_of (rule))
        == NULL)
      safeguard_model_add_texts (safeguard_node_get (rule, "set"), own->sets);
  for (rule = first_of (governance, "grades"); rule != NULL; rule = rule->next)
    own->has_grades |= safeguard_node_get (rule, "off") == NULL;
}

static void
drop (Own *own, const SafeguardNode *node)
{
  safeguard_amendment_drop (own->fit->model, (SafeguardNode *)node);
}

/* The model's quorum for one of the area's groups. NULL for a body that is not the partnership's
 * own, such as a regional board or the child death overview panel. */
static const SafeguardNode *
suggest_quorum (const SafeguardNode *governance, const SafeguardNode *body)
{
  static const char *const outside[] = {"panel", "forum", "board", "partnership", NULL};
  const SafeguardNode *bodies = safeguard_node_get (governance, "bodies");
  const SafeguardNode *same = safeguard_node_get (bodies, id_of (body));
  const char *kind = text_of (body, "kind");

  if (strcmp (text_of (body, "no-meeting"), "true") == 0
      || (same == NULL && g_strv_contains (outside, kind)
          && safeguard_node_get (body, "quorum") == NULL))
    return NULL;
  if (same == NULL && (strcmp (kind, "executive") == 0 || strcmp (kind, "board") == 0))
    same = safeguard_node_get (bodies, "executive");

  return same != NULL ? safeguard_node_get (same, "quorum")
                      : safeguard_node_get (governance, "other-groups");
}

/* These go under `governance.quorum`, so that the area's groups stay as they are. */
static void
add_quorums (Own *own, SafeguardNode *governance)
{
  g_autofree const char **ids = (const char **)g_hash_table_get_keys_as_array (own->bodies, NULL);
  SafeguardNode empty = *governance;

  empty.first = NULL;
  empty.n_children = 0;
  for (const char **id = ids; *id != NULL; id++)
    {
      const SafeguardNode *quorum
          = suggest_quorum (governance, g_hash_table_lookup (own->bodies, *id));

      if (quorum == NULL || g_hash_table_contains (own->quorums, *id)
          || g_hash_table_contains (own->off, *id))
        continue;
      if (safeguard_node_get (governance, "quorum") == NULL)
        safeguard_amendment_set (own->fit->model, governance, "quorum", &empty);
      safeguard_amendment_set (
          own->fit->model, (SafeguardNode *)safeguard_node_get (governance, "quorum"), *id, quorum);
    }
}

/* An overlay can change the name or quorum of a model group and keep the rest of it. */
static gboolean
is_replaced (const Own *own, const char *body)
{
  return g_hash_table_contains (own->off, body)
         || (!own->adopted && g_hash_table_contains (own->published, body));
}

static void
drop_if_off (Own *own, const SafeguardNode *rule, const char *key)
{
  if (g_hash_table_contains (own->off, text_of (rule, key)))
    drop (own, safeguard_node_get (rule, key));
}

static gboolean
has_own_members (const Own *own, const char *body)
{
  return is_replaced (own, body) || g_hash_table_contains (own->seated, body);
}

static void
fit_seat (Own *own, const SafeguardNode *seat)
{
  const SafeguardNode *bodies = safeguard_node_get (seat, "body");
  gboolean is_list = bodies->kind == SAFEGUARD_NODE_LIST;

  if (is_list)
    SAFEGUARD_NODE_FOREACH (body, bodies)
      if (has_own_members (own, body->text))
        drop (own, body);

  const SafeguardNode *local = g_hash_table_lookup (own->seats, seat->key);

  /* A member who is switched off stays, because `off` needs a rule below it. */
  if ((local != NULL && safeguard_node_get (local, "off") == NULL)
      || (is_list ? bodies->first == NULL : has_own_members (own, bodies->text)))
    drop (own, seat);
}

static void
fit_groups (Own *own, SafeguardNode *governance)
{
  const SafeguardNode *rule;

  add_quorums (own, governance);
  /* A group that is switched off stays, because `off` needs a rule below it. */
  for (rule = first_of (governance, "bodies"); rule != NULL; rule = rule->next)
    if (g_hash_table_contains (own->bodies, rule->key)
        && !g_hash_table_contains (own->off, rule->key))
      drop (own, rule);
    else
      drop_if_off (own, rule, "reports-to");
  for (rule = first_of (governance, "seats"); rule != NULL; rule = rule->next)
    fit_seat (own, rule);
  SAFEGUARD_NODE_FOREACH (timescale, safeguard_model_find (own->fit, "timescales"))
    drop_if_off (own, timescale, "holder");
  for (rule = first_of (governance, "rights"); rule != NULL; rule = rule->next)
    if (is_replaced (own, text_of (rule, "body"))
        || g_hash_table_contains (own->matters, text_of (rule, "matter")))
      drop (own, rule);
}

/* These rules decide who counts, so they could change the result of the area's own quorum. */
static void
fit_counting (Own *own)
{
  static const char *const paths[] = {"governance.substitutes", "governance.one-person-two-seats"};
  gboolean has_own = g_hash_table_size (own->quorums) > 0 || g_hash_table_size (own->seats) > 0;

  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    if (has_own && !own->adopted)
      safeguard_model_drop (own->fit, paths[i]);
    else
      safeguard_model_yield (own->fit, paths[i]);
}

static void
fit_votes (Own *own, const SafeguardNode *governance)
{
  for (const SafeguardNode *vote = first_of (governance, "votes"); vote != NULL; vote = vote->next)
    {
      const SafeguardNode *local = safeguard_node_find_rule (
          safeguard_model_find_local (own->fit, "governance.votes", NULL), vote->key);
      g_autofree char *path = g_strconcat ("governance.votes.", vote->key, NULL);

      drop_if_off (own, vote, "body");
      if (local == NULL)
        safeguard_model_yield (own->fit, path);
      else if (safeguard_node_get (local, "off") == NULL)
        drop (own, vote);
      else if (strcmp (text_of (governance, "other-votes"), vote->key) == 0)
        safeguard_model_drop (own->fit, "governance.other-votes");
    }
}

static void
fit_risks (Own *own)
{
  if (safeguard_model_find_local (own->fit, "governance.risks", NULL) == NULL
      && !g_hash_table_contains (own->off, "executive")
      && !g_hash_table_contains (own->off, "lead-partners-group"))
    return;
  safeguard_model_drop (own->fit, "governance.risks");
  safeguard_model_drop (own->fit, "definitions.risk-score");
}

static void
fit_audits (Own *own, const SafeguardNode *governance)
{
  for (const SafeguardNode *rule = first_of (governance, "expectations"); rule != NULL;
       rule = rule->next)
    if (g_hash_table_contains (own->sets, text_of (rule, "set")))
      drop (own, rule);
  if (own->has_grades)
    safeguard_model_drop (own->fit, "governance.grades");
}

void
safeguard_model_fit_governance (SafeguardModelFit *self)
{
  SafeguardNode *governance = safeguard_model_find (self, "governance");
  Own own
      = {.fit = self, .adopted = safeguard_model_find_local (self, "adopts.model", NULL) != NULL};
  GHashTable **sets[] = {&own.bodies, &own.off,     &own.published, &own.seats,
                         &own.seated, &own.quorums, &own.matters,   &own.sets};

  if (governance == NULL || safeguard_model_find_local (self, "governance", NULL) == NULL)
    return;
  for (guint i = 0; i < G_N_ELEMENTS (sets); i++)
    *sets[i] = g_hash_table_new (g_str_hash, g_str_equal);
  for (guint i = 0; i < safeguard_layers_get_n_packs (self->layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (self->layers, i);

      if (safeguard_pack_get_basis (pack) != SAFEGUARD_BASIS_GUIDANCE)
        read_layer (&own, pack);
    }
  fit_groups (&own, governance);
  fit_counting (&own);
  fit_votes (&own, governance);
  fit_risks (&own);
  fit_audits (&own, governance);
  safeguard_model_yield (self, "governance.attendance");
  safeguard_model_yield (self, "governance.other-groups");
  for (guint i = 0; i < G_N_ELEMENTS (sets); i++)
    g_hash_table_unref (*sets[i]);
}
