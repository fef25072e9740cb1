/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-level-ruling-private.h"

/* Indicators by topic, and the level that they suggest. The strings belong to the packs. */

#define SAFEGUARD_NOTHING_FITS "nothing-fits"
#define SAFEGUARD_AGE_UNBORN (-1)

typedef struct
{
  const char *id, *name;
  const char *group;         /* or NULL */
  const char *part;          /* "adults", "history" or NULL */
  const SafeguardNode *asks; /* a list of facts, or NULL */
  GPtrArray *rows;           /* of SafeguardTopicRow */
  GListModel *citations;
  gboolean is_added; /* forms offer it as well as the model's */
} SafeguardIndicatorTopic;

typedef struct
{
  char *id; /* "housing/cramped" */
  const char *says;
  const char *fact, *level; /* either may be NULL */
  const char *if_younger;   /* the id of the indicator for a child below @youngest, or NULL */
  const char *step;         /* an instruction for whoever sees it, or NULL */
  SafeguardGrade grade;
  int youngest, oldest; /* by default, SAFEGUARD_AGE_UNBORN and G_MAXINT */
  const SafeguardIndicatorTopic *topic;
} SafeguardTopicRow;

/* --- safeguard-topics.c */

void safeguard_topics_compile (SafeguardThresholds *thresholds, SafeguardIssueLog *log);
/* The topics that a form offers. (transfer container) (element-type SafeguardIndicatorTopic) */
GPtrArray *safeguard_topics_list (SafeguardThresholds *thresholds);
/* The area's own topic, or else the model's. Returns NULL if neither has @id. */
const SafeguardIndicatorTopic *safeguard_topics_find (SafeguardThresholds *thresholds,
                                                      const char *id);
/* The area's own indicator, or else the model's. Returns NULL if neither has @id. */
const SafeguardTopicRow *safeguard_topics_find_row (SafeguardThresholds *thresholds,
                                                    const char *id);

/* --- safeguard-level-suggestion.c */

/* A new level with the area's name for @grade, or else the model's name and a note. @id picks one
 * of several levels. It and @citations, which is borrowed, may be NULL. (transfer full) */
SafeguardLevel *safeguard_grade_make_level (SafeguardThresholds *thresholds,
                                            SafeguardGrade grade,
                                            const char *id,
                                            GListModel *citations);
/* Reports @node, which may be NULL, unless it is the id of one of the area's own levels. */
void safeguard_grade_check_level (SafeguardThresholds *thresholds,
                                  const SafeguardNode *node,
                                  SafeguardIssueLog *log);
/* Checks `level-for` and `levels-note`. */
void safeguard_grade_check_keys (SafeguardThresholds *thresholds, SafeguardIssueLog *log);

/* For a suggested level: whether a rule calls for enquiries, and not only for a referral. Set it
 * only before the level is shared. */
gboolean safeguard_level_needs_enquiry (SafeguardLevel *self);
void safeguard_level_set_needs_enquiry (SafeguardLevel *self, gboolean needs_enquiry);
/* Writes the member "suggested_level". @level may be NULL. */
void safeguard_suggested_level_write (SafeguardLevel *level, SafeguardJson *json);

/* --- safeguard-model-unit.c */

/* Reads a file such as "model-patterns.yaml" once, into the static @cache. @name is static too. */
SafeguardPack *safeguard_model_unit_load (const char *name, SafeguardPack **cache);
