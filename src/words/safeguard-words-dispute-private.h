/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Reads a note about a disagreement, using `lists/disputes.def`. Every result is a guess. */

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

/* Returns NULL if @text names no subject. */
const SafeguardDisputeSubject *safeguard_words_read_subject (const char *text);
/* Whether @text is about the partnership's business and mentions no child, family or harm. */
gboolean safeguard_words_are_only_business (const char *text);
/* @text without the ordinary words of that business, such as agencies' names. (transfer full) */
char *safeguard_words_remove_business (const char *text);

/* Whether @text says that the disagreement has already been escalated. */
gboolean safeguard_words_say_escalated (const char *text);
/* The ids that packs give to the stage of the people that @text names, best first and separated by
 * bars. If @text describes an escalation, only its recipient counts. NULL if it names nobody. */
const char *safeguard_words_read_rank (const char *text);
/* Returns the highest stage that @text gives by number, such as 2 for "stage two"; otherwise 0. */
guint safeguard_words_read_stage_number (const char *text);

gboolean safeguard_words_name_all_partners (const char *text);
/* Whether @text says that more than two agencies disagree, with or without their names. */
gboolean safeguard_words_say_many_agencies (const char *text);
/* The words in which to look for the parties, in lower case. A comma replaces punctuation and
 * anything that only looks like a party. (transfer full) */
char **safeguard_words_list_party_words (const char *text);
