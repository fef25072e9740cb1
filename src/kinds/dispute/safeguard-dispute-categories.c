/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How the log of disputes and the yearly report group disputes. The names are our own, so that no
 * text from a record can be published. */
#include "safeguard-kind-dispute-private.h"

#include "safeguard-words-dispute-private.h"
#include "safeguard-words-private.h"

#include <string.h>

const SafeguardDisputeDecision safeguard_dispute_decisions[] = {
    {"changed", "The decision was changed"},
    {"upheld", "The decision was upheld"},
    {"overtaken", "The decision was overtaken by events"},
    {NULL},
};

const char *
safeguard_dispute_read_decision (const char *text)
{
  for (const SafeguardDisputeDecision *one = safeguard_dispute_decisions;
       text != NULL && one->id != NULL; one++)
    if (g_ascii_strcasecmp (text, one->id) == 0)
      return one->id;

  return NULL;
}

static const SafeguardDisputeSubject *
read_subject (const char *text)
{
  if (text == NULL || strlen (text) > SAFEGUARD_WORDS_MAX_NAME_LENGTH)
    return NULL;

  g_autofree char *words = g_strdelimit (g_strdup (text), "-", ' ');

  return safeguard_words_read_subject (words);
}

const char *
safeguard_dispute_name_subject (const char *about, const char *kind)
{
  const SafeguardDisputeSubject *of_kind = read_subject (kind), *subject = read_subject (about);

  if (of_kind != NULL && g_strcmp0 (of_kind->id, kind) == 0)
    return of_kind->name;
  if (subject == NULL)
    return about != NULL && *about != '\0' ? "another subject" : NULL;

  return subject->id == NULL && subject->topic == SAFEGUARD_TOPIC_CHILD
             ? "another matter about a child"
             : subject->name;
}
