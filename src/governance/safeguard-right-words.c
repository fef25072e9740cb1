/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Synonyms for acts and matters, for all areas. Each line has the words for one thing, and a word
 * can be on two lines. To agree is to decide, and can be to sign off. But signing another's
 * decision is not deciding. */
#include "safeguard-rights-private.h"

#include <string.h>

static const char *const acts[] = {
    " sign sign-off ",
    " sign-off approve agree endorse ratify ",
    " decide determine agree approve set vote ",
    " oversee monitor supervise own drive ",
    " scrutinise scrutinize examine challenge hold-to-account ",
    " direct instruct command ",
    " notify report submit tell ",
    " publish issue ",
    " make develop design ",
    " develop prepare write draft produce draw-up ",
    " commission initiate ",
    " disseminate share spread ",
    " select appoint choose ",
    " require demand ",
    " escalate refer raise ",
    " manage administer ",
    " review revise change update amend ",
    " decide resolve settle ",
    " decide commission ",
    " agree appoint ",
    " prepare draft write ",
    " chair preside-over ",
    " host hold ",
    " summon call-in ",
    " convene coordinate arrange ",
    " submit send complete fill-in ",
    " request ask-for ",
    " conduct lead carry-out undertake ",
};

static const char *const matters[] = {
    " practice-review local-review kind-of-review case-review local-practice-review "
    "child-safeguarding-practice-review local-child-safeguarding-practice-review next-steps "
    "type-of-review local-case-review ",
    " national-review national-practice-review national-child-safeguarding-practice-review ",
    " serious-case-review scr ",
    " annual-report yearly-report ",
    " serious-incident notifiable-incident incident notification "
    "serious-incident-notification ",
    " budget finance finances fund pooled-fund money funding ",
    " organisation organisations partner partners board-partner board-partners "
    "partner-organisation "
    "partner-organisations partner-agency agency agencies relevant-agency relevant-agencies ",
    " arrangements safeguarding-arrangements published-arrangements partnership-arrangements "
    "multi-agency-safeguarding-arrangements ",
    " threshold-document thresholds threshold-guidance levels-of-need continuum-of-need "
    "thresholds-of-need thresholds-for-intervention ",
    " business-plan strategic-plan multi-agency-plan plan ",
    " priorities business-plan-priorities ",
    " independent-scrutiny scrutiny further-scrutiny ",
    " action-plan remedial-action-plan improvement-plan ",
    " partnership-chair chair independent-chair ",
    " reviewer independent-reviewer ",
    " policy policies procedure procedures guidance practice-guidance ",
    " audit audits multi-agency-audit ",
    " section-175-audit section-157-audit ",
    " dispute disputes disagreement disagreements escalation ",
    " terms-of-reference membership ",
    " section-11-audit section-11 ",
    " section-175-audit section-175 section-157 ",
    " children-with-complex-needs complex-needs ",
    " member members representative organisational-representative ",
    " non-compliance concern concerns ",
    " funding-arrangements contributions ",
    " delegation delegations ",
    " local-safeguarding-children-board board lscb ",
};

static gboolean
line_has (const char *line, const char *word, gsize length)
{
  for (const char *at = strstr (line, word); at != NULL; at = strstr (at + 1, word))
    if (at > line && at[-1] == ' ' && at[length] == ' ')
      return TRUE;

  return FALSE;
}

static gboolean
is_same (const char *const *lines, gsize n, const char *one, const char *other)
{
  gsize one_length = strlen (one), other_length = strlen (other);

  if (strcmp (one, other) == 0)
    return TRUE;
  if (one_length == 0 || other_length == 0)
    return FALSE;
  for (gsize i = 0; i < n; i++)
    if (line_has (lines[i], one, one_length) && line_has (lines[i], other, other_length))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_act_means (const char *asked, const char *written)
{
  return is_same (acts, G_N_ELEMENTS (acts), asked, written);
}

gboolean
safeguard_matter_means (const char *asked, const char *written)
{
  return is_same (matters, G_N_ELEMENTS (matters), asked, written);
}

/* "multi-agency plan", "co-opt": an id's words, where a prefix keeps its hyphen. */
char *
safeguard_right_id_in_words (const char *id)
{
  static const char *const prefixes[] = {"multi", "co", "pan", "inter", "self"};
  char *words = g_strdup (id), *word = words;

  for (char *at = strchr (word, '-'); at != NULL; word = at + 1, at = strchr (word, '-'))
    {
      gboolean keeps = FALSE;

      for (gsize i = 0; i < G_N_ELEMENTS (prefixes); i++)
        keeps = keeps
                || (strlen (prefixes[i]) == (gsize)(at - word)
                    && g_str_has_prefix (word, prefixes[i]));
      if (!keeps)
        *at = ' ';
    }

  return words;
}

static gboolean
is_word (const char *matter)
{
  for (gsize i = 0; i < G_N_ELEMENTS (matters); i++)
    if (line_has (matters[i], matter, strlen (matter)))
      return TRUE;

  return FALSE;
}

char *
safeguard_right_limits_in_words (const SafeguardRight *right)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < right->limits->len; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? "; " : "",
                            (const char *)g_ptr_array_index (right->limits, i));

  return g_string_free (text, text->len == 0);
}

/* A matter's name takes priority over a group with the same name. */
char *
safeguard_right_matter_in_words (const SafeguardAssuranceRules *self, const char *matter)
{
  const char *name = safeguard_assurance_rules_body_name (self, matter);
  g_autofree char *words = safeguard_right_id_in_words (matter);

  if (strcmp (name, matter) != 0 && !is_word (matter))
    return g_strdup (name);

  return g_strconcat (g_str_has_prefix (words, "children") ? "" : "the ", words, NULL);
}

char **
safeguard_right_words (gboolean of_acts)
{
  const char *const *lines = of_acts ? acts : matters;
  const gsize sizes[] = {G_N_ELEMENTS (matters), G_N_ELEMENTS (acts)};
  gsize n = sizes[of_acts != FALSE];
  g_autoptr (GStrvBuilder) words = g_strv_builder_new ();

  for (gsize i = 0; i < n; i++)
    {
      g_auto (GStrv) parts = g_strsplit (lines[i], " ", -1);

      for (guint j = 0; parts[j] != NULL; j++)
        if (*parts[j] != '\0')
          g_strv_builder_add (words, parts[j]);
    }

  return g_strv_builder_end (words);
}
