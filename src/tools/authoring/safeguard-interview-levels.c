/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the levels of need and their criteria. A pack cannot lower a legal duty, so no level may
 * read as if it did. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#define BOTH "section-17-or-47"
#define HARM "likely-significant-harm, significant-harm"

/* Danger, significant harm, or a sign that is reason by itself to suspect it. */
static gboolean
is_harm (const SafeguardInterview *self, const char *fact)
{
  static const char *const paths[] = {"thresholds/harm/asks", "thresholds/harm/stand",
                                      "thresholds/duties/immediate-protection/when/any"};

  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    if (safeguard_node_list_has (safeguard_node_find_rule_path (self->national, paths[i]), fact))
      return TRUE;

  return FALSE;
}

/* The choices are in order of seriousness, lowest first. */
static guint
rank_duty (const SafeguardReply *reply)
{
  guint rank = 0;

  if (reply->value != NULL)
    g_ptr_array_find_with_equal_func (reply->values, reply->value, g_str_equal, &rank);

  return rank;
}

static gboolean
is_protection (const char *duty)
{
  return duty != NULL && g_str_has_suffix (duty, "47");
}

/* The number in the list of the first fact of harm that was chosen; 0 if none was. */
static guint
find_harm (const SafeguardInterview *self, const SafeguardReply *reply)
{
  if (reply->value == NULL)
    return 0;

  g_auto (GStrv) facts = g_strsplit (reply->value, ", ", -1);

  for (guint i = 0; i < reply->values->len; i++)
    if (g_strv_contains ((const char *const *)facts, g_ptr_array_index (reply->values, i))
        && is_harm (self, g_ptr_array_index (reply->values, i)))
      return i + 1;

  return 0;
}

void
safeguard_reply_read_duty (const SafeguardInterview *interview,
                           SafeguardReply *reply,
                           const char *text)
{
  safeguard_reply_read_choice (interview, reply, text);
  for (guint lower = 1; reply->value != NULL && lower < reply->nth; lower++)
    if (rank_duty (safeguard_interview_get (interview, "level-N-duty", lower)) > rank_duty (reply)
        || (!is_protection (reply->value)
            && find_harm (interview, safeguard_interview_get (interview, "level-N-facts", lower))
                   != 0))
      safeguard_reply_refuse (reply,
                              "That is a lower duty than the one at level %u. Levels must go from "
                              "lowest to highest, so change one of the two answers.",
                              lower);
}

void
safeguard_reply_read_facts (const SafeguardInterview *interview,
                            SafeguardReply *reply,
                            const char *text)
{
  const char *duty = safeguard_interview_say (interview, "level-N-duty", reply->nth);

  safeguard_reply_read_choices (interview, reply, text);

  guint harm = find_harm (interview, reply);

  if (harm != 0 && duty != NULL && !is_protection (duty))
    safeguard_reply_refuse (reply,
                            "Option %u (%s) requires child protection in every area. Choose it for "
                            "the level that covers section 47.",
                            harm, (const char *)g_ptr_array_index (reply->labels, harm - 1));
}

/* FALSE if no fact is left for it. */
static gboolean
add_row (
    GString *rows, const char *id, GString *facts, guint nth, const char *duty, const char *cite)
{
  gboolean is_statute = duty != NULL && g_str_has_prefix (duty, "section");

  if (facts->len > 0)
    g_string_append_printf (rows,
                            "      - id: %s\n        when:\n          any:\n%s"
                            "        then: {level: %u%s%s}\n        cite: %s\n",
                            id, facts->str, nth, is_statute ? ", statute: " : "",
                            is_statute ? duty : "", cite);

  return facts->len > 0;
}

/* The lowest level with the section 47 duty or a fact of harm, or 0. */
static guint
find_protection (const SafeguardInterview *self)
{
  guint found = 0;

  for (guint nth = safeguard_interview_count (self, "levels"); nth >= 1; nth--)
    if (is_protection (safeguard_interview_say (self, "level-N-duty", nth))
        || find_harm (self, safeguard_interview_get (self, "level-N-facts", nth)) != 0)
      found = nth;

  return found;
}

/* Adds rows for the facts that no higher level has @used, or returns FALSE. Under section 47,
 * significant harm always leads to the child protection level, even if it was not chosen. */
static gboolean
add_rows (SafeguardNewPack *self, guint nth, GHashTable *used, GString *rows)
{
  const SafeguardInterview *interview = self->interview;
  const char *duty = safeguard_interview_say (interview, "level-N-duty", nth);
  const char *chosen = safeguard_interview_say (interview, "level-N-facts", nth);
  const char *cite = safeguard_new_pack_cite (self, "level-N", nth);
  gboolean is_both = g_strcmp0 (duty, BOTH) == 0;
  const char *all = safeguard_new_pack_print (self, "%s, %s", chosen != NULL ? chosen : "",
                                              nth == find_protection (interview) ? HARM : "");
  g_auto (GStrv) facts = g_strsplit (all, ", ", -1);
  g_autoptr (GString) harm = g_string_new (NULL);
  g_autoptr (GString) others = g_string_new (NULL);

  for (guint i = 0; facts[i] != NULL; i++)
    {
      gboolean is_apart = is_both ? is_harm (interview, facts[i])
                                  : duty == NULL && g_str_has_suffix (facts[i], "significant-harm");

      if (*facts[i] != '\0' && g_hash_table_add (used, g_strdup (facts[i])))
        g_string_append_printf (is_apart ? harm : others, "            - %s\n", facts[i]);
    }

  gboolean has_harm = add_row (rows, safeguard_new_pack_print (self, "harm-at-level-%u", nth), harm,
                               nth, "section-47", cite);

  return add_row (rows, safeguard_new_pack_print (self, "to-level-%u", nth), others, nth,
                  is_both ? "section-17" : duty, cite)
         || has_harm;
}

static void
write_level (SafeguardNewPack *self, guint nth, gboolean has_rows)
{
  const char *name = safeguard_interview_say (self->interview, "level-N-name", nth);
  const char *duty = safeguard_interview_say (self->interview, "level-N-duty", nth);
  const char *cite = safeguard_new_pack_cite (self, "level-N", nth);
  const char *id = safeguard_new_pack_make_id (self, "levels", name,
                                               safeguard_new_pack_print (self, "level-%u", nth));

  safeguard_new_pack_add (
      self, SAFEGUARD_PART_THRESHOLDS, "    - number: %u\n      id: %s\n      name: %s", nth, id,
      name != NULL ? safeguard_new_pack_quote (self, name) : "(name not given)");
  if (duty != NULL && strcmp (duty, BOTH) != 0)
    safeguard_new_pack_add (self, SAFEGUARD_PART_THRESHOLDS, "      duty: %s", duty);
  safeguard_new_pack_add (self, SAFEGUARD_PART_THRESHOLDS, "      cite: %s", cite);
  if (!has_rows
      && safeguard_interview_get (self->interview, "level-N-facts", nth)->state
             != SAFEGUARD_REPLY_NONE)
    safeguard_new_pack_add_gap (
        self, safeguard_new_pack_print (self, "what-leads-to-level-%u", nth),
        safeguard_new_pack_print (self, "thresholds/levels/%s", id),
        safeguard_new_pack_print (self, "the document does not say which needs belong at level %u",
                                  nth),
        cite);
}

/* Without a child protection level, the pack is marked as partial, so its levels are shown as
 * minimums. */
static void
mark_as_partial (SafeguardNewPack *self)
{
  g_autofree char *day = safeguard_day_number_to_iso (
      self->interview->today != 0 ? self->interview->today : self->from);

  safeguard_new_pack_add (
      self, SAFEGUARD_PART_STATUS,
      "  reading: covers only some levels of need, and not the child protection level\n"
      "  in-part: {read: %s, open: arrangements}",
      day);
}

void
safeguard_new_pack_write_levels (SafeguardNewPack *self)
{
  guint n = safeguard_interview_count (self->interview, "levels");
  g_autoptr (GHashTable) used = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GString) rows = g_string_new (NULL);
  g_autofree gboolean *has_rows = g_new0 (gboolean, n + 1);

  if (safeguard_interview_is_silent (self->interview, "levels", 0))
    safeguard_new_pack_add_gap (self, "levels-of-need", "thresholds",
                                "the document does not give the levels of need",
                                "{document: arrangements}");
  if (n == 0)
    return;

  if (find_protection (self->interview) == 0)
    mark_as_partial (self);
  for (guint nth = n; nth >= 1; nth--)
    has_rows[nth] = add_rows (self, nth, used, rows);
  safeguard_new_pack_add (self, SAFEGUARD_PART_THRESHOLDS, "  levels:");
  for (guint nth = 1; nth <= n; nth++)
    write_level (self, nth, has_rows[nth]);
  if (rows->len > 0)
    g_string_append_printf (self->parts[SAFEGUARD_PART_THRESHOLDS],
                            "  table:\n    pick: highest\n    rows:\n%s", rows->str);
  safeguard_new_pack_add_gap (
      self, "level-of-other-cases", "thresholds",
      "the document does not say which level applies if none of these questions is answered yes",
      "{document: arrangements}");
}
