/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the answers of a partnership that starts from the model, and writes its short overlay. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-bundled-model-private.h"

#define MAX_LIST 12
#define MAX_STAGE_DAYS 100
#define THE_REST "the rest"

#define SAY(key, nth) safeguard_interview_say (self->interview, key, nth)
#define QUOTE(text) safeguard_new_pack_quote (self, text)

static SafeguardDayNumber
get_model_start (void)
{
  return safeguard_pack_get_from (safeguard_bundled_model_get (SAFEGUARD_MODEL_YEAR));
}

/* --- writing */

static const char *
write_frame (SafeguardNewPack *self, GString *text)
{
  const char *area = SAY ("area", 0) != NULL ? SAY ("area", 0) : "england";
  const char *id = safeguard_new_pack_print (self, "%s-arrangements", area);
  const SafeguardReply *first = safeguard_interview_get (self->interview, "first-day", 0);
  g_autofree char *from = safeguard_day_number_to_iso (
      first->value != NULL ? (SafeguardDayNumber)first->number
                           : MAX (self->interview->today, get_model_start ()));

  g_string_append_printf (text,
                          "safeguard-pack: 1\nid: %s\noverlays: %s\nin-force: {from: %s}\nadopts: "
                          "{model: %d, by: %s}\n",
                          id, area, from, SAFEGUARD_MODEL_YEAR,
                          QUOTE (SAY ("adopted-by", 0) != NULL ? SAY ("adopted-by", 0)
                                                               : "the lead safeguarding partners"));

  return id;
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
say_days (SafeguardNewPack *self, const char *number)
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
                            QUOTE (who), say_days (self, days[i]));
  if (SAY ("agency-returns", 0) != NULL)
    g_string_append_printf (text, "timescales: {agency-returns: %s}\n",
                            say_days (self, SAY ("agency-returns", 0)));
}

static void
write_shares (SafeguardNewPack *self, GString *text, const char *council)
{
  if (SAY ("total", 0) != NULL && SAY ("police-share", 0) != NULL
      && SAY ("health-share", 0) != NULL)
    g_string_append_printf (text,
                            "funding:\n  shares:\n    total: %s\n    police: %s\n    health: %s\n  "
                            "  local-authority: %s\n",
                            SAY ("total", 0), SAY ("police-share", 0), SAY ("health-share", 0),
                            council != NULL ? council : THE_REST);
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

  const char *id = write_frame (self, text);

  write_contacts (self, text);
  write_levels (self, text);
  write_groups (self, text);
  write_timescales (self, text);
  write_shares (self, text, SAY ("local-authority-share", 0));
  safeguard_json_add_text (builder, "file",
                           SAY ("area", 0) != NULL ? safeguard_new_pack_print (self, "%s.yaml", id)
                                                   : NULL);
  safeguard_json_add_text (builder, "pack", SAY ("area", 0) != NULL ? text->str : NULL);
  end_pack (self);
}

/* --- reading */

/* The pack reader decides what is valid. Takes @value if a pack with these @lines can be read. */
static void
take_if_valid (SafeguardNewPack *self, SafeguardReply *reply, const char *lines, const char *value)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GError) error = NULL;

  write_frame (self, text);
  g_string_append (text, lines);

  g_autoptr (GBytes) bytes = g_bytes_new_static (text->str, text->len);
  g_autoptr (SafeguardPolicy) policy = safeguard_catalogue_read_policy_text (
      self->interview->catalogue, &(SafeguardPackText){.name = "answers", .bytes = bytes}, 0,
      &error);

  if (policy != NULL)
    safeguard_reply_take (reply, value, value);
  else
    safeguard_reply_refuse (reply, "That cannot be used: %s.",
                            safeguard_issue_get_message (safeguard_error_peek_issue (error)));
}

void
safeguard_reply_read_council (const SafeguardInterview *interview,
                              SafeguardReply *reply,
                              const char *text)
{
  const char *area = safeguard_catalogue_find_area (interview->catalogue, text);
  g_autofree char *name = area != NULL ? safeguard_area_to_name (area) : NULL;

  if (area != NULL)
    safeguard_reply_take (reply, area, name);
  else
    safeguard_reply_refuse (reply, "That is not the name of a council in England. Check the "
                                   "spelling, or use policy new --full for a new area.");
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
    safeguard_reply_refuse (reply, "The model applies from %s. Give a later date.", start);
}

/* Sets the number of @reply only if the list is not of the usual length. */
static void
read_list (SafeguardReply *reply, const char *text, const char *dividers, gboolean has_numbers)
{
  g_auto (GStrv) parts = g_strsplit_set (text, dividers, -1);
  g_autoptr (GPtrArray) entries = g_ptr_array_new ();
  gboolean is_valid = TRUE;

  for (char **part = parts; *part != NULL; part++)
    if (*g_strstrip (*part) != '\0')
      {
        is_valid &= has_numbers
                        ? g_ascii_string_to_unsigned (*part, 10, 1, MAX_STAGE_DAYS, NULL, NULL)
                        : !g_ptr_array_find_with_equal_func (entries, *part, g_str_equal, NULL);
        g_ptr_array_add (entries, *part);
      }

  guint n = entries->len;

  if (!is_valid || n < 2 || n > MAX_LIST)
    {
      safeguard_reply_refuse (reply, "Type from 2 to %d %s, separated by commas.", MAX_LIST,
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
  SafeguardNewPack pack, *self = &pack;

  begin_pack (self, interview);
  reply->sort
      = strstr (small, "half") != NULL || strstr (small, "third") != NULL ? "fraction" : NULL;
  take_if_valid (
      self, reply,
      safeguard_new_pack_print (
          self, "governance: {bodies: {executive: {size: 100, quorum: %s}}}\n", QUOTE (small)),
      small);
  end_pack (self);
}

void
safeguard_reply_read_share (const SafeguardInterview *interview,
                            SafeguardReply *reply,
                            const char *text)
{
  char *end;
  double percent = g_ascii_strtod (text, &end);

  if (g_ascii_strcasecmp (text, THE_REST) == 0 || g_ascii_strcasecmp (text, "rest") == 0)
    safeguard_reply_take (reply, THE_REST, THE_REST);
  else if (strchr (text, '%') == NULL)
    safeguard_reply_read_money (interview, reply, text);
  else if (g_ascii_isdigit (*text) && strcmp (end, "%") == 0 && percent <= 100)
    safeguard_reply_take (reply, text, text);
  else
    safeguard_reply_refuse (reply, "Type a percentage from 0%% to 100%%.");
}

/* The last share also has to agree with the others. */
void
safeguard_reply_read_last_share (const SafeguardInterview *interview,
                                 SafeguardReply *reply,
                                 const char *text)
{
  safeguard_reply_read_share (interview, reply, text);
  if (reply->value == NULL)
    return;

  g_autofree char *value = g_steal_pointer (&reply->value);
  g_autoptr (GString) lines = g_string_new (NULL);
  SafeguardNewPack pack;

  g_clear_pointer (&reply->understood, g_free);
  begin_pack (&pack, interview);
  write_shares (&pack, lines, value);
  take_if_valid (&pack, reply, lines->str, value);
  end_pack (&pack);
}
