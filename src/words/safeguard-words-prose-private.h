/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Reads a text field as if it were a note on an open case. Every result is a guess. */

/* What a field may describe, lowest first. */
typedef enum
{
  SAFEGUARD_PROSE_NOT_READ,
  SAFEGUARD_PROSE_ROUTINE,
  SAFEGUARD_PROSE_UNDER_REVIEW, /* danger that appears to be the incident under review */
  SAFEGUARD_PROSE_HARM,
  SAFEGUARD_PROSE_TOO_LONG,
  SAFEGUARD_PROSE_PAST_DANGER, /* it has no date, so it may be that incident or another */
  SAFEGUARD_PROSE_DANGER,
  SAFEGUARD_PROSE_PRESENT_DANGER, /* plainly stated */
} SafeguardProse;

/* What a field is checked for. */
typedef enum
{
  SAFEGUARD_PROSE_FOR_ALL,
  SAFEGUARD_PROSE_FOR_DANGER,
  SAFEGUARD_PROSE_FOR_PRESENT_DANGER,
} SafeguardProseCheck;

SafeguardProse safeguard_words_read_prose (const char *text, SafeguardProseCheck check);
/* The same for text that was @written about an incident that was @known by that date. It sets
 * @has_harm if there may be harm other than an emergency or the incident itself. */
SafeguardProse safeguard_words_read_incident_prose (const char *text,
                                                    SafeguardProseCheck check,
                                                    const GDate *known,
                                                    const GDate *written,
                                                    gboolean *has_harm);
/* Whether @text, which may describe danger, also describes harm that is not an emergency. */
gboolean safeguard_words_describe_harm_too (const char *text);
/* Whether @text names a recent day or a further occasion, such as "yesterday" or "again". */
gboolean safeguard_words_sound_recent (const char *text);
/* Whether @text gives a disclosure in the present tense, such as "She says that he hits her". */
gboolean safeguard_words_tell_of_harm (const char *text);
/* Whether @text says that @fact applies now. */
gboolean safeguard_words_state_fact (const char *text, const char *fact);
