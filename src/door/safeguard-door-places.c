/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "places", which lists councils or searches for one. */
#include "safeguard-answer-summary-private.h"

#include "safeguard-authorities-private.h"
#include "safeguard-place-search-private.h"

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return g_ascii_strcasecmp (((const SafeguardAuthority *)a)->name,
                             ((const SafeguardAuthority *)b)->name);
}

static void
write_councils (const SafeguardRequest *request, SafeguardJson *builder)
{
  guint n_councils;
  const SafeguardAuthority *all = safeguard_authorities_get_all (&n_councils);
  g_autoptr (GArray) sorted = g_array_new (FALSE, FALSE, sizeof (SafeguardAuthority));

  g_array_append_vals (sorted, all, n_councils);
  g_array_sort (sorted, compare_names);
  safeguard_json_begin_list (builder, "councils");
  for (guint i = 0; i < n_councils; i++)
    {
      const SafeguardAuthority *council = &g_array_index (sorted, SafeguardAuthority, i);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", council->id);
      safeguard_json_add_text (builder, "name", council->name);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_answer_summary_printf (
      request, builder, "%u councils in England provide children's services.", n_councils);
}

static void
write_choice (gpointer item, SafeguardJson *builder)
{
  const SafeguardPlaceChoice *choice = item;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "label", choice->label);
  safeguard_json_add_text (builder, "council", choice->council);
  safeguard_json_add_text (builder, "says", choice->says);
  safeguard_json_end_object (builder);
}

static void
write_search (const SafeguardRequest *request, const char *query, SafeguardJson *builder)
{
  static const char *const statuses[] = {
      [SAFEGUARD_PLACE_FOUND] = "found",
      [SAFEGUARD_PLACE_AMBIGUOUS] = "ambiguous",
      [SAFEGUARD_PLACE_OUTSIDE_ENGLAND] = "outside-england",
      [SAFEGUARD_PLACE_POSTCODE] = "postcode",
      [SAFEGUARD_PLACE_NOT_FOUND] = "not-found",
  };
  g_autoptr (SafeguardPlaceSearch) search = safeguard_place_search_new (query);

  safeguard_json_add_text (builder, "status", statuses[search->status]);
  safeguard_json_set_name (builder, "match");
  if (search->match != NULL)
    write_choice ((gpointer)search->match, builder);
  else
    safeguard_json_put_null (builder);
  safeguard_json_add_items (builder, "suggestions", search->suggestions, write_choice);
  safeguard_answer_summary_printf (request, builder, "%s", search->says);
}

gboolean
safeguard_door_places (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const char *query
      = safeguard_node_as_text (safeguard_node_get (request->root, "query"), request->log);

  if (!safeguard_request_check (request, error))
    return FALSE;
  safeguard_door_begin_answer (builder);
  if (query != NULL)
    write_search (request, query, builder);
  else
    write_councils (request, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}
