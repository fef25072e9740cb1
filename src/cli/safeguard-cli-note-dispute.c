/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-note-parts-private.h"

#include <string.h>

#include "safeguard-words-dispute-private.h"

/* A disagreement as somebody tells it. */

typedef struct
{
  const char *type, *name;
  const char *said[12];
} Act;

static const Act raised = {"raised",
                           "The disagreement was raised",
                           {"raised", "challenged", "disagree", "disagrees", "disagreed",
                            "disagreement", "dispute", "disputes", "disputed", "objected"}};
/* The library has the words for this. */
static const Act escalated = {"escalated", "It was escalated", {NULL}};
/* What ends a disagreement is taken from plain words only: "agreed" may be of anything. */
static const Act acts[] = {
    {"resolved", "It was resolved", {"resolved", "settled"}},
    {"withdrawn", "It was withdrawn", {"withdrawn"}},
    {"responded", "It was answered", {"responded", "replied", "answered"}},
    {"acknowledged", "It was acknowledged", {"acknowledged"}},
};

static gboolean
tells_of (const SafeguardNotePart *part, const Act *act)
{
  for (guint i = 0; part->words[i] != NULL; i++)
    if (g_strv_contains (act->said, part->words[i]))
      return TRUE;

  return FALSE;
}

/* "resolved", "it was settled between managers"; and not "he has settled at school". */
static gboolean
is_of_the_matter (const SafeguardNotePart *part, const Act *act)
{
  static const char *const before[]
      = {"it",   "this", "the", "all",    "was",     "is",           "has",       "been", "we",
         "they", "now",  "and", "matter", "dispute", "disagreement", "challenge", NULL};
  guint i = 0;

  while (part->words[i] != NULL && g_strv_contains (before, part->words[i]))
    i++;

  return part->words[i] != NULL && g_strv_contains (act->said, part->words[i]);
}

static const Act *
find_act (const SafeguardNotePart *part)
{
  if (safeguard_words_say_escalated (part->typed))
    return &escalated;
  for (guint i = 0; i < G_N_ELEMENTS (acts) && !safeguard_note_part_is_open (part); i++)
    {
      gboolean ends
          = strcmp (acts[i].type, "resolved") == 0 || strcmp (acts[i].type, "withdrawn") == 0;

      if (ends ? is_of_the_matter (part, &acts[i]) : tells_of (part, &acts[i]))
        return &acts[i];
    }

  return NULL;
}

/* The part that tells of its beginning, one with a day first; G_MAXUINT: none does. */
static guint
find_beginning (const SafeguardNote *note)
{
  guint found = G_MAXUINT;

  for (guint i = 0; i < note->parts->len; i++)
    {
      const SafeguardNotePart *part = g_ptr_array_index (note->parts, i);

      if (find_act (part) != NULL || (i > 0 && !tells_of (part, &raised)))
        continue;
      if (part->is_dated && tells_of (part, &raised))
        return i;
      found = MIN (found, i);
    }

  return found;
}

/* A disagreement of which no day is told is no younger than what was done about it. */
static void
take_events (SafeguardNote *note)
{
  guint beginning = find_beginning (note);

  note->last = note->now;
  for (guint i = 0; i < note->parts->len; i++)
    {
      const SafeguardNotePart *part = g_ptr_array_index (note->parts, i);

      if (find_act (part) != NULL && part->moment.day != 0 && part->moment.day <= note->last.day)
        note->last = safeguard_moment_from_day (part->moment.day);
    }
  if (beginning == G_MAXUINT
      || !safeguard_note_take_part (note, beginning, raised.type, raised.name))
    safeguard_note_add_event (note, raised.type, &note->last);
  for (guint i = 0; i < note->parts->len; i++)
    {
      const SafeguardNotePart *part = g_ptr_array_index (note->parts, i);
      const Act *act = find_act (part);

      if (act == NULL || !safeguard_note_take_part (note, i, act->type, act->name)
          || act != &escalated)
        continue;
      if (g_strv_contains ((const char *const *)part->words, "twice"))
        safeguard_note_add_event (note, act->type, &note->last);
      safeguard_note_mark_suggested (note, part->typed);
    }
}

/* Whether it speaks of harm at all: a note of a disagreement often has both views. */
static gboolean
speaks_of_harm (const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      /* "not resolved" is said of the disagreement. */
      if (one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN
          && (one->said == SAFEGUARD_SAID_PRESENT
              || strcmp (one->meaning->id, "signs-of-harm") != 0))
        return TRUE;
    }

  return FALSE;
}

/* A doubt counts, and so does one side's view. A plain denial does not, nor a risk to a budget. */
static gboolean
says_at_risk (const char *text)
{
  static const char *const pattern
      = "\\b(?:(?:not|never|no longer|isn\\S{0,3}t|aren\\S{0,3}t) +(?:at +(?:\\w+ +)?risk|unsafe)"
        "|(?:no|low) +risk|(?:budget|funding|fund|post|project|contract)s? +(?:is +|are +)?at +risk"
        ")(*SKIP)(*FAIL)"
        "|\\b(?:at[ -]+(?:\\w+ +){0,2}risk|(?:high|serious|significant|real|ongoing)[ -]risk"
        "|risks? +(?:of +(?:\\w+ +)?(?:harm|abuse|neglect|exploitation)|to +(?:the "
        "+)?(?:child|baby))"
        "|unsafe|(?:not|isn\\S{0,3}t|aren\\S{0,3}t|no longer) +(?:be +|feel +)?safe)\\b";

  return g_regex_match_simple (pattern, text, G_REGEX_RAW | G_REGEX_CASELESS, 0);
}

/* Returns FALSE if no part says that the child is at risk. */
static gboolean
take_risk (SafeguardNote *note)
{
  for (guint i = 0; i < note->parts->len; i++)
    {
      const char *typed = ((SafeguardNotePart *)g_ptr_array_index (note->parts, i))->typed;

      if (!says_at_risk (typed))
        continue;
      safeguard_note_suggest_event (note, "at-risk", &note->now, typed);
      safeguard_note_tell (note, typed,
                           "The child is at risk today. This is a cautious reading. "
                           "Use 'safeguard assess' to check the concern.");
      return TRUE;
    }

  return FALSE;
}

/* The reader learnt from notes about children, so it finds a hint of harm in words such as "police
 * refuse to pay". Returns TRUE if @text names no harm, and only such words hint at any. */
static gboolean
is_harmless_business (const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);
  g_autofree char *rest = safeguard_words_remove_business (text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardMeaning *meaning = ((SafeguardTaken *)g_ptr_array_index (taken, i))->meaning;

      if (meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER
          || (meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN && meaning->fact != NULL
              && strcmp (meaning->id, "signs-of-harm") != 0))
        return FALSE;
    }

  return !speaks_of_harm (rest) && !says_at_risk (text);
}

/* The reader can find harm in one part that it misses in the whole note. */
static gboolean
is_only_business (const SafeguardNote *note)
{
  gboolean is_harmless
      = safeguard_words_are_only_business (note->text) && is_harmless_business (note->text);

  for (guint i = 0; is_harmless && i < note->parts->len; i++)
    is_harmless
        = is_harmless_business (((SafeguardNotePart *)g_ptr_array_index (note->parts, i))->typed);

  return is_harmless;
}

/* On their own, words such as "escalated yesterday" hint at harm to the reader. */
static gboolean
is_only_escalation (const SafeguardNotePart *part)
{
  g_autofree char *undated = g_strjoinv (" ", part->words);
  g_autofree char *rest = safeguard_words_remove_business (undated);

  return *rest == '\0' && find_act (part) == &escalated;
}

/* Danger is an event of a dispute. What other harm calls for, a dispute does not say. */
static void
take_harm (SafeguardNote *note)
{
  const char *danger
      = safeguard_note_weigh (note->text) == SAFEGUARD_LEADS_TO_DANGER ? note->text : NULL;
  guint harm = G_MAXUINT;

  for (guint i = 0; i < note->parts->len && danger == NULL; i++)
    {
      const SafeguardNotePart *part = g_ptr_array_index (note->parts, i);
      const char *typed = part->typed;

      if (safeguard_note_weigh (typed) == SAFEGUARD_LEADS_TO_DANGER)
        danger = typed;
      else if (harm == G_MAXUINT && speaks_of_harm (typed) && !is_only_escalation (part))
        harm = i;
    }
  if (danger != NULL)
    safeguard_note_suggest_event (note, "immediate-risk", &note->now, danger);
  else if (!take_risk (note)
           && (harm != G_MAXUINT || safeguard_note_weigh (note->text) >= SAFEGUARD_LEADS_TO_SIGN))
    safeguard_note_leave_out (note, harm != G_MAXUINT ? harm : 0,
                              "may tell of harm, which 'safeguard assess' judges");
  safeguard_note_tell_harm (note, danger != NULL ? danger : note->text);
}

int
safeguard_cli_ask_dispute_note (SafeguardCommand *command, SafeguardCliPrint print)
{
  g_auto (SafeguardNote) note = {0};

  if (!safeguard_note_read (&note, command))
    return SAFEGUARD_EXIT_MISUSED;
  take_events (&note);
  if (!is_only_business (&note))
    take_harm (&note);

  g_autoptr (SafeguardJson) request = safeguard_note_begin_request (&note, command);

  safeguard_json_add_text (request, "note", note.text);
  safeguard_json_end_object (request);

  g_autoptr (JsonNode) answer = safeguard_command_answer (command, request, NULL);

  return safeguard_note_print (&note, command, answer, print);
}
