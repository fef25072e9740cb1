/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Names for agencies, posts and groups that are used across England. A pack's own names take
 * priority. */
#pragma once

#include <glib.h>

typedef enum
{
  SAFEGUARD_CALLED_AGENCY, /* or a group */
  SAFEGUARD_CALLED_OFFICE, /* speaks for the agency */
  SAFEGUARD_CALLED_POST,   /* works for it */
  SAFEGUARD_CALLED_TEAM,   /* of it */
} SafeguardCalledKind;

typedef struct
{
  const char *id; /* borrowed from the policy, or NULL if it has no match */
  SafeguardCalledKind kind;
  const char *agency;    /* the id of the agency that it works for, or NULL */
  const char *name;      /* such as "a midwife", or NULL if the name is not listed */
  gboolean leads_to;     /* @id is its agency's */
  const char *or_name;   /* the second meaning of an ambiguous name */
  gboolean of_elsewhere; /* it names another area, or one that is not known to be this */
} SafeguardCalled;

/* The id by which a policy knows @id; NULL if it does not. */
typedef const char *(*SafeguardKnowsId) (gconstpointer policy, const char *id);

/* One spelling of a general word. */
typedef struct
{
  const char *kind;     /* its usual id, or NULL */
  const char *employer; /* the usual id of the agency that it works for, or NULL */
} SafeguardCommonName;

/* Each returns NULL if the table does not have the word. */
const SafeguardCommonName *safeguard_common_names_find (const char *said);
/* @words are from safeguard_tokens_new(). */
const SafeguardCommonName *safeguard_common_names_find_words (const GPtrArray *words);
/* The longest ending of @said that can follow any name, as "NHS trust" can. */
const SafeguardCommonName *safeguard_common_names_find_ending (const char *said);
/* What the word means in a policy. @self may be NULL. */
void safeguard_common_name_look_up (const SafeguardCommonName *self,
                                    SafeguardKnowsId knows,
                                    gconstpointer policy,
                                    SafeguardCalled *out);
/* "a midwife works for" */
char *safeguard_called_to_text (const SafeguardCalled *self);
/* Why the name has no match, as the end of a sentence. Returns NULL if the name is not listed.
 * (transfer full) */
char *safeguard_called_explain (const SafeguardCalled *self, const char *area);
