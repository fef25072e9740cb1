/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-request-private.h"

#include <string.h>

#include "safeguard-answer-summary-private.h"
#include "safeguard-door-files-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-policy-show-private.h"
#include "safeguard-responsibilities-private.h"
#include "safeguard-advice-review-private.h"
#include "safeguard-to-check-private.h"

/* Which editions there are, and what a policy says. */

gboolean
safeguard_door_policy_list (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  SafeguardEditions *editions = safeguard_catalogue_peek_editions (request->catalogue);

  gboolean to_check = FALSE;
  SafeguardDayNumber day
      = request->on != 0 ? request->on : safeguard_request_get_asked_day (request);
  const SafeguardNode *asked = safeguard_node_get (request->root, "to-check");

  safeguard_node_as_boolean (asked, request->log, &to_check);
  if (to_check && day == 0)
    safeguard_node_complain_with_remedy (asked, request->log, SAFEGUARD_ERROR_DAY_NOT_GIVEN,
                                         "Give 'on' or 'today'.",
                                         "the list of things to check depends on the date");
  if (!safeguard_request_check (request, error))
    return FALSE;

  safeguard_door_begin_answer (builder);
  if (to_check && !safeguard_to_check_write (request->catalogue, day, builder, error))
    return FALSE;
  safeguard_json_begin_list (builder, "editions");
  for (guint i = 0; i < safeguard_editions_get_n_packs (editions); i++)
    safeguard_edition_write (safeguard_editions_get_pack (editions, i), builder);
  safeguard_json_end_array (builder);

  g_autofree char *packs = safeguard_headline_count (safeguard_editions_get_n_packs (editions),
                                                     "pack is", "packs are");

  if (to_check)
    safeguard_answer_summary_write_kept (request, builder);
  else
    safeguard_answer_summary_printf (request, builder, "%s available.", packs);
  safeguard_json_end_object (builder);

  return TRUE;
}

/* The one part that the request asks for; NULL for all of them, or with a complaint. */
static const SafeguardPolicyPart *
read_part (SafeguardRequest *request)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  const SafeguardNode *node = safeguard_node_get (request->root, "section");
  int choice = -1;

  for (const SafeguardPolicyPart *part = safeguard_policy_parts; part->name != NULL; part++)
    g_ptr_array_add (names, (gpointer)part->name);
  g_ptr_array_add (names, NULL);
  if (node != NULL)
    choice = safeguard_node_as_choice (node, (const char *const *)names->pdata, request->log);

  return choice >= 0 ? &safeguard_policy_parts[choice] : NULL;
}

/* Whose responsibilities are asked for, which leaves out all but them; NULL if the request does not
 * say, or with a complaint. */
static const char *
read_of (SafeguardRequest *request, const SafeguardPolicyPart *part)
{
  const SafeguardNode *node = safeguard_node_get (request->root, "of");

  if (node != NULL && part != NULL && strcmp (part->name, "responsibilities") != 0)
    safeguard_node_complain (node, request->log, SAFEGUARD_ERROR_WRONG_VALUE, "responsibilities",
                             "'of' can only be used with the section 'responsibilities', not '%s'",
                             part->name);

  return safeguard_node_as_text (node, request->log);
}

/* FALSE if @of is nobody. */
static gboolean
write_responsibilities_of (SafeguardRequest *request,
                           SafeguardPolicy *policy,
                           const char *of,
                           SafeguardJson *builder,
                           GError **error)
{
  SafeguardGovernance *governance = safeguard_policy_get_governance (policy, error);
  g_autoptr (GPtrArray) list
      = governance != NULL ? safeguard_responsibilities_list (governance, of, error) : NULL;

  if (list == NULL)
    {
      safeguard_request_locate (safeguard_node_get (request->root, "of"), error);
      return FALSE;
    }
  safeguard_responsibilities_write (list, builder);

  return TRUE;
}

gboolean
safeguard_door_policy_show (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  const SafeguardPolicyPart *wanted = read_part (request);
  const char *of = read_of (request, wanted);
  gboolean wants_docx = safeguard_node_as_choice (safeguard_node_get (request->root, "format"),
                                                  (const char *const[]){"docx", NULL}, request->log)
                        >= 0;
  g_autoptr (SafeguardPolicy) policy = NULL;

  if (!safeguard_request_check (request, error))
    return FALSE;
  policy = safeguard_request_get_policy (request, NULL, 0, error);
  if (policy == NULL)
    return FALSE;

  safeguard_door_begin_answer_of (policy, builder);
  if (of != NULL && !write_responsibilities_of (request, policy, of, builder, error))
    return FALSE;
  for (const SafeguardPolicyPart *part = safeguard_policy_parts; part->name != NULL; part++)
    if (of == NULL && (wanted == NULL ? !part->in_another : wanted == part))
      part->write (policy, part->name, builder);

  gboolean is_whole = of == NULL && wanted == NULL;
  g_autoptr (SafeguardOverview) overview = NULL;

  if (is_whole || wants_docx)
    {
      g_autoptr (SafeguardArrangements) rules
          = safeguard_arrangements_new_for_policy (policy, error);

      if (rules == NULL)
        return FALSE;
      overview = safeguard_overview_new (rules);
    }
  if (is_whole)
    safeguard_overview_write (overview, builder);

  SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  g_autofree char *name = safeguard_layers_make_name (layers);
  g_autofree char *day = safeguard_day_number_to_text (safeguard_layers_get_on (layers));

  if (wants_docx)
    {
      GBytes *file = safeguard_advice_review_write (request->catalogue, policy, overview,
                                                    request->explain, error);

      if (!safeguard_door_add_file ("docx", file, builder))
        return FALSE;
    }
  safeguard_answer_summary_printf (request, builder, "The policy used for %s is: %s.", day, name);
  safeguard_json_end_object (builder);

  return TRUE;
}
