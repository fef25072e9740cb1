/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Puts the condition of a quorum or a vote into words, for the summary. */
#include "safeguard-governance-private.h"

#include "safeguard-actors-partners-private.h"
#include "safeguard-join-private.h"

#include <string.h>

#define MAX_NAMES 8

typedef struct
{
  SafeguardGovernance *governance;
  guint size;
  const char *family; /* "present", "seat" or "yes": the key that the names are under */
  guint *n_ands;      /* how many lists have been joined with "and" so far */
} Wording;

static const char *
name_briefly (SafeguardGovernance *self, const char *id)
{
  const char *own = safeguard_actors_find (self->actors, id, NULL);
  const char *first = safeguard_actors_get_first_council (self->actors);

  if (g_strcmp0 (own, "local-authority") == 0)
    return first != NULL ? first : "the council";

  return g_strcmp0 (own, "health") == 0 ? "health"
                                        : safeguard_actors_name (self->actors, own ? own : id);
}

char *
safeguard_governance_list_briefly (SafeguardGovernance *self, const char *const *ids)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (; *ids != NULL; ids++)
    g_ptr_array_add (names, (char *)name_briefly (self, *ids));

  return safeguard_join (names, " and ");
}

static guint
count_partners (const Wording *wording)
{
  return g_strv_length ((char **)safeguard_actors_get_partners (wording->governance->actors));
}

static gboolean
are_the_partners (const Wording *wording, const SafeguardNode *list)
{
  const SafeguardActors *actors = wording->governance->actors;

  if (list == NULL || list->kind != SAFEGUARD_NODE_LIST
      || list->n_children != count_partners (wording))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (item, list)
    {
      const char *id = item->kind == SAFEGUARD_NODE_SCALAR
                           ? safeguard_actors_find (actors, item->text, NULL)
                           : NULL;

      if (id == NULL || !safeguard_actors_is_partner (actors, id))
        return FALSE;
    }

  return TRUE;
}

/* Each of these returns NULL if it cannot put @node into words. */
static char *say (const Wording *wording, const SafeguardNode *node);
static char *say_entry (const Wording *wording, const SafeguardNode *entry);

static char *
say_each (const Wording *wording, const SafeguardNode *node, gboolean any)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func (g_free);

  if (node->kind == SAFEGUARD_NODE_SCALAR)
    return say (wording, node);
  if (are_the_partners (wording, node))
    return g_strdup_printf ("%s %u partners", any ? "1 of the" : "all", node->n_children);

  guint n_ands = *wording->n_ands;

  SAFEGUARD_NODE_FOREACH (child, node)
    {
      char *part = child->key != NULL ? say_entry (wording, child) : say (wording, child);

      if (part == NULL)
        return NULL;
      g_ptr_array_add (parts, part);
      /* "A or B and C" can be read in two ways. */
      if (any && *wording->n_ands > n_ands)
        return NULL;
    }
  if (!any && parts->len > 1)
    (*wording->n_ands)++;

  g_autofree char *text = safeguard_join (parts, any ? " or " : " and ");

  return parts->len > 0 ? g_strconcat (any && parts->len > 1 ? "either " : "", text, NULL) : NULL;
}

static char *
say_some (const Wording *wording, const SafeguardNode *node)
{
  const SafeguardNode *count = safeguard_node_get (node, "count");
  const SafeguardNode *of = safeguard_node_get (node, "of");

  if (count == NULL || of == NULL)
    return NULL;
  if (are_the_partners (wording, of))
    return g_strdup_printf ("%s of the %u partners", count->text, of->n_children);
  if (of->n_children > MAX_NAMES && of->first->kind == SAFEGUARD_NODE_SCALAR
      && g_strcmp0 (wording->family, "present") == 0)
    return g_strdup_printf ("%s of %u listed agencies, such as %s", count->text, of->n_children,
                            name_briefly (wording->governance, of->first->text));

  g_autofree char *names = say_each (wording, of, FALSE);

  return names != NULL ? g_strdup_printf ("%s of (%s)", count->text, names) : NULL;
}

static char *
say_number (const Wording *wording, const SafeguardNode *node, const char *things)
{
  const SafeguardNode *least = safeguard_node_get (node, "at-least");
  const char *fraction = NULL;

  if (least == NULL || node->n_children != 1)
    return NULL;

  int count = safeguard_fraction_count (least->text, wording->size, &fraction);

  if (count >= 0)
    return g_strdup_printf ("%s of the members (%d of %u)", fraction, count, wording->size);

  return g_strdup_printf ("%s %s", least->text, things);
}

static char *
say_entry (const Wording *wording, const SafeguardNode *entry)
{
  static const char *const families[] = {"present", "seat", "yes", NULL};
  const char *key = entry->key;
  Wording within = {wording->governance, wording->size, key, wording->n_ands};

  if (strcmp (key, "all") == 0 || strcmp (key, "any") == 0)
    return say_each (wording, entry, strcmp (key, "any") == 0);
  if (strcmp (key, "at-least") == 0)
    return say_some (wording, entry);
  if (strcmp (key, "members") == 0 || strcmp (key, "agencies") == 0)
    return say_number (wording, entry, key);
  if (strcmp (key, "heads") == 0)
    return say_number (wording, entry, "people");

  return g_strv_contains (families, key) ? say (&within, entry) : NULL;
}

static char *
say (const Wording *wording, const SafeguardNode *node)
{
  if (node->kind != SAFEGUARD_NODE_SCALAR)
    return say_each (wording, node, FALSE);
  if (wording->family == NULL)
    return NULL;
  if (strcmp (wording->family, "seat") != 0)
    return g_strdup (name_briefly (wording->governance, node->text));

  const SafeguardSeat *seat
      = safeguard_governance_find_seat (wording->governance, node->text, NULL);

  return seat != NULL ? g_strdup (seat->name) : NULL;
}

/* Whether the whole condition is that all the partners are present. */
static gboolean
needs_only_partners (const Wording *wording, const SafeguardNode *node)
{
  while (node->kind != SAFEGUARD_NODE_SCALAR && node->n_children == 1
         && (node->first->key == NULL || strcmp (node->first->key, "present") == 0
             || strcmp (node->first->key, "all") == 0))
    node = node->first;

  return are_the_partners (wording, node);
}

char *
safeguard_governance_describe (SafeguardGovernance *self,
                               const SafeguardDecision *decision,
                               gint32 rank,
                               guint size)
{
  g_autofree char *section = g_strconcat (decision->section, ".rows", NULL);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules = safeguard_layers_collect (self->layers, section, log);
  guint n_ands = 0;
  const Wording wording = {self, size, NULL, &n_ands};
  const SafeguardNode *when = NULL;

  /* The words are the whole rule only if the first row, and no other, has this result. */
  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardNode *row = g_array_index (rules, SafeguardRule, i).node;

      if (strcmp (safeguard_node_get (row, "then")->text, decision->answers[rank - 1]) != 0)
        continue;
      if (i > 0)
        return NULL;
      when = safeguard_node_get (row, "when");
    }

  if (when == NULL)
    return NULL;

  return needs_only_partners (&wording, when)
             ? g_strdup_printf ("all %u partners attend", count_partners (&wording))
             : say (&wording, when);
}
