/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the answers of a partnership that starts from the model, and writes its short overlay. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-bundled-model-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-short-private.h"
#include "safeguard-packs.h"

#define MAX_LIST 9
#define MAX_STAGE_DAYS 100
#define THE_REST "the rest"
#define LEAD_PARTNERS "the lead safeguarding partners"

#define SAY(key, nth) safeguard_interview_say (self->interview, key, nth)
#define QUOTE(text) safeguard_new_pack_quote (self, text)

static SafeguardDayNumber
get_model_start (void)
{
  return safeguard_pack_get_from (safeguard_bundled_model_get (SAFEGUARD_MODEL_YEAR));
}

static SafeguardDayNumber
get_first_day (const SafeguardInterview *self)
{
  const SafeguardReply *first = safeguard_interview_get (self, "first-day", 0);

  return first->value != NULL ? (SafeguardDayNumber)first->number
                              : MAX (self->today, get_model_start ());
}

const SafeguardPack *
safeguard_interview_find_expired_on (SafeguardCatalogue *catalogue,
                                     const char *area,
                                     SafeguardDayNumber day)
{
  const GPtrArray *editions
      = safeguard_editions_get_of (safeguard_catalogue_peek_editions (catalogue), area);

  for (guint i = editions->len; i-- > 0;)
    if (safeguard_pack_get_from (editions->pdata[i]) <= day)
      return safeguard_last_day_of (editions->pdata[i]) < day ? editions->pdata[i] : NULL;

  return NULL;
}

const SafeguardPack *
safeguard_interview_find_expired (const SafeguardInterview *self)
{
  const char *area = safeguard_interview_say (self, "area", 0);

  return area != NULL
             ? safeguard_interview_find_expired_on (self->catalogue, area, get_first_day (self))
             : NULL;
}

/* --- writing */

/* @edition is the expired edition to adopt again, and may be NULL. @by is already quoted. */
static void
write_adoption (GString *text,
                const char *area,
                SafeguardDayNumber day,
                const SafeguardPack *edition,
                const char *by)
{
  g_autofree char *from = safeguard_day_number_to_iso (day);

  g_string_append_printf (
      text, "safeguard-pack: 1\nid: %s-arrangements\noverlays: %s\nin-force: {from: %s}\nadopts: {",
      area, area, from);
  if (edition != NULL)
    g_string_append_printf (text, "edition: %s, ", safeguard_pack_get_id (edition));
  g_string_append_printf (text, "model: %d, by: %s}\n", SAFEGUARD_MODEL_YEAR, by);
}

static void
write_frame (SafeguardNewPack *self, GString *text)
{
  write_adoption (text, SAY ("area", 0) != NULL ? SAY ("area", 0) : "england",
                  get_first_day (self->interview),
                  g_strcmp0 (SAY ("expired-edition", 0), "adopt") == 0
                      ? safeguard_interview_find_expired (self->interview)
                      : NULL,
                  QUOTE (SAY ("adopted-by", 0) != NULL ? SAY ("adopted-by", 0) : LEAD_PARTNERS));
}

static void
write_contacts (SafeguardNewPack *self, GString *text)
{
  static const char *const contacts[][3]
      = {{"by-day", "the front door", "office-hours"},
         {"at-night", "the emergency duty team", "out-of-hours"}};

  if (SAY ("by-day", 0) != NULL || SAY ("at-night", 0) != NULL)
    g_string_append (text, "contacts:\n");
  for (guint i = 0; i < G_N_ELEMENTS (contacts); i++)
    if (SAY (contacts[i][0], 0) != NULL)
      g_string_append_printf (text, "  %s: {name: %s, telephone: %s, concerns: %s}\n",
                              contacts[i][0], contacts[i][1], QUOTE (SAY (contacts[i][0], 0)),
                              contacts[i][2]);
}

/* What entry @i of a list goes with: the model's, or the answer to @key. NULL until that is given.
 */
static const char *
find_partner (SafeguardNewPack *self, const SafeguardReply *list, const char *key, guint i)
{
  const SafeguardNode *usual = safeguard_node_get (list->question, "usual")->first;

  if (list->number != 0)
    return SAY (key, i + 1);
  while (i-- > 0)
    usual = usual->next;

  return usual->text;
}

static void
write_levels (SafeguardNewPack *self, GString *text)
{
  const SafeguardReply *list = safeguard_interview_get (self->interview, "level-names", 0);
  g_auto (GStrv) names = list->value != NULL ? g_strsplit (list->value, ", ", -1) : NULL;

  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    {
      const char *duty = find_partner (self, list, "level-N-duty", i);

      if (duty == NULL)
        return;
      g_string_append_printf (
          text, "%s    %s: %s\n", i == 0 ? "thresholds:\n  levels:\n" : "", QUOTE (names[i]),
          strcmp (duty, "section-17-or-47") == 0 ? "[section-17, section-47]" : duty);
    }
}

static void
write_group (SafeguardNewPack *self, GString *lines, const char *id, const char *key, guint nth)
{
  static const char *const members[] = {"name", "size", "quorum"};
  g_autoptr (GString) said = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (members); i++)
    {
      const char *value = SAY (safeguard_new_pack_print (self, "%s-%s", key, members[i]), nth);

      if (value != NULL)
        g_string_append_printf (said, "%s%s: %s", said->len > 0 ? ", " : "", members[i],
                                strcmp (members[i], "size") == 0 ? value : QUOTE (value));
    }
  if (said->len > 0)
    g_string_append_printf (lines, "    %s: {%s}\n", id, said->str);
}

/* The id of the model's group if the name has its words, as "the Quality Assurance Group" does. */
static const char *
name_group (SafeguardNewPack *self, const char *name)
{
  const SafeguardNode *bodies = safeguard_pack_find (
      safeguard_bundled_model_get (SAFEGUARD_MODEL_YEAR), "governance.bodies");
  const char *id = safeguard_new_pack_make_id (self, "actors", name, "group");

  SAFEGUARD_NODE_FOREACH (body, bodies)
    if (strstr (id, body->key) != NULL
        && g_hash_table_add (self->ids,
                             (char *)safeguard_new_pack_print (self, "actors/%s", body->key)))
      return body->key;

  return id;
}

static void
write_groups (SafeguardNewPack *self, GString *text)
{
  g_autoptr (GString) lines = g_string_new (NULL);

  g_hash_table_add (self->ids, (char *)"actors/executive");
  write_group (self, lines, "executive", "executive", 0);
  for (guint nth = 1; nth <= safeguard_interview_count (self->interview, "groups"); nth++)
    if (SAY ("group-N-name", nth) != NULL)
      write_group (self, lines, name_group (self, SAY ("group-N-name", nth)), "group-N", nth);
  if (lines->len > 0)
    g_string_append_printf (text, "governance:\n  bodies:\n%s", lines->str);
}

static const char *
describe_dates (SafeguardNewPack *self, const char *number)
{
  return safeguard_new_pack_print (self, "%s working day%s", number,
                                   strcmp (number, "1") == 0 ? "" : "s");
}

static void
write_timescales (SafeguardNewPack *self, GString *text)
{
  const SafeguardReply *list = safeguard_interview_get (self->interview, "stage-days", 0);
  g_auto (GStrv) days = list->value != NULL ? g_strsplit (list->value, ", ", -1) : NULL;
  const char *who;

  for (guint i = 0; days != NULL && days[i] != NULL
                    && (who = find_partner (self, list, "stage-N-who", i)) != NULL;
       i++)
    g_string_append_printf (text, "%s      - %s: %s\n",
                            i == 0 ? "escalation:\n  ladders:\n    between-practitioners:\n" : "",
                            QUOTE (who), describe_dates (self, days[i]));
  if (SAY ("agency-returns", 0) != NULL)
    g_string_append_printf (text, "timescales: {agency-returns: %s}\n",
                            describe_dates (self, SAY ("agency-returns", 0)));
}

/* Until every share is given, the council has the rest if nobody else does. */
static void
write_shares (SafeguardNewPack *self, GString *text)
{
  static const char *const partners[] = {"police", "health", "local-authority"};
  gboolean has_rest = FALSE;

  if (SAY ("total", 0) == NULL || SAY ("police-share", 0) == NULL)
    return;
  g_string_append_printf (text, "funding:\n  shares:\n    total: %s\n", SAY ("total", 0));
  for (guint i = 0; i < G_N_ELEMENTS (partners); i++)
    {
      const char *share = SAY (safeguard_new_pack_print (self, "%s-share", partners[i]), 0);

      if (share == NULL && i + 1 == G_N_ELEMENTS (partners) && !has_rest)
        share = THE_REST;
      if (share != NULL)
        g_string_append_printf (text, "    %s: %s\n", partners[i], share);
      has_rest |= g_strcmp0 (share, THE_REST) == 0;
    }
}

static void
begin_pack (SafeguardNewPack *self, const SafeguardInterview *interview)
{
  *self = (SafeguardNewPack){.interview = interview,
                             .texts = g_ptr_array_new_with_free_func (g_free),
                             .ids = g_hash_table_new (g_str_hash, g_str_equal)};
}

static void
end_pack (SafeguardNewPack *self)
{
  g_hash_table_unref (self->ids);
  g_ptr_array_unref (self->texts);
  g_clear_pointer (&self->national, safeguard_layers_unref);
}

void
safeguard_interview_write_overlay (const SafeguardInterview *interview, SafeguardJson *builder)
{
  g_autoptr (GString) text = g_string_new (NULL);
  SafeguardNewPack pack, *self = &pack;

  begin_pack (self, interview);
  self->national
      = safeguard_editions_resolve (safeguard_catalogue_peek_editions (interview->catalogue),
                                    "england", MAX (interview->today, get_model_start ()), NULL);

  write_frame (self, text);
  write_contacts (self, text);
  write_levels (self, text);
  write_groups (self, text);
  write_timescales (self, text);
  write_shares (self, text);
  safeguard_json_add_text (
      builder, "file",
      SAY ("area", 0) != NULL
          ? safeguard_new_pack_print (self, "%s-arrangements.yaml", SAY ("area", 0))
          : NULL);
  safeguard_json_add_text (builder, "pack", SAY ("area", 0) != NULL ? text->str : NULL);
  if (SAY ("area", 0) != NULL)
    {
      safeguard_json_add_text (builder, "id",
                               safeguard_new_pack_print (self, "%s-arrangements", SAY ("area", 0)));
      safeguard_json_add_text (builder, "area", SAY ("area", 0));
      safeguard_json_add_day (builder, "from", get_first_day (interview));
    }
  end_pack (self);
}

/* Returns NULL unless the model applies to @council on @day. */
static const char *
find_model_area (SafeguardCatalogue *catalogue,
                 const char *council,
                 SafeguardDayNumber day,
                 GError **error)
{
  const char *area = safeguard_catalogue_find_area (catalogue, council);
  g_autofree char *start = safeguard_day_number_to_text (get_model_start ());

  if (area == NULL)
    {
      safeguard_catalogue_refuse_area (catalogue, council, error);
      return NULL;
    }
  if (day < get_model_start ())
    {
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL,
                                       "Give that date or a later one.",
                                       "the model applies from %s", start);
      return NULL;
    }

  return area;
}

char *
safeguard_interview_make_starter (SafeguardCatalogue *catalogue,
                                  const char *council,
                                  SafeguardDayNumber day,
                                  GError **error)
{
  const char *area = find_model_area (catalogue, council, day, error);
  g_autoptr (GBytes) bytes = area != NULL
                                 ? g_resource_lookup_data (safeguard_packs_get_resource (),
                                                           "/org/safeguard/starter/overlay.yaml",
                                                           G_RESOURCE_LOOKUP_FLAGS_NONE, error)
                                 : NULL;

  if (bytes == NULL)
    return NULL;

  /* The first line is the licence, which does not apply to the partnership's own file. */
  GString *text = g_string_new (strchr (g_bytes_get_data (bytes, NULL), '\n') + 1);
  g_autofree char *name = safeguard_area_to_name (area);
  g_autofree char *from = safeguard_day_number_to_iso (day);

  g_string_replace (text, "@AREA@", area, 0);
  g_string_replace (text, "@NAME@", name, 0);
  g_string_replace (text, "@FROM@", from, 0);

  return g_string_free (text, FALSE);
}

char *
safeguard_interview_start_overlay (SafeguardCatalogue *catalogue,
                                   const char *council,
                                   SafeguardDayNumber day,
                                   GError **error)
{
  const char *area = find_model_area (catalogue, council, day, error);

  if (area == NULL)
    return NULL;

  const SafeguardPack *expired = safeguard_interview_find_expired_on (catalogue, area, day);
  GString *text = g_string_new (
      "## This file adopts the model as your own rules. Check the date and who agreed them.\n");

  write_adoption (text, area, day, NULL, LEAD_PARTNERS);
  if (expired != NULL)
    g_string_append_printf (text,
                            "## The model replaces your expired arrangements. To keep them, add "
                            "'edition: %s' to 'adopts'.\n",
                            safeguard_pack_get_id (expired));
  g_string_append (
      text,
      "## The lines below are examples. To use one, remove its # and give your own rule.\n"
      "# thresholds:\n"
      "#   levels: {Universal: universal, Early help: early-help, Social care: [section-17, "
      "section-47]}\n"
      "# governance:\n"
      "#   bodies:\n"
      "#     executive: {name: the Partnership Board, quorum: 5 members and all three partners}\n"
      "# escalation:\n"
      "#   ladders:\n"
      "#     between-practitioners:\n"
      "#       - The practitioners: 2 working days\n"
      "#       - Service managers: 5 working days\n"
      "# timescales: {agency-returns: 8 working days}\n"
      "# funding:\n"
      "#   shares: {police: 10%, health: 30%, local-authority: the rest}\n");

  return g_string_free (text, FALSE);
}

/* --- reading */

/* The pack reader decides what is valid. Loads an overlay that has these @lines. */
static SafeguardPolicy *
load (const SafeguardInterview *interview, const char *lines, GError **error)
{
  g_autoptr (GString) text = g_string_new (NULL);
  SafeguardNewPack pack;

  begin_pack (&pack, interview);
  write_frame (&pack, text);
  end_pack (&pack);
  g_string_append (text, lines);

  g_autoptr (GBytes) bytes = g_bytes_new (text->str, text->len);

  return safeguard_catalogue_read_policy_text (
      interview->catalogue, &(SafeguardPackText){.name = "answers", .bytes = bytes}, 0, error);
}

static void
reject_overlap (SafeguardReply *reply, const GError *error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error);
  const char *remedy = safeguard_issue_peek_own_remedy (issue);

  safeguard_reply_refuse (reply, "That cannot be used: %s.%s%s",
                          safeguard_issue_get_message (issue), remedy != NULL ? " " : "",
                          remedy != NULL ? remedy : "");
}

void
safeguard_reply_check (const SafeguardInterview *interview, SafeguardReply *reply)
{
  const char *part = safeguard_node_say (reply->question, "checks");
  SafeguardNewPack pack, *self = &pack;

  if (part == NULL)
    return;

  g_autoptr (GString) lines = g_string_new (NULL);
  g_autoptr (GError) error = NULL;

  begin_pack (self, interview);
  if (g_str_equal (part, "shares"))
    write_shares (self, lines);
  else if (g_str_equal (part, "stages"))
    write_timescales (self, lines);
  else if (g_str_equal (part, "size"))
    {
      g_string_append (lines, "governance:\n  bodies:\n");
      write_group (self, lines, "executive", reply->nth > 0 ? "group-N" : "executive", reply->nth);
    }
  /* Only the complete list of levels has every duty. */
  else if (reply->nth == safeguard_interview_count (interview, "level-names"))
    write_levels (self, lines);
  end_pack (self);

  g_autoptr (SafeguardPolicy) policy = lines->len > 0 ? load (interview, lines->str, &error) : NULL;

  if (error != NULL)
    reject_overlap (reply, error);
}

static gboolean
is_from_model (const SafeguardNode *node)
{
  return g_str_has_prefix (safeguard_document_get_name (node->document), SAFEGUARD_MODEL_PREFIX);
}

/* The area's own rule at one of @paths, which adopting the model does not replace; or NULL. */
static const SafeguardNode *
find_own_rule (SafeguardInterview *self, const SafeguardNode *paths)
{
  if (paths == NULL || safeguard_interview_say (self, "area", 0) == NULL)
    return NULL;
  if (self->adopted == NULL)
    self->adopted = load (self, "", NULL);
  if (self->adopted == NULL)
    return NULL;

  const SafeguardLayers *layers = safeguard_policy_peek_layers (self->adopted);

  for (guint i = safeguard_layers_get_n_packs (layers); i-- > 0;)
    SAFEGUARD_NODE_FOREACH (path, paths)
      {
        const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);
        const SafeguardNode *rule
            = safeguard_node_find_rule_path (safeguard_pack_get_root (pack), path->text);

        if (rule != NULL && safeguard_pack_get_basis (pack) != SAFEGUARD_BASIS_GUIDANCE
            && !g_str_equal (safeguard_pack_get_area (pack), "model") && !is_from_model (rule))
          return rule;
      }

  return NULL;
}

char *
safeguard_interview_suggest (SafeguardInterview *self, const SafeguardNode *question)
{
  const SafeguardNode *own = find_own_rule (self, safeguard_node_get (question, "unless"));

  if (own == NULL)
    return g_strdup (safeguard_node_say (question, "suggests"));
  if (own->kind == SAFEGUARD_NODE_SCALAR)
    return g_strdup (own->text);

  GString *text = g_string_new (NULL);
  const char *divider = ": ";

  g_string_printf (text, "the existing rule for %s",
                   safeguard_interview_get (self, "area", 0)->understood);
  SAFEGUARD_NODE_FOREACH (entry, own)
    if (safeguard_node_say (entry, "name") != NULL && !is_from_model (entry))
      {
        g_string_append_printf (text, "%s%s", divider, safeguard_node_say (entry, "name"));
        divider = ", ";
      }

  return g_string_free (text, FALSE);
}

/* England and the regions have bundled packs too. An area with an installed pack may be new. */
static gboolean
is_council (const SafeguardInterview *interview, const char *area)
{
  if (safeguard_authorities_has (area))
    return TRUE;

  g_autoptr (SafeguardPolicy) policy
      = safeguard_catalogue_get_best (interview->catalogue, area, interview->today, FALSE, NULL);

  return policy != NULL
         && !safeguard_pack_is_bundled (
             safeguard_layers_get_own (safeguard_policy_peek_layers (policy)));
}

void
safeguard_reply_read_council (const SafeguardInterview *interview,
                              SafeguardReply *reply,
                              const char *text)
{
  const char *area = safeguard_catalogue_find_area (interview->catalogue, text);
  g_autofree char *name = area != NULL ? safeguard_area_to_name (area) : NULL;

  if (area != NULL && is_council (interview, area))
    safeguard_reply_take (reply, area, name);
  else if (area != NULL)
    safeguard_reply_refuse (reply, "%s is not a single council. Give the name of your council.",
                            name);
  else
    safeguard_reply_refuse (reply, "That is not the name of a council in England. Check the "
                                   "spelling. A new area needs a full pack instead of the model.");
}

void
safeguard_reply_read_start_date (const SafeguardInterview *interview,
                                 SafeguardReply *reply,
                                 const char *text)
{
  /* An overlay may start while an edition is in force, so the date is read as if for no area. */
  g_autoptr (GHashTable) none = g_hash_table_new (g_str_hash, g_str_equal);
  SafeguardInterview anywhere = *interview;
  g_autofree char *start = safeguard_day_number_to_text (get_model_start ());

  anywhere.replies = none;
  safeguard_reply_read_first_day (&anywhere, reply, text);
  if (reply->value != NULL && reply->number < get_model_start ())
    safeguard_reply_refuse (reply, "The model applies from %s. Give that date or a later one.",
                            start);
}

/* Sets the number of @reply only if the list is not of the usual length. */
static void
read_list (SafeguardReply *reply, const char *text, const char *dividers, gboolean has_numbers)
{
  g_auto (GStrv) parts = g_strsplit_set (text, dividers, -1);
  g_autoptr (GPtrArray) entries = g_ptr_array_new ();
  g_autoptr (GHashTable) ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gboolean is_valid = TRUE;

  for (char **part = parts; *part != NULL; part++)
    if (*g_strstrip (*part) != '\0')
      {
        is_valid &= has_numbers
                        ? g_ascii_string_to_unsigned (*part, 10, 1, MAX_STAGE_DAYS, NULL, NULL)
                        : g_hash_table_add (ids, safeguard_short_make_id (*part));
        g_ptr_array_add (entries, *part);
      }

  guint n = entries->len;

  if (!is_valid || g_hash_table_contains (ids, "") || n < 2 || n > MAX_LIST)
    {
      safeguard_reply_refuse (reply, "Type between 2 and %d %s, separated by commas.", MAX_LIST,
                              has_numbers ? "numbers of days" : "different names");
      return;
    }
  g_ptr_array_add (entries, NULL);

  g_autofree char *joined = g_strjoinv (", ", (char **)entries->pdata);

  reply->number = n == safeguard_node_get (reply->question, "usual")->n_children ? 0 : n;
  safeguard_reply_take (reply, joined, joined);
}

void
safeguard_reply_read_names (const SafeguardInterview *interview,
                            SafeguardReply *reply,
                            const char *text)
{
  read_list (reply, text, ",;\n", FALSE);
}

void
safeguard_reply_read_day_counts (const SafeguardInterview *interview,
                                 SafeguardReply *reply,
                                 const char *text)
{
  read_list (reply, text, ",; ", TRUE);
}

void
safeguard_reply_read_quorum (const SafeguardInterview *interview,
                             SafeguardReply *reply,
                             const char *text)
{
  g_autofree char *small = g_ascii_strdown (text, -1);
  g_autoptr (GError) error = NULL;
  SafeguardNewPack pack, *self = &pack;

  begin_pack (self, interview);

  g_autoptr (SafeguardPolicy) policy
      = load (interview,
              safeguard_new_pack_print (self, "governance: {bodies: {executive: {quorum: %s}}}\n",
                                        QUOTE (small)),
              &error);

  /* The only key that a phrase can need is the size, which is asked next. */
  if (g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_MISSING_KEY))
    {
      reply->sort = "fraction";
      g_clear_error (&error);
      policy = load (
          interview,
          safeguard_new_pack_print (
              self, "governance: {bodies: {executive: {size: 100, quorum: %s}}}\n", QUOTE (small)),
          &error);
    }
  if (policy != NULL)
    safeguard_reply_take (reply, small, small);
  else
    reject_overlap (reply, error);
  end_pack (self);
}

void
safeguard_reply_read_share (const SafeguardInterview *interview,
                            SafeguardReply *reply,
                            const char *text)
{
  if (g_ascii_strcasecmp (text, THE_REST) == 0 || g_ascii_strcasecmp (text, "rest") == 0)
    safeguard_reply_take (reply, THE_REST, THE_REST);
  else if (strchr (text, '%') == NULL)
    safeguard_reply_read_money (interview, reply, text);
  else if (g_ascii_isdigit (*text) && strcmp (text + strspn (text, "0123456789."), "%") == 0)
    safeguard_reply_take (reply, text, text);
  else
    safeguard_reply_refuse (reply, "Type a percentage from 0%% to 100%%.");
}
