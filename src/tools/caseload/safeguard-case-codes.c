/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-codes-private.h"

#include <string.h>

#include "safeguard-cell-private.h"

gboolean
safeguard_case_code_contains (const char *text, const char *part)
{
  gsize length = strlen (part);

  for (const char *c = text; *c != '\0'; c++)
    if (g_ascii_tolower (*c) == part[0] && g_ascii_strncasecmp (c, part, length) == 0)
      return TRUE;

  return FALSE;
}

static gboolean
has_word (const char *text, const char *word)
{
  gsize length = strlen (word);

  for (const char *c = text; *c != '\0'; c++)
    if ((c == text || !g_ascii_isalnum (c[-1])) && g_ascii_tolower (*c) == word[0]
        && g_ascii_strncasecmp (c, word, length) == 0 && !g_ascii_isalnum (c[length]))
      return TRUE;

  return FALSE;
}

/* Skips the letter or number before a description, as in "a) Yes", "(a) Yes" and "01 - Yes". */
static const char *
skip_label (const char *text)
{
  const char *label = text + (*text == '(' ? 1 : 0);
  const char *end = label + (g_ascii_isalpha (*label) ? 1 : MIN (strspn (label, "0123456789"), 2));
  const char *rest = end;

  /* Bytes above 127 are those of a dash or a non-breaking space. */
  while (*rest != '\0' && (strchr (" ).:-=", *rest) != NULL || (guchar)*rest >= 0x80))
    rest++;

  return end > label && rest > end && g_ascii_isalpha (*rest) ? rest : text;
}

/* Some exports answer with the outcome itself. "No further action" means yes. */
static gboolean
read_outcome (SafeguardCaseField field, const char *text, gboolean *yes)
{
  static const struct
  {
    SafeguardCaseField field;
    const char *yes[5], *no[5];
  } outcomes[] = {
      {SAFEGUARD_CASE_FIELD_NO_FURTHER_ACTION,
       {"nfa", "nofurtheraction", "nfanofurtheraction", "yesnfa", NULL},
       {"notnfa", "furtheraction", NULL}},
      {SAFEGUARD_CASE_FIELD_CONFERENCE_NOT_REQUIRED,
       {"nfa", "nofurtheraction", "notrequired", "unnecessary", NULL},
       {"required", "necessary", NULL}},
  };
  g_autofree char *bare = safeguard_case_name_strip (text);

  for (guint i = 0; i < G_N_ELEMENTS (outcomes); i++)
    if (outcomes[i].field == field)
      {
        *yes = g_strv_contains (outcomes[i].yes, bare);
        return *yes || g_strv_contains (outcomes[i].no, bare);
      }

  return FALSE;
}

gboolean
safeguard_case_code_read_yes (SafeguardCaseField field, const char *text, gboolean *yes)
{
  return safeguard_cell_read_yes (text, yes) || safeguard_cell_read_yes (skip_label (text), yes)
         || read_outcome (field, skip_label (text), yes);
}

gboolean
safeguard_case_code_is_not_recorded (const char *text)
{
  static const char *const answers[] = {"unknown", "notknown", "notrecorded", "notstated", NULL};
  g_autofree char *bare = safeguard_case_name_strip (skip_label (text));

  return g_strv_contains (answers, bare);
}

gboolean
safeguard_case_code_is_short_breaks (const char *text)
{
  return has_word (text, "v3") || has_word (text, "v4")
         || (has_word (text, "short") && safeguard_case_code_contains (text, "break"));
}

/* RC2 is the census's code and E2 is the SSDA903's. "Carer died" is a different reason. */
gboolean
safeguard_case_code_is_death (const char *text)
{
  const char *words = skip_label (text);

  return has_word (text, "rc2") || has_word (text, "e2") || g_ascii_strcasecmp (words, "died") == 0
         || g_ascii_strcasecmp (words, "child died") == 0
         || g_ascii_strcasecmp (words, "deceased") == 0;
}

static const char *
find_start_code (const char *text)
{
  static const char *const codes[] = {"S", "L", "P", "T", "B", "U"};

  for (guint i = 0; i < G_N_ELEMENTS (codes); i++)
    if (g_ascii_toupper (text[0]) == codes[i][0] && !g_ascii_isalnum (text[1]))
      return codes[i];

  return NULL;
}

const char *
safeguard_case_code_read_episode_start (const char *text)
{
  /* In "b) L", the first letter only numbers the list. */
  const char *rest = skip_label (text);
  const char *code
      = find_start_code (g_ascii_islower (text[0]) || !g_ascii_isalpha (text[0]) ? rest : text);

  if (code != NULL)
    return code;

  gboolean is_legal = has_word (text, "legal");

  if (g_ascii_strncasecmp (rest, "start", strlen ("start")) == 0)
    return "S";
  if (!has_word (text, "placement"))
    return is_legal ? "L" : "";
  if (safeguard_case_code_contains (text, "same carer"))
    return is_legal ? "U" : "T";

  return is_legal ? "B" : "P";
}

gboolean
safeguard_case_code_is_next_episode (const char *text)
{
  return has_word (text, "x1") || safeguard_case_code_contains (text, "new episode")
         || safeguard_case_code_contains (text, "change of placement")
         || safeguard_case_code_contains (text, "change of legal status");
}

guint
safeguard_case_code_read_legal_status (const char *text)
{
  /* Mosaic gives the SSDA903 code, and Liquidlogic the description. */
  static const struct
  {
    const char *words;
    guint status;
  } statuses[] = {
      {"c1", SAFEGUARD_CASE_STATUS_INTERIM_ORDER},
      {"interim care order", SAFEGUARD_CASE_STATUS_INTERIM_ORDER},
      {"c2", SAFEGUARD_CASE_STATUS_FULL_ORDER},
      {"full care order", SAFEGUARD_CASE_STATUS_FULL_ORDER},
      {"l1", SAFEGUARD_CASE_STATUS_POLICE_PROTECTION},
      {"police protection", SAFEGUARD_CASE_STATUS_POLICE_PROTECTION},
      {"l2", SAFEGUARD_CASE_STATUS_EMERGENCY_ORDER},
      {"emergency protection", SAFEGUARD_CASE_STATUS_EMERGENCY_ORDER},
      {"private fostering", SAFEGUARD_CASE_STATUS_PRIVATE_FOSTERING},
      {"privately fostered", SAFEGUARD_CASE_STATUS_PRIVATE_FOSTERING},
  };

  if (safeguard_case_code_is_short_breaks (text))
    return SAFEGUARD_CASE_STATUS_SHORT_BREAKS;
  for (guint i = 0; i < G_N_ELEMENTS (statuses); i++)
    if (has_word (text, statuses[i].words))
      return statuses[i].status;

  return 0;
}

gboolean
safeguard_case_code_is_care_status (const char *text)
{
  static const char *const others[] = {"d1", "e1", "j1", "j2", "j3", "l3", "v2"};

  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (has_word (text, others[i]))
      return TRUE;

  guint status = safeguard_case_code_read_legal_status (text);

  return status != 0 && status != SAFEGUARD_CASE_STATUS_PRIVATE_FOSTERING;
}

guint
safeguard_case_code_read_placement (const char *text)
{
  for (const char *c = text; *c != '\0'; c++)
    {
      if (!g_ascii_isdigit (c[1]) || (c != text && g_ascii_isalnum (c[-1]))
          || g_ascii_isalnum (c[2]))
        continue;

      char letter = g_ascii_toupper (*c);

      if (letter == 'A' && c[1] >= '3' && c[1] <= '6')
        return c[1] == '3' || c[1] == '5' ? SAFEGUARD_CASE_ADOPTION_BY_CARER
                                          : SAFEGUARD_CASE_ADOPTION_BY_OTHERS;
      if (letter == 'U' && (c[1] == '1' || c[1] == '4'))
        return SAFEGUARD_CASE_LONG_TERM_FOSTERING;
      if (letter == 'P' && c[1] == '1')
        return SAFEGUARD_CASE_WITH_PARENT;
    }

  return 0;
}
