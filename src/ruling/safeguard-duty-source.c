/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-duty-source-private.h"

#include "safeguard-citation-private.h"
#include "safeguard-keys-private.h"
#include "safeguard-list-private.h"

#define SECTION "duty-sources"

static SafeguardBasis
get_date_basis (GListModel *dated_by)
{
  return safeguard_citations_get_basis (dated_by, SAFEGUARD_BASIS_MODEL);
}

static const SafeguardNode *
find_source (const SafeguardLayers *layers,
             const char *id,
             GListModel *dated_by,
             SafeguardPack **pack)
{
  SafeguardBasis basis = get_date_basis (dated_by);

  if (id == NULL || basis == SAFEGUARD_BASIS_LOCAL || basis == SAFEGUARD_BASIS_EXPIRED)
    return NULL;

  g_autofree char *path = g_strconcat (SECTION ".", id, NULL);

  return safeguard_layers_get (layers, path, pack);
}

GListModel *
safeguard_duty_source_cite (const SafeguardLayers *layers, const char *id, GListModel *dated_by)
{
  SafeguardPack *pack = NULL;
  const SafeguardNode *source = find_source (layers, id, dated_by, &pack);

  if (source == NULL)
    return NULL;

  /* Any error was reported when the policy was compiled. */
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (GListModel) own = safeguard_pack_read_citations (pack, source, log);
  GPtrArray *all = g_ptr_array_new_with_free_func (g_object_unref);

  g_ptr_array_extend (all, (GPtrArray *)safeguard_list_peek_all (own), safeguard_list_copy_object,
                      NULL);
  if (dated_by != NULL)
    g_ptr_array_extend (all, (GPtrArray *)safeguard_list_peek_all (dated_by),
                        safeguard_list_copy_object, NULL);

  return safeguard_list_new_take (SAFEGUARD_TYPE_CITATION, all);
}

GListModel *
safeguard_duty_source_cite_date (const SafeguardLayers *layers,
                                 const char *id,
                                 GListModel *dated_by)
{
  return get_date_basis (dated_by) == SAFEGUARD_BASIS_LAW
                 && find_source (layers, id, dated_by, NULL) != NULL
             ? NULL
             : dated_by;
}

void
safeguard_summary_add_date_source (SafeguardSummaryParts *self, GListModel *dated_by)
{
  g_autofree char *sentence
      = get_date_basis (dated_by) == SAFEGUARD_BASIS_MODEL
            ? g_strdup ("The date is only a suggestion.")
            : safeguard_summary_cite ("The due date is only guidance.", dated_by);

  safeguard_summary_add_to_rule (self, sentence);
}

gboolean
safeguard_summary_set_duty_source (SafeguardSummaryParts *self,
                                   const SafeguardLayers *layers,
                                   const char *id,
                                   GListModel *dated_by,
                                   const char *name)
{
  g_autoptr (GListModel) citations = safeguard_duty_source_cite (layers, id, dated_by);

  if (citations == NULL)
    return FALSE;

  const char *date = safeguard_node_say (find_source (layers, id, dated_by, NULL), "date");

  /* This keeps the warning about a date that has not been checked against newer guidance. */
  safeguard_summary_set_rule (self, layers, dated_by, NULL, NULL);
  safeguard_summary_set_cited_rule (self, layers, citations, name);
  if (date == NULL)
    {
      safeguard_summary_add_date_source (self, dated_by);
      return TRUE;
    }

  g_autofree char *sentence
      = safeguard_summary_cite (date, safeguard_duty_source_cite_date (layers, id, dated_by));

  safeguard_summary_add_to_rule (self, sentence);

  return TRUE;
}

void
safeguard_duty_sources_check (const SafeguardLayers *layers, SafeguardIssueLog *log)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i);
      const SafeguardNode *sources = safeguard_pack_find (pack, SECTION);

      if (safeguard_node_is_map (sources, log))
        SAFEGUARD_NODE_FOREACH (source, sources)
          if (safeguard_node_check_keys (source, safeguard_pack_duty_source_keys, log))
            {
              safeguard_node_require (source, "cite", log);
              safeguard_node_as_text (safeguard_node_get (source, "date"), log);
              g_object_unref (safeguard_pack_read_citations (pack, source, log));
            }
    }
}
