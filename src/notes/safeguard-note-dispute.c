/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the events of a disagreement from a note, and what the note says about the child's safety.
 */
#include "safeguard-note-private.h"

#include <string.h>

#include "safeguard-words-dispute-private.h"

/* A part as short as "school" or "the health visitor" may be the start of a list of parties. */
#define MAX_NAME_WORDS 3
#define NO_PART G_MAXUINT

typedef struct
{
  const char *type, *name;
  const char *said[12];
  gboolean needs_subject; /* the words could be about something else */
} Act;

static const Act raised = {"raised",
                           "The disagreement was raised",
                           {"raised", "challenged", "disagree", "disagrees", "disagreed",
                            "disagreement", "dispute", "disputes", "disputed", "objected"}};
/* The words for these two are in `disputes.def`. */
static const Act escalated = {"escalated", "It was escalated", {NULL}};
static const Act failed = {"escalated", "A stage ended without agreement", {NULL}};
/* Only clear words end a disagreement, because "agreed" could be about anything. */
static const Act acts[] = {
    {"resolved", "It was resolved", {"resolved", "settled"}, TRUE},
    {"withdrawn", "It was withdrawn", {"withdrawn"}, TRUE},
    {"reopened", "It was reopened", {"reopened"}, TRUE},
    {"responded", "It was answered", {"responded", "replied", "answered"}},
    {"acknowledged", "It was acknowledged", {"acknowledged"}},
};

static gboolean
mentions (const SafeguardNotePart *part, const Act *act)
{
  for (guint i = 0; part->words[i] != NULL; i++)
    if (g_strv_contains (act->said, part->words[i]))
      return TRUE;

  return FALSE;
}

/* Accepts "resolved" and "it was settled between managers", but not "he has settled at school". */
static gboolean
is_about_the_dispute (const SafeguardNotePart *part, const Act *act)
{
  static const char *const before[]
      = {"it",   "this", "the", "all",    "was",     "is",           "has",       "been", "we",
         "they", "now",  "and", "matter", "dispute", "disagreement", "challenge", NULL};
  guint i = 0;

  while (part->words[i] != NULL && g_strv_contains (before, part->words[i]))
    i++;

  return part->words[i] != NULL && g_strv_contains (act->said, part->words[i]);
}

static const SafeguardNotePart *
get_part (const SafeguardNote *note, guint i)
{
  return g_ptr_array_index (note->parts, i);
}

/* Returns the words if the part says that a stage failed; otherwise NULL. They can start in the
 * previous part, as in "they met but could not agree". (transfer full) */
static char *
find_failure (const SafeguardNote *note, guint i)
{
  const char *typed = get_part (note, i)->typed;

  if (safeguard_words_say_stage_failed (typed))
    return g_strdup (typed);
  if (i == 0 || safeguard_words_say_stage_failed (get_part (note, i - 1)->typed))
    return NULL;

  g_autofree char *both = g_strconcat (get_part (note, i - 1)->typed, ", ", typed, NULL);

  return safeguard_words_say_stage_failed (both) ? g_steal_pointer (&both) : NULL;
}

static const Act *
find_act (const SafeguardNote *note, guint position)
{
  const SafeguardNotePart *part = get_part (note, position);
  g_autofree char *failure = find_failure (note, position);

  if (safeguard_words_say_escalated (part->typed))
    return &escalated;
  if (failure != NULL)
    return &failed;
  for (guint i = 0; i < G_N_ELEMENTS (acts) && !safeguard_note_part_is_open (part); i++)
    if (acts[i].needs_subject ? is_about_the_dispute (part, &acts[i]) : mentions (part, &acts[i]))
      return &acts[i];

  return NULL;
}

/* The act of each part, or NULL for a part that has none. (transfer container) */
static const Act **
find_acts (const SafeguardNote *note)
{
  const Act **found = g_new0 (const Act *, note->parts->len + 1);

  for (guint i = 0; i < note->parts->len; i++)
    found[i] = find_act (note, i);

  return found;
}

/* --- events */

/* How many parts come before the first statement: 1 for "school, GP and social care disagree". */
static guint
count_leading_names (const SafeguardNote *note, const Act *const *found)
{
  guint n = 0;

  while (n + 1 < note->parts->len && found[n] == NULL && found[n + 1] == NULL
         && !get_part (note, n)->is_dated && !mentions (get_part (note, n), &raised)
         && g_strv_length (get_part (note, n)->words) <= MAX_NAME_WORDS)
    n++;

  return n;
}

/* The part that says how the disagreement began, preferring one with a date; or NO_PART. */
static guint
find_beginning (const SafeguardNote *note, const Act *const *found, guint first)
{
  guint beginning = NO_PART;

  for (guint i = first; i < note->parts->len; i++)
    {
      gboolean is_raised = mentions (get_part (note, i), &raised);

      if (found[i] != NULL || (i > first && !is_raised))
        continue;
      if (is_raised && get_part (note, i)->is_dated)
        return i;
      beginning = MIN (beginning, i);
    }

  return beginning;
}

/* Without a date, the disagreement began no later than anything that was done about it. */
static void
add_beginning (SafeguardNote *note, const Act *const *found)
{
  guint first = count_leading_names (note, found);
  guint beginning = find_beginning (note, found, first);

  note->last = note->now;
  for (guint i = 0; i < note->parts->len; i++)
    {
      SafeguardDayNumber day = get_part (note, i)->moment.day;

      if (found[i] != NULL && day != 0 && day <= note->last.day)
        note->last = safeguard_moment_from_day (day);
    }

  SafeguardNoteEvent *event
      = beginning != NO_PART
            ? safeguard_note_add_part_event (note, beginning, raised.type, raised.name)
            : NULL;

  if (event == NULL)
    safeguard_note_add_event (note, raised.type, &note->last, NULL);
  for (guint i = first; event != NULL && beginning == first && i > 0; i--)
    {
      g_autofree char *rest = event->words;

      event->words = g_strconcat (get_part (note, i - 1)->typed, ", ", rest, NULL);
    }
}

static gboolean
is_escalated_next (const SafeguardNote *note, const Act *const *found, guint position)
{
  guint next = position + 1;

  while (next < note->parts->len && found[next] == NULL)
    next++;

  return found[next] == &escalated && !get_part (note, next)->is_future;
}

void
safeguard_note_read_dispute (SafeguardNote *self)
{
  g_autofree const Act **found = find_acts (self);
  g_autofree char *failure = NULL;

  add_beginning (self, found);
  for (guint i = 0; i < self->parts->len; i++)
    {
      const char *typed = get_part (self, i)->typed;

      if (found[i] == &failed)
        {
          g_free (failure);
          failure = find_failure (self, i);
          /* "stage 1 failed, escalated yesterday" is one move, not two. */
          if (is_escalated_next (self, found, i))
            continue;
        }

      SafeguardNoteEvent *event
          = found[i] != NULL
                ? safeguard_note_add_part_event (self, i, found[i]->type, found[i]->name)
                : NULL;

      if (event == NULL || (found[i] != &failed && found[i] != &escalated))
        continue;
      if (found[i] == &failed)
        {
          g_free (event->words);
          event->words = g_strdup (failure);
          event->suggested_by = g_steal_pointer (&failure);
          continue;
        }
      event->suggested_by
          = failure != NULL ? g_strconcat (failure, ", ", typed, NULL) : g_strdup (typed);
      g_clear_pointer (&failure, g_free);
      if (safeguard_words_say_escalated_twice (typed))
        safeguard_note_add_event (self, escalated.type, &self->last, typed);
    }
}

/* --- the child's safety */

/* A denial counts too, because a note about a disagreement often gives both views. */
static gboolean
mentions_harm (const SafeguardNote *note, const char *text)
{
  const GPtrArray *taken = safeguard_note_read_words (note, text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      /* "not resolved" is about the disagreement. */
      if (one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN
          && (one->said == SAFEGUARD_SAID_PRESENT
              || strcmp (one->meaning->id, "signs-of-harm") != 0))
        return TRUE;
    }

  return FALSE;
}

/* The reader learnt from notes about children, so it finds a hint of harm in "police refuse to pay"
 * and in "raised 3 weeks ago". */
typedef enum
{
  PART_OTHER,
  PART_BUSINESS, /* it has only the ordinary words of a disagreement between agencies */
  PART_EVENT,    /* the same, and it was understood as an event */
} PartKind;

/* (transfer full) */
static PartKind *
classify_parts (const SafeguardNote *note)
{
  g_autofree const Act **found = find_acts (note);
  PartKind *kinds = g_new0 (PartKind, note->parts->len + 1);

  for (guint i = 0; i < note->parts->len; i++)
    {
      const SafeguardNotePart *part = get_part (note, i);
      g_autofree char *undated = g_strjoinv (" ", part->words);

      if (safeguard_words_are_only_business (undated))
        kinds[i] = found[i] != NULL || (part->is_dated && mentions (part, &raised)) ? PART_EVENT
                                                                                    : PART_BUSINESS;
    }

  return kinds;
}

/* Returns the words that suggest danger, or NULL. The reader can find it in one part and miss it in
 * the whole note. */
static const char *
find_danger (const SafeguardNote *note, const PartKind *kinds)
{
  if (safeguard_note_get_severity (note, note->text) == SAFEGUARD_LEADS_TO_DANGER)
    return note->text;
  for (guint i = 0; i < note->parts->len; i++)
    if (kinds[i] == PART_OTHER
        && safeguard_note_get_severity (note, get_part (note, i)->typed)
               == SAFEGUARD_LEADS_TO_DANGER)
      return get_part (note, i)->typed;

  return NULL;
}

/* Returns the words that say that the child is at risk, or NULL. (transfer full) */
static char *
find_at_risk (const SafeguardNote *note)
{
  for (guint i = 0; i < note->parts->len; i++)
    {
      g_autofree char *words = safeguard_words_find_at_risk (get_part (note, i)->typed);

      if (words != NULL)
        return g_strdup (get_part (note, i)->typed);
    }

  return note->has_too_many_parts ? safeguard_words_find_at_risk (note->text) : NULL;
}

/* Returns the part to warn about, or NO_PART. Business words are ignored only if the note has no
 * others, because "hospital" may be what shows that the rest is serious. */
static guint
find_harm (const SafeguardNote *note, const PartKind *kinds)
{
  g_autoptr (GString) rest = g_string_new (NULL);
  gboolean has_event = FALSE, business_hints = FALSE;
  guint first_other = NO_PART;

  if (note->has_too_many_parts)
    return mentions_harm (note, note->text) ? 0 : NO_PART;
  for (guint i = 0; i < note->parts->len; i++)
    {
      const char *typed = get_part (note, i)->typed;

      has_event = has_event || kinds[i] == PART_EVENT;
      if (kinds[i] == PART_EVENT)
        continue;
      if (kinds[i] == PART_BUSINESS)
        business_hints = business_hints || mentions_harm (note, typed);
      else if (mentions_harm (note, typed))
        return i;
      else
        first_other = MIN (first_other, i);
      g_string_append_printf (rest, "%s%s", rest->len > 0 ? ", " : "", typed);
    }

  return business_hints
                 || safeguard_note_get_severity (note, has_event ? rest->str : note->text)
                        >= SAFEGUARD_LEADS_TO_SIGN
             ? first_other
             : NO_PART;
}

/* The harm that @text states or doubts, as an array of SafeguardTaken. */
static GPtrArray *
list_harm (const char *text)
{
  GPtrArray *taken = safeguard_words_read (text);

  for (guint i = taken->len; i > 0; i--)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i - 1);

      if ((one->said != SAFEGUARD_SAID_PRESENT && one->said != SAFEGUARD_SAID_DOUBTED)
          || one->meaning->leads_to < SAFEGUARD_LEADS_TO_SIGN)
        g_ptr_array_remove_index (taken, i - 1);
    }

  return taken;
}

SafeguardNote *
safeguard_note_find_risk (const char *text, const SafeguardMoment *now, GPtrArray **harm)
{
  g_autofree char *masked = safeguard_words_mask_unanswered (text);
  SafeguardNote *self = safeguard_note_new (masked, now, 0);
  g_autofree PartKind *kinds = classify_parts (self);
  const char *danger = find_danger (self, kinds);

  if (danger != NULL)
    {
      safeguard_note_add_event (self, "immediate-risk", now, danger);
      *harm = list_harm (danger);
      return self;
    }

  g_autofree char *at_risk = find_at_risk (self);
  /* The answer to a risk covers a hint of harm, but a named concern needs its own assessment. */
  guint part = at_risk == NULL || safeguard_words_name_a_concern (masked) ? find_harm (self, kinds)
                                                                          : NO_PART;

  if (at_risk != NULL)
    {
      SafeguardNoteEvent *event = safeguard_note_add_event (self, "at-risk", now, at_risk);

      event->words = g_strdup (at_risk);
      event->meaning = g_strdup (
          "The child is treated as at risk today, as a precaution. Assess the concern separately.");
    }
  if (part != NO_PART)
    safeguard_note_leave_out (
        self, part, "may describe harm, which needs to be assessed separately as a concern");
  *harm = list_harm (at_risk != NULL || part != NO_PART ? masked : "");

  return self;
}
