/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-successors-private.h"

#include "safeguard-keys-private.h"

#define SUCCESSORS "safeguard-successors"
#define RENAMED "safeguard-renamed-contributors"

typedef struct
{
  guint position;
  SafeguardDayNumber from;
  const char *name; /* borrowed from the packs */
} Successor;

typedef struct
{
  GPtrArray *originals;
  GArray *all; /* of Successor */
} Successors;

static void
free_successors (gpointer data)
{
  Successors *self = data;

  g_array_unref (self->all);
  g_ptr_array_unref (self->originals);
  g_free (self);
}

static void
rename_contributor (SafeguardContributor *contributor, const char *name)
{
  g_autoptr (GStrvBuilder) also = g_strv_builder_new ();

  if (contributor->also != NULL)
    g_strv_builder_addv (also, (const char **)contributor->also);
  if (contributor->name != NULL)
    g_strv_builder_add (also, contributor->name);
  g_strfreev (contributor->also);
  contributor->also = g_strv_builder_end (also);
  g_free (contributor->name);
  contributor->name = g_strdup (name);
}

/* (transfer full) */
static GPtrArray *
list_on (const Successors *self, SafeguardDayNumber day)
{
  GPtrArray *contributors = g_ptr_array_copy (self->originals, safeguard_contributor_copy, NULL);

  for (guint i = 0; i < self->all->len; i++)
    {
      const Successor *one = &g_array_index (self->all, Successor, i);

      if (day >= one->from)
        rename_contributor (contributors->pdata[one->position], one->name);
    }

  return contributors;
}

static void
read_successor (SafeguardFunding *self,
                const SafeguardRule *rule,
                SafeguardIssueLog *log,
                GArray *out)
{
  const SafeguardNode *node = safeguard_node_get (rule->node, "successor");

  if (node == NULL)
    return;

  const char *name = safeguard_node_require_text (node, "name", log);
  int position = safeguard_funding_find_contributor (self, rule->id, NULL);
  Successor one = {.position = (guint)position, .name = name};

  safeguard_node_refuse_keys (node, safeguard_pack_fund_successor_keys, log);
  if (!safeguard_node_as_day (safeguard_node_require (node, "from", log), log, &one.from)
      || name == NULL || position < 0)
    return;
  g_array_append_val (out, one);
}

void
safeguard_successors_compile (SafeguardFunding *self, SafeguardIssueLog *log)
{
  /* Any errors in the list itself were reported when the contributors were compiled. */
  g_autoptr (SafeguardIssueLog) repeated = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules
      = safeguard_layers_collect (self->layers, "funding.contributors", repeated);
  g_autoptr (GArray) all = g_array_new (FALSE, FALSE, sizeof (Successor));

  for (guint i = 0; i < rules->len; i++)
    read_successor (self, &g_array_index (rules, SafeguardRule, i), log, all);
  if (all->len == 0)
    return;

  Successors *successors = g_new (Successors, 1);

  *successors = (Successors){self->contributors, g_steal_pointer (&all)};
  self->contributors = list_on (successors, safeguard_layers_get_on (self->layers));
  g_object_set_data_full (G_OBJECT (self), SUCCESSORS, successors, free_successors);
}

void
safeguard_successors_apply (SafeguardFunding *whole, SafeguardFunding *twin)
{
  const Successors *successors = g_object_get_data (G_OBJECT (whole), SUCCESSORS);

  if (successors == NULL)
    return;
  twin->contributors = list_on (successors, safeguard_layers_get_on (twin->layers));
  g_object_set_data_full (G_OBJECT (twin), RENAMED, twin->contributors,
                          (GDestroyNotify)g_ptr_array_unref);
}
