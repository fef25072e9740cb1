/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a note about a disagreement, using `lists/disputes.def`. Every result is a guess. */
#pragma once

#include <glib.h>

/* A longer `about`, party or `to` is not searched for words. In bytes. */
#define SAFEGUARD_WORDS_MAX_NAME_LENGTH 1000

typedef enum
{
  SAFEGUARD_TOPIC_CHILD,
  SAFEGUARD_TOPIC_PARTNERSHIP,
  SAFEGUARD_TOPIC_MONEY,
  SAFEGUARD_TOPIC_COMMITMENTS,
} SafeguardTopic;

typedef struct
{
  const char *id;   /* the matter, as packs name it; NULL if the subject is too general */
  const char *name; /* follows "about" */
  SafeguardTopic topic;
} SafeguardDisputeSubject;

/* Adds the id of each subject to @ids, as a static string. */
void safeguard_words_list_subjects (GPtrArray *ids);
/* Returns NULL if @text names no subject. */
const SafeguardDisputeSubject *safeguard_words_read_subject (const char *text);
/* Whether @text has nothing but the ordinary words of a disagreement, such as agencies' names. */
gboolean safeguard_words_are_only_business (const char *text);
/* Reads @text for safeguard_taken_names_concern(). */
gboolean safeguard_words_name_a_concern (const char *text);
/* Returns the words that say that a child is at risk, or NULL. (transfer full) */
char *safeguard_words_find_at_risk (const char *text);
/* Returns @text with spaces in place of "no" wherever "no response" means that an agency has not
 * replied. The reader would otherwise take that for an unconscious child. (transfer full) */
char *safeguard_words_mask_unanswered (const char *text);

/* Whether @text says that a practitioner or an agency has already escalated the disagreement. */
gboolean safeguard_words_say_escalated (const char *text);
gboolean safeguard_words_say_escalated_twice (const char *text);
/* Whether @text says that a stage, or a meeting, ended without agreement. */
gboolean safeguard_words_say_stage_failed (const char *text);

typedef struct
{
  guint number; /* 2 for "stage two"; 0 if there is no number */
  /* The ids that packs give to the stage of the people named, best first and separated by bars.
   * NULL if nobody is named. */
  const char *ids;
  gboolean has_failed; /* the disagreement belongs at the stage after this one */
} SafeguardStageWords;

/* The stage that @text refers to. If @text describes an escalation, its destination counts before
 * any stage that has failed, and other people and numbers are ignored. */
SafeguardStageWords safeguard_words_read_stage (const char *text);
/* Whether the people that @stage names are the lead safeguarding partners or chief officers. */
gboolean safeguard_stage_words_name_lead_partners (const SafeguardStageWords *stage);

gboolean safeguard_words_name_all_partners (const char *text);
/* Whether @text says that more than two agencies disagree, with or without their names. */
gboolean safeguard_words_say_many_agencies (const char *text);
/* The words in which to look for the parties, in lower case. A comma replaces punctuation and
 * anything that only looks like a party. (transfer full) */
char **safeguard_words_list_party_words (const char *text);
