/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches a response to an area's level. */
#include "safeguard-topics-private.h"

#include "safeguard-levels-note-private.h"
#include "safeguard-list-private.h"
#include "safeguard-level-fallback-private.h"

/* The names are not in the model's catalogue, so that naming a level does not load it. */
static const struct
{
  const char *duty, *name;
} responses[] = {
    [SAFEGUARD_GRADE_UNIVERSAL] = {SAFEGUARD_DUTY_UNIVERSAL, "Universal"},
    [SAFEGUARD_GRADE_EARLY_HELP] = {SAFEGUARD_DUTY_EARLY_HELP, "Early help"},
    [SAFEGUARD_GRADE_TARGETED_HELP] = {SAFEGUARD_DUTY_EARLY_HELP, "Targeted early help"},
    [SAFEGUARD_GRADE_CHILD_IN_NEED] = {SAFEGUARD_DUTY_CHILD_IN_NEED, "Child in need"},
    [SAFEGUARD_GRADE_CHILD_PROTECTION] = {SAFEGUARD_DUTY_ENQUIRIES, "Child protection"},
};

/* One of the area's levels, with or without a number. All zero if there is none. */
typedef struct
{
  int place; /* from 1 */
  const char *id, *name;
  SafeguardLevel *numbered;
} Match;

static Match
match_numbered (SafeguardLevel *level)
{
  return level != NULL ? (Match){safeguard_level_get_number (level), safeguard_level_get_id (level),
                                 safeguard_level_get_name (level), level}
                       : (Match){0};
}

/* The level called @id, or else the lowest or highest that has @duty. */
static Match
find_level (SafeguardThresholds *thresholds, const char *id, const char *duty, gboolean highest)
{
  const SafeguardNode *definitions;
  const SafeguardNode *unnumbered = safeguard_thresholds_find_unnumbered (thresholds, &definitions);
  Match found
      = match_numbered (id == NULL ? safeguard_thresholds_match_level (thresholds, duty) : NULL);
  int place = 0;

  for (guint i = 0; i < g_list_model_get_n_items (thresholds->levels); i++)
    {
      Match level = match_numbered (safeguard_list_peek (thresholds->levels, i));

      if (id != NULL)
        {
          if (g_str_equal (level.id, id))
            found = level;
        }
      else if (g_strcmp0 (safeguard_level_get_duty (level.numbered), duty) == 0)
        {
          if (found.place == 0 || (highest && level.place > found.place))
            found = level;
        }
    }
  if (unnumbered == NULL || definitions == NULL || unnumbered->kind != SAFEGUARD_NODE_MAP)
    return found;
  SAFEGUARD_NODE_FOREACH (level, unnumbered)
    {
      gboolean fits = g_strcmp0 (level->key, id) == 0;

      place++;
      SAFEGUARD_NODE_FOREACH (listed, level)
        fits |= id == NULL && g_strcmp0 (listed->text, duty) == 0;
      if (fits && (found.place == 0 || highest))
        found = (Match){
            place, level->key,
            safeguard_node_say (safeguard_node_find_rule (definitions, level->key), "name"), NULL};
    }

  return found;
}

/* A key about the levels does not apply once a higher layer has levels of its own. */
static const SafeguardNode *
find_key (const SafeguardLayers *layers, const char *key)
{
  for (guint i = safeguard_layers_get_n_packs (layers); i-- > 0;)
    {
      const SafeguardNode *section
          = safeguard_pack_find (safeguard_layers_get_pack (layers, i), "thresholds");

      if (safeguard_node_get (section, key) != NULL
          || safeguard_node_get (section, "levels") != NULL
          || safeguard_node_get (section, "unnumbered-levels") != NULL)
        return safeguard_node_get (section, key);
    }

  return NULL;
}

const char *
safeguard_layers_find_levels_note (const SafeguardLayers *layers)
{
  const SafeguardNode *note = find_key (layers, "levels-note");

  return note != NULL ? note->text : NULL;
}

void
safeguard_grade_check_level (SafeguardThresholds *thresholds,
                             const SafeguardNode *node,
                             SafeguardIssueLog *log)
{
  const char *id = safeguard_node_as_id (node, log);

  if (id != NULL && (thresholds->suggested || find_level (thresholds, id, NULL, FALSE).place == 0))
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_UNKNOWN_LEVEL, NULL,
                             "the area has no level with the id '%.60s'", id);
}

void
safeguard_grade_check_keys (SafeguardThresholds *thresholds, SafeguardIssueLog *log)
{
  const SafeguardNode *levels = find_key (thresholds->layers, "level-for");

  safeguard_node_as_text (find_key (thresholds->layers, "levels-note"), log);
  if (levels != NULL && safeguard_node_refuse_keys (levels, safeguard_grade_ids, log))
    for (const char *const *id = safeguard_grade_ids; *id != NULL; id++)
      safeguard_grade_check_level (thresholds, safeguard_node_get (levels, *id), log);
}

static Match
match_grade (SafeguardThresholds *thresholds, SafeguardGrade grade)
{
  const char *id = safeguard_node_say (find_key (thresholds->layers, "level-for"),
                                       safeguard_grade_to_id (grade));
  gboolean is_targeted = grade == SAFEGUARD_GRADE_TARGETED_HELP;
  Match match = find_level (thresholds, id, responses[grade].duty, is_targeted);

  if (id != NULL || !is_targeted
      || match.place != match_grade (thresholds, SAFEGUARD_GRADE_EARLY_HELP).place)
    return match;

  /* Targeted help shares early help's level only if no other level could be meant. */
  return match_grade (thresholds, SAFEGUARD_GRADE_CHILD_IN_NEED).place == match.place + 1
             ? match
             : (Match){0};
}

SafeguardLevel *
safeguard_grade_make_level (SafeguardThresholds *thresholds,
                            SafeguardGrade grade,
                            const char *id,
                            GListModel *citations)
{
  Match match
      = id != NULL ? find_level (thresholds, id, NULL, FALSE) : match_grade (thresholds, grade);
  /* A table that is only partly included may give a level's number without its name. */
  gboolean uses_local_level = !thresholds->suggested && match.name != NULL
                              && !(thresholds->in_part && match.numbered != NULL
                                   && safeguard_level_is_unnamed (match.numbered));

  /* The area's level is not used if a milder response would have a higher one. */
  for (SafeguardGrade milder = SAFEGUARD_GRADE_UNIVERSAL;
       uses_local_level && id == NULL && milder < grade; milder++)
    uses_local_level = match_grade (thresholds, milder).place <= match.place;

  g_autofree char *model_id = g_strconcat ("model-", safeguard_grade_to_id (grade), NULL);

  if (!uses_local_level)
    match = (Match){.id = model_id, .name = responses[grade].name};

  int number = match.numbered != NULL ? match.place : 0;
  SafeguardLevel *level = safeguard_level_new (
      number, match.id, match.name, responses[grade].duty,
      citations != NULL ? g_object_ref (citations)
                        : safeguard_list_new_empty (SAFEGUARD_TYPE_CITATION));
  SafeguardLevelTexts *texts = safeguard_level_peek_texts (level);

  texts->grade = grade;
  texts->note = g_strdup (!uses_local_level
                              ? "This is the model's name, because the local level is not known."
                              : safeguard_layers_find_levels_note (thresholds->layers));

  return level;
}

void
safeguard_suggested_level_write (SafeguardLevel *level, SafeguardJson *json)
{
  if (level == NULL)
    {
      safeguard_json_add_text (json, "suggested_level", NULL);
      return;
    }
  safeguard_json_set_name (json, "suggested_level");
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", safeguard_level_get_id (level));
  safeguard_json_add_text (json, "name", safeguard_level_get_name (level));
  if (safeguard_level_get_number (level) > 0)
    safeguard_json_add_integer (json, "number", safeguard_level_get_number (level));
  else
    safeguard_json_add_text (json, "number", NULL);
  safeguard_json_add_text (json, "duty", safeguard_level_get_duty (level));
  safeguard_json_add_text (json, "response", safeguard_level_get_response (level));
  safeguard_basis_write (safeguard_level_get_basis (level), json);
  safeguard_json_add_text (json, "note", safeguard_level_peek_texts (level)->note);
  safeguard_json_add_texts (json, "reasons", safeguard_level_get_reasons (level));
  safeguard_json_add_list (json, "citations", safeguard_level_get_citations (level),
                           safeguard_citation_write);
  safeguard_json_end_object (json);
}
